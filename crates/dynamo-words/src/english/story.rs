//! What the story of a run says: captions, decisions, causes.

texts! {
    /// What just happened, in the caption and the log.
    mod caption;

    refused(command, why) = "“{command}” is not possible. {why}";
    node_starts(node) = "{node} starts.";
    node_down(node) = "{node} crashes. Nobody is told: the others only notice its silence.";
    ITS_OWN_LIBRARY = "its own library";
    strictly(via) = "{via} strictly";
    asks_to_get(client, whom, key) = "{client} asks {whom} for {key}.";
    asks_to_delete(client, whom, key) = "{client} asks {whom} to delete {key}.";
    asks_to_store(client, whom, key, value) = "{client} asks {whom} to store {key} = “{value}”.";
    asks_again(client) = "{client} has heard nothing and asks again.";
    hint_home(key, owner) = "The hint is home: {owner} gets its copy of {key}.";
    hint_arrives(to, key, owner) = "{to} gets a copy of {key} that belongs to {owner}.";
    cut_into_groups(groups) = "The network is cut: {groups}.";
    cut_one_way(from, listed) =
        "Nothing gets from {from} to {listed} any more; the way back works.";
    cut_between_zones(zones) = "The network is cut between the zones {zones}.";
    zone_lost(zone) = "The whole zone {zone} goes down.";
    zone_back(zone) = "The zone {zone} is back.";
    links_clogged(links) = "These links hold their messages back: {links}.";
    links_cleared(links) = "These links deliver again: {links}.";
    link_changed(command) = "One link now has a rule of its own: {command}.";
    member_change(via) = "{via} is told: ";
    told_to_gossip(node, peer) = "{node} will gossip with {peer} next.";
    HEALED = "All links work again.";
    setting_changed(setting) = "From now on {setting}.";
    message_touched(message) = "One message is changed by hand: {message}.";
    IN_ITS_WRITE_BUFFER = "in its write buffer";
    ON_DISK = "on disk";
    A_TOMBSTONE = "a tombstone";
    holds_one_value(node, letter, place, kept, what) =
        "{node} has version {letter} of {place} {kept}: {what}.";
    holds_one(node, held, place, kept) = "{node} has version {held} of {place} {kept}.";
    holds_conflict(node, held, place, kept) =
        "{node} has versions {held} of {place} {kept}: they are in conflict.";
    answered(client, ended) = "{client} has its answer. {ended}";
    unconfirmed(client, ended) = "{client} gets no confirmation. {ended}";
    stops_waiting(client, ended) = "{client} stops waiting. {ended}";
    CUT_FROM = " from ";
    kept_for(key, owner) = "{key} for {owner}";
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

    READ_AND_WRITE = "read and write";
    WRITE = "write";
    workload_begins(clients, what, rate, length, keys) =
        "{clients} begin to {what}: {rate} operations a second for {length}, on {keys}.";
    CRASH = "Kills a process, or all in a zone. Disks stay; nobody is told.";
    RESTART = "Starts dead processes again with what is on their disks.";
    CUT = "Cuts links: between groups or zones, or one way only. All nodes stay up.";
    HEAL = "Lets all links carry messages again.";
    SET = "Changes a setting from now on.";
    LOSE = "Drops one message. The sender is not told.";
    DELAY = "Lets one message arrive later.";
    COPY = "Lets one message arrive twice.";
    DELIVER = "Lets one message arrive at once.";
    STRATEGY = "Partitions the ring in another way, and moves what gets new owners.";
    REPLICAS = "Changes N, the number of nodes that keep each key. New owners get their copies.";
    WIPE = "Takes a node's disk away, and its process with it. The name stays.";
    MISPLACE =
        "Cuts a node's power; its last write of a key was never where the disk said it was.";
    ROT = "Damages what a node stores of a key. The node notices when it reads it.";
    CLOG = "Lets links hold back their messages until they are healed.";
    LINK = "Gives one link, in one direction, a rule of its own; without a rule it is as all others.";
    WORKLOAD = "Lets clients read and write at random for a while.";
    PAUSE = "Freezes a process, as a long garbage collection does.";
    RESUME = "Lets a paused process go on; its timers are late.";
    SLOW = "Makes a machine this many times as slow with data; 1 is normal.";
    CLOCK = "Sets a machine's clock wrong by this; +0s sets it right.";
    FILL = "Fills a node's disk: it can store nothing more.";
    FREE = "Gives a full disk room again.";
    SNAPSHOT = "Makes a backup of what a node's disk has stored.";
    RESTORE = "Sets a node's disk back to its backup. Its process dies.";
    REUSE = "Gives a node's next process the identity of its last, as a cloned machine has it.";
    JOIN = "Lets a node join: a new machine, or one that has left. One node is told.";
    GOSSIP = "Chooses whom a node gossips with next. Nodes gossip once the membership changes.";
    LEAVE = "Lets a member leave, once others have its data. One node is told.";
    REMOVE = "Gives up on a dead member: nobody waits for it any more.";
    TEAR = "Kills a process in the middle of an append to its log.";
}

