//! What the user enters, in the form, a link or a terminal.

use std::fmt::Display;

use dynamo_core::{Duration, Strictness};
use dynamo_sim::english;
use dynamo_sim::rate::Rate;
use dynamo_sim::script::{MAX_NODES, Workload, ZoneDelay, ZoneDelays};
use dynamo_sim::time::duration;
use strum::{EnumString, IntoStaticStr, VariantArray};

use super::{Configuration, Requirement, Requirements, Scenario, parse};
use crate::csv::decimal;
use crate::data_centres::{Geography, MAX_DELAY};

pub(super) const MAX_DATA_CENTRES: u16 = 5;
const DEFAULT_DELAY: Duration = Duration::millis(40);
/// With these, the scaled timeouts stay below the simulator's limit of a minute.
pub(super) const MAX_LATENCY: Duration = Duration::seconds(2);
pub(super) const MAX_DISK: Duration = Duration::millis(100);
const MAX_TARGET: Duration = Duration::seconds(60);
const MAX_TIMEOUT: Duration = Duration::seconds(60);
const DEFAULT_KEYS: u16 = 100;
const MAX_RUNS: u32 = 1_000_000;

/// The database that the advice is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum System {
    /// Dynamo or Riak.
    Dynamo,
    /// Cassandra or ScyllaDB, which have no sloppy quorum and do not forward writes.
    Cassandra,
}

impl System {
    /// The system's name in links and options.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The system's label in the form.
    pub fn label(self) -> &'static str {
        match self {
            System::Dynamo => "Dynamo or Riak",
            System::Cassandra => "Cassandra or ScyllaDB",
        }
    }
}

/// One of the inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[expect(missing_docs, reason = "`label` describes them")]
pub enum TuneInput {
    Nodes,
    DataCentres,
    Names,
    Delay,
    Delays,
    #[strum(serialize = "p50")]
    Median,
    P99,
    Reads,
    Rate,
    Keys,
    Timeout,
    Failure,
    Target,
    Percentile,
    System,
    Require,
    Disk,
    MeasuredAt,
    #[strum(serialize = "write-p50")]
    WriteMedian,
    WriteP99,
    #[strum(serialize = "candidate")]
    Candidates,
    Runs,
    Seed,
}

impl TuneInput {
    /// Its name in links and options.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The input's label in the form.
    pub fn label(self) -> &'static str {
        match self {
            TuneInput::Nodes => "Nodes",
            TuneInput::DataCentres => "Data centres",
            TuneInput::Names => "Their names",
            TuneInput::Delay => "Delay (ms)",
            TuneInput::Delays => "Pairs with another delay (ms)",
            TuneInput::Median => "p50 (ms)",
            TuneInput::P99 => "p99 (ms)",
            TuneInput::Reads => "Reads (%)",
            TuneInput::Rate => "Requests/s",
            TuneInput::Keys => "Keys",
            TuneInput::Timeout => "Timeout (ms)",
            TuneInput::Failure => "Failure",
            TuneInput::Target => "Target (ms)",
            TuneInput::Percentile => "Percentile",
            TuneInput::System => "System",
            TuneInput::Require => "What must hold",
            TuneInput::Disk => "Disk write (ms)",
            TuneInput::MeasuredAt => "At N/R/W",
            TuneInput::WriteMedian => "Write p50 (ms)",
            TuneInput::WriteP99 => "Write p99 (ms)",
            TuneInput::Candidates => "Candidates",
            TuneInput::Runs => "Runs",
            TuneInput::Seed => "First seed",
        }
    }
}

/// A cluster, its traffic and requirements that do not contradict each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inputs {
    pub(super) nodes: u16,
    pub(super) data_centres: u16,
    /// The names of the first data centres. The others are numbered.
    pub(super) names: Vec<String>,
    /// Added to each message between data centres, unless `delays` lists their pair.
    pub(super) delay: Duration,
    pub(super) delays: ZoneDelays,
    /// Of one message in one direction, or of a read if `measured_at` is set.
    pub(super) median: Duration,
    pub(super) p99: Duration,
    pub(super) reads: Rate,
    /// Requests per second, if the user has entered them.
    pub(super) entered_rate: Option<u16>,
    pub(super) keys: u16,
    /// How long a client waits, if the user has entered that.
    pub(super) entered_timeout: Option<Duration>,
    pub(super) scenario: Scenario,
    pub(super) target: Duration,
    /// In thousandths.
    pub(super) percentile: u64,
    pub(super) system: System,
    pub(super) required: Requirements,
    /// One write to disk.
    pub(super) disk: Duration,
    /// The configuration at which the latencies of requests were measured.
    pub(super) measured_at: Option<Configuration>,
    pub(super) write_median: Option<Duration>,
    pub(super) write_p99: Option<Duration>,
    /// The user's own configurations, to compare with the advice.
    pub(super) candidates: Vec<Configuration>,
    /// The runs of a full trial, if the user has chosen them.
    pub(super) runs: Option<u32>,
    /// The seed of the first run of each trial.
    pub(super) first_seed: u32,
}

