//! What commands have made of the links: which are cut or clogged, and which have a latency or a
//! loss of their own.

use dynamo_core::collections::{Map, Set};
use dynamo_core::{ClientId, Duration, Endpoint, Zone};
use serde::{Deserialize, Serialize};

use crate::script::{Command, Cut, LinkCommand, Setup, ZoneDelays};

/// A set of directed links, such as those that are cut.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cuts(Set<(Endpoint, Endpoint)>);

/// What commands have made of links.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Links {
    /// Links that lose what they carry.
    pub cuts: Cuts,
    /// Links that hold messages back until they are healed.
    pub clogs: Cuts,
    rules: Map<(Endpoint, Endpoint), LinkCommand>,
    /// Plain strings keep this type `Send`, which a `Zone` is not.
    client_zones: Map<ClientId, String>,
    zone_delay: Duration,
    zone_delays: ZoneDelays,
}

impl Links {
    /// The links before the first command.
    pub fn of(setup: &Setup) -> Self {
        let client_zones =
            setup.client_zones.iter().map(|(it, zone)| (*it, zone.as_str().into())).collect();
        let zone_delays = setup.zone_delays.clone();
        Links { client_zones, zone_delay: setup.zone_delay, zone_delays, ..Links::default() }
    }

    /// These links without any fault.
    pub fn without_faults(&self) -> Self {
        let (client_zones, zone_delays) = (self.client_zones.clone(), self.zone_delays.clone());
        Links { client_zones, zone_delay: self.zone_delay, zone_delays, ..Links::default() }
    }

    /// The name of the zone of each client that has one.
    pub fn client_zones(&self) -> &Map<ClientId, String> {
        &self.client_zones
    }

    /// The delay that is added to a message between two zones, in either direction.
    pub fn delay_between(&self, one: &Zone, other: &Zone) -> Duration {
        self.zone_delays.between(one.as_str(), other.as_str(), self.zone_delay)
    }

    /// Applies a command that was carried out.
    pub fn apply(&mut self, command: &Command) {
        match command {
            Command::Cut(links) => self.cuts.add(links),
            Command::Clog(links) => self.clogs.add(links),
            Command::Heal => (self.cuts, self.clogs) = Default::default(),
            Command::HealLinks(links) => {
                self.cuts.remove(links);
                self.clogs.remove(links);
            }
            Command::Link(link) if *link == LinkCommand::usual(link.from, link.to) => {
                self.rules.remove(&(link.from, link.to));
            }
            Command::Link(link) => {
                self.rules.insert((link.from, link.to), *link);
            }
            _ => {}
        }
    }

    /// What differs on this link, if something does.
    pub fn rule(&self, from: Endpoint, to: Endpoint) -> Option<&LinkCommand> {
        self.rules.get(&(from, to))
    }

    /// Whether nothing but cuts affects the links.
    pub fn are_only_cut(&self) -> bool {
        self.clogs.is_empty() && self.rules.is_empty()
    }

    /// Whether some link is slow, or loses or duplicates messages.
    pub fn are_degraded(&self) -> bool {
        !self.rules.is_empty()
    }

    /// Whether no link is cut, clogged or different.
    pub fn are_well(&self) -> bool {
        self.cuts.is_empty() && self.clogs.is_empty() && self.rules.is_empty()
    }
}

/// The directed links of a cut; none for zones, which the world replaces by groups.
fn pairs(links: &Cut) -> Vec<(Endpoint, Endpoint)> {
    let between = |left: &[Endpoint], right: &[Endpoint]| {
        let pairs = left.iter().flat_map(|a| right.iter().map(move |b| (*a, *b)));
        pairs.collect::<Vec<_>>()
    };
    match links {
        Cut::Zones(_) => Vec::new(),
        Cut::OneWay(from, to) => between(from, to),
        Cut::Groups(groups) => {
            let others = |i: usize| groups.iter().enumerate().filter(move |(j, _)| *j != i);
            let from = groups.iter().enumerate();
            from.flat_map(|(i, left)| others(i).flat_map(move |(_, right)| between(left, right)))
                .collect()
        }
    }
}

impl Cuts {
    fn add(&mut self, links: &Cut) {
        self.0.extend(pairs(links));
    }

    fn remove(&mut self, links: &Cut) {
        for pair in pairs(links) {
            self.0.remove(&pair);
        }
    }

    /// Whether the link from one to the other is among them.
    pub fn holds_back(&self, from: Endpoint, to: Endpoint) -> bool {
        self.0.contains(&(from, to))
    }

    /// All of them, in order.
    pub fn iter(&self) -> impl Iterator<Item = (Endpoint, Endpoint)> {
        self.0.iter().copied()
    }

    /// Whether there are some, and each of them still works in the other direction.
    pub fn are_one_way(&self) -> bool {
        !self.is_empty() && self.iter().all(|(from, to)| !self.holds_back(to, from))
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
