//! The cluster controls, the live views and the merge form.

texts! {
    /// The cluster controls.
    mod controls;

    NAME = "Main controls";
    QUORUM = "Quorum";
    N = "N: replicas per key";
    R = "R: responses per get";
    W = "W: acknowledgements per put";
    SLOPPY = "Sloppy quorum";
    ADD_NODE = "Add node";
    CRASH = "Crash a replica";
    PARTITION = "Partition";
    HEAL = "Heal";
    CONFLICT = "Create a conflict";
    RESET = "Reset";
    REDO = "Redo";
    REDO_KEYS = "Ctrl Shift Z";
    REDO_HELP = "redo the last undone change";
    REDONE = "Redone.";
    NOTHING_TO_REDO = "There is nothing to redo.";
    in_progress(change) = "In progress: {change}.";
    n_is_pending(requested, n) =
        "N = {requested} is not in effect on all nodes yet. Until it is, choose at most {n}.";
    too_many_nodes(most) = "A cluster can have at most {most} nodes.";
    NO_REPLICA_UP = "All primary replicas of this key are down. Restart one first.";
    ONE_NODE = "A network partition needs at least two nodes. Add a node first.";
    NEEDS_TWO_COORDINATORS =
        "With plain vector clocks, a conflict needs two connected primary replicas as \
         coordinators. Restart nodes, heal the network or raise N.";
}

texts! {
    /// The live views beside the ring.
    mod views;

    NAME = "Live views";
    VERSIONS = "Versions";
    unknown(name, names) = "There is no view “{name}”. In the link, set view to one of: {names}.";
    not_written(key) = "{key} has not been written yet.";

    NODE = "Node";
    STATUS = "Status";
    COORDINATOR = "coordinator";
    replicas_of(key) = "Replicas of {key}";
    current(current, all) = "Up to date: {current} of {all} replicas.";
    CONCURRENT = "The key has concurrent versions (siblings).";
    hints(count) = { 1 => "1 node stores a hint.", _ => "{count} nodes store hints." };
    show_more(count) = "Show {count} more";
    KEYS_BY_NODES = "Keys by nodes";
    NO_KEYS = "No key has been written yet.";
    more_keys(count) = "Show more keys ({count} left)";

    versions_of(key) = "Versions of {key}";
    coordinated_by(node) = " via {node},";
    COMPARISON = "Clock comparison";
    ENTRY = "Entry";
    RELATION = "Relation";
    TIMESTAMP = "time";
    descends(new, old) =
        "{new} descends from {old}: its clock includes every entry of {old}’s, so {new} replaces {old}.";
    concurrent(one, other, ones, others) =
        "{one} and {other} are concurrent: {one} has a write at {ones} that {other} has not seen, \
         and {other} has one at {others} that {one} has not seen.";
    same_clock(one, other) = "{one} and {other} have the same clock, so it cannot order them.";
    later(new, old) = "{new} has the later timestamp, so it replaces {old} (last write wins).";
    GAPS = "Braces list the writes that a version has seen when there are gaps between them.";
    PRIMES = "A suffix such as '2 marks a new counter of the same node, as after a restart.";

    ONE_REPLICA = "With N = 1 there is no second replica to compare with.";

    NO_CHANGE = "Membership has not changed. When a node joins or leaves, gossip spreads the update.";
    SPREADING = "Gossip is spreading it.";
    TRANSFERRING = "Keys are being transferred.";
    SWITCHING = "Nodes are switching to the new ring.";
    COMPLETE = "It is in effect.";
    SUSPICION = "Failure detection is local: a node suspects a peer that does not respond to it.";
}

texts! {
    /// Merging siblings, and reading long values.
    mod merge;

    NAME = "Merge siblings";
    CANCEL = "Cancel";
    DELETES = "Keeping the tombstone deletes the key.";
    not_json(why) = "The siblings are JSON, but this text is not: {why}.";
    SHOW_ALL = "Show all";
    FULL_VALUE = "Full value";
}
