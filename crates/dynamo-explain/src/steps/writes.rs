//! Hints, handoffs, transfers and read repairs in words. A caption announces such a write, and a row
//! of the narrative reports it afterwards, both with the sentences here.

use dynamo_analysis::writes::{EndedWrite, Fate};
use dynamo_core::id::Subject;
use dynamo_core::{ClientId, Endpoint};
use dynamo_sim::transcript::stores_hint;
use dynamo_sim::{TraceEvent, english};

use super::narrator::{MOST_READ, Narrator};

/// The parts of a sentence about what one endpoint writes for a node.
pub(crate) struct WriteWords<'a> {
    pub by: &'a str,
    pub node: &'a str,
    /// The versions or the keys.
    pub what: &'a str,
    /// How many writes that stands for.
    pub count: usize,
}

impl<'a> WriteWords<'a> {
    /// The words for a single write.
    pub(crate) fn one(by: &'a str, node: &'a str, what: &'a str) -> Self {
        WriteWords { by, node, what, count: 1 }
    }

    pub(crate) fn hint(&self) -> String {
        format!("{} {}.", self.by, stores_hint(self.what, self.node))
    }

    pub(crate) fn handoff(&self, fate: Option<Fate>) -> String {
        let WriteWords { by, node, what, .. } = self;
        match fate {
            Some(Fate::Stored | Fate::Redundant) => {
                format!("Hinted handoff: {by} delivers {what} to {node}.")
            }
            Some(Fate::DiskFull) => format!("{by} cannot hand off {what}: {node}’s disk is full."),
            Some(Fate::Lost) | None => format!("Hinted handoff: {by} sends {what} to {node}."),
        }
    }

    pub(crate) fn handoff_complete(&self, was_redundant: bool) -> String {
        let WriteWords { by, node, what, count } = self;
        let has = if was_redundant { "already has" } else { "has" };
        let hints = english::form(*count, "hint", "hints");
        format!("Handoff complete: {node} {has} {what}, and {by} deletes its {hints}.")
    }

    pub(crate) fn hint_redirected(&self) -> String {
        let WriteWords { by, node, what, count } = self;
        let hints = english::form(*count, "hint", "hints");
        format!(
            "{by} deletes its {hints} for {node}, because it has passed {what} on to other nodes."
        )
    }

    pub(crate) fn transfer(&self, fate: Option<Fate>, sender_keeps_key: bool) -> String {
        let WriteWords { by, node, what, count } = self;
        let its = english::form(*count, "its", "their");
        match fate {
            Some(Fate::DiskFull) => format!("{by} cannot transfer {what}: {node}’s disk is full."),
            Some(Fate::Lost) | None => format!("{by} sends {what} to {node}."),
            Some(Fate::Stored | Fate::Redundant) if sender_keeps_key => {
                format!("{by} copies {what} to {its} new replica {node}.")
            }
            Some(Fate::Stored | Fate::Redundant) => format!("{node} takes over {what} from {by}."),
        }
    }
}

/// The parts of a sentence about a read repair.
pub(crate) struct ReadRepairWords<'a> {
    pub by: &'a str,
    /// The nodes that it writes to.
    pub stale: &'a str,
    pub target: RepairTarget,
    /// What it writes, unless a picture shows that.
    pub what: Option<&'a str>,
}

/// What a read repair writes to.
pub(crate) enum RepairTarget {
    Several,
    /// The fallback for the node of this name.
    Fallback(String),
    /// The coordinator's own replica.
    Own,
    Other,
}

impl ReadRepairWords<'_> {
    pub(crate) fn sentence(&self, fate: Option<Fate>) -> String {
        let ReadRepairWords { by, stale, target, what } = self;
        let with = what.map(|what| format!(" with {what}")).unwrap_or_default();
        let (updates, setback) = match fate {
            Some(Fate::DiskFull) => {
                return format!("Read repair cannot update {stale}{with}: its disk is full.");
            }
            Some(Fate::Stored) => ("updates", ""),
            Some(Fate::Redundant) => ("tries to update", ", but it has caught up meanwhile"),
            Some(Fate::Lost) => ("tries to update", ", but the message is lost"),
            None => ("tries to update", ""),
        };
        let attempt = match target {
            RepairTarget::Several => format!("{stale} were stale, so {by} {updates} them{with}"),
            RepairTarget::Fallback(owner) => {
                let of = what.map(|what| format!(" of {what}")).unwrap_or_default();
                // A picture shows that the hint is there.
                let is_told = what.is_some() && fate == Some(Fate::Stored);
                let result = if is_told { ", and stores it" } else { "" };
                format!("fallback {stale} is sent a copy{of} for {owner}{result}")
            }
            RepairTarget::Own => format!("{by} {updates} its own stale replica{with}"),
            RepairTarget::Other => format!("{stale}’s reply was stale, so {by} {updates} it{with}"),
        };
        format!("Read repair: {attempt}{setback}.")
    }
}

/// A put that is stored although its client has given up.
pub(crate) fn late_put(node: &str, client: ClientId, version: &str) -> String {
    format!("{node} stores {client}’s write as {version} after all.")
}

/// What anti-entropy has done, without a full stop. `nodes` now have the keys in `what`.
pub(crate) fn synchronized_on(what: &str, nodes: &str) -> String {
    format!("Anti-entropy synchronized {what} on {nodes}")
}

/// `what` is a node, or some keys on a node.
pub(crate) fn anti_entropy_refused(what: &str) -> String {
    format!("Anti-entropy cannot repair {what}: its disk is full.")
}

impl Narrator<'_> {
    /// How the write that its record announces will end, unless that is open at the next command.
    pub(super) fn fate(&self, subject: &Subject, to: Endpoint) -> Option<Fate> {
        self.announced_write(subject, to).map(|write| write.fate)
    }

    /// The write that the narrator's record announces, once it has ended.
    pub(super) fn announced_write(
        &self,
        subject: &Subject,
        to: Endpoint,
    ) -> Option<EndedWrite<'_>> {
        for (id, record) in self.trace.iter_from(self.id.0 as usize).take(MOST_READ) {
            let is_later = self.step.is_some_and(|step| step.end <= record.moment);
            if is_later && matches!(record.event, TraceEvent::CommandApplied { .. }) {
                break;
            }
            if let Some(write) = EndedWrite::ended_by(self.trace, id)
                && write.subject == *subject
                && to == write.to.into()
            {
                return Some(write);
            }
        }
        None
    }
}
