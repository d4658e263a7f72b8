//! Divides a stretch of a run into beats, one for each caption.

use std::mem::discriminant;

use dynamo_analysis::overview::Mode;
use dynamo_core::Duration;
use dynamo_explain::phrases::overview::MANY_HOPS;
use dynamo_explain::steps::{Plot, is_takeover, noted};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, View};

use super::entries::{self, Entry, Subject, ends_step};
use super::features::{Feature, Motion};
use super::motions::{Motions, Span};
use super::{Showing, Topic};
use crate::playback::player::reading_time::{reading_time, time_to_read};

/// The time to recognize a known caption, in milliseconds.
pub(crate) const GLANCE: f64 = 400.0;
/// The part of a caption's time in which nothing has to move.
const STILL_SHARE: f64 = 0.1;

/// The order in which captions are left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// An earlier beat has said the same of other nodes.
    Repeated,
    Plain,
    /// It explains a timer, which also has a label.
    Waiting,
    /// It explains a featured message.
    Featured,
    /// An author's caption, or the result of a step in a script. Playback stands still for it.
    Required,
}

/// One caption, and the motion that it describes.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::playback::player) struct Beat {
    /// The record of the caption.
    pub record: Option<EventId>,
    /// The moment that represents it with reduced motion.
    pub still: Moment,
    /// What the viewer has seen after it.
    pub topics: Vec<Topic>,
    /// The time that the caption needs, in milliseconds.
    pub reading: f64,
    /// Whether its caption is also that of the picture at which playback rests.
    pub is_result: bool,
    /// Beats are compared by it: a viewer who has read a caption cannot tell whose record it is.
    pub(super) text: String,
    /// Whether that text is shown, and not what the record says of each frame.
    is_fixed: bool,
    pub(super) rank: Rank,
    pub(super) spans: Vec<Span>,
}

pub(super) fn of(showing: &Showing<'_>, motions: &Motions) -> Vec<Beat> {
    let run = &showing.runs[0];
    let entries = entries::of(showing, &motions.highlights);
    let mut cursor = run.get().cursor();
    let mut beats: Vec<Beat> = Vec::new();
    // Until then, the featured message of the last caption is in flight.
    let mut busy = None;
    let is_authored =
        |beat: &Beat| showing.authored.iter().any(|caption| caption.text == beat.text);
    for (index, entry) in entries.iter().enumerate() {
        let end = entries.get(index + 1).map_or(showing.end, |next| next.moment);
        cursor.seek(&run.get(), entry.moment);
        let mut beat = Beat::new(showing, motions, entry, end, cursor.view());
        let is_instant = end.time == entry.moment.time && index + 1 < entries.len();
        if is_instant && beat.rank < Rank::Required {
            continue;
        }
        let interrupts = Some(entry.moment.time) < busy && beat.rank == Rank::Plain;
        if beat.rank == Rank::Featured {
            busy = featured(motions, entry.moment).map(|motion| motion.end).max();
        }
        let is_repeated = beats.iter().any(|earlier| earlier.topics.first() == beat.topics.first());
        if is_repeated && beat.rank < Rank::Featured {
            beat.rank = Rank::Repeated;
        }
        // Known details would flash by, and distract from what the request is about.
        let is_detail = showing.is_request
            && !motions.is_healthy
            && beat.rank < Rank::Featured
            && beat.topics.first().is_some_and(|topic| showing.seen.contains(topic))
            && !entry.record.is_some_and(|record| ends_step(&run.index().steps, record));
        // A glance at a further timeout would take the place of the one that mattered.
        let passage = run.index().steps.passage(entry.moment);
        let is_known_fallback = beat.reading <= GLANCE
            && beat.rank < Rank::Required
            && passage.is_some_and(|passage| matches!(passage.plot, Plot::Fallback { .. }));
        let follows_takeover = showing.is_request
            && beats.iter().any(|earlier| earlier.topics.first() == Some(&Topic::Takeover));
        // Overlapping steps take turns, but their author's captions must not.
        let is_said = !matches!(entry.subject, Subject::Authored(_))
            && is_authored(&beat)
            && beats.iter().any(|earlier| earlier.text == beat.text);
        match beats.last_mut() {
            Some(last) if is_said && is_authored(last) => last.absorb(beat),
            Some(last) if is_known_fallback && follows_takeover => last.absorb(beat),
            // Nothing is drawn before the first highlight, so a caption there would only flash.
            Some(last) if last.is_silent() && matches!(entry.subject, Subject::Highlight(_)) => {
                beat.spans.splice(..0, last.spans.drain(..));
                *last = beat;
            }
            Some(last) if is_detail && last.rank != Rank::Waiting => last.absorb(beat),
            Some(last) if last.text == beat.text || interrupts => last.absorb(beat),
            _ => beats.push(beat),
        }
    }
    if showing.rests {
        cursor.seek(&run.get(), showing.end);
        let result = text(showing, cursor.view(), run.index().steps.paused(showing.end));
        if let [only] = &mut beats[..]
            && only.is_silent()
            && !showing.watched.shows_every_step()
        {
            (only.text, only.is_fixed) = (result.clone().unwrap_or_default(), true);
        }
        for beat in &mut beats {
            beat.is_result = result.as_ref() == Some(&beat.text);
        }
    }
    beats
}

