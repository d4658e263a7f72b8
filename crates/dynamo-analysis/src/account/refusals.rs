//! Why a coordinator refused a request, as a clause.

use std::fmt::Display;

/// Its checksum is wrong.
pub const BAD_CONTEXT_DAMAGED: &str = "the context is corrupted";
/// A get of another key returned it.
pub const BAD_CONTEXT_OTHER_KEY: &str = "the context belongs to another key";
/// It is forged, or the node has lost its disk.
pub const BAD_CONTEXT_AHEAD: &str = "the context refers to writes that this node never made";
/// The coordinator cannot store its own replica.
pub const NO_ROOM: &str = "the coordinator's disk is full";

/// It suspects so many nodes that it does not try.
pub fn too_few_reachable(reachable: impl Display, needed: impl Display) -> String {
    format!("only {reachable} of {needed} required nodes appeared reachable")
}

/// A get has timed out.
pub fn too_few_answers(answers: impl Display, needed: impl Display) -> String {
    format!("the read quorum was not reached ({answers} of {needed})")
}

/// It suspects so many primaries that it does not try.
pub fn too_few_primaries(reachable: impl Display, needed: impl Display) -> String {
    format!("only {reachable} of {needed} required primary replicas appeared reachable")
}
