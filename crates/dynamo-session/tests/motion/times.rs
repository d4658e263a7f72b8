//! The limits of automatic playback hold in some cases beyond the tree of first clicks.

use dynamo_core::NodeId;
use dynamo_session::session::Session;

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
        let newcomer = Session::default().with_stored(before.saved(), true);
        let recording = Recording::of(&newcomer, action(last, &before));
        let faults = faults(&recording, &events(&newcomer, &recording.rest), true);
        assert!(faults.is_empty(), "{earlier:?}, {last:?}: {faults:?}");
    }
}
