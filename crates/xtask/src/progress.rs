//! Says what a long job is doing, in plain lines that suit a terminal and a log alike.

use std::cell::RefCell;
use std::mem;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

const INTERVAL: Duration = Duration::from_secs(15);

thread_local! {
    /// The job of this thread. Jobs that run side by side have a thread each.
    static CURRENT: RefCell<Option<Progress>> = const { RefCell::new(None) };
}

/// The state of a job, shared with the threads that read its output.
#[derive(Clone, Default)]
pub struct Progress(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    /// Cargo's latest status, while it builds.
    building: Option<String>,
    tests: u64,
    failed: u64,
    /// Failures not yet reported. Their details come only at the end of the job.
    unreported: Vec<String>,
}

/// Runs a job and prints its state at regular intervals. Within another job, it counts as a part
/// of that one.
pub fn watch<T>(name: &str, job: impl FnOnce() -> T) -> T {
    if CURRENT.with_borrow(Option::is_some) {
        return job();
    }
    watch_with(INTERVAL, |line| eprintln!("{name:<10} {line}"), job)
}

fn watch_with<T>(interval: Duration, print: impl Fn(String) + Send, job: impl FnOnce() -> T) -> T {
    let (progress, begin) = (Progress::default(), Instant::now());
    CURRENT.set(Some(progress.clone()));
    let result = thread::scope(|scope| {
        let (_running, ended) = mpsc::channel::<()>();
        scope.spawn(move || {
            while ended.recv_timeout(interval) == Err(RecvTimeoutError::Timeout) {
                progress.take_failures().into_iter().for_each(&print);
                print(format!("{} s: {}", begin.elapsed().as_secs(), progress.describe()));
            }
        });
        job()
    });
    CURRENT.set(None);
    result
}

impl Progress {
    /// The job of this thread, or else one that nobody watches.
    pub fn current() -> Self {
        CURRENT.with_borrow(Clone::clone).unwrap_or_default()
    }

    /// Reads a line of Cargo, libtest or TAP. Returns whether it says anything besides progress.
    pub fn read(&self, line: &str) -> bool {
        let Ok(mut state) = self.0.lock() else { return true };
        let text = line.trim_start_matches("\x1b[K").trim();
        if let Some((_, bar)) =
            text.strip_prefix("Building [").and_then(|rest| rest.split_once("] "))
        {
            state.building = bar.split_once(": ").map(|(count, crates)| {
                format!("compiling {crates} ({} units done)", count.replace('/', " of "))
            });
            return false;
        }
        let is_libtest = |result| text.starts_with("test ") && text.ends_with(result);
        let failed = is_libtest(" ... FAILED") || text.starts_with("not ok ");
        if failed || is_libtest(" ... ok") || text.starts_with("ok ") {
            state.tests += 1;
            state.failed += u64::from(failed);
            state.unreported.extend(failed.then(|| text.to_owned()));
        } else if text.starts_with("Finished ") {
            state.building = None;
        }
        !["Compiling ", "Checking ", "Downloading ", "Downloaded "]
            .iter()
            .any(|start| text.starts_with(start))
    }

    fn take_failures(&self) -> Vec<String> {
        self.0.lock().map(|mut it| mem::take(&mut it.unreported)).unwrap_or_default()
    }

    fn describe(&self) -> String {
        match self.0.lock().as_deref() {
            Ok(State { building: Some(status), .. }) => status.clone(),
            Ok(State { tests: 0, .. }) | Err(_) => "running".to_owned(),
            Ok(State { tests, failed, .. }) => format!("{tests} tests done, {failed} failed"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_state_follows_the_output_of_cargo_and_both_test_runners() {
        let progress = Progress::default();
        assert!(!progress.read("    Building [===>   ] 45/120: dynamo-sim, yew    \r"));
        assert_eq!(progress.describe(), "compiling dynamo-sim, yew (45 of 120 units done)");
        for line in ["  Finished `suite` profile", "test a ... ok", "test b ... FAILED"] {
            assert!(progress.read(line));
        }
        for line in ["test result: ok. 1 passed", "    ok 1 - put", "not ok 2 - get"] {
            assert!(progress.read(line));
        }
        assert_eq!(progress.describe(), "4 tests done, 2 failed");
    }

    #[test]
    fn a_silent_job_is_reported_again_and_again() {
        let (sender, lines) = mpsc::channel();
        let print = move |line| drop(sender.send(line));
        watch_with(Duration::from_millis(1), print, || {
            Progress::current().read("test a ... ok");
            let current = lines.iter().filter(|it| it.ends_with(" s: 1 tests done, 0 failed"));
            assert_eq!(current.take(2).count(), 2);
        });
    }

    #[test]
    fn a_failure_is_named_once_while_the_job_runs() {
        let (sender, lines) = mpsc::channel();
        let print = move |line| drop(sender.send(line));
        watch_with(Duration::from_millis(1), print, || {
            Progress::current().read("not ok 2 - get");
            let later = lines.iter().filter(|it| !it.ends_with("running")).take(4);
            assert_eq!(later.filter(|it| it == "not ok 2 - get").count(), 1);
        });
    }
}
