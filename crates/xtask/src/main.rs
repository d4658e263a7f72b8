//! Build, test and release automation: the subcommands of `cargo xtask`.
//!
//! A subcommand is an entry in [`VERBS`] and a function of the remaining arguments. Those that need
//! the engine start a separate program (`engine.rs`), so that this one compiles in seconds.
#![forbid(unsafe_code)]
#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "these rules keep runs reproducible; this program runs tools and measures time"
)]

use std::env;
use std::process::ExitCode;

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
mod shell;
mod site;
mod steps;
mod test;
mod tools;

/// What a verb answers; the error is a sentence for the person at the terminal.
pub type Outcome<T = ()> = Result<T, String>;

/// Something this program can be asked to do.
struct Verb {
    name: &'static str,
    args: &'static str,
    help: &'static str,
    run: fn(&[String]) -> Outcome,
}

const VERBS: &[Verb] = &[
    Verb {
        name: "serve",
        args: "[--port N] [--open] [...]",
        help: "Serve the page and reload it on every change. Installs missing tools; arguments \
               go to `trunk serve`.",
        run: page::serve,
    },
    Verb {
        name: "test",
        args: "[--rest] [--full] [--lint] [--browsers] [--from STEP] [STEP ...]",
        help: "Run the native tests and a few browser tests, or only the named steps.\n      \
               --rest: everything else that CI runs, with the release page. --full: ten times the random \
               runs and all browser tests.\n      \
               --lint: also lint. --browsers: also Firefox and WebKit. --from: resume at a step.\n      \
               DYNAMO_SEED sets the first seed of the random tests, and DYNAMO_SCALE multiplies their number.",
        run: test::test,
    },
    Verb {
        name: "lint",
        args: "[--from STEP] [STEP ...]",
        help: "Check formatting, Clippy warnings, rustdoc, crate layers, licences, the changelog, JavaScript and CSS.",
        run: test::lint,
    },
    Verb {
        name: "dist",
        args: "",
        help: "Build the page and the manual into dist/.",
        run: page::dist,
    },
    Verb {
        name: "site",
        args: "[--list | --build VERSION | --assemble]",
        help: "Build the release page and every earlier release into target/site/. Needs `gh`.\n      \
               --list: print the versions that are built from commits. --build: build one into \
               target/versions/.\n      \
               --assemble: use those and dist/ as they are.",
        run: site::run,
    },
    Verb {
        name: "bench",
        args: "[engines] [scale] [native] [host] [check] [large] [limits] [page] [lab] [--baseline DIST] [--rounds N] [--measure NAME]",
        help: "Benchmark the engine, a long run, the page and the laboratory; fails if the page is over \
               budget.\n      The page is compared with commit b9b7628e, built from git unless --baseline \
               names a build.",
        run: bench::run,
    },
    Verb {
        name: "shots",
        args: "[SCENE ...]",
        help: "Take screenshots of the release page into tests/shots/: wide and phone, light and dark.",
        run: browser::shots,
    },
    Verb {
        name: "bugs",
        args: "[--count N] [--from SEED] [BUG ...]",
        help: "Plant the bugs of tests/planted-bugs.txt in a copy of the core, and report which ones \
               random runs find in each of three seed ranges.",
        run: bugs::run,
    },
    Verb {
        name: "transcripts",
        args: "[--write]",
        help: "Compare the committed transcripts with the current engine; --write updates them.",
        run: engine::transcripts,
    },
    Verb {
        name: "picture",
        args: "",
        help: "Regenerate the images in the README and the manual.",
        run: browser::picture,
    },
    Verb {
        name: "licenses",
        args: "",
        help: "Regenerate the licence notices of the page after a change of its dependencies.",
        run: licenses::write,
    },
    Verb {
        name: "fuzz",
        args: "[DECODER ...] [--seconds N] [--keep]",
        help: "Fuzz the parsers and decoders; --keep adds new inputs to tests/corpora.",
        run: engine::fuzz,
    },
    Verb {
        name: "mutants",
        args: "[FILE ... | --sample COUNT SEED]",
        help: "Run mutation tests on the core, on the named files or directories in it, or on a random sample.",
        run: engine::mutants,
    },
];

fn main() -> ExitCode {
    let args: Vec<String> = env::args().skip(1).collect();
    let Some((name, rest)) = args.split_first() else {
        print!("{}", help());
        return ExitCode::SUCCESS;
    };
    if matches!(name.as_str(), "help" | "--help" | "-h") {
        print!("{}", help());
        return ExitCode::SUCCESS;
    }
    let Some(verb) = VERBS.iter().find(|verb| verb.name == name) else {
        eprint!("There is no subcommand `{name}`.\n\n{}", help());
        return ExitCode::FAILURE;
    };
    match (verb.run)(rest) {
        Ok(()) => ExitCode::SUCCESS,
        Err(sentence) => {
            if !sentence.is_empty() {
                eprintln!("{sentence}");
            }
            ExitCode::FAILURE
        }
    }
}

fn help() -> String {
    let mut text = String::from("cargo xtask SUBCOMMAND\n");
    for Verb { name, args, help, .. } in VERBS {
        text += &format!("\n  {name} {args}\n      {help}\n");
    }
    text
}
