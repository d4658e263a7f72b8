//! What people act with.

texts! {
    /// Put, get and delete.
    mod client;

    VIA = "Send to";
    ANY_NODE = "any node";
    R_FOR_GET = "R for get";
    W_FOR_PUT = "W for put";
    BLIND_WRITE = "Blind write";
    is_down(node) = "{node} (down)";
    BLIND_WRITE_ABOUT = ": sends no context, so it can create siblings.";
}

texts! {
    /// What a client did.
    mod operations;

    older(older) = "and {older} more in the log.";
}

texts! {
    /// Merging siblings.
    mod siblings;

    THE_MERGED_VALUE = "Merged value";
    PUT_BACK = "Put merged value";
    too_long(long) = "{long}: shorten it.";
}

texts! {
    /// Processes, members, cuts.
    mod faults;

    CRASH = "Crash";
    crash_zone(zone) = "Crash zone {zone}";
    RESTART = "Restart";
    restart_zone(zone) = "Restart zone {zone}";
    replace_with(new) = "Replace with {new}";
    WHICH_MESSAGES_STOP = "Messages to block";
    CUT_ABOUT = "Unselected clients can still reach all nodes.";
    NETWORK = "Network";
    WHOM_TO_CUT = "Isolate from the other nodes";
    BOTH_WAYS = "both directions";
    ONLY_SENT = "outgoing only";
    ONLY_RECEIVED = "incoming only";
    CUT = "Partition";
    HEAL_ALL = "Heal all";
    NOTHING_CUT = "No network partition.";
    links_cut(links) = "{links} blocked.";
    NOBODY_CHOSEN = "Select at least one node or client to isolate.";
    ALL_CHOSEN = "All nodes are selected: leave at least one out.";
}

texts! {
    /// Cutting by hand.
    mod hand;

    BY_HAND = "Draw a partition";
    ABOUT = "Draw a line across the ring, or around nodes.";
    NOBODY = "No node is inside: draw around the nodes to isolate.";
    EVERYBODY = "All nodes are inside: leave one out.";
    WHICH = "Direction to block";
    ONLY_WHAT_THEY_SEND = "outgoing only";
    ONLY_WHAT_IS_SENT = "incoming only";
    NOBODY_MARKED = "No node is marked: press X on a node, or draw around some nodes.";
    marked(these) = "Marked: {these}.";
    cut_off(these) = "Isolate {these}";
    cut_off_many(count) = "Isolate all {count}";
}

texts! {
    /// A single link, one way.
    mod one_link;

    TITLE = "Single link (one direction)";
    FROM = "From";
    TO = "To";
    LATENCY = "Link latency";
    LATENCY_ABOUT = "For example, constant-50ms. Leave empty to use the network setting.";
    LOSS = "Link loss rate";
    SHARE_ABOUT = "From 0 to 0.9. Leave empty to use the network setting.";
    COPIES = "Link duplication rate";
    CHANGE = "Change this link";
    CUT = "Block link";
    HEAL = "Heal link";
    AS_ALL = "Reset link";
    TWO_ENDS = "Choose two different endpoints.";
    IS_CUT = " It is blocked.";
    is_as_all(from, to, cut) = "{from} to {to} uses the network settings.{cut}";
}

texts! {
    /// Every command of a node, or of all.
    mod menu;

    EVERY_COMMAND = "All commands";
    COMMAND = "Command";
    WHAT_FOLLOWS = "Arguments";
    DO_IT = "Execute";
    THE_END = "the end of the input";
    more_for(id) = "More for {id}";
    MORE = "More";
    about(id) = "Actions for {id}";
    expected_found(expected, found) = "Expected {expected}, found {found}.";
    syntax(args) = "Script syntax: {args}";
}

