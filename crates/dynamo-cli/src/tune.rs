//! `dynamo tune`: the laboratory's "Choose N, R and W" in a terminal.

use std::path::PathBuf;

use dynamo_lab::csv;
use dynamo_lab::study::Study;
use dynamo_lab::tune::{Figure, Figures, Input, Inputs, Row, Table, Tuning, Verdict as Rating};
use dynamo_sim::script::Rate;
use rayon::prelude::*;

use crate::experiment::send;
use crate::{Outcome, Verdict, print, progress, table};

#[derive(clap::Args)]
pub struct Arguments {
    /// The number of nodes [default: 5]
    #[arg(long, value_name = "COUNT")]
    nodes: Option<String>,
    /// The number of data centres that they are spread over [default: 1]
    #[arg(long, alias = "data-centers", value_name = "COUNT")]
    data_centres: Option<String>,
    /// The additional one-way delay between data centres [default: 40ms]
    #[arg(long, value_name = "TIME", requires = "data_centres")]
    delay: Option<String>,
    /// The median latency of one message, one way [default: 4ms]
    #[arg(long, value_name = "TIME")]
    p50: Option<String>,
    /// Its 99th percentile [default: 15ms]
    #[arg(long, value_name = "TIME")]
    p99: Option<String>,
    /// The share of requests that are reads, such as 90% or 0.9 [default: 50%]
    #[arg(long, value_name = "SHARE", value_parser = percent)]
    reads: Option<String>,
    /// none, one-down, two-down, partition or data-centre-lost [default: none]
    #[arg(long, value_name = "SCENARIO")]
    failure: Option<String>,
    /// The time within which requests must succeed [default: 300ms]
    #[arg(long, value_name = "TIME")]
    target: Option<String>,
    /// The percentile at which the target applies: 95, 99 or 99.9 [default: 99.9]
    #[arg(long, value_name = "PERCENTILE")]
    percentile: Option<String>,
    /// Runs for each row [default: enough for the percentile]
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u64).range(1..=1_000_000))]
    runs: Option<u64>,
    /// Write the table as CSV; `-` is standard output
    #[arg(long, value_name = "FILE")]
    csv: Option<PathBuf>,
}

/// As in scripts, a share without a percent sign is a fraction.
fn percent(text: &str) -> Outcome<String> {
    let share = Rate::share(text).map_err(|expected| format!("expected {expected}"))?;
    let share = share.to_string().parse::<f64>().map_err(|error| error.to_string())?;
    Ok(csv::decimal(share * 100.0))
}

impl Arguments {
    fn inputs(&self) -> Outcome<Inputs> {
        let options = [
            (Input::Nodes, &self.nodes),
            (Input::DataCentres, &self.data_centres),
            (Input::Delay, &self.delay),
            (Input::Median, &self.p50),
            (Input::P99, &self.p99),
            (Input::Reads, &self.reads),
            (Input::Failure, &self.failure),
            (Input::Target, &self.target),
            (Input::Percentile, &self.percentile),
        ];
        let given = options.iter().filter_map(|(input, text)| Some((*input, text.as_deref()?)));
        Inputs::read(&given.collect::<Vec<_>>())
            .map_err(|(input, error)| format!("--{}: {error}", input.name()))
    }
}

pub fn tune(arguments: &Arguments) -> Outcome<Verdict> {
    let tuning = Tuning::new(arguments.inputs()?)?;
    let study = run(&tuning, arguments.runs.unwrap_or(tuning.seeds()))?;
    let table = tuning.table(&study);
    match &arguments.csv {
        Some(path) => {
            send(path, &csv(&study, &table))?;
            eprintln!("{}", table.summary);
        }
        None => print(&text(&tuning, &table))?,
    }
    let truncation = dynamo_lab::result::truncation_warning(study.results());
    Ok(truncation.map_or(Verdict::Holds, |_| Verdict::Truncated))
}

