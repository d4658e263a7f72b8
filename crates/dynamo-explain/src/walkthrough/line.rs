//! A line of a step: words, with nodes and versions as the ring shows them.

use std::fmt;

use dynamo_analysis::account::{Attempt, Claim};
use dynamo_analysis::replicas::Notation;
use dynamo_core::clock::Dot;
use dynamo_core::{Endpoint, Key, NodeId, Operation, Outcome, RequestId, Versions};
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{TraceEvent, View};

use super::{WhyStep, Writer};
use crate::claims::Words;
use crate::phrases::clocks::version_clock;
use crate::phrases::{Names, ObstacleWords};

/// Further versions are only counted.
const MOST_VERSIONS: usize = 4;

/// Parts in reading order, including the spaces between them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct WhyLine(pub Vec<Part>);

/// A part of a [`WhyLine`].
#[derive(Clone, Debug, PartialEq)]
#[expect(missing_docs, reason = "the fields are explained with their variant")]
pub enum Part {
    /// Plain text.
    Words(String),
    /// A node, labelled with its name and perhaps a remark. An absent one did not respond in time.
    Node { id: NodeId, label: String, is_fallback: bool, is_absent: bool },
    /// The version of a put, with its letter and the class of its colour.
    Version { put: RequestId, name: String, number: usize },
    /// A vector clock or a timestamp.
    Clock(String),
}

impl WhyLine {
    pub(super) fn text(text: &str) -> WhyLine {
        WhyLine(vec![Part::Words(text.into())])
    }

    /// A text with these parts in place of its `{}`.
    pub(super) fn of(template: &str, parts: &[WhyLine]) -> WhyLine {
        let mut line = WhyLine::default();
        line.add(template, parts);
        line
    }

    pub(super) fn add(&mut self, template: &str, parts: &[WhyLine]) {
        for (index, words) in template.split("{}").enumerate() {
            if !words.is_empty() {
                self.0.push(Part::Words(words.into()));
            }
            if let Some(part) = parts.get(index) {
                self.0.extend_from_slice(&part.0);
            }
        }
    }

    /// Appends an item to a list.
    pub(super) fn push(&mut self, item: WhyLine) {
        self.add(if self.is_empty() { "{}" } else { " {}" }, &[item]);
    }

    /// Whether it names this node.
    pub fn has_node(&self, node: NodeId) -> bool {
        self.0.iter().any(|part| matches!(part, Part::Node { id, .. } if *id == node))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl fmt::Display for WhyLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|part| match part {
            Part::Words(text) | Part::Clock(text) => f.write_str(text),
            Part::Node { label: text, .. } | Part::Version { name: text, .. } => f.write_str(text),
        })
    }
}

/// The disk write that gave a put its clock.
pub(super) struct Birth<'a> {
    pub record: EventId,
    pub dot: &'a Dot,
    /// What the coordinator stored then.
    pub versions: &'a Versions,
    pub store: dynamo_core::Store,
}

impl Writer<'_> {
    pub(super) fn node(&self, id: NodeId, remark: &str) -> WhyLine {
        self.chip(id, remark, false)
    }

    fn chip(&self, id: NodeId, remark: &str, is_absent: bool) -> WhyLine {
        let contact = self.attempt.and_then(|attempt| attempt.contact(id));
        let is_fallback = contact.is_some_and(|contact| contact.replica.hint().is_some());
        WhyLine(vec![Part::Node { id, label: self.view.name(id) + remark, is_fallback, is_absent }])
    }

    pub(super) fn nodes(&self, nodes: &[NodeId], remark: &str) -> WhyLine {
        let mut line = WhyLine::default();
        nodes.iter().for_each(|node| line.push(self.node(*node, remark)));
        line
    }

    pub(super) fn endpoint(&self, endpoint: Endpoint) -> WhyLine {
        match endpoint {
            Endpoint::Node(node) => self.node(node, ""),
            Endpoint::Client(client) => WhyLine::text(&format!("{client}’s library")),
        }
    }

    /// A node that may have been absent. A fault of its own becomes part of its label.
    pub(super) fn troubled(&self, id: NodeId, remark: &str, trouble: Option<&Claim>) -> WhyLine {
        let fault = match trouble {
            Some(claim @ Claim::Faulty { node, why, .. }) if *node == id && self.mention(claim) => {
                ObstacleWords::of(*why).label
            }
            _ => "",
        };
        let comma = if remark.is_empty() || fault.is_empty() { "" } else { "," };
        // A slow coordinator times out on nodes that are healthy.
        let is_healthy = matches!(trouble, Some(Claim::Faulty { node, .. }) if *node != id);
        self.chip(id, &[remark, comma, fault].concat(), trouble.is_some() && !is_healthy)
    }

    /// Gives a deviation a line, unless it has been mentioned.
    pub(super) fn note(&self, step: &mut WhyStep, claim: &Claim) {
        if self.mention(claim) {
            step.lines.push(WhyLine::text(&self.wording(claim)));
        }
    }

    /// Whether the reader has seen its words. Another claim may have had them: a node that is down
    /// and a write that it never got are one line.
    pub(super) fn was_said(&self, claim: &Claim) -> bool {
        self.said.borrow().contains(&self.wording(claim))
    }

    /// Records a mention, and returns whether it is the first.
    fn mention(&self, claim: &Claim) -> bool {
        let is_first = !self.was_said(claim);
        self.said.borrow_mut().push(self.wording(claim));
        is_first
    }

    fn wording(&self, claim: &Claim) -> String {
        let words = Words::of(self.account, self.view);
        // The clause for a response that did not count leaves out the rule.
        match words.clause(claim).filter(|_| !matches!(claim, Claim::Uncounted { .. })) {
            Some(clause) => clause.capitalized(),
            None => words.sentence(claim),
        }
    }

    pub(super) fn versions(&self, puts: &[RequestId]) -> WhyLine {
        self.chips.versions(puts)
    }

    pub(super) fn clocks(&self, puts: &[RequestId]) -> WhyLine {
        self.chips.clocks(puts)
    }

    pub(super) fn birth(&self, put: RequestId) -> Option<Birth<'_>> {
        self.chips.birth(put)
    }
}

