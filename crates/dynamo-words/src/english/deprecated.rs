//! Released texts that the page no longer shows. Each keeps its path through `+ deprecated` in its
//! chapter. A chapter with no other text is exported from here.

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod author;

    LESSON = "Lesson";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod compare;

    ABOUT =
        "Two runs side by side at the same simulation time. Change one of them, press Play, and \
         see how they differ.";
    FORK = "Compare with a copy";
    FORKED = "The two runs are identical so far. Change one, then press Play to advance both.";
    NOT_YET = "Unmodified copy";
    PART_HINT = "Both runs remain in the list of branches.";
    with(name) = "Compare with “{name}”";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod controls;

    CLUSTER = "Cluster";
    blocked(change, nodes) =
        "{change} is waiting for {nodes}. Every member must be reachable, or be removed.";
    NO_SIBLINGS_WITH_LWW =
        "This cluster uses last write wins, which never keeps siblings. Reset it, or choose \
         another versioning scheme under Settings.";
    TRY_CRASH = "Next, crash a replica and put another value.";
    TRY_CONFLICT = "The hint was handed off. Next, create a conflict.";
    OVERLAP = "R + W > N: read and write quorums overlap.";
    OVERLAP_SLOPPY = "R + W > N: read and write quorums overlap unless fallback nodes are used.";
    NO_OVERLAP = "R + W ≤ N: a get can miss the latest put.";
    LOCAL = "Local quorum: R and W count only the replicas in the coordinator's zone.";
    VIRTUAL_NODES = "Virtual nodes";
    is_down(node) = "{node} is down.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod cut;

    THE_OTHERS_REACH_ALL = " Other nodes are unaffected.";
    one_way(a_names, b_names) =
        "One-way partition: messages from {a_names} to {b_names} are dropped.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod new_run;

    SAME_ACTS_NEXT_SEED = "Replay with the next seed";
    UNDO_ABOUT = "Undo (Ctrl Z) returns to the previous run.";
    WHERE_KEYS_LIE = "Repartition the running cluster";
    MORE = "More settings";
    MORE_ABOUT = "These start from their defaults, not from the current run.";
    N_ABOUT = "Replicas per key. In the paper: 3.";
    R_ABOUT = "Read quorum size. In the paper: 2.";
    W_ABOUT = "Write quorum size. In the paper: 2.";
    RETRIES_ABOUT = "Client retries after a timeout.";
    EXCHANGE_ABOUT = "An interval such as 5s, or “never”. See section 4.7 of the paper.";
    DETECTOR_ABOUT = "How nodes detect failures. In the paper (section 4.8.3): timeouts.";
    COORDINATOR_ABOUT = "Which node in the preference list coordinates a write. See section 5 of the paper.";
    NOT_FOUND_ABOUT = "Whether a “not found” response counts toward R.";
    STORAGE_ABOUT = "Buffered: only one of N replicas writes durably. See section 6.1 of the paper.";
    VERSIONS = "Versions";
    VERSIONS_ABOUT = "Plain vector clocks and last-write-wins (lww) can lose writes.";
    ZONE_LATENCY_ABOUT = "“same”, or a distribution such as lognormal-40ms-60ms.";
    QUORUM_ABOUT = "Whether fallbacks count. In the paper: sloppy.";
    DRIVEN_BY_ABOUT = "Client: the client library coordinates. See section 6.4 of the paper.";
}

