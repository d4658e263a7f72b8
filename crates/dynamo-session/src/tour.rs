//! The chapters of the tour, with their texts and next steps, and the ready-made examples.

pub mod chapter;
pub mod examples;
pub mod insight;
pub mod prediction;
pub(super) mod staged;
pub mod suggestion;
