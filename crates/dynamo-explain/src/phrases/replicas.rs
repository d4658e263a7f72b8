//! The role of a node for a key, and how its data compares with the others'.

use dynamo_analysis::replicas::{NodeRole, ReplicaStatus};
use dynamo_sim::{View, english};

/// The role of a node outside the preference list.
pub const NOT_REPLICA: &str = "not a replica";

/// A short label: `1st replica`, `fallback for n3`.
pub fn role_words(role: NodeRole, view: &View) -> String {
    match role {
        NodeRole::Primary { rank } => format!("{} replica", english::ordinal(rank)),
        NodeRole::Fallback { owner } => format!("fallback for {}", view.name(owner)),
        NodeRole::NotReplica => NOT_REPLICA.into(),
    }
}

/// A one-word label.
pub fn status_word(status: ReplicaStatus) -> &'static str {
    match status {
        ReplicaStatus::Current => "current",
        ReplicaStatus::Stale => "stale",
        ReplicaStatus::Sibling => "sibling",
        ReplicaStatus::Hint => "hint",
        ReplicaStatus::Empty => "empty",
    }
}
