//! "Choose N, R and W": the fastest and cheapest configuration that meets the user's requirements.
//!
//! Quorum arithmetic decides the guarantees, and rules out most configurations before any run.
//! Simulation measures latency and rates, in stages:
//!
//! ```text
//! Inputs -> Tuning::next -> Study -> Tuning::add -> ... -> Advice, Table, Rows
//! ```

mod advice;
mod candidates;
mod choice;
mod configuration;
mod current_cluster;
mod faults;
mod figures;
mod fit;
mod guarantees;
mod inputs;
mod latencies;
mod measured;
mod method;
mod parse;
mod scenario;
mod systems;
mod table;
mod tokens;
mod trial_script;
mod weaknesses;
mod workload;

use crate::experiment::{Cell, Experiment};
use crate::histogram::{SampleRun, samples_needed};
use crate::result::CellResult;
use crate::study::Sweep;
use trial_script::Schedule;

pub use advice::{Advice, Pick};
pub use choice::{Rating, Role};
pub use configuration::Configuration;
pub(crate) use current_cluster::quantiles;
pub use faults::NamedFault;
pub use figures::{Figure, Figures};
pub use guarantees::Requirement;
use guarantees::Requirements;
pub use inputs::{Inputs, System, TuneInput};
pub(crate) use parse::time_between;
pub use scenario::Scenario;
pub use table::{Aspect, Counts, Heading, Sample, Statement, Table, TableCell, TableRow, Tone};

/// The smallest share of reads or of writes for which the default runs give enough samples.
const RAREST: f64 = 0.05;

/// How much to simulate. Each level includes the earlier ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Depth {
    /// The recommendation and its alternatives.
    Advice,
    /// The recommendation and its alternatives, each under every fault.
    #[default]
    Table,
    /// A full trial of every configuration.
    All,
}

/// The runs of one configuration under one fault.
#[derive(Clone, Debug)]
pub struct Trial {
    row: usize,
    fault: NamedFault,
    /// Whether it is sized for the target percentile, or only for rates and p99.
    is_full: bool,
    /// The script and its measurements.
    pub result: CellResult,
    /// The measurements of each of the fault's groups of clients.
    groups: Vec<CellResult>,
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
    /// The index of that trial in [`Tuning::trials`].
    pub trial_index: usize,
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
    schedule: Schedule,
    /// The built-in configurations, and then the user's candidates.
    rows: Vec<Configuration>,
    /// How many rows are built in. Only those can be advised.
    built_in_rows: usize,
    trials: Vec<Trial>,
    /// The rows and faults of the study that is running, and whether its trials are full.
    stage: (Vec<(usize, NamedFault)>, bool),
}

