//! The advice in words: what to choose, why, and where the model differs.

use dynamo_core::Duration;
use dynamo_sim::english;

use super::figures::{KINDS, Punctuality};
use super::inputs::millis;
use super::{
    Configuration, Requirement, Requirements, Role, Scenario, System, Trial, TuneInput, Tuning,
    systems,
};
use crate::csv::decimal;
use crate::histogram::samples_needed;

pub(super) const DISJOINT: &str = "Local quorums need not overlap";

/// The guarantees that a user can require, each with its name in a sentence.
const GUARANTEES: [(Requirement, &str); 4] = [
    (Requirement::Fresh, "fresh reads"),
    (Requirement::FreshEverywhere, "fresh reads across data centres"),
    (Requirement::Durable, "durable writes"),
    (Requirement::Available, "availability with one node down"),
];

/// The answer.
#[derive(Clone, Debug)]
pub struct Advice {
    /// The conclusion in a few words.
    pub headline: String,
    /// Why, and how certain it is.
    pub reason: String,
    /// Whether another seed could give another answer.
    pub is_tie: bool,
    /// The recommendation and its alternatives, or the two sides of a trade-off.
    pub picks: Vec<Pick>,
    /// The user's candidates that are not among the picks.
    pub candidates: Vec<Pick>,
    /// What the model does differently from a real system.
    pub differences: Vec<&'static str>,
    /// What the real system needs to give the same guarantees.
    pub conditions: Vec<&'static str>,
}

impl Advice {
    /// The configurations of the table.
    pub fn columns(&self) -> impl Iterator<Item = &Pick> {
        self.picks.iter().chain(&self.candidates)
    }
}

/// A configuration of the advice, or a candidate.
#[derive(Clone, Debug)]
pub struct Pick {
    pub(super) row: usize,
    /// N, R, W and the quorum mode.
    pub configuration: Configuration,
    /// Why it is shown.
    pub role: Role,
    /// Its short name in the words of the chosen system.
    pub name: String,
    /// Its settings in that system.
    pub terms: String,
    /// Its latency at the target percentile, under the chosen failure. Empty until it is simulated.
    pub latency: String,
    /// The requirements that it does not meet.
    pub unmet: Requirements,
    /// What can go wrong, and whether that breaks a requirement.
    pub weaknesses: Vec<(String, bool)>,
}

/// The most serious requirement that a row does not meet.
pub(super) fn shortfall(unmet: Requirements) -> String {
    let texts = [
        (Requirement::Durable, "Can lose writes"),
        (Requirement::Fresh, "Reads can be stale"),
        (Requirement::FreshEverywhere, "Stale across data centres"),
        (Requirement::Available, "Needs every replica"),
        (Requirement::Failure, "Requests fail"),
        (Requirement::Target, "Too slow"),
    ];
    texts.iter().find(|it| unmet.has(it.0)).map_or("Meets the requirements", |it| it.1).into()
}

impl Tuning {
    /// The advice, once its configurations have been simulated under the chosen failure.
    pub fn advice(&self) -> Option<Advice> {
        let inputs = &self.inputs;
        let picked = self.picks();
        let mut trials = Vec::new();
        for (row, _) in &picked {
            trials.push(self.deciding_trial(*row).filter(|it| it.is_full)?);
        }
        let mut picks = Vec::new();
        for &(row, role) in &picked {
            picks.push(self.pick(row, role, &trials));
        }
        let mut candidates = Vec::new();
        for row in self.candidate_rows(&picked) {
            candidates.push(self.pick(row, Role::Candidate, &trials));
        }
        let (headline, mut reason) = self.conclusion(&picks, trials[0]);
        let deciding = if picks[0].role == Role::KeepsData { 2 } else { 1 };
        let mut is_tie = false;
        for (pick, trial) in picks.iter().zip(trials).take(deciding) {
            let name = pick.configuration.name_with_copies(inputs);
            let doubt = match self.punctuality(trial) {
                // More runs cannot make up for another requirement that it breaks.
                Punctuality::Close if !pick.unmet.is_empty() => {
                    format!(" {name} is within sampling error of the target.")
                }
                Punctuality::Close => format!(
                    " This is a tie: {name} is within sampling error of the target. Add more runs{}.",
                    self.certain_alternative(&picks).unwrap_or_default()
                ),
                Punctuality::Unknown if !is_tie => format!(
                    " Too few samples to confirm the target: p{} needs {} reads and as many writes, \
                     which takes {} runs.",
                    inputs.text(TuneInput::Percentile),
                    english::thousands(samples_needed(inputs.percentile)),
                    english::thousands(self.runs_needed())
                ),
                _ => continue,
            };
            reason += &doubt;
            is_tie = true;
        }
        let mut advice = Advice {
            headline,
            reason,
            is_tie,
            picks,
            candidates,
            differences: systems::differences(inputs),
            conditions: Vec::new(),
        };
        advice.conditions = systems::conditions(inputs, &advice);
        Some(advice)
    }

    /// Its latency is at a percentile for which the `advised` trials have enough samples, too.
    fn pick(&self, row: usize, role: Role, advised: &[&Trial]) -> Pick {
        let inputs = &self.inputs;
        let configuration = self.rows[row];
        let mut latency = String::new();
        if let Some(trial) = self.deciding_trial(row) {
            let percentile = self.common_percentile(advised).min(self.common_percentile(&[trial]));
            latency = self.latency(trial, percentile);
        }
        Pick {
            row,
            configuration,
            role,
            name: configuration.name(inputs),
            terms: configuration.terms(inputs),
            latency,
            unmet: self.unmet(row),
            weaknesses: self.weaknesses(row),
        }
    }

