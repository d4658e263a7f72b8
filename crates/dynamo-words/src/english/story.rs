//! What the story of a run says: captions, decisions, causes.

texts! {
    /// What just happened, in the caption and the log.
    mod caption;

    told_to_repair(node) = "An operator runs a repair on {node}.";
    refused(command, why) = "“{command}” was rejected. {why}";
    ITS_OWN_LIBRARY = "its client library";
    asks_again(client) = "{client} times out and retries its request.";
    key_transferred(from, key, to) = "Rebalancing: {to} receives a replica of {key} from {from}.";
    message_lost(kind, about, from, to, why) =
        "The {kind}{about} from {from} to {to} is lost. {why}";
    cut_into_groups(groups) = "A network partition separates {groups}.";
    cut_one_way(from, listed) = "One-way link: messages from {from} to {listed} are dropped.";
    cut_between_zones(zones) = "A network partition separates zones {zones}.";
    zone_lost(zone) = "All nodes in zone {zone} crash.";
    zone_back(zone) = "The nodes in zone {zone} restart.";
    links_clogged(links) = "The links {links} queue messages until they are healed.";
    links_cleared(links) = "The links {links} are healed.";
    links_connecting(groups) = "connecting {groups}";
    links_between_zones(zones) = "between zones {zones}";
    LINKED_WITH = " with ";
    link_changed(command) = "Link settings changed: {command}.";
    change_requested(change) = "An administrator requests {change}.";
    change_requested_at(change, via) = "An administrator requests {change} through {via}.";
    told_to_gossip(node, peer) = "{node} will gossip with {peer} next.";
    setting_changed(setting) = "Setting changed: {setting}.";
    CUT_FROM = " from ";
}

texts! {
    /// Times for people.
    mod duration;

    seconds(whole, part) = "{whole}.{part} s";
    whole_seconds(count) = "{count} s";
    millis(count) = "{count} ms";
}

texts! {
    /// What commands do.
    mod command;

    REPAIR = "Synchronizes all ranges of a node with their other replicas, like Cassandra's nodetool repair. If a replica is down, the others are still repaired; Cassandra fails the repair.";
    REPLACE = "A new node takes over the tokens of a dead one, so only that node's keys move.";
    READ_AND_WRITE = "read/write";
    WRITE = "write-only";
    workload_begins(clients, what, rate, length, keys) =
        "A {what} workload starts: {clients}, {keys}, {rate} requests/s for {length}.";
    CRASH = "Crashes a node or a whole zone. Data on disk survives; other nodes are not notified.";
    RESTART = "Restarts crashed nodes from the data on their disks.";
    CUT = "Partitions the network between groups or zones, or in one direction. All nodes stay up.";
    HEAL = "Heals network partitions and clogged links.";
    SET = "Changes a setting from the current time on.";
    LOSE = "Drops one message. The sender is not notified.";
    DELAY = "Delays one message.";
    COPY = "Duplicates one message.";
    DELIVER = "Delivers one message immediately.";
    STRATEGY = "Changes the partitioning strategy and transfers keys to their new replicas.";
    REPLICAS = "Changes the replication factor N and transfers keys to any new replicas.";
    WIPE = "Crashes a node and wipes its disk. The node keeps its ID.";
    MISPLACE = "Crashes a node and loses or misdirects its last write of a key.";
    ROT = "Corrupts a node's replica of a key. The node detects this when it reads the key.";
    CLOG = "Makes links queue their messages until they are healed.";
    LINK = "Overrides the network settings of one link in one direction. Omit them to reset it.";
    WORKLOAD = "Generates random gets, puts and deletes for a given duration.";
    PAUSE = "Pauses a process, like a long garbage collection pause.";
    RESUME = "Resumes a paused process. Its overdue timers fire late.";
    SLOW = "Slows down a node's data operations by this factor; 1 is normal speed.";
    CLOCK = "Skews a node's clock by this offset; +0s removes the skew.";
    FILL = "Fills a node's disk, so that its writes fail.";
    FREE = "Frees space on a full disk.";
    SNAPSHOT = "Backs up a node's disk.";
    RESTORE = "Crashes a node and restores its disk from the backup.";
    REUSE =
        "Makes a node reuse its process identity after the next restart, like a cloned machine.";
    JOIN = "Adds a new node or a former member to the ring. The change spreads by gossip.";
    GOSSIP = "Chooses a node's next gossip peer. Nodes start gossiping when membership changes.";
    LEAVE = "Decommissions a member after transferring its data. The change spreads by gossip.";
    REMOVE = "Removes a permanently failed member without waiting for it.";
    TEAR = "Crashes a node in the middle of a log append (a torn write).";
}

