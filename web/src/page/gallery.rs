//! The topics of the course with their search, and the user's documents.

mod lessons;
mod picture;
mod reset;
mod search;
mod topic;
mod work;

pub use lessons::Lessons;
pub use reset::reset_progress_dialog;
pub use work::YourWork;
