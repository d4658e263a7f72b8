//! What the line between two data centres says, in One key, in Traffic and in an inspector.

use dynamo_core::Duration;
use dynamo_sim::View;
use dynamo_sim::data_centres::DataCentre;
use dynamo_sim::latency::Model;

/// The words of one link.
pub struct LinkWords {
    /// Whether a partition stops all messages between their nodes, in both directions.
    pub is_cut: bool,
    /// The one-way delay, or that the link is cut. It is empty if there is no delay.
    pub label: String,
    /// The same as a sentence.
    pub title: String,
}

impl LinkWords {
    /// The words for the link between two data centres.
    pub fn of(view: &View, one: &DataCentre, other: &DataCentre) -> Self {
        let from = &one.zone;
        let to = &other.zone;
        if one.is_separated_from(other, &view.links.cuts) {
            let title = format!("{from} and {to} cannot reach each other.");
            return LinkWords { is_cut: true, label: "cut".into(), title };
        }
        let delay = view.links.delay_between(from, to);
        let between = format!("A message between {from} and {to} takes");
        let (label, title) = match view.settings.zone_latency {
            Some(latency) => {
                let total = in_millis(Duration::micros(typical(latency.body) + delay.as_micros()));
                (format!("~{total}"), format!("{between} about {total}, one way."))
            }
            None if delay == Duration::ZERO => {
                (String::new(), format!("There is no extra delay between {from} and {to}."))
            }
            None => (in_millis(delay), format!("{between} {} more, one way.", in_millis(delay))),
        };
        LinkWords { is_cut: false, label, title }
    }
}

/// A delay in the unit in which New cluster asks for it, unless it is a second or more.
fn in_millis(delay: Duration) -> String {
    match delay.as_micros() {
        micros @ ..1_000 => format!("{} ms", micros as f64 / 1_000.0),
        micros @ ..1_000_000 => format!("{} ms", (micros + 500) / 1_000),
        micros => format!("{} s", (micros as f64 / 100_000.0).round() / 10.0),
    }
}

/// A typical latency, in microseconds.
fn typical(model: Model) -> u64 {
    match model {
        Model::Uniform(least, most) => least.as_micros().midpoint(most.as_micros()),
        Model::Constant(time)
        | Model::Lognormal { median: time, .. }
        | Model::Exponential(time)
        | Model::Pareto { least: time, .. } => time.as_micros(),
    }
}
