//! The steps of a get.

use dynamo_analysis::account::{Attempt, Contact};
use dynamo_analysis::quorums::{Counted, Quorums};
use dynamo_analysis::writes::{EndedWrite, Fate};
use dynamo_core::{Fact, NodeId, RequestId, Store};
use dynamo_sim::english;
use dynamo_sim::trace::{Ended, EventId};

use super::{State, WhyLine, WhyStep, Writer};
use crate::steps::explanation::spread;
use crate::steps::noted;

/// A read repair, with its last record so far.
struct Repair<'a> {
    node: NodeId,
    record: EventId,
    end: Option<EndedWrite<'a>>,
}

impl Writer<'_> {
    pub(super) fn get(&self, quorums: &Quorums) -> Vec<WhyStep> {
        let title = match self.account.started.via {
            Some(_) => "Any node coordinates and asks",
            None => "The client coordinates and asks",
        };
        let rule = "The coordinator asks all replicas that it does not suspect.";
        let mut ask = self.coordinate(self.step(title, rule), WhyLine::default());
        if let Some(attempt) = self.attempt.filter(|attempt| !attempt.contacts.is_empty()) {
            let mut primaries = attempt.contacts.iter().filter(|it| it.replica.hint().is_none());
            let is_asked = primaries.any(|it| attempt.coordinator == it.replica.node.into());
            let template = if is_asked { "It asked itself and {}" } else { "It asked {}" };
            self.ask(&mut ask, attempt, template);
        }
        let fallbacks =
            self.fallbacks("If a replica does not respond, the next node is asked for its hints.");
        vec![self.hash(), ask, fallbacks, self.replies(quorums), self.compare(), self.read_repair()]
    }

    /// The puts whose versions the client got.
    pub(super) fn found(&self) -> Option<Vec<RequestId>> {
        let (_, Ended::Found { siblings }) = self.account.ended.as_ref()? else { return None };
        Some(siblings.iter().map(|sibling| sibling.request).collect())
    }

    /// Whether a put had succeeded when the get ended.
    pub(super) fn was_confirmed(&self, put: RequestId) -> bool {
        let ended = self.view.requests.get(&put).and_then(|put| put.ended.as_ref());
        matches!(ended, Some((_, Ended::Stored, end)) if Some(*end) < self.result())
    }

    /// The quorum of the put that the get missed, or else of the only one that it returned.
    pub(super) fn write_quorum(&self) -> Option<Counted> {
        let put = match (self.flag(), &self.found()?[..]) {
            (Some(flag), _) => flag.write,
            (None, [put]) => *put,
            _ => return None,
        };
        Counted::of(self.trace, self.view, put).filter(|_| self.was_confirmed(put))
    }

    fn replies(&self, quorums: &Quorums) -> WhyStep {
        let needed = self.account.started.needed;
        let step = self.step(
            &format!("Wait for R = {}", english::counted_as(needed, "reply", "replies")),
            "The first R replies are enough, whether or not they agree.",
        );
        let mut step = self.quorum(step, quorums, &|contact, _| match &contact.returned[..] {
            [] => self.node(contact.replica.node, " empty"),
            puts => {
                WhyLine::of("{} {}", &[self.node(contact.replica.node, ""), self.versions(puts)])
            }
        });
        let Some(attempt) = self.account.success() else { return step };
        // The client has its result only in the next step.
        step.record = attempt.end.map(|(end, _)| end);
        if self.has_waited_beyond_quorum(attempt) {
            step.say("An empty fallback counts only once all have replied, or at the timeout", &[]);
        }
        let (Some(write), Some(read)) = (&quorums.write, &quorums.read) else { return step };
        let mut both = read.nodes.clone();
        both.retain(|node| write.nodes.contains(node));
        if both.is_empty() {
            step.say("No overlap with the write quorum of {}", &[self.versions(&[write.request])]);
            let means = spread::sentence(self.trace, self.view, self.account, write.request);
            step.lines.extend(means.map(|text| WhyLine::text(&text)));
        } else {
            let template = match usize::from(needed + write.needed) > self.primaries.len() {
                true => "Overlap with the write quorum: {}",
                false => {
                    "This time the quorums overlapped in {}, which R + W ≤ N does not guarantee"
                }
            };
            step.say(template, &[self.nodes(&both, "")]);
        }
        step
    }

    /// Whether the first R replies did not end the get, because some were of empty fallbacks.
    fn has_waited_beyond_quorum(&self, attempt: &Attempt) -> bool {
        let time = |id: Option<EventId>| Some(self.trace.get(id?)?.moment.time);
        let mut first = attempt.responders();
        first.truncate(self.account.started.needed.into());
        let last_reply = first.last().and_then(|contact| contact.response);
        first.iter().any(|contact| contact.has_counted_late())
            && time(last_reply) < time(attempt.end.map(|(end, _)| end))
    }

    fn compare(&self) -> WhyStep {
        let (title, rule, relation) = match self.has_timestamps() {
            true => (
                "Compare their timestamps",
                "The highest timestamp wins, and the other versions are dropped.",
                ", which is later than {}",
            ),
            false => (
                "Compare their vector clocks",
                "Ancestors are dropped. The client gets the rest, and their context.",
                ", which replaces {}",
            ),
        };
        let mut step = self.step(title, rule);
        let Some(found) = self.found() else { return step };
        step.record = self.result();
        let mut older = Vec::new();
        for contact in self.attempt.iter().flat_map(|attempt| attempt.responders()) {
            older.extend(contact.returned.iter().filter(|put| !found.contains(put)));
        }
        let (template, relation) = match found.len() {
            0 => return step.ending(State::Skipped, "There is no version to compare"),
            1 => ("It returned {}", relation),
            _ => ("It returned the siblings {}", ", which replace {}"),
        };
        let mut line = WhyLine::of(template, &[self.clocks(&found)]);
        if !older.is_empty() {
            line.add(relation, &[self.clocks(&older)]);
        } else if found.len() == 1 {
            line.add(", the only version", &[]);
        }
        step.lines.push(line);
        WhyStep { state: State::Done, ..step }
    }

    fn read_repair(&self) -> WhyStep {
        let mut step = self.step(
            "Read repair: update stale nodes",
            "Afterwards, each node with a stale reply gets the newest versions.",
        );
        if !self.view.settings.config.read_repair {
            return step.ending(State::Skipped, "Skipped: read repair is off");
        }
        let Some(attempt) = self.attempt else { return step };
        let repairs = self.repairs(attempt);
        if repairs.is_empty() {
            let in_time = attempt.responders();
            let agrees = |contact: &Contact| {
                contact.response.is_none()
                    || in_time.iter().all(|it| it.returned == contact.returned)
            };
            return match step.state {
                _ if self.found().is_none() => step,
                State::Open => step.ending(State::Open, &self.awaited(attempt)),
                _ if attempt.contacts.iter().all(agrees) => {
                    step.ending(State::Skipped, "Not needed: the replies were the same")
                }
                _ if in_time.iter().copied().all(agrees) => {
                    step.ending(State::Skipped, "None: only late replies differed")
                }
                _ => step.ending(State::Failed, "The replies differed, but it sent no repair"),
            };
        }
        step.state = State::Done;
        let mut writes = repairs.iter().filter_map(|repair| repair.end.as_ref());
        let leaves_hint =
            writes.any(|write| write.fate == Fate::Stored && write.slot.store != Store::Main);
        for Repair { node, record, end } in repairs {
            let (state, template) = match end.as_ref().map(|write| write.fate) {
                Some(Fate::Stored | Fate::Redundant) => (State::Done, "{} {} → {}"),
                Some(Fate::DiskFull) => (State::Failed, "{} had {}, and no room for {}"),
                Some(Fate::Lost) => (State::Failed, "{} had {}, and {} did not arrive"),
                None => (State::Open, "{} had {}, and has yet to store the repair"),
            };
            let old = attempt.contact(node).map_or(&[][..], |contact| &contact.returned);
            let mut parts = vec![self.node(node, ""), self.versions(old)];
            if let Some(write) = end {
                let new: Vec<_> = write.versions.siblings().map(|(_, it)| it.request).collect();
                parts.push(self.versions(&new));
            }
            step.say(template, &parts);
            step.record = step.record.max(Some(record));
            if state != State::Done && step.state != State::Open {
                step.state = state;
            }
        }
        if leaves_hint {
            step.say("It also repairs fallbacks, which store that as a hint", &[]);
        }
        step
    }

    /// Whose replies the read repair still waits for.
    fn awaited(&self, attempt: &Attempt) -> String {
        let silent = attempt.contacts.iter().filter(|contact| contact.response.is_none());
        let names: Vec<_> = silent.map(|contact| self.view.name(contact.replica.node)).collect();
        match &names[..] {
            [] => "Not yet: it waits for late replies".into(),
            [name] => format!("Not yet: it waits for a late reply from {name}"),
            names => format!("Not yet: it waits for late replies from {}", english::listed(names)),
        }
    }

    fn repairs(&self, attempt: &Attempt) -> Vec<Repair<'_>> {
        let (get, mut all) = (self.account.started.request, Vec::<Repair<'_>>::new());
        let records = self.trace.iter_from(attempt.began.0 as usize);
        for (id, record) in records.take_while(|(id, _)| *id < self.account.horizon) {
            if let Some((by, Fact::ReadRepair { request, node, .. })) = noted(record)
                && (by, *request) == (attempt.coordinator, get)
            {
                all.push(Repair { node: *node, record: id, end: None });
            } else if all.iter().any(|repair| repair.end.is_none())
                && let Some(write) = EndedWrite::ended_by(self.trace, id)
                && (&write.subject, write.from) == (&get.into(), attempt.coordinator)
                && let Some(repair) =
                    all.iter_mut().find(|it| it.node == write.to && it.end.is_none())
            {
                (repair.record, repair.end) = (id, Some(write));
            }
        }
        all
    }
}
