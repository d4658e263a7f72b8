//! What the user enters, in the form, a link or a terminal.

use std::fmt::Display;

use dynamo_core::{Duration, Strictness, Zone};
use dynamo_sim::latency::{Latency, Model};
use dynamo_sim::randomness::Seed;
use dynamo_sim::rate::Rate;
use dynamo_sim::script::{MAX_NODES, Workload, ZoneDelay, ZoneDelays};
use dynamo_sim::time::duration;
use dynamo_sim::{Command, Script, View, english};
use strum::{EnumString, IntoStaticStr, VariantArray};

use super::{Configuration, Requirement, Requirements, parse};
use crate::csv::decimal;
use crate::data_centres::{Geography, MAX_DELAY};
use crate::histogram::{Histogram, SampleRun};

pub(super) const MAX_DATA_CENTRES: u16 = 5;
const DEFAULT_DELAY: Duration = Duration::millis(40);
/// With these, the scaled timeouts stay below the simulator's limit of a minute.
pub(super) const MAX_LATENCY: Duration = Duration::seconds(2);
const MAX_DISK: Duration = Duration::millis(100);
const MAX_TARGET: Duration = Duration::seconds(60);

/// What fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Scenario {
    /// Nothing.
    None,
    /// The last node crashes.
    OneDown,
    /// Two nodes that share keys crash.
    TwoDown,
    /// The last data centre, or else a minority of the nodes, is cut off with its clients.
    Partition,
    /// The nodes of the last data centre are destroyed, and its clients fail over.
    DataCentreLost,
    /// The last node crashes and restarts.
    Returning,
    /// The last node loses its disk just after it has acknowledged a write, and restarts.
    LostDisk,
    /// The last node becomes slow.
    Slow,
}

impl Scenario {
    /// The failures that a user can require a configuration to survive.
    pub const CHOICES: [Scenario; 5] = [
        Scenario::None,
        Scenario::OneDown,
        Scenario::TwoDown,
        Scenario::Partition,
        Scenario::DataCentreLost,
    ];

    /// The failure's name in links and options.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The failure's label in the list of choices.
    pub fn choice_label(self) -> &'static str {
        if self == Scenario::None { "None" } else { self.label() }
    }

    /// Its heading in the grid.
    pub(super) fn label(self) -> &'static str {
        match self {
            Scenario::None => "Healthy",
            Scenario::OneDown => "One node down",
            Scenario::TwoDown => "Two nodes down",
            Scenario::Partition => "Network partition",
            Scenario::DataCentreLost => "Data centre lost",
            Scenario::Returning => "Node down and back",
            Scenario::LostDisk => "Lost disk",
            Scenario::Slow => "Slow node",
        }
    }

    /// The names of the isolated clients and of the others.
    pub(super) fn sides(self, data_centres: u16) -> [&'static str; 2] {
        match self {
            Scenario::DataCentreLost => ["Failed-over clients", "Other clients"],
            _ if data_centres > 1 => ["Cut-off data centre", "Other clients"],
            _ => ["Cut-off clients", "Other clients"],
        }
    }
}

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
        }
    }
}

