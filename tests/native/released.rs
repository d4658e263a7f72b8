//! What the released versions wrote opens today and means the same. `tests/released/VERSION/` was
//! written by that version and is never written again.
//!
//! What only the page can show stands in `tests/browser/released/released.test.mjs` and `crates/dynamo-session/tests/released.rs`.
//! The command-line programs have their own `tests/released.rs`.

#[allow(deprecated, reason = "names of an earlier release")]
#[path = "../released/0.1.0/dynamo_core.rs"]
mod dynamo_core_0_1_0;

mod commit_43bc9ec;
mod commit_678c2f7;
mod commit_c7d3a3f;
mod commit_d9ca3ba;
mod deprecated;
mod v0_2_0;

use std::fs;
use std::path::Path;

use dynamo_core::{
    Change, ClientId, CoordinatorChoice, Detector, Duration, Endpoint, EngineKind, Interval, Key,
    Knob, Member, MessageKind, NodeId, NotFound, Quorum, RequestId, Strategy, Strictness, Value,
    Versioning, Zone,
};
use dynamo_sim::latency::{Latency, Model};
use dynamo_sim::link::Link;
use dynamo_sim::machine::{Drift, MachineFault};
use dynamo_sim::script::{
    Command, ContextChoice, Cut, Driven, Expectation, FIELDS, LatencyRule, LinkCommand,
    MessageFault, MessageRef, OperationCommand, OperationKind, Pattern, Rate, Setting, Trigger,
    Workload,
};
use dynamo_sim::{Bookmark, Moment, PickName, Place, Saved, Script, Seed, Setup, Time};

fn sample(name: &str) -> String {
    sample_of("0.1.0", name)
}

