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
}
