//! What the checks find at the horizon of a run.

use dynamo_core::Node;
use dynamo_sim::script::MAX_TIME;
use dynamo_sim::sliced::at_once;
use dynamo_sim::{Finding, Moment, Run};

use crate::checks::Checks;
use crate::citations::Citations;

/// The findings of a run, and the timeouts that one of them recommends.
pub struct Results {
    /// One for each check.
    pub findings: Vec<Finding>,
    /// Longer timeouts that a replay has confirmed as a remedy, as in a setup line.
    pub timeouts: Option<String>,
}

impl Results {
    /// The results of checks that have seen the run, with each cause and remedy tested by replay.
    pub fn confirmed(checks: &Checks, run: &Run) -> Self {
        Results::at_horizon(checks, run, true)
    }

    pub(crate) fn at_horizon(checks: &Checks, run: &Run, confirms: bool) -> Self {
        let now = run.script().horizon().min(run.known_until()).min(MAX_TIME);
        let mut citations = Citations::default();
        while confirms && let Some(test) = citations.next_test(run, checks, now) {
            citations.add(at_once(async |slicer| test.replay(slicer).await));
        }
        let mut findings = citations.findings(checks, now);
        if let Some(truncation) = run.truncation() {
            truncation.qualify(&mut findings);
        }
        Results { findings, timeouts: citations.timeouts(checks, now) }
    }
}

/// Like [`findings`](crate::findings), with each cause and remedy tested by replay.
pub fn confirmed_findings(run: &Run) -> Vec<Finding> {
    Results::confirmed(&checked(run), run).findings
}

/// All checks, after they have seen a run up to its horizon.
pub fn checked(run: &Run) -> Checks {
    let end = Moment::end_of(run.script().horizon());
    // A cursor would keep checkpoints, which only a seek needs.
    let mut checks = Checks::all::<Node>(run.script());
    run.trace().show(0, run.trace().count_until(end), |id, record| checks.see(id, record));
    checks
}
