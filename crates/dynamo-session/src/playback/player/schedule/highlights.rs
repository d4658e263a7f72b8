//! What All keys, Gossip and the Merkle view are watched for. A highlight is a group of messages
//! with one caption, which is true for as long as they move.

mod gossip;
mod keys;
mod trees;

use dynamo_analysis::overview::Mode;
use dynamo_core::Duration;
use dynamo_sim::{Moment, Time};

use super::Showing;
use super::features::{Feature, Flight, Motion};
use crate::trace::shared::SharedRun;
pub(crate) use trees::is_left_to_trees;

pub(crate) struct Highlight {
    pub start: Moment,
    pub end: Time,
    pub feature: Feature,
    pub text: String,
    /// There is at least one.
    pub motions: Vec<Motion>,
}

/// The highlights among the flights of a run, in order. They do not overlap.
pub(crate) fn of(showing: &Showing<'_>, run: &SharedRun, flights: &[Flight]) -> Vec<Highlight> {
    let mut parts = match showing.watched.mode {
        _ if showing.watched.shows_every_step() => return Vec::new(),
        Mode::Key | Mode::Keys => keys::writes(showing, run, flights),
        Mode::Gossip => gossip::evidence(showing, run, flights),
    };
    let rounds = match showing.watched.mode {
        Mode::Gossip => gossip::hops(showing, run),
        _ if showing.watched.has_trees => trees::levels(showing, run, flights),
        _ => Vec::new(),
    };
    for round in rounds {
        parts.insert(parts.partition_point(|part| part.start <= round.start), round);
    }
    let mut all: Vec<Highlight> = Vec::new();
    for part in parts {
        match all.last_mut() {
            Some(last) if last.text == part.text || part.start.time < last.end => {
                last.end = last.end.max(part.end);
                last.motions.extend(part.motions);
            }
            _ => all.push(Highlight { start: part.start.max(showing.start), ..part }),
        }
    }
    all
}

impl Highlight {
    fn new(start: Moment, end: Time, feature: Feature, text: String) -> Highlight {
        let motions = vec![Motion { start: start.time, end, feature: Some(feature) }];
        Highlight { start, end, feature, text, motions }
    }

    fn add(&mut self, start: Time, end: Time, feature: Feature) {
        self.end = self.end.max(end);
        self.motions.push(Motion { start, end, feature: Some(feature) });
    }

    pub(crate) fn contains(&self, time: Time) -> bool {
        (self.start.time..self.end).contains(&time)
    }

    /// The moment that represents it: what a round has added, or else a message halfway.
    pub(crate) fn still(&self) -> Moment {
        if self.feature.is_round() {
            return Moment::at(self.end + Duration::micros(1));
        }
        let Motion { start, end, .. } = self.motions[self.motions.len() / 2];
        Moment::at(Time(start.as_micros().midpoint(end.as_micros())))
    }
}
