//! What is said of run texts, links and files.

texts! {
    /// Links that hold a run.
    mod link;

    differs(version, seconds) =
        "This run was recorded with version {version}. In this version it diverges after \
         {seconds} s.";
    may_differ(version) =
        "This run was recorded with version {version}. It may differ in this version.";
    too_long(long) = "Cannot create a link: {long}.";
    no_such_run(name, names) = "There is no example “{name}”. Available examples: {names}.";
    not_opened(wrong) = "This link cannot be opened: {wrong}. The current run is unchanged.";
    T_PART = "t (simulation time)";
    EYES_PART = "eyes (a node)";
    BY_PART = "by (recording information)";
    run_too_long(characters, most) =
        "this run needs {characters} characters and the limit for a link is {most}; save it as a \
         file instead";
    link_too_long(characters, most) =
        "the link has {characters} characters and the limit is {most}";
    other_version(version, ours) =
        "the link has format version {version}, but this playground reads version {ours}";
    too_large(most) = "the link decompresses to more than {most} bytes";
    no_run(error) = "the link contains no valid script: {error}";
    wrong_part(part) = "the link has an invalid parameter: {part}";
    DAMAGED = "the link is truncated or corrupted; copy it again";
}

texts! {
    /// Why a line was rejected; follows “rejected:”.
    mod refused_row;

    no_such_node(node) = "there is no {node}";
    is_down(node) = "{node} is down";
    is_up(node) = "{node} is up";
    in_two_groups(endpoint) = "{endpoint} is in two groups";
    no_context(request) = "{request} has returned no context";
    NOTHING_SEEN = "the client has not read the key: get it first";
    number_taken(request) = "{request} is already in use";
    TOO_MANY_PUTS = "the key has reached the limit of 2000 puts";
    only_engine(engine) = "this requires engine={engine}";
    nothing_stored(node) = "{node} has no intact replica of the key";
    nothing_under_way(node) = "{node} has no write in progress";
    no_such_zone(zone) = "there is no zone {zone}";
    already_so(node) = "{node} is already in that state";
    no_backup(node) = "there is no backup of {node}: take a snapshot first";
    member(node) = "{node} is already a member, or is joining";
    no_member(node) = "{node} is not a member, or is joining or leaving";
    too_few_left(n) = "the cluster would have fewer than n={n} members";
    NO_RING = "the ring is too small for these nodes and weights";
    SAME = "that configuration is already in effect or pending";
}

texts! {
    /// Lines of a run that did nothing.
    mod idle;

    no_fact(line, until) =
        "“{line}” had no effect: no matching protocol event occurred by {until}.";
    no_field(line, fact, name, known) =
        "“{line}” had no effect: {fact} has no field {name}. Its fields are: {known}.";
    no_message(line) = "“{line}” had no effect: no matching message was in flight then or later.";
    behind_the_end(line, until) = "“{line}” had no effect: the run ends earlier, at {until}.";
}

