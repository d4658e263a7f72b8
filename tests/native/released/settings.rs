//! The settings of released scripts keep their meaning and their defaults.

use dynamo_core::config::{CoordinatorChoice, Detector};
use dynamo_core::message::MessageKind;
use dynamo_core::node_setting::{Interval, NodeSetting};
use dynamo_core::quorum::Quorum;
use dynamo_core::storage::EngineKind;
use dynamo_core::{Change, ClientId, Duration, NotFound, Strictness, Versioning};
use dynamo_sim::latency::{Latency, Model};
use dynamo_sim::randomness::Seed;
use dynamo_sim::script::{
    ContextChoice, Driven, FIELDS, LatencyRule, OperationCommand, Setting, Trigger, Workload,
};
use dynamo_sim::{Command, Script, Setup};
use dynamo_testkit::released::samples;

use super::{key, ms, n, put, rate, script, told, when, zone};

/// What the setup of `runs/every-field.txt` was.
fn every_field() -> Setup {
    let mut setup = Setup {
        nodes: 6,
        quorum: Quorum::new(4, 1, 3).expect("a quorum"),
        strictness: Strictness::Strict,
        not_found: NotFound::Waits,
        driven: Driven::Client,
        seed: Seed(u64::MAX),
        strategy: 2,
        tokens: 8,
        partitions: 32,
        latency: Latency {
            body: Model::Pareto { least: Duration::micros(235), shape: 10_000 },
            tail: Some((87_800, Model::Exponential(Duration::micros(602)))),
        },
        zone_latency: Some(Model::Constant(ms(20)).into()),
        latencies: vec![
            LatencyRule {
                kind: Some(MessageKind::Write),
                link: Some((n(1).into(), n(4).into())),
                latency: Model::Constant(ms(2)).into(),
            },
            LatencyRule {
                kind: Some(MessageKind::Read),
                link: None,
                latency: Model::Constant(ms(3)).into(),
            },
            LatencyRule {
                kind: None,
                link: Some((n(2).into(), ClientId(1).into())),
                latency: Model::Uniform(ms(1), ms(9)).into(),
            },
        ],
        loss: rate("0.01"),
        copies: rate("0.02"),
        disk_write: ms(2).into(),
        disk_read: Duration::micros(400).into(),
        buffer_write: Duration::micros(60).into(),
        client_timeout: ms(300),
        retries: 2,
        ..Setup::default()
    };
    for (node, weight) in [(1, 2), (4, 3), (5, 3), (6, 3)] {
        setup.weights.insert(n(node), weight);
    }
    for node in 1..=6 {
        setup.zones.insert(n(node), zone(if node < 4 { "east" } else { "west" }));
    }
    let config = &mut setup.config;
    config.replicas = 4;
    config.coordinator = CoordinatorChoice::Fastest;
    config.ring_poll_every = ms(2_000);
    config.answer_within = ms(30);
    config.detector = Detector::Phi;
    config.probe_every = ms(600);
    config.hint_scan_every = ms(3_000);
    config.exchange_every = None;
    config.engine = EngineKind::Buffered;
    config.flush_every = ms(500);
    config.versions = Versioning::Clocks;
    config.clock_pairs = 4;
    config.tombstone_life = ms(11_000);
    config.foreground_target = ms(40);
    config.health_window = ms(30_000);
    config.background_slices = 64;
    config.gossip_every = ms(900);
    config.transfer_retry = ms(400);
    config.seeds = vec![n(2), n(3)];
    setup
}

/// What `runs/every-field.txt` changed while it went on.
fn every_setting() -> Vec<Setting> {
    let latency = Model::Lognormal { median: ms(4), p99: ms(15) };
    let interval =
        |interval, millis| Setting::NodeSetting(NodeSetting::Interval(interval, ms(millis)));
    vec![
        Setting::R(2),
        Setting::W(2),
        Setting::Mode(Strictness::Primaries(2)),
        Setting::Latency(latency.into()),
        Setting::ZoneLatency(None),
        Setting::ZoneLatency(Some(Model::Constant(ms(9)).into())),
        Setting::Loss(rate("0.05")),
        Setting::Copies(rate("0.05")),
        Setting::Late(ms(200)),
        Setting::Corruption(rate("0.001")),
        Setting::Checksums(false),
        Setting::Checksums(true),
        Setting::Capacity(8),
        Setting::Capacity(0),
        Setting::NotFound(NotFound::Counts),
        Setting::ClientTimeout(ms(200)),
        Setting::Retries(1),
        interval(Interval::AnswerWithin, 20),
        interval(Interval::ProbeEvery, 400),
        interval(Interval::HintScanEvery, 1_000),
        interval(Interval::GossipEvery, 800),
        interval(Interval::TransferRetry, 300),
        interval(Interval::FlushEvery, 400),
        interval(Interval::RingPollEvery, 1_000),
        interval(Interval::TombstoneLife, 9_000),
        interval(Interval::ForegroundTarget, 30),
        interval(Interval::HealthWindow, 20_000),
        Setting::NodeSetting(NodeSetting::ExchangeEvery(Some(ms(2_000)))),
        Setting::NodeSetting(NodeSetting::Detector(Detector::Timeouts)),
        Setting::NodeSetting(NodeSetting::Coordinator(CoordinatorChoice::First)),
        Setting::NodeSetting(NodeSetting::BackgroundSlices(32)),
    ]
}

