//! Turns the facts of a run into sentences: names, captions, steps and the answer to "Why?".
#![deny(unreachable_pub)]

pub mod causes;
pub mod claims;
pub mod differences;
pub mod excerpt;
pub mod narrative;
pub mod notes;
pub mod phrases;
pub mod review;
pub mod source;
pub mod steps;
pub mod walkthrough;
