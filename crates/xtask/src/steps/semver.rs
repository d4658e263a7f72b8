//! Compares the public API of the library crates with the baseline commit.

use crate::Outcome;
use crate::baseline::{self, BASELINE};
use crate::report::Report;
use crate::shell::{capture, command, root};
use crate::tools::{self, Tool};

const LIBRARIES: [&str; 7] = ["core", "words", "sim", "check", "scene", "lab", "lessons"];

/// Fails with the breaking changes.
pub fn check() -> Report {
    match baseline::has(BASELINE) {
        Ok(true) => compare().into(),
        Ok(false) => {
            let reason = format!("semver, because this copy lacks the baseline commit {BASELINE}");
            Report { skipped: vec![reason], ..Report::default() }
        }
        Err(error) => Err(error).into(),
    }
}

fn compare() -> Outcome {
    tools::ensure(&[Tool::CargoSemverChecks])?;
    let mut cargo = command("cargo");
    cargo.args(["semver-checks", "--release-type=minor", "--baseline-rev", BASELINE]);
    cargo.args(LIBRARIES.map(|name| format!("--package=dynamo-{name}")));
    // Otherwise each version of each crate compiles its dependencies again.
    cargo.env("CARGO_BUILD_BUILD_DIR", root().join("target").join("semver-checks").join("build"));
    capture(&mut cargo)?.ok().map(drop)
}
