//! The keys of All keys. Each is a spoke at its position, with a dot for every node that stores it.
//! A few keys have names. Too many for dots become ranges, one lane for each replica.
//!
//! All dots of one node and look are one shape, so a thousand keys are a few hundred elements.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::f64::consts::TAU;

use dynamo_core::collections::Map;
use dynamo_core::{NodeId, Ring};

use super::ring::extent;
use super::room::{Room, beside};
use super::scene::Scene;
use super::text::{SMALLEST, centred, fitted, fitted_name, text_width};
use crate::layout::area::Area;
use crate::layout::plan::Plan;
use crate::layout::{angle_of, clockwise, spread_around, spread_between, turn};
use crate::node_class;
use crate::overview::{Dot, Placement, Spoke, State};
use crate::pick::Pick;
use crate::shape::{Item, Point, Shape, number, place};
use crate::words::{listed, shortened};

/// The most keys that have names.
pub(super) const MOST_NAMED: usize = 12;
/// The least distance between two spokes, and between two dots that contain a name.
const NARROWEST: f64 = 6.5;
const NAMED: f64 = 14.5;
/// How far the dots of a key may be from its position.
const LEAN: f64 = 26.0;
/// The distance between the ring and the first dot.
const STALK: f64 = 5.0;

/// Where the spokes are.
pub(super) struct Spokes<'a> {
    placement: &'a Placement,
    /// The angle of the dots of each key.
    angles: Vec<f64>,
    /// The distance between two dots of a key, and their radius; zero if they form ranges.
    pitch: f64,
    radius: f64,
}

/// The class of a state.
pub(super) fn class(state: State) -> &'static str {
    match state {
        State::Current => "current",
        State::Sibling => "sibling",
        State::Stale => "stale",
        State::Updating => "updating",
        State::Missing => "missing",
        State::Awaited => "awaited",
        State::Hint => "hint",
    }
}

