//! How operations end, in words: stored, certainly failed, unknown.

use dynamo_core::{BadContext, NodeId, Refusal};
use dynamo_sim::trace::{Doubt, Ended};
use dynamo_words as say;

use super::Names;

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
    /// The CSS class.
    pub fn class(self) -> &'static str {
        match self {
            Tone::Good => "good",
            Tone::Bad => "bad",
            Tone::Unknown => "warn",
        }
    }

    /// The short name.
    pub fn name(self) -> &'static str {
        match self {
            Tone::Good => say::tally::OK,
            Tone::Bad => say::ended::CERTAINLY_FAILED,
            Tone::Unknown => say::tally::UNKNOWN,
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
#[doc(hidden)]
pub fn setback(ended: &Ended) -> Option<&'static str> {
    match ended {
        Ended::Stored | Ended::Found { .. } => None,
        _ if is_unconfirmed(ended) => Some("not confirmed"),
        Ended::Unknown(_) | Ended::Failed(Refusal::NoAnswer) => Some(say::ring_label::TIMED_OUT),
        Ended::Failed(_) => Some(say::card::FAILED),
    }
}

/// The same as the predicate of a sentence about the request.
#[doc(hidden)]
pub fn setback_predicate(ended: &Ended) -> Option<&'static str> {
    if is_unconfirmed(ended) { Some("was not confirmed") } else { setback(ended) }
}

/// How an operation ended. If nobody answered, the node that was asked is named.
pub fn ended_after(ended: &Ended, asked: Option<NodeId>, names: Names<'_>) -> String {
    let silence = || match asked {
        Some(node) => say::ended::never_answered(names.node(node)),
        None => say::ended::NO_ANSWER.into(),
    };
    match ended {
        Ended::Stored => say::ended::STORED.into(),
        Ended::Found { siblings } => match siblings.len() {
            0 => say::ended::FOUND_NOTHING.into(),
            1 if siblings[0].value.is_none() => say::ended::FOUND_TOMBSTONE.into(),
            1 => say::ended::FOUND_ONE.into(),
            many => say::ended::found_conflict(many),
        },
        Ended::Failed(Refusal::NoAnswer) => say::ended::read_timed_out(silence()),
        Ended::Failed(why) => say::ended::failed(refusal(why)),
        _ if is_unconfirmed(ended) => "Not confirmed. The write may or may not be stored.".into(),
        Ended::Unknown(Doubt::NoAnswer) => say::ended::timed_out(silence()),
        Ended::Unknown(Doubt::TooFewAcks { answers, needed }) => {
            say::ended::timed_out(say::ended::too_few_acks(answers, needed))
        }
    }
}

/// Why a request certainly had no effect; goes on in a sentence.
pub fn refusal(why: &Refusal) -> String {
    match why {
        Refusal::TooFewReachable { reachable, needed } => {
            say::refusal::too_few_reachable(reachable, needed)
        }
        Refusal::TooFewAnswers { answers, needed } => {
            say::refusal::too_few_answers(answers, needed)
        }
        Refusal::BadContext(BadContext::Damaged) => say::refusal::BAD_CONTEXT_DAMAGED.into(),
        Refusal::BadContext(BadContext::OtherKey) => say::refusal::BAD_CONTEXT_OTHER_KEY.into(),
        Refusal::BadContext(BadContext::Ahead) => say::refusal::BAD_CONTEXT_AHEAD.into(),
        Refusal::NoAnswer => say::ended::NO_ANSWER.into(),
        Refusal::TooFewPrimaries { reachable, needed } => {
            say::refusal::too_few_primaries(reachable, needed)
        }
        Refusal::NoRoom => say::refusal::NO_ROOM.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_three_ends_look_different() {
        let ends =
            [Ended::Stored, Ended::Failed(Refusal::NoAnswer), Ended::Unknown(Doubt::NoAnswer)];
        assert_eq!(ends.each_ref().map(|it| tone(it).class()), ["good", "bad", "warn"]);
    }
}
