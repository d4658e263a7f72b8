//! Executes the runs of a study: in one Web Worker per core where the browser allows workers, and
//! otherwise in time slices on the main thread. `web/assets/worker.js` is the other side.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use dynamo_core::wire;
use dynamo_lab::study::{Batch, Sweep};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_utils::{document, window};
use js_sys::{Array, Date, Uint8Array};
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, Worker};
use yew::prelude::*;

use crate::kit::slices::{Job, Then};

/// Events between two looks at the clock.
const SLICE_EVENTS: u32 = 4_000;
/// About how long a batch should take, in milliseconds.
const BATCH_MS: f64 = 40.0;
/// Drawing competes with the runs for the same cores.
const REDRAW_MS: f64 = 250.0;
/// With a second batch in its queue, a worker never waits for the main thread.
const BATCHES_PER_WORKER: usize = 2;

/// Called in a worker with an encoded batch; returns it with its results.
#[wasm_bindgen(js_name = runBatch)]
pub fn run_batch(batch: &[u8]) -> Option<Vec<u8>> {
    Some(wire::bytes(&wire::read::<Batch>(batch)?.run()?))
}

/// Runs a study up to a number of seeds while there is one, and renders the component as it goes.
#[hook]
pub(crate) fn use_runner(work: Option<(Rc<RefCell<Sweep>>, u64)>, on_finished: Callback<()>) {
    let redraw = use_force_update();
    use_effect_with(work.as_ref().map(|(study, seeds)| (Rc::as_ptr(study), *seeds)), move |_| {
        let on_progress = Callback::from(move |is_finished| match is_finished {
            true => on_finished.emit(()),
            false => redraw.force_update(),
        });
        let runner = work.map(|(study, seeds)| Runner::start(study, seeds, on_progress));
        move || drop(runner)
    });
}

/// Works until the study is finished or this is dropped.
struct Runner {
    study: Rc<RefCell<Sweep>>,
    seeds: u64,
    /// Told whether the study is finished, whenever it should be drawn.
    on_progress: Callback<bool>,
    drawn_at: f64,
    threads: Vec<Thread>,
    slices: Option<Job>,
    /// The first run that no worker has been given.
    next: u64,
    /// Batches that wait for an earlier one.
    finished: Vec<Batch>,
}

struct Thread {
    worker: Worker,
    /// Runs per batch.
    size: u64,
    heard_at: f64,
    _listeners: [EventListener; 2],
}

impl Drop for Thread {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

type Shared = Rc<RefCell<Runner>>;

impl Runner {
    /// Starts to run each cell up to this number of seeds.
    fn start(study: Rc<RefCell<Sweep>>, seeds: u64, on_progress: Callback<bool>) -> Shared {
        let next = study.borrow().runs();
        let (drawn_at, threads, slices, finished) = (0.0, Vec::new(), None, Vec::new());
        let runner =
            Runner { study, seeds, on_progress, drawn_at, threads, slices, next, finished };
        let runner = Rc::new(RefCell::new(runner));
        let weak = Rc::downgrade(&runner);
        if runner.borrow_mut().spawn(&weak).is_none() {
            runner.borrow_mut().fall_back(weak);
        }
        runner
    }

    /// Runs that no worker has been given.
    fn remaining(&self) -> u64 {
        (self.seeds * self.study.borrow().results().len() as u64).saturating_sub(self.next)
    }

    fn spawn(&mut self, this: &Weak<RefCell<Runner>>) -> Option<()> {
        // The single-file page has no files to start a worker from, and a page without an origin
        // (a sandboxed iframe, a file: URL) may not load them.
        let files = document().query_selector("meta[name=program]").ok()??;
        let glue = files.get_attribute("data-js").filter(|url| !url.is_empty())?;
        if window().origin() == "null" {
            return None;
        }
        let cores = window().navigator().hardware_concurrency() as u64;
        for index in 0..cores.min(self.remaining()).max(1) as usize {
            let worker = Worker::new("worker.js").ok()?;
            let _listeners = ["message", "error"].map(|kind| {
                let (this, options) =
                    (this.clone(), EventListenerOptions::enable_prevent_default());
                EventListener::new_with_options(&worker, kind, options, move |event| {
                    event.prevent_default();
                    update(&this, |runner| {
                        if runner.receive(index, event).is_none() {
                            runner.fall_back(this.clone());
                        }
                    });
                })
            });
            self.threads.push(Thread { worker, size: 1, heard_at: Date::now(), _listeners });
            let start = Array::of2(&glue.as_str().into(), &wasm_bindgen::module());
            self.threads[index].worker.post_message(&start).ok()?;
        }
        let count = self.threads.len();
        (0..BATCHES_PER_WORKER * count).try_for_each(|index| self.send(index % count))
    }

    fn send(&mut self, index: usize) -> Option<()> {
        // Batches shrink toward the end, so that all workers finish together.
        let share = self.remaining().div_ceil((BATCHES_PER_WORKER * self.threads.len()) as u64);
        let Thread { worker, size, .. } = &self.threads[index];
        let runs = self.next..self.next + share.min(*size);
        if runs.is_empty() {
            return Some(());
        }
        self.next = runs.end;
        let batch = wire::bytes(&self.study.borrow().batch(runs));
        worker.post_message(&Uint8Array::from(&batch[..])).ok()
    }

    /// None if the worker has failed.
    fn receive(&mut self, index: usize, event: &Event) -> Option<()> {
        let bytes: Uint8Array = event.dyn_ref::<MessageEvent>()?.data().dyn_into().ok()?;
        let (thread, now) = (&mut self.threads[index], Date::now());
        thread.size = match (now - thread.heard_at) / BATCH_MS {
            ..1.0 => thread.size.saturating_mul(2),
            4.0.. => thread.size.div_ceil(2),
            _ => thread.size,
        };
        thread.heard_at = now;
        self.finished.push(wire::read(&bytes.to_vec())?);
        self.study.borrow_mut().add(&mut self.finished);
        self.send(index)
    }

    /// Continues on the main thread after the last batch that was added. If a run has panicked in
    /// a worker, it panics here again, where the page can report it.
    fn fall_back(&mut self, this: Weak<RefCell<Runner>>) {
        self.threads.clear();
        let (study, seeds) = (self.study.clone(), self.seeds);
        let step = move || {
            let mut study = study.borrow_mut();
            if study.seeds() >= seeds {
                return Then::Stop;
            }
            study.step(SLICE_EVENTS, seeds);
            Then::Continue
        };
        self.slices = Some(Job::start(step, move || update(&this, |_| ())));
    }
}

/// Does some work, then reports progress if that is due.
fn update(runner: &Weak<RefCell<Runner>>, work: impl FnOnce(&mut Runner)) {
    let Some(runner) = runner.upgrade() else { return };
    let mut runner = runner.borrow_mut();
    work(&mut runner);
    let is_finished = runner.study.borrow().seeds() >= runner.seeds;
    if is_finished || Date::now() >= runner.drawn_at + REDRAW_MS {
        runner.drawn_at = Date::now();
        runner.on_progress.emit(is_finished);
    }
}
