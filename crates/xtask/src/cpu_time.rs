//! The CPU time of the programs that a job runs, where Linux's `/proc` reports it.
//!
//! The kernel adds a process's time to the parent that waits for it. Browsers leave processes that
//! nobody waits for, so running processes are also sampled. Samples miss short processes instead,
//! and the larger of the two sums counts.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::process::{Child, ExitStatus};
use std::sync::Mutex;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
use std::{fs, io, process, thread};

/// Linux's `USER_HZ`.
const TICKS_PER_SECOND: f64 = 100.0;
const SAMPLE_INTERVAL: Duration = Duration::from_millis(500);

thread_local! {
    /// The time of this thread's programs. Jobs that run side by side have a thread each.
    static TICKS: Cell<u64> = const { Cell::new(0) };
}

/// Runs a job, and also returns the CPU seconds of the programs whose output it has captured.
pub fn measure<T>(job: impl FnOnce() -> T) -> (T, Option<f64>) {
    let before = TICKS.get();
    let result = job();
    let seconds = (TICKS.get() - before) as f64 / TICKS_PER_SECOND;
    (result, Stat::of(process::id()).map(|_| seconds))
}

/// Waits for a program once `read` has reached the end of its output, and records its time.
pub fn wait_after<T>(mut child: Child, read: impl FnOnce() -> T) -> io::Result<(ExitStatus, T)> {
    let (pid, mut samples) = (child.id(), BTreeMap::new());
    let output = thread::scope(|scope| {
        let (_reading, ended) = mpsc::channel::<()>();
        let samples = &mut samples;
        scope.spawn(move || {
            while ended.recv_timeout(SAMPLE_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                samples.extend(sample_tree(pid));
            }
        });
        read()
    });
    // All threads share the kernel's counter, so only one may wait at a time.
    static WAITING: Mutex<()> = Mutex::new(());
    let _alone = WAITING.lock();
    let waited = || Stat::of(process::id()).map_or(0, |stat| stat.children_ticks);
    let before = waited();
    let status = child.wait()?;
    TICKS.set(TICKS.get() + waited().saturating_sub(before).max(samples.values().sum()));
    Ok((status, output))
}

/// The ticks so far of a process and each of its descendants, by process ID.
fn sample_tree(root: u32) -> BTreeMap<u32, u64> {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    let pids = entries.filter_map(|entry| entry.file_name().to_str()?.parse().ok());
    let mut others: Vec<Stat> = pids.filter_map(Stat::of).collect();
    let (mut tree, mut pending) = (BTreeMap::new(), Vec::from_iter(Stat::of(root)));
    while let Some(stat) = pending.pop() {
        tree.insert(stat.pid, stat.own_ticks);
        pending.extend(others.extract_if(.., |other| other.parent == stat.pid));
    }
    tree
}

/// Some fields of `/proc/PID/stat`.
struct Stat {
    pid: u32,
    parent: u32,
    own_ticks: u64,
    /// The time of the children that it has waited for.
    children_ticks: u64,
}

impl Stat {
    fn of(pid: u32) -> Option<Stat> {
        let text = fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
        // The program's name comes before these fields, and may contain spaces.
        let mut fields = text.rsplit_once(") ")?.1.split(' ');
        let parent = fields.nth(1)?.parse().ok()?;
        let mut times = fields.skip(9).map_while(|field| field.parse::<u64>().ok());
        let mut user_and_system = || Some(times.next()? + times.next()?);
        Some(Stat {
            pid,
            parent,
            own_ticks: user_and_system()?,
            children_ticks: user_and_system()?,
        })
    }
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;
    use crate::shell::{capture, command};

    #[test]
    fn a_job_is_charged_only_for_the_programs_of_its_own_thread() {
        // The loop ends after five ticks of user time.
        let script = r#"until read s < /proc/$$/stat; set -- $s; [ "${14}" -ge 5 ]; do :; done"#;
        let work = move || measure(|| capture(command("sh").args(["-c", script])).unwrap());
        let ((_, busy), idle) = measure(|| thread::spawn(work).join().unwrap());
        assert!(busy >= Some(0.05), "{busy:?}");
        assert_eq!(idle, Some(0.0));
    }

    #[test]
    fn a_sample_has_descendants_and_no_ancestors() {
        let parent = std::os::unix::process::parent_id();
        assert!(sample_tree(parent).contains_key(&process::id()));
        assert!(!sample_tree(process::id()).contains_key(&parent));
    }
}
