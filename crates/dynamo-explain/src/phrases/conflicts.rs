//! Why writes conflict, and what last write wins does about it.

use dynamo_check::audit::{Discard, Skew, Unseen};
use dynamo_core::{RequestId, Versioning};
use dynamo_sim::View;

/// Why a put did not replace a version, as a clause such as "c2 had not read the key".
pub fn unseen(view: &View, put: RequestId, reason: Unseen) -> String {
    let client = put.client;
    // Last write wins uses no contexts.
    let has_contexts = view.settings.config.versions != Versioning::Newest;
    match reason {
        Unseen::BlindWrite if has_contexts => format!("{client} wrote blind, without a context"),
        Unseen::BlindWrite => format!("{client} wrote blindly"),
        Unseen::Partitioned => format!("{client} had not read the write across the partition"),
        Unseen::Overlapping if has_contexts => "neither context had the other’s write".into(),
        Unseen::Overlapping => "both puts were in flight at the same time".into(),
        Unseen::NeverRead => format!("{client} had not read the key"),
        Unseen::OlderContext if has_contexts => format!("{client} wrote with an outdated context"),
        Unseen::OlderContext => format!("{client} had not read that version"),
        Unseen::ContextReplaced if has_contexts => {
            format!("a stale get had replaced {client}’s context")
        }
        Unseen::ContextReplaced | Unseen::MissedByRead => {
            format!("{client}'s last read had missed it")
        }
    }
}

/// A discarded write as a sentence. `name` names the version that a put wrote.
pub fn discard(discard: &Discard, name: &dyn Fn(RequestId) -> String) -> String {
    overruling(&format!("write {}", name(discard.write)), &name(discard.winner)) + "."
}

/// Says that one version won over another, without a full stop.
pub(crate) fn overruling(loser: &str, winner: &str) -> String {
    format!(
        "Last write wins discarded the acknowledged {loser}: {winner} won by timestamp, but was \
         not based on it"
    )
}

/// A wrong clock as a sentence, without its full stop.
pub(crate) fn skew(view: &View, Skew { ahead, behind }: Skew) -> String {
    if ahead == behind {
        format!("The clock of {} stood still or went back", view.name(behind))
    } else {
        format!("The clock of {} was behind that of {}", view.name(behind), view.name(ahead))
    }
}
