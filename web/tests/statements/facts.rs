//! What has happened in a run, from its disks, its clients' histories and its messages. It uses
//! neither the audit nor any code that words a statement.

use std::collections::BTreeSet;

use dynamo_core::clock::Dot;
use dynamo_core::message::{GetOutcome, MessageName, PutOutcome, PutReply};
use dynamo_core::{
    Endpoint, Fact, Key, Message, NodeId, Operation, Outcome, RequestId, Versioning, Versions,
};
use dynamo_explain::steps::noted;
use dynamo_sim::script::ContextChoice;
use dynamo_sim::trace::{Access, DiskFault, Ended, EventId, Trace};
use dynamo_sim::view::RequestView;
use dynamo_sim::{TraceEvent, View};

pub use crate::integration::driver::key;

pub type Puts = BTreeSet<RequestId>;

pub fn puts_in(versions: &Versions) -> Puts {
    versions.siblings().map(|(_, sibling)| sibling.request).collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_alphanumeric())
}

/// The nodes that a text names.
pub fn nodes(text: &str) -> BTreeSet<NodeId> {
    words(text).filter_map(|word| word.strip_prefix('n')?.parse().ok()).map(NodeId).collect()
}

/// The first number in a text.
pub fn number(text: &str) -> usize {
    words(text).find_map(|word| word.parse().ok()).unwrap_or_else(|| panic!("no number: {text}"))
}

pub struct Facts<'a> {
    pub trace: &'a Trace,
    pub view: &'a View,
    events: usize,
    /// Responses before this record are left out.
    first: EventId,
    /// The messages of requests so far, and the arrivals of each and of its duplicates.
    messages: Vec<(EventId, &'a MessageName, &'a Message, Vec<EventId>)>,
    /// Each time that a disk took a write: the record, the node, the put if it was new, the result.
    writes: Vec<(EventId, NodeId, Option<RequestId>, &'a Versions)>,
}

impl<'a> Facts<'a> {
    pub fn new(trace: &'a Trace, view: &'a View, events: usize) -> Self {
        let mut facts = Facts {
            trace,
            view,
            events,
            first: EventId(0),
            messages: Vec::new(),
            writes: Vec::new(),
        };
        for (id, record) in trace.iter().take(events) {
            match &record.event {
                TraceEvent::MessageSent { name, message, .. } if !message.is_background() => {
                    facts.messages.push((id, name, message, Vec::new()));
                }
                TraceEvent::MessageArrived { sent } => {
                    let mut sent = *sent;
                    while let TraceEvent::MessageCopied { original, .. } =
                        trace.get(sent).expect("sent").event
                    {
                        sent = original;
                    }
                    if let Ok(at) = facts.messages.binary_search_by_key(&sent, |it| it.0) {
                        facts.messages[at].3.push(id);
                    }
                }
                TraceEvent::DiskChanged { node, fault: DiskFault::Finished, slots } => {
                    for versions in slots.iter().filter_map(|(_, versions)| versions.as_ref()) {
                        let mut new = versions.siblings().filter(|new| {
                            !facts.writes.iter().any(|it| it.3.siblings().any(|old| old == *new))
                        });
                        let put = new.next().map(|(_, sibling)| sibling.request);
                        facts.writes.push((id, *node, put, versions));
                    }
                }
                TraceEvent::DiskCompleted { asked, node, outcome } => {
                    match (trace.operation(*asked), outcome) {
                        (
                            Some(Operation::Update { request, .. }),
                            Outcome::Updated { versions, .. },
                        ) => {
                            facts.writes.push((id, *node, Some(*request), versions));
                        }
                        (_, Outcome::Merged { versions, .. }) => {
                            facts.writes.push((id, *node, None, versions));
                        }
                        _ => {}
                    }
                }
                _ => {}
            }
        }
        facts
    }

    pub fn scheme(&self) -> Versioning {
        self.view.settings.config.versions
    }

    /// The puts whose versions a text names by their letters.
    pub fn versions(&self, text: &str) -> Puts {
        self.versions_of(&key(), text)
    }

    pub fn versions_of(&self, key: &Key, text: &str) -> Puts {
        let letters = words(text).filter(|word| word.len() == 1).map(|word| word.as_bytes()[0]);
        let numbers =
            letters.filter(u8::is_ascii_uppercase).map(|letter| usize::from(letter - b'A'));
        numbers.filter_map(|at| self.view.minted.get(key)?.get(at).copied()).collect()
    }

    /// The only one.
    pub fn version(&self, text: &str) -> RequestId {
        let all = self.versions(text);
        *all.first().filter(|_| all.len() == 1).unwrap_or_else(|| panic!("not one version: {text}"))
    }

