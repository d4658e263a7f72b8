//! The places of the clients: outside the ring, near the nodes that they can reach.

use alloc::vec::Vec;

use dynamo_core::collections::Map;
use dynamo_core::{ClientId, NodeId};
use dynamo_sim::View;

use super::area::Area;
use super::detail::Detail;
use super::nodes::OVERLAP;
use super::plan::{Place, Plan};
use super::{MARGIN, turn};
use crate::network;

/// The distance between two clients.
const GAP: f64 = 5.0;
/// A client is near a node within this angle of the node's sector, which then bends to include it.
const NEAR: f64 = 0.3;

pub(super) fn place(view: &View, plan: &Plan) -> Map<ClientId, Place> {
    use Detail::{Compact, Large, Letters, Mini, Name, Number, Small};
    let clients = network::clients(view);
    let most = match clients.len() {
        ..=4 if plan.detail.has_values() => plan.detail,
        ..=4 if plan.size.width < 340.0 && plan.size.width.min(plan.size.height) < 280.0 => Mini,
        ..=4 if plan.size.height < 340.0 => Compact,
        ..=4 => Small,
        5..=8 => Letters,
        _ => Name,
    };
    let narrow =
        [Large, Small, Compact, Letters, Mini, Name, Number].into_iter().filter(|it| *it >= most);
    let mut levels = most.is_wide().then_some(most).into_iter().chain(narrow);
    let mut free: Vec<Place> = Vec::new();
    let mut placed: Map<ClientId, Place> = Map::new();
    for client in clients {
        let wanted = neighbours(view, plan, client);
        let is_far = |place: &Place| !is_near(plan, &wanted, &place.area);
        // Smaller places are looked for if none is free, or if none is near and letters still fit.
        while free.last().is_none_or(|last| last.detail < Letters && free.iter().all(is_far)) {
            let Some(detail) = levels.next() else { break };
            let is_free = |it: &Area| placed.values().all(|other| !other.area.overlaps(it));
            let areas = grid(plan, detail).filter(is_free);
            free.extend(areas.map(|area| Place { area, detail, is_hidden: false }));
        }
        // Odd clients prefer the right and even ones the left, whichever others there are.
        let is_opposite = |it: &Place| (it.area.at.x < plan.centre.x) == (client.0 % 2 == 1);
        let best = free.iter().min_by_key(|it| (is_far(it), it.detail, is_opposite(it))).copied();
        let place = best.unwrap_or_else(|| {
            let corner = Area::from_corner(MARGIN, MARGIN, Number.size());
            Place { area: corner, detail: Number, is_hidden: true }
        });
        free.retain(|it| !it.area.overlaps(&place.area));
        placed.insert(client, place);
    }
    placed
}

/// The nodes beside which a client belongs: those that it reaches, in its zone if possible. Empty
/// if any place will do.
fn neighbours(view: &View, plan: &Plan, client: ClientId) -> Vec<NodeId> {
    let zone = view.links.client_zones().get(&client);
    if zone.is_none() && !plan.sides.is_split() {
        return Vec::new();
    }
    let sides = plan.sides.reached_by(view, client);
    let reached = || view.nodes.keys().copied().filter(|it| sides.contains(&plan.sides.side(*it)));
    let is_local = |node: &NodeId| {
        network::zone(view, *node).map(|it| it.as_str()) == zone.map(|it| it.as_str())
    };
    let local: Vec<NodeId> = reached().filter(is_local).collect();
    if local.is_empty() { reached().collect() } else { local }
}

fn is_near(plan: &Plan, nodes: &[NodeId], area: &Area) -> bool {
    if nodes.is_empty() {
        return true;
    }
    let angle = plan.bearing(area.at);
    let least = |is_wanted: bool| {
        let seats = plan.order.iter().filter(|(_, node)| nodes.contains(node) == is_wanted);
        seats.map(|(seat, _)| turn(angle, *seat).abs()).fold(f64::MAX, f64::min)
    };
    least(true) <= least(false) + NEAR
}

/// The cells outside the ring that cover no node: the upper corners first, then the lower ones.
fn grid(plan: &Plan, detail: Detail) -> impl Iterator<Item = Area> {
    let (width, height) = detail.size();
    let spare = plan.size.width / 2.0 - MARGIN - (plan.band + plan.detail.size().0 / 2.0 + width);
    let half = plan.size.width / 2.0 - MARGIN - spare.max(0.0);
    let inset = if plan.size.width < 460.0 { 0.0 } else { 6.0 };
    let (half, tall) = (half - inset, plan.size.height - 2.0 * (MARGIN + inset));
    let (columns, rows) = (half / (width + GAP), ((tall + GAP) / (height + GAP)) as usize);
    let step = (tall - height) / (rows.max(2) - 1) as f64;
    let cells = (0..columns as usize).flat_map(move |column| {
        let x = half - width / 2.0 - column as f64 * (width + GAP);
        (0..rows).flat_map(move |index| {
            let row = if index % 2 == 0 { index / 2 } else { rows - 1 - index / 2 };
            let top = MARGIN + inset + step * row as f64;
            [x, -x]
                .map(|x| Area::from_corner(plan.centre.x + x - width / 2.0, top, (width, height)))
        })
    });
    cells.filter(|cell| {
        let distance = cell.distance(plan.centre);
        let is_beyond = distance > plan.orbit + plan.detail.reach() + GAP;
        distance >= plan.band + plan.rim - OVERLAP
            && plan.size.shows(cell)
            && (is_beyond || plan.seats().all(|seat| !seat.grown(2.0).overlaps(cell)))
    })
}
