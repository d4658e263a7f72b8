//! Links that carry nothing: a torn line between groups, a broken link between two, an arrow
//! where only one direction is cut.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use dynamo_core::collections::{Map, Set};

use dynamo_core::{ClientId, Endpoint, NodeId};
use dynamo_words as say;

use super::borders::{Border, borders};
use super::scene::Scene;
use crate::layout::{CENTRE, CLIENT};
use crate::shape::{Anchor, Item, Point, Shape, Touch, number, place};
use crate::words::{Names, listed};

/// The size of the button that heals.
pub(super) const HEAL: (f64, f64) = (76.0, 40.0);
/// The most broken links that are drawn one by one.
const LINKS_DRAWN: usize = 24;
/// The most broken links that are drawn at one client.
const CLIENT_LINKS_DRAWN: usize = 1;
/// The most nodes that are named at a client that is cut from them.
const NODES_NAMED: usize = 4;

/// Which directions between two groups are cut.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Torn {
    Both,
    OnlyForth,
    OnlyBack,
    InPart,
}

/// Draws what is cut.
pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    if scene.view.links.cuts.is_empty() {
        return;
    }
    let groups = groups(scene);
    let of = |node: &NodeId| groups.iter().position(|group| group.contains(node));
    if groups.len() > 1 {
        let nodes = scene.layout.nodes.iter().filter_map(|(node, spot)| Some((of(node)?, spot.at)));
        let borders = borders(&nodes.collect::<Vec<_>>(), scene.layout.band() + 22.0);
        let d = borders.iter().map(|border| jagged(border.from, border.to)).collect();
        items.push(Item::new("cut.tear.0", "tear", Shape::Path { d }));
        paint_one_way(scene, &groups, &borders, items);
    }
    let told = |from: Endpoint, to: Endpoint| match (from, to) {
        (Endpoint::Node(from), Endpoint::Node(to)) => match (of(&from), of(&to)) {
            (Some(a), Some(b)) if a != b => torn(scene, &groups[a], &groups[b]) != Torn::InPart,
            _ => false,
        },
        _ => false,
    };
    let shut = shut_out(scene);
    let drawn = |(from, to): &(Endpoint, Endpoint)| match (from, to) {
        // Clients do not speak to each other.
        (Endpoint::Client(_), Endpoint::Client(_)) => false,
        (Endpoint::Client(client), _) | (_, Endpoint::Client(client)) => !shut.contains_key(client),
        (from, to) => !told(*from, *to),
    };
    for (from, to) in scene.view.links.cuts.iter().filter(drawn).take(LINKS_DRAWN) {
        paint_link(scene, from, to, items);
    }
    for (client, nodes) in shut {
        paint_shut(scene, client, &nodes, items);
    }
}

/// The clients that are cut from many nodes, with those nodes: a link for each would hide the
/// rest.
fn shut_out(scene: &Scene<'_>) -> Map<ClientId, Set<NodeId>> {
    let mut shut: Map<ClientId, Set<NodeId>> = Map::new();
    for pair in scene.view.links.cuts.iter() {
        if let (Endpoint::Client(client), Endpoint::Node(node))
        | (Endpoint::Node(node), Endpoint::Client(client)) = pair
        {
            shut.entry(client).or_default().insert(node);
        }
    }
    shut.retain(|_, nodes| nodes.len() > CLIENT_LINKS_DRAWN);
    shut
}

/// The mark above a client that is cut from many nodes.
fn paint_shut(scene: &Scene<'_>, client: ClientId, nodes: &Set<NodeId>, items: &mut Vec<Item>) {
    let Some(at) = scene.layout.clients.get(&client) else { return };
    let scale = scene.layout.client_scale;
    let at = at.shifted(0.0, -(CLIENT.1 / 2.0 + 21.0) * scale);
    let bar = |y: f64| format!("M{}h{}", place(at.shifted(-11.0 * scale, y)), number(22.0 * scale));
    let d = format!("{}{}", bar(0.0), bar(6.0 * scale));
    let nodes: Vec<NodeId> = nodes.iter().copied().collect();
    let title = say::cut::client(client, scene.names(&nodes));
    let id = format!("cut.client.{client}");
    items.push(Item::new(id.clone(), "broken-bar", Shape::Path { d }).titled(title));
    if scale >= 1.0 && nodes.len() <= NODES_NAMED {
        let names: Vec<String> = nodes.iter().map(|node| scene.view.name(*node)).collect();
        let shape = Shape::Text {
            at: at.shifted(17.0, 3.0),
            text: names.join(" "),
            size: 15.0,
            anchor: Anchor::Start,
        };
        items.push(Item::new(format!("{id}.names"), "shut", shape));
    }
}

