//! The panel of free play.

use dynamo_session::session::Session;
use dynamo_sim::Moment;
use dynamo_web::cluster::{ClusterProps, Groups, Part};

use crate::integration::driver::{after, command, shown};

fn groups(session: &Session, moment: Moment, part: Part) -> Groups {
    let shown = shown(session, moment);
    Groups::of(&ClusterProps {
        shown,
        can_reset: true,
        part,
        bar: None,
        topic: session.selection.topic(),
    })
    .expect("a key")
}

/// Yew skips a component whose props are equal.
#[test]
fn no_event_of_a_put_renders_the_quorum_or_the_faults_again() {
    let (healthy, parts) = (Session::default(), [Part::All, Part::Faults, Part::Rest]);
    let faulty = after(&healthy, command("crash n3"));
    let at_rest = |session: &Session, part| groups(session, session.playhead(), part);
    assert!(at_rest(&healthy, Part::Faults) != at_rest(&faulty, Part::Faults));
    for before in [healthy, faulty] {
        let after = after(&before, command("c1 put basket milk"));
        let moments: Vec<_> = (after.document.run.get().trace().iter())
            .map(|(_, record)| record.moment)
            .filter(|it| (before.playhead()..=after.playhead()).contains(it))
            .collect();
        assert!(moments.len() > 10);
        for part in parts {
            let first = at_rest(&before, part);
            assert!(moments.iter().all(|it| groups(&after, *it, part) == first));
        }
    }
}
