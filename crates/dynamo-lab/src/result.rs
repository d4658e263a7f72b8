//! What many runs of one cell have shown, in a form that can be added: seeds can be shared out among
//! threads and machines, and the sum is the same to the byte.

use std::ops::Range;

use dynamo_core::collections::Map;
use dynamo_sim::randomness::Seed;
use dynamo_sim::{ParseError, Script, Time};
use serde::{Deserialize, Serialize};

use crate::experiment::{Cell, Experiment};
use crate::histogram::{Histogram, SampleRun};
use crate::measure::{Measure, Sample, measure};

/// The runs of one cell.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CellResult {
    /// The values that tell it from others.
    pub cell: Vec<(String, String)>,
    /// The run. With a seed put in, it is one of those that were played.
    pub run: String,
    /// The seeds that were played: from the first, up to but without the second.
    pub seeds: Vec<(u64, u64)>,
    /// What was measured.
    pub measures: Map<Measure, Histogram>,
}

impl CellResult {
    /// Nothing was played yet.
    pub fn new(cell: &Cell) -> Self {
        CellResult {
            cell: cell.values.clone(),
            run: cell.script.to_string(),
            seeds: Vec::new(),
            measures: Map::new(),
        }
    }

    /// Plays this run, which is that of the cell, with these seeds, and adds what it shows. None of
    /// them may have been played before.
    pub fn play(&mut self, script: &Script, seeds: Range<u64>) -> Result<(), String> {
        let mut played = CellResult { seeds: Vec::new(), measures: Map::new(), ..self.clone() };
        let mut script = script.clone();
        for seed in seeds {
            script.setup.seed = Seed(seed);
            played.add_run(seed, &measure(&script));
        }
        self.add(&played)
    }

    /// What one run shows, with the seed that it has.
    pub fn of_run(script: &Script) -> Self {
        let run = script.to_string();
        let (cell, seeds, measures) = (Vec::new(), Vec::new(), Map::new());
        let mut result = CellResult { cell, run, seeds, measures };
        result.add_run(script.setup.seed.0, &measure(script));
        result
    }

    /// Adds what the run with the next seed has shown.
    pub fn add_run(&mut self, seed: u64, samples: &[Sample]) {
        match self.seeds.last_mut() {
            Some((_, end)) if *end == seed => *end += 1,
            _ => self.seeds.push((seed, seed.saturating_add(1))),
        }
        for sample in samples {
            let example = SampleRun { seed, event: sample.event.0 };
            self.measures.entry(sample.measure).or_default().count(sample.value, example);
        }
    }

    /// How many runs there are.
    pub fn runs(&self) -> u64 {
        self.seeds.iter().map(|(from, to)| to - from).sum()
    }

    /// The histogram of a measure; an empty one if nothing of the kind came up.
    pub fn of(&self, measure: Measure) -> Histogram {
        self.measures.get(&measure).cloned().unwrap_or_default()
    }

    /// How many requests of this kind, [`Measure::Get`] or [`Measure::Put`], failed or ended unknown,
    /// and all of them.
    pub fn failed(&self, kind: Measure) -> (Histogram, u64) {
        let is_put = kind == Measure::Put;
        let failed = self.of(if is_put { Measure::PutFailed } else { Measure::GetFailed });
        let all = self.of(kind).total() + failed.total();
        (failed, all)
    }

    /// The share of stale reads among those that began about so long after the write; none if there
    /// were none.
    pub fn stale_after(&self, time: u64) -> Option<f64> {
        let count = |measure| self.of(measure).near(time) as f64;
        let reads = count(Measure::Read);
        (reads > 0.0).then(|| count(Measure::StaleRead) / reads)
    }

    /// One of the runs.
    pub fn script(&self, seed: u64) -> Result<Script, ParseError> {
        let mut script: Script = self.run.parse()?;
        script.setup.seed = Seed(seed);
        Ok(script)
    }

    /// Adds other runs of the same cell. Fails if a seed was played twice, since it would count
    /// twice.
    pub fn add(&mut self, other: &CellResult) -> Result<(), String> {
        let mut seeds = [&*self.seeds, &*other.seeds].concat();
        seeds.sort_unstable();
        if let Some(two) = seeds.windows(2).find(|two| two[1].0 < two[0].1) {
            return Err(format!(
                "seed {} appears in two of these results and would count twice",
                two[1].0
            ));
        }
        self.seeds.clear();
        for (from, to) in seeds {
            match self.seeds.last_mut() {
                Some(last) if last.1 == from => last.1 = to,
                _ => self.seeds.push((from, to)),
            }
        }
        for (measure, histogram) in other.measures.iter() {
            self.measures.entry(*measure).or_default().add(histogram);
        }
        Ok(())
    }
}

/// A warning if these results include runs that reached a limit.
pub fn truncation_warning(results: &[CellResult]) -> Option<String> {
    let mut truncated = Histogram::default();
    results.iter().for_each(|result| truncated.add(&result.of(Measure::Truncated)));
    let (first, _) = truncated.points().next()?;
    let all: u64 = results.iter().map(CellResult::runs).sum();
    let at = Time(first.value?.next_multiple_of(100_000));
    Some(format!(
        "These results include {} incomplete runs of {all}, which reached the limit on events, \
         work, simulated time or puts per key (seed {} at about {at}).",
        truncated.total(),
        first.example.seed
    ))
}

/// Results of all cells before any run.
pub fn none_played(experiment: &Experiment) -> Vec<CellResult> {
    experiment.cells.iter().map(CellResult::new).collect()
}

/// Adds results to those of the same cells. Cells that are new come behind them.
pub fn merge(all: &mut Vec<CellResult>, more: Vec<CellResult>) -> Result<(), String> {
    for result in more {
        match all.iter_mut().find(|it| it.run == result.run && it.cell == result.cell) {
            Some(same) => same.add(&result)?,
            None => all.push(result),
        }
    }
    Ok(())
}
