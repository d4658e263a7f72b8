//! The places of the nodes in their rows, and of the clients in the headers or outside the boxes.

use dynamo_core::collections::Map;
use dynamo_core::{ClientId, NodeId};
use dynamo_sim::View;

use super::fit::{Fit, LEAST_NAME, ONE_LINE};
use super::members::Members;
use crate::layout::area::Area;
use crate::layout::clients::pictured;
use crate::layout::detail::Detail::{self, Compact, Dot, Mini, Name, Narrow, Number, Small, Tiny};
use crate::layout::lens::DOT;
use crate::layout::plan::Place;
use crate::layout::sites::{Boxes, MENU_WIDTH, NAME_FONT, Site, edge};
use crate::layout::{Size, Spot};
use crate::shape::Point;
use crate::text::{SMALLEST, text_width};

/// The distance between two clients.
const GAP: f64 = 5.0;
/// The greatest distance between two nodes.
const WIDEST_GATE: f64 = 56.0;
const CLIENT_LEVELS: [Detail; 7] = [Small, Compact, Narrow, Mini, Tiny, Name, Number];

pub(super) fn place_nodes(members: &[Members], fit: &Fit, boxes: &Boxes) -> Map<NodeId, Spot> {
    let mut spots = Map::new();
    for (group, site) in members.iter().zip(&boxes.sites) {
        let widths = fit.widths(group);
        let free = site.row.width - widths.iter().sum::<f64>();
        let indent = fit.indent(group, members);
        let gate = ((free - indent) / widths.len() as f64).clamp(fit.least_gate(), WIDEST_GATE);
        let margin = (free - gate * (widths.len() as f64 - 1.0)) / 2.0;
        let mut left = site.row.left() + margin.max(indent);
        let dots: Vec<NodeId> =
            group.untiled(fit.budget).filter(|_| fit.untiled_look == Dot).collect();
        let named = site.centre.nodes.iter().filter(|node| !dots.contains(node));
        for (node, width) in named.zip(widths) {
            let at = Point::new(left + width / 2.0, site.row.at.y);
            spots.insert(*node, Spot { at, angle: 0.0 });
            left += width + gate;
        }
        for (column, nodes) in dots.chunks(fit.dots_per_column()).enumerate() {
            let x = left + DOT * (column as f64 + 0.5);
            let top = site.row.at.y - DOT * nodes.len() as f64 / 2.0;
            for (index, node) in nodes.iter().enumerate() {
                let at = Point::new(x, top + DOT * (index as f64 + 0.5));
                spots.insert(*node, Spot { at, angle: 0.0 });
            }
        }
    }
    spots
}

/// Places the clients, and gives each name the rest of its header.
pub(super) fn place_clients_and_names(
    view: &View,
    size: Size,
    boxes: &mut Boxes,
) -> Map<ClientId, Place> {
    let mut places = Map::new();
    for site in &mut boxes.sites {
        places.extend(fill_header(site, size.explained.map(|request| request.client)));
    }
    let pictured = pictured(view, size);
    let homeless: Vec<ClientId> =
        pictured.iter().copied().filter(|client| !places.contains_key(client)).collect();
    // A seat is kept for each lower number, so that the first request of a lower one moves nobody.
    let rank = |client: ClientId| {
        (1..client.0).filter(|lower| !places.contains_key(&ClientId(*lower))).count()
    };
    let mut ranks: Vec<usize> = homeless.iter().map(|client| rank(*client)).collect();
    if let Some(last) = ranks.last() {
        let seats = seats_outside(boxes, last + 1).unwrap_or_else(|| {
            ranks = (0..homeless.len()).collect();
            seats_outside(boxes, homeless.len()).unwrap_or_else(|| all_seats(boxes, Number))
        });
        for (client, rank) in homeless.iter().zip(ranks) {
            let seat = seats.get(rank).copied();
            places.insert(*client, seat.unwrap_or_else(|| hidden(boxes.corridor.at)));
        }
    }
    places.retain(|client, _| pictured.contains(client));
    places
}

