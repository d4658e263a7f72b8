//! The script of a trial. Every fault has the same schedule, so that the rows can be compared:
//!
//! ```text
//! 0            fault_at        counted_from
//! | the writes | detection ... | the whole workload, counted ... | its last requests end
//! ```
//!
//! A real outage lasts far longer than its detection, which would dominate a short run. So the nodes
//! detect it during a pause, with short timeouts, and the user's timeout applies from then on. No
//! request spans the end of the pause, so Traffic counts the same requests from that time on.

use std::fmt::Display;

use dynamo_analysis::timeouts::Timeouts;
use dynamo_core::{Duration, Key, NodeId};
use dynamo_sim::script::FIELDS;
use dynamo_sim::{Script, Setup, Time};

use super::faults::SLOWDOWN;
use super::fit::Timing;
use super::{Configuration, Inputs, NamedFault, System, tokens};
use crate::measure::Scope;

/// The writes before the fault, unless they would take longer than the counted period.
const WARM_UP_WRITES: u64 = 100;
/// With distant data centres, the warm-up lasts until replication is in full flow, up to this limit.
const MOST_WARM_UP_WRITES: u64 = 1_500;
/// The counted period begins at a multiple of this, in microseconds.
const ROUND_TIME: u64 = 100_000;

/// What all trials of some inputs have in common.
#[derive(Clone, Debug)]
pub(super) struct Schedule {
    pub timing: Timing,
    /// The shortest timeouts that healthy nodes meet.
    detection: Timeouts,
    tokens: Vec<u64>,
    fault_at: Time,
    pub counted_from: Time,
}

impl Schedule {
    pub(super) fn of(inputs: &Inputs) -> Schedule {
        let timing = Timing::of(inputs);
        let [[read_median, read_p99], [write_median, write_p99]] = timing.messages;
        let message =
            [read_median.max(write_median), read_p99.max(write_p99)].map(Duration::micros);
        let delay = inputs.geography().longest_delay();
        let detection = Timeouts::for_network(message, delay, Duration::micros(timing.disk));

        let fault_at = Time::ZERO + warm_up_length(inputs, detection.replica);
        let detected_at = (fault_at + detection.client).as_micros();
        let counted_from = Time((detected_at + 1).next_multiple_of(ROUND_TIME));
        let tokens = tokens::between_keys(inputs.nodes, inputs.keys);
        Schedule { timing, detection, tokens, fault_at, counted_from }
    }

    /// The requests that count.
    pub(super) fn scope(&self, inputs: &Inputs, fault: NamedFault) -> Scope {
        let groups = fault.groups(inputs).into_iter().map(|group| group.clients).collect();
        Scope { from: self.counted_from, groups }
    }

    /// The script of a configuration under a fault.
    pub(super) fn script(
        &self,
        inputs: &Inputs,
        configuration: Configuration,
        fault: NamedFault,
    ) -> Script {
        let trial =
            TrialScript { schedule: self, inputs, configuration, struck: fault.nodes(inputs) };
        let parse = |text: &str| text.parse::<Script>().expect("valid inputs give a valid script");
        let setup = format!("dynamo 1\n{}", trial.setup());
        let mut lines = vec![setup.clone()];
        lines.extend(trial.warm_up());
        lines.extend(trial.fault(fault));
        lines.extend(trial.detection_reads(fault, &parse(&setup).setup));
        lines.extend(trial.counted_period());
        parse(&lines.join("\n"))
    }
}

/// Writes the lines of one script.
struct TrialScript<'a> {
    schedule: &'a Schedule,
    inputs: &'a Inputs,
    configuration: Configuration,
    /// The nodes that the fault strikes.
    struck: Vec<NodeId>,
}

