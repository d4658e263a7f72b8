//! Why a run or a check has no verdict.

texts! {
    /// A run reached a limit of the simulator.
    mod truncation;
    events(at, horizon, most) = "The run stopped at {at} of {horizon}: it reached the limit of {most} events. Use fewer nodes, longer intervals or an earlier `until`.";
    bytes(at, horizon, most) = "The run stopped at {at} of {horizon}: its trace reached the limit of {most} MB. Use fewer nodes, smaller values or an earlier `until`.";
    time(at, horizon) = "The run stopped at {at} of {horizon}: simulated time is limited to one hour. Set `until` or give the commands earlier.";
    puts(at, most) = "The run is incomplete from {at} on: a key reached the limit of {most} puts, and further puts were dropped. Use more keys or fewer puts.";
    checked_until(at) = "there was no violation up to {at}, where the run reached a limit; shorten the run to check all of it";
    runs(count, all, seed, at) = "These results include {count} incomplete runs of {all}, which reached the limit on events, work, simulated time or puts per key (seed {seed} at about {at}).";
}

texts! {
    /// The reason for the status of a check. A remedy follows after a semicolon.
    mod reason;
    down(node) = "the check waits because {node} is down; restart or remove it";
    impaired(node) = "the check waits because {node} is paused, slow or full; end that fault";
    LINKS = "the check waits until all links are healed; add `heal`";
    LOSS = "the check waits while messages are lost or corrupted at random; switch off loss, corruption and capacity limits";
    DETECTOR = "the check cannot complete with detector=contrary, which suspects every healthy node, so that no hint is handed off; add `set detector=timeouts`";
    WRITES = "the check waits for writes in flight; run longer";
    MEMBERSHIP = "the check waits for a membership change to complete; run longer";
    quiet(more) = "the check is due after {more} more without writes or faults; run longer";
    NO_BOUND = "repair is still in progress and may take longer than a run can last; use fewer keys or shorter intervals";
    COORDINATED_TWICE = "the put was coordinated twice, and its second version outlived the write that replaced it";
    fetching(node) = "{node} lost its disk and waits for the ring from the other members; keep them up and run longer";
    blocks_tombstones(node) = "the former member {node} blocks tombstone collection";
    UNAVAILABLE = "the request failed although enough nodes were healthy and messages were on time";
    only_known_to(node) = "only {node} knows of the change, and it is down or can reach no seed; restart it or a seed, or issue the change at a member";
}

texts! {
    /// How the sentence of a result is put together.
    #[doc(hidden)]
    mod verdict;
    get(request) = "get {request}";
    put(request) = "put {request}";
    delete(request) = "delete {request}";
    change(change) = "`{change}`";
    of_key(request, key) = "{request} of key {key}";
    on_node(subject, node) = "{subject} on {node}";
    awaiting(change, node) = "{change}, which waits for {node}";
    about(subject, clause) = "for {subject}, {clause}";
    on(node, clause) = "on {node}, {clause}";
    noted(result, note) = "{result}; {note}";
    no_guarantee(clause) = "{clause}, which these settings allow; see the register result for the cause and remedy";
    because(subject, predicate, cause) = "{subject} {predicate}, because {cause}";
    after(clause, fault) = "{clause}, after {fault}";
    bug(clause) = "{clause}; this is a bug, so minimize the script with `dynamo shrink` and report it";
    BROKEN = "the property does not hold";
    cases(count) = { 1 => "", _ => " (first of {count} cases)" };
    checked(property, what) = "{property} (checked: {what})";
    partly_checked(property, what, rest) = "{property} (checked: {what}; not checked: {rest})";
    unchecked(rest) = "nothing was checked, since the check leaves out {rest}";
    NONE_CHECKED = "no read could be checked";
    nothing(what) = "there was nothing to check, since the run has {what}";
    summary(requests, failed, stale, lost, resurrected) = "In {requests}, clients experienced {failed}, {stale}, {lost} and {resurrected}.";
    NO_REQUESTS = "No client request has ended.";
}

texts! {
    /// What happened to the request or key that a result names.
    #[doc(hidden)]
    mod predicate;
    LOST = "was acknowledged but is on no disk";
    MISSED = "was missed by a later read";
    STORED = "was reported as failed but was stored";
    DISCARDED = "was discarded for a version that does not supersede it";
    RESURRECTED = "reappeared after it had been deleted";
    FALSE_SIBLING = "was kept beside a version that supersedes it";
    SAME_ID = "got a version ID that was used before";
    TOO_FEW = "succeeded although too few replicas had it";
    HINT_DROPPED = "lost its hint although the primary did not have it";
    UNKNOWN_ENTRY = "has a context entry that no coordinator issued";
    BROKEN = "broke the property";
    missed(write) = "did not return {write}";
    returned(write) = "returned the superseded {write}";
    REORDERED = "fits no single order of the key's operations";
}

