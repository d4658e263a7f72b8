//! The hops of a request, the names of its messages, and what the live views add to them.

texts! {
    /// The hops of a request and the names of its messages.
    #[doc(hidden)]
    mod narration;

    PUT = "put";
    DELETE = "delete";
    GET = "get";
    RETRY = "retry";
    FORWARD = "forward";
    ACCEPTED = "accepted";
    WRITE = "write";
    DURABLE_WRITE = "durable write";
    ACK = "ack";
    BUFFERED_ACK = "buffered ack";
    READ = "read";
    REPLY = "reply";
    RESPONSE = "response";
    HINT = "hint";
    HANDOFF = "handoff";
    READ_REPAIR = "read repair";
    REPAIR = "repair";
    TRANSFER = "transfer";
    REJECTED = "rejected";
    PING = "ping";
    PONG = "pong";
    GOSSIP = "gossip";
    MEMBERSHIP = "membership";
    RANGE_OFFER = "range offer";
    RING_POLL = "ring poll";
    RING = "ring";
    COMPARE = "compare";
    HASHES = "hashes";
    GC_QUERY = "GC query";
    GC_VOTE = "GC vote";
    GC = "GC";

    STEPS = "Steps of the request";
    REQUEST = "request";
    WRITE_TO_REPLICAS = "write to replicas";
    READ_FROM_REPLICAS = "read from replicas";
    ACKNOWLEDGEMENTS = "acknowledgements";
    ACKS = "acks";
    REPLIES = "replies";

    NO_VERSION = "no version";
    fallback(node) = "fallback {node}";
    sends_write(by, version, to) = "Coordinator {by} stores {version} and sends it to {to}.";
    sends_read(by, key, to) = "Coordinator {by} asks {to} for {key}.";
    sends_read_and_reads(by, key, to) = "Coordinator {by} reads {key} locally and asks {to}.";
    and_suspects(sentence, nodes) = "{sentence} It suspects {nodes}.";
    acknowledges(from, to) = "{from} stores the write and acknowledges it to {to}.";
    acknowledge(from, to) = "{from} store the write and acknowledge it to {to}.";
    replies_with(from, to, versions) = "{from} replies to {to} with {versions}.";
    reply_with(from, to, versions) = "{from} reply to {to} with {versions}.";
    replies_differ(to, replies) = "The replies to {to} differ: {replies}.";
    reply_of(versions, from) = "{versions} from {from}";
    ack_count(count) = { 1 => "1 ack", _ => "{count} acks" };
    reply_count(count) = { 1 => "1 reply", _ => "{count} replies" };
    quorum(by, count, client) = "Quorum reached: {by} has {count} and responds to {client}.";
    quorum_with_own(by, count, client) =
        "Quorum reached: {by} has {count}, counting its own, and responds to {client}.";
    suspects_and_writes(by, missing, fallback) =
        "{by} times out on {missing}, suspects it and writes to fallback {fallback} (sloppy quorum).";
    suspects_and_reads(by, missing, fallback) =
        "{by} times out on {missing}, suspects it and reads from fallback {fallback} (sloppy quorum).";
    suspects_and_replaces(by, missing) =
        "{by} times out on {missing}, suspects it and acts as its fallback (sloppy quorum).";
    found(version, value) = "Get returned {version}, “{value}”.";
    and_missed(sentence, versions, nodes) = "{sentence} It missed {versions} on {nodes}.";

    serves_again(node) = "{node} has fetched the ring and serves requests again, without its old data.";
    roots_differ(by, with) = "Anti-entropy: {by} and {with} compare Merkle trees. The roots differ.";
    sends_key(by, with, key) = "The trees differ at {key}, so {by} sends its versions to {with}.";
    asks_for_key(by, with, key) = "The trees differ at {key}, so {by} asks {with} for its versions.";
    PLAY_TO_REPAIR = "Press Play to watch anti-entropy repair the difference.";
    last_repair(time) = "Go back to the last difference found, at {time}";

    hint_for(owner) = "hint for {owner}";
    suspected_by(nodes) = "suspected by {nodes}";
    ALL_HINTS = "Hints for all keys";
    hints_for(holder, owner, keys) = "{holder} for {owner}: {keys}";

    dotted(dot, context) = "dot\u{a0}{dot}, context\u{a0}{context}";
    DOT = "dot";
    CONTEXT = "context";
    HAS_SEEN_OTHER = "has seen the other";
    YES = "yes";
    NO = "no";
    DOTS = "A dot identifies one write: its coordinator and a counter. The context covers the \
            writes that its client had seen, up to each counter.";
    dot_is_covered(new, old, dot) =
        "{new} descends from {old}: its context covers {old}’s dot {dot}, so {new} replaces {old}.";
    dots_are_concurrent(one, other, ones, others) =
        "{one} and {other} are concurrent: {other}’s context does not cover {one}’s dot {ones}, and \
         {one}’s context does not cover {other}’s dot {others}.";
}
