//! A viewer can watch a timeout, a hint, a handoff and a conflict happen.

mod authored;
mod captions;
mod gossip;
mod modes;
mod times;

use dynamo_scene::layout::Size;
use dynamo_scene::shape::{Item, Shape};
use dynamo_session::commands::presets::Preset;
use dynamo_session::playback::Speed;
use dynamo_session::session::{Action, Clock, Jump, Session, Touring, Transport, UserInput};
use dynamo_session::tour::chapter::Chapter;
use dynamo_session::trace::order::Way;
use itertools::Itertools;

use crate::integration::driver::recording::{Recording, TICK, shapes};
use crate::integration::driver::{after, aimed, caption, command, opened, view};

const PUT: &str = "c1 put basket tea via n1";
const CONFLICT: Action = Action::InTurn(UserInput::Preset(Preset::Conflict));

fn sizes() -> [Size; 2] {
    [Size::new(700.0, 420.0), Size::new(374.0, 300.0)]
}

/// Free play after a put and these commands, none of which was watched.
fn unwatched(lines: &[&str]) -> Session {
    let lines = ["c1 put basket milk via n1"].iter().chain(lines);
    lines.fold(Session::default(), |session, line| {
        session.reduce(command(line)).reduce(Jump::ToResult)
    })
}

/// Asserts that a dial for a node runs down for as long as a caption is shown.
fn assert_dial(recording: &Recording, text: &str, node: &str) {
    for size in sizes() {
        let frames = recording.frames.iter().step_by(10).filter(|frame| caption(frame) == text);
        let dials = frames.map(|frame| {
            let mut items = shapes(frame, size);
            items.retain(|item| item.id.starts_with(&format!("wait.{node}")));
            items
        });
        let pictures = dials.filter(|items| !items.is_empty()).dedup().count();
        assert!(pictures >= 5, "{pictures} under {text:?} at {size:?}: {:#?}", recording.lines());
    }
}

#[test]
fn a_hint_flies_after_its_timeout_has_run_down() {
    let put = Recording::of(&unwatched(&["crash n3"]), command(PUT));
    let expected = [
        "c1 writes basket.",
        "n1 sends B to n2 and n3.",
        "n1 needs W = 2 acknowledgements.",
        "The put succeeded. n1 still waits for n3.",
        "n3 is down. Timeout: n1 sends B to fallback n4.",
        "Sloppy quorum: n4 stores B as a hint for n3.",
    ];
    assert_eq!(put.texts(), expected);
    assert_dial(&put, expected[3], "n3");
    for frame in put.frames.iter().step_by(10) {
        let is_flying =
            shapes(frame, sizes()[0]).iter().any(|item| item.class == "hint-chip flying");
        if is_flying {
            assert_eq!(caption(frame), expected[4]);
            assert_eq!(caption(&frame.reduce(Transport::Pause)), expected[4]);
        }
        if caption(frame) == expected[3] {
            assert!(view(frame).under_way.is_empty(), "the client has its response");
        }
    }
}

#[test]
fn a_hint_waits_for_its_scan_or_for_a_probe() {
    let hinted = unwatched(&["crash n3", PUT]);
    let later = hinted.reduce(Jump::PauseAt(dynamo_sim::Moment::at(dynamo_sim::Time(7_000_000))));
    for (before, text) in [
        (hinted, "n3 is back. n4 waits for its next hint scan."),
        (later, "n3 is back. n4 suspects n3 until its next probe."),
    ] {
        let restart = Recording::of(&before, command("restart n3"));
        assert_eq!(restart.texts()[..2], [text, "Hinted handoff: n4 delivers B to n3."]);
        assert_dial(&restart, text, "n3");
    }
}

#[test]
fn a_forwarder_and_a_strict_coordinator_wait_too() {
    let forwarded = Recording::of(&unwatched(&["crash n1"]), command("c1 put basket tea via n5"));
    assert_dial(&forwarded, "n5 waits for n1.", "n1");
    let strict =
        Recording::of(&unwatched(&["set mode=strict", "crash n2", "crash n3"]), command(PUT));
    for node in ["n2", "n3"] {
        assert_dial(&strict, "n1 waits for n2 and n3.", node);
    }
}

#[test]
fn a_forwarder_that_coordinates_no_longer_waits_for_its_forward() {
    let before = unwatched(&["crash n1", "crash n2", "crash n3"]);
    let put = before.reduce(command("c1 put basket tea via n4")).reduce(Jump::ToResult);
    let waits = put.document.run.index().steps.waits(before.playhead());
    let peers = waits.iter().map(|wait| wait.peers.iter().join(" ")).collect_vec();
    assert_eq!(peers, ["n1", "n2 n3"]);
}

#[test]
fn a_healthy_request_has_no_timer() {
    for line in ["c1 put basket tea via n5", "c2 get basket"] {
        for frame in Recording::of(&unwatched(&[]), command(line)).frames.iter().step_by(10) {
            assert!(shapes(frame, sizes()[0]).iter().all(|item| !item.class.contains("timer")));
        }
    }
}

/// Whether one message hides the middle of another.
fn covers(one: &Item, other: &Item) -> bool {
    let (Shape::Rectangle { at, width, height, .. }, Shape::Rectangle { at: middle, .. }) =
        (&one.shape, &other.shape)
    else {
        return false;
    };
    (at.x - middle.x).abs() < width / 2.0 + 4.0 && (at.y - middle.y).abs() < height / 2.0 + 4.0
}

