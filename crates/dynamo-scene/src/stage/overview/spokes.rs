//! The keys of All keys. Each is a spoke at its position, with a dot for every node that stores it.
//! A few keys have names. Too many for dots become ranges, one lane for each replica.
//!
//! All dots of one node and look are one shape, so a thousand keys are a few hundred elements.

use std::f64::consts::TAU;

use dynamo_analysis::overview::inventory::{Dot, State};
use dynamo_analysis::overview::{Outage, Placement, Risk, Spoke};
use dynamo_analysis::pick::Pick;
use dynamo_core::collections::Map;
use dynamo_core::{NodeId, Ring};
use dynamo_explain::phrases::descriptions;
use dynamo_explain::phrases::overview::deletion;
use dynamo_explain::phrases::text::isolated;
use strum::VariantArray;

use super::look::Look;
use crate::layout::area::Area;
use crate::layout::plan::Plan;
use crate::layout::{angle_of, clockwise, spread_around, spread_between, turn};
use crate::palette::{node_class, risk_class};
use crate::shape::{Item, Point, Shape, place};
use crate::stage::parts::room::{Room, beside};
use crate::stage::parts::scene::Scene;
use crate::stage::ring::extent;
use crate::text::{SMALLEST, centred, fitted, fitted_name, text_width};

/// The most keys that have names.
pub(in crate::stage) const MOST_NAMED: usize = 12;
/// This many keys are dots even on a phone, so that a few more do not change the drawing.
const ALWAYS_DOTS: usize = 160;
/// With virtual nodes, the greatest angle on each side of a key that has the colour of its risk.
const MOST_COLOURED: f64 = 0.16;
/// The least distance between two spokes, and between two dots that contain a name.
const NARROWEST: f64 = 6.5;
const NAMED: f64 = 14.5;
/// How far the dots of a key may be from its position.
const LEAN: f64 = 26.0;
/// The distance between the ring and the first dot.
const STALK: f64 = 5.0;

/// Where the spokes are.
pub(in crate::stage) struct Spokes<'a> {
    placement: &'a Placement,
    /// The angle of the dots of each key.
    angles: Vec<f64>,
    /// The distance between two dots of a key, and their radius; zero if they form ranges.
    pitch: f64,
    radius: f64,
}

/// Moves the angles of keys apart to a gap, and tells whether all have room for that. With one token
/// per node, a key stays beside its range. Shorter ranges leave that to the foot of its spoke.
fn apart(ring: &Ring, spokes: &[Spoke], exact: &[f64], gap: f64) -> (Vec<f64>, bool) {
    if ring.partitions().len() > ring.members().len() {
        return (spread_around(exact, gap), true);
    }
    let (mut angles, mut is_apart) = (exact.to_vec(), true);
    for (partition, _) in ring.partitions() {
        let (from, sweep) = extent(ring.range(partition));
        let first = spokes.partition_point(|it| it.position <= ring.range(partition).start);
        let is_inside = |it: &usize| ring.partition_of(spokes[*it].position) == partition;
        let inside: Vec<usize> =
            (first..spokes.len()).chain(0..first).take_while(is_inside).collect();
        let offsets: Vec<f64> = inside.iter().map(|it| clockwise(from, exact[*it])).collect();
        for (index, offset) in inside.iter().zip(spread_between(&offsets, gap, sweep)) {
            angles[*index] = from + offset;
        }
        is_apart &= inside.len() < 2 || gap * inside.len() as f64 <= sweep * 1.1;
    }
    (angles, is_apart)
}

