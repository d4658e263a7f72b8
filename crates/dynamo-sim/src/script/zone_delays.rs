//! The one-way delays of single pairs of zones: `east west: 35ms, east south: 70ms`.

use std::fmt;

use dynamo_core::Duration;
use serde::{Deserialize, Serialize};

use super::limits::MAX_LISTED;
use super::lists::parts;
use super::values::zone;

const FORM: &str = "pairs of zones and their delays, such as \"east west: 35ms, east south: 70ms\"";

/// The delay between two zones, which is the same in both directions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZoneDelay {
    /// The names of the zones. Plain strings keep this type `Send`, which a `Zone` is not.
    pub zones: [String; 2],
    /// What a message between them takes in addition to its latency.
    pub delay: Duration,
}

/// The pairs of zones that have a delay of their own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZoneDelays(Vec<ZoneDelay>);

impl ZoneDelay {
    fn connects(&self, one: &str, other: &str) -> bool {
        self.zones == [one, other] || self.zones == [other, one]
    }
}

impl ZoneDelays {
    /// Reads a list, and each of its delays with `read_delay`. Between the zones of a pair stands a
    /// space, a slash, `and` or `to`. The error says what was expected.
    pub fn parse(
        text: &str,
        read_delay: &dyn Fn(&str) -> Result<Duration, String>,
    ) -> Result<Self, String> {
        let mut delays = ZoneDelays::default();
        for (pair, delay) in parts(text, MAX_LISTED, FORM)? {
            let words = pair.split(|letter: char| letter.is_whitespace() || letter == '/');
            let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
            let ([one, other] | [one, "and" | "to", other]) = words[..] else {
                return Err(FORM.into());
            };
            if zone(one).is_none() || zone(other).is_none() {
                return Err(FORM.into());
            }
            if one == other {
                return Err(format!("pairs of different zones, but one names {one} twice"));
            }
            if delays.0.iter().any(|known| known.connects(one, other)) {
                return Err(format!(
                    "a list with {one} and {other} only once, since a delay applies both ways"
                ));
            }
            delays.set(one, other, read_delay(delay)?);
        }
        Ok(delays)
    }

    /// Gives a pair of zones its delay.
    pub fn set(&mut self, one: &str, other: &str, delay: Duration) {
        self.0.retain(|known| !known.connects(one, other));
        self.0.push(ZoneDelay { zones: [one.into(), other.into()], delay });
    }

    /// The delay between two zones. `usual` is that of the pairs which are not listed.
    pub fn between(&self, one: &str, other: &str, usual: Duration) -> Duration {
        if one == other {
            return Duration::ZERO;
        }
        self.0.iter().find(|pair| pair.connects(one, other)).map_or(usual, |pair| pair.delay)
    }

    /// The listed pairs.
    pub fn pairs(&self) -> &[ZoneDelay] {
        &self.0
    }

    /// The first listed zone that `is_known` denies.
    pub fn unknown_zone(&self, is_known: &dyn Fn(&str) -> bool) -> Option<&str> {
        self.0.iter().flat_map(|pair| &pair.zones).map(String::as_str).find(|name| !is_known(name))
    }

    /// Removes the pairs that have a zone which `is_kept` denies.
    pub(super) fn keep_zones(&mut self, is_kept: &dyn Fn(&str) -> bool) {
        self.0.retain(|pair| pair.zones.iter().all(|name| is_kept(name)));
    }
}

impl fmt::Display for ZoneDelays {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let show = |ZoneDelay { zones: [one, other], delay }: &ZoneDelay| {
            format!("{one} {other}: {delay}")
        };
        f.write_str(&self.0.iter().map(show).collect::<Vec<_>>().join(", "))
    }
}