/// The caption of a view in the mode that is watched.
fn text(showing: &Showing<'_>, view: &View, record: Option<EventId>) -> Option<String> {
    let watched = showing.watched;
    showing.runs[0].caption_in(
        watched.mode,
        view,
        watched.pick.as_ref(),
        watched.viewer(),
        record,
        None,
    )
}

/// The featured messages that are sent at a moment.
fn featured(motions: &Motions, sent: Moment) -> impl Iterator<Item = &Motion> {
    let messages = motions.all.iter().filter(|motion| !motion.is_timer());
    messages.filter(move |motion| motion.feature.is_some() && motion.start == sent.time)
}

impl Beat {
    fn new(
        showing: &Showing<'_>,
        motions: &Motions,
        entry: &Entry<'_>,
        end: Moment,
        view: &View,
    ) -> Beat {
        let Entry { moment: start, record, subject } = *entry;
        let caption = showing.runs[0].caption(view, record);
        let (steps, run) = (&showing.runs[0].index().steps, showing.runs[0].get());
        let passage = steps.passage(start).filter(|passage| Some(passage.record) == record);
        let topic =
            passage.map(|passage| Topic::Passage(discriminant(&passage.plot))).or_else(|| {
                if is_takeover(run.trace(), record?) {
                    return Some(Topic::Takeover);
                }
                let step = steps.step_of(record?).map(|step| step.kind);
                if let Some((name, _)) = run.trace().message(record?) {
                    return Some(Topic::Message { step, kind: name.kind });
                }
                let record = run.trace().get(record?)?;
                let fact = noted(record).map(|(_, fact)| discriminant(fact));
                Some(Topic::Cue { step, event: discriminant(&record.event), fact })
            });
        let is_narrated = caption.as_ref().is_some_and(|caption| caption.is_narrated);
        let rank = match passage.map(|passage| &passage.plot) {
            _ if is_narrated => Rank::Required,
            Some(Plot::Unanswered { .. } | Plot::HintWaits { .. } | Plot::GivesUp { .. }) => {
                Rank::Waiting
            }
            Some(_) => Rank::Featured,
            None if !showing.is_action && record.is_some_and(|id| ends_step(steps, id)) => {
                Rank::Required
            }
            None if topic == Some(Topic::Takeover) => Rank::Featured,
            None if featured(motions, start).next().is_some() => Rank::Featured,
            None => Rank::Plain,
        };
        let text = caption.map(|caption| caption.text).unwrap_or_default();
        let reading = match topic {
            _ if record == showing.read => 0.0,
            _ if is_narrated => time_to_read(&text),
            Some(topic) if showing.seen.contains(&topic) => GLANCE,
            _ => reading_time(&text),
        };
        let begun =
            motions.all.iter().filter(|motion| (start.time..end.time).contains(&motion.start));
        let topics =
            topic.into_iter().chain(begun.filter_map(|motion| motion.feature.map(Topic::Motion)));
        // A passage begins just before its messages are sent or its timer is drawn.
        let still =
            passage.map_or(start, |_| Moment::at(start.time + Duration::micros(2)).min(end));
        let spans = motions.spans(showing, start, end);
        let cue = Beat {
            record,
            still,
            topics: topics.collect(),
            reading,
            is_result: false,
            text,
            is_fixed: false,
            rank,
            spans,
        };
        match subject {
            Subject::Authored(text) => {
                let reading = time_to_read(text);
                Beat { reading, text: text.into(), is_fixed: true, rank: Rank::Required, ..cue }
            }
            _ if is_narrated => Beat { is_fixed: showing.watched.mode != Mode::Key, ..cue },
            Subject::Cue if showing.watched.mode == Mode::Key => cue,
            // The caption on screen stays until something is drawn.
            Subject::Cue => {
                let shown =
                    showing.last_text.map(String::from).or_else(|| self::text(showing, view, None));
                Beat { reading: 0.0, ..cue.reworded(shown.unwrap_or_default(), Rank::Plain, None) }
            }
            Subject::Result => {
                let state = self::text(showing, view, None).unwrap_or_default();
                cue.reworded(state, Rank::Required, None)
            }
            Subject::Highlight(highlight) => {
                let topic = Topic::Highlight(highlight.feature);
                let beat = cue.reworded(highlight.text.clone(), Rank::Featured, Some(topic));
                let reading = if showing.seen.contains(&topic) { GLANCE } else { beat.reading };
                Beat { reading, still: highlight.still().min(end), ..beat }
            }
        }
    }

