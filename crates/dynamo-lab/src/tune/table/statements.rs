//! The statement of a cell. It gives what was observed, or else what quorum arithmetic allows.

use dynamo_core::Strictness;
use dynamo_sim::english;

use super::shares::{self, Finding, Share, location};
use super::{Aspect, Statement, Tone};
use crate::measure::Measure;
use crate::result::CellResult;
use crate::tune::faults::ClientGroup;
use crate::tune::figures::{FAILED, KINDS, LOST, Punctuality};
use crate::tune::guarantees::Harms;
use crate::tune::{NamedFault, Scenario, Trial, TuneInput, Tuning};

const NONE_SEEN: &str = "None seen";
/// A place is named as the slowest if it takes this many times as long as the fastest.
const MUCH_SLOWER: f64 = 1.5;

impl Statement {
    fn new(tone: Tone, text: &str, note: impl Into<String>) -> Statement {
        Statement { tone, text: english::capitalized(text), note: note.into() }
    }
}

impl Trial {
    /// The results of each group of clients, or the only one if all clients are in one place.
    pub(super) fn places(&self) -> &[CellResult] {
        if self.groups.is_empty() { std::slice::from_ref(&self.result) } else { &self.groups }
    }
}

/// The failed requests among those of a kind, [`Measure::Get`] or [`Measure::Put`].
pub(super) fn failed_share(result: &CellResult, kind: Measure) -> Share {
    let (failed, total) = result.failed(kind);
    Share { hits: failed.total(), total }
}

/// The stale reads among all successful ones.
pub(super) fn stale_of_all_reads(result: &CellResult) -> Share {
    Share { hits: result.of(Measure::StaleRead).total(), total: result.of(Measure::Get).total() }
}

/// The stale reads among those of keys that had been written.
pub(super) fn stale_of_written_keys(result: &CellResult) -> Share {
    Share { total: result.of(Measure::Read).total(), ..stale_of_all_reads(result) }
}

impl Tuning {
    pub(super) fn statement(&self, trial: &Trial, aspect: Aspect) -> Statement {
        let groups = trial.fault.groups(&self.inputs);
        match aspect {
            Aspect::Failures => self.failures(trial, &groups),
            Aspect::Stale => self.stale_reads_of(trial, &groups),
            Aspect::Latency => self.latency_of(trial, &groups),
        }
    }

    /// What quorum arithmetic allows under the fault of a trial.
    fn possible_harms(&self, trial: &Trial) -> Harms {
        let configuration = self.rows[trial.row];
        let effect = trial.fault.effect_on(configuration, &self.inputs);
        let harms = configuration.harms(effect, &self.inputs);
        Harms {
            // A node that has lost its disk is running again when the count begins.
            fails: harms.fails && effect != Scenario::LostDisk,
            // The table counts every stale read, also those that the user has not ruled out.
            is_stale: harms.is_stale || configuration.mode == Strictness::Local,
            ..harms
        }
    }

    fn failures(&self, trial: &Trial, groups: &[ClientGroup]) -> Statement {
        let [reads, writes] = KINDS.map(|kind| -> Vec<Share> {
            trial.places().iter().map(|place| failed_share(place, kind)).collect()
        });
        let findings = shares::by_place_and_kind(&reads, &writes);
        // A lost write is worse than any number of failed requests.
        if trial.figures.has_observed(LOST) {
            return lost_writes(trial, &findings, groups);
        }
        match findings.split_first() {
            Some((worst, others)) => {
                let others = others.iter().map(|other| other.clause_after(worst, "fail", groups));
                let note = joined(location(&worst.places, groups), others);
                Statement::new(Tone::Failed, &format!("{} fail", worst.subject()), note)
            }
            None => self.without_failures(trial),
        }
    }

    fn without_failures(&self, trial: &Trial) -> Statement {
        let inputs = &self.inputs;
        let configuration = self.rows[trial.row];
        let harms = self.possible_harms(trial);
        let depends_on_placement = configuration.needs_locations(inputs)
            && matches!(
                trial.fault,
                NamedFault::TwoOfOneCentre | NamedFault::Partition | NamedFault::CentreLost
            );
        let caveat = if harms.loses {
            "but writes can be lost"
        } else if configuration.hides_keys(trial.fault.effect_on(configuration, inputs), inputs) {
            "but some keys read as “not found”"
        } else if harms.fails {
            "but requests can fail"
        } else {
            let condition =
                if depends_on_placement { "if replicas span the data centres" } else { "" };
            return Statement::new(Tone::Holds, "None fail", condition);
        };
        Statement::new(Tone::Neutral, NONE_SEEN, caveat)
    }

