//! The wording of forwarding. Its caption is in the present tense, because it passes with the message.

use dynamo_analysis::account::{Claim, Forwarding, Statement};
use dynamo_core::NodeId;

use super::{Tense, Words};

impl Words<'_> {
    /// Faults that still last, as part of a caption.
    pub fn present(self, faults: &[Statement]) -> Option<String> {
        let words = Words { tense: Tense::Present, ..self };
        Some(words.clauses(faults, usize::MAX)?.to_string())
    }

    /// The caption of a forward, given the fault that the one before it ran into.
    pub fn forwards(self, forward: &Claim, faults: &[Statement]) -> Option<String> {
        let Claim::Forwarded { by, to, why } = *forward else { return None };
        let action = format!("forwards to {}", self.name(to));
        Some(match self.present(faults) {
            Some(fault) => format!("{fault}, so {} {action}.", self.name(by)),
            None => self.forwarding(by, why, &action) + ".",
        })
    }

    /// A forwarder's action with its reason, without a full stop.
    pub(super) fn forwarding(self, by: NodeId, why: Forwarding, action: &str) -> String {
        let by = self.name(by);
        match why {
            Forwarding::NoReplica => format!("{by} is not a replica, so it {action}"),
            Forwarding::NoMember => format!("{by} is not on the ring, so it {action}"),
            Forwarding::DiskFull => format!("{by}’s disk was full, so it {action}"),
            Forwarding::First => format!("{by} {action}, the first healthy replica"),
            Forwarding::Fastest => format!("{by} {action}, the fastest in the last get"),
            Forwarding::Silent(node) => {
                format!("{} did not respond, so {by} {action}", self.name(node))
            }
            Forwarding::Returned(node) => {
                format!("{} could not coordinate, so {by} {action}", self.name(node))
            }
        }
    }
}