texts! {
    /// Why a property is broken without a bug, and the remedy.
    #[doc(hidden)]
    mod cause;
    A_REPLICA = "a replica";
    buffer(node) = ["{node} crashed before it flushed its write buffer", "raise W, shorten flush-every or use engine=log"];
    wiped(node) = ["{node} was wiped", "raise W or N, and let repair finish between disk faults"];
    damaged(node) = ["the disk of {node} lost the record", "raise W or N, and let repair finish between disk faults"];
    restored(node) = ["{node} was restored from an older backup", "raise W or N, and let repair finish between disk faults"];
    fence(node) = ["{node} was removed and fenced, and discarded its data when it learned of the fence", "keep clients away from removed nodes"];
    RESTARTED = ["a restarted node took a late duplicate for a new request", "treat a failure during a restart as an unknown outcome"];
    SAME_TIMESTAMP = ["its coordinator's clock stood still or went back", "synchronize the clocks or use versions=dotted"];
    skew(winner, ahead, behind) = ["clock skew gave the earlier {winner} on {ahead} a higher timestamp than it got on {behind}", "synchronize the clocks or use versions=dotted"];
    partition(winner) = ["last write wins kept {winner}, which was written on the other side of a partition", "use versions=dotted to keep both"];
    duplicate(winner) = ["the earlier {winner} was coordinated again with a new timestamp", "raise replica-timeout or use versions=dotted"];
    twice(first, second) = ["the put was coordinated twice, by {first} and by {second}, and one version outlived the write that replaced it", "read the key, then overwrite or delete it again"];
    MEMBER_FORGOTTEN = ["a wipe destroyed the record of a node that still had the value, so its tombstone was collected without that node", "wipe a removed node before it restarts"];
    DELETE_LOST = ["the delete had been lost", "see the durability result"];
    COLLECTED = ["an older value outlived the tombstone", "see the resurrection result"];
    WRITE_LOST = ["that write had been lost", "see the durability result"];
    STILL_SPREADING = ["an earlier read returned that write before it had reached a quorum", "read with R = N, since no smaller quorum prevents this"];
    small_quorums(r, w, n) = ["R = {r} and W = {w} need not overlap with N = {n}", "choose R + W > N"];
    FALLBACKS = ["a sloppy quorum used fallback nodes in place of primaries", "use mode=strict"];
    LOCAL_QUORUMS = ["local quorums overlap only within one zone whose replicas are fewer than R + W", "read in the zone of the write, raise R or W, or use mode=strict"];
    NO_ORDER = ["replicas apply concurrent or unacknowledged writes at different times", "use a consensus protocol if you need one order"];
    CLONE = ["`reuse` gave two processes one identity", "start every process with a new identity"];
    CORRUPTION = ["a corrupted message was accepted", "set checksums=on"];
    unrepaired(key, node) = ["key {key} differs between {node} and its other replicas, because a write was missed and anti-entropy is off", "add `repair {node}` or set anti-entropy=on"];
    too_slow(key, node) = ["key {key} differs between {node} and its other replicas, because responses take longer than anti-entropy waits", "raise the anti-entropy interval"];
    STRANDED = ["the write survives only on nodes that are no longer members", "keep one of them up until it has handed the write off"];
    rejected(why) = ["the change was accepted, but another change made it impossible: {why}", "issue changes one at a time"];
    TOO_SLOW = ["the request failed in a healthy cluster, because messages or disks were too slow", "raise the timeouts"];
    FALSE_SUSPICION = ["the request failed in a healthy cluster, because healthy nodes were suspected", "raise replica-timeout or shorten probe-every"];
    STALE_RING = ["the request failed in a healthy cluster, because the client had an outdated ring", "shorten ring-poll-every"];
    FORGED = ["a forged context claimed this write", "send only contexts that the cluster returned"];
    BACKUP = ["a backup or an outdated disk record brought the deleted value back", "wipe such a disk instead of starting from it"];
    OLD_WRITE = ["a message was in flight for longer than tombstones live", "raise tombstone-life or gc-grace"];
    SHORT_LIFE = ["tombstone-life or gc-grace is shorter than messages can be in flight", "raise it"];
    FORMER_MEMBER = ["a former member served the deleted value before it learned that it was fenced", "keep clients away from removed nodes"];
    grace_expired(node) = ["the tombstone was collected after gc-grace while {node} still stored the value", "repair {node} within gc-grace, or raise gc-grace"];
    GRACE_AFTER_FAULT = ["the tombstone was collected after gc-grace, although a fault had delayed the value or the delete", "raise gc-grace"];
    replaced(by) = ["plain vector clocks gave {by} a clock that covers a write its client had not seen", "use versions=dotted"];
    truncated(put, pairs) = ["the vector clock of {put} was truncated to clock-pairs={pairs}", "raise clock-pairs or use versions=dotted"];
    reused(earlier) = ["plain vector clocks count on from what the coordinator stores, and it no longer had the counter of {earlier}", "use versions=dotted"];
    COLLECTED_EARLY = ["its tombstone was collected before a concurrent write arrived", "raise tombstone-life or gc-grace"];
}

