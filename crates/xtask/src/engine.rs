//! Verbs that play runs. This program knows nothing of the engine: it starts `dynamo`
//! (`crates/dynamo-cli`), which people also install on its own, or a test that writes what it
//! expects.

use std::path::Path;

use crate::Outcome;
use crate::shell::{self, command};
use crate::tools::{self, Tool};

/// Where small runs go, and how far a sweep is.
const FOLDER: &str = "target/seeds";

/// Runs `dynamo` with these arguments; it says itself what is wrong.
fn dynamo(verb: &str, args: &[String], more: &[&str]) -> Outcome {
    let mut dynamo = command("cargo");
    // A file is named as seen from where the person is.
    dynamo.current_dir(".").args(["run", "--quiet", "--package", "dynamo-cli", "--", verb]);
    let status = dynamo.args(args).args(more).status();
    match status.map_err(|error| format!("Cannot start cargo: {error}."))?.success() {
        true => Ok(()),
        false => Err(String::new()),
    }
}

/// The verb `run`.
pub fn run(args: &[String]) -> Outcome {
    dynamo("run", args, &[])
}

/// The verb `check`.
pub fn check(args: &[String]) -> Outcome {
    dynamo("check", args, &[])
}

/// The verb `shrink`.
pub fn shrink(args: &[String]) -> Outcome {
    let file = args.first().map(Path::new).and_then(Path::file_stem).unwrap_or_default();
    let output = shell::root().join(FOLDER).join(format!("{}-small.txt", file.display()));
    dynamo("shrink", args, &["--output", &output.display().to_string()])
}

/// The verb `seeds`.
pub fn seeds(args: &[String]) -> Outcome {
    dynamo("sweep", args, &["--folder", &shell::root().join(FOLDER).display().to_string()])
}

/// Runs the tests of some files, which compare a committed file with what it would be now, or write
/// it.
fn golden(files: &[&str], writes: bool) -> Outcome {
    let mut test = command("cargo");
    test.args(["test", "--quiet", "--package", "dynamo-tests", "--test", "native", "--"]);
    test.args(files);
    if writes {
        test.env("UPDATE_EXPECT", "1");
    }
    shell::run(&mut test)
}

/// The verb `transcripts`.
pub fn transcripts(args: &[String]) -> Outcome {
    let writes = match args {
        [] => false,
        [flag] if flag == "--write" => true,
        _ => return Err("Usage: cargo xtask transcripts [--write]".into()),
    };
    golden(&["transcripts::", "replay::"], writes)
}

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
    if args.first().is_some_and(|it| it == "--sample") {
        return crate::mutants::sample(&args[1..]);
    }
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
