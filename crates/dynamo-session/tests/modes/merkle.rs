//! Merkle: Add keys, Miss a write, Wipe its disk and Compare trees.

use dynamo_analysis::condition::settling::is_recovering;
use dynamo_analysis::inspect::search::Search;
use dynamo_core::{Key, NodeId};
use dynamo_explain::phrases::search::headline;
use dynamo_scene::search;
use dynamo_session::address;
use dynamo_session::commands::merkle::MerkleStep::{
    self, AddKeys, Compare, MissWrite, OneToken, Periodic, Wipe,
};
use dynamo_session::commands::merkle::{Experiment, too_many_tokens};
use dynamo_session::session::{Jump, Navigate};
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::shown::trees::{self, Scope};

use super::*;
use crate::integration::driver::{self, after, waited};

fn steps(session: &Session, steps: &[MerkleStep]) -> Session {
    steps.iter().fold(session.clone(), |session, step| {
        let next = after(&session, Action::InTurn(UserInput::Merkle(*step)));
        assert_eq!(next.selection.topic(), Topic::Merkle);
        assert_eq!(error(&next), "", "{step:?}");
        next
    })
}

fn shown(session: &Session, scope: Scope) -> (Search, String) {
    let sight = RingData::of(session, session.playhead());
    let search =
        scope.search(&sight, scope.exchange(&sight), sight.focus.as_ref().unwrap()).unwrap();
    let headline = headline(&search, &sight.view, sight.events);
    (search, headline)
}

fn caption(session: &Session) -> String {
    trees::caption(session, &driver::shown(session, session.playhead())).unwrap()
}

fn are_equal(session: &Session, nodes: [NodeId; 2]) -> bool {
    view(session)
        .compare_trees(nodes)
        .iter()
        .all(|range| range.root.hashes[0] == range.root.hashes[1])
}

/// Clicks the three steps, and "Use 1 token" if that is offered.
pub fn first_clicks(session: &Session) -> Session {
    let mut session = steps(session, &[AddKeys]);
    if too_many_tokens(&view(&session)).is_some() {
        session = steps(&session, &[MissWrite, Compare]);
        assert_eq!(shown(&session, Scope::Cluster).0.stale.len(), 1);
        assert_eq!(Experiment::of(&session.document.run, &view(&session), &key()).next(), OneToken);
        session = steps(&session, &[OneToken]);
    }
    let missed = steps(&session, &[MissWrite]);
    let (before, headline) = shown(&missed, Scope::Cluster);
    assert!(
        headline.ends_with("differ, but where?") && !are_equal(&missed, before.nodes),
        "{headline}"
    );
    assert!(caption(&missed).starts_with(&format!("{} missed a write", before.nodes[0])));
    assert!(!is_recovering(&view(&missed)), "a suspicion would spoil the next put");
    let compared = steps(&missed, &[Compare]);
    let (search, headline) = shown(&compared, Scope::Cluster);
    assert!(headline.starts_with("1 stale key in "), "{headline}");
    let keys: usize = search.levels[0].cells.iter().map(|(keys, _)| keys.len()).sum();
    assert!(
        [format!(" in this tree’s {keys} keys, "), format!(" in {keys} shared keys, ")]
            .iter()
            .any(|scope| headline.contains(scope)),
        "{headline} over {keys} keys"
    );
    assert_eq!(before.nodes, search.nodes);
    // A replica that was behind already is shown until then.
    let (first, _) = shown(&session, Scope::Cluster);
    assert!(first.differs() || first.nodes == search.nodes);
    assert_eq!(
        missed.reduce(Action::Undo).notice().cloned().unwrap().text,
        "Undone: Miss a write."
    );
    assert!(search.levels.len() >= 2 && search.key == before.key);
    assert!(2 * search.exchange.unwrap().bytes() < search.bytes);
    assert!(are_equal(&compared, before.nodes));
    compared
}

