//! What a run holds about one thing, for whoever looks closely: the versions of a key, an exchange of
//! hashes, what an operation cost.

pub mod cost;
pub mod exchange;
pub mod history;
pub mod search;
