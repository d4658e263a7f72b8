//! The fields of the setup: one table that both the parser and the printer follow.

use alloc::string::{String, ToString};
use core::fmt;

use dynamo_core::{CoordinatorChoice, Detector, EngineKind, NotFound, Quorum, Versioning};
use dynamo_words as say;

use super::limits::MAX_NODES;
use super::print::Word;
use super::setup::{Driven, Setup};
use super::values::{interval, number, one_of, period, strictness};
use super::{layout, lists};
use crate::chance::Seed;
use crate::latency::Latency;
use crate::rate::Rate;
use crate::time::duration;

/// One field of the setup as text.
pub struct Field {
    /// Its name before the equals sign.
    pub name: &'static str,
    /// Prints its value.
    pub show: fn(&Setup) -> String,
    /// Reads its value; the error says what was expected.
    pub read: fn(&mut Setup, &str) -> Result<(), String>,
    /// Whether it is printed even when it has its default.
    pub always: bool,
}

impl Field {
    /// Whether its value contains names or keys, which keep their capital letters.
    pub fn keeps_case(&self) -> bool {
        matches!(self.name, "zones" | "names" | "positions" | "key-positions")
    }
}

/// A field that is printed only when it differs from its default.
macro_rules! field {
    ($name:literal, $($place:ident).+, $text:ident => $value:expr) => {
        Field {
            name: $name,
            show: |setup| setup.$($place).+.to_string(),
            read: |setup, $text| {
                setup.$($place).+ = $value;
                Ok(())
            },
            always: false,
        }
    };
}

/// How long a disk takes: always the same, or a distribution.
macro_rules! disk {
    ($name:literal, $place:ident) => {
        Field {
            name: $name,
            show: |setup| match setup.$place.constant() {
                Some(always) => always.to_string(),
                None => setup.$place.to_string(),
            },
            read: |setup, text| {
                let always = interval(text).map(Latency::from);
                setup.$place = always
                    .or_else(|_| text.parse())
                    .map_err(|_| say::script::length_or(crate::latency::FORMS))?;
                Ok(())
            },
            always: false,
        }
    };
}

