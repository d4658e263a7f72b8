//! An experiment in slices: the caller shows what is known so far, stops and goes on.

mod batch;

use alloc::boxed::Box;
use alloc::vec::Vec;

use dynamo_sim::{Progress, Seed, World};

use crate::experiment::Experiment;
use crate::measure::Meter;
use crate::result::{CellResult, none_played};

pub use batch::Batch;

/// What it costs to begin a run, in events, so that slices of tiny runs are not too long.
const BEGINNING: u32 = 100;

/// Runs of every cell, seed after seed, so that all curves grow alike.
#[derive(Clone, Debug)]
pub struct Study {
    experiment: Experiment,
    results: Vec<CellResult>,
    seed: u64,
    cell: usize,
    play: Option<Box<Play>>,
}

#[derive(Clone, Debug)]
struct Play {
    world: World,
    meter: Meter,
}

impl Study {
    /// Nothing was played yet. The first seed is 0.
    pub fn new(experiment: Experiment) -> Self {
        let results = none_played(&experiment);
        Study { experiment, results, seed: 0, cell: 0, play: None }
    }

    /// What is known so far.
    pub fn results(&self) -> &[CellResult] {
        &self.results
    }

    /// How many seeds every cell has played.
    pub fn seeds(&self) -> u64 {
        self.seed
    }

    /// Goes on for about so many events, but not beyond this seed. Slices of any size show the same.
    pub fn step(&mut self, events: u32, to: u64) {
        let mut left = events;
        while left > 0 && self.seed < to {
            let (seed, cell) = (self.seed, &self.experiment.cells[self.cell]);
            let play = self.play.get_or_insert_with(|| {
                left = left.saturating_sub(BEGINNING);
                let mut script = cell.script.clone();
                script.setup.seed = Seed(seed);
                let mut meter = Meter::new(&script);
                Box::new(Play { world: World::new(&script, &mut meter), meter })
            });
            while left > 0 {
                left -= 1;
                if play.world.step(play.meter.limit(), &mut play.meter) != Progress::Stepped {
                    let samples = self.play.take().map(|play| play.meter.finish_in(&play.world));
                    self.results[self.cell].add_run(seed, &samples.unwrap_or_default());
                    self.cell += 1;
                    if self.cell == self.experiment.cells.len() {
                        (self.cell, self.seed) = (0, seed + 1);
                    }
                    break;
                }
            }
        }
    }
}
