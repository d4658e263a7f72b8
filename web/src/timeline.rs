//! Time: the time bar and the branches.

mod axis;
pub mod bar;
pub mod branches;
mod editor;
pub mod health;
mod incidents;
mod labels;
mod speed;
pub mod tools;
pub mod tracks;
pub mod until;