/// The cuts between nodes.
fn pairs<'a>(scene: &'a Scene<'_>) -> impl Iterator<Item = (NodeId, NodeId)> + 'a {
    scene.view.links.cuts.iter().filter_map(|pair| match pair {
        (Endpoint::Node(from), Endpoint::Node(to)) => Some((from, to)),
        _ => None,
    })
}

/// The nodes that some cut between nodes names.
fn named(scene: &Scene<'_>) -> Set<NodeId> {
    pairs(scene).flat_map(|(from, to)| [from, to]).collect()
}

/// Groups of nodes that reach each other, perhaps over others, both ways.
fn groups(scene: &Scene<'_>) -> Vec<Set<NodeId>> {
    let cuts = &scene.view.links.cuts;
    let joined = |a: NodeId, b: NodeId| {
        !cuts.holds_back(a.into(), b.into()) && !cuts.holds_back(b.into(), a.into())
    };
    let mut left: Set<NodeId> = scene.view.nodes.keys().copied().collect();
    // Where whole groups are cut, whoever is in none of them reaches all and joins none.
    let named = named(scene);
    if named.len() < left.len() && pairs(scene).count() > LINKS_DRAWN {
        left = named;
    }
    let mut groups = Vec::new();
    loop {
        let Some(first) = left.iter().next().copied() else { return groups };
        left.remove(&first);
        let mut group = Set::from([first]);
        let mut open = Vec::from([first]);
        while let Some(node) = open.pop() {
            let found: Vec<NodeId> = left.iter().copied().filter(|it| joined(node, *it)).collect();
            for node in found {
                left.remove(&node);
                group.insert(node);
                open.push(node);
            }
        }
        groups.push(group);
    }
}

fn torn(scene: &Scene<'_>, a: &Set<NodeId>, b: &Set<NodeId>) -> Torn {
    let count = |from: &Set<NodeId>, to: &Set<NodeId>| {
        let pairs = from.iter().flat_map(|x| to.iter().map(move |y| (*x, *y)));
        pairs.filter(|(x, y)| scene.view.links.cuts.holds_back((*x).into(), (*y).into())).count()
    };
    let all = a.len() * b.len();
    match (count(a, b), count(b, a)) {
        (forth, back) if forth == all && back == all => Torn::Both,
        (forth, 0) if forth == all => Torn::OnlyForth,
        (0, back) if back == all => Torn::OnlyBack,
        _ => Torn::InPart,
    }
}

/// Where only one direction between two groups is cut: an arrow that ends at the torn line.
fn paint_one_way(
    scene: &Scene<'_>,
    groups: &[Set<NodeId>],
    borders: &[Border],
    items: &mut Vec<Item>,
) {
    let [a, b] = groups else { return };
    let sign = match torn(scene, a, b) {
        Torn::OnlyForth => 1.0,
        Torn::OnlyBack => -1.0,
        Torn::Both | Torn::InPart => return,
    };
    // At the outer end of the line, no label covers the arrow.
    let ends = borders.iter().flat_map(|it| [(it.from, it.across), (it.to, it.across)]);
    let Some((tip, across)) = ends.max_by_key(|(at, _)| at.distance(CENTRE) as u32) else { return };
    let (ux, uy) = (across.x * sign, across.y * sign);
    let tip = tip.shifted(-ux * 12.0, -uy * 12.0);
    let wing = |side: f64| {
        let back = tip.shifted(-ux * 14.0, -uy * 14.0);
        place(back.shifted(-uy * side * 9.0, ux * side * 9.0))
    };
    let d = format!(
        "M{}L{}M{}L{}L{}",
        place(tip.shifted(-ux * 56.0, -uy * 56.0)),
        place(tip),
        wing(1.0),
        place(tip),
        wing(-1.0)
    );
    items.push(Item::new("cut.one-way", "broken-head", Shape::Path { d }));
}

