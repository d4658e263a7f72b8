//! A sequence of clicks tells the same story at any pace.

mod exercises;
mod tour;

use dynamo_core::{ClientId, NodeId, RequestId};
use dynamo_session::host::{self, Reported};
use dynamo_session::playback::Speed;
use dynamo_session::session::{
    Action, Clock, Jump, Merge, Navigate, Select, Session, Stored, Transport, UserInput,
};
use dynamo_session::shown::watch::Watch;
use dynamo_session::trace::order::Way;
use dynamo_sim::Command;
use itertools::Itertools;

use crate::integration::driver::first_clicks::Click::{self, *};
use crate::integration::driver::{
    PACES, after, caption, command, labels, script, view, view_in_turn, waited,
};

const N2: NodeId = NodeId(2);
const N3: NodeId = NodeId(3);
const HANDOFF: [Click; 5] = [Put(1), Crash(N3), Put(1), Restart(N3), Get(1)];

fn action(session: &Session, click: Click) -> Action {
    click.action(session, &view_in_turn(session)).expect("an enabled control")
}

fn press(session: &Session, click: Click) -> Session {
    session.reduce(action(session, click))
}

fn patient(clicks: &[Click]) -> Session {
    clicks
        .iter()
        .fold(Session::default(), |session, click| after(&session, action(&session, *click)))
}

/// The state right after the last of these clicks, which are so many milliseconds apart.
fn hasty(clicks: &[Click], millis: usize) -> Session {
    clicks
        .iter()
        .fold(Session::default(), |session, click| press(&waited(&session, millis), *click))
}

fn mid_put() -> Session {
    waited(&hasty(&[Put(1)], 0), 1_000)
}

/// A state for every 100 ms, until playback rests.
fn frames(session: &Session) -> Vec<Session> {
    let next = |frame: &Session| frame.player.is_playing().then(|| waited(frame, 100));
    std::iter::successors(Some(session.clone()), next).collect()
}

fn captions(session: &Session) -> Vec<String> {
    frames(session).iter().map(caption).dedup().collect()
}

#[test]
fn longer_stories_have_the_script_of_a_patient_user() {
    for (clicks, step) in [
        (&HANDOFF[..], "handoff"),
        (&[Put(1), Partition, Put(1), Put(2), Heal, Get(1)], "siblings"),
        (&[Put(1), Get(2), Put(2)], "c2 get"),
        (&[Sloppy(false), Put(1), Crash(N3), Crash(N2), Put(1), Restart(N3)], "put timeout"),
        (&[Conflict, Put(1), AddNode, Conflict, Delete], "keys move"),
    ] {
        let expected = patient(clicks);
        assert!(labels(&expected).iter().any(|label| label == step), "{:?}", labels(&expected));
        for millis in PACES {
            assert_eq!(
                script(&hasty(clicks, millis).reduce(Jump::ToResult)),
                script(&expected),
                "{millis} ms"
            );
        }
    }
}

#[test]
fn the_playing_action_ends_under_its_own_captions_and_the_next_has_its_usual_pace() {
    let early = hasty(&HANDOFF[..4], 2_000);
    assert_eq!(labels(&early), ["put", "crash n3", "put", "hint", "restart n3", "handoff"]);
    let expected = [
        "n1 sends B to n2 and n3.",
        "n1 needs W = 2 acknowledgements.",
        "Put succeeded: write quorum reached.",
        "Sloppy quorum: n4 stores B as a hint for n3.",
        "n3 is back. n4 waits for its next hint scan.",
        "Hinted handoff: n4 delivers B to n3.",
        "Handoff complete: n3 has B, and n4 deletes its hint.",
    ];
    assert_eq!(captions(&early), expected);
    let own_frames = frames(&early).iter().filter(|frame| !frame.player.is_lagging()).count();
    assert_eq!(own_frames, frames(&press(&patient(&HANDOFF[..3]), Restart(N3))).len());
}

