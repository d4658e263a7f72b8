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
use crate::message::{Get, Hop, Message, Put, PutOutcome};
use crate::node::Node;

/// The number of requests that a node remembers of each client.
const REQUESTS_REMEMBERED: usize = 128;

/// Whether a client or another node has tried a request before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attempt {
    /// This is the first attempt.
    First,
    /// There was an earlier attempt, which may have stored the write.
    Again,
}

impl Attempt {
    /// The message for this attempt.
    pub fn put(self, put: Put) -> Message {
        match self {
            Attempt::First => Message::Put(put),
            Attempt::Again => Message::PutAgain(put),
        }
    }
}

/// The last requests of every client, with the results of the writes that this node coordinated.
#[derive(Clone, Debug, Default)]
pub(super) struct RecentRequests {
    /// Sorted by the client's number for the request.
    by_client: Map<ClientId, VecDeque<(u32, Option<PutOutcome>)>>,
}

impl RecentRequests {
    /// Adds a request; false if it is known.
    pub(super) fn add(&mut self, request: RequestId) -> bool {
        let recent = self.by_client.entry(request.client).or_default();
        let Err(place) = find(recent, request) else { return false };
        recent.insert(place, (request.operation, None));
        if recent.len() > REQUESTS_REMEMBERED {
            recent.pop_front();
        }
        true
    }

    pub(super) fn set_outcome(&mut self, request: RequestId, outcome: &PutOutcome) {
        if let Some(recent) = self.by_client.get_mut(&request.client)
            && let Ok(place) = find(recent, request)
        {
            recent[place].1 = Some(outcome.clone());
        }
    }

    fn outcome(&self, request: RequestId) -> Option<PutOutcome> {
        let recent = self.by_client.get(&request.client)?;
        recent[find(recent, request).ok()?].1.clone()
    }
}

/// The index of a request, or the index at which to insert it.
fn find(recent: &VecDeque<(u32, Option<PutOutcome>)>, request: RequestId) -> Result<usize, usize> {
    recent.binary_search_by_key(&request.operation, |(operation, _)| *operation)
}

impl Node {
    pub(super) fn on_put_again(&mut self, put: Put, effects: &mut Effects) {
        let request = put.request;
        if let Hop::HandedOn { by } = put.hop {
            effects.send(by, Message::Taken(request));
        }
        if let Some(outcome) = self.recent.outcome(request) {
            effects.note(Fact::AnswersAgain { request });
            return Self::reply_put(request, put.key, outcome, put.hop, effects);
        }
        if self.writes.contains_key(&request) {
            return effects.note(Fact::KnowsAlready { request });
        }
        // This node has forwarded or refused the write before, or does not know it.
        self.recent.add(request);
        self.begin_put(put, Attempt::Again, &[], effects);
    }

    /// A read has no effect, so it can be repeated.
    pub(super) fn on_get_again(&mut self, get: Get, effects: &mut Effects) {
        let request = get.request;
        if self.reads.contains_key(&request) {
            return effects.note(Fact::KnowsAlready { request });
        }
        self.recent.add(request);
        self.begin_get(get, effects);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn so_many_requests_of_a_client_are_remembered_and_not_one_more() {
        let request = |operation| RequestId { client: ClientId(1), operation };
        let most = REQUESTS_REMEMBERED as u32;
        let mut recent = RecentRequests::default();
        assert!((1..=most).all(|operation| recent.add(request(operation))));
        assert!(!recent.add(request(1)), "the first of so many is known");
        assert!(recent.add(request(most + 1)));
        assert!(!recent.add(request(2)) && recent.add(request(1)), "only the first was forgotten");
    }
}
