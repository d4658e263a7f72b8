//! Compares the public API of the library crates with the baseline commit.

use crate::Outcome;
use crate::baseline::BASELINE;
use crate::shell::{capture, command, root};
use crate::tools::{self, Tool};

const LIBRARIES: [&str; 7] = ["core", "words", "sim", "check", "scene", "lab", "lessons"];

/// Fails with the breaking changes.
pub fn check() -> Outcome {
    if !capture(command("git").args(["cat-file", "-e", BASELINE]))?.success {
        return Err(format!("This clone lacks commit {BASELINE}. Run `git fetch --unshallow`."));
    }
    tools::ensure(&[Tool::CargoSemverChecks])?;
    let mut cargo = command("cargo");
    cargo.args(["semver-checks", "--release-type=minor", "--baseline-rev", BASELINE]);
    cargo.args(LIBRARIES.map(|name| format!("--package=dynamo-{name}")));
    // Otherwise each version of each crate compiles its dependencies again.
    cargo.env("CARGO_BUILD_BUILD_DIR", root().join("target").join("semver-checks").join("build"));
    capture(&mut cargo)?.ok().map(drop)
}
