//! Every setting of a node, with its unit and what the paper says of it.

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};
use strum::VariantArray;

use crate::id::{Boot, NodeId};
use crate::storage::{Engine, EngineKind, Recovery};
use crate::time::Duration;
use crate::versions::Versioning;

/// The settings of a node. They are the same at all nodes, since no node is special (paper 3).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Config {
    /// N, the number of replicas of every key (4.3). The paper's usual choice is 3.
    pub replicas: u8,
    /// A replica that has not answered for this long seems down, and a fallback takes its place
    /// (4.6). The paper gives no figure.
    pub answer_within: Duration,
    /// A coordinator ends a request that lacks R or W answers after this long (5: "a given time
    /// bound").
    pub deadline: Duration,
    /// After it has answered a read, a coordinator waits this long for the remaining replies before
    /// it repairs stale replicas (5: "a small period of time").
    pub stragglers: Duration,
    /// Whether a coordinator repairs stale replicas after a read (5). Models of quorums often leave
    /// that out.
    pub read_repair: bool,
    /// The time between two probes of a node that seems down (4.8.3: "periodically retries"). With
    /// the phi detector it is also the time between two heartbeats, and a dead node seems down after
    /// 19 of them.
    pub probe_every: Duration,
    /// The time between two scans of the hints (4.6: "scanned periodically" is our reading).
    /// Each scan rereads all hints; see the [cost](crate::host#settings-for-real-hardware).
    pub hint_scan_every: Duration,
    /// The most slots that one step of a scan reads.
    pub hint_batch: u16,
    /// The time between two exchanges of anti-entropy, each with the next peer; none turns
    /// anti-entropy off (4.7). The paper gives no figure.
    pub exchange_every: Option<Duration>,
    /// The storage engine (5: "pluggable").
    pub engine: EngineKind,
    /// The longest time that a write stays in the write buffer (6.1: "periodically").
    pub flush_every: Duration,
    /// How versions are told apart (4.4).
    pub versions: Versioning,
    /// The most (node, counter) pairs of a plain vector clock. The paper drops the oldest pair when
    /// their number "reaches a threshold (say 10)"; we keep up to that many.
    pub clock_pairs: u16,
    /// Which node coordinates a write (4.5, 5, 6.4).
    pub coordinator: CoordinatorChoice,
    /// The time between two questions of a client's library for the ring (6.4: 10 seconds).
    pub ring_poll_every: Duration,
    /// How a node detects failures (4.8.3).
    pub detector: Detector,
    /// The interval between two votes on garbage-collecting a tombstone, not its lifetime: it is
    /// collected after all nodes have agreed twice in a row, so it outlives any outage. This must
    /// exceed the longest delay of a message or retry, or a deleted value can come back. The paper
    /// has no deletes.
    pub tombstone_life: Duration,
    /// Background work slows down while more than one in a hundred disk operations for clients takes
    /// longer than this (6.5: "say 50ms").
    pub foreground_target: Duration,
    /// The window in which disk operations are measured against `foreground_target` (6.5: "say 60
    /// seconds").
    pub health_window: Duration,
    /// The slices of background work in a second while clients are served fast enough (6.5). The
    /// paper gives no figure.
    pub background_slices: u16,
    /// The time between two rounds of gossip (4.8.1: "every second").
    pub gossip_every: Duration,
    /// Nodes whose names all others know, and with which all reconcile now and then (4.8.2). They
    /// differ in nothing else.
    pub seeds: Vec<NodeId>,
    /// After this long without an answer, an old owner sends keys or offers again (4.9). The paper
    /// gives no figure.
    pub transfer_retry: Duration,
    /// Whether fallbacks store hints for unreachable primaries (4.6). Cassandra's
    /// `hinted_handoff_enabled`.
    pub hinted_handoff: bool,
    /// No new hints are stored for a node that has been unreachable for longer than this.
    /// Cassandra's `max_hint_window`; the paper has no limit.
    pub max_hint_window: Option<Duration>,
    /// Tombstones are collected at this age without asking whether every node has them. Cassandra's
    /// `gc_grace_seconds`. Without it, `tombstone_life` applies.
    pub gc_grace: Option<Duration>,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            replicas: 3,
            answer_within: Duration::millis(25),
            deadline: Duration::millis(60),
            stragglers: Duration::millis(20),
            read_repair: true,
            probe_every: Duration::millis(500),
            hint_scan_every: Duration::seconds(2),
            hint_batch: 64,
            exchange_every: Some(Duration::seconds(5)),
            engine: EngineKind::Memory,
            flush_every: Duration::seconds(1),
            versions: Versioning::Dotted,
            clock_pairs: 10,
            coordinator: CoordinatorChoice::Any,
            ring_poll_every: Duration::seconds(10),
            detector: Detector::Timeouts,
            tombstone_life: Duration::seconds(10),
            foreground_target: Duration::millis(50),
            health_window: Duration::seconds(60),
            background_slices: 128,
            gossip_every: Duration::seconds(1),
            seeds: Vec::from([NodeId(1), NodeId(2)]),
            transfer_retry: Duration::millis(500),
            hinted_handoff: true,
            max_hint_window: None,
            gc_grace: None,
        }
    }
}

