//! What developers and CI run, one list of verbs.
//!
//! A verb is one line in [`VERBS`] and one function that takes the remaining arguments. What needs
//! the engine is a program of its own that a verb starts: see `engine.rs`.
#![forbid(unsafe_code)]
#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "these rules keep runs reproducible; this program runs tools and measures time"
)]

use std::env;
use std::process::ExitCode;

mod bench;
mod browser;
mod engine;
mod page;
mod report;
mod shell;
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
        help: "install what is missing, serve the page, and reload it on every change; arguments \
               go to `trunk serve`",
        run: page::serve,
    },
    Verb {
        name: "test",
        args: "[--rest] [--full] [--lint] [--browsers] [--from STEP] [STEP ...]",
        help: "Run the native tests and one browser test per feature, or only the named steps.\n      \
               --rest: everything else that CI runs, reusing dist/. --full: many more random \
               runs and all browser tests.\n      \
               --lint: also lint. --browsers: also Firefox and WebKit. --from: resume at a step.",
        run: test::test,
    },
    Verb {
        name: "lint",
        args: "[--from STEP] [STEP ...]",
        help: "everything that checks style: format, warnings, docs, layers, licences, JavaScript",
        run: test::lint,
    },
    Verb { name: "dist", args: "", help: "Build the release page into dist/.", run: page::dist },
    Verb {
        name: "site",
        args: "",
        help: "Build the release page and every earlier release into target/site/. Needs `gh`.",
        run: page::site,
    },
    Verb {
        name: "bench",
        args: "[engines] [scale] [native] [page] [--baseline DIST] [--rounds N] [--measure NAME]",
        help: "benchmark the engine, a long run and the page; fails if the page is over budget. The \
               page is compared with release 0.2.0, built from git unless --baseline names a build",
        run: bench::run,
    },
    Verb {
        name: "shots",
        args: "[SCENE ...]",
        help: "take pictures of the release page into tests/shots/: wide and phone, light and dark",
        run: browser::shots,
    },
    Verb {
        name: "run",
        args: "FILE [BRANCH]",
        help: "play a run and print what happens: `dynamo run`",
        run: engine::run,
    },
    Verb {
        name: "check",
        args: "FILE [BRANCH]",
        help: "play a run and print what the checks find: `dynamo check`",
        run: engine::check,
    },
    Verb {
        name: "shrink",
        args: "FILE",
        help: "make a run that violates a check small, and write it to target/seeds/: `dynamo shrink`",
        run: engine::shrink,
    },
    Verb {
        name: "seeds",
        args: "[--count N] [--from SEED] [--seed SEED]",
        help: "play random runs until one violates a check, and make it small: `dynamo sweep`",
        run: engine::seeds,
    },
    Verb {
        name: "transcripts",
        args: "[--write]",
        help: "play the committed transcripts again; --write rewrites them",
        run: engine::transcripts,
    },
    Verb {
        name: "picture",
        args: "",
        help: "draw the README's picture anew",
        run: browser::picture,
    },
    Verb {
        name: "fuzz",
        args: "[DECODER ...] [--seconds N] [--keep]",
        help: "look for bytes that break a decoder; --keep adds new ones to tests/corpora",
        run: engine::fuzz,
    },
    Verb {
        name: "mutants",
        args: "[FILE ...]",
        help: "change the core in small ways and see whether a test notices; FILE is the name of a \
               source file or folder in it",
        run: engine::mutants,
    },
];

/// Verbs of old that something else does now.
const GONE: &[(&str, &str)] = &[(
    "sizes",
    "`cargo xtask dist` weighs the page: it may take 1,200 KB with gzip, and no table of sizes is \
     kept.",
)];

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
    if let Some((_, instead)) = GONE.iter().find(|(gone, _)| gone == name) {
        println!("{instead}");
        return ExitCode::SUCCESS;
    }
    let Some(verb) = VERBS.iter().find(|verb| verb.name == name) else {
        eprint!("There is no verb `{name}`.\n\n{}", help());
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
    let mut text = String::from("cargo xtask VERB\n");
    for Verb { name, args, help, .. } in VERBS {
        text += &format!("\n  {name} {args}\n      {help}\n");
    }
    text
}
