//! The steps of `cargo xtask lint` and `cargo xtask test`, cheap ones first.
//!
//! A step is one line in a table and a function that returns a [`Report`]. Steps share Cargo's
//! target directory, and none builds what another has built in the same way.

use std::env;
use std::fs;
use std::process::Command;
use std::thread;

use crate::shell::{Finished, browser_tests, capture, command, root};
use crate::test::{Effort, Report, Step};
use crate::tools::{self, Tool};
use crate::{Outcome, browser, page};

mod browsers;
mod foreign;
mod javascript;
mod layers;

/// What checks only style.
pub const LINT: &[Step] = &[
    Step { name: "format", needs: None, run: |_| cargo("fmt --all --check").into() },
    Step { name: "layers", needs: None, run: |_| layers::check().into() },
    Step { name: "foreign", needs: None, run: |_| foreign::check().into() },
    Step { name: "javascript", needs: None, run: |_| javascript::check().into() },
    Step { name: "deny", needs: None, run: |_| deny().into() },
    Step { name: "clippy", needs: None, run: |_| clippy().into() },
    Step { name: "docs", needs: None, run: |_| docs().into() },
    Step { name: "no-std", needs: None, run: |_| no_std().into() },
    Step { name: "outside", needs: None, run: |_| outside().into() },
];

/// Every test.
pub const TEST: &[Step] = &[
    Step { name: "tools", needs: None, run: |_| install().into() },
    Step { name: "native", needs: None, run: native },
    Step {
        name: "dist",
        needs: None,
        run: |_| page::build().and_then(|()| page::check_size()).into(),
    },
    Step { name: "journeys", needs: Some("dist"), run: journeys },
    Step { name: "browsers", needs: Some("dist"), run: |_| report(browsers::run(), tap) },
];

/// Steps of old, and what does their work now.
pub const GONE: &[(&str, &str)] = &[
    ("clippy-wasm", "`clippy` reads the same code"),
    ("wasm", "`journeys` try the page and the engine in a browser"),
    ("sizes", "`dist` weighs the page"),
    ("words", "nothing looks for texts outside the table of words"),
    ("language", "nothing looks for texts outside the table of words"),
];

/// Later steps ask again for what they need, so that each can also run alone.
fn install() -> Outcome {
    use Tool::{Browser, NodePackages, Targets, Trunk, WasmBindgen};
    tools::ensure(&[Targets, WasmBindgen, Trunk, NodePackages, Browser])
}

fn cargo(args: &str) -> Outcome {
    quiet(command("cargo").args(args.split_whitespace()))
}

fn quiet(command: &mut Command) -> Outcome {
    capture(command.env("CARGO_TERM_QUIET", "true"))?.ok().map(drop)
}

fn deny() -> Outcome {
    tools::ensure(&[Tool::CargoDeny])?;
    cargo("deny --locked --log-level error check --hide-inclusion-graph licenses bans sources")
}

fn clippy() -> Outcome {
    cargo("clippy --locked --workspace --all-targets -- -D warnings")
}

fn docs() -> Outcome {
    let mut doc = command("cargo");
    doc.args(["doc", "--locked", "--workspace", "--no-deps", "--document-private-items"]);
    quiet(doc.env("RUSTDOCFLAGS", "-D warnings"))
}

/// This target has no standard library: a crate that reaches for it does not compile.
fn no_std() -> Outcome {
    tools::ensure(&[Tool::Targets])?;
    let packages = layers::no_std_packages()?.join(" --package ");
    cargo(&format!("check --locked --target wasm32v1-none --package {packages}"))
}

/// A program elsewhere uses the crates by path: it reads none of the settings in `.cargo`.
fn outside() -> Outcome {
    let package = root().join("tests").join("outside").join("Cargo.toml");
    let mut run = command("cargo");
    run.args(["run", "--locked", "--manifest-path"]).arg(package);
    run.env("CARGO_TARGET_DIR", root().join("target").join("outside"));
    quiet(run.current_dir(env::temp_dir()))
}

/// Everything under `cargo test`, examples in the documentation included.
fn native(effort: Effort) -> Report {
    let mut test = command("cargo");
    test.args(["test", "--locked", "--workspace", "--no-fail-fast"]);
    if effort == Effort::Full {
        test.env("DYNAMO_FULL", "1");
    }
    report(capture(&mut test), libtest)
}