texts! {
    /// What nodes and clients decide, and why.
    mod fact;

    coordinates(by, client, key, needed, replicas, fallbacks) =
        "{by} coordinates {client}'s request for {key}: {needed} of {replicas} must \
         answer{fallbacks}.";
    fallback_for(node, missing) = "{node} is the fallback for {missing}";
    hands_on(by, client, to) =
        "{by} is not in the key's preference list and hands {client}'s request on to {to}.";
    knows_already(by, client) = "{by} has {client}'s request already and ignores the second copy.";
    refuses(by, client, why) = "{by} refuses {client}'s request: {why}.";
    quorum_met(by, answers, client) = "Quorum reached: {by} has {answers} for {client}.";
    quorum_missed(by, client, answers, needed) =
        "No quorum in time: {by} has {answers} of {needed} answers for {client}.";
    late_answer(from, client) = "{from} answers late: {client} has its answer already.";
    late_own_answer(by, client) =
        "The disk of {by} answers late: {client} has its answer already.";
    leaves_behind(by, primary, key) =
        "{by} is done without {primary}: {primary} may lack this write of {key} for now.";
    seems_down(by, node, because) =
        "{by} suspects that {node} is down: no answer to {because}.";
    seems_up(by, node) = "{by} hears from {node} again and no longer suspects it.";
    hands_to_fallback(by, fallback, missing) =
        "{by} hands {missing}'s copy to {fallback} (hinted handoff).";
    is_fallback(by, missing) = "{by} keeps {missing}'s copy itself (hinted handoff).";
    asks_fallback(by, fallback, missing) =
        "{by} asks {fallback} in place of {missing} (sloppy quorum).";
    looks_itself(by, missing) = "{by} looks itself, in place of {missing} (sloppy quorum).";
    hint_kept(by, key, owner) = "{by} keeps {key} with a hint: it belongs to {owner}.";
    hint_offered(by, owner, key) = "{by} delivers {owner}'s hint: {key}.";
    hint_delivered(owner, key, by) = "{owner} has its copy of {key}: {by} need not keep it.";
    hint_forgotten(by, key, owner) = "{by} deletes the hint: {owner} has {key}.";
    hint_grew(key, owner, by) =
        "The hint of {key} for {owner} has changed since it was sent: {by} keeps it for now.";
    conflict(by, siblings, client) =
        "{by} finds {siblings} versions in conflict: {client} gets them all.";
    read_repair(by, node, key) =
        "{by} saw that {node} lacks a version of {key}, and sends it (read repair).";
    read_repair_own(by, key) = "{by} lacked a version of {key} itself, and stores it (read repair).";
    asks_durably(node, client) =
        "{node} must have {client}'s write on disk before it answers; the others may buffer it.";
    buffer_flushed(by, entries) =
        "{by} writes its buffer to disk: a crash can no longer lose {entries}.";
    clock_truncated(by, node, counter) =
        "The vector clock is too long: {by} drops its oldest pair, {node}:{counter}.";
    overruled(by, client) =
        "{by} drops {client}'s write: it has one with a later timestamp. Nobody is told.";
    chooses_fastest(by, client, to) =
        "{by} lets {to} coordinate {client}'s write: it answered the client's last read first.";
    chooses(by, client, to) =
        "{by} lets {to} coordinate {client}'s write: it is first in the preference list.";
    phi_crossed(by, node, mean, phi, tenths) =
        "{by} has not heard from {node} for much longer than usual (every {mean}): its \
         suspicion phi is {phi}.{tenths}.";
    answers_again(by, client) =
        "{by} has carried out {client}'s request before and repeats its answer.";
    drives(by, to) = "{by} sends its request straight to {to}, a node of the preference list.";
    learns_ring(by, from, epoch) =
        "{by} gets the ring from {from}, epoch {epoch}: now it finds a key's nodes itself.";
    nothing_there(by, client, places) =
        "{by} tells {client} that nothing is there: {places} nodes say so.";
    out_of_reach(by, client, answers, needed) =
        "{by} gives up {client}'s read: {answers} of {needed} needed nodes had something, and too \
         few others can have it.";
    tombstone_stays(by, key, node) =
        "{by} keeps the tombstone of {key}: {node} does not agree to delete it, or is silent.";
    tombstone_stays_itself(by, key) =
        "{by} keeps the tombstone of {key}: its own disk does not agree to delete it.";
    tombstone_reaped(by, key) =
        "{by} deletes its tombstone of {key}: nothing older is left on any node.";
    background_slows(by, slices) =
        "Clients wait for the disk of {by}: background work gets only {slices} a second.";
    background_recovers(by, slices) =
        "The disk of {by} is fast enough: background work gets {slices} a second.";
    no_room(by) = "The disk of {by} is full: it stores nothing and does not answer.";
    sector_broken(by, key) =
        "{by} finds its copy of {key} damaged and goes on without it until it is repaired.";
    trees_built(by, keys) = "{by} builds its Merkle trees from its disk: {keys}.";
    exchange_begun(by, with, ranges) =
        "{by} compares its Merkle trees with those of {with}: {ranges} with data.";
    key_repaired(by, with, key) = "{by} and {with} now hold the same of {key}.";
    trees_equal(by, with, bytes) =
        "{by} and {with} have equal Merkle trees: {bytes} bytes were enough to see it.";
    trees_mended(by, with, keys, hashes, bytes) =
        "{by} and {with} differed in {keys}: {hashes} and {bytes} bytes repaired it.";
    exchange_silent(by, with) = "{by} stops comparing Merkle trees with {with}: no answer.";
    exchange_other_scope(with, by) =
        "{with} has another ring or another N: {by} cannot compare Merkle trees with it.";
    change_heard(by, change) = "{by} hears of {change}.";
    change_agreed(by, change) = "{by} learns that all members know of {change}: data may move.";
    change_in_effect(by, change) = "{by} switches to the new ring: {change} is in effect.";
    change_refused(by, change, why) = "{by} refuses {change}. {why}";
    ranges_offered(by, ranges, to) = "{by} loses {ranges} to {to} and offers the data.";
    ranges_confirmed(by, ranges, from) = "{by} accepts {ranges} from {from}.";
    ranges_given(by, keys) =
        "{by} has handed over all that it no longer owns: {keys}.";
    not_mine(by, key) = "{by} is asked for {key} and does not own it any more.";
    replica_dropped(by, key) = "{by} deletes its misplaced replica of {key}: all owners have it.";
    hint_rerouted(by, key, owner) =
        "{by} sends its hint for {owner} to those who own {key} now.";
    emptied(by) = "{by} has left the ring and holds no data any more.";
}