impl Default for Inputs {
    /// The default cluster, and the paper's service level agreement (2.2).
    fn default() -> Self {
        Inputs {
            nodes: 5,
            data_centres: 1,
            names: Vec::new(),
            delay: DEFAULT_DELAY,
            delays: ZoneDelays::default(),
            median: Duration::millis(4),
            p99: Duration::millis(15),
            reads: Workload::default().reads,
            entered_rate: None,
            keys: DEFAULT_KEYS,
            entered_timeout: None,
            scenario: Scenario::None,
            target: Duration::millis(300),
            percentile: 999,
            system: System::Dynamo,
            required: Requirements::default()
                .with(Requirement::Fresh, true)
                .with(Requirement::Durable, true)
                .with(Requirement::Available, true),
            disk: Duration::millis(1),
            measured_at: None,
            write_median: None,
            write_p99: None,
            candidates: Vec::new(),
            runs: None,
            first_seed: 0,
        }
    }
}

impl Inputs {
    /// The defaults with these changes. A number without a unit is in milliseconds or percent.
    /// Each text for the candidates adds to them. Without a number of data centres, their names give it.
    pub fn read(texts: &[(TuneInput, &str)]) -> Result<Inputs, (TuneInput, String)> {
        let mut inputs = Inputs::default();
        // Configurations depend on the numbers of nodes and data centres.
        let is_configuration = |it| matches!(it, TuneInput::MeasuredAt | TuneInput::Candidates);
        for is_late in [false, true] {
            for (input, text) in texts.iter().filter(|it| is_configuration(it.0) == is_late) {
                inputs.set(*input, text.trim()).map_err(|error| (*input, error))?;
            }
            if texts.iter().all(|(input, _)| *input != TuneInput::DataCentres) {
                inputs.data_centres = inputs.names.len().max(1) as u16;
            }
        }
        inputs.contradiction().map_or(Ok(inputs), Err)
    }

    fn set(&mut self, input: TuneInput, text: &str) -> Result<(), String> {
        let count = |most: u16| parse::whole_number(text, 1, most.into()).map(|count| count as u16);
        let time = |least, most| parse::time_between(text, Duration::micros(least), most);
        let optional = || (!text.is_empty()).then(|| time(1, MAX_LATENCY)).transpose();
        match input {
            TuneInput::Nodes => self.nodes = count(MAX_NODES)?,
            TuneInput::DataCentres => self.data_centres = count(MAX_DATA_CENTRES)?,
            TuneInput::Names => self.names = parse::names(text)?,
            TuneInput::Delay => self.delay = time(0, MAX_DELAY)?,
            TuneInput::Delays => self.delays = parse::delays(text)?,
            TuneInput::Median => self.median = time(1, MAX_LATENCY)?,
            TuneInput::P99 => self.p99 = time(1, MAX_LATENCY)?,
            TuneInput::Target => self.target = time(1, MAX_TARGET)?,
            TuneInput::Disk => self.disk = time(1, MAX_DISK)?,
            TuneInput::Rate if text.is_empty() => self.entered_rate = None,
            TuneInput::Rate => self.entered_rate = Some(count(Workload::MAX_RATE)?),
            TuneInput::Keys => self.keys = count(Workload::MAX_KEYS)?,
            TuneInput::Timeout if text.is_empty() => self.entered_timeout = None,
            TuneInput::Timeout => self.entered_timeout = Some(time(1, MAX_TIMEOUT)?),
            TuneInput::Runs if text.is_empty() => self.runs = None,
            TuneInput::Runs => self.runs = Some(parse::whole_number(text, 1, MAX_RUNS)?),
            TuneInput::Seed if text.is_empty() => self.first_seed = 0,
            TuneInput::Seed => self.first_seed = parse::whole_number(text, 0, u32::MAX)?,
            TuneInput::WriteMedian => self.write_median = optional()?,
            TuneInput::WriteP99 => self.write_p99 = optional()?,
            TuneInput::MeasuredAt if text.is_empty() => self.measured_at = None,
            TuneInput::MeasuredAt => self.measured_at = Some(parse::configuration(text, self)?),
            TuneInput::Candidates => {
                for candidate in text.split(',').filter(|it| !it.is_empty()) {
                    self.add_candidate(candidate.trim())?;
                }
            }
            TuneInput::Require => {
                self.required = parse::requirements(text).ok_or(
                    "Enter none, or any of fresh, fresh-everywhere, durable and available with commas.",
                )?;
            }
            TuneInput::System => {
                self.system = match &*text.to_ascii_lowercase() {
                    "dynamo" | "riak" => System::Dynamo,
                    "cassandra" | "scylla" | "scylladb" => System::Cassandra,
                    _ => return Err("Enter dynamo, riak, cassandra or scylladb.".into()),
                }
            }
            TuneInput::Reads => {
                let text = &parse::with_point(text)?;
                let percent = format!("{}%", text.strip_suffix('%').unwrap_or(text));
                self.reads = Rate::share(&percent).map_err(|_| "Enter a share from 0% to 100%.")?;
            }
            TuneInput::Failure => {
                let found = Scenario::CHOICES.into_iter().find(|choice| choice.name() == text);
                self.scenario = found
                    .ok_or("Enter none, one-down, two-down, partition or data-centre-lost.")?;
            }
            TuneInput::Percentile => {
                self.percentile = match text.trim_start_matches('p') {
                    "95" => 950,
                    "99" => 990,
                    "99.9" | "99,9" => 999,
                    _ => return Err("Enter 95, 99 or 99.9.".into()),
                }
            }
        }
        Ok(())
    }

