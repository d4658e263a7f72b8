//! The lines that a request leaves behind, so that a still picture tells it. Each has the colour of
//! the version that it carried, and an arrow in its direction.

use dynamo_analysis::pick::Pick;
use dynamo_analysis::requests::trail::{Hop, Trail};
use dynamo_core::{Endpoint, Message};
use dynamo_explain::phrases::messages;
use dynamo_explain::phrases::messages::lost_message;
use dynamo_sim::trace::Loss;

use crate::layout::Way;
use crate::mark::cross;
use crate::shape::{Item, Point, Shape};
use crate::stage::parts::room::Room;
use crate::stage::parts::scene::Scene;
use crate::stage::ring::partition::barrier;
use crate::text::{SMALLEST, centred, text_width};

/// With more lines than this, none is named.
const MOST_NAMED: usize = 4;
/// A line this far from the centre of a cross passes beside its arms.
const CROSS_CLEARANCE: f64 = 10.0;
/// The distance that the head of a detour keeps from other lines, and the most that it gives up.
const HEAD_CLEARANCE: f64 = 13.0;
const MOST_SHORTENED: u8 = 30;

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

/// A hop on the way to the coordinator in a round trip: a put has entered at a node, which has
/// forwarded it and then got it back from the coordinator. Three lines of one colour meet there.
#[derive(Clone, Copy, PartialEq)]
enum Leg {
    Entry,
    Forward,
}

impl Leg {
    fn of(trail: &Trail, hop: &Hop) -> Option<Leg> {
        let is_put = |hop: &Hop| matches!(*hop.message, Message::Put(_) | Message::PutAgain(_));
        let delivered = || trail.hops.iter().filter(|hop| hop.loss.is_none());
        let link = |hop: &Hop| (hop.name.from, hop.name.to);
        let is_back = |hop: &Hop, forward: &Hop| {
            hop.message.as_write().is_some() && link(hop) == (forward.name.to, forward.name.from)
        };
        let forward = delivered()
            .find(|forward| is_put(forward) && delivered().any(|hop| is_back(hop, forward)))?;
        if hop.id == forward.id {
            return Some(Leg::Forward);
        }
        (is_put(hop) && hop.name.to == forward.name.from).then_some(Leg::Entry)
    }

    fn name(self) -> &'static str {
        match self {
            Leg::Entry => "request",
            Leg::Forward => "forwarded",
        }
    }
}

/// The part of a detour's way at which its head is clear of the other lines, which it would
/// otherwise merge with.
fn clear_end(scene: &Scene<'_>, hops: &[&Hop], own: &Hop, way: &Way) -> f64 {
    let others: Vec<&Hop> = hops.iter().copied().filter(|hop| hop.id != own.id).collect();
    let mut ends = (0..=MOST_SHORTENED).step_by(6).map(|gap| way.before(1.0, gap.into()));
    ends.find(|end| !is_passed(scene, &others, way.at(*end), HEAD_CLEARANCE))
        .unwrap_or(way.before(1.0, MOST_SHORTENED.into()))
}

/// The part of its way at which a message was lost.
pub(in crate::stage) fn lost_at(
    scene: &Scene<'_>,
    ends: (Endpoint, Endpoint),
    way: &Way,
    why: Loss,
) -> f64 {
    match why {
        Loss::Cut => barrier(scene, ends.0, ends.1, way).unwrap_or(0.5),
        Loss::ReceiverDown | Loss::Overflow => way.before(1.0, 9.0),
        _ => 0.5,
    }
}

/// Whether the line of a delivered message comes this near to a point.
fn is_passed(scene: &Scene<'_>, hops: &[&Hop], at: Point, clearance: f64) -> bool {
    let delivered = hops.iter().filter(|hop| hop.loss.is_none());
    let mut ways = delivered.filter_map(|hop| scene.plan.way(hop.name.from, hop.name.to));
    ways.any(|way| way.points(100).any(|point| point.distance(at) < clearance))
}

