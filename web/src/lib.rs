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
#![deny(unreachable_pub)]

mod adapters;
mod kit;
mod lesson;
mod page;
mod panels;
mod parts;
mod platform;
mod stage;
mod state;
mod timeline;
mod views;
mod words;

pub use adapters::api::Dynamo;
pub use panels::laboratory::runner::run_batch;

/// Renders the page or the embed.
pub fn start() {
    // The laboratory's workers load this module too.
    if web_sys::window().is_none() {
        return;
    }
    adapters::trap::set();
    kit::scheduler::flush_on_input();
    // Otherwise the first frame shows a page that has neither measured itself nor any listeners.
    kit::scheduler::flush_soon();
    yew::Renderer::<page::App>::new().render();
}

/// Rendering a frame allocates thousands of times. This allocator is faster than the default one.
#[cfg(target_family = "wasm")]
#[global_allocator]
static MEMORY: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

#[cfg(test)]
extern crate self as dynamo_web;

#[cfg(test)]
#[allow(unreachable_pub, reason = "the tests of two crates share a driver")]
#[path = "../tests/main.rs"]
mod integration;