texts! {
    /// What to try next.
    #[deprecated = "The page no longer shows this text."]
    mod next;

    restart(node) = "Restart {node}";
    write(copies) = "Press Put: the key will be replicated on {copies} of these nodes.";
    take_away(node) = "Now crash a replica: select {node} on the ring, then press Crash.";
    write_again(node) = "{node} is down. Put again: does the write still succeed?";
    bring_back(keeper, owner) =
        "{keeper} stores the write as a hint for {owner}. Restart {owner} to see the hinted \
         handoff.";
    heal(keeper, owner) =
        "{keeper} stores a hint for {owner} but cannot reach it. Heal the network.";
    WAIT = "The hint will be handed off shortly: press Play.";
    HOME =
        "The hint was delivered. Next, drag a line across the ring to partition the network, or \
         open an example.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod room;

    STORY = "Recent events";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod play;

    on(nodes) = "Stored on {nodes}.";
    stored(length) = "Put succeeded in {length}.";
    deleted(length) = "Delete succeeded in {length}.";
    found(length) = "Get succeeded in {length}.";
    found_deleted(length) = "Get returned a tombstone in {length}: the key was deleted.";
    in_conflict(count, length) = "Get returned {count} siblings in {length}.";
    waits(count) = { 1 => "1 more request is queued.", _ => "{count} more requests are queued." };
    hint(keeper, owner) = "{keeper} stores a hint for {owner}.";
    MERGE = "Merge siblings";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod ring;

    answers_so_far(what, answered) = "{what}; responses so far: {answered}";
    suspicions(nodes, other) = "{nodes} suspect that {other} is down";
    is_answered_by(id, request) = "Responses to {id}: {request}";
    coordinates(node, id, places, needed) =
        "{node} coordinates {id}: {places} of {needed} responses";
    SUSPECTED = "suspected";
    waits_for_its_disk(node) = "{node} is waiting for disk I/O";
    client_has_seen(versions) = "Its context covers {versions}";
    more_hints(count) = { 1 => "and 1 more hint", _ => "and {count} more hints" };
    a_virtual_node_of(owner) = "a virtual node of {owner}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod ring_label;

    reachable(count, needed) = "{count} of {needed} reachable";
    responses(count, needed) = "{count} of {needed} replies";
    acks(count, needed) = "{count} of {needed} acks";
    SKIP = "skip";
    moved_key(key) = "Key {key}: the membership change gives it different replicas";
    MOVING = "ranges to move";
    MOVED = "moved ranges";
    MOVED_RANGES = "The membership change gives these ranges different replicas";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod settings;

    ABOUT =
        "“Apply” changes the running cluster from the current time on. Some settings, such as the \
         number of nodes, need a new run.";
    SAME_ACTS = "Replay the same actions";
    STRATEGY_ABOUT =
        "How the ring is partitioned. A change spreads by gossip, and keys move to their new \
         replicas. In the paper (section 6.2): initially 1, later 3. Default in scripts: 3.";
    TOKENS_ABOUT = "T, the virtual nodes per node. Not specified in the paper; default: 16.";
    PARTITIONS_ABOUT = "Q, a power of two. Not specified in the paper; default: 64.";
    strategy_under_way(change) = "In progress: {change}.";
    FROM_THIS_SETUP = "New run with these settings";
    WHOLE_RUN = "Fixed at startup";
    WHOLE_RUN_ABOUT =
        "Changing these requires a new run. Start an empty one with the current settings, or \
         replay the same actions.";
    set(label) = "Set {label}";
    SET = "Set";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod tool;

    RUNS = "Examples";
    LOAD = "Traffic";
    NEW = "New cluster";
    BRANCHES = "Branches";
    COMPARE = "Compare two runs";
    TEXT = "Script";
    TIME = "Time and speed";
    DIAGRAM = "Message diagram";
    NODES = "Nodes";
    VERSIONS = "Versions and merging";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod finding;

    concerns(promise, what, rest) = "{promise} Affected: {what}.{rest}";
    judged_after(promise, more) =
        "{promise} Checked after another {more} ms without faults or writes.";
    judged_once_healed(promise) =
        "{promise} Checked once all nodes and links are up and message loss has stopped.";
    missed_by(get) = "missed by {get}";
    seen_times(promise, times, rest) = "{promise} Anomalies: {times}.{rest}";
    waits_for(node) = "waiting for {node}";
    settled(took, bound) =
        " Settled {took} ms after the last action; checked after a quiet period of {bound} ms.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod layout;

    SAME_COUNT = "a list with the same number of tokens for every node";
    scale_above(last) = "greater than the highest position, {last}";
    position(found, last) = "whole numbers from 0 to {last} (`{found}` is not one; scale= sets the range)";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod reason;

    STRANDED = "the write survives only on nodes that are no longer members; keep one of them up until it has handed the write off";
    rejected(why) = "the change was accepted, but another change made it impossible: {why}; issue changes one at a time";
    TOO_SLOW = "the request failed in a healthy cluster, because messages or disks were too slow; raise the timeouts";
    FALSE_SUSPICION = "the request failed in a healthy cluster, because healthy nodes were suspected; raise replica-timeout or shorten probe-every";
    STALE_RING = "the request failed in a healthy cluster, because the client had an outdated ring; shorten ring-poll-every";
    FORGED = "a forged context claimed this write; send only contexts that the cluster returned";
    BACKUP = "a backup or an outdated disk record brought the deleted value back; wipe such a disk instead of starting from it";
    OLD_WRITE = "a message was in flight for longer than tombstones live; raise tombstone-life or gc-grace";
    SHORT_LIFE = "tombstone-life or gc-grace is shorter than messages can be in flight; raise it";
    FORMER_MEMBER = "a former member served the deleted value before it learned that it was fenced; keep clients away from removed nodes";
    grace_expired(node) = "the tombstone was collected after gc-grace while {node} still stored the value; repair {node} within gc-grace, or raise gc-grace";
    GRACE_AFTER_FAULT = "the tombstone was collected after gc-grace, although a fault had delayed the value or the delete; raise gc-grace";
    CHANGE_LOST = "the change was lost in a crash or wipe before it spread; issue it again";
    HINT_FORBIDDEN = "a hint was sent although hinted handoff is off or the hint window has passed";
    REPAIR_INCOMPLETE = "a manual repair reported success, but this replica still lacks the write";
    REPAIRING = "anti-entropy has not repaired every key yet; run longer";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod views;

    ANTI_ENTROPY_OFF = "Anti-entropy is off, so the nodes do not exchange these trees.";
    SUPERSEDES = "supersedes";
    SELECT_TWO = "Select two versions to compare their clocks.";
    compare_version(letter) = "Compare version {letter}";
    VALUE_AND_CLOCK = "Value and clock";
    reason(why) = " Reason: {why}.";
    REPLICAS = "Replicas";
    MERKLE = "Merkle";
    GOSSIP = "Gossip";
    ALL_KEYS = "All keys";
    LEFT_TREE = "Left replica";
    RIGHT_TREE = "Right replica";
    trees_of(key) = "Trees of the range that contains {key}";
    BOTH_EMPTY = "Neither node stores a key in this range.";
    ROOTS_EQUAL = "The root hashes are equal, so the comparison stops at the root.";
    ROOTS_DIFFER = "The root hashes differ.";
    subtrees_differ(count, all) = "Differing subtrees: {count} of {all}.";
    keys_differ(keys) = "Keys that differ between the two nodes: {keys}";
    MISSING = "missing";
    EMPTY = "empty";
    MESSAGES = "Messages of this comparison";
    change(change, by) = "{change}, issued at {by}";
    known_by(count, all) = "Known to {count} of {all} nodes.";
    KNOWLEDGE = "What each node knows";
    KNOWS_CHANGE = "Knows the change";
    KNOWS = "✓ yes";
    NOT_YET = "not yet";
    SUSPECTS = "Suspects";
    IS_UP = " (is up)";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod graph;

    version(number) = "Version {number}: ";
    TOMBSTONE = "tombstone";
    CONFLICT = "concurrent";
    TITLE = "Version history";
    NEWER = "descends from the version above";
    show_older(older) = "Show {older} before these";
    born_at(node, dot) = " at {node} {dot}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod merge;

    EDIT = "Edit";
    BY_FIELD = "Merge by field";
    UNION = "Union of the lists";
    HOW = "Keep one value, or combine them";
    field(path) = "Field {path}";
    AS_UNION = " (union)";
    loses(items) = "This merge loses {items}.";
    revives(items) = "This merge brings back {items}, which a client had removed.";
    OMIT = "omit this field";
    CHOOSE = "Choose a value to keep, or a way to combine them.";
    choose_field(path) = "The siblings disagree on {path}. Choose a value for it.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod operations;

    put(key, value, version) = "put {key} = {value} {version}";
    EMPTY = "Nothing yet.";
    GO_THERE = "Go to event";
    WAITING = "waiting";
    delete(key, version) = "delete {key} {version}";
    get(key) = "get {key}";
    more_versions(versions, request) = "and {versions} more; click {request} to see them all";
    operations_of(client) = "Operations of {client}";
    waiting_for_answer(waiting) = "{waiting} for a response";
    what_did(client) = "History of {client}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod share;

    OPEN_ABOUT =
        "To load a saved run, open “Script and files” under Tools, or drop the file on this page.";
    EMBED_ABOUT = "Shows only the cluster and its controls, in an iframe of any size.";
    LAST_RUN = "Your last run";
    LAST_RUN_ABOUT = "As you left it in this browser, with its branches.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod siblings;

    holds(client, values, key) =
        "{client} read {values} concurrent versions of {key}: none descends from another. Its \
         context covers all of them.";
    WHO_HOLDS = "Clients that have read siblings";
    empty(name) =
        "No client has read siblings of {name}. When a get returns siblings, you can merge them \
         here.";
    MERGE_BY_HAND = "Merge manually";
    AS_SETS = "Union of all items";
    AS_SETS_ABOUT = "Items are separated by commas.";
    BY_HAND = "Edit manually";
    BY_HAND_ABOUT = "Type below.";
    LAST_WRITE_WINS = "Last write wins";
    SET_UNION = "Set union";
    THIS_MERGE = "This merge";
    COSTS = "Comparison of merge strategies";
    WAY = "Strategy";
    KEEPS = "Result";
    COST = "Side effects";
    loses(loses) = "loses {loses}";
    brings_back(revives) = "resurrects {revives}";
    THE_LAST_MERGE = "Last merge";
    by(request) = "by {request}";
    at(time) = " at {time}";
    dot(dot) = ", dot {dot}";
    merged(request, version, replaced) = "{request} merged {replaced} into {version}";
    clock(clock) = "Merged vector clock: {clock}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod top;

    RUNS = "Examples";
    ABOUT = "Amazon’s Dynamo, running in your browser";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod lesson;

    AIMS = "Each lesson's learning objective appears below its title.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod common;

    version_written_by(index, request) = "version {index}, written by {request}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod stage;

    older(older) = "{older} older";
    VERSIONS = "Versions of the selected key";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod toolbox;

    NEW_CLUSTER_ABOUT =
        "The form starts from the current settings. Start an empty run with your changes, or \
         replay the actions of this run with them.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod caption;

    message_touched(message) = "Message fault injected: {message}.";
    A_TOMBSTONE = "a tombstone";
    HEALED = "The network is healed: all links deliver messages again.";
    IN_ITS_WRITE_BUFFER = "in its write buffer";
    ON_DISK = "on disk";
    answered(client, ended) = "{client}: {ended}";
    asks_to_delete(client, whom, key) = "{client} asks {whom} to delete {key}.";
    asks_to_get(client, whom, key) = "{client} asks {whom} for {key}.";
    asks_to_store(client, whom, key, value) = "{client} asks {whom} to store {key} = “{value}”.";
    hint_arrives(to, key, owner) = "{to} receives a hinted replica of {key} intended for {owner}.";
    hint_home(key, owner) = "Hinted handoff: {owner} receives its replica of {key}.";
    holds_conflict(node, held, place, kept) =
        "{node} stores concurrent versions {held} of {place} {kept}.";
    holds_one(node, held, place, kept) = "{node} stores version {held} of {place} {kept}.";
    holds_one_value(node, letter, place, kept, what) =
        "{node} stores version {letter} of {place} {kept}: {what}.";
    node_down(node) = "{node} crashes. Other nodes can detect this only by timeout.";
    node_starts(node) = "{node} starts.";
    stops_waiting(client, ended) = "{client}: {ended}";
    strictly(via) = "{via} (strict quorum)";
    unconfirmed(client, ended) = "{client}: {ended}";
    member_change(via) = "Submitted to {via}: ";
    kept_for(key, owner) = "{key} (hint for {owner})";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod fact;

    asks_fallback(by, fallback, missing) =
        "{by} reads from fallback {fallback} instead of {missing} (sloppy quorum).";
    change_in_effect(by, change) = "{by} updates its ring after {change}.";
    hands_to_fallback(by, fallback, missing) =
        "{by} writes to fallback {fallback} instead of {missing} (sloppy quorum).";
    hint_forgotten(by, key, owner) =
        "{by} deletes the hint for {owner}: {key} has been handed off.";
    hint_kept(by, key, owner) = "{by} stores {key} as a hint for {owner}.";
    is_fallback(by, missing) = "{by} acts as the fallback for {missing} (sloppy quorum).";
    looks_itself(by, missing) = "{by} reads locally as the fallback for {missing} (sloppy quorum).";
    read_repair(by, node, key) = "Read repair: {by} updates {node}'s stale replica of {key}.";
    read_repair_own(by, key) = "Read repair: {by} updates its own stale replica of {key}.";
    ring_fetched(by) = "{by} has fetched the ring and serves requests again.";
    tombstone_reaped(by, key) =
        "{by} garbage-collects the tombstone of {key}: no node has an older version.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod why;

    A_DELETION = " (a tombstone)";
    has_stored(put, letter) = "Put {put} (version {letter})";
    is_stored(put) = "Put {put}";
    writes(client, key, value) = "{client} writes {key}{value}.";
    writes_version(client, key, value, version) =
        "{client} writes {key}{value}: version {version}.";
    reads(client, key) = "{client} reads {key}.";
    ABOUT =
        "The events that caused this, in order. Their numbers also appear on the ring, in the \
         message diagram and in the log.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod operation_card;

    stands_in(missing) = "fallback for {missing}";
    sloppy_with_primaries(count) = "sloppy, primary replicas required: {count}";
    NO_ANSWER = "no response yet";
    ATTEMPTS = "Attempts";
    NOBODY_YET = "none yet";
    REPLICAS = "Replicas";
    ANSWERED = "responded";
    NO_CONTEXT = "nothing (blind write)";
    IN_PLACE_OF = "Supersedes";
    BEGAN = "Started";
    CLIENT = "Client";
    NOBODY_ASKED = "No replica contacted yet.";
    NOT_BEGUN = "Not started yet.";
    title(id) = "Request {id}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod number;

    background_messages(count) = { 1 => "1 background message", _ => "{count} background messages" };
    lifelines(count) = { 1 => "1 lifeline", _ => "{count} lifelines" };
    hashes_that_differ(count) = { 1 => "1 differing hash", _ => "{count} differing hashes" };
}

