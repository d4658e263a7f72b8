//! Reads the records of one request into its account.

use dynamo_core::id::Subject;
use dynamo_core::message::MessageKind;
use dynamo_core::ring::{Replica, Role};
use dynamo_core::{
    Endpoint, Fact, Message, NodeId, NotFound, Operation, Outcome, RequestId, Strictness, Timer,
    Versions,
};
use dynamo_sim::trace::{Access, EventId, Record, Trace};
use dynamo_sim::{Command, TraceEvent, View};

use super::past::Past;
use super::tally::Tally;
use super::{Account, Attempt, Contact, End, Job, Transit};

struct Fold<'a> {
    account: Account,
    trace: &'a Trace,
    past: Option<Past<'a>>,
}

/// The account of the request that begins with one record, up to another.
pub(super) fn read(
    trace: &Trace,
    view: Option<&View>,
    began: EventId,
    end: usize,
) -> Option<Account> {
    let TraceEvent::OperationStarted(started) = &trace.get(began)?.event else { return None };
    let (attempts, ended, messages, jobs, turns) = Default::default();
    let (started, horizon) = (started.clone(), EventId(end as u32));
    let past = view.map(|view| Past { trace, view });
    let blocked = past.map(|past| past.links(began)).unwrap_or_default();
    let account =
        Account { started, attempts, ended, began, horizon, messages, jobs, turns, blocked };
    let mut fold = Fold { account, trace, past };
    trace.show(began.0 as usize, end, |id, record| _ = fold.see(id, record));
    Some(fold.account)
}

/// The request of a coordinator's decision.
pub(super) fn request_of(fact: &Fact) -> Option<RequestId> {
    match fact {
        Fact::Coordinates { request, .. }
        | Fact::Forwarded { request, .. }
        | Fact::CoordinatorChosen { request, .. }
        | Fact::FallbackChosen { request, .. }
        | Fact::RequestRejected { request, .. }
        | Fact::QuorumMet { request, .. }
        | Fact::NotFound { request, .. }
        | Fact::QuorumMissed { request, .. }
        | Fact::QuorumUnreachable { request, .. } => Some(*request),
        _ => None,
    }
}

/// The last attempt in which an endpoint chose replicas.
fn attempt_of(attempts: &mut [Attempt], by: Endpoint) -> Option<&mut Attempt> {
    attempts.iter_mut().rfind(|attempt| attempt.coordinator == by && !attempt.contacts.is_empty())
}

