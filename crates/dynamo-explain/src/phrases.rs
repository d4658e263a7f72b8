//! Names and short descriptions that pictures and steps are worded with.

pub mod beliefs;
mod checks;
pub mod clocks;
mod commands;
pub mod conflicts;
pub mod descriptions;
mod ends;
mod fault_words;
mod faults;
pub mod flags;
pub mod machines;
pub mod members;
pub mod messages;
mod names;
mod obstacle_words;
pub mod overview;
pub mod quorum;
pub mod replicas;
mod requests;
pub mod search;
mod settings;
pub mod shares;
pub mod tally;
pub mod text;
pub mod timers;
pub mod told;
pub mod tooltips;
pub mod until;

pub use checks::{check, status};
pub use commands::command_help;
pub(crate) use commands::refused;
pub use ends::{Tone, WAITING, ended_after, refusal, tone};
pub(crate) use fault_words::DOWN;
pub(crate) use fault_words::Forms;
pub use fault_words::{
    FaultWords, Headline, StatusWords, blocked_links, faulty_nodes, obstacle_predicate,
};
pub use faults::recovery_found;
pub use messages::kind;
pub(crate) use messages::loss;
pub use names::Names;
pub use requests::request_sentence;
pub use settings::sloppy_with_primaries;

pub use ends::{is_timeout, setback, setback_predicate};
pub use messages::label;
pub use text::{length, listed, shortened};

pub(crate) use commands::command_words;
pub(crate) use ends::is_unconfirmed;
pub(crate) use fault_words::{CauseWords, MACHINE_TITLE};
pub(crate) use faults::disk_fault;
pub(crate) use obstacle_words::ObstacleWords;
pub(crate) use settings::setting;
pub(crate) use text::{isolated, key_words};