    /// The kinds of request that were simulated.
    pub(super) fn kinds(trial: &Trial) -> impl Iterator<Item = (usize, &'static str)> {
        ["reads", "writes"].into_iter().enumerate().filter(|it| trial.figures.requests[it.0] > 0)
    }

    /// The target percentile, or the highest one for which all these trials have enough samples.
    fn common_percentile(&self, trials: &[&Trial]) -> u64 {
        let has = |trial: &Trial, percentile| {
            let successes = KINDS.map(|kind| trial.result.of(kind).total());
            successes.iter().all(|it| *it == 0 || *it >= samples_needed(percentile))
        };
        let mut all = [self.inputs.percentile, self.inputs.short_percentile()].into_iter();
        all.find(|it| trials.iter().all(|trial| has(trial, *it))).unwrap_or(500)
    }

    fn latency(&self, trial: &Trial, percentile: u64) -> String {
        let mut text = format!("p{}", decimal(percentile as f64 / 10.0));
        // The table has other faults, whose latencies can be very different.
        if self.inputs.scenario != Scenario::None {
            text += &format!(" {}", self.inputs.scenario.circumstance());
        }
        format!("{text}: {}", self.latencies(trial, percentile))
    }

    fn conclusion(&self, picks: &[Pick], trial: &Trial) -> (String, String) {
        let inputs = &self.inputs;
        let target = inputs.text(TuneInput::Target);
        let during = inputs.scenario.circumstance();
        let in_time = format!("the {target} ms target {during}");
        let mut unmet = Requirements(picks[0].unmet.0 | picks.last().map_or(0, |it| it.unmet.0));
        if unmet.has(Requirement::Available) && inputs.scenario == Scenario::OneDown {
            unmet = unmet.with(Requirement::Failure, false);
        }
        let serving = format!("availability {during}");
        let others = [(Requirement::Failure, &*serving), (Requirement::Target, &*in_time)];
        let names = GUARANTEES.into_iter().chain(others);
        let names: Vec<&str> = names
            .filter(|(requirement, _)| unmet.has(*requirement))
            .map(|(_, name)| name)
            .collect();
        let names = english::listed(&names);
        let (headline, mut reason) = match picks[0].role {
            Role::KeepsData => (
                "Your requirements conflict".into(),
                format!("No configuration combines {names}. Choose which side matters more."),
            ),
            Role::Closest => (
                "No configuration meets every requirement".into(),
                format!("Out of reach for this cluster: {names}."),
            ),
            _ => {
                let kinds: Vec<&str> = Tuning::kinds(trial).map(|it| it.1).collect();
                let mut reason = format!(
                    "It has the required guarantees {}",
                    self.merit(picks[0].configuration)
                );
                if self.punctuality(trial) == Punctuality::Meets {
                    let (share, kinds) =
                        (inputs.text(TuneInput::Percentile), english::listed(&kinds));
                    reason +=
                        &format!(". {share}% of {kinds} succeed within {target}\u{a0}ms {during}");
                    reason += ". Latency under other failures did not affect the choice";
                }
                reason += ".";
                reason.extend(self.displaced_choice(&picks[0]));
                (format!("Choose {}", picks[0].configuration.as_choice(inputs)), reason)
            }
        };
        reason.extend(inputs.measured_shortfall());
        if picks[1..].iter().any(|it| it.configuration.uses_racks(inputs))
            && !picks[0].configuration.uses_racks(inputs)
        {
            reason += " Sites this close can instead be racks of one data centre.";
        }
        let timing = self.schedule.timing;
        if picks[0].unmet.has(Requirement::Target) && 8 * timing.disk >= inputs.target.as_micros() {
            // A write waits for the coordinator's disk, and then for a second replica's.
            let disks = Duration::micros(2 * timing.disk_write(inputs.system));
            reason += &format!(" Disk time alone adds {} ms to a write.", millis(disks));
            if inputs.system == System::Cassandra {
                reason += " By default, Cassandra does not wait for the disk: see the conditions.";
            }
        }
        (headline, reason)
    }

    /// The end of a sentence about a tie, if the other side of that tie clearly meets the target.
    fn certain_alternative(&self, picks: &[Pick]) -> Option<String> {
        let tied = picks.iter().find(|pick| pick.role == Role::Tied)?;
        let name = tied.configuration.name_with_copies(&self.inputs);
        let meets_target = self.punctuality(self.deciding_trial(tied.row)?) == Punctuality::Meets;
        meets_target.then(|| format!(", or choose {name}, which meets it"))
    }

    /// The guarantees that the user requires, as a sentence.
    pub(super) fn required_guarantees(&self) -> String {
        let required = GUARANTEES.iter().filter(|(guarantee, _)| self.inputs.requires(*guarantee));
        match &required.map(|(_, name)| name).collect::<Vec<_>>()[..] {
            [] => "No guarantee is required.".into(),
            names => format!("Required: {}.", english::listed(names)),
        }
    }

    /// A sentence after a space, if the chosen failure rules out what would otherwise be advised.
    fn displaced_choice(&self, advised: &Pick) -> Option<String> {
        let inputs = &self.inputs;
        if inputs.scenario == Scenario::None {
            return None;
        }
        let row = self.leader_without_failure().filter(|row| *row != advised.row)?;
        let displaced = self.rows[row];
        let unmet = self.unmet(row);
        let shortfall = if unmet.has(Requirement::Failure) {
            "does not stay available"
        } else if unmet.has(Requirement::Target) {
            "misses the latency target"
        } else if displaced.hides_keys(inputs.scenario, inputs) {
            "does not keep every key readable"
        } else {
            "does not keep acknowledged writes durable"
        };
        let name = displaced.name_with_copies(inputs);
        Some(format!(" {name} {shortfall} {}.", inputs.scenario.circumstance()))
    }
}
