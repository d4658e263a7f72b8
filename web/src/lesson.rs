//! Lessons: their text beside the ring, one step at a time.

pub(crate) mod earlier_work;
mod ending;
pub(crate) mod exercise;
pub(crate) mod feedback;
pub(crate) mod glossary;
pub(crate) mod grading;
pub(crate) mod hand_in;
mod help;
mod interlude;
pub(crate) mod onward;
mod options;
pub(crate) mod practice;
pub(crate) mod problem;
pub(crate) mod score;
pub(crate) mod slide;
pub(crate) mod step;
pub(crate) mod text;
