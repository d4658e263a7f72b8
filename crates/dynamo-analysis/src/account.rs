//! What happened to one request. Every text about a request is written from its [`Account`].
//!
//! ```text
//! Account   its attempts, and how it ended for the client
//! Attempt   a coordinator, the nodes that it contacted, a tally for each ring, and its verdict
//! Claim     one thing that can be said about it, such as the fate of a message
//! ```
//!
//! An account is read from the trace when a text needs it. A [`Statement`] is a claim with the
//! record that proves it, and describes the time of that record, not the present.

mod claims;
mod deciding;
mod fates;
mod faults;
mod fold;
mod gaps;
mod hints;
mod past;
mod progress;
mod reasons;

mod route;
mod tally;

use dynamo_core::effect::Refusal;
use dynamo_core::id::Subject;
use dynamo_core::message::MessageName;
use dynamo_core::ring::Replica;
use dynamo_core::{Change, Endpoint, NodeId, Operation, RequestId};
use dynamo_sim::links::Links;
use dynamo_sim::trace::{Access, Ended, EventId, Loss, Started, Trace};
use dynamo_sim::{Time, TraceEvent, View};

pub use claims::{Claim, Discount, Forwarding, Halt, MessageObstacle, RingCount, Skip, Statement};
pub use deciding::{Cause, Origin};
pub use fates::is_outbound;
pub use hints::Unhinted;
use past::Past;
pub use reasons::{Detour, Failure};
use tally::Tally;

/// How many records after the client's result are searched for late responses.
const AFTERMATH: usize = 5_000;

/// The history of a request up to some record.
#[derive(Clone, Debug)]
pub struct Account {
    /// The request as its client began it.
    pub started: Started,
    /// Each time that a node or a client library coordinated or rejected it.
    pub attempts: Vec<Attempt>,
    /// Its result for the client.
    pub ended: Option<(EventId, Ended)>,
    /// Its first record.
    pub began: EventId,
    /// The first record that it does not include.
    pub horizon: EventId,
    messages: Vec<Transit>,
    jobs: Vec<Job>,
    /// The records in which a node forwarded it, or its client retried it.
    turns: Vec<EventId>,
    /// The links that were blocked at any time while it was in flight.
    blocked: Links,
}

/// What one coordinator did.
#[derive(Clone, Debug)]
pub struct Attempt {
    /// A node, or a client's library.
    pub coordinator: Endpoint,
    /// The replicas that it chose. There are none if it rejected the request at once.
    pub contacts: Vec<Contact>,
    /// Its verdict and the record of it.
    pub end: Option<(EventId, End)>,
    /// Its first record.
    pub began: EventId,
    /// One for each ring. During a membership change, a put needs its quorum on all of them.
    tallies: Vec<Tally>,
    /// False if the tallies contradict the coordinator's own count, which a corrupted message can
    /// cause. Then nothing is said about what counted.
    is_exact: bool,
    /// The input on which the coordinator last chose replicas.
    step: Option<EventId>,
}

/// How an attempt ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// It reached its quorum.
    Met,
    /// Enough replicas had nothing for the key to count as not found.
    NotFound,
    /// It timed out, or could no longer reach its quorum.
    Missed,
    /// It asked no other node.
    Rejected(Refusal),
    /// Its coordinator crashed.
    Crashed,
}

/// A node that a coordinator chose.
#[derive(Clone, Debug)]
pub struct Contact {
    /// The node and its role.
    pub replica: Replica,
    /// The record in which its response reached the coordinator, in time or not.
    pub response: Option<EventId>,
    /// The puts whose versions it returned to a get.
    pub returned: Vec<RequestId>,
    /// The decision to ask it.
    pub asked: EventId,
    /// From this record on its response can count. An empty one may count later, or never.
    counts_from: Option<EventId>,
    is_empty: bool,
    has_declined: bool,
    /// Whether the coordinator has stopped waiting for it, and looked for a fallback.
    pub has_timed_out: bool,
}