/// Runs the same batches as the page's workers, on all cores.
fn run(tuning: &Tuning, seeds: u64) -> Outcome<Study> {
    let mut study = tuning.study();
    let total = seeds * study.results().len() as u64;
    let bar = progress::bar(total);
    while study.runs() < total {
        // In rounds, so that memory is bounded.
        let end = total.min(study.runs() + 64 * rayon::current_num_threads() as u64);
        let batches: Vec<_> = (study.runs()..end).map(|run| study.batch(run..run + 1)).collect();
        let finished = batches.into_par_iter().map(|batch| batch.run().inspect(|_| bar.inc(1)));
        study.add(&mut finished.collect::<Option<_>>().ok_or("A generated script is invalid.")?);
    }
    Ok(study)
}

fn text(tuning: &Tuning, table: &Table) -> String {
    let percentile = tuning.inputs().text(Input::Percentile);
    let (read, write) = (format!("read p{percentile}"), format!("write p{percentile}"));
    let header = ["n", "r", "w", "mode", &read, &write, "failed", "stale", "lost", "verdict"];
    let mut lines = vec![header.map(String::from).to_vec()];
    let cells = |figures: &Figures| {
        figures.columns.clone().map(|Figure { value, text, uncertainty, .. }| match value {
            _ if uncertainty.is_empty() => text,
            Some(0.0) => format!("{text} {uncertainty}"),
            _ => format!("{text} ({uncertainty})"),
        })
    };
    for Row { configuration: it, figures, sides, verdict, .. } in &table.rows {
        let mut line = vec![it.n.to_string(), it.r.to_string(), it.w.to_string()];
        line.push(it.mode.to_string());
        line.extend(cells(figures));
        line.push(match verdict {
            Rating::Beaten(by) => {
                format!("{}, beaten by {}", verdict.label(), table.rows[*by].configuration)
            }
            _ => verdict.label().into(),
        });
        lines.push(line);
        for (name, figures) in sides {
            let start = ["", "", "", &format!("  {}", name.to_lowercase())].map(String::from);
            lines.push(start.into_iter().chain(cells(figures)).collect());
        }
    }
    let width = |column: usize| {
        lines.iter().filter_map(|line| line.get(column)).map(|it| it.chars().count()).max()
    };
    let widths: Vec<usize> = (0..header.len()).filter_map(width).collect();
    let line = |line: &Vec<String>| {
        let cells = line.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}  "));
        cells.collect::<String>().trim_end().to_owned() + "\n"
    };
    format!(
        "{}\n\n{}\n{}\nRanges are 95% confidence intervals. On the page: #{}\n",
        tuning.description(),
        lines.iter().map(line).collect::<String>(),
        table.summary,
        tuning.inputs().fragment(),
    )
}

/// The columns of `sweep`, then the verdict, the intervals and each side's estimates.
fn csv(study: &Study, table: &Table) -> String {
    const NAMES: [&str; 5] =
        ["get_tail_ms", "put_tail_ms", "failed_percent", "stale_percent", "lost_percent"];
    let mut lines = table::csv_rows(study.results());
    lines[0].extend(["verdict", "example_seed"].map(String::from));
    lines[0].extend(NAMES[..3].iter().map(ToString::to_string));
    lines[0].extend(NAMES.iter().flat_map(|name| ["low", "high"].map(|it| format!("{name}_{it}"))));
    lines[0].extend(
        ["isolated", "other"].iter().flat_map(|it| NAMES.map(|name| format!("{it}_{name}"))),
    );
    let columns = lines[0].len();
    let field = |value: Option<f64>| value.map(csv::decimal).unwrap_or_default();
    for (line, row) in lines[1..].iter_mut().zip(&table.rows) {
        line.push(String::from(match row.verdict {
            Rating::Recommended => "best",
            Rating::Unbeaten => "unbeaten",
            Rating::Beaten(_) => "beaten",
            Rating::TooSlow => "too-slow",
            Rating::Unavailable => "requests-fail",
            _ => "",
        }));
        line.push(row.example.map(|it| it.seed.to_string()).unwrap_or_default());
        line.extend(row.figures.columns[..3].iter().map(|it| field(it.value)));
        line.extend(row.figures.columns.iter().flat_map(|it| [it.low, it.high].map(field)));
        line.extend(row.sides.iter().flat_map(|(_, it)| &it.columns).map(|it| field(it.value)));
        line.resize(columns, String::new());
    }
    csv::document(&lines)
}