#[test]
fn a_conflict_has_three_parts_and_its_values_pass_each_other() {
    let conflict = Recording::of(&unwatched(&[]), CONFLICT);
    let expected = [
        "c1 and c2 both read A.",
        "Both write. Neither context has the other’s write.",
        "The replicas will keep B and C: neither replaces the other.",
        "c1 reads basket.",
        "n1 needs R = 2 replies.",
        "c1 gets B and C: siblings, written concurrently.",
    ];
    assert_eq!(conflict.texts(), expected);
    let frames = conflict.frames.iter().step_by(3);
    let writing = frames.filter(|frame| expected[1..3].contains(&&*caption(frame))).collect_vec();
    for size in sizes() {
        let is_covered = |frame: &&&Session| {
            let items = shapes(frame, size);
            let values = items.iter().filter(|item| item.class.contains("carrier"));
            values.array_combinations().any(|[one, other]| covers(one, other))
        };
        let millis = writing.iter().filter(is_covered).count() * 3 * TICK;
        assert!(millis <= 400, "{millis} ms at {size:?}");
    }
}

#[test]
fn last_write_wins_is_not_said_to_keep_both() {
    let script = "dynamo 1\nsetup versions=lww\nat 1ms c1 put k a\nat 1ms c2 put k b\nuntil 1s\n";
    let texts = Recording::of(&opened(script), Action::Transport(Transport::Toggle)).texts();
    assert!(texts.iter().all(|text| !text.contains("will keep")), "{texts:?}");
}

#[test]
fn with_reduced_motion_each_caption_has_a_still() {
    for (before, action) in [
        (unwatched(&["crash n3"]), command(PUT)),
        (unwatched(&["crash n3", PUT]), command("restart n3")),
        (unwatched(&[]), CONFLICT),
    ] {
        let next = |still: &Session| still.player.is_playing().then(|| still.reduce(Clock::Still));
        let stills = std::iter::successors(Some(before.reduce(action.clone())), next);
        let texts = stills.map(|still| caption(&still)).dedup().collect_vec();
        assert_eq!(texts, Recording::of(&before, action).texts());
    }
}

#[test]
fn with_reduced_motion_traffic_keeps_the_chosen_speed() {
    let free = Session::default();
    let endless = free.document.run.next_traffic(free.playhead());
    let endless = Action::in_turn(dynamo_sim::Command::Workload(endless));
    for traffic in [endless, command("workload rate=5 length=30s")] {
        let playing = free.reduce(traffic);
        for (speed, micros) in [(Speed::Fixed(10, 1), 9_000_000), (Speed::Fixed(1, 5), 180_000)] {
            let before = playing.reduce(Transport::Speed(speed));
            let passed = before.reduce(Clock::Still).playhead().time.since(before.playhead().time);
            assert_eq!(passed.as_micros(), micros);
        }
    }
}

#[test]
fn a_crash_in_the_picture_applies_at_the_moment_on_screen() {
    let put = Recording::of(&unwatched(&["crash n3"]), command(PUT));
    for frame in put.frames.iter().skip(5).step_by(40) {
        let crashed = frame.reduce(aimed("crash n4"));
        // Between two steps, a command takes the next whole millisecond.
        assert!(crashed.playhead().time.0 - frame.playhead().time.0 <= 1_000);
        assert!(caption(&crashed).starts_with("n4 crashes"), "{}", caption(&crashed));
        assert!(frame.reduce(Transport::Advance(Way::Forward)).playhead() >= put.rest.playhead());
    }
}

const STORY: &str = "dynamo 1\nsetup nodes=5 seed=7 positions=even\nat 0s crash n3\nat 100ms c1 put basket milk via n1\nat 1s restart n3\nuntil 3s\n";

#[test]
fn a_presented_step_begins_with_its_wait() {
    let next = Action::Transport(Transport::Page(Way::Forward));
    let hint = Recording::of(&after(&opened(STORY), next.clone()), next.clone());
    assert_dial(&hint, "The put succeeded. n1 still waits for n3.", "n3");
    let handoff = Recording::of(&after(&hint.rest, next.clone()), next);
    assert_dial(&handoff, "n3 is back. n4 waits for its next hint scan.", "n3");
}

#[test]
fn an_authors_caption_stays_for_its_whole_step() {
    let script = STORY
        .replace("at 100ms", "# Put.\n# [hint] Hint.\nat 100ms")
        .replace("at 1s", "# Back.\n# [handoff] Home.\nat 1s");
    let texts = Recording::of(&opened(&script), Action::Transport(Transport::Toggle)).texts();
    assert_eq!(texts, ["n3 crashes.", "Put.", "Hint.", "Back.", "Home."]);
}

/// The published page films the opening after it has played the chapter, and a new visitor's module
/// continues that film.
#[test]
fn the_opening_plays_alike_for_every_viewer() {
    let opening = Action::Touring(Touring::Chapter(Chapter::Handoff));
    let first = Recording::of(&Session::default(), opening.clone());
    let again = Recording::of(&first.rest, opening);
    assert!(!first.frames.is_empty());
    assert!(
        first
            .frames
            .iter()
            .map(|session| session.playhead())
            .eq(again.frames.iter().map(|session| session.playhead()))
    );
}
