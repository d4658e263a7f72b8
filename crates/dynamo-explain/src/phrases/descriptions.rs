//! What a screen reader says of a node, a client, a key or a partition in the picture.

use std::fmt::Display;

use dynamo_analysis::condition::copies;
use dynamo_analysis::condition::members::Standing;
use dynamo_analysis::letters::Letters;
use dynamo_analysis::overview::inventory::{Dot, Load, State};
use dynamo_analysis::overview::{Outage, Spoke};
use dynamo_analysis::preference::{Choice, Walk, is_down};
use dynamo_analysis::replicas::{NodeRole, ReplicaStatus};
use dynamo_analysis::{belief, network};
use dynamo_core::{ClientId, Endpoint, Key, NodeId, Zone};
use dynamo_sim::data_centres::{DataCentre, DataCentres};
use dynamo_sim::reach::{self, Sides, are_partitioned};
use dynamo_sim::view::RequestView;
use dynamo_sim::{View, english};

use super::overview::{deletion, state_word};
use super::replicas::{role_words, status_word};
use super::{Names, listed, machines, members, request_sentence, shortened};

/// A node, and what the picture shows of it.
pub struct ShownNode<'a> {
    /// The cluster, perhaps as one node sees it.
    pub view: &'a View,
    /// The node, which is in that view.
    pub node: NodeId,
    /// What its tile says in All keys or Gossip.
    pub summary: &'a str,
    /// The key that the picture is about.
    pub key: Option<&'a Key>,
    /// The walk from that key.
    pub walk: Option<&'a Walk>,
    /// The numbers of that key's versions.
    pub letters: &'a Letters,
    /// Whether its data can be seen, which that of another node cannot in a local view.
    pub shows_data: bool,
    /// Whether the hints of other keys are shown.
    pub shows_other_keys: bool,
    /// The status of its replica.
    pub status: Option<ReplicaStatus>,
    /// Its chosen tokens, unless it shows them itself.
    pub tokens: Vec<i64>,
    /// The sides of the network.
    pub sides: &'a Sides,
    /// The sentence about the quorum that it collects.
    pub quorum: Option<String>,
    /// Whether it knows the membership change that is spreading.
    pub knows_change: Option<bool>,
}

impl ShownNode<'_> {
    /// Its name and its state: `n1: up; stores version A; suspects n2`.
    pub fn description(&self) -> String {
        let mut parts = self.presence();
        parts.extend(self.role());
        parts.extend(self.replica());
        parts.extend(self.location());
        parts.extend(self.troubles());
        parts.extend(self.quorum.clone());
        match self.knows_change {
            Some(true) => parts.push("knows the membership change".into()),
            Some(false) => parts.push("does not know the membership change yet".into()),
            None => {}
        }
        format!("{}: {}", self.view.name(self.node), parts.join("; "))
    }

    /// Whether it runs, and how it stands to the ring.
    fn presence(&self) -> Vec<String> {
        let mut parts: Vec<String> = Vec::new();
        if !self.view.nodes[&self.node].is_up() {
            parts.push("down".into());
        } else if Standing::of(self.view, self.node) != Standing::Left {
            parts.push("up".into());
        }
        let standing = members::standing(self.view, self.node);
        parts.extend(standing.map(String::from));
        if !self.summary.is_empty() && Some(self.summary) != standing {
            parts.push(self.summary.into());
        }
        parts
    }

    fn role(&self) -> Option<String> {
        let key = self.key?;
        let walk = self.walk?;
        if let Some(rank) = walk.primary_rank(self.node) {
            return Some(format!("{} in the preference list of {key}", english::ordinal(rank)));
        }
        let role = match walk.step(self.node).map(|step| step.choice) {
            Some(Choice::Fallback(owner)) => role_words(NodeRole::Fallback { owner }, self.view),
            _ if walk.is_possible_fallback(self.node) && !is_down(self.view, self.node) => {
                "possible fallback".into()
            }
            _ => return None,
        };
        Some(format!("not a primary replica of {key}, {role}"))
    }

    fn replica(&self) -> Option<String> {
        let key = self.key.filter(|_| self.shows_data)?;
        let stored = self.view.nodes[&self.node].replica(key);
        let numbers = stored.map(|versions| self.letters.versions(versions)).unwrap_or_default();
        let versions = Names::of(self.view).versions(self.letters, &numbers).join(" ");
        let is_primary = self.walk.is_some_and(|walk| walk.primary_rank(self.node).is_some());
        match numbers.len() {
            0 => is_primary.then(|| format!("stores no version of {key}")),
            1 => Some(format!("stores version {versions}")),
            _ => Some(format!("stores siblings {versions}")),
        }
    }

    /// Its tokens, its zone and its side of a partition.
    fn location(&self) -> Vec<String> {
        let mut parts = Vec::new();
        if !self.tokens.is_empty() {
            let numbers: Vec<String> = self.tokens.iter().map(i64::to_string).collect();
            parts.push(format!("tokens: {}", numbers.join(", ")));
        }
        if network::has_zones(self.view) {
            let term = zone_term(self.view);
            parts.extend(network::zone(self.view, self.node).map(|name| format!("{term} {name}")));
        }
        if self.sides.is_split() {
            parts.push(side_label(self.sides.side(self.node) + 1));
        }
        parts
    }

    /// Its faults, and what faults have led to: hints, suspicions and a stale replica.
    fn troubles(&self) -> Vec<String> {
        let state = &self.view.nodes[&self.node];
        let mut parts = Vec::from_iter(machines::signs(state).into_iter().map(|sign| sign.said));
        let hints = copies::hints(state)
            .filter(|(_, key, _)| self.shows_other_keys || self.key == Some(*key));
        let mut owners: Vec<NodeId> = hints.map(|(owner, ..)| owner).collect();
        // Hints come in the reverse order of their owners.
        owners.dedup();
        owners.reverse();
        let relations = [
            ("stores hints for", owners),
            ("suspects", state.suspects.keys().copied().collect()),
            ("suspected by", belief::suspecters(self.view, self.node)),
        ];
        for (relation, nodes) in relations {
            if !nodes.is_empty() {
                parts.push(format!("{relation} {}", Names::of(self.view).nodes(&nodes)));
            }
        }
        if self.status == Some(ReplicaStatus::Stale) {
            parts.push(status_word(ReplicaStatus::Stale).into());
        }
        parts
    }
}