texts! {
    /// What nodes and clients decide, and why.
    mod fact;

    coordinates(by, client, key, needed, replicas, fallbacks) =
        "{by} coordinates {client}'s request for {key}: {needed} of {replicas} must \
         respond{fallbacks}.";
    fallback_for(node, missing) = "{node} is the fallback for {missing}";
    hands_on(by, client, to) =
        "{by} is not a replica of the key and forwards {client}'s request to {to}.";
    knows_already(by, client) = "{by} ignores a duplicate of {client}'s request.";
    refuses(by, client, why) = "{by} rejects {client}'s request: {why}.";
    quorum_met(by, answers, client) = "Quorum reached: {by} has {answers} for {client}'s request.";
    quorum_missed(by, client, answers, needed) =
        "Quorum not reached in time: {by} has {answers} of {needed} responses for {client}'s \
         request.";
    late_answer(from, client) = "{from} responds after the result was sent to {client}.";
    late_own_answer(by, client) = "{by}'s disk responds after the result was sent to {client}.";
    leaves_behind(by, primary, key) =
        "{by} got no acknowledgement from {primary}, whose replica of {key} may be stale.";
    seems_down(by, node, because) = "{by} suspects that {node} is down: no response to {because}.";
    seems_up(by, node) = "{by} receives a message from {node} and no longer suspects it.";
    hint_offered(by, owner, key) =
        "{by} sends its hinted replica of {key} to {owner} (hinted handoff).";
    hint_delivered(owner, key, by) = "Hint delivered: {owner} acknowledges {key} to {by}.";
    hint_grew(key, owner, by) =
        "{by} keeps its hint for {owner}: {key} was updated during the handoff.";
    conflict(by, siblings, client) =
        "{by} finds {siblings} concurrent versions (siblings) and returns them to {client}.";
    asks_durably(node, client) =
        "{node} is chosen to store {client}'s write durably; the other replicas may buffer it.";
    buffer_flushed(by, entries) = "{by} flushes {entries} from its write buffer to disk.";
    clock_truncated(by, node, counter) =
        "{by} truncates the vector clock, dropping its oldest entry, {node}:{counter}.";
    overruled(by, client) =
        "Last write wins: {by} silently discards {client}'s write for one with a later timestamp.";
    chooses_fastest(by, client, to) =
        "{by} forwards {client}'s put to {to}, which responded fastest to the previous get.";
    chooses(by, client, to) =
        "{by} forwards {client}'s put to {to}, the first reachable node in the preference list.";
    phi_crossed(by, node, mean, phi, tenths) =
        "{node}'s heartbeat is overdue at {by}: phi = {phi}.{tenths} (mean interval {mean}).";
    answers_again(by, client) =
        "{by} has already processed {client}'s request and resends the response.";
    drives(by, to) = "{by} sends its request directly to {to}, a node in the preference list.";
    learns_ring(by, from, epoch) =
        "{by} fetches the ring (epoch {epoch}) from {from} to route its own requests.";
    nothing_there(by, client, places) =
        "{by} returns “not found” to {client}: the key is absent from {places} of the replicas.";
    out_of_reach(by, client, answers, needed) =
        "{by} fails {client}'s get: too few replicas have the key ({answers} so far, R = \
         {needed}).";
    tombstone_stays(by, key, node) =
        "{by} keeps the tombstone of {key}: {node} has not agreed to garbage-collect it.";
    tombstone_stays_itself(by, key) =
        "{by} keeps the tombstone of {key}: its local garbage collection check failed.";
    background_slows(by, slices) =
        "Disk latency is high: {by} throttles background tasks to {slices} per second.";
    background_recovers(by, slices) =
        "Disk latency is on target: {by} gives background tasks {slices} per second.";
    no_room(by) = "{by}'s disk is full: it cannot store or acknowledge the write.";
    sector_broken(by, key) = "{by} finds its replica of {key} corrupted and treats it as missing.";
    trees_built(by, keys) = "{by} builds its Merkle trees ({keys}).";
    exchange_begun(by, with, ranges) =
        "Anti-entropy: {by} and {with} compare Merkle trees for {ranges}.";
    key_repaired(by, with, key) = "Anti-entropy synchronized {key} between {by} and {with}.";
    trees_equal(by, with, bytes) =
        "{by} and {with} are in sync: their Merkle trees match ({bytes} bytes sent).";
    trees_mended(by, with, keys, hashes, bytes) =
        "Anti-entropy between {by} and {with} repaired {keys} ({hashes}, {bytes} bytes sent).";
    exchange_silent(by, with) = "{by} aborts anti-entropy: {with} did not respond.";
    exchange_other_scope(with, by) = "{by} skips anti-entropy: {with} uses a different ring or N.";
    change_heard(by, change) = "{by} learns of {change}.";
    change_agreed(by, change) =
        "{by} learns that all members know of {change}: data transfer can start.";
    change_refused(by, change, why) = "{by} rejects {change}. {why}";
    ranges_offered(by, ranges, to) = "{by} offers to transfer {ranges} to {to}.";
    ranges_confirmed(by, ranges, from) = "{by} accepts {ranges} from {from}.";
    ranges_given(by, keys) = "{by} has finished transferring its ranges ({keys}).";
    not_mine(by, key) = "{by} rejects a request for {key}: it is not a replica of that key.";
    replica_dropped(by, key) =
        "{by} deletes {key} locally: the key's current replicas all store it.";
    hint_rerouted(by, key, owner) =
        "{by} redirects its hint for {owner} to the current replicas of {key}.";
    emptied(by) = "{by} has left the ring and no longer stores any data.";
    fetches_ring(by) = "{by} lost the ring with its disk, and fetches it before serving requests.";
    fences(by, node) =
        "{by} fences the former member {node}, so tombstones can be collected without it.";
    discards(by, key) = "{by} discards {key}: it is fenced, and the key may have been deleted.";
    fence_lifted(by) = "{by} has discarded all its data and may join again.";
    repair_begun(by, peers) = "{by} starts a repair of its ranges with {peers}.";
    repair_ended(by) = "{by} has finished its repair: the replicas of its ranges are synchronized.";
    repair_failed(by, node) = "{by} could not complete its repair: it failed at {node}.";
}

