//! Who can reach whom: the shaded sides of a partition, and single blocked links.

use dynamo_core::Endpoint;
use dynamo_core::collections::Map;
use dynamo_explain::phrases::descriptions::side_label;
use dynamo_explain::phrases::{Names, tooltips};

use crate::layout::Way;
use crate::layout::area::Area;
use crate::layout::regions::side_of;
use crate::mark::cross;
use crate::shape::{Item, Point, Shape, place};
use crate::stage::parts::box_cuts;
use crate::stage::parts::scene::Scene;

/// The most blocked links that are drawn.
const LINKS_DRAWN: usize = 160;
/// The number of fills; names tell further regions apart.
pub(in crate::stage) const FILLS: usize = 4;

pub(in crate::stage) fn line(points: &[Point]) -> String {
    format!("M{}", points.iter().map(|at| place(*at)).collect::<Vec<_>>().join("L"))
}

/// Draws the sides. A client that has no room in its own side stands on an island of it.
pub(in crate::stage) fn paint_regions(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (plan, mut tears) = (scene.plan, String::new());
    for (index, region) in plan.regions.iter().enumerate() {
        let (class, d) =
            (format!("region side s{}", region.side % FILLS), line(&region.outline) + "Z");
        items.push(Item::new(format!("region.{index}"), class, Shape::Path { d }));
        tears += &line(&region.boundary);
    }
    if tears.is_empty() {
        return;
    }
    items.push(Item::new("cut.gap", "region gap", Shape::Path { d: tears.clone() }));
    items.push(Item::new("cut.tear", "tear", Shape::Path { d: tears }));
    for (client, place) in plan.clients.iter().filter(|(_, it)| !it.is_hidden) {
        let (reached, here) =
            (plan.sides.reached_by(scene.view, *client), side_of(&plan.regions, &place.area));
        if let Some(side) = reached.first().filter(|_| here.is_none_or(|it| !reached.contains(&it)))
        {
            let class = format!("region side island s{}", side % FILLS);
            let item =
                Item::new(format!("island.{client}"), class, place.area.grown(3.0).shape(18.0));
            items.push(item.titled(side_label(side + 1)));
        }
    }
}

/// The part of its way that a message covers before a partition stops it: up to the boundary, or
/// to the mark on a blocked link. None if nothing stops it.
pub(in crate::stage) fn barrier(
    scene: &Scene<'_>,
    from: Endpoint,
    to: Endpoint,
    way: &Way,
) -> Option<f64> {
    const STEPS: u8 = 32;
    if !scene.view.links.cuts.holds_back(from, to) {
        return None;
    }
    if let Some(part) = box_cuts::barrier(scene, [from, to], way) {
        return Some(part);
    }
    let side = |part: f64| scene.plan.side_at(way.at(part));
    let start = side(0.0);
    let parts = (1..=STEPS).map(|step| f64::from(step) / f64::from(STEPS));
    let crossed = parts.filter(|_| start != side(1.0)).find(|part| side(*part) != start);
    Some(crossed.map_or_else(|| mark(scene, way), |part| part - 0.5 / f64::from(STEPS)))
}

/// The part of a blocked link at which its cross is: near the middle, but not on a node.
fn mark(scene: &Scene<'_>, way: &Way) -> f64 {
    let is_clear = |part: &f64| {
        let at = way.at(*part);
        scene.plan.seats().all(|seat| seat.distance(at) > 6.0)
    };
    [0.5, 0.38, 0.62, 0.26, 0.74].into_iter().find(is_clear).unwrap_or(0.5)
}

/// The cut links that neither a boundary nor the link between two boxes explains.
pub(in crate::stage) fn blocked<'a>(
    scene: &'a Scene<'_>,
) -> impl Iterator<Item = (Endpoint, Endpoint)> + 'a {
    let (view, plan) = (scene.view, scene.plan);
    let clients = plan.clients.iter().filter(|_| !view.links.cuts.is_empty());
    let reached: Map<_, _> =
        clients.map(|(it, _)| (*it, plan.sides.reached_by(view, *it))).collect();
    view.links.cuts.iter().filter(move |pair| match *pair {
        (from, to) if box_cuts::are_separated(scene, from, to) => false,
        (Endpoint::Node(a), Endpoint::Node(b)) => plan.sides.side(a) == plan.sides.side(b),
        (Endpoint::Client(client), Endpoint::Node(node))
        | (Endpoint::Node(node), Endpoint::Client(client)) => {
            reached.get(&client).is_some_and(|it| it.contains(&plan.sides.side(node)))
        }
        (Endpoint::Client(_), Endpoint::Client(_)) => false,
    })
}

/// Places on the first blocked links, next to their crosses.
pub(in crate::stage) fn on_links(scene: &Scene<'_>, size: (f64, f64)) -> Vec<Area> {
    let ways = blocked(scene).take(4).filter_map(|(from, to)| scene.plan.way(from, to));
    let mut places = Vec::new();
    for way in ways {
        let cross = mark(scene, &way);
        for shift in [0.0, 0.12, -0.12, 0.25, -0.25] {
            places.extend(way.beside(cross + shift, size, 8.0));
            places.extend(way.beside(cross + shift, size, 16.0));
        }
    }
    places
}

/// Whether a link loses its messages, or holds them back.
enum Blockage {
    Cut,
    Held,
}

/// Draws each blocked link as a line with a cross. One that is blocked in one direction is an arrow
/// that ends at its cross. Links that hold messages back are drawn alike, in another colour.
pub(in crate::stage) fn paint_links(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let links = &scene.view.links;
    let cut = blocked(scene).map(|link| (link, Blockage::Cut, &links.cuts));
    let held = links.clogs.iter().map(|link| (link, Blockage::Held, &links.clogs));
    let all =
        cut.chain(held).filter(|((from, to), _, alike)| from < to || !alike.holds_back(*to, *from));
    for ((from, to), blockage, alike) in all.take(LINKS_DRAWN) {
        let is_both = alike.holds_back(to, from);
        let Some(way) = scene.plan.way(from, to) else { continue };
        let names = Names::of(scene.view);
        let (kind, title) = match blockage {
            Blockage::Cut => ("cut", tooltips::cut_link(names, from, to)),
            Blockage::Held => ("held", tooltips::held_link(names, from, to)),
        };
        let id = format!("{kind}.link.{from}.{to}");
        items.push(Item::new(id.clone(), format!("broken {kind}"), Shape::Path { d: way.path() }));
        let part = mark(scene, &way);
        if !is_both {
            let before = way.before(part, 12.0);
            let d = way.line(before) + &way.arrow(before, 11.0);
            items.push(Item::new(
                format!("{id}.head"),
                format!("broken-head {kind}"),
                Shape::Path { d },
            ));
        }
        let mark = Shape::Path { d: cross(way.at(part), 6.0) };
        items
            .push(Item::new(format!("{id}.bar"), format!("broken-bar {kind}"), mark).titled(title));
    }
}
