//! A short description of everything that a run can hold.

pub mod captions;
pub mod causes;
mod source;

pub use crate::phrases::*;
pub use source::{Life, Source};

#[allow(deprecated, reason = "released paths")]
pub use crate::deprecated::words::{
    disk_fault, ended, ended_after, fact, fact_named, machine_fault, recovery, refused, settled,
};