    /// This beat with its motion, but under another caption than its record's, which the viewer
    /// then has not seen.
    fn reworded(mut self, text: String, rank: Rank, topic: Option<Topic>) -> Beat {
        self.topics.retain(|topic| matches!(topic, Topic::Motion(_)));
        self.topics.extend(topic);
        Beat { reading: reading_time(&text), text, is_fixed: true, rank, ..self }
    }

    /// Its caption, unless that is its record's.
    pub(crate) fn fixed_caption(&self) -> Option<&str> {
        self.is_fixed.then_some(&self.text)
    }

    /// Whether nothing moves in it, and playback need not stand still for it.
    fn is_silent(&self) -> bool {
        self.rank < Rank::Required && self.slowest_motion() == 0.0
    }

    fn names_hops(&self) -> bool {
        self.topics
            .iter()
            .any(|topic| matches!(topic, Topic::Highlight(Feature::Hop | Feature::LostHop)))
    }

    /// The real time of its spans, in milliseconds.
    pub(crate) fn motion(&self) -> f64 {
        self.spans.iter().map(|span| span.millis).sum()
    }

    fn slowest_motion(&self) -> f64 {
        self.spans.iter().map(|span| span.most).sum()
    }

    /// Whether it has enough motion to fill some time.
    pub(super) fn can_last(&self, millis: f64) -> bool {
        self.slowest_motion() >= millis * (1.0 - STILL_SHARE)
    }

    /// Goes on through the next beat.
    pub(super) fn absorb(&mut self, next: Beat) {
        if self.names_hops() && next.names_hops() {
            self.text = MANY_HOPS.into();
            self.reading = self.reading.min(reading_time(MANY_HOPS));
        }
        self.spans.extend(next.spans);
        self.topics.extend(next.topics);
    }

    /// Slows its motion until the caption can be read. If that is not enough, its first picture stays.
    pub(super) fn stretch(&mut self) {
        let missing = (self.reading - self.motion()).max(0.0);
        let moving: f64 =
            self.spans.iter().filter(|span| span.most > 0.0).map(|span| span.millis).sum();
        let slowest = self.slowest_motion();
        let added = missing.min(slowest - moving).max(0.0);
        for span in self.spans.iter_mut().filter(|span| span.most > 0.0) {
            span.millis += added * span.most / slowest;
        }
        let start = self.spans[0].start;
        self.spans
            .insert(0, Span { start, end: start, millis: missing - added, least: 0.0, most: 0.0 });
    }

    /// The moment after some real time and the rate there, unless the beat is over.
    pub(crate) fn at(&self, mut elapsed: f64) -> Option<(Moment, f64)> {
        for span in &self.spans {
            if elapsed < span.millis {
                let rate = span.simulated() / span.millis;
                let time = span.start.time + Duration::micros((rate * elapsed * 1_000.0) as u64);
                return Some((Moment::at(time).max(span.start), rate));
            }
            elapsed -= span.millis;
        }
        None
    }
}
