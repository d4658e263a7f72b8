//! A run as people work with it: played on, seeked, branched, saved as a file, shared as a link.

pub mod admission;
mod bookmark;
mod branches;
mod checkpoints;
pub mod link;
pub mod recorded;
pub mod run;
mod saved;

pub use bookmark::{Bookmark, PickName};
pub use branches::{BranchError, BranchTree, Place};
pub use run::{Cursor, Run};
pub use saved::Saved;
