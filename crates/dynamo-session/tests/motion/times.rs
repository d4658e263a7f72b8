//! The limits of automatic playback hold in some cases beyond the tree of first clicks.

use dynamo_core::NodeId;
use dynamo_session::session::{Session, Stored, Touring};
use dynamo_session::tour::chapter::Chapter;

use crate::integration::driver::checks::times::{events, faults};
use crate::integration::driver::recording::Recording;
use crate::integration::driver::{after, first_clicks, view};

#[test]
fn the_times_hold_with_two_faults_and_with_last_write_wins() {
    use first_clicks::Click::{AddNode, Conflict, Crash, LastWriteWins, Put, Slow};
    for (earlier, last) in [
        (&[Crash(NodeId(2)), Crash(NodeId(4))][..], AddNode),
        (&[Crash(NodeId(1)), LastWriteWins(true)], Conflict),
        (&[Slow, Put(1), Crash(NodeId(1))], Put(1)),
    ] {
        let action = |click: first_clicks::Click, session: &Session| {
            click.action(session, &view(session)).expect("an enabled control")
        };
        let before = (earlier.iter())
            .fold(Session::default(), |session, click| after(&session, action(*click, &session)));
        let newcomer = Session::default()
            .reduce(Stored::Open { saved: Box::new(before.saved()), is_own: true });
        let recording = Recording::of(&newcomer, action(last, &before));
        let faults = faults(&recording, &events(&newcomer, &recording.rest), true);
        assert!(faults.is_empty(), "{earlier:?}, {last:?}: {faults:?}");
    }
}

#[test]
fn the_tours_longest_steps_take_at_most_fifteen_seconds() {
    for (chapter, label) in
        [(Chapter::Conflicts, "replay with timestamps"), (Chapter::Repair, "find one stale key")]
    {
        let mut session = after(&Session::default(), Touring::Chapter(chapter));
        while !session.suggestion().expect("a step").label.starts_with(label) {
            session = after(&session, Touring::Next);
        }
        let recording = Recording::of(&session, Touring::Next.into());
        assert!(recording.millis() <= 15_000, "{} {:#?}", recording.millis(), recording.texts());
    }
}
