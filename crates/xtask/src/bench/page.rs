//! Builds the page and its baseline for `tests/browser/bench.mjs`, which compares them.

use std::fs;
use std::path::{self, Path, PathBuf};

use crate::shell::{self, capture, command, root};
use crate::tools::{self, Tool};
use crate::{Outcome, browser, page};

/// The commit that the budgets refer to: release 0.2.0.
pub(super) const BASELINE: &str = "44066c9";

/// The options of `cargo xtask bench page` and `bench lab`.
#[derive(Debug, Default)]
pub struct Options<'a> {
    baseline: Option<PathBuf>,
    /// Passed on to the script, which validates them.
    forwarded: Vec<&'a str>,
}

impl<'a> Options<'a> {
    /// Returns the options and the remaining arguments.
    pub fn parse(args: &'a [String]) -> Outcome<(Self, Vec<&'a str>)> {
        let (mut options, mut rest) = (Options::default(), Vec::new());
        let mut args = args.iter().map(String::as_str);
        while let Some(arg) = args.next() {
            let (flag, inline) = arg.split_once('=').map_or((arg, None), |(a, b)| (a, Some(b)));
            let mut value =
                || inline.or_else(|| args.next()).ok_or(format!("{flag} needs a value."));
            match flag {
                "--baseline" => options.baseline = Some(existing_build(value()?)?),
                "--rounds" | "--measure" => options.forwarded.extend([flag, value()?]),
                _ if flag.starts_with('-') => {
                    return Err(format!(
                        "Unknown option {flag}; use --baseline, --rounds or --measure."
                    ));
                }
                _ => rest.push(arg),
            }
        }
        Ok((options, rest))
    }

    /// `--rounds N` if it was given, and whether there are other options.
    pub fn rounds(&self) -> (Vec<&'a str>, bool) {
        let rounds = self.forwarded.chunks(2).filter(|option| option[0] == "--rounds");
        let rounds: Vec<_> = rounds.flatten().copied().collect();
        let has_others = self.baseline.is_some() || rounds.len() < self.forwarded.len();
        (rounds, has_others)
    }
}

fn existing_build(folder: &str) -> Outcome<PathBuf> {
    path::absolute(folder).ok().filter(|path| path.join("index.html").is_file()).ok_or_else(|| {
        format!(
            "--baseline: {folder} has no index.html. Name a folder built by `cargo xtask dist`."
        )
    })
}

/// Prints the comparison, and fails if the page is over budget.
pub fn run(options: Options) -> Outcome {
    tools::ensure(&[Tool::Browser])?;
    let baseline = options.baseline.map_or_else(build_baseline, Ok)?;
    page::build()?;
    let mut node = browser::node(&["bench.mjs"]);
    shell::run(node.arg(baseline).arg(root().join("dist")).args(options.forwarded))
}

/// Builds the baseline with its own `cargo xtask dist`, unless an earlier call has.
pub fn build_baseline() -> Outcome<PathBuf> {
    let folder = root().join("target").join(format!("baseline-{BASELINE}"));
    let (source, dist) = (folder.join("source"), folder.join("dist"));
    if dist.is_dir() {
        return Ok(dist);
    }
    export_baseline(&source)?;
    let failed = |error| format!("Cannot write to {}: {error}.", folder.display());
    let mut build = command("cargo");
    build.args(["run", "--quiet", "--package", "xtask", "--", "dist"]).current_dir(&source);
    shell::run(build.env("CARGO_TARGET_DIR", source.join("target")).env_remove("PAGE"))?;
    // Moved only now, so that an interrupted build is never reused.
    fs::rename(source.join("dist"), &dist).map_err(failed)?;
    fs::remove_dir_all(source).map_err(failed)?;
    Ok(dist)
}

/// Writes the baseline's source files into a folder.
pub(super) fn export_baseline(source: &Path) -> Outcome {
    eprintln!("Building the baseline {BASELINE} (several minutes, once)");
    fs::create_dir_all(source)
        .map_err(|error| format!("Cannot write to {}: {error}.", source.display()))?;
    let archive = source.join("source.tar");
    let exported = capture(command("git").args(["archive", BASELINE, "--output"]).arg(&archive));
    exported.and_then(shell::Finished::ok).map_err(|error| {
        format!(
            "Cannot export commit {BASELINE}: {}\nRun `git fetch --unshallow`. `bench page` also \
             accepts a build of it with --baseline DIST.",
            error.trim()
        )
    })?;
    shell::run(command("tar").arg("-xf").arg(archive).current_dir(source))
}

#[cfg(test)]
mod tests {
    use super::Options;

    #[test]
    fn options_are_separated_from_benchmark_names() {
        let args = ["--rounds", "7", "page", "--measure=seek"].map(String::from);
        let (options, names) = Options::parse(&args).unwrap();
        assert_eq!(options.forwarded, ["--rounds", "7", "--measure", "seek"]);
        assert_eq!(names, ["page"]);
    }

    #[test]
    fn errors_name_the_wrong_option() {
        let error = |arg: &str| Options::parse(&[arg.into()]).unwrap_err();
        assert_eq!(error("--rounds"), "--rounds needs a value.");
        assert!(error("--base").starts_with("Unknown option --base;"));
        assert!(error("--baseline=src").starts_with("--baseline: src has no index.html"));
    }
}
