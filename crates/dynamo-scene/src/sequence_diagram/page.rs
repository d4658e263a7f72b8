//! Fits whole requests into a picture of a given size. Events keep their order and get the room
//! that their marks need, so time is not to scale.

use dynamo_analysis::pick::Pick;
use dynamo_core::Endpoint;
use dynamo_sim::data_centres::DataCentres;
use dynamo_sim::trace::EventId;

use super::Thing;
use super::groups::{self, HEADING};
use super::paint::{Context, Frame, paint};
use super::read::{Event, Events, Kind};
use crate::shape::Point;
use crate::svg::Picture;

/// The most events on either side of the one that a page must show.
const REACH: usize = 150;
/// How far the distances may shrink and grow to fill the picture.
const SCALE: (f64, f64) = (0.88, 2.2);
const MARGIN: f64 = 16.0;

/// A part of the diagram.
pub struct Page {
    /// Its shapes.
    pub picture: Picture,
    /// What can be selected.
    pub things: Vec<Thing>,
    /// The nearest past event before the page, and after it.
    pub beyond: [Option<EventId>; 2],
}

impl Page {
    /// What a click selects.
    pub fn pick_at(&self, point: Point, mut reach: f64) -> Option<&Pick> {
        let mut nearest = None;
        for thing in &self.things {
            let (distance, _) = thing.distance(point);
            if distance < reach {
                (reach, nearest) = (distance, thing.pick.as_ref());
            }
        }
        nearest
    }
}

/// The position of each event along the time axis. `offset` is the index of the first.
fn spread(events: &[Event], offset: usize, is_across: bool) -> Vec<f64> {
    // Half the length of a mark, and whether it covers other lines.
    let extent = |it: &Event| match (&it.kind, is_across) {
        (Kind::Store(_, versions), true) => (10.0 * versions.siblings().len().min(3) as f64, false),
        (Kind::Store(..), false) => (9.0, false),
        (Kind::Quorum(..), true) => (48.0, false),
        (Kind::Begin(_) | Kind::End(_), true) => (14.0, false),
        (Kind::Send | Kind::Arrive(..), _) => (0.0, false),
        (Kind::Down(_) | Kind::Slow(_), _) => (4.0, true),
        _ => (12.0, true),
    };
    let mut places: Vec<f64> = Vec::new();
    for (index, it) in events.iter().enumerate() {
        let ((half, is_wide), mut place) = (extent(it), 0.0_f64);
        let previous = &events[index.saturating_sub(1)];
        // An arrow ends at the mark that it causes.
        let is_joined = half > 0.0
            && matches!(previous.kind, Kind::Arrive(_, None))
            && previous.ends[0] == it.ends[0]
            && matches!(it.kind, Kind::Store(..) | Kind::Quorum(..) | Kind::End(_));
        for (at, (other, from)) in events.iter().zip(&places).enumerate() {
            let ((other_half, other_is_wide), is_last) = (extent(other), at + 1 == index);
            let millis = it.time.since(other.time).as_micros() as f64 / 1_000.0;
            let mut gap = if is_last { (1.5 * millis).min(10.0) } else { 0.0 };
            let leaves = it.kind == Kind::Send && other.ends[0] == it.ends[0] && millis < 1.0;
            // Requests that follow each other must not look concurrent.
            let follows = matches!((&other.kind, &it.kind), (Kind::End(_), Kind::Begin(_)));
            let meets = follows || is_wide || other_is_wide || other.ends[0] == it.ends[0];
            if meets && !leaves && !(is_last && is_joined) {
                gap = gap.max(half + other_half + 3.0);
            }
            if it.pair == Some(at + offset) {
                let is_span = is_across && matches!(it.kind, Kind::End(_));
                let slope = (millis * millis * 0.4).min(32.0) + if is_across { 14.0 } else { 10.0 };
                gap = gap.max(if is_span { 130.0 } else { slope });
            }
            place = place.max(from + gap);
        }
        if is_joined {
            places[index - 1] = place;
        }
        places.push(place);
    }
    places
}

