//! The limits of automatic playback hold for an action, when it is new and when it is known.

use std::ops::Range;

use dynamo_analysis::overview::Mode;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Fact, Message, Store};
use dynamo_session::session::{Action, Session, Stored};
use dynamo_sim::trace::Access;
use dynamo_sim::{Time, TraceEvent, View};

use crate::integration::driver::first_clicks::Visit;
use crate::integration::driver::recording::{Recording, TICK};
use crate::integration::driver::view;

/// What happened during an action.
#[derive(Default)]
pub struct Events {
    flights: Vec<Range<Time>>,
    featured: Vec<Range<Time>>,
    timers: Vec<Range<Time>>,
    requests: usize,
    is_forwarded: bool,
}

/// Whether a message is a hint, a handoff, a repair or one of two concurrent writes.
fn is_featured(message: &Message, view: &View, is_conflict: bool) -> bool {
    message.as_write().is_some_and(|write| match &write.subject {
        Subject::Poll(_) => false,
        Subject::Task(task) => {
            matches!(task.kind, TaskKind::Handoff { .. } | TaskKind::Repair { .. })
        }
        Subject::Request(id) => {
            let access = &view.requests.get(id).expect("a request").started.access;
            is_conflict || write.slot.store != Store::Main || matches!(access, Access::Get { .. })
        }
    })
}

pub fn events(before: &Session, rest: &Session) -> Events {
    let (run, view) = (&rest.document.run, view(rest));
    let (played, mut events) = (run.get(), Events::default());
    let trace = played.trace();
    let records = || {
        trace
            .iter_from(trace.count_before(before.playhead()))
            .take_while(|(_, record)| record.moment <= rest.playhead())
    };
    events.requests = records()
        .filter(|(_, record)| matches!(record.event, TraceEvent::OperationStarted(_)))
        .count();
    for (_, record) in records() {
        match &record.event {
            TraceEvent::Noted { fact: Fact::Forwarded { .. }, .. } => events.is_forwarded = true,
            TraceEvent::MessageSent { message, due, .. } => {
                events.flights.push(record.moment.time..*due);
                if *due <= rest.playhead().time && is_featured(message, &view, events.requests > 2)
                {
                    events.featured.push(record.moment.time..*due);
                }
            }
            _ => {}
        }
    }
    let earlier = played.view_at(before.playhead()).flights;
    events.flights.extend(earlier.values().map(|flight| flight.sent..flight.due));
    let waits = run.index().steps.waits(before.playhead()).iter();
    events.timers = waits
        .filter(|wait| wait.due <= rest.playhead().time)
        .map(|wait| wait.start..wait.due)
        .collect();
    events
}

pub fn faults(recording: &Recording, events: &Events, is_new: bool) -> Vec<String> {
    let either = |new: usize, known: usize| if is_new { new } else { known };
    let mut faults = Vec::new();
    let base = match events.requests {
        1 if events.timers.is_empty() && events.featured.is_empty() => either(4_000, 2_500),
        0 | 1 => either(9_000, 4_000),
        _ => either(10_000, 5_000),
    };
    let further = events.timers.len().saturating_sub(usize::from(events.requests < 2));
    let limit = base + (further + usize::from(events.is_forwarded)) * either(3_000, 1_000);
    if recording.millis() > limit.min(either(15_000, 6_000)) {
        faults.push(format!("it takes {} ms", recording.millis()));
    }
    // With so many timers, a conflict plays faster to stay within the limit of any action.
    let haste = if events.requests > 2 && events.timers.len() > 2 { 2 } else { 1 };
    for (what, all, least) in [
        ("a message", &events.featured, either(800, 400) / haste),
        ("a timer", &events.timers, either(1_000, 400) / haste),
    ] {
        let shortest = all.iter().map(|span| recording.millis_between(span.start, span.end)).min();
        faults.extend(
            shortest
                .filter(|millis| *millis < least)
                .map(|millis| format!("{what} takes {millis} ms")),
        );
    }
    let mut still = 0;
    for pair in recording.frames.windows(2) {
        let [last, now] = [0, 1].map(|index| pair[index].playhead().time);
        let moves = last < now
            && events.flights.iter().chain(&events.timers).any(|span| span.contains(&now));
        still = if moves { 0 } else { still + TICK };
        if still == either(600, 300) + TICK {
            faults.push(format!("nothing moves at {now}"));
        }
    }
    for line in recording.lines().iter().rev().skip(1) {
        let words =
            line.text.split(' ').filter(|word| word.contains(char::is_alphanumeric)).count();
        if line.millis + TICK < either(250 * words, 400) {
            faults.push(format!("{line:?} cannot be read"));
        }
    }
    faults
}

/// What the playback of a click has shown.
#[derive(Default)]
pub struct Timing {
    pub faults: Vec<String>,
    /// How many timers ran down.
    pub timers: usize,
}

/// Watches a click as a newcomer, and then a second time.
pub fn watch(visit: &Visit<'_>) -> Timing {
    let newcomer = Session::default()
        .reduce(Stored::Open { saved: Box::new(visit.before.saved()), is_own: true });
    let first = Recording::of(&newcomer, visit.action.clone());
    if first.frames.is_empty() || first.rest.mode() != Mode::Key {
        return Timing::default();
    }
    let again = Recording::of(&first.rest.reduce(Action::Undo), visit.action.clone());
    let events = events(&newcomer, &first.rest);
    let mut timing = Timing { faults: Vec::new(), timers: events.timers.len() };
    for (recording, is_new) in [(first, true), (again, false)] {
        assert_eq!(recording.rest.playhead(), visit.session.playhead(), "{}", visit.name());
        let faults = faults(&recording, &events, is_new);
        if !faults.is_empty() {
            let (name, lines) = (visit.name(), recording.lines());
            timing.faults.push(format!("times of {name} (new: {is_new}): {faults:?}\n  {lines:?}"));
        }
    }
    timing
}