/// The outline of a dot. Shapes tell the states apart without colour.
pub(super) fn outline(state: State, at: Point, radius: f64) -> String {
    match state {
        State::Hint => Area::new(at, (1.8 * radius, 1.8 * radius)).shape(0.0).path(),
        State::Sibling => {
            let r = number(radius * 1.2);
            format!("M{}m-{r} 0l{r} -{r}l{r} {r}l-{r} {r}Z", place(at))
        }
        _ => Shape::Circle { at, radius }.path(),
    }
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
    pub fn of(scene: &Scene<'_>, placement: &'a Placement) -> Self {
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
        if each < NARROWEST {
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
                    radius: width * if is_few { 0.52 } else { 0.47 },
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

    pub fn are_ranges(&self) -> bool {
        self.radius == 0.0
    }

    fn has_names(&self) -> bool {
        self.angles.len() <= MOST_NAMED
    }

    /// Whether a dot has its node's strong colour: it is selected, or has just moved.
    fn is_strong(&self, scene: &Scene<'_>, spoke: &Spoke, dot: &Dot) -> bool {
        match scene.pick {
            Some(Pick::Node(node)) => *node == dot.node,
            _ => {
                let moves = self.placement.shown_rebalance().filter(|_| dot.state.is_replica());
                moves.is_some_and(|it| it.has_moved(dot.node, &spoke.key))
            }
        }
    }

    pub fn paint(&self, scene: &Scene<'_>, items: &mut Vec<Item>) {
        // Damage is drawn last, so that it stays visible among many keys.
        let mut paths: Map<(State, bool, NodeId), String> = Map::new();
        let mut add = |spoke: &Spoke, dot: &Dot, d: &str| {
            let look = (dot.state, self.is_strong(scene, spoke, dot), dot.node);
            paths.entry(look).or_default().push_str(d);
        };
        let (plan, mut stalks, mut names) = (scene.plan, String::new(), Vec::new());
        if self.are_ranges() {
            self.ranges(scene, &mut add);
        }
        for (spoke, angle) in self.all().filter(|_| !self.are_ranges()) {
            let foot = |radius| place(plan.polar(angle_of(spoke.position), radius));
            let first = place(plan.polar(angle, self.lane(plan, 0) - self.radius));
            stalks += &format!("M{}L{}L{first}", foot(plan.band), foot(plan.band + plan.half));
            for (index, dot) in spoke.dots.iter().enumerate() {
                let at = plan.polar(angle, self.lane(plan, index));
                add(spoke, dot, &outline(dot.state, at, self.radius));
                if self.has_names() && self.pitch >= NAMED {
                    let text = fitted_name(&scene.view.name(dot.node), SMALLEST, self.pitch + 4.0);
                    let is_dark = self.is_strong(scene, spoke, dot) && dot.state == State::Current;
                    let class = if is_dark { "bead-name inverse" } else { "bead-name" };
                    let id = format!("spoke.{}.{index}", spoke.key);
                    names.push(Item::new(id, class, centred(at, text, SMALLEST)));
                }
            }
        }
        items.push(Item::new("stalks", "stalk", Shape::Path { d: stalks }));
        for ((state, is_strong, node), d) in paths {
            let (state, strong) = (class(state), if is_strong { " strong" } else { "" });
            let (form, shape) = match self.are_ranges() {
                true => ("lane", Shape::Dots { d, size: self.pitch - 2.0 }),
                false => (if names.is_empty() { "bead" } else { "bead named" }, Shape::Path { d }),
            };
            let id = format!("beads.{node}.{state}.{}", u8::from(is_strong));
            items.push(Item::new(
                id,
                format!("{form} {state}{strong} {}", node_class(node)),
                shape,
            ));
        }
        items.extend(names);
    }

    /// Joins the equal dots of neighbouring keys in one range into arcs.
    fn ranges(&self, scene: &Scene<'_>, add: &mut dyn FnMut(&Spoke, &Dot, &str)) {
        let (plan, ring, spokes) = (scene.plan, &scene.view.ring, &self.placement.inventory.spokes);
        let mut first = 0;
        for group in
            spokes.chunk_by(|a, b| ring.partition_of(a.position) == ring.partition_of(b.position))
        {
            let angles = &self.angles[first..first + group.len()];
            first += group.len();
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
                let look = |it: &Spoke| {
                    it.dots.get(lane).map(|dot| (*dot, self.is_strong(scene, it, dot)))
                };
                let mut at = 0;
                for run in group.chunk_by(|a, b| look(a) == look(b)) {
                    if let Some(dot) = run[0].dots.get(lane) {
                        let (from, to) = (edge(at), edge(at + run.len()));
                        add(
                            &run[0],
                            dot,
                            &plan.arc(self.lane(plan, lane), from, to.max(from + 0.004)),
                        );
                    }
                    at += run.len();
                }
            }
        }
    }

    /// The room that the dots of named keys take, before any label is placed.
    pub fn reserve(&self, plan: &Plan, room: &mut Room<'_>) {
        for (spoke, angle) in self.all().filter(|_| self.has_names()) {
            for index in 0..spoke.dots.len() {
                let at = plan.polar(angle, self.lane(plan, index));
                room.reserve(Area::new(at, (1.5 * self.radius, 1.5 * self.radius)));
            }
        }
    }

    /// Names the keys, if they are few.
    pub fn paint_names(&self, scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) {
        for (spoke, angle) in self.all().filter(|_| self.has_names()) {
            let (plan, text) = (scene.plan, fitted(spoke.key.as_str(), 13.0, 96.0));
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
    pub fn paint_stops(&self, scene: &Scene<'_>, items: &mut Vec<Item>) {
        for (spoke, angle) in self.all().filter(|_| !self.are_ranges()) {
            let plan = scene.plan;
            let [from, to] =
                [0, spoke.dots.len().max(1) - 1].map(|it| plan.polar(angle, self.lane(plan, it)));
            let (id, pick) = (format!("stop.key.{}", spoke.key), Pick::Key(spoke.key.clone()));
            let item = Item::new(&id, "spoke", Shape::Line { from, to });
            let title = describe(scene, spoke);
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

/// A key and its dots in words.
fn describe(scene: &Scene<'_>, spoke: &Spoke) -> String {
    let dot = |it: &Dot| match it.state {
        State::Current => scene.view.name(it.node),
        state => format!("{} ({})", scene.view.name(it.node), class(state)),
    };
    let dots: Vec<String> = spoke.dots.iter().map(dot).collect();
    format!("Key {}: {}", shortened(spoke.key.as_str(), 40), listed(&dots))
}