#[test]
fn every_field_and_every_setting_mean_what_they_meant() {
    let script = script("0.1.0/runs/every-field.txt");
    assert_eq!(script.setup, every_field());
    let set = script.lines.iter().filter_map(|line| match &line.command {
        Command::Set(setting) => Some(*setting),
        _ => None,
    });
    assert_eq!(set.collect::<Vec<_>>(), every_setting());
}

/// A run does not write down what is as usual, so what is usual belongs to its meaning.
#[test]
fn a_field_that_a_run_does_not_name_is_what_it_was() {
    let usual = Setup::default();
    for sample in samples("usual-setup.txt") {
        for line in sample.text.lines() {
            let (name, value) = line.split_once('=').expect("NAME=VALUE");
            let field = FIELDS.iter().find(|field| field.name == name).expect(name);
            assert_eq!((field.show)(&usual), value, "{name}");
        }
    }
}

#[test]
fn disk_latencies_deadlines_and_delays_keep_their_meaning() {
    let mut setup = Setup {
        seed: Seed(7),
        zone_delay: ms(3),
        disk_write: Model::Uniform(ms(1), ms(2)).into(),
        disk_read: Model::Exponential(Duration::micros(300)).into(),
        buffer_write: Model::Uniform(Duration::micros(40), Duration::micros(60)).into(),
        ..Setup::default()
    };
    setup.config.coordinator = CoordinatorChoice::Asked;
    setup.config.deadline = ms(80);
    setup.config.read_repair = false;
    let script = script("0.2.0/runs/new-syntax.txt");
    assert_eq!(script.setup, setup);
    assert!(matches!(&script.lines[2].trigger, Trigger::When(when) if when.after == ms(250)));
}

#[test]
fn zones_hint_windows_and_repairs_keep_their_meaning() {
    let script = script("678c2f7/runs/new-syntax.txt");
    let mut setup = Setup {
        nodes: 6,
        quorum: Quorum::new(4, 2, 2).expect("a quorum"),
        strictness: Strictness::Local,
        seed: Seed(7),
        ..Setup::default().evenly_spaced()
    };
    for node in 1..=6 {
        setup.zones.insert(n(node), zone(if node < 4 { "east" } else { "west" }));
    }
    for (client, name) in [(1, "east"), (2, "east"), (3, "west")] {
        setup.client_zones.insert(ClientId(client), zone(name));
    }
    setup.config.replicas = 4;
    setup.config.max_hint_window = Some(ms(30_000));
    setup.config.gc_grace = Some(ms(20_000));
    assert_eq!(script.setup, setup);

    let milk = put(1, 1, "basket", "milk", ContextChoice::Held);
    let workload = Workload { clients: 3, rate: 10, keys: 2, ..Workload::default() };
    let expected = [
        Command::Operation(OperationCommand { strictness: Some(Strictness::Local), ..milk }),
        Command::Workload(Workload { length: ms(1_000), deletes: rate("0.25"), ..workload }),
        Command::Wipe(n(2)),
        Command::Restart(n(2)),
        Command::Repair(n(2)),
        Command::Crash(n(3)),
        told(Change::Replace { dead: n(3), new: n(7) }, Some(1)),
    ];
    assert_eq!(script.lines.into_iter().map(|line| line.command).collect::<Vec<_>>(), expected);
}

#[test]
fn a_textbook_ring_keeps_its_names_and_positions() {
    let Script { setup, lines, .. } = script("678c2f7/runs/textbook-ring.txt");
    assert_eq!(setup.layout.names, ["A", "B", "C", "D"]);
    assert_eq!((setup.layout.size(), setup.strategy, setup.tokens), (360, 1, 2));
    let tokens = [(1, 10), (1, 190), (2, 70), (2, 250), (3, 130), (3, 310), (4, 100), (4, 280)];
    assert_eq!(setup.layout.tokens, tokens.map(|(node, position)| (n(node), position)));
    assert_eq!(setup.ring().preference(&key("cart"), 2).primaries(), [n(3), n(1)]);
    assert!(!setup.config.hinted_handoff);
    assert!(matches!(&lines[0].command, Command::Operation(put) if put.via == Some(n(2))));
    assert_eq!(lines[2].trigger, when("change-heard", &[("by", "n2")]));
}

#[test]
fn negative_positions_keep_their_order() {
    let ring = script("c7d3a3f/runs/signed-tokens.txt").setup.ring();
    assert_eq!(ring.preference(&key("cart"), 3).primaries(), [n(2), n(1), n(3)]);
}