/// The summary of a node in All keys, given its share of the ring and a client that cannot reach it.
pub fn load(
    load: &Load,
    is_settled_member: bool,
    share: Option<&str>,
    apart_from: Option<ClientId>,
) -> String {
    let mut parts = Vec::new();
    parts.extend(apart_from.map(|client| format!("out of reach for {client}")));
    if is_settled_member || load.keys > 0 {
        let sample = if share.is_some() && load.keys > 0 { " of a small sample" } else { "" };
        parts.push(english::counted(load.keys, "key") + sample);
    }
    parts.extend(share.map(|share| format!("owns {share} of the ring")));
    if load.behind > 0 {
        parts.push(format!("behind on {}", english::counted(load.behind, "key")));
    }
    if load.hints > 0 {
        parts.push(english::counted(load.hints, "hint"));
    }
    parts.join("; ")
}

/// A client, given the request that it shows, what was wrong with the result, and the versions in
/// its context.
pub fn client(
    view: &View,
    client: ClientId,
    request: Option<&RequestView>,
    flag: Option<&str>,
    context: &[String],
) -> String {
    let names = Names::of(view);
    let mut sentences = vec![format!("{client}: a client.")];
    sentences.extend(request.map(|request| request_sentence(request, names)));
    sentences.extend(flag.map(|flag| format!("Wrong result ({flag}).")));
    let is_apart = |node: &NodeId| are_partitioned(&view.links, client.into(), (*node).into());
    let apart: Vec<NodeId> = view.nodes.keys().copied().filter(is_apart).collect();
    if !apart.is_empty() {
        sentences.push(format!("{client} is partitioned from {}.", names.nodes(&apart)));
    }
    if !context.is_empty() {
        sentences.push(format!("It holds the context {}.", context.join(", ")));
    }
    sentences.join(" ")
}

/// The position of a key on the ring.
pub fn key_position(view: &View, key: &Key, walk: &Walk) -> String {
    let primaries = Names::of(view).nodes(walk.list.primaries());
    format!("Position of the key {key}. Clockwise from it: {primaries}")
}

/// A key in All keys, with the state of each node that has a part in it.
pub fn spoke(view: &View, spoke: &Spoke, outage: Option<&Outage>) -> String {
    let holder = |dot: &Dot| match dot.state {
        _ if outage.is_some_and(|outage| !outage.reaches(dot.node)) => {
            format!("{} (unavailable)", view.name(dot.node))
        }
        State::Current => view.name(dot.node),
        state => format!("{} ({})", view.name(dot.node), state_word(state)),
    };
    let holders: Vec<String> = spoke.dots.iter().map(holder).collect();
    format!("Key {}{}: {}", shortened(spoke.key.as_str(), 40), deletion(spoke), listed(&holders))
}

/// The most blocked links that are named in a sentence.
const LINKS_NAMED: usize = 24;

