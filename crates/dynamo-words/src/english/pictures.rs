//! What stands in the pictures: the ring and the message diagram.

texts! {
    /// The stage and the bar over it.
    mod stage;

    IS_CUT = ", the network is partitioned";
    ring(name, up, all, cut) = "The ring{name}: {up} of {all} nodes are up{cut}";
    of_run(name) = " of “{name}”";
}

texts! {
    /// What stands on the ring, as it is read out and when it is pointed at.
    mod ring;

    for_owner(owner) = "for {owner}";
    place(count) = {
        n if n % 10 == 1 && n % 100 != 11 => "{count}st",
        n if n % 10 == 2 && n % 100 != 12 => "{count}nd",
        n if n % 10 == 3 && n % 100 != 13 => "{count}rd",
        _ => "{count}th",
    };
    LOOKS_THROUGH_ITS_HINTS = "scans for hints to deliver";
    STORES_ITS_WRITE_BUFFER = "flushes its write buffer";
    COMPARES_TREES = "starts anti-entropy";
    timer(node, does) = "{node} {does} when this timer expires";
    DOWN = "down";
    primary(place, key) = "{place} in the preference list of {key}";
    not_primary(key) = "not a primary replica of {key}, possible fallback";
    holds_nothing_of(key) = "stores no version of {key}";
    holds_version(only) = "stores version {only}";
    holds_versions(all) = "stores siblings {all}";
    keeps_hints_for(owners) = "stores hints for {owners}";
    suspects(suspects) = "suspects {suspects}";
    suspected_by(believers) = "suspected by {believers}";
    key(key, names) = "Position of the key {key}. Clockwise from it: {names}";
    client(client) = "{client}: a client";
    client_with_request(client, request) = "{client}: a client. {request}";
    deadline(node, id) = "{id} times out on {node} when this timer expires";
    ONLY_IN_ITS_WRITE_BUFFER = ", not flushed";
    replica(node, held, key, buffered) = "{node} stores {held} of {key}{buffered}";
    hint(node, name, owner) = "Hint: {node} stores {name} for {owner}";
    hints(node, many, owner) = "Hints: {node} stores {many} keys for {owner}";
    reads(request, key) = "{request} reads {key}";
    deletes(request, key) = "{request} deletes {key}";
    writes(request, key, value) = "{request} writes {key} = {value}";
    GOSSIPS = "gossips";
    suspicion(node, other) = "{node} suspects that {other} is down";
    transfer(from, ranges, to) = "{from} transfers {ranges} to {to}";
    transfer_done(from, ranges, to) = "{from} has transferred {ranges} to {to}";
}

texts! {
    /// Messages on their way.
    mod flight;

    to_be_deleted(key) = " {key} (delete)";
    crowd(flights) = "{flights} messages in flight";
    crowd_links(all) = " on {all} links";
    messages_from_to(count, from, to) = "{count} messages from {from} to {to}";
    with(versions) = " with {versions}";
    of(key) = " of {key}";
    message(what, about, with, from, to) = "{what}{about}{with}, {from} to {to}";
    copy(message) = "{message} (duplicate)";
}

texts! {
    /// Cuts of the network.
    mod cut;

    client(client, nodes) = "{client} is partitioned from {nodes}";
    press_to_heal(groups, others) = "{groups}{others} Press to heal the network.";
    two_sides(a_names, b_names) =
        "Network partition: {a_names} on one side, {b_names} on the other.";
    groups(groups, all) = "The network is partitioned into {groups} groups: {all}.";
    from_to(from, listed) = "from {from} to {listed}";
    nothing_passes(told) = "Messages are dropped {told}.";
    HEAL = "Heal";
}