texts! {
    /// The list of nodes.
    #[deprecated = "The page no longer shows this text."]
    mod nodes;

    TABLE = "Node table";
    CAPTION = "Current state of the nodes";
    NODE = "Node";
    PROCESS = "Process";
    HOLDS = "Stores";
    holds_of(key) = "Versions of {key}";
    KEEPS_FOR = "Hints for";
    SUSPECTS = "Suspects";
    primary(place) = " replica {place}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod message_card;

    LOSE = "Drop it";
    DELAY = "Delay it by 50 ms";
    FROM_TO = "Route";
    ON_BEHALF_OF = "On behalf of";
    SENT = "Sent";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod key_card;

    PRIMARY = "replica";
    CAN_STAND_IN = "possible fallback";
    hint_for(owner) = "hint for {owner}";
    IN_FOCUS = "in focus";
    NEVER_WRITTEN = "Not written yet.";
    walk(primaries) =
        "Nodes in clockwise order from the key; the first {primaries} are its primary replicas.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod trees;

    against_copy(whole, tenths, copy) = "{whole}.{tenths}% of a full transfer of {copy} bytes";
    TITLE = "Merkle trees";
    NO_TREES = "None: this node stores no keys as a primary replica.";
    BESIDE = "Compare with";
    ALL_EQUAL = "All root hashes match: the replicas are in sync.";
    NO_EXCHANGE = "These nodes have not compared their trees yet.";
    asks_with(hashes) = "sends {hashes}";
    asks_below(things) = "requests the children of {things}";
    NOTHING_DIFFERS = "responds: no differences";
    answers_with(hashes) = "responds with {hashes}";
    OFFERS = "sends its versions of a key";
    SENDS_BACK = "returns the merged versions";
    AGREED = "completed";
    ENDED_SILENT = "aborted: the peer timed out";
    ENDED_OTHER_RING = "aborted: the peer uses a different ring";
    partition(partition) = "Partition {partition}";
    in_partition(partition) = "partition {partition}";
    and_more(more) = "and {more} more";
    equal(equal) = "{equal} equal";
    DIFFERS = " differs";
    LAST_EXCHANGE = "Last comparison";
    HASHES_SENT = "Hashes sent";
    KEYS_REPAIRED = "Keys repaired";
    BYTES_SENT = "Bytes sent";
    bytes(bytes) = " {bytes} bytes";
    compares(peer, time) = "Comparing with {peer} since {time}";
    tree(partition, keys, root) = "Partition {partition}: {keys}, root {root}";
    is_equal(peer) = "{peer} equal ";
    differs(peer) = "{peer} differs ";
    ROOT = "root";
    part(path) = "subtree {path}";
    ranges_stay_shut(count) = {
        1 => "1 range is equal",
        _ => "{count} ranges are equal",
    };
    parts_stay_shut(count) = {
        1 => "1 subtree is equal",
        _ => "{count} subtrees are equal",
    };
    last_exchange(by, with, time, end) = "{by} with {with} at {time}, {end}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod ladder;

    ZOOM_IN = "Zoom in";
    ZOOM_OUT = "Zoom out";
    SHOW = "Show";
    AS_A_TABLE = "As a table";
    BACKGROUND_MESSAGES = "Background messages";
    MS = "ms";
    SECONDS = "s";
    WHO = "Participant";
    WHAT_HAPPENS = "Event";
    FIELD =
        "Message diagram around the current time. Arrow keys move between events, Page Up and \
         Page Down scroll, plus and minus zoom. A table view is available under “Show”.";
    TABLE = "Events in this part of the message diagram";
    LIFELINES = "Lifelines";
    lifelines_left_out(hidden) = "{hidden} hidden.";
    messages_folded(folded) = "{folded} collapsed.";
    TOO_MUCH = "Too many events to draw: zoom in.";
    ARRIVES = "arrives";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod refused_row;

    outside_n(given, n) = "{given} exceeds n={n}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod script;

    one_of(names) = "one of: {names}";
    CLIENT_COMMAND = "a client's put, get or delete (c1 put cart \"milk\")";
    SERVER_OR_CLIENT = "server or client";
    NOT_FOUND = "counts, waits or majority";
    COORDINATOR = "any, first, fastest or asked";
    DETECTOR = "timeouts, phi, contrary or erratic";
    SETTING =
        "r=2, w=2, mode=sloppy, latency=constant-5ms, zone-latency=same, loss=0.05, copies=0.05, \
         late=10s, corruption=0.01, checksums=off, capacity=20, not-found=counts, retries=1, \
         coordinator=any, detector=phi, exchange-every=5s, background-slices=128, or an \
         interval: client-timeout=250ms, answer-within, probe-every, hint-scan-every, \
         gossip-every, transfer-retry, flush-every, ring-poll-every, tombstone-life, \
         foreground-target, health-window";
    ON_OR_OFF = "on or off";
    fact(facts) = "a protocol event: {facts}";
    AT_MOST_60S = "at most 60s";
    PERIOD = "never or a duration from 100ms to 60s, such as 5s";
    ENGINE = "memory, buffered or log";
    VERSIONS = "dotted, clocks or lww";
    STRICTNESS = "sloppy, strict or primaries-2";
}