texts! {
    /// What somebody did not answer, behind “no answer to”.
    mod silence;

    request(client) = "{client}'s request";
    POLL = "a question about its ring";
    PROBE = "a ping";
    HEARTBEAT = "heartbeats";
    reap(key) = "a question about the tombstone of {key}";
    GOSSIP = "gossip";
    transfer(key) = "a replica of {key}";
    returned(key) = "a replica of {key}";
    handoff(key) = "a hint with {key}";
    EXCHANGE = "a comparison of Merkle trees";
    repair(key) = "a repair of {key}";
}

texts! {
    /// Changes of the members, as part of a sentence.
    mod change;

    join(node) = "the join of {node}";
    leave(node) = "the departure of {node}";
    remove(node) = "the removal of {node}";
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

    buffer_lost(node, slots) = "{node} loses what was only in its write buffer: {slots}.";
    finished(node) = "The record that {node} was appending is complete all the same.";
    wiped(node, slots) =
        "{node} loses its disk and {slots}. It is still {node}, but signs its writes with a new name.";
    rotten(node) = "A sector goes bad on the disk of {node}. It only notices when it reads there.";
    restored(node, slots) = "The disk of {node} is set back to an old backup: {slots}.";
    outdated(node) =
        "The last write of {node} never reached its place: it will serve the old version.";
}