    fn stale_reads_of(&self, trial: &Trial, groups: &[ClientGroup]) -> Statement {
        if trial.result.of(Measure::Get).total() == 0 {
            let has_reads = failed_share(&trial.result, Measure::Get).total > 0;
            let text = if has_reads { "All reads fail" } else { "No reads" };
            return Statement::new(Tone::Neutral, text, "");
        }
        let configuration = self.rows[trial.row];
        // A lost disk can break the overlap within a data centre too.
        let is_fresh_locally = configuration.mode == Strictness::Local
            && configuration.overlaps(&self.inputs)
            && trial.fault != NamedFault::LostDisk;

        let shares: Vec<Share> = trial.places().iter().map(stale_of_all_reads).collect();
        match shares::by_place("reads", &shares).split_first() {
            Some((worst, others)) => {
                let place = match is_fresh_locally && worst.places.len() == groups.len() {
                    true => "only across data centres".into(),
                    false => location(&worst.places, groups),
                };
                let note = joined(
                    place,
                    others.iter().map(|other| other.clause_after(worst, "stale", groups)),
                );
                Statement::new(Tone::Stale, &format!("{} stale", worst.subject()), note)
            }
            None if is_fresh_locally => {
                Statement::new(Tone::Neutral, NONE_SEEN, "but possible across data centres")
            }
            None if self.possible_harms(trial).is_stale => {
                Statement::new(Tone::Neutral, NONE_SEEN, "but possible")
            }
            None => Statement::new(Tone::Holds, "None stale", ""),
        }
    }

    fn latency_of(&self, trial: &Trial, groups: &[ClientGroup]) -> Statement {
        let percentile = self.inputs.short_percentile();
        let tail =
            (0..KINDS.len()).filter_map(|kind| self.percentile(trial, kind, percentile)).max();
        let is_above_target = tail > Some(self.inputs.target.as_micros());
        // Unforeseen failures miss the target too, but are not slow.
        let has_unforeseen_failures =
            trial.figures.has_observed(FAILED) && !self.possible_harms(trial).fails;
        let misses_target = self.punctuality(trial) == Punctuality::Misses
            && (is_above_target || !has_unforeseen_failures);

        let mut notes = Vec::from_iter(slowest_place(trial, percentile, groups));
        if misses_target {
            // The target can apply at a higher percentile than the cell shows.
            notes.push(format!("p{} misses the target", self.inputs.text(TuneInput::Percentile)));
        } else if is_above_target {
            notes.push("may miss the target".into());
        }
        let tone = if misses_target { Tone::Slow } else { Tone::Neutral };
        Statement::new(tone, &self.latencies(trial, percentile), notes.join("; "))
    }
}

/// Gives a count and not a percentage, because a fault loses what is in flight, however long the
/// run is.
fn lost_writes(trial: &Trial, failures: &[Finding], groups: &[ClientGroup]) -> Statement {
    let count = &trial.figures.lost_per_run.text;
    let noun = if count == "1" { "write" } else { "writes" };
    let has_lost = |place: &usize| trial.places()[*place].of(Measure::Lost).total() > 0;
    let places: Vec<usize> = (0..trial.places().len()).filter(has_lost).collect();
    let mut place = String::from("on average");
    if !groups.is_empty() {
        place += &format!(", {}", location(&places, groups));
    }
    let note = joined(place, failures.iter().map(|failure| failure.clause("fail", groups)));
    Statement::new(Tone::Lost, &format!("{count} {noun} lost"), note)
}

/// A note with the clauses that follow it: `everywhere; all reads fail in eu-west`.
fn joined(note: String, clauses: impl Iterator<Item = String>) -> String {
    let all = std::iter::once(note).chain(clauses);
    all.filter(|clause| !clause.is_empty()).collect::<Vec<_>>().join("; ")
}

/// `slowest in eu-west`, if the clients of some places wait much longer than others.
fn slowest_place(trial: &Trial, percentile: u64, groups: &[ClientGroup]) -> Option<String> {
    let is_slow_at = |place: usize, kind: Measure, thousandths: u64| {
        let time = |result: &CellResult| result.of(kind).estimate(thousandths)?.value;
        let fastest = trial.groups.iter().filter_map(time).min();
        let times = time(&trial.groups[place]).zip(fastest);
        times.is_some_and(|(own, fastest)| own as f64 > MUCH_SLOWER * fastest as f64)
    };
    // A place often has too few requests for the percentile, so its median counts too.
    let is_slow = |place: &usize| {
        let is_slow_in =
            |kind| is_slow_at(*place, kind, 500) || is_slow_at(*place, kind, percentile);
        KINDS.into_iter().any(is_slow_in)
    };
    let places: Vec<usize> = (0..trial.groups.len()).filter(is_slow).collect();
    let is_some_but_not_all = !places.is_empty() && places.len() < groups.len();
    is_some_but_not_all.then(|| format!("slowest {}", location(&places, groups)))
}
