//! Earlier states of a run's index and audit. After a change of its script, reading resumes at one.

use std::rc::Rc;

use dynamo_check::audit::health::Health;

use crate::trace::index::RunIndex;

/// The records between two readings that are saved while a run plays.
const SAVE_EVERY: usize = 10_000;

/// What had been read from the beginning of a trace.
#[derive(Clone, Debug)]
pub(super) struct Reading {
    pub index: Rc<RunIndex>,
    pub health: Rc<Health>,
}

impl Reading {
    /// How many records it depends on. The audit can be ahead of the index, or behind it.
    pub(super) fn records(&self) -> usize {
        self.index.records().max(self.health.audit().records())
    }
}

/// The few readings of a run that are kept, because each is as large as its index.
#[derive(Debug, Default)]
pub(super) struct Readings {
    /// The reading at the last change, where Undo resumes.
    at_change: Option<Reading>,
    /// The last two. The later one can be ahead of the playhead.
    recent: Vec<Reading>,
}

impl Readings {
    /// The readings of a run that has just been changed.
    pub(super) fn after_change(reading: Reading) -> Readings {
        Readings { at_change: Some(reading), recent: Vec::new() }
    }

    /// Saves the present reading, if the last one is long ago.
    pub(super) fn save_if_due(&mut self, index: &Rc<RunIndex>, health: &Health) {
        let last = self.recent.last().or(self.at_change.as_ref());
        if index.records() < last.map_or(0, |last| last.index.records()) + SAVE_EVERY {
            return;
        }
        if self.recent.len() == 2 {
            self.recent.remove(0);
        }
        self.recent.push(Reading { index: index.clone(), health: Rc::new(health.clone()) });
    }

    /// The latest one that depends on no more than this many records.
    pub(super) fn within(&self, records: usize) -> Option<&Reading> {
        // Runs with different setups have no record in common, but their empty audits differ.
        let fits = |reading: &&Reading| (1..=records).contains(&reading.records());
        self.at_change.iter().chain(&self.recent).rfind(fits)
    }
}
