//! Random setups and lines, for what has to hold for every run text.

use dynamo_core::config::{CoordinatorChoice, Detector};
use dynamo_core::message::MessageKind;
use dynamo_core::node_setting::{Interval, NodeSetting};
use dynamo_core::{
    Change, ClientId, Config, Duration, Endpoint, Fact, Key, Member, NodeId, NotFound, RequestId,
    Strictness, Value, Zone,
};
use dynamo_sim::latency::{Latency, Model};
use dynamo_sim::machine::{Drift, MAX_DRIFT, MAX_SKEW, MAX_SLOWNESS, MachineFault};
use dynamo_sim::rate::Rate;
use dynamo_sim::script::{
    ContextChoice, Cut, Driven, LatencyRule, Line, LinkCommand, MessageFault, MessageRef,
    OperationCommand, OperationKind, Pattern, Setting, Trigger, Workload,
};
use dynamo_sim::script::{SideMember, ZoneCut};
use dynamo_sim::{Command, Moment, Setup, Time};
use proptest::prelude::*;
use strum::VariantArray;

fn node() -> impl Strategy<Value = NodeId> {
    (1u16..100).prop_map(NodeId)
}

fn client() -> impl Strategy<Value = ClientId> {
    (1u16..=64).prop_map(ClientId)
}

fn endpoint() -> impl Strategy<Value = Endpoint> {
    prop_oneof![node().prop_map(Endpoint::Node), client().prop_map(Endpoint::Client)]
}

fn request() -> impl Strategy<Value = RequestId> {
    (client(), 1u32..1_000_000).prop_map(|(client, operation)| RequestId { client, operation })
}

fn length() -> impl Strategy<Value = Duration> {
    (0u64..3_600_000_000).prop_map(Duration::micros)
}

fn strictness() -> impl Strategy<Value = Strictness> {
    prop_oneof![
        Just(Strictness::Sloppy),
        Just(Strictness::Strict),
        (1u8..=64).prop_map(Strictness::Primaries),
    ]
}

/// Within the bounds of every interval.
fn interval() -> impl Strategy<Value = Duration> {
    (100_000u64..=60_000_000).prop_map(Duration::micros)
}

fn node_setting() -> impl Strategy<Value = NodeSetting> {
    let intervals = proptest::sample::select(Interval::VARIANTS);
    prop_oneof![
        (intervals, interval()).prop_map(|(it, length)| NodeSetting::Interval(it, length)),
        proptest::option::of(interval()).prop_map(NodeSetting::ExchangeEvery),
        proptest::sample::select(Detector::VARIANTS).prop_map(NodeSetting::Detector),
        proptest::sample::select(CoordinatorChoice::VARIANTS).prop_map(NodeSetting::Coordinator),
        (1u16..=10_000).prop_map(NodeSetting::BackgroundSlices),
    ]
}

fn not_found() -> impl Strategy<Value = NotFound> {
    proptest::sample::select(NotFound::VARIANTS)
}

fn zone() -> impl Strategy<Value = Zone> {
    "[a-zA-Z][a-z0-9_-]{0,15}".prop_map(|name| Zone::new(name).expect("short"))
}

/// Sides of zones and nodes. The first names a zone.
fn zone_cut() -> impl Strategy<Value = ZoneCut> {
    let member = prop_oneof![
        zone().prop_map(SideMember::Zone),
        node().prop_map(|node| SideMember::Endpoint(node.into()))
    ];
    let sides = proptest::collection::vec(proptest::collection::vec(member, 1..3), 2..4);
    (zone(), sides, any::<bool>()).prop_map(|(zone, mut sides, is_one_way)| {
        sides[0].push(SideMember::Zone(zone));
        ZoneCut { is_one_way: is_one_way && sides.len() == 2, sides }
    })
}

fn order() -> impl Strategy<Value = Change> {
    let join = (node(), 1u8..=16, zone())
        .prop_map(|(node, weight, zone)| Change::Join(Member { node, weight, zone }));
    let strategy = (1u16..=256, 1u32..=10, 0u8..3).prop_map(|(tokens, q, which)| {
        let partitions = 1 << q;
        Change::Strategy(match which {
            0 => dynamo_core::Strategy::RandomRanges { tokens },
            1 => dynamo_core::Strategy::RandomOwners { tokens, partitions },
            _ => dynamo_core::Strategy::EqualShares { partitions },
        })
    });
    let [leave, remove] = [Change::Leave, Change::Remove];
    let replicas = (1u8..=64).prop_map(Change::Replicas);
    prop_oneof![join, node().prop_map(leave), node().prop_map(remove), strategy, replicas]
}

fn model() -> impl Strategy<Value = Model> {
    let length = || (1u64..=13_000_000).prop_map(Duration::micros);
    prop_oneof![
        length().prop_map(Model::Constant),
        (length(), length()).prop_map(|(a, b)| Model::Uniform(a.min(b), a.max(b))),
        (length(), length())
            .prop_map(|(a, b)| Model::Lognormal { median: a.min(b), p99: a.max(b) }),
        length().prop_map(Model::Exponential),
        (1u64..6_000, 500u32..=100_000)
            .prop_map(|(least, shape)| Model::Pareto { least: Duration::micros(least), shape }),
    ]
}

