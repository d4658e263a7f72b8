//! What several parts say.

texts! {
    /// Small words that stand everywhere.
    mod common;

    UP = "up";
    DOWN = "down";
    NOTHING = "nothing";
    NOBODY = "none";
    NONE = "none";
    AND = " and ";
    and(others, last) = "{others} and {last}";
    more(count) = "{count} more";
    CLOSE = "Close";
    KEY = "Key";
    DELETED = "(deleted)";
    milliseconds(count) = "{count} ms";
    seconds(count) = "{count} s";
    not_stored(request) = "{request}, not stored";
}

texts! {
    /// So many of something.
    mod number;

    clients(count) = { 1 => "1 client", _ => "{count} clients" };
    keys(count) = { 1 => "1 key", _ => "{count} keys" };
    records(count) = { 1 => "1 record", _ => "{count} records" };
    answers(count) = { 1 => "1 response", _ => "{count} responses" };
    replicas(count) = { 1 => "1 replica", _ => "{count} replicas" };
    slices(count) = { 1 => "1 slice", _ => "{count} slices" };
    ranges(count) = { 1 => "1 range", _ => "{count} ranges" };
    changes(count) = { 1 => "1 change", _ => "{count} changes" };
    versions(count) = { 1 => "1 version", _ => "{count} versions" };
    roots(count) = { 1 => "1 root", _ => "{count} roots" };
    hashes(count) = { 1 => "1 hash", _ => "{count} hashes" };
    one_way_links(count) = { 1 => "1 one-way link", _ => "{count} one-way links" };
    times(count) = { 1 => "1 time", _ => "{count} times" };
    members(count) = { 1 => "1 member", _ => "{count} members" };
    nodes(count) = { 1 => "1 node", _ => "{count} nodes" };
    entries(count) = { 1 => "1 entry", _ => "{count} entries" };
    ONE_WORLD = "1 run";
    worlds(count) = "{count} runs";
    THOUSANDS = ",";
}

texts! {
    /// The same in a few words.
    mod fate;

    DROPPED = "lost: dropped by the network";
    TAKEN = "lost: dropped by a command";
    CUT = "lost: network partition";
    RECEIVER_DOWN = "lost: the receiver is down";
    CORRUPT = "lost: corrupted in transit";
    OVERFLOW = "lost: the link was at capacity";
}
