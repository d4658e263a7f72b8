//! What the latest request for the focused key has done: its messages and who responded in time.
//!
//! It stays in the picture until the next thing happens: another request, a fault, a change of the
//! network or the membership, or a repair of the key, which leaves its own messages.

use dynamo_core::id::Subject;
use dynamo_core::message::MessageName;
use dynamo_core::{Endpoint, Fact, Key, Message, NodeId, Outcome, RequestId, Shared};
use dynamo_sim::trace::{DiskFault, EventId, Loss, Trace};
use dynamo_sim::view::RequestView;
use dynamo_sim::{Command, TraceEvent, View};

use crate::account::Account;
use crate::overview::chronicle::{is_transfer, transfer_behind};
use crate::pick::Pick;

/// How many records before the deletion of a hint are searched for its delivery.
const MOST_READ: usize = 400;

/// The messages of a request or repair that have arrived or were lost. It is a fold of the trace.
#[derive(Clone, Debug, Default)]
pub struct Trail {
    /// The key, the request at which the fold starts, and whether the user has selected that.
    start: Option<(Key, RequestId, bool)>,
    /// The record at which that request starts.
    first: u32,
    /// How many records it includes.
    events: usize,
    /// The request, for as long as it is shown.
    pub request: Option<RequestId>,
    /// The messages that have arrived or were lost.
    pub hops: Vec<Hop>,
    /// What happened to the request.
    pub account: Option<Account>,
    /// The nodes that responded to its last coordinator in time, and whether each counted.
    pub responses: Vec<(NodeId, bool)>,
    /// The nodes whose disks were wiped since it began.
    pub wiped: Vec<NodeId>,
    /// Whether something later has taken the place of the request.
    pub is_cleared: bool,
    in_flight: Vec<Hop>,
    has_ended: bool,
}

/// A message of a trail.
#[derive(Clone, Debug)]
pub struct Hop {
    /// The record that sends it.
    pub id: EventId,
    /// Its kind, subject and ends.
    pub name: MessageName,
    /// Its content.
    pub message: Shared<Message>,
    /// Why it did not arrive.
    pub loss: Option<Loss>,
}

/// The selected request, or else the one that started last.
fn latest<'a>(view: &'a View, pick: Option<&Pick>) -> Option<(&'a RequestView, bool)> {
    if let Some(Pick::Request(id)) = pick
        && let Some(request) = view.requests.get(id)
    {
        return Some((request, true));
    }
    let last = view.clients.keys().filter_map(|client| Some(view.requests.last_of(*client)?.1));
    last.max_by_key(|it| it.event).map(|it| (&**it, false))
}

fn responses(account: &Account) -> Option<Vec<(NodeId, bool)>> {
    let attempt = account.latest()?;
    let quorum = account.quorum(attempt);
    let nodes = attempt.responders().into_iter().map(|contact| contact.replica.node);
    Some(nodes.map(|node| (node, quorum.iter().any(|it| it.node == node))).collect())
}

impl Trail {
    /// Brings it up to a view of the same run as before, reading only the records that are new.
    pub fn follow(&mut self, trace: &Trace, view: &View, focus: Option<&Key>, pick: Option<&Pick>) {
        let Some((request, is_picked)) = latest(view, pick) else {
            return *self = Trail::default();
        };
        let Some(key) = is_picked.then_some(&request.started.key).or(focus) else {
            return *self = Trail::default();
        };
        let id = request.started.request;
        let (start, events) = (Some((key.clone(), id, is_picked)), trace.count_until(view.moment));
        if self.start != start || events < self.events {
            let shown = (request.started.key == *key).then_some(id);
            let (events, has_ended) = (request.event.0 as usize, shown.is_none());
            let first = request.event.0;
            *self = Trail { start, first, events, request: shown, has_ended, ..Trail::default() };
        }
        // A selected request stays, so nothing that happens long after it matters.
        let last = dynamo_sim::Moment::end_of(
            request.at + request.started.patience + request.started.patience,
        );
        let events = if is_picked { events.min(trace.count_until(last)) } else { events };
        trace.show(self.events, events, |event, record| {
            self.apply(trace, event, &record.event, key, is_picked);
        });
        if std::mem::replace(&mut self.events, events) != events {
            self.account = self.request.and_then(|id| Account::of(trace, view, id));
            self.responses = self.account.as_ref().and_then(responses).unwrap_or_default();
        }
    }

