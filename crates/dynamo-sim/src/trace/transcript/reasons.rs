//! How operations end, and why messages are lost and commands refused, in words.

use std::fmt;

use dynamo_core::{BadChange, BadContext, Refusal, Value};
use dynamo_words as say;

use crate::trace::{Doubt, Ended, Loss, Refused};

pub(super) fn loss(why: Loss) -> &'static str {
    match why {
        Loss::Dropped => say::outcome::DROPPED,
        Loss::Taken => say::outcome::TAKEN,
        Loss::Cut => say::outcome::CUT,
        Loss::ReceiverDown => say::outcome::RECEIVER_DOWN,
        Loss::Corrupt => say::outcome::CORRUPT,
        Loss::Overflow => say::outcome::OVERFLOW,
    }
}

pub(super) fn bad_context(why: BadContext) -> &'static str {
    match why {
        BadContext::Damaged => say::outcome::CONTEXT_DAMAGED,
        BadContext::OtherKey => say::outcome::CONTEXT_OTHER_KEY,
        BadContext::Ahead => say::outcome::CONTEXT_AHEAD,
    }
}

pub(super) fn refusal(why: &Refusal) -> String {
    match why {
        Refusal::TooFewReachable { reachable, needed } => {
            say::outcome::too_few_reachable(reachable, needed)
        }
        Refusal::TooFewAnswers { answers, needed } => {
            say::outcome::too_few_answers(answers, needed)
        }
        Refusal::BadContext(why) => bad_context(*why).to_string(),
        Refusal::NoAnswer => say::outcome::NO_ANSWER.to_string(),
        Refusal::TooFewPrimaries { reachable, needed } => {
            say::outcome::too_few_primaries(reachable, needed)
        }
        Refusal::NoRoom => say::outcome::NO_ROOM.to_string(),
    }
}

pub(super) fn bad_change(why: BadChange) -> String {
    match why {
        BadChange::Member(node) => say::refused_row::member(node),
        BadChange::NoMember(node) => say::refused_row::no_member(node),
        BadChange::TooFewLeft(n) => say::refused_row::too_few_left(n),
        BadChange::NoRing => say::refused_row::NO_RING.to_string(),
        BadChange::Same => say::refused_row::SAME.to_string(),
        BadChange::RingUnknown(node) => say::mismatch::ring_unknown(node),
    }
}

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&refused(self))
    }
}

impl std::error::Error for Refused {}

/// Why a line was refused, in words.
pub fn refused(why: &Refused) -> String {
    match why {
        Refused::NoSuchNode(node) => say::refused_row::no_such_node(node),
        Refused::AlreadyDown(node) => say::refused_row::is_down(node),
        Refused::AlreadyUp(node) => say::refused_row::is_up(node),
        Refused::AboveN { quorum, given, n } => say::mismatch::above_n(quorum.name(), given, n),
        Refused::OutsideN { given, n } => say::mismatch::quorum(given, n),
        Refused::InTwoGroups(endpoint) => say::refused_row::in_two_groups(endpoint),
        Refused::NoContext(request) => say::refused_row::no_context(request),
        Refused::NothingSeen => say::refused_row::NOTHING_SEEN.to_string(),
        Refused::NumberTaken(request) => say::refused_row::number_taken(request),
        Refused::TooManyPuts => say::refused_row::TOO_MANY_PUTS.to_string(),
        Refused::OnlyEngine(engine) => say::refused_row::only_engine(engine),
        Refused::NothingStored(node) => say::refused_row::nothing_stored(node),
        Refused::NothingUnderWay(node) => say::refused_row::nothing_under_way(node),
        Refused::Membership(why) => bad_change(*why),
        Refused::NoSuchZone(zone) => say::refused_row::no_such_zone(zone),
        Refused::AlreadySo(node) => say::refused_row::already_so(node),
        Refused::NoBackup(node) => say::refused_row::no_backup(node),
        Refused::NoMemberUp => say::mismatch::NO_MEMBER_UP.to_string(),
        Refused::NotDead(node) => say::mismatch::not_dead(node),
        Refused::NoZones => say::mismatch::NO_ZONES.to_string(),
        Refused::NeedsHints => say::mismatch::NEEDS_HINTS.to_string(),
    }
}

/// A value in quotes, or that there is none any more.
fn value(value: Option<&Value>, quote: fn(&str) -> String) -> String {
    value.map_or_else(|| say::outcome::DELETED.to_string(), |value| quote(value.as_str()))
}

pub(super) fn ended(ended: &Ended, quote: fn(&str) -> String) -> String {
    match ended {
        Ended::Stored => say::outcome::OK.to_string(),
        Ended::Found { siblings } if siblings.is_empty() => say::outcome::OK_NOTHING.to_string(),
        Ended::Found { siblings } => {
            let values: Vec<String> =
                siblings.iter().map(|it| value(it.value.as_ref(), quote)).collect();
            say::outcome::ok_found(values.join(" | "))
        }
        Ended::Failed(why) => say::outcome::failed(refusal(why)),
        Ended::Unknown(Doubt::TooFewAcks { answers, needed }) => {
            say::outcome::unknown(answers, needed)
        }
        Ended::Unknown(Doubt::NoAnswer) => say::outcome::UNKNOWN_SILENT.to_string(),
    }
}
