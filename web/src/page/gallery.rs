//! The topics of the course with their search, and the user's documents.

mod lessons;
mod picture;
mod reset;
mod search;
mod topic;
mod work;

pub(crate) use lessons::Lessons;
pub(crate) use reset::reset_progress_dialog;
pub(crate) use work::YourWork;
