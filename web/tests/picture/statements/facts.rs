//! What has happened in a run, from its disks, its clients' histories and its messages. It uses
//! neither the audit nor any code that words a statement.

use std::collections::BTreeSet;

use dynamo_core::node::get::GetOutcome;
use dynamo_core::node::put::{PutOutcome, PutReply};
use dynamo_core::{
    Endpoint, Fact, Key, Message, MessageName, NodeId, Operation, Outcome, RequestId, Versioning,
    Versions,
};
use dynamo_scene::steps::noted;
use dynamo_sim::script::ContextChoice;
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::RequestView;
use dynamo_sim::{EventId, Trace, TraceEvent, View};

pub type Puts = BTreeSet<RequestId>;

/// The key that the runs are about.
pub fn key() -> Key {
    Key::new("basket").expect("a key")
}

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
    /// The messages of requests so far, and whether each has arrived.
    messages: Vec<(EventId, &'a MessageName, &'a Message, bool)>,
    /// Each time that a disk took a write: the record, the node, the put if it was new, the result.
    writes: Vec<(EventId, NodeId, Option<RequestId>, &'a Versions)>,
}

impl<'a> Facts<'a> {
    pub fn new(trace: &'a Trace, view: &'a View, events: usize) -> Self {
        let mut facts = Facts { trace, view, events, messages: Vec::new(), writes: Vec::new() };
        for (id, record) in trace.iter().take(events) {
            match &record.event {
                TraceEvent::MessageSent { name, message, .. } if !message.is_background() => {
                    facts.messages.push((id, name, message, false));
                }
                TraceEvent::MessageArrived { sent } => {
                    let mut sent = *sent;
                    while let TraceEvent::MessageCopied { original, .. } =
                        trace.get(sent).expect("sent").event
                    {
                        sent = original;
                    }
                    if let Ok(at) = facts.messages.binary_search_by_key(&sent, |it| it.0) {
                        facts.messages[at].3 = true;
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

    /// Whether neither descends from the other. A put that was coordinated twice is a new version
    /// the second time, whoever had read the first.
    pub fn are_concurrent(&self, one: RequestId, other: RequestId) -> bool {
        let is_before = |old, new| self.descends(new, old) && self.births(old).count() < 2;
        one != other && !is_before(one, other) && !is_before(other, one)
    }

    /// The records in which coordinators stored a put, and their timestamps or counters.
    pub fn births(&self, put: RequestId) -> impl Iterator<Item = (EventId, u64)> {
        self.writes.iter().filter(move |it| it.2 == Some(put)).map(|it| {
            match &self.trace.get(it.0).expect("a record").event {
                TraceEvent::DiskCompleted { outcome: Outcome::Updated { dot, .. }, .. } => {
                    (it.0, dot.counter)
                }
                other => panic!("{other:?}"),
            }
        })
    }

    /// Whether last write wins prefers a put to another one.
    pub fn outranks(&self, put: RequestId, other: RequestId) -> bool {
        let stamps = |put| self.births(put).map(|it| it.1);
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
        let has_dot = self.request(put).dot.is_some_and(|dot| versions.context().covers(&dot));
        puts_in(versions).into_iter().any(|it| it == put || replaces(it))
            || self.scheme() != Versioning::Newest && has_dot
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
            .map(|it| (it.1, it.2, it.3))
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
        let request = self.request(id);
        let since = self.trace.iter().take(self.events).skip(request.event.0 as usize);
        let own = since.filter_map(|(_, record)| {
            let TraceEvent::DiskCompleted { asked, node, outcome } = &record.event else {
                return None;
            };
            let is_own = match (self.trace.operation(*asked)?, &request.started.access) {
                _ if *outcome == Outcome::NoRoom => false,
                (Operation::Update { request, .. }, _) => *request == id,
                (Operation::Read { key }, Access::Get { .. }) => {
                    *key == request.started.key && request.coordinator == Some(*node)
                }
                _ => false,
            };
            (is_own && at.is_none_or(|at| at == (*node).into())).then_some(*node)
        });
        arrived.chain(own).collect()
    }

    /// The same facts just before a record. The view stays.
    pub fn before(&self, event: EventId) -> Facts<'a> {
        Facts::new(self.trace, self.view, event.0 as usize)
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
        let counts = self.messages_of(put).filter_map(|(_, message, has_arrived)| match message {
            Message::PutReply(PutReply {
                outcome: PutOutcome::Unknown { answers, .. }, ..
            }) if has_arrived => Some(*answers),
            _ => None,
        });
        counts.max().unwrap_or(0).into()
    }

    /// Whether the last verdict of a coordinator is that it has its result.
    pub fn has_met(&self, id: RequestId, by: Endpoint) -> bool {
        let since = self.trace.iter_from(self.request(id).event.0 as usize);
        let facts =
            since.take_while(|it| (it.0.0 as usize) < self.events).filter_map(|it| noted(it.1));
        facts.filter(|it| it.0 == by).fold(false, |has_met, (_, fact)| match fact {
            Fact::QuorumMet { request, .. } | Fact::NothingThere { request, .. }
                if *request == id =>
            {
                true
            }
            Fact::Coordinates { request, .. } if *request == id => false,
            _ => has_met,
        })
    }

    /// The coordinators that have responded with success, and those that have with a failure.
    pub fn verdicts(&self, id: RequestId) -> [BTreeSet<Endpoint>; 2] {
        let mut all = [BTreeSet::new(), BTreeSet::new()];
        for (name, message, _) in self.messages_of(id) {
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
