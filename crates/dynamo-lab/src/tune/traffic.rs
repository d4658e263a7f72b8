//! The script that all rows share: the cluster, its timeouts, the workload and the failure.
//!
//! Nodes and keys are evenly spaced on the ring, so that every node is a primary of the same share
//! of the keys. Client i is in the data centre of node i.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::Duration;
use dynamo_sim::Time;
use dynamo_words::tune as say;

use super::figures::enough;
use super::inputs::{Input, Inputs, Scenario};
use crate::measure::Scope;
use crate::picture::{thousands, time};

/// Requests of one run are correlated, so runs are short.
const REQUESTS_PER_KEY: u64 = 20;
/// Runs with a failure are longer, so that most of their requests count.
const MIN_AFTER_FAILURE: u64 = 400;
/// Keeps the largest cluster within the limit on the requests of a workload.
const MAX_UNCOUNTED: u64 = 1_500;
/// Counted requests of each row. The most is enough for p99.9 of a tenth of them.
const REQUESTS: (f64, f64) = (8_600.0, 43_000.0);

/// What follows from the inputs. Times are in microseconds.
#[derive(Clone, Debug)]
pub(super) struct Traffic {
    keys: u64,
    rate: u64,
    /// Counted requests of one run.
    requests: u64,
    /// The timeout for a replica's response.
    timeout: u64,
    fails_at: u64,
    counted_from: u64,
    length: u64,
}

impl Traffic {
    pub(super) fn new(inputs: &Inputs) -> Self {
        let nodes = u64::from(inputs.nodes);
        let keys = nodes * 10_u64.div_ceil(nodes).max(2);
        let delay = if inputs.data_centres > 1 { inputs.delay.as_micros() } else { 0 };
        // Twice a round trip at p99, and the disk: a healthy node is almost never suspected.
        let timeout = 4 * inputs.p99.as_micros() + 2 * delay + 10_000;
        // A key gets a request every ten latencies, so that reads race with writes at any latency.
        // The lower bounds keep disks from queueing, and a timeout from lasting many requests.
        let latency = inputs.median.as_micros().max(4_000).max(timeout / 30);
        let rate = (keys * 100_000 / latency).clamp(1, 1_000);
        let time_of = |requests: u64| requests * 1_000 / rate * 1_000;
        let mut requests = keys * REQUESTS_PER_KEY;
        let (mut fails_at, mut counted_from) = (0, 0);
        if inputs.scenario != Scenario::None {
            // A real outage lasts far longer than its detection, which would dominate a short run.
            // A node detects it only when it needs a failed one, so that takes many requests.
            fails_at = time_of(4 * keys);
            counted_from = time_of((24 * keys).min(MAX_UNCOUNTED)) + 2 * timeout;
            requests = requests.max(MIN_AFTER_FAILURE);
        }
        let length = counted_from + time_of(requests);
        Traffic { keys, rate, requests, timeout, fails_at, counted_from, length }
    }

    /// Enough runs for the target percentile of both reads and writes, unless one kind is rare.
    pub(super) fn runs(&self, inputs: &Inputs) -> u64 {
        let rarer = inputs.read_share().min(1.0 - inputs.read_share());
        let needed = if rarer > 0.0 { 1.075 * enough(inputs) as f64 / rarer } else { 0.0 };
        (needed.clamp(REQUESTS.0, REQUESTS.1) as u64).div_ceil(self.requests)
    }

    pub(super) fn scope(&self, inputs: &Inputs) -> Scope {
        let has_sides = matches!(inputs.scenario, Scenario::Partition | Scenario::DataCentreLost);
        let isolated = (1..=inputs.nodes).filter(|node| has_sides && is_affected(inputs, *node));
        Scope { from: Time(self.counted_from), isolated: isolated.map(|it| 1 << (it - 1)).sum() }
    }

