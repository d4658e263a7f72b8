//! Data centres: a grey enclosure behind the nodes of each, so that none looks like a partition.

use std::f64::consts::TAU;

use dynamo_analysis::network;
use dynamo_core::collections::Set;
use dynamo_core::{Duration, Zone};
use dynamo_explain::phrases::length;
use dynamo_sim::latency::Model;

use crate::layout::nodes::Form;
use crate::layout::plan::Plan;
use crate::shape::{Item, Shape};
use crate::stage::parts::scene::Scene;

/// Neighbouring nodes of one zone, from the angle of the first to that of the last.
pub(in crate::stage) struct Run<'a> {
    pub zone: &'a Zone,
    pub from: f64,
    pub to: f64,
}

pub(in crate::stage) fn runs<'a>(scene: &Scene<'a>) -> Vec<Run<'a>> {
    let mut runs: Vec<Run<'a>> = Vec::new();
    for (angle, node) in scene.plan.order.iter().filter(|_| network::has_zones(scene.view)) {
        match (network::zone(scene.view, *node), runs.last_mut()) {
            (Some(zone), Some(last)) if last.zone == zone => last.to = *angle,
            (Some(zone), _) => runs.push(Run { zone, from: *angle, to: *angle }),
            (None, _) => {}
        }
    }
    if let [first, .., last] = &mut runs[..]
        && first.zone == last.zone
    {
        first.from = last.from - TAU;
        runs.pop();
    }
    runs
}

fn width(plan: &Plan) -> f64 {
    let around = 2.0 * plan.detail.reach();
    match plan.form {
        // A wider one would leave the picture.
        Form::OnRing if plan.detail.has_body() => plan.detail.size().1 + 4.0,
        _ if plan.detail.has_body() => around - 2.0,
        _ => around + 5.0,
    }
}

/// The radius of the enclosures' outer edge.
pub(in crate::stage) fn outer(plan: &Plan) -> f64 {
    plan.orbit + width(plan) / 2.0
}

pub(in crate::stage) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let plan = scene.plan;
    for (index, run) in runs(scene).iter().enumerate() {
        let d = plan.arc(plan.orbit, run.from, run.to + 0.001);
        for (part, size) in [("rim", width(plan)), ("face", width(plan) - 3.0)] {
            let (class, shape) =
                (format!("region zone {part}"), Shape::Dots { d: d.clone(), size });
            items.push(Item::new(format!("zone.{index}.{part}"), class, shape));
        }
    }
}

/// The typical one-way latency between two zones, or its range if their delays differ.
pub(in crate::stage) fn latency(scene: &Scene<'_>) -> Option<String> {
    let settings = &scene.view.settings;
    let typical = match settings.zone_latency.unwrap_or(settings.latency).body {
        Model::Uniform(least, most) => (least.as_micros() + most.as_micros()) / 2,
        Model::Constant(it)
        | Model::Lognormal { median: it, .. }
        | Model::Exponential(it)
        | Model::Pareto { least: it, .. } => it.as_micros(),
    };
    let members = scene.view.ring.members();
    let zones: Set<&Zone> = members.iter().map(|member| &member.zone).collect();
    let mut times = Vec::new();
    for one in zones.iter() {
        for other in zones.iter().filter(|other| *other != one) {
            let delay = scene.view.links.delay_between(one, other);
            times.push(Duration::micros(typical + delay.as_micros()));
        }
    }
    let (shortest, longest) = (length(*times.iter().min()?), length(*times.iter().max()?));
    Some(match shortest == longest {
        true => format!("{shortest} between zones"),
        false => format!("{shortest} to {longest} between zones"),
    })
}