    /// The number of nodes.
    pub fn nodes(&self) -> u8 {
        self.nodes as u8
    }

    /// The number of data centres.
    pub fn data_centres(&self) -> u8 {
        self.data_centres as u8
    }

    /// The names of the data centres and the delays between them.
    pub(super) fn geography(&self) -> Geography {
        let name = |index: usize| self.names.get(index).cloned().unwrap_or_else(|| numbered(index));
        let names = (0..self.data_centres.into()).map(name).collect();
        Geography { names, usual_delay: self.delay, delays: self.delays.clone() }
    }

    /// A name or a pair that does not fit the data centres.
    fn wrong_geography(&self) -> Option<(TuneInput, String)> {
        let count = usize::from(self.data_centres);
        let names = self.geography().names;
        if self.names.len() > count {
            let most = english::counted(count, "name");
            return Some((
                TuneInput::Names,
                format!("Enter at most {most}, or more data centres."),
            ));
        }
        if let Some(name) = names[self.names.len()..].iter().find(|name| self.names.contains(name))
        {
            let error = format!("Two data centres are called {name}. Enter a name for each.");
            return Some((TuneInput::Names, error));
        }
        let unknown = self.delays.unknown_zone(&|name| names.iter().any(|known| known == name))?;
        let known = english::listed(&names);
        let error =
            format!("No data centre is called {unknown}. Enter pairs of {known}, or other names.");
        Some((TuneInput::Delays, error))
    }

    /// Whether the user has stated this requirement.
    pub(super) fn requires(&self, requirement: Requirement) -> bool {
        let is_everywhere = self.required.has(Requirement::FreshEverywhere);
        match requirement {
            Requirement::Failure | Requirement::Target => true,
            Requirement::FreshEverywhere => is_everywhere && self.data_centres > 1,
            Requirement::Fresh if is_everywhere => true,
            _ => self.required.has(requirement),
        }
    }

    /// The percentile of the short trials, which have too few samples for p99.9.
    pub(super) fn short_percentile(&self) -> u64 {
        self.percentile.min(990)
    }

    fn wrong_measurement(&self) -> Option<(TuneInput, String)> {
        let writes = match (self.write_median, self.write_p99) {
            (None, None) => None,
            (Some(median), Some(p99)) if p99 < median => {
                return Some((TuneInput::WriteP99, below_median(millis(p99), millis(median))));
            }
            (Some(median), Some(_)) => Some(median),
            (median, _) => {
                let input =
                    if median.is_none() { TuneInput::WriteMedian } else { TuneInput::WriteP99 };
                return Some((
                    input,
                    "Enter both the p50 and the p99 of writes, or neither.".into(),
                ));
            }
        };
        let wrong = |text: String| Some((TuneInput::MeasuredAt, text));
        let Some(it) = self.measured_at else {
            return writes.and(wrong("Enter the N/R/W at which the writes were measured.".into()));
        };
        let round_trip = Duration::micros(2 * self.geography().shortest_delay().as_micros());
        let is_too_fast = |quorum: u8, median: Duration| {
            let local = it.n.div_ceil(self.data_centres as u8);
            it.mode != Strictness::Local && quorum > local && median <= round_trip
        };
        if is_too_fast(it.r, self.median) || writes.is_some_and(|median| is_too_fast(it.w, median))
        {
            wrong(format!(
                "This quorum waits {} ms for another data centre, which exceeds the measured median. \
                 Enter a local quorum, such as 6/2/2/local, or a lower delay.",
                millis(round_trip)
            ))
        } else {
            None
        }
    }

