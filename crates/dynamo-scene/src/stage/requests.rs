//! Operations being coordinated: a ring around the coordinator in as many parts as answers are
//! needed. Each answer fills one (4.5).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::f64::consts::TAU;
use dynamo_core::collections::{Map, Set};

use dynamo_core::{NodeId, RequestId, Timer};
use dynamo_sim::trace::Ended;
use dynamo_sim::view::{LATELY, RequestView};
use dynamo_words as say;

use super::crowd::is_crowd;
use super::nodes::dial;
use super::quorum::counted;
use super::scene::Scene;
use crate::layout::arc;
use crate::pick::Pick;
use crate::shape::{Item, Point, Shape};

/// The most rings drawn around one coordinator.
const RINGS: usize = 2;
/// Between two parts of a ring, in length.
const GAP: f64 = 7.0;

/// Draws what is being gathered, node by node. Rings are told apart by their places at a node, so
/// that the next request there takes over the shapes of the one before.
pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let is_narrow = scene.layout.is_crowded() || is_crowd(scene.view);
    let most = if is_narrow { 1 } else { RINGS };
    // Where a crowd is under way, what has ended would hide what has not.
    let ended = if is_crowd(scene.view) { &[][..] } else { &scene.view.ends };
    let ended = ended.iter().map(|(_, id)| *id).filter(|id| !scene.is_superseded(id));
    let shown: Set<RequestId> = scene.view.under_way.iter().copied().chain(ended).collect();
    let mut rings: Map<NodeId, Vec<(&RequestView, u8)>> = Map::new();
    for request in shown.iter().filter_map(|id| scene.view.requests.get(id)) {
        let faded = request.ended.as_ref().map_or(Some(0), |(at, ..)| scene.faded(*at, LATELY));
        if let (Some(node), Some(faded)) = (request.coordinator, faded) {
            rings.entry(node).or_default().push((request, faded));
        }
    }
    let mut crowd = Crowd::default();
    for (node, rings) in rings {
        let Some(spot) = scene.layout.nodes.get(&node) else { continue };
        for (number, (request, faded)) in rings.into_iter().take(most).enumerate() {
            let scale = scene.layout.scale.max(0.4);
            let radius = scene.layout.radius + (5.5 + 6.0 * number as f64) * scale;
            let ring =
                Ring { node, at: spot.at, number, radius, counted: counted(scene.view, request) };
            let id = request.started.request;
            if is_crowd(scene.view) && !scene.is_picked(&Pick::Request(id)) {
                crowd.add(&ring, request);
                continue;
            }
            ring.paint(scene, request, faded, items);
            if scene.is_picked(&Pick::Request(id)) || scene.is_picked(&Pick::Node(node)) {
                ring.paint_deadline(scene, id, items);
            }
        }
    }
    crowd.paint(items);
}

/// The rings of a crowd: as with its messages, all of one look are one shape.
#[derive(Default)]
struct Crowd(Map<&'static str, (String, String)>);

impl Crowd {
    fn add(&mut self, ring: &Ring, request: &RequestView) {
        let (open, filled) = self.0.entry(look(request, ring.counted)).or_default();
        let (parts, answers) = ring.parts(request);
        open.push_str(&parts);
        filled.push_str(&answers);
    }

    fn paint(self, items: &mut Vec<Item>) {
        for (look, (open, filled)) in self.0 {
            for (sort, d) in [("gather", open), ("ack", filled)] {
                let id = format!("crowd.{sort}.{look}");
                items.push(Item::new(id, format!("{sort} {look}"), Shape::Path { d }));
            }
        }
    }
}

/// How a request stands, as a class.
fn look(request: &RequestView, counted: u8) -> &'static str {
    match &request.ended {
        Some((_, Ended::Failed(_), _)) => "failed",
        Some((_, Ended::Unknown(_), _)) => "unknown",
        Some(_) => "met",
        _ if counted >= request.started.needed => "met",
        _ => "waiting",
    }
}

/// A ring around a coordinator.
struct Ring {
    node: NodeId,
    at: Point,
    /// How many are within it.
    number: usize,
    radius: f64,
    /// The responses that count toward the quorum.
    counted: u8,
}

impl Ring {
    fn id(&self) -> String {
        format!("gather.{}.{}", self.node, self.number)
    }

    fn paint(&self, scene: &Scene<'_>, request: &RequestView, faded: u8, items: &mut Vec<Item>) {
        let id = request.started.request;
        let (places, needed, look) =
            (self.counted, request.started.needed, look(request, self.counted));
        let picked = scene.mark(&Pick::Request(id));
        let (parts, answers) = self.parts(request);
        let title = say::ring::coordinates(scene.view.name(self.node), id, places, needed);
        let class = format!("gather {look}{picked}");
        let item = Item::new(self.id(), class, Shape::Path { d: parts });
        items.push(Item { faded, ..item.titled(title).picking(Pick::Request(id)) });
        if !answers.is_empty() {
            let shape = Shape::Path { d: answers };
            let item = Item::new(format!("{}.acks", self.id()), format!("ack {look}"), shape);
            let title = say::ring::is_answered_by(id, answered(scene, request));
            items.push(Item { faded, ..item.titled(title) });
        }
    }

    /// The parts that wait for an answer, and those that have one.
    fn parts(&self, request: &RequestView) -> (String, String) {
        let needed = usize::from(request.started.needed).max(1);
        let (length, gap) = (TAU / needed as f64, GAP / self.radius);
        let (mut open, mut filled) = (String::new(), String::new());
        for part in 0..needed {
            let from = length * part as f64;
            let d = arc(self.at, self.radius, from + gap / 2.0, from + length - gap / 2.0);
            if part < usize::from(self.counted) { &mut filled } else { &mut open }.push_str(&d);
        }
        (open, filled)
    }

    fn paint_deadline(&self, scene: &Scene<'_>, id: RequestId, items: &mut Vec<Item>) {
        let timers = scene.view.nodes.get(&self.node).map(|view| &view.timers);
        let armed = |timer: Timer| timers.and_then(|timers| timers.get(&timer)).copied();
        let Some(span) = armed(Timer::Deadline(id)).or(armed(Timer::Stragglers(id))) else {
            return;
        };
        let d = dial(scene, self.at, self.radius + 4.5, span);
        let title = say::ring::deadline(scene.view.name(self.node), id);
        let item = Item::new(format!("{}.deadline", self.id()), "timer", Shape::Path { d });
        items.push(item.titled(title));
    }
}

/// Who answered, in words.
pub(super) fn answered(scene: &Scene<'_>, request: &RequestView) -> String {
    let names: Vec<NodeId> = request.answered.iter().copied().collect();
    scene.names(&names)
}
