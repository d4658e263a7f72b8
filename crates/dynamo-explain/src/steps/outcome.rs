//! The outcome of a request as a list of clauses, the most important first. A caption takes those
//! that fit, and `dynamo explain` prints them all.

mod setbacks;
mod wording;

use dynamo_analysis::account::{Account, Unhinted};
use dynamo_check::audit::{Audit, Flag};
use dynamo_core::clock::{Causality, VectorClock};
use dynamo_core::versions::Mark;
use dynamo_core::{NodeId, Operation, Outcome, RequestId, Versioning};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{Access, Ended, EventId, Started, Trace};

use super::naming::Naming;
use super::narrator::counted_fallbacks;

/// Something that a successful put has done. Versions are given by their puts.
enum Clause {
    /// Last write wins has dropped this version, which may be the put's own.
    Discarded(RequestId),
    /// Its plain vector clock covers versions that its context did not.
    Overwrites(Vec<RequestId>),
    /// It is a sibling of these.
    Conflicts(Vec<RequestId>),
    /// It has replaced siblings, so far on this many primaries.
    Merges { siblings: Vec<RequestId>, primaries: usize },
    /// It replaces its client's own write from the other side of a partition.
    Follows(RequestId),
    /// These fallbacks counted toward W.
    Fallbacks(Vec<NodeId>),
    /// Some primaries have neither the put nor a hint.
    Unhinted(Unhinted),
    /// These nodes acknowledged it before its client had the response.
    Quorum(Vec<NodeId>),
    /// It replaces what its client had read or written.
    Replaces(Vec<RequestId>),
}

/// What can be said about a request that has ended.
pub struct Report<'a> {
    trace: &'a Trace,
    audit: &'a Audit,
    naming: Naming<'a>,
    account: Account,
    ended: Ended,
    response: EventId,
}

impl<'a> Report<'a> {
    /// The report on a request in the naming's view, or `None` if the request has not ended.
    pub fn of(
        trace: &'a Trace,
        audit: &'a Audit,
        naming: Naming<'a>,
        request: RequestId,
    ) -> Option<Self> {
        let account = Account::of(trace, naming.view, request)?;
        let (response, ended) = account.ended.clone()?;
        Some(Report { trace, audit, naming, account, ended, response })
    }

    /// What is wrong with the result of a get.
    pub fn flag(&self) -> Option<&'a Flag> {
        self.audit
            .flag(self.account.started.request, self.response.0 as usize + 1)
            .filter(|_| self.account.is_get())
    }

    /// The fallbacks that counted toward its quorum.
    pub fn fallbacks(&self) -> Vec<NodeId> {
        counted_fallbacks(&self.account).iter().map(|replica| replica.node).collect()
    }

    fn responders(&self) -> Vec<NodeId> {
        let contacts = self.account.success().map(|attempt| attempt.responders());
        contacts.iter().flatten().map(|contact| contact.replica.node).collect()
    }

    fn clauses(&self) -> Vec<Clause> {
        let Started { request, access, .. } = &self.account.started;
        let (Ended::Stored, Access::Put { replaces, .. }) = (&self.ended, access) else {
            return Vec::new();
        };
        let mut all = Vec::new();
        if let Some(discard) = self.audit.discards(self.response.0 as usize + 1).last()
            && [discard.write, discard.winner].contains(request)
        {
            all.push(Clause::Discarded(discard.write));
        } else {
            all.extend(self.rivals());
        }
        let notable = self.merge(replaces).or_else(|| self.across_partition(replaces));
        let is_ordinary = notable.is_none()
            && !replaces.is_empty()
            && self.naming.view.settings.config.versions != Versioning::Newest;
        all.extend(notable);
        let fallbacks = self.fallbacks();
        if !fallbacks.is_empty() {
            all.push(Clause::Fallbacks(fallbacks));
        }
        let unhinted = self.account.unhinted(self.trace, self.naming.view);
        all.extend(unhinted.filter(|unhinted| unhinted.is_final).map(Clause::Unhinted));
        all.push(Clause::Quorum(self.responders()));
        if is_ordinary {
            all.push(Clause::Replaces(replaces.clone()));
        }
        all
    }

    /// What a put does to the current versions that were not in its context.
    fn rivals(&self) -> Vec<Clause> {
        let put = self.account.started.request;
        let (mut overwritten, mut kept, mut all) = (Vec::new(), Vec::new(), Vec::new());
        for other in self.audit.concurrent(put).iter().filter(|other| other.replaced_by.is_none()) {
            match self.plain_clock(put).zip(self.plain_clock(other.with)) {
                Some((own, its)) if own.compare(&its) == Causality::After => {
                    overwritten.push(other.with)
                }
                _ => kept.push(other.with),
            }
        }
        if !overwritten.is_empty() {
            all.push(Clause::Overwrites(overwritten));
        }
        if !kept.is_empty() {
            all.push(Clause::Conflicts(kept));
        }
        all
    }

    /// The clock that a put got under `versions=clocks`.
    fn plain_clock(&self, put: RequestId) -> Option<VectorClock> {
        let view = self.naming.view;
        if view.settings.config.versions != Versioning::Clocks {
            return None;
        }
        view.dot_events.get(&self.account.started.key)?.iter().rev().find_map(|id| {
if let TraceEvent::DiskCompleted { asked, outcome, .. } = &self.trace.get(*id)?.event
&& let Outcome::Updated { dot, versions } = outcome
&& matches!(self.trace.operation(*asked)?, Operation::Update { request, .. } if *request == put)
&& let Mark::Clock(clock) = versions.mark(dot) { return Some(clock.clone()); }
None })
    }

    fn merge(&self, replaced: &[RequestId]) -> Option<Clause> {
        let (view, Started { request, key, .. }) = (self.naming.view, &self.account.started);
        let has_replaced = |node: &&NodeId| {
            let stored = view.nodes.get(node).and_then(|node| node.replica(key));
            let has = |put: &RequestId| stored.is_some_and(|stored| stored.dot_of(*put).is_some());
            replaced.len() > 1 && has(request) && !replaced.iter().any(has)
        };
        let primaries = view.primaries(key).iter().filter(has_replaced).count();
        (primaries > 0).then(|| Clause::Merges { siblings: replaced.to_vec(), primaries })
    }

    /// One client that writes on both sides of a partition makes no conflict, which surprises people.
    fn across_partition(&self, replaced: &[RequestId]) -> Option<Clause> {
        let (view, id) = (self.naming.view, self.account.started.request);
        let own = replaced.iter().rfind(|earlier| earlier.client == id.client)?;
        let (put, earlier) = (view.requests.get(&id)?, view.requests.get(own)?);
        let partition =
            self.audit.partitions().iter().rfind(|partition| partition.event < put.event)?;
        let is_across =
            view.links.cuts.holds_back(earlier.coordinator?.into(), put.coordinator?.into());
        (is_across && partition.event < earlier.event).then_some(Clause::Follows(*own))
    }
}
