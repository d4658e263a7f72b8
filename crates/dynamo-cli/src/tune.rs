//! `dynamo tune`: the page's "Choose N, R and W" in a terminal.

mod report;

use std::path::PathBuf;

use dynamo_lab::csv;
use dynamo_lab::study::Sweep;
use dynamo_lab::tune::{Depth, Inputs, Rating, TuneInput, Tuning};
use dynamo_sim::rate::Rate;
use rayon::prelude::*;

use crate::output::{self, send};
use crate::{Outcome, Verdict, print, progress, table};

#[derive(clap::Args)]
#[command(group = clap::ArgGroup::new("places").multiple(true))]
pub struct Arguments {
    /// What must hold: none, or any of fresh (reads see acknowledged writes of their data centre),
    /// fresh-everywhere, durable (a write survives one lost disk) and available (requests succeed
    /// with one node down) [default: fresh,durable,available]
    #[arg(long, value_name = "LIST")]
    require: Option<String>,
    /// dynamo, riak, cassandra or scylladb [default: dynamo]
    #[arg(long, value_name = "NAME")]
    system: Option<String>,
    /// The number of nodes [default: 5]
    #[arg(long, value_name = "COUNT")]
    nodes: Option<String>,
    /// The number of data centres that they are spread over [default: 1, or one for each name]
    #[arg(long, alias = "data-centers", value_name = "COUNT", group = "places")]
    data_centres: Option<String>,
    /// Their names, such as us-east,us-west,eu-west; the last one fails [default: dc1,dc2,...]
    #[arg(long, value_name = "LIST", group = "places")]
    names: Option<String>,
    /// The additional one-way delay between data centres [default: 40ms]
    #[arg(long, value_name = "TIME", requires = "places")]
    delay: Option<String>,
    /// The pairs with another delay, such as "us-east us-west: 30ms, us-west eu-west: 65ms"
    #[arg(long, value_name = "LIST", requires = "places")]
    delays: Option<String>,
    /// The median latency of one message, one way; with --measured-at, of a read [default: 4ms]
    #[arg(long, value_name = "TIME")]
    p50: Option<String>,
    /// Its 99th percentile [default: 15ms]
    #[arg(long, value_name = "TIME")]
    p99: Option<String>,
    /// The configuration at which you measured request latencies, such as 3/2/2, 6/2/2/local or
    /// 3/QUORUM/ONE; the model is fitted to them
    #[arg(long, value_name = "N/R/W", requires = "p50", requires = "p99")]
    measured_at: Option<String>,
    /// The measured median latency of a write [default: follows from the reads]
    #[arg(long, value_name = "TIME")]
    write_p50: Option<String>,
    /// Its 99th percentile
    #[arg(long, value_name = "TIME")]
    write_p99: Option<String>,
    /// The time of a write to disk; a read takes 30% of it [default: 1ms]
    #[arg(long, value_name = "TIME")]
    disk: Option<String>,
    /// The share of requests that are reads, such as 90% or 0.9 [default: 50%]
    #[arg(long, value_name = "SHARE", value_parser = percent)]
    reads: Option<String>,
    /// The requests per second of all clients together [default: 200, or fewer with slow disks or
    /// a slow network]
    #[arg(long, value_name = "COUNT")]
    rate: Option<String>,
    /// The number of keys that they are spread over [default: 100]
    #[arg(long, value_name = "COUNT")]
    keys: Option<String>,
    /// How long a client waits for a response [default: 60s for Dynamo and Riak, 2s for Cassandra
    /// and ScyllaDB]
    #[arg(long, value_name = "TIME")]
    timeout: Option<String>,
    /// none, one-down, two-down, partition or data-centre-lost [default: none]
    #[arg(long, value_name = "SCENARIO")]
    failure: Option<String>,
    /// The time within which requests must succeed [default: 300ms]
    #[arg(long, value_name = "TIME")]
    target: Option<String>,
    /// The percentile at which the target applies: 95, 99 or 99.9 [default: 99.9]
    #[arg(long, value_name = "PERCENTILE")]
    percentile: Option<String>,
    /// A configuration of your own to compare, such as 3/1/1, 3/2/2/sloppy, 6/2/2/local or
    /// 3/ONE/QUORUM; up to four times
    #[arg(long, value_name = "N/R/W")]
    candidate: Vec<String>,
    /// Runs for each row [default: enough for the percentile, if reads and writes are each at least 5%]
    #[arg(long, value_name = "COUNT")]
    runs: Option<String>,
    /// The seed of the first run [default: 0]
    #[arg(long, value_name = "SEED")]
    seed: Option<String>,
    /// Also print the table of all configurations
    #[arg(long)]
    all: bool,
    /// Write that table as CSV; `-` is standard output
    #[arg(long, value_name = "FILE")]
    csv: Option<PathBuf>,
}

/// As in scripts, a share without a percent sign is a fraction.
fn percent(text: &str) -> Outcome<String> {
    let share =
        Rate::share(&text.replace(',', ".")).map_err(|expected| format!("expected {expected}"))?;
    let share = share.to_string().parse::<f64>().map_err(|error| error.to_string())?;
    Ok(csv::decimal(share * 100.0))
}

