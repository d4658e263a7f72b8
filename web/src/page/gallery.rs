//! The topics of the course with their search, and the user's documents.

mod lessons;
mod picture;
mod search;
mod topic;
mod work;

pub use lessons::Lessons;
pub use work::YourWork;
