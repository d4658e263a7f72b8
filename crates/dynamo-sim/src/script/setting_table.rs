//! Every setting, declared once. The parser, the printer, `set`, `--vary` and the page's forms all
//! read this table.
//!
//! To add a setting, add a field with its default to `Config` or [`Setup`], and a row here. The
//! value types are in `syntax.rs`. A rule that involves several settings goes in [`CONSTRAINTS`].

use dynamo_core::{
    BadRing, ClientId, CoordinatorChoice, Detector, Duration, EngineKind, Interval, Knob, NodeId,
    NotFound, Quorum, Strictness, Versioning, Zone,
};
use dynamo_words as say;
use dynamo_words::{new_run, settings as text};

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
    Optional, Or, POWER_OF_TWO, Parsed, RATE, Span, Syntax, custom, zones,
};
use super::values::{number, quorum_number};
use super::{layout, lists};

const MILLISECOND: Duration = Duration::millis(1);
const MINUTE: Duration = Duration::seconds(60);

/// Every setting, in the order in which a setup is printed and parsed: N before R and W, and names
/// before the lists that use them.
#[rustfmt::skip]
pub static SETTINGS: &[SettingSpec] = &[
    setting!("nodes", nodes, Number(1, MAX_NODES), "7").always()
        .about(Cluster, new_run::NODES, new_run::NODES_ABOUT, "Default: 5."),
    SettingSpec::new("n", "4", || Input::Text)
        .in_setup(|setup| setup.quorum.n().to_string(), read_n).always()
        .about(Requests, text::N, text::N_ABOUT, text::N_PAPER),
    SettingSpec::new("r", "1", || Input::Text)
        .in_setup(|setup| setup.quorum.r().to_string(), read_r).always()
        .in_set(live!([quorum.r()], Parsed(quorum_number), |it| Setting::R(it)))
        .about(Requests, text::R, text::R_ABOUT, text::R_PAPER),
    SettingSpec::new("w", "3", || Input::Text)
        .in_setup(|setup| setup.quorum.w().to_string(), read_w).always()
        .in_set(live!([quorum.w()], Parsed(quorum_number), |it| Setting::W(it)))
        .about(Requests, text::W, text::W_ABOUT, text::W_PAPER),
    setting!("mode", strictness, Mode, "strict", |it| Setting::Mode(it))
        .about(Requests, text::MODE, text::MODE_ABOUT, text::MODE_PAPER),
    setting!("not-found", not_found, OneOf(&NotFound::ALL), "waits", |it| Setting::NotFound(it))
        .about(Requests, text::NOT_FOUND, text::NOT_FOUND_ABOUT, text::NOT_FOUND_PAPER),
    setting!("coordinator", config.coordinator, OneOf(&CoordinatorChoice::ALL), "first",
        |it| Setting::Knob(Knob::Coordinator(it)))
        .about(Requests, text::COORDINATOR, text::COORDINATOR_ABOUT, text::COORDINATOR_PAPER),
    setting!("driven", driven, OneOf(&Driven::ALL), "client")
        .about(Requests, text::DRIVEN, text::DRIVEN_ABOUT, text::DRIVEN_PAPER),
    setting!("ring-poll-every", config.ring_poll_every, INTERVAL, "5s",
        |it| Setting::Knob(Knob::Interval(Interval::RingPollEvery, it)))
        .about(Intervals, text::RING_POLL_EVERY, text::RING_POLL_EVERY_ABOUT,
            text::RING_POLL_EVERY_PAPER),
    setting!("seed", seed.0, Number(0, u64::MAX), "7").always()
        .about(Cluster, new_run::SEED, new_run::SEED_ABOUT, "Default: 1."),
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
        .about(Placement, text::STRATEGY, new_run::STRATEGY_ABOUT,
            "In the paper (section 6.2): initially 1, later 3. Default: 3."),
    setting!("tokens", tokens, Number(1, 256), "4")
        .about(Placement, text::TOKENS, new_run::TOKENS_ABOUT, "Default: 16."),
    setting!("partitions", partitions, POWER_OF_TWO, "16")
        .about(Placement, text::PARTITIONS, new_run::PARTITIONS_ABOUT, "Default: 64."),
    setting!("weights", weights, custom(lists::weights, lists::show_weights), "n1: 2, n3-n5: 3")
        .about(Placement, new_run::WEIGHTS, new_run::WEIGHTS_ABOUT,
            "In the paper (section 4.2): more virtual nodes for more capacity."),
    setting!("zones", zones, zones::<NodeId>(), "East: n1-n3, West: n4 n5")
        .about(Placement, new_run::ZONES, new_run::ZONES_ABOUT, "In the paper (section 4.6): data centres."),
    setting!("client-zones", client_zones, zones::<ClientId>(), "east: c1 c2")
        .about(Placement, "Client zones",
            "A client uses the nodes of its zone, and its messages to other zones take the zone delay.",
            "The paper has no zones for clients. Example: east: c1 c2, west: c3."),
    setting!("latency", latency, LATENCY, "constant-5ms", |it| Setting::Latency(it))
        .about(Network, text::LATENCY, text::LATENCY_ABOUT, text::LATENCY_PAPER),
    setting!("zone-latency", zone_latency, Or("same", LATENCY), "constant-9ms",
        |it| Setting::ZoneLatency(it))
        .about(Network, text::ZONE_LATENCY, text::ZONE_LATENCY_ABOUT, text::ZONE_LATENCY_PAPER),
    setting!("latencies", latencies, custom(lists::rules, |rules| lists::show_rules(rules)),
        "write: constant-6ms")
        .about(Network, "Latency rules",
            "Exceptions by message type or link, such as write: exponential-6ms, n1 to n3: \
             constant-40ms. The first match applies.",
            "Empty by default."),
    setting!("loss", loss, RATE, "0.05", |it| Setting::Loss(it))
        .about(Network, text::LOSS, text::LOSS_ABOUT, text::LOSS_PAPER),
    setting!("copies", copies, RATE, "0.05", |it| Setting::Copies(it))
        .about(Network, text::COPIES, text::COPIES_ABOUT, text::COPIES_PAPER),
    set_only!("late", late, Span(Duration::ZERO, MINUTE, "10s"), "10s", |it| Setting::Late(it))
        .about(Network, text::LATE, text::LATE_ABOUT, text::LATE_PAPER),
    set_only!("corruption", corruption, RATE, "0.01", |it| Setting::Corruption(it))
        .about(Network, text::CORRUPTION, text::CORRUPTION_ABOUT, text::CORRUPTION_PAPER),
    set_only!("checksums", checksums, OnOff, "off", |it| Setting::Checksums(it))
        .about(Network, text::CHECKSUMS, text::CHECKSUMS_ABOUT, text::CHECKSUMS_PAPER),
    set_only!("capacity", capacity, CAPACITY, "20", |it| Setting::Capacity(it))
        .about(Network, text::CAPACITY, text::CAPACITY_ABOUT, text::CAPACITY_PAPER),
    setting!("zone-delay", zone_delay, Span(Duration::ZERO, MINUTE, "40ms"), "40ms")
        .about(Network, "Delay between zones",
            "Added to the latency of every message between zones.", "Default: 0s."),
    setting!("disk-write", disk_write, DISK, "5ms")
        .about(Storage, "Disk write time", "A duration, or a distribution such as uniform-1ms-9ms.",
            "Default: 1ms."),
    setting!("disk-read", disk_read, DISK, "uniform-1ms-9ms")
        .about(Storage, "Disk read time", "A duration, or a distribution such as uniform-1ms-9ms.",
            "Default: 300us."),
    setting!("client-timeout", client_timeout, INTERVAL, "1s", |it| Setting::ClientTimeout(it))
        .about(Requests, text::CLIENT_TIMEOUT, text::CLIENT_TIMEOUT_ABOUT,
            text::CLIENT_TIMEOUT_PAPER),
    setting!("retries", retries, Number(0, 5), "1", |it| Setting::Retries(it))
        .about(Requests, text::RETRIES, text::RETRIES_ABOUT, text::RETRIES_PAPER),
    setting!("answer-within", config.answer_within, INTERVAL, "50ms",
        |it| Setting::Knob(Knob::Interval(Interval::AnswerWithin, it)))
        .about(Detection, text::ANSWER_WITHIN, text::ANSWER_WITHIN_ABOUT,
            text::ANSWER_WITHIN_PAPER),
    setting!("deadline", config.deadline, INTERVAL, "200ms")
        .about(Requests, text::DEADLINE, text::DEADLINE_ABOUT, text::DEADLINE_PAPER),
    setting!("read-repair", config.read_repair, OnOff, "off")
        .about(Requests, "Read repair",
            "Whether a coordinator updates stale replicas after a read.", "In the paper (section 5): on."),
    setting!("detector", config.detector, OneOf(&Detector::ALL), "phi",
        |it| Setting::Knob(Knob::Detector(it)))
        .about(Detection, text::DETECTOR, text::DETECTOR_ABOUT, text::DETECTOR_PAPER),
    setting!("probe-every", config.probe_every, INTERVAL, "1s",
        |it| Setting::Knob(Knob::Interval(Interval::ProbeEvery, it)))
        .about(Detection, text::PROBE_EVERY, text::PROBE_EVERY_ABOUT, text::PROBE_EVERY_PAPER),
    setting!("hint-scan-every", config.hint_scan_every, INTERVAL, "1s",
        |it| Setting::Knob(Knob::Interval(Interval::HintScanEvery, it)))
        .about(Intervals, text::HINT_SCAN_EVERY, text::HINT_SCAN_EVERY_ABOUT,
            text::HINT_SCAN_EVERY_PAPER),
    setting!("exchange-every", config.exchange_every,
        ANTI_ENTROPY, "never",
        |it| Setting::Knob(Knob::ExchangeEvery(it)))
        .about(Intervals, text::EXCHANGE_EVERY, text::EXCHANGE_EVERY_ABOUT,
            text::EXCHANGE_EVERY_PAPER),
    setting!("engine", config.engine, OneOf(&EngineKind::ALL), "log")
        .about(Storage, text::ENGINE, text::ENGINE_ABOUT, text::ENGINE_PAPER),
    setting!("flush-every", config.flush_every, INTERVAL, "2s",
        |it| Setting::Knob(Knob::Interval(Interval::FlushEvery, it)))
        .about(Intervals, text::FLUSH_EVERY, text::FLUSH_EVERY_ABOUT, text::FLUSH_EVERY_PAPER),
    setting!("buffer-write", buffer_write, DISK, "100us")
        .about(Storage, "Write buffer time",
            "How long an access to the write buffer takes, if the engine has one.", "Default: 50us."),
    setting!("versions", config.versions, OneOf(&Versioning::ALL), "lww")
        .about(Storage, text::VERSIONS, text::VERSIONS_ABOUT, text::VERSIONS_PAPER),
    setting!("clock-pairs", config.clock_pairs, Number(1, 64), "3")
        .about(Storage, "Clock truncation threshold",
            "A plain vector clock with more (node, counter) pairs is truncated.",
            "In the paper (section 4.4): 10."),
    setting!("tombstone-life", config.tombstone_life, INTERVAL, "30s",
        |it| Setting::Knob(Knob::Interval(Interval::TombstoneLife, it)))
        .about(Intervals, text::TOMBSTONE_LIFE, text::TOMBSTONE_LIFE_ABOUT,
            text::TOMBSTONE_LIFE_PAPER),
    setting!("foreground-target", config.foreground_target, INTERVAL, "20ms",
        |it| Setting::Knob(Knob::Interval(Interval::ForegroundTarget, it)))
        .about(Background, text::FOREGROUND_TARGET, text::FOREGROUND_TARGET_ABOUT,
            text::FOREGROUND_TARGET_PAPER),
    setting!("health-window", config.health_window, INTERVAL, "10s",
        |it| Setting::Knob(Knob::Interval(Interval::HealthWindow, it)))
        .about(Background, text::HEALTH_WINDOW, text::HEALTH_WINDOW_ABOUT,
            text::HEALTH_WINDOW_PAPER),
    setting!("background-slices", config.background_slices, Number(1, 10_000), "32",
        |it| Setting::Knob(Knob::BackgroundSlices(it)))
        .about(Background, text::BACKGROUND_SLICES, text::BACKGROUND_SLICES_ABOUT,
            text::BACKGROUND_SLICES_PAPER),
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
        |it| Setting::Knob(Knob::Interval(Interval::GossipEvery, it)))
        .about(Intervals, text::GOSSIP_EVERY, text::GOSSIP_EVERY_ABOUT, text::GOSSIP_EVERY_PAPER),
    setting!("transfer-retry", config.transfer_retry, INTERVAL, "1s",
        |it| Setting::Knob(Knob::Interval(Interval::TransferRetry, it)))
        .about(Intervals, text::TRANSFER_RETRY, text::TRANSFER_RETRY_ABOUT,
            text::TRANSFER_RETRY_PAPER),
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
        is_wrong.then(|| say::script::number_to_nodes(setup.nodes))
    }),
    ("mode", |setup| {
        let n = setup.quorum.n();
        (setup.strictness.primaries(1) > n).then(|| say::script::at_most_n_primaries(n))
    }),
    ("scale", |Setup { layout, .. }| {
        let scale = layout.given_bounds()?;
        layout.numbers().find(|at| !scale.contains(*at)).map(say::token_map::scale_containing)
    }),
    ("weights", |setup| {
        let is_wrong = setup.weights.keys().any(|node| node.0 > setup.nodes);
        is_wrong.then(|| say::script::nodes(setup.nodes))
    }),
    ("zones", |Setup { zones, nodes, .. }| {
        let is_complete = zones.keys().map(|node| node.0).eq(1..=*nodes);
        (!zones.is_empty() && !is_complete).then(|| say::script::every_node(nodes))
    }),
    ("latencies", |setup| {
        let mut nodes = setup.latencies.iter().flat_map(|rule| rule.nodes());
        nodes.any(|node| node.0 > setup.nodes).then(|| say::script::of_nodes(setup.nodes))
    }),
    ("partitions", |setup| match ring_error(setup)? {
        BadRing::TooFewPartitions { .. } if setup.weights.is_empty() => {
            Some(say::script::at_least_nodes(setup.nodes))
        }
        BadRing::TooFewPartitions { weights, .. } => Some(say::script::at_least_weights(weights)),
        _ => None,
    }),
    ("tokens", |setup| ring_error(setup).map(|bad| format!("fewer: {bad}"))),
    ("client-zones", |Setup { zones, client_zones, .. }| {
        let is_unknown = |zone: &&Zone| zones.values().all(|it| it != *zone);
        client_zones.values().find(is_unknown).map(say::mismatch::unknown_zone)
    }),
    ("mode", |setup| (setup.strictness == Strictness::Local).then(|| local_quorum_error(setup))?),
    ("max-hint-window", |Setup { config, .. }| match config.max_hint_window? {
        _ if !config.hinted_handoff => Some(say::mismatch::WINDOW_WITHOUT_HINTS.into()),
        window => (window <= config.probe_every)
            .then(|| say::mismatch::window_below_probes(config.probe_every)),
    }),
    ("coordinator", |Setup { config, .. }| {
        let is_wrong = config.coordinator == CoordinatorChoice::Asked && !config.hinted_handoff;
        is_wrong.then(|| say::mismatch::ASKED_WITHOUT_HINTS.into())
    }),
];

/// Every zone must have R and W replicas of every key.
fn local_quorum_error(setup: &Setup) -> Option<String> {
    if setup.zones.is_empty() {
        return Some(say::mismatch::LOCAL_WITHOUT_ZONES.into());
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
            (local < needed.into()).then(|| say::mismatch::local_too_few(zone, local, needed))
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
        _ => Err(say::terms::or_level(say::script::number_to_n(n))),
    }
}

fn set_quorum(setup: &mut Setup, n: u8, r: u8, w: u8) -> Result<(), String> {
    setup.quorum = Quorum::new(n, r, w).map_err(|bad| bad.to_string())?;
    setup.config.replicas = n;
    Ok(())
}
