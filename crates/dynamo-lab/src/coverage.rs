//! What happened in a batch of runs. Checks prove nothing where nothing happens, so every command,
//! fault and decision of a node must come up in some run, and so must the states that are easily
//! missed.

use dynamo_core::collections::{Map, Set};
use dynamo_core::effect::Refusal;
use dynamo_core::{Change, Fact, NodeId, Outcome, Store};
use dynamo_sim::script::{COMMANDS, OperationKind};
use dynamo_sim::trace::{DiskFault, Ended, EventId, Loss, Record};
use dynamo_sim::{Command, Finding, Status, TraceEvent};

/// Commands that random runs do not draw. The first two only fix what chance decides anyway; two
/// processes of one identity must violate a check.
const NOT_DRAWN: [&str; 3] = ["tear", "deliver", "reuse"];

/// What must come up beside commands and facts.
const OTHERS: [&str; 25] = [
    "put",
    "get",
    "delete",
    "message lost at random",
    "message dropped by command",
    "message lost in a partition",
    "message to a crashed node",
    "message corrupted",
    "message lost on a full link",
    "write buffer lost",
    "append complete at a crash",
    "append torn by a crash",
    "disk wiped",
    "sector corrupted",
    "disk restored",
    "disk write lost",
    "hint lost with its fallback",
    "crash between store and ack",
    "two joins at once",
    "siblings returned",
    "key not found",
    "read failed",
    "write failed",
    "write outcome unknown",
    "request retried",
];

/// Everything that must come up, in the order in which it is shown.
fn names() -> Vec<&'static str> {
    let commands = COMMANDS.iter().map(|spec| spec.name);
    let commands = commands.filter(|name| !NOT_DRAWN.contains(name));
    OTHERS.into_iter().chain(commands).chain(Fact::NAMES).collect()
}

/// How often each thing came up.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    counts: Map<&'static str, u64>,
    /// For each check, the runs in which it was counted, excused and not yet due.
    exemptions: Map<&'static str, [u64; 3]>,
    /// Writes that a disk has stored, but its node has not heard of it.
    unheard: Map<EventId, NodeId>,
    /// Nodes that were told to join and are no members yet.
    joining: Set<NodeId>,
}

impl Coverage {
    /// Takes the next event of a run.
    pub fn see(&mut self, id: EventId, record: &Record) {
        match &record.event {
            TraceEvent::CommandApplied { command, .. } => self.command(command),
            TraceEvent::Noted { fact, .. } | TraceEvent::ClientNoted { fact, .. } => {
                self.count(fact.name());
                if let Fact::ChangeInEffect { change, .. } = fact {
                    change.node().map(|node| self.joining.remove(&node));
                }
            }
            TraceEvent::MessageLost { why, .. } => self.count(match why {
                Loss::Dropped => "message lost at random",
                Loss::Taken => "message dropped by command",
                Loss::Cut => "message lost in a partition",
                Loss::ReceiverDown => "message to a crashed node",
                Loss::Corrupt => "message corrupted",
                Loss::Overflow => "message lost on a full link",
            }),
            TraceEvent::DiskChanged { fault, slots, .. } => {
                self.count(match fault {
                    DiskFault::BufferLost => "write buffer lost",
                    DiskFault::Finished => "append complete at a crash",
                    DiskFault::Wiped => "disk wiped",
                    DiskFault::Rotten => "sector corrupted",
                    DiskFault::Restored => "disk restored",
                    DiskFault::Outdated => "disk write lost",
                });
                let is_hint = |store: Store| matches!(store, Store::Hints(_));
                if *fault == DiskFault::Wiped && slots.iter().any(|(slot, _)| is_hint(slot.store)) {
                    self.count("hint lost with its fallback");
                }
            }
            TraceEvent::DiskRecovered { found, .. } if found.torn_bytes > 0 => {
                self.count("append torn by a crash");
            }
            TraceEvent::DiskCompleted { node, outcome, .. } => {
                if matches!(
                    outcome,
                    Outcome::Updated { .. } | Outcome::Merged { changed: true, .. }
                ) {
                    self.unheard.insert(id, *node);
                }
            }
            TraceEvent::DiskAnswered { completed, .. } => {
                self.unheard.remove(completed);
            }
            TraceEvent::NodeCrashed { node } => {
                if self.unheard.values().any(|it| it == node) {
                    self.count("crash between store and ack");
                }
                self.unheard.retain(|_, it| it != node);
            }
            TraceEvent::OperationRetried { .. } => self.count("request retried"),
            TraceEvent::OperationEnded { ended, .. } => self.ended(ended),
            _ => {}
        }
    }

    /// Takes what the checks found at the end of a run.
    pub(crate) fn conclude(&mut self, findings: &[Finding]) {
        for finding in findings {
            let column = match finding.status {
                Status::Counted(_) => 0,
                Status::Excused => 1,
                Status::NotYetDue(_) => 2,
                Status::Holds | Status::Violated => continue,
            };
            self.exemptions.entry(finding.check).or_default()[column] += 1;
        }
    }

    /// For every check, the number of runs that ended as counted, excused and not yet due.
    pub fn exemptions(&self) -> Vec<(&'static str, [u64; 3])> {
        let runs = |name| (name, self.exemptions.get(name).copied().unwrap_or_default());
        dynamo_check::NAMES.into_iter().map(runs).collect()
    }

    fn count(&mut self, name: &'static str) {
        *self.counts.entry(name).or_default() += 1;
    }

    fn command(&mut self, command: &Command) {
        if let Command::Operation(operation) = command {
            return self.count(match operation.kind {
                OperationKind::Get { .. } => "get",
                OperationKind::Put { value: None, .. } => "delete",
                OperationKind::Put { .. } => "put",
            });
        }
        if let Command::Membership { change: Change::Join(member), .. } = command {
            self.joining.insert(member.node);
            if self.joining.len() == 2 {
                self.count("two joins at once");
            }
        }
        let line: String = command.to_string();
        let named = |name: &&str| line.split(' ').next() == Some(name);
        if let Some(name) = COMMANDS.iter().map(|spec| spec.name).find(named) {
            self.count(name);
        }
    }

    fn ended(&mut self, ended: &Ended) {
        match ended {
            Ended::Found { siblings } if siblings.is_empty() => self.count("key not found"),
            Ended::Found { siblings } if siblings.len() > 1 => self.count("siblings returned"),
            Ended::Unknown(_) => self.count("write outcome unknown"),
            Ended::Failed(Refusal::TooFewAnswers { .. } | Refusal::NoAnswer) => {
                self.count("read failed");
            }
            Ended::Failed(_) => self.count("write failed"),
            Ended::Stored | Ended::Found { .. } => {}
        }
    }

    /// Adds that of other runs.
    pub fn add(&mut self, other: &Coverage) {
        for (name, count) in other.counts.iter() {
            *self.counts.entry(name).or_default() += count;
        }
        for (check, theirs) in other.exemptions.iter() {
            let mine = self.exemptions.entry(check).or_default();
            mine.iter_mut().zip(theirs).for_each(|(mine, theirs)| *mine += theirs);
        }
    }

    /// Everything that must come up, and how often it did.
    pub fn counts(&self) -> Vec<(&'static str, u64)> {
        let count = |name| (name, self.counts.get(name).copied().unwrap_or_default());
        names().into_iter().map(count).collect()
    }

    /// What did not come up at all.
    pub fn missed(&self) -> Vec<&'static str> {
        self.counts().into_iter().filter(|(_, count)| *count == 0).map(|(name, _)| name).collect()
    }
}
