//! Why a read may miss a write, or fit no order.
//!
//! Two quorums must share a replica if they counted more primaries than the key has: R + W > N. For
//! two local quorums in one zone, N is the number of replicas in that zone. It is the largest since
//! the put began, so the guarantee holds through membership changes.

use dynamo_core::collections::Set;
use dynamo_core::{RequestId, Strictness};
use dynamo_sim::trace::{EventId, Started};

use super::replicas::removal;
use super::{Evidence, Known, Overruled, Reason, Source, ring_change};
use crate::detail::Detail;
use crate::model::Round;

static OUTLIVED_TOMBSTONE: Detail =
    Detail::fixed("an older value outlived the tombstone", "see the resurrection result");
static WRITE_LOST: Detail = Detail::fixed("that write had been lost", "see the durability result");

/// Why two quorums need not share a replica.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Gap {
    FormerMember,
    DiskFault,
    Removal,
    Sloppy,
    Unacknowledged,
    /// R + W does not exceed this many replicas, of one zone if both quorums were local to it.
    Small(u8),
    /// Only one quorum was local, or they were local to different zones.
    Zones,
}

/// Why a get may miss a put. None if it must find it.
pub(crate) fn gap(put: RequestId, get: &Started, known: &Known) -> Option<Gap> {
    if has_outsider(get.request, known) {
        return Some(Gap::FormerMember);
    }
    if known.losses.disk_fault(put, known.requests.began(get.request)).is_some() {
        return Some(Gap::DiskFault);
    }
    gap_of_quorums(put, get, known)
}

fn has_outsider(request: RequestId, known: &Known) -> bool {
    known.requests.get(request).is_some_and(|it| it.outsider.is_some())
}

/// Why a get may miss a put even if no disk has lost it.
fn gap_of_quorums(put: RequestId, get: &Started, known: &Known) -> Option<Gap> {
    let Known { oracle, losses, transitions, requests, .. } = known;
    let began = requests.began(get.request);
    let is_acknowledged = oracle.puts.acknowledged(put).is_some_and(|it| it < began);
    let Some(write) = oracle.operation(put).filter(|_| is_acknowledged) else {
        return Some(Gap::Unacknowledged);
    };
    let (had, since) = match losses.recovery(put, began) {
        Some(recovery) => (recovery.replicas as u8, recovery.at),
        None => (write.strictness.primaries(write.needed), oracle.puts.began(put)),
    };
    let counted = had + get.strictness.primaries(get.needed);
    let n = transitions.largest_n_since(since);
    if counted > n && !losses.affect(put, began) {
        return None;
    }
    let zones = requests.zone(get.request).zip(requests.zone(put));
    if let Some((zone, _)) = zones.filter(|(read, written)| read == written) {
        let (replicas, dropped) = transitions.local_replicas_since(since, &get.key, zone);
        // Transfers restore the overlap as long as one replica of the write remains.
        let remaining = had.min(replicas).saturating_sub(dropped);
        let survives = usize::from(remaining) > transitions.removals_since(since).len()
            && !has_outsider(put, known);
        return match counted > replicas {
            true => (!survives).then_some(Gap::Removal),
            false => Some(Gap::Small(replicas)),
        };
    }
    Some(if counted > n {
        Gap::Removal
    } else if [get, write].iter().any(|it| it.strictness == Strictness::Local) {
        Gap::Zones
    } else if get.needed + write.needed > n {
        Gap::Sloppy
    } else {
        Gap::Small(n)
    })
}

/// Why a fallback took the place of a primary in a request. Unless `is_any`, the quorum must have
/// depended on it.
fn fallback(request: RequestId, is_any: bool, known: &Known) -> Option<Source> {
    let needed = known.oracle.operation(request)?.needed.into();
    let is_put = known.oracle.puts.key_of(request).is_some();
    known.requests.rounds(request).iter().find_map(|round| {
        let mut missed = known.trails.missed(request).iter().filter(|it| it.0 == round.by);
        let primary = match is_any || !round.is_simple {
            true => round.replicas().find_map(|it| it.hint()),
            false if round.quorum().filter(|it| it.hint().is_none()).count() >= needed => None,
            false => round.quorum().find_map(|it| it.hint()),
        };
        // While ranges move, a primary of one ring can be the fallback in another, without a hint.
        let Some(primary) = primary else {
            return missed.next().filter(|_| is_put && !round.is_simple).map(|it| it.2);
        };
        Some(missed.find(|it| it.1 == primary).map_or(Source::Named, |it| it.2))
    })
}

/// Why a get or the put that it missed depended on a fallback.
fn sloppy(
    put: RequestId,
    get: RequestId,
    is_unacknowledged: bool,
    known: &Known,
) -> Option<Source> {
    // A strict put that failed can still be a hint, which only a sloppy read finds.
    let is_own = |it: &Round| it.replicas().any(|own| it.by == own.node.into());
    let is_hinted = !known.requests.rounds(put).iter().all(is_own);
    fallback(get, false, known)
        .or_else(|| fallback(put, is_unacknowledged, known))
        .or((is_unacknowledged && is_hinted).then_some(Source::Named))
}

