//! The scheduler of all long work. It steps each job in turn for a slice, and lets the browser
//! handle input in between.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::{Rc, Weak};

use gloo_events::EventListener;
use js_sys::Date;
use wasm_bindgen::UnwrapThrowExt;
use web_sys::{MessageChannel, MessagePort};
use yew::prelude::*;

/// The records that are simulated at a time.
const RECORDS: usize = 2_000;
/// How long the page works before it handles input again, in milliseconds.
const SLICE_MS: f64 = 25.0;

/// What follows a step of a job.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Then {
    /// Another step, if the slice has time left.
    Continue,
    /// Another step, which is long and so begins a slice.
    Yield,
    /// Nothing, because the job is done.
    Stop,
}

/// Work that the scheduler steps until it is done, or until this is dropped.
pub(crate) struct Job {
    _work: Rc<RefCell<Work>>,
}

struct Work {
    step: Box<dyn FnMut() -> Then>,
    after_slice: Box<dyn Fn()>,
}

impl Job {
    /// Schedules `step`. `after_slice` can show the progress.
    pub(crate) fn start(
        step: impl FnMut() -> Then + 'static,
        after_slice: impl Fn() + 'static,
    ) -> Job {
        let work = Work { step: Box::new(step), after_slice: Box::new(after_slice) };
        let work = Rc::new(RefCell::new(work));
        SCHEDULER.with(|scheduler| scheduler.add(Rc::downgrade(&work)));
        Job { _work: work }
    }
}

struct Scheduler {
    jobs: RefCell<VecDeque<Weak<RefCell<Work>>>>,
    /// A message to this port begins a slice. A timer would be throttled in a background tab.
    port: MessagePort,
    /// Whether a slice has been asked for, and has not ended. After a panic, it never does.
    is_running: Cell<bool>,
    _listener: EventListener,
}

thread_local! {
    static SCHEDULER: Scheduler = Scheduler::new();
}

impl Scheduler {
    fn new() -> Scheduler {
        let channel = MessageChannel::new().unwrap_throw();
        let receiver = channel.port1();
        let _listener = EventListener::new(&receiver, "message", |_| SCHEDULER.with(Self::slice));
        receiver.start();
        Scheduler {
            jobs: RefCell::default(),
            port: channel.port2(),
            is_running: Cell::new(false),
            _listener,
        }
    }

    fn add(&self, job: Weak<RefCell<Work>>) {
        self.jobs.borrow_mut().push_back(job);
        self.ask_for_slice();
    }

    fn ask_for_slice(&self) {
        self.jobs.borrow_mut().retain(|job| job.strong_count() > 0);
        if !self.jobs.borrow().is_empty() && !self.is_running.replace(true) {
            // The tests recognize a slice by this text.
            self.port.post_message(&"slice".into()).unwrap_throw();
        }
    }

    fn slice(&self) {
        let next = self.jobs.borrow_mut().pop_front();
        if let Some(job) = next.filter(|job| work_for_slice(job) != Then::Stop) {
            self.jobs.borrow_mut().push_back(job);
        }
        self.is_running.set(false);
        self.ask_for_slice();
    }
}

fn work_for_slice(job: &Weak<RefCell<Work>>) -> Then {
    let end = Date::now() + SLICE_MS;
    // A step may drop its own job.
    while let Some(work) = job.upgrade() {
        let mut work = work.borrow_mut();
        let then = (work.step)();
        if then != Then::Continue || Date::now() >= end {
            (work.after_slice)();
            return then;
        }
    }
    Then::Stop
}

/// After each render, calls `advance` with a number of records until it returns false, which says
/// that nothing was left to do. Each slice that has done something renders the component again.
#[hook]
pub(crate) fn use_slices(advance: Box<dyn Fn(usize) -> bool>) {
    let render = use_force_update();
    let latest = use_mut_ref(|| None);
    let job = use_mut_ref(|| None);
    let is_running = use_memo((), |()| Cell::new(false));
    use_effect(move || {
        latest.replace(Some(advance));
        // A running job keeps its turn, however often the component is rendered.
        if is_running.replace(true) {
            return;
        }
        let has_advanced = Rc::new(Cell::new(false));
        let step = {
            let has_advanced = has_advanced.clone();
            move || {
                is_running.set(latest.borrow().as_ref().is_some_and(|advance| advance(RECORDS)));
                has_advanced.update(|before| before || is_running.get());
                if is_running.get() { Then::Continue } else { Then::Stop }
            }
        };
        job.replace(Some(Job::start(step, move || {
            if has_advanced.take() {
                render.force_update();
            }
        })));
    });
}
