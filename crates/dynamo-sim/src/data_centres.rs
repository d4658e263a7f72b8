//! The data centres of a cluster, and the faults that strike whole ones.
//!
//! All zones of a cluster are data centres if any has clients of its own, or if messages between any
//! two take longer. Otherwise they are something closer together, such as racks.

use dynamo_core::{ClientId, Duration, Endpoint, NodeId, Ring, Zone};

use crate::english;
use crate::links::{Cuts, Links};
use crate::view::View;

/// One data centre.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DataCentre {
    /// The zone that it is.
    pub zone: Zone,
    /// Its members, in order.
    pub nodes: Vec<NodeId>,
    /// Its clients, in order.
    pub clients: Vec<ClientId>,
}

/// The data centres of a cluster, in the order of their first members. There are none, or several.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DataCentres(Vec<DataCentre>);

/// A partition that runs exactly between data centres, in the parts of “west is cut off from east”.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Isolation {
    /// The names of those that are cut off.
    pub isolated: Vec<String>,
    /// ` from east` or ` from each other`, with its space. It is empty if a single data centre is cut
    /// off from all others, and there are at least two of those.
    pub from: String,
}

impl DataCentre {
    /// Whether all its members are among these nodes.
    pub fn is_among(&self, nodes: &[NodeId]) -> bool {
        self.nodes.iter().all(|node| nodes.contains(node))
    }

    /// Whether a node or a client belongs to it.
    pub fn has(&self, endpoint: Endpoint) -> bool {
        match endpoint {
            Endpoint::Node(node) => self.nodes.contains(&node),
            Endpoint::Client(client) => self.clients.contains(&client),
        }
    }

    /// Whether no message passes between its members and those of another, in either direction.
    pub fn is_separated_from(&self, other: &DataCentre, cuts: &Cuts) -> bool {
        self.zone != other.zone && !cuts.is_empty() && self.is_cut_from(other, cuts) == Some(true)
    }

    /// Whether it is separated from each of these, apart from itself.
    pub fn is_cut_off<'a>(
        &self,
        all: impl IntoIterator<Item = &'a DataCentre>,
        cuts: &Cuts,
    ) -> bool {
        all.into_iter().all(|other| other.zone == self.zone || self.is_separated_from(other, cuts))
    }

    /// Whether all links between its members and those of another are cut. `None` if only some are.
    fn is_cut_from(&self, other: &DataCentre, cuts: &Cuts) -> Option<bool> {
        let mut states = Vec::new();
        for &one in &self.nodes {
            for &two in other.nodes.iter().filter(|two| **two != one) {
                states.push(cuts.holds_back(one.into(), two.into()));
                states.push(cuts.holds_back(two.into(), one.into()));
            }
        }
        let is_cut = states.contains(&true);
        states.iter().all(|state| *state == is_cut).then_some(is_cut)
    }
}

impl DataCentres {
    /// The data centres in a view.
    pub fn of(view: &View) -> DataCentres {
        DataCentres::new(&view.ring, &view.links, view.settings.zone_latency.is_some())
    }

    /// The data centres in a view, with one that is still joining or leaving.
    pub fn with_changes(view: &View) -> DataCentres {
        let now = DataCentres::of(view);
        let has_zone_latency = view.settings.zone_latency.is_some();
        let later = DataCentres::new(view.newest().final_ring(), &view.links, has_zone_latency);
        if now.0.len() > later.0.len() { now } else { later }
    }

    /// The data centres of a ring's members. `has_zone_latency` says whether that setting is used.
    pub fn new(ring: &Ring, links: &Links, has_zone_latency: bool) -> DataCentres {
        let mut all: Vec<DataCentre> = Vec::new();
        for member in ring.members() {
            match all.iter_mut().find(|centre| centre.zone == member.zone) {
                Some(centre) => centre.nodes.push(member.node),
                None => {
                    let clients = links.client_zones().iter();
                    let own = clients.filter(|(_, zone)| *zone == member.zone.as_str());
                    let clients = own.map(|(client, _)| *client).collect();
                    all.push(DataCentre {
                        zone: member.zone.clone(),
                        nodes: vec![member.node],
                        clients,
                    });
                }
            }
        }
        let makes_data_centres = |centre: &DataCentre| {
            let is_far = |other: &DataCentre| {
                links.delay_between(&centre.zone, &other.zone) > Duration::ZERO
            };
            !centre.clients.is_empty() || all.iter().any(is_far)
        };
        let are_data_centres =
            all.len() > 1 && (has_zone_latency || all.iter().any(makes_data_centres));
        DataCentres(if are_data_centres { all } else { Vec::new() })
    }

