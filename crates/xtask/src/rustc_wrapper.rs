//! Compiles the tests of an optimized crate without optimization, which a profile cannot express.
//!
//! Unit tests compile their crate a second time, and optimizing that copy takes longer than it saves:
//! four times as long for the core, and more than a tenth of a first `cargo xtask test` in all.

use std::env;
use std::path::Path;
use std::process::{Command, ExitCode};

/// Makes Cargo start this program in place of rustc, for the crates of the workspace.
pub fn enable(cargo: &mut Command) {
    // A compiler with another name would not be recognized below.
    if let (Ok(this), None) = (env::current_exe(), env::var_os("RUSTC")) {
        cargo.env("RUSTC_WORKSPACE_WRAPPER", this);
    }
}

/// Runs the compiler if the arguments are a call of it.
pub fn intercept(args: &[String]) -> Option<ExitCode> {
    let (rustc, args) = args.split_first()?;
    (Path::new(rustc).file_stem()? == "rustc").then(|| {
        match Command::new(rustc).args(args).args(overrides(args)).status() {
            Ok(status) if status.success() => ExitCode::SUCCESS,
            Ok(_) => ExitCode::FAILURE,
            Err(error) => {
                eprintln!("Cannot start {rustc}: {error}.");
                ExitCode::FAILURE
            }
        }
    })
}

fn overrides(args: &[String]) -> &'static [&'static str] {
    let has = |wanted| args.iter().any(|arg| arg == wanted);
    // Level 0 would turn debug assertions on. The model checker has level 2 and keeps it.
    match has("--test") && has("opt-level=1") {
        true => &["-Copt-level=0", "-Cdebug-assertions=off"],
        false => &[],
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn libraries_and_the_model_checker_stay_optimized() {
        let changes = |line: &str| {
            !super::overrides(&line.split(' ').map(String::from).collect::<Vec<_>>()).is_empty()
        };
        assert!(changes("-C opt-level=1 --test"));
        assert!(!changes("-C opt-level=1 --crate-type lib") && !changes("-C opt-level=2 --test"));
    }
}
