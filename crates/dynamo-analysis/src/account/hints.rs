//! Why a primary that missed a put has no hint, although the quorum is sloppy.

use dynamo_core::effect::Refusal;
use dynamo_core::{NodeId, Strictness};
use dynamo_sim::View;
use dynamo_sim::trace::{EventId, Trace};

use super::faults::in_order;
use super::past::Past;
use super::tally::Tally;
use super::{Account, Attempt, Claim, Contact, End, MessageObstacle, Statement};

/// Primaries that neither have a successful put nor a hint for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unhinted {
    /// What is wrong with them and with their fallbacks.
    pub faults: Vec<Statement>,
    /// Why there is no hint.
    pub reason: Statement,
    /// False while the coordinator has other fallbacks to try.
    pub is_final: bool,
}

impl Attempt {
    fn fallbacks(&self, primary: NodeId) -> impl Iterator<Item = &Contact> {
        self.contacts.iter().filter(move |contact| contact.replica.hint() == Some(primary))
    }
}

impl Account {
    fn allows_fallbacks(&self, view: &View) -> bool {
        matches!(self.started.strictness, Strictness::Sloppy | Strictness::Primaries(_))
            && view.settings.config.hinted_handoff
    }

    /// The possible fallbacks that a coordinator has neither asked nor had a reason to avoid.
    fn unused(&self, past: Past<'_>, attempt: &Attempt, tally: &Tally, at: EventId) -> Vec<NodeId> {
        let is_unused = |node: &NodeId| {
            let is_avoided = |at| self.skip(past, attempt.coordinator, *node, at).is_some();
            attempt.contact(*node).is_none() && !is_avoided(attempt.began) && !is_avoided(at)
        };
        tally.list.others().iter().copied().filter(is_unused).collect()
    }

    /// What has ruled out fallbacks, apart from their own faults.
    pub(super) fn restriction(
        &self,
        past: Past<'_>,
        attempt: &Attempt,
        at: EventId,
    ) -> Option<Statement> {
        let (by, known) =
            (attempt.coordinator, |claim| Statement { claim, proof: attempt.began, at });
        let [tally] = &Tally::all(past, by, &self.started, attempt.began)[..] else { return None };
        if !self.allows_fallbacks(past.view) || attempt.rings() > 1 {
            return None;
        } else if tally.list.others().is_empty() {
            return Some(known(Claim::AllReplicas));
        }
        past.view.settings.config.max_hint_window.filter(|_| !self.is_get())?;
        // The window leaves no record, but nothing else keeps a coordinator from a free fallback.
        let (unused, primaries) = (self.unused(past, attempt, tally, at), tally.list.primaries());
        let is_avoided = |node: NodeId| self.skip(past, by, node, at).is_some();
        let is_short = match attempt.end {
            Some((_, End::Rejected(Refusal::TooFewReachable { reachable, .. }))) => {
                usize::from(reachable) < tally.list.replicas(Strictness::Sloppy, is_avoided).len()
            }
            Some((_, End::Rejected(_))) => false,
            _ => primaries.iter().any(|node| {
                let is_given_up = attempt.contact(*node).is_none_or(|asked| asked.has_timed_out);
                is_given_up && attempt.fallbacks(*node).next().is_none()
            }),
        };
        let is_honest = past.has_wrong_detector(by, at) == Some(false);
        (is_short && is_honest && !unused.is_empty())
            .then(|| known(Claim::HintWindow { by, unused }))
    }

    /// The primaries that a successful put has left without a hint.
    pub fn unhinted(&self, trace: &Trace, view: &View) -> Option<Unhinted> {
        let attempt = self.success().filter(|_| !self.is_get() && self.allows_fallbacks(view))?;
        let (past, by, at) = (Past { trace, view }, attempt.coordinator, self.horizon);
        // Another coordinator, or this one outside the list, may have stored a hint of its own.
        let ([tally], [_], None) = (&attempt.tallies[..], &self.attempts[..], attempt.outsider())
        else {
            return None;
        };
        let fault = |node: NodeId| {
            let symptom = match attempt.contact(node) {
                Some(_) => self.silence(past, attempt, node, at)?,
                None => self.skip(past, by, node, attempt.began)?,
            };
            let is_in_flight = matches!(
                symptom.claim,
                Claim::Undelivered { why: MessageObstacle::Down | MessageObstacle::Cut, .. }
            );
            past.root(&symptom)
                .filter(|fault| fault.claim.is_obvious())
                .filter(|_| !is_in_flight || tally.eligible.contains(&node))
        };
        let (mut nodes, mut faults) = (Vec::new(), Vec::new());
        for primary in tally.list.primaries() {
            let fallbacks = attempt.fallbacks(*primary).map(|contact| contact.replica.node);
            if let Some(all) = fallbacks.chain([*primary]).map(fault).collect::<Option<Vec<_>>>() {
                nodes.push(*primary);
                faults.extend(all);
            }
        }
        nodes.first()?;
        let skipped = tally.list.others().iter().filter(|node| attempt.contact(**node).is_none());
        faults.extend(skipped.filter_map(|node| fault(*node)));
        let restriction = self.restriction(past, attempt, at);
        let is_final =
            restriction.is_some() || self.unused(past, attempt, tally, attempt.began).is_empty();
        let no_hint = Statement { claim: Claim::NoHint { by, nodes }, proof: attempt.began, at };
        Some(Unhinted {
            faults: in_order(faults),
            reason: restriction.unwrap_or(no_hint),
            is_final,
        })
    }
}
