//! What the page reads from a run: its index, findings and problems, and where playback stops.

pub mod asked;
pub(crate) mod cluster;
pub mod findings;
pub mod flags;
pub mod hold;
pub mod index;
pub mod order;
pub(crate) mod preparation;
pub mod problems;
pub mod refusal;
pub(crate) mod rerouted;
pub mod search;
pub mod shared;
pub(crate) mod stops;
