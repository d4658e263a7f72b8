//! The verb `bench`: how fast, as a table. Figures are printed for people to read and never
//! asserted in a test: they belong to a machine. The page has budgets, and the verb fails where one
//! is missed.
//!
//! An engine bench is one line in [`BENCHES`] and one function that returns rows.

mod check;
mod engines;
mod lab;
mod limits;
mod page;
mod player;
mod scale;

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

/// Runs the named benchmarks, or all of them.
pub fn run(args: &[String]) -> Outcome {
    let (options, names) = page::Options::parse(args)?;
    let known: Vec<_> = BENCHES.iter().map(|bench| bench.name).chain(["page", "lab"]).collect();
    if let Some(unknown) = names.iter().find(|name| !known.contains(name)) {
        return Err(format!(
            "Unknown benchmark `{unknown}`. Available benchmarks: {}.",
            known.join(" ")
        ));
    }
    let is_chosen = |name| names.is_empty() || names.contains(&name);
    let (rounds, has_others) = options.rounds();
    let old_page = options.baseline.clone();
    let has_shared = old_page.is_some() || !rounds.is_empty();
    if !is_chosen("page") && (has_others || !is_chosen("lab") && has_shared) {
        return Err("The options apply only to `bench page`, and --rounds and --baseline also to \
                    `bench lab`."
            .into());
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
        outcome = outcome.and(lab::run(old_page, &rounds));
    }
    outcome
}
