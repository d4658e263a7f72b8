//! The tiles of One key. Each fits its seat, and grows beyond it where there is room.

mod card;
mod clients;
pub(super) mod conditions;
pub(super) mod content;
pub(super) mod context;
pub(super) mod nodes;
mod texts;
pub(super) mod tile;
mod zone;

use dynamo_analysis::pick::Pick;
use dynamo_analysis::requests::trail::Trail;
use dynamo_core::{ClientId, Endpoint};

use self::tile::Tile;
use super::parts::footer::Footer;
use super::parts::quorum::Quorum;
use super::parts::scene::Scene;

use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::layout::nodes::Form;
use crate::layout::plan::{Place, Plan};

/// By how much a tile with a long value may become wider, from the most.
const WIDER: [f64; 3] = [52.0, 24.0, 0.0];
/// The least distance between a client and another tile after one of them has grown.
const ARROW: f64 = 22.0;

/// The nodes, then the clients.
pub(super) fn of(scene: &Scene<'_>, trail: &Trail, quorum: Option<&Quorum>) -> Vec<Tile> {
    let (plan, mut tiles) = (scene.plan, Vec::new());
    let coordinator = quorum.map(|it| it.at);
    // An explanation outlines the quorums instead.
    let tally = |at: Endpoint| {
        let own = quorum.filter(|it| it.at == at && scene.quorums.is_none());
        own.map(|it| Footer::Quorum(it.tally()))
    };
    for (node, mut content) in nodes::contents(scene, coordinator) {
        nodes::add_history(scene, trail, node, &mut content);
        content.footer = tally(node.into());
        let is_tall = content.footer.is_some() || plan.detail.has_values();
        let size = if is_tall { plan.detail.with_footer() } else { plan.detail.size() };
        tiles.extend(
            plan.area_of(node, size).map(|seat| Tile::new(content, plan.detail_of(node), seat)),
        );
    }
    for (client, place) in plan.clients.iter().filter(|(_, it)| !it.is_hidden) {
        let mut content = clients::content(scene, trail, *client);
        content.footer = tally((*client).into()).or_else(|| context::footer(scene, trail, *client));
        if place.area.height < place.detail.usual().1 {
            clients::keep_first_line(&mut content);
        }
        tiles.push(Tile::new(content, place.detail, place.area));
    }
    // Under fast traffic, tiles would twitch.
    if !scene.is_fast {
        grow_nodes(plan, &mut tiles);
        for index in plan.nodes.len()..tiles.len() {
            grow(plan, &mut tiles, index, &WIDER);
        }
    }
    // Equal replicas must look equal.
    let nodes = &mut tiles[..plan.nodes.len()];
    let has_replica = |tile: &Tile| tile.content.groups.iter().any(|group| group.holder.is_none());
    if nodes
        .iter()
        .any(|tile| tile.detail == plan.detail && has_replica(tile) && !tile.shows_values())
    {
        nodes.iter_mut().for_each(Tile::hide_values);
    }
    let texts = texts::choose(scene, &tiles);
    tiles.iter_mut().for_each(|tile| tile.show(&texts));
    scene.texts.get_or_init(|| texts);
    tiles
}

/// Gives all nodes with a long value the same width: the one at which they show the most.
fn grow_nodes(plan: &Plan, tiles: &mut [Tile]) {
    let count = plan.nodes.len();
    let has_long_value = tiles[..count].iter().any(Tile::has_long_value);
    // How many values are shown, and how many of them whole. None if a node cannot be that wide.
    let mut attempt = |wider: f64| {
        if has_long_value {
            tiles[..count].iter_mut().for_each(|tile| tile.fit(tile.seat));
        }
        for index in 0..count {
            let has_grown = grow(plan, tiles, index, &[wider]);
            if !has_grown && wider > 0.0 && tiles[index].has_long_value() {
                return None;
            }
        }
        let spaces = || tiles[..count].iter().flat_map(Tile::spaces);
        let whole = spaces().filter(|(chip, space)| chip.lines(chip.text(), *space).is_some());
        Some([spaces().count(), whole.count()])
    };
    let widths = WIDER.into_iter().rev().filter(|_| has_long_value);
    let best = widths.max_by_key(|wider| attempt(*wider));
    attempt(best.unwrap_or(0.0));
}

/// Gives a cramped tile the largest area that is free, and returns whether there was one.
fn grow(plan: &Plan, tiles: &mut [Tile], index: usize, widths: &[f64]) -> bool {
    let tile = &tiles[index];
    if !tile.is_cramped() {
        return false;
    }
    let widths = if tile.has_long_value() { widths } else { &[0.0] };
    let room = larger(plan, tile, widths).find(|area| is_free(plan, tiles, index, tile.seat, area));
    room.map(|room| tiles[index].fit(room)).is_some()
}

/// The areas that a tile would like to have, from the largest. A node keeps its centre, and a client
/// its edge of the picture.
fn larger(plan: &Plan, tile: &Tile, widths: &[f64]) -> impl Iterator<Item = Area> {
    let (row, is_client) = (tile.detail.row() + tile.detail.spacing(), tile.content.is_client());
    let seat = tile.seat;
    let inward = |at: f64, centre: f64| if is_client { 0.5_f64.copysign(centre - at) } else { 0.0 };
    let (x, y) = (inward(seat.at.x, plan.centre.x), inward(seat.at.y, plan.centre.y));
    let extra = move |it: usize| (widths[it % widths.len()], (2 - it / widths.len()) as f64 * row);
    let extras = (0..3 * widths.len()).map(extra);
    extras.filter(|it| *it != (0.0, 0.0)).map(move |(wider, higher)| {
        Area::new(
            seat.at.shifted(x * wider, y * higher),
            (seat.width + wider, seat.height + higher),
        )
    })
}

/// Whether a tile can take an area, and still leave room for every arrow.
fn is_free(plan: &Plan, tiles: &[Tile], index: usize, seat: Area, area: &Area) -> bool {
    let own = &tiles[index].content;
    let keeps_distance = |other: &Tile| {
        let is_client = own.is_client() || other.content.is_client();
        let least = if is_client { ARROW } else { plan.detail.gate() + 2.0 };
        other.content.pick == own.pick || other.area.gap(area) >= other.area.gap(&seat).min(least)
    };
    let keeps_lane = |(client, place): (&ClientId, &Place)| {
        let others =
            tiles.iter().enumerate().filter(|it| it.1.content.pick != Pick::Client(*client));
        let others = others.filter(|(_, tile)| tile.detail != Detail::Dot);
        let others: Vec<Area> =
            others.map(|it| if it.0 == index { *area } else { it.1.area }).collect();
        place.lane.is_none_or(|lane| lane.passes(&others))
    };
    let outermost =
        area.corners().map(|it| it.distance(plan.centre)).into_iter().fold(0.0, f64::max);
    let is_placed = match own.is_client() {
        _ if let Some(boxes) = &plan.boxes => {
            own.endpoint().is_some_and(|endpoint| boxes.lets_tile_grow_to(endpoint, area))
        }
        true => area.distance(plan.centre) >= seat.distance(plan.centre).min(plan.band + plan.rim),
        false => {
            area.distance(plan.centre) >= 0.42 * plan.orbit
                && (plan.form == Form::OnRing || outermost <= plan.band - plan.half)
        }
    };
    is_placed
        && plan.size.shows(&area.grown(2.0))
        && plan.line.is_none_or(|line| !line.overlaps(area))
        && tiles.iter().all(keeps_distance)
        && plan.clients.iter().all(keeps_lane)
        && plan.regions.iter().all(|it| !area.grown(3.0).is_crossed_by(&it.boundary))
}
