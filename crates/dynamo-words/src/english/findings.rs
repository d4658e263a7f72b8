//! What the checks promise and find; what is counted and compared of two runs.

texts! {
    /// What the checks find.
    mod finding;

    READING = "Checking the run …";
    broken_at(events) = "Seen at {events}";
    key(key) = "key {key}";
}

texts! {
    /// What the checks promise.
    mod check;

    DURABILITY = "No acknowledged write is lost";
    DURABILITY_ABOUT =
        "An acknowledged write remains on at least one disk until a newer version supersedes it.";
    OVERLAP = "Read and write quorums overlap";
    OVERLAP_ABOUT =
        "With R + W > N, a read sees every write acknowledged before it, unless either used \
         fallback nodes. This also holds during membership changes.";
    ANSWERS = "Rejected writes have no effect";
    ANSWERS_ABOUT = "A rejected write never appears on any disk. One that times out may still be read.";
    CONVERGENCE = "Replicas converge";
    CONVERGENCE_ABOUT =
        "Once faults and writes stop, all replicas of a key eventually become identical.";
    RESURRECTION = "Deleted values stay deleted";
    RESURRECTION_ABOUT =
        "No value reappears after a delete that superseded it.";
    DOMINATION = "No concurrent version is discarded";
    DOMINATION_ABOUT = "A node replaces a version only with one that descends from it.";
    CONCURRENCY = "Siblings are concurrent";
    CONCURRENCY_ABOUT = "No node stores a version alongside one that descends from it.";
    PROVENANCE = "Every value comes from a put";
    PROVENANCE_ABOUT = "Every value that is read or stored was written by some client.";
    QUORUM = "Success implies a quorum";
    QUORUM_ABOUT = "A successful write is stored on W nodes; a successful read has R responses.";
    IDENTITY = "Version IDs are unique";
    IDENTITY_ABOUT =
        "No process assigns the same dot to two writes of a key or uses another process's \
         identity.";
    REPAIR = "Read repair updates exactly the stale replicas";
    REPAIR_ABOUT =
        "Read repair writes to every stale replica that responded, to no other, and only versions \
         that were returned.";
    HINTS = "Every hint is delivered";
    HINTS_ABOUT = "A fallback node keeps a hint until the intended replica has stored it.";
    SESSIONS = "Read-your-writes and monotonic reads";
    SESSIONS_ABOUT =
        "A client sees its own writes and what it has read before. Its own writes need strict \
         quorums with R + W > N. Monotonic reads need a strict R = N, because a get can return a \
         failed or unfinished put. Otherwise anomalies are counted.";
    REGISTER = "Linearizability";
    REGISTER_ABOUT =
        "A later read never returns an older value. Dynamo does not guarantee this, even with R + \
         W > N, so anomalies are counted.";
    LIVENESS = "Every operation terminates, and succeeds in a healthy cluster";
    LIVENESS_ABOUT = "Every client operation ends by its deadline. With at most one faulty node, it succeeds.";
    STORAGE = "Storage integrity";
    STORAGE_ABOUT = "A disk read returns the data last written or reports corruption.";
    METADATA = "Clocks grow with nodes, not with clients";
    METADATA_ABOUT =
        "A vector clock has entries only for processes that coordinated a write of its key.";
    MERKLE = "Merkle trees match the stored data";
    MERKLE_ABOUT =
        "Every hash that a node sends matches a tree rebuilt from its disk. Equal data has equal \
         hashes, and only differing keys are repaired.";
    DETERMINISM = "The run is deterministic";
    DETERMINISM_ABOUT = "Replaying the script produces the same sequence of events.";
    RING = "All members agree on the ring";
    RING_ABOUT =
        "Every range has N replicas, and all members learn of the same membership changes.";
    MEMBERSHIP = "Every membership change takes effect";
    MEMBERSHIP_ABOUT =
        "An accepted join, departure or removal takes effect once the nodes involved are healthy, \
         and no valid change is rejected.";
}

texts! {
    /// What a check says.
    mod status;

    OK_HOLDS = "holds so far";
    OK_HOLDS_ABOUT = "No violation up to the current time.";
    NOT_YET_DUE = "pending";
    NOT_YET_DUE_ABOUT = "The simulation must run longer before this can be checked.";
    COUNTED = "not guaranteed";
    COUNTED_ABOUT = "These settings allow anomalies, so they are only counted.";
    EXCUSED = "unavoidable";
    EXCUSED_ABOUT =
        "Violated because a fault destroyed the last intact replica, which no protocol can \
         survive.";
    VIOLATED = "violated";
    VIOLATED_ABOUT = "This guarantee should hold but does not. See the marked events.";
}

texts! {
    /// In what two runs differ.
    mod difference;

    SETTING = "Setting";
    LINKS = "Links";
    machine_of(node) = "Faults on {node}";
    suspects(node) = "{node} suspects";
    has_heard_of(node) = "{node} knows of";
    hint(key, node, owner) = "Hint on {node} for {owner}: {key}";
    NOT_THERE = "absent";
    AS_USUAL = "normal";
    in_effect(heard, age) = "{heard}, {age} in effect";
    NOT_BEGUN = "not started";
    OWN_RULES = "some have custom settings";
    cut_and_clogged(cut, slow) = "{cut} blocked, {slow} clogged";
    GOING_ON = "in progress";
    replica(key, node) = "{key} on {node}";
    cut(count) = "{count} blocked";
    clogged(count) = "{count} clogged";
    DELETED = "deleted";
}

texts! {
    /// What is counted of two runs.
    mod tally;

    OK_ABOUT = "Operations that succeeded.";
    FAILED_ABOUT = "Operations that failed with no effect.";
    UNKNOWN_ABOUT = "Puts that timed out: they may or may not be stored.";
    STALE = "stale reads";
    STALE_ABOUT = "Reads that missed a write acknowledged before they began.";
    SIBLINGS = "reads with siblings";
    SIBLINGS_ABOUT = "Reads that returned concurrent versions.";
    HINTS_KEPT = "hints stored";
    HINTS_KEPT_ABOUT = "Writes that a fallback node stored for an unreachable replica.";
    HINTS_HOME = "hints delivered";
    HINTS_HOME_ABOUT = "Hints acknowledged by the intended replica.";
    HINTS_LOST = "hints lost";
    HINTS_LOST_ABOUT = "Hints lost with a fallback node's disk.";
    READ_REPAIRS = "read repairs";
    READ_REPAIRS_ABOUT = "Stale replicas updated after a read.";
    KEYS_MENDED = "keys repaired";
    KEYS_MENDED_ABOUT = "Keys repaired by anti-entropy.";
    SUSPICIONS = "suspicions";
    SUSPICIONS_ABOUT = "How often a node began to suspect another.";
    MESSAGES = "messages";
    MESSAGES_ABOUT = "All messages sent, including duplicates and background messages.";
    LOST = "messages lost";
    LOST_ABOUT = "Messages that never arrived, excluding background messages.";
    BYTES = "bytes";
    BYTES_ABOUT = "Total size of all messages sent.";
    OK = "ok";
    FAILED = "failed";
    UNKNOWN = "unknown";
}