#[test]
fn the_picture_reaches_the_last_of_any_number_of_clicks_within_one_and_a_half_seconds() {
    let mut session = mid_put();
    for click in [Crash(N3), Put(1), Conflict, Restart(N3), Get(2)].repeat(2) {
        let next = press(&session, click);
        assert_eq!(next.playhead(), session.playhead(), "the picture does not jump");
        assert!(frames(&next).is_sorted_by_key(|session| session.playhead()));
        assert!(!waited(&next, 1_500).player.is_lagging());
        assert!(!next.reduce(Clock::Still).player.is_lagging());
        session = waited(&next, 200);
    }
}

#[test]
fn after_early_clicks_the_status_and_the_caption_describe_the_picture() {
    let early = hasty(&[Put(1), Crash(N3), Put(1)], 0);
    let mut watch = Watch::default();
    let mut frames_before_the_crash = 0;
    for frame in [vec![early.clone()], frames(&early)].concat() {
        let view = frame.document.run.get().view_at(frame.playhead());
        let status = watch.status(&frame, &view).expect("a status");
        let is_down = !view.nodes[&N3].is_up();
        assert_eq!(status.sentences().contains(&"n3 is down."), is_down);
        assert_eq!(status.problems[0].remedies[0].name, "Restart n3");
        if !is_down {
            frames_before_the_crash += 1;
            let text = caption(&frame);
            let has_result = view.requests.values().any(|request| request.ended.is_some());
            assert!(
                !text.contains("crash") && (has_result || !text.contains("succeeded")),
                "{text}"
            );
        }
    }
    assert!(frames_before_the_crash > 1);
}

#[test]
fn a_skipped_caption_is_still_new() {
    let skipped = hasty(&[Put(1), Sloppy(false)], 0);
    let again = press(&waited(&skipped, 1_500), Put(1));
    let known = press(&patient(&[Put(1), Sloppy(false)]), Put(1));
    assert!(frames(&again).len() >= frames(&known).len() + 10);
}

#[test]
fn a_race_happens_only_where_it_is_aimed_at() {
    let (put, crash) = (mid_put(), Command::Crash(N3));
    let races = |session: Session| labels(&session).contains(&"crash n3 during put".into());
    assert!(!races(press(&put, Crash(N3))));
    assert!(races(put.reduce(Action::on_ring(crash))));
    assert!(races(host::act(&put, "crash n3").expect("a command")));
    assert!(races(press(&put.reduce(Transport::Pause), Crash(N3))));
    assert!(races(press(&put.reduce(Transport::Speed(Speed::Fixed(1, 100))), Crash(N3))));
    let free = put.reduce(Transport::Seek(put.playhead())).reduce(Transport::Toggle);
    assert!(races(press(&free, Crash(N3))));
    let traffic = Session::default().reduce(command("workload length=5s")).reduce(Transport::Pause);
    assert!(press(&traffic, Put(1)).next_turn().is_none());
}

#[test]
fn while_clicks_wait_the_picture_takes_turns_too() {
    let waiting = press(&mid_put(), Crash(N3));
    let again = waiting.reduce(Action::on_ring(Command::Crash(N3)));
    assert_eq!((script(&again), &again.notice()), (script(&waiting), &None));
    let other = waiting.reduce(Action::on_ring(Command::Crash(N2)));
    assert_eq!(other.document.tree, patient(&[Put(1), Crash(N3), Crash(N2)]).document.tree);
    let message = *view(&waiting).flights.keys().next().expect("a message in flight");
    for impossible in [Action::Now(UserInput::Hold(message)), command("pause n3")] {
        let dropped = waiting.reduce(impossible);
        assert_eq!((script(&dropped), dropped.playhead()), (script(&waiting), waiting.playhead()));
        assert!(dropped.notice().cloned().is_some_and(|notice| notice.is_error));
    }
}

#[test]
fn only_the_first_fault_or_membership_change_that_waits_gets_advice() {
    assert_eq!(press(&mid_put(), Get(2)).advice(), None);
    assert_eq!(patient(&[Put(1), Crash(N3)]).advice(), None);
    for click in [Crash(N3), Partition, AddNode] {
        let first = press(&mid_put(), click);
        assert!(first.advice().is_some(), "{click:?}");
        assert_eq!(press(&press(&first, Put(1)), Crash(N2)).advice(), None);
    }
}