texts! {
    /// What a run's text should have where it has something else; behind “expected”.
    mod script;

    END_OF_LINE = "the end of the line";
    NOTHING = "empty input";
    WHOLE_MICROSECONDS = "a time in whole microseconds";
    NOTHING_MORE = "the end of the line";
    NODE = "a node, such as n3";
    OTHER_NODE = "another node, such as n3";
    ZONE = "the name of a zone, such as east";
    ENDPOINT = "a node or a client, such as n3 or c1";
    REQUEST = "a request, such as c1.2";
    BYTES = "a number of bytes, such as 12";
    TIME = "a time, such as 25ms";
    at_most(most) = "at most {most}";
    slowness(most) = "a slowdown factor from 1 to {most}";
    CLOCK = "a clock offset of at most a day, such as +2s or -25ms";
    drift(most) = "drift=PPM, from -{most} to {most}";
    PLACE_IN_TIME = "a simulation time, such as 2s or 2.0004s+3";
    KEY = "a key, such as cart or \"shopping list\"";
    key_within(most) = "a key of at most {most} bytes";
    VALUE = "a value in quotes, such as \"milk\"";
    value_within(most) = "a value of at most {most} bytes";
    message_kind(kinds) = "a message type: {kinds}";
    CLOSING_QUOTE = "a closing quote";
    ESCAPE = "a JSON escape, such as \\n or \\u00e9";
    WORD = "a word of letters, digits and _.+=-, or text in quotes";
    DECIMAL_POINT = "a decimal point, as in 0.05";
    ENCODING = "UTF-8 text (save the file with this encoding)";
    OR = " or ";
    did_you_mean(found, meant) = "{found} is not recognized, did you mean {meant}?";
    at(line, column, said) = "line {line}, column {column}: {said}";
    weights(most) = "nodes and their weights from 1 to {most}, such as \"n1: 2, n4-n6: 3\"";
    only_once(what) = "{what} only once";
    LATENCIES =
        "message types or links and their latencies, such as \"write: exponential-6ms, n1 to n3: \
         constant-40ms, read n1 to n2: constant-9ms\"";
    whole_number(least, most) = "a whole number from {least} to {most}";
    WORKLOAD = "clients=3, rate=20, reads=0.5, keys=5, skew=1, length=10s, deletes=0.1 or off";
    EACH_FIELD_ONCE = "each field once";
    workload_within(most) = "rate x length of at most {most} operations";
    CAPACITY = "any, or a number of messages from 1 to 65535";
    not_n(expected) = "a setting other than N (use the replicas command to change N): {expected}";
    not_ring(expected) = "a setting (use the strategy command to change the ring): {expected}";
    not_changing(name, expected) =
        "a setting that can change during a run ({name} is fixed at setup): {expected}";
    number(from, to) = "a number from {from} to {to}";
    SEEDS = "up to 8 nodes, such as \"n1 n2\"";
    number_to_n(n) = "a number from 1 to N = {n}";
    number_to_nodes(nodes) = "a number from 1 to the number of nodes, {nodes}";
    at_most_n_primaries(n) = "at most N = {n} primaries";
    nodes(nodes) = "nodes from n1 to n{nodes}";
    every_node(nodes) = "every node from n1 to n{nodes}";
    of_nodes(nodes) = "limited to nodes from n1 to n{nodes}";
    at_least_nodes(nodes) = "at least the number of nodes, {nodes}";
    at_least_weights(weights) = "at least {weights}, the sum of the weights";
    ANOTHER_KEY = "another key";
    LINK_RULE = "latency=constant-5ms, loss=0.05 or duplicates=0.05";
    weight(most) = "a weight from 1 to {most}";
    JOIN = "weight=2, zone=east or via NODE";
    N = "N, a number from 1 to 64";
    STRATEGY = "a strategy: 1, 2 or 3";
    ring_field(takes) = "{takes}=NUMBER or via NODE";
    VERB = "put, get or delete";
    PUT_OPTION = "via NODE, context none, context forged, context of REQUEST, w=2 or mode=strict";
    GET_OPTION = "via NODE, r=2, mode=strict or not-found=waits";
    CONTEXT = "none, forged, or of REQUEST";
    fact_field(names) = "NAME=VALUE, such as {names}";
    to_be(field, expected) = "{field} to be {expected}";
    check(known) = "CHECK or CHECK=STATUS: {known}";
    run_within(most) = "a script of at most {most} bytes";
    NUMBERED_OPERATION = "an operation with a request ID, such as c1.2";
    SETUP = "only one `setup` line, above all commands (`set` changes a setting later)";
    LINE = "a command, such as put, get, crash, restart, partition, heal or set";
    EXPECT = "an `expect` line or the end of the script (commands go before `until` and `expect`)";
    VERSION = "1, the script format version that this playground reads";
    at_most_commands(most) = "at most {most} commands";
    FREE_NUMBER = "an unused request number";
    LATENCY =
        "constant-5ms, uniform-1ms-9ms (minimum, maximum), lognormal-4ms-15ms (median, 99th \
         percentile), exponential-6ms (mean) or pareto-1ms-2.5 (minimum, shape from 0.5 to 100), \
         with durations from 1us to 60s; optionally a tail and its probability, as in \
         pareto-235us-10+0.0878-exponential-602us";
    LOW_END = "a minimum that does not exceed the maximum";
    MEDIAN = "a median that does not exceed the 99th percentile";
    P99 = "a distribution whose 99th percentile is at most 60s";
    TAIL_SHARE = "a tail probability between 0 and 1, such as 0.0878";
    NOTHING_BEHIND_SHOW = "nothing after the show line";
    NAME = "a name";
    BRANCH = "the name of a branch";
    BRANCH_ABOVE = "the name of a branch defined earlier";
    FREE_NUMBER_IN_BRANCH = "a request number that is unused in this branch";
    ONE_MORE = "one more";
    SHOW_PART = "key=KEY, pick=NAME, such as pick=n3, or eyes=NODE, such as eyes=n3";
    at_least_one_act(branch) = "at least one action in branch {branch}";
    wrong(line, column, expected, found) =
        "line {line}, column {column}: expected {expected}, found {found}";
    ZONES = "zones and their nodes, such as \"east: n1-n3, west: n4 n5\"";
    CLIENT_ZONES = "zones and their clients, such as \"east: c1 c2, west: c3\"";
    POSITIVE = "greater than zero";
    duration_within(from, to, example) = "a duration from {from} to {to}, such as {example}";
    SHARE = "a fraction from 0 to 1, such as 0.5";
    RATE = "a rate from 0 to 0.9, such as 0.05";
    LENGTH = "a duration from 1us to 60s, such as 25ms";
    length_or(latency) = "a duration, such as 1ms, or a distribution: {latency}";
    POWER_OF_TWO = "a power of two from 2 to 1024";
    DURATION = "a time with its unit, such as 2s, 25ms or 300us";
    NUMBER_OF_NODES = "a node count of at least 1";
}

