//! Reads what earlier releases have stored, and gives it today's form.
//!
//! Those releases stay online in their own directories and share this storage. So their keys stay,
//! today's keys have other names, and each item is imported when it is first needed, once for each
//! of its revisions.
//!
//! | File | Imports | When |
//! |---|---|---|
//! | `tab.rs` | What a tab had open, and the runs of releases without a library | At the start |
//! | `documents.rs` | The documents of 0.2.x | After the first frame |
//! | `step_edits.rs`, `reminders.rs` | An author's unapplied edits, and answers to check | When their document opens |
//! | `homework.rs` | A student's results and notes | When their lesson opens |

mod documents;
pub(super) mod homework;
pub(crate) mod reminders;
mod step_edits;
mod tab;