texts! {
    /// What timed out; follows “no response to”.
    mod silence;

    request(client) = "{client}'s request";
    POLL = "a membership poll";
    PROBE = "a ping";
    HEARTBEAT = "heartbeats";
    reap(key) = "a tombstone check for {key}";
    GOSSIP = "gossip";
    transfer(key) = "the transfer of {key}";
    returned(key) = "the transfer of {key}";
    handoff(key) = "the hinted handoff of {key}";
    EXCHANGE = "an anti-entropy request";
    repair(key) = "a repair of {key}";
}

texts! {
    /// Changes of the members, as part of a sentence.
    mod change;

    join(node) = "the addition of {node}";
    leave(node) = "the departure of {node}";
    remove(node) = "the removal of {node}";
    replace(dead, new) = "the replacement of {dead} by {new}";
    replicas(n) = "the change to N = {n}";
    strategy(strategy) = "the change to strategy {strategy}";
}

texts! {
    /// How a node stands to the ring.
    mod members;

    JOINING = "joining";
    LEAVING = "leaving";
    HAS_LEFT = "has left";
    NO_MEMBER = "not a member";
}

texts! {
    /// What a fault does to a disk.
    mod disk;

    buffer_lost(node, slots) = "{node} loses its unflushed write buffer ({slots}).";
    finished(node) = "{node}'s last log append reached the disk despite the crash.";
    wiped(node, slots) = "{node}'s disk is wiped ({slots} lost). The node keeps its ID.";
    rotten(node) = "A sector of {node}'s disk is corrupted. This goes undetected until it is read.";
    restored(node, slots) = "{node} is stopped to restore its disk from a backup ({slots} affected).";
    outdated(node) = "{node}'s disk silently lost a write: the node will serve stale data.";
}

