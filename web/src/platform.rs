//! Browser services that know nothing about the application state.

pub mod clipboard;
pub mod controls;
pub mod date;
pub mod frame;
pub mod location;
pub mod manual;
pub mod presentation;
pub mod progress;
pub mod query;
pub mod random;
pub mod release;
pub mod shortcuts;
pub mod skip;
pub mod stage_room;
pub mod storage;
pub mod theme;