/// A message of the request, or a duplicate of one.
#[derive(Clone, Debug)]
struct Transit {
    sent: EventId,
    original: EventId,
    name: MessageName,
    /// Each time at which it has been due, and the record that says so.
    dues: Vec<(Time, EventId)>,
    /// The record of its arrival or loss.
    end: Option<(EventId, Option<Loss>)>,
    /// The record in which a flipped bit changed it, without a checksum to reveal that.
    altered: Option<EventId>,
}

/// The disk operations of one node for one coordinator, which may be that node.
#[derive(Clone, Debug)]
struct Job {
    node: NodeId,
    coordinator: Endpoint,
    first: EventId,
    last: EventId,
    /// The record in which the node learned the result.
    done: Option<EventId>,
    /// The record in which the disk stored the put.
    stored: Option<EventId>,
    /// The record in which the disk was full.
    refused: Option<EventId>,
}

impl Account {
    /// The account of a request at the moment of a view.
    pub fn of(trace: &Trace, view: &View, request: RequestId) -> Option<Self> {
        let state = view.requests.get(&request)?;
        let last = state.ended.as_ref().map_or(usize::MAX, |end| end.2.0 as usize + AFTERMATH);
        fold::read(trace, Some(view), state.event, trace.count_until(view.moment).min(last))
    }

    /// The account of the request that a record forwarded, chose a fallback for, or stored as a hint.
    pub fn behind(trace: &Trace, view: &View, id: EventId) -> Option<Self> {
        let mut record = trace.get(id)?;
        let request = loop {
            match &record.event {
                TraceEvent::DiskAsked { operation: Operation::Update { request, .. }, .. } => {
                    break *request;
                }
                TraceEvent::MessageSent { name, .. } => match name.subject {
                    Subject::Request(request) => break request,
                    Subject::Task(_) | Subject::Poll(_) => return None,
                },
                event => match event.fact().and_then(|(_, fact)| fold::request_of(fact)) {
                    Some(request) => break request,
                    None => record = trace.get(record.cause?)?,
                },
            }
        };
        fold::read(trace, Some(view), view.requests.get(&request)?.event, id.0 as usize + 1)
    }

    /// The contacts and responses before a record. The rings are unknown without a view.
    pub(crate) fn without_rings(trace: &Trace, began: EventId, before: EventId) -> Option<Self> {
        fold::read(trace, None, began, before.0 as usize)
    }

    /// How many nodes had responded to the coordinator whose success a record reports.
    pub fn responses(trace: &Trace, began: EventId, result: EventId) -> Option<usize> {
        let account = Self::without_rings(trace, began, EventId(result.0 + 1))?;
        Some(account.success()?.responders().len())
    }

    /// The last message from a coordinator to a node.
    pub(crate) fn message_to(&self, by: Endpoint, node: NodeId) -> Option<EventId> {
        let is_it = |it: &&Transit| (it.name.from, it.name.to) == (by, node.into());
        self.messages.iter().rfind(is_it).map(|transit| transit.original)
    }

    /// Whether one of its messages has arrived with a flipped bit.
    pub fn is_corrupted(&self) -> bool {
        self.altered(self.horizon).next().is_some()
    }

    /// Whether only one direction between two endpoints was blocked.
    pub fn is_one_way(&self, one: Endpoint, other: Endpoint) -> bool {
        let cuts = &self.blocked.cuts;
        cuts.holds_back(one, other) != cuts.holds_back(other, one)
    }

    /// The membership change that the decisive coordinator knew of at its verdict.
    pub fn pending_change(&self, trace: &Trace, view: &View) -> Option<Change> {
        let attempt = self.decisive()?;
        let Endpoint::Node(node) = attempt.coordinator else { return None };
        let membership = Past { trace, view }.membership(node, attempt.end?.0);
        Some(membership.pending.as_ref()?.change.clone())
    }