/// Writes the versions of one key.
pub(super) struct Chips<'a> {
    trace: &'a Trace,
    view: &'a View,
    pub key: &'a Key,
    pub notation: Notation<'a>,
    /// A put can have several coordinators. For this one, only its decisive attempt counts.
    pub own: Option<(RequestId, &'a Attempt)>,
}

impl<'a> Chips<'a> {
    pub(super) fn of(trace: &'a Trace, view: &'a View, key: &'a Key) -> Self {
        Chips { trace, view, key, notation: Notation::of(trace, view, key), own: None }
    }

    /// The versions of these puts, oldest first.
    pub(super) fn versions(&self, puts: &[RequestId]) -> WhyLine {
        self.list(puts, false)
    }

    /// The versions of these puts, each with its clock.
    pub(super) fn clocks(&self, puts: &[RequestId]) -> WhyLine {
        self.list(puts, true)
    }

    fn list(&self, puts: &[RequestId], has_clocks: bool) -> WhyLine {
        let minted = self.view.minted.get(self.key).map_or(&[][..], |puts| puts);
        let mut listed = minted.iter().enumerate().filter(|(_, put)| puts.contains(put));
        let mut line = WhyLine::default();
        for (number, &put) in listed.by_ref().take(MOST_VERSIONS) {
            let name = Names::of(self.view).version(put, number);
            line.push(WhyLine(vec![Part::Version { put, name, number }]));
            if has_clocks && let Some(clock) = self.clock(put) {
                line.push(WhyLine(vec![Part::Clock(clock)]));
            }
        }
        match listed.count() {
            0 if line.is_empty() => line.add("nothing", &[]),
            0 => {}
            more => line.add(&format!(" and {more} more"), &[]),
        }
        line
    }

    fn clock(&self, put: RequestId) -> Option<String> {
        if let Some(birth) = self.birth(put) {
            return Some(version_clock(&self.notation, birth.versions, birth.dot));
        }
        let mut records = self.view.dot_events.get(self.key)?.iter();
        let versions = records.find_map(|id| left_by_crash(self.trace, *id, put))?;
        Some(version_clock(&self.notation, versions, &versions.dot_of(put)?))
    }

    pub(super) fn birth(&self, put: RequestId) -> Option<Birth<'_>> {
        let own = self.own.filter(|(request, _)| *request == put).map(|(_, attempt)| attempt);
        let since = own.map_or(self.view.requests.get(&put)?.event, |attempt| attempt.began);
        let records = self.view.dot_events.get(self.key)?;
        for &record in records.iter().filter(|record| **record > since) {
            let event = &self.trace.get(record)?.event;
            if let TraceEvent::DiskCompleted { node, asked, outcome } = event
                && let Outcome::Updated { dot, versions } = outcome
                && let Some(Operation::Update { request, slot, .. }) = self.trace.operation(*asked)
                && *request == put
                && own.is_none_or(|attempt| attempt.coordinator == (*node).into())
            {
                return Some(Birth { record, dot, versions, store: slot.store });
            }
        }
        None
    }
}

/// What a record leaves on a disk, if it is a write of this put that has survived a crash.
pub(super) fn left_by_crash(trace: &Trace, id: EventId, put: RequestId) -> Option<&Versions> {
    let TraceEvent::DiskChanged { slots, .. } = &trace.get(id)?.event else { return None };
    slots.first()?.1.as_ref().filter(|versions| versions.dot_of(put).is_some())
}
