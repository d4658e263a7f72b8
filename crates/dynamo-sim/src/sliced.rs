//! Long work that can be done in slices, such as an export.
//!
//! Such work is an `async fn` that pauses often. It waits for nothing, so it needs no runtime: the
//! page steps a [`Task`] between inputs, and the CLI finishes the same function with [`at_once`].

use std::cell::Cell;
use std::future::poll_fn;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

/// How far a task is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Phase {
    /// What it does now, such as "Checking the run".
    pub name: &'static str,
    /// How much of the phase is done.
    pub percent: u64,
}

/// Lets work pause.
#[derive(Debug, Default)]
pub struct Slicer(Cell<Phase>);

impl Slicer {
    /// Ends a step, with `done` of the `total` parts of a phase. No `RefCell` that others use may be
    /// borrowed meanwhile.
    pub async fn pause(&self, name: &'static str, done: usize, total: usize) {
        let percent = 100 * done.min(total) as u64 / total.max(1) as u64;
        self.0.set(Phase { name, percent });
        let mut has_paused = false;
        poll_fn(|_| {
            if has_paused {
                return Poll::Ready(());
            }
            has_paused = true;
            Poll::Pending
        })
        .await;
    }
}

/// Work that advances only when it is stepped. Dropping it stops the work.
pub struct Task<'a, T> {
    slicer: Rc<Slicer>,
    work: Pin<Box<dyn Future<Output = T> + 'a>>,
}

impl<'a, T> Task<'a, T> {
    /// A task that has not begun.
    pub fn new(work: impl AsyncFnOnce(&Slicer) -> T + 'a) -> Self {
        let slicer = Rc::new(Slicer::default());
        let shared = slicer.clone();
        Task { slicer, work: Box::pin(async move { work(&shared).await }) }
    }

    /// Works up to the next pause. Once it has returned the result, it must not be called again.
    pub fn step(&mut self) -> Poll<T> {
        self.work.as_mut().poll(&mut Context::from_waker(Waker::noop()))
    }

    /// Does the rest of the work now.
    pub fn finish(mut self) -> T {
        loop {
            if let Poll::Ready(result) = self.step() {
                return result;
            }
        }
    }

    /// How far it was at its last pause.
    pub fn phase(&self) -> Phase {
        self.slicer.0.get()
    }
}

/// Does all of the work now.
pub fn at_once<T>(work: impl AsyncFnOnce(&Slicer) -> T) -> T {
    Task::new(work).finish()
}