texts! {
    /// A mechanism failed to act, or acted against its setting.
    #[doc(hidden)]
    mod mechanism;
    NO_READ_REPAIR = "a replica returned a stale version and got no read repair";
    READ_REPAIR_OFF = "read repair wrote to a replica although read-repair is off";
    ANTI_ENTROPY_OFF = "anti-entropy ran although it is off and no repair was requested";
    NO_COLLECTION = "no node tried to collect the tombstone although the cluster is healthy";
    EARLY_COLLECTION = "the tombstone was collected before tombstone-life or gc-grace had passed";
    NO_FLUSH = "the write buffer was not flushed within flush-every";
}

texts! {
    /// What an `ok` has established, and what it leaves out.
    #[doc(hidden)]
    mod holds;
    DURABILITY = "every acknowledged write is stored or superseded";
    DURABILITY_LWW = "every acknowledged write is stored or was overwritten by a later one, whether or not its client had read it";
    OVERLAP = "no read missed a write that R + W > N guarantees";
    ANSWERS = "no write that was reported as failed is stored";
    CONVERGENCE = "all replicas are identical";
    DOMINATION = "disks discarded only superseded versions";
    RESURRECTION = "no deleted value reappeared";
    CONCURRENCY = "all siblings are concurrent";
    NO_HISTORY = "there was nothing to check, since last write wins keeps no siblings or contexts";
    PROVENANCE = "every value comes from a put";
    IDENTITY = "no version ID was issued twice";
    QUORUM = "every success had R or W responses";
    REPAIR = "repairs updated the stale replicas and no others";
    REPAIR_OFF = "read repair is off and wrote nothing";
    HINTS = "every hint was delivered";
    RING = "all members use the same valid ring";
    MEMBERSHIP = "every accepted change took effect";
    SESSIONS = "each client saw its own writes and all that it had read before";
    REGISTER = "every read reflects all that was acknowledged or read before it began";
    LIVENESS = "requests ended in time, and succeeded where they had to";
    MERKLE = "hashes match the disks, and only differing keys were repaired";
    STORAGE = "disks returned what was stored";
    METADATA = "contexts name only coordinators";
    DETERMINISM = "a replay produced the same events";
    unknown(writes) = "{writes} with an unknown outcome";
    not_overlapping(reads) = "{reads} whose quorums did not have to overlap";
    interrupted(reads) = "read repair after {reads} that a fault or membership change disturbed";
    with_siblings(reads) = "the order of concurrent writes in {reads} with siblings";
    allowed(requests) = "{requests} that faults or settings allowed";
    other_ring(sessions) = "{sessions} after a membership change";
    MANUAL_REPAIRS = "manual repairs, since only versions=dotted keeps every write";
}

texts! {
    /// What the checks and the summary count.
    #[doc(hidden)]
    mod amount;
    requests(count) = { 0 => "no requests", 1 => "1 request", _ => "{count} requests" };
    failed(count) = { 0 => "no failed requests", 1 => "1 failed request", _ => "{count} failed requests" };
    successes(count) = { 0 => "no successful requests", 1 => "1 request", _ => "{count} requests" };
    reads(count) = { 0 => "no successful reads", 1 => "1 read", _ => "{count} reads" };
    stale(count) = { 0 => "no stale reads", 1 => "1 stale read", _ => "{count} stale reads" };
    writes(count) = { 0 => "no writes", 1 => "1 write", _ => "{count} writes" };
    acknowledged(count) = { 0 => "no acknowledged writes", 1 => "1 write", _ => "{count} writes" };
    rejected(count) = { 0 => "no rejected writes", 1 => "1 write", _ => "{count} writes" };
    lost(count) = { 0 => "no lost writes", 1 => "1 lost write", _ => "{count} lost writes" };
    resurrected(count) = { 0 => "no resurrected values", 1 => "1 resurrected value", _ => "{count} resurrected values" };
    deletes(count) = { 0 => "no deletes", 1 => "1 delete", _ => "{count} deletes" };
    keys(count) = { 0 => "no stored keys", 1 => "1 key", _ => "{count} keys" };
    hints(count) = { 0 => "no hints", 1 => "1 hint", _ => "{count} hints" };
    repairs(count) = { 1 => "1 manual repair", _ => "{count} manual repairs" };
    changes(count) = { 0 => "no membership changes", 1 => "1 change", _ => "{count} changes" };
    sessions(count) = { 0 => "no anti-entropy sessions", 1 => "1 anti-entropy session", _ => "{count} anti-entropy sessions" };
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
    RING = "the ring is invalid or has not converged on the membership";
    MEMBERSHIP = "the change did not take effect, or was rejected without a reason";
    SESSIONS = "a client missed its own write or a version that it had read";
    LIVENESS = "the request outlasted its client timeout";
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
    labelled(label, name) = "“{label}” ({name})";
    in_settings(labels) = "See Tools › Settings: {labels}.";
    both(first, second) = "{first} and {second}";
}