texts! {
    /// Settings: the label, what it does, and the paper's value.
    mod settings;

    CLUSTER = "Cluster";
    REQUESTS = "Requests";
    NETWORK = "Network";
    WHO_SEEMS_DOWN = "Failure detection";
    INTERVALS = "Intervals";
    BACKGROUND = "Background tasks";
    N = "N";
    N_ABOUT =
        "Replicas per key. A change spreads by gossip and takes effect once the new replicas have \
         the data.";
    N_PAPER = "In the paper (section 6): typically 3.";
    R = "R";
    R_ABOUT = "Replicas that must respond before a read succeeds.";
    R_PAPER = "In the paper (section 6): typically 2.";
    W = "W";
    W_ABOUT = "Replicas that must acknowledge before a write succeeds. In a sloppy quorum, hints count too; in Cassandra they do not.";
    W_PAPER = "In the paper (section 6): typically 2.";
    MODE = "Quorum";
    MODE_ABOUT =
        "Which responses count toward R and W. A sloppy quorum uses the first N healthy nodes, \
         including fallbacks.";
    MODE_PAPER = "In the paper (section 4.6): sloppy.";
    NOT_FOUND = "“Not found” responses";
    NOT_FOUND_ABOUT = "How a read treats the replicas that do not have the key.";
    NOT_FOUND_PAPER = "Not specified in the paper; by default they count.";
    COORDINATOR = "Coordinator";
    COORDINATOR_ABOUT =
        "Which node coordinates a write. The node that the client contacted may be outside the \
         preference list.";
    COORDINATOR_PAPER = "In the paper (sections 4.5, 5, 6.4): any, first or fastest. Default: any.";
    CLIENT_TIMEOUT = "Client timeout";
    CLIENT_TIMEOUT_ABOUT = "How long a client waits for a response.";
    CLIENT_TIMEOUT_PAPER = "Not specified in the paper; default: 250ms.";
    RETRIES = "Retries";
    RETRIES_ABOUT = "How many times a client retries after a timeout, from 0 to 5.";
    RETRIES_PAPER = "Not specified in the paper; default: 0.";
    LATENCY = "Latency";
    LATENCY_ABOUT =
        "One-way message latency: constant-5ms, uniform-1ms-9ms, lognormal-4ms-15ms (median, 99th \
         percentile), exponential-6ms or pareto-1ms-2.5, with an optional tail, as in \
         constant-5ms+0.01-constant-50ms. On a slow network, also raise “Replica timeout” and \
         “Quorum timeout”.";
    LATENCY_PAPER = "Not specified in the paper; default: lognormal-4ms-15ms.";
    ZONE_LATENCY = "Latency between zones";
    ZONE_LATENCY_ABOUT =
        "A distribution such as lognormal-40ms-60ms, or “same” to use the latency within a zone.";
    ZONE_LATENCY_PAPER = "In the paper (section 4.6): data centres, no figures. Default: same.";
    LOSS = "Loss rate";
    LOSS_ABOUT = "Fraction of messages that are lost, from 0 to 0.9.";
    LOSS_PAPER = "Default: 0.";
    COPIES = "Duplication rate";
    COPIES_ABOUT = "Fraction of messages that are delivered twice, from 0 to 0.9.";
    COPIES_PAPER = "Default: 0.";
    LATE = "Duplicate delay";
    LATE_ABOUT = "Maximum extra delay of a duplicate message, from 0s to 60s.";
    LATE_PAPER = "Default: 0s.";
    CORRUPTION = "Corruption rate";
    CORRUPTION_ABOUT = "Fraction of messages with a flipped bit, from 0 to 0.9.";
    CORRUPTION_PAPER = "Default: 0.";
    CHECKSUMS = "Checksums";
    CHECKSUMS_ABOUT = "Whether receivers detect and discard corrupted messages.";
    CHECKSUMS_PAPER = "Default: on.";
    CAPACITY = "Link capacity";
    CAPACITY_ABOUT =
        "Maximum messages in flight per link, or “any” for no limit. Excess messages are dropped.";
    CAPACITY_PAPER = "Default: any.";
    DETECTOR = "Failure detector";
    DETECTOR_ABOUT =
        "A node suspects a peer when a request to it times out, or with phi accrual after 19 \
         missed heartbeats. The faulty detectors show that safety does not depend on suspicions.";
    DETECTOR_PAPER = "In the paper (section 4.8.3): from failed messages. Default: timeouts.";
    ANSWER_WITHIN = "Replica timeout";
    ANSWER_WITHIN_ABOUT =
        "How long a coordinator waits for a replica before suspecting it and trying a fallback.";
    ANSWER_WITHIN_PAPER = "Not specified in the paper; default: 25ms.";
    PROBE_EVERY = "Probe interval";
    PROBE_EVERY_ABOUT =
        "Interval between pings to a suspected node. With phi, also the heartbeat interval: a \
         failed node is suspected after 18 to 20 intervals.";
    PROBE_EVERY_PAPER = "In the paper (section 4.8.3): periodically. Default: 500ms, so phi takes about 9.5s.";
    HINT_SCAN_EVERY = "Hint delivery interval";
    HINT_SCAN_EVERY_ABOUT = "Interval between attempts to deliver hints.";
    HINT_SCAN_EVERY_PAPER = "In the paper (section 4.6): periodically. Default: 2s.";
    EXCHANGE_EVERY = "Anti-entropy interval";
    EXCHANGE_EVERY_ABOUT = "Interval between Merkle tree comparisons, such as 5s, or “off”.";
    EXCHANGE_EVERY_PAPER = "Not specified in the paper (4.7); default: 5s.";
    GOSSIP_EVERY = "Gossip interval";
    GOSSIP_EVERY_ABOUT = "Interval between gossip rounds while a membership update is spreading. A node forwards a new update after a tenth of this time.";
    GOSSIP_EVERY_PAPER = "In the paper (section 4.8.1): every second.";
    TRANSFER_RETRY = "Transfer retry interval";
    TRANSFER_RETRY_ABOUT =
        "How long a node waits before retrying an unacknowledged range transfer.";
    TRANSFER_RETRY_PAPER = "Not specified in the paper (4.9); default: 500ms.";
    FLUSH_EVERY = "Flush interval";
    FLUSH_EVERY_ABOUT =
        "Maximum time that a write stays in the write buffer, if the engine has one.";
    FLUSH_EVERY_PAPER = "In the paper (section 6.1): periodically. Default: 1s.";
    RING_POLL_EVERY = "Ring polling interval";
    RING_POLL_EVERY_ABOUT = "Interval at which a coordinating client library polls the ring.";
    RING_POLL_EVERY_PAPER = "In the paper (section 6.4): 10 seconds.";
    TOMBSTONE_LIFE = "Tombstone collection interval";
    TOMBSTONE_LIFE_ABOUT = "Interval between attempts to garbage-collect a tombstone.";
    TOMBSTONE_LIFE_PAPER = "The paper has no deletes; default: 10s.";
    BACKGROUND_SLICES = "Background tasks per second";
    BACKGROUND_SLICES_ABOUT =
        "How many handoffs, anti-entropy rounds and transfers may start per second, up to 10000.";
    BACKGROUND_SLICES_PAPER = "Not specified in the paper (6.5); default: 128.";
    FOREGROUND_TARGET = "Disk latency target";
    FOREGROUND_TARGET_ABOUT =
        "Background tasks are throttled while the p99 disk latency exceeds this.";
    FOREGROUND_TARGET_PAPER = "In the paper (section 6.5): 50 ms.";
    HEALTH_WINDOW = "Monitoring window";
    HEALTH_WINDOW_ABOUT = "The period over which disk latency is measured.";
    HEALTH_WINDOW_PAPER = "In the paper (section 6.5): 60 seconds.";
    RING = "Partitioning";
    STRATEGY = "Strategy";
    STRATEGY_1 = "1: T tokens, partition by token";
    STRATEGY_2 = "2: T tokens, equal partitions";
    STRATEGY_3 = "3: Q/S tokens, equal partitions";
    TOKENS = "Tokens";
    PARTITIONS = "Partitions";
    CHANGE_STRATEGY = "Change the strategy";
    DEADLINE = "Quorum timeout";
    DEADLINE_ABOUT = "How long a coordinator waits for R or W responses.";
    DEADLINE_PAPER = "Not specified in the paper; default: 60ms.";
    VERSIONS = "Reconciliation";
    VERSIONS_ABOUT =
        "Dotted version vectors keep all concurrent writes. The paper's plain vector clocks can \
         lose one of two puts with the same context. Last write wins keeps no siblings.";
    VERSIONS_PAPER = "In the paper (sections 4.4, 6): vector clocks, or timestamps.";
    ENGINE = "Storage engine";
    ENGINE_ABOUT =
        "With a write buffer, one of N replicas writes durably and the others flush later. An \
         append-only log is replayed after a crash.";
    ENGINE_PAPER = "In the paper (sections 5, 6.1): pluggable, with an optional write buffer. Default: memory.";
    DRIVEN = "Coordinated by";
    DRIVEN_ABOUT = "Who sends a request to the replicas and waits for the quorum.";
    DRIVEN_PAPER = "In the paper (section 6.4): both. Default: server.";
}