    /// Whether the picture of a view has the lines of this request.
    pub fn shows(&self, view: &View, request: RequestId) -> bool {
        self.request == Some(request) && !self.is_overtaken(view)
    }

    /// What a view alone tells: the lost messages. Who has responded is known only from a `full` one.
    pub fn of_view(
        view: &View,
        focus: Option<&Key>,
        pick: Option<&Pick>,
        full: Option<&Trail>,
    ) -> Self {
        let shown = latest(view, pick)
            .filter(|(it, is_picked)| *is_picked || Some(&it.started.key) == focus);
        let Some((request, _)) = shown else { return Trail::default() };
        let id = request.started.request;
        let lost = view.losses.iter().filter(|it| it.flight.name.subject == id.into());
        let hop = |it: &dynamo_sim::view::LostFlight| Hop {
            id: it.id,
            name: it.flight.name.clone(),
            message: it.flight.message.clone(),
            loss: Some(it.why),
        };
        let account = full.filter(|it| it.request == Some(id)).and_then(|it| it.account.clone());
        Trail { request: Some(id), hops: lost.map(hop).collect(), account, ..Trail::default() }
    }

    /// Whether a repair that can arrive is in flight, and so has already taken the request's place.
    pub fn is_overtaken(&self, view: &View) -> bool {
        let can_arrive = |Hop { name, .. }: &Hop| {
            matches!((&name.subject, name.to), (Subject::Task(_), Endpoint::Node(to))
                if view.nodes.get(&to).is_some_and(|it| it.is_up()))
                && !is_transfer(&name.subject)
                && !view.links.cuts.holds_back(name.from, name.to)
        };
        self.request.is_some() && self.in_flight.iter().any(can_arrive)
    }

    /// What remains of an overtaken trail: the lines of repairs, which a caption may name.
    pub fn repairs(&self) -> Self {
        let hops = self.hops.iter().filter(|hop| matches!(hop.name.subject, Subject::Task(_)));
        Trail { hops: hops.cloned().collect(), ..Trail::default() }
    }

    fn apply(&mut self, trace: &Trace, id: EventId, event: &TraceEvent, key: &Key, stays: bool) {
        let own = self.request;
        if let TraceEvent::DiskChanged { node, fault: DiskFault::Wiped, .. } = event {
            self.wiped.push(*node);
        }
        match event {
            TraceEvent::MessageSent { name, message, .. } => {
                let is_repair = matches!(name.subject, Subject::Task(_))
                    && message.as_write().is_some_and(|it| it.slot.key == *key)
                    && self.has_ended
                    && !stays;
                if is_repair || own.is_some_and(|it| name.subject == it.into()) {
                    let (name, message) = (name.clone(), message.clone());
                    self.in_flight.push(Hop { id, name, message, loss: None });
                }
            }
            // A transfer leaves a line only once it has added data.
            TraceEvent::MessageArrived { sent }
                if self
                    .in_flight
                    .iter()
                    .any(|it| it.id == *sent && !is_transfer(&it.name.subject)) =>
            {
                self.land(*sent, None);
            }
            TraceEvent::DiskCompleted {
                asked,
                outcome: Outcome::Merged { changed: true, .. },
                ..
            } => {
                transfer_behind(trace, *asked).into_iter().for_each(|sent| self.land(sent, None));
            }
            TraceEvent::MessageLost { sent, why } => self.land(*sent, Some(*why)),
            TraceEvent::Noted { fact: Fact::ReadRepair { request, key: read, .. }, .. }
            | TraceEvent::ClientNoted {
                fact: Fact::ReadRepair { request, key: read, .. }, ..
            } if self.is_cleared
                && read == key
                && self.start.as_ref().is_some_and(|it| it.1 == *request) =>
            {
                self.bring_back(trace, id, *request, key);
            }
            TraceEvent::Noted { fact: Fact::TombstoneCollected { key: collected }, .. }
                if collected == key && self.has_ended && !stays =>
            {
                self.clear();
            }
            TraceEvent::Noted { node, fact: Fact::HintDeleted { owner, key: hinted } }
                if hinted == key && !stays =>
            {
                self.add_handoff(trace, id, ((*node).into(), (*owner).into()), key);
            }
            TraceEvent::OperationEnded { request, .. } => self.has_ended |= Some(*request) == own,
            TraceEvent::NodeCrashed { .. }
            | TraceEvent::NodeStarted { .. }
            | TraceEvent::DiskChanged { .. }
            | TraceEvent::CommandApplied {
                command:
                    Command::Cut(_) | Command::Heal | Command::HealLinks(_) | Command::Membership { .. },
                ..
            } if self.has_ended && !stays => self.clear(),
            _ => {}
        }
    }

