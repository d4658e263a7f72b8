//! "Choose N, R and W": measures every sensible configuration of one cluster under the same
//! traffic, and compares them with a latency target.
//!
//! ```text
//! Inputs -> a script for each Configuration -> Study -> Figures of each Row -> Verdicts
//! ```

mod configuration;
mod figures;
mod inputs;
mod traffic;
mod verdict;

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_sim::Script;

use crate::experiment::{Cell, Experiment};
use crate::histogram::Example;
use crate::study::Study;
use traffic::Traffic;

pub use configuration::Configuration;
pub use figures::{Figure, Figures};
pub(crate) use inputs::quantiles;
pub use inputs::{Input, Inputs, Scenario};
pub use verdict::Verdict;

/// The experiment for some inputs.
#[derive(Clone, Debug)]
pub struct Tuning {
    inputs: Inputs,
    traffic: Traffic,
    cells: Vec<(Configuration, Script)>,
}

/// The results of one configuration.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Row {
    /// Its index in the results of the study.
    pub cell: usize,
    /// N, R, W and the quorum mode.
    pub configuration: Configuration,
    /// What all clients experienced.
    pub figures: Figures,
    /// The same for each side of a partition or a lost data centre, with its name.
    pub sides: Vec<(&'static str, Figures)>,
    /// How it compares with the target and the other rows.
    pub verdict: Verdict,
    /// Its worst kind of outcome in some run.
    pub example: Option<Example>,
}

/// All rows, and the conclusion.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Table {
    /// In the order of the study's cells.
    pub rows: Vec<Row>,
    /// Which row is recommended and why, or why none is.
    pub summary: String,
}

impl Tuning {
    /// Plans the runs.
    pub fn new(inputs: Inputs) -> Result<Tuning, String> {
        let traffic = Traffic::new(&inputs);
        let template: Script =
            traffic.script(&inputs).parse::<Script>().map_err(|error| error.to_string())?;
        let cells = configuration::sensible(&inputs).into_iter().filter_map(|configuration| {
            let script = configuration.applied_to(&template)?;
            Some((configuration, script))
        });
        Ok(Tuning { cells: cells.collect(), inputs, traffic })
    }

    /// What it was planned for.
    pub fn inputs(&self) -> &Inputs {
        &self.inputs
    }

    /// A study without any runs.
    pub fn study(&self) -> Study {
        let cell = |(configuration, script): &(Configuration, Script)| Cell {
            values: configuration.values(),
            script: script.clone(),
        };
        let cells = self.cells.iter().map(cell).collect();
        Study::within(Experiment { cells, left_out: Vec::new() }, self.traffic.scope(&self.inputs))
    }

    /// How many runs each row needs.
    pub fn seeds(&self) -> u64 {
        self.traffic.runs(&self.inputs)
    }

    /// What is simulated, in a few sentences.
    pub fn description(&self) -> String {
        self.traffic.description(&self.inputs)
    }

    /// The results so far of [`Tuning::study`], without verdicts.
    pub fn rows(&self, study: &Study) -> Vec<Row> {
        let row = |(cell, (configuration, _)): (usize, &(Configuration, Script))| {
            let result = &study.results()[cell];
            let names = self.inputs.scenario.sides(self.inputs.data_centres);
            let sides = study.sides(cell).iter().map(|side| Figures::of(side, &self.inputs));
            Row {
                cell,
                configuration: *configuration,
                figures: Figures::of(result, &self.inputs),
                sides: names.into_iter().zip(sides).collect(),
                verdict: Verdict::Open,
                example: figures::example(result, &self.inputs),
            }
        };
        self.cells.iter().enumerate().map(row).collect()
    }

    /// The rows with their verdicts.
    pub fn table(&self, study: &Study) -> Table {
        let mut rows = self.rows(study);
        let mut summary = verdict::decide(&mut rows, &self.inputs);
        if let Some(warning) = crate::result::truncation_warning(study.results()) {
            summary.extend([" ", &warning]);
        }
        Table { rows, summary }
    }
}