/// A line of small teeth.
fn jagged(from: Point, to: Point) -> String {
    let length = from.distance(to);
    let teeth = (libm::floor(length / 13.0) as usize).max(2);
    let (ux, uy) = ((to.x - from.x) / length.max(1.0), (to.y - from.y) / length.max(1.0));
    let mut d = format!("M{}", place(from));
    for tooth in 1..teeth {
        let on = length * tooth as f64 / teeth as f64;
        let out = if tooth % 2 == 0 { 5.0 } else { -5.0 };
        d.push('L');
        d.push_str(&place(from.shifted(ux * on - uy * out, uy * on + ux * out)));
    }
    d.push('L');
    d.push_str(&place(to));
    d
}

/// A link with a gap; where the way back works, an arrow head shows which way is cut.
fn paint_link(scene: &Scene<'_>, from: Endpoint, to: Endpoint, items: &mut Vec<Item>) {
    let is_both = scene.view.links.cuts.holds_back(to, from);
    if is_both && to < from {
        return;
    }
    let Some(way) = scene.layout.way(from, to) else { return };
    let id = format!("cut.link.{from}.{to}");
    items.push(Item::new(id.clone(), "broken", Shape::Path { d: way.path() }));
    if !is_both {
        let head = Shape::Path { d: way.arrow(0.42, 11.0) };
        items.push(Item::new(format!("{id}.head"), "broken-head", head));
    }
    let (a, b) = (way.at(0.49), way.at(0.51));
    let length = a.distance(b).max(0.001);
    let (ux, uy) = ((b.x - a.x) / length, (b.y - a.y) / length);
    let at = way.at(0.5);
    let bar = |on: f64| {
        let middle = at.shifted(ux * on, uy * on);
        format!(
            "M{}L{}",
            place(middle.shifted(-uy * 9.0, ux * 9.0)),
            place(middle.shifted(uy * 9.0, -ux * 9.0))
        )
    };
    let d = if is_both { format!("{}{}", bar(-3.5), bar(3.5)) } else { bar(0.0) };
    items.push(Item::new(format!("{id}.bar"), "broken-bar", Shape::Path { d }));
}

/// Draws the mark that says what is cut and heals it.
pub(super) fn paint_stops(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let Some(at) = scene.heal.map(|area| area.at) else { return };
    let groups = groups(scene);
    let named: usize = groups.iter().map(Set::len).sum();
    let others = if named < scene.view.nodes.len() { say::cut::THE_OTHERS_REACH_ALL } else { "" };
    let title = say::cut::press_to_heal(sentence(scene, &groups), others);
    let (width, height) = HEAL;
    let shape = Shape::Rectangle { at, width, height, corner: height / 2.0 };
    let item = Item::new("stop.cut", "heal", shape).titled(title).stopping();
    items.push(Item { touch: Some(Touch::Heal), ..item });
    let shape = Shape::Text { at, text: say::cut::HEAL.into(), size: 20.0, anchor: Anchor::Middle };
    items.push(Item::new("stop.cut.word", "heal-word", shape));
}

fn sentence(scene: &Scene<'_>, groups: &[Set<NodeId>]) -> String {
    let names = |group: &Set<NodeId>| {
        let names: Vec<NodeId> = group.iter().copied().collect();
        scene.names(&names)
    };
    match groups {
        [a, b] => {
            let (a_names, b_names) = (names(a), names(b));
            match torn(scene, a, b) {
                Torn::Both => say::cut::two_sides(a_names, b_names),
                Torn::OnlyForth => say::cut::one_way(a_names, b_names),
                Torn::OnlyBack => say::cut::one_way(b_names, a_names),
                Torn::InPart => links(scene),
            }
        }
        [_, _, ..] => {
            let all: Vec<String> = groups.iter().map(names).collect();
            say::cut::groups(groups.len(), all.join("; "))
        }
        _ => links(scene),
    }
}

fn links(scene: &Scene<'_>) -> String {
    let name = |endpoint| Names::of(scene.view).endpoint(endpoint);
    let mut targets: Map<Endpoint, Vec<String>> = Map::new();
    for (from, to) in scene.view.links.cuts.iter().take(LINKS_DRAWN) {
        targets.entry(from).or_default().push(name(to));
    }
    let told: Vec<String> =
        targets.iter().map(|(from, to)| say::cut::from_to(name(*from), listed(to))).collect();
    say::cut::nothing_passes(told.join(", "))
}