    fn contradiction(&self) -> Option<(TuneInput, String)> {
        let least_nodes = self.scenario.least_nodes();
        if self.p99 < self.median {
            Some((TuneInput::P99, below_median(millis(self.p99), millis(self.median))))
        } else if self.data_centres > self.nodes {
            Some((
                TuneInput::DataCentres,
                format!("Each data centre needs a node. Enter at most {}.", self.nodes),
            ))
        } else if self.scenario == Scenario::DataCentreLost && self.data_centres == 1 {
            Some((
                TuneInput::DataCentres,
                "Losing the only data centre loses everything. Enter at least 2.".into(),
            ))
        } else if self.nodes < least_nodes {
            Some((
                TuneInput::Nodes,
                format!("This failure needs more nodes. Enter at least {least_nodes}."),
            ))
        } else {
            self.wrong_geography().or_else(|| self.wrong_measurement())
        }
    }

    /// An input as [`Inputs::read`] reads it.
    pub fn text(&self, input: TuneInput) -> String {
        match input {
            TuneInput::Nodes => self.nodes.to_string(),
            TuneInput::DataCentres => self.data_centres.to_string(),
            TuneInput::Names => self.names.join(","),
            TuneInput::Delay => millis(self.delay),
            TuneInput::Delays => {
                let show = |ZoneDelay { zones: [one, other], delay }: &ZoneDelay| {
                    format!("{one}/{other}:{}", millis(*delay))
                };
                self.delays.pairs().iter().map(show).collect::<Vec<_>>().join(",")
            }
            TuneInput::Median => millis(self.median),
            TuneInput::P99 => millis(self.p99),
            TuneInput::Reads => decimal(self.read_share() * 100.0),
            TuneInput::Rate => self.entered_rate.map(|rate| rate.to_string()).unwrap_or_default(),
            TuneInput::Keys => self.keys.to_string(),
            TuneInput::Timeout => self.entered_timeout.map(millis).unwrap_or_default(),
            TuneInput::Runs => self.runs.map(|runs| runs.to_string()).unwrap_or_default(),
            TuneInput::Seed if self.first_seed == 0 => String::new(),
            TuneInput::Seed => self.first_seed.to_string(),
            TuneInput::Failure => self.scenario.name().into(),
            TuneInput::Target => millis(self.target),
            TuneInput::Percentile => decimal(self.percentile as f64 / 10.0),
            TuneInput::System => self.system.name().into(),
            TuneInput::Require if self.required.is_empty() => "none".into(),
            TuneInput::Require => self.required.names(","),
            TuneInput::Disk => millis(self.disk),
            TuneInput::MeasuredAt => self.measured_at.map(Configuration::text).unwrap_or_default(),
            TuneInput::Candidates => {
                self.candidates.iter().map(|it| it.text()).collect::<Vec<_>>().join(",")
            }
            TuneInput::WriteMedian => self.write_median.map(millis).unwrap_or_default(),
            TuneInput::WriteP99 => self.write_p99.map(millis).unwrap_or_default(),
        }
    }

    pub(super) fn read_share(&self) -> f64 {
        // A rate has the six decimals of a time in seconds. A float parser would enlarge the page.
        duration(&format!("{}s", self.reads)).map_or(0.0, |it| it.as_micros() as f64 / 1e6)
    }

    /// These inputs with another number of runs for a full trial.
    #[must_use]
    pub fn with_runs(self, runs: u64) -> Inputs {
        Inputs { runs: Some(runs.clamp(1, MAX_RUNS.into()) as u32), ..self }
    }

    /// The fragment of a link: `tune&nodes=5&...`.
    pub fn fragment(&self) -> String {
        let mut fragment = String::from("tune");
        for input in TuneInput::VARIANTS {
            let text = self.text(*input);
            if !text.is_empty() {
                fragment.extend(["&", input.name(), "=", &text]);
            }
        }
        fragment
    }

    /// Reads the fragment of a link. None if it is another kind of link.
    pub fn from_fragment(fragment: &str) -> Option<Result<Inputs, String>> {
        let mut parts = fragment.trim_start_matches('#').split('&');
        parts.next().filter(|first| *first == "tune")?;
        let mut texts = Vec::new();
        for part in parts.filter(|part| !part.is_empty()) {
            let (name, text) = part.split_once('=').unwrap_or((part, ""));
            match name.parse::<TuneInput>().ok() {
                Some(input) => texts.push((input, text)),
                None => return Some(Err(format!("“Choose N, R and W” has no input “{name}”."))),
            }
        }
        Some(Inputs::read(&texts).map_err(|(input, error)| format!("{}: {error}", input.name())))
    }
}

/// The name of a data centre that the user has not named.
fn numbered(index: usize) -> String {
    format!("dc{}", index + 1)
}

pub(super) fn millis(time: Duration) -> String {
    decimal(time.as_micros() as f64 / 1_000.0)
}

fn below_median(p99: impl Display, median: impl Display) -> String {
    format!(
        "The p99 latency ({p99} ms) cannot be below the median (p50). Enter at least {median} ms."
    )
}
