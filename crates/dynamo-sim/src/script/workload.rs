//! A steady mix of reads, writes and deletes from several clients: one line instead of hundreds.

use std::fmt;

use dynamo_core::Duration;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::limits::{MAX_CLIENTS, MAX_TIME};
use crate::rate::Rate;
use crate::time::duration;

/// The longest workload. A run ends after [`MAX_TIME`], but stored scripts can have this length.
const MAX_LENGTH: Duration = Duration::seconds(5_000);

/// Which clients ask for which keys, how often and for how long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(remote = "Self")]
pub struct Workload {
    /// Clients c1, c2, ... take turns by chance.
    pub clients: u16,
    /// Operations a second, of all clients together, on average.
    pub rate: u16,
    /// The share of reads.
    pub reads: Rate,
    /// Keys k1, k2, ...
    pub keys: u16,
    /// The exponent of Zipf's law. 0: all keys are asked for equally often; 1: the second key half
    /// as often as the first.
    pub skew: u8,
    /// From its first to its last operation.
    pub length: Duration,
    /// The fraction of writes that are deletes.
    #[serde(default)]
    pub deletes: Rate,
}

/// The binary form: clients, rate, reads, keys, the mix and length. Random draws and trace hashes
/// depend on it, so a workload without deletes keeps the bytes that it had in 0.2.0.
type Packed = (u16, u16, Rate, u16, Mix, Duration);

/// The first two variants encode as a skew of 0 and 1.
#[derive(Serialize, Deserialize)]
enum Mix {
    Uniform,
    Skewed,
    Other(u8, Rate),
}

impl Serialize for Workload {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            return Workload::serialize(self, serializer);
        }
        let mix = match (self.skew, self.deletes) {
            (0, Rate::NEVER) => Mix::Uniform,
            (1, Rate::NEVER) => Mix::Skewed,
            (skew, deletes) => Mix::Other(skew, deletes),
        };
        let packed: Packed = (self.clients, self.rate, self.reads, self.keys, mix, self.length);
        packed.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Workload {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            return Workload::deserialize(deserializer);
        }
        let (clients, rate, reads, keys, mix, length) = Packed::deserialize(deserializer)?;
        let (skew, deletes) = match mix {
            Mix::Uniform => (0, Rate::NEVER),
            Mix::Skewed => (1, Rate::NEVER),
            Mix::Other(skew, deletes) => (skew, deletes),
        };
        Ok(Workload { clients, rate, reads, keys, skew, length, deletes })
    }
}

impl Default for Workload {
    fn default() -> Self {
        Workload {
            clients: 3,
            rate: 20,
            reads: Rate::share("0.5").unwrap_or_default(),
            keys: 5,
            skew: 1,
            length: Duration::seconds(10),
            deletes: Rate::NEVER,
        }
    }
}

impl fmt::Display for Workload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_off() {
            return f.write_str("workload off");
        }
        let Workload { clients, rate, reads, keys, skew, length, deletes } = self;
        write!(f, "workload clients={clients} rate={rate} reads={reads} keys={keys} skew={skew}")?;
        match self.is_unlimited() {
            true => f.write_str(" length=unlimited")?,
            false => write!(f, " length={length}")?,
        }
        if *deletes == Rate::NEVER { Ok(()) } else { write!(f, " deletes={deletes}") }
    }
}

impl Workload {
    /// The most keys of one workload.
    pub const MAX_KEYS: u16 = 1_000;
    /// The most operations a second.
    pub const MAX_RATE: u16 = 1_000;

    /// The length of a workload that lasts until it is stopped or replaced by another of this
    /// length. It is longer than any run, and exact as a JavaScript number.
    pub(crate) const UNLIMITED: Duration = Duration::micros(1 << 50);

    /// The command `workload off`, which stops all workloads.
    pub fn off() -> Self {
        Workload { rate: 0, length: Duration::ZERO, ..Workload::default() }
    }

    /// Whether it is [`Workload::off`].
    pub fn is_off(&self) -> bool {
        self.rate == 0 && self.length == Duration::ZERO
    }

    /// Whether its length is [`Workload::UNLIMITED`].
    pub fn is_unlimited(&self) -> bool {
        self.length == Workload::UNLIMITED
    }

    /// The time by which it extends a run. An unlimited workload ends with the run.
    pub(super) fn planned(&self) -> Duration {
        if self.is_unlimited() { Duration::ZERO } else { self.length }
    }

    /// Reads one field, NAME=VALUE; the error says what was expected.
    pub(super) fn read(&mut self, field: &str) -> Result<(), String> {
        let within = |text: &str, least: u16, most: u16| {
            let number = text.parse::<u16>().ok().filter(|it| (least..=most).contains(it));
            number.ok_or_else(|| format!("a whole number from {least} to {most}"))
        };
        if self.is_off() || field == "off" && *self != Workload::default() {
            return Err("either `workload off` or fields such as rate=20, not both".into());
        }
        match field.split_once('=') {
            None if field == "off" => *self = Workload::off(),
            Some(("length", "unlimited")) => self.length = Workload::UNLIMITED,
            Some(("clients", text)) => self.clients = within(text, 1, MAX_CLIENTS)?,
            Some(("rate", text)) => {
                self.rate = within(text.trim_end_matches("/s"), 1, Self::MAX_RATE)?
            }
            Some(("keys", text)) => self.keys = within(text, 1, Self::MAX_KEYS)?,
            Some(("skew", text)) => self.skew = within(text, 0, 1)? as u8,
            Some(("reads", text)) => self.reads = Rate::share(text)?,
            Some(("deletes", text)) => self.deletes = Rate::share(text)?,
            Some(("length", text)) => {
                self.length = duration(text)?;
                if self.length > MAX_LENGTH {
                    return Err(format!("a length of at most {MAX_TIME}, or unlimited"));
                }
            }
            _ => {
                return Err(
                    "clients=3, rate=20, reads=0.5, keys=5, skew=1, length=10s, deletes=0.1 or off"
                        .into(),
                );
            }
        }
        Ok(())
    }
}
