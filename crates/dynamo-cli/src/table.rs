//! Sweep results as a table for people and as CSV.

use std::iter::once;

use dynamo_lab::csv;
use dynamo_lab::measure::Measure::{Get, Put};
use dynamo_lab::measure::{Measure, balance_fraction};
use dynamo_lab::result::CellResult;

/// What a column says about one combination.
#[derive(Clone, Copy)]
enum Figure {
    Missing,
    /// It had not happened when the run ended.
    Never,
    Count(u64),
    Millis(f64),
    /// A percentile of too few samples.
    TooFew,
    Decimal(f64),
}

impl Figure {
    fn for_table(self) -> String {
        match self {
            Figure::Missing => "-".into(),
            Figure::TooFew => "too-few".into(),
            Figure::Never => "never".into(),
            Figure::Count(count) => count.to_string(),
            Figure::Millis(millis @ ..10.0) => format!("{millis:.2}"),
            Figure::Millis(millis @ ..100.0) => format!("{millis:.1}"),
            Figure::Millis(millis) => format!("{millis:.0}"),
            Figure::Decimal(value) => format!("{value:.3}"),
        }
    }

    fn for_csv(self) -> String {
        match self {
            Figure::Missing | Figure::TooFew => String::new(),
            // Data frame libraries read this as a number.
            Figure::Never => "inf".into(),
            Figure::Count(count) => count.to_string(),
            Figure::Millis(value) | Figure::Decimal(value) => csv::decimal(value),
        }
    }
}

/// The heading in the table, the name in CSV, and the figure.
type Column = (&'static str, &'static str, fn(&CellResult) -> Figure);

const COLUMNS: &[Column] = &[
    ("runs", "runs", |it| Figure::Count(it.runs())),
    ("truncated", "truncated_runs", |it| count(it.of(Measure::Truncated).total())),
    ("gets", "gets", |it| count(it.failed(Get).1)),
    ("p50 ms", "get_p50_ms", |it| percentile(it, Get, 500)),
    ("p99", "get_p99_ms", |it| percentile(it, Get, 990)),
    ("p99.9", "get_p999_ms", |it| percentile(it, Get, 999)),
    ("failed %", "get_failed_percent", |it| failed(it, Get)),
    ("stale %", "stale_percent", |it| share(it, Measure::StaleRead, Measure::Read)),
    ("puts", "puts", |it| count(it.failed(Put).1)),
    ("p50 ms", "put_p50_ms", |it| percentile(it, Put, 500)),
    ("p99", "put_p99_ms", |it| percentile(it, Put, 990)),
    ("p99.9", "put_p999_ms", |it| percentile(it, Put, 999)),
    ("failed %", "put_failed_percent", |it| failed(it, Put)),
    ("lost %", "lost_percent", |it| share(it, Measure::Lost, Put)),
    ("on N: p99 ms", "replication_p99_ms", |it| percentile(it, Measure::Spread, 990)),
    ("hint: p99 ms", "hint_p99_ms", |it| percentile(it, Measure::Hint, 990)),
    ("gossip: p99 ms", "gossip_p99_ms", |it| percentile(it, Measure::News, 990)),
    ("balance", "balance", balance),
    ("siblings", "siblings_per_read", |it| mean(it, Measure::Siblings)),
    ("resurrected", "resurrected_per_run", |it| mean(it, Measure::Resurrected)),
    ("keys moved", "keys_moved_per_run", |it| mean(it, Measure::Moved)),
];

/// The counts that shares are of, each with the CSV name of its share. In the table, a count follows
/// its share. In CSV it comes last, because programs may read the earlier columns by position.
const DENOMINATORS: &[(&str, Column)] = &[
    (
        "stale_percent",
        ("of written-key gets", "written_key_gets", |it| count(it.of(Measure::Read).total())),
    ),
    ("lost_percent", ("of successful puts", "successful_puts", |it| count(it.of(Put).total()))),
];

fn count(count: u64) -> Figure {
    if count == 0 { Figure::Missing } else { Figure::Count(count) }
}

fn percentile(result: &CellResult, measure: Measure, thousandths: u64) -> Figure {
    let all = result.of(measure);
    let Some(point) = all.percentile(thousandths) else { return Figure::Missing };
    let millis = point.value.map(|micros| micros as f64 / 1_000.0);
    match all.estimate(thousandths) {
        Some(_) => millis.map_or(Figure::Never, Figure::Millis),
        None => Figure::TooFew,
    }
}

fn percent(part: u64, of: u64) -> Figure {
    if of == 0 { Figure::Missing } else { Figure::Decimal(part as f64 * 100.0 / of as f64) }
}

fn share(result: &CellResult, part: Measure, of: Measure) -> Figure {
    percent(result.of(part).total(), result.of(of).total())
}

