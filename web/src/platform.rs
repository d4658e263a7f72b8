//! Browser services that know nothing about the application state.

pub(crate) mod clipboard;
pub(crate) mod controls;
pub(crate) mod date;
pub(crate) mod embed_identity;
pub(crate) mod frame;
pub(crate) mod location;
pub(crate) mod manual;
pub(crate) mod presentation;
pub(crate) mod progress;
pub(crate) mod query;
pub(crate) mod random;
pub(crate) mod release;
pub(crate) mod shortcuts;
pub(crate) mod skip;
pub(crate) mod stage_room;
pub(crate) mod storage;
pub(crate) mod theme;
