//! Browser tests in Chromium. `tests/browser/smoke.txt` splits them in two.

use std::collections::BTreeSet;
use std::{fs, thread};

use crate::report::{self, Report};
use crate::shell::{Finished, browser_tests, capture};
use crate::test::Effort;
use crate::tools::{self, Tool};
use crate::{Outcome, browser, page};

/// One test per user-facing feature, on the development build.
pub fn smoke() -> Report {
    report::tap(run("smoke", BTreeSet::from(["smoke.mjs".into()])))
}

/// The tests that [`smoke`] leaves out, on the release build.
pub fn remaining() -> Report {
    report::tap(files(Effort::Usual).and_then(|files| run("remaining", files)))
}

/// Every test, on the release build.
pub fn all(effort: Effort) -> Report {
    report::tap(files(effort).and_then(|files| run("all", files)))
}

fn files(effort: Effort) -> Outcome<BTreeSet<String>> {
    let entries = fs::read_dir(browser_tests()).map_err(|error| error.to_string())?;
    let names = entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned());
    let is_run = |name: &String| {
        name.ends_with(".test.mjs") || effort == Effort::Full && name.ends_with(".full.mjs")
    };
    Ok(names.filter(is_run).collect())
}

fn run(suite: &str, files: BTreeSet<String>) -> Outcome<Finished> {
    tools::ensure(&[Tool::NodePackages, Tool::Browser])?;
    let mut node = browser::node(&["--test", "--test-reporter=tap", "--test-timeout=900000"]);
    // The tests spend much of their time waiting for animations.
    let cores = thread::available_parallelism().map_or(1, usize::from);
    node.arg(format!("--test-concurrency={}", 2 * cores));
    if suite == "smoke" {
        node.env("PAGE", page::dev_folder());
    }
    capture(node.env("SUITE", suite).args(files))
}
