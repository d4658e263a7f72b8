//! Browser tests in Chromium. `tests/browser/smoke.txt` splits them in two.

use std::fs;

use crate::report::{self, Report};
use crate::shell::{self, Finished, browser_tests, capture};
use crate::test::Effort;
use crate::tools::{self, Tool};
use crate::{Outcome, browser, page};

/// One test per user-facing feature, on the development build.
pub fn smoke() -> Report {
    report::tap(run("smoke", Effort::Usual))
}

/// The tests that [`smoke`] leaves out, on the release build.
pub fn remaining() -> Report {
    report::tap(run("remaining", Effort::Usual))
}

/// Every test, on the release build.
pub fn all(effort: Effort) -> Report {
    report::tap(run("all", effort))
}

/// The test files that share the process of `journeys.mjs`, and those that get their own.
fn files(effort: Effort) -> Outcome<(Vec<String>, Vec<String>)> {
    let (mut shared, mut separate) = (Vec::new(), Vec::new());
    for entry in fs::read_dir(browser_tests()).map_err(|error| error.to_string())?.flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_test = name.ends_with(".test.mjs");
        if is_test && !shell::read(&entry.path())?.contains("\"node:test\"") {
            shared.push(name);
        } else if is_test || effort == Effort::Full && name.ends_with(".full.mjs") {
            separate.push(name);
        }
    }
    shared.sort();
    Ok((shared, separate))
}

fn run(suite: &str, effort: Effort) -> Outcome<Finished> {
    tools::ensure(&[Tool::NodePackages, Tool::Browser])?;
    let (shared, separate) = files(effort)?;
    let mut node = browser::node(&["--test", "--test-reporter=tap", "--test-concurrency=2"]);
    // The limit applies to a process, and so to all journeys together. Each also has its own.
    if dynamo_seeds::sample().scale == 1 && effort == Effort::Usual {
        node.arg("--test-timeout=2400000");
    }
    node.arg("journeys.mjs").envs(effort.variables());
    match suite {
        "smoke" => node.env("PAGE", page::dev_folder()),
        _ => node.args(separate),
    };
    capture(node.env("SUITE", suite).env("FILES", shared.join(" ")))
}
