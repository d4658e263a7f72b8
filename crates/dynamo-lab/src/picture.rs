//! Results as a chart. Each of its points knows the run and the event that show it.

mod labels;

use std::fmt::Display;

use dynamo_scene::chart::{Chart, Mark, Scale, Series};
use dynamo_scene::shape::number;
use dynamo_sim::english;

use crate::experiment::name;
use crate::histogram::{Histogram, SampleRun, share_range};
use crate::measure::{Measure, balance_fraction};
use crate::questions::{Published, Shows};
use crate::result::CellResult;
pub use labels::{RATE_LABEL, SKEW_LABEL, STRATEGY_1, STRATEGY_2, STRATEGY_3, combination};

/// The label of resurrected values.
pub const RESURRECTED: &str = "Resurrected values per run";
/// The label of moved keys.
pub const MOVED: &str = "Keys moved per run";
/// The label of siblings.
pub const SIBLINGS: &str = "Siblings per read";
/// What stands in place of an empty chart.
pub const NO_SAMPLES: &str = "These runs have no data for this metric.";
/// The label of failed puts.
pub const PUTS_FAILED: &str = "Failed or timed-out writes";
/// The label of failed gets.
pub const GETS_FAILED: &str = "Failed or timed-out reads";
const SINCE_WRITE: &str = "Time since the write succeeded";

/// The curves of a chart of latencies: name, name in CSV, and thousandths.
pub(crate) const PERCENTILES: [(&str, &str, u64); 3] =
    [("Median", "p50", 500), ("99th percentile", "p99", 990), ("99.9th percentile", "p99.9", 999)];

/// Groups into which the reads of a curve are put by their time.
const GROUPS: u64 = 12;
/// The least time on a scale, in microseconds: earlier is at once.
const AT_ONCE: f64 = 100.0;
/// A logarithmic scale of shares reaches down at least this far.
const RARE: f64 = 0.000_1;

/// Where a point of the chart comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The index of its cell.
    pub cell: usize,
    /// The run and its event.
    pub example: SampleRun,
}

/// A chart, and for each line the places of its points.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// What is drawn.
    pub chart: Chart,
    /// The places of the points of each line, in the order of the chart.
    pub places: Vec<Vec<Place>>,
    /// How many requests failed, if the chart shows only those that succeeded, and a warning if
    /// runs were truncated.
    pub failed: Option<String>,
}

/// A point before it has its words.
struct Dot {
    x: f64,
    y: f64,
    range: (f64, f64),
    /// The number of samples behind a share.
    total: u64,
    place: Place,
}

impl Dot {
    /// Its description. A share of zero only says that the sample had no such event.
    fn says(&self, place: String, unit: Unit) -> String {
        let [value, low, high] = [self.y, self.range.0, self.range.1].map(|it| unit.show(it));
        match self.y == 0.0 && self.total > 0 {
            true => format!(
                "{place}: none observed in {} (below {high})",
                english::thousands(self.total)
            ),
            false => estimate_text(place, value, low, high),
        }
    }
}

/// Draws these results.
pub fn picture(shows: Shows, results: &[CellResult], published: &[Published]) -> Picture {
    let mut picture = chart(shows, results, published);
    if let Some(warning) = crate::result::truncation_warning(results) {
        picture.failed = Some(match picture.failed {
            Some(failed) => warning + " " + &failed,
            None => warning,
        });
    }
    picture
}

