//! The result of a step, and how it is read from the output of Rust's and Node's test runners.

use crate::Outcome;
use crate::shell::Finished;

/// The result of a step.
#[derive(Default)]
pub struct Report {
    /// Tests that passed. A step without tests counts as one.
    pub passed: u64,
    /// Tests that failed. A build error or crashed runner counts as one.
    pub failed: u64,
    /// The tests that were skipped, with their reasons.
    pub skipped: Vec<String>,
    /// Printed if the step failed.
    pub output: String,
}

impl From<Outcome> for Report {
    fn from(outcome: Outcome) -> Self {
        match outcome {
            Ok(()) => Report { passed: 1, ..Report::default() },
            Err(output) => Report { failed: 1, output, ..Report::default() },
        }
    }
}

/// Adds up lines like `test result: ok. 3 passed; 0 failed; ...`.
pub fn libtest(finished: Outcome<Finished>) -> Report {
    read(finished, |report, line| {
        let Some(test) = line.strip_prefix("test ") else { return };
        if let Some((name, reason)) = test.split_once(" ... ignored") {
            // Slow tests have a step of their own.
            if reason != ", slow" {
                report.skipped.push(format!("{name}{reason}"));
            }
        } else if test.starts_with("result: ") {
            let count = |label| -> u64 {
                let mut fields = test.split(';').filter_map(|it| it.strip_suffix(label));
                fields.next().and_then(|it| it.rsplit(' ').next()?.parse().ok()).unwrap_or(0)
            };
            report.passed += count(" passed");
            report.failed += count(" failed");
        }
    })
}

/// Reads Node's TAP output. A cancelled test has failed.
pub fn tap(finished: Outcome<Finished>) -> Report {
    let report = read(finished, |report, line| {
        let count = |label| line.strip_prefix(label).and_then(|it: &str| it.parse::<u64>().ok());
        report.passed += count("# pass ").unwrap_or(0);
        report.failed += count("# fail ").or(count("# cancelled ")).unwrap_or(0);
        if line.contains(" # SKIP") || line.contains(" # TODO") {
            report.skipped.push(line.split_once(" - ").map_or(line, |(_, name)| name).to_owned());
        }
    });
    Report { output: without_passed_tests(&report.output), ..report }
}

/// Drops passed tests from TAP output and repeats the names of the failed ones at the end, which
/// is the part of a long log that gets read.
fn without_passed_tests(tap: &str) -> String {
    // The details of a test are indented further than its result.
    let mut passed_at = None;
    let kept = tap.lines().filter(|line| {
        let text = line.trim_start();
        let depth = line.len() - text.len();
        passed_at = passed_at.filter(|at| depth > *at).or(text.starts_with("ok ").then_some(depth));
        passed_at.is_none() && !text.starts_with("# Subtest: ")
    });
    let failed = tap.lines().filter(|line| line.trim_start().starts_with("not ok "));
    kept.chain(failed).map(|line| format!("{line}\n")).collect()
}

fn read(finished: Outcome<Finished>, read_line: fn(&mut Report, &str)) -> Report {
    let finished = match finished {
        Ok(finished) => finished,
        Err(message) => return Err(message).into(),
    };
    let mut report = Report { output: without_progress(&finished.all), ..Report::default() };
    finished.stdout.lines().for_each(|line| read_line(&mut report, line));
    if report.passed + report.failed == 0 {
        report.output += "\nNo test ran.";
    }
    // Neither runner counts a build error or a crash.
    if report.failed == 0 && (report.passed == 0 || !finished.success) {
        report.failed = 1;
    }
    report
}

/// Drops the progress lines, which would bury the failures.
fn without_progress(output: &str) -> String {
    let is_progress = |line: &&str| {
        let passed = line.starts_with("test ") && line.ends_with(" ... ok");
        passed || line.is_empty() || *line == "running 0 tests"
    };
    output.lines().filter(|line| !is_progress(line)).map(|line| format!("{line}\n")).collect()
}

#[cfg(test)]
mod tests {
    use super::{Finished, Outcome, libtest, tap};

    fn finished(success: bool, stdout: &str) -> Outcome<Finished> {
        Ok(Finished { success, stdout: stdout.into(), all: stdout.into() })
    }

    #[test]
    fn test_binaries_add_up_and_an_ignored_test_is_reported_as_skipped() {
        let output = "test slow ... ignored, needs Python\n\
                      test large ... ignored, slow\n\
                      test result: ok. 3 passed; 0 failed; 1 ignored; 0 measured\n\
                      test result: FAILED. 4 passed; 2 failed; 0 ignored; 0 measured\n";
        let report = libtest(finished(false, output));
        assert_eq!((report.passed, report.failed), (7, 2));
        assert_eq!(report.skipped, ["slow, needs Python"]);
    }

    #[test]
    fn a_skipped_browser_test_is_reported_and_a_cancelled_one_fails() {
        let output =
            "ok 1 - drag # SKIP no mouse\n# pass 2\n# fail 1\n# cancelled 1\n# skipped 1\n";
        let report = tap(finished(false, output));
        assert_eq!((report.passed, report.failed), (2, 2));
        assert_eq!(report.skipped, ["drag # SKIP no mouse"]);
    }

    #[test]
    fn only_failed_browser_tests_are_printed_and_their_names_come_last() {
        let output = "# Subtest: put\nnot ok 1 - put\n  error: timed out\n\
                      # Subtest: get\nok 2 - get\n  duration_ms: 3\n# pass 1\n# fail 1\n";
        assert_eq!(
            tap(finished(false, output)).output,
            "not ok 1 - put\n  error: timed out\n# pass 1\n# fail 1\nnot ok 1 - put\n"
        );
    }

    #[test]
    fn passed_tests_in_a_failed_suite_are_not_printed() {
        let output =
            "    ok 1 - get\n      duration_ms: 3\n    not ok 2 - put\n      error: late\n";
        assert_eq!(
            tap(finished(false, &format!("{output}# fail 1\n"))).output,
            "    not ok 2 - put\n      error: late\n# fail 1\n    not ok 2 - put\n"
        );
    }

    #[test]
    fn a_crash_or_a_run_without_tests_fails() {
        assert_eq!(tap(finished(false, "# pass 2\n")).failed, 1);
        assert_eq!(libtest(finished(true, "")).failed, 1);
    }
}
