//! The verb `bench`: how fast, as a table. Figures are printed for people to read and never
//! asserted in a test: they belong to a machine. The page has budgets, and the verb fails where one
//! is missed.
//!
//! An engine bench is one line in [`BENCHES`] and one function that returns rows.

mod actions;
mod check;
mod engines;
mod lab;
mod limits;
mod page;
mod player;
mod scale;

use std::path::{self, PathBuf};

use clap::builder::PossibleValuesParser;

use crate::Outcome;
use crate::shell::{capture, command};

/// Something that is measured.
struct Bench {
    name: &'static str,
    rows: fn() -> Outcome<Vec<Row>>,
}

const BENCHES: &[Bench] = &[
    Bench { name: "engines", rows: engines::rows },
    Bench { name: "scale", rows: scale::rows },
    Bench { name: "native", rows: || printed_by("dynamo-long-run") },
    Bench { name: "host", rows: || printed_by("dynamo-host") },
    Bench { name: "check", rows: check::rows },
    Bench { name: "large", rows: limits::large },
    Bench { name: "limits", rows: limits::corners },
];

/// One line of the table: what, how fast, and how fast it has to be.
pub struct Row {
    what: String,
    figure: String,
    bar: String,
}

impl Row {
    fn new(what: impl Into<String>, figure: impl Into<String>) -> Self {
        Row { what: what.into(), figure: figure.into(), bar: String::new() }
    }

    fn with_bar(self, bar: &'static str) -> Self {
        Row { bar: bar.to_owned(), ..self }
    }
}

/// The median of some ratios, the least and the greatest.
fn spread(mut ratios: Vec<f64>) -> String {
    ratios.sort_by(f64::total_cmp);
    let at = |index: usize| ratios.get(index).copied().unwrap_or(f64::NAN);
    let (least, median, most) = (at(0), at(ratios.len() / 2), at(ratios.len().saturating_sub(1)));
    format!("{median:7.3} ({least:.3} to {most:.3})")
}

/// Runs a program of `tests/speed` that prints a name and a figure on each line.
fn printed_by(program: &str) -> Outcome<Vec<Row>> {
    let said = capture(&mut command(&engines::built(program)?.display().to_string()))?;
    let rows = said.ok()?.stdout;
    Ok(rows.lines().filter_map(|row| row.split_once(": ")).map(|(a, b)| Row::new(a, b)).collect())
}

/// Which benchmarks to run, and how.
#[derive(clap::Args)]
pub struct Options {
    /// Only these benchmarks.
    #[arg(value_name = "BENCHMARK", value_parser = PossibleValuesParser::new(names()))]
    names: Vec<String>,
    /// For `page` and `lab`: compare with this build, instead of building the baseline commit.
    #[arg(long, value_name = "DIST", value_parser = existing_build)]
    baseline: Option<PathBuf>,
    /// For `page`, `lab` and `actions`: the number of rounds.
    #[arg(long, value_name = "N")]
    rounds: Option<u32>,
    /// For `page`: only this measure. For `actions`: only rows that contain this text. It can be
    /// repeated.
    #[arg(long = "measure", value_name = "NAME")]
    measures: Vec<String>,
    /// For `actions`: the seed of the inputs.
    #[arg(long, value_name = "N")]
    seed: Option<u32>,
    /// For `actions`: only the N smallest of the three sizes of each input.
    #[arg(long, value_name = "N")]
    sizes: Option<u32>,
}

fn names() -> impl Iterator<Item = &'static str> {
    BENCHES.iter().map(|bench| bench.name).chain(["page", "lab", "actions"])
}

fn existing_build(folder: &str) -> Outcome<PathBuf> {
    let build = path::absolute(folder).ok().filter(|path| path.join("index.html").is_file());
    build.ok_or("it has no index.html. Name a folder built by `cargo xtask dist`.".into())
}

impl Options {
    /// `--rounds` as the scripts take it.
    fn rounds_argument(&self) -> Vec<String> {
        argument("--rounds", self.rounds)
    }

    /// Each `--measure` as the scripts take it.
    fn measure_arguments(&self) -> impl Iterator<Item = &str> {
        self.measures.iter().flat_map(|measure| ["--measure", measure])
    }
}

/// An option of a script, if it has a value.
fn argument(name: &str, value: Option<u32>) -> Vec<String> {
    value.map_or(Vec::new(), |value| vec![name.into(), value.to_string()])
}

/// Runs the named benchmarks, or all of them.
pub fn run(options: &Options) -> Outcome {
    let is_chosen =
        |name: &str| options.names.is_empty() || options.names.iter().any(|it| it == name);
    // The two have different measures.
    if !options.measures.is_empty() && is_chosen("page") == is_chosen("actions") {
        return Err("--measure applies to either `bench page` or `bench actions`.".into());
    }
    let is_comparison = is_chosen("page") || is_chosen("lab");
    if options.baseline.is_some() && !is_comparison {
        return Err("--baseline applies only to `bench page` and `bench lab`.".into());
    }
    if options.rounds.is_some() && !is_comparison && !is_chosen("actions") {
        return Err("--rounds applies only to `bench page`, `lab` and `actions`.".into());
    }
    if (options.seed.is_some() || options.sizes.is_some()) && !is_chosen("actions") {
        return Err("--seed and --sizes apply only to `bench actions`.".into());
    }
    for bench in BENCHES.iter().filter(|bench| is_chosen(bench.name)) {
        println!("{}", bench.name);
        for Row { what, figure, bar } in (bench.rows)()? {
            println!("{}", format!("  {what:<40} {figure:<44} {bar}").trim_end());
        }
    }
    let mut outcome = Ok(());
    if is_chosen("page") {
        println!("page");
        outcome = page::run(options);
    }
    if is_chosen("lab") {
        println!("lab");
        outcome = outcome.and(lab::run(options));
    }
    if is_chosen("actions") {
        println!("actions");
        outcome = outcome.and(actions::run(options));
    }
    outcome
}