    /// A late reply has led to a read repair, so the get is the latest event again.
    fn bring_back(&mut self, trace: &Trace, now: EventId, get: RequestId, key: &Key) {
        let (start, first) = (self.start.take(), self.first);
        *self = Trail { start, first, request: Some(get), ..Trail::default() };
        for (id, record) in trace.iter_from(first as usize).take_while(|it| it.0 < now) {
            self.apply(trace, id, &record.event, key, true);
        }
    }

    /// A handoff that overlaps a request was not followed, but its completion has a caption. Its line
    /// joins those of the request.
    fn add_handoff(&mut self, trace: &Trace, end: EventId, ends: (Endpoint, Endpoint), key: &Key) {
        let is_wanted = |name: &MessageName, message: &Message| {
            (name.from, name.to) == ends
                && matches!(name.subject, Subject::Task(_))
                && message.as_write().is_some_and(|it| it.slot.key == *key)
        };
        if self.hops.iter().any(|hop| is_wanted(&hop.name, &hop.message)) {
            return;
        }
        let arrived = |index| {
            let TraceEvent::MessageArrived { sent } = trace.get(EventId(index))?.event else {
                return None;
            };
            let TraceEvent::MessageSent { name, message, .. } = &trace.get(sent)?.event else {
                return None;
            };
            let hop = || Hop { id: sent, name: name.clone(), message: message.clone(), loss: None };
            is_wanted(name, message).then(hop)
        };
        self.hops.extend((0..end.0).rev().take(MOST_READ).find_map(arrived));
    }

    fn clear(&mut self) {
        (self.request, self.account, self.is_cleared) = (None, None, true);
        self.hops.clear();
        self.in_flight.clear();
        self.responses.clear();
    }

    fn land(&mut self, sent: EventId, loss: Option<Loss>) {
        let Some(index) = self.in_flight.iter().position(|it| it.id == sent) else { return };
        let hop = Hop { loss, ..self.in_flight.remove(index) };
        let is_repair = matches!(hop.name.subject, Subject::Task(_));
        // A repair that fails changes nothing, and is tried again. Only the picture tells of a drop.
        if is_repair && loss.is_some_and(|it| it != Loss::Dropped) {
            return;
        }
        if is_repair && self.request.is_some() {
            let repairs = self
                .in_flight
                .extract_if(.., |it| matches!(it.name.subject, Subject::Task(_)))
                .collect();
            self.clear();
            self.in_flight = repairs;
        }
        // A retry replaces the attempt before it.
        let link = |it: &Hop| (it.name.kind, it.name.from, it.name.to);
        self.hops.retain(|it| link(it) != link(&hop));
        self.hops.push(hop);
    }
}
