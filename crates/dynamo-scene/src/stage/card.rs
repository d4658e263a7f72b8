//! What a node stores of the focused key, as a card: each version's letter, value and clock, and
//! whether the replica is stale, in conflict or a hint (4.4, 4.6).

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::{Dot, Key, NodeId, Sibling, Slot, Store, Versions};
use dynamo_words as say;

use super::chip::{Copies, Look};
use super::scene::Scene;
use super::space::Area;
use super::text::{REGULAR, fitted, text_width};
use crate::letters::{hue, spelled};
use crate::node_class;
use crate::pick::Pick;
use crate::replicas::{Clocks, Status};
use crate::shape::{Anchor, Item, Shape};
use crate::words::shortened;

/// The space inside the frame.
const PAD: f64 = 5.0;

/// How much a card shows.
#[derive(Clone, Copy)]
pub(super) struct Detail {
    pub size: f64,
    pub width: f64,
    /// The most versions that are shown with values; more are shown as letters only.
    pub values: usize,
    /// The most versions that are shown with clocks.
    pub clocks: usize,
    /// Whether several versions get a line that calls them siblings.
    pub counts: bool,
    /// Whether the card names its node, because it may be far from it.
    pub is_named: bool,
}

/// A replica or a hint.
pub(super) struct Card<'a> {
    pub node: NodeId,
    /// The intended replica, if it is a hint.
    pub owner: Option<NodeId>,
    status: Status,
    stored: &'a Versions,
    numbers: Vec<usize>,
    versions: Vec<(&'a Dot, &'a Sibling)>,
}

/// One line of a card: the chips of some versions, then a text.
pub(super) struct Line {
    chips: core::ops::Range<usize>,
    text: String,
    class: &'static str,
    size: f64,
    width: f64,
    height: f64,
}

/// The width and height of a card.
pub(super) fn size(lines: &[Line]) -> (f64, f64) {
    let width = lines.iter().map(|line| line.width).fold(0.0, f64::max);
    (width + 2.0 * PAD, lines.iter().map(|line| line.height).sum::<f64>() + PAD + 2.0)
}

impl<'a> Card<'a> {
    pub fn new(
        scene: &Scene<'_>,
        node: NodeId,
        (owner, stored): (Option<NodeId>, &'a Versions),
        status: Status,
    ) -> Self {
        let (mut numbers, mut versions) = (Vec::new(), Vec::new());
        for version in stored.siblings() {
            let Some(number) = scene.letters.index(version.1.request) else { continue };
            if let Err(at) = numbers.binary_search(&number) {
                numbers.insert(at, number);
                versions.insert(at, version);
            }
        }
        Card { node, owner, status, stored, numbers, versions }
    }

    pub fn has_siblings(&self) -> bool {
        self.numbers.len() > 1
    }

    pub fn id(&self) -> String {
        match self.owner {
            Some(owner) => format!("hint.{}.{owner}", self.node),
            None => format!("replica.{}", self.node),
        }
    }

    pub fn lines(&self, scene: &Scene<'_>, clocks: &Clocks<'_>, detail: Detail) -> Vec<Line> {
        let mut lines = Vec::new();
        let mut add = |chips: core::ops::Range<usize>, text: &str, class: &'static str| {
            let (size, height, indent) = match &self.numbers[chips.clone()] {
                [] => (detail.size - 1.0, detail.size + 1.0, 0.0),
                numbers => {
                    let gap = if text.is_empty() { 0.0 } else { PAD };
                    let chips = Copies::new(numbers, detail.size + 4.0).width();
                    (detail.size, detail.size + 7.0, chips + gap)
                }
            };
            let measured =
                if class.is_empty() || class == "vector" { size * REGULAR } else { size };
            let text = fitted(text, measured, detail.width - 2.0 * PAD - indent);
            let width = indent + text_width(&text, measured);
            lines.push(Line { chips, text, class, size, width, height });
        };
        if detail.is_named {
            add(0..0, &scene.view.name(self.node), "holder");
        }
        let count = self.versions.len();
        if count > detail.values {
            add(0..count, "", "");
        } else {
            for (index, (dot, sibling)) in self.versions.iter().enumerate() {
                match sibling.text() {
                    Some(value) => add(index..index + 1, value, ""),
                    None => add(index..index + 1, say::ring_label::DELETED, "deleted"),
                }
                if count <= detail.clocks {
                    let clock = clocks.clock(self.stored, dot).to_string();
                    let fits = |end: &usize| {
                        text_width(&clock[..*end], (detail.size - 1.0) * REGULAR)
                            <= detail.width - 2.0 * PAD
                    };
                    // A long clock continues on a second line.
                    let mut ends =
                        clock.match_indices(' ').map(|(end, _)| end).chain([clock.len()]);
                    let (first, rest) = clock.split_at(ends.rfind(fits).unwrap_or(clock.len()));
                    add(0..0, first, "vector");
                    if !rest.is_empty() {
                        add(0..0, rest.trim_start(), "vector");
                    }
                }
            }
        }
        match (self.owner, self.status) {
            (Some(owner), _) => {
                add(0..0, &say::ring_label::hint_for(scene.view.name(owner)), "remark")
            }
            (_, Status::Stale) => add(0..0, self.status.word(), "remark stale"),
            (_, Status::Sibling) if count > 1 && !detail.counts => {}
            (_, Status::Sibling) if count > 1 => {
                add(0..0, &say::ring_label::siblings(count), "remark")
            }
            (_, Status::Sibling) => add(0..0, self.status.word(), "remark"),
            _ => {}
        }
        lines
    }

