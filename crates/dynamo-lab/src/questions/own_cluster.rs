//! A built-in question about the user's cluster instead of its own.

use dynamo_core::ring::Layout;
use dynamo_core::{Change, Duration, NodeId, Strictness};
use dynamo_sim::rate::Rate;
use dynamo_sim::script::Trigger;
use dynamo_sim::{Command, Script, Setup, View};

use super::LabQuestion;
use crate::experiment::{Axis, Experiment};
use crate::tune::quantiles;

impl LabQuestion {
    /// Whether it can be asked about any cluster. A published latency model is a cluster itself.
    pub fn fits_any_cluster(&self) -> bool {
        self.published.iter().all(|it| it.fresh.is_none())
    }

    /// Its script and its axes for the cluster that began with `setup`, as it is in `view`.
    pub fn about_cluster(&self, setup: &Setup, view: &View) -> Result<(Script, Vec<Axis>), String> {
        let mut script = self.run.parse::<Script>().map_err(|error| error.to_string())?;
        let own = std::mem::replace(&mut script.setup, current(setup, view));
        let setup = &mut script.setup;
        let mut axes: Vec<String> = self.axes.iter().map(ToString::to_string).collect();
        match self.name {
            "read-latency" => axes[0] = format!("r=1..{}", setup.quorum.n()),
            "write-latency" => axes[0] = format!("w=1..{}", setup.quorum.n()),
            // The number of nodes is now given.
            "news" => axes[0] = "gossip-every=500ms,1s,2s".into(),
            // Chosen positions would override the strategies that it compares.
            "balance" => (setup.layout, setup.partitions) = (Layout::default(), own.partitions),
            // Anti-entropy only has work if some replica misses a write and gets no hint.
            "repair" => {
                setup.loss = if setup.loss == Rate::NEVER { own.loss } else { setup.loss };
                if setup.strictness != Strictness::Local {
                    setup.strictness = own.strictness;
                }
            }
            _ => {}
        }
        let median = |setup: &Setup| quantiles(setup.latency)[0].as_micros();
        let (theirs, ours) = (median(&own), median(setup) + setup.longest_delay().as_micros());
        let mut longest = 0;
        for line in &mut script.lines {
            // The questions have no zones, and a new node must not add one.
            if let Command::Membership { change: Change::Join(member), .. } = &mut line.command
                && let Some(zone) = setup.zone(NodeId(1))
            {
                member.zone = zone.clone();
            }
            // Reads probe the time after a write in multiples of the latency.
            if let Trigger::When(pattern) = &mut line.trigger {
                pattern.after = Duration::micros(pattern.after.as_micros() * ours / theirs);
                longest = longest.max(pattern.after.as_micros() + setup.client_timeout.as_micros());
            }
        }
        script.until = Some(script.horizon().max(dynamo_sim::Time(longest)));
        let possible = |axis: &String| {
            let mut axis: Axis = axis.parse()?;
            let name = &axis.name;
            axis.values.retain(|value| {
                let one = Axis { name: name.clone(), values: Vec::from([value.clone()]) };
                Experiment::new(&script, &[one]).is_ok()
            });
            Ok(axis)
        };
        let mut axes = axes.iter().map(possible).collect::<Result<Vec<Axis>, String>>()?;
        axes.retain(|axis| !axis.values.is_empty());
        Ok((script, axes))
    }
}

/// A setup with the settings and the members of now. Members are renumbered if they have changed.
fn current(setup: &Setup, view: &View) -> Setup {
    let mut setup = view.settings.over(setup);
    let members = view.ring.members();
    if members == setup.members() {
        return setup;
    }
    let numbered = || (1..).map(NodeId).zip(members);
    let has_zones = !setup.zones.is_empty();
    setup.zones = numbered().filter(|_| has_zones).map(|(id, it)| (id, it.zone.clone())).collect();
    setup.weights =
        numbered().filter(|(_, it)| it.weight != 1).map(|(id, it)| (id, it.weight)).collect();
    setup.layout.tokens.clear();
    setup.with_nodes(members.len() as u16)
}