impl TrialScript<'_> {
    fn all_nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.inputs.nodes).map(NodeId)
    }

    fn other_nodes(&self) -> Vec<NodeId> {
        self.all_nodes().filter(|node| !self.struck.contains(node)).collect()
    }

    /// How long a coordinator waits. An impatient client must not make it suspect healthy nodes.
    fn node_timeout(&self) -> Duration {
        self.inputs.timeout().max(self.schedule.detection.deadline)
    }

    fn setup(&self) -> String {
        let TrialScript { schedule, inputs, configuration, .. } = *self;
        let Configuration { n, r, w, mode } = configuration;
        let timing = schedule.timing;
        let positions = |name: fn(NodeId) -> String| {
            let entries = self.all_nodes().zip(&schedule.tokens);
            entries.map(|(node, at)| format!("{}: {at}", name(node))).collect::<Vec<_>>().join(", ")
        };
        let [reads, writes] = timing.messages.map(|[median, p99]| {
            format!("lognormal-{}-{}", Duration::micros(median), Duration::micros(p99))
        });
        let mut setup = format!(
            "setup nodes={} n={n} r={r} w={w} mode={mode} seed=0 scale={} positions=\"{}\" \
             key-positions=\"{}\" latency={reads} disk-read={} disk-write={} answer-within={} \
             client-timeout={} deadline={}{}",
            inputs.nodes,
            tokens::SCALE,
            positions(|node| node.to_string()),
            positions(key_of),
            Duration::micros(timing.disk_read()),
            Duration::micros(timing.disk_write(inputs.system)),
            schedule.detection.replica,
            schedule.detection.client,
            self.node_timeout(),
            zones(inputs),
        );
        if writes != reads {
            setup += &format!(
                " latencies=\"put: {writes}, put-reply: {writes}, write: {writes}, write-ack: {writes}\""
            );
        }
        if inputs.system == System::Cassandra {
            setup += " coordinator=asked";
            // A read at ONE asks a single replica, so it finds no difference to repair.
            if r == 1 {
                setup += " read-repair=off";
            }
        }
        setup
    }

    /// Writes before the fault, so that there is data to miss or to lose.
    fn warm_up(&self) -> Option<String> {
        let write_rate = write_rate(self.inputs);
        let Inputs { nodes, keys, .. } = self.inputs;
        let length = self.schedule.fault_at.since(Time::ZERO);
        (write_rate > 0).then(|| {
            format!(
                "at 0s workload clients={nodes} rate={write_rate} reads=0 keys={keys} skew=0 length={length}"
            )
        })
    }

    /// A disk is wiped only when the count begins, so that its lost writes fall in the period. Its
    /// node is cut off before that, which drops its replication in flight.
    fn fault(&self, fault: NamedFault) -> Vec<String> {
        let Schedule { fault_at, counted_from, detection, .. } = *self.schedule;
        let each = |time: Time, verb: &str| -> Vec<String> {
            self.struck.iter().map(|node| format!("at {time} {verb} {node}")).collect()
        };
        let others = self.other_nodes();
        let cut = format!("cut {} from {}", names('n', &self.struck), names('n', &others));
        let last = NodeId(self.inputs.nodes);
        match fault {
            NamedFault::Healthy => Vec::new(),
            NamedFault::NodeDown | NamedFault::TwoOfOneCentre | NamedFault::TwoNeighbours => {
                each(fault_at, "crash")
            }
            NamedFault::NodeBack => {
                [each(Time::ZERO, "crash"), each(counted_from, "restart")].concat()
            }
            NamedFault::SlowNode => vec![format!("at {counted_from} slow {last} {SLOWDOWN}")],
            NamedFault::LostDisk => vec![
                // This put is there to be lost. The warm-up has ended by then, so the cut makes no
                // other node suspect this one.
                format!(
                    "at {} c{}.1 put {} last via {last}",
                    fault_at + detection.deadline,
                    last.0,
                    key_of(last)
                ),
                format!("when quorum-met request=c{}.1 after 1us {cut}", last.0),
                format!("at {counted_from} wipe {last}"),
                format!("at {counted_from} heal"),
                format!("at {counted_from} restart {last}"),
            ],
            NamedFault::Partition => {
                let side = |nodes| format!("{} {}", names('n', nodes), names('c', nodes));
                vec![format!("at {fault_at} cut {} from {}", side(&self.struck), side(&others))]
            }
            NamedFault::CentreLost => {
                let cut = vec![format!("at {fault_at} {cut}")];
                [cut, each(fault_at, "crash"), each(counted_from, "wipe")].concat()
            }
        }
    }

    /// Reads that make each running node suspect all nodes that it cannot reach.
    fn detection_reads(&self, fault: NamedFault, setup: &Setup) -> Vec<String> {
        let ring = setup.ring();
        let n = self.configuration.n;
        let others = self.other_nodes();
        let mut lines = Vec::new();
        for node in self.all_nodes() {
            let mut unreachable = match (fault, self.struck.contains(&node)) {
                (NamedFault::NodeBack | NamedFault::SlowNode | NamedFault::LostDisk, _) => continue,
                (NamedFault::Partition, true) => others.clone(),
                (_, true) => continue,
                (_, false) => self.struck.clone(),
            };
            while !unreachable.is_empty() {
                let key = key_of(unreachable.remove(0));
                let asked = ring.preference(&Key::new(key.as_str()).expect("a short key"), n);
                unreachable.retain(|other| !asked.primaries().contains(other));
                let at = self.schedule.fault_at;
                lines.push(format!("at {at} c{} get {key} via {node} r={n} mode=strict", node.0));
            }
        }
        lines
    }

    fn counted_period(&self) -> Vec<String> {
        let Schedule { counted_from, detection, .. } = *self.schedule;
        let period = self.inputs.period();
        let mut lines = vec![
            format!("at {counted_from} set answer-within={}", self.node_timeout()),
            format!("at {counted_from} set client-timeout={}", self.inputs.timeout()),
        ];
        // At a low rate, a run would consist mostly of pings to nodes that are down.
        let probe_every = Duration::micros(period.as_micros() / 4);
        if probe_every > Setup::default().config.probe_every {
            lines.push(format!("at {counted_from} set probe-every={probe_every}"));
        }
        lines.push(format!("at {counted_from} {}", workload_command(self.inputs, period)));
        // A measurement plays on until the requests that are open at the end have ended too.
        lines.push(format!("until {}", counted_from + period + detection.replica));
        lines
    }
}

