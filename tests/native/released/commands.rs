//! The commands and protocol events of released scripts keep their meaning.

use dynamo_core::message::MessageKind;
use dynamo_core::{Change, ClientId, Member, NotFound, Strategy, Strictness};
use dynamo_sim::latency::Model;
use dynamo_sim::machine::{Drift, MachineFault};
use dynamo_sim::script::ZoneCut;
use dynamo_sim::script::{
    ContextChoice, Cut, Expectation, LinkCommand, MessageFault, MessageRef, OperationCommand,
    OperationKind, Setting, Trigger, Workload,
};
use dynamo_sim::{Command, Moment, Run, Time};

use super::{at, ends, key, ms, n, operation, put, rate, request, script, told, when, zone};

/// A plain put through n1.
fn put_via_n1(number: u32, of: &str, value: &str) -> Command {
    let plain = put(1, number, of, value, ContextChoice::Held);
    Command::Operation(OperationCommand { via: Some(n(1)), ..plain })
}

fn fate(kind: MessageKind, from: &str, to: &str, change: MessageFault) -> Command {
    let (from, to) = (ends(from)[0], ends(to)[0]);
    Command::Message(MessageRef { kind, request: request(1, 9), from, to }, change)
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
        (1_300, Command::Cut(Cut::Zones(ZoneCut::between(vec![east, west.clone()])))),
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
    let script = script("0.1.0/runs/every-command.txt");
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

#[test]
fn new_protocol_events_keep_their_names_and_fields() {
    let triggers: Vec<Trigger> =
        script("678c2f7/runs/new-events.txt").lines.into_iter().map(|line| line.trigger).collect();
    let expected = [
        when("fetches-ring", &[("by", "n1")]),
        when("ring-fetched", &[("epoch", "0")]),
        when("fences", &[("node", "n2")]),
        when("discards", &[("key", "cart")]),
        when("fence-lifted", &[]),
        when("repair-begun", &[]),
        when("repair-ended", &[("keys", "1"), ("failed", "n3")]),
    ];
    assert_eq!(triggers, expected);
}

#[test]
fn unlimited_traffic_runs_until_it_is_switched_off() {
    let script = script("c7d3a3f/runs/traffic.txt");
    assert!(matches!(&script.lines[3].command, Command::Workload(it) if it.is_off()));
    let view = Run::new(script).view_at(at(2_000));
    let last = view.requests.values().map(|it| it.at).max().expect("requests");
    assert!(at(1_300).time < last && last <= at(1_500).time, "{last:?}");
}
