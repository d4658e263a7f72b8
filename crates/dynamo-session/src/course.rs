//! Lessons: how an author outlines one, and what a student has done in it.

pub mod drill;
pub(crate) mod exercise;
pub(crate) mod gradebook;
pub mod hand_in;
pub mod handout;
pub mod lecture;
pub mod loose_notes;
pub(crate) mod moves;
pub mod outdated;
pub mod outline;
mod pages;
pub(crate) mod paging;
pub mod predicted;
pub mod progress;
mod prose;
pub mod results;
pub mod search;
pub mod slide;
pub mod standing;
pub mod study;
pub mod task;
pub mod topics;
