//! Draws placed events: the lines of nodes here, what is on them in `marks.rs`, and the messages
//! between them in `rungs.rs`.

use std::mem::{discriminant, take};

use dynamo_analysis::pick::Pick;
use dynamo_core::{Endpoint, Key, NodeId, RequestId, Store};
use dynamo_explain::phrases::Names;
use dynamo_explain::source::Source;
use dynamo_sim::trace::DiskFault;
use dynamo_sim::{TraceEvent, View};

use super::Thing;
use super::groups::{self, Group, HEADING};
use super::read::{Event, Kind};
use crate::canvas::{Canvas, TEXT, cut, label_width};
use crate::layout::area::Area;
use crate::palette::hue;
use crate::shape::{Anchor, Item, Point, Shape, Touch};

/// What a diagram is drawn from.
pub struct Context<'a> {
    /// The trace and the selection.
    pub source: &'a Source<'a>,
    /// The names of nodes.
    pub names: Names<'a>,
    /// The current state, for the replicas and the nodes of a quorum.
    pub view: Option<&'a View>,
    /// The focused key.
    pub key: Option<&'a Key>,
    /// The number of records so far. Later ones are not drawn, because a lesson may ask for them.
    pub events: usize,
    /// What is wrong with the result of a request.
    pub flag: &'a dyn Fn(RequestId) -> Option<String>,
}

impl Context<'_> {
    pub(super) fn has(&self, event: &Event) -> bool {
        (event.id.0 as usize) < self.events
    }

    pub(super) fn replicas(&self) -> Vec<NodeId> {
        self.view.zip(self.key).map(|(view, key)| view.primaries(key)).unwrap_or_default()
    }
}

/// Where lines and events are.
pub(crate) struct Frame {
    /// Whether time runs to the right.
    pub is_across: bool,
    pub size: (f64, f64),
    /// Where time begins, where the lines begin, and their distance.
    pub start: f64,
    pub side: f64,
    pub step: f64,
    pub lanes: Vec<Endpoint>,
    pub groups: Vec<Group>,
    /// The index of the first event, and the position of each from there.
    pub first: usize,
    pub places: Vec<f64>,
}

impl Frame {
    pub(crate) fn point(&self, along: f64, lane: f64) -> Point {
        if self.is_across { Point::new(along, lane) } else { Point::new(lane, along) }
    }

    pub(crate) fn lane(&self, end: Endpoint) -> Option<f64> {
        Some(self.lane_at(self.lanes.iter().position(|it| *it == end)?))
    }

    pub(crate) fn lane_at(&self, index: usize) -> f64 {
        // Where lanes run to the right, the name of a data centre stands above its first.
        let named = self.groups.iter().filter(|group| self.is_across && group.lanes.start <= index);
        self.side + self.step * (index as f64 + 0.5) + HEADING * named.count() as f64
    }

    /// The position of an event, or the edge beyond which it is.
    pub(crate) fn place(&self, index: usize) -> f64 {
        let end = if self.is_across { self.size.0 } else { self.size.1 } - 4.0;
        index.checked_sub(self.first).map_or(self.start, |it| *self.places.get(it).unwrap_or(&end))
    }

    pub(crate) fn band(&self, from: f64, to: f64, lane: f64, breadth: f64) -> Area {
        let size = self.point((to - from).max(0.0), breadth);
        Area::new(self.point((from + to) / 2.0, lane), (size.x, size.y))
    }
}

pub(super) struct Painter<'a> {
    pub context: &'a Context<'a>,
    /// The events up to the last one that is drawn.
    pub events: &'a [Event],
    pub frame: &'a Frame,
    pub canvas: Canvas,
    pub things: Vec<Thing>,
    /// What labels must not cover.
    pub taken: Vec<Area>,
    /// Labels that are drawn if there is room along a line, the most important first.
    pub labels: Vec<(&'static str, String, [Point; 2])>,
}

pub(super) fn between([from, to]: [Point; 2], share: f64) -> Point {
    from.shifted((to.x - from.x) * share, (to.y - from.y) * share)
}

