//! The words for people: a short sentence for everything that a run can hold. Typed values and keys
//! come in from below; nothing below knows these words.

pub mod badges;
pub mod captions;
pub mod causes;
mod checks;
mod commands;
mod ends;
mod faults;
pub mod machines;
pub mod members;
mod messages;
mod names;
#[doc(hidden)]
pub mod overview;
mod settings;
mod source;
pub mod tally;
mod text;
pub mod until;

pub use crate::steps::sentences::{fact, fact_named};
pub use checks::{CheckWords, check, settled, status};
pub use commands::{command_help, refused, refused_named, workload};
pub use ends::{Tone, ended, ended_after, ended_after_named, refusal, tone};
pub use faults::{disk_fault, fault_section, machine_fault, recovery, recovery_found};
pub use messages::{KindWords, kind, loss};
pub use names::Names;
pub use source::{Life, Source};

pub use text::{instant, length};

pub(crate) use commands::command_words;
pub(crate) use faults::disk_fault_named;
pub(crate) use messages::{label, message_title};
pub(crate) use text::{key_words, listed, shortened};
