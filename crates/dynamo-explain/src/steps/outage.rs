//! The caption of All keys while keys are at risk.

use dynamo_analysis::overview::{Outage, Risk};
use dynamo_sim::english;

use crate::phrases::overview::refuge_words;

/// What the worst risk means, if some key cannot be read correctly.
pub(super) fn consequence(outage: &Outage) -> Option<String> {
    let (keys, client) = (english::counted(outage.count(outage.worst()), "key"), outage.client);
    Some(match outage.worst() {
        Risk::Lost => {
            format!("For {keys}, an acknowledged write is on no disk. No repair can bring it back.")
        }
        Risk::Stranded => {
            format!("For {keys}, an acknowledged write survives only {}.", refuge_words(outage))
        }
        Risk::Unreachable if outage.is_partition => {
            format!("{client} cannot reach any copy of {keys}. The data is safe on other nodes.")
        }
        Risk::Unreachable => format!(
            "Every copy of {keys} is down. The data is safe on disk, but no read can reach it."
        ),
        Risk::Stale => {
            format!("For {keys}, every copy that {client} can reach has missed a write.")
        }
        Risk::One | Risk::Reduced | Risk::Full => return None,
    })
}