texts! {
    /// What the HTML document says before the Wasm module runs.
    #[deprecated = "The page no longer shows this text."]
    mod document;

    LANGUAGE = "en";
    DESCRIPTION =
        "Amazon's Dynamo, running in your browser: write, read, partition the network, and watch \
         every message.";
    LOADING = "Loading the simulator …";
    BROKEN =
        "The playground could not start. Reload the page, or use a browser released in the last \
         two years.";
    NO_SCRIPT =
        "The Dynamo Playground runs a simulation in your browser: please enable JavaScript.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod keyboard;

    FORK = "fork the run and compare side by side";
    SHIFT_RIGHT = "Shift →";
    NEXT_INTERESTING = "next timeline marker";
    SHIFT_LEFT = "Shift ←";
    INTERESTING_BEFORE = "previous timeline marker";
    IN_LADDER = "in the message diagram: previous or next event";
    PAGES = "Page Up, Page Down";
    SCROLL = "in the message diagram: scroll (or use the mouse wheel)";
    PLUS_MINUS = "+ and −";
    ZOOM = "in the message diagram: zoom (or use Shift and the mouse wheel)";
    PAGE_UP = "Page Up";
    PAGE_DOWN = "Page Down";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod api;

    NO_ACT = "expected an action";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod time;

    NOW = "Current time";
    STEPS = "Step";
    TIME_STANDS_STILL = "Paused.";
    time_runs_at(rate) = "Slow motion: time runs at {rate}.";
    STEP_BACK = "Step back";
    STEP_FORWARD = "Step forward";
    MARK_BACK = "Previous marker";
    MARK_ON = "Next marker";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod mark;

    STORED = "a put succeeds";
    FOUND = "a get succeeds";
    FAILED = "an operation fails";
    CONFLICT = "a read finds siblings";
    QUORUM_MISSED = "quorum missed";
    HINT_DELIVERED = "a hint is delivered";
    READ_REPAIR = "read repair";
    KEY_REPAIRED = "a key is repaired";
}

