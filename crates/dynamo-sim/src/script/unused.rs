//! Settings that have no effect, because another setting turns their mechanism off.

use dynamo_core::storage::EngineKind;
use dynamo_core::{Change, Duration, Versioning};

use super::{Command, Driven, Rate, Script, Setting, Trigger};
use crate::machine::MachineFault;

/// One warning for each setting without effect that differs from its default, is changed by `set`,
/// or is among the names in `given`.
pub fn unused_settings(script: &Script, given: &[&str]) -> Vec<String> {
    let (setup, config) = (&script.setup, &script.setup.config);
    let (mut has_zones, mut has_duplicates) =
        (!setup.zones.is_empty(), setup.copies != Rate::NEVER);
    let mut has_corruption = false;
    let printed = setup.to_string();
    let mut names: Vec<&str> =
        printed.split(' ').filter_map(|it| Some(it.split_once('=')?.0)).collect();
    names.extend(given);
    for line in &script.lines {
        match &line.command {
            Command::Set(setting) => {
                names.push(setting.describe().0.name);
                has_duplicates |= matches!(setting, Setting::Copies(_));
                has_corruption |= matches!(setting, Setting::Corruption(_));
            }
            Command::Link(link) => has_duplicates |= link.copies.is_some(),
            Command::Membership { change: Change::Join(member), .. } => {
                has_zones |= member.zone != Default::default();
            }
            _ => {}
        }
    }
    let is_buffered = config.engine == EngineKind::Buffered;
    let rules = [
        // The `strategy` command has its own numbers.
        ("tokens", setup.strategy != 3, "strategy=1 or strategy=2"),
        ("partitions", setup.strategy != 1, "strategy=2 or strategy=3"),
        ("zone-delay", has_zones, "zones"),
        ("zone-latency", has_zones, "zones"),
        ("ring-poll-every", setup.driven == Driven::Client, "driven=client"),
        ("flush-every", is_buffered, "engine=buffered"),
        ("buffer-write", is_buffered, "engine=buffered"),
        ("clock-pairs", config.versions == Versioning::Clocks, "versions=clocks"),
        ("hint-scan-every", config.hinted_handoff, "hinted-handoff=on"),
        ("late", has_duplicates, "duplicates"),
        ("checksums", has_corruption, "corruption"),
    ];
    let unused = rules.iter().filter(|(name, is_used, _)| !is_used && names.contains(name));
    let warning = |(name, _, needed): &(&str, bool, &str)| {
        let name = if *name == "tokens" { "tokens (num_tokens)" } else { name };
        format!("The setting {name} has no effect without {needed}.")
    };
    unused.map(warning).collect()
}

/// One warning for each clock that is set to before the start of the run, if versions have
/// timestamps. A clock never shows less than zero, so the rest of its offset has no effect.
pub fn stopped_clocks(script: &Script) -> Vec<String> {
    let mut warnings = Vec::new();
    for line in &script.lines {
        if let Command::Machine(node, MachineFault::Clock(drift)) = line.command
            && let Trigger::At(at) = line.trigger
            && let reading @ ..0 = drift.ahead.saturating_add_unsigned(at.time.as_micros())
            && script.setup.config.versions != Versioning::Dotted
        {
            let (node, length) =
                (script.setup.name(node), Duration::micros(reading.unsigned_abs()));
            let about = if drift.gains == 0 { "" } else { "about " };
            warnings.push(format!(
                "The clock of {node} is set to before the start of the run, so it stands at zero \
                 for {about}{length}. Set the other clocks ahead instead."
            ));
        }
    }
    warnings
}
