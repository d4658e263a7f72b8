//! Checks of safety and liveness properties over the trace of a run. Data comes from what the
//! simulator executed; some checks also use the protocol events that nodes report.
//!
//! Each layer imports only from itself and from those above it. A test reads this table.
//!
//! | Layer | Contents | Files |
//! |---|---|---|
//! | Model | What was written, read, sent and stored, and who was a member | `oracle`, `model`, `cluster`, `memberships`, `activity`, `conditions`, `quiescence`, `by_request`, `detail` |
//! | Causes | From a result back to its command or setting, and the replays that confirm it. `Known` holds this and the model. | `causes` |
//! | Checks | The [`Check`] trait, one property per file, and rules for client histories. A built-in check needs a cause to count or excuse a breach. | `check`, `checks/`, `clients` |
//! | Report | Runs the checks and words their results; flags wrong responses; answers "Why?" | `checks.rs`, `running`, `citations`, `cursor`, `reasons`, `summary`, `results`, `expectations`, `audit`, `diagnosis`, `lib` |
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
#[doc(hidden)]
pub mod expectations;
#[doc(hidden)]
pub mod memberships;
mod model;
#[doc(hidden)]
pub mod oracle;
mod quiescence;
mod reasons;
#[doc(hidden)]
pub mod results;
mod running;
#[doc(hidden)]
pub mod summary;

use dynamo_sim::{Finding, Run};

#[doc(hidden)]
pub use causes::Known;
pub use check::{Check, Step};
pub use checks::Checks;
#[doc(hidden)]
pub use checks::NAMES;

use results::{Results, checked};

/// What all checks find at the horizon of a run. None is `ok` if the run reached a limit before.
///
/// It replays nothing, so it calls a command a "possible cause" and a setting a "possible remedy".
/// `dynamo check` tests both.
pub fn findings(run: &Run) -> Vec<Finding> {
    Results::at_horizon(&checked(run), run, false).findings
}