/// Why a [`Config`] cannot be used. Each variant holds the name of the field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum BadConfig {
    /// A count is zero.
    #[error("{0} must be at least 1")]
    ZeroCount(&'static str),
    /// A timeout or an interval is zero, so its timer would fire without time passing.
    #[error("{0} must be at least 1us")]
    ZeroDuration(&'static str),
}

impl BadConfig {
    /// The name of the invalid field of [`Config`].
    pub fn field(&self) -> &'static str {
        match self {
            BadConfig::ZeroCount(field) | BadConfig::ZeroDuration(field) => field,
        }
    }
}

impl Config {
    /// Checks that a node can run with these settings.
    ///
    /// ```
    /// use dynamo_core::{Config, Duration};
    ///
    /// assert_eq!(Config::default().validate(), Ok(()));
    /// let config = Config { gossip_every: Duration::ZERO, ..Config::default() };
    /// assert_eq!(config.validate().unwrap_err().to_string(), "gossip_every must be at least 1us");
    /// ```
    ///
    /// # Errors
    ///
    /// Names the first count, timeout or interval that is zero. Only `stragglers` may be zero.
    pub fn validate(&self) -> Result<(), BadConfig> {
        let counts = [
            ("replicas", self.replicas.into()),
            ("hint_batch", self.hint_batch),
            ("clock_pairs", self.clock_pairs),
            ("background_slices", self.background_slices),
        ];
        if let Some((field, _)) = counts.iter().find(|(_, count)| *count == 0) {
            return Err(BadConfig::ZeroCount(field));
        }
        let durations = [
            ("answer_within", Some(self.answer_within)),
            ("deadline", Some(self.deadline)),
            ("probe_every", Some(self.probe_every)),
            ("hint_scan_every", Some(self.hint_scan_every)),
            ("exchange_every", self.exchange_every),
            ("flush_every", Some(self.flush_every)),
            ("ring_poll_every", Some(self.ring_poll_every)),
            ("tombstone_life", Some(self.tombstone_life)),
            ("foreground_target", Some(self.foreground_target)),
            ("health_window", Some(self.health_window)),
            ("gossip_every", Some(self.gossip_every)),
            ("transfer_retry", Some(self.transfer_retry)),
            ("max_hint_window", self.max_hint_window),
            ("gc_grace", self.gc_grace),
        ];
        match durations.iter().find(|(_, duration)| *duration == Some(Duration::ZERO)) {
            Some((field, _)) => Err(BadConfig::ZeroDuration(field)),
            None => Ok(()),
        }
    }
}

/// Which node of a key's preference list coordinates a write.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    VariantArray,
)]
pub enum CoordinatorChoice {
    /// The node that the client asked; the first of the list if that one is not in it (4.5).
    #[default]
    Any,
    /// The first primary that seems up (4.5: "typically").
    First,
    /// The node that was the first to answer the client's last read (5, 6.4); otherwise as any.
    Fastest,
    /// The node that the client asked, even if it is not in the list. Cassandra does so.
    Asked,
}

impl fmt::Display for CoordinatorChoice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            CoordinatorChoice::Any => "any",
            CoordinatorChoice::First => "first",
            CoordinatorChoice::Fastest => "fastest",
            CoordinatorChoice::Asked => "asked",
        })
    }
}

/// How a node detects that another is down (4.8.3).
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    VariantArray,
)]
pub enum Detector {
    /// A node that does not answer a request in time seems down until it answers again.
    #[default]
    Timeouts,
    /// Phi accrual: a node that is silent for much longer than usual seems down.
    Phi,
    /// The opposite of timeouts. It shows that no guarantee depends on the detector.
    Contrary,
    /// Random, and different after every input. It shows that no guarantee depends on the detector.
    Erratic,
}

impl fmt::Display for Detector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Detector::Timeouts => "timeouts",
            Detector::Phi => "phi",
            Detector::Contrary => "contrary",
            Detector::Erratic => "erratic",
        })
    }
}

// Storage does not know `Config`, so what reads one is here.
impl Engine {
    /// An empty disk for a process.
    pub fn new(config: &Config, boot: Boot) -> Self {
        Engine::empty(config.engine, config.versions, config.clock_pairs, boot)
    }

    /// The disk of a process that finds these bytes in its log, and what it found in them.
    pub fn open(config: &Config, boot: Boot, log: Vec<u8>) -> (Self, Recovery) {
        Engine::new(config, boot).with_log(log)
    }
}
