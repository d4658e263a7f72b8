//! Time: the time bar, the branches, and the run as a message diagram.

mod axis;
pub mod bar;
pub mod branches;
pub mod diagram;
mod editor;
pub mod health;
mod incidents;
mod labels;
mod speed;
pub mod tools;
pub mod tracks;
pub mod until;
