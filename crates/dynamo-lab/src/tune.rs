//! "Choose N, R and W": the fastest and cheapest configuration that meets the user's requirements.
//!
//! Quorum arithmetic decides the guarantees, and rules out most configurations before any run.
//! Simulation measures latency and rates, in stages:
//!
//! ```text
//! Inputs -> Tuning::next -> Study -> Tuning::add -> ... -> Advice, Grid, Rows
//! ```

mod advice;
mod candidates;
mod choice;
mod configuration;
mod figures;
mod fit;
mod grid;
mod guarantees;
mod inputs;
mod measured;
mod parse;
mod systems;
mod traffic;
mod weaknesses;

use dynamo_sim::Script;

use crate::experiment::{Cell, Experiment};
use crate::histogram::{SampleRun, samples_needed};
use crate::result::CellResult;
use crate::study::Sweep;
use fit::Timing;
use traffic::Traffic;

pub use advice::{Advice, Pick};
pub use choice::{Rating, Role};
pub use configuration::Configuration;
pub use figures::{Figure, Figures};
pub use grid::{CellOutcome, Tone};
pub use guarantees::Requirement;
use guarantees::Requirements;
pub(crate) use inputs::quantiles;
pub use inputs::{Inputs, Scenario, System, TuneInput};
pub(crate) use parse::time_between;

/// The smallest share of reads or of writes for which the default runs give enough samples.
const RAREST: f64 = 0.05;

/// How much to simulate. Each level includes the earlier ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Depth {
    /// The recommendation and its alternatives.
    Advice,
    /// The recommendation and its alternatives, each under every failure.
    #[default]
    Grid,
    /// A full trial of every configuration.
    All,
}

/// The runs of one configuration under one failure.
#[derive(Clone, Debug)]
pub struct Trial {
    row: usize,
    scenario: Scenario,
    /// Whether it is sized for the target percentile, or only for rates and p99.
    is_full: bool,
    /// The script and its measurements.
    pub result: CellResult,
    /// What all clients experienced.
    pub figures: Figures,
    /// What the clients on each side of a partition or a lost data centre experienced, with the
    /// name of the side.
    pub sides: Vec<(&'static str, Figures)>,
    /// Its worst kind of outcome in some run.
    pub example: Option<SampleRun>,
}

/// One configuration under the chosen failure.
#[derive(Clone, Debug)]
pub struct AdviceRow<'a> {
    /// N, R, W and the quorum mode.
    pub configuration: Configuration,
    /// Its measurements.
    pub trial: &'a Trial,
    /// How it compares with the target and the other rows.
    pub verdict: Rating,
    /// The requirements that it does not meet.
    pub unmet: Requirements,
    /// Its part in the advice, or else why it has none.
    pub remark: String,
    /// Its position in a table with the best rows first.
    pub rank: u64,
}

/// The experiment for some inputs, and its results so far.
#[derive(Clone, Debug)]
pub struct Tuning {
    inputs: Inputs,
    timing: Timing,
    /// The Laboratory's own configurations, and then the user's candidates.
    rows: Vec<Configuration>,
    /// How many rows are the Laboratory's own. Only those can be advised.
    built_in_rows: usize,
    /// The runs of a full trial.
    pub runs: u64,
    /// The seed of the first run of each trial.
    pub first_seed: u64,
    trials: Vec<Trial>,
    /// The rows and scenarios of the study that is running, and whether its trials are full.
    stage: (Vec<(usize, Scenario)>, bool),
}

impl Tuning {
    /// Fits the model to the inputs. Nothing is simulated yet.
    pub fn new(inputs: Inputs) -> Tuning {
        let timing = Timing::of(&inputs);
        let mut rows = configuration::sensible(&inputs);
        let built_in_rows = rows.len();
        rows.extend(inputs.candidates());
        let runs = Traffic::new(&inputs, timing, inputs.scenario)
            .runs(samples_needed(inputs.percentile).max(2_000), RAREST);
        Tuning {
            inputs,
            timing,
            rows,
            built_in_rows,
            runs,
            first_seed: 0,
            trials: Vec::new(),
            stage: (Vec::new(), false),
        }
    }

    /// What it was planned for.
    pub fn inputs(&self) -> &Inputs {
        &self.inputs
    }

    /// The finished trials.
    pub fn trials(&self) -> &[Trial] {
        &self.trials
    }

    /// The runs that give enough reads and writes for the target percentile, however rare one is.
    pub fn runs_needed(&self) -> u64 {
        self.traffic(self.inputs.scenario).runs(samples_needed(self.inputs.percentile), 0.0)
    }

    /// What is simulated, in a few sentences.
    pub fn description(&self) -> String {
        self.traffic(self.inputs.scenario).description()
    }

