//! What a run and its replay are called above their rings, in the chart and in the totals.

use dynamo_sim::Script;

use super::{MOST_NAMED, WhatIf, described, own_values};
use crate::words::text;

impl WhatIf {
    /// Its settings in a few words: `R = 5, W = 5, strict quorum`.
    pub fn name(&self) -> String {
        let labels: Vec<_> =
            self.fields.iter().map(|(name, value)| value_label(name, value)).collect();
        labels.join(", ")
    }

    /// The names of a script's own run and of its replay. Both name the settings that differ.
    pub(crate) fn run_names(&self, script: &Script) -> [String; 2] {
        let mut fields = self.fields.clone();
        // R says little without W, so the two are named together.
        let is_quorum_size = |name: &str| matches!(name, "r" | "w");
        let differs = |name, value: &str| WhatIf::setting(name, value).differs_from(script);
        let has_other_sizes =
            fields.iter().any(|(name, value)| is_quorum_size(name) && differs(name, value));
        if self.differs_from(script) {
            fields.retain(|(name, value)| {
                differs(name, value) || is_quorum_size(name) && has_other_sizes
            });
        }

        let mut own = Vec::new();
        let mut replayed = Vec::new();
        for (name, value) in &fields {
            own.push(own_label(script, name));
            replayed.push(value_label(name, value));
        }
        [abridged(&own), abridged(&replayed)]
    }
}

/// A setting of a script's own run, whose commands may change it.
fn own_label(script: &Script, name: &'static str) -> String {
    let values = own_values(script, name);
    let first = value_label(name, &values[0]);
    match &values[1..] {
        [] => first,
        [later] => format!("{first} (later {})", without_quorum_suffix(later)),
        _ => format!("{first} (later changed)"),
    }
}

fn value_label(name: &'static str, value: &str) -> String {
    match (name, value) {
        ("mode", _) => format!("{} quorum", without_quorum_suffix(value)),
        ("hinted-handoff", "on") => "hinted handoff".into(),
        ("hinted-handoff", "off") => "no hinted handoff".into(),
        ("versions", "dotted") => "siblings".into(),
        _ => text(&described(name, value)),
    }
}

/// A value in a phrase that has the word "quorum" already.
pub(super) fn without_quorum_suffix(value: &str) -> &str {
    value.trim_end_matches("-quorum")
}

fn abridged(labels: &[String]) -> String {
    // "and 1 more" would be as long as the label that it hides.
    if labels.len() <= MOST_NAMED + 1 {
        return labels.join(", ");
    }
    format!("{} and {} more", labels[..MOST_NAMED].join(", "), labels.len() - MOST_NAMED)
}
