//! What several parts say.

texts! {
    /// Small words that stand everywhere.
    mod common;

    UP = "up";
    DOWN = "down";
    NOTHING = "nothing";
    NOBODY = "nobody";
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
    version_written_by(index, request) = "version {index}, written by {request}";
}

texts! {
    /// So many of something.
    mod number;

    clients(count) = { 1 => "1 client", _ => "{count} clients" };
    keys(count) = { 1 => "1 key", _ => "{count} keys" };
    records(count) = { 1 => "1 record", _ => "{count} records" };
    answers(count) = { 1 => "1 answer", _ => "{count} answers" };
    slices(count) = { 1 => "1 slice", _ => "{count} slices" };
    ranges(count) = { 1 => "1 range", _ => "{count} ranges" };
    changes(count) = { 1 => "1 change", _ => "{count} changes" };
    versions(count) = { 1 => "1 version", _ => "{count} versions" };
    background_messages(count) = { 1 => "1 background message", _ => "{count} background messages" };
    lifelines(count) = { 1 => "1 lifeline", _ => "{count} lifelines" };
    roots(count) = { 1 => "1 root", _ => "{count} roots" };
    hashes_that_differ(count) = { 1 => "1 hash that differs", _ => "{count} hashes that differ" };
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

    DROPPED = "lost: the network dropped it";
    TAKEN = "lost: an act dropped it";
    CUT = "lost: the link is cut";
    RECEIVER_DOWN = "lost: the receiver is down";
    CORRUPT = "lost: a bit was turned on its way";
    OVERFLOW = "lost: the link was full";
}
