//! The steps of a put or a delete.

use std::iter::successors;
use std::ops::Range;

use dynamo_analysis::account::End;
use dynamo_analysis::quorums::Quorums;
use dynamo_core::{Endpoint, Fact, NodeId, RequestId, Slot, Store, Versioning, Versions};
use dynamo_sim::trace::{Access, EventId};
use dynamo_sim::{TraceEvent, english};

use super::{State, WhyLine, WhyStep, Writer};
use crate::phrases::conflicts;
use crate::steps::remarks::zero_timestamp_line;

impl Writer<'_> {
    /// `outages` includes the records in which hints were delivered.
    pub(super) fn put(&self, quorums: &Quorums, outages: &[EventId]) -> Vec<WhyStep> {
        let title = match self.attempt.and_then(|attempt| attempt.outsider()) {
            Some(node) if !self.primaries.contains(&node) => "Another node coordinates",
            _ => "One of them coordinates",
        };
        let (context, rule) = match self.context() {
            _ if self.has_timestamps() => {
                (WhyLine::default(), "The coordinator handles the request.")
            }
            [] => {
                (WhyLine::text(", with no context"), "Without a context, a put replaces nothing.")
            }
            seen => (
                WhyLine::of(", with the context {}", &[self.versions(seen)]),
                "The context says which versions the client has seen.",
            ),
        };
        let needed = self.account.started.needed;
        let quorum = self.step(
            &format!("Wait for W = {}", english::counted(needed, "acknowledgement")),
            "The coordinator responds once W nodes have stored the version.",
        );
        let mut steps = vec![
            self.hash(),
            self.coordinate(self.step(title, rule), context),
            self.store(),
            self.send(),
            self.fallbacks("If a replica does not respond, the next node stores a hint for it."),
        ];
        let may_hint = steps.last().is_some_and(|fallbacks| fallbacks.state == State::Open);
        steps.push(self.quorum(quorum, quorums, &|contact, counts| {
            self.node(contact.replica.node, if counts { " ✓" } else { "" })
        }));
        steps.push(self.handoff(outages, may_hint));
        steps
    }

    /// The versions that the client had seen.
    pub(super) fn context(&self) -> &[RequestId] {
        match &self.account.started.access {
            Access::Put { replaces, .. } => replaces,
            Access::Get { .. } => &[],
        }
    }

    pub(super) fn has_timestamps(&self) -> bool {
        self.view.settings.config.versions == Versioning::Newest
    }

    fn store(&self) -> WhyStep {
        let put = self.account.started.request;
        let what = if self.verb() == "delete" { "a tombstone" } else { "the value" };
        let (mark, rule) = match self.has_timestamps() {
            true => ("timestamp", "The timestamp comes from the coordinator’s own clock."),
            false => {
                ("new clock", "The vector clock is the context plus the coordinator’s next count.")
            }
        };
        let mut step = self.step(&format!("Store {what} with a {mark}"), rule);
        let Some(attempt) = self.attempt.filter(|attempt| !attempt.contacts.is_empty()) else {
            return step;
        };
        let Some(birth) = self.birth(put) else {
            if let Endpoint::Node(node) = attempt.coordinator
                && let Some(trouble) = self.absence(node)
            {
                self.note(&mut step, &trouble);
            }
            if let Some((end, End::Crashed | End::Missed | End::Rejected(_))) = attempt.end {
                (step.state, step.record) = (State::Failed, Some(end));
            }
            return step;
        };
        let mut line = self.clocks(&[put]);
        match self.context() {
            _ if birth.versions.overrules(put) => {
                let kept: Vec<_> = birth.versions.siblings().map(|(_, it)| it.request).collect();
                line = WhyLine::of("{} loses to {}", &[self.versions(&[put]), self.clocks(&kept)]);
            }
            _ if self.has_timestamps() => {}
            [] => line.add(" replaces nothing", &[]),
            seen @ [_] => line.add(" replaces {}", &[self.clocks(seen)]),
            seen => line.add(" replaces the siblings {}", &[self.clocks(seen)]),
        }
        step.lines.push(line);
        step.lines.extend(zero_timestamp_line(self.view, put).as_deref().map(WhyLine::text));
        if let (Store::Hints(owner), Some(own)) = (birth.store, attempt.outsider())
            && attempt.contact(own).is_none()
        {
            step.say("Its own copy is a hint for {}", &[self.node(owner, "")]);
        }
        // The audit knows the whole run, and compares a put with others when it ends.
        let rivals = self.result().map_or(&[][..], |_| self.audit.concurrent(put));
        for same in rivals.chunk_by(|one, other| one.reason == other.reason) {
            let puts: Vec<RequestId> = same.iter().map(|rival| rival.with).collect();
            let reason = WhyLine::text(&conflicts::unseen(self.view, put, same[0].reason));
            step.say("Concurrent with {}: {}", &[self.clocks(&puts), reason]);
        }
        for rival in rivals {
            if let Some(newer) = rival.replaced_by {
                let [stale, newer] = [rival.with, newer].map(|put| self.versions(&[put]));
                step.say("{} is a stale copy that {} has replaced", &[stale, newer]);
            }
        }
        WhyStep { state: State::Done, record: Some(birth.record), ..step }
    }

    fn send(&self) -> WhyStep {
        let mut step = self.step(
            "Send it to the other replicas",
            "The coordinator writes to all replicas that it does not suspect.",
        );
        let (Some(attempt), Some(_)) = (self.attempt, self.birth(self.account.started.request))
        else {
            return step;
        };
        let mut others = self.primaries.clone();
        others.retain(|node| attempt.coordinator != (*node).into());
        if self.ask(&mut step, attempt, "{}") {
            step.state = State::Done;
        } else if others.is_empty() {
            return step.ending(State::Skipped, "Not needed: it is the only replica");
        } else if others.iter().all(|node| attempt.contact(*node).is_none()) {
            step.state = State::Failed;
        }
        step
    }

    fn handoff(&self, outages: &[EventId], may_hint: bool) -> WhyStep {
        let mut step = self.step(
            "Hinted handoff: deliver the hints",
            "Once the replica is back, the fallback hands its hint over.",
        );
        let (started, view) = (&self.account.started, self.view);
        let (Some(attempt), Some(birth)) = (self.attempt, self.birth(started.request)) else {
            return step;
        };
        let mut hints = Vec::new();
        if let (Store::Hints(owner), Endpoint::Node(holder)) = (birth.store, attempt.coordinator) {
            hints.push((holder, owner));
        }
        for contact in &attempt.contacts {
            let holder = contact.replica.node;
            // The coordinator's first copy may be a hint for another replica.
            let is_own = attempt.coordinator == holder.into();
            let stored = self.account.stored(attempt, holder).filter(|_| !is_own);
            if let Some(owner) = contact.replica.hint()
                && stored.or(contact.response).is_some()
                && !hints.contains(&(holder, owner))
            {
                hints.push((holder, owner));
            }
        }
        if hints.is_empty() && !may_hint {
            return step.ending(State::Skipped, "There is no hint to deliver");
        }
        let now = EventId(self.trace.count_until(view.moment) as u32);
        let [from, to] = [birth.record, now].map(|end| outages.partition_point(|id| *id < end));
        let [mut delivered, mut waiting, mut destroyed, mut gone]: [WhyLine; 4] =
            Default::default();
        for (holder, owner) in hints {
            let has_it = |node: NodeId, store: Store| {
                let slot = Slot { store, key: started.key.clone() };
                let stored = view.nodes.get(&node).and_then(|node| node.disk.get(&slot));
                stored.is_some_and(|stored| stored.includes(birth.versions))
            };
            // Under traffic there are many records, so a hint that clearly waits is not looked up.
            let is_held = has_it(holder, Store::Hints(owner));
            let records =
                if is_held && !has_it(owner, Store::Main) { &[] } else { &outages[from..to] };
            let fact = Fact::HintDelivered { owner, key: started.key.clone() };
            let event = TraceEvent::Noted { node: holder, fact };
            let handoff =
                records.iter().copied().find(|id| self.delivers(*id, &event, birth.versions));
            step.record = step.record.max(handoff);
            let list = match handoff {
                Some(_) => &mut delivered,
                None if is_held => &mut waiting,
                None if self.was_destroyed(holder, owner, birth.record..now) => &mut destroyed,
                None => &mut gone,
            };
            let template = if list.is_empty() { "{} → {}" } else { ", {} → {}" };
            list.add(template, &[self.node(holder, ""), self.node(owner, "")]);
        }
        // The messages of the put would hide those of its handoff.
        if step.record.is_some() {
            step.picture.request = None;
        }
        for (state, template, list) in [
            (State::Done, "Later: {}", delivered),
            (State::Failed, "Lost from the fallback’s disk: {}", destroyed),
            (State::Failed, "Lost or rerouted: {}", gone),
            (State::Open, "Not yet: {}", waiting),
        ] {
            if !list.is_empty() {
                step.state = state;
                step.say(template, &[list]);
            }
        }
        step
    }

    /// Whether a fault of the holder's disk has removed the key's hint within these records.
    fn was_destroyed(&self, holder: NodeId, owner: NodeId, records: Range<EventId>) -> bool {
        let hint = Slot { store: Store::Hints(owner), key: self.account.started.key.clone() };
        let later = self.trace.iter_from(records.start.0 as usize);
        later.take_while(|(id, _)| *id < records.end).any(|(_, record)| {
            matches!(&record.event, TraceEvent::DiskChanged { node, slots, .. }
                if *node == holder && slots.iter().any(|(slot, left)| *slot == hint && left.is_none()))
        })
    }

    /// Whether a record is this handoff, of a hint that had these versions or their successors.
    fn delivers(&self, id: EventId, handoff: &TraceEvent, versions: &Versions) -> bool {
        let record = self.trace.get(id).filter(|record| record.event == *handoff);
        let mut causes = successors(record, |record| self.trace.get(record.cause?));
        let write = causes.find_map(|record| match &record.event {
            TraceEvent::MessageSent { message, .. } => message.as_write(),
            _ => None,
        });
        write.is_some_and(|write| write.versions.includes(versions))
    }
}
