//! Released texts that the page no longer shows. Each keeps its path through `+ deprecated` in its
//! chapter.

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod compare;

    with(name) = "Compare with “{name}”";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod controls;

    TRY_CRASH = "Next, crash a replica and put another value.";
    TRY_CONFLICT = "The hint was handed off. Next, create a conflict.";
    OVERLAP = "R + W > N: read and write quorums overlap.";
    OVERLAP_SLOPPY = "R + W > N: read and write quorums overlap unless fallback nodes are used.";
    NO_OVERLAP = "R + W ≤ N: a get can miss the latest put.";
    LOCAL = "Local quorum: R and W count only the replicas in the coordinator's zone.";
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

    MORE_ABOUT = "These start from their defaults, not from the current run.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod next;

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
    waits(count) = { 1 => "1 more request is queued.", _ => "{count} more requests are queued." };
    hint(keeper, owner) = "{keeper} stores a hint for {owner}.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod ring;

    suspicions(nodes, other) = "{nodes} suspect that {other} is down";
    is_answered_by(id, request) = "Responses to {id}: {request}";
    coordinates(node, id, places, needed) =
        "{node} coordinates {id}: {places} of {needed} responses";
    SUSPECTED = "suspected";
    waits_for_its_disk(node) = "{node} is waiting for disk I/O";
    client_has_seen(versions) = "Its context covers {versions}";
    more_hints(count) = { 1 => "and 1 more hint", _ => "and {count} more hints" };
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod ring_label;

    reachable(count, needed) = "{count} of {needed} reachable";
    responses(count, needed) = "{count} of {needed} replies";
    acks(count, needed) = "{count} of {needed} acks";
    SKIP = "skip";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod settings;

    FROM_THIS_SETUP = "New run with these settings";
    WHOLE_RUN = "Fixed at startup";
    WHOLE_RUN_ABOUT =
        "Changing these requires a new run. Start an empty one with the current settings, or \
         replay the same actions.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod tool;

    NEW = "New cluster";
    BRANCHES = "Branches";
    COMPARE = "Compare two runs";
    TEXT = "Script";
    TIME = "Time and speed";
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
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod layout;

    SAME_COUNT = "a list with the same number of tokens for every node";
    scale_above(last) = "greater than the highest position, {last}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod reason;

    CHANGE_LOST = "the change was lost in a crash or wipe before it spread; issue it again";
    HINT_FORBIDDEN = "a hint was sent although hinted handoff is off or the hint window has passed";
    REPAIR_INCOMPLETE = "a manual repair reported success, but this replica still lacks the write";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod views;

    SUPERSEDES = "supersedes";
    SELECT_TWO = "Select two versions to compare their clocks.";
    compare_version(letter) = "Compare version {letter}";
    VALUE_AND_CLOCK = "Value and clock";
    reason(why) = " Reason: {why}.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod graph;

    version(number) = "Version {number}: ";
    TOMBSTONE = "tombstone";
    CONFLICT = "concurrent";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod merge;

    EDIT = "Edit";
    BY_FIELD = "Merge by field";
    UNION = "Union of the lists";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod operations;

    put(key, value, version) = "put {key} = {value} {version}";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod share;

    EMBED_ABOUT = "Shows only the cluster and its controls, in an iframe of any size.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod siblings;

    holds(client, values, key) =
        "{client} read {values} concurrent versions of {key}: none descends from another. Its \
         context covers all of them.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod top;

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

    reads(client, key) = "{client} reads {key}.";
}

texts! {
    #[deprecated = "The page no longer shows this text."]
    mod operation_card;

    NO_CONTEXT = "nothing (blind write)";
    IN_PLACE_OF = "Supersedes";
}