    fn traffic(&self, scenario: Scenario) -> Traffic<'_> {
        Traffic::new(&self.inputs, self.timing, scenario)
    }

    /// The most precise trial of a row under a failure.
    fn trial(&self, row: usize, scenario: Scenario) -> Option<&Trial> {
        self.trials.iter().rfind(|it| (it.row, it.scenario) == (row, scenario))
    }

    fn has_full_trial(&self, row: usize) -> bool {
        self.trial(row, self.inputs.scenario).is_some_and(|it| it.is_full)
    }

    /// The trials that are needed next, and whether they are full ones.
    fn missing(&self, depth: Depth) -> (Vec<(usize, Scenario)>, bool) {
        let chosen = self.inputs.scenario;
        let picks = self.picks();
        let is_picked = |row| picks.iter().any(|it| it.0 == row);
        let lacks_full_trial = |row| !self.has_full_trial(row);
        let under_chosen = |rows: std::ops::Range<usize>, is_needed: &dyn Fn(usize) -> bool| {
            Vec::from_iter(rows.filter(|row| is_needed(*row)).map(|row| (row, chosen)))
        };

        let undecided =
            under_chosen(0..self.built_in_rows, &|row| is_picked(row) && lacks_full_trial(row));
        if !undecided.is_empty() {
            // After a miss, a short trial of all rows finds the ones that are worth a full trial.
            let short =
                under_chosen(0..self.built_in_rows, &|row| self.trial(row, chosen).is_none());
            let screens =
                short.len() > undecided.len() && self.misses_target(self.leader_by_arithmetic());
            return if screens { (short, false) } else { (undecided, true) };
        }

        let candidates = self.candidate_rows(&picks);
        let full = under_chosen(0..self.rows.len(), &|row| {
            let is_listed = depth == Depth::All && row < self.built_in_rows;
            (is_listed || candidates.contains(&row)) && lacks_full_trial(row)
        });
        if !full.is_empty() || depth == Depth::Advice {
            return (full, true);
        }

        let mut grid = Vec::new();
        for row in (0..self.rows.len()).filter(|row| is_picked(*row) || candidates.contains(row)) {
            for scenario in self.inputs.failures().filter(|it| self.trial(row, *it).is_none()) {
                grid.push((row, scenario));
            }
        }
        (grid, false)
    }

    /// The next study and the seed up to which to run it, unless this depth has been reached.
    pub fn next(&mut self, depth: Depth) -> Option<(Sweep, u64)> {
        self.stage = self.missing(depth);
        let (mut cells, mut scopes) = (Vec::new(), Vec::new());
        for &(row, scenario) in &self.stage.0 {
            let (traffic, configuration) = (self.traffic(scenario), self.rows[row]);
            let script: Script = traffic.script(configuration).parse().expect("a valid script");
            cells.push(Cell { values: configuration.values(), script });
            scopes.push(traffic.scope());
        }
        // Under the chosen failure, half of the requests of some rows fail.
        let samples = samples_needed(990) * (1 + u64::from(self.inputs.scenario != Scenario::None));
        let short = self.traffic(Scenario::None).runs(samples, RAREST);
        let runs = if self.stage.1 { self.runs } else { short.min(self.runs) };
        let experiment = Experiment { cells, left_out: Vec::new() };
        (!scopes.is_empty())
            .then(|| (Sweep::within(experiment, scopes, self.first_seed), self.first_seed + runs))
    }

    /// Adds the finished study that [`Tuning::next`] returned last.
    pub fn add(&mut self, study: &Sweep) {
        let (stage, is_full) = std::mem::take(&mut self.stage);
        for (cell, ((row, scenario), result)) in stage.into_iter().zip(study.results()).enumerate()
        {
            let inputs = &self.inputs;
            let names = scenario.sides(inputs.data_centres);
            let sides = study.sides(cell).iter().map(|side| Figures::of(side, inputs));
            self.trials.push(Trial {
                row,
                scenario,
                is_full,
                result: result.clone(),
                figures: Figures::of(result, inputs),
                sides: names.into_iter().zip(sides).collect(),
                example: figures::example(result, inputs.short_percentile()),
            });
        }
    }

    /// The configurations that have been simulated under the chosen failure.
    pub fn rows(&self) -> Vec<AdviceRow<'_>> {
        let picks = self.picks();
        let row = |(row, &configuration): (usize, &Configuration)| {
            let trial = self.trial(row, self.inputs.scenario)?;
            let (pick, unmet) = (picks.iter().position(|it| it.0 == row), self.unmet(row));
            let role = pick.map(|it| picks[it].1);
            let remark = match role {
                Some(role) => role.title().to_string(),
                None if !configuration.is_advisable(&self.inputs) => advice::DISJOINT.to_string(),
                None => advice::shortfall(unmet),
            };
            let rank = pick.map_or(3 + u64::from(unmet.0), |it| it as u64);
            let verdict = self.verdict(trial, role);
            Some(AdviceRow { configuration, trial, verdict, unmet, remark, rank })
        };
        let own = &self.rows[..self.built_in_rows];
        let is_listed = |(row, configuration): &(usize, &Configuration)| {
            *row < own.len()
                || self.inputs.candidates.contains(configuration) && !own.contains(configuration)
        };
        self.rows.iter().enumerate().filter(is_listed).filter_map(row).collect()
    }
}