fn chart(shows: Shows, results: &[CellResult], published: &[Published]) -> Picture {
    match shows {
        Shows::Staleness => {
            let failed = Some(failed(Measure::Get, results));
            Picture { failed, ..staleness(results, published) }
        }
        Shows::UpTo(measure) => up_to(measure, results),
        Shows::Percentiles(measure) => {
            let mut failed = failed(measure, results);
            if results.iter().any(|it| it.of(measure).estimate(999).is_none()) {
                failed.extend([" ", crate::histogram::TOO_FEW_SAMPLES]);
            }
            Picture { failed: Some(failed), ..percentiles(measure, results, published) }
        }
        Shows::Failed(measure) => {
            by_first_axis(results, failures(measure), Unit::Share, &|result| {
                let (failed, all) = result.failed(measure);
                let example = failed.points().chain(result.of(measure).points()).next()?.0.example;
                let failed = failed.total();
                Some((ratio(failed, all), share_range(failed, all), all, example))
            })
        }
        Shows::Lost => by_first_axis(results, "Lost writes", Unit::Share, &|result| {
            let (lost, puts) = (result.of(Measure::Lost), result.of(Measure::Put));
            let example = lost.points().chain(puts.points()).next()?.0.example;
            let (lost, total) = (lost.total(), puts.total());
            Some((ratio(lost, total), share_range(lost, total), total, example))
        }),
        Shows::Balance => {
            by_first_axis(results, "Mean load / maximum load", Unit::Share, &|result| {
                let balance = result.of(Measure::Balance);
                let (low, high) = balance.percentile_range(500)?;
                let middle = balance.percentile(500)?;
                let part = |value: Option<u64>| balance_fraction(value.unwrap_or_default());
                Some((part(middle.value), (part(low.value), part(high.value)), 0, middle.example))
            })
        }
        Shows::Mean(measure) => means(measure, results),
    }
}

/// A point opens the run with the highest count.
fn means(measure: Measure, results: &[CellResult]) -> Picture {
    let (title, missing) = match measure {
        Measure::Resurrected => (
            RESURRECTED,
            "No delete succeeded. Add one to the script, or a workload with deletes=0.2.",
        ),
        Measure::Moved => (
            MOVED,
            "The membership did not change. Add a join, a leave or a removal to the script.",
        ),
        Measure::Siblings => (
            SIBLINGS,
            "No read returned a version. Add writes and reads of the same key to the script.",
        ),
        _ => ("Mean", NO_SAMPLES),
    };
    let picture = by_first_axis(results, title, Unit::Count, &|result| {
        let counts = result.of(measure);
        let (mean, range) = counts.mean()?;
        Some((mean, range, 0, counts.percentile(1_000)?.example))
    });
    let has_run = results.iter().any(|result| result.runs() > 0);
    let is_missing = has_run && picture.places.iter().all(Vec::is_empty);
    Picture { failed: is_missing.then(|| missing.to_string()), ..picture }
}

fn failures(measure: Measure) -> &'static str {
    if measure == Measure::Put { PUTS_FAILED } else { GETS_FAILED }
}

/// Which share of these requests failed, for each cell where some did.
fn failed(measure: Measure, results: &[CellResult]) -> String {
    let cells = results.iter().filter_map(|result| {
        let (failed, all) = result.failed(measure);
        let share = percent(ratio(failed.total(), all));
        (failed.total() > 0).then(|| format!("{share} with {}", combination(&result.cell)))
    });
    let cells = cells.collect::<Vec<_>>().join("; ");
    let cells = if cells.is_empty() { "none" } else { &cells };
    format!("{}: {cells}.", failures(measure))
}

fn ratio(part: u64, of: u64) -> f64 {
    if of == 0 { 0.0 } else { part as f64 / of as f64 }
}

/// The share of reads that are stale, by the time since the write.
fn staleness(results: &[CellResult], published: &[Published]) -> Picture {
    let dots = |cell: usize, result: &CellResult| -> Vec<Dot> {
        let (reads, stale) = (result.of(Measure::Read), result.of(Measure::StaleRead));
        let least = reads.total().div_ceil(GROUPS).max(1);
        let mut dots = Vec::new();
        let (mut count, mut hits, mut sum, mut example) = (0, 0, 0.0, None);
        for (point, reads, stale) in reads.parts(&stale) {
            count += reads;
            hits += stale;
            sum += point.value.unwrap_or_default() as f64 * reads as f64;
            // A stale read tells more than a fresh one.
            if stale > 0 || example.is_none() {
                example = example.filter(|_| hits > stale).or(Some(point.example));
            }
            if count >= least
                && let Some(example) = example.take()
            {
                let (x, y, range) =
                    (sum / count as f64, ratio(hits, count), share_range(hits, count));
                dots.push(Dot { x, y, range, total: count, place: Place { cell, example } });
                (count, hits, sum) = (0, 0, 0.0);
            }
        }
        dots
    };
    let lines =
        results.iter().enumerate().map(|(cell, it)| (combination(&it.cell), dots(cell, it)));
    let mut picture = of_times(lines.collect(), SINCE_WRITE, "Stale reads");
    for it in published {
        let Some(ours) = results.iter().find(|result| name(&result.cell) == it.cell) else {
            continue;
        };
        let Some(fresh) = it.fresh else { continue };
        let x = (fresh as f64).max(AT_ONCE);
        let title = format!(
            "Published for {}: 99.9% of reads are consistent, {}",
            combination(&ours.cell),
            time(fresh as f64)
        );
        picture.chart.published.push(Mark { x, y: 0.001, low: 0.001, high: 0.001, title });
    }
    let shares = picture.chart.lines.iter().flat_map(|line| &line.marks).map(|mark| mark.y);
    let least = shares.filter(|share| *share > 0.0).fold(RARE, f64::min);
    picture.chart.y = log_shares("Stale reads", least);
    picture
}

