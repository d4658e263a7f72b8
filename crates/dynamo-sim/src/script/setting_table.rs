//! Every setting, declared once. The parser, the printer, `set`, `--vary` and the page's forms all
//! read this table.
//!
//! To add a setting, add a field with its default to `Config` or [`Setup`], and a row here. The
//! value types are in `syntax.rs`. A rule that involves several settings goes in [`CONSTRAINTS`].
//!
//! Random runs need a generator for the setting in `swarm/`. A new field of `Config` is a breaking
//! change, because users write that type as a literal.

use dynamo_core::config::{CoordinatorChoice, Detector};
use dynamo_core::node_setting::{Interval, NodeSetting};
use dynamo_core::quorum::Quorum;
use dynamo_core::storage::EngineKind;
use dynamo_core::{BadRing, ClientId, Duration, NodeId, NotFound, Strictness, Versioning, Zone};
use strum::VariantArray;

use super::levels::{self, Levels};
use super::limits::MAX_NODES;
use super::setting::Setting;
use super::setting_spec::SettingGroup::{
    Background, Cluster, Detection, Intervals, Network, Placement, Requests, Storage,
};
use super::setting_spec::{Live, SettingSpec, live, set_only, setting};
use super::setup::{Driven, Setup};
use super::syntax::{
    ANTI_ENTROPY, CAPACITY, DISK, INTERVAL, Input, LATENCY, LONGEST, Mode, Number, OnOff, OneOf,
    Optional, Or, POWER_OF_TWO, Parsed, RATE, Span, Syntax, ZONE_DELAY, ZONE_DELAYS, custom, zones,
};
use super::values::{number, quorum_number};
use super::{layout, lists};
use crate::script::levels::number_or_level;

/// The label of the setting `not-found`.
pub const NOT_FOUND_LABEL: &str = "“Not found” responses";

const MILLISECOND: Duration = Duration::millis(1);
const MINUTE: Duration = Duration::seconds(60);

