//! Turns the facts of a run into sentences: names, captions, steps and the answer to "Why?".
//!
//! | Module | Words |
//! |---|---|
//! | `phrases`, `excerpt` | Names and short descriptions; shortened values. Only `Names::version` names a version, because a document can replace the letters with labels such as `D3`. |
//! | `claims` | The facts of a request's account |
//! | `notes`, `causes` | The causes of a diagnosis; its chain of events |
//! | `steps` | A run as steps with captions, one file for each mechanism. A request's outcome is a list of clauses: a caption takes those that fit, and the narrative all. |
//! | `walkthrough` | "Why?" |
//! | `narrative`, `review` | `dynamo explain`; `dynamo check` and `dynamo run` |
//! | `differences` | What differs between two runs |
//!
//! The sentences about single events are in `steps/sentences.rs`, and those about hints, handoffs,
//! transfers and read repairs in `steps/writes.rs`. `steps/explanation` opens "Why?". In `phrases`,
//! `descriptions.rs` and `tooltips.rs` word the ring for screen readers and tooltips, and
//! `fault_words.rs` and `obstacle_words.rs` name the faults. The scene words only short labels and
//! its legend, and other text stands where it is used.
//!
//! A new message of the core needs its description in `phrases/messages.rs`, a row in
//! `dynamo-sim/src/transcript/messages.rs` and a symbol in `dynamo-scene/src/mark.rs`.
#![deny(unreachable_pub)]

pub mod causes;
pub mod claims;
pub mod differences;
pub mod excerpt;
pub mod narrative;
pub mod notes;
pub mod phrases;
pub mod review;
pub mod source;
pub mod steps;
pub mod walkthrough;
