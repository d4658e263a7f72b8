//! Which events a story tells, and in which order.

use dynamo_analysis::causality::Question;
use dynamo_analysis::writes::{EndedWrite, Fate};
use dynamo_check::audit::Anomaly;
use dynamo_check::diagnosis::Cause;
use dynamo_core::storage::Removal;
use dynamo_core::{NodeId, Operation, Outcome, RequestId};
use dynamo_sim::script::{FaultChange, FaultKind};
use dynamo_sim::trace::{Access, DiskFault, Ended, EventId};
use dynamo_sim::{Command, TraceEvent};
use itertools::Itertools;

use super::{Author, puts_in};
use crate::phrases::{FaultWords, Forms, MACHINE_TITLE};
use crate::steps::explanation::opening;
use crate::walkthrough::line::left_by_crash;

/// With at least this many steps before its result, a story leaves out the ends of its faults.
const DROP_RECOVERIES_FROM: usize = 6;
/// The puts beyond those that the answer names are left out from here on.
const MOST_PUTS: usize = 3;

/// What happens in a step.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Kind {
    Put(RequestId),
    /// An earlier get, which has found what the one in question misses.
    Get(RequestId),
    Crash,
    Restart,
    Disk,
    /// A write reaches its disk despite a crash.
    Append,
    Partition,
    Heal,
    Membership,
    /// Any other fault, with its title.
    Fault(Forms),
    Setting,
    /// A fallback deletes its hint with this put.
    Handoff(RequestId),
    /// Nodes collect the tombstone of `delete`, while others still have `value`.
    Collection {
        delete: RequestId,
        value: RequestId,
    },
    /// A deleted value spreads again after its tombstone was collected.
    Revival(RequestId),
}

/// Neighbouring records of one kind, in their order.
pub(super) struct Event {
    pub kind: Kind,
    pub records: Vec<EventId>,
}

impl Event {
    pub(super) fn last(&self) -> EventId {
        self.records[self.records.len() - 1]
    }
}