/// The shapes, the names of the lines, and what can be selected.
pub(crate) fn paint(
    context: &Context<'_>,
    events: &[Event],
    frame: &Frame,
) -> (Vec<Item>, Vec<Item>, Vec<Thing>) {
    let events = &events[..frame.first + frame.places.len()];
    let events = &events[..events.partition_point(|it| context.has(it))];
    let (canvas, things, taken, labels) = Default::default();
    let mut it = Painter { context, events, frame, canvas, things, taken, labels };
    it.names();
    let head = take(&mut it.canvas.items);
    groups::paint(frame, &mut it.canvas);
    let inherited: Vec<usize> = frame.lanes.iter().flat_map(|end| it.lifeline(*end)).collect();
    let lines = take(&mut it.canvas.items);
    // Marks lie above the arrows, which have to know where they are.
    for index in inherited.into_iter().chain(frame.first..events.len()) {
        it.mark(index);
    }
    let marks = std::mem::replace(&mut it.canvas.items, lines);
    it.rungs();
    it.canvas.items.extend(marks);
    let bounds = Area::from_corner(0.0, 0.0, frame.size);
    let mut hints = Vec::new();
    for (class, text, line) in take(&mut it.labels) {
        let area = |share| Area::new(between(line, share), (label_width(&text), 16.0));
        // Only the name of a period may cover a line.
        let may_cover = !frame.is_across || line[0].y == line[1].y;
        let lanes = || frame.lanes.iter().filter_map(|it| frame.lane(*it));
        let is_clear = |area: &Area| may_cover || lanes().all(|it| (it - area.at.y).abs() > 13.0);
        let is_free = |area: &Area| {
            bounds.holds(area) && is_clear(area) && !it.taken.iter().any(|it| it.overlaps(area))
        };
        let covers_no_arrow = |area: &Area| {
            let mut arrows =
                it.things.iter().filter(|it| matches!(it.pick, Some(Pick::Message(_))));
            !arrows.any(|arrow| {
                !line.contains(&arrow.from) && area.is_crossed_by(&[arrow.from, arrow.to])
            })
        };
        let mut free = [0.5, 0.35, 0.65, 0.2, 0.8, 0.0, 1.0].map(area).into_iter().filter(is_free);
        // A fault and the number of an event are worth covering an arrow.
        let is_essential = frame.is_across || !matches!(class, "tag" | "hinted");
        let best = free.clone().find(|area| frame.is_across || covers_no_arrow(area));
        let place = best.or_else(|| free.next().filter(|_| is_essential));
        // A hint is named once on its lane, however often it is written.
        let hint = (class == "hinted" && !frame.is_across).then(|| (line[0].x, text.clone()));
        if let Some(area) = place.filter(|_| hint.as_ref().is_none_or(|hint| !hints.contains(hint)))
        {
            it.plate(class, area, 8.0, &text);
            hints.extend(hint);
        }
    }
    (it.canvas.items, head, it.things)
}