#[test]
fn three_clicks_search_through_an_inner_level_and_fit_a_link() {
    for lines in PLAYED {
        let _case = Case(format!("{lines:?}"));
        let end = first_clicks(&played(lines, Topic::Merkle));
        assert_eq!(view(&end).minted.len(), 300);
        address::fragment(&end).unwrap();
    }
}

#[test]
fn a_wipe_is_found_from_any_key_and_everything_is_copied() {
    let wiped = steps(&played(&[], Topic::Merkle), &[AddKeys, Wipe]);
    let cluster = view(&wiped);
    let elsewhere: &Key =
        cluster.minted.keys().find(|key| !cluster.primaries(key).contains(&NodeId(3))).unwrap();
    let wiped = wiped.reduce(Select::Type(elsewhere.clone()));
    assert!(shown(&wiped, Scope::Cluster).0.differs());
    assert!(!shown(&wiped, Scope::Key).0.differs(), "a lesson keeps to its key");
    let repaired = steps(&wiped, &[Compare]);
    let (search, headline) = shown(&repaired, Scope::Cluster);
    let ([one, other], copied) = (search.nodes, search.stale.len());
    assert_eq!(headline, format!("{one} and {other} had to copy all of this tree’s {copied} keys"));
    assert!(search.exchange.unwrap().bytes() > search.bytes);
    let restored = view(&repaired).nodes[&NodeId(3)].disk.len();
    assert!(
        driver::caption(&repaired).ends_with(&format!("with all peers repaired {restored} keys."))
    );
    let (_, again) = shown(&steps(&repaired, &[Compare]), Scope::Cluster);
    assert!(again.contains("keys equal, checked with"), "{again}");
}

#[test]
fn each_count_of_a_repair_says_what_it_covers() {
    let few_keys = press(&played(&["c1 put basket milk"], Topic::AllKeys), UserInput::AddKeys(48));
    let changed = driver::after_all(&few_keys, &["join n6", "decommission n2"]);
    let repaired = steps(&changed.reduce(Select::Topic(Topic::Merkle)), &[Wipe, Compare]);
    let sight = RingData::of(&repaired, repaired.playhead());
    let (search, _) = shown(&repaired, Scope::Cluster);
    let [one, other] = search.nodes;
    let (in_tree, shared) = (search.keys(), search.shared);
    let in_all = view(&repaired).nodes[&one].disk.len();
    assert!(in_tree < shared && shared < in_all, "{in_tree}, {shared} and {in_all} keys");

    let run = sight.run.get();
    for width in [390.0, 600.0] {
        let (_, text) =
            search::described(&search, run.trace(), &sight.view, sight.events, (width, 400.0));
        let headline = format!("{one} and {other} had to copy all {shared} keys that they share.");
        assert!(text.starts_with(&headline), "{text}");
        assert!(text.contains(&format!("{in_tree} keys differ. in this tree")), "{text}");
    }
    assert_eq!(
        driver::caption(&repaired),
        format!(
            "The repair on {one} is complete: its exchanges with all peers repaired {in_all} keys."
        )
    );
}

#[test]
fn a_missed_write_keeps_the_users_faults_and_backups() {
    let lines = [
        "c1 put basket milk",
        "snapshot n3",
        "c1 put basket tea",
        "partition n5 from n1",
        "hold n2 from n4",
    ];
    let before = played(&lines, Topic::Merkle);
    let missed = steps(&before, &[MissWrite, MissWrite]);
    assert!(!are_equal(&missed, [NodeId(1), NodeId(3)]));
    assert_eq!(view(&missed).links, view(&before).links);
    let backup = |session: &Session| {
        view(&session.reduce(command("restore n3"))).nodes[&NodeId(3)].disk.clone()
    };
    assert_eq!(backup(&missed), backup(&before));
}

