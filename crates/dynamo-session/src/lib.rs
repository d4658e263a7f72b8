//! The state of the playground page, without a browser. This crate is internal to the page.
//!
//! The `Store` holds a `Session` and the stored documents. A press sends it an `Action`,
//! `Session::reduce` returns the next session, and that is stored and then shown.
//!
//! # Owners
//!
//! `Session` hands each action (`session/action.rs`) to the owner of the state that it changes. An
//! owner has private fields, takes the owners above it in this table as arguments, and knows nothing
//! of those below. Its first file says what the others in its folder have.
//!
//! | Owner | Owns |
//! |---|---|
//! | `RequestForm` | What is entered into the request form |
//! | `Selection` | The mode, the key and the view that the user looks at |
//! | `Document` | The open script, with its branches and its run |
//! | `Overlays` | What is open over the run: the merge, a tool, an inspector, "Why?", a replay, a dialog |
//! | `Playback` | The playhead, with the selection, the document and the overlays. It adds commands to the script and plays them. |
//! | `Navigation` | Undo, and the documents that have been open |
//! | `Teaching` | Grades, and the running presentation |
//! | `Tour` | The reader's prediction |
//!
//! Every action ends in `Session::finish`, where the owners follow each other's changes.
//!
//! # Folders
//!
//! Each imports only those before it, which `crates/xtask/tests/imports.rs` checks.
//!
//! | Folder | Has |
//! |---|---|
//! | `words`, `tool`, `notices` | Texts, the enum of tools, and the notice on screen |
//! | `trace` | What a run says: its index, its problems, the order of its steps, and where playback stops |
//! | `commands` | The commands that a form or a button gives, with the options of a request (`forms.rs`) |
//! | `request_form` | `RequestForm` |
//! | `status`, `merge` | What is wrong with the cluster, and which siblings can be merged |
//! | `selection` | `Selection`, and the modes of free play (`Topic`) |
//! | `tour`, `course` | The content of the tour and the examples; paging, exercises and grading of lessons |
//! | `document`, `overlays`, `playback` | Their owners |
//! | `viewing` | Actions that only change what is shown, such as selecting and "Why?" |
//! | `navigation`, `teaching` | Their owners |
//! | `input` | Actions that change the script, each as one step of Undo: commands, the put of a merge, adopting a replay |
//! | `touring` | `Tour` |
//! | `session` | The reducer, and what the page reads |
//! | `storage` | Stored documents and homework. `import` reads those of earlier releases. |
//! | `shown` | What components draw: `Shown` for a panel, and `RingData` for a ring |
//! | `host`, `files`, `address` | An embed's host, opening a file, and links and the browser's history |
//! | `store` | `Store`, and the press that waits |
//!
//! # Rules
//!
//! - **Which run.** Code that changes, stores or grades a run reads `document.run`. Code that draws
//!   a run or looks up an `EventId` calls `pictured_run`, which differs while "Why?" explains the
//!   second run of a comparison.
//! - **What is offered.** A control appears only if both the activity (`teaching/offers.rs`) and the
//!   surface (`web/src/state/surface.rs`) allow it. No component decides that from other flags.
//! - **Long actions.** The store drops a reduction that needs too much simulation, simulates in
//!   slices, and reduces again (`store/waiting.rs`). So the reducer must change nothing outside the
//!   session that it returns, except to extend a run. Each action has a kind in `store/kind.rs`.
//! - **Taking turns.** A click during an action applies where that action ends (`NextTurn`), and the
//!   picture then catches up. Controls read the state at that end (`Shown::in_turn`).
//! - **Stored data** about a document goes under a key `KIND.ID`, so that it is deleted and restored
//!   with the document.
#![deny(unreachable_pub)]

pub mod address;
pub mod commands;
pub mod course;
pub mod document;
pub mod files;
pub mod host;
mod input;
pub mod merge;
mod navigation;
pub mod notices;
pub mod overlays;
pub mod playback;
pub mod request_form;
pub mod selection;
pub mod session;
pub mod shown;
pub mod status;
pub mod storage;
pub mod store;
pub mod teaching;
pub mod tool;
pub mod tour;
mod touring;
pub mod trace;
mod viewing;
pub mod words;

#[cfg(test)]
extern crate self as dynamo_session;

#[cfg(test)]
#[allow(unreachable_pub, reason = "the tests of two crates share a driver")]
#[path = "../tests/main.rs"]
mod integration;
