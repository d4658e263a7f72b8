//! `dynamo`: the command-line interface to the simulated Dynamo cluster.
//!
//! `dynamo explain` tells what happens in a script, step by step.
//! `run` executes a script and prints its transcript, `check` prints only the results of the
//! checks, and `shrink` minimizes a failing script. `sweep` searches random scripts for a violation,
//! or measures one script with many seeds and settings. `merge` combines the shards of such a sweep.
//! `tune` compares choices of N, R and W.
//!
//! Exit codes are the same for every command: see [`Verdict`].
#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "these rules keep runs reproducible; this program reads files and measures time"
)]

use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use dynamo_sim::history::Saved;
use dynamo_sim::script::{
    MAX_TEXT_BYTES, check_encoding, misreading, setting_name, unused_settings,
};
use dynamo_sim::{ParseError, Script};

use output::{print, write};

/// Prints a line to standard error. Unlike the standard macro, it survives a closed pipe.
macro_rules! note {
    ($($text:tt)*) => {{
        use std::io::Write;
        let _ = writeln!(std::io::stderr(), $($text)*);
    }};
}

mod experiment;
mod explain;
mod help;
mod output;
mod panics;
mod play;
mod progress;
mod shrink;
mod sweep;
mod table;
mod timeline;
mod tune;
mod unapplied;

/// Simulates Amazon's Dynamo (SOSP 2007): runs, checks and measures scripts.
#[derive(Parser)]
#[command(version, after_help = help::OVERVIEW)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run a script and tell what happens, in one line for each step
    #[command(after_help = help::STORY)]
    Explain(Source),
    /// Run a script and print its transcript and the results of the checks
    #[command(after_help = help::LEGEND)]
    Run(RunArguments),
    /// Run a script and print the results of the checks and the request latencies
    Check(RunArguments),
    /// Run a script and print what its clients experienced over time
    Timeline(timeline::Arguments),
    /// Minimize a failing script
    Shrink(shrink::Arguments),
    /// Measure a script with many seeds and settings; without a file, search random scripts for
    /// a violation
    Sweep(sweep::Arguments),
    /// Combine the results of sharded sweeps
    Merge(experiment::merge::Arguments),
    /// Compare choices of N, R and W for your latencies, a failure and a latency target
    Tune(Box<tune::Arguments>),
    /// List the commands of scripts, with examples
    Commands,
    /// List the settings of scripts, with their defaults
    Settings,
}

#[derive(clap::Args)]
struct RunArguments {
    #[command(flatten)]
    source: Source,
    /// Print one JSON object instead of text
    #[arg(long)]
    json: bool,
}

/// Where a run is read from.
#[derive(Clone, clap::Args)]
struct Source {
    /// A script, or a file saved from the page; `-` reads standard input
    file: PathBuf,
    /// A branch of a saved file [default: the one that was shown when it was saved]
    branch: Option<String>,
}

/// What a command found out; its number is the exit code.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    Holds = 0,
    Violated = 1,
    /// A command named a node or a zone that did not exist, so the run is not that of the script.
    MissingTarget = WRONG_USE as isize,
    /// A run reached a limit, so the rest of it is unchecked.
    Truncated = 3,
}

/// Wrong arguments or a wrong text, in a sentence. Clap, too, exits with this code.
const WRONG_USE: u8 = 2;

type Outcome<T> = Result<T, String>;

fn main() -> ExitCode {
    panics::install_hook();
    let matches =
        Arguments::command().try_get_matches().unwrap_or_else(|error| help::with_tip(error).exit());
    let arguments = Arguments::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());
    if let Some(matches) = matches.subcommand_matches("sweep") {
        sweep::warn_about_ignored_flags(matches);
    }
    let verdict = match arguments.command {
        Command::Explain(source) => explain::explain(&source),
        Command::Run(arguments) => play::run(&arguments),
        Command::Check(arguments) => play::check(&arguments),
        Command::Timeline(arguments) => timeline::timeline(&arguments),
        Command::Shrink(arguments) => shrink::shrink(&arguments),
        Command::Sweep(arguments) => sweep::sweep(&arguments),
        Command::Merge(arguments) => experiment::merge::merge(&arguments),
        Command::Tune(arguments) => tune::tune(&arguments),
        Command::Commands => print(&help::commands()).map(|()| Verdict::Holds),
        Command::Settings => print(&help::settings()).map(|()| Verdict::Holds),
    };
    match verdict {
        Ok(verdict) => ExitCode::from(verdict as u8),
        Err(sentence) => {
            note!("{sentence}");
            ExitCode::from(WRONG_USE)
        }
    }
}

