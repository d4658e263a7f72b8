//! The status names what is wrong, and its remedies lead back.

mod agreement;
mod at_rest;
mod contradictions;
mod merge;
pub mod walks;

use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_lab::risks::Risk;
use dynamo_session::commands::presets::Preset;
use dynamo_session::course::study::Reader;
use dynamo_session::session::{Action, Clock, Jump, Select, Session, Transport, UserInput};
use dynamo_session::shown::watch::Watch;
use dynamo_session::status::{ClusterStatus, Concern};
use dynamo_sim::{Moment, Time};
use strum::VariantArray;

use crate::integration::driver::{
    after, after_all, animated, asked, clicked, command, script, submitted, view, waited,
    with_setup,
};
use crate::integration::work::browser::show_me;

const PUT: &str = "c1 put basket milk";
const RECOVER: Action = Action::InTurn(UserInput::Recover);
const HEALTHY: &str = "All nodes are up, and replicas agree.";
const TRAFFIC: &str = "workload clients=2 rate=50 reads=0.5 keys=20 skew=0 length=unlimited";

pub fn status(session: &Session) -> Rc<ClusterStatus> {
    Watch::default().status(session, &view(session)).expect("a status")
}

pub fn summary(session: &Session) -> String {
    status(session).sentences().into_iter().take(2).collect::<Vec<_>>().join(" ")
}

/// Put, Partition, Put, a put of c2, Heal.
fn healed() -> Session {
    let partition = Action::in_turn(Preset::Partition);
    let clicks = [
        submitted(PUT),
        partition,
        submitted(PUT),
        submitted("c2 put basket jam"),
        command("heal"),
    ];
    clicks.into_iter().fold(Session::default(), |session, click| after(&session, click))
}

#[test]
fn every_fault_has_its_remedy_at_once_and_is_named_when_the_picture_shows_it() {
    let cases = [
        ("crash n3", "n3 is down.", "Restart n3"),
        ("pause n3", "n3 is paused.", "Resume n3"),
        ("fill n3", "n3 has a full disk.", "Free up n3"),
        ("slow n3 10", "n3 is slow.", "Speed up n3"),
        ("clock n3 +2s", "n3 has a wrong clock.", "Correct n3"),
        ("cut n1 from n2", "The network is partitioned.", "Heal"),
        ("clog n1 from n2", "Links hold messages back.", "Heal"),
        ("link n1 to n2 loss=0.5", "A link is degraded.", "Reset n1 → n2"),
    ];
    for (fault, headline, label) in cases {
        let pressed = Session::default().reduce(command(PUT)).reduce(command(fault));
        let status = status(&pressed);
        let remedy = &status.problems[0].remedies[0];
        assert_eq!(remedy.label, label);
        assert_eq!(summary(&pressed), "All nodes are up.");
        assert_eq!(summary(&pressed.reduce(Jump::ToResult)), headline);
        assert!(!status.offers_recovery);
        assert_eq!(summary(&after(&pressed, Action::in_turn(remedy.command.clone()))), HEALTHY);
    }
    assert_eq!(summary(&clicked(&["remove n3", "pause n3"])), "n3 is paused.");
    let held = clicked(&["delay write c1.1 n1 n3 by 3600s", "c1 put basket milk via n1"]);
    assert_eq!(status(&held).sentences()[0], "A message is held.");
    assert_eq!(summary(&after(&held, RECOVER)), HEALTHY);
}

#[test]
fn during_a_demonstration_the_status_is_true_of_the_picture() {
    let start = clicked(&[PUT, "set mode=strict"]);
    let mut session = start.reduce(show_me(&start, Risk::ReadGoesBack).expect("a demonstration"));
    let mut watch = Watch::default();
    let mut frames_with_difference = 0;
    while session.player.is_playing() {
        let now = view(&session);
        let status = watch.status(&session, &now).expect("a status");
        let is_between_requests = now.under_way.is_empty();
        let differs = summary(&session) != HEALTHY;
        if is_between_requests && differs {
            frames_with_difference += 1;
            assert_ne!(status.sentences(), [HEALTHY], "{:?}", now.moment);
        }
        let has_fault = status.problems.iter().any(|problem| problem.concern == Concern::Fault);
        assert!(!has_fault || now.nodes.values().any(|node| !node.is_up()), "{:?}", now.moment);
        session = session.reduce(Clock::Tick(100.0));
    }
    assert!(frames_with_difference > 0);
}