impl Author<'_> {
    /// The events before the result. The faults of its very moment have no picture of their own, and
    /// so are returned apart.
    pub(super) fn plot(&self) -> (Vec<Event>, Vec<EventId>) {
        let (earlier, at_result): (Vec<EventId>, _) =
            self.diagnosis.faults.iter().partition(|id| self.moment(**id) < self.view.moment);
        let mut all: Vec<(EventId, Kind)> = Vec::new();
        for id in earlier {
            let Some(event) = self.event(id) else { continue };
            all.push((id, kind_of_step(event)));
            all.extend(self.recovery(id, event));
        }
        all.extend(self.puts().into_iter().filter_map(|put| self.birth(put)));
        all.extend(self.first_finder());
        for cause in &self.diagnosis.causes {
            match *cause {
                Cause::HandedOff { put, at, .. } => all.push((at, Kind::Handoff(put))),
                Cause::Collected { put, delete, .. } => all.extend(self.revival(put, delete)),
                _ => {}
            }
        }
        let mut events = joined(&all);
        if events.len() >= DROP_RECOVERIES_FROM {
            events.retain(|event| !matches!(event.kind, Kind::Restart | Kind::Heal));
        }
        (events, at_result)
    }

    pub(super) fn event(&self, id: EventId) -> Option<&TraceEvent> {
        Some(&self.run.trace().get(id)?.event)
    }

    /// The end of a crash or a partition before the result. It is no cause, but the next picture
    /// would be a riddle without it.
    fn recovery(&self, id: EventId, fault: &TraceEvent) -> Option<(EventId, Kind)> {
        let (records, kind) = match kind_of_step(fault) {
            Kind::Crash => (self.sources.outages, Kind::Restart),
            Kind::Partition => (self.sources.commands, Kind::Heal),
            _ => return None,
        };
        let ends_it = |later: &&EventId| match (fault, self.event(**later)) {
            (TraceEvent::NodeCrashed { node }, Some(TraceEvent::NodeStarted { boot })) => {
                boot.node == *node
            }
            (
                TraceEvent::CommandApplied { command: fault, .. },
                Some(TraceEvent::CommandApplied { command, .. }),
            ) => command.ends(fault, &self.run.script().setup),
            _ => false,
        };
        let end = *records.iter().skip_while(|earlier| **earlier <= id).find(ends_it)?;
        (self.moment(end) < self.view.moment).then_some((end, kind))
    }

    /// The puts that the answer names, and then others that take part.
    fn puts(&self) -> Vec<RequestId> {
        let mut puts = Vec::new();
        // The most important candidates come last.
        let mut others = Vec::new();
        match (self.flag, self.question) {
            (Some(flag), _) => {
                puts.push(flag.write);
                if let Anomaly::Resurrected(value) = flag.anomaly {
                    puts.push(value);
                }
                others.extend(self.diagnosis.causes.iter().filter_map(|it| self.opponent(it)));
            }
            (None, _) if self.found.len() > 1 => {
                if let Some((put, rival)) = opening::rivals(self.audit, self.found) {
                    puts.extend([put, rival]);
                }
                others.extend(self.found);
            }
            (None, Question::Replica { node, .. }) => {
                others
                    .extend(self.view.nodes.keys().flat_map(|other| self.held(self.view, *other)));
                // The node's own versions outrank those of the other nodes.
                others.extend(self.held(self.view, *node));
            }
            (None, Question::Event(id)) => {
                others
                    .extend(self.diagnosis.steps.iter().filter_map(|step| self.put_begun(step.id)));
                others.extend(self.carried(*id));
            }
        }
        for put in others.into_iter().rev() {
            if puts.len() < MOST_PUTS && !puts.contains(&put) {
                puts.push(put);
            }
        }
        puts
    }

    /// The put that has displaced a write, or that a delete should have removed.
    fn opponent(&self, cause: &Cause) -> Option<RequestId> {
        match *cause {
            Cause::Collected { put, .. } => Some(put),
            Cause::LastWriteWins(lost) | Cause::PlainClocks(lost) => {
                let discards = self.audit.discards(self.run.trace().count_until(self.view.moment));
                let winner = discards.iter().rfind(|it| it.write == lost).map(|it| it.winner);
                winner.or_else(|| self.rival(lost))
            }
            _ => None,
        }
    }

    /// The first put that was written without this one in its context.
    fn rival(&self, put: RequestId) -> Option<RequestId> {
        let mut puts = self.view.minted.get(self.chips.as_ref()?.key)?.iter().copied();
        puts.find(|other| self.audit.concurrent(*other).iter().any(|rival| rival.with == put))
    }

    fn put_begun(&self, id: EventId) -> Option<RequestId> {
        let TraceEvent::OperationStarted(started) = self.event(id)? else { return None };
        matches!(started.access, Access::Put { .. }).then_some(started.request)
    }

    /// The puts whose versions a record stores or sends.
    fn carried(&self, id: EventId) -> Vec<RequestId> {
        let versions = match self.event(id) {
            Some(TraceEvent::DiskCompleted {
                outcome: Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. },
                ..
            }) => Some(versions),
            Some(TraceEvent::MessageSent { message, .. }) => {
                message.as_write().map(|write| &write.versions)
            }
            _ => None,
        };
        versions.map(puts_in).unwrap_or_default()
    }

    /// A put takes its place in the story where a disk has first stored it, or else at its start.
    fn birth(&self, put: RequestId) -> Option<(EventId, Kind)> {
        let request = self.view.requests.get(&put)?;
        let trace = self.run.trace();
        let is_its_birth = |id: &EventId| match self.event(*id) {
            Some(TraceEvent::DiskCompleted { asked, .. }) => {
                matches!(trace.operation(*asked), Some(Operation::Update { request, .. }) if *request == put)
            }
            _ => left_by_crash(trace, *id, put).is_some(),
        };
        let births = self.view.dot_events.get(&request.started.key);
        let birth = births.and_then(|births| births.iter().copied().find(is_its_birth));
        Some((birth.unwrap_or(request.event), Kind::Put(put)))
    }

    /// For a read that went back, the first get that had returned the write.
    fn first_finder(&self) -> Option<(EventId, Kind)> {
        let flag = self.flag.filter(|flag| flag.anomaly == Anomaly::WentBack)?;
        let finders = self.view.requests.values().filter_map(|request| match &request.ended {
            Some((_, Ended::Found { siblings }, end))
                if siblings.iter().any(|sibling| sibling.request == flag.write) =>
            {
                Some((*end, request.started.request))
            }
            _ => None,
        });
        finders.min().map(|(end, get)| (end, Kind::Get(get)))
    }

    /// Where nodes have collected a tombstone, and where they then got the deleted value again.
    fn revival(&self, value: RequestId, delete: RequestId) -> Vec<(EventId, Kind)> {
        let mut all = Vec::new();
        let (Some(flag), Some(request)) = (self.flag, self.view.requests.get(&delete)) else {
            return all;
        };
        let trace = self.run.trace();
        let mut collectors: Vec<NodeId> = Vec::new();
        trace.show(request.event.0 as usize, flag.event.0 as usize, |id, record| {
            let TraceEvent::DiskCompleted { node, asked, outcome } = &record.event else { return };
            if *outcome == Outcome::Removal(Removal::Removed)
                && let Some(Operation::Remove { slot, for_good: true, .. }) =
                    trace.operation(*asked)
                && slot.key == flag.key
            {
                collectors.push(*node);
                all.push((id, Kind::Collection { delete, value }));
            } else if collectors.contains(node)
                && let Some(write) = EndedWrite::ended_by(trace, id)
                && write.fate == Fate::Stored
                && write.versions.dot_of(value).is_some()
                // The read repair of the get itself is an effect of its result.
                && write.subject != flag.request.into()
            {
                collectors.retain(|other| other != node);
                all.push((id, Kind::Revival(value)));
            }
        });
        all
    }
}