/// The title and the story of a famous run, by the title in its script; none where they are told as
/// they stand there.
#[must_use]
#[deprecated = "Examples take their title and story from their script."]
pub fn famous(_title: &str) -> Option<(&'static str, &'static str)> {
    None
}

texts! {
    /// What the page is and how it is used.
    #[deprecated = "The page no longer shows this text."]
    mod help;

    WHAT =
        "This page runs a cluster as described in the Dynamo paper (DeCandia et al., SOSP 2007): \
         real protocol code on simulated machines. Everything you see comes from that simulation.";
    PLAY =
        "Press Play, or step through the events. An action, such as a put, a crash or a \
         partition, happens at the current simulation time. If you rewind first, it creates a \
         branch. “Branches and comparison” lists the branches and shows two runs side by side, so \
         you can see the effect of one change.";
    RUN_UNTIL = "“Step and run until” can run to a chosen event, such as a hint being stored.";
    SHARE =
        "Share copies a link that contains the whole run. “Save as a file” also saves its \
         branches. To load a file, open “Script and files” under Tools, or drop it on the page. \
         Reloading the page keeps the run.";
    DARE =
        "“Find a counterexample” simulates random runs with your settings until one shows the \
         anomaly that you choose.";
    HUES = "Each version of the selected key has its own colour and letter (A, B, C).";
    TIME =
        "Messages take milliseconds, while hinted handoff takes seconds. Automatic speed slows \
         down near events and fast-forwards through idle periods and long workloads. The playback bar \
         also offers fixed speeds.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod root_cause;

    copies_destroyed(version, nodes) =
        "Version {version} was acknowledged by {nodes}. Disk faults destroyed every copy of it.";
    too_few_nodes(quorum, needed) =
        "{quorum} = {needed} nodes must respond in time. Even with fallbacks, too few did.";
    without_ring(node) = "{node} was wiped and serves no requests until it has fetched the ring.";
}

