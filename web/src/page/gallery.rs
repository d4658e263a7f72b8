//! The galleries of lessons and examples, and the user's documents.

mod examples;
mod lessons;
mod picture;
mod work;

pub use examples::examples;
pub use lessons::Lessons;
pub use work::YourWork;
