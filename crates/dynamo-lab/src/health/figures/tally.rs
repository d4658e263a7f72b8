//! The outcomes of some clients' requests, and their shares.

use dynamo_check::audit::health::ClientOutcome;
use dynamo_core::ClientId;
use dynamo_sim::english;
use dynamo_sim::trace::EventId;

use super::FigureCell;
use crate::health::{Interval, Timeline};
use crate::picture::percent;

/// How many requests were ok, stale and failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    counts: [u64; 3],
    /// The reads that could have been stale.
    reads: u64,
    latest: [Option<EventId>; 3],
}

impl Timeline {
    /// The requests of these clients in the counted period.
    pub fn tally(&self, clients: &[ClientId]) -> Tally {
        Tally::of(clients.iter().filter_map(|client| self.by_client.get(client)))
    }
}

impl Tally {
    pub(super) fn of<'a>(parts: impl IntoIterator<Item = &'a Interval>) -> Tally {
        let mut sum = Tally::default();
        for part in parts {
            sum.reads += part.reads;
            for outcome in 0..sum.counts.len() {
                sum.counts[outcome] += part.counts[outcome];
                sum.latest[outcome] = sum.latest[outcome].max(part.latest[outcome]);
            }
        }
        sum
    }

    /// The number of requests with an outcome.
    pub fn count(&self, outcome: ClientOutcome) -> u64 {
        self.counts[outcome as usize]
    }

    /// What has gone wrong, the more frequent first.
    pub fn harms(&self) -> Vec<ClientOutcome> {
        let mut harms = vec![ClientOutcome::Failed, ClientOutcome::Stale];
        harms.retain(|outcome| self.count(*outcome) > 0);
        harms.sort_by_key(|outcome| std::cmp::Reverse(self.count(*outcome)));
        harms
    }

    /// The number of requests that could have had an outcome.
    pub fn candidates(&self, outcome: ClientOutcome) -> u64 {
        if outcome == ClientOutcome::Stale { self.reads } else { self.counts.iter().sum() }
    }

    /// The share of an outcome. It is 100% only if it has no exception.
    pub fn percent(&self, outcome: ClientOutcome) -> String {
        let count = self.count(outcome);
        let candidates = self.candidates(outcome);
        match percent(count as f64 / candidates.max(1) as f64) {
            rounded if rounded == "100%" && count < candidates => ">99%".into(),
            rounded => rounded,
        }
    }

    /// The two counts of that share: `90 of 270`.
    pub fn fraction(&self, outcome: ClientOutcome) -> String {
        let [count, candidates] =
            [self.count(outcome), self.candidates(outcome)].map(english::thousands);
        format!("{count} of {candidates}")
    }

    pub(super) fn cell(&self, outcome: ClientOutcome) -> FigureCell {
        match (self.count(outcome), self.candidates(outcome)) {
            (_, 0) => FigureCell { value: "–".into(), ..FigureCell::default() },
            (0, _) => FigureCell { value: "none".into(), ..FigureCell::default() },
            _ => FigureCell {
                value: self.percent(outcome),
                detail: self.fraction(outcome),
                harm: Some(outcome),
                example: self.latest[outcome as usize],
            },
        }
    }
}
