//! Time: the time bar and the branches.

mod axis;
pub(crate) mod bar;
pub(crate) mod branches;
pub(crate) mod health;
mod incidents;
mod labels;
pub(crate) mod list;
mod missing;
mod press;
pub(crate) mod scale;
mod slider;
mod speed;
pub(crate) mod tools;
mod tracks;
pub(crate) mod transport;
mod until;
