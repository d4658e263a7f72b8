//! The playground page. Everything it shows is derived from a run and a simulation time.
//!
//! Imports point down this table only, and the modules of one row do not import each other.
//!
//! | module | contents |
//! |---|---|
//! | `page` | layout, header, keyboard |
//! | `lesson` | a lesson's text, exercises, practice and slides |
//! | `request`, `tour` | the request form with its result; the tour's card |
//! | `advice`, `risks` | "Choose N, R and W"; "What can go wrong?" |
//! | `cluster`, `explanation` | the controls of each mode, the quorum and what to break; "Why?" |
//! | `totals` | the figures of traffic |
//! | `checks`, `comparison`, `editor`, `faults`, `inspector`, `laboratory`, `log`, `merge`, `settings`, `share`, `status` | one feature each |
//! | `stage`, `timeline`, `views` | ring, time bar, live views |
//! | `adapters`, `parts` | URL, files, reload, animation clock, `window.dynamo`; chips and buttons that features share |
//! | `state` | hooks that connect components to `dynamo-session` |
//! | `platform`, `words` | storage, theme, iframe messages; values as text |
//! | `kit` | fields, dialogs, hooks |
//!
//! # Rules for components
//!
//! - **Speech and focus.** Components only mark elements with `data-say`, `data-next` and
//!   `data-focus`, for `web/assets/speech.js` and `focus.js`.
//! - **Presses.** `web/assets/presses.js` drops the second click of a double click if the control
//!   under it, or its label, has changed. No button has a guard of its own.
//! - **Changes.** A component reads the store and sends it messages, both through `Dispatch`. A
//!   control that gives a command is wrapped in `kit::lock::for_command`, so that it looks disabled
//!   while another one waits. Long work is a `kit::slices::Job`, never a timer.
//! - **Stable controls.** Yew pairs children without keys from the last one, so an `Option` or a `{
//!   for … }` whose length changes mounts its earlier siblings again, and they lose the focus.
//!   After a control, write `if let`, or wrap the list in `<>…</>`.
//! - **Empty components.** Markup that comes and goes right after a component that can be empty
//!   belongs in `Anchored` (`kit/anchored.rs`), or Yew can panic.
//! - **Long lists.** A list that grows with the input is rendered a page at a time, with
//!   `kit::pager`. A page has at most about 1,000 elements.
//! - **The shell.** The session's `Panel` says whether a view, a tool, an inspector or an
//!   explanation is visible. `Page` and `Embed` each have a `layout.rs`, which decides what is
//!   shown and needs no browser, and a `parts.rs`, which draws it. `page/regions.rs` chooses the
//!   component for each region of the window, and `shell.css` places the regions.
//! - **Styles.** Components query their container, never the window. The cascade layer `shell`
//!   outranks `components`; presenting, print and pictures are outside both. Colours, font sizes
//!   and the stage are in `crates/dynamo-scene/styles`, because exports embed them.
//! - **Loading.** The published page shows a static rendering until `web/assets/start.js` has
//!   loaded the Wasm module. The module then replays what the visitor has clicked meanwhile. The
//!   site relies on HTTP compression, because a browser can then compile the module while it
//!   downloads. The single file and embeds without an origin cannot fetch it, so they get a script
//!   with the compressed module (`web/publish/bundle.mjs`).
//!   `web/publish/finish.mjs` adds the static rendering, the content security policy, the single
//!   file, the SCORM packages and the manual to Trunk's output.
//!
//! # Styles, scripts and tests
//!
//! - Font sizes come from the six `--text-*` tokens, with 12 px only for labels.
//! - JavaScript outside `tests/` needs JSDoc types. Add nothing to the exemptions in
//!   `.ci/unchecked-js.txt` or `stylelint.config.mjs`.
//! - A new view needs a scene in `tests/browser/helpers/window-scenes.mjs`, and a new text field a
//!   line in `tests/browser/hands/typing.test.mjs`.
//! - To check something after every short sequence of clicks, add it to
//!   `web/tests/statements/first_clicks.rs`.
#![deny(unreachable_pub)]

mod adapters;
mod advice;
mod checks;
mod cluster;
mod comparison;
mod editor;
mod explanation;
mod faults;
mod inspector;
mod kit;
mod laboratory;
mod lesson;
mod log;
mod merge;
mod page;
mod parts;
mod platform;
mod request;
mod risks;
mod settings;
mod share;
mod stage;
mod state;
mod status;
mod timeline;
mod totals;
mod tour;
mod views;
mod words;

pub use adapters::api::Dynamo;
pub use laboratory::runner::run_batch;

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
