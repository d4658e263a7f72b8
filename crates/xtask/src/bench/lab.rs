//! Builds the page, the CLI and their baselines for `tests/browser/bench/lab.mjs`, which compares
//! them.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};

use super::Options;
use crate::baseline::{self, BASELINE};
use crate::shell::{self, command, root};
use crate::tools::{self, Tool};
use crate::{Outcome, browser, page};

/// Prints the comparison.
pub fn run(options: &Options) -> Outcome {
    tools::ensure(&[Tool::Browser])?;
    let old_page = options.baseline.clone().map_or_else(|| baseline::build_page(BASELINE), Ok)?;
    let baseline = build_baseline(BASELINE)?;
    let cli = build_cli(root())?;
    page::build()?;
    let mut node = browser::node(&["bench/lab.mjs"]);
    shell::run(node.args([cli, baseline, old_page]).args(options.rounds_argument()))
}

pub fn build_cli(source: &Path) -> Outcome<PathBuf> {
    let mut build = command("cargo");
    build.args(["build", "--release", "--locked", "--quiet", "--package", "dynamo-cli"]);
    shell::run(build.current_dir(source).env("CARGO_TARGET_DIR", source.join("target")))?;
    Ok(source.join(format!("target/release/dynamo{EXE_SUFFIX}")))
}

/// Builds the CLI of a commit, unless an earlier call has.
pub fn build_baseline(commit: &str) -> Outcome<PathBuf> {
    let folder = baseline::folder(commit);
    let (source, cli) = (folder.join("cli-source"), folder.join(format!("dynamo{EXE_SUFFIX}")));
    if !cli.is_file() {
        baseline::export(commit, &source)?;
        let failed = |error| format!("Cannot write to {}: {error}.", folder.display());
        fs::rename(build_cli(&source)?, &cli).map_err(failed)?;
        fs::remove_dir_all(source).map_err(failed)?;
    }
    Ok(cli)
}