texts! {
    /// What a process finds in its log.
    mod recovery;

    found(node, found) = "{node} replays its log and {found}.";
    torn(torn_bytes) = "discards a torn write ({torn_bytes} bytes)";
    broken(broken) = "finds {broken} corrupted";
}

texts! {
    /// What messages are for.
    mod message;

    PUT = "A client's write request to a coordinator.";
    PUT_REPLY = "The result of a put, returned to the client.";
    GET = "A client's read request to a coordinator.";
    GET_REPLY = "The result of a get: all concurrent versions and their context.";
    TAKEN = "Tells the node that forwarded a request that the coordinator has accepted it.";
    WRITE = "Asks a replica to store versions of a key.";
    WRITE_ACK = "A replica acknowledges that a write is on its disk.";
    READ = "Asks a replica for its versions of a key.";
    READ_REPLY = "The versions of a key that a replica stores.";
    PING = "Probes a suspected node. With the phi accrual detector, it is sent to every node.";
    NOT_MINE = "Rejects a request because this node is not a replica of the key.";
    GOSSIP = "Compares membership histories with a random peer.";
    HISTORY = "All membership changes that a node knows of.";
    RANGE_OFFER = "Offers to transfer key ranges to a new replica.";
    RANGE_CONFIRM = "Accepts a transfer of key ranges.";
    PONG = "The response to a ping.";
    REAP_QUERY = "Asks every node whether a tombstone is safe to garbage-collect.";
    REAP_VOTE = "A node's vote on garbage-collecting a tombstone.";
    REAP = "Tells a node to garbage-collect a tombstone after two unanimous votes.";
    DURABLE_WRITE = "A write that the replica acknowledges only once it is on disk.";
    PUT_AGAIN = "A put retried after a timeout, with the same request ID.";
    GET_AGAIN = "A get retried after a timeout, with the same request ID.";
    RING_POLL = "A client library polls a node for the ring membership.";
    RING_REPLY = "A node's view of the ring, returned to a client library.";
    BUFFERED_ACK = "A replica acknowledges a write that is buffered but not yet durable.";
    COMPARE = "Asks a peer to compare Merkle trees for the ranges that both replicate.";
    HASHES = "The child hashes of the Merkle tree nodes that differ.";
    MEND = "Sends the versions of a differing key; the peer returns any that the sender lacks.";
}

texts! {
    /// Why a message did not arrive, in a sentence.
    mod loss;

    DROPPED = "The network silently dropped it.";
    TAKEN = "A command dropped it.";
    CUT = "A network partition blocked it.";
    RECEIVER_DOWN = "The receiver is down.";
    CORRUPT = "It was corrupted in transit and discarded.";
    OVERFLOW = "The link was at capacity.";
}

texts! {
    /// How an operation ended, in the caption and the picture.
    mod ended;

    CERTAINLY_FAILED = "failed";
    STORED = "Put succeeded: a write quorum acknowledged it.";
    put_succeeded(replicas, w) = "Put succeeded: {replicas} acknowledged it (W = {w}).";
    delete_succeeded(replicas, w) =
        "Delete succeeded: {replicas} acknowledged the tombstone (W = {w}).";
    FOUND_NOTHING = "Not found on the replicas that responded.";
    FOUND_TOMBSTONE = "Get returned a tombstone: the key was deleted.";
    FOUND_ONE = "Get returned one version.";
    found_conflict(many) =
        "Get returned {many} concurrent versions (siblings) for the client to merge.";
    failed(why) = "Failed: {why}.";
    timed_out(doubt) = "Timed out: {doubt}. The write may or may not be stored.";
    read_timed_out(doubt) = "Timed out: {doubt}.";
    too_few_acks(answers, needed) = "{answers} of {needed} acknowledgements";
    NO_ANSWER = "no response";
    never_answered(node) = "{node} did not respond";
}