/// A cluster, its traffic and requirements that do not contradict each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inputs {
    pub(super) nodes: u16,
    pub(super) data_centres: u16,
    /// The names of the first data centres. The others are numbered.
    names: Vec<String>,
    /// Added to each message between data centres, unless `delays` lists their pair.
    delay: Duration,
    delays: ZoneDelays,
    /// Of one message in one direction, or of a read if `measured_at` is set.
    pub(super) median: Duration,
    pub(super) p99: Duration,
    pub(super) reads: Rate,
    pub(super) scenario: Scenario,
    pub(super) target: Duration,
    /// In thousandths.
    pub(super) percentile: u64,
    pub(super) system: System,
    required: Requirements,
    /// One write to disk.
    pub(super) disk: Duration,
    /// The configuration at which the latencies of requests were measured.
    pub(super) measured_at: Option<Configuration>,
    pub(super) write_median: Option<Duration>,
    pub(super) write_p99: Option<Duration>,
    /// The user's own configurations, to compare with the advice.
    pub(super) candidates: Vec<Configuration>,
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
        let count = |most: u16| {
            let count = text.parse().ok().filter(|count| (1..=most).contains(count));
            count.ok_or_else(|| format!("Enter a whole number from 1 to {most}."))
        };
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

    fn least_nodes(scenario: Scenario) -> u16 {
        match scenario {
            Scenario::None => 1,
            Scenario::TwoDown => 3,
            _ => 2,
        }
    }

    /// Whether anything is left of the cluster after this failure.
    pub(super) fn allows(&self, scenario: Scenario) -> bool {
        self.nodes >= Inputs::least_nodes(scenario)
            && (scenario != Scenario::DataCentreLost || self.data_centres > 1)
    }

    /// The failures of the grid.
    pub(super) fn failures(&self) -> impl Iterator<Item = Scenario> {
        use Scenario::{DataCentreLost, LostDisk, Partition, Returning, Slow, TwoDown};
        let all = [Scenario::None, Returning, LostDisk, Slow, TwoDown, Partition, DataCentreLost];
        all.into_iter().filter(|it| self.allows(*it))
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
        let least_nodes = Inputs::least_nodes(self.scenario);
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

    /// The cluster of a run at the time of this view, with requirements that it can meet. A fault in
    /// the run is no requirement; the grid shows every failure.
    pub fn of(script: &Script, view: &View) -> Inputs {
        let mut inputs = Inputs::default();
        let members = view.ring.members();
        let mut zones: Vec<&Zone> = Vec::new();
        for member in members {
            if !zones.contains(&&member.zone) {
                zones.push(&member.zone);
            }
        }
        inputs.nodes = members.len() as u16;
        inputs.data_centres = MAX_DATA_CENTRES.min(zones.len() as u16);
        let [median, p99] = quantiles(view.settings.latency);
        (inputs.median, inputs.p99) = (median.min(MAX_LATENCY), p99.min(MAX_LATENCY));
        inputs.disk = quantiles(script.setup.disk_write)[0].clamp(Duration::micros(1), MAX_DISK);
        if zones.len() > 1 {
            inputs.copy_geography(&zones[..inputs.data_centres.into()], view);
        }
        for line in &script.lines {
            if let Command::Workload(workload) = &line.command {
                inputs.reads = workload.reads;
            }
        }
        // Most of the grid cannot show p99.9.
        inputs.percentile = 990;
        let wan = inputs.geography().longest_delay().as_micros();
        let slowest = 10 * inputs.p99.as_micros() + 4 * (wan + inputs.disk.as_micros());
        inputs.target = inputs.target.max(Duration::micros(slowest.next_multiple_of(100_000)));
        inputs.required = (inputs.required)
            .with(Requirement::Durable, inputs.nodes > 1)
            .with(Requirement::Available, inputs.nodes > 2);
        // "What can go wrong?" has no answers for zones, so the cluster's own quorum gets a column.
        let mode = view.settings.strictness;
        if zones.len() > 1 && !matches!(mode, Strictness::Primaries(_)) {
            let (n, r, w) = view.quorum().into();
            let own = Configuration { n, r, w, mode };
            // The model lacks some, such as a local quorum with unequal zones.
            inputs.add_candidate(&own.text()).ok();
        }
        inputs
    }

    /// Takes the names and the delays of a run's zones. A latency distribution across zones counts
    /// as a delay.
    fn copy_geography(&mut self, zones: &[&Zone], view: &View) {
        let near = quantiles(view.settings.latency)[0];
        let far = view.settings.zone_latency.map_or(near, |latency| quantiles(latency)[0]);
        let delay = |one, other| {
            let total = view.links.delay_between(one, other).as_micros() + far.as_micros();
            MAX_DELAY.min(Duration::micros(total.saturating_sub(near.as_micros())))
        };
        self.names = zones.iter().map(ToString::to_string).collect();
        self.delay = delay(zones[0], zones[1]);
        let mut delays = ZoneDelays::default();
        for (index, one) in zones.iter().enumerate() {
            for other in &zones[index + 1..] {
                delays.set(one.as_str(), other.as_str(), delay(one, other));
            }
        }
        if delays.pairs().iter().any(|pair| pair.delay != self.delay) {
            self.delays = delays;
        }
    }
}

/// The name of a data centre that the user has not named.
fn numbered(index: usize) -> String {
    format!("dc{}", index + 1)
}

pub(super) fn millis(time: Duration) -> String {
    decimal(time.as_micros() as f64 / 1_000.0)
}

/// The median and the 99th percentile. Those of other distributions are estimated from a sample.
pub(crate) fn quantiles(latency: Latency) -> [Duration; 2] {
    match latency {
        Latency { body: Model::Lognormal { median, p99 }, tail: None } => [median, p99],
        Latency { body: Model::Constant(delay), tail: None } => [delay; 2],
        _ => {
            let mut delays = Histogram::default();
            for event in 0..4_000_u32 {
                let delay = latency.sample(Seed(0).draw("quantiles", &event));
                delays.count(Some(delay.as_micros()), SampleRun { seed: 0, event });
            }
            [500, 990].map(|thousandths| {
                let micros = delays.percentile(thousandths).and_then(|it| it.value).unwrap_or(1);
                let unit = 10_u64.pow(micros.max(10).ilog10() - 1);
                Duration::micros(((micros + unit / 2) / unit * unit).max(1))
            })
        }
    }
}

fn below_median(p99: impl Display, median: impl Display) -> String {
    format!(
        "The p99 latency ({p99} ms) cannot be below the median (p50). Enter at least {median} ms."
    )
}
