//! The one judge of reads: what makes a read stale, and a value resurrected. The audit, the checks,
//! the laboratory and the search for counterexamples all take their verdicts from [`Read`].

use dynamo_core::collections::Set;
use dynamo_core::{Key, RequestId, Sibling};
use dynamo_sim::Time;

use super::Oracle;
use super::puts::set_of;

/// An acknowledged write.
#[derive(Clone, Copy, Debug)]
pub struct Ack {
    /// The put or delete.
    pub write: RequestId,
    /// When its client saw it succeed.
    pub time: Time,
    pub(crate) is_delete: bool,
}

/// A read that has just succeeded.
#[derive(Clone, Copy, Debug)]
pub struct Read<'a> {
    oracle: &'a Oracle,
    request: RequestId,
    returned: &'a [Sibling],
    /// The writes of its key that were acknowledged before it began, in that order.
    pub acks: &'a [Ack],
}

impl Read<'_> {
    /// The write whose absence makes the read *stale*: the last one that was acknowledged before it
    /// began, or the last such write of its own client.
    pub fn stale(&self) -> Option<Ack> {
        let last = self.acks.last().filter(|it| self.oracle.misses(self.returned, it.write));
        last.copied().or_else(|| self.missed_own_write())
    }

    pub(crate) fn missed_own_write(&self) -> Option<Ack> {
        let own = self.acks.iter().rfind(|it| it.write.client == self.request.client)?;
        let puts = &self.oracle.puts;
        // A write that began later need not replace it: it may be a sibling, or have a lower timestamp.
        let is_uncovered =
            !puts.is_erased(own.write) && !puts.is_covered(own.write, &writers(self.returned));
        (is_uncovered || self.oracle.misses(self.returned, own.write)).then_some(*own)
    }

    /// The resurrected values among those returned, each with the last delete that covered it.
    pub fn resurrected(&self) -> Vec<(RequestId, Ack)> {
        let values = self.returned.iter().filter(|it| it.value.is_some()).map(|it| it.request);
        let undone = |value| {
            let mut deletes = self.acks.iter().rev().filter(|it| it.is_delete);
            let delete = deletes.find(|it| self.oracle.resurrects(self.returned, value, it.write));
            Some((value, *delete?))
        };
        values.filter(|value| self.oracle.puts.may_be_deleted(*value)).filter_map(undone).collect()
    }
}

/// The puts that wrote the versions that a read returned.
pub(crate) fn writers(siblings: &[Sibling]) -> Set<RequestId> {
    set_of(siblings.iter().map(|sibling| sibling.request).collect())
}

impl Oracle {
    /// The read that the last event completed with these versions.
    pub fn read<'a>(&'a self, returned: &'a [Sibling]) -> Option<Read<'a>> {
        let (request, acks) = self.ended_read?;
        let key = self.key_of_get(request)?;
        Some(Read { oracle: self, request, returned, acks: &self.acks(key)[..acks] })
    }

    /// The acknowledged writes of a key, in the order of their acknowledgements.
    pub(crate) fn acks(&self, key: &Key) -> &[Ack] {
        self.acks.get(key).map_or(&[], |it| it.as_slice())
    }

    /// Whether a read returned neither this write, nor a descendant, nor a write that began later.
    pub(crate) fn misses(&self, returned: &[Sibling], write: RequestId) -> bool {
        let puts = &self.puts;
        // Once a tombstone has been garbage-collected, "not found" is the current state.
        let is_deleted = puts.is_erased(write) && returned.iter().all(|it| it.value.is_none());
        !is_deleted
            && returned.iter().all(|it| puts.began(it.request) < puts.began(write))
            // Of two overlapping puts, the one that began first may get the higher timestamp.
            && !puts.is_covered(write, &writers(returned))
    }

    /// A put with two dots among these siblings that another of them or a collected tombstone has
    /// replaced.
    pub(crate) fn superseded_duplicate(&self, siblings: &Set<RequestId>) -> Option<RequestId> {
        let is_duplicate = |put: &RequestId| self.puts.has_two_dots(*put);
        let erased =
            siblings.iter().copied().filter(is_duplicate).find(|put| self.puts.is_erased(*put));
        erased.into_iter().chain(self.puts.outdated(siblings).find(is_duplicate)).min()
    }

    /// Whether a returned value is *resurrected*: this delete covered it and was acknowledged
    /// before the read began. If the read only missed a delete that some disk still has, it is
    /// stale instead, because repair will remove the value.
    pub(crate) fn resurrects(
        &self,
        returned: &[Sibling],
        value: RequestId,
        delete: RequestId,
    ) -> bool {
        let puts = &self.puts;
        let is_live =
            || puts.key_of(delete).is_some_and(|it| puts.is_covered(delete, &self.live(it)));
        // With equal timestamps, the value may have won.
        let is_tie = || !puts.has_two_dots(value) && puts.is_covered(delete, &Set::from([value]));
        puts.is_covered(value, &Set::from([delete]))
            && !is_tie()
            && (puts.is_covered(delete, &writers(returned)) || !is_live())
    }
}