/// The room of a client in some detail and at most some height, if that is enough.
fn room_of(detail: Detail, height: f64) -> Option<(f64, f64)> {
    let least = match detail {
        Small => detail.size().1,
        // The line with its name and its result says more than a name alone.
        Compact | Narrow if height == ONE_LINE => ONE_LINE,
        _ => detail.usual().1,
    };
    (least <= height).then(|| (detail.size().0, detail.size().1.min(height)))
}

fn hidden(at: Point) -> Place {
    Place { is_hidden: true, ..Place::new(Area::new(at, Number.size()), Number) }
}

/// Puts the clients at the right end of a header, and the name at its left end. If they are too many,
/// the `explained` one still has a seat.
fn fill_header(site: &mut Site, explained: Option<ClientId>) -> Vec<(ClientId, Place)> {
    let header = site.header;
    let whole_name = text_width(site.centre.zone.as_str(), NAME_FONT) + MENU_WIDTH + 6.0;
    let count_in =
        |name: f64, (each, _): (f64, f64)| ((header.width - name) / (each + GAP)) as usize;
    let best = |name: f64| {
        let levels = CLIENT_LEVELS.into_iter();
        let mut rooms = levels.filter_map(|level| Some((level, room_of(level, header.height)?)));
        rooms.find(|(_, room)| count_in(name, *room) >= site.centre.clients.len())
    };
    // A name is shortened only if a client would otherwise be missing.
    let small_name = text_width(site.centre.zone.as_str(), SMALLEST) + 6.0;
    let short_name = small_name.min(LEAST_NAME);
    let fitting = best(small_name).or_else(|| best(short_name));
    let (detail, room) = fitting.unwrap_or((Number, Number.size()));
    let shown = count_in(short_name, room).min(site.centre.clients.len());
    let left = header.right() - (room.0 + GAP) * shown as f64;
    // Clients stand next to their lane.
    let y = edge(&header, site.facing) - site.facing * room.1 / 2.0;
    let mut places = Vec::new();
    let mut clients = site.centre.clients.clone();
    if let Some(index) = clients.iter().position(|client| Some(*client) == explained) {
        clients.swap(index, index.min(shown.saturating_sub(1)));
    }
    for (index, client) in clients.iter().enumerate() {
        let x = left + (room.0 + GAP) * (index.min(shown) + 1) as f64 - room.0 / 2.0;
        let place = Place::new(Area::new(Point::new(x, y), room), detail);
        places.push((*client, if index < shown { place } else { hidden(Point::new(left, y)) }));
    }
    let name_width = whole_name.min(left - header.left());
    let y = edge(&header, -site.facing) + site.facing * ONE_LINE / 2.0;
    site.name = Area::new(Point::new(header.left() + name_width / 2.0, y), (name_width, ONE_LINE));
    places
}

/// The most detailed seats outside the boxes that hold `count` clients, and at least two if no box has
/// clients.
fn seats_outside(boxes: &Boxes, count: usize) -> Option<Vec<Place>> {
    let wanted = if boxes.sites.iter().all(|site| site.centre.clients.is_empty()) {
        count.max(2)
    } else {
        count
    };
    let levels = CLIENT_LEVELS.into_iter().filter(|level| *level != Small);
    levels.map(|level| all_seats(boxes, level)).find(|seats| seats.len() >= wanted)
}

/// All seats of some detail outside the boxes. Each room is filled from its right end.
fn all_seats(boxes: &Boxes, detail: Detail) -> Vec<Place> {
    let mut seats = Vec::new();
    for outskirt in &boxes.outskirts {
        let Some((width, height)) = room_of(detail, outskirt.height) else { continue };
        let is_column = outskirt.height > 2.0 * height + GAP && outskirt.height > outskirt.width;
        let (length, each) =
            if is_column { (outskirt.height, height) } else { (outskirt.width, width) };
        let count =
            if width <= outskirt.width { ((length + GAP) / (each + GAP)) as usize } else { 0 };
        for index in 0..count {
            let offset = (each + GAP) * index as f64;
            let (left, top) = match is_column {
                true => (outskirt.right() - width, outskirt.top() + offset),
                false => (outskirt.right() - width - offset, outskirt.top()),
            };
            seats.push(Place::new(Area::from_corner(left, top, (width, height)), detail));
        }
    }
    seats
}