#[test]
fn undo_removes_one_click_at_a_time() {
    let clicks = [Conflict, Crash(N3), Put(1), Restart(N3)];
    let mut session = hasty(&clicks, 200);
    for left in (0..clicks.len()).rev() {
        session = session.reduce(Action::Undo);
        let expected = patient(&clicks[..left]);
        assert_eq!(
            (script(&session), session.playhead()),
            (script(&expected), expected.playhead())
        );
    }
}

#[test]
fn a_reload_a_link_and_pause_lose_no_waiting_click() {
    for clicks in [&[Put(1), Crash(N3)][..], &[Put(1), Crash(N3), Conflict]] {
        let (early, expected, new) = (hasty(clicks, 200), patient(clicks), Session::default());
        let paused = early.reduce(Transport::Toggle);
        assert!(!paused.player.is_playing() && !view(&paused).nodes[&N3].is_up());
        for session in [
            new.reduce(Stored::Open { saved: Box::new(early.autosave()), is_own: true }),
            new.reduce(Stored::Open { saved: Box::new(early.saved()), is_own: true }),
            new.reduce(Navigate::OpenLink(Box::new(early.link()))),
            paused.reduce(Jump::ToResult),
            early
                .reduce(Navigate::Reset)
                .reduce(Navigate::Revisit(early.handle()))
                .reduce(Jump::ToResult),
        ] {
            assert_eq!(
                (script(&session), session.playhead()),
                (script(&expected), expected.playhead())
            );
        }
    }
}

#[test]
fn play_and_next_end_at_the_result_of_the_playing_action() {
    let end = patient(&[Put(1)]).playhead();
    assert_eq!(after(&mid_put().reduce(Transport::Pause), Transport::Toggle).playhead(), end);
    for clicks in [&HANDOFF[..1], &HANDOFF[..2], &HANDOFF] {
        let next = hasty(clicks, 200).reduce(Transport::Advance(Way::Forward));
        assert_eq!(
            (next.playhead(), next.player.is_playing()),
            (patient(clicks).playhead(), false)
        );
    }
}

#[test]
fn a_merge_that_is_opened_early_begins_at_rest() {
    let get = RequestId { client: ClientId(1), operation: 2 };
    let merging = hasty(&[Conflict], 0).reduce(Action::Merge(Merge::Open(get)));
    assert!(merging.is_merging(get));
    assert_eq!(merging.playhead(), patient(&[Conflict]).playhead());
}

#[test]
fn early_clicks_at_an_earlier_step_are_inserted_there() {
    let back = patient(&[Put(1), Get(1)]).reduce(Transport::GoTo(0));
    let inserted = press(&press(&back, Get(2)), Crash(N3));
    assert_eq!(labels(&inserted)[..4], ["put", "c2 get", "crash n3", "c1 get"]);
    let slowly = press(&press(&back, Get(2)).reduce(Jump::ToResult), Crash(N3));
    assert_eq!(inserted.document.tree, slowly.document.tree);
}

#[test]
fn each_result_is_reported_once_and_not_before_the_picture_has_it() {
    let early = hasty(&HANDOFF, 0);
    let mut reported = Reported::at(&hasty(&[Put(1)], 0));
    assert_eq!(reported.advance(&early), []);
    let results = frames(&early).iter().flat_map(|frame| reported.advance(frame)).collect_vec();
    assert_eq!(results.iter().map(|result| result.request).join(" "), "c1.1 c1.2 c1.3");
    // The card announces the last request, and these captions the others.
    for (clicks, passing) in [(2, 0), (3, 1), (4, 1), (5, 2)] {
        assert_eq!(
            hasty(&HANDOFF[..clicks], 0).player.passing_results().len(),
            passing,
            "{clicks}"
        );
    }
}

#[test]
fn the_rest_is_computed_once_for_an_action() {
    let conflict = hasty(&[Put(1), Conflict], 200);
    let first = conflict.next_turn().expect("a playing action");
    for frame in frames(&conflict.reduce(Select::Light(None))).iter().rev().skip(1) {
        assert!(frame.next_turn().is_some_and(|rest| std::rc::Rc::ptr_eq(rest, first)));
    }
}
