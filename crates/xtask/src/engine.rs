//! Subcommands that need the engine. This program does not link it, so each starts a test or a tool.

use crate::Outcome;
use crate::shell::{self, command};
use crate::tools::{self, Tool};

/// The verb `fuzz`.
pub fn fuzz(args: &[String]) -> Outcome {
    tools::ensure(&[Tool::CargoFuzz])?;
    if tools::locate("CXX", &["c++"]).is_none() {
        return Err(
            "libFuzzer needs a C++ compiler: install one, or set CXX to its path.".to_owned()
        );
    }
    let mut fuzz = command("cargo");
    fuzz.args(["run", "--quiet", "--package", "dynamo-tests", "--bin", "fuzz", "--"]);
    shell::run(fuzz.args(args))
}

/// The verb `mutants`: cargo-mutants with the settings in `.cargo/mutants.toml`.
pub fn mutants(args: &[String]) -> Outcome {
    tools::ensure(&[Tool::CargoMutants])?;
    let mut mutants = command("cargo");
    mutants.args(["mutants", "--package=dynamo-core"]);
    for arg in args {
        match arg.starts_with('-') {
            true => mutants.arg(arg),
            false => mutants.args([
                format!("--file=crates/dynamo-core/src/**/{arg}.rs"),
                format!("--file=crates/dynamo-core/src/**/{arg}/**"),
            ]),
        };
    }
    shell::run(&mut mutants)
}
