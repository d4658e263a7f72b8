//! The script of a trial: the cluster, its timeouts, the workload and the failure.
//!
//! Nodes and keys are evenly spaced on the ring, so that every node is a primary of the same share
//! of the keys. Client i is in the data centre of node i.

use dynamo_analysis::timeouts::Timeouts;
use dynamo_core::{Duration, Strictness};
use dynamo_sim::script::FIELDS;
use dynamo_sim::{Setup, Time, english};

use super::fit::Timing;
use super::inputs::millis;
use super::{Configuration, Inputs, Scenario, System, TuneInput};
use crate::measure::Scope;

/// Requests of one run are correlated, so runs are short.
const REQUESTS_PER_KEY: u64 = 20;
/// Long enough that most requests of a run with a failure count.
const MIN_REQUESTS: u64 = 400;
/// Keeps the runs of the largest cluster short.
const MAX_UNCOUNTED: u64 = 1_500;
/// How many times as long a slow node takes. More would overload its disk with this workload.
const SLOWDOWN: u8 = 5;

/// What follows from the inputs. Times are in microseconds.
#[derive(Clone, Debug)]
pub(super) struct Traffic<'a> {
    inputs: &'a Inputs,
    timing: Timing,
    scenario: Scenario,
    keys: u64,
    rate: u64,
    /// Counted requests of one run.
    requests: u64,
    timeouts: Timeouts,
    fails_at: u64,
    counted_from: u64,
    length: u64,
}

impl<'a> Traffic<'a> {
    pub(super) fn new(inputs: &'a Inputs, timing: Timing, scenario: Scenario) -> Self {
        let nodes = u64::from(inputs.nodes);
        let keys = nodes * 10_u64.div_ceil(nodes).max(2);
        let delay = inputs.geography().longest_delay();
        let [median, p99] = [0, 1].map(|it| timing.messages[0][it].max(timing.messages[1][it]));
        let message = [median, p99].map(Duration::micros);
        let timeouts = Timeouts::for_network(message, delay, Duration::micros(timing.disk));
        let timeout = timeouts.replica.as_micros();
        // A key gets a request every ten latencies, so that reads race with writes at any latency.
        // The lower bounds keep disks from queueing, and a timeout from lasting many requests.
        let latency = median.max(4 * timing.disk).max(4_000).max(timeout / 30);
        let rate = (keys * 100_000 / latency).clamp(1, 1_000);
        let time_of = |requests: u64| requests * 1_000 / rate * 1_000;
        let requests = (keys * REQUESTS_PER_KEY).max(MIN_REQUESTS);
        let (mut fails_at, mut counted_from) = (0, 0);
        if scenario != Scenario::None {
            // A real outage lasts far longer than its detection, which would dominate a short run.
            // A node detects it only when it needs a failed one, so that takes many requests.
            fails_at = time_of(4 * keys);
            counted_from = time_of((24 * keys).min(MAX_UNCOUNTED)) + 2 * timeout;
        }
        let length = counted_from + time_of(requests);
        Traffic {
            inputs,
            timing,
            scenario,
            keys,
            rate,
            requests,
            timeouts,
            fails_at,
            counted_from,
            length,
        }
    }

    /// Enough runs for this many samples of both reads and writes, unless the share of one is below
    /// `rarest`.
    pub(super) fn runs(&self, samples: u64, rarest: f64) -> u64 {
        let reads = self.inputs.read_share();
        let rarer = reads.min(1.0 - reads);
        let rarer = if rarer > 0.0 { rarer.max(rarest) } else { 1.0 };
        // The number of each kind varies by chance.
        let needed = samples as f64;
        (((needed + 4.0 * libm::sqrt(needed)) / rarer) as u64).div_ceil(self.requests)
    }

    pub(super) fn scope(&self) -> Scope {
        let has_sides = matches!(self.scenario, Scenario::Partition | Scenario::DataCentreLost);
        let isolated =
            (1..=self.inputs.nodes).filter(|it| has_sides && self.is_affected(*it, false));
        Scope { from: Time(self.counted_from), isolated: isolated.map(|it| 1 << (it - 1)).sum() }
    }

    /// Whether a node fails, is cut off or is destroyed.
    fn is_affected(&self, node: u16, is_local: bool) -> bool {
        let Inputs { nodes, data_centres, .. } = *self.inputs;
        // A local quorum suffers most from two nodes of one data centre, and others from neighbours.
        let apart = if is_local && nodes > 2 * data_centres { data_centres } else { 1 };
        match self.scenario {
            Scenario::None => false,
            Scenario::TwoDown => node == nodes || node + apart == nodes,
            Scenario::Partition if data_centres == 1 => node > nodes.div_ceil(2),
            Scenario::Partition | Scenario::DataCentreLost => node.is_multiple_of(data_centres),
            _ => node == nodes,
        }
    }

