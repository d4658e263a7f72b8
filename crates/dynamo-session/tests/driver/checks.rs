//! Checks that both this crate's tests and the test of the first clicks in `web` apply.

pub mod geometry;
pub mod picture;
pub mod times;
