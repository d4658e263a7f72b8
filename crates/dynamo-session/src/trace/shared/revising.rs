//! The run of a changed script. Simulating, indexing and auditing all resume before the change.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_check::audit::health::Health;
use dynamo_sim::sliced::Slicer;
use dynamo_sim::trace::EVENT_WORK;
use dynamo_sim::{Command, Moment, Run, Script, Time};

use super::readings::{Reading, Readings};
use super::{SharedRun, WORK_BEFORE_SHOWING};
use crate::trace::index::RunIndex;
use crate::trace::preparation::{LongWork, result_of_work, spend};

/// The records that are read between two pauses.
const STEP: usize = 2_000;
/// About the work of copying a checkpoint and a reading, and of playing on from there.
const COPYING: u64 = 500 * EVENT_WORK;

impl SharedRun {
    /// This run with one more command.
    pub(crate) fn with_command(&self, at: Moment, command: Command) -> Self {
        let mut script = self.get().script().clone();
        script.insert(at, command);
        let end = self.get().known_until().max(script.horizon());
        // The caller needs to know whether the command is accepted, however long that takes.
        let given =
            self.resumed(script, Moment::end_of(end)).play_towards(at.time.min(end), u64::MAX);
        given.play_towards(end, WORK_BEFORE_SHOWING)
    }

    /// Like [`SharedRun::begin`], but takes over what this run has in common with the script's.
    pub(crate) fn revised(&self, script: Script, time: Time, work: u64) -> Self {
        let end = Moment::end_of(time.max(script.horizon()));
        self.resumed(script, end).load_for_opening(time, work)
    }

    /// The run of a script, played and read up to where it parts from this one, or to `latest`.
    fn resumed(&self, script: Script, latest: Moment) -> Self {
        let earlier = self.clone();
        let own = script.clone();
        let resume = async move |slicer: &Slicer| earlier.resume(own, latest, slicer).await;
        SharedRun::reused_or_placeholder(
            result_of_work(LongWork::Resume, script.clone(), resume),
            script,
        )
    }

    async fn resume(&self, script: Script, latest: Moment, slicer: &Slicer) -> Self {
        let common = self.get().records_in_common(&script, latest);
        let mut run = self.get().revised(script, latest);
        run.approach(latest.time, common.saturating_sub(run.trace().len()));
        // A step is named after what follows its command in the same instant.
        let last = run.trace().iter().next_back().map(|(_, record)| record.moment.time);
        run.extend_to(last.unwrap_or_default());

        let (mut index, health) = self.read_up_to_change(&mut run, common, slicer).await;
        let at_change = Reading { index: Rc::new(index.clone()), health: Rc::new(health.clone()) };
        index.read_on(&mut run);
        spend(COPYING);

        SharedRun {
            health: Rc::new(RefCell::new(health)),
            readings: Rc::new(RefCell::new(Readings::after_change(at_change))),
            admission: Rc::new(RefCell::new(self.admission.borrow().up_to(common))),
            origin: (Rc::downgrade(&self.run), common),
            ..SharedRun::of(run, index)
        }
    }

    /// The index and the audit of the records that another run has in common with this one.
    async fn read_up_to_change(
        &self,
        run: &mut Run,
        common: usize,
        slicer: &Slicer,
    ) -> (RunIndex, Health) {
        let (mut index, mut health) = match self.reading_within(common) {
            Some(Reading { index, health }) => {
                (Rc::unwrap_or_clone(index), Rc::unwrap_or_clone(health))
            }
            None => (RunIndex::default(), Health::new(&run.script().setup)),
        };
        index.resume(run);
        // The audit goes no further than it has here. Nobody looks at the runs between two edits.
        let audited = self.health.borrow().audit().records();
        let is_audit_behind = health.audit().records() < index.records().min(audited);
        let mut read = if is_audit_behind { health.audit().records() } else { index.records() };
        loop {
            read = common.min(read + STEP);
            index.read_until(run, read);
            health.follow(run.trace(), read.min(audited));
            if read == common {
                return (index, health);
            }
            spend(STEP as u64 * EVENT_WORK);
            slicer.pause("Reading the run", read, common).await;
        }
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
