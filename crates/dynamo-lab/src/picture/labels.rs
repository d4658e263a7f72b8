//! What varies, in the words of a chart. CSV and JSON keep the keywords of scripts.

use dynamo_sim::script::SettingSpec;
use dynamo_words as say;

/// A combination of values: `R = 1, W = 2`.
pub fn combination(values: &[(String, String)]) -> String {
    let parts = values.iter().map(|(name, text)| match (name.as_str(), text.as_str()) {
        ("strategy", "1") => format!("Strategy {}", say::settings::STRATEGY_1),
        ("strategy", "2") => format!("Strategy {}", say::settings::STRATEGY_2),
        ("strategy", "3") => format!("Strategy {}", say::settings::STRATEGY_3),
        ("versions", _) => value(text),
        ("driven", _) => format!("Coordinated by the {text}"),
        ("exchange-every", "never" | "off") => "No anti-entropy".into(),
        _ => say::lab::equals(label(name), value(text)),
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
        "lww" => say::choice_label::LWW.into(),
        "dotted" => "Dotted vectors".into(),
        "clocks" => "Vector clocks".into(),
        "ms" | "s" => format!("{} {unit}", &text[..text.len() - unit.len()]),
        _ => text.into(),
    }
}

fn label(name: &str) -> &str {
    match name {
        "clients" => say::load::CLIENTS,
        "rate" => say::load::RATE,
        "reads" => say::load::READS,
        "keys" => say::load::KEYS,
        "skew" => say::load::SKEW,
        "length" => say::load::LENGTH,
        "deletes" => say::load::DELETES,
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