    /// A faulty node that a blocked membership change will make a primary of a failed get's key.
    pub fn faulty_newcomer(&self, trace: &Trace, view: &View, failure: &Failure) -> Option<NodeId> {
        match self.faults_of_next_primaries(Past { trace, view }, failure).pop()?.claim {
            Claim::Faulty { node, .. } => Some(node),
            _ => None,
        }
    }

    /// Whether the request is a read.
    pub fn is_get(&self) -> bool {
        matches!(self.started.access, Access::Get { .. })
    }

    /// The attempt that gave the client its successful result.
    pub fn success(&self) -> Option<&Attempt> {
        let (at, Ended::Stored | Ended::Found { .. }) = self.ended.as_ref()? else { return None };
        let is_last = |transit: &&Transit| transit.end == Some((EventId(at.0 - 1), None));
        let response = self.messages.iter().find(is_last).filter(|it| fates::is_response(&it.name));
        // A client library needs no message for the result of a get.
        let (by, before) = response
            .map_or((self.started.request.client.into(), *at), |it| (it.name.from, it.original));
        self.attempts.iter().rfind(|attempt| {
            attempt.coordinator == by
                && matches!(attempt.end, Some((end, End::Met | End::NotFound)) if end < before)
        })
    }

    /// The last attempt that chose replicas, or else the last one.
    pub fn latest(&self) -> Option<&Attempt> {
        self.attempts.iter().rfind(|attempt| !attempt.contacts.is_empty()).or(self.attempts.last())
    }

    /// The attempt behind the client's result.
    pub fn decisive(&self) -> Option<&Attempt> {
        let result = self.ended.as_ref().map(|(at, _)| *at);
        let end =
            |attempt: &Attempt| attempt.end.filter(|(at, _)| Some(*at) < result).map(|it| it.1);
        let missed = self.attempts.iter().filter(|attempt| end(attempt) == Some(End::Missed));
        // A put that times out reports the acknowledgements of its best attempt.
        let best = || missed.max_by_key(|it| if self.is_get() { 0 } else { self.quorum(it).len() });
        let rejected =
            || self.attempts.iter().rfind(|it| matches!(end(it), Some(End::Rejected(_))));
        self.success().or_else(best).or_else(rejected).or(self.latest())
    }
}

impl Attempt {
    /// The contacts whose responses arrived before the verdict, in the order of their arrival.
    pub fn responders(&self) -> Vec<&Contact> {
        let in_time = self.contacts.iter().enumerate().filter_map(|(index, contact)| {
            Some((contact.response.filter(|at| self.is_open_at(*at))?, index))
        });
        let mut order: Vec<_> = in_time.collect();
        order.sort_unstable();
        order.into_iter().map(|(_, index)| &self.contacts[index]).collect()
    }

    /// The nodes whose responses arrived after the verdict.
    pub fn latecomers(&self) -> impl Iterator<Item = NodeId> {
        let is_late = |contact: &&Contact| contact.response.is_some_and(|at| !self.is_open_at(at));
        self.contacts.iter().filter(is_late).map(|contact| contact.replica.node)
    }

    /// Its coordinator, if that is no primary. It then stores a put as a hint, before any replica.
    pub fn outsider(&self) -> Option<NodeId> {
        let Endpoint::Node(node) = self.coordinator else { return None };
        self.contact(node).is_none_or(|own| own.replica.hint().is_some()).then_some(node)
    }

    /// On how many rings it needs a quorum.
    pub fn rings(&self) -> usize {
        self.tallies.len()
    }

    /// The contact with a node.
    pub fn contact(&self, node: NodeId) -> Option<&Contact> {
        self.contacts.iter().find(|contact| contact.replica.node == node)
    }

    fn is_open_at(&self, at: EventId) -> bool {
        self.end.is_none_or(|(end, _)| at < end)
    }
}
