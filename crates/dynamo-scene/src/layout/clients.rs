//! The places of the clients: outside the ring, near the nodes that they can reach.
//!
//! Each has a lane: a free line to a gap between two nodes, through which its arrows enter the ring.

use dynamo_analysis::network;
use dynamo_core::{ClientId, NodeId};
use dynamo_sim::View;

use super::area::Area;
use super::detail::Detail::{self, Compact, Large, Letters, Mini, Name, Number, Small, Tiny};
use super::nodes::{inset, margin};
use super::plan::{Lane, Place, Plan};
use super::regions::side_of;
use super::seats::FEW;
use super::{MARGIN, Size, turn};

/// The distance between two clients.
const GAP: f64 = 5.0;
/// A client is near a node within this angle of the node's sector, which then bends to include it.
const NEAR: f64 = 0.3;
const LEVELS: [Detail; 8] = [Large, Small, Compact, Letters, Mini, Tiny, Name, Number];

/// The clients in the picture. An explained request has only its own. Before it begins, the picture
/// is about a fault, and a partition also needs the clients that it separates.
pub(super) fn pictured(view: &View, size: Size) -> Vec<ClientId> {
    let mut clients = network::clients(view);
    let Some(request) = size.explained else { return clients };
    let has_begun = view.requests.get(&request).is_some();
    let is_cut_off = |client: ClientId| {
        view.links.cuts.iter().any(|(from, to)| [from, to].contains(&client.into()))
    };
    clients.retain(|client| *client == request.client || !has_begun && is_cut_off(*client));
    clients
}

/// Places the clients that have seats, and tells whether there are any.
pub(super) fn take_seats(view: &View, plan: &mut Plan) -> bool {
    let clients = pictured(view, plan.size);
    if clients.len() > FEW {
        return false;
    }
    for client in clients {
        // A node's local view may have another ring than the one that the seats were made for.
        if let Some(seat) = plan.size.seats.get(client).filter(|seat| is_free(plan, &seat.area)) {
            plan.clients.insert(client, seat);
        }
    }
    !plan.clients.is_empty()
}

/// Places the clients that have no place yet, in at most some detail.
pub(super) fn place(view: &View, plan: &mut Plan, limit: Detail) {
    let clients = pictured(view, plan.size);
    let most = match clients.len() {
        ..=FEW if plan.detail <= Compact => plan.detail,
        ..=FEW if plan.size.width < 340.0 && plan.size.width.min(plan.size.height) < 280.0 => Mini,
        ..=FEW if plan.size.height < 340.0 || plan.size.width < 460.0 => Compact,
        ..=FEW => Small,
        5..=8 => Letters,
        _ => Name,
    };
    let has_lanes = clients.len() <= FEW && plan.detail.has_body();
    let mut levels = LEVELS.into_iter().filter(|it| *it >= most.max(limit));
    let mut free: Vec<Place> = Vec::new();
    for client in clients {
        if plan.clients.contains_key(&client) {
            continue;
        }
        let wanted = neighbours(view, plan, client);
        // The first client keeps the upper right corner, if it can show a value there.
        let keeps_corner = wanted.is_empty() && plan.clients.is_empty() && has_lanes;
        let least_near = match plan.sides.is_split() {
            true => Mini,
            false if keeps_corner => Compact,
            false => Letters,
        };
        let is_far = |place: &Place| match keeps_corner {
            true => place.area.at.x < plan.centre.x || place.area.top() > place.area.height / 2.0,
            false => !is_near(plan, &wanted, &place.area),
        };
        // Going around the node in front of that corner is shorter than a way from another one.
        let is_shut = |place: &Place| {
            has_lanes && (!keeps_corner || is_far(place)) && lane(plan, place).is_none()
        };
        // Smaller places are looked for if none is free, or if none is near and letters still fit.
        while free.last().is_none_or(|last| {
            free.iter().all(|it| last.detail < least_near && is_far(it) || is_shut(it))
        }) {
            let Some(detail) = levels.next() else { break };
            free.extend(grid(plan, detail).filter(|it| is_free(plan, &it.area)));
        }
        // Odd clients prefer the right and even ones the left, whichever others there are.
        let is_opposite = |it: &Place| (it.area.at.x < plan.centre.x) == (client.0 % 2 == 1);
        let rank = |it: &&Place| (is_shut(it), is_far(it), it.detail, is_opposite(it));
        let corner = Place::new(Area::from_corner(MARGIN, MARGIN, Number.size()), Number);
        let place = match free.iter().min_by_key(rank) {
            Some(best) => Place { lane: has_lanes.then(|| lane(plan, best)).flatten(), ..*best },
            None => Place { is_hidden: true, ..corner },
        };
        free.retain(|it| !place.is_blocked_by(&it.area));
        plan.clients.insert(client, place);
    }
}

