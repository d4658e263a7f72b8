//! Retries: a client that has heard nothing sends its request again under the same name (P37). The
//! paper does not mention them.
//!
//! ```text
//! c1 -> n1   put                n1 stores the write, but its reply is lost
//! c1 -> n1   put-again          n1 remembers the result and repeats its reply
//! c1 -> n2   put-again          n2 does not know the write, and stores it with a second dot
//! ```
//!
//! One process never gives a request two dots, but two processes may. Then both siblings have the
//! name of the request, and the next write of a client that has read them replaces both.

use alloc::collections::VecDeque;

use crate::collections::Map;
use crate::effect::{Effects, Fact};
use crate::id::{ClientId, RequestId};
use crate::message::{Hop, Message, Put, PutOutcome};
use crate::node::Node;

/// The number of write results that a node remembers for each client.
const OUTCOMES_REMEMBERED: usize = 128;

/// Whether a client or another node has tried a request before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Attempt {
    /// This is the first attempt.
    First,
    /// There was an earlier attempt, which may have stored the write.
    Again,
}

impl Attempt {
    /// The message for this attempt.
    pub(crate) fn put(self, put: Put) -> Message {
        match self {
            Attempt::First => Message::Put(put),
            Attempt::Again => Message::PutAgain(put),
        }
    }
}

/// A set of requests, one bit each. A duplicate can be arbitrarily late, so none is ever dropped.
#[derive(Clone, Debug, Default)]
struct RequestSet(Map<(u32, ClientId), u64>);

impl RequestSet {
    fn insert(&mut self, RequestId { client, operation }: RequestId) -> bool {
        let (word, bit) =
            (self.0.entry((operation / 64, client)).or_default(), 1 << (operation % 64));
        let is_new = *word & bit == 0;
        *word |= bit;
        is_new
    }

    fn contains(&self, RequestId { client, operation }: RequestId) -> bool {
        self.0.get(&(operation / 64, client)).is_some_and(|word| word >> (operation % 64) & 1 == 1)
    }
}

/// The requests that this process has seen, and the results of the last writes that it coordinated.
#[derive(Clone, Debug, Default)]
pub(super) struct RecentRequests {
    seen: RequestSet,
    coordinated: RequestSet,
    /// Oldest first.
    outcomes: Map<ClientId, VecDeque<(u32, PutOutcome)>>,
}

impl RecentRequests {
    /// Adds a request; false if it is known.
    pub(super) fn add(&mut self, request: RequestId) -> bool {
        self.seen.insert(request)
    }

    pub(super) fn set_outcome(&mut self, request: RequestId, outcome: &PutOutcome) {
        self.coordinated.insert(request);
        let outcomes = self.outcomes.entry(request.client).or_default();
        if outcomes.len() == OUTCOMES_REMEMBERED {
            outcomes.pop_front();
        }
        outcomes.push_back((request.operation, outcome.clone()));
    }

    pub(super) fn has_coordinated(&self, request: RequestId) -> bool {
        self.coordinated.contains(request)
    }

    fn outcome(&self, request: RequestId) -> Option<PutOutcome> {
        let mut outcomes = self.outcomes.get(&request.client)?.iter();
        outcomes.rfind(|(it, _)| *it == request.operation).map(|(_, outcome)| outcome.clone())
    }
}

impl Node {
    pub(super) fn on_put_again(&mut self, put: Put, effects: &mut Effects) {
        let request = put.request;
        if let Hop::HandedOn { by } = put.hop
            && !self.accept_forwarded(by, request, &put.key, effects)
        {
            return;
        }
        if let Some(outcome) = self.recent.outcome(request) {
            effects.note(Fact::ResponseResent { request });
            return self.reply_as_coordinator(&put, outcome, effects);
        }
        if self.recent.coordinated.contains(request) {
            effects.note(Fact::DuplicateIgnored { request });
            let forgotten = PutOutcome::Unknown { answers: 0, needed: put.needed };
            return Self::reply_put(request, put.key, forgotten, Hop::Direct, effects);
        }
        if self.writes.contains_key(&request) {
            return effects.note(Fact::DuplicateIgnored { request });
        }
        // This node has forwarded or refused the write before, or does not know it.
        self.recent.add(request);
        self.begin_put(put, Attempt::Again, &[], effects);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_outcomes_are_dropped_but_their_requests_stay_known() {
        let request = |operation| RequestId { client: ClientId(1), operation };
        let mut recent = RecentRequests::default();
        for operation in 1..=OUTCOMES_REMEMBERED as u32 + 1 {
            assert!(
                !recent.coordinated.contains(request(operation)) && recent.add(request(operation))
            );
            recent.set_outcome(request(operation), &PutOutcome::Unknown { answers: 1, needed: 2 });
        }
        assert!(recent.outcome(request(1)).is_none() && recent.outcome(request(2)).is_some());
        assert!(!recent.add(request(1)) && recent.coordinated.contains(request(1)));
    }
}
