//! All checks at one moment of a run, moving along with it. They keep checkpoints, so that going
//! back does not begin at the first event.

use dynamo_core::Node;
use dynamo_sim::script::MAX_TIME;
use dynamo_sim::trace::EVENT_WORK;
use dynamo_sim::{Finding, Moment, Run, Script};

use crate::checks::Checks;
use crate::citations::Citations;
pub use crate::citations::{CauseTest, Tested};

/// Records between two checkpoints, at first. Judging them takes some 10 ms, which is the most that
/// a seek waits for.
const CHECKPOINT_EVERY: usize = 1_500;
/// The most checkpoints; beyond them every second one is dropped. Those of a run of 100,000 records
/// take 60 MB.
const MOST_CHECKPOINTS: usize = 80;

/// All checks at a moment of one run.
#[derive(Clone)]
pub struct CheckCursor {
    now: Checkpoint,
    /// In order. The first stands before the first event.
    checkpoints: Vec<Checkpoint>,
    every: usize,
    citations: Citations,
}

/// All checks, and how many records they have seen.
#[derive(Clone)]
struct Checkpoint {
    seen: usize,
    checks: Checks,
}

impl CheckCursor {
    /// Before the first event of a run of this script.
    pub fn new(script: &Script) -> Self {
        let now = Checkpoint { seen: 0, checks: Checks::all::<Node>(script) };
        CheckCursor {
            checkpoints: vec![now.clone()],
            now,
            every: CHECKPOINT_EVERY,
            citations: Citations::default(),
        }
    }

    /// What all checks find at a moment of the run that this cursor was made for.
    pub fn findings(&mut self, run: &Run, at: Moment) -> Vec<Finding> {
        self.approach(run, at, usize::MAX);
        // Nothing is missing after the end of a run that was stopped at its limits.
        self.citations.findings(&self.now.checks, at.time.min(run.known_until()).min(MAX_TIME))
    }

    /// The longer timeouts that the last `findings`, at this moment, recommend.
    pub fn confirmed_timeouts(&self, run: &Run, at: Moment) -> Option<String> {
        self.citations.timeouts(&self.now.checks, at.time.min(run.known_until()).min(MAX_TIME))
    }

    /// The replays for one result at this moment. `None` if all have been tested.
    pub fn next_test(&mut self, run: &Run, at: Moment) -> Option<CauseTest> {
        self.approach(run, at, usize::MAX);
        let now = at.time.min(run.known_until()).min(MAX_TIME);
        self.citations.next_test(run, &self.now.checks, now)
    }

    /// Keeps what those replays have shown, for later calls of `findings`.
    pub fn add(&mut self, tested: Tested) {
        self.citations.add(tested);
    }

    /// Goes towards a moment, by so many records at most. Returns whether it is there.
    pub fn approach(&mut self, run: &Run, at: Moment, most: usize) -> bool {
        let target = run.trace().count_until(at);
        let before = self.checkpoints.partition_point(|checkpoint| checkpoint.seen <= target);
        if let Some(nearest) = before.checked_sub(1).and_then(|index| self.checkpoints.get(index))
            && (target < self.now.seen || nearest.seen > self.now.seen)
        {
            self.now = nearest.clone();
        }
        let end = target.min(self.now.seen.saturating_add(most));
        // Records with much data make a slice shorter.
        let mut work = (most as u64).saturating_mul(2 * EVENT_WORK);
        run.trace().show(self.now.seen, end, |id, record| {
            if work == 0 {
                return;
            }
            work = work.saturating_sub(record.work());
            self.now.checks.see(id, record);
            self.now.seen += 1;
            self.keep_checkpoint();
        });
        self.now.seen == target
    }

    /// Keeps a checkpoint if it is time for one.
    fn keep_checkpoint(&mut self) {
        if self.checkpoints.last().is_some_and(|last| self.now.seen < last.seen + self.every) {
            return;
        }
        self.checkpoints.push(self.now.clone());
        if self.checkpoints.len() > MOST_CHECKPOINTS {
            self.every *= 2;
            let mut is_kept = false;
            self.checkpoints.retain(|_| {
                is_kept = !is_kept;
                is_kept
            });
        }
    }
}
