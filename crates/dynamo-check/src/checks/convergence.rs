//! **convergence**: all replicas of a key become equal.
//!
//! Eventually: the N primaries of every key hold the same versions, by the ring in effect, and no
//! other node keeps a replica or a hint of it. Judged once all nodes are up, all links whole and
//! nothing is lost by chance, after a quiet time (`quiescence.rs`).
//!
//! Some replicas are left behind: by a put that did not fill their slot or whose coordinator died, by
//! a disk fault, by a hint on a removed node, and by a change of N. Anti-entropy (4.7) repairs them
//! within a longer time. Where nodes do not compare trees, a key is counted if every write that a
//! primary lacks has such a cause (`causes/replicas.rs`).

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Key, NodeId, RequestId, Store, Versions};
use dynamo_sim::trace::{EventId, Settled};
use dynamo_sim::{Finding, Setup, Status, Time, TraceEvent};

use crate::by_request::ByRequest;
use crate::causes::{Evidence, Known};
use crate::check::Named;
use crate::check::property::{Property, Step, Verdict};
use crate::oracle::{Oracle, Place, puts_in};

/// The name in run texts and links.
pub(crate) const NAME: &str = "convergence";

/// The check.
#[derive(Clone, Debug)]
pub(crate) struct Convergence {
    changed: Map<Key, EventId>,
    /// When N replicas of each key were last equal, with no other copy.
    equal: Map<Key, EventId>,
    /// When a disk last changed while it held each put, or was offered it.
    touched: ByRequest<EventId>,
    /// When an operation on a put key last ended.
    last_end: Time,
}

impl Convergence {
    /// The check for runs with this setup.
    pub(crate) fn new(_: &Setup) -> Self {
        let (changed, equal, touched) = Default::default();
        Convergence { changed, equal, touched, last_end: Time::ZERO }
    }

    /// A node that is up and keeps a hint or a misplaced replica of this key, or else a primary that
    /// lacks what another has.
    fn odd_node(key: &Key, known: &Known) -> Option<NodeId> {
        let Known { oracle, cluster, .. } = known;
        // A node that left or was removed may be down for ever.
        let is_up = |((node, _), _): &(&Place, &Versions)| !cluster.is_down(*node);
        let mut up = oracle.places(key).filter(is_up);
        if let Some(((keeper, _), _)) = up.find(|((_, store), _)| *store != Store::Main) {
            return Some(*keeper);
        }
        let owners = cluster.memberships.newest().owners(key);
        let is_misplaced = |((node, _), _): &(&Place, &Versions)| !owners.contains(node);
        if let Some(((node, _), _)) = oracle.places(key).filter(is_up).find(is_misplaced) {
            return Some(*node);
        }
        let held = oracle.places(key).map(|((node, _), versions)| (*node, versions));
        let held: Map<NodeId, &Versions> = held.collect();
        let mut primaries = owners.iter();
        let first = held.get(primaries.next()?).copied();
        let odd = primaries.find(|node| !are_equal(oracle, key, held.get(node).copied(), first))?;
        let is_ahead = held.get(odd).is_some_and(|it| first.is_none_or(|first| it.includes(first)));
        if is_ahead { owners.first().copied() } else { Some(*odd) }
    }

    /// A finding about a key that differs on a node.
    fn finding(&self, status: Status, (key, node): (&Key, NodeId)) -> Finding {
        let changed = self.changed.get(key).filter(|_| !matches!(status, Status::NotYetDue(_)));
        let guilty = Vec::from_iter(changed.copied());
        Finding { guilty, key: Some(key.clone()), node: Some(node), ..Finding::plain(NAME, status) }
    }

    /// A primary that lacks a write of a key, and why. None unless every missing write has a cause.
    fn left_behind(&self, key: &Key, odd: NodeId, known: &Known) -> Option<(Evidence, NodeId)> {
        let (oracle, puts) = (&known.oracle, &known.oracle.puts);
        let owners = known.cluster.memberships.newest().owners(key);
        let held = |node: &NodeId| oracle.puts_at(key, &(*node, Store::Main));
        let stored: Set<RequestId> =
            owners.iter().flat_map(held).filter(|it| !puts.is_erased(*it)).collect();
        let pairs = |put: RequestId| owners.iter().map(move |node| (put, *node));
        let why = |(put, node)| Some((Evidence::left_behind(put, node, known)?, node));
        let is_missing = |(put, node): &(RequestId, NodeId)| !puts.is_covered(*put, &held(node));
        let missing = stored.iter().copied().flat_map(pairs).filter(is_missing);
        let causes: Vec<_> =
            missing.map(why).collect::<Option<_>>().filter(|_| owners.contains(&odd))?;
        // Replicas with the same values can still differ in their contexts or in a second dot.
        // What a put missed before they were last equal cannot explain that.
        let recent = puts.of_key(key).filter(|put| self.touched.get(put) > self.equal.get(key));
        causes.first().copied().or_else(|| recent.flat_map(pairs).find_map(why))
    }
}