/// Journeys through the release page in a real Chromium; in full also random ones.
fn journeys(effort: Effort) -> Report {
    report(run_journeys(effort), tap)
}

fn run_journeys(effort: Effort) -> Outcome<Finished> {
    tools::ensure(&[Tool::NodePackages, Tool::Browser])?;
    let entries = fs::read_dir(browser_tests()).map_err(|error| error.to_string())?;
    let names = entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned());
    let is_run = |name: &String| {
        name.ends_with(".test.mjs") || effort == Effort::Full && name.ends_with(".full.mjs")
    };
    let mut files: Vec<_> = names.filter(is_run).collect();
    files.sort();
    let mut node = browser::node(&["--test", "--test-reporter=tap", "--test-timeout=900000"]);
    // A page waits for its reader much of the time.
    let cores = thread::available_parallelism().map_or(1, usize::from);
    node.arg(format!("--test-concurrency={}", 2 * cores));
    capture(node.args(files))
}

/// How many tests passed, and how many did not.
type Counts = (u64, u64);

/// What a finished program says of its tests.
fn report(finished: Outcome<Finished>, count: fn(&str) -> Counts) -> Report {
    let finished = match finished {
        Ok(finished) => finished,
        Err(sentence) => return Err(sentence).into(),
    };
    let (passed, mut failed) = count(&finished.stdout);
    let mut output = without_progress(&finished.all);
    if passed + failed == 0 {
        output += "\nNo test ran.";
    }
    // A test that did not compile or a crashed runner is in no count.
    if failed == 0 && (passed == 0 || !finished.success) {
        failed = 1;
    }
    Report { passed, failed, output }
}

/// What passed and what was compiled would bury what failed.
fn without_progress(output: &str) -> String {
    let is_dull = |line: &&str| {
        let progress = ["   Compiling ", " Downloading ", "  Downloaded ", "running 0 tests"];
        let passed = line.starts_with("test ") && line.ends_with(" ... ok");
        passed || line.is_empty() || progress.iter().any(|start| line.starts_with(start))
    };
    output.lines().filter(|line| !is_dull(line)).map(|line| format!("{line}\n")).collect()
}

/// Adds up lines like `test result: ok. 3 passed; 0 failed; 0 ignored; ...`; an ignored test is
/// one that nobody runs, so it counts as failed.
fn libtest(output: &str) -> Counts {
    let lines = output.lines().filter(|line| line.starts_with("test result: "));
    lines.fold((0, 0), |(passed, failed), line| {
        let number = |what| before(line, what);
        (passed + number("passed"), failed + number("failed") + number("ignored"))
    })
}

fn before(line: &str, what: &str) -> u64 {
    let words: Vec<_> = line.split_whitespace().collect();
    let at = words.iter().position(|word| word.trim_end_matches(';') == what);
    at.and_then(|at| words.get(at.checked_sub(1)?)?.parse().ok()).unwrap_or(0)
}

/// Reads Node's closing lines: `# pass 3`, `# fail 0`, and the ways of not running a test.
fn tap(output: &str) -> Counts {
    let number = |what: &str| -> u64 {
        let mut lines =
            output.lines().filter_map(|line| line.strip_prefix("# ")?.strip_prefix(what));
        lines.next_back().and_then(|rest| rest.trim().parse().ok()).unwrap_or(0)
    };
    let not_run = number("cancelled ") + number("skipped ") + number("todo ");
    (number("pass "), number("fail ") + not_run)
}

#[cfg(test)]
mod tests {
    use super::{libtest, tap};

    #[test]
    fn results_of_several_test_programs_add_up_and_an_ignored_test_is_a_failure() {
        let output = "test result: ok. 3 passed; 0 failed; 0 ignored; 0 measured\n\
                      test result: FAILED. 4 passed; 1 failed; 2 ignored; 0 measured\n";
        assert_eq!(libtest(output), (7, 3));
    }

    #[test]
    fn a_journey_that_was_skipped_is_a_failure() {
        let output = "# tests 4\n# pass 2\n# fail 1\n# cancelled 0\n# skipped 1\n# todo 0\n";
        assert_eq!(tap(output), (2, 2));
    }
}
