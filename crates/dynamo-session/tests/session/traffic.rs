//! Live traffic, its report, and the same run with another setting.

use dynamo_analysis::overview::Mode;
use dynamo_analysis::replicas::merged;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Branching, Clock, Navigate, Select, Session, Transport};
use dynamo_session::shown::health::Report;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::{Moment, Time};

use crate::integration::driver::compared_with;

fn act(session: &Session, command: &str) -> Session {
    session.reduce(Action::in_turn(command.parse::<dynamo_sim::Command>().expect("a command")))
}

fn switched_on() -> Session {
    let session = Session::default();
    let traffic = session.document.run.next_traffic(Moment::default());
    act(&session, &traffic.to_string())
}

/// The session after some real seconds.
fn watched(session: Session, seconds: usize) -> Session {
    (0..seconds * 10).fold(session, |session, _| session.reduce(Clock::Tick(100.0)))
}

fn report(session: &Session) -> std::rc::Rc<Report> {
    Report::of(session, None).expect("a report")
}

#[test]
#[ignore = "slow"]
fn traffic_plays_in_real_time_and_no_action_stops_it() {
    let mut session = watched(switched_on(), 12);
    assert_eq!(session.playhead().time, Time(12_001_000));
    assert_eq!(session.mode(), Mode::Keys);
    let actions = [
        Action::in_turn(Preset::CrashReplica),
        Action::in_turn(Preset::Partition),
        Action::in_turn("set r=1".parse::<dynamo_sim::Command>().unwrap()),
        Action::in_turn("heal".parse::<dynamo_sim::Command>().unwrap()),
        Action::in_turn(Preset::AddNode),
        Action::in_turn("c1 put basket milk".parse::<dynamo_sim::Command>().unwrap()),
        Action::in_turn(Preset::Conflict),
    ];
    for action in actions {
        let before = session.playhead().time;
        session = watched(session.reduce(action.clone()), 3);
        let passed = session.playhead().time.since(before).as_micros();
        assert!(session.player.is_playing() && passed > 2_500_000, "{action:?}: {passed}");
        assert_eq!(session.notice(), None, "{action:?}");
    }
    assert!(session.document.tree.branches().is_empty());

    // Reading resumes after each command, and a link reads everything anew.
    let replayed = Session::default().reduce(Navigate::OpenLink(Box::new(session.link())));
    let session = session.reduce(Transport::Pause);
    assert_eq!(replayed.notice(), None);
    assert_eq!(report(&replayed).runs[0].1, report(&session).runs[0].1);
    let (run, until) = (&session.document.run, session.document.run.known_until());
    let anew = SharedRun::begin(run.get().script().clone(), until, u64::MAX);
    assert_eq!(
        (anew.index().steps.all(), anew.index().steps.cues()),
        (run.index().steps.all(), run.index().steps.cues())
    );

    let stopped = watched(act(&session, "workload off"), 30);
    assert!(!stopped.is_live() && !stopped.player.is_playing());
}

#[test]
fn default_traffic_has_few_siblings_until_a_partition() {
    // The keys with siblings at each of the last ten seconds, out of 200.
    let conflicts = |session: &Session| -> usize {
        let (run, now) = (&session.document.run, session.playhead().time.as_micros());
        let at = |back: u64| {
            let view = run.get().view_at(Moment::at(Time(now - back * 1_000_000)));
            run.index().keys.iter().filter(|key| merged(&view, key).siblings().count() > 1).count()
        };
        (0..10).map(at).sum()
    };
    let healthy = watched(switched_on(), 20);
    let parted = watched(healthy.reduce(Action::in_turn(Preset::Partition)), 20);
    let counts = [conflicts(&healthy), conflicts(&parted)];
    assert!(counts[0] <= 40 && counts[1] >= 100, "{counts:?}");
}

#[test]
fn traffic_with_a_duration_plays_in_real_time_through_a_partition() {
    let session = watched(act(&Session::default(), "workload rate=20 length=10s"), 2);
    let session = watched(session.reduce(Action::in_turn(Preset::Partition)), 2);
    let played = session.playhead().time.as_micros();
    assert!((3_900_000..4_100_000).contains(&played), "{played}");
}

#[test]
fn automatic_speed_plays_a_heavy_workload_at_a_hundred_requests_per_second() {
    let load = "at 0s workload clients=24 rate=1000 reads=0.5 keys=40 skew=0 length=1s\n";
    let script = format!("dynamo 1\nsetup nodes=5 seed=5\n{load}{load}until 1s\n");
    let session = Session::default().reduce(Navigate::Open(Box::new(script.parse().unwrap())));
    let session =
        session.reduce(Transport::Seek(Moment::at(Time(400_000)))).reduce(Transport::Pause);
    let session = watched(session.reduce(Transport::Toggle), 2);
    let played = session.playhead().time.as_micros() - 400_000;
    assert!((90_000..=100_000).contains(&played), "{played}");
}

#[test]
#[ignore = "slow"]
fn default_traffic_lasts_five_minutes_and_says_when_it_reaches_the_limit() {
    let faulty = switched_on().reduce(Action::in_turn(Preset::CrashReplica));
    let end = faulty.reduce(Transport::Seek(Moment::at(Time(3_000_000_000))));
    assert!(end.playhead().time > Time(300_000_000), "{}", end.playhead());
    assert!(end.notice().cloned().is_some_and(|it| it.text.contains("reached the limit")));
}

#[test]
fn the_same_run_with_a_strict_quorum_gets_the_same_traffic_and_faults() {
    let session = watched(switched_on(), 6).reduce(Branching::Vary(compared_with("strict")));
    let session = watched(session.reduce(Action::in_turn(Preset::Partition)), 5);
    let both = report(&session);
    let [(sloppy, one), (strict, other)] = &both.runs[..] else { panic!("two runs") };
    assert_eq!([sloppy, strict], ["sloppy quorum", "strict quorum"]);
    assert_eq!(one.bands, other.bands);
    assert!(one.total.counts[1] > 0 && other.total.counts[2] > 5 * one.total.counts[2].max(1));

    let failure = other.total.examples[1].expect("a failed request");
    let asking = session.reduce(both.why(1, failure));
    assert!(asking.text().starts_with(&session.document.tree.trunk().to_string()));
    assert!(asking.pictured_variant().is_some() && asking.mode() == Mode::Key);
    let back = asking.reduce(Select::Close);
    assert!(back.document.run.is_same_run(&session.document.run) && back.player.is_playing());
    assert_eq!((back.playhead(), back.mode()), (session.playhead(), Mode::Keys));

    // A command during the explanation goes to both runs, and the script keeps its setting.
    let healed = act(&asking, "heal");
    let scripts = [&healed.document.run, &healed.document.comparison.as_ref().unwrap().run]
        .map(|run| run.get().script().clone());
    assert_eq!(scripts[0], healed.document.tree.script(healed.document.place));
    assert_eq!(
        scripts[1].without_comments(),
        compared_with("strict").apply(&scripts[0]).expect("a script").without_comments()
    );
    assert_eq!(healed.reduce(Action::Undo).document.variant(), Some(&compared_with("strict")));
}
