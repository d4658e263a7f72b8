//! The galleries of lessons and examples.

mod examples;
mod lessons;
pub(super) mod picture;

pub use examples::examples;
pub use lessons::Lessons;
