//! The panels of the page.

texts! {
    /// The log.
    mod log;

    disk(name) = "{name} disk";
    EARLIER = "Earlier";
    LATER = "Later";
    ROWS = "Events up to the current time, newest last";
    EMPTY = "Nothing has happened yet. Press Play.";
    only(key) = "Only {key}";
}

texts! {
    /// A node in the inspector.
    mod node_card;

    MACHINE = "Machine";
    NEXT_PEER = "Next peer";
    BY_CHANCE = "random";
    UNSAVED = "not flushed: lost if the node crashes";
    title(id) = "Node {id}";
    STARTED = "Started";
    STORAGE = "Storage";
    partitions_owned(owned, partitions) = "{owned} of {partitions}";
    WEIGHT = "Weight";
    ZONE = "Zone";
    BELIEVES_IN = "Ring view";
    ring(epoch, members) = "epoch {epoch}, {members}";
    seen_by(seen) = "known to {seen}";
    agreed_given_by(given) = "known to all, data transferred by {given}";
    IN_EFFECT = "applied";
    CHANGES_OF_THE_MEMBERS = "Membership changes";
    change(by, stage) = ", submitted to {by}: {stage}";
    MEMORY_WRITTEN_THROUGH = "memory, write-through";
    only_in_its_write_buffer(waiting) = "{waiting} not yet flushed";
    recovered(found) = "; recovery {found}";
    log(records, found) = "log of {records}{found}";
    BREAK = "Corrupt";
    break_on(key, id) = "Corrupt {key} on {id}";
    LOOK_THROUGH_THE_HINTS = "scan hints";
    LOOK_THROUGH_ITS_KEYS = "scan keys";
    LOOK_THROUGH_ALL = "scan all data";
    KEEP_WHAT_IT_KNOWS = "persist the membership history";
    STORE_THE_WRITE_BUFFER = "flush the write buffer";
    GOES_ON_GIVING_RANGES = "resumes range transfers";
    JUDGES_SILENCE = "checks heartbeats";
    ASKS_FOR_THE_RING = "polls the ring";
    ASKS_ABOUT_TOMBSTONES = "checks tombstones for garbage collection";
    LIFTS_FENCE = "lifts its fence";
    CHECKS_REPAIR = "checks the progress of its repair";
    COMPARES_TREES = "starts anti-entropy";
    disk_does(operation, time) = "disk: {operation}, done at {time}";
    write(key) = "write {key}";
    merge(key) = "merge {key}";
    read(key) = "read {key}";
    examine(key) = "check for a tombstone of {key}";
    forget(key) = "delete {key}";
    probe(node) = "probes {node}";
}

texts! {
    /// A message in the inspector.
    mod message_card;

    UNKNOWN = "This run has no such message.";
    A_COPY = " (duplicate)";
    title(kind, is_copy) = "Message {kind}{is_copy}";
    SAYS = "Content";
    FATE = "Status";
    CAUSE = "Cause";
    NOT_SENT = "not sent yet";
    ITS_OWN_TIMER = "a local timer";
    DELIVER = "Deliver it now";
    COPY = "Duplicate it";
    on_its_way(time) = "in flight, due at {time}";
    ARRIVED = "arrived";
    ended_at(what, time) = "{what} at {time}";
    due_at(time) = "due at {time}";
}

texts! {
    /// An operation in the inspector.
    mod operation_card;

    NOT_FOUND_COUNTS = "counts toward R";
    NOT_FOUND_WAITS = "does not count toward R";
    NOT_FOUND_MAJORITY = "does not count toward R; a majority of N ends the read";
    VALUE = "Value";
    ASKED = "Sent to";
}

texts! {
    /// A key in the inspector.
    mod key_card;

    FOCUS = "Show its versions";
    POSITION = "Position";
    PARTITION = "Partition";
    PREFERENCE_LIST = "Preference list";
    PUTS = "Puts, newest first";
    title(key) = "Key {key}";
}

texts! {
    /// A client in the inspector.
    mod client_card;

    title(id) = "Client {id}";
    zone(zone) = "This client is in zone {zone}, and uses its nodes while they are up.";
    goes_by_ring(node, epoch, time) =
        "Uses the ring fetched from {node} at {time} (epoch {epoch}).";
}

texts! {
    /// The graph of a key's versions.
    mod graph;

    GO = "Go to its first write";
    NOBODY_HOLDS = "No longer stored on any node.";
    as_hint(owner) = " (hint for {owner})";
    BUFFERED = " (not flushed)";
    DOWN = " (down)";
    newer_than(others) = "descends from {others}";
    in_conflict_with(others) = "concurrent with {others}";
    held_by(holders) = "stored on {holders}";
}

texts! {
    /// Merkle trees.
    mod trees;

}

texts! {
    /// What operations cost.
    mod meter;

    TITLE = "Request latency in this run";
    COST = "Cost";
    WAITS = "Latency breakdown";
    millis(time) = "{time} ms";
    messages_after(messages, after) = "{messages}, {after} of them after the response";
    OVER = "over";
    WITHIN = "within";
    against_target(length, within) = "{length}, {within} the paper’s 300 ms SLA";
    waits_for_message(kind, from, to) = "{kind} in flight from {from} to {to}";
    waits_for_disk(node) = "disk I/O on {node}";
    waits_for_silent(node) = "replica timeout on {node}";
    waits_for_deadline(node) = "quorum timeout on {node}";
    waits_for_timer(node) = "a timer on {node}";
    waits_for_answer(client) = "client timeout on {client}";
    MESSAGES = "Messages";
    BYTES = "Bytes";
    TOOK = "Latency";
    LONGEST_WAIT = "Longest wait";
}
