//! What the world starts with.

use std::fmt;

use dynamo_core::collections::Map;
use dynamo_core::message::MessageName;
use dynamo_core::quorum::Quorum;
use dynamo_core::ring::Layout;
use dynamo_core::{
    ClientId, Config, Duration, Endpoint, Member, NodeId, NotFound, Ring, Strategy, Strictness,
    Zone,
};
use serde::{Deserialize, Serialize};
use strum::VariantArray;

use super::lists::LatencyRule;
use super::setting_spec::SettingSpec;
use super::setting_table::CONSTRAINTS;
use super::zone_delays::ZoneDelays;
use crate::latency::{Latency, Model};
use crate::randomness::Seed;
use crate::rate::Rate;

/// Who coordinates the requests for which no node is named (6.4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, VariantArray)]
pub enum Driven {
    /// A node, chosen at random as a load balancer would.
    #[default]
    Server,
    /// The client's own library, by the ring that it polls.
    Client,
}

impl fmt::Display for Driven {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Driven::Server => "server",
            Driven::Client => "client",
        })
    }
}

/// What the world starts with.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setup {
    /// Nodes n1, n2, ..., from 1 to 64.
    pub nodes: u16,
    /// N, R and W.
    pub quorum: Quorum,
    /// Which answers count toward R and W, unless a request says otherwise.
    pub strictness: Strictness,
    /// Whether an empty answer counts toward R, unless a read says otherwise. The paper does not
    /// say; Riak counts it.
    pub not_found: NotFound,
    /// Who coordinates the requests for which no node is named (6.4).
    pub driven: Driven,
    /// The root of all chance.
    pub seed: Seed,
    /// The partitioning strategy: 1, 2 or 3 (6.2).
    pub strategy: u8,
    /// T, the tokens for a unit of weight in strategies 1 and 2.
    pub tokens: u16,
    /// Q, the number of partitions in strategies 2 and 3.
    pub partitions: u16,
    /// The nodes whose weight is not 1.
    pub weights: Map<NodeId, u8>,
    /// The zone of every node; empty if there is only one zone.
    pub zones: Map<NodeId, Zone>,
    /// How long messages travel.
    pub latency: Latency,
    /// How long messages travel between nodes of different zones, if that differs from `latency`.
    pub zone_latency: Option<Latency>,
    /// What a message between zones takes in addition, unless `zone_delays` lists their pair.
    pub zone_delay: Duration,
    /// Exceptions for some links and kinds of messages: the first rule that fits applies.
    pub latencies: Vec<LatencyRule>,
    /// The share of messages that are lost.
    pub loss: Rate,
    /// The share of messages that arrive twice.
    pub copies: Rate,
    /// How long a disk write takes.
    pub disk_write: Latency,
    /// How long a disk read takes.
    pub disk_read: Latency,
    /// How long reading or writing the write buffer takes.
    pub buffer_write: Latency,
    /// How long a client waits for an answer.
    pub client_timeout: Duration,
    /// How often a client retries when it hears nothing. The paper does not say.
    pub retries: u8,
    /// The configuration of every node; its `replicas` is N above.
    pub config: Config,
    /// Chosen token and key positions, and display names.
    #[serde(default)]
    pub layout: Layout,
    /// The zone of each client that has one.
    #[serde(default)]
    pub client_zones: Map<ClientId, Zone>,
    /// The pairs of zones that have a delay of their own.
    #[serde(default)]
    pub zone_delays: ZoneDelays,
    /// Whether the script's text adds the zone `home` with a `join` that lacks `zone=`. Such a script
    /// is printed as it was stored, because lesson files depend on that. The run is the same.
    #[doc(hidden)]
    #[serde(skip)]
    pub omits_home_zone: bool,
}

impl Default for Setup {
    fn default() -> Self {
        Setup {
            nodes: 5,
            quorum: Quorum::USUAL,
            strictness: Strictness::Sloppy,
            not_found: NotFound::Counts,
            driven: Driven::Server,
            seed: Seed(1),
            strategy: 3,
            tokens: 16,
            partitions: 64,
            weights: Map::new(),
            zones: Map::new(),
            latency: Model::Lognormal { median: Duration::millis(4), p99: Duration::millis(15) }
                .into(),
            zone_latency: None,
            zone_delay: Duration::ZERO,
            latencies: Vec::new(),
            loss: Rate::NEVER,
            copies: Rate::NEVER,
            disk_write: Duration::millis(1).into(),
            disk_read: Duration::micros(300).into(),
            buffer_write: Duration::micros(50).into(),
            client_timeout: Duration::millis(250),
            retries: 0,
            config: Config::default(),
            layout: Layout::default(),
            client_zones: Map::new(),
            zone_delays: ZoneDelays::default(),
            omits_home_zone: false,
        }
    }
}

impl Setup {
    /// The cluster of free play and of `setup textbook`. Scripts depend on it, so it never changes.
    ///
    /// Anti-entropy is off, because it would often repair a replica before the hint or the read
    /// that the user is watching. The latency has a short tail: with the default one, about one
    /// response in a hundred misses the replica timeout, and a healthy cluster stores hints. The
    /// timeouts let a request try all five nodes, so counting those that are up predicts its result.
    /// With this seed, the load balancer sends c1's first four requests to n1 and its next four to
    /// replicas of `basket`, so no first put is forwarded.
    #[doc(hidden)]
    pub fn textbook() -> Setup {
        let mut setup = Setup::default().evenly_spaced();
        setup.seed = Seed(2424);
        setup.latency =
            Model::Lognormal { median: Duration::millis(4), p99: Duration::millis(7) }.into();
        setup.config.exchange_every = None;
        setup.config.deadline = Duration::millis(120);
        setup.client_timeout = Duration::millis(500);
        setup
    }

