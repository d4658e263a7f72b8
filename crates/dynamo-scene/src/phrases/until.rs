//! What a run can be played on to, in words.

use dynamo_words as say;

/// What kinds of things can be waited for, in the order of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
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
    /// All of them.
    pub const ALL: [Group; 6] = [
        Group::Operations,
        Group::Hints,
        Group::Failures,
        Group::Repair,
        Group::Members,
        Group::Storage,
    ];

    /// What stands over its part of a list.
    pub fn title(self) -> &'static str {
        match self {
            Group::Operations => say::until::TITLE_OPERATIONS,
            Group::Hints => say::until::TITLE_HINTS,
            Group::Failures => say::until::TITLE_FAILURES,
            Group::Repair => say::until::TITLE_REPAIR,
            Group::Members => say::until::TITLE_MEMBERS,
            Group::Storage => say::until::TITLE_STORAGE,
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
        "ended" => operation(say::until::ENDED),
        "ended-ok" => operation(say::until::ENDED_OK),
        "ended-failed" => operation(say::until::ENDED_FAILED),
        "ended-unknown" => operation(say::until::ENDED_UNKNOWN),
        "conflict" => operation(say::until::CONFLICT),
        "refuses" => operation(say::until::REFUSES),
        "quorum-met" => operation(say::until::QUORUM_MET),
        "quorum-missed" => operation(say::until::QUORUM_MISSED),
        "out-of-reach" => operation(say::until::OUT_OF_REACH),
        "nothing-there" => operation(say::until::NOTHING_THERE),
        "late-answer" => operation(say::until::LATE_ANSWER),
        "coordinates" => operation(say::until::COORDINATES),
        "hands-on" => operation(say::until::HANDS_ON),
        "chooses" => operation(say::until::CHOOSES),
        "drives" => operation(say::until::DRIVES),
        "knows-already" => operation(say::until::KNOWS_ALREADY),
        "answers-again" => operation(say::until::ANSWERS_AGAIN),
        "overruled" => operation(say::until::OVERRULED),
        "clock-truncated" => operation(say::until::CLOCK_TRUNCATED),

        "stands-in" => hint(say::until::STANDS_IN),
        "hint-kept" => hint(say::until::HINT_KEPT),
        "hint-offered" => hint(say::until::HINT_OFFERED),
        "hint-delivered" => hint(say::until::HINT_DELIVERED),
        "hint-forgotten" => hint(say::until::HINT_FORGOTTEN),
        "hint-grew" => hint(say::until::HINT_GREW),
        "hint-rerouted" => hint(say::until::HINT_REROUTED),
        "hint-lost" => hint(say::until::HINT_LOST),

        "crashed" => failure(say::until::CRASHED),
        "started" => failure(say::until::STARTED),
        "message-lost" => failure(say::until::MESSAGE_LOST),
        "seems-down" => failure(say::until::SEEMS_DOWN),
        "seems-up" => failure(say::until::SEEMS_UP),
        "phi-crossed" => failure(say::until::PHI_CROSSED),

        "leaves-behind" => repair(say::until::LEAVES_BEHIND),
        "read-repair" => repair(say::until::READ_REPAIR),
        "exchange-begun" => repair(say::until::EXCHANGE_BEGUN),
        "key-repaired" => repair(say::until::KEY_REPAIRED),
        "exchange-ended" => repair(say::until::EXCHANGE_ENDED),
        "repair-begun" => repair(say::until::REPAIR_BEGUN),
        "repair-ended" => repair(say::until::REPAIR_ENDED),
        "trees-built" => repair(say::until::TREES_BUILT),

        "change-heard" => member(say::until::CHANGE_HEARD),
        "change-agreed" => member(say::until::CHANGE_AGREED),
        "change-in-effect" => member(say::until::CHANGE_IN_EFFECT),
        "change-refused" => member(say::until::CHANGE_REFUSED),
        "ranges-offered" => member(say::until::RANGES_OFFERED),
        "ranges-confirmed" => member(say::until::RANGES_CONFIRMED),
        "ranges-given" => member(say::until::RANGES_GIVEN),
        "not-mine" => member(say::until::NOT_MINE),
        "replica-dropped" => member(say::until::REPLICA_DROPPED),
        "emptied" => member(say::until::EMPTIED),
        "fetches-ring" => member(say::until::FETCHES_RING),
        "ring-fetched" => member(say::until::RING_FETCHED),
        "fences" => member(say::until::FENCES),
        "discards" => member(say::until::DISCARDS),
        "fence-lifted" => member(say::until::FENCE_LIFTED),
        "learns-ring" => member(say::until::LEARNS_RING),

        "asks-durably" => storage(say::until::ASKS_DURABLY),
        "buffer-flushed" => storage(say::until::BUFFER_FLUSHED),
        "sector-broken" => storage(say::until::SECTOR_BROKEN),
        "no-room" => storage(say::until::NO_ROOM),
        "tombstone-stays" => storage(say::until::TOMBSTONE_STAYS),
        "tombstone-reaped" => storage(say::until::TOMBSTONE_REAPED),
        "background-slows" => storage(say::until::BACKGROUND_SLOWS),
        "background-recovers" => storage(say::until::BACKGROUND_RECOVERS),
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
        let all: BTreeSet<&str> = dynamo_sim::until::names().map(|name| said(name).1).collect();
        assert_eq!(all.len(), dynamo_sim::until::names().count());
        assert_eq!(until("hint-kept-by-nobody"), None);
    }
}
