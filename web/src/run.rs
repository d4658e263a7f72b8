//! The state of the page, in one folder for each subject. `session` holds the state and its reducer,
//! and `storage::store` makes both available to the components. ARCHITECTURE.md describes the folders.

pub mod commands;
pub mod course;
pub mod document;
pub mod merge;
pub mod selection;
pub mod session;
pub mod shown;
pub mod storage;
pub mod tour;
pub mod trace;