/// Every field in the order in which it is printed and checked: N before R and W.
pub static FIELDS: [Field; 48] = [
    Field {
        name: "nodes",
        show: |setup| setup.nodes.to_string(),
        read: |setup, text| {
            setup.nodes = number(text, 1, MAX_NODES.into())?;
            Ok(())
        },
        always: true,
    },
    Field {
        name: "n",
        show: |setup| setup.quorum.n().to_string(),
        read: |setup, text| {
            let n = number(text, 1, 64)?;
            let (_, r, w) = setup.quorum.into();
            set_quorum(setup, n, r.min(n), w.min(n))
        },
        always: true,
    },
    Field {
        name: "r",
        show: |setup| setup.quorum.r().to_string(),
        read: |setup, text| {
            let (n, _, w) = setup.quorum.into();
            let changed = number(text, 1, 64).and_then(|r| set_quorum(setup, n, r, w));
            changed.map_err(|_| say::script::number_to_n(n))
        },
        always: true,
    },
    Field {
        name: "w",
        show: |setup| setup.quorum.w().to_string(),
        read: |setup, text| {
            let (n, r, _) = setup.quorum.into();
            let changed = number(text, 1, 64).and_then(|w| set_quorum(setup, n, r, w));
            changed.map_err(|_| say::script::number_to_n(n))
        },
        always: true,
    },
    field!("mode", strictness, text => strictness(text)?),
    field!("not-found", not_found, text => one_of(&NotFound::ALL, text, say::script::NOT_FOUND)?),
    field!("coordinator", config.coordinator, text => {
        one_of(&CoordinatorChoice::ALL, text, say::script::COORDINATOR)?
    }),
    field!("driven", driven, text => one_of(&Driven::ALL, text, say::script::SERVER_OR_CLIENT)?),
    field!("ring-poll-every", config.ring_poll_every, text => interval(text)?),
    Field {
        name: "seed",
        show: |setup| setup.seed.0.to_string(),
        read: |setup, text| {
            setup.seed = Seed(number(text, 0, u64::MAX)?);
            Ok(())
        },
        always: true,
    },
    Field {
        name: "names",
        show: |setup| setup.layout.names.join(" "),
        read: layout::read_names,
        always: false,
    },
    Field {
        name: "scale",
        show: |setup| setup.layout.scale.map_or("auto".to_string(), |it| it.to_string()),
        read: |setup, text| {
            let scale = (text != "auto").then(|| number(text, 2, 1_000_000));
            setup.layout.scale = scale.transpose()?;
            Ok(())
        },
        always: false,
    },
    Field {
        name: "positions",
        show: layout::show_positions,
        read: layout::read_positions,
        always: false,
    },
    Field {
        name: "key-positions",
        show: layout::show_keys,
        read: layout::read_keys,
        always: false,
    },
    field!("strategy", strategy, text => number(text, 1, 3)?),
    field!("tokens", tokens, text => number(text, 1, 256)?),
    field!("partitions", partitions, text => {
        let count = number::<u16>(text, 2, 1024).ok().filter(|count| count.is_power_of_two());
        count.ok_or(say::script::POWER_OF_TWO)?
    }),
    Field {
        name: "weights",
        show: |setup| lists::show_weights(&setup.weights),
        read: |setup, text| {
            setup.weights = lists::weights(text, &setup.layout.names)?;
            Ok(())
        },
        always: false,
    },
    Field {
        name: "zones",
        show: |setup| lists::show_zones(&setup.zones),
        read: |setup, text| {
            setup.zones = lists::zones(text, &setup.layout.names)?;
            Ok(())
        },
        always: false,
    },
    field!("latency", latency, text => text.parse()?),
    Field {
        name: "zone-latency",
        show: |setup| setup.zone_latency.map_or("same".to_string(), |it| it.to_string()),
        read: |setup, text| {
            setup.zone_latency = if text == "same" { None } else { Some(text.parse()?) };
            Ok(())
        },
        always: false,
    },
    Field {
        name: "latencies",
        show: |setup| lists::show_rules(&setup.latencies),
        read: |setup, text| {
            setup.latencies = lists::rules(text, &setup.layout.names)?;
            Ok(())
        },
        always: false,
    },
    field!("loss", loss, text => Rate::parse(text)?),
    field!("copies", copies, text => Rate::parse(text)?),
    Field {
        name: "zone-delay",
        show: |setup| setup.zone_delay.to_string(),
        read: |setup, text| {
            let delay = duration(text).ok().filter(|it| it.as_micros() <= 60_000_000);
            setup.zone_delay = delay.ok_or(say::script::AT_MOST_60S)?;
            Ok(())
        },
        always: false,
    },
    disk!("disk-write", disk_write),
    disk!("disk-read", disk_read),
    field!("client-timeout", client_timeout, text => interval(text)?),
    field!("retries", retries, text => number(text, 0, 5)?),
    field!("answer-within", config.answer_within, text => interval(text)?),
    field!("deadline", config.deadline, text => interval(text)?),
    Field {
        name: "read-repair",
        show: |setup| if setup.config.read_repair { "on" } else { "off" }.to_string(),
        read: |setup, text| {
            setup.config.read_repair = match text {
                "on" => true,
                "off" => false,
                _ => return Err(say::script::ON_OR_OFF.to_string()),
            };
            Ok(())
        },
        always: false,
    },
    field!("detector", config.detector, text => {
        one_of(&Detector::ALL, text, say::script::DETECTOR)?
    }),
    field!("probe-every", config.probe_every, text => interval(text)?),
    field!("hint-scan-every", config.hint_scan_every, text => interval(text)?),
    Field {
        name: "exchange-every",
        show: |setup| setup.config.exchange_every.map_or("never".to_string(), |it| it.to_string()),
        read: |setup, text| {
            setup.config.exchange_every = period(text)?;
            Ok(())
        },
        always: false,
    },
    field!("engine", config.engine, text => one_of(&EngineKind::ALL, text, say::script::ENGINE)?),
    field!("flush-every", config.flush_every, text => interval(text)?),
    disk!("buffer-write", buffer_write),
    field!("versions", config.versions, text => {
        one_of(&Versioning::ALL, text, say::script::VERSIONS)?
    }),
    field!("clock-pairs", config.clock_pairs, text => number(text, 1, 64)?),
    field!("tombstone-life", config.tombstone_life, text => interval(text)?),
    field!("foreground-target", config.foreground_target, text => interval(text)?),
    field!("health-window", config.health_window, text => interval(text)?),
    field!("background-slices", config.background_slices, text => number(text, 1, 10_000)?),
    field!("gossip-every", config.gossip_every, text => interval(text)?),
    field!("transfer-retry", config.transfer_retry, text => interval(text)?),
    Field {
        name: "seeds",
        show: |setup| lists::show_nodes(&setup.config.seeds),
        read: |setup, text| {
            let seeds = lists::nodes(text, &setup.layout.names).filter(|seeds| seeds.len() <= 8);
            setup.config.seeds = seeds.ok_or(say::script::SEEDS)?;
            Ok(())
        },
        always: false,
    },
];

fn set_quorum(setup: &mut Setup, n: u8, r: u8, w: u8) -> Result<(), String> {
    setup.quorum = Quorum::new(n, r, w).map_err(|bad| bad.to_string())?;
    setup.config.replicas = n;
    Ok(())
}

impl fmt::Display for Setup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut default = Setup::default();
        // `positions` changes the defaults of `strategy` and `tokens`.
        if self.layout.places_tokens() {
            let first_node = self.layout.tokens.chunk_by(|a, b| a.0 == b.0).next();
            (default.strategy, default.tokens) = (1, first_node.map_or(1, |it| it.len() as u16));
        }
        let mut space = "";
        for field in &FIELDS {
            let shown = (field.show)(self);
            if field.always || shown != (field.show)(&default) {
                write!(f, "{space}{}={}", field.name, Word(&shown))?;
                space = " ";
            }
        }
        Ok(())
    }
}
