//! What a configuration gives up: what quorum arithmetic allows, and what its trials have shown.

use dynamo_core::Strictness;
use dynamo_sim::english;

use super::figures::{FAILED, LOST, Punctuality, STALE};
use super::{Configuration, Inputs, Requirement, Scenario, Trial, Tuning};

const LOW_RF: &str = "ScyllaDB advises against an RF below 3 in any data centre.";

/// In the order in which a sentence lists them.
const SCENARIOS: [Scenario; 8] = [
    Scenario::None,
    Scenario::OneDown,
    Scenario::Returning,
    Scenario::LostDisk,
    Scenario::Slow,
    Scenario::TwoDown,
    Scenario::Partition,
    Scenario::DataCentreLost,
];

impl Tuning {
    /// Each weakness of a row, and whether it breaks a requirement. Those that do come first.
    pub(super) fn weaknesses(&self, row: usize) -> Vec<(String, bool)> {
        let inputs = &self.inputs;
        let configuration = self.rows[row];
        let unmet = self.unmet(row);
        let is_unavailable = unmet.has(Requirement::Available) || unmet.has(Requirement::Failure);
        let is_stale = unmet.has(Requirement::Fresh) || unmet.has(Requirement::FreshEverywhere);
        let has_low_rf = configuration.missing_replicas(inputs) > 0;
        let all = [
            (self.lost_writes(row), unmet.has(Requirement::Durable)),
            (self.failed_requests(row), is_unavailable),
            (hidden_keys(configuration, inputs).map(String::from), false),
            (self.stale_reads(row), is_stale),
            (self.missed_target(row), unmet.has(Requirement::Target)),
            (remote_waits(configuration, inputs).map(String::from), false),
            (has_low_rf.then(|| LOW_RF.into()), false),
        ];
        let mut weaknesses = Vec::new();
        for wanted in [true, false] {
            for (text, breaks) in &all {
                if let Some(text) = text
                    && *breaks == wanted
                {
                    weaknesses.push((text.clone(), *breaks));
                }
            }
        }
        weaknesses
    }

    /// The most precise trial of a row under each case of a failure.
    fn trials_under(&self, row: usize, scenario: Scenario) -> impl Iterator<Item = &Trial> {
        let faults = self.inputs.faults().filter(move |fault| fault.kind() == scenario);
        faults.filter_map(move |fault| Some(&self.trials[self.trial_index(row, fault)?]))
    }

    fn has_observed(&self, row: usize, scenario: Scenario, column: usize) -> bool {
        self.trials_under(row, scenario).any(|trial| trial.figures.has_observed(column))
    }

    /// A claim followed by the failures under which it holds, if there are any.
    fn claim(&self, claim: &str, holds: &dyn Fn(Scenario) -> bool) -> Option<String> {
        let mut circumstances = Vec::new();
        for scenario in SCENARIOS {
            let circumstance = scenario.circumstance();
            let is_new = circumstances.last() != Some(&circumstance);
            if is_new && self.inputs.allows(scenario) && holds(scenario) {
                circumstances.push(circumstance);
            }
        }
        (!circumstances.is_empty())
            .then(|| format!("{claim} {}.", english::alternatives(&circumstances)))
    }

    fn lost_writes(&self, row: usize) -> Option<String> {
        let inputs = &self.inputs;
        let configuration = self.rows[row];
        let site = Scenario::DataCentreLost;
        let loses_with_site = inputs.allows(site) && configuration.harms(site, inputs).loses;
        let text = match configuration.w {
            1 if loses_with_site => "One lost disk or data centre can lose acknowledged writes.",
            1 => "One lost disk can lose acknowledged writes.",
            _ if loses_with_site => "A lost data centre can lose the latest writes.",
            _ => return self.claim("Writes can be lost", &|it| self.has_observed(row, it, LOST)),
        };
        Some(text.into())
    }

    fn failed_requests(&self, row: usize) -> Option<String> {
        let can_fail = |scenario| self.rows[row].harms(scenario, &self.inputs).fails;
        self.claim("Requests can fail", &|scenario| match scenario {
            // "With one node down" includes these.
            Scenario::LostDisk | Scenario::TwoDown if can_fail(Scenario::OneDown) => false,
            _ => can_fail(scenario) || self.has_observed(row, scenario, FAILED),
        })
    }

    fn stale_reads(&self, row: usize) -> Option<String> {
        let inputs = &self.inputs;
        let configuration = self.rows[row];
        let Configuration { n, r, w, mode } = configuration;
        let overlaps = configuration.overlaps(inputs);
        let is_stale_after_loss = configuration.harms(Scenario::LostDisk, inputs).is_stale && w > 1;
        let text = match mode {
            Strictness::Sloppy if r + w > n && !overlaps => {
                "Reads can be stale: sloppy quorums need not overlap."
            }
            _ if !overlaps => "Reads can be stale: R + W ≤ N.",
            Strictness::Local if is_stale_after_loss => {
                "Reads can miss writes from another data centre, and local ones after a lost disk."
            }
            Strictness::Local => "Reads can miss writes from another data centre.",
            _ if is_stale_after_loss => {
                "After a lost disk, reads can be stale until it is repaired."
            }
            _ => return self.claim("Reads can be stale", &|it| self.has_observed(row, it, STALE)),
        };
        Some(text.into())
    }

    fn missed_target(&self, row: usize) -> Option<String> {
        let misses = |scenario| {
            self.trials_under(row, scenario)
                .any(|trial| self.punctuality(trial) == Punctuality::Misses)
        };
        // No failure is to blame then, and a list would name nearly all of them.
        if misses(Scenario::None) && misses(self.inputs.scenario) {
            return Some("Misses the latency target even while healthy.".into());
        }
        self.claim("Misses the latency target", &misses)
    }
}

fn hidden_keys(configuration: Configuration, inputs: &Inputs) -> Option<&'static str> {
    if configuration.hides_keys(Scenario::TwoDown, inputs) {
        Some("With all of its replicas down or cut off, a key reads as “not found”.")
    } else if configuration.hides_keys(Scenario::Partition, inputs) {
        Some("In a partition, a key with no reachable replica reads as “not found”.")
    } else {
        None
    }
}

fn remote_waits(configuration: Configuration, inputs: &Inputs) -> Option<&'static str> {
    if !configuration.crosses_wan(configuration.r.max(configuration.w), inputs) {
        None
    } else if configuration.uses_racks(inputs) {
        Some("Requests wait for another rack.")
    } else {
        Some("Requests wait for another data centre.")
    }
}