/// Every setting, in the order in which a setup is printed and parsed: N before R and W, and names
/// before the lists that use them.
#[rustfmt::skip]
pub static SETTINGS: &[SettingSpec] = &[
    setting!("nodes", nodes, Number(1, MAX_NODES), "7").always()
        .about(Cluster, "Nodes", "From 1 to 64.", "Default: 5."),
    SettingSpec::new("n", "4", || Input::Text)
        .in_setup(|setup| setup.quorum.n().to_string(), read_n).always()
        .about(Requests, "N", "Replicas per key. A change spreads by gossip and takes effect once \
            the new replicas have the data.", "In the paper (section 6): typically 3."),
    SettingSpec::new("r", "1", || Input::Text)
        .in_setup(|setup| setup.quorum.r().to_string(), read_r).always()
        .in_set(live!([quorum.r()], Parsed(quorum_number), |it| Setting::R(it)))
        .about(Requests, "R", "Replicas that must respond before a read succeeds.", "In the paper (section 6): typically 2."),
    SettingSpec::new("w", "3", || Input::Text)
        .in_setup(|setup| setup.quorum.w().to_string(), read_w).always()
        .in_set(live!([quorum.w()], Parsed(quorum_number), |it| Setting::W(it)))
        .about(Requests, "W", "Replicas that must acknowledge before a write succeeds. In a \
            sloppy quorum, hints count too; in Cassandra they do not.", "In the paper (section 6): typically 2."),
    setting!("mode", strictness, Mode, "strict", |it| Setting::Mode(it))
        .about(Requests, "Quorum", "Which responses count toward R and W. A sloppy quorum uses \
            the first N healthy nodes, including fallbacks.", "In the paper (section 4.6): sloppy."),
    setting!("not-found", not_found, OneOf(NotFound::VARIANTS), "waits", |it| Setting::NotFound(it))
        .about(Requests, NOT_FOUND_LABEL, "How a read treats the replicas that do not have the key.", "Not specified in the paper; by default they count."),
    setting!("coordinator", config.coordinator, OneOf(CoordinatorChoice::VARIANTS), "first",
        |it| Setting::NodeSetting(NodeSetting::Coordinator(it)))
        .about(Requests, "Coordinator", "Which node coordinates a write. The node that the client \
            contacted may be outside the preference list.", "In the paper (sections 4.5, 5, 6.4): any, first or fastest. Default: any."),
    setting!("driven", driven, OneOf(Driven::VARIANTS), "client")
        .about(Requests, "Coordinated by", "Who sends a request to the replicas and waits for the \
            quorum.", "In the paper (section 6.4): both. Default: server."),
    setting!("ring-poll-every", config.ring_poll_every, INTERVAL, "5s",
        |it| Setting::NodeSetting(NodeSetting::Interval(Interval::RingPollEvery, it)))
        .about(Intervals, "Ring polling interval", "Interval at which a coordinating client \
            library polls the ring.",
            "In the paper (section 6.4): 10 seconds."),
    setting!("seed", seed.0, Number(0, u64::MAX), "7").always()
        .about(Cluster, "Seed", "Determines all randomness: the same seed gives the same run.", "Default: 1."),
    SettingSpec::new("names", "A B C", || Input::CaseSensitive)
        .in_setup(|setup| setup.layout.names.join(" "), layout::read_names)
        .about(Placement, "Node names", "Display names of n1, n2 and so on, such as A B C.",
            "Empty by default."),
    SettingSpec::new("scale", "360", || Input::Text)
        .in_setup(layout::show_scale, layout::read_scale)
        .about(Placement, "Ring size",
            "The positions for tokens and keys that you place: a size such as 360, or a range such \
             as -8..7. “auto” is 0 to 99, or a range that contains them.",
            "Default: auto."),
    SettingSpec::new("positions", "even", || Input::CaseSensitive)
        .in_setup(layout::show_positions, layout::read_positions)
        .about(Placement, "Token positions",
            "“hashed”, “even”, or a list such as A: 10, B: 45, C: 72. A node can have several: A: 1 5 -1.",
            "In the paper (section 4.2): random. Default: hashed."),
    SettingSpec::new("key-positions", "Cart: 50, basket: 7", || Input::CaseSensitive)
        .in_setup(layout::show_keys, layout::read_keys)
        .about(Placement, "Key positions", "A list such as cart: 50, basket: 7.",
            "By default, keys are hashed."),
    setting!("strategy", strategy, Number(1, 3), "1")
        .about(Placement, "Strategy", "How the ring is partitioned: T tokens per node, Q \
            partitions, S nodes.",
            "In the paper (section 6.2): initially 1, later 3. Default: 3."),
    setting!("tokens", tokens, Number(1, 256), "4")
        .about(Placement, "Tokens", "T, the virtual nodes per node in strategies 1 and 2.", "Default: 16."),
    setting!("partitions", partitions, POWER_OF_TWO, "16")
        .about(Placement, "Partitions", "Q in strategies 2 and 3, a power of two.", "Default: 64."),
    setting!("weights", weights, custom(lists::weights, lists::show_weights), "n1: 2, n3-n5: 3")
        .about(Placement, "Weights", "Relative capacities (default 1), such as n1: 2, n4-n6: 3.",
            "In the paper (section 4.2): more virtual nodes for more capacity."),
    setting!("zones", zones, zones::<NodeId>(), "East: n1-n3, West: n4 n5")
        .about(Placement, "Zones", "Replicas are spread across zones, such as east: n1-n3, west: \
            n4 n5.", "In the paper (section 4.6): data centres."),
    setting!("client-zones", client_zones, zones::<ClientId>(), "east: c1 c2")
        .about(Placement, "Client zones",
            "A client uses the nodes of its zone, and its messages to other zones take the zone delay.",
            "The paper has no zones for clients. Example: east: c1 c2, west: c3."),
    setting!("latency", latency, LATENCY, "constant-5ms", |it| Setting::Latency(it))
        .about(Network, "Latency", "One-way message latency: constant-5ms, uniform-1ms-9ms, \
            lognormal-4ms-15ms (median, 99th percentile), exponential-6ms or pareto-1ms-2.5, with \
            an optional tail, as in constant-5ms+0.01-constant-50ms. On a slow network, also \
            raise “Replica timeout” and “Quorum timeout”.", "Not specified in the paper; default: lognormal-4ms-15ms."),
    setting!("zone-latency", zone_latency, Or("same", LATENCY), "constant-9ms",
        |it| Setting::ZoneLatency(it))
        .about(Network, "Latency across zones", "Replaces “Latency” for messages that \
            leave their zone: a distribution such as lognormal-40ms-60ms, or “same”.", "In the paper (section 4.6): data centres, no figures. Default: same."),
    setting!("latencies", latencies, custom(lists::rules, |rules| lists::show_rules(rules)),
        "write: constant-6ms")
        .about(Network, "Latency rules",
            "Exceptions by message type or link, such as write: exponential-6ms, n1 to n3: \
             constant-40ms. The first match applies.",
            "Empty by default."),
    setting!("loss", loss, RATE, "0.05", |it| Setting::Loss(it))
        .about(Network, "Loss rate", "Fraction of messages that are lost, from 0 to 0.9.", "Default: 0."),
    setting!("copies", copies, RATE, "0.05", |it| Setting::Copies(it))
        .about(Network, "Duplication rate", "Fraction of messages that are delivered twice, from \
            0 to 0.9.", "Default: 0."),
    set_only!("late", late, Span(Duration::ZERO, MINUTE, "10s"), "10s", |it| Setting::Late(it))
        .about(Network, "Duplicate delay", "Maximum extra delay of a duplicate message, from 0s \
            to 60s.", "Default: 0s."),
    set_only!("corruption", corruption, RATE, "0.01", |it| Setting::Corruption(it))
        .about(Network, "Corruption rate", "Fraction of messages with a flipped bit, from 0 to 0.9.", "Default: 0."),
    set_only!("checksums", checksums, OnOff, "off", |it| Setting::Checksums(it))
        .about(Network, "Checksums", "Whether receivers detect and discard corrupted messages.", "Default: on."),
    set_only!("capacity", capacity, CAPACITY, "20", |it| Setting::Capacity(it))
        .about(Network, "Link capacity", "Maximum messages in flight per link, or “any” for no \
            limit. Excess messages are dropped.", "Default: any."),
    setting!("zone-delay", zone_delay, ZONE_DELAY, "40ms")
        .about(Network, "Added delay between zones",
            "Added to the latency of every message between zones, unless their pair has its own.",
            "Default: 0s."),
    setting!("zone-delays", zone_delays, ZONE_DELAYS, "east west: 35ms")
        .about(Network, "Added delay by zone pair",
            "One-way delays of single pairs, such as east west: 35ms, east south: 70ms.",
            "Empty by default."),
    setting!("disk-write", disk_write, DISK, "5ms")
        .about(Storage, "Disk write time", "A duration, or a distribution such as uniform-1ms-9ms.",
            "Default: 1ms."),
    setting!("disk-read", disk_read, DISK, "uniform-1ms-9ms")
        .about(Storage, "Disk read time", "A duration, or a distribution such as uniform-1ms-9ms.",
            "Default: 300us."),
    setting!("client-timeout", client_timeout, INTERVAL, "1s", |it| Setting::ClientTimeout(it))
        .about(Requests, "Client timeout", "How long a client waits for a response.",
            "Not specified in the paper; default: 250ms."),
    setting!("retries", retries, Number(0, 5), "1", |it| Setting::Retries(it))
        .about(Requests, "Retries", "How many times a client retries after a timeout, from 0 to \
            5.", "Not specified in the paper; default: 0."),
    setting!("answer-within", config.answer_within, INTERVAL, "50ms",
        |it| Setting::NodeSetting(NodeSetting::Interval(Interval::AnswerWithin, it)))
        .about(Detection, "Replica timeout", "How long a coordinator waits for a replica before \
            suspecting it and trying a fallback.",
            "Not specified in the paper; default: 25ms."),
    setting!("deadline", config.deadline, INTERVAL, "200ms")
        .about(Requests, "Quorum timeout", "How long a coordinator waits for R or W responses.", "Not specified in the paper; default: 60ms."),
    setting!("read-repair", config.read_repair, OnOff, "off")
        .about(Requests, "Read repair",
            "Whether a coordinator updates stale replicas after a read.", "In the paper (section 5): on."),
    setting!("detector", config.detector, OneOf(Detector::VARIANTS), "phi",
        |it| Setting::NodeSetting(NodeSetting::Detector(it)))
        .about(Detection, "Failure detector", "A node suspects a peer when a request to it times \
            out, or with phi accrual after 19 missed heartbeats. The faulty detectors show that \
            safety does not depend on suspicions.", "In the paper (section 4.8.3): from failed messages. Default: timeouts."),
    setting!("probe-every", config.probe_every, INTERVAL, "1s",
        |it| Setting::NodeSetting(NodeSetting::Interval(Interval::ProbeEvery, it)))
        .about(Detection, "Probe interval", "Interval between pings to a suspected node. With \
            phi, also the heartbeat interval: a failed node is suspected after 18 to 20 \
            intervals.", "In the paper (section 4.8.3): periodically. Default: 500ms, so phi takes about 9.5s."),
    setting!("hint-scan-every", config.hint_scan_every, INTERVAL, "1s",
        |it| Setting::NodeSetting(NodeSetting::Interval(Interval::HintScanEvery, it)))
        .about(Intervals, "Hint delivery interval", "Interval between attempts to deliver hints.",
            "In the paper (section 4.6): periodically. Default: 2s."),
    setting!("exchange-every", config.exchange_every,
        ANTI_ENTROPY, "never",
        |it| Setting::NodeSetting(NodeSetting::ExchangeEvery(it)))
        .about(Intervals, "Anti-entropy interval", "Interval between Merkle tree comparisons, \
            such as 5s, or “off”.",
            "Not specified in the paper (4.7); default: 5s."),
    setting!("engine", config.engine, OneOf(EngineKind::VARIANTS), "log")
        .about(Storage, "Storage engine", "With a write buffer, one of N replicas writes durably \
            and the others flush later. An append-only log is replayed after a crash.", "In the paper (sections 5, 6.1): pluggable, with an optional write buffer. Default: memory."),
    setting!("flush-every", config.flush_every, INTERVAL, "2s",
        |it| Setting::NodeSetting(NodeSetting::Interval(Interval::FlushEvery, it)))
        .about(Intervals, "Flush interval", "Maximum time that a write stays in the write buffer, \
            if the engine has one.", "In the paper (section 6.1): periodically. Default: 1s."),
    setting!("buffer-write", buffer_write, DISK, "100us")
        .about(Storage, "Write buffer time",
            "How long an access to the write buffer takes, if the engine has one.", "Default: 50us."),
    setting!("versions", config.versions, OneOf(Versioning::VARIANTS), "lww")
        .about(Storage, "Reconciliation", "Dotted version vectors keep all concurrent writes. The \
            paper's plain vector clocks can lose one of two puts with the same context. Last \
            write wins keeps no siblings.", "In the paper (sections 4.4, 6): vector clocks, or timestamps."),
    setting!("clock-pairs", config.clock_pairs, Number(1, 64), "3")
        .about(Storage, "Clock truncation threshold",
            "A plain vector clock with more (node, counter) pairs is truncated.",
            "In the paper (section 4.4): 10."),
    setting!("tombstone-life", config.tombstone_life, INTERVAL, "30s",
        |it| Setting::NodeSetting(NodeSetting::Interval(Interval::TombstoneLife, it)))
        .about(Intervals, "Tombstone collection interval", "Interval between attempts to garbage-collect a tombstone.",
            "The paper has no deletes; default: 10s."),
    setting!("foreground-target", config.foreground_target, INTERVAL, "20ms",
        |it| Setting::NodeSetting(NodeSetting::Interval(Interval::ForegroundTarget, it)))
        .about(Background, "Disk latency target", "Background tasks are throttled while the p99 \
            disk latency exceeds this.",
            "In the paper (section 6.5): 50 ms."),
    setting!("health-window", config.health_window, INTERVAL, "10s",
        |it| Setting::NodeSetting(NodeSetting::Interval(Interval::HealthWindow, it)))
        .about(Background, "Monitoring window", "The period over which disk latency is measured.",
            "In the paper (section 6.5): 60 seconds."),
    setting!("background-slices", config.background_slices, Number(1, 10_000), "32",
        |it| Setting::NodeSetting(NodeSetting::BackgroundSlices(it)))
        .about(Background, "Background tasks per second", "How many handoffs, anti-entropy rounds \
            and transfers may start per second, up to 10000.",
            "Not specified in the paper (6.5); default: 128."),
    setting!("hinted-handoff", config.hinted_handoff, OnOff, "off")
        .about(Background, "Hinted handoff",
            "Whether fallback nodes store hints for unreachable replicas. Without it, quorums are strict.",
            "In the paper (section 4.6): on. In Cassandra (hinted_handoff_enabled), hints do not count toward W, \
             so a put that succeeds here through fallbacks fails there."),
    setting!("max-hint-window", config.max_hint_window,
        Optional("unlimited", Span(MILLISECOND, LONGEST, "3h")), "30s")
        .about(Background, "Hint window",
            "No new hints are stored for a node that has been down for longer than this. Hints \
             count toward W here, unlike in Cassandra, so a put can succeed inside the window and \
             fail after it.",
            "Default: never, which means unlimited, as in the paper. Cassandra: max_hint_window, 3h."),
    setting!("gc-grace", config.gc_grace, Optional("off", Span(MILLISECOND, LONGEST, "10d")), "30s")
        .about(Storage, "Tombstone grace period",
            "Tombstones are collected at this age, even if a replica has missed the delete.",
            "Default: never, which means off: tombstones are collected once all nodes confirm. \
             Cassandra: gc_grace_seconds, 10d."),
    setting!("gossip-every", config.gossip_every, INTERVAL, "2s",
        |it| Setting::NodeSetting(NodeSetting::Interval(Interval::GossipEvery, it)))
        .about(Intervals, "Gossip interval", "Interval between gossip rounds while a membership \
            update is spreading. A node forwards a new update after a tenth of this time.", "In the paper (section 4.8.1): every second."),
    setting!("transfer-retry", config.transfer_retry, INTERVAL, "1s",
        |it| Setting::NodeSetting(NodeSetting::Interval(Interval::TransferRetry, it)))
        .about(Intervals, "Transfer retry interval", "How long a node waits before retrying an \
            unacknowledged range transfer.",
            "Not specified in the paper (4.9); default: 500ms."),
    setting!("seeds", config.seeds, custom(lists::seeds, |seeds| lists::show_ids(seeds)), "n1-n3")
        .about(Background, "Seed nodes", "Up to 8 nodes that every node knows and gossips with.",
            "In the paper (section 4.8.2): from static configuration. Default: n1 n2."),
];