texts! {
    #[deprecated = "One warning now covers all timeouts."]
    mod mismatch;

    replica_timeout(short, trip, answer_within, deadline) = "Most round trips to replicas take longer than {short} (about {trip}), so nodes that are up time out. Try replica-timeout={answer_within} deadline={deadline}.";
    client_timeout(short, trip, better) = "Most requests take longer than client-timeout={short} (about {trip}). Try client-timeout={better}.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod client_card;

    CONTEXTS = "Contexts";
    LIBRARY = "Client library";
    NO_CONTEXTS = "None: this client has not read or written yet.";
    SAW_NOTHING = "key not found";
    saw(versions) = "covers {versions}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod eyes;

    BLIND = "Gaps in its local view";
    NOT_BLIND = "None.";
    SEE_AS = "Show its local view";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod faults;

    JOIN = "Join";
    LEAVE = "Leave";
    MEMBER = "member";
    MEMBERS = "Members";
    MEMBERS_ABOUT =
        "A change is submitted to one node and spreads by gossip. Use Remove for a node that has \
         failed permanently.";
    NEW_MACHINE = "new node";
    PROCESSES = "Processes";
    PROCESSES_ABOUT =
        "A crash stops the process; data on disk survives. See “More” for other faults.";
    REMOVE = "Remove";
    replace_label(dead, new) = "Replace with {new}: {dead}";
    zone(zone) = "Zone {zone}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod node_card;

    HINTS_IT_KEEPS = "Hints for other nodes";
    ITS_STORAGE = "Stored";
    MEMBERSHIP = "Membership";
    NOBODY = "None.";
    NONE = "None.";
    NOTHING = "Nothing.";
    NOTHING_STORED = "Nothing.";
    NOT_USUAL = "Faults";
    OWNS = "Owns";
    WHAT_IT_WAITS_FOR = "Timers and disk";
    WHOM_IT_BELIEVES_DOWN = "Suspected nodes";
    deadline(request) = "{request} times out";
    handover(request) = "forwarding timeout for {request}";
    share(whole, tenths) = "{whole}.{tenths}% of the ring";
    silence(request) = "replica timeout for {request}";
    since(node, time) = "{node} since {time}";
    stragglers(request) = "read repair after {request}";
    timer_at(what, time) = "{what} at {time}";
    unknown(id) = "This run has no {id}.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod form;

    N_IS = "N = ";
    N_IS_NODES = "the number of nodes, ";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod meter;

    NONE_TOOK = "None took";
    ONE_MS = "1 ms";
    OVER_TARGET = " (over 300 ms)";
    SORT = "Request";
    ended(ended) = "{ended} completed";
    of_them_failed(failed) = ", {failed} of them failed or timed out";
    percentiles(p50, p99, p999, missed) =
        "p50 {p50}, p99 {p99}, p99.9 {p999}. {missed} longer than the paper’s 300 ms SLA.";
    some_took(missed) = "{missed} took";
}