fn sample_of(version: &str, name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("released").join(version).join(name);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn script(name: &str) -> Script {
    sample(name).parse().unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn n(number: u16) -> NodeId {
    NodeId(number)
}

/// Nodes and clients by their names: `n1 c1`.
fn ends(names: &str) -> Vec<Endpoint> {
    let end = |name: &str| match name.split_at(1) {
        ("n", number) => Endpoint::Node(NodeId(number.parse().expect("a number"))),
        (_, number) => Endpoint::Client(ClientId(number.parse().expect("a number"))),
    };
    names.split(' ').map(end).collect()
}

fn ms(length: u64) -> Duration {
    Duration::millis(length)
}

fn at(millis: u64) -> Moment {
    Moment::at(Time(millis * 1_000))
}

fn key(name: &str) -> Key {
    Key::new(name).expect("a key")
}

fn zone(name: &str) -> Zone {
    Zone::new(name).expect("a zone")
}

fn rate(text: &str) -> Rate {
    Rate::parse(text).expect("a rate")
}

fn request(client: u16, operation: u32) -> RequestId {
    RequestId { client: ClientId(client), operation }
}

fn operation(client: u16, number: u32, of: &str, kind: OperationKind) -> OperationCommand {
    let (request, key) = (request(client, number), key(of));
    OperationCommand { request, kind, key, via: None, needed: None, strictness: None }
}

fn put(
    client: u16,
    number: u32,
    of: &str,
    value: &str,
    context: ContextChoice,
) -> OperationCommand {
    let value = Some(Value::new(value).expect("a value"));
    operation(client, number, of, OperationKind::Put { value, context })
}

/// A plain put through n1.
fn put_via_n1(number: u32, of: &str, value: &str) -> Command {
    let plain = put(1, number, of, value, ContextChoice::Held);
    Command::Operation(OperationCommand { via: Some(n(1)), ..plain })
}

fn told(change: Change, via: Option<u16>) -> Command {
    Command::Membership { change, via: via.map(NodeId) }
}

fn fate(kind: MessageKind, from: &str, to: &str, change: MessageFault) -> Command {
    let (from, to) = (ends(from)[0], ends(to)[0]);
    Command::Message(MessageRef { kind, request: request(1, 9), from, to }, change)
}

fn when(fact: &str, fields: &[(&str, &str)]) -> Trigger {
    let fields = fields.iter().map(|(name, value)| (name.to_string(), value.to_string()));
    Trigger::When(Pattern { fact: fact.into(), fields: fields.collect(), after: Duration::ZERO })
}

fn every_command() -> Vec<(Trigger, Command)> {
    let delete = OperationKind::Put { value: None, context: ContextChoice::Of(request(1, 2)) };
    let waits = OperationKind::Get { not_found: Some(NotFound::Waits) };
    let (west, east) = (zone("west"), zone("east"));
    let machine = |node, ailment| Command::Machine(n(node), ailment);
    let [write, reply] = [MessageKind::Write, MessageKind::PutReply];
    let acts = [
        (0, Command::Gossip(n(1), n(2))),
        (
            100,
            Command::Operation(OperationCommand {
                via: Some(n(1)),
                needed: Some(1),
                strictness: Some(Strictness::Strict),
                ..put(1, 1, "cart", "milk \"1 %\"", ContextChoice::None)
            }),
        ),
        (
            200,
            Command::Operation(OperationCommand {
                via: Some(n(2)),
                needed: Some(1),
                strictness: Some(Strictness::Sloppy),
                ..operation(1, 2, "cart", waits)
            }),
        ),
        (300, Command::Operation(operation(1, 3, "cart", delete))),
        (400, Command::Operation(put(2, 1, "two words", "ключ", ContextChoice::Forged))),
        (
            500,
            Command::Workload(Workload {
                clients: 2,
                rate: 5,
                reads: rate("0.25"),
                keys: 3,
                skew: 0,
                length: ms(400),
                ..Workload::default()
            }),
        ),
        (1_000, Command::Crash(n(3))),
        (1_000, Command::Restart(n(3))),
        (1_100, Command::CrashZone(west.clone())),
        (1_200, Command::RestartZone(west.clone())),
        (1_300, Command::Cut(Cut::Groups(vec![ends("n1 c1"), ends("n2 n3"), ends("n4")]))),
        (1_300, Command::Cut(Cut::OneWay(ends("n5"), ends("n6")))),
        (1_300, Command::Cut(Cut::Zones(vec![east, west.clone()]))),
        (1_400, Command::HealLinks(Cut::OneWay(ends("n5"), ends("n6")))),
        (1_400, Command::Heal),
        (1_500, Command::Clog(Cut::Groups(vec![ends("n1"), ends("n2")]))),
        (1_500, Command::Clog(Cut::OneWay(ends("n1 n2"), ends("n3")))),
        (
            1_500,
            Command::Link(LinkCommand {
                from: n(1).into(),
                to: ClientId(1).into(),
                latency: Some(Model::Uniform(ms(1), ms(9)).into()),
                loss: Some(rate("0.05")),
                copies: Some(rate("0.1")),
            }),
        ),
        (1_600, Command::Heal),
        (1_700, Command::Set(Setting::R(1))),
        (2_000, put_via_n1(9, "cart", "bread")),
        (2_000, fate(write, "n1", "n2", MessageFault::Lose)),
        (2_000, fate(write, "n1", "n3", MessageFault::Delay(ms(40)))),
        (2_000, fate(reply, "n1", "c1", MessageFault::Copy(ms(30)))),
        (2_000, fate(write, "n1", "n3", MessageFault::Deliver)),
        (2_100, Command::Rot(n(1), key("cart"))),
        (2_200, Command::Misplace(n(2), key("cart"), None)),
        (2_300, Command::Restart(n(2))),
        (2_400, put_via_n1(10, "tea", "green")),
        (2_400, put_via_n1(11, "jam", "red")),
        (2_500, Command::Misplace(n(4), key("tea"), Some(key("jam")))),
        (2_550, Command::Restart(n(4))),
        (2_600, put_via_n1(12, "tea", "black")),
        (2_609, Command::Tear(n(2), 12)),
        (2_700, Command::Restart(n(2))),
        (2_800, machine(2, MachineFault::Snapshot)),
        (2_900, machine(2, MachineFault::Restore)),
        (2_950, Command::Restart(n(2))),
        (3_000, machine(2, MachineFault::Reuse)),
        (3_100, machine(4, MachineFault::Pause)),
        (3_200, machine(4, MachineFault::Resume)),
        (3_300, machine(4, MachineFault::Slow(10))),
        (3_400, machine(4, MachineFault::Clock(Drift { ahead: -5_000_000, gains: 200 }))),
        (3_500, machine(5, MachineFault::Fill)),
        (3_600, machine(5, MachineFault::Free)),
        (3_700, Command::Wipe(n(6))),
        (3_800, Command::Restart(n(6))),
        (4_000, told(Change::Join(Member { node: n(7), weight: 2, zone: west }), Some(1))),
        (5_000, told(Change::Leave(n(5)), Some(2))),
        (6_000, Command::Crash(n(6))),
        (6_100, told(Change::Remove(n(6)), None)),
        (7_000, told(Change::Replicas(2), Some(1))),
        (8_000, told(Change::Strategy(Strategy::RandomRanges { tokens: 8 }), None)),
        (
            8_000,
            told(Change::Strategy(Strategy::RandomOwners { tokens: 8, partitions: 32 }), Some(2)),
        ),
        (8_000, told(Change::Strategy(Strategy::EqualShares { partitions: 32 }), None)),
    ];
    let mut acts: Vec<_> =
        acts.into_iter().map(|(millis, command)| (Trigger::At(at(millis)), command)).collect();
    acts[7].0 = Trigger::At(Moment { after: 2, ..at(1_000) });
    acts[33].0 = Trigger::At(Moment::at(Time(2_609_500)));
    let hint_kept = when("hint-kept", &[("by", "n4"), ("for", "n3")]);
    acts.push((hint_kept, Command::Restart(n(3))));
    acts.push((when("seems-down", &[]), Command::Set(Setting::W(1))));
    acts
}

#[test]
fn every_command_means_what_it_meant() {
    let script = script("runs/every-command.txt");
    let acts: Vec<_> =
        script.lines.iter().map(|line| (line.trigger.clone(), line.command.clone())).collect();
    for (act, meant) in acts.iter().zip(&every_command()) {
        assert_eq!(act, meant);
    }
    assert_eq!(acts.len(), every_command().len());
    assert_eq!(script.title(), Some("Every command"));
    assert_eq!(script.about.len(), 2);
    assert_eq!(script.lines[2].comments, ["# A deletion says what it covers."]);
    assert_eq!(script.closing, ["# The end."]);
    assert_eq!(script.until, Some(Time(9_000_000)));
    let expect =
        |check: &str, status: &str| Expectation { check: check.into(), status: status.into() };
    let expected =
        [expect("identity", "ok"), expect("durability", "not-yet-due"), expect("hints", "counted")];
    assert_eq!(script.expect, expected);
}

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
    let interval = |interval, millis| Setting::Knob(Knob::Interval(interval, ms(millis)));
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
        Setting::Knob(Knob::ExchangeEvery(Some(ms(2_000)))),
        Setting::Knob(Knob::Detector(Detector::Timeouts)),
        Setting::Knob(Knob::Coordinator(CoordinatorChoice::First)),
        Setting::Knob(Knob::BackgroundSlices(32)),
    ]
}

