//! What the mechanisms word a caption from.

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_check::audit::Audit;
use dynamo_core::{Endpoint, Fact, Key, NodeId, RequestId};
use dynamo_sim::trace::Record;
use dynamo_sim::{EventId, Trace, TraceEvent, View};
use dynamo_words as say;

use super::timeline::Step;
use crate::letters::Letters;
use crate::words::{Names, captions, listed};

/// How many records are searched for the other events of a request.
pub(super) const MOST_READ: usize = 2_000;
/// More nodes or versions than this are counted instead of named.
const MOST_NAMED: usize = 3;

/// A record, and the view in which its caption is shown.
pub(super) struct Narrator<'a> {
    pub trace: &'a Trace,
    pub audit: &'a Audit,
    pub view: &'a View,
    pub names: Names<'a>,
    pub step: Option<&'a Step>,
    pub id: EventId,
    pub record: &'a Record,
}

impl Narrator<'_> {
    /// What the record says by itself.
    pub fn description(&self) -> Option<String> {
        Some(captions::caption(self.trace, self.view, self.id)?.text)
    }

    /// The protocol event of the record, and the name of who noted it.
    pub fn fact(&self) -> Option<(String, &Fact)> {
        noted(self.record).map(|(by, fact)| (self.names.endpoint(by), fact))
    }

    /// The records before it, the latest first.
    pub fn earlier(&self) -> impl Iterator<Item = &Record> {
        (0..self.id.0).rev().take(MOST_READ).map_while(|it| self.trace.get(EventId(it)))
    }

    /// Whether a node has a replica of a key.
    pub fn stores(&self, node: NodeId, key: &Key) -> bool {
        self.view.nodes.get(&node).is_some_and(|it| it.replica(key).is_some())
    }

    pub fn is_up(&self, node: NodeId) -> bool {
        self.view.nodes.get(&node).is_some_and(|it| it.is_up())
    }
}

/// The protocol event of a record, and the node or client library that noted it.
pub fn noted(record: &Record) -> Option<(Endpoint, &Fact)> {
    match &record.event {
        TraceEvent::Noted { node, fact } => Some(((*node).into(), fact)),
        TraceEvent::ClientNoted { client, fact } => Some(((*client).into(), fact)),
        _ => None,
    }
}

/// Nodes for a sentence: `n1 and n2`, `5 nodes`.
pub(super) fn nodes(names: Names<'_>, nodes: &[NodeId]) -> String {
    few(&nodes.iter().map(|it| names.node(*it)).collect::<Vec<_>>())
}

/// The same, given their names.
pub(super) fn few(names: &[String]) -> String {
    if names.len() > MOST_NAMED { say::number::nodes(names.len()) } else { listed(names) }
}

/// The versions of a key that these puts wrote, for a sentence: `B and C`, `version 2`.
pub fn versions(view: &View, key: &Key, puts: &mut dyn Iterator<Item = RequestId>) -> String {
    let numbers = Letters::of(view, Some(key)).numbers(puts);
    let names: Vec<String> = numbers.iter().map(|it| Names::of(view).version(*it)).collect();
    match names.first() {
        None => "nothing".into(),
        _ if names.len() > MOST_NAMED => say::number::versions(names.len()),
        Some(first) if first.parse::<usize>().is_err() => listed(&names),
        Some(only) if names.len() == 1 => say::why::version(only),
        _ => say::why::versions(listed(&names)),
    }
}

/// The same for one put.
pub(super) fn version(view: &View, key: &Key, put: RequestId) -> String {
    versions(view, key, &mut [put].into_iter())
}