texts! {
    /// What befalls a machine, and its signs beside a node.
    mod machine;

    pause(node) = "{node} is paused. Its incoming messages are queued.";
    resume(node) = "{node} resumes and processes its queued messages and timers.";
    usual_speed(node) = "{node} returns to normal speed.";
    slow(node, times) =
        "{node} processes data {times} times slower but still responds to pings on time.";
    clock_right(node) = "{node}'s clock is no longer skewed.";
    clock_wrong(node, drift) = "{node}'s clock is skewed by {drift}.";
    fill(node) = "{node}'s disk is full.";
    free(node) = "{node}'s disk has free space again.";
    snapshot(node) = "{node}'s disk is backed up.";
    reuse(node) = "{node} will reuse its process identity after the next restart.";
    ITS_PROCESS_STANDS_STILL = "its process is paused";
    is_slow(times) = "it processes data {times} times slower";
    DISK_FULL = "disk full";
    ITS_DISK_IS_FULL = "its disk is full";
    its_clock_is_wrong(drift) = "its clock is skewed by {drift}";
    IS_CLONED = "it will reuse its process identity";
    HAS_BACKUP = "its disk has a backup";
    background(slices) = "background tasks are limited to {slices} per second";
    PAUSED = "paused";
    slow_sign(times) = "slow ×{times}";
    clock_sign(drift) = "clock {drift}";
    CLONED = "cloned";
    BACKUP = "backup";
    entries_unsaved(count) = {
        1 => "1 entry is not yet flushed",
        _ => "{count} entries are not yet flushed",
    };
    unsaved_sign(count) = "{count} unflushed";
    slices_sign(count) = "{count} slices/s";
}

texts! {
    /// What a node believes, and how it is.
    mod eyes;

    IS_UP = "actually up";
    IS_DOWN = "actually down";
    GOES_ON = "outdated";
    belief(eyes) = "{eyes}'s local view of the cluster";
    as_sees_it(eyes) = "{eyes}'s local view";
    ALL_TRUE = "up to date";
    ONE_DIFFERENCE = "1 discrepancy";
    differences(many) = "{many} discrepancies";
    not_heard_of(numbers) = "missing {numbers}";
    takes_for_dead(eyes, node) = "{eyes} suspects {node}, which is actually up.";
    takes_for_alive(eyes, node) = "{eyes} has not detected that {node} is down.";
    has_not_heard_of(eyes, it) = "{eyes} has not learned of {it}.";
    behind(eyes, it) = "{eyes} has an outdated status for {it}.";
    has_not_heard_of_puts(eyes, puts) = "{eyes} has not received {puts}.";
    LINKS_CUT = "The network is partitioned, which a node cannot observe directly.";
    SEE_ALL = "Show the actual state";
    sees_all(node) = "{node}'s local view is up to date.";
    and_more(first, rest) = "{first} ({rest} more)";
    JOINS = "joining";
    LEAVES = "leaving";
}

texts! {
    /// The message diagram.
    mod ladder;

    lost(words, why) = "Lost: {words}. {why}";
}

texts! {
    /// What is drawn, and where it comes from.
    mod badge;

    OUR_CHOICE = "not in the paper";
    ONLY_DRAWN = "visual aid";
    VIRTUAL_NODE = "A range of the ring and the node responsible for it";
    KEY = "A key, its range, and the clockwise walk that builds its preference list";
    NODES = "A node, with its role for the key and what it stores";
    DOWN = "A node that is down, whether or not others have detected it";
    BELIEF = "Failure detection: a line from the selected node to each one that it suspects";
    TOMBSTONE = "A tombstone, which marks a deletion";
    BUFFER = "Buffered writes and the time until the next flush";
    VERSION = "A version, with its name and colour; hollow once it is superseded";
    HINT = "A hint: a version that a fallback holds for another node";
    GOSSIP = "Time until the next gossip round";
    EXCHANGE = "Time until the next anti-entropy round";
    DEADLINE = "Time until a request times out";
    ANSWERS = "R or W, and the nodes that count toward it, the coordinator included";
    TRANSFER = "Ranges being transferred to a new replica";
    BACKGROUND = "The rate limit for background tasks";
    MACHINE = "A machine fault";
    MESSAGE = "A message and its path, in the colour of the version that it carries";
    LOST = "A lost message";
    OUTCOME = "The result of a request: succeeded, failed or timed out";
    CLIENT = "A client, with its last result and its context: the versions that its next put replaces";
    CUT = "The sides of a network partition; a blocked link";
    EYES = "A node's local view and where it differs from the actual state";
    PRESSED = "Selectable items, and a partition being drawn";
    TITLE = "Legend";
    paper(section) = "paper {section}";
}
