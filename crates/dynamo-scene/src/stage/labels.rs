//! The labels beside the nodes. The most lasting are placed first, so that they stay where they are
//! while others come and go: replicas, hints, the quorum, then each node's condition.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::f64::consts::PI;

use dynamo_core::collections::Map;
use dynamo_core::{Endpoint, Key, NodeId};
use dynamo_sim::view::NodeView;
use dynamo_words as say;

use super::belief::said_named;
use super::card::{self, Card, Detail};
use super::chip::Hint;
use super::nodes::{belief_sentence, believers, name_label};
use super::scene::Scene;
use super::space::{Area, FAR, NEAR, Space, outward};
use super::text::{centred, fitted, text_width};
use super::{changes, keys, quorum};
use crate::letters::spelled;
use crate::node_class;
use crate::pick::Pick;
use crate::replicas::{self, Clocks, Status};
use crate::shape::{Item, Point};
use crate::words::{Names, machines, members, shortened};

/// From the most detail to the least. All cards use the first at which they all fit.
const DETAILS: [Detail; 7] = [
    Detail { size: 21.0, width: 190.0, values: 1, clocks: 1, counts: true, is_named: false },
    Detail { size: 19.0, width: 148.0, values: 3, clocks: 3, counts: true, is_named: false },
    Detail { size: 18.0, width: 140.0, values: 3, clocks: 3, counts: false, is_named: false },
    Detail { size: 18.0, width: 140.0, values: 3, clocks: 1, counts: false, is_named: false },
    Detail { size: 18.0, width: 144.0, values: 2, clocks: 1, counts: false, is_named: true },
    Detail { size: 17.0, width: 120.0, values: 1, clocks: 0, counts: true, is_named: true },
    Detail { size: 17.0, width: 120.0, values: 0, clocks: 0, counts: true, is_named: true },
];
/// With more nodes than this, a card is as near to a neighbour as to its own node.
const UNAMBIGUOUS: usize = 7;
/// The distances of a card from a node on the ring. They leave room for keys at its rim.
const CARD_GAPS: &[f64] = &[14.0, 24.0, 36.0, 50.0];
/// The most cards; further replicas show only a letter.
const CARDS: usize = 8;
/// The font size of a condition, and of the quorum.
const WORDS: f64 = 19.0;
const QUORUM: f64 = 20.0;
/// From this many nodes on there is no room to say who suspects whom.
const MANY: usize = 9;
/// The most hints for other keys, and the most machine conditions, at one node.
const HINTS: usize = 2;
const SIGNS: usize = 2;
const UP: Point = Point::new(0.0, -1.0);
const DOWN: Point = Point::new(0.0, 1.0);

struct Labels<'a> {
    scene: &'a Scene<'a>,
    space: Space,
    /// The last label of each node; the next may go above or below it.
    last: Map<NodeId, Area>,
    /// Lines from nodes to their labels, drawn below all labels.
    tethers: Vec<Item>,
    items: Vec<Item>,
}

pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let space = scene.space.clone();
    let mut labels =
        Labels { scene, space, last: Map::new(), tethers: Vec::new(), items: Vec::new() };
    changes::paint_marks(scene, &mut labels.space, &mut labels.items);
    if let Some(key) = scene.focus {
        labels.cards(key);
    }
    labels.quorum();
    for (node, state) in &scene.view.nodes {
        labels.conditions(*node, state);
        labels.other_hints(*node, state);
    }
    keys::paint_placed(scene, &mut labels.space, &mut labels.items);
    items.append(&mut labels.tethers);
    items.append(&mut labels.items);
}

