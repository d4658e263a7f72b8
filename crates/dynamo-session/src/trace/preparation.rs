//! Lets an action's long work go on in slices, although the reducer cannot pause.
//!
//! Work that grows with the run is an `async` closure that is passed to [`result_of_work`]. Usually it is
//! finished there. During an *attempt*, it is interrupted once the attempt has done its share of
//! work. The reducer then ends early and its result is dropped. The interrupted work is finished in
//! slices, and the next attempt at the same action finds its result, and all earlier ones.

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::task::Poll;

use dynamo_sim::Script;
use dynamo_sim::sliced::{Slicer, Task};
use dynamo_sim::trace::EVENT_WORK;

use super::refusal::Refusal;

/// The work of one attempt. It takes about twice as long as the response to a put.
const SHARE: u64 = 10_000 * EVENT_WORK;
/// The work between two pauses.
pub(crate) const STEP: u64 = 1_500 * EVENT_WORK;
/// The last attempt has no limit, so an action ends even if the earlier ones keep nothing.
const MOST_ATTEMPTS: u32 = 40;

type Value = Rc<dyn Any>;

/// The kinds of work whose result a later attempt looks up.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum LongWork {
    /// Starts the nodes of a new run.
    Begin,
    /// Copies a run up to where a changed script parts from it.
    Resume,
    /// Finds the steps that wait for the results before them.
    Boundaries,
    /// Finds how long each later step has to wait after an edit.
    Postpone,
    /// Pairs the commands of a run with those of its replay.
    Pair,
}

/// What a result is found by: the kind of work, and the script that it is about.
type Key = (LongWork, Script);

/// What the attempts at one action have done so far.
#[derive(Default)]
pub(crate) struct Preparation {
    attempts: u32,
    /// The work at which the running attempt ends; see [`spend`].
    limit: u64,
    /// The results that the running attempt has asked for.
    handed_out: Vec<(Key, Value)>,
    /// The other results of earlier attempts.
    available: Vec<(Key, Value)>,
    unfinished: Option<Unfinished>,
}

/// Work that has begun.
struct Unfinished {
    /// `None` if the work keeps its own result.
    key: Option<Key>,
    task: Task<'static, Value>,
}

// Any function of the reducer may simulate, so a parameter would have to pass through all of them.
thread_local! {
    static ATTEMPT: RefCell<Option<Preparation>> = const { RefCell::new(None) };
    static SPENT: Cell<u64> = const { Cell::new(0) };
}

/// Counts work that has been done, in the simulator's units.
pub(crate) fn spend(work: u64) {
    SPENT.set(SPENT.get() + work);
}

/// Whether the running attempt has been interrupted. Nothing that it finds afterwards may be kept.
pub(crate) fn is_interrupted() -> bool {
    ATTEMPT.with_borrow(|attempt| attempt.as_ref().is_some_and(Preparation::is_interrupted))
}

/// Ends a change early if the running attempt has been interrupted.
pub(crate) fn check_uninterrupted() -> Result<(), Refusal> {
    if is_interrupted() { Err(Refusal::Interrupted) } else { Ok(()) }
}

/// The result of work about a script, or `None` if the attempt has been interrupted.
pub(crate) fn result_of_work<T: Clone + 'static>(
    kind: LongWork,
    script: Script,
    work: impl AsyncFnOnce(&Slicer) -> T + 'static,
) -> Option<T> {
    let task = Task::new(async move |slicer| Rc::new(work(slicer).await) as Value);
    result_of(Some((kind, script)), task)?.downcast_ref().cloned()
}

/// Does work that keeps its own result, as a run does. If the attempt is interrupted, the work is
/// unfinished when this returns.
pub(crate) fn do_work(work: impl AsyncFnOnce(&Slicer) + 'static) {
    let task = Task::new(async move |slicer| {
        work(slicer).await;
        Rc::new(()) as Value
    });
    result_of(None, task);
}

fn result_of(key: Option<Key>, task: Task<'static, Value>) -> Option<Value> {
    // Outside an attempt, or nested in other work, it runs to its end.
    let Some(mut attempt) = ATTEMPT.take() else { return Some(task.finish()) };
    let value = attempt.result_of(key, task);
    ATTEMPT.set(Some(attempt));
    value
}

impl Preparation {
    /// Does a small part of the interrupted work, or else makes an attempt. Returns the result of
    /// the first attempt that is not interrupted.
    pub(crate) fn advance<T>(&mut self, reduce: impl FnOnce() -> T) -> Option<T> {
        if self.is_interrupted() {
            self.step();
            return None;
        }
        self.attempt(reduce)
    }

    fn attempt<T>(&mut self, reduce: impl FnOnce() -> T) -> Option<T> {
        self.attempts += 1;
        self.limit = if self.attempts < MOST_ATTEMPTS { SPENT.get() + SHARE } else { u64::MAX };
        // Every earlier result is available again, in its order.
        self.handed_out.append(&mut self.available);
        std::mem::swap(&mut self.handed_out, &mut self.available);

        ATTEMPT.set(Some(std::mem::take(self)));
        let result = reduce();
        *self = ATTEMPT.take().unwrap_or_default();
        (!self.is_interrupted()).then_some(result)
    }

    /// Whether there is work to finish before the next attempt.
    pub(crate) fn is_interrupted(&self) -> bool {
        self.unfinished.is_some()
    }

    /// How much of the unfinished work is done, in percent.
    pub(crate) fn percent(&self) -> u64 {
        self.unfinished.as_ref().map_or(100, |work| work.task.phase().percent)
    }

    /// Does a small part of the unfinished work, and returns its result after the last one.
    fn step(&mut self) -> Option<Value> {
        let Poll::Ready(value) = self.unfinished.as_mut()?.task.step() else { return None };
        if let Some(key) = self.unfinished.take()?.key {
            self.handed_out.push((key, value.clone()));
        }
        Some(value)
    }

    fn result_of(&mut self, key: Option<Key>, task: Task<'static, Value>) -> Option<Value> {
        if self.is_interrupted() {
            return None;
        }
        // Each result is given out once, so that two runs of one script stay two runs.
        if let Some(index) =
            self.available.iter().position(|(known, _)| Some(known) == key.as_ref())
        {
            let (key, value) = self.available.remove(index);
            self.handed_out.push((key, value.clone()));
            return Some(value);
        }
        self.unfinished = Some(Unfinished { key, task });
        loop {
            let value = self.step();
            if value.is_some() || SPENT.get() >= self.limit {
                return value;
            }
        }
    }
}
