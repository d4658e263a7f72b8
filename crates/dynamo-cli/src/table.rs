//! What runs have shown, as text for people.

use dynamo_lab::{CellResult, Histogram, Measure};

/// Milliseconds with three digits that count.
fn millis(micros: u64) -> String {
    let millis = micros as f64 / 1_000.0;
    match micros {
        0..10_000 => format!("{millis:.2}"),
        10_000..100_000 => format!("{millis:.1}"),
        _ => format!("{millis:.0}"),
    }
}

/// The percentile of a measure in milliseconds.
fn percentile(histogram: &Histogram, thousandths: u64) -> String {
    match histogram.percentile(thousandths) {
        None => "-".into(),
        Some(point) => point.value.map_or("never".into(), millis),
    }
}

fn percent(part: u64, of: u64) -> String {
    if of == 0 { "-".into() } else { format!("{:.3}", part as f64 * 100.0 / of as f64) }
}

/// A column: its head, and what it says of a cell. It is left out if it says nothing of any cell.
type Column = (&'static str, fn(&CellResult) -> String);

const COLUMNS: [Column; 20] = [
    ("truncated", |it| match it.of(Measure::Truncated).total() {
        0 => "-".into(),
        runs => runs.to_string(),
    }),
    ("gets", |it| ended(it, Measure::Get)),
    ("p50 ms", |it| percentile(&it.of(Measure::Get), 500)),
    ("p99", |it| percentile(&it.of(Measure::Get), 990)),
    ("p99.9", |it| percentile(&it.of(Measure::Get), 999)),
    ("failed %", |it| failed(it, Measure::Get)),
    ("stale %", |it| percent(it.of(Measure::StaleRead).total(), it.of(Measure::Read).total())),
    ("puts", |it| ended(it, Measure::Put)),
    ("p50 ms", |it| percentile(&it.of(Measure::Put), 500)),
    ("p99", |it| percentile(&it.of(Measure::Put), 990)),
    ("p99.9", |it| percentile(&it.of(Measure::Put), 999)),
    ("failed %", |it| failed(it, Measure::Put)),
    ("lost %", |it| percent(it.of(Measure::Lost).total(), it.of(Measure::Put).total())),
    ("on N: p99 ms", |it| percentile(&it.of(Measure::Spread), 990)),
    ("hint: p99 ms", |it| percentile(&it.of(Measure::Hint), 990)),
    ("news: p99 ms", |it| percentile(&it.of(Measure::News), 990)),
    ("balance", |it| match it.of(Measure::Balance).percentile(500).and_then(|it| it.value) {
        None => "-".into(),
        Some(thousandths) => format!("{:.2}", thousandths as f64 / 1_000.0),
    }),
    ("siblings", |it| mean(it, Measure::Siblings)),
    ("resurrected", |it| mean(it, Measure::Resurrected)),
    ("keys moved", |it| mean(it, Measure::Moved)),
];

fn mean(result: &CellResult, measure: Measure) -> String {
    result.of(measure).mean().map_or("-".into(), |(mean, _)| format!("{mean:.3}"))
}

fn ended(result: &CellResult, kind: Measure) -> String {
    match result.failed(kind).1 {
        0 => "-".into(),
        ended => ended.to_string(),
    }
}

fn failed(result: &CellResult, kind: Measure) -> String {
    let (failed, all) = result.failed(kind);
    percent(failed.total(), all)
}

/// A row for each cell.
pub fn table(results: &[CellResult]) -> String {
    let mut names: Vec<&str> = Vec::new();
    for (name, _) in results.iter().flat_map(|result| &result.cell) {
        if !names.contains(&name.as_str()) {
            names.push(name);
        }
    }
    let mut columns: Vec<Vec<String>> = Vec::new();
    for name in names {
        let value = |result: &CellResult| {
            let found = result.cell.iter().find(|(it, _)| it == name);
            found.map_or("-".into(), |(_, value)| value.clone())
        };
        columns.push([name.to_owned()].into_iter().chain(results.iter().map(value)).collect());
    }
    let runs = results.iter().map(|result| result.runs().to_string());
    columns.push(["runs".to_owned()].into_iter().chain(runs).collect());
    for (head, say) in COLUMNS {
        let said: Vec<String> = results.iter().map(say).collect();
        if said.iter().any(|said| said != "-") {
            columns.push([head.to_owned()].into_iter().chain(said).collect());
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

/// How long the operations of one run took: a line for reads, a line for writes.
pub fn latencies(run: &CellResult) -> String {
    let line = |(name, kind): (&str, Measure)| {
        let (took, (failed, all)) = (run.of(kind), run.failed(kind));
        let failed = failed.total();
        let [p50, p99, p999] = [500, 990, 999].map(|thousandths| percentile(&took, thousandths));
        let line = format!(
            "{name}: {all}, {failed} failed; p50 {p50} ms, p99 {p99} ms, p99.9 {p999} ms\n"
        );
        (all > 0).then_some(line)
    };
    [("gets", Measure::Get), ("puts", Measure::Put)].into_iter().filter_map(line).collect()
}
