//! A short description of everything that a run can hold.

pub mod causes;
pub mod label;
mod source;

pub use crate::phrases::*;
pub use source::Source;
