//! Build, test and release automation: the subcommands of `cargo xtask`.
//!
//! Those that need the engine start a separate program (`engine.rs`), so that this one compiles in
//! seconds.
#![forbid(unsafe_code)]
#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "these rules keep runs reproducible; this program runs tools and measures time"
)]

use std::process::ExitCode;

use clap::Parser;

mod baseline;
mod bench;
mod browser;
mod bugs;
mod engine;
mod licenses;
mod mutants;
mod page;
mod progress;
mod report;
mod rustc_wrapper;
mod shell;
mod site;
mod steps;
mod test;
mod tools;

/// What a verb answers; the error is a sentence for the person at the terminal.
pub type Outcome<T = ()> = Result<T, String>;

/// Build, test and release automation.
#[derive(Parser)]
#[command(bin_name = "cargo xtask")]
enum Subcommand {
    /// Serve the page and reload it on every change. Installs missing tools.
    #[command(disable_help_flag = true)]
    Serve {
        /// Arguments of `trunk serve`, such as --port N or --open.
        #[arg(allow_hyphen_values = true)]
        args: Vec<String>,
    },
    /// Run the native tests and a few browser tests, or only the named steps.
    ///
    /// DYNAMO_SEED sets the first seed of the random tests, and DYNAMO_SCALE multiplies their number.
    Test(test::Options),
    /// Check formatting, Clippy warnings, rustdoc, crate layers, licences, the changelog, JavaScript
    /// and CSS.
    Lint(test::Options),
    /// Build the page and the manual into dist/.
    Dist,
    /// Build the release page and every earlier release into target/site/. Needs `gh`.
    Site(site::Options),
    /// Benchmark the engine, a long run, the page and the laboratory. Fails if the page is over budget.
    Bench(bench::Options),
    /// Take screenshots of the release page into tests/shots/: wide and phone, light and dark.
    Shots {
        /// Only these scenes.
        scenes: Vec<String>,
    },
    /// Plant the bugs of tests/planted-bugs.txt in a copy of the core, and report which ones random
    /// runs find in each of three seed ranges.
    Bugs(bugs::Options),
    /// Regenerate the images in the README and the manual.
    Picture,
    /// Regenerate the licence notices of the page after a change of its dependencies.
    Licenses,
    /// Fuzz the parsers and decoders.
    Fuzz {
        /// The fuzzer's arguments: names of decoders, --seconds N, and --keep, which adds new inputs
        /// to tests/corpora.
        #[arg(allow_hyphen_values = true)]
        args: Vec<String>,
    },
    /// Run mutation tests on the core.
    Mutants {
        /// Test a random sample of the mutants.
        #[arg(long, num_args = 2, value_names = ["COUNT", "SEED"], conflicts_with = "args")]
        sample: Vec<u64>,
        /// Only these files or directories of the core, and options of cargo-mutants.
        #[arg(allow_hyphen_values = true)]
        args: Vec<String>,
    },
}

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    if let Some(code) = rustc_wrapper::intercept(&args) {
        return code;
    }
    let outcome = match Subcommand::parse() {
        Subcommand::Serve { args } => page::serve(&args),
        Subcommand::Test(options) => test::test(&options),
        Subcommand::Lint(options) => test::lint(&options),
        Subcommand::Dist => page::dist(),
        Subcommand::Site(options) => site::run(&options),
        Subcommand::Bench(options) => bench::run(&options),
        Subcommand::Shots { scenes } => browser::shots(&scenes),
        Subcommand::Bugs(options) => bugs::run(&options),
        Subcommand::Picture => browser::picture(),
        Subcommand::Licenses => licenses::write(),
        Subcommand::Fuzz { args } => engine::fuzz(&args),
        Subcommand::Mutants { sample, args } => match sample[..] {
            [count, seed] => mutants::sample(count, seed),
            _ => engine::mutants(&args),
        },
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(sentence) => {
            if !sentence.is_empty() {
                eprintln!("{sentence}");
            }
            ExitCode::FAILURE
        }
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn the_commands_in_the_manual_are_accepted() {
        let root = shell::root();
        let pages = fs::read_dir(root.join("docs")).unwrap().map(|entry| entry.unwrap().path());
        let pages = pages.filter(|path| path.extension().is_some_and(|ending| ending == "md"));
        let mut checked = 0;
        for page in pages.chain([root.join("README.md")]) {
            for rest in shell::read(&page).unwrap().split("cargo xtask ").skip(1) {
                // A command ends with its code span, at a comment or with its line.
                let command = rest.split(['`', '#', '\n']).next().unwrap();
                let words = ["xtask"].into_iter().chain(command.split_whitespace());
                if let Err(error) = Subcommand::try_parse_from(words) {
                    panic!("{}: {error}", page.display());
                }
                checked += 1;
            }
        }
        assert!(checked > 0);
    }
}
