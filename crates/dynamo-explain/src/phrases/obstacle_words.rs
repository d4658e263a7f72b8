//! What is said of a node whose fault has got in the way of a request or a transfer.

use dynamo_sim::script::FaultKind;

/// The phrases for one kind of fault. Each follows the name of its node.
pub(crate) struct ObstacleWords {
    /// After "is" or "was".
    pub state: &'static str,
    /// On the node's label in a step of "Why?".
    pub label: &'static str,
    /// How it stopped a request that the node had. Without this, a caption gives the state.
    pub halt: Option<&'static str>,
    /// How the fault stopped a request that the node had, for a sentence of "Why?".
    pub halt_in_full: &'static str,
    /// Before the keys that it does not store. Without this, their sender cannot reach it.
    pub refusal: Option<&'static str>,
}

/// For whatever the account of a request never says of a kind.
const GENERAL: ObstacleWords = ObstacleWords {
    state: "faulty",
    label: " faulty",
    halt: None,
    halt_in_full: " had a fault",
    refusal: None,
};

impl ObstacleWords {
    pub(crate) fn of(kind: FaultKind) -> ObstacleWords {
        match kind {
            FaultKind::Crash => ObstacleWords {
                state: "down",
                label: " down",
                halt: Some(" crashed"),
                halt_in_full: " crashed before it responded",
                ..GENERAL
            },
            FaultKind::Partition => {
                ObstacleWords { state: "beyond the partition", label: " cut off", ..GENERAL }
            }
            FaultKind::Pause => ObstacleWords {
                state: "paused",
                label: " paused",
                halt_in_full: " was paused before it responded",
                ..GENERAL
            },
            FaultKind::DiskFull => ObstacleWords {
                halt: Some("’s disk was full"),
                halt_in_full: "’s disk was full, so it could not store the write",
                refusal: Some("has no room for"),
                ..GENERAL
            },
            FaultKind::Slow => ObstacleWords { state: "slow", label: " slow", ..GENERAL },
            // A request meets these in its messages or in its result, and not at a node.
            FaultKind::DataLoss
            | FaultKind::BadSector
            | FaultKind::HeldLinks
            | FaultKind::Clock
            | FaultKind::ReusedIdentity
            | FaultKind::BadLink
            | FaultKind::Message => GENERAL,
        }
    }
}
