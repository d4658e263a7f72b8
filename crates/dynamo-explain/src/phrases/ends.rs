//! How operations end, in words: stored, certainly failed, unknown.

use std::fmt::Display;

use dynamo_core::NodeId;
use dynamo_core::effect::Refusal;
use dynamo_core::wire::BadContext;
use dynamo_sim::trace::{Doubt, Ended};

use super::Names;

/// The state of a request without a result.
pub const WAITING: &str = "Waiting for a response …";

/// Which of the three ends an operation had.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// It succeeded.
    Good,
    /// It certainly had no effect.
    Bad,
    /// Nobody can say.
    Unknown,
}

impl Tone {
    /// The short name.
    pub fn name(self) -> &'static str {
        match self {
            Tone::Good => "ok",
            Tone::Bad => "failed",
            Tone::Unknown => "unknown",
        }
    }
}

/// Which of the three ends this is.
pub fn tone(ended: &Ended) -> Tone {
    match ended {
        Ended::Stored | Ended::Found { .. } => Tone::Good,
        Ended::Failed(_) => Tone::Bad,
        Ended::Unknown(_) => Tone::Unknown,
    }
}

/// Whether a put has an unknown outcome that need not be a timeout. A forwarder reports no
/// acknowledgements also when every coordinator has rejected the put at once.
pub(crate) fn is_unconfirmed(ended: &Ended) -> bool {
    matches!(ended, Ended::Unknown(Doubt::TooFewAcks { answers: 0, .. }))
}

/// The one term for a request that has not succeeded, wherever it is shown.
pub fn setback(ended: &Ended) -> Option<&'static str> {
    match ended {
        Ended::Stored | Ended::Found { .. } => None,
        _ if is_timeout(ended) => Some("timed out"),
        _ if is_unconfirmed(ended) => Some("not confirmed"),
        Ended::Unknown(_) | Ended::Failed(_) => Some("failed"),
    }
}

/// Whether a request has not succeeded because of a timeout.
pub fn is_timeout(ended: &Ended) -> bool {
    matches!(ended, Ended::Unknown(_) | Ended::Failed(Refusal::NoAnswer)) && !is_unconfirmed(ended)
}

/// How a request has not succeeded, as the predicate of a sentence about it: `timed out`.
pub fn setback_predicate(ended: &Ended) -> Option<&'static str> {
    if is_unconfirmed(ended) { Some("was not confirmed") } else { setback(ended) }
}

/// How an operation ended. If nobody answered, the node that was asked is named.
pub fn ended_after(ended: &Ended, asked: Option<NodeId>, names: Names<'_>) -> String {
    let silence = || match asked {
        Some(node) => format!("{} did not respond", names.node(node)),
        None => "no response".into(),
    };
    match ended {
        Ended::Stored => "Put succeeded: a write quorum acknowledged it.".into(),
        Ended::Found { siblings } => match siblings.len() {
            0 => "Not found on the replicas that responded.".into(),
            1 if siblings[0].value.is_none() => {
                "Get returned a tombstone: the key was deleted.".into()
            }
            1 => "Get returned one version.".into(),
            many => format!(
                "Get returned {many} concurrent versions (siblings) for the client to merge."
            ),
        },
        Ended::Failed(Refusal::NoAnswer) => format!("Timed out: {}.", silence()),
        Ended::Failed(why) => format!("Failed: {}.", refusal(why)),
        _ if is_unconfirmed(ended) => "Not confirmed. The write may or may not be stored.".into(),
        Ended::Unknown(Doubt::NoAnswer) => timed_out(silence()),
        Ended::Unknown(Doubt::TooFewAcks { answers, needed }) => {
            timed_out(format!("{answers} of {needed} acknowledgements"))
        }
    }
}

/// Why a request certainly had no effect; goes on in a sentence.
pub fn refusal(why: &Refusal) -> String {
    match why {
        Refusal::TooFewReachable { reachable, needed } => {
            format!("only {reachable} of {needed} required nodes appeared reachable")
        }
        Refusal::TooFewAnswers { answers, needed } => {
            format!("the read quorum was not reached ({answers} of {needed})")
        }
        Refusal::BadContext(BadContext::Damaged) => "the context is corrupted".into(),
        Refusal::BadContext(BadContext::OtherKey) => "the context belongs to another key".into(),
        Refusal::BadContext(BadContext::Ahead) => {
            "the context refers to writes that this node never made".into()
        }
        Refusal::NoAnswer => "no response".into(),
        Refusal::TooFewPrimaries { reachable, needed } => {
            format!("only {reachable} of {needed} required primary replicas appeared reachable")
        }
        Refusal::NoRoom => "the coordinator's disk is full".into(),
    }
}

fn timed_out(doubt: impl Display) -> String {
    format!("Timed out: {doubt}. The write may or may not be stored.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_three_ends_look_different() {
        let ends =
            [Ended::Stored, Ended::Failed(Refusal::NoAnswer), Ended::Unknown(Doubt::NoAnswer)];
        assert_eq!(ends.each_ref().map(tone), [Tone::Good, Tone::Bad, Tone::Unknown]);
    }
}
