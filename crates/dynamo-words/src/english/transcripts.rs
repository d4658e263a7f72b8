//! How a transcript tells a run.

texts! {
    /// What happened, row by row: a transcript, which is the log of the page.
    mod row;

    refused(why) = "rejected: {why}";
    STARTS = "starts";
    CRASHES = "crashes";
    again(request, attempt) = "retries {request}, attempt {attempt}";
    copy(message) = "duplicate of: {message}";
    altered(message) = "corrupted: {message}";
    BIT_TURNED = "bit flip";
    delayed(message) = "delayed: {message}";
    arrives(time) = "arrives {time}";
    lost(time, why) = "lost {time}, {why}";
    due(time) = "due {time}";
    writes(place, version) = "writes {place} as {version}";
    holds(versions) = "stores {versions}";
    rejected(place) = "{place} rejected";
    merges(place) = "merges {place}";
    has_already(place) = "{place} unchanged";
    forgotten(place) = "deletes {place}";
    gone(place) = "{place} lost";
    place_holds(place, versions) = "{place} is now {versions}";
    LOSES_BUFFER = "loses its write buffer";
    APPEND_WHOLE = "interrupted append is intact";
    LOSES_DISK = "disk wiped";
    SECTOR_GOES_BAD = "sector corrupted";
    SET_BACK = "restored from a backup";
    LOST_WRITTEN = "silently loses a write";
    and_more(shown, more) = "{shown}, and {more} more";
    hint(key, owner) = "{key} (hint for {owner})";
    OURS = "not in the paper";
    reads(records) = "replays {records}";
    reads_and_drops(records, bytes) = "replays {records}, discards {bytes} torn bytes";
    is_broken(place) = "{place} is corrupted";
    unreadable(records) = "unreadable records: {records}";
}

texts! {
    /// What a message says, behind its kind.
    mod content;

    NO_CONTEXT = "without context";
    context(dots) = "context {dots}";
    fastest(node) = ", fastest {node}";
    stored(dots, fastest) = "ok, context {dots}{fastest}";
    failed(why) = "failed: {why}";
    found(many, dots, fastest) = "{many} found, context {dots}{fastest}";
    HINT_HOME = " (hinted handoff)";
    MORE_THAN_OFFERED = " (merged versions)";
    NEW_OWNER = " (range transfer)";
    TO_OWNER = " (to a current replica)";
    below(nodes) = "children of {nodes}";
    OTHER_TREES = "none: different ring or N";
    ALL_EQUAL = "none: all equal";
    ranges_differ(count) = { 1 => "1 range differs", _ => "{count} ranges differ" };
    AND_ON = "(repeats until it responds)";
    ring(epoch, members) = "epoch {epoch}, {members}";
    AGREED = "agreed";
    NOT_YET = "not yet";
    seen_by(change, members) = "{change} seen by {members}";
    agreed(change, gave) = "{change} agreed, transferred by {gave}";
    followed_by(change, members) = "{change} applied by {members}";
    in_effect(change) = "{change} in effect";
    FOUNDERS_ONLY = "(initial members only)";
}

texts! {
    /// How something ended or why it did not go on, in a row.
    mod outcome;

    DROPPED = "dropped by the network";
    TAKEN = "dropped by command";
    CUT = "network partition";
    RECEIVER_DOWN = "the receiver is down";
    CORRUPT = "corrupted in transit";
    OVERFLOW = "the link is at capacity";
    too_few_reachable(reachable, needed) = "{reachable} of {needed} required replicas reachable";
    too_few_answers(answers, needed) = "{answers} of {needed} responded";
    NO_ANSWER = "no response";
    too_few_primaries(reachable, needed) = "{reachable} of {needed} required primaries reachable";
    NO_ROOM = "the disk is full";
    CONTEXT_DAMAGED = "the context is corrupted";
    CONTEXT_OTHER_KEY = "the context belongs to another key";
    CONTEXT_AHEAD = "the context refers to writes that were never made";
    DELETED = "deleted";
    OK = "ok";
    OK_NOTHING = "ok, not found";
    ok_found(values) = "ok, {values}";
    failed(why) = "failed: {why}";
    unknown(answers, needed) = "unknown: {answers} of {needed} acknowledged";
    UNKNOWN_SILENT = "unknown: no response";
}