/// Sorts records by time, and only then joins neighbours of one kind.
fn joined(all: &[(EventId, Kind)]) -> Vec<Event> {
    let order = all.iter().enumerate().map(|(index, (id, _))| (*id, index));
    let mut events: Vec<Event> = Vec::new();
    for (id, index) in order.sorted_unstable() {
        let kind = all[index].1;
        match events.last_mut().filter(|last| last.kind == kind) {
            // Several faults can have the same end.
            Some(last) if last.last() == id => {}
            Some(last) => last.records.push(id),
            None => events.push(Event { kind, records: vec![id] }),
        }
    }
    events
}

/// The step that tells a confirmed cause.
fn kind_of_step(event: &TraceEvent) -> Kind {
    match event {
        // A crash empties the write buffer of a healthy disk.
        TraceEvent::NodeCrashed { .. }
        | TraceEvent::DiskChanged { fault: DiskFault::BufferLost, .. } => Kind::Crash,
        TraceEvent::DiskChanged { fault: DiskFault::Finished, .. } => Kind::Append,
        TraceEvent::DiskChanged { .. } => Kind::Disk,
        TraceEvent::CommandApplied { command: Command::Membership { .. }, .. } => Kind::Membership,
        TraceEvent::CommandApplied { command: Command::Set(_), .. } => Kind::Setting,
        TraceEvent::CommandApplied { command, .. } => match command.fault_change() {
            Some(FaultChange::Starts(kind) | FaultChange::Ends(kind)) => step_of_fault(kind),
            None => Kind::Fault(MACHINE_TITLE),
        },
        _ => Kind::Fault(MACHINE_TITLE),
    }
}

/// The steps of crashes and of lost data come from their effects, and not their commands.
fn step_of_fault(kind: FaultKind) -> Kind {
    // A story also tells when a partition heals.
    if kind == FaultKind::Partition {
        return Kind::Partition;
    }
    Kind::Fault(FaultWords::of(kind, None).title)
}