    /// The script, for N = 1.
    pub(super) fn script(&self, inputs: &Inputs) -> String {
        let Inputs { nodes, median, p99, reads, .. } = inputs;
        let Traffic { keys, rate, timeout, .. } = *self;
        let [timeout, deadline, patience, fails_at, length, end] = [
            timeout,
            timeout * 5 / 2,
            timeout * 5,
            self.fails_at,
            self.length,
            self.length + timeout,
        ]
        .map(Duration::micros);
        let positions: Vec<String> =
            (1..=keys).map(|it| format!("k{it}: {}", 2 * it - 1)).collect();
        let mut text = format!(
            "dynamo 1\nsetup nodes={nodes} n=1 seed=0 positions=even scale={} key-positions=\"{}\" \
             latency=lognormal-{median}-{p99} answer-within={timeout} deadline={deadline} \
             client-timeout={patience}{}\n\
             at 0s workload clients={nodes} rate={rate} reads={reads} keys={keys} skew=0 \
             length={length}\n",
            2 * keys,
            positions.join(", "),
            zones(inputs),
        );
        let side = |letter, side| list(inputs, letter, &|node| is_affected(inputs, node) == side);
        let (affected, others) = (side('n', true), side('n', false));
        let mut fail = |command: String| text += &format!("at {fails_at} {command}\n");
        let each = |verb| affected.split_whitespace().map(move |node| format!("{verb} {node}"));
        match inputs.scenario {
            Scenario::None => {}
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

    pub(super) fn description(&self, inputs: &Inputs) -> String {
        let time = |micros: u64| time(micros as f64);
        let affected = (1..=inputs.nodes).filter(|node| is_affected(inputs, *node)).count();
        let failure = match inputs.scenario {
            Scenario::None => say::NOTHING_FAILS.to_string(),
            Scenario::OneDown => say::ONE_CRASHES.to_string(),
            Scenario::TwoDown => say::TWO_CRASH.to_string(),
            Scenario::Partition => say::cut_off(affected, inputs.nodes),
            Scenario::DataCentreLost => say::destroyed(affected, inputs.nodes),
        };
        let nodes = dynamo_words::number::nodes(inputs.nodes);
        let nodes = match inputs.data_centres {
            1 => nodes,
            count => say::in_data_centres(nodes, count, inputs.text(Input::Delay)),
        };
        let [median, p99, reads] =
            [Input::Median, Input::P99, Input::Reads].map(|it| inputs.text(it));
        let mut text = say::simulated(nodes, median, p99, time(self.timeout));
        text.extend([" ", &say::workload(thousands(self.rate), self.keys, reads), " ", &failure]);
        if inputs.scenario != Scenario::None {
            text.extend([" ", say::COUNTED]);
        }
        text
    }
}

/// Whether a node crashes, is cut off or is destroyed.
fn is_affected(inputs: &Inputs, node: u16) -> bool {
    match inputs.scenario {
        Scenario::None => false,
        Scenario::OneDown => node == inputs.nodes,
        Scenario::TwoDown => node + 1 >= inputs.nodes,
        Scenario::Partition if inputs.data_centres == 1 => node > inputs.nodes.div_ceil(2),
        Scenario::Partition | Scenario::DataCentreLost => node.is_multiple_of(inputs.data_centres),
    }
}

/// Nodes or clients, each after a space.
fn list(inputs: &Inputs, letter: char, is_listed: &dyn Fn(u16) -> bool) -> String {
    (1..=inputs.nodes).filter(|it| is_listed(*it)).map(|it| format!(" {letter}{it}")).collect()
}

/// The setup fields for zones.
fn zones(inputs: &Inputs) -> String {
    let Inputs { data_centres: count, delay, .. } = *inputs;
    if count == 1 {
        return String::new();
    }
    let [nodes, clients] = ['n', 'c'].map(|letter| {
        let members = |zone: u16| list(inputs, letter, &|node| node % count == zone % count);
        let zones = (1..=count).map(|zone| format!("dc{zone}:{}", members(zone)));
        zones.collect::<Vec<_>>().join(", ")
    });
    format!(" zones=\"{nodes}\" client-zones=\"{clients}\" zone-delay={delay}")
}
