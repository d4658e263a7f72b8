//! The panel of free play.

use std::rc::Rc;

use dynamo_sim::Moment;
use dynamo_web::panels::cluster::{ClusterProps, Groups, Part};
use dynamo_web::run::session::{Action, Session};
use dynamo_web::run::shown::Shown;

fn act(session: &Session, command: &str) -> Session {
    let session = session.reduce(Action::Do(command.parse().expect("a command")));
    (0..100).fold(session, |session, _| session.reduce(Action::Tick(1000.0)))
}

fn groups(session: &Session, moment: Moment, part: Part) -> Groups {
    let (document, run) = (&session.document, &session.document.run);
    let shown = Shown {
        tree: document.tree.clone(),
        place: document.place,
        run: run.clone(),
        view: Rc::new(run.get().view_at(moment)),
        events: run.events_at(moment),
        mode: session.mode(),
        focus: session.selection.focus.clone(),
        pick: None,
        client: None,
        eyes: None,
        merging: None,
        why: None,
        comparison: None,
        report: None,
        step_view: Rc::default(),
    };
    let is_playing = moment < session.playhead();
    Groups::of(&ClusterProps { shown, can_reset: true, part }, is_playing).expect("a key")
}

/// Yew skips a component whose props are equal.
#[test]
fn no_event_of_a_put_renders_the_quorum_or_the_faults_again() {
    let (healthy, parts) = (Session::default(), [Part::All, Part::Faults, Part::Rest]);
    let faulty = act(&healthy, "crash n3");
    let at_rest = |session: &Session, part| groups(session, session.playhead(), part);
    assert!(at_rest(&healthy, Part::All) != at_rest(&faulty, Part::All));
    for before in [healthy, faulty] {
        let after = act(&before, "c1 put basket milk");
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
