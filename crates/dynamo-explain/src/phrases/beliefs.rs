//! How the belief of a node differs from how things stand, in sentences.

use dynamo_analysis::belief::Difference;
use dynamo_core::{NodeId, RequestId};

use super::{Names, members};

/// A difference in a sentence; `letters` spells versions.
pub fn said(
    difference: &Difference,
    viewed_node: NodeId,
    letters: &dyn Fn(&[RequestId]) -> String,
    names: Names<'_>,
) -> String {
    let viewed_node = names.node(viewed_node);
    match difference {
        Difference::TakenForDead(node) => {
            format!("{viewed_node} suspects {}, which is actually up.", names.node(*node))
        }
        Difference::TakenForAlive(node) => {
            format!("{viewed_node} has not detected that {} is down.", names.node(*node))
        }
        Difference::NotHeard(it) => {
            format!("{viewed_node} has not learned of {}.", members::change(it, names))
        }
        Difference::Behind(it) => {
            format!("{viewed_node} has an outdated status for {}.", members::change(it, names))
        }
        Difference::Lacks(puts) => format!("{viewed_node} has not received {}.", letters(puts)),
        Difference::Cut => {
            "The network is partitioned, which a node cannot observe directly.".into()
        }
    }
}
