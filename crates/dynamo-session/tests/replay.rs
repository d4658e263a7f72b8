//! "What if?": a replay keeps the turns, names its first difference, and leaves the run alone.

use dynamo_core::{ClientId, RequestId};
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::session::{Action, Jump, Replaying, Select, Session, Transport, UserInput};
use dynamo_session::shown::replay::Comparison;
use dynamo_session::trace::order::Way;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, View};

use crate::integration::driver::{
    Case, Dice, after, after_all, aimed, clicked, command, labels, script, submitted, view,
    view_in_turn, with_setup,
};

const DOG: &str = "c1 put pet dog";
const CAT: &str = "c1 put pet cat";
const GET: &str = "c1 get pet";

fn what_if(fields: &[(&'static str, &str)]) -> WhatIf {
    WhatIf::new(fields.iter().map(|(name, value)| (*name, value.to_string())).collect())
}

fn replayed(session: &Session, what_if: WhatIf) -> Session {
    session.reduce(Replaying::Open(what_if)).reduce(Replaying::Simulate)
}

/// Presses the button that a change of the quorum offers.
fn offered(session: &Session) -> Session {
    replayed(session, session.replay_offer(&view(session)).expect("an offer").what_if)
}

fn opening(session: &Session) -> String {
    let Comparison { heading, label, sentence, .. } = Comparison::of(session).expect("a replay");
    format!("{heading}: {label}. {sentence}")
}

fn end(run: &SharedRun) -> View {
    run.get().view_at(Moment::at(run.horizon()))
}

fn most_siblings(session: &Session) -> usize {
    let view = end(&session.document.run);
    let counts = view.requests.values().map(|request| match &request.ended {
        Some((_, Ended::Found { siblings }, _)) => siblings.len(),
        _ => 0,
    });
    counts.max().unwrap_or(0)
}

#[test]
fn one_patient_client_gets_no_siblings_from_a_replay_whose_quorums_overlap() {
    for seed in dynamo_seeds::seeds(12) {
        let mut dice = Dice(seed);
        let [r, w] = [0; 2].map(|_| 1 + dice.below(3));
        let latency = dice.pick(&["", "latency=constant-4ms", "latency=uniform-1ms-9ms"]);
        let mut session = with_setup(&format!("textbook seed={seed} r={r} w={w} {latency}"));
        for number in 0..6 {
            let put = format!("c1 put pet v{number}");
            session = after(&session, submitted(dice.pick(&[&put[..], &put[..], GET])));
        }
        session = after(&session, submitted(GET));
        let (r, w) = dice.pick(&[("1", "3"), ("2", "2"), ("2", "3"), ("3", "1"), ("3", "3")]);
        let fields = [("r", r), ("w", w), ("disk-write", dice.pick(&["100us", "5ms"]))];
        let adopted = replayed(&session, what_if(&fields)).reduce(Replaying::Adopt);
        let _case = Case(script(&adopted));
        assert_eq!(view(&adopted).quorum().w().to_string(), w);
        assert!(most_siblings(&adopted) <= 1);
    }
}

#[test]
fn a_client_waits_for_its_own_response_although_the_user_has_not_waited_for_the_rest() {
    let mut session = with_setup("textbook w=1");
    for line in [DOG, CAT] {
        session = session.reduce(aimed(line)).reduce(Transport::Pause);
    }
    let session = after_all(&session.reduce(Transport::Toggle).reduce(Jump::ToResult), &[GET]);
    let adopted = replayed(&session, what_if(&[("w", "3")])).reduce(Replaying::Adopt);
    assert_eq!(most_siblings(&adopted), 1, "{}", script(&adopted));
}

#[test]
fn a_race_stays_one() {
    let racing = clicked(&[DOG]).reduce(aimed(CAT)).reduce(Transport::Pause);
    let session = after(&racing, aimed("c2 put pet fish"));
    let adopted = replayed(&session, what_if(&[("w", "3")])).reduce(Replaying::Adopt);
    let view = end(&adopted.document.run);
    let request = |client, operation| {
        view.requests.get(&RequestId { client: ClientId(client), operation }).expect("a put")
    };
    assert!(request(2, 1).at < request(1, 2).ended.as_ref().expect("a result").0);
}

#[test]
fn a_change_of_the_quorum_is_offered_only_after_requests_and_until_the_next_command() {
    let question = |lines: &[&str]| {
        let session = clicked(lines);
        session.replay_offer(&view(&session)).map(|offer| offer.question)
    };
    assert_eq!(question(&[DOG, "set w=3"]).unwrap(), "What if W had been 3 all along?");
    assert_eq!(
        question(&[DOG, "set mode=strict"]).unwrap(),
        "What if it had been strict all along?"
    );
    assert!(question(&[DOG, "set r=1", "set w=1"]).is_some());
    assert!(question(&[DOG, "replicas 5", "set w=4"]).is_some());
    assert_eq!(question(&["set w=3"]), None);
    assert_eq!(question(&[DOG, "set w=3", "set w=2"]), None);
    assert_eq!(question(&[DOG, "set w=3", GET]), None);
}

#[test]
fn a_replay_opens_at_the_first_result_that_differs() {
    let put = "c1 put basket milk";
    let lines = [put, "crash n3", "crash n2", put, "c1 get basket", "set mode=strict"];
    let session = offered(&clicked(&lines));
    let text = opening(&session);
    assert!(
        text.starts_with("First difference: put B. In the replay, the put timed out"),
        "{text}"
    );
    let Comparison { sides: [own, replay], neighbours, .. } = Comparison::of(&session).unwrap();
    assert_eq!([own.title, replay.title], ["Your run: sloppy", "Replay: strict"]);
    assert!(own.result.unwrap().1.starts_with("Succeeded"));
    assert!(replay.result.unwrap().1.starts_with("Timed out"));
    assert_eq!(neighbours, [true, true]);
    let earlier = session.reduce(Transport::Step(Way::Back));
    assert!(opening(&earlier).starts_with("Step 3 of 5: crash n2"), "{}", opening(&earlier));
}

#[test]
fn a_replay_that_lacks_a_node_of_a_command_is_refused() {
    let refused = replayed(&clicked(&[DOG, "crash n5"]), what_if(&[("nodes", "4")]));
    assert!(refused.overlays.replay().is_none());
    let notice = refused.notice().cloned().expect("a notice").text;
    assert_eq!(notice, "The run with nodes=4 cannot follow “crash n5”: there is no n5.");
}

#[test]
fn without_one_it_opens_at_a_refusal_a_disk_or_the_largest_change_of_latency() {
    let refused = replayed(&clicked(&[DOG, "join n6"]), what_if(&[("nodes", "6")]));
    assert!(opening(&refused).contains("“add n6” is refused: "), "{}", opening(&refused));

    let hinted = offered(&clicked(&["crash n3", "c1 put basket milk", "set mode=strict"]));
    let text = opening(&hinted);
    assert!(text.contains("n4 holds no hint for n3. No result differs"), "{text}");

    let slower = offered(&clicked(&[DOG, CAT, GET, "set w=3"]));
    let text = opening(&slower);
    assert!(text.starts_with("Same results: put") && text.contains(" ms instead of "), "{text}");
}

#[test]
fn a_merge_under_last_write_wins_says_that_typed_values_stay() {
    let conflict = after(&clicked(&["c1 put basket milk"]), Action::in_turn(Preset::Conflict));
    let merged = after_all(&conflict, &["c1 get basket", "c1 put basket both"]);
    let session = replayed(&merged, what_if(&[("versions", "lww")]));
    assert!(opening(&session).contains("instead of B and C"), "{}", opening(&session));
    assert!(Comparison::of(&session).unwrap().note.is_some());
}

#[test]
fn last_write_wins_shows_what_it_would_change_and_otherwise_applies_at_once() {
    let plain = clicked(&["c1 put basket milk", "c1 get basket"]);
    let applied = plain.reduce(Replaying::LastWriteWins(true));
    assert!(applied.overlays.replay().is_none() && script(&applied).contains("versions=lww"));

    // Only the disks differ, because nobody has read the conflict.
    let unread = after_all(&plain, &["c2 put basket tea"]);
    for conflict in [after(&plain, Action::in_turn(Preset::Conflict)), unread] {
        let asked = conflict.reduce(Replaying::LastWriteWins(true));
        assert!(opening(&asked).starts_with("First difference"), "{}", opening(&asked));
        assert_eq!(script(&asked), script(&conflict));
        assert!(script(&asked.reduce(Replaying::Adopt)).contains("versions=lww"));
    }
}

#[test]
fn a_change_of_the_quorum_is_also_offered_after_rewinding() {
    let split = "partition n1 n2 n5 c1 from n3 n4 c2";
    let own = clicked(&["c1 put basket a", split, "c1 put basket b", "c2 get basket", "heal"]);
    let get = labels(&own).iter().position(|label| label.contains("get")).expect("a get");
    let rewound = after(&own.reduce(Transport::GoTo(get)), command("set r=3"));
    let offer = rewound.replay_offer(&view(&rewound)).expect("an offer");
    assert_eq!(offer.question, "What if R had been 3 all along?");
    assert!(Comparison::of(&offered(&rewound)).is_some());
}

#[test]
fn every_way_back_finds_the_run_as_it_was() {
    let own = clicked(&[DOG, "crash n3", CAT, "set w=3"]);
    let open = offered(&own);
    assert_eq!(
        (open.text(), open.autosave().to_string()),
        (own.text(), own.autosave().to_string())
    );
    for exit in [Replaying::Close.into(), Action::from(Select::Close)] {
        let back = open.reduce(exit);
        assert!(back.overlays.replay().is_none());
        assert_eq!((&back.document, back.playhead()), (&own.document, own.playhead()));
    }
    let continued = after(&open, command(GET));
    assert!(continued.overlays.replay().is_none());
    assert_eq!(script(&continued), script(&after(&own, command(GET))));
}

#[test]
fn continuing_from_the_replay_is_one_undo_and_starts_no_branch() {
    let own = clicked(&[DOG, CAT, "set w=3"]);
    let adopted = offered(&own).reduce(Replaying::Adopt);
    assert!(!script(&adopted).contains("set w") && view(&adopted).quorum().w() == 3);
    assert_eq!(adopted.handle(), own.handle());
    assert_eq!(script(&adopted.reduce(Action::Undo)), script(&own));
    assert!(after(&adopted, command(GET)).document.tree.branches().is_empty());
}

#[test]
fn captions_stay_and_whatever_would_be_lost_makes_a_copy() {
    let own = clicked(&[DOG, "set w=3"]);
    let captioned = |step: usize| {
        own.with_outline(&|outline| outline.items[step].caption = "My words".into(), false)
    };
    let seven = what_if(&[("nodes", "7"), ("seed", "9")]);
    let kept = replayed(&captioned(0), seven).reduce(Replaying::Adopt);
    assert!(script(&kept).contains("My words") && view(&kept).nodes.len() == 7);
    assert_eq!(kept.handle(), own.handle());

    let branched = after(&own.reduce(Transport::GoTo(0)), command("crash n1"));
    for original in [captioned(1), branched] {
        let copy = replayed(&original, what_if(&[("w", "3")])).reduce(Replaying::Adopt);
        assert!(copy.handle() != original.handle() && copy.has(original.handle()));
    }
}

#[test]
fn a_replay_that_cannot_be_made_says_why_and_changes_nothing() {
    let own = clicked(&[DOG]);
    let failed = replayed(&own, what_if(&[("nodes", "2")]));
    assert!(failed.overlays.replay().is_none() && failed.notice().is_some_and(|it| it.is_error));
    assert_eq!(failed.document, own.document);
}

#[test]
fn settings_that_are_applied_together_are_undone_together() {
    let own = clicked(&[DOG]);
    let commands = ["replicas 5", "set r=3", "set w=4"].map(|line| line.parse().unwrap());
    let applied = after(&own, Action::InTurn(UserInput::Settings(commands.to_vec())));
    assert_eq!(<(u8, u8, u8)>::from(view(&applied).quorum()), (5, 3, 4));
    assert_eq!(script(&applied.reduce(Action::Undo)), script(&own));
}

#[test]
fn a_replay_that_is_opened_early_keeps_its_offer() {
    let session = clicked(&[DOG]).reduce(submitted(CAT)).reduce(command("set mode=strict"));
    let offer = session.replay_offer(&view_in_turn(&session)).expect("an offer");
    let open = replayed(&session, offer.what_if.clone());
    for session in [open.reduce(Replaying::Close), open] {
        assert_eq!(session.replay_offer(&view_in_turn(&session)).as_ref(), Some(&offer));
    }
}
