//! Names and short descriptions that pictures and steps are worded with. `words` publishes them.

pub mod badges;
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
pub mod tally;
mod text;
pub(crate) mod told;
pub mod until;

pub use checks::{CheckWords, check, status};
pub use commands::{command_help, refused, workload};
pub use ends::{Tone, WAITING, ended_after, refusal, tone};
pub use faults::recovery_found;
pub use messages::{KindWords, kind, loss};
pub use names::Names;
pub use settings::sloppy_with_primaries;

#[doc(hidden)]
pub use ends::{setback, setback_predicate};
#[doc(hidden)]
pub use messages::label;
pub use text::{instant, length};
#[doc(hidden)]
pub use text::{listed, shortened};

pub(crate) use commands::command_words;
pub(crate) use ends::is_unconfirmed;
pub(crate) use faults::disk_fault;
pub(crate) use messages::{lost_message, message_title};
pub(crate) use text::{isolated, key_words};