impl Evidence {
    /// Whether evidence from a replay is also true of the original run. Leaving out a command can
    /// bring the same result about in another way: a dead node that is not removed gets a fallback.
    pub(crate) fn is_true_of(&self, original: &Known) -> bool {
        let Known { oracle, requests, .. } = original;
        let (put, get, gap) = match self.reason {
            Reason::Missed { put, get, gap } => (put, get, gap),
            Reason::Repeated(put, _) => return oracle.puts.has_two_dots(put),
            _ => return true,
        };
        let (Some(write), Some(read)) = (oracle.operation(put), oracle.operation(get)) else {
            return false;
        };
        let is_unacknowledged =
            oracle.puts.acknowledged(put).is_none_or(|at| at >= requests.began(get));
        match gap {
            Gap::Sloppy => sloppy(put, get, is_unacknowledged, original).is_some(),
            Gap::Small(n) => read.needed + write.needed <= n,
            Gap::Zones => [read, write].iter().any(|it| it.strictness == Strictness::Local),
            Gap::Unacknowledged => is_unacknowledged,
            Gap::FormerMember | Gap::DiskFault | Gap::Removal => true,
        }
    }

    /// Why a get may miss a put.
    pub(crate) fn missed(put: RequestId, get: &Started, known: &Known) -> Option<Self> {
        let discarded = Evidence::discarded(put, known);
        // A plain clock or a timestamp from a partition matters only where the two versions met.
        let is_certain = |it: &Evidence| match it.reason {
            Reason::Overruled(Overruled::Partition(..)) => false,
            Reason::Replaced(_) => known.oracle.nodes_with(put, &get.key).is_empty(),
            _ => true,
        };
        let of_gap = || Evidence::of_gap(gap(put, get, known)?, put, get, known);
        discarded.filter(is_certain).or_else(of_gap).or(discarded)
    }

    /// Why the quorums of a put and a get need not share a node, whatever the disks have lost.
    pub(crate) fn disjoint_quorums(put: RequestId, get: &Started, known: &Known) -> Option<Self> {
        Evidence::of_gap(gap_of_quorums(put, get, known)?, put, get, known)
    }

    /// What in the run has opened a gap between a put and a get.
    fn of_gap(gap: Gap, put: RequestId, get: &Started, known: &Known) -> Option<Self> {
        let Known { requests, transitions, faults, .. } = known;
        let rounds = requests.rounds(get.request);
        let with =
            |gap, source| Evidence::new(Reason::Missed { put, get: get.request, gap }, source);
        let has_heard_it = |round: &Round| {
            let mut replies = round.quorum().filter_map(|it| round.read(it.node));
            round.is_simple && replies.any(|it| it.dot_of(put).is_some())
        };
        let since = known.oracle.puts.began(put);
        let is_unacknowledged = matches!(gap, Gap::Unacknowledged);
        let reads_all = get.strictness.primaries(get.needed) >= transitions.largest_n_since(since);
        match gap {
            _ if !rounds.is_empty() && rounds.iter().all(has_heard_it) => None,
            Gap::DiskFault => Evidence::unrecovered(put, requests.began(get.request), known),
            Gap::FormerMember => with(gap, faults.departure(requests.get(get.request)?.outsider?)),
            Gap::Removal => with(gap, removal(put, known)),
            Gap::Small(..) | Gap::Zones => with(gap, Some(Source::Named)),
            Gap::Unacknowledged if !reads_all => with(gap, Some(Source::Named)),
            Gap::Sloppy | Gap::Unacknowledged => {
                // A transfer need not include a write that is on one replica only.
                let moved = || ring_change(&get.key, since, known).filter(|_| is_unacknowledged);
                with(Gap::Sloppy, sloppy(put, get.request, is_unacknowledged, known))
                    .or_else(|| with(Gap::Removal, removal(put, known)))
                    .or_else(|| with(gap, moved()))
            }
        }
    }

    /// A detector that is wrong on purpose made this read use a fallback.
    pub(crate) fn wrong_detector(get: RequestId, known: &Known) -> Option<Self> {
        let source = known.faults.wrong_detector(known.requests.began(get));
        Evidence::new(Reason::WrongDetector, fallback(get, true, known).and(source))
    }

    /// Why a get that returned these puts may miss another, also one that is lost or collected.
    pub(crate) fn stale(
        put: RequestId,
        get: &Started,
        found: &Set<RequestId>,
        known: &Known,
    ) -> Option<Self> {
        let puts = &known.oracle.puts;
        if puts.is_erased(put) {
            let mut deleted = found.iter().copied().filter(|it| puts.is_erased(*it)).peekable();
            if deleted.peek().is_none() {
                return Some(Evidence::named(Reason::Collected));
            }
            let revived = deleted.find_map(|it| Evidence::undeleted(it, put, known));
            return revived.map(|it| it.consequence(&OUTLIVED_TOMBSTONE));
        }
        let missed = Evidence::missed(put, get, known);
        if !known.oracle.nodes_with(put, &get.key).is_empty() {
            return missed;
        }
        let lost = Evidence::discarded(put, known)
            .or_else(|| Evidence::unrecovered(put, EventId(0), known));
        match lost {
            Some(it) if matches!(it.reason, Reason::Overruled(_)) => lost,
            Some(it) => Some(it.consequence(&WRITE_LOST)),
            None => missed,
        }
    }

    /// Why the operations on the values of two puts may fit no order. `None` is the initial value.
    pub(crate) fn reordered(pair: [Option<RequestId>; 2], known: &Known) -> Option<Self> {
        let puts = &known.oracle.puts;
        let precedes = |one, other| puts.acknowledged(one).is_some_and(|it| it < puts.began(other));
        if let [Some(one), Some(other)] = pair
            && !precedes(one, other)
            && !precedes(other, one)
        {
            return Some(Evidence::named(Reason::Concurrent));
        }
        pair.into_iter().flatten().find_map(|put| {
            Evidence::repeated(put, known)
                .or_else(|| Evidence::discarded(put, known))
                .or_else(|| Evidence::revived(put, known))
        })
    }
}
