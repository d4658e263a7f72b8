//! Batches of runs: checking without storing a trace, minimizing failing scripts, searching for
//! counterexamples, and measuring over many seeds and settings.
//!
//! ```
//! use dynamo_core::Fact;
//! use dynamo_sim::{Run, Script, TraceEvent, swarm};
//!
//! // Run all checks on a random script.
//! let verdict = dynamo_lab::judge(&swarm::script(7));
//! assert_eq!(verdict.violation(), None);
//!
//! // Minimize a script for as long as it still stores a hint.
//! let script: Script = "dynamo 1
//! setup nodes=5 seed=7
//! at 0s crash n3
//! at 100ms c1 put basket milk
//! at 200ms c2 get basket
//! at 1s restart n3
//! "
//! .parse()?;
//! let keeps_hint = |script: &Script| {
//!     Run::new(script.clone()).trace().iter().any(|(_, record)| {
//!         matches!(record.event, TraceEvent::Noted { fact: Fact::HintKept { .. }, .. })
//!     })
//! };
//! let small = dynamo_lab::shrink(script, 200, keeps_hint);
//! assert_eq!(small.lines.len(), 2, "{small}");
//! # Ok::<(), dynamo_sim::ParseError>(())
//! ```

pub mod cluster;
pub mod coverage;
pub mod csv;
pub mod experiment;
pub mod failure;
pub mod goal;
#[doc(hidden)]
pub mod health;
pub mod histogram;
pub mod judge;
pub mod measure;
pub mod picture;
pub mod questions;
mod quorums;
#[doc(hidden)]
pub mod rejection;
pub mod result;
#[doc(hidden)]
pub mod risks;
pub mod search;
pub mod shrink;
pub mod study;
#[doc(hidden)]
pub mod tune;

pub use coverage::Coverage;
pub use experiment::{Axis, Cell, Experiment};
pub use failure::{Failure, failure, failure_with, small_with};
pub use goal::{Goal, GoalEvent};
pub use histogram::{Example, Histogram, Point};
pub use judge::{
    Verdict, judge, judge_until_violation, judge_until_violation_with, judge_with, violates_with,
};
pub use measure::{Measure, Sample, measure};
pub use questions::{QUESTIONS, Question, Shows};
pub use result::CellResult;
pub use search::{CounterexampleSearch, Found, SearchStatus};
pub use shrink::shrink;
