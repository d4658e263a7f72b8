//! Consistency levels: `one`, `quorum` and `all` as values of R and W.

use alloc::string::{String, ToString};

use dynamo_core::collections::Set;
use dynamo_core::{Change, Strictness};
use dynamo_words as say;

use super::command::Command;
use super::setting::Setting;
use super::setup::Setup;
use super::values::quorum_number;

/// What `quorum` and `all` refer to at a line of a script.
#[derive(Clone, Copy)]
pub(super) struct Levels {
    n: u8,
    zones: u8,
    mode: Strictness,
}

impl Levels {
    pub(super) fn of(setup: &Setup) -> Self {
        let zones: Set<_> = setup.zones.values().cloned().collect();
        Levels {
            n: setup.quorum.n(),
            zones: zones.len().clamp(1, 64) as u8,
            mode: setup.strictness,
        }
    }

    /// Takes a line into account for the lines below it.
    pub(super) fn follow(&mut self, command: &Command) {
        match command {
            Command::Membership { change: Change::Replicas(n), .. } => self.n = *n,
            Command::Set(Setting::Mode(mode)) => self.mode = *mode,
            _ => {}
        }
    }

    /// For a request that may have its own mode.
    pub(super) fn in_mode(self, mode: Option<Strictness>) -> Self {
        Levels { mode: mode.unwrap_or(self.mode), ..self }
    }

    /// A local quorum counts the replicas of one zone.
    fn replicas(self) -> u8 {
        if self.mode == Strictness::Local { (self.n / self.zones).max(1) } else { self.n }
    }
}

/// Reads R or W. `quorum` and `all` need to know N.
pub(super) fn read(text: &str, levels: Option<Levels>) -> Result<u8, String> {
    match (text, levels.map(Levels::replicas)) {
        ("one", _) => Ok(1),
        ("two", _) => Ok(2),
        ("three", _) => Ok(3),
        ("quorum", Some(replicas)) => Ok(replicas / 2 + 1),
        ("all", Some(replicas)) => Ok(replicas),
        _ if let Some(expected) = unsupported(text) => Err(expected),
        (_, Some(_)) => quorum_number(text).map_err(say::terms::or_level),
        (_, None) => quorum_number(text),
    }
}

/// The error for a level of Cassandra that R and W cannot express.
pub(super) fn unsupported(text: &str) -> Option<String> {
    match text {
        "each_quorum" | "each-quorum" | "any" | "serial" | "local_serial" => {
            Some(say::terms::unmodelled_level(text.to_ascii_uppercase()))
        }
        _ => text.starts_with("local").then(|| say::terms::LOCAL_LEVEL.to_string()),
    }
}
