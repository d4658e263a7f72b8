//! The playground page. Everything it shows is derived from a run and a simulation time.
//!
//! Imports point down this table only, and the modules of one row do not import each other.
//!
//! | module | contents |
//! |---|---|
//! | `page` | layout, header, keyboard |
//! | `lesson`, `stage`, `timeline`, `panels`, `views` | lesson text, ring, time bar, forms and tools, live views |
//! | `adapters`, `parts` | URL, files, reload, animation clock, `window.dynamo`; chips and buttons that panels share |
//! | `state` | hooks that connect components to `dynamo-session` |
//! | `platform`, `words` | storage, theme, iframe messages; values as text |
//! | `kit` | fields, dialogs, hooks |
pub mod adapters;
pub mod kit;
pub mod lesson;
pub mod page;
pub mod panels;
pub mod parts;
pub mod platform;
pub mod stage;
pub mod state;
pub mod timeline;
pub mod views;
pub mod words;

pub use page::App;

/// Rendering a frame allocates thousands of times. This allocator is faster than the default one.
#[cfg(target_family = "wasm")]
#[global_allocator]
static MEMORY: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

#[cfg(test)]
extern crate self as dynamo_web;

#[cfg(test)]
#[path = "../tests/main.rs"]
mod integration;
