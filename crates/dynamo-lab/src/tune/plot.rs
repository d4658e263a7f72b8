//! Latency against risk, for every configuration.

use dynamo_scene::chart::{Chart, Mark, Scale, Series};

use super::{Tuning, figures};
use crate::histogram::SampleRun;

/// A scatter plot. Its first line has the rows that are not part of the advice, and each further
/// line is one of [`super::Advice::picks`].
#[derive(Clone, Debug, PartialEq)]
pub struct Plot {
    /// The scales and the points.
    pub chart: Chart,
    /// For each point in order, the index in [`Tuning::trials`] and a request with its latency.
    pub examples: Vec<(usize, SampleRun)>,
}

impl Tuning {
    /// The plot, once every configuration has been simulated.
    pub fn plot(&self) -> Option<Plot> {
        let (inputs, picks) = (&self.inputs, self.picks());
        let percentile = inputs.short_percentile();
        let mut lines = vec![Series::default(); 1 + picks.len()];
        let mut examples = vec![Vec::new(); lines.len()];
        let (mut slowest, mut riskiest) = (0.0_f64, 0.0_f64);
        for (row, it) in self.rows.iter().enumerate() {
            let index = self
                .trials
                .iter()
                .rposition(|it| (it.row, it.scenario) == (row, inputs.scenario))?;
            let trial = &self.trials[index];
            let Some((micros, (_, example))) =
                self.tail(trial).zip(figures::tail(&trial.result, percentile))
            else {
                continue;
            };
            let (y, risk) = (micros as f64 / 1_000.0, it.risk(inputs));
            let title = format!("{it}: p{} {}, risk {risk}", percentile / 10, figures::millis(y));
            let line = picks.iter().position(|it| it.0 == row).map_or(0, |it| it + 1);
            lines[line].marks.push(Mark { x: risk.into(), y, low: y, high: y, title });
            examples[line].push((index, example));
            (slowest, riskiest) = (slowest.max(y), riskiest.max(risk.into()));
        }
        let titled =
            |title: String, most| Scale { title, ..Scale::linear(most, &crate::csv::decimal) };
        let x =
            titled("Risk: ways to fail, be stale or lose writes".to_string(), riskiest.max(4.0));
        let y = titled(format!("p{} latency (ms)", percentile / 10), slowest);
        Some(Plot {
            chart: Chart { x, y, lines, published: Vec::new() },
            examples: examples.concat(),
        })
    }
}
