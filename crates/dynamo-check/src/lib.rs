//! Checks of safety and liveness properties over the trace of a run. Data comes from what the
//! simulator executed; some checks also use the protocol events that nodes report.
//!
//! Each layer imports only from itself and from those above it. A test reads this table.
//!
//! | Layer | Contents | Files |
//! |---|---|---|
//! | Model | What was written, read, sent and stored, and who was a member | `oracle`, `model`, `cluster`, `memberships`, `activity`, `conditions`, `quiescence`, `by_request`, `detail` |
//! | Causes | From a result back to its command or setting, and the replays that confirm it. [`Known`] holds this and the model. | `causes`, `known` |
//! | Checks | The [`Check`] trait, one property per file, and rules for client histories. A built-in check needs a cause to count or excuse a breach. | `check`, `checks/`, `clients` |
//! | Report | Runs the checks and words their results; flags wrong responses; answers "Why?" | `checks.rs`, `running`, `citations`, `cursor`, `reasons`, `summary`, `hint_window`, `audit`, `diagnosis`, `lib` |
//!
//! Run all checks:
//!
//! ```
//! use dynamo_sim::{Run, Status};
//!
//! let run = Run::new("dynamo 1\nsetup nodes=5 seed=7\nat 1s c1 put basket milk\n".parse()?);
//! for finding in dynamo_check::findings(&run) {
//!     assert_ne!(finding.status, Status::Violated, "{finding}");
//! }
//! # Ok::<(), dynamo_sim::ParseError>(())
//! ```
//!
//! Write your own check:
//!
//! ```
//! use dynamo_check::{Check, Checks, Step};
//! use dynamo_sim::trace::Ended;
//! use dynamo_sim::{Run, Status, TraceEvent};
//!
//! /// No read returns a conflict.
//! #[derive(Clone)]
//! struct Agreement;
//!
//! impl Check for Agreement {
//!     fn name(&self) -> &'static str {
//!         "agreement"
//!     }
//!
//!     fn see(&mut self, step: &mut Step) {
//!         if let TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. } =
//!             &step.record.event
//!             && siblings.len() > 1
//!         {
//!             step.report(None, step.breach());
//!         }
//!     }
//! }
//!
//! let run = Run::new(
//!     "dynamo 1
//! setup nodes=5 n=3 r=2 w=2 seed=7
//! at 1s c1 put basket milk
//! at 1s c2 put basket bread
//! at 2s c3 get basket
//! "
//!     .parse()?,
//! );
//! let mut checks = Checks::of(&run.script().setup, vec![Box::new(Agreement)]);
//! for (id, record) in run.trace().iter() {
//!     checks.see(id, record);
//! }
//! let findings = checks.findings(run.known_until());
//! assert_eq!(findings[0].status, Status::Violated);
//! # Ok::<(), dynamo_sim::ParseError>(())
//! ```
#![deny(unreachable_pub)]

mod activity;
#[doc(hidden)]
pub mod audit;
mod by_request;
mod causes;
mod check;
mod checks;
mod citations;
mod clients;
#[doc(hidden)]
pub mod cluster;
mod conditions;
#[doc(hidden)]
pub mod cursor;
mod detail;
#[doc(hidden)]
pub mod diagnosis;
mod hint_window;
mod known;
#[doc(hidden)]
pub mod memberships;
mod model;
#[doc(hidden)]
pub mod oracle;
mod quiescence;
mod reasons;
mod running;
#[doc(hidden)]
pub mod summary;

use std::fmt::Write;

use dynamo_core::Node;
use dynamo_sim::script::{Expectation, MAX_TIME, nearest, stopped_clocks};
use dynamo_sim::trace::timeouts::RoundTrips;
use dynamo_sim::transcript::write_transcript;
use dynamo_sim::view::Settings;
use dynamo_sim::{Finding, Moment, Run, Script};

pub use check::{Check, Step};
pub use checks::{Checks, NAMES};
pub use known::Known;

use summary::Summary;

/// What all checks find at the horizon of a run. None is `ok` if the run reached a limit before.
///
/// It replays nothing, so it calls a command a "possible cause" and a setting a "possible remedy".
/// [`report`] tests both.
pub fn findings(run: &Run) -> Vec<Finding> {
    findings_at_horizon(&checked(run), run, false).findings
}

/// The same, with each cause and remedy tested by replay.
#[doc(hidden)]
pub fn confirmed_findings(run: &Run) -> Vec<Finding> {
    findings_at_horizon(&checked(run), run, true).findings
}

fn checked(run: &Run) -> Checks {
    let end = Moment::end_of(run.script().horizon());
    // A cursor would keep checkpoints, which only a seek needs.
    let mut checks = Checks::all::<Node>(run.script());
    run.trace().show(0, run.trace().count_until(end), |id, record| checks.see(id, record));
    checks
}