/// Powers of ten down to `least`, and below them a row for points at which nothing was observed.
fn log_shares(title: &str, least: f64) -> Scale {
    let (mut ticks, mut power) = (Vec::new(), 1.0);
    while power < 10.0 / least {
        ticks.insert(0, (1.0 / power, percent(1.0 / power)));
        power *= 10.0;
    }
    let from = 1.0 / power;
    ticks.insert(0, (from, "none".to_string()));
    Scale { title: title.to_string(), from, to: 1.0, is_log: true, ticks }
}

/// The share of all that took no longer, over time.
fn up_to(measure: Measure, results: &[CellResult]) -> Picture {
    let dots = |cell: usize, result: &CellResult| -> Vec<Dot> {
        let all = result.of(measure);
        let total = all.total();
        let steps = [1, 10, 50, 100, 250, 500, 750, 900, 950, 990, 999, 1_000];
        let mut dots: Vec<Dot> = Vec::new();
        for point in steps.into_iter().filter_map(|thousandths| all.percentile(thousandths)) {
            let Some(value) = point.value.map(|value| value as f64) else { continue };
            if dots.last().is_some_and(|last| last.x >= value) {
                continue;
            }
            let is_within = |other: Option<u64>| other.is_some_and(|it| it as f64 <= value);
            let within = all.points().filter(|(it, _)| is_within(it.value));
            let within: u64 = within.map(|(_, count)| count).sum();
            let place = Place { cell, example: point.example };
            let (y, range) = (ratio(within, total), share_range(within, total));
            dots.push(Dot { x: value, y, range, total, place });
        }
        dots
    };
    let lines =
        results.iter().enumerate().map(|(cell, it)| (combination(&it.cell), dots(cell, it)));
    let (since, title) = match measure {
        Measure::Hint => ("Time since the hint was stored", "Hints delivered"),
        Measure::News => ("Time since the first node knew", "Nodes informed"),
        Measure::Spread => (SINCE_WRITE, "Writes on all replicas"),
        _ => ("Time", "Completed"),
    };
    of_times(lines.collect(), since, title)
}

/// Shares over time.
fn of_times(lines: Vec<(String, Vec<Dot>)>, x: &str, y: &str) -> Picture {
    let times = || lines.iter().flat_map(|(_, dots)| dots).map(|dot| dot.x.max(AT_ONCE));
    let (from, to) = (times().fold(f64::MAX, f64::min), times().fold(AT_ONCE * 10.0, f64::max));
    let x = log_times(x, from.min(to / 10.0), to);
    let ticks = [0.0, 0.25, 0.5, 0.75, 1.0].map(|it| (it, percent(it))).into();
    let y = Scale { title: y.to_string(), from: 0.0, to: 1.0, is_log: false, ticks };
    draw(x, y, lines, &|dot| dot.says(time(dot.x), Unit::Share))
}