impl Fold<'_> {
    fn see(&mut self, id: EventId, record: &Record) -> Option<()> {
        let Account { started, attempts, ended, messages, jobs, turns, .. } = &mut self.account;
        let request = started.request;
        let find = |sent: &EventId| messages.binary_search_by_key(sent, |it| it.sent).ok();
        match &record.event {
            TraceEvent::MessageSent { name, due, .. }
                if name.subject == Subject::Request(request) =>
            {
                let (name, dues) = (name.clone(), Vec::from([(*due, id)]));
                messages.push(Transit {
                    sent: id,
                    original: id,
                    name,
                    dues,
                    end: None,
                    altered: None,
                });
            }
            TraceEvent::MessageCopied { original, due } => {
                let original = messages[find(original)?].clone();
                messages.push(Transit {
                    sent: id,
                    dues: Vec::from([(*due, id)]),
                    end: None,
                    altered: None,
                    ..original
                });
            }
            TraceEvent::MessageDelayed { sent, due } => {
                let index = find(sent)?;
                messages[index].dues.push((*due, id));
            }
            TraceEvent::MessageLost { sent, why } => {
                let index = find(sent)?;
                messages[index].end = Some((id, Some(*why)));
            }
            TraceEvent::MessageArrived { sent } => {
                let index = find(sent)?;
                messages[index].end = Some((id, None));
                let altered = messages[index].altered;
                self.arrive(id, *sent, altered);
            }
            TraceEvent::MessageAltered { sent, .. } => {
                let index = find(sent)?;
                messages[index].altered = Some(id);
            }
            TraceEvent::DiskAsked { node, operation, .. } => {
                self.ask_disk(id, record.cause?, *node, operation);
            }
            TraceEvent::DiskCompleted { asked, outcome, .. } => {
                let job = jobs.iter_mut().find(|job| job.last == *asked)?;
                job.last = id;
                match outcome {
                    Outcome::NoRoom => job.refused = Some(id),
                    Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. } => {
                        job.stored = versions.dot_of(request).map(|_| id);
                    }
                    _ => {}
                }
            }
            TraceEvent::DiskAnswered { completed, node } => {
                self.disk_answered(id, *completed, *node);
            }
            TraceEvent::DiskChanged { node, slots, .. } if ended.is_none() => {
                slots.iter().find(|(slot, _)| slot.key == started.key)?;
                jobs.iter_mut().filter(|job| job.node == *node).for_each(|job| job.stored = None);
            }
            TraceEvent::CommandApplied { command: cut @ Command::Cut(_), .. }
                if ended.is_none() =>
            {
                self.account.blocked.apply(cut);
            }
            TraceEvent::NodeCrashed { node } => {
                attempt_of(attempts, (*node).into())?.end.get_or_insert((id, End::Crashed));
            }
            TraceEvent::TimerFired { node, timer } => _ = self.time_out(id, (*node).into(), *timer),
            TraceEvent::ClientTimerFired { client, timer } => {
                self.time_out(id, (*client).into(), *timer);
            }
            TraceEvent::OperationEnded { request: of, ended: result } if *of == request => {
                *ended = Some((id, result.clone()));
            }
            TraceEvent::OperationRetried { request: of, .. } if *of == request => turns.push(id),
            event => {
                let (by, fact) = event.fact().filter(|it| request_of(it.1) == Some(request))?;
                match fact {
                    Fact::Forwarded { .. } | Fact::CoordinatorChosen { .. } => turns.push(id),
                    _ => _ = self.decide(id, record.cause, by, fact),
                }
            }
        }
        None
    }

    fn decide(
        &mut self,
        id: EventId,
        step: Option<EventId>,
        by: Endpoint,
        fact: &Fact,
    ) -> Option<()> {
        let Account { started, attempts, .. } = &mut self.account;
        let is_open = attempt_of(attempts, by).is_some_and(|attempt| attempt.end.is_none());
        if !is_open && matches!(fact, Fact::Coordinates { .. } | Fact::RequestRejected { .. }) {
            let (contacts, tallies, end) = Default::default();
            let is_exact = self.past.is_some();
            attempts.push(Attempt {
                coordinator: by,
                contacts,
                end,
                began: id,
                tallies,
                is_exact,
                step,
            });
        }
        let attempt = match fact {
            Fact::Coordinates { .. } | Fact::RequestRejected { .. } if !is_open => {
                attempts.last_mut()?
            }
            _ => attempt_of(attempts, by)?,
        };
        let shortfall =
            || attempt.shortfall(started, id).map(|(had, needed)| (had.len() as u8, needed));
        let (end, agrees) = match fact {
            Fact::Coordinates { replicas, .. } => {
                replicas.iter().for_each(|replica| attempt.ask(id, *replica));
                attempt.step = step;
                return self.plan(id, by, replicas);
            }
            Fact::FallbackChosen { fallback, missing, .. } => {
                let slot = Replica { node: *fallback, role: Role::Fallback { missing: *missing } };
                attempt.ask(id, slot);
                attempt.step = step;
                if !attempt.tallies.iter().any(|tally| tally.slots.contains(&slot)) {
                    let mut tallies = attempt.tallies.iter_mut();
                    tallies.find(|it| it.list.primaries().contains(missing))?.slots.push(slot);
                }
                return None;
            }
            Fact::RequestRejected { why, .. } => (End::Rejected(*why), true),
            Fact::QuorumMet { .. } => (End::Met, shortfall().is_none()),
            Fact::NotFound { .. } => (End::NotFound, true),
            Fact::QuorumMissed { answers, needed, .. }
            | Fact::QuorumUnreachable { answers, needed, .. } => {
                (End::Missed, shortfall() == Some((*answers, *needed)))
            }
            _ => return None,
        };
        (attempt.end, attempt.is_exact) = (Some((id, end)), attempt.is_exact && agrees);
        None
    }

    /// A coordinator chooses its replicas, at first or because it has learned of another ring.
    fn plan(&mut self, id: EventId, by: Endpoint, chosen: &[Replica]) -> Option<()> {
        let (past, is_get) = (self.past?, self.account.is_get());
        let (started, attempt) =
            (&self.account.started, attempt_of(&mut self.account.attempts, by)?);
        // A get changes to the new ring, and a put adds it.
        let step = attempt.step;
        attempt.tallies.retain(|tally| !is_get && Some(tally.since) < step);
        let (all, is_first) = (Tally::all(past, by, started, id), attempt.tallies.is_empty());
        let is_single = is_first && all.len() == 1;
        for mut tally in all {
            if attempt.tallies.iter().any(|other| other.list.has_primaries_of(&tally.list)) {
                continue;
            }
            tally.plan(past, started.strictness, &|node| {
                chosen.iter().all(|replica| replica.node != node)
                    || !is_first && past.suspicion(by, node, id).is_some()
            });
            if is_single {
                let primaries = tally.list.primaries();
                attempt.is_exact &= chosen.iter().all(|it| primaries.contains(&it.place()));
                tally.slots = chosen.to_vec();
            }
            attempt.tallies.push(tally);
        }
        attempt.count_empty(&started.access, id, false);
        None
    }

    fn arrive(&mut self, id: EventId, sent: EventId, altered: Option<EventId>) -> Option<()> {
        let (name, mut message) = self.trace.message(sent)?;
        if let Some(altered) = altered
            && let TraceEvent::MessageAltered { message: new, .. } = &self.trace.get(altered)?.event
        {
            message = Some(&**new).filter(|new| new.subject() == name.subject)?;
        }
        let Endpoint::Node(from) = name.from else { return None };
        if self.past.is_some_and(|past| past.fence(name, id).is_some()) {
            return None;
        }
        match message {
            Message::WriteAck(_) | Message::BufferedAck(_) if !self.account.is_get() => {
                self.respond(id, name.to, from, None)
            }
            Message::ReadReply(reply) => self.respond(id, name.to, from, Some(&reply.versions)),
            Message::NotMine(_) => {
                let attempt = attempt_of(&mut self.account.attempts, name.to)?;
                let contact = attempt.contacts.iter_mut().find(|it| it.replica.node == from)?;
                let is_new = contact.is_silent();
                contact.has_declined |= is_new;
                self.substitute(id, name.to, is_new.then_some(&[from])?)
            }
            _ => None,
        }
    }

    fn respond(
        &mut self,
        id: EventId,
        by: Endpoint,
        from: NodeId,
        read: Option<&Versions>,
    ) -> Option<()> {
        let is_empty = read.is_some_and(Versions::is_empty);
        let (access, attempt) =
            (&self.account.started.access, attempt_of(&mut self.account.attempts, by)?);
        let mut open = attempt.contacts.iter_mut().filter(|contact| contact.response.is_none());
        let contact = open.find(|contact| contact.replica.node == from)?;
        (contact.response, contact.is_empty, contact.has_declined) = (Some(id), is_empty, false);
        let siblings = read.into_iter().flat_map(Versions::siblings);
        contact.returned = siblings.map(|(_, sibling)| sibling.request).collect();
        contact.counts_from = (!is_empty).then_some(id);
        attempt.count_empty(access, id, false);
        None
    }

    fn time_out(&mut self, id: EventId, by: Endpoint, timer: Timer) -> Option<()> {
        let (started, attempt) =
            (&self.account.started, attempt_of(&mut self.account.attempts, by)?);
        if timer == Timer::Deadline(started.request) {
            attempt.count_empty(&started.access, id, true);
        } else if timer == Timer::Silence(started.request) {
            let silent = attempt.contacts.iter().filter(|contact| contact.is_silent());
            let silent: Vec<NodeId> = silent.map(|contact| contact.replica.node).collect();
            attempt
                .contacts
                .iter_mut()
                .for_each(|contact| contact.has_timed_out |= contact.is_silent());
            self.substitute(id, by, &silent);
        }
        None
    }

    fn substitute(&mut self, id: EventId, by: Endpoint, replaced: &[NodeId]) -> Option<()> {
        let (past, attempt) = (self.past?, attempt_of(&mut self.account.attempts, by)?);
        let has_fallbacks = self.account.started.strictness != Strictness::Strict
            && past.view.settings.config.hinted_handoff;
        if has_fallbacks && attempt.tallies.len() > 1 && attempt.end.is_none() {
            attempt.substitute(replaced, &|node| {
                by != node.into() && replaced.contains(&node)
                    || past.suspicion(by, node, id).is_some()
            });
        }
        None
    }

    fn ask_disk(
        &mut self,
        id: EventId,
        cause: EventId,
        node: NodeId,
        operation: &Operation,
    ) -> Option<()> {
        let is_get = self.account.is_get();
        let Account { started, attempts, messages, jobs, .. } = &mut self.account;
        match operation {
            Operation::Update { request, .. } if *request == started.request => {}
            Operation::Read { key } if is_get && *key == started.key => {}
            Operation::Merge { slot, .. } if !is_get && slot.key == started.key => {}
            Operation::Sync if !is_get => {}
            _ => return None,
        }
        let own = attempt_of(attempts, node.into());
        // A flush or a second write follows, so the node has not responded to itself after all.
        if let Some(job) = jobs.iter_mut().find(|job| job.last == cause && job.refused.is_none()) {
            (job.last, job.done) = (id, None);
            let contact = own?.contacts.iter_mut().find(|it| it.response == Some(cause))?;
            (contact.response, contact.counts_from) = (None, None);
            return None;
        }
        let is_request = |transit: &&Transit| {
            use MessageKind::{DurableWrite, Read, Write};
            transit.end == Some((cause, None))
                && matches!(transit.name.kind, Read | Write | DurableWrite)
        };
        let coordinator = match messages.iter().find(is_request) {
            Some(transit) => transit.name.from,
            None => own.filter(|attempt| attempt.step == Some(cause))?.coordinator,
        };
        jobs.push(Job {
            node,
            coordinator,
            first: id,
            last: id,
            done: None,
            stored: None,
            refused: None,
        });
        None
    }

    fn disk_answered(&mut self, id: EventId, completed: EventId, node: NodeId) -> Option<()> {
        let Account { attempts, jobs, .. } = &mut self.account;
        let (by, job) = (node.into(), jobs.iter_mut().find(|job| job.last == completed));
        let is_own = job.as_ref().is_some_and(|job| job.coordinator == by);
        job.into_iter().for_each(|job| (job.last, job.done) = (id, Some(id)));
        let attempt = attempt_of(attempts, by)?;
        let TraceEvent::DiskCompleted { outcome, asked, .. } = &self.trace.get(completed)?.event
        else {
            return None;
        };
        match outcome {
            Outcome::Kept if attempt.end.is_none() => {
                let chosen: Vec<Replica> = attempt.contacts.iter().map(|it| it.replica).collect();
                attempt.step = Some(id);
                (!self.account.is_get()).then(|| self.plan(EventId(id.0 + 1), by, &chosen))?
            }
            _ if !is_own => None,
            Outcome::NoRoom
                if matches!(self.trace.operation(*asked)?, Operation::Update { .. }) =>
            {
                attempt
                    .end
                    .get_or_insert((id, End::Rejected(dynamo_core::effect::Refusal::NoRoom)));
                None
            }
            Outcome::Read(versions) => self.respond(id, by, node, Some(versions)),
            Outcome::Updated { .. } | Outcome::Merged { .. } | Outcome::Synced { .. } => {
                self.respond(id, by, node, None)
            }
            _ => None,
        }
    }
}

