//! Lessons: their text beside the ring, one step at a time.

pub mod earlier_work;
mod ending;
pub mod feedback;
pub mod glossary;
pub mod grading;
pub mod hand_in;
mod help;
mod interlude;
pub mod onward;
mod options;
pub mod practice;
pub mod problem;
pub mod score;
pub mod slide;
pub mod step;
pub mod text;
