//! Simulates a shared run further. Within an attempt, that can be interrupted (`preparation.rs`).

use std::cell::Cell;
use std::rc::Rc;

use dynamo_core::Duration;
use dynamo_sim::script::MAX_TIME;
use dynamo_sim::trace::EVENT_WORK;
use dynamo_sim::world::{MAX_RECORDS, MAX_WORK};
use dynamo_sim::{Moment, Run, Script, Time};

use super::SharedRun;
use crate::trace::index::RunIndex;
use crate::trace::preparation::{LongWork, STEP, do_work, result_of_work, spend};

/// How far ahead a run with live traffic is simulated. More at once would stall playback.
const LIVE_SLICE: Duration = Duration::seconds(1);
/// The work that an action waits for. The rest of a larger run loads while that is shown.
pub(crate) const WORK_BEFORE_SHOWING: u64 = 200_000 * EVENT_WORK;
/// The work that an action waits for where nothing can be shown meanwhile; see [`without_waiting`].
const HURRIED_WORK: u64 = 20_000 * EVENT_WORK;
/// After this much work at a stretch, the audit keeps up. It would be too long for the first render.
const MOST_UNAUDITED_WORK: u64 = 3 * STEP;

thread_local! {
    static IS_HURRIED: Cell<bool> = const { Cell::new(false) };
}

/// For a change that cannot be attempted twice, such as the start of the page. A run that it opens
/// is simulated only a little, and loads the rest, including the moment that it is opened at.
/// Lessons and examples, which need their whole run, are still simulated to the end.
pub fn without_waiting<T>(change: impl FnOnce() -> T) -> T {
    IS_HURRIED.set(true);
    let result = change();
    IS_HURRIED.set(false);
    result
}

impl SharedRun {
    /// Plays a script up to its horizon.
    pub fn play(script: Script) -> Self {
        SharedRun::begin(script, Time::ZERO, u64::MAX)
    }

    /// Plays a script up to its horizon, and on to a time if that is later. It stays partial if
    /// reaching the horizon takes more than this much work.
    pub(crate) fn begin(script: Script, time: Time, work: u64) -> Self {
        let own = script.clone();
        let begun = result_of_work(LongWork::Begin, script.clone(), async |_| {
            SharedRun::new(Run::begin(own))
        });
        SharedRun::reused_or_placeholder(begun, script).load_for_opening(time, work)
    }

    /// Resets the comments of a run that an earlier attempt may have changed. If the attempt has been
    /// interrupted, there is no run, and an unplayed one stands in for it.
    pub(super) fn reused_or_placeholder(prepared: Option<SharedRun>, script: Script) -> Self {
        match prepared {
            Some(run) => {
                run.annotate(&script);
                run
            }
            None => SharedRun::new(Run::begin(script)),
        }
    }

    /// Plays up to the horizon by about this much work at most, and from there on to a time.
    pub(super) fn load_for_opening(self, time: Time, work: u64) -> Self {
        let may_stay_partial = work <= WORK_BEFORE_SHOWING;
        if IS_HURRIED.get() && may_stay_partial {
            return SharedRun { goal: time, ..self }.load_on(HURRIED_WORK);
        }
        let run = self.load_on(work);
        if run.is_partial() { run } else { run.play_towards(time, u64::MAX) }
    }

    /// Plays on towards the end of loading, by about this much work at most.
    pub(crate) fn load_on(self, work: u64) -> Self {
        let end = self.end_of_loading();
        self.play_towards(end, work)
    }

    fn end_of_loading(&self) -> Time {
        self.horizon().max(self.goal)
    }

    /// Whether it has yet to be played up to its horizon, or to the goal of a hurried opening.
    pub(crate) fn is_partial(&self) -> bool {
        self.known_until() < self.end_of_loading().min(self.limit())
    }

    /// Whether a moment is in the part of a partial run that has yet to be simulated.
    pub(crate) fn is_unloaded(&self, moment: Moment) -> bool {
        self.is_partial() && moment.time > self.known_until()
    }

    /// How near it is to the end of loading or to a limit, whichever is nearer.
    pub fn percent(&self) -> u64 {
        let end = self.end_of_loading().as_micros().max(1);
        let time = 100 * self.known_until().as_micros() / end;
        let records = 100 * self.index().records() as u64 / u64::from(MAX_RECORDS);
        time.max(records).max(100 * self.get().work() / MAX_WORK)
    }

    /// Plays on until `time` is known, and some seconds further, so that the index is not copied at
    /// every frame. In longer runs that is more. It does nothing while the run is borrowed.
    pub fn known_to(self, time: Time) -> Self {
        let known = self.known_until();
        let Ok(mut run) = self.run.try_borrow_mut() else { return self.clone() };
        run.tidy();
        drop(run);
        if time <= known || self.index.full || known >= MAX_TIME {
            return self;
        }
        let slice = match self.index.loads.is_live(Moment::at(known)) {
            true => LIVE_SLICE,
            false => Duration::micros((known.as_micros() / 4).max(2_000_000)),
        };
        self.readings.borrow_mut().save_if_due(&self.index, &self.health.borrow());
        self.play_towards(time.min(MAX_TIME), u64::MAX)
            .play_towards((time + slice).min(MAX_TIME), WORK_BEFORE_SHOWING)
    }

    /// Plays on towards a time, by about this much work at most.
    pub(crate) fn play_towards(mut self, time: Time, budget: u64) -> Self {
        let work_limit = self.index.work.saturating_add(budget);
        // An index that no other handle has is extended in place.
        self.index = Rc::default();
        let run = self.clone();
        do_work(async move |slicer| {
            let (first, work_before) = run.position();
            while run.step_towards(time, work_limit) {
                let (reached, work_done) = run.position();
                if work_done > work_before + MOST_UNAUDITED_WORK {
                    run.catch_up_audit();
                }
                let millis = |until: Time| (until.since(first).as_micros() / 1_000) as usize;
                slicer.pause("Simulating the run", millis(reached), millis(time)).await;
            }
        });
        self.index = self.newest_index.borrow().clone();
        self
    }

    /// The time and the work of the newest index.
    fn position(&self) -> (Time, u64) {
        let index = self.newest_index.borrow();
        (index.known_until, index.work)
    }

    /// Plays and reads a little, and returns whether more is left.
    fn step_towards(&self, time: Time, work_limit: u64) -> bool {
        let is_left =
            |index: &RunIndex| index.known_until < time && !index.full && index.work < work_limit;
        let mut index = self.newest_index.borrow_mut();
        if is_left(&index) {
            let mut run = self.run.borrow_mut();
            let before = run.work();
            Rc::make_mut(&mut index).follow(&mut run, time, work_limit.min(before + STEP));
            spend(run.work() - before);
        }
        is_left(&index)
    }

    fn catch_up_audit(&self) {
        // A caller may be reading it.
        if let Ok(mut health) = self.health.try_borrow_mut() {
            let run = self.get();
            health.follow(run.trace(), run.trace().len());
        }
    }

    /// Under live traffic, simulates and audits what [`SharedRun::known_to`] will need next. Called
    /// at every frame, it spreads work that would otherwise stall one frame in each second.
    pub(crate) fn work_ahead(&self, time: Time) {
        if self.index.loads.is_live(Moment::at(time))
            && let Ok(mut run) = self.run.try_borrow_mut()
        {
            run.extend_to((time + LIVE_SLICE).min(MAX_TIME));
            drop(run);
            self.catch_up_audit();
        }
    }
}
