//! What moves on the stage, and how much real time that takes without any caption.

use dynamo_analysis::overview::Mode;
use dynamo_core::id::Subject;
use dynamo_core::{Fact, Message};
use dynamo_explain::steps::{Plot, StepKind, Steps};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Time, TraceEvent, hold};

use super::features::{Feature, Flight, Motion, feature};
use super::highlights::{self, Highlight};
use super::{Showing, Times, Topic};
use crate::playback::player::speed::SLOWEST;
use crate::trace::shared::SharedRun;

/// The real time of a message's flight, in milliseconds. A quick one takes less.
const HOP: f64 = 360.0;
/// The least time of a featured message and of a timer, with a frame to spare.
const FEATURED: Times = Times { new: 850.0, known: 430.0 };
const TIMER: Times = Times { new: 1_050.0, known: 430.0 };
/// A motion that takes longer seems to stand still.
const CRAWL: f64 = 4_000.0;
/// The longest time of a highlight, however many messages follow each other in it.
const HIGHLIGHT: Times = Times { new: 3_400.0, known: 2_000.0 };
/// The longest time of a stretch without motion, within an action and in a script.
const GAP: f64 = 80.0;
const SCRIPT_GAP: f64 = 250.0;

/// A stretch of the run that plays at one rate.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Span {
    pub start: Moment,
    pub end: Moment,
    /// Its real time, and the bounds of that. The upper one is zero if nothing moves.
    pub millis: f64,
    pub least: f64,
    pub most: f64,
}

pub(crate) struct Motions {
    pub all: Vec<Motion>,
    pub highlights: Vec<Highlight>,
    /// Whether they include no timer and no featured message.
    pub is_healthy: bool,
    /// The timers after the first, and one more if a request is forwarded.
    pub detours: usize,
}

impl Motion {
    pub(crate) fn is_timer(&self) -> bool {
        matches!(self.feature, Some(Feature::Timeout | Feature::HintTimer))
    }

    fn least(&self, showing: &Showing<'_>) -> f64 {
        let times = if self.is_timer() { TIMER } else { FEATURED };
        self.feature.map_or(0.0, |feature| times.of(feature, showing))
    }
}

impl Times {
    fn of(self, feature: Feature, showing: &Showing<'_>) -> f64 {
        if showing.seen.contains(&Topic::Motion(feature)) { self.known } else { self.new }
    }
}

impl Motions {
    pub(crate) fn of(showing: &Showing<'_>) -> Motions {
        let mut motions =
            Motions { all: Vec::new(), highlights: Vec::new(), is_healthy: true, detours: 0 };
        for (index, run) in showing.runs.iter().enumerate() {
            let flights = motions.flights(run, showing);
            let highlights = highlights::of(showing, run, &flights);
            motions.all.extend(highlights.iter().flat_map(|highlight| highlight.motions.clone()));
            if index == 0 {
                motions.highlights = highlights;
            }
            if showing.watched.mode != Mode::Key {
                continue;
            }
            motions.add_messages(run, showing, &flights);
            let waits = run.index().steps.waits(showing.start).iter();
            for wait in waits.take_while(|wait| wait.start < showing.end.time) {
                let feature =
                    Some(if wait.is_for_hint() { Feature::HintTimer } else { Feature::Timeout });
                motions.all.push(Motion { start: wait.start, end: wait.due, feature });
            }
        }
        // What is still under way at the end belongs to the next action.
        let ended = || motions.all.iter().filter(|motion| motion.end <= showing.end.time);
        motions.detours += ended().filter(|motion| motion.is_timer()).skip(1).count();
        motions.is_healthy = ended().all(|motion| motion.feature.is_none());
        motions
    }

    /// The messages that move, in the order of their sending. Also notes a forwarded request.
    fn flights(&mut self, run: &SharedRun, showing: &Showing<'_>) -> Vec<Flight> {
        let played = run.get();
        let trace = played.trace();
        let mut flights: Vec<(EventId, Time)> = Vec::new();
        trace.show(run.events_at(showing.start), run.events_at(showing.end), |_, record| {
            match record.event {
                TraceEvent::MessageArrived { sent } | TraceEvent::MessageLost { sent, .. } => {
                    flights.push((sent, record.moment.time));
                }
                TraceEvent::Noted {
                    fact: Fact::Forwarded { .. } | Fact::CoordinatorChosen { .. },
                    ..
                } => self.detours = 1,
                _ => {}
            }
        });
        let last = played.view_at(showing.end);
        flights.extend(last.flights.iter().map(|(sent, flight)| (*sent, flight.due)));
        flights.sort_unstable();
        let moving = flights.into_iter().filter(|(_, end)| !hold::is_held(*end));
        moving
            .filter_map(|(id, end)| Some(Flight { id, start: trace.get(id)?.moment, end }))
            .collect()
    }