#[test]
fn a_stale_replica_has_its_cause_and_two_remedies() {
    let session = healed();
    assert_eq!(summary(&session), "n2 missed C. No hint will repair that.");
    let remedies = &status(&session).problems[0].remedies;
    assert_eq!(remedies.len(), 2);
    for remedy in remedies {
        let repaired = after(&session, Action::in_turn(remedy.command.clone()));
        assert_eq!(summary(&repaired), "Replicas hold siblings of “basket”.");
    }
}

#[test]
fn a_change_waits_only_until_it_is_complete() {
    let blocked = clicked(&["crash n3", "replicas 5"]);
    assert_eq!(summary(&blocked), "n3 is down. N = 5 is waiting for n3.");
    assert_eq!(status(&blocked).problems[1].detail, "Until then, requests use N = 3.");
    let forgotten = clicked(&["join n6", "leave n6", "crash n4", "wipe n2", "restart n2"]);
    assert_eq!(summary(&forgotten), "n4 is down.");
}

#[test]
fn the_status_changes_once_for_a_request_and_a_write_in_flight_is_no_damage() {
    let (mut session, mut watch) =
        (clicked(&[PUT, "crash n3"]).reduce(command(PUT)), Watch::default());
    while session.player.is_playing() {
        assert_eq!(watch.status(&session, &view(&session)).unwrap().sentences(), ["n3 is down."]);
        session = session.reduce(Clock::Tick(100.0));
    }
    let at_rest = watch.status(&session, &view(&session)).unwrap();
    assert_eq!(at_rest.sentences(), ["n3 is down.", "A hint for n3 waits on n4."]);
    assert!(!at_rest.offers_recovery);

    let mut session = clicked(&["set w=1", PUT]).reduce(command(PUT));
    while session.player.is_playing() {
        assert_eq!(status(&session.reduce(Transport::Pause)).problems, []);
        session = session.reduce(Clock::Tick(50.0));
    }
}

#[test]
fn an_early_restart_does_not_claim_that_replicas_agree_before_the_handoff() {
    let (mut session, mut watch) = (clicked(&[PUT, "crash n3"]), Watch::default());
    watch.status(&session, &view(&session));
    session = waited(&session.reduce(command(PUT)), 500).reduce(command("restart n3"));
    let mut has_named_hint = false;
    while session.player.is_playing() {
        let text = watch.status(&session, &view(&session)).unwrap().sentences().join(" ");
        assert!(!text.contains("agree"), "{text}");
        has_named_hint |= text.contains("hint");
        session = session.reduce(Clock::Tick(100.0));
    }
    assert!(has_named_hint);
    assert_eq!(watch.status(&session, &view(&session)).unwrap().sentences(), [HEALTHY]);
}

#[test]
fn a_full_disk_blocks_only_a_change_that_gives_it_keys() {
    let is_blocked = |session: &Session, millis: u64| {
        let then = session.reduce(Transport::Seek(Moment::at(Time(millis * 1_000))));
        status(&then).problems.iter().any(|problem| problem.concern == Concern::Blocked)
    };
    assert!(is_blocked(&clicked(&[PUT, "fill n4", "leave n3"]), 3_000));
    let joining = clicked(&[PUT, "fill n3", "join n6"]);
    for millis in (0..3_000).step_by(100) {
        assert!(!is_blocked(&joining, millis), "at {millis} ms");
    }
}

#[test]
fn recover_all_is_not_offered_again_while_it_plays() {
    let broken = clicked(&["set mode=strict", PUT, "crash n2", "crash n3", PUT]);
    let mut watch = Watch::default();
    assert!(watch.status(&broken, &view(&broken)).unwrap().offers_recovery);
    let mut session = broken.reduce(RECOVER);
    while session.player.is_playing() {
        assert!(!watch.status(&session, &view(&session)).unwrap().offers_recovery);
        session = session.reduce(Clock::Tick(100.0));
    }
}

