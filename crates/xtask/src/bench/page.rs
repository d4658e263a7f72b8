//! Builds the page and its baseline for `tests/browser/bench.mjs`, which compares them.

use std::path::{self, PathBuf};

use crate::baseline::{self, BASELINE};
use crate::shell::{self, root};
use crate::tools::{self, Tool};
use crate::{Outcome, browser, page};

/// The options of `cargo xtask bench page` and `bench lab`.
#[derive(Debug, Default)]
pub struct Options<'a> {
    pub baseline: Option<PathBuf>,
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

    /// `--rounds N` if it was given, and whether there are options for `bench page` only.
    pub fn rounds(&self) -> (Vec<&'a str>, bool) {
        let rounds = self.forwarded.chunks(2).filter(|option| option[0] == "--rounds");
        let rounds: Vec<_> = rounds.flatten().copied().collect();
        let has_others = rounds.len() < self.forwarded.len();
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
    let baseline = options.baseline.map_or_else(|| baseline::build_page(BASELINE), Ok)?;
    page::build()?;
    let mut node = browser::node(&["bench.mjs"]);
    shell::run(node.arg(baseline).arg(root().join("dist")).args(options.forwarded))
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
