//! Time: the time bar and the branches.

mod axis;
pub mod bar;
pub mod branches;
pub mod health;
mod incidents;
mod labels;
pub mod list;
mod missing;
pub(crate) mod press;
pub(crate) mod scale;
mod slider;
mod speed;
pub mod tools;
pub mod tracks;
pub mod transport;
pub mod until;
