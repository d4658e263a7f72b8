//! What a run and its replay are called in the chart and in the figures.

use std::ops::RangeInclusive;

use dynamo_sim::script::{Line, Trigger};
use dynamo_sim::{Command, Script, Time};

use super::{MOST_NAMED, WhatIf, described, traffic_end_after, value_set_by};
use crate::commands::settings::Values;
use crate::words::text;

const LOCAL: &str = "local-quorum";

impl WhatIf {
    /// Its settings in a few words: `R = 5, W = 5, strict quorum`.
    pub fn name(&self) -> String {
        let labels: Vec<_> =
            self.fields.iter().map(|(name, value)| value_label(name, value)).collect();
        labels.join(", ")
    }

    /// The names of a script's own run and of its replay in a period. Both name the settings that
    /// differ then.
    pub(crate) fn run_names(&self, script: &Script, period: RangeInclusive<Time>) -> [String; 2] {
        let own_values = |name| values_during(script, name, &period);
        let differs = |(name, value): &(&'static str, String)| own_values(name) != [value.as_str()];
        let mut fields: Vec<_> =
            self.fields.iter().filter(|field| differs(field)).cloned().collect();
        let nothing_differs = fields.is_empty();
        if nothing_differs {
            fields.clone_from(&self.fields);
        }
        // A replay that sets R and W names both, even if one is as before. So does one to or from a
        // local quorum, whose sizes count other replicas.
        let is_local = |values: &[String]| values.iter().any(|value| value == LOCAL);
        let needs_sizes = fields.iter().any(|(name, value)| match *name {
            "r" | "w" => self.changes("r") && self.changes("w"),
            "mode" => value == LOCAL || is_local(&own_values("mode")),
            _ => false,
        });
        if needs_sizes {
            fields.retain(|(name, _)| !matches!(*name, "r" | "w"));
            for size in ["r", "w"] {
                let replayed = self.fields.iter().find(|(name, _)| *name == size).cloned();
                fields.push(replayed.unwrap_or_else(|| (size, own_values(size).swap_remove(0))));
            }
        }

        let mut own = Vec::new();
        let mut replayed = Vec::new();
        for (name, value) in &fields {
            own.push(own_label(name, &own_values(name)));
            replayed.push(value_label(name, value));
        }
        let since = if nothing_differs { " from the start" } else { "" };
        [abridged(&own), abridged(&replayed) + since]
    }
}

/// The values of a setting in a script's own run during a period, in their order. There is at least
/// one. Those from before or after the traffic do not count.
fn values_during(script: &Script, name: &str, period: &RangeInclusive<Time>) -> Vec<String> {
    let time_of = |line: &Line| match line.trigger {
        Trigger::At(moment) => Some(moment.time),
        Trigger::When(_) => None,
    };
    let traffic = script.lines.iter().find(|line| matches!(line.command, Command::Workload(_)));
    let start = traffic.and_then(time_of).unwrap_or_default();
    let start = start.min(*period.end()).max(*period.start());
    let end = script.lines.iter().fold(Time::ZERO, |end, line| traffic_end_after(line, end));
    let is_too_late = |time: Time| time > *period.end() || traffic.is_some() && time >= end;
    let mut values = vec![Values::initial(&script.setup).text(name)];
    for line in &script.lines {
        let Some(value) = value_set_by(&line.command, name) else { continue };
        match time_of(line) {
            Some(time) if time <= start => values = vec![value],
            Some(time) if is_too_late(time) => {}
            _ if values.last() == Some(&value) => {}
            _ => values.push(value),
        }
    }
    values
}

/// A setting of a script's own run, whose commands may change it.
fn own_label(name: &'static str, values: &[String]) -> String {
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
