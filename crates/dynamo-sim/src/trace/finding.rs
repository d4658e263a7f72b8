//! The result of a check.

use std::fmt;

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
    /// What happened, and why. A check may leave out the request, key, node or change; its result
    /// then names them in front.
    pub statement: Option<String>,
    /// What prevents it, or what to do next.
    pub remedy: Option<String>,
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
            statement: None,
            remedy: None,
        }
    }

    /// The statement, the remedy and the number of cases, with a full stop. It may begin with a
    /// name, so it is not capitalized.
    #[doc(hidden)]
    pub fn sentence(&self) -> Option<String> {
        let cases = match self.status {
            Status::Counted(cases) => match cases {
                1 => "".to_string(),
                _ => format!(" (first of {cases} cases)"),
            },
            _ => String::new(),
        };
        let statement = self.statement.as_ref()?;
        Some(match &self.remedy {
            Some(remedy) => format!("{statement}; {remedy}{cases}."),
            None => format!("{statement}{cases}."),
        })
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.status.name(), self.check)?;
        match self.sentence() {
            Some(sentence) => write!(f, ": {sentence}"),
            None => Ok(()),
        }
    }
}
