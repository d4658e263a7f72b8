//! Lessons: their text beside the ring, one step at a time.

pub mod feedback;
pub mod glossary;
pub mod grading;
pub mod list;
mod score;
pub mod step;
pub mod text;