impl Contact {
    /// Whether its response, that of an empty fallback, counted only after it had arrived.
    pub fn has_counted_late(&self) -> bool {
        self.counts_from > self.response
    }

    /// Whether it has neither responded nor declined.
    pub fn is_silent(&self) -> bool {
        self.response.is_none() && !self.has_declined
    }
}

impl Attempt {
    fn ask(&mut self, asked: EventId, replica: Replica) {
        if self.contact(replica.node).is_none() {
            let (response, counts_from, is_empty, has_declined) = Default::default();
            self.contacts.push(Contact {
                replica,
                response,
                returned: Vec::new(),
                asked,
                counts_from,
                is_empty,
                has_declined,
                has_timed_out: false,
            });
        }
    }

    /// Counts the empty responses that the get accepts. That of a fallback only shows that it has no
    /// hint, so it counts when no other node can respond, and not for a primary that declined.
    fn count_empty(&mut self, access: &Access, id: EventId, is_deadline: bool) {
        let (Access::Get { not_found: NotFound::Counts }, Some(tally)) =
            (access, self.tallies.first())
        else {
            return;
        };
        let mut asked = tally.slots.iter().filter_map(|slot| self.contact(slot.node));
        let is_final = is_deadline || !asked.any(Contact::is_silent);
        for slot in &tally.slots {
            let has_declined = self.contact(slot.place()).is_some_and(|it| it.has_declined);
            if (slot.role == Role::Primary || is_final && !has_declined)
                && let Some(contact) =
                    self.contacts.iter_mut().find(|it| it.replica.node == slot.node)
                && contact.is_empty
            {
                contact.counts_from.get_or_insert(id);
            }
        }
    }
}