/// Draws the lines.
pub(in crate::stage) fn paint(scene: &Scene<'_>, trail: &Trail, items: &mut Vec<Item>) {
    let hops = drawn(scene, trail);
    for hop in &hops {
        let (from, to) = (hop.name.from, hop.name.to);
        let Some(way) = scene.plan.way(from, to) else { continue };
        let (id, title) =
            (format!("path.{}", hop.id.0), scene.title(&hop.name, &hop.message, false));
        let pick = Pick::Message(hop.id);
        let end = hop.loss.map(|why| lost_at(scene, (from, to), &way, why));
        let target = Item::new(
            format!("target.{}", hop.id.0),
            "way-target",
            Shape::Path { d: way.line(end.unwrap_or(1.0)) },
        );
        items.push(target.titled(&title).picking(pick.clone()));
        if let Some((why, end)) = hop.loss.zip(end) {
            items.push(Item::new(id, "way lost", Shape::Path { d: way.line(end) }));
            // The cross would seem to stop the other message, and the partition explains this one.
            // Boxes have no boundary across the way, so there the cross is needed.
            let is_explained = why == Loss::Cut && scene.plan.boxes.is_none();
            if is_explained && is_passed(scene, &hops, way.at(end), CROSS_CLEARANCE) {
                continue;
            }
            let title = lost_message(title, messages::loss(why));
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
        let leg = Leg::of(trail, hop);
        let look = match leg {
            Some(_) => " detour",
            _ if matches!(*hop.message, Message::ReadReply(_)) && !has_mattered => " late",
            _ => "",
        };
        let tip = if leg == Some(Leg::Entry) { clear_end(scene, &hops, hop, &way) } else { 1.0 };
        // The line ends inside its head, which would otherwise be blunt.
        let size = if scene.plan.detail.has_values() { 12.0 } else { 9.0 };
        let line = way.line(way.before(tip, 0.8 * size));
        let class = format!("way done {hue}{look}{}", scene.mark(&pick));
        items.push(Item::new(id.clone(), class, Shape::Path { d: line.clone() }));
        if let [first, _, ..] = &carried[..] {
            let class = format!("way done second {}{look}", first.hue);
            items.push(Item::new(format!("{id}.second"), class, Shape::Path { d: line }));
        }
        let d = way.arrow(tip, size) + "Z";
        items.push(Item::new(id + ".head", format!("way head {hue}{look}"), Shape::Path { d }));
    }
}

/// Names the lines that are repairs or a round trip, if they are few.
pub(in crate::stage) fn paint_names(
    scene: &Scene<'_>,
    trail: &Trail,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let name = |hop: &Hop| {
        let reply =
            if scene.carried(&hop.message).is_empty() { "empty reply" } else { "stale reply" };
        let reply = is_repaired(trail, hop).then_some(reply);
        let refusal =
            matches!(*hop.message, Message::NotMine(_)).then_some("refused: not a replica");
        let text = refusal.or(scene.mechanism(&hop.name, &hop.message)).or(reply);
        let text = text.or_else(|| Leg::of(trail, hop).map(Leg::name));
        text.filter(|_| hop.loss.is_none())
    };
    let hops = drawn(scene, trail).into_iter();
    let names: Vec<_> = hops.filter_map(|hop| Some((hop, name(hop)?))).collect();
    for (hop, text) in names.iter().filter(|_| names.len() <= MOST_NAMED) {
        let (ends, size) =
            ([hop.name.from, hop.name.to], (text_width(text, SMALLEST * 0.95), 13.0));
        if let Some(area) = room.beside_way(ends, &[0.55, 0.7, 0.4, 0.85, 0.25], size) {
            room.reserve(area);
            let text = centred(area.at, (*text).into(), SMALLEST);
            items.push(Item::new(format!("path.{}.name", hop.id.0), "note message-name", text));
        }
    }
}