impl Painter<'_> {
    pub(crate) fn plate(&mut self, class: &str, area: Area, corner: f64, text: &str) {
        self.canvas.plate(class, area, corner, text);
        self.taken.push(area);
    }

    pub(crate) fn picked(&self, pick: &Pick) -> &'static str {
        if self.context.source.pick == Some(pick) { " picked" } else { "" }
    }

    fn names(&mut self) {
        let (frame, replicas) = (self.frame, self.context.replicas());
        let top = if frame.groups.is_empty() { 12.0 } else { 12.0 + HEADING };
        // The names of data centres may have taken the room of the roles.
        let has_roles = frame.groups.is_empty() || frame.step >= 34.0;
        let rise = if has_roles { 6.0 } else { 0.0 };
        for end in &frame.lanes {
            let lane = frame.lane(*end).unwrap_or_default();
            let has_hint = |it: &Event| {
                it.ends[0] == *end && matches!(it.kind, Kind::Store(Store::Hints(_), _))
            };
            let (pick, role) = match *end {
                Endpoint::Client(it) => (Pick::Client(it), "client"),
                Endpoint::Node(it) if replicas.contains(&it) => (Pick::Node(it), "replica"),
                Endpoint::Node(it) if self.events.iter().any(has_hint) => {
                    (Pick::Node(it), "fallback")
                }
                Endpoint::Node(it) => (Pick::Node(it), ""),
            };
            let (at, anchor, room) = match frame.is_across {
                true => (Point::new(12.0, lane - rise), Anchor::Start, frame.start - 16.0),
                false => (Point::new(lane, top), Anchor::Middle, frame.step + 4.0),
            };
            let (class, name) = (
                format!("heading line-name{}", self.picked(&pick)),
                self.context.names.endpoint(*end),
            );
            let item = self
                .canvas
                .add(&class, Shape::Text { at, text: cut(&name, room), size: 14.0, anchor });
            (item.id, item.title, item.touch) =
                (format!("name.{end}"), Some(name), Some(Touch::Pick(pick)));
            if room >= 50.0 && has_roles {
                self.canvas.text("aside", at.shifted(0.0, 15.0), role, TEXT, anchor);
            }
        }
        if let (true, Some(key)) = (frame.is_across, self.context.key) {
            let text = cut(&format!("key: {}", key.as_str()), 300.0);
            self.canvas.text(
                "heading",
                Point::new(12.0, frame.size.1 - 9.0),
                &text,
                TEXT,
                Anchor::Start,
            );
            let at = Point::new(frame.size.0 - 8.0, frame.size.1 - 9.0);
            self.canvas.text("aside", at, "time, not to scale →", TEXT, Anchor::End);
        }
    }

    /// Whether a crash is part of wiping the node's disk.
    fn is_wiped(&self, crash: &Event) -> bool {
        let later = self.context.source.trace.iter_from(crash.id.0 as usize);
        later.take_while(|(_, it)| it.moment.time == crash.time).any(|(_, it)| {
            matches!(it.event, TraceEvent::DiskChanged { node, fault: DiskFault::Wiped, .. }
                if crash.ends[0] == node.into())
        })
    }

    /// Draws a line with its states. Returns the earlier events whose versions it begins with.
    fn lifeline(&mut self, end: Endpoint) -> Vec<usize> {
        let (frame, events, mut inherited) = (self.frame, self.events, Vec::new());
        let lane = frame.lane(end).unwrap_or_default();
        let ends = [frame.start, frame.place(usize::MAX)].map(|it| frame.point(it, lane));
        self.canvas.line("lifeline", ends[0], ends[1]).id = format!("line.{end}");
        for (index, it) in events.iter().enumerate().filter(|it| it.1.ends[0] == end) {
            let (class, label) = match &it.kind {
                Kind::Down(true) if self.is_wiped(it) => ("fault", "wiped".into()),
                Kind::Down(true) => ("fault", "down".into()),
                Kind::Slow(factor @ 2..) => ("fault", format!("{factor}× slower")),
                Kind::Store(_, versions) if versions.is_empty() => continue,
                Kind::Store(Store::Hints(owner), _) => {
                    ("hinted", format!("hint for {}", self.context.names.node(*owner)))
                }
                Kind::Store(..) => ("", String::new()),
                _ => continue,
            };
            let replaces = |other: &Event| match (&it.kind, &other.kind) {
                _ if other.ends[0] != end => false,
                (Kind::Store(one, _), Kind::Store(other, _)) => one == other,
                (one, other) => discriminant(one) == discriminant(other),
            };
            let next =
                (index + 1..events.len()).find(|it| replaces(&events[*it])).unwrap_or(events.len());
            if next < frame.first {
                continue;
            }
            let (from, to) = (frame.place(index), frame.place(next));
            if !class.is_empty() {
                self.canvas
                    .add(&format!("period {class}"), frame.band(from, to, lane, 24.0).shape(6.0));
                let is_fault = matches!(it.kind, Kind::Down(_) | Kind::Slow(_));
                let beside = lane
                    + if frame.is_across && (is_fault || to - from < 120.0) { 22.0 } else { 0.0 };
                self.labels.push((class, label, [from, to].map(|it| frame.point(it, beside))));
            }
            if let Kind::Store(_, versions) = &it.kind {
                let mut versions = self.context.source.letters.versions(versions);
                versions.truncate(6);
                let all = if versions.len() > 1 { 12.0 } else { 8.0 };
                let each = all / versions.len() as f64;
                for (row, version) in versions.iter().enumerate() {
                    let band =
                        frame.band(from, to, lane - all / 2.0 + each * (row as f64 + 0.5), each);
                    self.canvas.add(&format!("stores {}", hue(*version)), band.shape(2.0));
                }
                inherited.extend((index < frame.first).then_some(index));
            }
        }
        inherited
    }
}