#[test]
fn every_field_and_every_setting_mean_what_they_meant() {
    let script = script("runs/every-field.txt");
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
    let released =
        ["0.1.0", "0.2.0", "678c2f7"].map(|version| sample_of(version, "usual-setup.txt"));
    for line in released.concat().lines() {
        let (name, value) = line.split_once('=').expect("NAME=VALUE");
        let field = FIELDS.iter().find(|field| field.name == name).expect(name);
        assert_eq!((field.show)(&usual), value, "{name}");
    }
}

#[test]
fn a_run_that_was_typed_by_hand_is_read_as_it_was() {
    assert_eq!(script("runs/typed-by-hand.txt"), script("runs/typed-by-hand-as-written.txt"));
}

#[test]
fn a_link_leads_to_its_run_and_to_where_somebody_looked() {
    let links = sample("links.txt");
    let read = |name: &str| {
        let line = links.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
        Link::read(line.expect(name)).expect("a run").expect("a sound link")
    };
    let basket = |moment| Bookmark { moment, key: Some(key("basket")), ..Bookmark::default() };
    let look = read("a-look-through-the-eyes-of-n2");
    let bookmark = Bookmark {
        pick: PickName::new("n4"),
        eyes: Some(n(2)),
        ..basket(Moment { time: Time(104_614), after: 1 })
    };
    assert_eq!(look.bookmark, Some(bookmark));
    assert_eq!(look.script.title(), Some("The write that survives"));
    assert_eq!(look.recorded.map(|recorded| recorded.version).as_deref(), Some("0.1.0"));

    let branch = read("a-branch");
    assert_eq!(branch.bookmark, Some(basket(at(500))));
    let acts: Vec<String> = branch.script.lines.iter().map(ToString::to_string).collect();
    assert_eq!(acts[2], "at 500ms crash n2");
    let before: Vec<String> = look.script.lines.iter().map(ToString::to_string).collect();
    assert_eq!([&acts[..2], &acts[3..]].concat(), before);

    for name in ["every-command", "every-field"] {
        let run = script(&format!("runs/{name}.txt"));
        assert_eq!(read(name).script, run.without_comments(), "{name}");
    }
}

