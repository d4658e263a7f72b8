//! What all checks know of a run. It is worked out once for each event.

pub use crate::causes::Known;