texts! {
    /// What a process finds in its log.
    mod recovery;

    found(node, found) = "{node} reads its log and {found}.";
    torn(torn_bytes) = "drops {torn_bytes} bytes of a record that the crash cut short";
    broken(broken) = "finds {broken} damaged";
}

texts! {
    /// What messages are for.
    mod message;

    PUT = "A client's write, on its way to a coordinator.";
    PUT_REPLY = "The result of a write, on its way to the client.";
    GET = "A client's read, on its way to a coordinator.";
    GET_REPLY = "The result of a read: all versions that are in conflict.";
    TAKEN = "“I coordinate your request”, to the node that handed it on.";
    WRITE = "A copy for a replica to store.";
    WRITE_ACK = "“It is on my disk”, from a replica.";
    READ = "A question to a replica: what do you hold?";
    READ_REPLY = "What a replica holds of the key.";
    PING = "“Are you there?”, to a suspected node; with the phi detector, to every node.";
    NOT_MINE = "“I do not own this key”, from a node that was asked as an owner.";
    GOSSIP = "“Do you know the same members as I do?”, to a random peer.";
    HISTORY = "All joins and departures that a node knows of.";
    RANGE_OFFER = "“Shall I give you these ranges?”";
    RANGE_CONFIRM = "“Yes, give them to me.”";
    PONG = "“I am here.”";
    REAP_QUERY = "To every node: is this tombstone all that you have of the key?";
    REAP_VOTE = "“Yes” or “not yet”.";
    REAP = "All have agreed twice: delete the tombstone.";
    DURABLE_WRITE = "A copy for a replica to store, which answers once it is on disk.";
    PUT_AGAIN = "A client's write once more, under the same name: no answer came.";
    GET_AGAIN = "A client's read once more, under the same name: no answer came.";
    RING_POLL = "A client's library asks a node for the members and what they own.";
    RING_REPLY = "A node's ring, for a client's library.";
    BUFFERED_ACK = "“It is in my write buffer”, from a replica: a crash would lose it.";
    COMPARE = "The hashes of one Merkle tree, to a node with the same ranges: is yours equal?";
    HASHES = "What lies below the parts of a Merkle tree that differ.";
    MEND = "A key that differs: store this, and send back what you have beyond it.";
}

texts! {
    /// Why a message did not arrive, in a sentence.
    mod loss;

    DROPPED = "The network dropped it. The sender is not told.";
    TAKEN = "You dropped it. The sender is not told.";
    CUT = "The link is cut. The sender only hears silence.";
    RECEIVER_DOWN = "The receiver is down. The sender only hears silence.";
    CORRUPT = "A bit was flipped on its way; the receiver drops it. The sender is not told.";
    OVERFLOW = "The link was full. The sender is not told.";
}

texts! {
    /// How an operation ended, in the caption and the picture.
    mod ended;

    CERTAINLY_FAILED = "failed";
    STORED = "Stored: enough nodes have acknowledged it.";
    FOUND_NOTHING = "Not found on the nodes asked.";
    FOUND_TOMBSTONE = "Deleted: the nodes asked hold a tombstone.";
    FOUND_ONE = "Found one value.";
    found_conflict(many) =
        "Found {many} values in conflict: none was written knowing another. The client decides.";
    failed(why) = "Failed, nothing was changed: {why}.";
    timed_out(doubt) = "Timed out: {doubt}. The write may or may not be stored.";
    read_timed_out(doubt) = "Timed out: {doubt}.";
    too_few_acks(answers, needed) = "only {answers} of {needed} needed nodes acknowledged it";
    NO_ANSWER = "no answer came";
    never_answered(node) = "{node} never answered";
}

