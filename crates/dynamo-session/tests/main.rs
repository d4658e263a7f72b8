//! Tests of the public API. `src/lib.rs` includes them, so that the crate is compiled only once.

mod actions;
mod chapters;
mod clicks;
mod driver;
mod figures;
mod grades;
mod habits;
mod index;
mod insights;
mod loading;
mod mechanisms;
mod merge;
mod motion;
mod narration;
mod pair;
mod picture;
mod predictions;
mod presses;
mod races;
mod released;
mod session;
mod steps;
mod stops;
mod story;
mod tour;
mod work;
