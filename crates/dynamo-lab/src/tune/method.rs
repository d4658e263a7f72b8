//! What was simulated, in words.

use dynamo_core::Duration;
use dynamo_sim::english;

use super::inputs::millis;
use super::workload::{large_count, with_unit};
use super::{Inputs, Tuning};

const PLACEMENT: &str =
    "Each node has one token, so a key’s replicas are N neighbours on the ring.";
const COUNTING: &str = "A run begins with a warm-up of writes. The fault follows, then a pause \
    in which the nodes detect it, and then the counted requests. A lost disk or data centre is cut \
    off first, which drops its replication in flight.";

impl Tuning {
    /// The line above the table: the cluster, the workload and the size of a cell's sample.
    pub fn premises(&self) -> String {
        format!(
            "{} Each cell counts {} of its fault, in {}{}.",
            self.inputs.workload_text(),
            with_unit(self.inputs.period()),
            if self.short_runs() < self.runs() { "at least " } else { "" },
            large_count(self.short_runs(), "run")
        )
    }

    /// The latencies and the ring of the model.
    pub(super) fn model(&self) -> String {
        let inputs = &self.inputs;
        let timing = self.schedule.timing;
        let ms = |micros| millis(Duration::micros(micros));
        let mut text = english::counted(inputs.nodes, "node") + &distances(inputs);
        let [reads, writes] =
            timing.messages.map(|[median, p99]| format!("{} ms (p99 {} ms)", ms(median), ms(p99)));
        text.extend([", one-way message latency ", &reads]);
        if writes != reads {
            text.extend([" for reads and ", &writes, " for writes"]);
        }
        if inputs.measured_at.is_some() {
            text += " as fitted to the measured requests";
        }
        let is_reduced = timing.disk < inputs.disk.as_micros();
        let reduced = if is_reduced { " (reduced to fit them)" } else { "" };
        text + &format!(", disk time {} ms{reduced}. {PLACEMENT}", ms(timing.disk))
    }

    /// The model, and the course of a run.
    pub fn description(&self) -> String {
        format!("{} {COUNTING}", self.model())
    }
}

/// What follows the number of nodes: ` in 3 data centres 40 ms apart`.
fn distances(inputs: &Inputs) -> String {
    let count = inputs.data_centres;
    let geography = inputs.geography();
    let longest = geography.longest_delay();
    if count == 1 {
        String::new()
    } else if geography.shortest_delay() == longest {
        format!(" in {count} data centres {} ms apart one way", millis(longest))
    } else {
        let show = |([one, other], delay): ([&str; 2], _)| {
            format!("{one} to {other} {} ms", millis(delay))
        };
        let pairs: Vec<String> = geography.pairs().into_iter().map(show).collect();
        format!(" in {count} data centres ({})", pairs.join(", "))
    }
}