impl Source {
    /// What to call it in a sentence.
    fn name(&self) -> String {
        if self.is_standard_input() {
            "standard input".into()
        } else {
            self.file.display().to_string()
        }
    }

    fn is_standard_input(&self) -> bool {
        self.file == Path::new("-")
    }

    /// The file that is read, also if standard input is redirected from it.
    fn path(&self) -> &Path {
        if self.is_standard_input() { Path::new("/dev/stdin") } else { &self.file }
    }

    /// The script to check. Expectations are about its own end, so one that has them ends there.
    fn read(&self) -> Outcome<Script> {
        let (_, saved) = self.read_file()?;
        Ok(if saved.tree.trunk().expect.is_empty() { as_played(&saved) } else { saved.script() })
    }

    /// The file's text and its content, with the chosen branch as the shown one.
    fn read_file(&self) -> Outcome<(String, Saved)> {
        let read = match self.is_standard_input() {
            true => read_script(io::stdin()),
            false => fs::File::open(&self.file).and_then(read_script),
        };
        read.map_err(|error| error.to_string())
            .and_then(|bytes| decode(&bytes))
            .and_then(|text| choose(&text, self.branch.as_deref()).map(|saved| (text, saved)))
            .map_err(|error| format!("{}: {error}", self.name()))
    }
}

/// The script of a file, up to its playhead at least: the page plays past the end of a script.
fn as_played(saved: &Saved) -> Script {
    let mut script = saved.script();
    let playhead = saved.bookmark.as_ref().map(|bookmark| bookmark.moment.time);
    if playhead > Some(script.horizon()) {
        script.until = playhead;
    }
    script
}

/// Reads no more than the longest script takes in UTF-16.
fn read_script(input: impl Read) -> io::Result<Vec<u8>> {
    let (mut bytes, most) = (Vec::new(), 2 * MAX_TEXT_BYTES + 2);
    if input.take(most as u64 + 1).read_to_end(&mut bytes)? > most {
        return Err(io::Error::other(format!(
            "too large: a script has at most {MAX_TEXT_BYTES} bytes"
        )));
    }
    Ok(bytes)
}

/// UTF-8, or UTF-16 after a byte order mark.
fn decode(bytes: &[u8]) -> Outcome<String> {
    let (text, ..) = encoding_rs::UTF_8.decode(bytes);
    check_encoding(&text, bytes.len()).map_err(|error| error.to_string())?;
    Ok(text.into_owned())
}

/// A parsed script cannot tell `num_tokens=16` from the default, so only its text shows that the user
/// expects an effect.
fn warn_about_unused_defaults(text: &str, script: &Script) {
    let text = text.to_ascii_lowercase();
    let setup = text.lines().find(|line| line.trim_start().starts_with("setup"));
    let fields = setup.and_then(|it| it.split('#').next()).unwrap_or_default().split('=');
    // The name of a field is the last word before its equals sign.
    let words = fields.rev().skip(1).filter_map(|it| it.split_whitespace().last());
    let given: Vec<&str> = words.filter_map(setting_name).collect();
    let known = unused_settings(script, &[]);
    for warning in unused_settings(script, &given).iter().filter(|it| !known.contains(it)) {
        note!("warning: {warning}");
    }
}

/// The branch of this name, or the run that was shown when the file was saved.
fn choose(text: &str, branch: Option<&str>) -> Outcome<Saved> {
    let saved: Saved = text.parse().map_err(|error: ParseError| {
        let is_fence = |line: &str| line.trim_start().starts_with(['`', '~']) && line.contains("dynamo");
        match text.split(['\n', '\r']).any(is_fence) {
            true => "this is a lesson, not a script. To open it, drop the file onto the Dynamo \
                     Playground page. To run its script here, save its first `dynamo` block as a file.".into(),
            false => format!("{error}\n{}", help::POINTER),
        }
    })?;
    if let Some(error) = misreading(text) {
        return Err(error.to_string());
    }
    warn_about_unused_defaults(text, &saved.script());
    let Some(name) = branch else { return Ok(saved) };
    let place = saved.tree.named(name).ok_or_else(|| {
        let names = saved.tree.branches().iter().map(|branch| branch.name.as_str());
        format!("there is no branch {name}; there are: {}", names.collect::<Vec<_>>().join(", "))
    })?;
    Ok(Saved { shown: place, ..saved })
}
