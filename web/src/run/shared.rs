//! A run that all components share, with its index.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use dynamo_check::audit::Audit;
use dynamo_core::Duration;
use dynamo_sim::{EventId, Moment, Run, Script, Time, script::MAX_TIME};

use crate::run::index::{LogRow, RunIndex};

/// A shared run. Playing on extends it in place. That is safe because the trace follows from the
/// script: an older handle sees more of the same run, never another one.
#[derive(Clone, Debug)]
pub struct SharedRun {
    run: Rc<RefCell<Run>>,
    index: Rc<RunIndex>,
    audit: Rc<RefCell<Audit>>,
}

impl PartialEq for SharedRun {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.index, &other.index)
    }
}

impl SharedRun {
    /// Shares a run.
    pub fn new(mut run: Run) -> Self {
        let index = RunIndex::of(&mut run);
        SharedRun::of(run, index)
    }

    fn of(run: Run, index: RunIndex) -> Self {
        let audit = Rc::new(RefCell::new(Audit::new(&run.script().setup)));
        SharedRun { run: Rc::new(RefCell::new(run)), index: Rc::new(index), audit }
    }

    /// Plays a script up to its horizon.
    pub fn play(script: Script) -> Self {
        SharedRun::play_beyond(script, Time::ZERO)
    }

    /// Plays a script up to its horizon, and on to this time if that is later.
    pub fn play_beyond(script: Script, time: Time) -> Self {
        let time = time.max(script.horizon());
        let (mut run, mut index) = (Run::begin(script), RunIndex::default());
        index.follow(&mut run, time);
        SharedRun::of(run, index)
    }

    /// The run itself. Drop the borrow soon: playing on needs the run alone.
    pub fn get(&self) -> Ref<'_, Run> {
        self.run.borrow()
    }

    /// The run index.
    pub fn index(&self) -> &Rc<RunIndex> {
        &self.index
    }

    /// The flags of all results so far. Each record is audited once, when it is first needed.
    pub fn audit(&self) -> Ref<'_, Audit> {
        let run = self.get();
        if self.audit.borrow().records() < run.trace().len() {
            self.audit.borrow_mut().follow(run.trace());
        }
        self.audit.borrow()
    }

    /// The log row of a record.
    pub fn row_of(&self, id: EventId) -> Option<LogRow> {
        self.index.row(self.get().trace(), id)
    }

    /// The last row of the log at or before a moment.
    pub fn row_at(&self, moment: Moment) -> Option<LogRow> {
        let run = self.get();
        let last = self.index.rows_until(run.trace(), moment).last()?;
        self.index.row(run.trace(), *last)
    }

    /// The time up to which the run has been played.
    pub fn known_until(&self) -> Time {
        self.index.known_until
    }

    /// The first moment that is shown. It comes after the events of the first instant, so the
    /// processes run and the faults that the script begins with are in effect.
    pub fn start(&self) -> Moment {
        let behind = Moment::at(Time::ZERO + Duration::micros(1));
        self.get().previous_moment(behind).unwrap_or_default()
    }

    /// The time at which the script pauses.
    pub fn horizon(&self) -> Time {
        self.get().script().horizon()
    }

    /// The latest time up to which the run can be played.
    pub fn limit(&self) -> Time {
        if self.index.full { self.known_until() } else { MAX_TIME }
    }

    /// Plays on until `time` is known, and some seconds further, so that the index is not copied at
    /// every frame. In longer runs that is more.
    pub fn known_to(self, time: Time) -> Self {
        let known = self.known_until();
        let Ok(mut run) = self.run.try_borrow_mut() else { return self };
        run.tidy();
        if time <= known || self.index.full || known >= MAX_TIME {
            drop(run);
            return self;
        }
        let slice = Duration::micros((known.as_micros() / 4).max(2_000_000));
        let target = (time + slice).min(MAX_TIME);
        let mut index = RunIndex::clone(&self.index);
        index.follow(&mut run, target);
        drop(run);
        SharedRun { index: Rc::new(index), ..self }
    }

    /// Whether both are handles of the same run.
    pub fn is_same_run(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.run, &other.run)
    }

    /// The number of records up to and including a moment.
    pub fn events_at(&self, moment: Moment) -> usize {
        self.get().trace().count_until(moment)
    }
}