    pub fn request(&self, id: RequestId) -> &'a RequestView {
        self.view.requests.get(&id).expect("a request")
    }

    pub fn ended(&self, id: RequestId) -> Option<&'a Ended> {
        self.request(id).ended.as_ref().map(|(_, ended, _)| ended)
    }

    /// The record in which a put's client saw it succeed.
    pub fn acknowledged(&self, put: RequestId) -> Option<EventId> {
        self.request(put).ended.as_ref().filter(|it| it.1 == Ended::Stored).map(|it| it.2)
    }

    /// The puts whose versions a get returned.
    pub fn returned(&self, get: RequestId) -> Option<Puts> {
        let Ended::Found { siblings } = self.ended(get)? else { return None };
        Some(siblings.iter().map(|sibling| sibling.request).collect())
    }

    pub fn is_delete(&self, put: RequestId) -> bool {
        matches!(self.request(put).started.access, Access::Put { value: None, .. })
    }

    /// The requests for the same key that had succeeded for its client when a request began.
    pub fn history(&self, id: RequestId) -> Vec<RequestId> {
        let own = self.request(id);
        let earlier = self.view.requests.values().filter_map(|other| {
            let (_, ended, end) = other.ended.as_ref()?;
            let has_succeeded = matches!(ended, Ended::Stored | Ended::Found { .. });
            let (client, key) = (other.started.request.client, &other.started.key);
            (has_succeeded && *end < own.event && client == id.client && *key == own.started.key)
                .then_some((*end, other.started.request))
        });
        earlier.collect::<BTreeSet<_>>().into_iter().map(|it| it.1).collect()
    }

    /// What the client had last read or written when a request began.
    pub fn held(&self, id: RequestId) -> Puts {
        self.history(id).pop().map(|last| self.context(last)).unwrap_or_default()
    }

    fn context(&self, of: RequestId) -> Puts {
        self.returned(of).unwrap_or([of].into())
    }

    /// What the context of a put covers.
    pub fn bases(&self, put: RequestId) -> Puts {
        match self.request(put).started.access {
            Access::Put { context: ContextChoice::None, .. } => Puts::new(),
            Access::Put { context: ContextChoice::Of(request), .. } => self.context(request),
            _ => self.held(put),
        }
    }

    /// Whether the client of a put had seen another one, directly or through others.
    pub fn descends(&self, put: RequestId, other: RequestId) -> bool {
        self.bases(put).iter().any(|base| *base == other || self.descends(*base, other))
    }

    /// Whether a put, or one that it descends from, claimed to have seen more than it had.
    pub fn has_forged_past(&self, put: RequestId) -> bool {
        matches!(
            self.request(put).started.access,
            Access::Put { context: ContextChoice::Forged, .. }
        ) || self.bases(put).iter().any(|base| self.has_forged_past(*base))
    }

    /// Whether neither descends from the other. A put that was coordinated twice is a new version
    /// the second time, whoever had read the first.
    pub fn are_concurrent(&self, one: RequestId, other: RequestId) -> bool {
        let is_before = |old, new| self.descends(new, old) && self.births(old).count() < 2;
        one != other && !is_before(one, other) && !is_before(other, one)
    }

    /// The records in which coordinators stored a put, and its dots.
    pub fn births(&self, put: RequestId) -> impl Iterator<Item = (EventId, Dot)> {
        self.writes.iter().filter(move |it| it.2 == Some(put)).map(move |it| {
            match &self.trace.get(it.0).expect("a record").event {
                TraceEvent::DiskCompleted { outcome: Outcome::Updated { dot, .. }, .. } => {
                    (it.0, *dot)
                }
                _ => (it.0, it.3.dot_of(put).expect("an intact append")),
            }
        })
    }

    /// The other puts of its key that were given one of its dots.
    pub fn with_dot_of(&self, put: RequestId) -> Puts {
        let has_it =
            |other| self.births(other).any(|new| self.births(put).any(|own| own.1 == new.1));
        let all = self.view.minted[&self.request(put).started.key].iter().copied();
        all.filter(|other| *other != put && has_it(*other)).collect()
    }

    /// Whether last write wins prefers a put to another one.
    pub fn outranks(&self, put: RequestId, other: RequestId) -> bool {
        let stamps = |put| self.births(put).map(|it| it.1.counter);
        self.scheme() == Versioning::Newest
            && put != other
            && stamps(put).max() >= stamps(other).min()
    }

    /// The nodes whose disks have a put now, as a replica or as a hint.
    pub fn holders(&self, put: RequestId) -> BTreeSet<NodeId> {
        let has = |node: &&NodeId| {
            self.view.nodes[node].disk.values().any(|it| puts_in(it).contains(&put))
        };
        self.view.nodes.keys().filter(has).copied().collect()
    }

    /// Whether a disk has ever had a put.
    pub fn was_stored(&self, put: RequestId) -> bool {
        self.writes.iter().any(|it| puts_in(it.3).contains(&put))
    }

    /// Whether some versions include a put, or one that replaces it.
    pub fn covers(&self, versions: &Versions, put: RequestId) -> bool {
        let replaces = |new: RequestId| match self.scheme() {
            Versioning::Newest => self.outranks(new, put),
            _ => self.descends(new, put),
        };
        // Plain clocks can give two puts one dot, which then proves nothing.
        let has_dot = self.request(put).dot.is_some_and(|dot| versions.context().covers(&dot))
            && (self.with_dot_of(put).is_empty() || self.has_clock_within(put, versions));
        puts_in(versions).into_iter().any(|it| it == put || replaces(it))
            || self.scheme() != Versioning::Newest && has_dot
    }

    /// Whether merging what its coordinator stored would not add a put to some versions.
    fn has_clock_within(&self, put: RequestId, versions: &Versions) -> bool {
        self.writes.iter().filter(|it| it.2 == Some(put)).any(|(.., written)| {
            let mut merged = versions.clone();
            merged.merge(written);
            merged.dot_of(put).is_none()
        })
    }

    /// The nodes that have a key's put, or one that replaces it.
    pub fn coverers(&self, put: RequestId) -> BTreeSet<NodeId> {
        let key = &self.request(put).started.key;
        let has = |node: &&NodeId| {
            let mut slots = self.view.nodes[node].disk.iter();
            slots.any(|(slot, versions)| slot.key == *key && self.covers(versions, put))
        };
        self.view.nodes.keys().filter(has).copied().collect()
    }

    /// Whether a node has garbage-collected the tombstones that had replaced a put.
    pub fn is_collected(&self, put: RequestId) -> bool {
        let key = &self.request(put).started.key;
        self.trace.iter().take(self.events).any(|(at, record)| {
            let Some((by, Fact::TombstoneCollected { key: collected })) = noted(record) else {
                return false;
            };
            let mut earlier = self.writes.iter().filter(|it| it.0 < at && by == it.1.into());
            collected == key
                && earlier.any(|(.., versions)| {
                    puts_in(versions).iter().all(|it| self.is_delete(*it))
                        && self.covers(versions, put)
                })
        })
    }

    /// Whether a message in flight would store a put.
    pub fn is_in_flight(&self, put: RequestId) -> bool {
        let mut writes = self.view.flights.values().filter_map(|it| it.message.as_write());
        writes.any(|it| {
            it.slot.key == self.request(put).started.key && self.covers(&it.versions, put)
        })
    }

    fn messages_of(
        &self,
        id: RequestId,
    ) -> impl Iterator<Item = (&'a MessageName, &'a Message, bool)> {
        self.messages
            .iter()
            .filter(move |it| it.1.subject == id.into())
            .map(|it| (it.1, it.2, it.3.last() >= Some(&self.first)))
    }

    /// The nodes whose responses to a request have arrived, at any coordinator or at this one. A
    /// coordinator responds to itself with its disk.
    pub fn responders(&self, id: RequestId, at: Option<Endpoint>) -> BTreeSet<NodeId> {
        let arrived = self.messages_of(id).filter_map(|(name, message, has_arrived)| {
            let is_response = match self.request(id).started.access {
                Access::Get { .. } => matches!(message, Message::ReadReply(_)),
                Access::Put { .. } => {
                    matches!(message, Message::WriteAck(_) | Message::BufferedAck(_))
                }
            };
            let Endpoint::Node(from) = name.from else { return None };
            (is_response && has_arrived && at.is_none_or(|at| at == name.to)).then_some(from)
        });
        let writers = self.writes.iter().filter(|it| it.2 == Some(id)).map(|it| it.1);
        let own = writers.chain(self.own_readers(id));
        arrived.chain(own.filter(|node| at.is_none_or(|at| at == (*node).into()))).collect()
    }

    /// The coordinators whose disks have answered a read for this request, and not for another one.
    fn own_readers(&self, id: RequestId) -> Vec<NodeId> {
        let (mut chain, mut readers) = (BTreeSet::new(), Vec::new());
        let since = self.trace.iter_from(self.request(id).event.max(self.first).0 as usize);
        for (at, record) in since.take_while(|it| (it.0.0 as usize) < self.events) {
            match &record.event {
                TraceEvent::Noted {
                    fact: Fact::Coordinates { request, .. } | Fact::FallbackChosen { request, .. },
                    ..
                } if *request == id => chain.extend(record.cause),
                TraceEvent::DiskAsked { operation: Operation::Read { .. }, .. } => {
                    chain.extend(record.cause.filter(|it| chain.contains(it)).map(|_| at));
                }
                TraceEvent::DiskCompleted { asked, .. } if chain.contains(asked) => {
                    _ = chain.insert(at)
                }
                TraceEvent::DiskAnswered { completed, node } if chain.contains(completed) => {
                    match self.trace.get(*completed).expect("a record").event {
                        TraceEvent::DiskCompleted { outcome: Outcome::Read(_), .. } => {
                            readers.push(*node)
                        }
                        // The read of a damaged record is repeated.
                        _ => _ = chain.insert(at),
                    }
                }
                _ => {}
            }
        }
        readers
    }

    /// The facts just before a record, with the view unchanged.
    pub fn before(&self, event: EventId) -> Facts<'a> {
        Facts::new(self.trace, self.view, event.0 as usize)
    }

    /// The facts with only the responses since a coordinator last began a request anew.
    pub fn of_last_attempt(&self, id: RequestId, by: Endpoint) -> Facts<'a> {
        let (mut facts, mut is_open) = (Facts::new(self.trace, self.view, self.events), false);
        for (at, record) in self.trace.iter().take(self.events) {
            match (&record.event, noted(record).filter(|it| it.0 == by).map(|it| it.1)) {
                (TraceEvent::NodeCrashed { node }, _) if by == (*node).into() => is_open = false,
                (_, Some(Fact::Coordinates { request, .. })) if *request == id && !is_open => {
                    (facts.first, is_open) = (at, true);
                }
                (
                    _,
                    Some(
                        Fact::QuorumMet { request, .. }
                        | Fact::NotFound { request, .. }
                        | Fact::QuorumMissed { request, .. }
                        | Fact::QuorumUnreachable { request, .. },
                    ),
                ) if *request == id => is_open = false,
                _ => {}
            }
        }
        facts
    }

    /// The puts that any get had returned when a request began.
    pub fn read_before(&self, id: RequestId) -> Puts {
        let is_earlier =
            |get: &RequestView| get.ended.as_ref().is_some_and(|it| it.2 < self.request(id).event);
        let gets = self.view.requests.values().filter(|it| is_earlier(it));
        gets.filter_map(|it| self.returned(it.started.request)).flatten().collect()
    }

    /// The most acknowledgements that any coordinator of a failed put has reported.
    pub fn best_attempt(&self, put: RequestId) -> usize {
        let reports =
            self.messages.iter().filter_map(|(sent, name, message, arrived)| match message {
                Message::PutReply(PutReply {
                    outcome: PutOutcome::Unknown { answers, .. },
                    request,
                    ..
                }) if *request == put => {
                    Some((*sent, *arrived.first()?, name.to == put.client.into(), *answers))
                }
                _ => None,
            });
        // A forwarder cannot pass on what reaches it after it has responded.
        let response =
            reports.clone().filter(|(.., is_response, _)| *is_response).map(|it| it.0).max();
        let in_time = reports
            .filter(|(_, arrived, is_response, _)| *is_response || Some(*arrived) < response);
        in_time.map(|(.., answers)| answers).max().unwrap_or(0).into()
    }

    /// Whether the last verdict of a coordinator is that it has its result.
    pub fn has_met(&self, id: RequestId, by: Endpoint) -> bool {
        let since = self.trace.iter_from(self.request(id).event.0 as usize);
        let facts =
            since.take_while(|it| (it.0.0 as usize) < self.events).filter_map(|it| noted(it.1));
        facts.filter(|it| it.0 == by).fold(false, |has_met, (_, fact)| match fact {
            Fact::QuorumMet { request, .. } | Fact::NotFound { request, .. } if *request == id => {
                true
            }
            Fact::Coordinates { request, .. } if *request == id => false,
            _ => has_met,
        })
    }

    /// The coordinators that have responded with success, and those that have with a failure.
    pub fn verdicts(&self, id: RequestId) -> [BTreeSet<Endpoint>; 2] {
        let mut all = [BTreeSet::new(), BTreeSet::new()];
        let sent =
            self.messages.iter().filter(|it| it.0 >= self.first && it.1.subject == id.into());
        for (_, name, message, _) in sent {
            let is_success = match message {
                Message::PutReply(reply) => matches!(reply.outcome, PutOutcome::Stored(_)),
                Message::GetReply(reply) => matches!(reply.outcome, GetOutcome::Found { .. }),
                _ => continue,
            };
            all[usize::from(!is_success)].insert(name.from);
        }
        all
    }
}
