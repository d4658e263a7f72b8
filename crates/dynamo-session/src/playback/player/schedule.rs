//! The schedule of automatic playback: which moment and caption are shown after how much
//! real time. It is a pure function of the run and of what the viewer has seen.
//!
//! A schedule is a sequence of *beats*. A beat is one caption with the motion that it describes,
//! and that motion is slowed until the caption can be read. One key has a beat for each cue of a
//! step. The other modes draw less, and have one for each of their *highlights*.

mod beats;
mod entries;
mod features;
mod highlights;
mod motions;

use std::mem::Discriminant;

use dynamo_core::Fact;
use dynamo_core::message::MessageKind;
use dynamo_explain::steps::{Plot, StepKind};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, TraceEvent};

use super::Watched;
use super::authored::Authored;
use crate::trace::shared::SharedRun;
pub(super) use beats::GLANCE;
use beats::{Beat, Rank};
use features::Feature;
use motions::Motions;

/// A length of real time in milliseconds, for a viewer to whom something is new or known.
#[derive(Clone, Copy)]
struct Times {
    new: f64,
    known: f64,
}

/// The limits of a healthy request, of an action with more to show, and of any action.
const HEALTHY: Times = Times { new: 4_000.0, known: 2_500.0 };
const EVENTFUL: Times = Times { new: 9_000.0, known: 4_000.0 };
const LONGEST: Times = Times { new: 15_000.0, known: 6_000.0 };
/// What forwarding and each further timer add to a limit.
const DETOUR: Times = Times { new: 3_000.0, known: 1_000.0 };
/// Playback ends with a whole frame, so a schedule stays this far below its limit.
const MARGIN: f64 = 40.0;
/// The part of the shorter limit that messages take at most, unless a caption slows them.
const MOTION_SHARE: f64 = 0.75;
/// The part of a limit that is kept for a later stage of an action. The last one is a get, and
/// those before it are puts, which can have timers and hints.
const STAGE_SHARE: f64 = 0.16;
const PUT_SHARE: f64 = 0.42;

/// What a viewer can have seen, whichever nodes and versions it involved.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Topic {
    Cue {
        step: Option<StepKind>,
        event: Discriminant<TraceEvent>,
        fact: Option<Discriminant<Fact>>,
    },
    Message {
        step: Option<StepKind>,
        kind: MessageKind,
    },
    Passage(Discriminant<Plot>),
    Takeover,
    Highlight(Feature),
    Motion(Feature),
}

/// What is to be played, and for whom.
pub(super) struct Showing<'a> {
    /// The run that has the captions, and any that is drawn beside it.
    pub runs: &'a [SharedRun],
    pub watched: &'a Watched,
    pub start: Moment,
    pub end: Moment,
    /// The captions of an author that are due in between.
    pub authored: &'a [Authored],
    /// Whether playback rests at the end, where the last caption can be read at leisure.
    pub rests: bool,
    /// The caption that has been read at the start.
    pub read: Option<EventId>,
    /// Its text, if that was not its record's.
    pub last_text: Option<&'a str>,
    pub seen: &'a [Topic],
    /// How many times faster than usual messages move.
    pub pace: f64,
    /// Whether it is the result of one click. A script instead pauses on the result of each step.
    pub is_action: bool,
    /// Whether that click is a request, whatever else the cluster is busy with.
    pub is_request: bool,
    /// How many stages of the action follow.
    pub later_stages: usize,
    /// In free play, how the action was asked for.
    pub click: Option<Click>,
}

/// An action of free play.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Click {
    /// The part of its limit that earlier stages have taken.
    pub spent: f64,
    /// How many topics had been seen before it.
    pub known: usize,
}

#[derive(Debug, PartialEq)]
pub(super) struct Schedule {
    /// There is at least one.
    pub beats: Vec<Beat>,
    /// The part of the action's limit that they take.
    pub share: f64,
}