impl Tuning {
    /// Fits the model to the inputs. Nothing is simulated yet.
    pub fn new(inputs: Inputs) -> Tuning {
        let schedule = Schedule::of(&inputs);
        let mut rows = configuration::sensible(&inputs);
        let built_in_rows = rows.len();
        rows.extend(inputs.candidates());
        Tuning {
            inputs,
            schedule,
            rows,
            built_in_rows,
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

    /// The runs of a full trial.
    pub fn runs(&self) -> u64 {
        self.inputs.runs.map_or_else(|| self.default_runs(), u64::from)
    }

    fn default_runs(&self) -> u64 {
        self.inputs.runs_for(samples_needed(self.inputs.percentile).max(2_000), RAREST)
    }

    /// The runs of any other trial. They grow with the full ones, so that more runs narrow the
    /// interval of every cell.
    fn short_runs(&self) -> u64 {
        // Under the chosen failure, half of the requests of some rows fail.
        let samples = samples_needed(990) * (1 + u64::from(self.inputs.scenario != Scenario::None));
        let usual = self.inputs.runs_for(samples, RAREST);
        (usual * self.runs() / self.default_runs()).max(usual).min(self.runs())
    }

    /// The runs that give enough reads and writes for the target percentile, however rare one is.
    pub fn runs_needed(&self) -> u64 {
        self.inputs.runs_for(samples_needed(self.inputs.percentile), 0.0)
    }

    /// The index of the most precise trial of a row under a fault.
    fn trial_index(&self, row: usize, fault: NamedFault) -> Option<usize> {
        self.trials.iter().rposition(|trial| trial.row == row && trial.fault == fault)
    }

    /// The most precise trial of a row under the chosen failure.
    fn deciding_trial(&self, row: usize) -> Option<&Trial> {
        let fault = self.inputs.deciding_fault(self.rows[row]);
        self.trial_index(row, fault).map(|index| &self.trials[index])
    }

    fn has_full_trial(&self, row: usize) -> bool {
        self.deciding_trial(row).is_some_and(|trial| trial.is_full)
    }

    /// The trials that are needed next, and whether they are full ones.
    fn missing(&self, depth: Depth) -> (Vec<(usize, NamedFault)>, bool) {
        let picks = self.picks();
        let is_picked = |row| picks.iter().any(|it| it.0 == row);
        let lacks_full_trial = |row| !self.has_full_trial(row);
        let under_chosen = |rows: std::ops::Range<usize>, is_needed: &dyn Fn(usize) -> bool| {
            let with_fault = |row| (row, self.inputs.deciding_fault(self.rows[row]));
            Vec::from_iter(rows.filter(|row| is_needed(*row)).map(with_fault))
        };

        let undecided =
            under_chosen(0..self.built_in_rows, &|row| is_picked(row) && lacks_full_trial(row));
        if !undecided.is_empty() {
            // After a miss, a short trial of all rows finds the ones that are worth a full trial.
            let short =
                under_chosen(0..self.built_in_rows, &|row| self.deciding_trial(row).is_none());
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

        let mut cells = Vec::new();
        for row in (0..self.rows.len()).filter(|row| is_picked(*row) || candidates.contains(row)) {
            let faults =
                self.inputs.faults().filter(|fault| self.trial_index(row, *fault).is_none());
            cells.extend(faults.map(|fault| (row, fault)));
        }
        (cells, false)
    }

    /// Whether every cell of the table has been simulated.
    pub fn has_whole_table(&self) -> bool {
        self.missing(Depth::Table).0.is_empty()
    }

    /// The next study and the seed up to which to run it, unless this depth has been reached.
    pub fn next(&mut self, depth: Depth) -> Option<(Sweep, u64)> {
        self.stage = self.missing(depth);
        let (trials, are_full) = &self.stage;
        let mut cells = Vec::new();
        let mut scopes = Vec::new();
        for &(row, fault) in trials {
            let configuration = self.rows[row];
            let script = self.schedule.script(&self.inputs, configuration, fault);
            cells.push(Cell { values: configuration.values(), script });
            scopes.push(self.schedule.scope(&self.inputs, fault));
        }
        let runs = if *are_full { self.runs() } else { self.short_runs() };
        let first_seed = self.inputs.first_seed.into();
        let experiment = Experiment { cells, left_out: Vec::new() };
        (!trials.is_empty())
            .then(|| (Sweep::within(experiment, scopes, first_seed), first_seed + runs))
    }

    /// Adds the finished study that [`Tuning::next`] returned last.
    pub fn add(&mut self, study: &Sweep) {
        let (stage, is_full) = std::mem::take(&mut self.stage);
        for (cell, ((row, fault), result)) in stage.into_iter().zip(study.results()).enumerate() {
            let inputs = &self.inputs;
            let groups = study.groups(cell);
            self.trials.push(Trial {
                row,
                fault,
                is_full,
                result: result.clone(),
                groups: groups.to_vec(),
                figures: Figures::of(result, inputs),
                sides: figures::of_sides(fault, groups, inputs),
                example: figures::example(result, inputs.short_percentile()),
            });
        }
    }

    /// The configurations that have been simulated under the chosen failure, each once.
    pub fn rows(&self) -> Vec<AdviceRow<'_>> {
        let mut shown = self.picks();
        let picks = shown.len();
        shown.extend(self.candidate_rows(&shown).into_iter().map(|row| (row, Role::Candidate)));
        let built_in = &self.rows[..self.built_in_rows];
        let further =
            self.inputs.candidates.iter().filter(|candidate| !built_in.contains(candidate));

        let advice_row = |&configuration: &Configuration| {
            // A candidate that equals a built-in row is listed with the trial that its column shows.
            let column = shown.iter().position(|(row, _)| self.rows[*row] == configuration);
            let row = match column {
                Some(column) => shown[column].0,
                None => built_in.iter().position(|other| *other == configuration)?,
            };
            let trial_index = self.trial_index(row, self.inputs.deciding_fault(configuration))?;
            let trial = &self.trials[trial_index];
            let unmet = self.unmet(row);
            let role = column.filter(|column| *column < picks).map(|column| shown[column].1);
            let mut remark = match role {
                Some(role) => role.title().to_string(),
                None if !configuration.is_advisable(&self.inputs) => advice::DISJOINT.to_string(),
                None => advice::shortfall(unmet),
            };
            if self.inputs.candidates.contains(&configuration) {
                remark = format!("{}: {}", Role::Candidate.title(), remark.to_lowercase());
            }
            let rank = column.unwrap_or(shown.len() + usize::from(unmet.0)) as u64;
            let verdict = self.verdict(trial, role);
            Some(AdviceRow { configuration, trial, trial_index, verdict, unmet, remark, rank })
        };
        built_in.iter().chain(further).filter_map(advice_row).collect()
    }
}
