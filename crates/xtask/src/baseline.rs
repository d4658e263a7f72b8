//! Earlier commits that the current one is compared with or published beside, and their builds.

use std::fs;
use std::path::{Path, PathBuf};

use crate::Outcome;
use crate::shell::{self, capture, command, root};
use crate::tools::{self, Tool};

/// The commit that the page budgets refer to.
pub const BASELINE: &str = "39655e11";
const RELEASE_0_2_0: &str = "44066c9";
/// The versions that were published without a tag, each with its last commit.
pub const UNTAGGED: [(&str, &str); 8] = [
    ("0.2.0", RELEASE_0_2_0),
    ("0.2.1", "55bf979"),
    ("0.2.2", "a14a735"),
    ("0.2.3", "73df82c"),
    ("0.2.4", "83d39627"),
    ("0.2.5", "62102dd7"),
    ("0.2.6", "b9b7628e"),
    ("0.3.0", "39655e11"),
];

/// False in an unpacked source archive, even inside another repository.
pub fn is_repository() -> bool {
    root().join(".git").exists()
}

/// Fails in an unpacked source archive.
pub fn require_repository() -> Outcome {
    let advice = "This needs a Git repository. Run `git init`, and commit all files.";
    if is_repository() { Ok(()) } else { Err(advice.into()) }
}

/// Whether a commit is here. It is not in a source archive, or a repository made from one.
/// A clone that should have it fails instead, so that nothing is skipped by accident.
pub fn has(commit: &str) -> Outcome<bool> {
    if !is_repository() {
        return Ok(false);
    }
    let git = |args: &[&str]| capture(command("git").args(args));
    let exists = |id| git(&["cat-file", "-e", &format!("{id}^{{commit}}")]).map(|it| it.success);
    if exists(commit)? {
        Ok(true)
    } else if git(&["rev-parse", "--is-shallow-repository"])?.ok()?.stdout.trim() == "true" {
        Err(format!("This shallow clone lacks commit {commit}. Run `git fetch --unshallow`."))
    } else if exists(BASELINE)? || exists(RELEASE_0_2_0)? {
        Err(format!("There is no commit {commit}. Correct it in crates/xtask/src/baseline.rs."))
    } else {
        Ok(false)
    }
}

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
    // The installer of 0.2.0 would compile Trunk, which takes minutes and fails with GCC 16.
    tools::ensure(&[Tool::Trunk])?;
    let failed = |error| format!("Cannot write to {}: {error}.", folder.display());
    let mut build = command("cargo");
    build.args(["run", "--quiet", "--package", "xtask", "--", "dist"]).current_dir(&source);
    // Otherwise rustup would choose today's compiler, and not the one that the commit has pinned.
    build.env_remove("RUSTUP_TOOLCHAIN");
    shell::run(build.env("CARGO_TARGET_DIR", source.join("target")).env_remove("PAGE"))?;
    // Moved only now, so that an interrupted build is never reused.
    fs::rename(source.join("dist"), &dist).map_err(failed)?;
    fs::remove_dir_all(source).map_err(failed)?;
    Ok(dist)
}

/// Writes the source files of a commit into a folder.
pub fn export(commit: &str, source: &Path) -> Outcome {
    if !has(commit)? {
        return Err(format!(
            "This copy of the project lacks commit {commit}. Use a clone with its history. \
             `bench page` also accepts a build with --baseline DIST."
        ));
    }
    eprintln!("Building commit {commit} (several minutes, once)");
    fs::create_dir_all(source)
        .map_err(|error| format!("Cannot write to {}: {error}.", source.display()))?;
    let archive = "source.tar";
    shell::run(command("git").args(["archive", commit, "--output"]).arg(source.join(archive)))?;
    // tar gets no path, because that of Git for Windows takes `C:` for a host.
    shell::run(command("tar").args(["-xf", archive]).current_dir(source))
}