fn latency() -> impl Strategy<Value = Latency> {
    (model(), proptest::option::of((1u32..1_000_000, model())))
        .prop_map(|(body, tail)| Latency { body, tail })
}

/// A setup of five nodes with every way to lay out the ring and the links.
pub fn layout() -> impl Strategy<Value = Setup> {
    let weights = proptest::collection::vec(1u8..=16, 5);
    let zones = proptest::option::of(proptest::collection::vec(0usize..3, 5));
    let kind =
        proptest::option::of((0..MessageKind::ALL.len()).prop_map(|it| MessageKind::ALL[it]));
    let end = || {
        prop_oneof![
            (1u16..=5).prop_map(|it| NodeId(it).into()),
            client().prop_map(Endpoint::Client)
        ]
    };
    let rule = (kind, proptest::option::of((end(), end())), latency())
        .prop_filter("names something", |(kind, link, _)| kind.is_some() || link.is_some())
        .prop_map(|(kind, link, latency)| LatencyRule { kind, link, latency });
    let rules = proptest::collection::vec(rule, 0..3);
    let numbers = (1u8..=3, 1u16..=256, 7u32..=10);
    (numbers, weights, zones, proptest::option::of(latency()), rules).prop_map(
        |((strategy, tokens, q), weights, zones, zone_latency, latencies)| {
            let mut setup = Setup {
                strategy,
                tokens,
                config: Config {
                    coordinator: CoordinatorChoice::VARIANTS[usize::from(strategy) - 1],
                    detector: Detector::VARIANTS[usize::from(strategy)],
                    ..Config::default()
                },
                retries: strategy,
                driven: Driven::VARIANTS[usize::from(strategy) % 2],
                not_found: NotFound::VARIANTS[usize::from(strategy) - 1],
                partitions: 1 << q,
                zone_latency,
                latencies,
                ..Setup::default()
            };
            for (number, weight) in (1..).zip(weights).filter(|(_, weight)| *weight > 1) {
                setup.weights.insert(NodeId(number), weight);
            }
            for (number, zone) in (1..).zip(zones.into_iter().flatten()) {
                let name = ["east", "west-2", "N"][zone];
                setup.zones.insert(NodeId(number), Zone::new(name).expect("short"));
            }
            setup
        },
    )
}

fn operation() -> impl Strategy<Value = Command> {
    let text = "\\PC{0,12}|[a-z]{1,8}|[\\x00-\\x7f\u{202e}é🛒]{0,9}";
    let context = prop_oneof![
        Just(ContextChoice::Held),
        Just(ContextChoice::None),
        Just(ContextChoice::Forged),
        request().prop_map(ContextChoice::Of),
    ];
    let kind = prop_oneof![
        proptest::option::of(not_found()).prop_map(|not_found| OperationKind::Get { not_found }),
        (proptest::option::of(text), context).prop_map(|(value, context)| OperationKind::Put {
            value: value.map(|value| Value::new(value).expect("short")),
            context,
        }),
    ];
    let needed = proptest::option::of(1u8..=255);
    (
        request(),
        kind,
        text,
        proptest::option::of(node()),
        needed,
        proptest::option::of(strictness()),
    )
        .prop_map(|(request, kind, key, via, needed, strictness)| {
            let key = Key::new(key).expect("short");
            Command::Operation(OperationCommand { request, kind, key, via, needed, strictness })
        })
}