texts! {
    /// Errors about the standard terms in scripts; behind “expected”.
    #[doc(hidden)]
    mod terms;

    EVENT = "a protocol event, such as hint-stored or suspected";
    or_level(number) = "{number}, or one, quorum or all";
    LOCAL_LEVEL = "one, quorum or all (mode=local-quorum counts them within a zone)";
    unmodelled_level(level) = "a number, one, quorum or all ({level} is not modelled)";
    client(most) = "a client (clients are called c1, c2 and so on, up to c{most})";
    REQUEST = "a request number of at least 1, as in c1.1";
    command_first(node) = "the command before its node, as in `crash {node}`";
    default(name, value) = "the default {name}={value}";
    only_in_set(setting) = "a field of the setup (write this one as `at 0s set {setting}`)";
    new_name(node) =
        "a new name for the replacement (to rebuild {node} under its own name, use `wipe {node}`, \
         `restart {node}` and `repair {node}`)";
}

texts! {
    /// Results of the checks of membership changes, manual repairs and the hint settings. A remedy
    /// follows a semicolon; a text without one describes a bug.
    #[doc(hidden)]
    mod operation;

    A_NODE = "a node";
    down(node) =
        "the change waits for {node}, which is down; restart {node}, or give it up with `remove \
         {node}`";
    faulty(node) =
        "the change waits for {node}, which is paused, slow, full or partitioned; end that fault";
    NETWORK = "the change is held up by blocked links or lost messages; heal the links and stop the loss";
    transferring(node) = "the change waits for {node}, which is transferring its ranges; run longer";
    uninformed(node) = "the change waits for {node}, which has not heard of it yet; run longer";
    SPREADING = "the members have not all confirmed the change yet; run longer";
    lost(node) = ["{node} accepted the change, but it was lost in a crash or wipe before it spread", "issue it again"];
    NEVER_TRANSFERRED = "the range transfer did not finish although the cluster is healthy";
    NEVER_INFORMED = "gossip did not deliver the change although the cluster is healthy";
    NEVER_COMPLETED = "the change did not complete although every member knows it and is healthy";
    NOT_SPREAD = "the change did not spread from the node that stored it although a seed is up";
    ignored(node) = "{node} neither recorded nor rejected the change";
    not_in_ring(node) = "the change is in effect on {node} but missing from its ring";
    wrongly_rejected(why) = "the change was rejected for a reason that no node's ring supports: {why}";
    repair_missed(repairer, node) =
        "the repair of {repairer} reported success although {node} still lacks the write";
    repair_running(node) = "the repair of {node} was not checked, because it is still running; run longer";
    repair_abandoned(node) =
        "the repair of {node} was not checked, because a crash interrupted it; repeat `repair \
         {node}`";
    repair_failed(node, at) =
        "the repair of {node} was not checked, because it failed at {at}; repeat `repair {node}` \
         once {at} is healthy";
    repair_disturbed(node) =
        "the result of the repair of {node} was not checked, because the membership changed \
         meanwhile; repeat `repair {node}`";
    windows(count) = {
        1 => "the hint window of 1 hint whose primary was not a member",
        _ => "the hint window of {count} hints whose primary was not a member",
    };
    rejections(count) = { 1 => "the reason for 1 rejection", _ => "the reasons for {count} rejections" };
    hint_while_off(node) = "a hint for {node} was sent although hinted handoff is off";
    hint_after_window(node, window) =
        "a hint for {node} was sent although it had been down for longer than \
         max-hint-window={window}";
}