impl<'a> Spokes<'a> {
    pub(crate) fn of(scene: &Scene<'_>, placement: &'a Placement) -> Self {
        let (plan, spokes) = (scene.plan, &placement.inventory.spokes);
        let longest = spokes.iter().map(|it| it.dots.len()).max().unwrap_or(1) as f64;
        let (base, is_few) = (plan.band + plan.half + STALK, spokes.len() <= MOST_NAMED);
        // With room for one more dot, a hint or a transfer does not move all others.
        let lanes = longest.max(f64::from(scene.view.ring.replicas(scene.view.founding.n())) + 1.0);
        let room = plan.rim - plan.half - STALK;
        let pitch =
            (room / if is_few { longest } else { lanes }).min(if is_few { 20.0 } else { 14.0 });
        let each = 0.86 * TAU * base / spokes.len().max(1) as f64;
        let exact: Vec<f64> = spokes.iter().map(|it| angle_of(it.position)).collect();
        if each < NARROWEST && spokes.len() > ALWAYS_DOTS {
            return Spokes { placement, angles: exact, pitch, radius: 0.0 };
        }
        // Hashes cluster. Dots shrink until no spoke has to lean far to make room for its neighbours.
        let mut width = pitch.min(each);
        loop {
            let gap = (width + 1.0).min(each * 1.1) / (base + width / 2.0);
            let (angles, is_apart) = apart(&scene.view.ring, spokes, &exact, gap);
            let is_upright =
                |(shown, exact): (&f64, &f64)| turn(*shown, *exact).abs() * base <= LEAN;
            if is_few || width <= NARROWEST || is_apart && angles.iter().zip(&exact).all(is_upright)
            {
                return Spokes {
                    placement,
                    angles,
                    pitch,
                    // A tiny stage leaves the innermost lane no room.
                    radius: width.max(1.0) * if is_few { 0.52 } else { 0.47 },
                };
            }
            width = (width * 0.88).max(NARROWEST);
        }
    }