fn command() -> impl Strategy<Value = Command> {
    let group = || proptest::collection::vec(endpoint(), 1..4);
    let message = (0..MessageKind::ALL.len(), request(), endpoint(), endpoint()).prop_map(
        |(kind, request, from, to)| MessageRef { kind: MessageKind::ALL[kind], request, from, to },
    );
    let change = prop_oneof![
        Just(MessageFault::Lose),
        Just(MessageFault::Deliver),
        length().prop_map(MessageFault::Delay),
        length().prop_map(MessageFault::Copy),
    ];
    let setting = prop_oneof![
        (1u8..=255).prop_map(Setting::R),
        (1u8..=255).prop_map(Setting::W),
        strictness().prop_map(Setting::Mode),
        latency().prop_map(Setting::Latency),
        rate().prop_map(Setting::Loss),
        rate().prop_map(Setting::Corruption),
        any::<bool>().prop_map(Setting::Checksums),
        any::<u16>().prop_map(Setting::Capacity),
        (0u64..=60_000_000).prop_map(|it| Setting::Late(Duration::micros(it))),
        proptest::option::of(latency()).prop_map(Setting::ZoneLatency),
        not_found().prop_map(Setting::NotFound),
        interval().prop_map(Setting::ClientTimeout),
        (0u8..=5).prop_map(Setting::Retries),
        node_setting().prop_map(Setting::NodeSetting),
    ];
    prop_oneof![
        operation(),
        node().prop_map(Command::Crash),
        zone().prop_map(Command::CrashZone),
        (order(), proptest::option::of(node()))
            .prop_map(|(change, via)| Command::Membership { change, via }),
        zone().prop_map(Command::RestartZone),
        zone_cut().prop_map(|cut| Command::Cut(Cut::Zones(cut))),
        node().prop_map(Command::Restart),
        proptest::collection::vec(group(), 2..4).prop_map(|it| Command::Cut(Cut::Groups(it))),
        (group(), group()).prop_map(|(a, b)| Command::Cut(Cut::OneWay(a, b))),
        Just(Command::Heal),
        setting.prop_map(Command::Set),
        (message, change).prop_map(|(message, change)| Command::Message(message, change)),
        node().prop_map(Command::Wipe),
        (node(), "\\PC{0,8}")
            .prop_map(|(node, key)| Command::Rot(node, Key::new(key).expect("short"))),
        (node(), "[a-z]{1,5}", proptest::option::of("[f-j]{6,7}")).prop_map(|(node, key, over)| {
            let over = over.map(|over| Key::new(over).expect("short"));
            Command::Misplace(node, Key::new(key).expect("short"), over)
        }),
        (node(), any::<u32>()).prop_map(|(node, bytes)| Command::Tear(node, bytes)),
        workload().prop_map(Command::Workload),
        (1u16..=60, 61u16..=64)
            .prop_map(|(node, peer)| Command::Gossip(NodeId(node), NodeId(peer))),
        (node(), ailment()).prop_map(|(node, ailment)| Command::Machine(node, ailment)),
        (group(), group()).prop_map(|(a, b)| Command::Clog(Cut::OneWay(a, b))),
        proptest::collection::vec(group(), 2..4).prop_map(|it| Command::HealLinks(Cut::Groups(it))),
        link().prop_map(Command::Link),
    ]
}

fn rate() -> impl Strategy<Value = Rate> {
    (0u32..=900_000).prop_map(|it| Rate::parse(&format!("0.{it:06}")).unwrap())
}

fn link() -> impl Strategy<Value = LinkCommand> {
    use proptest::option::of;
    let link = (endpoint(), endpoint(), of(latency()), of(rate()), of(rate()));
    link.prop_map(|(from, to, latency, loss, copies)| LinkCommand {
        from,
        to,
        latency,
        loss,
        copies,
    })
}

fn workload() -> impl Strategy<Value = Workload> {
    let share = prop_oneof![Just("0"), Just("0.125"), Just("0.95"), Just("1")];
    (1u16..=64, 1u16..=1_000, share.clone(), 1u16..=1_000, 0u8..=1, 0u64..=50_000_000, share)
        .prop_map(|(clients, rate, reads, keys, skew, length, deletes)| {
            let (reads, length) = (Rate::share(reads).expect("a share"), Duration::micros(length));
            let deletes = Rate::share(deletes).expect("a share");
            Workload { clients, rate, reads, keys, skew, length, deletes }
        })
}

fn ailment() -> impl Strategy<Value = MachineFault> {
    let drift = (-MAX_SKEW..=MAX_SKEW, -MAX_DRIFT..=MAX_DRIFT);
    prop_oneof![
        Just(MachineFault::Pause),
        Just(MachineFault::Resume),
        (1..=MAX_SLOWNESS).prop_map(MachineFault::Slow),
        drift.prop_map(|(ahead, gains)| MachineFault::Clock(Drift { ahead, gains })),
        Just(MachineFault::Fill),
        Just(MachineFault::Free),
        Just(MachineFault::Snapshot),
        Just(MachineFault::Restore),
        Just(MachineFault::Reuse),
    ]
}

pub fn line() -> impl Strategy<Value = Line> {
    let at = (0u64..3_600_000_000, 0u32..9)
        .prop_map(|(time, after)| Trigger::At(Moment { time: Time(time), after }));
    let field = (any::<prop::sample::Index>(), "\\PC{0,6}|[A-z]{1,6}");
    let fields = proptest::collection::vec(field, 0..3);
    let after = prop_oneof![Just(0), 1u64..=3_600_000_000].prop_map(Duration::micros);
    let when = (proptest::sample::select(Fact::NAMES.to_vec()), fields, after).prop_map(
        |(fact, fields, after)| {
            let names = [Fact::field_names(fact), &["by"]].concat();
            let field = |(name, value): (prop::sample::Index, String)| match *name.get(&names) {
                "key" => ("key".to_string(), value),
                // All but keys are words of the language, which has no capital letters.
                name => (name.to_string(), value.to_ascii_lowercase()),
            };
            Trigger::When(Pattern {
                fact: fact.into(),
                fields: fields.into_iter().map(field).collect(),
                after,
            })
        },
    );
    let comments = proptest::collection::vec("#[a-z ]{0,5}[a-z]", 0..2);
    (comments, prop_oneof![at, when], command()).prop_map(|(comments, trigger, command)| Line {
        comments,
        trigger,
        command,
    })
}

pub fn distinct(mut lines: Vec<Line>) -> Vec<Line> {
    let mut taken = Vec::new();
    lines.retain(|line| match &line.command {
        Command::Operation(operation) => {
            let new = !taken.contains(&operation.request);
            taken.push(operation.request);
            new
        }
        _ => true,
    });
    lines
}
