//! The network partition of free play, and the commands that keep its picture true: every node and
//! every client is on one side and reaches only that side.

use dynamo_core::{Change, ClientId, Endpoint, Key, Member, NodeId};
use dynamo_scene::layout::Layout;
use dynamo_scene::network;
use dynamo_sim::script::Cut;
use dynamo_sim::{Command, View};
use dynamo_words as say;

use crate::kit::sort::InOrder;
use crate::run::cluster::is_running;

/// The clients that the partition separates.
const FIRST: ClientId = ClientId(1);
const SECOND: ClientId = ClientId(2);

/// Cuts c2 and one zone, or else c2 and a minority, off from the other nodes and clients.
pub(super) fn cut(view: &View, key: &Key) -> Result<Command, String> {
    let zone_of = |client| view.links.client_zones().get(&client).map(String::as_str);
    let zones = || view.ring.members().iter().map(|member| member.zone.as_str());
    let near = zone_of(FIRST).or_else(|| zones().find(|it| Some(*it) != zone_of(SECOND)));
    let far = zone_of(SECOND).into_iter().chain(zones().rev()).find(|it| Some(*it) != near);
    let apart: Vec<NodeId> = match far.filter(|far| zones().any(|it| it != *far)) {
        Some(_) => view
            .nodes
            .keys()
            .copied()
            .filter(|it| network::zone(view, *it).map(|it| it.as_str()) == far)
            .collect(),
        None => minority(view, key),
    };
    if apart.len() == view.nodes.len() {
        return Err(say::controls::ONE_NODE.into());
    }
    let others = network::clients(view).into_iter().filter(|it| ![FIRST, SECOND].contains(it));
    let clients: Vec<ClientId> = [FIRST, SECOND].into_iter().chain(others).collect();
    let is_far =
        |client| client == SECOND || client != FIRST && far.is_some() && zone_of(client) == far;
    let side = |is_apart: bool| -> Vec<Endpoint> {
        let nodes = view.nodes.keys().filter(|it| apart.contains(it) == is_apart);
        let clients = clients.iter().filter(|it| is_far(**it) == is_apart);
        nodes.map(|it| Endpoint::Node(*it)).chain(clients.map(|it| Endpoint::Client(*it))).collect()
    };
    Ok(Command::Cut(Cut::Groups(vec![side(false), side(true)])))
}

/// Neighbours in the picture, among them the key's last primary and as few other primaries as
/// possible.
fn minority(view: &View, key: &Key) -> Vec<NodeId> {
    let (layout, primaries) = (Layout::of(view), view.primaries(key));
    let order: Vec<NodeId> =
        layout.nodes.iter().in_order(|(_, spot)| spot.angle.to_bits()).map(|it| *it.0).collect();
    let size = (view.ring.members().len().saturating_sub(1) / 2).max(1);
    let last = order.iter().position(|it| Some(it) == primaries.last()).unwrap_or(0);
    let from = |back: usize| {
        let (mut nodes, mut members) = (Vec::new(), 0);
        for node in order.iter().cycle().skip(last + order.len() - back).take(order.len()) {
            if members < size {
                members += usize::from(view.ring.member(*node).is_some());
                nodes.push(*node);
            }
        }
        nodes
    };
    let held = |nodes: &Vec<NodeId>| nodes.iter().filter(|it| primaries.contains(it)).count();
    (0..size).map(from).min_by_key(held).unwrap_or_default()
}

/// Lets a node join. During a partition it starts on the side of the member that it joins through,
/// since it would otherwise connect the sides.
pub(super) fn join(view: &View, member: Member) -> Vec<Command> {
    let (node, cuts) = (Endpoint::Node(member.node), &view.links.cuts);
    let apart = |from: NodeId| -> Vec<Endpoint> {
        let blocked = cuts.iter().filter(|(a, b)| *a == from.into() && cuts.holds_back(*b, *a));
        blocked.map(|(_, other)| other).collect()
    };
    let able = view.ring.members().iter().filter(|it| is_running(view, it.node));
    let via =
        able.min_by_key(|it| (it.zone != member.zone, apart(it.node).len())).map(|it| it.node);
    let (change, apart) = (Change::Join(member), via.map(apart).unwrap_or_default());
    match apart.is_empty() {
        true => vec![Command::Membership { change, via: None }],
        false => vec![
            Command::Membership { change, via },
            Command::Cut(Cut::Groups(vec![vec![node], apart])),
        ],
    }
}