    fn all(&self) -> impl Iterator<Item = (&'a Spoke, f64)> + '_ {
        self.placement.inventory.spokes.iter().zip(self.angles.iter().copied())
    }

    fn lane(&self, plan: &Plan, index: usize) -> f64 {
        plan.band + plan.half + STALK + self.pitch * (index as f64 + 0.5)
    }

    pub(crate) fn are_ranges(&self) -> bool {
        self.radius == 0.0
    }

    fn has_names(&self) -> bool {
        self.angles.len() <= MOST_NAMED
    }

    /// The look of a dot of the key with this index.
    fn look(&self, scene: &Scene<'_>, index: usize, dot: &Dot) -> Look {
        let (outage, key) =
            (self.placement.outage.as_ref(), &self.placement.inventory.spokes[index].key);
        let is_strong = match scene.pick {
            Some(Pick::Node(node)) => *node == dot.node,
            _ => {
                let moves = self.placement.shown_rebalance().filter(|_| dot.state.is_replica());
                moves.is_some_and(|it| it.has_moved(dot.node, key))
            }
        };
        Look {
            state: dot.state,
            is_strong,
            is_down: outage.is_some_and(|it| !it.reaches(dot.node)),
            risk: outage.map(|it| it.risks[index]),
            is_lane: self.are_ranges(),
        }
    }

    /// Colours the ring by the risk of the keys beside it, and shades those that cannot be read.
    fn paint_risks(&self, scene: &Scene<'_>, outage: &Outage, items: &mut Vec<Item>) {
        let (plan, ring, count) = (scene.plan, &scene.view.ring, self.angles.len());
        let spokes = &self.placement.inventory.spokes;
        let range = |index: usize| ring.partition_of(spokes[index].position);
        let has_wide_ranges = ring.partitions().len() <= ring.members().len();
        let mut arcs: Vec<(Risk, f64, f64)> = Vec::new();
        for (index, (&angle, &risk)) in self.angles.iter().zip(&outage.risks).enumerate() {
            // A key reaches to the end of its range, or half way to its neighbour.
            let reach = |other: usize, gap: f64, end: f64| match has_wide_ranges {
                true if range(other) != range(index) || other == index || gap > end => end,
                true => gap / 2.0,
                false if other == index => MOST_COLOURED,
                false => (gap / 2.0).min(MOST_COLOURED),
            };
            let (start, sweep) = extent(ring.range(range(index)));
            let (last, next, offset) = (
                (index + count - 1) % count,
                (index + 1) % count,
                clockwise(start, angle).min(sweep),
            );
            let from = angle - reach(last, clockwise(self.angles[last], angle), offset);
            let to = angle + reach(next, clockwise(angle, self.angles[next]), sweep - offset);
            match arcs.last_mut() {
                Some(it) if it.0 == risk && (from - it.2).abs() < 1e-6 => it.2 = to,
                _ => arcs.push((risk, from, to)),
            }
        }
        let depth = plan
            .rim
            .min(self.lane(plan, ring.replicas(scene.view.founding.n()).into()) - plan.band);
        let track = Shape::Dots { d: plan.arc(plan.band, 0.0, TAU), size: 2.0 * plan.half + 1.0 };
        items.push(Item::new("risk.track", "risk-arc", track));
        for risk in Risk::VARIANTS.iter().copied().rev().filter(|it| outage.risks.contains(it)) {
            let mut draw = |kind: &str, radius: f64, size: f64| {
                let d = arcs
                    .iter()
                    .filter(|it| it.0 == risk)
                    .map(|it| plan.arc(radius, it.1, it.2))
                    .collect();
                let class = risk_class(risk);
                items.push(Item::new(
                    format!("{kind}.{class}"),
                    format!("{kind} {class}"),
                    Shape::Dots { d, size },
                ));
            };
            if risk <= Risk::Stale {
                draw("risk-shade", plan.band + depth / 2.0, depth);
            }
            draw("risk-arc", plan.band, 2.0 * plan.half + 1.0);
        }
    }

    pub(crate) fn paint(&self, scene: &Scene<'_>, items: &mut Vec<Item>) {
        if let Some(outage) = &self.placement.outage {
            self.paint_risks(scene, outage, items);
        }
        // Damage is drawn last, so that it stays visible among many keys.
        let mut paths: Map<(Look, NodeId), String> = Map::new();
        let mut add =
            |look: Look, node: NodeId, d: &str| paths.entry((look, node)).or_default().push_str(d);
        let (plan, mut stalks, mut names) = (scene.plan, String::new(), Vec::new());
        if self.are_ranges() {
            self.ranges(scene, &mut add);
        }
        for (number, (spoke, angle)) in self.all().enumerate().filter(|_| !self.are_ranges()) {
            let foot = |radius| place(plan.polar(angle_of(spoke.position), radius));
            let first = place(plan.polar(angle, self.lane(plan, 0) - self.radius));
            stalks += &format!("M{}L{}L{first}", foot(plan.band), foot(plan.band + plan.half));
            for (index, dot) in spoke.dots.iter().enumerate() {
                let at = plan.polar(angle, self.lane(plan, index));
                let look = self.look(scene, number, dot);
                add(look, dot.node, &look.outline(at, self.radius));
                if self.has_names() && self.pitch >= NAMED && !look.is_down {
                    let text = fitted_name(&scene.view.name(dot.node), SMALLEST, self.pitch + 4.0);
                    let is_dark =
                        look.is_strong && look.risk.is_none() && dot.state == State::Current;
                    let class = if is_dark { "bead-name inverse" } else { "bead-name" };
                    let id = format!("spoke.{}.{index}", spoke.key);
                    names.push(Item::new(id, class, centred(at, text, SMALLEST)));
                }
            }
        }
        items.push(Item::new("stalks", "stalk", Shape::Path { d: stalks }));
        for ((look, node), d) in paths {
            let (size, shape) = match self.are_ranges() {
                true => ("", Shape::Dots { d, size: look.width(self.pitch - 2.0) }),
                false if !names.is_empty() => (" named", Shape::Path { d }),
                false => (if self.radius < 4.0 { " small" } else { "" }, Shape::Path { d }),
            };
            let class = format!("{}{size} {}", look.class(), node_class(node));
            items.push(Item::new(format!("beads.{node}.{}", look.id()), class, shape));
        }
        items.extend(names);
        // A key without a name has no label to say that it is deleted, so it is struck through.
        let is_unnamed = !self.has_names() && !self.are_ranges();
        for (spoke, angle) in self.all().filter(|(spoke, _)| spoke.is_deleted && is_unnamed) {
            let from = plan.polar(angle, self.lane(plan, 0) - self.radius);
            let to = plan.polar(angle, self.lane(plan, spoke.dots.len()) - self.radius);
            items.push(Item::new(
                format!("deleted.{}", spoke.key),
                "deleted-key",
                Shape::Line { from, to },
            ));
        }
    }

    /// Joins the equal dots of neighbouring keys in one range into arcs.
    fn ranges(&self, scene: &Scene<'_>, add: &mut dyn FnMut(Look, NodeId, &str)) {
        let (plan, ring, spokes) = (scene.plan, &scene.view.ring, &self.placement.inventory.spokes);
        let mut first = 0;
        for group in
            spokes.chunk_by(|a, b| ring.partition_of(a.position) == ring.partition_of(b.position))
        {
            let angles = &self.angles[first..first + group.len()];
            let (from, sweep) = extent(ring.range(ring.partition_of(group[0].position)));
            let start = angles[0] - clockwise(from, angles[0]);
            // A key reaches half way to its neighbours, but not beyond its range.
            let reach = 2.0 * TAU / spokes.len() as f64;
            let edge = |at: usize| match at {
                0 => start.max(angles[0] - reach),
                _ if at == group.len() => (start + sweep).min(angles[at - 1] + reach),
                _ => (angles[at - 1] + angles[at]) / 2.0,
            };
            for lane in 0..group.iter().map(|it| it.dots.len()).max().unwrap_or(0) {
                let look = |(at, it): (usize, &Spoke)| {
                    it.dots.get(lane).map(|dot| (self.look(scene, first + at, dot), dot.node))
                };
                let looks: Vec<_> = group.iter().enumerate().map(look).collect();
                let mut at = 0;
                for run in looks.chunk_by(|a, b| a == b) {
                    if let Some((look, node)) = run[0] {
                        let (from, to) = (edge(at), edge(at + run.len()));
                        add(
                            look,
                            node,
                            &plan.arc(self.lane(plan, lane), from, to.max(from + 0.004)),
                        );
                    }
                    at += run.len();
                }
            }
            first += group.len();
        }
    }

    /// The room that the dots of named keys take, before any label is placed.
    pub(crate) fn reserve(&self, plan: &Plan, room: &mut Room<'_>) {
        for (spoke, angle) in self.all().filter(|_| self.has_names()) {
            for index in 0..spoke.dots.len() {
                let at = plan.polar(angle, self.lane(plan, index));
                room.reserve(Area::new(at, (1.5 * self.radius, 1.5 * self.radius)));
            }
        }
    }

    /// Names the keys if they are few, and otherwise the one whose walk is shown.
    pub(crate) fn paint_names(
        &self,
        scene: &Scene<'_>,
        room: &mut Room<'_>,
        items: &mut Vec<Item>,
    ) {
        let followed = scene.focus.filter(|_| scene.walk.is_some());
        let is_named = |spoke: &Spoke| self.has_names() || followed == Some(&spoke.key);
        for (spoke, angle) in self.all().filter(|(spoke, _)| is_named(spoke)) {
            let (plan, name) = (scene.plan, isolated(&fitted(spoke.key.as_str(), 13.0, 96.0)));
            let text = name + deletion(spoke);
            let size = (text_width(&text, 13.0 * 0.95), 15.0);
            let around = |lane: usize| {
                let dot =
                    Area::new(plan.polar(angle, self.lane(plan, lane)), (self.pitch, self.pitch));
                let [below, above, right, left] = beside(dot, size, 3.0);
                let (outward, inward) =
                    if libm::sin(angle) >= 0.0 { (right, left) } else { (left, right) };
                let (far, near) =
                    if libm::cos(angle) >= 0.0 { (above, below) } else { (below, above) };
                let within = |it: Area| {
                    let x =
                        it.at.x.min(plan.size.width - size.0 / 2.0 - 2.0).max(size.0 / 2.0 + 2.0);
                    Area::new(Point::new(x, it.at.y), size)
                };
                [outward, within(far), inward, within(near)]
            };
            let Some(area) = room.take_clear((0..spoke.dots.len()).rev().flat_map(around)) else {
                continue;
            };
            let class = if scene.focus == Some(&spoke.key) { "key-name" } else { "key-name other" };
            let item =
                Item::new(format!("key.label.{}", spoke.key), class, centred(area.at, text, 13.0));
            items.push(item.picking(Pick::Key(spoke.key.clone())));
        }
    }

    /// Draws what takes the clicks on a spoke. The keyboard stops at named keys.
    pub(crate) fn paint_stops(&self, scene: &Scene<'_>, items: &mut Vec<Item>) {
        for (spoke, angle) in self.all().filter(|_| !self.are_ranges()) {
            let plan = scene.plan;
            let [from, to] =
                [0, spoke.dots.len().max(1) - 1].map(|it| plan.polar(angle, self.lane(plan, it)));
            let (id, pick) = (format!("stop.key.{}", spoke.key), Pick::Key(spoke.key.clone()));
            let item = Item::new(&id, "spoke", Shape::Line { from, to });
            let title = descriptions::spoke(scene.view, spoke, self.placement.outage.as_ref());
            items.push(match self.has_names() {
                true => {
                    let size = ((to.x - from.x).abs() + 22.0, (to.y - from.y).abs() + 22.0);
                    let area =
                        Area::new(Point::new((from.x + to.x) / 2.0, (from.y + to.y) / 2.0), size);
                    Item::new(id, "stop", area.shape(11.0)).titled(title).picking(pick).stopping()
                }
                false => item.titled(title).picking(pick),
            });
        }
    }
}
