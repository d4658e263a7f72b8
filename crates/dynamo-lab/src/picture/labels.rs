//! What varies, in the words of a chart. CSV and JSON keep the keywords of scripts.

use dynamo_sim::script::SettingSpec;

/// The paper's first partitioning strategy.
pub const STRATEGY_1: &str = "1: T tokens, partition by token";
/// Its second.
pub const STRATEGY_2: &str = "2: T tokens, equal partitions";
/// Its third.
pub const STRATEGY_3: &str = "3: Q/S tokens, equal partitions";
/// The label of a workload's rate.
pub const RATE_LABEL: &str = "Operations per second";
/// The label of a workload's skew.
pub const SKEW_LABEL: &str = "Key popularity skew";

/// A combination of values: `R = 1, W = 2`.
pub fn combination(values: &[(String, String)]) -> String {
    let parts = values.iter().map(|(name, text)| match (name.as_str(), text.as_str()) {
        ("strategy", "1") => format!("Strategy {}", STRATEGY_1),
        ("strategy", "2") => format!("Strategy {}", STRATEGY_2),
        ("strategy", "3") => format!("Strategy {}", STRATEGY_3),
        ("versions", _) => value(text),
        ("driven", _) => format!("Coordinated by the {text}"),
        ("exchange-every", "never" | "off") => "No anti-entropy".into(),
        _ => format!("{} = {}", label(name), value(text)),
    });
    parts.collect::<Vec<_>>().join(", ")
}

/// The title of an axis along which this setting or field of the workload varies.
pub(super) fn axis(name: &str) -> &str {
    match name {
        "n" => "Replicas per key (N)",
        "r" => "Read quorum (R)",
        "w" => "Write quorum (W)",
        "tokens" => "Tokens per node",
        _ => label(name),
    }
}

/// A value, short enough for a tick.
pub(super) fn value(text: &str) -> String {
    let unit = text.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == '.');
    match unit {
        "lww" => "Last write wins".into(),
        "dotted" => "Dotted vectors".into(),
        "clocks" => "Vector clocks".into(),
        "ms" | "s" => format!("{} {unit}", &text[..text.len() - unit.len()]),
        _ => text.into(),
    }
}

fn label(name: &str) -> &str {
    match name {
        "clients" => "Clients",
        "rate" => RATE_LABEL,
        "reads" => "Read fraction",
        "keys" => "Keys",
        "skew" => SKEW_LABEL,
        "length" => "Duration",
        "deletes" => "Delete fraction",
        _ => SettingSpec::find(name).map_or(name, |spec| spec.label()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn everything_that_can_vary_has_a_label() {
        for name in crate::experiment::names() {
            assert_ne!(label(name), name);
        }
        let values =
            [("hint-scan-every".into(), "500ms".into()), ("versions".into(), "lww".into())];
        assert_eq!(combination(&values), "Hint delivery interval = 500 ms, Last write wins");
    }
}