/// The percentiles of each cell.
fn percentiles(measure: Measure, results: &[CellResult], published: &[Published]) -> Picture {
    let line = |(says, _, thousandths): (&str, &str, u64)| {
        let dots = results.iter().enumerate().filter_map(|(cell, result)| {
            let all: Histogram = result.of(measure);
            let point = all.estimate(thousandths)?;
            let (low, high) = all.percentile_range(thousandths)?;
            let value = |value: Option<u64>| value.map(|value| value as f64);
            let y = value(point.value)?;
            let range = (value(low.value)?, value(high.value).unwrap_or(f64::MAX));
            let place = Place { cell, example: point.example };
            Some(Dot { x: cell as f64, y, range, total: 0, place })
        });
        (says.to_string(), dots.collect())
    };
    let lines: Vec<(String, Vec<Dot>)> = PERCENTILES.map(line).into();
    let published = published.iter().filter_map(|it| {
        let cell = results.iter().position(|result| name(&result.cell) == it.cell)?;
        let y = if measure == Measure::Put { it.put } else { it.get } as f64;
        let title = format!("Published for {}: {}", combination(&results[cell].cell), time(y));
        Some(Mark { x: cell as f64, y, low: y, high: y, title })
    });
    let published: Vec<Mark> = published.collect();
    let values = || {
        let ours = lines.iter().flat_map(|(_, dots)| dots).map(|dot| dot.y);
        ours.chain(published.iter().map(|mark| mark.y))
    };
    let (from, to) = (values().fold(f64::MAX, f64::min), values().fold(AT_ONCE, f64::max));
    let title = match measure {
        Measure::Put => "Write latency",
        _ => "Read latency",
    };
    let y = log_times(title, from.min(to) / 1.5, to * 1.5);
    let mut picture = draw(cells(results), y, lines, &|dot| {
        let high = if dot.range.1 < f64::MAX { time(dot.range.1) } else { "∞".to_string() };
        let result = &results[dot.place.cell];
        let says = estimate_text(combination(&result.cell), time(dot.y), time(dot.range.0), high);
        match result.failed(measure) {
            (failed, all) if failed.total() > 0 => {
                format!("{says}; {} failed", percent(ratio(failed.total(), all)))
            }
            _ => says,
        }
    });
    picture.chart.published = published;
    picture
}

/// A value, its confidence interval, the number of samples if it is a share of them, and an example.
type Estimate = (f64, (f64, f64), u64, SampleRun);

/// What a linear scale shows.
#[derive(Clone, Copy)]
enum Unit {
    Share,
    Count,
}

impl Unit {
    fn show(self, value: f64) -> String {
        match self {
            Unit::Share => percent(value),
            // The mean number of siblings is often just above 1.
            Unit::Count if value < 10.0 => number(value),
            Unit::Count => digits(value),
        }
    }

    /// The top of a scale for values up to `most`. Its quarters are round numbers.
    fn top(self, most: f64) -> f64 {
        let (mut power, limit) = match self {
            Unit::Share => (0.01, 1.0),
            Unit::Count => (1.0, f64::MAX),
        };
        while power * 4.0 < most {
            power *= 10.0;
        }
        let tops = [power, power * 2.0, power * 4.0];
        tops.into_iter().find(|top| most <= *top).unwrap_or(power).min(limit)
    }
}

/// One value for each cell: the first axis to the right, a line for each combination of the others.
fn by_first_axis(
    results: &[CellResult],
    title: &str,
    unit: Unit,
    value: &dyn Fn(&CellResult) -> Option<Estimate>,
) -> Picture {
    let mut firsts: Vec<&str> = Vec::new();
    let mut lines: Vec<(String, Vec<Dot>)> = Vec::new();
    for (cell, result) in results.iter().enumerate() {
        let first = result.cell.first().map_or("", |(_, value)| value.as_str());
        let x = firsts.iter().position(|it| *it == first).unwrap_or_else(|| {
            firsts.push(first);
            firsts.len() - 1
        });
        let others = combination(result.cell.get(1..).unwrap_or_default());
        let line = lines.iter().position(|(name, _)| *name == others).unwrap_or_else(|| {
            lines.push((others, Vec::new()));
            lines.len() - 1
        });
        if let Some((y, range, total, example)) = value(result) {
            let place = Place { cell, example };
            lines[line].1.push(Dot { x: x as f64, y, range, total, place });
        }
    }
    let most = lines.iter().flat_map(|(_, dots)| dots).map(|dot| dot.range.1).fold(0.0, f64::max);
    let to = unit.top(most);
    let ticks = [0.0, 0.25, 0.5, 0.75, 1.0].map(|it| (it * to, unit.show(it * to))).into();
    let y = Scale { title: title.to_string(), from: 0.0, to, is_log: false, ticks };
    let axis =
        results.first().and_then(|result| result.cell.first()).map(|(name, _)| labels::axis(name));
    let x = categories(axis.unwrap_or_default(), firsts.into_iter().map(labels::value));
    draw(x, y, lines, &|dot| dot.says(combination(&results[dot.place.cell].cell), unit))
}

