//! `dynamo timeline`: what the clients of one run experienced over time.

use std::path::{Path, PathBuf};

use dynamo_core::Duration;
use dynamo_lab::csv;
use dynamo_lab::health::figures::Figures;
use dynamo_lab::health::{Timeline, chart, describe, interval_for};
use dynamo_sim::Run;
use dynamo_sim::script::unused_settings;

use crate::play::{report_missing_targets, warn_about_rejected_lines};
use crate::{Outcome, Source, Verdict, as_played, output, print, write};

/// The shortest interval. Replicas are counted this often.
const SHORTEST: Duration = dynamo_check::audit::health::SAMPLE_EVERY;

#[derive(clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    source: Source,
    /// Write one row per interval to this file; `-` prints them
    #[arg(long, value_name = "FILE")]
    csv: Option<PathBuf>,
    /// Draw the health chart in this file; `-` prints it
    #[arg(long, value_name = "FILE")]
    svg: Option<PathBuf>,
    /// The length of an interval, such as 500ms [default: at most 60 intervals]
    #[arg(long, value_name = "TIME", value_parser = interval)]
    interval: Option<Duration>,
}

fn interval(text: &str) -> Outcome<Duration> {
    let length = dynamo_sim::time::duration(text).map_err(|it| format!("expected {it}"))?;
    (length >= SHORTEST).then_some(length).ok_or_else(|| format!("expected at least {SHORTEST}"))
}

pub fn timeline(arguments: &Arguments) -> Outcome<Verdict> {
    let Arguments { source, csv, svg, interval } = arguments;
    let is_printed = |path: &Option<PathBuf>| path.as_deref() == Some(Path::new("-"));
    if is_printed(csv) && is_printed(svg) {
        return Err("Only one of --csv and --svg can be `-`. Give the other a file name.".into());
    }
    let (_, saved) = source.read_file()?;
    output::check(&[csv, svg], &[source.path()])?;
    let script = as_played(&saved);
    unused_settings(&script, &[]).iter().for_each(|warning| note!("warning: {warning}"));
    let run = Run::new(script);
    warn_about_rejected_lines(&run);
    let until = run.script().horizon().min(run.known_until());
    let timeline = Timeline::of(&run, until, interval.unwrap_or_else(|| interval_for(until)));
    if timeline.total.requests() == 0 {
        return Err(format!(
            "{}: the script has no requests; add a line such as `at 0s workload rate=50 \
             length=30s`",
            source.name()
        ));
    }
    let output = |path: &Path, text: &str| match path == Path::new("-") {
        true => print(text),
        false => write(path, text),
    };
    if let Some(path) = csv {
        output(path, &csv::document(&timeline.rows()))?;
    }
    if let Some(path) = svg {
        let title =
            run.script().title().map_or("Health".into(), |title| format!("Health: {title}"));
        output(path, &chart::svg(&[(String::new(), timeline.clone())], &title, &colour))?;
    }
    if csv.is_none() && svg.is_none() {
        print(&text(&timeline))?;
    }
    let verdict = run.truncation().map_or(Verdict::Holds, |truncation| {
        note!("{}: {truncation}", source.name());
        Verdict::Truncated
    });
    Ok(if report_missing_targets(source, &run) { Verdict::MissingTarget } else { verdict })
}

/// The rows in aligned columns, then the faults and the figures.
fn text(timeline: &Timeline) -> String {
    let rows = timeline.rows();
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..rows[0].len() - 1).map(width).chain([0]).collect();
    let line = |row: &Vec<String>| {
        let cells = row.iter().zip(&widths).map(|(cell, width)| format!("{cell:>width$}"));
        cells.collect::<Vec<_>>().join("  ").trim_end().to_string()
    };
    let figures = Figures::of(&[(String::new(), timeline.clone())]);
    let notes = timeline.bands.iter().map(describe).chain(figures.lines());
    rows.iter().map(line).chain([String::new()]).chain(notes).map(|it| it + "\n").collect()
}

/// A colour of the page's light theme, which its style sheet declares first.
fn colour(name: &str) -> String {
    let value =
        dynamo_scene::STYLE.split(&format!(" {name}: ")).nth(1).and_then(|it| it.split(';').next());
    value.unwrap_or_default().into()
}