/// The findings of a run, and the timeouts that one of them recommends.
struct Results {
    findings: Vec<Finding>,
    timeouts: Option<String>,
}

fn findings_at_horizon(checks: &Checks, run: &Run, confirms: bool) -> Results {
    let now = run.script().horizon().min(run.known_until()).min(MAX_TIME);
    let mut citations = citations::Citations::default();
    while confirms && citations.test_next(run, checks, now).is_some() {}
    let mut findings = citations.findings(checks, now);
    if let Some(truncation) = run.truncation() {
        truncation.qualify(&mut findings);
    }
    Results { findings, timeouts: citations.timeouts(checks, now) }
}

/// All that `dynamo check` concludes from a trace.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Review {
    /// The same as [`confirmed_findings`].
    pub findings: Vec<Finding>,
    /// What clients experienced.
    pub summary: Summary,
    /// The first writes that last write wins discarded, a line for each.
    pub discards: Vec<String>,
    /// Timeouts, local quorums, clocks and a hint window that do not fit the run.
    pub warnings: Vec<String>,
    /// Longer timeouts that a replay has confirmed as a remedy, as in a setup line.
    pub timeouts: Option<String>,
}

impl Review {
    /// Plays a script up to its horizon. It reviews the records as they appear, because a long
    /// trace compresses its older ones.
    pub fn play(script: Script) -> (Run, Self) {
        const SLICE: usize = 1_024;
        let (mut run, mut seen, mut is_over) = (Run::begin(script), 0, false);
        let (mut checks, mut tally) =
            (Checks::all::<Node>(run.script()), summary::Tally::new(&run));
        let mut trips = RoundTrips::new(Settings::of(&run.script().setup));
        let horizon = run.script().horizon();
        while !is_over {
            is_over = run.approach(horizon, SLICE);
            run.trace().show(seen, run.trace().len(), |id, record| {
                checks.see(id, record);
                tally.see(id, record);
                trips.see(record);
            });
            seen = run.trace().len();
        }
        let Results { findings, timeouts } = findings_at_horizon(&checks, &run, true);
        let mut warnings =
            trips.all_warnings(run.script(), run.trace(), horizon).sentences(timeouts.as_deref());
        warnings.extend(hint_window::warning(&run));
        warnings.extend(stopped_clocks(run.script()));
        let review = Review {
            findings,
            discards: tally.discards(),
            summary: tally.summary(),
            warnings,
            timeouts,
        };
        (run, review)
    }
}

/// The transcript of a run up to its horizon, what all checks find there, and what clients
/// experienced.
pub fn report(run: &Run) -> String {
    let Results { findings, timeouts } = findings_at_horizon(&checked(run), run, true);
    let mut text = String::new();
    let _ = write_report(run, &findings, timeouts.as_deref(), &mut text);
    text
}

/// Writes it row by row.
#[doc(hidden)]
pub fn write_report(
    run: &Run,
    findings: &[Finding],
    timeouts: Option<&str>,
    text: &mut dyn Write,
) -> std::fmt::Result {
    write_transcript(run.script(), run.trace(), run.script().horizon(), timeouts, text)?;
    if let Some(truncation) = run.truncation() {
        writeln!(text, "{truncation}")?;
    }
    for finding in findings {
        writeln!(text, "{finding}")?;
    }
    if let Some(warning) = hint_window::warning(run) {
        writeln!(text, "{warning}")?;
    }
    let tally = summary::Tally::of(run);
    for discard in tally.discards() {
        writeln!(text, "{discard}")?;
    }
    writeln!(text, "{}", tally.summary())
}

/// An expectation of a script that was not met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unmet {
    /// There is no check of this name.
    NoSuchCheck(String),
    /// The check found something else.
    Found(Expectation, Box<Finding>),
}

impl std::fmt::Display for Unmet {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Unmet::NoSuchCheck(name) => {
                write!(f, "there is no check {name}; ")?;
                match nearest(name, NAMES) {
                    Some(near) => write!(f, "did you mean {near}?"),
                    None => write!(f, "there are: {}", NAMES.join(", ")),
                }
            }
            Unmet::Found(Expectation { check, status }, finding) => {
                write!(f, "expected {status} {check}, found {finding}")
            }
        }
    }
}

/// Compares what a script expects with what was found at its end.
pub fn unmet(script: &Script, found: &[Finding]) -> Vec<Unmet> {
    let mut unmet = Vec::new();
    for expectation in &script.expect {
        match found.iter().find(|finding| finding.check == expectation.check) {
            None => unmet.push(Unmet::NoSuchCheck(expectation.check.clone())),
            Some(finding) if finding.status.name() != expectation.status => {
                unmet.push(Unmet::Found(expectation.clone(), Box::new(finding.clone())));
            }
            Some(_) => {}
        }
    }
    unmet
}
