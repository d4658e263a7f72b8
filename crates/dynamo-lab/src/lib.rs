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
#![deny(unreachable_pub)]

#[doc(hidden)]
pub mod cluster;
#[doc(hidden)]
pub mod coverage;
#[doc(hidden)]
pub mod csv;
#[doc(hidden)]
pub mod data_centres;
#[doc(hidden)]
pub mod experiment;
#[doc(hidden)]
pub mod failure;
#[doc(hidden)]
pub mod goal;
#[doc(hidden)]
pub mod health;
#[doc(hidden)]
pub mod histogram;
#[doc(hidden)]
pub mod judge;
#[doc(hidden)]
pub mod measure;
#[doc(hidden)]
pub mod picture;
#[doc(hidden)]
pub mod questions;
#[doc(hidden)]
pub mod quorums;
#[doc(hidden)]
pub mod rejection;
#[doc(hidden)]
pub mod result;
#[doc(hidden)]
pub mod risks;
#[doc(hidden)]
pub mod search;
#[doc(hidden)]
pub mod shrink;
#[doc(hidden)]
pub mod study;
#[doc(hidden)]
pub mod tune;

pub use judge::{Verdict, judge};
pub use shrink::shrink;