#[test]
fn a_button_that_cannot_work_says_what_it_needs() {
    let cases: [(&[&str], _, _); 4] = [
        (&[], Compare, "Add keys first"),
        (&["set r=1", "set w=1", "replicas 1"], MissWrite, "Raise N"),
        (&["crash n2", "crash n3"], MissWrite, "Restart"),
        (&["crash n3", "c1 put basket milk"], Compare, "cannot reach each other"),
    ];
    for (lines, step, needed) in cases {
        let refused = press(&played(lines, Topic::Merkle), UserInput::Merkle(step));
        assert!(error(&refused).contains(needed), "{lines:?}: {}", error(&refused));
    }
}

#[test]
fn each_button_takes_its_turn_is_one_undo_and_survives_a_reload() {
    let mut patient = played(&[], Topic::Merkle);
    let mut hasty = patient.clone();
    for step in [AddKeys, MissWrite, Compare, Wipe] {
        let before = script(&patient);
        patient = steps(&patient, &[step]);
        hasty = waited(&hasty.reduce(Action::InTurn(UserInput::Merkle(step))), 100);
        assert_eq!(script(&patient.reduce(Action::Undo)), before);
        let reloaded = Session::default().reduce(Navigate::Open(Box::new(hasty.autosave())));
        assert_eq!(script(&reloaded), script(&patient));
    }
}

#[test]
fn each_missed_write_is_another_stale_key_of_the_same_tree() {
    let missed = steps(&played(&[], Topic::Merkle), &[AddKeys, MissWrite, MissWrite, MissWrite]);
    assert_eq!(missed.selection.focus, Some(key()));
    let (search, headline) = shown(&steps(&missed, &[Compare]), Scope::Cluster);
    assert!(headline.starts_with("3 stale keys") && search.key == key(), "{headline}");
}

#[test]
fn periodic_plays_up_to_the_repair() {
    let missed = steps(&played(&[], Topic::Merkle), &[AddKeys, MissWrite]);
    let repaired = driver::animated(&missed, Action::InTurn(UserInput::Merkle(Periodic)));
    let (_, headline) = shown(&repaired, Scope::Cluster);
    assert!(headline.starts_with("1 stale key"), "{headline}");
    assert_eq!(steps(&repaired, &[Periodic]).playhead().time, repaired.playhead().time);
}

#[test]
fn trees_that_cannot_be_compared_say_what_comes_first() {
    for (fault, remedy) in
        [("crash n3", "Restart n3"), ("partition n3 from n1 n2 n4 n5", "Heal the network")]
    {
        let session =
            played(&["c1 put basket milk", fault, "c1 put basket tea via n1"], Topic::Merkle);
        assert_eq!(shown(&session, Scope::Cluster).1, format!("{remedy} to compare trees"));
        assert!(shown(&session, Scope::Key).1.ends_with("but where?"), "a lesson has no buttons");
    }
}

#[test]
fn the_ring_has_the_repaired_key_until_another_mode_is_chosen() {
    let conflict = press(&played(&["c1 put basket milk"], Topic::Merkle), Preset::Conflict);
    let missed = steps(&conflict, &[AddKeys, MissWrite]);
    let repaired = Some(shown(&missed, Scope::Cluster).0.key);
    assert!(missed.selection.focus == repaired && repaired != Some(key()));
    let left = missed.reduce(Select::Topic(Topic::OneKey));
    assert_eq!(left.selection.focus, Some(key()));
    assert_eq!(left.reduce(Select::Topic(Topic::Merkle)).selection.focus, repaired);
}

