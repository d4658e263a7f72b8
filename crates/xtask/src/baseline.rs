//! Earlier commits that the current one is compared with or published beside, and their builds.

use std::fs;
use std::path::{Path, PathBuf};

use crate::Outcome;
use crate::shell::{self, capture, command, root};

/// The commit that the Rust API and the page budgets refer to.
pub const BASELINE: &str = "2c5835c";
/// Release 0.2.0. It has no archive, so the site builds it from git.
pub const RELEASE_0_2_0: &str = "44066c9";

/// Where the builds of a commit are kept.
pub fn folder(commit: &str) -> PathBuf {
    root().join("target").join(format!("baseline-{commit}"))
}

/// Builds the page of a commit with its own `cargo xtask dist`, unless an earlier call has.
pub fn build_page(commit: &str) -> Outcome<PathBuf> {
    let folder = folder(commit);
    let (source, dist) = (folder.join("source"), folder.join("dist"));
    if dist.is_dir() {
        return Ok(dist);
    }
    export(commit, &source)?;
    let failed = |error| format!("Cannot write to {}: {error}.", folder.display());
    let mut build = command("cargo");
    build.args(["run", "--quiet", "--package", "xtask", "--", "dist"]).current_dir(&source);
    shell::run(build.env("CARGO_TARGET_DIR", source.join("target")).env_remove("PAGE"))?;
    // Moved only now, so that an interrupted build is never reused.
    fs::rename(source.join("dist"), &dist).map_err(failed)?;
    fs::remove_dir_all(source).map_err(failed)?;
    Ok(dist)
}

/// Writes the source files of a commit into a folder.
pub fn export(commit: &str, source: &Path) -> Outcome {
    eprintln!("Building commit {commit} (several minutes, once)");
    fs::create_dir_all(source)
        .map_err(|error| format!("Cannot write to {}: {error}.", source.display()))?;
    let archive = source.join("source.tar");
    let exported = capture(command("git").args(["archive", commit, "--output"]).arg(&archive));
    exported.and_then(shell::Finished::ok).map_err(|error| {
        format!(
            "Cannot export commit {commit}: {}\nRun `git fetch --unshallow`. `bench page` also \
             accepts a build of it with --baseline DIST.",
            error.trim()
        )
    })?;
    shell::run(command("tar").arg("-xf").arg(archive).current_dir(source))
}