impl Events {
    /// The page with the last event among the first `records` of the trace. Time runs to the right
    /// in a wide picture, and otherwise downward.
    pub fn page(&self, context: &Context<'_>, records: usize, size: (f64, f64)) -> Page {
        let is_across = size.0 >= 540.0;
        let centres = context.view.map(DataCentres::with_changes).unwrap_or_default();
        let headings = if centres.all().is_empty() { 0.0 } else { HEADING };
        let (start, side) = if is_across { (84.0, 24.0) } else { (46.0 + headings, 4.0) };
        let (length, breadth) =
            if is_across { (size.0, size.1 - 40.0) } else { (size.1, size.0 - 8.0) };
        let room = length - start - 3.5 * MARGIN;
        let anchor = self.count_before(records).saturating_sub(1).max(self.initial);
        let offset = anchor.saturating_sub(REACH).max(self.initial);
        let events = &self.all[offset..(anchor + REACH).min(self.all.len())];
        let (places, anchor) = (spread(events, offset, is_across), anchor - offset);
        let fits = |from: usize, to: usize| (places[to - 1] - places[from]) * SCALE.0 <= room;
        let is_break = |at: usize| at == 0 || events.get(at).is_none_or(|it| it.is_break);
        let (mut from, mut to) = (0, 0);
        if !events.is_empty() {
            let own = (0..=anchor).rfind(|it| is_break(*it)).unwrap_or(0);
            from = (own..anchor).find(|it| fits(*it, anchor + 1)).unwrap_or(anchor);
            to = anchor + 1;
            while !is_break(to) && fits(from, to + 1) {
                to += 1;
            }
            from = (0..from).find(|it| is_break(*it) && fits(*it, to)).unwrap_or(from);
            to = (to..=events.len()).rfind(|it| is_break(*it) && fits(from, *it)).unwrap_or(to);
        }
        let scale = || (room / (places[to - 1] - places[from]).max(1.0)).min(SCALE.1);
        let place = |it: &f64| start + 2.25 * MARGIN + (it - places[from]) * scale();
        let places = places[from..to].iter().map(place).collect();

        // The first client and its coordinator, the replicas in order, other nodes, and then other clients.
        let mut lanes: Vec<Endpoint> = context.replicas().into_iter().map(Endpoint::Node).collect();
        let is_client = |it: &Endpoint| matches!(it, Endpoint::Client(_));
        let active = events[from..to]
            .iter()
            .filter(|it| !matches!(it.kind, Kind::Command | Kind::Down(_) | Kind::Slow(_)));
        for [end, other] in active.flat_map(|it| [it.ends, [it.ends[1], it.ends[0]]]) {
            if !lanes.contains(&end) && lanes.len() < (breadth / 30.0) as usize {
                let at = match is_client(&end) {
                    true if lanes.iter().any(is_client) => lanes.len(),
                    true => 0,
                    false if is_client(&other) && lanes.first() == Some(&other) => 1,
                    false => lanes.iter().rposition(|it| !is_client(it)).map_or(0, |it| it + 1),
                };
                lanes.insert(at, end);
            }
        }
        let groups = groups::gather(&mut lanes, &centres);
        let taken = if is_across { HEADING * groups.len() as f64 } else { 0.0 };
        let step = ((breadth - taken) / lanes.len().max(1) as f64).min(110.0);
        let first = offset + from;
        let frame = Frame { is_across, size, start, side, step, lanes, groups, first, places };
        let (mut items, head, things) = paint(context, &self.all, &frame);
        items.extend(head);
        let beyond = [self.all[self.initial..frame.first].last(), self.all.get(offset + to)];
        let beyond = beyond.map(|it| it.filter(|it| context.has(it)).map(|it| it.id));
        Page { picture: Picture { items, width: size.0, height: size.1 }, things, beyond }
    }
}