impl Showing<'_> {
    pub(crate) fn schedule(&self) -> Schedule {
        let motions = Motions::of(self);
        let mut beats = beats::of(self, &motions);
        while let Some(index) = unreadable(&beats) {
            drop_caption(&mut beats, index);
        }
        let share = self.limits(&motions).map_or(0.0, |limits| self.shorten(&mut beats, limits));
        for index in 0..beats.len() {
            beats[index].reading = reading(&beats, index);
            beats[index].stretch();
        }
        Schedule { beats, share }
    }

    fn limits(&self, motions: &Motions) -> Option<Times> {
        let Some(click) = self.click else { return self.is_action.then_some(LONGEST) };
        // The number of hops and levels grows with the cluster and its keys.
        let has_rounds = motions.highlights.iter().any(|highlight| highlight.feature.is_round());
        if has_rounds || !self.is_action || self.later_stages > 0 || click.spent > 0.0 {
            return Some(LONGEST);
        }
        let base = if self.is_request && motions.is_healthy { HEALTHY } else { EVENTFUL };
        let detours = motions.detours as f64;
        Some(Times {
            new: (base.new + detours * DETOUR.new).min(LONGEST.new),
            known: (base.known + detours * DETOUR.known).min(LONGEST.known),
        })
    }

    /// Fits the beats into what the other stages leave of a limit, and returns their part of it.
    fn shorten(&self, beats: &mut Vec<Beat>, limits: Times) -> f64 {
        let mut topics = beats.iter().flat_map(|beat| &beat.topics);
        let limit =
            if topics.all(|topic| self.seen.contains(topic)) { limits.known } else { limits.new };
        let left = 1.0 - self.click.map_or(0.0, |click| click.spent);
        let puts = self.later_stages.saturating_sub(1) as f64;
        let most = (left - STAGE_SHARE * self.later_stages as f64).max(STAGE_SHARE);
        let share = (most - (PUT_SHARE - STAGE_SHARE) * puts).max(STAGE_SHARE);
        let motion: f64 = beats.iter().map(Beat::motion).sum();
        hasten(beats, (MOTION_SHARE * share * limits.known / motion).min(1.0), 1.0);
        fit(beats, share * limit - MARGIN, most * limit - MARGIN);
        (length(beats) + MARGIN) / limit
    }
}

/// The time that a beat needs for its caption.
fn reading(beats: &[Beat], index: usize) -> f64 {
    let beat = &beats[index];
    if beat.is_result && index + 1 == beats.len() { 0.0 } else { beat.reading }
}

fn length(beats: &[Beat]) -> f64 {
    (0..beats.len()).map(|index| beats[index].motion().max(reading(beats, index))).sum()
}

/// A caption to leave out, because it or the one before it would be read while nothing moves.
fn unreadable(beats: &[Beat]) -> Option<usize> {
    let is_short = |index: &usize| {
        beats[*index].rank < Rank::Required && !beats[*index].can_last(reading(beats, *index))
    };
    (0..beats.len()).filter(is_short).find_map(|index| {
        let yields =
            |next: &Beat| next.rank < beats[index].rank || index == 0 && next.rank == Rank::Plain;
        match beats.get(index + 1) {
            Some(next) if yields(next) => Some(index + 1),
            _ => (index > 0).then_some(index),
        }
    })
}

/// The caption before it stays instead.
fn drop_caption(beats: &mut Vec<Beat>, index: usize) {
    let dropped = beats.remove(index);
    beats[index - 1].absorb(dropped);
    if beats.get(index).is_some_and(|next| next.text == beats[index - 1].text) {
        drop_caption(beats, index);
    }
}

/// Meets a limit with fewer captions, and only then with faster motion. Hints and timers keep
/// their time up to a length of `most`.
fn fit(beats: &mut Vec<Beat>, limit: f64, most: f64) {
    const FASTER: f64 = 0.9;
    const ROUNDS: usize = 12;
    // A late reply after the result is not worth a caption before it.
    if length(beats) > limit
        && let [.., result @ Beat { is_result: true, .. }] = &mut beats[..]
    {
        hasten(std::slice::from_mut(result), 0.5, 1.0);
    }
    for round in 0..4 * ROUNDS {
        while length(beats) > limit {
            let costs_time = |index: &usize| {
                beats[*index].rank < Rank::Required
                    && reading(beats, *index) > beats[*index].motion()
            };
            let costly = (1..beats.len()).rev().filter(costs_time);
            let Some(index) = costly.min_by_key(|index| beats[*index].rank) else { break };
            drop_caption(beats, index);
        }
        if length(beats) <= if round < ROUNDS { limit } else { most } {
            return;
        }
        // Hints and timers keep their time for as long as other messages can give way.
        hasten(beats, FASTER, if round < ROUNDS { 1.0 } else { FASTER });
    }
    // A single caption is too long for the limit, which only an author's may exceed.
    if beats[0].rank < Rank::Required {
        beats[0].reading = beats[0].reading.min(limit);
    }
}

fn hasten(beats: &mut [Beat], usual: f64, least: f64) {
    for span in beats.iter_mut().flat_map(|beat| &mut beat.spans) {
        span.least *= least;
        span.millis = (span.millis * usual).max(span.least);
    }
}
