//! One run under all checks, which see its events as they happen. No trace is stored.

use dynamo_check::Checks;
use dynamo_core::Node;
use dynamo_sim::trace::{EventId, Record, Recorder};
use dynamo_sim::world::{Actor, Progress, Truncation, World};
use dynamo_sim::{Finding, Script, Status};

use crate::coverage::Coverage;

/// What came of a run.
#[derive(Clone, Debug)]
pub struct Verdict {
    /// What every check found at the end.
    pub findings: Vec<Finding>,
    /// How many records the run had.
    pub records: u32,
    /// What happened in it.
    pub coverage: Coverage,
    /// The limit that it reached, if any. No finding is `ok` then.
    pub truncation: Option<Truncation>,
}

impl Verdict {
    /// The first violation.
    pub fn violation(&self) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.status == Status::Violated)
    }
}

/// Shows every event to the checks.
struct Judge {
    checks: Checks,
    coverage: Coverage,
    records: u32,
}

impl Recorder for Judge {
    fn record(&mut self, id: EventId, record: Record) {
        self.checks.see(id, &record);
        self.coverage.see(id, &record);
        self.records += 1;
    }
}

fn play<A: Actor + Clone + 'static>(script: &Script, checks: Checks, stops_early: bool) -> Verdict {
    let mut judge = Judge { checks, coverage: Coverage::default(), records: 0 };
    let mut world = World::<A>::with_actors(script, &mut judge);
    while world.step(script.horizon(), &mut judge) == Progress::Stepped {
        if stops_early && judge.checks.is_violated() {
            break;
        }
    }
    let mut findings = judge.checks.findings(world.moment().time);
    let truncation = world.truncation(script.horizon());
    if let Some(truncation) = truncation {
        truncation.qualify(&mut findings);
    }
    judge.coverage.conclude(&findings);
    Verdict { findings, records: judge.records, coverage: judge.coverage, truncation }
}

/// Plays a script up to its horizon, under all checks.
pub fn judge(script: &Script) -> Verdict {
    judge_with::<Node>(script)
}

/// Plays a script up to its horizon, under all checks, with `A` as the nodes.
pub fn judge_with<A: Actor + Clone + 'static>(script: &Script) -> Verdict {
    play::<A>(script, Checks::all::<A>(script), false)
}

/// Plays a script up to the first violation, or else up to its horizon.
pub fn judge_until_violation(script: &Script) -> Verdict {
    judge_until_violation_with::<Node>(script)
}

/// Plays a script up to the first violation, or else up to its horizon, with `A` as the nodes.
pub(crate) fn judge_until_violation_with<A: Actor + Clone + 'static>(script: &Script) -> Verdict {
    play::<A>(script, Checks::all::<A>(script), true)
}

/// Whether a run violates this check, all others aside, with `A` as its nodes.
pub fn violates_with<A: Actor + Clone + 'static>(script: &Script, check: &str) -> bool {
    Checks::one::<A>(script, check)
        .is_some_and(|checks| play::<A>(script, checks, true).violation().is_some())
}