    /// Draws the frame and the lines.
    pub fn paint(
        &self,
        scene: &Scene<'_>,
        key: &Key,
        lines: Vec<Line>,
        area: Area,
        items: &mut Vec<Item>,
    ) {
        let (id, colour) = (self.id(), node_class(self.node));
        let class = match (self.owner, self.status) {
            (Some(_), _) => {
                format!("hint-chip {}", self.numbers.first().map_or("plain", |it| hue(*it)))
            }
            (_, Status::Stale) => "chip frame stale".into(),
            _ => format!("chip frame {colour}"),
        };
        let frame = Item::new(id.clone(), class, area.shape(8.0));
        items.push(frame.titled(self.title(scene, key)).picking(Pick::Node(self.node)));
        let mut top = (PAD + 2.0 - area.height) / 2.0;
        for (index, Line { chips, text, class, size, width, height }) in
            lines.into_iter().enumerate()
        {
            let mut at = area.at.shifted(0.0, top + height / 2.0);
            let mut anchor = Anchor::Middle;
            top += height;
            if !chips.is_empty() {
                let taken = Copies::new(&self.numbers[chips.clone()], size + 4.0).width();
                let row =
                    if chips.len() == self.numbers.len() { width } else { area.width - 2.0 * PAD };
                let chip = Area::new(at.shifted((taken - row) / 2.0, 0.0), (taken, size + 4.0));
                self.paint_chips(scene, key, chips, chip, items);
                (at.x, anchor) = (at.x - row / 2.0 + taken + PAD, Anchor::Start);
            }
            if !text.is_empty() {
                let class = format!("chip-letter detail {class} {colour}");
                items.push(Item::new(
                    format!("{id}.line.{index}"),
                    class,
                    Shape::Text { at, text, size, anchor },
                ));
            }
        }
    }

    /// Draws only the newest letter, where no card fits.
    pub fn paint_letter(&self, scene: &Scene<'_>, key: &Key, area: Area, items: &mut Vec<Item>) {
        let count = self.numbers.len();
        self.paint_chips(scene, key, count.saturating_sub(1)..count, area, items);
    }

    fn paint_chips(
        &self,
        scene: &Scene<'_>,
        key: &Key,
        chips: core::ops::Range<usize>,
        area: Area,
        items: &mut Vec<Item>,
    ) {
        let is_up = scene.view.nodes.get(&self.node).is_some_and(|it| it.is_up());
        let is_unflushed = self.is_unflushed(scene, key);
        let state = |number: usize| {
            let version = self.numbers.binary_search(&number).map(|at| self.versions[at].1);
            match (is_up, is_unflushed, version.is_ok_and(|it| it.value.is_none())) {
                (true, false, false) => "",
                (true, false, true) => " tombstone",
                (true, true, false) => " unflushed",
                (true, true, true) => " unflushed tombstone",
                (false, _, false) => " down",
                (false, _, true) => " down tombstone",
            }
        };
        let id =
            if self.owner.is_some() { self.id() + ".copy" } else { format!("chip.{}", self.node) };
        let (title, pick) = (Some(self.title(scene, key)), Pick::Node(self.node));
        let look = Look { classes: ("chip", "chip-letter"), state: &state, title, pick };
        let copies = Copies::new(&self.numbers[chips.clone()], area.height);
        copies.numbered_from(chips.start).paint(&id, area.at, &look, items);
    }

    fn is_unflushed(&self, scene: &Scene<'_>, key: &Key) -> bool {
        let slot = Slot { store: self.owner.map_or(Store::Main, Store::Hints), key: key.clone() };
        scene.view.nodes.get(&self.node).is_some_and(|it| it.unflushed.contains(&slot))
    }

    fn title(&self, scene: &Scene<'_>, key: &Key) -> String {
        let name = scene.view.name(self.node);
        let buffered =
            if self.is_unflushed(scene, key) { say::ring::ONLY_IN_ITS_WRITE_BUFFER } else { "" };
        match self.owner {
            Some(owner) => {
                say::ring::hint(name, shortened(key.as_str(), 24), scene.view.name(owner))
            }
            None => say::ring::replica(name, spelled(&self.numbers), key, buffered),
        }
    }
}
