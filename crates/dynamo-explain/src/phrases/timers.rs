//! What a node does when a timer fires.

/// What a node does when its handoff timer fires.
pub const SCANS_FOR_HINTS: &str = "scans for hints to deliver";

/// What a node does when its flush timer fires.
pub const FLUSHES_BUFFER: &str = "flushes its write buffer";

/// What a node does when its gossip timer fires.
pub const GOSSIPS: &str = "gossips";

/// What a node does when its anti-entropy timer fires.
pub const STARTS_ANTI_ENTROPY: &str = "starts anti-entropy";