texts! {
    /// Why a request was certainly not carried out.
    mod refusal;

    too_few_reachable(reachable, needed) =
        "{needed} of the nodes that may answer must be up, but only {reachable} seems to be";
    too_few_answers(answers, needed) = "only {answers} of {needed} needed nodes answered in time";
    BAD_CONTEXT_DAMAGED = "the context sent along is damaged";
    BAD_CONTEXT_OTHER_KEY = "the context sent along belongs to another key";
    BAD_CONTEXT_AHEAD = "the context names writes that this node never made";
    too_few_primaries(reachable, needed) =
        "only {reachable} of {needed} needed primaries seem to be up, so nobody was asked";
    NO_ROOM = "the coordinator's disk is full, so nobody was asked";
}

texts! {
    /// Why a command cannot be carried out.
    mod refused;

    no_such_node(node) = "There is no {node} in this cluster.";
    already_down(node) = "{node} is down already.";
    already_up(node) = "{node} is up already.";
    outside_n(given, n) = "R and W run from 1 to N: {given} does not fit N = {n}.";
    in_two_groups(endpoint) = "{endpoint} stands in two groups of the cut.";
    no_context(request) = "{request} has returned no context for this key so far.";
    NOTHING_SEEN =
        "A deletion covers what its client has read of the key, and this client has read \
         nothing: get the key first.";
    number_taken(request) = "There is an operation {request} already.";
    TOO_MANY_PUTS = "The key has had as many puts as a run may have.";
    only_engine(engine) = "This needs a run with engine={engine}.";
    nothing_stored(node) = "{node} stores nothing of this key that is whole.";
    nothing_under_way(node) = "{node} is not appending anything to its log at this moment.";
    no_such_zone(zone) = "There is no zone {zone} in this cluster.";
    already_so(node) = "{node} is in that state already.";
    no_backup(node) = "There is no backup of {node}'s disk: take a snapshot first.";
    member(node) = "{node} is a member already, or is joining.";
    no_member(node) = "{node} is not a member, or is leaving.";
    too_few_left(n) = "Fewer members than replicas would be left: N is {n}.";
    SAME = "The ring is partitioned like this already, or is about to be.";
    NO_RING = "The ring has no room for so many shares.";
}

texts! {
    /// Chains of causes.
    mod why;

    answers_nothing(from, key) = "{from} answers: it holds nothing of {key}.";
    answers_holding(from, held, key) = "{from} answers: it holds {held} of {key}.";
    itself_holds(node, held, key) = "{node} itself holds {held} of {key}.";
    was_told_before(request, by) =
        "{request}: its client was told so before {by} began, and {by} does not find it.";
    writes_unseen(client, own, value, others) =
        "{client} writes {own}{value} without having seen {others}: neither replaces the other.";
    not_yet_there(what, from, to, due) =
        "{what} from {from} is still on its way to {to}: it is due at {due}.";
    never_reaches(what, from, to, why) = "The {what} from {from} never reaches {to}. {why}";
    erased(node) = "{node} deletes it from its disk.";
    sends_missing(from, to, key, held) = "{from} sends {to} what it lacks of {key}: {held}.";
    trees_differ(from, to) = "{from} compares its Merkle tree with that of {to}: they differ.";
    ends_finding(client, found) = "{client} has its answer: {found}.";
    sends(from, message, to) = "{from} sends the {message} to {to}.";
    A_DELETION = ", a deletion,";
    has_stored(put, letter) = "{put} has stored {letter}";
    is_stored(put) = "{put} is stored";
    WHY = "Why?";
    ABOUT =
        "What led to this, in order of time. The numbers stand on the ring, in the message \
         diagram and in the log, too.";
    NO_CAUSES = "The trace names no causes for this.";
    replica_question(node, key, time) =
        "Why does {node} hold this of {key} at {time}, and no more?";
    message_with(message, versions) = "{message} with {versions}";
    writes(client, key, value) = "{client} writes {key}{value}.";
    writes_version(client, key, value, version) =
        "{client} writes {key}{value}: version {version}.";
    reads(client, key) = "{client} reads {key}.";
    about(about) = "Why? {about}";
}