    /// Adds the messages that One key draws.
    fn add_messages(&mut self, run: &SharedRun, showing: &Showing<'_>, flights: &[Flight]) {
        let (steps, played) = (&run.index().steps, run.get());
        let last = played.view_at(showing.end);
        for &Flight { id, start, end } in flights {
            let Some((_, message)) = played.trace().message(id) else { continue };
            if highlights::is_left_to_trees(showing, message) || !is_followed(steps, start, message)
            {
                continue;
            }
            // With last write wins, the puts of a conflict are stages of their own.
            let plot = steps.passage(start).map(|passage| &passage.plot);
            let is_conflict = showing.later_stages > 0
                || matches!(plot, Some(Plot::BothWrite { .. } | Plot::BothKept { .. }));
            let feature = feature(&last, message, is_conflict)
                .or_else(|| leads_to_repair(steps, start, message).then_some(Feature::Repair));
            self.all.push(Motion { start: start.time, end, feature });
        }
    }

    /// The spans between two moments, of which there is at least one.
    pub(crate) fn spans(&self, showing: &Showing<'_>, start: Moment, end: Moment) -> Vec<Span> {
        let mut spans = self.unlimited_spans(showing, start, end);
        for highlight in self.highlights.iter().filter(|it| it.start < end && start.time < it.end) {
            let whole = self.unlimited_spans(showing, highlight.start, Moment::at(highlight.end));
            let millis: f64 = whole.iter().map(|span| span.millis).sum();
            let factor = (HIGHLIGHT.of(highlight.feature, showing) / millis).min(1.0);
            for span in spans.iter_mut().filter(|span| highlight.contains(span.start.time)) {
                span.millis *= factor;
                span.least *= factor;
            }
        }
        spans
    }

    fn unlimited_spans(&self, showing: &Showing<'_>, start: Moment, end: Moment) -> Vec<Span> {
        let edges = self.all.iter().flat_map(|motion| [motion.start, motion.end]);
        let mut edges: Vec<_> =
            edges.filter(|time| start.time < *time && *time < end.time).collect();
        edges.sort_unstable();
        edges.dedup();
        let edges = edges.into_iter().map(Moment::at);
        let mut spans: Vec<Span> = ([start].into_iter().chain(edges.clone()))
            .zip(edges.chain([end]))
            .map(|(start, end)| Span { start, end, millis: 0.0, least: 0.0, most: 0.0 })
            .collect();
        for motion in &self.all {
            let (whole, least) = (millis(motion.start, motion.end), motion.least(showing));
            let usual = HOP.min(whole * SLOWEST) / showing.pace;
            let first = spans.partition_point(|span| span.start.time < motion.start);
            for span in spans[first..].iter_mut().take_while(|span| span.start.time < motion.end) {
                let part = span.simulated() / whole;
                span.least = span.least.max(part * least);
                span.millis = span.millis.max(part * usual).max(span.least);
                span.most = span.most.max(part * CRAWL);
            }
        }
        let gap = if showing.is_action { GAP } else { SCRIPT_GAP };
        for span in spans.iter_mut().filter(|span| span.most == 0.0) {
            span.millis = gap.min(span.simulated() * SLOWEST) / showing.pace;
        }
        spans
    }
}

impl Span {
    /// Its simulation time, in milliseconds.
    pub(crate) fn simulated(&self) -> f64 {
        millis(self.start.time, self.end.time)
    }
}

fn millis(start: Time, end: Time) -> f64 {
    end.since(start).as_micros() as f64 / 1_000.0
}

/// Background messages pass at any speed, unless a caption is about them.
fn is_followed(steps: &Steps, sent: Moment, message: &Message) -> bool {
    match message {
        Message::Ping(_) | Message::Pong(_) => steps.passage(sent).is_some_and(
            |passage| matches!(&passage.plot, Plot::HintWaits { wait, .. } if wait.due <= sent.time),
        ),
        Message::Compare(_) | Message::Hashes(_) => (steps.all().get(steps.over(sent)))
            .is_some_and(|step| step.kind == StepKind::Comparison && step.start <= sent),
        Message::Mend(_) => true,
        _ => !message.is_background(),
    }
}

/// The replies show why a get repairs. If the coordinator itself is stale, they carry the repair.
fn leads_to_repair(steps: &Steps, sent: Moment, message: &Message) -> bool {
    let (Message::ReadReply(_), Subject::Request(get)) = (message, message.subject()) else {
        return false;
    };
    let mut later = steps.all()[steps.over(sent)..].iter();
    later.any(|step| step.kind == StepKind::ReadRepair && step.requests.contains(&get))
}
