//! Practice problems. A seed determines a script; the statement describes that script, and the
//! answer is read from its run.

mod answer;
mod clocks;
mod draw;
mod history;
mod placement;
mod problem;
mod quorum;
mod set;

pub use answer::{Part, ResponseKind};
pub use problem::{Figure, PracticeProblem, Solution};
pub use set::{MAX_PER_KIND, PracticeSet, ProblemKind};
