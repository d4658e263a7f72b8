//! Places the events of a [`Window`]: time runs downward and to scale, except in long pauses.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::Endpoint;
use dynamo_sim::{EventId, Moment, Time};

use super::axis::{Axis, height};
use super::{FARTHEST, HEAD, Ladder, Source, TIMES, Window};
use crate::ladder::paint::{Context, Frame, paint};
use crate::ladder::read::{Events, Kind, Scope};
use crate::phrases::Names;
use crate::shape::{Anchor, Item, Point, Shape};

/// About the most shapes of a window, and those of one event.
pub(super) const MOST_SHAPES: usize = 400;
const SHAPES_OF_ONE: usize = 5;
/// The most records that are read on either side of a window's top.
const MOST_READ: usize = 20_000;

fn scope(window: &Window) -> Scope {
    if window.with_background { Scope::Everything } else { Scope::Keys }
}

fn is_drawn(source: &Source<'_>, window: &Window, id: EventId) -> bool {
    let index = id.0 as usize;
    let events = Events::read(source, scope(window), None, index..index + 1).all;
    events
        .iter()
        .any(|it| it.kind == Kind::Command || it.ends.iter().any(|it| window.lines.contains(it)))
}

/// The part of a trace that fills a window.
pub(super) struct Reading {
    pub axis: Axis,
    /// The nodes and clients that take part, with repetitions.
    pub ends: Vec<Endpoint>,
    events: Events,
    first: usize,
    places: Vec<f64>,
    folded: u32,
    is_full: bool,
}

impl Reading {
    pub fn of(source: &Source<'_>, window: &Window) -> Self {
        let mut axis = Axis::new(window.top, HEAD - window.above, window.scale());
        let start = source.trace.count_before(Moment::at(window.top));
        let (mut end, mut shapes, mut folded, mut is_full) = (start, 0, 0, false);
        for (id, record) in source.trace.iter_from(start) {
            if axis.next(record.moment.time).0 > window.height {
                break;
            }
            is_full = shapes > MOST_SHAPES || end - start > MOST_READ;
            if is_full {
                break;
            }
            if is_drawn(source, window, id) {
                axis.push(record.moment.time);
                shapes += SHAPES_OF_ONE;
            } else if source.trace.message(id).is_some_and(|it| window.shows(it.0)) {
                folded += 1;
            }
            end += 1;
        }
        let events =
            Events::read(source, scope(window), None, start.saturating_sub(MOST_READ)..end);
        let first = events.count_before(start);
        let places = events.all[first..].iter().map(|it| axis.y(it.time)).collect();
        let mut ends: Vec<_> = events.all[first..].iter().flat_map(|it| it.ends).collect();
        ends.retain(|it| window.lines.contains(it));
        Reading { axis, ends, events, first, places, folded, is_full }
    }
}

pub(super) fn draw(source: &Source<'_>, window: &Window, names: Names<'_>) -> Ladder {
    let Reading { axis, events, first, places, folded, is_full, .. } = Reading::of(source, window);
    let (width, height, lanes) = (window.width, window.height, window.lines.clone());
    let step = ((width - TIMES) / lanes.len().max(1) as f64).min(FARTHEST);
    let frame = Frame {
        is_across: false,
        size: (width, height),
        start: HEAD,
        side: TIMES,
        step,
        lanes,
        first,
        places,
    };
    let context =
        Context { source, names, view: None, key: None, events: usize::MAX, flag: &|_| None };
    let (mut items, head, things) = paint(&context, &events.all, &frame);
    let mut last = HEAD - 17.0;
    for (time, y) in axis.knots() {
        if y - last >= 17.0 && *y <= height - 6.0 {
            let (at, text) = (Point::new(TIMES - 8.0, *y), thousandths(*time));
            let shape = Shape::Text { at, text, size: 12.0, anchor: Anchor::End };
            items.push(Item::new(format!("time.{}", time.0), "aside", shape));
            last = *y;
        }
    }
    Ladder { items, head, things, folded, is_full, axis, width, height, lines: (frame.lanes, step) }
}

/// A time in seconds, to the millisecond.
pub(super) fn thousandths(time: Time) -> String {
    let millis = (time.as_micros() + 500) / 1_000;
    format!("{}.{:03}", millis / 1_000, millis % 1_000)
}

/// The instant with which a window begins in which `moment` stands this far below the top, or as
/// far as there is time before it, and how far above the top that instant stands. With more shapes
/// between than `most` it begins later.
pub(crate) fn top(
    source: &Source<'_>,
    window: &Window,
    moment: Time,
    below: f64,
    most: usize,
) -> (Time, f64) {
    let end = source.trace.count_before(Moment::at(moment));
    let scale = window.scale();
    let (mut left, mut last, mut shapes) = (below, moment, 0);
    for index in (end.saturating_sub(MOST_READ)..end).rev() {
        let id = EventId(index as u32);
        let Some(record) = source.trace.get(id) else { break };
        let time = record.moment.time;
        if !is_drawn(source, window, id) {
            continue;
        }
        shapes += SHAPES_OF_ONE;
        if shapes > most {
            // The events of one instant can fill the window by themselves.
            return (if time == last { Time(last.0 + 1) } else { last }, 0.0);
        }
        if time == last {
            continue;
        }
        let (high, _) = height(last.since(time), scale);
        // Heights are summed in another order on the way back.
        if left <= high + 0.001 {
            return (time, (high - left).max(0.0));
        }
        left -= high;
        last = time;
    }
    let (high, _) = height(last.since(Time::ZERO), scale);
    (Time::ZERO, (high - left).max(0.0))
}