#[test]
fn only_what_reaches_a_disk_is_shown_as_repaired() {
    let full = played(&["c1 put basket milk", "wipe n3", "restart n3", "fill n3"], Topic::Merkle);
    let overlapping = opened(
        "setup nodes=3 anti-entropy=500ms\nworkload rate=100 reads=0 keys=300 skew=0 length=2s\nwipe n2\nrestart n2",
    );
    let overlapping = crate::integration::status::walks::later(&overlapping, 9);
    assert!(
        driver::caption(&overlapping.reduce(Select::Mode(Mode::Key))).contains("135 keys on n2")
    );
    for (session, present, absent) in [
        (steps(&full, &[Compare]), "Not repaired: n3’s disk is full", ". repaired"),
        (overlapping, " had to copy all ", ". of "),
    ] {
        let (sight, (search, _)) =
            (RingData::of(&session, session.playhead()), shown(&session, Scope::Cluster));
        let (_, text) = search::described(
            &search,
            sight.run.get().trace(),
            &sight.view,
            sight.events,
            (800.0, 500.0),
        );
        assert!(text.contains(present) && !text.contains(absent), "{text}");
    }
}

#[test]
fn on_a_large_cluster_the_compared_pair_is_the_one_that_was_shown() {
    let start = driver::with_setup("nodes=10 strategy=1 tokens=8 exchange-every=never");
    let puts = ["c1 put pet dog", "c1 put city Oslo", "c1 put user ada", "c1 put cart tea"];
    let stored = driver::after_all(&start, &puts).reduce(Select::Topic(Topic::Merkle));
    for before in [steps(&stored, &[Wipe]), stored] {
        let (asked, _) = shown(&before, Scope::Cluster);
        let (answered, _) = shown(&steps(&before, &[Compare]), Scope::Cluster);
        assert_eq!((asked.nodes, asked.key), (answered.nodes, answered.key));
    }
}

#[test]
fn a_change_to_another_key_is_told_once_with_its_reason() {
    for (lines, reason) in [
        (&["c1 put basket a"][..], None),
        (&["c1 put basket a", "c2 put basket b"], Some("has siblings")),
        (&["c1 put basket a", "c1 delete basket"], Some("is deleted")),
    ] {
        let press =
            |session: &Session| session.reduce(Action::InTurn(UserInput::Merkle(MissWrite)));
        let first = press(&steps(&played(lines, Topic::Merkle), &[AddKeys]));
        let key = first.selection.focus.as_ref().unwrap().as_str();
        let expected = reason.map(|why| format!("This uses “{key}”, because “basket” {why}."));
        assert_eq!(first.notice().map(|notice| notice.text.clone()), expected);
        assert!(press(&first.reduce(Jump::ToResult)).notice().is_none());
    }
}

#[test]
fn a_sibling_is_not_said_to_replace_a_concurrent_version() {
    let conflict = played(&["c1 put basket a", "c2 put basket b"], Topic::Merkle);
    let session = steps(&conflict, &[MissWrite, Compare]);
    let sight = RingData::of(&session, session.playhead());
    let (search, _) = shown(&session, Scope::Cluster);

    let picture = search::picture(
        &search,
        sight.run.get().trace(),
        &sight.view,
        sight.events,
        (800.0, 500.0),
    );

    let drawn = format!("{picture:?}");
    assert!(drawn.contains(" is superseded") && !drawn.contains(" replace"), "{drawn}");
}

#[test]
fn a_low_picture_has_room_for_the_repaired_values() {
    let start = Session::default().reduce(Select::Topic(Topic::Merkle));
    let session = steps(&start, &[AddKeys, MissWrite, Compare]);
    let (search, _) = shown(&session, Scope::Cluster);
    assert_eq!(search.levels.len(), 2);
    let sight = RingData::of(&session, session.playhead());
    for (width, lowest) in [(360.0, 212), (580.0, 176)] {
        for height in (lowest..400).step_by(4).map(f64::from) {
            let size = (width, height);
            let picture =
                search::picture(&search, sight.run.get().trace(), &sight.view, sight.events, size);
            assert_eq!(picture.height, height, "{size:?}");
            let values = picture.items.iter().filter_map(|item| item.shape.text());
            assert_eq!(values.filter(|text| text.starts_with("B: ")).count(), 2, "{size:?}");
        }
    }
}
