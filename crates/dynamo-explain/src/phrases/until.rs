//! What a run can be played on to, in words.

use strum::VariantArray;

/// What kinds of things can be waited for, in the order of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Group {
    /// Clients and their operations.
    Operations,
    /// Hints.
    Hints,
    /// Nodes and messages, and what is believed of them.
    Failures,
    /// What mends replicas.
    Repair,
    /// Joins, leaves, ranges on their way.
    Members,
    /// Disks, tombstones, background work.
    Storage,
}

impl Group {
    /// What stands over its part of a list.
    pub fn title(self) -> &'static str {
        match self {
            Group::Operations => "Operations",
            Group::Hints => "Hints",
            Group::Failures => "Failures and failure detection",
            Group::Repair => "Repair",
            Group::Members => "Membership",
            Group::Storage => "Storage and background tasks",
        }
    }
}

/// A name of `dynamo_sim::until` as the end of “until ...”; nothing if there is no such name.
pub fn until(name: &str) -> Option<(Group, &'static str)> {
    let operation = |words| Some((Group::Operations, words));
    let hint = |words| Some((Group::Hints, words));
    let failure = |words| Some((Group::Failures, words));
    let repair = |words| Some((Group::Repair, words));
    let member = |words| Some((Group::Members, words));
    let storage = |words| Some((Group::Storage, words));
    match name {
        "ended" => operation("an operation completes"),
        "ended-ok" => operation("an operation succeeds"),
        "ended-failed" => operation("an operation fails"),
        "ended-unknown" => operation("a put times out"),
        "conflict" => operation("a read finds siblings"),
        "refuses" => operation("a node rejects a request"),
        "quorum-met" => operation("a quorum is reached"),
        "quorum-missed" => operation("a quorum is missed"),
        "out-of-reach" => operation("a read can no longer reach R"),
        "nothing-there" => operation("a read returns “not found”"),
        "late-answer" => operation("a response arrives late"),
        "coordinates" => operation("a node coordinates a request"),
        "hands-on" => operation("a request is forwarded"),
        "chooses" => operation("a write coordinator is chosen"),
        "drives" => operation("a client contacts a replica directly"),
        "knows-already" => operation("a duplicate request arrives"),
        "answers-again" => operation("a put's response is resent"),
        "overruled" => operation("last-write-wins discards a write"),
        "clock-truncated" => operation("a vector clock is truncated"),

        "stands-in" => hint("a fallback node is chosen"),
        "hint-kept" => hint("a hint is stored"),
        "hint-offered" => hint("a hinted handoff starts"),
        "hint-delivered" => hint("a hint is delivered"),
        "hint-forgotten" => hint("a hint is deleted"),
        "hint-grew" => hint("a hint is updated during handoff"),
        "hint-rerouted" => hint("a hint is redirected"),
        "hint-lost" => hint("a hint is lost"),

        "crashed" => failure("a node crashes"),
        "started" => failure("a node starts"),
        "message-lost" => failure("a message is lost"),
        "seems-down" => failure("a node is suspected"),
        "seems-up" => failure("a node is no longer suspected"),
        "phi-crossed" => failure("phi crosses its threshold"),

        "leaves-behind" => repair("a write misses a replica"),
        "read-repair" => repair("a read repair is sent"),
        "exchange-begun" => repair("an anti-entropy round starts"),
        "key-repaired" => repair("anti-entropy repairs a key"),
        "exchange-ended" => repair("an anti-entropy round ends"),
        "repair-begun" => repair("a manual repair starts"),
        "repair-ended" => repair("a manual repair ends"),
        "trees-built" => repair("Merkle trees are built"),

        "change-heard" => member("a node learns of a membership change"),
        "change-agreed" => member("all members know of a change"),
        "change-in-effect" => member("a node applies a membership change"),
        "change-refused" => member("a membership change is rejected"),
        "ranges-offered" => member("a range transfer is offered"),
        "ranges-confirmed" => member("a range transfer is accepted"),
        "ranges-given" => member("a range transfer completes"),
        "not-mine" => member("a request reaches a non-replica"),
        "replica-dropped" => member("a former replica deletes a key"),
        "emptied" => member("a departed node has no data left"),
        "fetches-ring" => member("a wiped node asks for the ring"),
        "ring-fetched" => member("a wiped node has fetched the ring"),
        "fences" => member("a former member is fenced"),
        "discards" => member("a fenced node discards a key"),
        "fence-lifted" => member("a fence is lifted"),
        "learns-ring" => member("a client fetches the ring"),

        "asks-durably" => storage("a durable write is requested"),
        "buffer-flushed" => storage("a write buffer is flushed"),
        "sector-broken" => storage("a bad sector is found"),
        "no-room" => storage("a disk is full"),
        "tombstone-stays" => storage("a tombstone is retained"),
        "tombstone-reaped" => storage("a tombstone is garbage-collected"),
        "background-slows" => storage("background tasks are throttled"),
        "background-recovers" => storage("background tasks speed up"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn whatever_can_be_waited_for_has_words_of_its_own() {
        let said = |name| until(name).unwrap_or_else(|| panic!("{name} has no words"));
        let all: BTreeSet<&str> =
            dynamo_sim::trace::until::names().map(|name| said(name).1).collect();
        assert_eq!(all.len(), dynamo_sim::trace::until::names().count());
        assert_eq!(until("hint-kept-by-nobody"), None);
    }
}
