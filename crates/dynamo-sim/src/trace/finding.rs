//! The result of a check.

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use dynamo_core::{Change, Duration, Key, NodeId, RequestId};

use crate::trace::EventId;

/// Whether a property holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// True so far.
    Holds,
    /// It cannot be judged yet.
    NotYetDue(Wait),
    /// Broken this many times in a way that the protocol does not promise to avoid.
    Counted(u32),
    /// Broken, but the last good copy was destroyed from outside.
    Excused,
    /// Broken.
    Violated,
}

/// What a check waits for before it judges.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// All nodes and links must work, and no message may be lost by chance.
    Mending,
    /// This much more time must pass without commands and faults.
    Quiet(Duration),
}

impl Status {
    /// The word for it in scripts.
    pub fn name(self) -> &'static str {
        match self {
            Status::Holds => "ok",
            Status::NotYetDue(_) => "not-yet-due",
            Status::Counted(_) => "counted",
            Status::Excused => "excused",
            Status::Violated => "violated",
        }
    }
}

/// What a check found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The check's name.
    pub check: &'static str,
    /// Whether the property holds.
    pub status: Status,
    /// The events that broke the property, the last of them first; empty if it holds.
    pub guilty: Vec<EventId>,
    /// The put concerned, if one is.
    pub request: Option<RequestId>,
    /// The get that did not find it, if one should have.
    pub missed_by: Option<RequestId>,
    /// The change of the members concerned, if one is. `node` is then the node that it waits for.
    pub change: Option<Change>,
    /// The key concerned, if one is.
    pub key: Option<Key>,
    /// The node concerned, if one is.
    pub node: Option<NodeId>,
    /// How fast the replicas converged, if the check is about that.
    pub settled: Option<Settled>,
    /// The reason for the status, in words.
    pub detail: Option<String>,
}

/// How long the disks went on changing after the last disturbance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settled {
    /// From the last command, fault or end of a write to the last change of a disk.
    pub took: Duration,
    /// The bound B on that time, which follows from the setup.
    pub bound: Duration,
}

impl Finding {
    /// A finding without details.
    pub fn plain(check: &'static str, status: Status) -> Self {
        Finding {
            check,
            status,
            guilty: Vec::new(),
            request: None,
            missed_by: None,
            change: None,
            key: None,
            node: None,
            settled: None,
            detail: None,
        }
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.status.name(), self.check)?;
        match self.status {
            Status::NotYetDue(_) if self.detail.is_some() => {}
            Status::NotYetDue(Wait::Mending) => {
                f.write_str(": waits until all nodes and links are up and nothing is lost")?;
            }
            Status::NotYetDue(Wait::Quiet(more)) => write!(f, ": needs {more} more of quiet")?,
            Status::Counted(times) => write!(f, ": {times}")?,
            Status::Holds | Status::Excused | Status::Violated => {}
        }
        let waits = if self.change.is_some() { ", waits for" } else { "" };
        for part in [
            self.change.as_ref().map(|change| alloc::format!(" {change}")),
            self.request.map(|request| alloc::format!(" {request}")),
            self.key.as_ref().map(|key| alloc::format!(" {key}")),
            self.node.map(|node| alloc::format!("{waits} {node}")),
            self.missed_by.map(|get| alloc::format!(", missed by {get}")),
        ]
        .into_iter()
        .flatten()
        {
            f.write_str(&part)?;
        }
        if let Some(detail) = &self.detail {
            return write!(f, ": {detail}");
        }
        match self.settled {
            Some(Settled { took, bound }) => {
                write!(f, ": at rest after {took}, judged after {bound} of quiet")
            }
            None => Ok(()),
        }
    }
}
