//! The lines that a request leaves behind, so that a still picture tells it. Each has the colour of
//! the version that it carried, and an arrow in its direction.

use alloc::format;
use alloc::vec::Vec;

use dynamo_core::{Endpoint, Message};
use dynamo_sim::trace::Loss;
use dynamo_words as say;

use super::partition::barrier;
use super::scene::Scene;
use super::trail::{Hop, Trail};
use crate::layout::Way;
use crate::layout::area::Area;
use crate::mark::cross;
use crate::phrases;
use crate::pick::Pick;
use crate::shape::{Item, Point, Shape};

/// With more lines than this, none is named.
const MOST_NAMED: usize = 4;

/// The hops that get a line. An acknowledgement or a question would only double the line of the
/// version that it belongs to.
fn drawn<'a>(scene: &Scene<'_>, trail: &'a Trail) -> Vec<&'a Hop> {
    let weight = |hop: &Hop| match &*hop.message {
        _ if hop.loss.is_some() => 3,
        Message::NotMine(_) => 3,
        message if !scene.carried(message).is_empty() => 3,
        Message::ReadReply(_) if is_repaired(trail, hop) => 3,
        Message::ReadReply(_) | Message::GetReply(_) => 2,
        message => u8::from(message.is_request()),
    };
    let ends = |hop: &Hop| (hop.name.from.min(hop.name.to), hop.name.from.max(hop.name.to));
    let is_doubled = |hop: &Hop| {
        let others = || trail.hops.iter().filter(|it| ends(it) == ends(hop));
        others().any(|it| it.loss.is_none() && weight(it) > weight(hop))
            || others().any(|it| {
                it.name.from == hop.name.from && it.id > hop.id && weight(it) == weight(hop)
            })
    };
    trail.hops.iter().filter(|hop| weight(hop) > 0 && !is_doubled(hop)).collect()
}

/// Whether a hop is a reply that caused a read repair.
fn is_repaired(trail: &Trail, reply: &Hop) -> bool {
    let is_repair = |it: &Hop| it.name.to == reply.name.from && it.message.as_write().is_some();
    matches!(*reply.message, Message::ReadReply(_)) && trail.hops.iter().any(is_repair)
}

/// The part of its way at which a message was lost.
pub(super) fn lost_at(scene: &Scene<'_>, ends: (Endpoint, Endpoint), way: &Way, why: Loss) -> f64 {
    match why {
        Loss::Cut => barrier(scene, ends.0, ends.1, way).unwrap_or(0.5),
        Loss::ReceiverDown | Loss::Overflow => 1.0,
        _ => 0.5,
    }
}

/// Draws the lines, which lie below the tiles. Their arrows avoid the `plates` of labels.
pub(super) fn paint(scene: &Scene<'_>, trail: &Trail, plates: &[Area], items: &mut Vec<Item>) {
    for hop in drawn(scene, trail) {
        let (from, to) = (hop.name.from, hop.name.to);
        let Some(way) = scene.plan.way(from, to) else { continue };
        let (id, title) =
            (format!("path.{}", hop.id.0), scene.title(&hop.name, &hop.message, false));
        let pick = Pick::Message(hop.id);
        let end = hop.loss.map(|why| lost_at(scene, (from, to), &way, why));
        let target = Item::new(
            format!("target.{}", hop.id.0),
            "way-target",
            Shape::Path { d: way.line(end) },
        );
        items.push(target.titled(&title).picking(pick.clone()));
        if let Some((why, end)) = hop.loss.zip(end) {
            items.push(Item::new(id, "way lost", Shape::Path { d: way.line(Some(end)) }));
            let title = say::ladder::lost(title, phrases::loss(why));
            let shape = Shape::Path { d: cross(way.at(end), 6.5) };
            items.push(
                Item::new(format!("lost.{}", hop.id.0), "lost", shape).titled(title).picking(pick),
            );
            continue;
        }
        let carried = scene.carried(&hop.message);
        let hue = carried.last().map_or("plain", |it| it.hue);
        // A reply that came after the quorum did not affect the result.
        let has_counted = trail.responses.iter().any(|(node, _)| from == (*node).into());
        let has_mattered = has_counted || is_repaired(trail, hop);
        let late = if matches!(*hop.message, Message::ReadReply(_)) && !has_mattered {
            " late"
        } else {
            ""
        };
        let (class, d) = (format!("way done {hue}{late}{}", scene.mark(&pick)), way.line(None));
        items.push(Item::new(id.clone(), class, Shape::Path { d }));
        if let [first, _, ..] = &carried[..] {
            let (class, d) = (format!("way done second {}{late}", first.hue), way.line(None));
            items.push(Item::new(format!("{id}.second"), class, Shape::Path { d }));
        }
        let is_clear = |part: &f64| plates.iter().all(|it| it.distance(way.at(*part)) > 12.0);
        let part = [0.62, 0.75, 0.45, 0.88, 0.3].into_iter().find(is_clear).unwrap_or(1.0);
        let d = way.arrow(part, if scene.plan.detail.has_values() { 13.0 } else { 10.0 }) + "Z";
        items.push(Item::new(id + ".head", format!("way head {hue}{late}"), Shape::Path { d }));
    }
}

/// The places at which messages were lost.
pub(super) fn losses(scene: &Scene<'_>, trail: &Trail) -> Vec<Point> {
    let place = |hop: &Hop| {
        let (why, ends) = (hop.loss?, (hop.name.from, hop.name.to));
        let way = scene.plan.way(ends.0, ends.1)?;
        Some(way.at(lost_at(scene, ends, &way, why)))
    };
    trail.hops.iter().filter_map(place).collect()
}

/// The names of the lines that are repairs, each with points on its line.
pub(super) fn names(scene: &Scene<'_>, trail: &Trail) -> Vec<(u32, &'static str, [Point; 3])> {
    let name = |hop: &Hop| {
        let way = scene.plan.way(hop.name.from, hop.name.to).filter(|_| hop.loss.is_none())?;
        let reply =
            if scene.carried(&hop.message).is_empty() { "empty reply" } else { "stale reply" };
        let reply = is_repaired(trail, hop).then_some(reply);
        let refusal =
            matches!(*hop.message, Message::NotMine(_)).then_some("refused: not a replica");
        let text = refusal.or(scene.mechanism(&hop.name, &hop.message)).or(reply)?;
        // Behind its own arrow head, because a line in the other direction may run beside it.
        Some((hop.id.0, text, [0.77, 0.86, 0.3].map(|part| way.at(part))))
    };
    let names: Vec<_> = drawn(scene, trail).into_iter().filter_map(name).collect();
    if names.len() <= MOST_NAMED { names } else { Vec::new() }
}