/// Whether a key has N equal replicas and no other copy.
fn is_uniform(key: &Key, known: &Known) -> bool {
    let (places, newest) = (|| known.oracle.places(key), known.cluster.memberships.newest());
    let first = places().next().map(|(_, versions)| versions);
    places().count() == usize::from(newest.ring.replicas(newest.n()))
        && places().all(|((_, store), it)| *store == Store::Main && Some(it) == first)
}

/// Whether two nodes hold the same. What one of them has erased with its tombstone may stay on the
/// other.
fn are_equal(oracle: &Oracle, key: &Key, one: Option<&Versions>, other: Option<&Versions>) -> bool {
    let live = |versions: Option<&Versions>| {
        let mut puts = versions.map(puts_in).unwrap_or_default();
        puts.retain(|put| !oracle.puts.is_erased(*put));
        puts
    };
    // A retry after a lost write buffer repeats a plain clock with later times, which replicas ignore.
    let is_same_version = |(one, other): (&Versions, &Versions)| {
        let clocks = one.siblings().map(|(dot, it)| (one.mark(dot), it));
        matches!(one, Versions::Clocks(_))
            && clocks.eq(other.siblings().map(|(dot, it)| (other.mark(dot), it)))
    };
    one == other
        || one.zip(other).is_some_and(is_same_version)
        || oracle.puts.has_erased(key) && live(one) == live(other)
}

impl Property for Convergence {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        for change in &step.known.changes {
            self.changed.insert(change.key.clone(), step.id);
        }
        for change in &step.known.changes {
            change.offered.iter().for_each(|put| self.touched.insert(*put, step.id));
            if is_uniform(&change.key, step.known) {
                self.equal.insert(change.key.clone(), step.id);
            }
        }
        if let TraceEvent::OperationEnded { request, .. } = step.record.event
            && step.known.oracle.puts.key_of(request).is_some()
        {
            self.last_end = step.record.moment.time;
        }
    }

    fn eventually(&self, now: Time, known: &Known) -> Option<Verdict> {
        let Known { oracle, cluster, .. } = known;
        let since = cluster.quiet_since().max(self.last_end);
        let (quiet, usual) = (now.since(since), cluster.handoff_bound());
        if let Some(status) = cluster.replicas_not_yet_due(quiet, usual) {
            let odd = oracle.keys().find_map(|key| Some((key, Self::odd_node(key, known)?)));
            let found = odd.map_or(Finding::plain(NAME, status), |it| self.finding(status, it));
            return Some(found.into());
        }
        let (mut counted, mut first) = (0, None);
        let mut not_yet_due = None;
        let bound = cluster.exchange_bound(oracle.keys().count());
        let took = since.since(cluster.last_command().max(self.last_end));
        let settled = Some(Settled { took, bound: bound.unwrap_or(usual) });
        for key in oracle.keys() {
            let Some(node) = Self::odd_node(key, known) else { continue };
            if bound.is_none()
                && let Some((why, node)) = self.left_behind(key, node, known)
            {
                first.get_or_insert((why, (key, node)));
                counted += 1;
                continue;
            }
            if let Some(status) = bound.and_then(|bound| cluster.replicas_not_yet_due(quiet, bound))
            {
                not_yet_due.get_or_insert_with(|| self.finding(status, (key, node)));
                continue;
            }
            return Some(Finding { settled, ..self.finding(Status::Violated, (key, node)) }.into());
        }
        let found = match (not_yet_due, first) {
            (Some(found), _) => found,
            (None, None) => Finding::plain(NAME, Status::Holds),
            (None, Some((why, odd))) => {
                let node = cluster.setup().name(odd.1);
                let statement =
                    Some(format!("key {} differs between {node} and its other replicas", odd.0));
                let first = Finding { settled, statement, ..self.finding(Status::Violated, odd) };
                return Some(Verdict::exempt(why, counted, first, known).naming(Named::All));
            }
        };
        Some(Finding { settled, ..found }.into())
    }
}
