//! The state of the page: a run, the current moment and the selection. `session` holds the state
//! and its reducer, `store` makes both available to the components.

pub mod activity;
pub mod chapter;
pub mod cluster;
pub mod document;
pub mod enlarge;
pub mod famous;
pub mod findings;
pub mod flags;
pub mod forms;
pub mod health;
pub mod index;
pub mod merge;
pub mod outcome;
pub mod pair;
pub mod playback;
pub mod presets;
pub mod problems;
pub mod proposal;
pub mod replay;
pub mod results;
pub mod route;
pub mod selection;
pub mod session;
pub mod shared;
pub mod shown;
pub mod sight;
pub mod step_view;
pub mod store;
pub mod study;
pub mod suggestion;
pub mod tab;
pub mod task;
pub mod things;
pub mod tool;
mod value;
pub mod why;
