//! The steps of `cargo xtask lint` and `cargo xtask test`, cheap ones first.
//!
//! A step is one line in a table and a function that returns a [`Report`]. Steps share Cargo's
//! target directory, and none builds what another has built in the same way.

use std::env;
use std::process::Command;

use crate::report::{self, Report};
use crate::shell::{capture, command, command_with, root};
use crate::test::{Effort, Step};
use crate::tools::{self, Tool};
use crate::{Outcome, browser, page, rustc_wrapper};

mod browsers;
mod changelog;
mod chromium;
mod dask;
mod features;
mod foreign;
mod guide;
mod javascript;
mod layers;

/// Static checks.
pub const LINT: &[Step] = &[
    Step { name: "format", needs: None, run: |_| cargo("fmt --all --check").into() },
    Step { name: "layers", needs: None, run: |_| layers::check().into() },
    Step { name: "features", needs: None, run: |_| features::check().into() },
    Step { name: "foreign", needs: None, run: |_| foreign::check().into() },
    Step { name: "changelog", needs: None, run: |_| changelog::check().into() },
    Step { name: "javascript", needs: None, run: |_| javascript::check().into() },
    Step { name: "styles", needs: None, run: |_| styles().into() },
    Step { name: "deny", needs: None, run: |_| deny().into() },
    Step { name: "notices", needs: None, run: |_| crate::licenses::check().into() },
    Step { name: "clippy", needs: None, run: |_| clippy().into() },
    Step { name: "docs", needs: None, run: |_| docs().into() },
    Step { name: "no-std", needs: None, run: |_| no_std().into() },
    Step { name: "outside", needs: None, run: |_| outside().into() },
];

/// Tests, and the builds that they need.
pub const TEST: &[Step] = &[
    Step { name: "tools", needs: None, run: |_| install().into() },
    Step { name: "native", needs: None, run: native },
    Step { name: "slow", needs: None, run: slow },
    Step { name: "markup", needs: None, run: markup },
    Step { name: "model", needs: None, run: model },
    Step { name: "guide", needs: None, run: guide::check },
    Step { name: "released", needs: None, run: |_| guide::released_programs() },
    Step { name: "dask", needs: None, run: |_| dask::check().into() },
    Step {
        name: "dist",
        needs: None,
        run: |_| page::build().and_then(|_| page::check_release()).into(),
    },
    Step { name: "dev", needs: None, run: |_| page::build_for_tests().into() },
    Step { name: "basics", needs: Some("dev"), run: |_| chromium::basics() },
    Step { name: "smoke", needs: Some("dev"), run: |_| chromium::smoke() },
    Step { name: "remaining", needs: Some("dist"), run: |_| chromium::remaining() },
    Step { name: "journeys", needs: Some("dist"), run: chromium::all },
    Step { name: "browsers", needs: Some("dist"), run: |_| report::tap(browsers::run()) },
];

/// The default test run. `--rest` runs the other steps, apart from those that repeat tests.
pub const DEFAULT: &[&str] = &["tools", "native", "dev", "basics"];

/// The steps that repeat tests of `basics` and `remaining` on the other build of the page.
pub const REPEATING: &[&str] = &["smoke", "journeys"];

/// Later steps ask again for what they need, so that each can also run alone.
fn install() -> Outcome {
    use Tool::{Browser, NodePackages, PageTarget, Trunk, WasmBindgen};
    // The browser comes first, because only the user may be able to provide it.
    tools::ensure(&[Browser, NodePackages])?;
    browser::check_launch()?;
    tools::ensure(&[PageTarget, WasmBindgen, Trunk])
}

fn cargo(args: &str) -> Outcome {
    quiet(command("cargo").args(args.split_whitespace()))
}

fn quiet(command: &mut Command) -> Outcome {
    capture(command)?.ok().map(drop)
}

fn styles() -> Outcome {
    tools::ensure(&[Tool::NodePackages])?;
    let sheets = "web/{example,styles}/*.css";
    quiet(command_with("stylelint", &[root().join("node_modules/.bin")]).arg(sheets))
}

fn deny() -> Outcome {
    tools::ensure(&[Tool::CargoDeny])?;
    cargo("deny --locked --log-level error check --hide-inclusion-graph licenses bans sources")
}

fn clippy() -> Outcome {
    quiet(with_clippy("check").arg("--all-targets"))
}

fn docs() -> Outcome {
    let mut doc = with_clippy("doc");
    quiet(doc.args(["--no-deps", "--document-private-items"]).env("RUSTDOCFLAGS", "-D warnings"))
}

/// Cargo as `cargo clippy` starts it, so that rustdoc reuses the crates that Clippy has checked.
/// The tests have compiled the macros and build scripts of this profile already.
fn with_clippy(subcommand: &str) -> Command {
    let mut cargo = command("cargo");
    cargo.args([subcommand, "--profile=suite", "--locked", "--workspace"]);
    cargo.arg("--features=dynamo-core/threads");
    cargo.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver").env("CLIPPY_ARGS", "-Dwarnings");
    cargo
}

/// This target has no standard library: the core does not compile if it uses that.
fn no_std() -> Outcome {
    tools::ensure(&[Tool::NoStdTarget])?;
    cargo("check --locked --target x86_64-unknown-none --package dynamo-core")
}

/// A program elsewhere uses the crates by path: it reads none of the settings in `.cargo`.
fn outside() -> Outcome {
    let package = root().join("tests").join("outside").join("Cargo.toml");
    let mut run = command("cargo");
    run.args(["run", "--locked", "--manifest-path"]).arg(package);
    run.env("CARGO_TARGET_DIR", root().join("target").join("outside"));
    run.env("CARGO_PROFILE_DEV_DEBUG", "false");
    quiet(run.current_dir(env::temp_dir()))
}

/// What plain `cargo test` runs, including the examples in the documentation.
fn native(effort: Effort) -> Report {
    report::libtest(capture(&mut native_tests(effort)))
}

/// The tests that are marked `#[ignore = "slow"]`.
fn slow(effort: Effort) -> Report {
    report::libtest(capture(native_tests(effort).args(["--tests", "--", "--ignored"])))
}

/// The tests that need Yew.
fn markup(effort: Effort) -> Report {
    let args = ["--package=dynamo-web", "--", "--include-ignored"];
    report::libtest(capture(native_tests(effort).args(args)))
}

/// Keeps the feature that the model checker turns on, so that it reuses the build of the engine.
fn native_tests(effort: Effort) -> Command {
    let mut test = cargo_test(effort);
    test.arg("--features=dynamo-core/threads");
    test
}

fn model(effort: Effort) -> Report {
    report::libtest(capture(cargo_test(effort).args(["--workspace", "--test=exploration"])))
}

fn cargo_test(effort: Effort) -> Command {
    let mut test = command("cargo");
    test.args(["test", "--locked", "--no-fail-fast"]).envs(effort.variables());
    rustc_wrapper::enable(test.arg("--profile=suite"));
    if effort == Effort::Full {
        // The exhaustive tests then try larger clusters.
        test.env("DYNAMO_FULL", "1");
    }
    test
}
