//! Draws the setup of a random run.

use dynamo_core::config::{CoordinatorChoice, Detector};
use dynamo_core::message::MessageKind;
use dynamo_core::quorum::Quorum;
use dynamo_core::ring::ScaleSetting;
use dynamo_core::storage::EngineKind;
use dynamo_core::{ClientId, Duration, Key, NodeId, NotFound, Strictness, Versioning, Zone};
use strum::VariantArray;

use super::draw::Draw;
use crate::latency::{Latency, Model};
use crate::randomness::Seed;
use crate::rate::Rate;
use crate::script::{Driven, LatencyRule, Setup};

/// Nodes, N, R and W, latency and loss.
pub(super) fn setup(draw: &mut Draw, seed: u64) -> Setup {
    let nodes = draw.pick(&[1, 2, 2, 3, 3, 3, 4, 4, 4, 5, 5, 5, 6, 7, 9]);
    let n = draw.between(1, nodes.min(5)) as u8;
    let (r, w) = (draw.between(1, n.into()) as u8, draw.between(1, n.into()) as u8);
    let quorum = Quorum::new(n, r, w).unwrap_or(Quorum::USUAL);
    let latencies = [
        Model::Constant(Duration::millis(3)),
        Model::Uniform(Duration::millis(1), Duration::millis(30)),
        Model::Lognormal { median: Duration::millis(4), p99: Duration::millis(15) },
    ];
    let rates = ["0", "0.02", "0.1", "0.25"].map(|text| Rate::parse(text).unwrap_or_default());
    let mut setup = Setup {
        nodes: nodes as u16,
        quorum,
        strictness: draw.pick(&[Strictness::Sloppy, Strictness::Sloppy, Strictness::Strict]),
        seed: Seed(seed),
        latency: draw.pick(&latencies).into(),
        loss: draw.pick(&rates),
        copies: draw.pick(&rates),
        ..Setup::default()
    };
    setup.config.replicas = n;
    setup
}

/// Strategy, weights, zones and their latencies. Half of the runs have the defaults.
pub(super) fn choose_placement(draw: &mut Draw, setup: &mut Setup) {
    if draw.percent(50) {
        return;
    }
    setup.strategy = draw.pick(&[1, 2, 3]);
    setup.tokens = draw.pick(&[1, 4, 16]);
    setup.partitions = draw.pick(&[32, 32, 32, 64, 128]);
    let zones = draw.pick(&[1, 1, 2, 3]);
    for number in 1..=setup.nodes {
        let (node, weight) = (NodeId(number), draw.pick(&[1, 1, 1, 2, 3]));
        if weight > 1 {
            setup.weights.insert(node, weight);
        }
        let name = draw.pick(&["east", "west", "north"][..zones]);
        if let (2.., Ok(zone)) = (zones, Zone::new(name)) {
            setup.zones.insert(node, zone);
        }
    }
    let far = Model::Uniform(Duration::millis(20), Duration::millis(60));
    let tail = Some((50_000, Model::Exponential(Duration::millis(20))));
    let heavy = Model::Pareto { least: Duration::millis(1), shape: 1_500 };
    setup.zone_latency = draw.pick(&[None, Some(far.into())]);
    setup.latency = draw.pick(&[setup.latency, Latency { body: heavy, tail }]);
    let rule = LatencyRule { kind: Some(MessageKind::WriteAck), link: None, latency: far.into() };
    setup.latencies.extend(draw.percent(20).then_some(rule));
}

/// In a few runs, other nodes are the seeds, or tokens and keys have chosen positions.
pub(super) fn choose_layout(draw: &mut Draw, setup: &mut Setup, keys: &[Key]) {
    if draw.percent(15) {
        setup.config.seeds = Vec::from([NodeId(draw.between(1, setup.nodes.into()) as u16)]);
    }
    if draw.percent(90) {
        return;
    }
    *setup = setup.clone().evenly_spaced();
    if draw.percent(50) {
        setup.layout.scale = draw.pick(&[ScaleSetting::Auto, ScaleSetting::Size(360)]);
        setup.layout.keys = keys.iter().map(|key| (key.clone(), draw.below(100) as i64)).collect();
        setup.layout.names = (1..=setup.nodes).map(|number| format!("host{number}")).collect();
    }
}

/// The storage engine and the kind of versions. Most runs have dots, because with the others a loss is
/// no violation.
pub(super) fn choose_storage(draw: &mut Draw, setup: &mut Setup) {
    let engines = [EngineKind::Memory, EngineKind::Buffered, EngineKind::Log, EngineKind::Log];
    setup.config.engine = draw.pick(&engines);
    if draw.percent(25) {
        setup.config.versions = draw.pick(&Versioning::VARIANTS[1..]);
        setup.config.clock_pairs = draw.pick(&[1, 2, 10]);
    }
}

/// How requests are carried out where the paper leaves a choice. Half of the runs have the defaults.
pub(super) fn choose_execution(draw: &mut Draw, setup: &mut Setup) {
    if draw.percent(50) {
        return;
    }
    setup.not_found = draw.pick(NotFound::VARIANTS);
    setup.config.detector = draw.pick(&[Detector::Timeouts, Detector::Timeouts, Detector::Phi]);
    setup.retries = draw.pick(&[0, 1, 3]);
    setup.driven = draw.pick(Driven::VARIANTS);
    setup.config.coordinator = draw.pick(CoordinatorChoice::VARIANTS);
    if draw.percent(5) {
        setup.config.detector = draw.pick(&[Detector::Contrary, Detector::Erratic]);
    }
    if draw.percent(30) {
        setup.strictness = Strictness::Primaries(draw.between(1, setup.quorum.n().into()) as u8);
    }
}

/// What Cassandra and Riak add to the paper. Combinations that a script would reject are left out.
pub(super) fn choose_operations(draw: &mut Draw, setup: &mut Setup) {
    let zones: Vec<Zone> = setup.zones.values().cloned().collect();
    if !zones.is_empty() && draw.percent(60) {
        for client in (1..=3).map(ClientId) {
            setup
                .client_zones
                .insert(client, zones[draw.below(zones.len() as u64) as usize].clone());
        }
    }
    let length = Some(Duration::millis(draw.pick(&[600, 1_500, 4_000])));
    let mut try_out = |percent, change: &dyn Fn(&mut Setup)| {
        if draw.percent(percent) {
            let mut changed = setup.clone();
            change(&mut changed);
            if changed.contradiction().is_none() {
                *setup = changed;
            }
        }
    };
    try_out(10, &|setup| setup.config.hinted_handoff = false);
    try_out(8, &|setup| setup.config.max_hint_window = length);
    try_out(10, &|setup| setup.config.gc_grace = length);
    try_out(70, &|setup| setup.strictness = Strictness::Local);
}