    /// All of them.
    pub fn all(&self) -> &[DataCentre] {
        &self.0
    }

    /// The data centre that is this zone.
    pub fn get(&self, zone: &Zone) -> Option<&DataCentre> {
        self.0.iter().find(|centre| centre.zone == *zone)
    }

    /// Whether a data centre is separated from all others.
    pub fn is_cut_off(&self, zone: &Zone, cuts: &Cuts) -> bool {
        self.get(zone).is_some_and(|own| own.is_cut_off(&self.0, cuts))
    }

    /// The data centre of a node or a client.
    pub fn of_endpoint(&self, endpoint: Endpoint) -> Option<&DataCentre> {
        self.0.iter().find(|centre| centre.has(endpoint))
    }

    /// The data centres whose members are all among these nodes.
    pub fn among(&self, nodes: &[NodeId]) -> Vec<&DataCentre> {
        self.0.iter().filter(|centre| centre.is_among(nodes)).collect()
    }

    /// Divides a group into the names of its whole data centres, and the endpoints outside those.
    pub fn divide(&self, group: &[Endpoint]) -> (Vec<String>, Vec<Endpoint>) {
        let is_whole = |centre: &&DataCentre| {
            centre.nodes.iter().all(|node| group.contains(&Endpoint::Node(*node)))
        };
        let whole: Vec<&DataCentre> = self.0.iter().filter(is_whole).collect();
        let rest = group.iter().filter(|end| !whole.iter().any(|centre| centre.has(**end)));
        (names(&whole), rest.copied().collect())
    }

    /// Who is cut off, if the cut links between members are exactly those between data centres.
    pub fn isolation(&self, cuts: &Cuts) -> Option<Isolation> {
        let sides = self.sides(cuts)?;
        if sides.len() > 2 {
            let is_each_alone = sides.iter().all(|side| side.len() == 1);
            let isolated = names(&sides.concat());
            return is_each_alone.then(|| Isolation { isolated, from: " from each other".into() });
        }
        let [first, second] = &sides[..] else { return None };
        let (few, many) =
            if first.len() < second.len() { (first, second) } else { (second, first) };
        let is_from_all = few.len() == 1 && many.len() > 1 && many.len() + 1 == self.0.len();
        let from = match is_from_all {
            true => String::new(),
            false => format!(" from {}", english::listed(&names(many))),
        };
        Some(Isolation { isolated: names(few), from })
    }

    /// The sides of a partition between data centres, without those that still reach all others.
    /// Each is also compared with itself, so that a cut inside one gives `None`.
    fn sides(&self, cuts: &Cuts) -> Option<Vec<Vec<&DataCentre>>> {
        // Those on one side are cut off from the same others.
        let mut sides: Vec<(Vec<&DataCentre>, Vec<&Zone>)> = Vec::new();
        for centre in &self.0 {
            let mut unreachable = Vec::new();
            for other in &self.0 {
                if centre.is_cut_from(other, cuts)? {
                    unreachable.push(&other.zone);
                }
            }
            if unreachable.contains(&&centre.zone) {
                return None;
            }
            match sides.iter_mut().find(|(_, others)| *others == unreachable) {
                Some((side, _)) => side.push(centre),
                None if unreachable.is_empty() => {}
                None => sides.push((vec![centre], unreachable)),
            }
        }
        let involved: usize = sides.iter().map(|(side, _)| side.len()).sum();
        let are_all_separated =
            sides.iter().all(|(side, others)| side.len() + others.len() == involved);
        are_all_separated.then(|| sides.into_iter().map(|(side, _)| side).collect())
    }
}

fn names(centres: &[&DataCentre]) -> Vec<String> {
    centres.iter().map(|centre| centre.zone.to_string()).collect()
}