/// The setting to blame, and a test that says what it should be if the setup breaks the rule. The
/// text completes “expected NAME to be …”.
type Constraint = (&'static str, fn(&Setup) -> Option<String>);

/// The rules that involve several settings. The first one that fails is reported.
pub(super) static CONSTRAINTS: &[Constraint] = &[
    ("n", |setup| {
        let is_wrong = u16::from(setup.quorum.n()) > setup.nodes;
        is_wrong.then(|| format!("a number from 1 to the number of nodes, {}", setup.nodes))
    }),
    ("mode", |setup| {
        let n = setup.quorum.n();
        (setup.strictness.primaries(1) > n).then(|| format!("at most N = {n} primaries"))
    }),
    ("scale", |Setup { layout, .. }| {
        let scale = layout.given_bounds()?;
        layout
            .numbers()
            .find(|at| !scale.contains(*at))
            .map(|position| format!("auto, or a range that contains the position {position}"))
    }),
    ("weights", |setup| {
        let is_wrong = setup.weights.keys().any(|node| node.0 > setup.nodes);
        is_wrong.then(|| format!("nodes from n1 to n{}", setup.nodes))
    }),
    ("zones", |Setup { zones, nodes, .. }| {
        let is_complete = zones.keys().map(|node| node.0).eq(1..=*nodes);
        (!zones.is_empty() && !is_complete).then(|| format!("every node from n1 to n{nodes}"))
    }),
    ("latencies", |setup| {
        let mut nodes = setup.latencies.iter().flat_map(|rule| rule.nodes());
        nodes
            .any(|node| node.0 > setup.nodes)
            .then(|| format!("limited to nodes from n1 to n{}", setup.nodes))
    }),
    ("partitions", |setup| match ring_error(setup)? {
        BadRing::TooFewPartitions { .. } if setup.weights.is_empty() => {
            Some(format!("at least the number of nodes, {}", setup.nodes))
        }
        BadRing::TooFewPartitions { weights, .. } => {
            Some(format!("at least {weights}, the sum of the weights"))
        }
        _ => None,
    }),
    ("tokens", |setup| ring_error(setup).map(|bad| format!("fewer: {bad}"))),
    ("client-zones", |Setup { zones, client_zones, .. }| {
        let is_unknown = |zone: &&Zone| zones.values().all(|it| it != *zone);
        client_zones
            .values()
            .find(is_unknown)
            .map(|zone| format!("zones that have nodes: zones= does not name {zone}"))
    }),
    ("zone-delays", |Setup { zones, zone_delays, .. }| {
        zone_delays
            .unknown_zone(&|name| zones.values().any(|zone| zone.as_str() == name))
            .map(|zone| format!("zones that have nodes: zones= does not name {zone}"))
    }),
    ("mode", |setup| (setup.strictness == Strictness::Local).then(|| local_quorum_error(setup))?),
    ("max-hint-window", |Setup { config, .. }| match config.max_hint_window? {
        _ if !config.hinted_handoff => Some("never, because hinted-handoff is off".into()),
        window => (window <= config.probe_every).then(|| {
            format!("longer than probe-every={}, at which outages are measured", config.probe_every)
        }),
    }),
    ("coordinator", |Setup { config, .. }| {
        let is_wrong = config.coordinator == CoordinatorChoice::Asked && !config.hinted_handoff;
        is_wrong.then(|| {
            "any, first or fastest: with asked the coordinator stores hints, but \
            hinted-handoff is off"
                .into()
        })
    }),
];

/// Every zone must have R and W replicas of every key.
fn local_quorum_error(setup: &Setup) -> Option<String> {
    if setup.zones.is_empty() {
        return Some(
            "another mode: local-quorum needs zones, such as zones=\"east: n1-n3, west: n4-n6\""
                .into(),
        );
    }
    let (n, r, w) = setup.quorum.into();
    let needed = u8::max(r, w);
    // Replicas are dealt to the zones in rounds. If enough whole rounds fit into N, every ring will
    // do, and building one would cost far more than reading the script.
    let nodes_of = |zone| setup.zones.iter().filter(move |it| it.1 == zone).map(|it| it.0);
    let mut zones = setup.zones.iter().filter(|it| nodes_of(it.1).next() == Some(it.0));
    if zones.clone().count() * usize::from(needed) <= n.into()
        && zones.all(|(_, zone)| nodes_of(zone).count() >= needed.into())
    {
        return None;
    }
    let ring = setup.ring();
    ring.partitions().find_map(|(partition, _)| {
        let list = ring.preference_of(partition, n);
        setup.zones.values().find_map(|zone| {
            let local = list.primaries().iter().filter(|it| setup.zone(**it) == Some(zone)).count();
            (local < needed.into()).then(|| {
                format!(
                    "another mode, or N to be larger: \
                local-quorum needs {needed} replicas in each zone, but some keys have {local} in \
                {zone}"
                )
            })
        })
    })
}

fn ring_error(setup: &Setup) -> Option<BadRing> {
    setup.placement().judge(setup.members().iter().map(|it| u32::from(it.weight)).sum()).err()
}

/// A smaller N also lowers R and W.
pub(super) fn read_n(setup: &mut Setup, text: &str) -> Result<(), String> {
    let (n, (_, r, w)) = (number(text, 1, 64)?, setup.quorum.into());
    set_quorum(setup, n, u8::min(r, n), u8::min(w, n))
}

fn read_r(setup: &mut Setup, text: &str) -> Result<(), String> {
    let (n, _, w) = setup.quorum.into();
    let r = level(setup, text)?;
    set_quorum(setup, n, r, w)
}

fn read_w(setup: &mut Setup, text: &str) -> Result<(), String> {
    let (n, r, _) = setup.quorum.into();
    let w = level(setup, text)?;
    set_quorum(setup, n, r, w)
}

fn level(setup: &Setup, text: &str) -> Result<u8, String> {
    let n = setup.quorum.n();
    match levels::read(text, Some(Levels::of(setup))) {
        Ok(needed) if needed <= n => Ok(needed),
        _ if let Some(expected) = levels::unsupported(text) => Err(expected),
        _ => Err(number_or_level(format!("a number from 1 to N = {n}"))),
    }
}

fn set_quorum(setup: &mut Setup, n: u8, r: u8, w: u8) -> Result<(), String> {
    setup.quorum = Quorum::new(n, r, w).map_err(|bad| bad.to_string())?;
    setup.config.replicas = n;
    Ok(())
}
