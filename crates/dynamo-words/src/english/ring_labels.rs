//! Labels in the picture of the ring.

texts! {
    /// Replicas, the walk, the quorum and membership changes on the ring.
    mod ring_label;

    primary(rank) = "{rank} replica";
    fallback(owner) = "fallback for {owner}";
    NOT_REPLICA = "not a replica";
    CURRENT = "current";
    STALE = "stale";
    SIBLING = "sibling";
    HINT = "hint";
    EMPTY = "empty";
    DELETED = "deleted";
    siblings(count) = "{count} siblings";
    hint_for(owner) = "hint for {owner}";
    timestamp(time) = "t={time}";
    range(owner) = "A range of {owner}";
    token(owner) = "A token of {owner}";
    at(name, position) = "{name} at {position}";
    other_key(key) = "Key {key}";
    SKIPPED_ZONE = "skipped, to spread the replicas across zones";
    SKIPPED_DOWN = "skipped, because it is down";
    SKIPPED_TOKENS = "Skipped: this node is already in the preference list";
    PARTITION_END = "The walk starts at the end of the key’s partition";
    NEXT_FALLBACK = "a possible fallback";
    primaries(count, needed) = "{count} of {needed} primaries";
    NOT_FOUND = "not found";
    REJECTED = "rejected";
    TIMED_OUT = "timed out";
    informed(count, all) = "known to {count} of {all}";
    INFORMED = "knows the membership change";
    UNINFORMED = "does not know the membership change yet";
}

texts! {
    /// The tiles of nodes and clients.
    #[doc(hidden)]
    mod card;

    FALLBACK = "fallback";
    COORDINATOR = "coordinator";
    SKIPPED = "skipped";
    listed(rank) = "{rank} in list";
    CLIENT = "client";
    FAILED = "failed";
    NO_VALUE = "no value";
    ISOLATED = "reaches no node";
    BOTH_SIDES = "reaches both sides";
    ALL_SIDES = "reaches all sides";
}

texts! {
    /// The sides of a partition, zones and blocked links.
    #[doc(hidden)]
    mod region;

    side(number) = "Side {number}";
    zone(name) = "Zone {name}";
    HELD = "× messages held back";
    held(link) = "Messages are held back {link}.";
}
