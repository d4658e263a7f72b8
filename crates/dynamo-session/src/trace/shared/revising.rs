//! The run of a changed script. Simulating, indexing and auditing all resume before the change.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_check::audit::health::Health;
use dynamo_sim::trace::{EVENT_WORK, EventId};
use dynamo_sim::{Command, Moment, Script, Time};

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
        let end = Moment::end_of(time.max(script.horizon()));
        let latest = self.latest_affordable_start(&script, end, work);
        SharedRun { goal: time, ..self.resumed(script, latest) }.load_on(work)
    }

    /// Reading cannot be sliced by itself. If too much of it is left before the change, the
    /// simulation resumes where reading does.
    fn latest_affordable_start(&self, script: &Script, end: Moment, work: u64) -> Moment {
        let run = self.get();
        let common = run.records_in_common(script, end);
        let read = self.reading_within(common).map_or(0, |reading| reading.index.records());
        if (common - read) as u64 <= work / EVENT_WORK {
            return end;
        }
        // The reading may have ended within an instant.
        let unread = run.trace().get(EventId(read as u32));
        unread.map_or(end, |record| Moment::end_of(record.moment.time))
    }

    /// The run of a script, played and read up to where it parts from this one, or to `latest`.
    pub(crate) fn resumed(&self, script: Script, latest: Moment) -> Self {
        let common = self.get().records_in_common(&script, latest);
        let mut run = self.get().revised(script, latest);
        run.approach(latest.time, common.saturating_sub(run.trace().len()));
        // A step is named after what follows its command in the same instant.
        let last = run.trace().iter().next_back().map(|(_, record)| record.moment.time);
        run.extend_to(last.unwrap_or_default());

        let (mut index, mut health) = match self.reading_within(common) {
            Some(Reading { index, health }) => {
                (Rc::unwrap_or_clone(index), Rc::unwrap_or_clone(health))
            }
            None => (RunIndex::default(), Health::new(&run.script().setup)),
        };
        index.resume(&mut run, common);
        // A run that is only a step on the way to another one is never audited.
        let audited = self.health.borrow().audit().records();
        health.follow(run.trace(), common.min(audited));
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

    /// The latest reading that depends on no more than this many records.
    fn reading_within(&self, records: usize) -> Option<Reading> {
        let health = self.health.borrow();
        if self.index.records().max(health.audit().records()) <= records {
            return Some(Reading { index: self.index.clone(), health: Rc::new(health.clone()) });
        }
        self.readings.borrow().within(records).cloned()
    }
}
