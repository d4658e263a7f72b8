//! The longer texts of the tour, in the form of `Suggestion::purpose`.

pub const CRASH: &str = "This cluster simulates Amazon’s Dynamo in your browser. Three of its \
    five nodes store your basket: can you still add to it with two of them \
    down?\n\
    Triangle: the key’s hash. The next nodes clockwise, its preference \
    list, store its replicas.\n\
    W, the write quorum: how many replicas must confirm a put.\n\
    Coordinator: the node that handles one request.";
pub const REPLICATION: &str = "Client c1 writes its basket with a put. Several nodes each store a \
    replica.\n\
    Triangle: the key’s hash. The next nodes clockwise store its replicas.\n\
    W, the write quorum: how many replicas must confirm a put.";
pub const SLOPPY: &str = "A write, called a put, still needs W confirmations. Watch where the \
    coordinator sends it when a replica does not respond.";
pub const STRICT: &str = "A sloppy quorum lets other nodes stand in for those that are down. A \
    strict quorum counts only the key’s own replicas, its primaries.\n\
    Fallback: the next healthy node on the ring.\n\
    Hint: a write that a fallback keeps for another node.";
pub const HANDOFF: &str = "A replica has missed a write, and a fallback keeps it as a hint. Watch \
    the hint once the two can reach each other again.";
pub const STALE: &str = "Both sides accept writes, and neither hears of the other’s. What does a \
    client read now?\n\
    Stale read: one that misses a confirmed write.";
pub const SIBLINGS: &str = "Each write was made without knowing the other. Their vector clocks show \
    that, so Dynamo keeps both.\n\
    Vector clock: a version’s record of the writes that came before it.";
pub const MERGE: &str = "Dynamo cannot know which version is right. The client merges them, and \
    its put replaces them all.\n\
    Siblings: concurrent versions of one key.";
pub const READ_REPAIR: &str = "A replica is out of date. A read compares the replies and updates it, \
    which is called read repair.\n\
    R: how many replicas must reply to a read.";
pub const ANTI_ENTROPY: &str = "A key that nobody reads would stay stale. So replicas also compare their \
    data in the background, which is called anti-entropy.";
pub const ONE_SIDE: &str = "Each client reaches only its own side of the partition. Both can still \
    write, because fallbacks stand in for the other side.\n\
    Hint: a write that a fallback keeps for another node.";
pub const READ: &str = "Two clients share the basket. Each first reads it with a get, so both \
    start from the same version.\n\
    R: how many replicas must reply to a read.";
pub const PARTITION: &str = "A network partition splits the cluster, with one client on each side. \
    Every node keeps running.";
pub const WIPE: &str = "Hints cover the writes that a node misses. What if it loses data that it \
    already had?";
pub const REWOUND: &str = "You have gone back to an earlier step. Play on from here, or act on the \
    ring to change what happens.";
pub const KEYS: &str = "Each key is hashed to a position on the ring, and belongs to the next \
    node clockwise. For now, each has only one replica.";
pub const JOIN: &str = "A new node takes one position on the ring. How many keys have to move?\n\
    Dot: one key, in the colour of its node.";
pub const TOKENS: &str = "With one random position each, nodes get uneven shares. Many positions \
    each even out the load.\n\
    Token: a node’s position, also called a virtual node.";
pub const GOSSIP: &str = "No node is the leader, and only one is told of a new member. How do the \
    others find out?\n\
    Gossip: each node regularly exchanges its list of members with a random \
    other one.";

/// What each chapter ends with.
pub const SUMMARIES: [&str; 5] = [
    "Fallbacks accept writes during an outage, and deliver them afterwards. \
    That is hinted handoff.",
    "Dynamo stays writable during a partition. The price is stale reads, and \
    siblings that the application must merge.",
    "Replicas compare hashes from the root down, and follow only those that \
    differ.\n\
    Merkle tree: each hash covers all keys below it.",
    "Consistent hashing moves few keys when nodes come and go, and virtual \
    nodes spread the load.",
    "Membership spreads by gossip, and each node detects failures by itself. \
    That ends the tour.",
];
