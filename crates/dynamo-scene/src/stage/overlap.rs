//! The nodes that counted for a put and for a get, so that one sees whether the quorums overlap.

use dynamo_analysis::pick::Pick;
use dynamo_analysis::quorums::Quorums;
use dynamo_core::NodeId;

use super::parts::room::{Room, beside, inward};
use super::parts::scene::Scene;
use super::tiles::tile::Tile;
use crate::layout::area::Area;
use crate::shape::{Item, Point, Shape, number, place};
use crate::text::{SMALLEST, centred, text_width};

/// A quorum's ID, the class of its colour, its label, its nodes, and how far it reaches around them.
type Outline<'a> = (&'static str, &'static str, String, &'a [NodeId], f64);

fn outlines<'a>(scene: &Scene<'_>, quorums: &'a Quorums) -> impl Iterator<Item = Outline<'a>> {
    let write = quorums.write.as_ref().map(|it| {
        let chip = scene.chip(it.request, None);
        (
            "written",
            chip.hue,
            format!("write {} (W = {})", chip.name, it.needed),
            &it.nodes[..],
            13.0,
        )
    });
    let read = quorums.read.as_ref();
    write.into_iter().chain(
        read.map(|it| ("read", "plain", format!("read (R = {})", it.needed), &it.nodes[..], 6.0)),
    )
}

fn area(tiles: &[Tile], node: NodeId) -> Option<Area> {
    Some(tiles.iter().find(|it| it.content.pick == Pick::Node(node))?.area)
}

/// The tiles of nodes in their order on the ring, if no other node lies between them.
fn neighbours(scene: &Scene<'_>, tiles: &[Tile], nodes: &[NodeId]) -> Option<Vec<Area>> {
    // Among boxes, a band would run across the corridor.
    let order = scene.plan.boxes.is_none().then_some(&scene.plan.order)?;
    let at = |index: usize| order[index % order.len()].1;
    let is_run = |first: &usize| (0..nodes.len()).all(|it| nodes.contains(&at(first + it)));
    let first = (0..order.len()).find(is_run).filter(|_| nodes.len() > 1)?;
    (0..nodes.len()).map(|it| area(tiles, at(first + it))).collect()
}

/// One band from tile to tile. Its parts wind the same way, so they are filled only once.
fn band(run: &[Area], radius: f64) -> Shape {
    let part = |ends: &[Area]| {
        let (from, to) = (ends[0].at, ends[1].at);
        let scale = radius / from.distance(to).max(1.0);
        let (x, y) = ((from.y - to.y) * scale, (to.x - from.x) * scale);
        let [a, b, c, d] = [(from, 1.0), (to, 1.0), (to, -1.0), (from, -1.0)]
            .map(|(at, side): (Point, f64)| place(at.shifted(x * side, y * side)));
        let r = number(radius);
        format!("M{a}L{b}A{r} {r} 0 0 0 {c}L{d}A{r} {r} 0 0 0 {a}Z")
    };
    Shape::Path { d: run.windows(2).map(part).collect() }
}

/// Draws a band below neighbours, and an outline around each tile.
pub(super) fn paint(scene: &Scene<'_>, tiles: &[Tile], items: &mut Vec<Item>) {
    let Some(quorums) = scene.quorums else { return };
    let (detail, scale) =
        (scene.plan.detail, if scene.plan.detail.has_values() { 1.0 } else { 0.6 });
    for (id, hue, _, nodes, reach) in outlines(scene, quorums) {
        if let Some(run) = neighbours(scene, tiles, nodes) {
            let shape = band(&run, detail.usual().1 / 2.0 + reach * scale);
            items.push(Item::new(format!("{id}.band"), format!("quorum-band {id} {hue}"), shape));
        }
        for (node, area) in nodes.iter().filter_map(|it| Some((it, area(tiles, *it)?))) {
            let shape = area.grown(reach * scale).shape(detail.corner() + reach * scale);
            items.push(Item::new(format!("{id}.{node}"), format!("quorum-node {id} {hue}"), shape));
        }
    }
}

/// Names each quorum between its tiles, or else beside them.
pub(super) fn paint_labels(
    scene: &Scene<'_>,
    tiles: &[Tile],
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let Some(quorums) = scene.quorums else { return };
    for (id, hue, text, nodes, _) in outlines(scene, quorums) {
        let size = (text_width(&text, SMALLEST) + 12.0, 24.0);
        let run = neighbours(scene, tiles, nodes).unwrap_or_default();
        let middle = |it: &[Area]| {
            Point::new((it[0].at.x + it[1].at.x) / 2.0, (it[0].at.y + it[1].at.y) / 2.0)
        };
        let own: Vec<Area> = nodes.iter().filter_map(|it| area(tiles, *it)).collect();
        let between = run.windows(2).map(|it| Area::new(middle(it), size));
        let around = own.iter().flat_map(|it| beside(*it, size, 8.0));
        let inside = own.iter().flat_map(|it| inward(scene.plan, it.at, size));
        let Some(area) = room.take(between.chain(around).chain(inside)) else { continue };
        items.push(Item::new(
            format!("{id}.plate"),
            format!("quorum-plate {id} {hue}"),
            area.shape(12.0),
        ));
        let name = centred(area.at, text, SMALLEST);
        items.push(Item::new(format!("{id}.name"), format!("quorum-name {id} {hue}"), name));
    }
}
