//! Browser tests in Chromium. `tests/browser/suite.mjs` splits them into suites.

use std::fs;

use crate::report::{self, Report};
use crate::shell::{self, Finished, browser_tests, capture};
use crate::test::Effort;
use crate::tools::{self, Tool};
use crate::{Outcome, browser, page};

/// The main job, a lesson and an embed, on the development build.
pub fn basics() -> Report {
    report::tap(run("basics", Effort::Usual))
}

/// One test of each other user-facing feature, on the development build.
pub fn smoke() -> Report {
    report::tap(run("smoke", Effort::Usual))
}

/// The tests that [`basics`] leaves out, on the release build.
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
    for name in files_below(".")? {
        let is_test = name.ends_with(".test.mjs");
        if is_test && !shell::read(&browser_tests().join(&name))?.contains("\"node:test\"") {
            shared.push(name);
        } else if is_test || effort == Effort::Full && name.ends_with(".full.mjs") {
            separate.push(name);
        }
    }
    shared.sort();
    Ok((shared, separate))
}

/// The files in a folder and its subfolders. All paths are relative to `tests/browser`.
fn files_below(folder: &str) -> Outcome<Vec<String>> {
    let entries = fs::read_dir(browser_tests().join(folder)).map_err(|error| error.to_string())?;
    let mut files = Vec::new();
    for entry in entries.flatten() {
        let path = format!("{folder}/{}", entry.file_name().to_string_lossy());
        match entry.path().is_dir() {
            true => files.extend(files_below(&path)?),
            false => files.push(path),
        }
    }
    Ok(files)
}

fn run(suite: &str, effort: Effort) -> Outcome<Finished> {
    tools::ensure(&[Tool::NodePackages, Tool::Browser])?;
    // The few basic tests would not repay the installation.
    if suite != "basics" {
        browser::prefer_headless_shell();
    }
    let (shared, separate) = files(effort)?;
    let mut node = browser::node(&["--test", "--test-reporter=tap", "--test-concurrency=2"]);
    // This limit is for the tests that set none. Each journey has its own.
    if dynamo_seeds::sample().scale == 1 && effort == Effort::Usual {
        node.arg("--test-timeout=2400000");
    }
    node.arg("journeys.mjs").envs(effort.variables());
    match suite {
        "basics" | "smoke" => node.env("PAGE", page::dev_folder()),
        _ => node.args(separate),
    };
    capture(node.env("SUITE", suite).env("FILES", shared.join(" ")))
}
