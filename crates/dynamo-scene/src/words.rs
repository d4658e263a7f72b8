//! A short description of everything that a run can hold.

pub mod captions;
pub mod causes;
mod source;

pub use crate::phrases::*;
pub use source::{Life, Source};