#[test]
fn a_saved_file_has_its_branches_and_where_somebody_looked() {
    let saved: Saved = sample("saved/nested-branches.txt").parse().expect("a saved file");
    let branches = saved.tree.branches();
    let named: Vec<_> = branches.iter().map(|it| (it.name.as_str(), it.parent)).collect();
    let expected = [
        ("n2 dies, \"too\"", Place::Trunk),
        ("cut n1 n2 from n3 n4 n5", Place::Branch(0)),
        ("wipe n4", Place::Branch(1)),
        ("pause n5", Place::Trunk),
    ];
    assert_eq!(named, expected);
    let own = |branch: usize| {
        let lines = branches[branch].lines.iter();
        lines.map(|line| (line.trigger.clone(), line.command.clone())).collect::<Vec<_>>()
    };
    let tea = put(1, 9, "cart", "tea \"black\"", ContextChoice::Held);
    let tea = Command::Operation(OperationCommand { needed: Some(1), ..tea });
    assert_eq!(own(0), [(Trigger::At(at(500)), Command::Crash(n(2))), (Trigger::At(at(900)), tea)]);
    let halves = Command::Cut(Cut::Groups(vec![ends("n1 n2"), ends("n3 n4 n5")]));
    assert_eq!(own(1), [(Trigger::At(at(700)), halves), (Trigger::At(at(1_500)), Command::Heal)]);
    assert_eq!(own(2), [(Trigger::At(at(600)), Command::Wipe(n(4)))]);
    assert_eq!(own(3), [(Trigger::At(at(300)), Command::Machine(n(5), MachineFault::Pause))]);

    assert_eq!(saved.shown, Place::Branch(1));
    let bookmark = Bookmark {
        moment: Moment { time: Time(965_224), after: 1 },
        key: Some(key("cart")),
        pick: PickName::new("n3"),
        eyes: Some(n(5)),
    };
    assert_eq!(saved.bookmark, Some(bookmark));

    let without: Saved = sample("saved/without-branches.txt").parse().expect("a saved file");
    assert!(without.tree.branches().is_empty());
    assert_eq!(without.tree.trunk(), saved.tree.trunk());
    assert_eq!(without.bookmark.expect("a place").moment, at(400));
}

#[test]
fn a_transcript_opens_as_its_run_whatever_follows_the_rule() {
    let transcript = sample("transcripts/a-write.txt");
    let (run, _) = transcript.split_once("----").expect("a rule");
    let script: Script = run.parse().expect("a run");
    assert_eq!(script.title(), Some("A write"));
    assert_eq!(transcript.parse(), Ok(script.clone()));
    assert_eq!(transcript.parse(), Ok(Saved::from(script)));
}

/// The program of the verbs is no library, so its table is read as text.
#[test]
fn cargo_xtask_answers_to_every_verb_that_it_had() {
    let verbs = include_str!("../../crates/xtask/src/main.rs");
    for name in sample("xtask-verbs.txt").lines() {
        assert!(verbs.contains(&format!("\"{name}\"")), "{name}");
    }
}
