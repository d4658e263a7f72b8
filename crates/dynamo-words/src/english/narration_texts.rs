//! The names of messages, and what the live views add to them.

texts! {
    /// The names of messages.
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


    hint_for(owner) = "hint for {owner}";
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