fn failed(result: &CellResult, kind: Measure) -> Figure {
    let (failed, all) = result.failed(kind);
    percent(failed.total(), all)
}

fn balance(result: &CellResult) -> Figure {
    let median = result.of(Measure::Balance).percentile(500).and_then(|it| it.value);
    median.map_or(Figure::Missing, |thousandths| Figure::Decimal(balance_fraction(thousandths)))
}

fn mean(result: &CellResult, measure: Measure) -> Figure {
    result.of(measure).mean().map_or(Figure::Missing, |(mean, _)| Figure::Decimal(mean))
}

/// A column for each varied parameter: its name, then its value in each result.
fn parameters(results: &[CellResult], missing: &str) -> Vec<Vec<String>> {
    let mut columns: Vec<Vec<String>> = Vec::new();
    for (name, _) in results.iter().flat_map(|result| &result.cell) {
        if columns.iter().all(|column| column[0] != *name) {
            let values = results.iter().map(|result| {
                let found = result.cell.iter().find(|(it, _)| it == name);
                found.map_or(missing, |(_, value)| value).to_owned()
            });
            columns.push(once(name.clone()).chain(values).collect());
        }
    }
    columns
}

/// One row for each combination, without the columns that are empty.
pub fn table(results: &[CellResult]) -> String {
    let mut columns = parameters(results, "-");
    for (heading, _, figure) in COLUMNS.iter().flat_map(with_denominator) {
        let figures: Vec<Figure> = results.iter().map(figure).collect();
        if figures.iter().any(|figure| !matches!(figure, Figure::Missing)) {
            let texts = figures.into_iter().map(Figure::for_table);
            columns.push(once(heading.to_string()).chain(texts).collect());
        }
    }
    let width = |column: &Vec<String>| column.iter().map(String::len).max().unwrap_or(0);
    let widths: Vec<usize> = columns.iter().map(width).collect();
    let line = |row: usize| {
        let cells = columns.iter().zip(&widths);
        let cells = cells.map(|(column, width)| format!("{:>width$}", column[row]));
        cells.collect::<Vec<_>>().join("  ") + "\n"
    };
    (0..=results.len()).map(line).collect()
}

/// A column, and then the count that it is a share of, if that has no other column.
fn with_denominator(column: &Column) -> impl Iterator<Item = &Column> {
    let (_, name, _) = column;
    let denominator = DENOMINATORS.iter().find(|(share, _)| share == name);
    once(column).chain(denominator.map(|(_, count)| count))
}

/// One row for each combination, always with all columns.
pub fn csv(results: &[CellResult]) -> String {
    let mut rows = csv_rows(results);
    append_denominators(&mut rows, results);
    csv::document(&rows)
}

/// Ends the header and each row of a CSV file with the counts that its shares are of.
pub fn append_denominators(rows: &mut [Vec<String>], results: &[CellResult]) {
    for (_, (_, name, figure)) in DENOMINATORS {
        rows[0].push(name.to_string());
        for (row, result) in rows[1..].iter_mut().zip(results) {
            row.push(figure(result).for_csv());
        }
    }
}

/// The fields of [`csv()`] without the denominators, starting with the header.
pub fn csv_rows(results: &[CellResult]) -> Vec<Vec<String>> {
    let mut columns = parameters(results, "");
    for (_, name, figure) in COLUMNS {
        let texts = results.iter().map(|result| figure(result).for_csv());
        columns.push(once(name.to_string()).chain(texts).collect());
    }
    let row = |row: usize| columns.iter().map(|column| column[row].clone()).collect();
    (0..=results.len()).map(row).collect()
}

/// How long the operations of one run took: a line for reads, a line for writes.
pub fn latencies(run: &CellResult) -> String {
    let line =
        |(name, kind): (&str, Measure)| {
            let (failed, all) = run.failed(kind);
            let failed = failed.total();
            let mut times = Vec::new();
            for (name, thousandths) in [("p50", 500), ("p99", 990), ("p99.9", 999)] {
                if let figure @ Figure::Millis(_) = percentile(run, kind, thousandths) {
                    times.push(format!("{name} {} ms", figure.for_table()));
                }
            }
            let slowest = run.of(kind).points().last().and_then(|(point, _)| point.value);
            times.extend(slowest.map(|it| {
                format!("slowest {} ms", Figure::Millis(it as f64 / 1_000.0).for_table())
            }));
            let separator = if times.is_empty() { "" } else { "; " };
            let line = format!("{name}: {all}, {failed} failed{separator}{}\n", times.join(", "));
            (all > 0).then_some(line)
        };
    [("gets", Get), ("puts", Put)].into_iter().filter_map(line).collect()
}