texts! {
    /// What nodes and clients decide, in a row.
    mod decision;

    coordinates(request, replicas, needed, strictness) =
        "coordinates {request}: {replicas}, {needed} needed, {strictness}";
    hands_on(request, to) = "is not a replica, forwards {request} to {to}";
    knows_already(request) = "ignores a duplicate of {request}";
    refuses(request, why) = "rejects {request}: {why}";
    quorum_met(request, answers) = "quorum met for {request}: {answers}";
    quorum_missed(request, answers, needed) = "quorum missed for {request}: {answers} of {needed}";
    late_answer(from, request) = "late response from {from} to {request}";
    late_own_answer(request) = "late response from its own disk to {request}";
    leaves_behind(primary, request) = "ends {request} without an ack from {primary}";
    SILENT_POLL = "a poll";
    SILENT_HEARTBEATS = "heartbeats";
    SILENT_EXCHANGE = "anti-entropy";
    SILENT_REAP = "a tombstone check";
    SILENT_REPLICA = "a transfer";
    SILENT_HINT = "a hinted handoff";
    seems_down(node, because) = "suspects {node}: timeout on {because}";
    seems_up(node) = "no longer suspects {node}";
    stands_in(fallback, missing, request) = "{fallback} is the fallback for {missing} in {request}";
    stands_in_itself(missing, request) = "acts as the fallback for {missing} in {request}";
    hint_kept(key, owner) = "stores {key} as a hint for {owner}";
    hint_offered(owner, key) = "hands off {key} to {owner}";
    hint_delivered(owner, key) = "hint delivered to {owner}: {key}";
    hint_forgotten(key, owner) = "deletes the hint for {owner}: {key}";
    hint_grew(key, owner) = "keeps the hint for {owner}: {key} was updated";
    conflict(request, siblings) = "{request} finds {siblings} siblings";
    read_repair(node, request, key) = "read repair of {key} on {node} after {request}";
    read_repair_own(request, key) = "local read repair of {key} after {request}";
    asks_durably(node, request) = "asks {node} to store {request} durably";
    buffer_flushed(entries) = "flushes its write buffer: {entries}";
    clock_truncated(node, counter, request) = "drops {node}:{counter} from the clock of {request}";
    overruled(request) = "discards {request}: last write wins";
    tombstone_stays(key, node) = "keeps the tombstone of {key}: {node} has not agreed";
    tombstone_stays_itself(key) = "keeps the tombstone of {key}: local check failed";
    tombstone_reaped(key) = "garbage-collects the tombstone of {key}";
    background_slows(slices) = "throttles background tasks to {slices}/s";
    background_recovers(slices) = "speeds up background tasks to {slices}/s";
    change_heard(change) = "learns of: {change}";
    change_agreed(change) = "known to all: {change}";
    change_in_effect(change, epoch) = "applies: {change}, ring epoch {epoch}";
    change_refused(change, why) = "rejects {change}: {why}";
    ranges_offered(ranges, to) = "offers {ranges} to {to}";
    ranges_confirmed(ranges, from) = "accepts {ranges} from {from}";
    ranges_given(keys) = "range transfer complete: {keys}";
    not_mine(key) = "is not a replica of {key}";
    replica_dropped(key) = "drops {key}: its current replicas store it";
    hint_rerouted(key, owner) = "redirects the hint for {owner}: {key}";
    EMPTIED = "has left the ring and stores no data";
    FETCHES_RING = "has no ring, fetches it before serving";
    ring_fetched(epoch) = "has fetched the ring, epoch {epoch}";
    fences(node) = "fences {node}: it blocks tombstone collection";
    discards(key) = "is fenced, discards {key}";
    FENCE_LIFTED = "has discarded its data, lifts its fence";
    repair_begun(peers) = "starts a repair with {peers}";
    repair_ended(differences) = "repair complete, differences found: {differences}";
    repair_failed(node) = "repair incomplete: failed at {node}";
    NO_ROOM = "write failed: disk full";
    sector_broken(place) = "{place} is corrupted, treated as missing";
    chooses_fastest(request, to) = "forwards {request} to {to}, fastest in the last read";
    chooses(request, to) = "forwards {request} to {to}, first in the preference list";
    phi_crossed(node, phi, tenths, mean) = "phi of {node} is {phi}.{tenths}, mean {mean}";
    answers_again(request) = "resends the response to {request}";
    drives(request, to) = "routes {request} directly to {to}";
    learns_ring(from, epoch) = "fetches the ring from {from}, epoch {epoch}";
    nothing_there(request, places) = "not found for {request}, empty replicas: {places}";
    out_of_reach(request, answers, needed) =
        "quorum impossible for {request}: {answers} of {needed}";
    trees_built(keys) = "builds Merkle trees: {keys}";
    exchange_begun(with) = "starts anti-entropy with {with}";
    key_repaired(key, with) = "synchronized {key} with {with}";
    cost(hashes, bytes) = "{hashes}, {bytes} bytes";
    trees_equal(with, cost) = "in sync with {with}: {cost}";
    trees_mended(keys, with, cost) = "{keys} repaired with {with}: {cost}";
    exchange_silent(with, cost) = "anti-entropy with {with} timed out: {cost}";
    exchange_other_scope(with) = "skips anti-entropy: {with} has a different ring or N";
}

texts! {
    /// What a crash or a command means for an unfinished repair or join, in a row.
    #[doc(hidden)]
    mod unfinished;

    repair_abandoned(node) = "repair abandoned: run `repair {node}` again after the restart";
    repair_queued(node) = "queued: {node} is still running an earlier repair";
    still_joining(node) = "{node} is still joining: restart it, or run `remove {node}` first";
}