impl Labels<'_> {
    /// What a node covers, and the direction in which its labels go.
    fn subject(&self, node: NodeId) -> (Area, Point) {
        let layout = &self.scene.layout;
        let Some(spot) = layout.nodes.get(&node) else { return (Area::default(), DOWN) };
        let toward = if layout.is_on_ring() { outward(spot.angle + PI) } else { DOWN };
        (Area::node(layout, spot.at), toward)
    }

    fn tether(&mut self, id: &str, node: NodeId, area: &Area) {
        let (line, class) = (self.subject(node).0.line_to(area), node_class(node));
        self.tethers.push(Item::new(format!("tether.{id}"), format!("tether {class}"), line));
    }

    /// A small square on a corner of a node, for when there is no room beside it.
    fn corner(&self, node: NodeId, x: f64, y: f64) -> Area {
        let radius = self.scene.layout.radius * 0.85;
        Area::new(self.subject(node).0.at.shifted(x * radius, y * radius), (15.0, 15.0))
    }

    /// Finds room where a label clearly belongs to a node: above its box, or at its last label.
    fn attach(&mut self, node: NodeId, size: (f64, f64)) -> Option<Area> {
        let (subject, toward) = self.subject(node);
        let mut areas = Vec::new();
        if !self.scene.layout.is_on_ring() {
            areas.push(subject.beside(size, UP, 5.0));
        }
        match self.last.get(&node) {
            Some(last) => {
                for side in [UP, DOWN] {
                    let (area, slack) =
                        (last.beside(size, side, 3.5), (size.0 - last.width).abs() / 2.0);
                    let shifts = [0.0, slack, -slack, slack + 20.0, -slack - 20.0];
                    areas.extend(shifts.map(|x| Area::new(area.at.shifted(x, 0.0), size)));
                }
            }
            None => areas.push(subject.beside(size, toward, NEAR[0])),
        }
        let area = areas.into_iter().find(|area| self.space.is_free(area))?;
        self.last.insert(node, area);
        Some(self.space.take(area))
    }

    /// Finds room at a node, or else farther away with a line to it.
    fn place(&mut self, id: &str, node: NodeId, size: (f64, f64)) -> Area {
        self.attach(node, size).unwrap_or_else(|| {
            let (subject, toward) = self.subject(node);
            let area = self.space.place_anywhere(size, &subject, toward);
            self.tether(id, node, &area);
            area
        })
    }

    fn cards(&mut self, key: &Key) {
        let scene = self.scene;
        let mut cards: Vec<Card<'_>> = Vec::new();
        for (node, state) in &scene.view.nodes {
            for stored in replicas::stored(state, key) {
                let card =
                    Card::new(scene, *node, stored, replicas::status(state, key, &scene.latest));
                let at = cards.partition_point(|it| it.owner.is_none() || card.owner.is_some());
                cards.insert(at, card);
            }
        }
        let clocks = Clocks::of(scene.view, key);
        let (mut placed, before) = (Vec::new(), self.space.clone());
        let is_on_ring = scene.layout.is_on_ring();
        // The largest cards fit only around the ring, and only with one version each.
        let details = DETAILS
            .into_iter()
            .skip(usize::from(!is_on_ring || cards.iter().any(Card::has_siblings)));
        for detail in details.filter(|it| it.is_named || scene.view.nodes.len() <= UNAMBIGUOUS) {
            (placed, self.space) = (Vec::new(), before.clone());
            for card in cards.iter().take(CARDS) {
                let lines = card.lines(scene, &clocks, detail);
                let (size, (subject, toward)) = (card::size(&lines), self.subject(card.node));
                let near = if is_on_ring { CARD_GAPS } else { &NEAR[..1] };
                let mut gaps =
                    [near, NEAR, FAR].into_iter().take(if detail.is_named { 3 } else { 1 });
                match gaps.find_map(|gaps| self.space.place(size, &subject, toward, gaps)) {
                    // In rows, a card without a name has to be in its node's column.
                    Some(area)
                        if is_on_ring
                            || detail.is_named
                            || (area.at.x - subject.at.x).abs() < subject.width =>
                    {
                        placed.push((lines, area))
                    }
                    _ => break,
                }
            }
            if placed.len() == cards.len().min(CARDS) {
                break;
            }
        }
        for card in &cards[placed.len()..] {
            card.paint_letter(scene, key, self.corner(card.node, 1.0, 1.0), &mut self.items);
        }
        for (card, (lines, area)) in cards.iter().zip(placed) {
            // In a large cluster the line would cross other nodes.
            if !scene.layout.is_crowded() {
                self.tether(&card.id(), card.node, &area);
            }
            self.last.insert(card.node, area);
            card.paint(scene, key, lines, area, &mut self.items);
        }
    }

    /// The quorum of the selected or latest request, at whoever coordinates it.
    fn quorum(&mut self) {
        let scene = self.scene;
        let picked = match scene.pick {
            Some(Pick::Request(id)) => scene.view.requests.get(id).map(|it| &**it),
            _ => None,
        };
        let Some(request) = picked.or(scene.request) else { return };
        let Some((mut text, class)) = quorum::label(scene.view, request) else { return };
        // Room for the verdict is reserved, so that the label does not move when it arrives.
        let measure = |text: &str| {
            (
                text_width(text.trim_end_matches([' ', '✓', '✗']), QUORUM) + 1.7 * QUORUM,
                QUORUM + 7.0,
            )
        };
        let (id, size) = (request.started.request, measure(&text));
        let area = match request.coordinator.or(request.started.via) {
            Some(node) => {
                let attached =
                    if scene.layout.is_on_ring() { self.attach(node, size) } else { None };
                attached.unwrap_or_else(|| {
                    text = format!("{}: {text}", scene.view.name(node));
                    let (subject, toward) = self.subject(node);
                    self.space.place_anywhere(
                        measure(&text),
                        &subject,
                        if toward == DOWN { UP } else { toward },
                    )
                })
            }
            None => {
                let Some((at, _)) = scene.layout.rim(Endpoint::Client(id.client)) else { return };
                let client = Area::circle(at, 18.0);
                let area = self.space.place_anywhere(size, &client, UP);
                self.tethers.push(Item::new("tether.quorum", "tether", client.line_to(&area)));
                area
            }
        };
        let plate = Item::new("quorum.plate", class, area.shape(area.height / 2.0));
        self.items.push(plate.picking(Pick::Request(id)));
        self.items.push(Item::new("quorum", class, centred(area.at, text, QUORUM)));
    }

    fn word(&mut self, node: NodeId, name: &str, class: &str, text: &str, title: Option<String>) {
        let id = format!("node.{node}.{name}");
        let size = if self.scene.view.nodes.len() < MANY { WORDS } else { WORDS - 2.0 };
        let mut text = fitted(text, size, 220.0);
        let area = match text.as_str() {
            "?" => self.corner(node, -1.0, -1.0),
            "!" => self.corner(node, -1.0, 1.0),
            // A partition makes every node a suspect, so this word gives way first.
            say::ring::SUSPECTED => {
                self.attach(node, (text_width(&text, size), size)).unwrap_or_else(|| {
                    text = "?".into();
                    let subject = self.subject(node).0;
                    self.space.place_anywhere((size * 0.6, size), &subject, UP)
                })
            }
            _ => self.place(&id, node, (text_width(&text, size), size)),
        };
        self.items.push(Item { title, ..Item::new(id, class, centred(area.at, text, size)) });
    }

    /// Whatever is unusual about a node.
    fn conditions(&mut self, node: NodeId, state: &NodeView) {
        let scene = self.scene;
        let (is_crowded, is_narrow) = (scene.layout.is_crowded(), scene.view.nodes.len() >= MANY);
        if !is_crowded {
            if name_label(scene, node).0.ends_with('…') {
                self.word(node, "full-name", "standing", &scene.view.name(node), None);
            }
            if !state.is_up() {
                self.word(node, "down", "down-word", say::common::DOWN, None);
            }
            if scene.status(node) == Some(Status::Empty) && scene.rank(node).is_some() {
                self.word(node, "empty", "standing", Status::Empty.word(), None);
            }
            if let Some(standing) = members::standing(scene.view, node) {
                self.word(node, "standing", "standing", standing, None);
            }
        }
        let believers = believers(scene, node);
        // Where there is little room, only a false suspicion is shown.
        if !believers.is_empty() && (state.is_up() || !is_narrow) {
            let text = if is_crowded { "?" } else { say::ring::SUSPECTED };
            self.word(
                node,
                "belief",
                "belief",
                text,
                Some(belief_sentence(scene, &believers, node)),
            );
        }
        let signs = machines::signs(state);
        for (line, sign) in signs.iter().take(if is_crowded { 1 } else { SIGNS }).enumerate() {
            let more = if line + 1 == SIGNS && signs.len() > SIGNS { " …" } else { "" };
            let text = if is_crowded { "!".into() } else { format!("{}{more}", sign.word) };
            let title = format!("{}: {}", scene.view.name(node), sign.said);
            self.word(node, &format!("sign.{line}"), sign.class, &text, Some(title));
        }
        for difference in scene.differences.iter().filter(|it| it.node() == Some(node)) {
            if let (Some(truth), Some(eyes)) = (difference.truth(), scene.eyes) {
                let letters = |puts: &[_]| spelled(&scene.letters.numbers(puts.iter().copied()));
                let title = said_named(difference, eyes, &letters, Names::of(scene.view));
                self.word(node, &format!("differs.{truth}"), "differs-word", truth, Some(title));
            }
        }
    }

    /// One mark for each owner of hints, unless a card already shows a hint for that owner.
    fn other_hints(&mut self, node: NodeId, state: &NodeView) {
        let (scene, is_crowded) = (self.scene, self.scene.layout.is_crowded());
        let hints: Vec<_> = replicas::hints(state).collect();
        let by_owner = hints.chunk_by(|a, b| a.0 == b.0).rev();
        let mut owners =
            by_owner.filter(|all| all.iter().all(|(_, key, _)| scene.focus != Some(key)));
        for hints in owners.by_ref().take(if is_crowded { 1 } else { HINTS }) {
            let (owner, key, _) = hints[0];
            let (name, intended) = (scene.view.name(node), scene.view.name(owner));
            let title = match hints.len() {
                1 => say::ring::hint(name, shortened(key.as_str(), 24), &intended),
                many => say::ring::hints(name, many, &intended),
            };
            let (id, side) = (format!("hint.{node}.{owner}"), if is_crowded { 14.0 } else { 32.0 });
            let hint = Hint { owner: &intended, numbers: &[], side, is_named: !is_crowded };
            let area = match is_crowded {
                true => self.corner(node, 1.0, 0.2),
                false => self.place(&id, node, (hint.width(), side)),
            };
            let down = if state.is_up() { "" } else { " down" };
            hint.paint(&id, area.at, down, Some(title), Pick::Node(node), &mut self.items);
        }
        let more = owners.count();
        if more > 0 && !is_crowded {
            self.word(node, "more-hints", "note", &say::ring::more_hints(more), None);
        }
    }
}
