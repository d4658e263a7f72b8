//! The checks in words, and what they found.

/// What a check is called and what it promises.
pub struct CheckWords {
    /// Its title.
    pub title: &'static str,
    /// What it checks.
    pub sentence: &'static str,
    /// The section of the paper; empty if it is ours.
    pub section: &'static str,
}

/// The words for a check, by its name in scripts.
pub fn check(name: &str) -> Option<CheckWords> {
    let (title, sentence, section) = match name {
        "durability" => (
            "No acknowledged write is lost",
            "An acknowledged write remains on at least one disk until a newer version supersedes \
             it.",
            "2.3",
        ),
        "overlap" => (
            "Read and write quorums overlap",
            "With R + W > N, a read sees every write acknowledged before it, unless either used \
             fallback nodes. This also holds during membership changes.",
            "4.5",
        ),
        "answers" => (
            "Rejected writes have no effect",
            "A rejected write never appears on any disk. One that times out may still be read.",
            "",
        ),
        "convergence" => (
            "Replicas converge",
            "Once faults and writes stop, all replicas of a key eventually become identical.",
            "4.7",
        ),
        "resurrection" => (
            "Deleted values stay deleted",
            "No value reappears after a delete that superseded it.",
            "",
        ),
        "domination" => (
            "No concurrent version is discarded",
            "A node replaces a version only with one that descends from it.",
            "4.4",
        ),
        "concurrency" => (
            "Siblings are concurrent",
            "No node stores a version alongside one that descends from it.",
            "4.4",
        ),
        "provenance" => (
            "Every value comes from a put",
            "Every value that is read or stored was written by some client.",
            "",
        ),
        "quorum" => (
            "Success implies a quorum",
            "A successful write is stored on W nodes; a successful read has R responses.",
            "4.5",
        ),
        "identity" => (
            "Version IDs are unique",
            "No process assigns the same dot to two writes of a key or uses another process's \
             identity.",
            "4.4",
        ),
        "repair" => (
            "Read repair updates exactly the stale replicas",
            "Read repair writes to every stale replica that responded, to no other, and only \
             versions that were returned.",
            "5",
        ),
        "hints" => (
            "Every hint is delivered",
            "A fallback node keeps a hint until the intended replica has stored it.",
            "4.6",
        ),
        "sessions" => (
            "Read-your-writes and monotonic reads",
            "A client sees its own writes and what it has read before. Its own writes need strict \
             quorums with R + W > N. Monotonic reads need a strict R = N, because a get can \
             return a failed or unfinished put. Otherwise anomalies are counted.",
            "2.3",
        ),
        "register" => (
            "Linearizability",
            "A later read never returns an older value. Dynamo does not guarantee this, even with \
             R + W > N, so anomalies are counted.",
            "2.3",
        ),
        "ring" => (
            "All members agree on the ring",
            "Every range has N replicas, and all members learn of the same membership changes.",
            "4.8.1",
        ),
        "membership" => (
            "Every membership change takes effect",
            "An accepted join, departure or removal takes effect once the nodes involved are \
             healthy, and no valid change is rejected.",
            "4.8.1",
        ),
        "liveness" => (
            "Every operation terminates, and succeeds in a healthy cluster",
            "Every client operation ends by its deadline. With at most one faulty node, it \
             succeeds.",
            "4.5",
        ),
        "storage" => (
            "Storage integrity",
            "A disk read returns the data last written or reports corruption.",
            "",
        ),
        "metadata" => (
            "Clocks grow with nodes, not with clients",
            "A vector clock has entries only for processes that coordinated a write of its key.",
            "4.4",
        ),
        "merkle" => (
            "Merkle trees match the stored data",
            "Every hash that a node sends matches a tree rebuilt from its disk. Equal data has \
             equal hashes, and only differing keys are repaired.",
            "4.7",
        ),
        "determinism" => (
            "The run is deterministic",
            "Replaying the script produces the same sequence of events.",
            "",
        ),
        _ => return None,
    };
    Some(CheckWords { title, sentence, section })
}

/// What the status of a finding means, by its name: `holds`, `not-yet-due`, `counted`, `excused`,
/// `violated`.
pub fn status(name: &str) -> Option<(&'static str, &'static str)> {
    Some(match name {
        "ok" | "holds" => ("holds so far", "No violation up to the current time."),
        "not-yet-due" => ("pending", "The simulation must run longer before this can be checked."),
        "counted" => {
            ("not guaranteed", "These settings allow anomalies, so they are only counted.")
        }
        "excused" => (
            "unavoidable",
            "Violated because a fault destroyed the last intact replica, which no protocol can \
             survive.",
        ),
        "violated" => {
            ("violated", "This guarantee should hold but does not. See the marked events.")
        }
        _ => return None,
    })
}
