//! The galleries of lessons and examples.

mod examples;
mod lessons;
mod picture;

pub use examples::examples;
pub use lessons::Lessons;
