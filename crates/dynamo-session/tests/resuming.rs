//! A changed run resumes before its change, and equals the run of its script from zero.

use dynamo_core::Duration;
use dynamo_session::session::{Action, Branching, Clock, Jump, Session};
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::script::Trigger;
use dynamo_sim::{Moment, Script, Time, swarm};

use crate::integration::driver::{Case, Dice, command, compared_with, opened};

/// One of the changes that editing, postponing, branching and Undo make.
fn edited(script: &Script, dice: &mut Dice) -> Script {
    let mut script = script.clone();
    if script.lines.is_empty() {
        return script;
    }
    let [index, other] = [(); 2].map(|()| dice.below(script.lines.len()));
    let at = match script.lines[index].trigger {
        Trigger::At(at) => Moment { after: dice.pick(&[0, 1, 2, 50]), ..at },
        Trigger::When(_) => Moment::default(),
    };
    match dice.below(7) {
        0 => drop(script.lines.remove(index)),
        1 => drop(script.insert(at, dice.pick(&["heal", "crash n1"]).parse().expect("a command"))),
        2 => script.lines.swap(index, other),
        3 => script.lines.truncate(index + 1),
        4 => script.lines[index].trigger = Trigger::At(at),
        5 => script.lines[index].comments.push("# A caption.".into()),
        _ => {
            for line in &mut script.lines[index..] {
                if let Trigger::At(moment) = &mut line.trigger {
                    moment.time = moment.time + Duration::millis(30);
                }
            }
        }
    }
    script
}

fn assert_same_as_from_zero(run: &SharedRun) {
    let anew = SharedRun::begin(run.get().script().clone(), run.known_until(), u64::MAX);
    assert_eq!(run.get().trace().hash(), anew.get().trace().hash());
    assert_eq!(run.get().trace().weight(), anew.get().trace().weight());
    assert_eq!(run.index().steps.all(), anew.index().steps.all());
    assert_eq!(run.index().told, anew.index().told);
    let end = run.known_until();
    assert_eq!(run.health().responses(end), anew.health().responses(end));
    assert_eq!(run.health().bands(), anew.health().bands());
    let middle = Moment::at(Time(end.0 / 2));
    assert_eq!(run.get().view_at(middle), anew.get().view_at(middle));
}

#[test]
fn seeded_edits_leave_the_run_of_their_script() {
    for seed in dynamo_seeds::seeds(24) {
        let mut dice = Dice(seed);
        let mut scripts = vec![Script { until: None, ..swarm::script(seed) }];
        let mut run = SharedRun::play(scripts[0].clone());
        for _ in 0..5 {
            // An earlier script stands for Undo.
            let earlier = &scripts[scripts.len() - 1 - dice.below(scripts.len().min(2))];
            let script = edited(earlier, &mut dice);
            let _case = Case(format!("seed {seed}\n{}\nbecomes\n{script}", run.get().script()));
            run = run.revised(script.clone(), Time::ZERO, dice.pick(&[u64::MAX, 500_000]));
            while run.is_partial() {
                run = run.load_on(2_000_000);
            }
            assert_same_as_from_zero(&run);
            scripts.push(script);
        }
    }
}

fn loaded(mut page: Session) -> Session {
    while page.is_loading() {
        page = page.reduce(Clock::LoadOn);
    }
    page
}

const LATE: Moment = Moment { time: Time(40_000_000), after: 0 };

/// More traffic than is simulated at once, paused near its end.
fn after_long_traffic() -> Session {
    loaded(opened("setup nodes=5\nat 0s workload rate=200 keys=50 length=unlimited"))
        .reduce(Jump::PauseAt(LATE))
}

#[test]
#[ignore = "slow"]
fn undo_after_long_traffic_simulates_only_what_follows_the_change() {
    let crashed = after_long_traffic().reduce(command("crash n2"));
    let before_crash = crashed.document.run.get().trace().count_before(LATE);
    let undone = crashed.reduce(Action::Undo);
    assert_eq!(undone.playhead(), LATE);
    assert_same_as_from_zero(&undone.document.run);
    assert!(undone.document.run.continues(&crashed.document.run, before_crash));
}

#[test]
#[ignore = "slow"]
fn the_future_of_a_second_run_loads_in_slices() {
    let own = loaded(opened("setup nodes=5\nat 0s workload rate=200 keys=50 length=50s"));
    let comparing = own.reduce(Branching::Vary(compared_with("strict")));
    assert!(comparing.is_loading());
    assert_eq!(comparing.playhead(), own.playhead());

    let comparing = loaded(comparing);
    assert_eq!(comparing.notice(), None);
    let second = &comparing.document.comparison.as_ref().expect("a comparison").run;
    assert!(!second.is_partial());
    assert_same_as_from_zero(second);
}