impl Arguments {
    fn inputs(&self) -> Outcome<Inputs> {
        let options = [
            (TuneInput::Nodes, &self.nodes),
            (TuneInput::DataCentres, &self.data_centres),
            (TuneInput::Names, &self.names),
            (TuneInput::Delay, &self.delay),
            (TuneInput::Delays, &self.delays),
            (TuneInput::Median, &self.p50),
            (TuneInput::P99, &self.p99),
            (TuneInput::Reads, &self.reads),
            (TuneInput::Rate, &self.rate),
            (TuneInput::Keys, &self.keys),
            (TuneInput::Timeout, &self.timeout),
            (TuneInput::Failure, &self.failure),
            (TuneInput::Target, &self.target),
            (TuneInput::Percentile, &self.percentile),
            (TuneInput::System, &self.system),
            (TuneInput::Require, &self.require),
            (TuneInput::Disk, &self.disk),
            (TuneInput::MeasuredAt, &self.measured_at),
            (TuneInput::WriteMedian, &self.write_p50),
            (TuneInput::WriteP99, &self.write_p99),
            (TuneInput::Runs, &self.runs),
            (TuneInput::Seed, &self.seed),
        ];
        let given = options.iter().filter_map(|(input, text)| Some((*input, text.as_deref()?)));
        let candidates = self.candidate.iter().map(|text| (TuneInput::Candidates, text.as_str()));
        Inputs::read(&given.chain(candidates).collect::<Vec<_>>())
            .map_err(|(input, error)| format!("--{}: {error}", input.name()))
    }
}

pub fn tune(arguments: &Arguments) -> Outcome<Verdict> {
    let mut tuning = Tuning::new(arguments.inputs()?);
    output::check(&[&arguments.csv], &[])?;
    let depth = if arguments.all || arguments.csv.is_some() { Depth::All } else { Depth::Table };
    while let Some((study, seeds)) = tuning.next(depth) {
        tuning.add(&run(study, seeds)?);
    }
    let advice = tuning.advice().ok_or("The simulation ended without a result.")?;
    match &arguments.csv {
        Some(path) => {
            send(path, &csv(&tuning))?;
            note!("{}", report::choice(&advice).trim_end());
        }
        None => print(&report::text(&tuning, &advice, arguments.all))?,
    }
    let results: Vec<_> = tuning.trials().iter().map(|it| it.result.clone()).collect();
    let truncation = dynamo_lab::result::truncation_warning(&results);
    Ok(truncation.inspect(|it| note!("{it}")).map_or(Verdict::Holds, |_| Verdict::Truncated))
}

/// Runs the same batches as the page's workers, on all cores.
fn run(mut study: Sweep, seeds: u64) -> Outcome<Sweep> {
    let total = seeds * study.results().len() as u64;
    let bar = progress::bar(total - study.runs());
    while study.runs() < total {
        // In rounds, so that memory is bounded.
        let end = total.min(study.runs() + 64 * rayon::current_num_threads() as u64);
        let batches: Vec<_> = (study.runs()..end).map(|run| study.batch(run..run + 1)).collect();
        let finished = batches.into_par_iter().map(|batch| batch.run().inspect(|_| bar.inc(1)));
        study.add(&mut finished.collect::<Option<_>>().ok_or("A generated script is invalid.")?);
    }
    Ok(study)
}

/// The columns of `sweep`, then the verdict, the intervals, each side's estimates, the unmet
/// requirements and the counts that the shares are of.
fn csv(tuning: &Tuning) -> String {
    const NAMES: [&str; 5] =
        ["get_tail_ms", "put_tail_ms", "failed_percent", "stale_percent", "lost_percent"];
    let rows = tuning.rows();
    let results: Vec<_> = rows.iter().map(|row| row.trial.result.clone()).collect();
    let mut lines = table::csv_rows(&results);
    lines[0].extend(["verdict", "example_seed"].map(String::from));
    lines[0].extend(NAMES[..3].iter().map(ToString::to_string));
    lines[0].extend(NAMES.iter().flat_map(|name| ["low", "high"].map(|it| format!("{name}_{it}"))));
    lines[0].extend(
        ["isolated", "other"].iter().flat_map(|it| NAMES.map(|name| format!("{it}_{name}"))),
    );
    let columns = lines[0].len();
    lines[0].push("unmet".into());
    let field = |value: Option<f64>| value.map(csv::decimal).unwrap_or_default();
    for (line, row) in lines[1..].iter_mut().zip(&rows) {
        line.push(String::from(match row.verdict {
            Rating::Recommended => "best",
            Rating::Unbeaten => "unbeaten",
            Rating::Beaten => "beaten",
            Rating::TooSlow => "too-slow",
            Rating::Unavailable => "requests-fail",
            _ => "",
        }));
        line.push(row.trial.example.map(|it| it.seed.to_string()).unwrap_or_default());
        line.extend(row.trial.figures.columns[..3].iter().map(|it| field(it.value)));
        line.extend(row.trial.figures.columns.iter().flat_map(|it| [it.low, it.high].map(field)));
        line.extend(
            row.trial.sides.iter().flat_map(|(_, it)| &it.columns).map(|it| field(it.value)),
        );
        line.resize(columns, String::new());
        line.push(row.unmet.names(" "));
    }
    table::append_denominators(&mut lines, &results);
    csv::document(&lines)
}
