//! The settings that `set` changes while a run goes on.
//!
//! N and the ring change by commands of their own, because they move data. The storage engine and
//! the kind of versions hold for a whole run.

use std::fmt;
use std::fmt::Display;

use dynamo_core::node_setting::NodeSetting;
use dynamo_core::{Duration, NotFound, Strictness};
use serde::{Deserialize, Serialize};

use super::aliases::setting_name;
use super::levels::{self, Levels};
use super::setting_spec::SettingSpec;
use super::setting_table::SETTINGS;
use crate::latency::Latency;
use crate::rate::Rate;

/// What can change during a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Setting {
    /// R.
    R(u8),
    /// W.
    W(u8),
    /// Sloppy or strict.
    Mode(Strictness),
    /// How long messages travel.
    Latency(Latency),
    /// The share of messages that are lost.
    Loss(Rate),
    /// The share of messages that arrive twice.
    Copies(Rate),
    /// How much later than the original a copy may arrive.
    Late(Duration),
    /// The share of messages in which a bit flips.
    Corruption(Rate),
    /// Whether receivers detect and drop corrupted messages.
    Checksums(bool),
    /// How many messages a link carries at a time; more are lost. 0 means any number.
    Capacity(u16),
    /// How long messages travel between nodes of different zones, if that differs from `Latency`.
    ZoneLatency(Option<Latency>),
    /// Whether an empty answer counts toward R.
    NotFound(NotFound),
    /// How long a client waits for an answer.
    ClientTimeout(Duration),
    /// How often a client retries when it hears nothing.
    Retries(u8),
    /// A configuration value of every node and every client library.
    NodeSetting(NodeSetting),
}

impl Setting {
    /// Its declaration and its value as text.
    pub fn describe(&self) -> (&'static SettingSpec, String) {
        let found = SETTINGS.iter().find_map(|spec| Some((spec, (spec.live?.show)(self)?)));
        found.expect("every variant has a row in SETTINGS")
    }
}

/// An example of everything that `set` accepts: `r=1, w=3, ...`.
pub(super) const EXPECTED: &str = {
    const BYTES: [u8; write_examples(&mut [])] = {
        let mut bytes = [0; _];
        write_examples(&mut bytes);
        bytes
    };
    match str::from_utf8(&BYTES) {
        Ok(text) => text,
        Err(_) => unreachable!(),
    }
};

/// Writes as much of [`EXPECTED`] as fits, and returns its full length. It is a constant because
/// the table of commands is.
const fn write_examples(bytes: &mut [u8]) -> usize {
    let (mut row, mut length) = (0, 0);
    while row < SETTINGS.len() {
        let spec = &SETTINGS[row];
        let parts = [if length == 0 { "" } else { ", " }, spec.name, "=", spec.example];
        let mut part = 0;
        while spec.is_live() && part < parts.len() {
            let text = parts[part].as_bytes();
            if length + text.len() <= bytes.len() {
                bytes.split_at_mut(length).1.split_at_mut(text.len()).0.copy_from_slice(text);
            }
            (length, part) = (length + text.len(), part + 1);
        }
        row += 1;
    }
    length
}

/// The names of all settings, or of those that `set` accepts.
pub(super) fn names(only_live: bool) -> Vec<&'static str> {
    SETTINGS.iter().filter(|spec| spec.is_live() || !only_live).map(|spec| spec.name).collect()
}

/// What an error says should follow `set`.
pub(super) fn expected() -> String {
    name_and_value("r=1, mode=strict or detector=phi")
}

/// Reads NAME=VALUE. The error is none if the name is unknown or the value is missing.
pub(super) fn read(text: &str, levels: Option<Levels>) -> Result<Setting, Option<String>> {
    let (name, value) = text.split_once('=').map_or((text, None), |it| (it.0, Some(it.1)));
    let spec = setting_name(name).and_then(SettingSpec::find).ok_or(None)?;
    let read = match (spec.live, spec.name) {
        (_, "r") => levels::read(value.ok_or(None)?, levels).map(Setting::R),
        (_, "w") => levels::read(value.ok_or(None)?, levels).map(Setting::W),
        (Some(live), _) => (live.read)(value.ok_or(None)?),
        (_, "n") => Err(format!(
            "a setting other than N (use the replicas command to change N): {}",
            expected()
        )),
        (_, "strategy" | "tokens" | "partitions") => {
            Err(format!("a setting (use the strategy command to change the ring): {}", expected()))
        }
        _ => Err(format!(
            "a setting that can change during a run ({name} is fixed at setup): {}",
            expected()
        )),
    };
    read.map_err(Some)
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (spec, value) = self.describe();
        write!(f, "{}={value}", spec.name)
    }
}

pub(crate) fn name_and_value(names: impl Display) -> String {
    format!("NAME=VALUE, such as {names}")
}
