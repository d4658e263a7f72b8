//! Consistency levels: `one`, `quorum` and `all` as values of R and W.

use std::fmt::Display;

use dynamo_core::collections::Set;
use dynamo_core::{Change, Strictness};

use super::command::Command;
use super::setting::Setting;
use super::setup::Setup;
use super::token::Token;
use super::values::quorum_number;
use super::varied::Varied;
use super::words::Words;

/// What `quorum` and `all` refer to at a line of a script.
#[derive(Clone, Copy)]
pub(super) struct Levels {
    n: u8,
    zones: u8,
    mode: Strictness,
    /// A value that a sweep varies overrides what the lines set.
    is_n_varied: bool,
    is_mode_varied: bool,
}

impl Levels {
    pub(super) fn of(setup: &Setup) -> Self {
        let zones: Set<_> = setup.zones.values().cloned().collect();
        Levels {
            n: setup.quorum.n(),
            zones: zones.len().clamp(1, 64) as u8,
            mode: setup.strictness,
            is_n_varied: false,
            is_mode_varied: false,
        }
    }

    /// For a setup that has these varied values.
    pub(super) fn in_sweep(self, varied: &Varied) -> Self {
        let is_varied = |name: &str| varied.iter().any(|(other, _)| other == name);
        Levels { is_n_varied: is_varied("n"), is_mode_varied: is_varied("mode"), ..self }
    }

    /// Takes a line into account for the lines below it.
    pub(super) fn follow(&mut self, command: &Command) {
        match command {
            Command::Membership { change: Change::Replicas(n), .. } if !self.is_n_varied => {
                self.n = *n
            }
            Command::Set(Setting::Mode(mode)) if !self.is_mode_varied => self.mode = *mode,
            _ => {}
        }
    }

    /// For a request that may have its own mode.
    pub(super) fn in_mode(self, mode: Option<Strictness>) -> Self {
        Levels { mode: mode.filter(|_| !self.is_mode_varied).unwrap_or(self.mode), ..self }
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
        (_, Some(_)) => quorum_number(text).map_err(number_or_level),
        (_, None) => quorum_number(text),
    }
}

/// The fields R and W among the words of a line.
pub(super) fn quorum_fields(mut words: Words) -> Vec<Token> {
    let fields = std::iter::from_fn(|| words.next()).filter(Token::is_field);
    fields.filter(|field| matches!(field.name(), "r" | "w")).collect()
}

/// The consistency level of an R or W field, if it depends on N.
pub(super) fn relative(field: &Token) -> Option<&'static str> {
    ["quorum", "all"].into_iter().find(|level| field.value().eq_ignore_ascii_case(level))
}

/// The error for a level of Cassandra that R and W cannot express.
pub(super) fn unsupported(text: &str) -> Option<String> {
    match text {
        "each_quorum" | "each-quorum" | "any" | "serial" | "local_serial" => Some(format!(
            "a number, one, quorum or all ({} is not modelled)",
            text.to_ascii_uppercase()
        )),
        _ => text.starts_with("local").then(|| {
            "one, quorum or all (mode=local-quorum counts them within a zone)".to_string()
        }),
    }
}

pub(crate) fn number_or_level(number: impl Display) -> String {
    format!("{number}, or one, quorum or all")
}
