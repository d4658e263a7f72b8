//! After random clicks, "Recover all" leads back, and the status agrees with the convergence check.

use dynamo_analysis::overview::Mode;
use dynamo_check::cursor::CheckCursor;
use dynamo_core::Duration;
use dynamo_session::session::{Action, Jump, Select, Session, Transport};
use dynamo_session::status::Concern;
use dynamo_sim::trace::Wait;
use dynamo_sim::{Command, Moment, Status};
use strum::VariantArray;

use super::at_rest::{PHONE, texts};
use super::{RECOVER, TRAFFIC, status};
use crate::integration::clicks::offered;
use crate::integration::driver::{Case, Dice, command, script, view, waited, with_setup};

const CLICKS: usize = 16;
pub const SETTINGS: [&str; 8] = [
    "versions=lww",
    "versions=clocks",
    "gc-grace=1s",
    "hinted-handoff=off",
    "loss=0.05",
    "engine=log",
    "engine=buffered",
    "exchange-every=1s",
];

pub fn later(session: &Session, seconds: u64) -> Session {
    session.reduce(Jump::PauseAt(Moment::at(session.playhead().time + Duration::seconds(seconds))))
}

/// Runs until convergence is due, and returns whether it holds. The status must say the same.
fn converges(session: &Session) -> bool {
    let _case = Case(script(session));
    let (mut session, mut cursor) =
        (session.clone(), CheckCursor::new(session.document.run.get().script()));
    loop {
        session = later(&session, 10);
        let findings = cursor.findings(&session.document.run.get(), session.playhead());
        let check = findings.iter().find(|it| it.check == "convergence").expect("the check");
        if !matches!(check.status, Status::NotYetDue(Wait::Quiet(_))) {
            let (status, holds) = (status(&session), check.status == Status::Holds);
            assert_eq!(status.is_healthy(), holds, "{status:?}\n{check:?}");
            return holds;
        }
    }
}

/// Recovers, and checks that the cluster is healthy as soon as playback rests, and stays so.
pub fn assert_recovers(session: &Session) {
    let recovered = session.reduce(RECOVER).reduce(Jump::ToResult);
    assert!(
        converges(&recovered) && status(&recovered).is_healthy(),
        "{:?}\n{}",
        status(&recovered),
        script(&recovered)
    );
    let (old, new) = (session.document.run.get(), recovered.document.run.get());
    for line in &new.script().lines[old.script().lines.len()..] {
        use Command::{Membership, Operation, Set, Workload};
        assert!(!matches!(line.command, Set(_) | Operation(_) | Workload(_) | Membership { .. }));
    }
}

/// A request, traffic, or a command that the page offers.
pub fn click(session: &Session, dice: &mut Dice, number: usize) -> Action {
    let (client, key) = (dice.pick(&["c1", "c2"]), dice.pick(&["basket", "basket", "user"]));
    match dice.below(24) {
        0..7 => command(&format!("{client} put {key} v{number}")),
        7..10 => command(&format!("{client} {} {key}", dice.pick(&["get", "delete"]))),
        10 => command(TRAFFIC),
        _ => {
            let mut groups = offered(&session.document.run, &view(session));
            groups.retain(|group| !group.is_empty());
            let group = &groups[dice.below(groups.len())];
            Action::in_turn(group[dice.below(group.len())].clone())
        }
    }
}

fn walk(seed: u64, setting: &str) -> Session {
    let (mut dice, mut session) = (Dice(seed), with_setup(&format!("textbook {setting}")));
    for number in 0..CLICKS {
        let action = click(&session, &mut dice, number);
        session = waited(&session.reduce(action).reduce(Jump::ToResult), 200);
        texts(&session.reduce(Select::Mode(dice.pick(Mode::VARIANTS))), PHONE, "");
    }
    session.reduce(command("workload off")).reduce(Transport::Pause)
}

#[test]
#[ignore = "slow"]
fn with_default_settings_every_walk_recovers() {
    for seed in dynamo_seeds::seeds(8) {
        let mut session = walk(seed, "");
        assert_recovers(&session);
        // Ending only the faults often leaves stale replicas, which both must find.
        for fault in status(&session).problems.iter().filter(|it| it.concern == Concern::Fault) {
            for remedy in &fault.remedies {
                session = session.reduce(Action::now(remedy.command.clone()));
            }
        }
        converges(&session.reduce(Jump::ToResult));
    }
}

#[test]
#[ignore = "slow"]
fn with_other_settings_the_status_is_healthy_exactly_if_replicas_converge() {
    for seed in dynamo_seeds::seeds(SETTINGS.len() as u64) {
        converges(
            &walk(seed, SETTINGS[seed as usize % SETTINGS.len()])
                .reduce(RECOVER)
                .reduce(Jump::ToResult),
        );
    }
}