/// The button that heals the network, given the cut links that the sides do not explain.
pub fn heal_button(
    view: &View,
    sides: &Sides,
    unexplained: impl Iterator<Item = (Endpoint, Endpoint)>,
) -> String {
    let names = Names::of(view);
    let groups = Vec::from_iter((0..sides.count()).map(|side| names.nodes(&sides.nodes(side))));
    let split = match groups.as_slice() {
        [one, other] => format!("Network partition: {one} on one side, {other} on the other."),
        [_, _, ..] => {
            let count = groups.len();
            format!("The network is partitioned into {count} groups: {}.", groups.join("; "))
        }
        _ => String::new(),
    };
    let mut links: Vec<_> = unexplained.take(LINKS_NAMED).collect();
    if links.is_empty() && split.is_empty() {
        links = view.links.cuts.iter().take(LINKS_NAMED).collect();
    }
    let of_one_sender = |links: &[(Endpoint, Endpoint)]| {
        let targets: Vec<Endpoint> = links.iter().map(|(_, to)| *to).collect();
        format!("from {} to {}", names.endpoint(links[0].0), names.list(&targets))
    };
    let routes: Vec<String> = links.chunk_by(|a, b| a.0 == b.0).map(of_one_sender).collect();
    let mut text = split;
    if !routes.is_empty() {
        text += &format!(" Messages are dropped {}.", routes.join(", "));
    }
    format!("{} Press to heal the network.", text.trim_start())
}

/// What the zones of a cluster are called, at the start of a label.
pub fn zone_term(view: &View) -> &'static str {
    if DataCentres::with_changes(view).all().is_empty() { "Zone" } else { "Data centre" }
}

/// The state of a data centre, as the rest of a sentence: `is cut off, and has 2 of 3 nodes up`.
pub fn data_centre_state(view: &View, centres: &DataCentres, zone: &Zone) -> String {
    let Some(centre) = centres.get(zone) else { return "has no members".into() };
    let count = centre.nodes.len();
    let up = centre.nodes.iter().filter(|node| !is_down(view, **node)).count();
    let nodes = match up {
        0 => "is down".into(),
        _ if up == count => format!("has {} up", english::counted(count, "node")),
        _ => format!("has {up} of {count} nodes up"),
    };
    match centres.is_cut_off(zone, &view.links.cuts) {
        true => format!("is cut off, and {nodes}"),
        false => nodes,
    }
}

/// Where the load balancer sends the requests of a data centre's clients, with one sentence for all
/// whose requests go to the same place.
pub fn client_routes(view: &View, centres: &DataCentres, centre: &DataCentre) -> Vec<String> {
    let mut routes: Vec<(String, Vec<String>)> = Vec::new();
    for client in &centre.clients {
        let mut entries = reach::entries(view, *client);
        entries.retain(|node| reach::responds(view, *node, (*client).into()));
        let has_entry = |other: &&DataCentre| other.nodes.iter().any(|node| entries.contains(node));
        let zones = centres.all().iter().filter(has_entry).map(|other| other.zone.to_string());
        let route = match &zones.collect::<Vec<_>>()[..] {
            [] => "no node".into(),
            zones => zones.join(" or "),
        };
        match routes.iter_mut().find(|(known, _)| *known == route) {
            Some((_, clients)) => clients.push(client.to_string()),
            None => routes.push((route, vec![client.to_string()])),
        }
    }
    let sentence = |(route, clients): &(String, Vec<String>)| {
        format!("The load balancer sends {} to {route}.", english::listed(clients))
    };
    routes.iter().map(sentence).collect()
}

/// The description of a data centre's box.
pub fn data_centre(view: &View, centres: &DataCentres, zone: &Zone) -> String {
    format!("Data centre {zone} {}", data_centre_state(view, centres, zone))
}

/// The name of a side of a partition.
pub fn side_label(number: impl Display) -> String {
    format!("Side {number}")
}

#[cfg(test)]
mod tests {
    use dynamo_sim::{Moment, Run, Time};

    use super::*;

    fn view_after(commands: &str) -> View {
        let script = format!("setup nodes=3\n{commands}\nuntil 3s\n");
        Run::new(script.parse().expect("a script")).view_at(Moment::at(Time(2_000_000)))
    }

    #[test]
    fn a_node_is_described_without_a_picture() {
        let view = view_after("at 1s fill n1");
        let node = ShownNode {
            view: &view,
            node: NodeId(1),
            summary: "",
            key: None,
            walk: None,
            letters: &Letters::of(&view, None),
            shows_data: true,
            shows_other_keys: true,
            status: None,
            tokens: vec![10, 20],
            sides: &Sides::of(&view),
            quorum: None,
            knows_change: Some(true),
        };
        assert_eq!(
            node.description(),
            "n1: up; tokens: 10, 20; its disk is full; knows the membership change"
        );
    }

    #[test]
    fn a_client_is_described_in_whole_sentences_and_a_held_link_is_no_partition() {
        let view = view_after("at 1s cut c1 from n1\nat 1s hold c1 from n3");
        assert_eq!(
            client(&view, ClientId(1), None, None, &["A".into()]),
            "c1: a client. c1 is partitioned from n1. It holds the context A."
        );
    }

    #[test]
    fn the_heal_button_names_the_sides() {
        let view = view_after("at 1s cut n1 n2 from n3");
        assert_eq!(
            heal_button(&view, &Sides::of(&view), std::iter::empty()),
            "Network partition: n1 and n2 on one side, n3 on the other. Press to heal the network."
        );
    }
}