    pub(super) fn script(&self, configuration: Configuration) -> String {
        let Configuration { n, r, w, mode } = configuration;
        let (inputs, timing) = (self.inputs, self.timing);
        let Inputs { nodes, reads, .. } = inputs;
        let Traffic { keys, rate, .. } = *self;
        let Timeouts { replica: timeout, deadline, client: patience } = self.timeouts;
        let [fails_at, returns_at, length, end, disk_read, disk_write] = [
            self.fails_at,
            (3 * self.counted_from + self.length) / 4,
            self.length,
            self.length + timeout.as_micros(),
            timing.disk_read(),
            timing.disk_write(inputs.system),
        ]
        .map(Duration::micros);
        let positions: Vec<String> =
            (1..=keys).map(|it| format!("k{it}: {}", 2 * it - 1)).collect();
        let [latency, writes] = timing
            .messages
            .map(|it| format!("lognormal-{}-{}", Duration::micros(it[0]), Duration::micros(it[1])));
        let mut fields = zones(inputs);
        if writes != latency {
            fields += &format!(
                " latencies=\"put: {writes}, put-reply: {writes}, write: {writes}, write-ack: {writes}\""
            );
        }
        if inputs.system == System::Cassandra {
            fields += " coordinator=asked";
            // A read at ONE asks a single replica, so it finds no difference to repair.
            if r == 1 {
                fields += " read-repair=off";
            }
        }
        let mut text = format!(
            "dynamo 1\nsetup nodes={nodes} n={n} r={r} w={w} mode={mode} seed=0 positions=even scale={} \
             key-positions=\"{}\" latency={latency} disk-read={disk_read} disk-write={disk_write} \
             answer-within={timeout} deadline={deadline} client-timeout={patience}{fields}\n\
             at 0s workload clients={nodes} rate={rate} reads={reads} keys={keys} skew=0 \
             length={length}\n",
            2 * keys,
            positions.join(", "),
        );
        let is_affected = |node| self.is_affected(node, mode == Strictness::Local);
        let side = |letter, side| list(inputs, letter, &|node| is_affected(node) == side);
        let (affected, others) = (side('n', true), side('n', false));
        let mut fail = |command: String| text += &format!("at {fails_at} {command}\n");
        let each = |verb| affected.split_whitespace().map(move |node| format!("{verb} {node}"));
        match self.scenario {
            Scenario::None => {}
            Scenario::Slow => fail(format!("slow{affected} {SLOWDOWN}")),
            Scenario::Returning => {
                fail(format!("crash{affected}\nat {returns_at} restart{affected}"))
            }
            // The worst moment: the last node is a primary of the last key, and its replication
            // that is still in flight is lost with it.
            Scenario::LostDisk => fail(format!(
                "c{nodes}.1 put k{keys} last via{affected}\n\
                 when quorum-met request=c{nodes}.1 after 1us cut{affected} from{others}\n\
                 when quorum-met request=c{nodes}.1 after 2us wipe{affected}\n\
                 at {returns_at} heal\nat {returns_at} restart{affected}"
            )),
            Scenario::OneDown | Scenario::TwoDown => each("crash").for_each(fail),
            Scenario::Partition => {
                fail(format!("cut{affected}{} from{others}{}", side('c', true), side('c', false)));
            }
            Scenario::DataCentreLost => {
                // Replication that is still in flight is lost with the site.
                fail(format!("cut{affected} from{others}"));
                each("wipe").for_each(fail);
            }
        }
        text + &format!("until {end}\n")
    }

    /// The disk time of a write that waits for a second replica, in milliseconds.
    pub(super) fn disk_per_write(&self) -> String {
        millis(Duration::micros(2 * self.timing.disk_write(self.inputs.system)))
    }

    pub(super) fn description(&self) -> String {
        let (inputs, timing) = (self.inputs, self.timing);
        let ms = |micros| millis(Duration::micros(micros));
        let nodes = english::counted(inputs.nodes, "node");
        let mut text = nodes + &distances(inputs);
        let [reads, writes] =
            timing.messages.map(|it| format!("{} ms (p99 {} ms)", ms(it[0]), ms(it[1])));
        text.extend([", one-way message latency ", &reads]);
        if writes != reads {
            text.extend([" for reads and ", &writes, " for writes"]);
        }
        if inputs.measured_at.is_some() {
            text += " as fitted to the measured requests";
        }
        let is_cut = timing.disk < inputs.disk.as_micros();
        let cut = if is_cut { " (reduced to fit them)" } else { "" };
        text += &format!(
            ", disk time {} ms{cut}, replica timeout {} ms. ",
            ms(timing.disk),
            millis(self.timeouts.replica)
        );
        text += &format!(
            "Requests per second: {rate} on {keys} hot keys, {reads}% reads.",
            rate = english::thousands(self.rate),
            keys = self.keys,
            reads = inputs.text(TuneInput::Reads)
        );
        text + " Rates cover the requests during a failure, from its detection on. \
                A lost disk or data centre comes with a network partition, which drops its \
                replication in flight."
    }
}

/// Nodes or clients, each after a space.
fn list(inputs: &Inputs, letter: char, is_listed: &dyn Fn(u16) -> bool) -> String {
    (1..=inputs.nodes).filter(|it| is_listed(*it)).map(|it| format!(" {letter}{it}")).collect()
}

/// The setup fields for zones, each after a space.
fn zones(inputs: &Inputs) -> String {
    if inputs.data_centres == 1 {
        return String::new();
    }
    let mut setup = Setup { nodes: inputs.nodes, ..Setup::default() };
    inputs.geography().place(&mut setup, inputs.nodes);
    let names = ["zones", "client-zones", "zone-delay", "zone-delays"];
    let fields = FIELDS.iter().filter(|field| names.contains(&field.name));
    fields.map(|field| format!(" {}=\"{}\"", field.name, (field.show)(&setup))).collect()
}

/// What follows the number of nodes: ` in 3 data centres 40 ms apart`.
fn distances(inputs: &Inputs) -> String {
    let count = inputs.data_centres;
    let geography = inputs.geography();
    let longest = geography.longest_delay();
    if count == 1 {
        String::new()
    } else if geography.shortest_delay() == longest {
        format!(" in {count} data centres {} ms apart", millis(longest))
    } else {
        let show = |([one, other], delay): ([&str; 2], _)| {
            format!("{one} to {other} {} ms", millis(delay))
        };
        let pairs: Vec<String> = geography.pairs().into_iter().map(show).collect();
        format!(" in {count} data centres ({})", pairs.join(", "))
    }
}