/// Moves each client that the boundaries leave on a wrong side to the largest place on its own.
/// Returns a side that has no room for one.
pub(super) fn move_to_own_sides(view: &View, plan: &mut Plan) -> Option<usize> {
    let mut narrow = None;
    let few = plan.clients.keys().filter(|_| plan.clients.len() <= FEW && !plan.regions.is_empty());
    for client in few.copied().collect::<Vec<_>>() {
        let (sides, old) = (plan.sides.reached_by(view, client), plan.clients[&client]);
        let is_home = |plan: &Plan, place: &Place| {
            side_of(&plan.regions, &place.area)
                .is_some_and(|it| sides.is_empty() || sides.contains(&it))
        };
        if is_home(plan, &old) {
            continue;
        }
        plan.clients.remove(&client);
        let mut place = None;
        'search: for detail in LEVELS.into_iter().filter(|it| *it >= old.detail) {
            for found in
                along_edges(plan, detail).filter(|it| is_free(plan, &it.area) && is_home(plan, it))
            {
                let found = Place { lane: lane(plan, &found), ..found };
                if found.lane.is_some() || old.lane.is_none() {
                    place = Some(found);
                    break 'search;
                }
                place.get_or_insert(found);
            }
        }
        narrow = narrow.or(sides.first().copied().filter(|_| place.is_none()));
        plan.clients.insert(client, place.unwrap_or(old));
    }
    narrow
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

/// The line from a place to one of the nearest gaps between nodes, if no tile is in the way.
fn lane(plan: &Plan, place: &Place) -> Option<Lane> {
    let from = place.usual().at;
    let gates = plan.gates_near(from).into_iter().take(2);
    gates.map(|(one, other)| Lane { from, nodes: [one.at, other.at] }).find(|lane| {
        let nodes = plan.obstacles().filter_map(|node| plan.area_of(node, plan.detail.size()));
        let mut tiles = nodes.chain(plan.clients.values().map(|it| it.area)).chain(plan.line);
        tiles.all(|tile| !lane.touches(&tile))
    })
}

/// Whether an area is outside the ring, and covers nothing that has its place.
fn is_free(plan: &Plan, area: &Area) -> bool {
    let distance = area.distance(plan.centre);
    let is_beyond = distance > plan.orbit + plan.detail.reach() + plan.detail.footer();
    distance >= plan.band + margin(plan.rim)
        && plan.size.shows(area)
        && plan.line.is_none_or(|line| !line.overlaps(area))
        && (is_beyond || plan.seats().all(|seat| !seat.grown(GAP).overlaps(area)))
        && plan.clients.values().all(|other| other.is_hidden || !other.is_blocked_by(area))
}

/// A place at an upper left corner, or below the line of the key if that is there.
fn cell(plan: &Plan, left: f64, top: f64, detail: Detail) -> Place {
    let size = if detail <= Letters { detail.with_footer() } else { detail.size() };
    let line = plan.line.filter(|line| left < line.right());
    let top = line.map_or(top, |line| top.max(line.bottom() + 2.0));
    Place::new(Area::from_corner(left, top, size), detail)
}

/// Places in rows and columns: the upper corners first, then the lower ones.
fn grid(plan: &Plan, detail: Detail) -> impl Iterator<Item = Place> {
    let Area { width, height, .. } = cell(plan, 0.0, 0.0, detail).area;
    // On a wide stage, they stay near the ring.
    let near = plan.band + plan.detail.size().0 / 2.0 + width + 40.0;
    let edge = MARGIN + inset(plan.size);
    let (half, tall) = (near.min(plan.size.width / 2.0 - edge), plan.size.height - 2.0 * edge);
    let (columns, rows) = (half / (width + GAP), ((tall + GAP) / (height + GAP)) as usize);
    let step = (tall - height) / (rows.max(2) - 1) as f64;
    (0..2 * rows * columns as usize).map(move |index| {
        let (column, rank) = (index / 2 / rows, index / 2 % rows);
        let x = (half - width / 2.0 - column as f64 * (width + GAP)) * [1.0, -1.0][index % 2];
        let row = if rank % 2 == 0 { rank / 2 } else { rows - 1 - rank / 2 };
        cell(plan, plan.centre.x + x - width / 2.0, edge + step * row as f64, detail)
    })
}

/// Places all along the edges of the picture, where a sector is widest.
fn along_edges(plan: &Plan, detail: Detail) -> impl Iterator<Item = Place> {
    const STEPS: u8 = 30;
    let Area { width, height, .. } = cell(plan, 0.0, 0.0, detail).area;
    let room = (plan.size.width - width - 2.0 * MARGIN, plan.size.height - height - 2.0 * MARGIN);
    (0..4 * (STEPS + 1)).map(move |index| {
        let part = f64::from(index / 4) / f64::from(STEPS);
        let (x, y) = [(part, 0.0), (part, 1.0), (0.0, part), (1.0, part)][usize::from(index % 4)];
        cell(plan, MARGIN + x * room.0, MARGIN + y * room.1, detail)
    })
}