/// The command for the user's workload.
pub(super) fn workload_command(inputs: &Inputs, length: impl Display) -> String {
    let Inputs { nodes, reads, keys, .. } = inputs;
    let rate = inputs.rate();
    format!("workload clients={nodes} rate={rate} reads={reads} keys={keys} skew=0 length={length}")
}

/// The writes per second of the workload, rounded up so that rare writes still warm up.
fn write_rate(inputs: &Inputs) -> u64 {
    const MILLION: u64 = 1_000_000;
    let write_share = libm::round((1.0 - inputs.read_share()) * MILLION as f64) as u64;
    (inputs.rate() * write_share).div_ceil(MILLION)
}

/// How long the writes before the fault last. No replication is in flight for longer than `flight`.
fn warm_up_length(inputs: &Inputs, flight: Duration) -> Duration {
    let time_of = |writes: u64| Duration::millis(writes * 1_000 / write_rate(inputs).max(1));
    let usual = time_of(WARM_UP_WRITES).min(inputs.period());
    usual.max(flight.min(time_of(MOST_WARM_UP_WRITES)))
}

/// A key outside the workload whose first primary is this node.
fn key_of(node: NodeId) -> String {
    format!("on-{node}")
}

/// These nodes (`n`) or their clients (`c`), with spaces between them.
fn names(letter: char, nodes: &[NodeId]) -> String {
    nodes.iter().map(|node| format!("{letter}{}", node.0)).collect::<Vec<_>>().join(" ")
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
