//! Keeps documents in browser storage. Every state is stored before it is shown.

pub mod library;
pub mod workspace;
