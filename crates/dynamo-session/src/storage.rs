//! Keeps documents and homework in browser storage. Every state is stored before it is shown.

pub mod embedded;
pub mod homework;
pub(crate) mod import;
pub mod library;
pub mod workspace;
