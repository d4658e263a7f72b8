//! The inputs that describe the cluster of a run.

use dynamo_core::{Duration, Strictness, Zone};
use dynamo_sim::latency::{Latency, Model};
use dynamo_sim::randomness::Seed;
use dynamo_sim::script::ZoneDelays;
use dynamo_sim::{Command, Script, View};

use super::inputs::{MAX_DATA_CENTRES, MAX_DISK, MAX_LATENCY};
use super::{Configuration, Inputs, Requirement};
use crate::data_centres::MAX_DELAY;
use crate::histogram::{Histogram, SampleRun};

impl Inputs {
    /// The cluster of a run at the time of this view, with requirements that it can meet. A fault in
    /// the run is no requirement; the table shows every failure.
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
        // The table does not show p99.9.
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
