//! Why a run or a check has no verdict.

texts! {
    /// A run reached a limit of the simulator.
    mod truncation;
    events(at, horizon, most) = "The run stopped at {at} of {horizon}: it reached the limit of {most} events. Use fewer nodes, longer intervals or an earlier `until`.";
    bytes(at, horizon, most) = "The run stopped at {at} of {horizon}: its trace reached the limit of {most} MB. Use fewer nodes, smaller values or an earlier `until`.";
    time(at, horizon) = "The run stopped at {at} of {horizon}: simulated time is limited to one hour. Set `until` or give the commands earlier.";
    puts(at, most) = "The run is incomplete from {at} on: a key reached the limit of {most} puts, and further puts were dropped. Use more keys or fewer puts.";
    checked_until(at) = "no violation up to {at}, where the run reached a limit";
    runs(count, all, seed, at) = "These results include {count} incomplete runs of {all}, which reached the limit on events, simulated time or puts per key (seed {seed} at about {at}).";
}

texts! {
    /// The reason for the status of a check.
    mod reason;
    down(node) = "{node} is down";
    impaired(node) = "{node} is paused, slow or full";
    LINKS = "waits until all links are healed";
    LOSS = "waits until loss, corruption and capacity limits are switched off";
    DETECTOR = "waits until the failure detector stops suspecting healthy nodes";
    WRITES = "waits for writes in flight";
    MEMBERSHIP = "waits for a membership change to complete";
    quiet(more) = "can be checked after {more} more without writes or faults";
    NO_BOUND = "still in progress; the worst case is longer than a run can last";
    COORDINATED_TWICE = "the put was coordinated twice, and its second version outlived the write that replaced it";
    STRANDED = "the write survives only on nodes that are no longer members";
    REPAIRING = "anti-entropy has not repaired every key yet";
    CHANGE_LOST = "the change was lost in a crash or wipe before it spread; issue it again";
    fetching(node) = "{node} lost its disk and waits for the ring from the other members";
    rejected(why) = "the change was accepted, but another change made it impossible: {why}";
    blocks_tombstones(node) = "the former member {node} blocks tombstone collection";
    UNAVAILABLE = "a request failed although enough nodes were healthy and messages were on time";
    TOO_SLOW = "a request failed in a healthy cluster, because messages or disks were too slow for the timeouts";
    FALSE_SUSPICION = "a request failed in a healthy cluster, because healthy nodes were suspected";
    STALE_RING = "a request failed in a healthy cluster, because the client had an outdated ring";
    FORGED = "a forged context claimed this write";
    BACKUP = "a backup or an outdated disk record brought the deleted value back";
    OLD_WRITE = "a message was in flight for longer than tombstones live";
    SHORT_LIFE = "tombstone-life or gc-grace is shorter than messages can be in flight";
    FORMER_MEMBER = "a former member served the deleted value before it learned that it was fenced";
    grace_expired(node) = "the tombstone was collected after gc-grace while {node} still stored the value";
    GRACE_AFTER_FAULT = "the tombstone was collected after gc-grace, although a fault had delayed the value or the delete";
    HINT_FORBIDDEN = "a hint was sent although hinted handoff is off or the hint window has passed";
    REPAIR_INCOMPLETE = "a manual repair reported success, but this replica still lacks the write";
    only_known_to(node) = "only {node} knows of the change, and it is down or can reach no seed";
}

texts! {
    /// What a violation of each check means.
    mod violation;
    DURABILITY = "an acknowledged write is on no disk";
    OVERLAP = "a read missed a write that R + W > N guarantees it";
    ANSWERS = "a write that was reported as failed was stored";
    CONVERGENCE = "the replicas still differ although the cluster is healthy";
    DOMINATION = "a disk dropped a write that nothing supersedes";
    RESURRECTION = "a deleted value reappeared";
    CONCURRENCY = "a version is kept as a sibling of its own descendant";
    PROVENANCE = "a version matches no put, or two puts share a dot";
    IDENTITY = "a node issued a dot that is not new or not its own";
    QUORUM = "a request succeeded with fewer responses than R or W";
    REPAIR = "read repair wrote to a current replica, or wrote what no replica returned";
    HINTS = "a hint was deleted before delivery, or never delivered";
    RING = "this node has an invalid ring or has not converged on the membership";
    MEMBERSHIP = "a change did not take effect, or was rejected without a reason";
    SESSIONS = "a client did not read its own write";
    LIVENESS = "an operation outlasted its client timeout";
    MERKLE = "a Merkle tree or repair does not match the disk";
    STORAGE = "a disk did not return what was stored";
    METADATA = "a context has more entries than there were coordinators";
    DETERMINISM = "a replay produced different events";
}

texts! {
    /// Settings that do not fit each other.
    mod mismatch;
    quorum(given, n) = "R, W and required primaries must be at most N = {n}, but one is {given}";
    PRIMARIES = "the number of required primaries";
    above_n(quorum, given, n) = "{quorum} must be at most N = {n}, but is {given}";
    ring_unknown(node) = "{node} lost its disk and has not fetched the ring yet";
    NO_MEMBER_UP = "no member is up to accept the change";
    not_dead(node) = "{node} is up; only a dead node can be replaced";
    NO_ZONES = "a local quorum needs zones in the setup";
    NEEDS_HINTS = "coordinator=asked stores hints, so it needs hinted-handoff=on";
    WINDOW_WITHOUT_HINTS = "never, because hinted-handoff is off";
    window_below_probes(every) = "longer than probe-every={every}, at which outages are measured";
    ASKED_WITHOUT_HINTS = "any, first or fastest: with asked the coordinator stores hints, but hinted-handoff is off";
    LOCAL_WITHOUT_ZONES = "another mode: local-quorum needs zones, such as zones=\"east: n1-n3, west: n4-n6\"";
    local_too_few(zone, replicas, needed) = "another mode, or N to be larger: local-quorum needs {needed} replicas in each zone, but some keys have {replicas} in {zone}";
    unknown_zone(zone) = "zones that have nodes: zones= does not name {zone}";
    replica_timeout(short, trip, answer_within, deadline) = "Most round trips to replicas take longer than {short} (about {trip}), so nodes that are up time out. Try answer-within={answer_within} deadline={deadline}.";
    client_timeout(short, trip, better) = "Most requests take longer than client-timeout={short} (about {trip}). Try client-timeout={better}.";
    labelled(label, name) = "“{label}” ({name})";
    in_settings(labels) = "See Tools › Settings: {labels}.";
    both(first, second) = "{first} and {second}";
}
