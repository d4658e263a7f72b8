//! What makes a read stale, and a value resurrected. The laboratory's measures, the search for
//! counterexamples and the flags of the page all use these definitions.

use dynamo_core::collections::Set;
use dynamo_core::{RequestId, Sibling};

use super::Oracle;

/// The puts that wrote the versions that a read returned.
pub(crate) fn writers(siblings: &[Sibling]) -> Set<RequestId> {
    siblings.iter().map(|sibling| sibling.request).collect()
}

impl Oracle {
    /// Whether a read returned neither this write, nor a descendant, nor a write that began later.
    /// A read is *stale* if it misses the write that was acknowledged last before it began.
    #[doc(hidden)]
    pub fn misses(&self, returned: &[Sibling], write: RequestId) -> bool {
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
        let mut duplicates = siblings.iter().copied().filter(|put| self.puts.has_two_dots(*put));
        duplicates.find(|put| {
            let others = siblings.iter().copied().filter(|other| other != put).collect();
            self.puts.is_erased(*put) || self.puts.is_covered(*put, &others)
        })
    }

    /// Whether a returned value is *resurrected*: this delete covered it and was acknowledged
    /// before the read began. If the read only missed a delete that some disk still has, it is
    /// stale instead, because repair will remove the value.
    #[doc(hidden)]
    pub fn resurrects(&self, returned: &[Sibling], value: RequestId, delete: RequestId) -> bool {
        let puts = &self.puts;
        let is_live =
            || puts.key_of(delete).is_some_and(|it| puts.is_covered(delete, &self.live(it)));
        puts.is_covered(value, &Set::from([delete]))
            && (puts.is_covered(delete, &writers(returned)) || !is_live())
    }
}
