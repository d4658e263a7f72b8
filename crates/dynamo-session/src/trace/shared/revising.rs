//! The run of a changed script. Simulating, indexing and auditing all resume before the change.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_check::audit::health::Health;
use dynamo_sim::trace::{EVENT_WORK, EventId};
use dynamo_sim::{Command, Moment, Run, Script, Time};

use super::readings::{Reading, Readings};
use super::{AT_ONCE, SharedRun};
use crate::trace::index::RunIndex;

impl SharedRun {
    /// The same run with one more command.
    pub(crate) fn with_command(&self, at: Moment, command: Command) -> Self {
        let mut script = self.get().script().clone();
        script.insert(at, command);
        let end = self.get().known_until().max(script.horizon());
        // The caller needs to know whether the command is accepted, however long that takes.
        let given = self.resumed(script, Moment::end_of(end)).towards(at.time.min(end), u64::MAX);
        given.towards(end, AT_ONCE)
    }

    /// Like [`SharedRun::begin`], but takes over what this run has in common with the script's.
    pub(crate) fn revised(&self, script: Script, time: Time, work: u64) -> Self {
        // What lies beyond the horizon is simulated at once.
        let latest = match time > script.horizon() {
            true => Moment::end_of(time),
            false => self.start_of_slices(&script, work),
        };
        self.resumed(script, latest).played(time, work)
    }

    /// Only simulating can go on in slices. So if indexing the common records would be more than
    /// this much work, the simulation resumes earlier: where the index does.
    fn start_of_slices(&self, script: &Script, work: u64) -> Moment {
        let run = self.get();
        let end = Moment::end_of(script.horizon());
        let common = run.records_in_common(script, end);
        let indexed = self.reading_within(common).map_or(0, |reading| reading.index.records());
        if (common - indexed) as u64 <= work / EVENT_WORK {
            return end;
        }
        let first_unindexed = run.trace().get(EventId(indexed as u32));
        first_unindexed.map_or(end, |record| Moment::end_of(record.moment.time))
    }

    /// The run of a script, played and read up to where it parts from this one, or to `latest`.
    fn resumed(&self, script: Script, latest: Moment) -> Self {
        let common = self.get().records_in_common(&script, latest);
        let mut run = self.get().revised(script, latest);
        run.approach(latest.time, common.saturating_sub(run.trace().len()));
        // A step is named after what follows its command in the same instant.
        let last = run.trace().iter().next_back().map(|(_, record)| record.moment.time);
        run.extend_to(last.unwrap_or_default());

        let (mut index, health) = self.read_up_to_change(&mut run, common);
        let at_change = Reading { index: Rc::new(index.clone()), health: Rc::new(health.clone()) };
        index.read_on(&mut run);

        SharedRun {
            health: Rc::new(RefCell::new(health)),
            readings: Rc::new(RefCell::new(Readings::after_change(at_change))),
            admission: Rc::new(RefCell::new(self.admission.borrow().up_to(common))),
            origin: (Rc::downgrade(&self.run), common),
            ..SharedRun::of(run, index)
        }
    }

    /// The index and the audit of the records that another run has in common with this one.
    fn read_up_to_change(&self, run: &mut Run, common: usize) -> (RunIndex, Health) {
        let (mut index, mut health) = match self.reading_within(common) {
            Some(Reading { index, health }) => {
                (Rc::unwrap_or_clone(index), Rc::unwrap_or_clone(health))
            }
            None => (RunIndex::default(), Health::new(&run.script().setup)),
        };
        index.resume(run, common);
        // The audit goes no further than it has here. Nobody looks at the runs between two edits.
        let audited = self.health.borrow().audit().records();
        health.follow(run.trace(), common.min(audited));
        (index, health)
    }

    /// The latest reading that depends on no more than this many records.
    fn reading_within(&self, records: usize) -> Option<Reading> {
        let health = self.health.borrow();
        if self.index.records().max(health.audit().records()) <= records {
            return Some(Reading { index: self.index.clone(), health: Rc::new(health.clone()) });
        }
        self.readings.borrow().within(records).cloned()
    }
}
