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

pub use answer::{Input, Part};
pub use problem::{Figure, Problem};
pub use set::{Kind, MAX_PER_KIND, Set};