#[test]
fn recover_all_is_one_change_that_plays_within_the_limit_of_an_action() {
    let broken = clicked(&[PUT, "wipe n2", "pause n3", "c1 put user ada", "fill n5", "join n6"]);
    assert!(status(&broken).offers_recovery);
    for &mode in Mode::VARIANTS {
        let started = broken.reduce(Select::Mode(mode));
        let recovered = animated(&started, RECOVER);
        assert_eq!(summary(&recovered), HEALTHY);
        assert_eq!(recovered.mode(), mode);
        assert_eq!(view(&recovered).ring.members().len(), 6);
        assert_eq!(script(&recovered.reduce(Action::Undo)), script(&broken));
        assert_eq!(
            started.reduce(RECOVER).autosave().to_string(),
            recovered.autosave().to_string()
        );
    }
}

#[test]
fn recover_all_at_an_earlier_step_makes_one_branch() {
    let broken = clicked(&[PUT, "wipe n2", "crash n3"]);
    let later = after_all(&broken, &["crash n1", PUT]);
    let recovered = after(&later.reduce(Transport::Seek(broken.playhead())), RECOVER);
    assert_eq!(summary(&recovered), HEALTHY);
    assert_eq!(recovered.document.tree.branches().len(), 1);
    assert_eq!(recovered.document.tree.trunk(), later.document.tree.trunk());
}

#[test]
fn recover_all_names_what_is_left() {
    let left = |session: &Session| status(&after(session, RECOVER)).sentences()[0].to_string();
    assert_eq!(left(&healed()), "Replicas hold siblings of “basket”.");
    assert_eq!(left(&clicked(&[PUT, "wipe n1", "wipe n2", "wipe n3"])), "The write A is lost.");
    assert_eq!(
        left(&clicked(&[PUT, "wipe n1", "wipe n2", "crash n3", "remove n3"])),
        "The write A is lost."
    );
    assert_eq!(
        left(&clicked(&[PUT, "crash n3", "set loss=0.9"])),
        "The setting “loss” drops messages."
    );

    let start = with_setup("textbook gc-grace=1s hinted-handoff=off");
    let later = |lines: &[&str]| walks::later(&after_all(&start, lines), 10);
    assert_eq!(summary(&later(&[PUT, "c1 delete basket"])), HEALTHY);
    assert_eq!(
        left(&later(&[PUT, "crash n3", "c1 delete basket"])),
        "The deleted value A is back."
    );
}

#[test]
fn recover_all_restarts_no_removed_node_and_stops_no_traffic() {
    let broken =
        waited(&clicked(&["crash n5", "remove n5", TRAFFIC, "crash n3", "slow n2 10"]), 1_000);
    assert_eq!(summary(&broken), "n3 is down. n2 is slow.");
    assert!(status(&broken).problems.iter().all(|problem| problem.concern == Concern::Fault));
    let recovered = waited(&broken.reduce(RECOVER), 2_000);
    assert_eq!(summary(&recovered), "All nodes are up.");
    assert!(recovered.is_live() && recovered.player.is_playing());
    assert!(!script(&recovered).contains("restart n5"));
}

#[test]
fn lessons_and_the_tour_have_no_status_and_an_open_exercise_has_no_shortcuts() {
    let open = |hash| after(&Session::default(), asked(hash).expect("an address"));
    let exercise = open("#lesson=n-r-and-w&step=5");
    for guided in [&exercise, &open("#chapter=quorums")] {
        assert_eq!(Watch::default().status(guided, &view(guided)), None);
    }
    let aside = after(&exercise, Action::Read(Reader::PlaysFreely(true)));
    let broken = after_all(&aside, &["wipe n1", "restart n1", "slow n1 2", "fill n2"]);
    let status = status(&broken);
    let stale = status.problems.iter().find(|it| it.concern == Concern::Stale).expect("a replica");
    assert!(stale.remedies.is_empty() && !status.offers_recovery);
    assert_eq!(script(&broken.reduce(RECOVER)), script(&broken));
    let crash = Action::on_ring("crash n1".parse().expect("a command"));
    assert_eq!(broken.reduce(command(PUT)).reduce(crash).race_offer(), None);
}

#[test]
fn the_problems_whose_sentences_do_not_fit_are_counted() {
    let session = clicked(&[PUT, "crash n3", "c1 put basket tea", "pause n2", "fill n5"]);
    let status = status(&session);
    let all = ["n3 is down.", "n2 is paused.", "n5 has a full disk.", "A hint for n3 waits on n4."];
    assert_eq!(status.sentences(), all);
    assert_eq!([1, 2, 3, 4].map(|shown| status.unsaid(shown)), [3, 2, 1, 0]);
}