texts! {
    /// What a run can be played on to.
    mod until;

    TITLE_OPERATIONS = "Operations";
    TITLE_HINTS = "Hints";
    TITLE_FAILURES = "Failures and suspicions";
    TITLE_REPAIR = "Repair";
    TITLE_MEMBERS = "Membership";
    TITLE_STORAGE = "Storage and background";
    ENDED_UNKNOWN = "a put times out";
    HINT_KEPT = "a hint is stored";
    CRASHED = "a node crashes";
    STARTED = "a node starts";
    ENDED = "an operation ends";
    LEARNS_RING = "a client learns the ring";
    LATE_ANSWER = "an answer comes too late";
    CHANGE_HEARD = "a node hears of a membership change";
    EXCHANGE_ENDED = "a comparison of Merkle trees ends";
    BACKGROUND_SLOWS = "background work slows down";
    KNOWS_ALREADY = "a request arrives a second time";
    COORDINATES = "a node coordinates a request";
    EXCHANGE_BEGUN = "two nodes begin to compare Merkle trees";
    TOMBSTONE_STAYS = "a tombstone must stay";
    STANDS_IN = "a fallback takes a copy";
    RANGES_CONFIRMED = "ranges are accepted";
    DRIVES = "a client sends to a replica itself";
    HINT_FORGOTTEN = "a hint is deleted";
    READ_REPAIR = "a read repair is sent";
    CHANGE_REFUSED = "a membership change is refused";
    EMPTIED = "a node that left is empty";
    TOMBSTONE_REAPED = "a tombstone is deleted";
    NOT_MINE = "a node is asked that is not an owner";
    REFUSES = "a node refuses a request";
    CHOOSES = "a node is chosen to coordinate a write";
    CHANGE_IN_EFFECT = "a membership change takes effect";
    CHANGE_AGREED = "all members know of a change";
    HINT_DELIVERED = "a hint is delivered";
    HINT_LOST = "a hint is lost";
    KEY_REPAIRED = "a comparison repairs a key";
    HINT_OFFERED = "a hint is sent to its owner";
    ASKS_DURABLY = "a replica must write to disk at once";
    HINT_GREW = "a hint changes on its way";
    HINT_REROUTED = "a hint goes to new owners";
    ANSWERS_AGAIN = "a repeated put is answered as before";
    QUORUM_MISSED = "a quorum is missed";
    REPLICA_DROPPED = "a misplaced replica is deleted";
    QUORUM_MET = "a quorum is reached";
    PHI_CROSSED = "phi crosses its threshold";
    NO_ROOM = "a disk is full";
    OUT_OF_REACH = "a read cannot reach R any more";
    OVERRULED = "a write is dropped: a later timestamp wins";
    BUFFER_FLUSHED = "a write buffer is flushed";
    CONFLICT = "a read finds siblings";
    SEEMS_UP = "a suspicion ends";
    SEEMS_DOWN = "a node is suspected";
    LEAVES_BEHIND = "a write leaves a replica behind";
    RANGES_GIVEN = "ranges are handed over";
    ENDED_OK = "an operation succeeds";
    SECTOR_BROKEN = "a bad sector is found";
    RANGES_OFFERED = "ranges are offered";
    BACKGROUND_RECOVERS = "background work speeds up";
    HANDS_ON = "a write is handed on";
    CLOCK_TRUNCATED = "a vector clock is truncated";
    TREES_BUILT = "Merkle trees are built";
    MESSAGE_LOST = "a message is lost";
    NOTHING_THERE = "a read finds nothing";
    ENDED_FAILED = "an operation fails";
}
