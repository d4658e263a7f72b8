//! The row of each kind of event.

use dynamo_core::storage::{Content, Recovery, Removal};
use dynamo_core::{Endpoint, NodeId, Operation, Outcome};

use super::arrivals::Arrival;
use super::dot_names::DotNames;
use super::facts::{fact_words, place, retry_words, section};
use super::reasons::{bad_context, ended, refused};
use super::unfinished::Remark;
use crate::english;
use crate::time::{Time, millis};
use crate::trace::{Access, DiskFault, EventId, Record, Trace, TraceEvent};

/// The most slots that a row names one by one.
const MOST_SLOTS: usize = 4;

/// Writes the text of rows.
pub(super) struct RowWriter<'a> {
    pub trace: &'a Trace,
    pub names: &'a DotNames,
    /// The arrivals that are known in advance.
    pub arrivals: &'a [Arrival],
    /// Puts a value in quotes.
    pub quote: fn(&str) -> String,
}

type Cells = (String, String, String);

impl RowWriter<'_> {
    fn arrow(&self, from: Endpoint, to: Endpoint) -> String {
        format!("{:<2} -> {}", self.names.nodes(&from), self.names.nodes(&to))
    }

    fn mark(&self, node: NodeId, mark: char) -> String {
        format!("{:<2}  {mark}", self.names.nodes(&node))
    }

    /// What a record means for an unfinished repair or join.
    fn remark(&self, record: &Record) -> Option<String> {
        let (remark, node) = self.names.unfinished.remark(record)?;
        let node = self.names.nodes(&node);
        Some(match remark {
            Remark::RepairAbandoned => {
                format!("repair abandoned: run `repair {node}` again after the restart")
            }
            Remark::RepairQueued => format!("queued: {node} is still running an earlier repair"),
            Remark::StillJoining => {
                format!("{node} is still joining: restart it, or run `remove {node}` first")
            }
        })
    }

    /// Who, what and the note.
    pub(crate) fn cells(&self, id: EventId, record: &Record) -> Option<Cells> {
        Some(match &record.event {
            TraceEvent::CommandApplied { command, .. } => {
                (">".into(), self.names.command(command), self.remark(record).unwrap_or_default())
            }
            TraceEvent::CommandRefused { command, why, .. } => (
                ">".into(),
                self.names.command(command),
                format!(
                    "rejected: {}",
                    self.remark(record).unwrap_or_else(|| self.names.nodes(&refused(why)))
                ),
            ),
            TraceEvent::NodeStarted { boot } => {
                (self.mark(boot.node, '+'), "starts".into(), String::new())
            }
            TraceEvent::NodeCrashed { node } => {
                (self.mark(*node, 'x'), "crashes".into(), self.remark(record).unwrap_or_default())
            }
            TraceEvent::OperationStarted(started) => {
                let what = match &started.access {
                    Access::Get { .. } => format!("{} get {}", started.request, started.key),
                    Access::Put { value: None, .. } => {
                        format!("{} delete {}", started.request, started.key)
                    }
                    Access::Put { value: Some(value), .. } => {
                        format!(
                            "{} put {} {}",
                            started.request,
                            started.key,
                            (self.quote)(value.as_str())
                        )
                    }
                };
                (started.request.client.to_string(), what, String::new())
            }
            TraceEvent::OperationEnded { request, ended } => (
                format!("{} =", request.client),
                format!("{request} {}", self::ended(ended, self.quote)),
                String::new(),
            ),
            TraceEvent::OperationRetried { request, attempt, .. } => (
                request.client.to_string(),
                retry_words(*request, attempt).to_string(),
                String::new(),
            ),
            TraceEvent::MessageSent { name, message, due } => {
                (self.arrow(name.from, name.to), self.message(message), self.arrival(id, *due))
            }
            TraceEvent::MessageCopied { original, due } => {
                let (name, message) = self.trace.message(*original)?;
                let what = format!("duplicate of: {}", self.message(message));
                (self.arrow(name.from, name.to), what, self.arrival(id, *due))
            }
            TraceEvent::MessageAltered { sent, message } => {
                let (name, _) = self.trace.message(*sent)?;
                let what = format!("corrupted: {}", self.message(message));
                (self.arrow(name.from, name.to), what, "bit flip".to_string())
            }
            TraceEvent::MessageDelayed { sent, due } => {
                let (name, message) = self.trace.message(*sent)?;
                let what = format!("delayed: {}", self.message(message));
                (self.arrow(name.from, name.to), what, format!("arrives {}", millis(*due)))
            }
            TraceEvent::DiskCompleted { asked, node, outcome } => {
                return self.completed(*asked, *node, outcome);
            }
            TraceEvent::ClientNoted { client, fact } => (
                format!("{client:<2}  !"),
                fact_words(self.names, (*client).into(), fact).to_string(),
                section(fact),
            ),
            TraceEvent::Noted { node, fact } => (
                self.mark(*node, '!'),
                fact_words(self.names, (*node).into(), fact).to_string(),
                section(fact),
            ),
            TraceEvent::DiskChanged { node, fault, slots } => {
                let (what, note) = self.changed(*fault, slots);
                (self.mark(*node, '='), what, note)
            }
            TraceEvent::DiskRecovered { node, found } => {
                (self.mark(*node, '='), recovered(found), broken(self.names, found))
            }
            _ => return None,
        })
    }

    fn arrival(&self, sent: EventId, due: Time) -> String {
        Arrival::of(sent, due, self.arrivals, self.trace).note()
    }

    fn completed(&self, asked: EventId, node: NodeId, outcome: &Outcome) -> Option<Cells> {
        let (what, note) = match (self.trace.operation(asked)?, outcome) {
            (Operation::Update { slot, .. }, Outcome::Updated { dot, versions }) => {
                let name = self.names.mark(&slot.key, versions.mark(dot));
                let holds = self.names.versions(&slot.key, versions);
                (format!("writes {} as {name}", place(self.names, slot)), format!("stores {holds}"))
            }
            (Operation::Update { slot, .. }, Outcome::Rejected(why)) => {
                (format!("{} rejected", place(self.names, slot)), bad_context(*why).to_string())
            }
            (Operation::Merge { slot, .. }, Outcome::Merged { versions, changed }) => {
                let holds = self.names.versions(&slot.key, versions);
                let place = place(self.names, slot);
                let what =
                    if *changed { format!("merges {place}") } else { format!("{place} unchanged") };
                (what, format!("stores {holds}"))
            }
            (Operation::Remove { slot, .. }, Outcome::Removal(Removal::Removed)) => {
                (format!("deletes {}", place(self.names, slot)), String::new())
            }
            _ => return None,
        };
        Some((self.mark(node, '='), what, note))
    }

    /// What a fault did to a disk, and what is in its slots now.
    fn changed(&self, fault: DiskFault, slots: &[Content]) -> (String, String) {
        let holds = |(slot, content): &Content| match content {
            None => format!("{} lost", place(self.names, slot)),
            Some(versions) => format!(
                "{} is now {}",
                place(self.names, slot),
                self.names.versions(&slot.key, versions)
            ),
        };
        let what = match fault {
            DiskFault::BufferLost => "loses its write buffer",
            DiskFault::Finished => "interrupted append is intact",
            DiskFault::Wiped => "disk wiped",
            DiskFault::Rotten => "sector corrupted",
            DiskFault::Restored => "restored from a backup",
            DiskFault::Outdated => "silently loses a write",
        };
        let shown: Vec<String> = slots.iter().take(MOST_SLOTS).map(holds).collect();
        let shown = shown.join(", ");
        let told = match slots.len().saturating_sub(MOST_SLOTS) {
            0 => shown,
            more => format!("{shown}, and {more} more"),
        };
        (what.to_string(), told)
    }
}

/// What a process found in its log.
fn recovered(found: &Recovery) -> String {
    let records = english::counted(found.records, "record");
    match found.torn_bytes {
        0 => format!("replays {records}"),
        bytes => format!("replays {records}, discards {bytes} torn bytes"),
    }
}

fn broken(names: &DotNames, found: &Recovery) -> String {
    let mut all: Vec<String> =
        found.broken.iter().map(|slot| format!("{} is corrupted", place(names, slot))).collect();
    if found.nameless > 0 {
        all.push(format!("unreadable records: {}", found.nameless));
    }
    all.join(", ")
}