texts! {
    /// A workload.
    mod load;

    ABOUT =
        "Clients send random gets, puts and deletes, starting at the current time. Their \
         latencies appear here.";
    CLIENTS_ABOUT = "c1, c2, ... take turns; at most 64.";
    RATE = "Operations per second";
    RATE_ABOUT = "Mean rate across all clients.";
    READS = "Read fraction";
    READS_ABOUT = "From 0 to 1.";
    KEYS_ABOUT = "k1, k2, ...; at most 1000.";
    SKEW_ABOUT = "Zipf exponent. 0: uniform. 1: k1 is used twice as often as k2.";
    LENGTH = "Duration";
    LENGTH_ABOUT = "“unlimited”, or a duration such as 10s with at most 5000 operations.";
    DELETES = "Delete fraction";
    DELETES_ABOUT = "The fraction of writes that are deletes, from 0 to 1.";
    START = "Start";
    expected_one_value(hint) = "Expected one value. {hint}";
    CLIENTS = "Clients";
    KEYS = "Keys";
    SKEW = "Key popularity skew";
}

texts! {
    /// The search for a counterexample.
    mod search;

    ABOUT =
        "Choose an anomaly. The search simulates random runs with your settings until it occurs, \
         then minimizes that script and opens it at the anomaly.";
    GOALS = "Goal";
    TROUBLES = "Faults to inject";
    NO_TROUBLES = "No faults";
    means(troubles, bound) = "{troubles}; at most {bound} runs";
    BOUND = "Maximum runs";
    BOUND_HINT = "From 1 to 100,000.";
    BAD_BOUND = "Expected a whole number from 1 to 100000.";
    START = "Search";
    PROGRESS = "Runs tried";
    SHRINKING = "Found. Minimizing the script.";
    nothing_to_find(sum, n) =
        "R + W = {sum} does not exceed N = {n}, so any read may be stale. Raise R or W under \
         “Settings” first.";
    progress(tried, bound, rate) = "{tried} of {bound} runs, {rate} per second";
    not_found(bound) =
        "Not found in {bound}. It may still be possible: try more runs or more faults.";
    stopped(tried) = "Stopped after {tried}: not found.";
    found(tried) = "Found in run {tried}. Undo (Ctrl Z) returns to your own run.";
    title(sought) = "{sought}: a counterexample";
}

