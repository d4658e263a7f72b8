//! All keys, Gossip and the Merkle view have the times of One key, for what they draw.

use dynamo_analysis::overview::{Mode, Tab};
use dynamo_analysis::requests::trail::Trail;
use dynamo_core::{Message, NodeId};
use dynamo_scene::stage::Layer;
use dynamo_session::commands::merkle::MerkleStep;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Jump, Select, Session, UserInput};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::TraceEvent;
use itertools::Itertools;

use super::{PUT, unwatched};
use crate::integration::driver::recording::{Recording, TICK};
use crate::integration::driver::{command, script};

/// What a user may have done in free play before choosing a mode.
pub const EARLIER: [&[&str]; 6] = [
    &[],
    &["put user ann"],
    &["join n6"],
    &["replicas 2"],
    &["strategy 1 tokens=32"],
    &["crash n4"],
];

/// An action as it was watched, and the least time of a featured motion in it.
pub struct Viewing {
    pub recording: Recording,
    pub least: usize,
}

/// Watches an action as a newcomer and then again, within these limits and with time to read.
pub fn watch_twice(before: &Session, action: &Action, limits: [usize; 2]) -> [Viewing; 2] {
    let first = Recording::of(before, action.clone());
    let again = Recording::of(&first.rest.reduce(Action::Undo), action.clone());
    assert_eq!(again.rest.mode(), before.mode());
    for (recording, limit, word) in [(&first, limits[0], 250), (&again, limits[1], 0)] {
        let lines = recording.lines();
        assert!(recording.millis() <= limit, "{action:?}: {lines:#?}");
        for line in lines.iter().rev().skip(1) {
            let needed = (word
                * line.text.split(' ').filter(|word| word.contains(char::is_alphanumeric)).count())
            .max(400);
            assert!(line.millis + TICK >= needed, "{action:?}: {lines:#?}");
        }
    }
    [Viewing { recording: first, least: 800 }, Viewing { recording: again, least: 400 }]
}

impl Viewing {
    /// Asserts that the stage's messages move for long enough, and never stand still for long.
    pub fn assert_motion(&self) {
        const EVERY: usize = 5;
        let pictures = self.recording.frames.iter().step_by(EVERY).map(|frame| {
            let sight = RingData { is_animated: true, ..RingData::of(frame, frame.playhead()) };
            sight.layers(Frame::default(), &mut Trail::default(), [Layer::Messages])
        });
        let stays =
            pictures.dedup_with_count().map(|(count, _)| count * EVERY * TICK).collect_vec();
        assert!(stays.len() * EVERY * TICK >= self.least, "{stays:?}");
        assert!(stays.iter().all(|millis| *millis <= self.least * 3 / 4), "{stays:?}");
    }
}

fn add_keys(count: u16) -> Action {
    Action::InTurn(UserInput::AddKeys(count))
}

#[test]
fn a_batch_and_the_keys_that_move_are_one_beat_each() {
    for earlier in EARLIER {
        let before = unwatched(earlier).reduce(Select::Mode(Mode::Keys));
        let filled = before.reduce(add_keys(48)).reduce(Jump::ToResult);
        // A join would wait for the node that is down.
        let change = if earlier == ["crash n4"] {
            command("restart n4")
        } else {
            Action::in_turn(Preset::AddNode)
        };
        for (before, action) in [(before, add_keys(48)), (filled, change)] {
            for viewing in watch_twice(&before, &action, [4_000, 2_500]) {
                assert_eq!(viewing.recording.texts().len(), 2, "{earlier:?}");
                viewing.assert_motion();
            }
        }
    }
}

#[test]
fn the_other_clicks_of_all_keys_keep_their_limits() {
    let filled =
        unwatched(&[]).reduce(Select::Mode(Mode::Keys)).reduce(add_keys(48)).reduce(Jump::ToResult);
    for (before, action, limits) in [
        (&filled, command(PUT), [4_000, 2_500]),
        (&filled.reduce(command("crash n3")), command(PUT), [9_000, 4_000]),
        (&filled, Action::in_turn(Preset::Tokens(128)), [15_000, 6_000]),
        (&filled, Action::in_turn(Preset::Weight(NodeId(5), 2)), [15_000, 6_000]),
    ] {
        watch_twice(before, &action, limits).iter().for_each(Viewing::assert_motion);
    }
}

#[test]
fn what_a_mode_does_not_draw_takes_no_time_and_gives_the_same_run() {
    for (tab, line) in [(Tab::Gossip, PUT), (Tab::Load, "get basket"), (Tab::Merkle, "repair n3")] {
        let [first, _] =
            watch_twice(&unwatched(&[]).reduce(Select::View(tab)), &command(line), [300, 300]);
        let (rest, in_one_key) = (first.recording.rest, unwatched(&[line]));
        assert_eq!(rest.playhead(), in_one_key.playhead(), "{}", script(&rest));
    }
}

#[test]
fn a_missed_write_keeps_the_limits_of_any_action() {
    let before = unwatched(&[PUT]).reduce(Select::View(Tab::Merkle));
    watch_twice(
        &before,
        &Action::InTurn(UserInput::Merkle(MerkleStep::MissWrite)),
        [15_000, 6_000],
    );
}

#[test]
fn only_the_first_search_of_a_repair_plays_level_by_level() {
    let empty = unwatched(&[]).reduce(Select::View(Tab::Merkle));
    let batch = Recording::of(&empty, add_keys(150));
    assert!(batch.texts().len() == 2 && batch.millis() <= 4_000, "{:#?}", batch.lines());
    let after = |lines: &[&str]| {
        lines.iter().fold(batch.rest.clone(), |session, line| {
            session.reduce(command(line)).reduce(Jump::ToResult)
        })
    };
    let stale = after(&["snapshot n3", PUT, "restore n3", "restart n3"]);
    let wiped = after(&["wipe n3", "restart n3"]);
    for mode in [Mode::Key, Mode::Keys] {
        let watch = |before: &Session| {
            watch_twice(&before.reduce(Select::Mode(mode)), &command("repair n3"), [15_000, 6_000])
        };
        for Viewing { recording, least } in watch(&stale) {
            let run = recording.rest.document.run.get();
            let records = run.trace().iter_from(run.trace().count_before(stale.playhead()));
            let answers = records.filter_map(|(_, record)| match &record.event {
                TraceEvent::MessageSent { message, due, .. }
                    if matches!(**message, Message::Hashes(_)) =>
                {
                    Some(recording.millis_between(record.moment.time, *due))
                }
                _ => None,
            });
            let (levels, equal): (Vec<_>, Vec<_>) = answers.partition(|millis| *millis >= least);
            assert_eq!(levels.len(), 2, "{equal:?}");
            assert!(!equal.is_empty() && equal.iter().sum::<usize>() <= 100, "{equal:?}");
        }
        for Viewing { recording, .. } in watch(&wiped) {
            assert!(recording.rest.document.run.index().steps.repairs().len() > 1);
            let texts = recording.texts();
            assert_eq!(texts.iter().filter(|text| text.contains("root hashes")).count(), 1);
        }
    }
}
