//! What the mechanisms word a caption from.

use dynamo_analysis::account::Account;
use dynamo_analysis::letters::Letters;
use dynamo_check::audit::Audit;
use dynamo_core::ring::Replica;
use dynamo_core::storage::EngineKind;
use dynamo_core::{Endpoint, Fact, Key, NodeId, RequestId, Versions};
use dynamo_sim::trace::{EventId, Record, Trace};
use dynamo_sim::view::{NodeView, RequestView};
use dynamo_sim::{TraceEvent, View, english};

use super::naming::{Naming, Style};
use super::timeline::RunStep;
use crate::phrases::{Names, isolated, key_words, listed};

/// How many records are searched for the other events of a request.
pub(super) const MOST_READ: usize = 2_000;
/// More nodes than this are counted instead of named.
pub(super) const MOST_NAMED: usize = 3;

/// A record, and what is known when it is worded.
pub(crate) struct Narrator<'a> {
    pub trace: &'a Trace,
    pub id: EventId,
    pub names: Names<'a>,
    pub engine: EngineKind,
    pub letters: &'a dyn Fn(&Key) -> Letters,
    /// The state below which the sentence is the caption. Diagrams and explanations have none.
    pub view: Option<&'a View>,
    pub audit: Option<&'a Audit>,
    pub step: Option<&'a RunStep>,
    /// The key whose versions the picture shows.
    pub focus: Option<&'a Key>,
}

impl<'a> Narrator<'a> {
    pub(crate) fn new(trace: &'a Trace, id: EventId, names: Names<'a>) -> Self {
        let (engine, letters) = (EngineKind::Memory, &|_: &Key| Letters::default());
        Narrator {
            trace,
            id,
            names,
            engine,
            letters,
            view: None,
            audit: None,
            step: None,
            focus: None,
        }
    }

    pub(super) fn naming(&self, style: Style) -> Option<Naming<'a>> {
        Some(Naming { view: self.view?, style, focus: self.focus })
    }

    /// The records before it, the latest first.
    pub(super) fn earlier(&self) -> impl Iterator<Item = &Record> {
        (0..self.id.0).rev().take(MOST_READ).map_while(|it| self.trace.get(EventId(it)))
    }

    pub(super) fn node(&self, node: impl Into<Endpoint>) -> Option<&NodeView> {
        let Endpoint::Node(node) = node.into() else { return None };
        self.view?.nodes.get(&node).map(|it| -> &NodeView { it })
    }

    pub(super) fn is_up(&self, node: NodeId) -> bool {
        self.node(node).is_some_and(NodeView::is_up)
    }

    /// Versions by name if the view has them, or else their key.
    pub(super) fn data(&self, key: &Key, stored: Option<&Versions>) -> String {
        match self.naming(Style::Letters).zip(stored) {
            Some((naming, stored)) => {
                let puts: Vec<RequestId> = stored.siblings().map(|(_, it)| it.request).collect();
                naming.name(key, &puts)
            }
            None => key_words(key),
        }
    }

    /// The versions of a node's replica by name, or the key if there is no view. `None` if the
    /// replica is gone: an acknowledgement can outlive its data.
    pub(super) fn replica(&self, node: Endpoint, key: &Key) -> Option<String> {
        let stored = self.node(node).and_then(|it| it.replica(key));
        (self.view.is_none() || stored.is_some()).then(|| self.data(key, stored))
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

/// The fallbacks that counted for a successful request. A primary of one ring that fills a slot on
/// another stores no hint, and is not called a fallback.
pub fn counted_fallbacks(account: &Account) -> Vec<Replica> {
    let Some(attempt) = account.success() else { return Vec::new() };
    let has_hint = |slot: &Replica| {
        let contact = attempt.contact(slot.node);
        slot.hint().is_some() && contact.is_some_and(|contact| contact.replica.hint().is_some())
    };
    account.quorum(attempt).into_iter().filter(has_hint).collect()
}

/// Nodes for a sentence: `n1 and n2`, `5 nodes`.
pub(super) fn nodes(names: Names<'_>, nodes: &[NodeId]) -> String {
    few(&nodes.iter().map(|it| names.node(*it)).collect::<Vec<_>>())
}

/// Lists the names of nodes for a sentence, or counts them if they are too many.
pub(super) fn few(names: &[String]) -> String {
    if names.len() > MOST_NAMED { english::counted(names.len(), "node") } else { listed(names) }
}

/// The versions of a key that these puts wrote, for a sentence: `B and C`, `version 2`.
pub fn versions(view: &View, key: &Key, puts: &mut dyn Iterator<Item = RequestId>) -> String {
    Naming::new(view, Style::Letters).name(key, &puts.collect::<Vec<_>>())
}

/// The version of a key that one put wrote, for a sentence: `B`, `version 2`.
pub(super) fn version(view: &View, key: &Key, put: RequestId) -> String {
    versions(view, key, &mut [put].into_iter())
}

/// What a put or a delete has written: `B`, `tombstone B`.
pub(super) fn written(naming: Naming<'_>, put: &RequestView) -> String {
    Naming { style: Style::Tombstones, ..naming }.name(&put.started.key, &[put.started.request])
}

/// A set of nodes in All keys or Gossip, whose captions have room for one more name.
pub(super) fn named(view: &View, nodes: impl Iterator<Item = NodeId>) -> String {
    let mut nodes: Vec<_> = nodes.collect();
    nodes.sort_unstable();
    nodes.dedup();
    match nodes.len() {
        count if count <= MOST_NAMED + 1 => {
            listed(&nodes.iter().map(|it| view.name(*it)).collect::<Vec<_>>())
        }
        count => english::counted(count, "node"),
    }
}

/// A short value after a punctuation mark. A long one is left to the ring, which has its own excerpt.
pub(super) fn quoted(mark: &str, value: &str) -> String {
    let is_short = value.chars().count() <= 30 && !value.contains(char::is_control);
    if is_short { format!("{mark} “{}”", isolated(value)) } else { String::new() }
}