texts! {
    /// What that search looks for.
    mod goal;

    STALE_READ = "A stale read although R + W > N";
    STALE_READ_ABOUT = "A read misses a write that was acknowledged before the read began.";
    THREE_SIBLINGS = "Three siblings";
    THREE_SIBLINGS_ABOUT = "A read returns three concurrent versions.";
    LOST_WRITE = "An acknowledged write is lost";
    LOST_WRITE_ABOUT = "A put succeeded, but no disk stores that version or a descendant of it.";
    LOST_HINT = "A hint is lost";
    LOST_HINT_ABOUT = "The fallback loses its disk before the hint is delivered.";
    RISEN_VALUE = "A deleted value reappears";
    RISEN_VALUE_ABOUT = "A delete succeeded, but a later read returns the deleted value.";
}

texts! {
    /// What may happen in it.
    mod trouble;

    CRASHES = "Crashes";
    CRASHES_ABOUT = "nodes crash and restart";
    LINKS = "Links";
    LINKS_ABOUT = "temporarily partitioned, one-way, slow, lossy or congested";
    MESSAGES = "Single messages";
    MESSAGES_ABOUT = "lost, delayed or duplicated";
    MACHINES = "Machines";
    MACHINES_ABOUT = "pauses, slowdowns, clock skew or full disks";
    DISKS = "Disks";
    DISKS_ABOUT = "wiped, corrupted, or restored from a backup";
}

texts! {
    /// A new run.
    mod new_run;

    NODES = "Nodes";
    NODES_ABOUT = "From 1 to 64.";
    SEED = "Seed";
    SEED_ABOUT = "Determines all randomness: the same seed gives the same run.";
    STORAGE = "Storage";
    USUAL = "3, 2, 2: default";
    READ_ENGINE = "R = 1, W = N: fast reads";
    NEVER_REFUSE = "W = 1: highest write availability";
    STRATEGY_ABOUT = "How the ring is partitioned: T tokens per node, Q partitions, S nodes.";
    TOKENS_ABOUT = "T, the virtual nodes per node in strategies 1 and 2.";
    PARTITIONS_ABOUT = "Q in strategies 2 and 3, a power of two.";
    WEIGHTS = "Weights";
    WEIGHTS_ABOUT = "Relative capacities (default 1), such as n1: 2, n4-n6: 3.";
    ZONES = "Zones";
    ZONES_ABOUT = "Replicas are spread across zones, such as east: n1-n3, west: n4 n5.";
    PRESET = "N, R, W preset";
    PRESET_ABOUT = "Configurations from section 6 of the paper.";
    AS_BELOW = "custom";
    START = "Start new run";
}

texts! {
    /// The run as text.
    mod run_text;

    ABOUT =
        "The same script always produces the same run. To write your own, begin with the line \
         “setup textbook”, which is the cluster of free play.";
    TEXT_OF_THE_RUN = "Script of this run";
    line_column(line, column) = "Line {line}, column {column}: ";
    expected_found(expected, found) = "expected {expected}, found {found}.";
    APPLY = "Apply";
    BACK_TO_THE_RUN_SHOWN = "Discard edits";
}

texts! {
    /// Wrong fields.
    mod form;

    KEY_MISSING = "Enter a key, such as cart.";
    not_whole(letter, n) = "{letter} must be a whole number from 1 to N = {n}";
    missing(letter, n) = "{letter} is required: enter a number from 1 to {n}.";
    expected(expected) = "Expected {expected}.";
    too_few_nodes(most, nodes) = "N can be at most {most}: the cluster has {nodes}.";
    too_many_primaries(n) = "A quorum cannot require more than N = {n} primary replicas.";
    labelled(label, error) = "{label}: {error}";
}
