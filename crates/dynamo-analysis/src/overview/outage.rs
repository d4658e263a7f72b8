//! Which keys a fault puts at risk, as one client sees it.

use std::cell::OnceCell;

use dynamo_core::{ClientId, Key, NodeId};
use dynamo_sim::View;
use dynamo_sim::reach::are_all_open;
use strum::VariantArray;

use super::acknowledged::Refuge;
use super::availability::Availability;
use super::inventory::{Inventory, Spoke, State};
use super::reach::{Nodes, reachable};

/// How many reachable nodes store a key's acknowledged writes, as a replica or as a hint. With
/// siblings, the one with the fewest copies decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Risk {
    /// An acknowledged write is on no disk, reachable or not, and in no message.
    Lost,
    /// It survives only on a removed node or in a message.
    Stranded,
    /// No reachable node stores the key.
    Unreachable,
    /// Some reachable nodes store the key, but all of them lack an acknowledged write.
    Stale,
    /// One, although N is higher.
    One,
    /// More than one, but fewer than N.
    Reduced,
    /// At least N.
    Full,
}

impl Risk {
    fn of(spoke: &Spoke, reached: Nodes, n: u8) -> Self {
        let copies = |version: u32| {
            let holders = spoke.dots.iter().filter(|it| match it.state {
                // Otherwise every put in flight would look like a risk.
                State::Updating | State::Awaited => true,
                State::Missing => false,
                _ => it.lacks & version == 0,
            });
            (holders.fold(Nodes(0), |all, it| all.with(it.node)).0 & reached.0).count_ones()
        };
        let any = copies(0);
        match spoke.lacked().map(copies).min().unwrap_or(any) {
            _ if spoke.refuge.is_some() => Risk::Stranded,
            _ if spoke.is_lost() => Risk::Lost,
            0 if any == 0 => Risk::Unreachable,
            0 => Risk::Stale,
            count if count >= n.into() => Risk::Full,
            1 => Risk::One,
            _ => Risk::Reduced,
        }
    }
}

/// The kinds of places outside the cluster's disks in which writes survive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refuges {
    /// Only the disks of removed nodes.
    RemovedNodes,
    /// Only messages in flight.
    Messages,
    /// Some of each.
    Both,
}

/// The keys during a fault, or after one that has lost data.
#[derive(Clone, Debug)]
pub struct Outage {
    /// The client whose requests are considered.
    pub client: ClientId,
    /// Whether links are blocked, so that another client may see something else.
    pub is_partition: bool,
    /// The risk of each key of the inventory.
    pub risks: Vec<Risk>,
    /// Where the stranded keys survive.
    pub refuges: Refuges,
    /// Whether a hint is among the copies that are counted.
    pub counts_hints: bool,
    reached: Nodes,
    availability: OnceCell<Availability>,
}

fn is_partition(view: &View) -> bool {
    !are_all_open(&view.links)
}

impl Outage {
    pub(super) fn of(view: &View, inventory: &Inventory, client: ClientId) -> Self {
        let (reached, n) = (reachable(view, client), view.ring.replicas(view.founding.n()));
        let refuges = || inventory.spokes.iter().filter_map(|it| it.refuge);
        let refuges = match refuges().filter(|it| *it == Refuge::Message).count() {
            0 => Refuges::RemovedNodes,
            count if count == refuges().count() => Refuges::Messages,
            _ => Refuges::Both,
        };
        let mut dots = inventory.spokes.iter().flat_map(|spoke| &spoke.dots);
        Outage {
            client,
            refuges,
            counts_hints: dots.any(|dot| dot.state == State::Hint && reached.has(dot.node)),
            is_partition: is_partition(view),
            risks: inventory.spokes.iter().map(|it| Risk::of(it, reached, n)).collect(),
            reached,
            availability: OnceCell::new(),
        }
    }

    /// Whether a node is running, and the client's requests can get to it.
    pub fn reaches(&self, node: NodeId) -> bool {
        self.reached.has(node)
    }

    /// How many keys have a risk.
    pub fn count(&self, risk: Risk) -> u32 {
        self.risks.iter().filter(|it| **it == risk).count() as u32
    }

    /// The first key that has a risk.
    pub fn example<'a>(&self, inventory: &'a Inventory, risk: Risk) -> Option<&'a Key> {
        Some(&inventory.spokes[self.risks.iter().position(|it| *it == risk)?].key)
    }

    /// The highest risk of any key.
    pub fn worst(&self) -> Risk {
        self.risks.iter().copied().min().unwrap_or(Risk::Full)
    }

    /// How requests would end. Most frames do not need this, so it is computed on first use.
    pub fn availability(&self, view: &View, inventory: &Inventory) -> &Availability {
        self.availability.get_or_init(|| Availability::of(view, inventory, self.client))
    }
}
