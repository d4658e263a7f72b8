//! Settings in words, without the syntax of a script.

use dynamo_core::Strictness;
use dynamo_core::node_setting::NodeSetting;
use dynamo_sim::english;
use dynamo_sim::latency::{Latency, Model};
use dynamo_sim::script::{LinkCommand, Setting};

use super::Names;
use super::text::{length, listed};

/// A setting and its new value: `R = 1`.
pub(crate) fn setting(setting: &Setting) -> String {
    let (spec, value) = setting.describe();
    let value = match *setting {
        Setting::NodeSetting(NodeSetting::ExchangeEvery(None)) => {
            return "anti-entropy is off".into();
        }
        Setting::Mode(Strictness::Primaries(count)) => {
            return sloppy_with_primaries(count).to_lowercase();
        }
        Setting::Mode(Strictness::Local) => return "the quorum is local".into(),
        Setting::Mode(_) => return format!("the quorum is {value}"),
        Setting::Latency(it) | Setting::ZoneLatency(Some(it)) => latency(it),
        _ => value,
    };
    format!("{} = {value}", spec.label())
}

/// A link and what is special about it.
pub(super) fn link(link: &LinkCommand, names: Names<'_>) -> String {
    let changes = [
        link.latency.map(|it| format!("takes {}", latency(it))),
        link.loss.map(|_| "loses messages".into()),
        link.copies.map(|_| "duplicates messages".into()),
    ];
    let changes: Vec<String> = changes.into_iter().flatten().collect();
    let way = format!("from {} to {}", names.endpoint(link.from), names.endpoint(link.to));
    format!(
        "the link {way} {}",
        if changes.is_empty() { "is normal".into() } else { listed(&changes) }
    )
}

fn latency(latency: Latency) -> String {
    let usual = match latency.body {
        Model::Constant(delay) => length(delay),
        Model::Uniform(low, high) => format!("{} to {}", length(low), length(high)),
        Model::Lognormal { median: usual, .. } | Model::Exponential(usual) => {
            format!("about {}", length(usual))
        }
        Model::Pareto { least, .. } => format!("at least {}", length(least)),
    };
    if latency.tail.is_some() { format!("mostly {usual}") } else { usual }
}

/// The label of a sloppy quorum that needs some primaries.
pub fn sloppy_with_primaries(count: u8) -> String {
    format!("Sloppy, with at least {}", english::counted(count, "primary replica"))
}
