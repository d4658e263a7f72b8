//! The counts and intervals behind the statement of a cell.

use dynamo_sim::english;

use super::Aspect;
use super::statements::{failed_share, stale_of_all_reads, stale_of_written_keys};
use crate::measure::Measure;
use crate::result::CellResult;
use crate::tune::figures::{self, Figures, KINDS, LOST};
use crate::tune::workload::large_count;
use crate::tune::{Trial, Tuning};

/// A small table: some figures for each place of the clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counts {
    /// What the figures are.
    pub columns: Vec<String>,
    /// The name of each place with its figures. The last row counts all clients.
    pub rows: Vec<(String, Vec<String>)>,
    /// How many runs they add up, and what the ranges mean.
    pub note: String,
}

/// A column of the counts: its title, and its text for the results of some clients.
type Column<'a> = (String, Box<dyn Fn(&CellResult) -> String + 'a>);

fn column<'a>(title: &str, text: impl Fn(&CellResult) -> String + 'a) -> Column<'a> {
    (title.into(), Box::new(text))
}

impl Tuning {
    /// The counts of an aspect of the trial with this index.
    pub fn counts(&self, trial: usize, aspect: Aspect) -> Counts {
        let trial = &self.trials[trial];
        let columns = self.count_columns(trial, aspect);
        let names = trial.fault.groups(&self.inputs).into_iter().map(|group| group.name);
        let places = names.zip(&trial.groups).chain([("all clients".to_string(), &trial.result)]);
        let row = |(name, result)| (name, columns.iter().map(|(_, text)| text(result)).collect());
        Counts {
            rows: places.map(row).collect(),
            columns: columns.iter().map(|(title, _)| title.clone()).collect(),
            note: format!(
                "Counted in {}. Ranges are 95% confidence intervals.",
                large_count(trial.result.runs(), "run")
            ),
        }
    }

    fn count_columns(&self, trial: &Trial, aspect: Aspect) -> Vec<Column<'_>> {
        match aspect {
            Aspect::Failures => {
                let mut columns = vec![
                    column("Failed reads", |result| {
                        failed_share(result, Measure::Get).with_counts()
                    }),
                    column("Failed writes", |result| {
                        failed_share(result, Measure::Put).with_counts()
                    }),
                ];
                if trial.figures.has_observed(LOST) {
                    columns.push(column("Lost writes", |result| self.lost_count(result)));
                }
                columns
            }
            Aspect::Stale => vec![
                column("Of all successful reads", |result| {
                    stale_of_all_reads(result).with_counts()
                }),
                column("Of reads of keys that the run wrote, as Traffic counts", |result| {
                    stale_of_written_keys(result).with_counts()
                }),
            ],
            Aspect::Latency => {
                let of_kind =
                    |(title, kind)| column(title, move |result| self.latency_counts(result, kind));
                ["Successful reads", "Successful writes"]
                    .into_iter()
                    .zip(KINDS)
                    .map(of_kind)
                    .collect()
            }
        }
    }

    /// `4: 1.3 per run (0.52–3.4)`
    fn lost_count(&self, result: &CellResult) -> String {
        let mean = Figures::of(result, &self.inputs).lost_per_run;
        match result.of(Measure::Lost).total() {
            0 => "0".into(),
            count => {
                format!(
                    "{}: {} per run ({})",
                    english::thousands(count),
                    mean.text,
                    mean.uncertainty
                )
            }
        }
    }

    /// `601: median 14 ms (13.6–14.4), p99 21 ms (20–23)`
    fn latency_counts(&self, result: &CellResult, kind: Measure) -> String {
        let successes = result.of(kind);
        let mut parts = Vec::new();
        let tail = (self.percentile_name(), self.inputs.short_percentile());
        for (name, thousandths) in [("median".to_string(), 500), tail] {
            let figure = figures::latency(&successes, thousandths);
            if figure.value.is_some() {
                parts.push(format!("{name} {} ({})", figure.text, figure.uncertainty));
            }
        }
        let count = english::thousands(successes.total());
        if parts.is_empty() { count } else { format!("{count}: {}", parts.join(", ")) }
    }
}