fn draw(
    x: Scale,
    y: Scale,
    lines: Vec<(String, Vec<Dot>)>,
    says: &dyn Fn(&Dot) -> String,
) -> Picture {
    let chart = Chart { x, y, ..Chart::default() };
    let mut picture = Picture { chart, places: Vec::new(), failed: None };
    for (name, dots) in lines {
        let mark = |dot: &Dot| {
            let (low, high) = dot.range;
            Mark { x: dot.x, y: dot.y, low, high, title: says(dot) }
        };
        picture.chart.lines.push(Series { name, marks: dots.iter().map(mark).collect() });
        picture.places.push(dots.iter().map(|dot| dot.place).collect());
    }
    picture
}

/// The cells one beside the other.
fn cells(results: &[CellResult]) -> Scale {
    let names = results.first().map(|it| it.cell.iter().map(|(name, _)| labels::axis(name)));
    let title = names.map(|names| names.collect::<Vec<_>>().join(", ")).unwrap_or_default();
    let values = results.iter().map(|result| {
        result.cell.iter().map(|(_, value)| labels::value(value)).collect::<Vec<_>>().join(", ")
    });
    categories(&title, values)
}

fn categories(title: &str, names: impl Iterator<Item = String>) -> Scale {
    let ticks: Vec<(f64, String)> = (0u32..).map(f64::from).zip(names).collect();
    let to = ticks.len() as f64 - 0.5;
    Scale { title: title.to_string(), from: -0.5, to, is_log: false, ticks }
}

/// A scale of times with a mark at every power of ten; where that is too few, also at twice and five
/// times that.
fn log_times(title: &str, from: f64, to: f64) -> Scale {
    let steps: &[f64] = if to > from * 300.0 { &[1.0] } else { &[1.0, 2.0, 5.0] };
    let mut ticks = Vec::new();
    let mut power = 1.0;
    while power <= to {
        let marks = steps.iter().map(|step| step * power).filter(|it| (from..=to).contains(it));
        ticks.extend(marks.map(|it| (it, time(it))));
        power *= 10.0;
    }
    Scale { title: title.to_string(), from, to, is_log: true, ticks }
}

/// Two digits that count, but no more than two decimals.
fn digits(value: f64) -> String {
    let unit = match value {
        9.95.. => 1.0,
        0.995.. => 10.0,
        _ => 100.0,
    };
    number((value * unit).round() / unit)
}

/// A time for people: `8 ms`, `1.3 s`.
pub fn time(micros: f64) -> String {
    match micros {
        1_000_000.0.. => format!("{} s", digits(micros / 1_000_000.0)),
        100.0.. => format!("{} ms", digits(micros / 1_000.0)),
        _ => "immediately".to_string(),
    }
}

/// A share for people.
pub fn percent(share: f64) -> String {
    // What was observed is never rounded to 0%.
    let percent = share * 100.0;
    format!("{}%", if share < RARE { significant(percent, 1) } else { digits(percent) })
}

/// A number with this many significant digits, or more if they are all before the point.
pub(crate) fn significant(value: f64, digits: u32) -> String {
    let mut unit = 1.0;
    while value * unit < f64::from(10_u32.pow(digits - 1)) && unit < 1e6 {
        unit *= 10.0;
    }
    crate::csv::decimal((value * unit).round() / unit)
}

fn estimate_text(
    place: impl Display,
    value: impl Display,
    low: impl Display,
    high: impl Display,
) -> String {
    format!("{place}: {value} ({low} to {high})")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_have_two_digits_that_count() {
        assert_eq!(
            [0.0, 55.0, 8_040.0, 123_456.0, 1_364_000.0].map(time),
            ["immediately", "immediately", "8 ms", "123 ms", "1.4 s"]
        );
        assert_eq!(
            [0.0, 0.000_02, 0.000_1, 0.0123, 0.5, 1.0].map(percent),
            ["0%", "0.002%", "0.01%", "1.2%", "50%", "100%"]
        );
    }
}
