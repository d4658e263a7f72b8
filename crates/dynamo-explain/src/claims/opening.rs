//! The sentence with which "Why?" opens: the causes of a result, and the rule that made them matter.

use dynamo_analysis::account::{Cause, Claim, Failure, Halt, RingCount, Skip};
use dynamo_core::{Change, Endpoint, Strictness};
use dynamo_sim::script::FaultKind;
use dynamo_sim::trace::Trace;

use super::{Clause, Fragment, Words};
use crate::phrases::FaultWords;

const NO_FALLBACK: &str = "the ring has no other node to be a fallback";

impl Words<'_> {
    /// Causes and a rule as one sentence, without its full stop. `None` without a cause.
    pub fn opening(self, causes: &[Cause], rule: Option<String>) -> Option<String> {
        let mut clauses = self.grouped(causes.iter().filter_map(|cause| self.cause(cause, causes)));
        if clauses.is_empty() {
            return None;
        }
        clauses.extend(rule.map(Fragment::plain));
        Some(Self::enumeration(clauses))
    }

    /// Clauses as one sentence, without its full stop.
    pub(crate) fn enumeration(clauses: Vec<Fragment>) -> String {
        let count = clauses.len();
        let mut text = String::new();
        for (index, clause) in clauses.into_iter().enumerate() {
            text += &match index {
                0 => clause.capitalized(),
                _ if index + 1 == count => format!(", and {clause}"),
                _ => format!(", {clause}"),
            };
        }
        text
    }

    fn cause(self, cause: &Cause, all: &[Cause]) -> Option<Clause> {
        let has = |node, why| all.iter().any(|it| it.claim == Claim::faulty(node, why));
        let coordinator = self.account.decisive().map(|attempt| attempt.coordinator);
        let of_coordinator = |node, predicate: &str| {
            Clause::Text(Fragment::plain(format!(
                "the coordinator {} {predicate}",
                self.name(node)
            )))
        };
        Some(match (&cause.claim, cause.origin) {
            (&Claim::Halted { node, why: Halt::Fault(FaultKind::Crash) }, _)
                if coordinator == Some(node.into()) =>
            {
                of_coordinator(node, "crashed before it responded")
            }
            (&Claim::Faulty { node, why: FaultKind::Slow, .. }, _)
                if coordinator == Some(node.into()) =>
            {
                of_coordinator(node, "was slow")
            }
            (&Claim::Faulty { node, why: FaultKind::Slow, .. }, _)
                if has(node, FaultKind::Crash) =>
            {
                Clause::State(node, "slow even before that")
            }
            (&Claim::Skipped { node, .. }, Some(origin)) => {
                Clause::State(node, FaultWords::of(origin.kind, None).lasting_suspicion)
            }
            // A slow node reads the responses of healthy ones only after its timeout.
            (&Claim::Skipped { by: Endpoint::Node(by), node, why: Skip::Suspected }, None)
                if has(by, FaultKind::Slow) =>
            {
                Clause::State(node, "wrongly suspected as a result")
            }
            (claim, _) => self.short(claim)?,
        })
    }

    /// The setting or the membership change for which a failed request could not do without its
    /// missing nodes.
    pub(crate) fn rule_of_failure(self, trace: &Trace, failure: &Failure) -> Option<String> {
        let rule = self.rule_of_quorum(trace, failure);
        // Otherwise the opening would name a node that the request has not used, without a reason.
        let Some(node) = self.account.faulty_newcomer(trace, self.view, failure) else {
            return rule;
        };
        let note = format!("{} was about to become a replica", self.name(node));
        Some(match rule {
            Some(rule) => format!("{rule} ({note})"),
            None => note,
        })
    }

    fn rule_of_quorum(self, trace: &Trace, failure: &Failure) -> Option<String> {
        let claims = || failure.all.iter().map(|statement| &statement.claim);
        if let Some(ring) = self.account.ring_without_quorum(failure) {
            return Some(self.rule_of_rings(trace, ring));
        }
        if claims().any(|claim| *claim == Claim::NoHandoff) {
            return Some("there are no fallbacks without hinted handoff".into());
        }
        let is_strict = self.account.started.strictness == Strictness::Strict;
        let has_mode = claims().any(|claim| *claim == Claim::Mode);
        // A sloppy quorum would have failed as well, so the mode is not to blame.
        if has_mode && is_strict && self.has_only_replicas(trace) {
            return Some(NO_FALLBACK.into());
        }
        if has_mode {
            return Some(match self.account.started.strictness {
                Strictness::Local => "a local quorum counts only its own zone".into(),
                Strictness::Primaries(1) => "this quorum needs a primary".into(),
                Strictness::Primaries(count) => format!("this quorum needs {count} primaries"),
                Strictness::Strict | Strictness::Sloppy => self
                    .rule_of_all(trace)
                    .unwrap_or_else(|| "a strict quorum uses no fallbacks".into()),
            });
        }
        let has_no_fallback = claims().any(|claim| *claim == Claim::AllReplicas);
        has_no_fallback.then(|| NO_FALLBACK.into())
    }

    /// Whether every member is a primary of the key, so that no fallback exists.
    fn has_only_replicas(self, trace: &Trace) -> bool {
        let primaries = self.account.primaries(trace, self.view);
        self.view.ring.members().iter().all(|member| primaries.contains(&member.node))
    }

    /// Says that R or W is N, if it is.
    pub(crate) fn rule_of_all(self, trace: &Trace) -> Option<String> {
        let started = &self.account.started;
        if usize::from(started.needed) < self.account.primaries(trace, self.view).len() {
            return None;
        }
        let quorum = format!("{} = {}", self.letter(), started.needed);
        Some(match started.strictness {
            Strictness::Strict if !self.has_only_replicas(trace) => {
                format!("a strict {quorum} needs every replica")
            }
            _ => format!("{quorum} needs a response for every replica"),
        })
    }

    fn rule_of_rings(self, trace: &Trace, ring: &RingCount) -> String {
        let change = match self.account.pending_change(trace, self.view) {
            Some(Change::Join(member)) => format!("{} was joining", self.name(member.node)),
            Some(Change::Leave(node)) => format!("{} was leaving", self.name(node)),
            _ => "the ring was changing".into(),
        };
        let needed = self.account.started.needed;
        format!("W = {needed} was also needed on {} while {change}", self.ring(ring))
    }
}
