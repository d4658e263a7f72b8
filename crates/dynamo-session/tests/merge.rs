//! The merge table on real runs.

use dynamo_core::{ClientId, RequestId};
use dynamo_merge::{Choice, Rule, Start};
use dynamo_session::session::{Action, Merge, Navigate, Session, Transport};
use dynamo_sim::{Moment, Time};

const READ: RequestId = RequestId { client: ClientId(3), operation: 1 };

/// The open table after c1 has changed the first value twice, and c2 once.
fn table([first, one, again, other]: [&str; 4]) -> Session {
    let script = format!(
        "dynamo 1\nsetup nodes=3\nat 0s c1 put k {first:?}\nat 100ms c2 get k\n\
         at 200ms c1 put k {one:?} via n1\nat 250ms c1 put k {again:?} via n1\n\
         at 300ms c2 put k {other:?} via n2\nat 400ms c3 get k\nuntil 500ms\n"
    );
    let open = Action::Navigate(Navigate::Open(Box::new(script.parse().expect("a script"))));
    let end = Action::Transport(Transport::Seek(Moment::at(Time(500_000))));
    Session::default().reduce(open).reduce(end).reduce(Action::Merge(Merge::Open(READ)))
}

#[test]
fn a_removal_is_flagged_although_a_later_version_followed_it() {
    let session = table(["tea, jam", "tea", "tea, rice", "tea, jam, oil"]);
    let merging = session.overlays.merging().expect("a table");
    let table = merging.comparison();
    let rows =
        table.rows().iter().zip(table.results(&merging.draft.starting(Start::Rule(Rule::Union))));
    let effects = rows.flat_map(|(row, it)| table.verdict(row, &it.expect("a result")).losses);
    let warnings: Vec<_> = effects.map(|it| it.sentence).collect();
    assert_eq!(warnings, ["jam comes back, although c1 removed it."]);
}

#[test]
fn nothing_is_put_before_the_user_chooses_and_the_choice_survives_undo() {
    let session = table([r#"{"a":1}"#, r#"{"a":2}"#, r#"{"a":3}"#, r#"{"a":4}"#]);
    let refused = session.reduce(Action::Merge(Merge::Put));
    assert!(refused.is_merging(READ) && refused.text() == session.text());
    let draft = |it: &Session| it.overlays.merging().expect("a table").draft.clone();
    let row = session.overlays.merging().expect("a table").comparison().rows()[0].id;
    let chosen = draft(&session).with(row, Choice::Typed("6".into()));
    let session = session.reduce(Action::Merge(Merge::Choose(chosen.clone().into())));
    assert!(!session.reduce(Transport::Rewind).is_merging(READ));
    let put = session.reduce(Action::Merge(Merge::Put));
    assert!(put.text().contains(r#"{\"a\":6}"#), "{}", put.text());
    assert_eq!(*draft(&put.reduce(Action::Undo).reduce(Action::Merge(Merge::Open(READ)))), chosen);
}
