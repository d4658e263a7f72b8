//! The network partition of free play, and the commands that keep its picture true: every node and
//! every client is on one side and reaches only that side.

use dynamo_analysis::condition::has_departed;
use dynamo_analysis::network;
use dynamo_core::{Change, ClientId, Endpoint, Key, Member, NodeId, Strictness};
use dynamo_scene::layout::Layout;
use dynamo_sim::reach::{Walk, is_running};
use dynamo_sim::script::Cut;
use dynamo_sim::{Command, View, english};
use itertools::Itertools;

pub(crate) const NEEDS_TWO_NODES: &str =
    "A network partition needs at least two nodes. Add a node first.";

const FIRST: ClientId = ClientId(1);
const SECOND: ClientId = ClientId(2);
/// The clients that the partition separates.
pub(crate) const CLIENTS: [ClientId; 2] = [FIRST, SECOND];

/// Cuts one zone with its clients, or else a minority, off from the other nodes and clients. Unless
/// it has a zone of its own, c2 is cut off too.
pub(crate) fn cut(view: &View, key: &Key) -> Result<Command, String> {
    let zone_of = |client| view.links.client_zones().get(&client).map(String::as_str);
    let zones = || view.ring.members().iter().map(|member| member.zone.as_str());
    let near = zone_of(FIRST).or_else(|| zones().find(|it| Some(*it) != zone_of(SECOND)));
    let far = zone_of(SECOND).into_iter().chain(zones().rev()).find(|it| Some(*it) != near);
    let present: Vec<NodeId> =
        view.nodes.keys().copied().filter(|node| !has_departed(view, *node)).collect();
    let apart: Vec<NodeId> = match far.filter(|far| zones().any(|it| it != *far)) {
        Some(_) => present
            .iter()
            .copied()
            .filter(|it| network::zone(view, *it).map(|it| it.as_str()) == far)
            .collect(),
        None => minority(view, key),
    };
    if present.iter().all(|node| apart.contains(node)) {
        return Err(NEEDS_TWO_NODES.into());
    }
    let others = network::clients(view).into_iter().filter(|it| ![FIRST, SECOND].contains(it));
    let clients: Vec<ClientId> = [FIRST, SECOND].into_iter().chain(others).collect();
    let is_far = |client| match zone_of(client) {
        Some(zone) if network::has_zones(view) => Some(zone) == far,
        _ => client == SECOND,
    };
    let side = |is_apart: bool| -> Vec<Endpoint> {
        let nodes = present.iter().filter(|it| apart.contains(it) == is_apart);
        let clients = clients.iter().filter(|it| is_far(**it) == is_apart);
        nodes.map(|it| Endpoint::Node(*it)).chain(clients.map(|it| Endpoint::Client(*it))).collect()
    };
    Ok(Command::Cut(Cut::Groups(vec![side(false), side(true)])))
}

/// Neighbours in the picture, chosen so that both sides can write and, if possible, read. Among
/// those, a minority with the key's last primary and as few other primaries as possible.
fn minority(view: &View, key: &Key) -> Vec<NodeId> {
    let (layout, walk) = (Layout::of(view), Walk::of(view, key));
    let mut order: Vec<NodeId> = layout
        .nodes
        .iter()
        .sorted_by_cached_key(|(_, spot)| spot.angle.to_bits())
        .map(|it| *it.0)
        .collect();
    let last = walk.primaries().iter().rfind(|it| is_running(view, **it));
    let at = order.iter().position(|it| Some(it) == last).unwrap_or(0);
    order.rotate_left(at);
    let (count, (_, r, w)) = (order.len(), view.settings.quorum.into());
    let usual = (count.saturating_sub(1) / 2).max(1);
    let twice = order.repeat(2);
    // Every arc that contains the first node, since the other side is an arc as well.
    let arcs = (1..count.max(2))
        .flat_map(|size| (0..size).map(move |back| count - back..count - back + size));
    let rank = |arc: &&[NodeId]| {
        let (near, far) = (|node| !arc.contains(&node), |node| arc.contains(&node));
        let lacking = |needed| !walk.has_quorum(needed, &near) || !walk.has_quorum(needed, &far);
        let (kept, taken) = (walk.responses(&near)[0], walk.responses(&far)[0]);
        (lacking(w), lacking(r), kept == 0, arc.len().abs_diff(usual), taken)
    };
    arcs.map(|arc| &twice[arc]).min_by_key(rank).unwrap_or_default().to_vec()
}

/// Why the two clients cannot both write in a partitioned cluster, and what would change that.
pub(crate) fn warning(view: &View, key: &Key) -> Option<String> {
    let (walk, w) = (Walk::of(view, key), view.settings.quorum.w());
    let is_blocked =
        |client: &ClientId| !walk.has_quorum(w, &|it| network::reaches(view, *client, it));
    let who = match CLIENTS.into_iter().filter(is_blocked).collect::<Vec<_>>()[..] {
        [] => return None,
        [only] => format!("{only} cannot"),
        _ => "Neither client can".into(),
    };
    let members = view.ring.members();
    let up = members.iter().filter(|it| is_running(view, it.node)).count();
    let remedy = if up < members.len() { "Restart" } else { "Add" };
    let is_global = view.settings.strictness != Strictness::Local;
    Some(if is_global && network::has_zones(view) && up == members.len() {
        format!(
            "{who} write: W = {w} needs replicas in another data centre. Lower W, or use a local quorum."
        )
    } else if !walk.is_sloppy() && walk.primaries().len() < members.len() {
        format!("{who} write: without a sloppy quorum, each side needs W = {w} primary replicas.")
    } else if up < 2 * usize::from(w) {
        let up = english::counted(up, "node");
        format!(
            "{who} write: each side needs W = {w} of the {up} running. {remedy} a node or lower W."
        )
    } else {
        let remedy = if up < members.len() { "Restart a node or lower" } else { "Lower" };
        format!(
            "{who} write: too few of the key’s replicas and fallbacks are on its side. {remedy} W."
        )
    })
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