texts! {
    /// Why a request was certainly not carried out.
    mod refusal;

    too_few_reachable(reachable, needed) =
        "only {reachable} of {needed} required nodes appeared reachable";
    too_few_answers(answers, needed) = "the read quorum was not reached ({answers} of {needed})";
    BAD_CONTEXT_DAMAGED = "the context is corrupted";
    BAD_CONTEXT_OTHER_KEY = "the context belongs to another key";
    BAD_CONTEXT_AHEAD = "the context refers to writes that this node never made";
    too_few_primaries(reachable, needed) =
        "only {reachable} of {needed} required primary replicas appeared reachable";
    NO_ROOM = "the coordinator's disk is full";
}

texts! {
    /// Why a command cannot be carried out.
    mod refused;

    no_such_node(node) = "There is no {node} in this cluster.";
    already_down(node) = "{node} is already down.";
    already_up(node) = "{node} is already up.";
    outside_n(given, n) = "R and W must be between 1 and N = {n}; got {given}.";
    above_n(quorum, given, n) = "With N = {n}, {quorum} can be at most {n}, but it is {given}.";
    in_two_groups(endpoint) = "{endpoint} is on more than one side of the partition.";
    no_context(request) = "{request} has not returned a context for this key.";
    NOTHING_SEEN = "A delete needs the context of an earlier request: get the key first.";
    number_taken(request) = "The request ID {request} is already in use.";
    TOO_MANY_PUTS = "This key has reached the maximum number of puts per run.";
    only_engine(engine) = "This command requires engine={engine}.";
    nothing_stored(node) = "{node} has no intact replica of this key.";
    nothing_under_way(node) = "{node} has no log append in progress.";
    no_such_zone(zone) = "There is no zone {zone} in this cluster.";
    already_so(node) = "{node} is already in that state.";
    no_backup(node) = "There is no backup of {node}'s disk: take a snapshot first.";
    member(node) = "{node} is already a member, or is joining.";
    no_member(node) = "{node} is not a member, or is joining or leaving. To call off a join, remove the node.";
    too_few_left(n) = "The cluster would have fewer than N = {n} members.";
    SAME = "That configuration is already in effect or pending.";
    NO_RING = "The ring is too small for these nodes and weights.";
    ring_unknown(node) = "{node} lost its disk and has not fetched the ring yet.";
    NO_MEMBER_UP = "No member is up to accept the change.";
    not_dead(node) = "{node} is up. Only a dead node can be replaced: crash it first.";
    NO_ZONES = "A local quorum needs zones: name them in the setup.";
    NEEDS_HINTS = "coordinator=asked stores hints, so it needs hinted-handoff=on.";
}

texts! {
    /// Chains of causes.
    mod why;

    answers_nothing(from, key) = "{from} responds that it has no version of {key}.";
    answers_holding(from, held, key) = "{from} responds with {held} of {key}.";
    itself_holds(node, held, key) = "{node} reads {key} locally and finds {held}.";
    was_told_before(request, by) =
        "{request} was acknowledged before get {by} began, but the get did not return it.";
    writes_unseen(client, own, value, others) =
        "{client} writes {own}{value} without having read {others}, so they are concurrent.";
    not_yet_there(what, from, to, due) =
        "The {what} from {from} to {to} is still in flight, due at {due}.";
    never_reaches(what, from, to, why) = "The {what} from {from} never reaches {to}. {why}";
    erased(node) = "{node} deletes it from its disk.";
    sends_missing(from, to, key, held) = "{from} sends {held} of {key} to {to} (anti-entropy).";
    trees_differ(from, to) = "{from} finds that its Merkle tree differs from {to}'s.";
    ends_finding(client, found) = "{client}'s get returns {found}.";
    sends(from, message, to) = "{from} sends the {message} to {to}.";
    version(letter) = "version {letter}";
    versions(letters) = "versions {letters}";
    WHY = "Why?";
    NO_CAUSES = "The trace records no causes for this.";
    replica_question(node, key, time) = "Why is {node}'s replica of {key} in this state at {time}?";
    message_with(message, versions) = "{message} with {versions}";
    about(about) = "Why? {about}";
}

