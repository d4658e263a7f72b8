//! Tests the Rust guide's git dependency, its redb example, and its programs as they were released.
//! The step `outside` runs its current program.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::quiet;
use crate::Outcome;
use crate::report::{self, Report};
use crate::shell::{Finished, capture, command, read, root, write};
use crate::test::Effort;

/// Reports the example's tests, or the first failure before them.
pub fn check(effort: Effort) -> Report {
    report::libtest(git_dependency(effort).and_then(|()| redb_example()))
}

/// Runs the frozen programs of `tests/released` against today's crates.
pub fn released_programs() -> Report {
    let package = root().join("tests/outside/released");
    report::libtest(capture(&mut cargo(&package, &["test", "--locked"])))
}

/// Shares the build of the crates with the step `outside`.
fn cargo(package: &Path, args: &[&str]) -> Command {
    let mut cargo = command("cargo");
    cargo.args(args).current_dir(package);
    cargo.env("CARGO_TARGET_DIR", root().join("target/outside"));
    cargo.env("CARGO_PROFILE_DEV_DEBUG", "false");
    cargo
}

fn redb_example() -> Outcome<Finished> {
    let example = root().join("examples/redb");
    quiet(&mut cargo(&example, &["fmt", "--check"]))?;
    // Clippy lints during this build, because `cargo clippy` would check every dependency again.
    let mut test = cargo(&example, &["test", "--locked"]);
    capture(test.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver").env("CLIPPY_ARGS", "-Dwarnings"))
}

/// Makes a package of the guide's first two code blocks, and fetches its dependencies through git.
fn git_dependency(effort: Effort) -> Outcome {
    let package = root().join("target/guide");
    let _ = fs::remove_dir_all(&package);
    let guide = read(&root().join("docs/rust.md"))?;
    let block = |language| {
        let found = guide.split("```").find_map(|block| block.strip_prefix(language));
        found.ok_or(format!("docs/rust.md has no {language} block."))
    };
    write(&package.join("src/main.rs"), block("rust")?)?;
    write(&package.join("Cargo.lock"), &read(&root().join("tests/outside/Cargo.lock"))?)?;

    let clone = package.join("dynamo.git");
    snapshot(&clone)?;
    let path = clone.to_string_lossy().replace('\\', "/");
    let dependencies = block("toml")?.replace("PATH/TO/CLONE", path.trim_start_matches('/'));
    let head = "[workspace]\n[package]\nname = \"guide\"\nedition = \"2024\"\n";
    write(&package.join("Cargo.toml"), &format!("{head}{dependencies}"))?;
    // Running it compiles the crates once more.
    quiet(&mut cargo(&package, &[if effort == Effort::Full { "run" } else { "tree" }]))
}

/// Commits the working tree's crates to a new repository. The fixed date gives equal contents the
/// same commit, so that Cargo reuses its checkout.
fn snapshot(repository: &Path) -> Outcome {
    for args in ["init", "add Cargo.toml README.md crates", "commit -nm Snapshot --no-gpg-sign"] {
        let mut git = command("git");
        git.env("GIT_DIR", repository).env("GIT_WORK_TREE", root()).env_remove("GIT_INDEX_FILE");
        git.envs(["GIT_AUTHOR_DATE", "GIT_COMMITTER_DATE"].map(|name| (name, "@0 +0000")));
        quiet(git.args(["-c", "user.name=xtask", "-c", "user.email="]).args(args.split(' ')))?;
    }
    Ok(())
}
