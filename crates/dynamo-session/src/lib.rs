//! The state of the playground page, without a browser. [`store::Store`] owns it, and every
//! change is a message to that.
//!
//! This crate is internal to the page, and its API may change in any release.
//!
//! # Terms
//!
//! | Term | Meaning |
//! |---|---|
//! | `Store` | The session, the stored documents, the open dialog and the press that waits |
//! | `Session` | The open run and all that is shown of it. `reduce` returns the state after an action. |
//! | `Document` | The open script with its branches and its run. Storage, Undo and grading act on it. |
//! | `Activity` | What that run is part of: free play, the tour, an example or a lesson |
//! | `Selection` | What the user looks at. It never changes the document. |
//! | `Arrangement` | A mode of the stage, and the view beside it. A step can store one. |
//! | `WhatIf` | The settings, or the missing faults, under which a run is replayed and compared with itself |
//! | Variant | Such a replay under traffic. Its commands keep their times, so it plays beside the user's run and gets each new command. Without traffic they keep their order (`OpenReplay`). |
//! | Pictured run | The run on screen: the document's, or its variant while "Why?" explains that |
//! | `Shown` | The pictured run at the playhead, with the selection: the props of a panel |
//! | `RingData` | All that one ring is drawn from, on the page or in an exported picture |
//! | `NextTurn` | The moment and the cluster's state at the end of the playing action. The next click applies there. |
//! | `Offers` | What the activity allows, such as ready-made commands (shortcuts) or texts that say what will happen (spoilers) |
//! | `Surface` | What the page, an embed or a printout allows, such as commands, the search, or Present and the pencil on the time bar |
//!
//! # What is offered
//!
//! A control appears only if the activity and the surface both allow it. Each has its table at the
//! top of one file: `session/offers.rs` and `web/src/state/surface.rs`. An embed whose author has
//! listed its controls is a *widget* (`Surface::chosen`). A component reads `Offers` and `Surface`,
//! and never decides this from other flags. Both are derived each time, because any action can
//! change them.
//!
//! # Which run
//!
//! `document.run` is always the user's run, so code that changes, stores or grades a run reads
//! that. Code that draws a run or looks up an `EventId` calls `Session::pictured_run`. The two
//! differ only while "Why?" explains a request of the second run in "Same run with…"
//! (`session/pictured.rs`). Links, exported pictures and the queries of `window.dynamo` give the
//! pictured run, but a saved file has the user's.
//!
//! # What is on screen
//!
//! `Screen` (`address/options.rs`) holds what is shown beside the run: the mode, the view and the
//! open *layers*, such as a tool, "Why?" or a replay (`session/layers.rs`). Links, reloads and
//! history entries all store its text. A link keeps only "Why?" and the replay.
//!
//! Each layer that the user opens has a history entry, so Back closes it and Forward reopens it
//! (`address/entries.rs`). The store holds the open dialog (`store/dialogs.rs`), and only
//! `web/src/page/dialogs.rs` draws it.
//!
//! # Owners of state
//!
//! `Session` delegates these parts of its state to separate types:
//!
//! | Type | File | Owns |
//! |---|---|---|
//! | `Reading` | `document/reading.rs` | Whether a lesson's step is over, what it still asks, and whose attempt is shown. It is derived, and stores nothing. |
//! | `Reminders` | `document/reminders.rs` | The answers that an author has to check after an edit |
//! | `OpenReplay` | `document/replay/open.rs` | The changed settings of "What if?", both runs, and the command that is shown |
//! | `Presentation` | `session/presentation.rs` | The running presentation, the slide that a presenter has left with Esc, and the state to return to from each |
//! | `Loading` | `session/loading.rs` | The progress of a large run, and the layers that a link opens once it is there |
//!
//! Every change ends in `Session::finish`, which brings these up to date. Its comments give the
//! reasons for its order.
//!
//! # Long actions
//!
//! The store makes an *attempt* to reduce each press. An attempt that needs too much simulation ends
//! with `Refusal::Interrupted`, its session is dropped, and the press waits (`store/waiting.rs`).
//! The simulation goes on in slices, and the next attempt finds its result (`trace/preparation.rs`).
//! The reducer must therefore change nothing outside the session that it returns, except to extend
//! a run. `Loading` is for a run that is shown before it has been simulated to its end.
//!
//! # Folders
//!
//! Each imports only those above it, which `crates/xtask/tests/imports.rs` checks.
//!
//! | Folder | Decides |
//! |---|---|
//! | `words` | The texts of notices |
//! | `trace` | What a run says: its index, flags and problems, the order of steps, and where playback stops (`stops.rs`) |
//! | `commands` | Which commands a form or button gives, and whether it is offered |
//! | `status` | What is wrong with the cluster, its remedies, and the commands of "Recover all" (`recovery.rs`) |
//! | `merge` | Which siblings a client can merge, and what they descend from |
//! | `selection` | What the user looks at: key, mode, view, tool and open explanation. |
//! | `tour` | The tour's chapters, its texts and suggested actions, and the examples. The texts are computed from the run, so they stay true if the visitor clicks something else. |
//! | `course` | Topics, search and progress, and the paging, exercises and grading of lessons. `outline` converts between a lesson file and a script whose comments hold the questions. |
//! | `document` | The open script with its branches, replays, Undo and playhead. Only `Document::apply` writes the script. Each line has an ID beside it (`step_ids.rs`), under which an unapplied edit is kept. |
//! | `session` | Only coordination: groups the state by lifetime, and routes each subject of actions to the folders above. Commands enter in `input.rs`. |
//! | `storage` | Stored documents, and students' attempts (`homework.rs`). `workspace` saves each new session before it is shown. Store other data about a document under a key `KIND.ID`, so that it is deleted and restored with the document. What the browser refuses waits in the tab (`workspace/room.rs`). Versions 0.2.x share the storage and evict their own keys, so those are only imported. |
//! | `shown` | What components read: the ring's shapes, an exercise's controls, the health chart's data |
//! | `host` | The commands that the page around an embed gives, their queue, and the results that it receives |
//! | `files`, `address` | What a file or an address opens, the address of a session, and the entries of the browser's history |
//! | `store` | What each message changes, what waits, and what is refused meanwhile (`kind.rs`) |
//!
//! # Playback
//!
//! - **Motion.** Outside workloads, a schedule maps real time to simulation time
//!   (`document/player/schedule.rs`). It is a pure function of the run, the mode and what the
//!   viewer has seen. Events that the mode does not draw get no playback time
//!   (`schedule/highlights.rs`).
//! - **Taking turns.** Clicks are not queued. If the user clicks while an action plays, the session
//!   jumps to the end of that action (`NextTurn`) and applies the click there. The picture then catches
//!   up (`document/player/lag.rs`). Controls read the state at that end (`Shown::in_turn`), but
//!   results appear only when the picture reaches them.
//! - **Presenting** shows a copy that is never stored (`session/lecture.rs`).
//!   `session/withholding.rs` decides whose answers are withheld.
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