texts! {
    /// What a run can be played on to.
    mod until;

    TITLE_OPERATIONS = "Operations";
    TITLE_HINTS = "Hints";
    TITLE_FAILURES = "Failures and failure detection";
    TITLE_REPAIR = "Repair";
    TITLE_MEMBERS = "Membership";
    TITLE_STORAGE = "Storage and background tasks";
    ENDED_UNKNOWN = "a put times out";
    HINT_KEPT = "a hint is stored";
    CRASHED = "a node crashes";
    STARTED = "a node starts";
    ENDED = "an operation completes";
    LEARNS_RING = "a client fetches the ring";
    LATE_ANSWER = "a response arrives late";
    CHANGE_HEARD = "a node learns of a membership change";
    EXCHANGE_ENDED = "an anti-entropy round ends";
    BACKGROUND_SLOWS = "background tasks are throttled";
    KNOWS_ALREADY = "a duplicate request arrives";
    COORDINATES = "a node coordinates a request";
    EXCHANGE_BEGUN = "an anti-entropy round starts";
    TOMBSTONE_STAYS = "a tombstone is retained";
    STANDS_IN = "a fallback node is chosen";
    RANGES_CONFIRMED = "a range transfer is accepted";
    DRIVES = "a client contacts a replica directly";
    HINT_FORGOTTEN = "a hint is deleted";
    READ_REPAIR = "a read repair is sent";
    CHANGE_REFUSED = "a membership change is rejected";
    EMPTIED = "a departed node has no data left";
    FETCHES_RING = "a wiped node asks for the ring";
    RING_FETCHED = "a wiped node has fetched the ring";
    FENCES = "a former member is fenced";
    DISCARDS = "a fenced node discards a key";
    FENCE_LIFTED = "a fence is lifted";
    REPAIR_BEGUN = "a manual repair starts";
    REPAIR_ENDED = "a manual repair ends";
    TOMBSTONE_REAPED = "a tombstone is garbage-collected";
    NOT_MINE = "a request reaches a non-replica";
    REFUSES = "a node rejects a request";
    CHOOSES = "a write coordinator is chosen";
    CHANGE_IN_EFFECT = "a node applies a membership change";
    CHANGE_AGREED = "all members know of a change";
    HINT_DELIVERED = "a hint is delivered";
    HINT_LOST = "a hint is lost";
    KEY_REPAIRED = "anti-entropy repairs a key";
    HINT_OFFERED = "a hinted handoff starts";
    ASKS_DURABLY = "a durable write is requested";
    HINT_GREW = "a hint is updated during handoff";
    HINT_REROUTED = "a hint is redirected";
    ANSWERS_AGAIN = "a put's response is resent";
    QUORUM_MISSED = "a quorum is missed";
    REPLICA_DROPPED = "a former replica deletes a key";
    QUORUM_MET = "a quorum is reached";
    PHI_CROSSED = "phi crosses its threshold";
    NO_ROOM = "a disk is full";
    OUT_OF_REACH = "a read can no longer reach R";
    OVERRULED = "last-write-wins discards a write";
    BUFFER_FLUSHED = "a write buffer is flushed";
    CONFLICT = "a read finds siblings";
    SEEMS_UP = "a node is no longer suspected";
    SEEMS_DOWN = "a node is suspected";
    LEAVES_BEHIND = "a write misses a replica";
    RANGES_GIVEN = "a range transfer completes";
    ENDED_OK = "an operation succeeds";
    SECTOR_BROKEN = "a bad sector is found";
    RANGES_OFFERED = "a range transfer is offered";
    BACKGROUND_RECOVERS = "background tasks speed up";
    HANDS_ON = "a request is forwarded";
    CLOCK_TRUNCATED = "a vector clock is truncated";
    TREES_BUILT = "Merkle trees are built";
    MESSAGE_LOST = "a message is lost";
    NOTHING_THERE = "a read returns “not found”";
    ENDED_FAILED = "an operation fails";
}