    /// This setup with one token per node, node i of S at i/S of the ring: `positions=even`.
    pub fn evenly_spaced(mut self) -> Setup {
        self.layout.even = true;
        self.layout.tokens.clear();
        Setup { strategy: 1, tokens: 1, ..self }
    }

    /// The display name of a node, or else its ID, such as `n3`.
    pub fn name(&self, node: NodeId) -> String {
        self.layout.name(node)
    }

    /// The first field that contradicts another, and what it should be instead.
    pub fn contradiction(&self) -> Option<(&'static str, String)> {
        if let Err(bad) = self.config.validate() {
            let spec = SettingSpec::find(&bad.field().replace('_', "-"));
            return Some((spec.map_or(bad.field(), |spec| spec.name), "greater than zero".into()));
        }
        CONSTRAINTS.iter().find_map(|(name, check)| Some((*name, check(self)?)))
    }

    /// Requests and messages that were under way when all nodes agreed to erase a tombstone have
    /// ended after this time. A tombstone with a shorter life may be erased while one of them can
    /// still bring an old value back.
    pub fn shortest_tombstone_life(&self) -> Duration {
        let travel = self.slowest(self.latency).as_micros().saturating_mul(2);
        let config = &self.config;
        let hand = config.deadline.as_micros() + config.stragglers.as_micros();
        let disks = 4 * self.slowest_disk().as_micros();
        Duration::micros(travel.saturating_add(hand + disks))
    }

    /// The longest that a disk takes for a read and a write.
    pub fn slowest_disk(&self) -> Duration {
        let (read, write) = (self.disk_read.slowest(), self.disk_write.slowest());
        Duration::micros(read.as_micros() + write.as_micros())
    }

    /// The partitioning strategy with its numbers.
    pub fn placement(&self) -> Strategy {
        let (tokens, partitions) = (self.tokens, self.partitions);
        match self.strategy {
            1 => Strategy::RandomRanges { tokens },
            2 => Strategy::RandomOwners { tokens, partitions },
            _ => Strategy::EqualShares { partitions },
        }
    }

    /// The nodes with their weights and zones.
    pub fn members(&self) -> Vec<Member> {
        let member = |number| {
            let node = NodeId(number);
            let weight = self.weights.get(&node).copied().unwrap_or(1);
            Member { node, weight, zone: self.zone(node).cloned().unwrap_or_default() }
        };
        (1..=self.nodes).map(member).collect()
    }

    /// The zone of a node, if zones are named.
    pub fn zone(&self, node: NodeId) -> Option<&Zone> {
        self.zones.get(&node)
    }

    /// The ring that a run starts with. A setup that was parsed always has one. One that a program
    /// made may contradict itself; it gets equal shares.
    pub fn ring(&self) -> Ring {
        let ring = Ring::with_layout(&self.members(), self.placement(), self.layout.clone());
        ring.unwrap_or_else(|_| {
            let equal: Vec<Member> =
                (1..=self.nodes.max(1)).map(|node| NodeId(node).into()).collect();
            let widest = Strategy::EqualShares { partitions: 1 << 15 };
            Ring::new(&equal, widest).expect("a setup has from 1 to 64 nodes")
        })
    }

    /// The latency of a message, where `usual` is that of messages without a rule of their own.
    pub(crate) fn latency_of(&self, usual: Latency, name: &MessageName) -> Latency {
        if let Some(rule) = self.latencies.iter().find(|rule| rule.fits(name)) {
            return rule.latency;
        }
        self.zone_latency.filter(|_| self.crossed_zones(name).is_some()).unwrap_or(usual)
    }

    /// What this message takes in addition to its latency, because it leaves its zone.
    pub(crate) fn delay_of(&self, name: &MessageName) -> Duration {
        let Some([from, to]) = self.crossed_zones(name) else { return Duration::ZERO };
        self.zone_delays.between(from.as_str(), to.as_str(), self.zone_delay)
    }

    /// The zones of a message's sender and receiver, if they differ. A client without a zone is near
    /// every node.
    fn crossed_zones(&self, name: &MessageName) -> Option<[&Zone; 2]> {
        let zone_of = |endpoint| match endpoint {
            Endpoint::Node(node) => self.zone(node),
            Endpoint::Client(client) => self.client_zones.get(&client),
        };
        let (from, to) = (zone_of(name.from)?, zone_of(name.to)?);
        (from != to).then_some([from, to])
    }

    /// The longest delay between two zones. `zone_delay` always counts, because a node may join in a
    /// new zone.
    #[doc(hidden)]
    pub fn longest_delay(&self) -> Duration {
        self.zone_delays.pairs().iter().map(|pair| pair.delay).fold(self.zone_delay, Duration::max)
    }

    /// The longest latency of any message, where `usual` is that of messages without a rule.
    pub fn slowest(&self, usual: Latency) -> Duration {
        let others = self.latencies.iter().map(|rule| rule.latency).chain(self.zone_latency);
        let most = others.fold(usual.slowest(), |most, latency| most.max(latency.slowest()));
        Duration::micros(most.as_micros() + self.longest_delay().as_micros())
    }

    /// This setup with the given number of nodes, without what concerns the other nodes.
    pub fn with_nodes(mut self, nodes: u16) -> Self {
        self.nodes = nodes;
        self.weights.retain(|node, _| node.0 <= nodes);
        self.zones.retain(|node, _| node.0 <= nodes);
        self.client_zones.retain(|_, zone| self.zones.values().any(|it| it == zone));
        self.zone_delays.keep_zones(&|name| self.zones.values().any(|zone| zone.as_str() == name));
        self.latencies.retain(|rule| rule.nodes().iter().all(|node| node.0 <= nodes));
        self
    }
}
