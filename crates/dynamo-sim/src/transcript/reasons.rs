//! How operations end, and why messages are lost and commands refused, in words.

use std::fmt;
use std::fmt::Display;

use dynamo_core::effect::Refusal;
use dynamo_core::wire::BadContext;
use dynamo_core::{BadChange, Value};

use crate::script::MAX_NODES;
use crate::trace::{Doubt, Ended, Loss, Refused};

pub(super) fn loss(why: Loss) -> &'static str {
    match why {
        Loss::Dropped => "dropped by the network",
        Loss::Taken => "dropped by command",
        Loss::Cut => "network partition",
        Loss::ReceiverDown => "the receiver is down",
        Loss::Corrupt => "corrupted in transit",
        Loss::Overflow => "the link is at capacity",
    }
}

pub(super) fn bad_context(why: BadContext) -> &'static str {
    match why {
        BadContext::Damaged => "the context is corrupted",
        BadContext::OtherKey => "the context belongs to another key",
        BadContext::Ahead => "the context refers to writes that were never made",
    }
}

pub(super) fn refusal(why: &Refusal) -> String {
    match why {
        Refusal::TooFewReachable { reachable, needed } => {
            format!("{reachable} of {needed} required replicas reachable")
        }
        Refusal::TooFewAnswers { answers, needed } => {
            format!("{answers} of {needed} responded")
        }
        Refusal::BadContext(why) => bad_context(*why).to_string(),
        Refusal::NoAnswer => "no response".to_string(),
        Refusal::TooFewPrimaries { reachable, needed } => {
            format!("{reachable} of {needed} required primaries reachable")
        }
        Refusal::NoRoom => "the disk is full".to_string(),
    }
}

pub(super) fn bad_change(why: BadChange) -> String {
    match why {
        BadChange::Member(node) => format!("{node} is already a member, or is joining"),
        BadChange::NoMember(node) => format!("{node} is not a member, or is joining or leaving"),
        BadChange::TooFewLeft(n) => format!("the cluster would have fewer than n={n} members"),
        BadChange::NoRing => "the ring is too small for these nodes and weights".to_string(),
        BadChange::Same => "that configuration is already in effect or pending".to_string(),
        BadChange::RingUnknown(node) => {
            format!("{node} lost its disk and has not fetched the ring yet")
        }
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
        Refused::NoSuchNode(node) if node.0 > MAX_NODES => {
            format!("a cluster can have at most {MAX_NODES} nodes, with IDs up to n{MAX_NODES}")
        }
        Refused::NoSuchNode(node) => format!("there is no {node}"),
        Refused::AlreadyDown(node) => format!("{node} is down"),
        Refused::AlreadyUp(node) => format!("{node} is up"),
        Refused::AboveN { quorum, given, n } => {
            format!("{} must be at most N = {n}, but is {given}", quorum.name())
        }
        Refused::OutsideN { given, n } => {
            format!("R, W and required primaries must be at most N = {n}, but one is {given}")
        }
        Refused::InTwoGroups(endpoint) => format!("{endpoint} is in two groups"),
        Refused::NoContext(request) => format!("{request} has returned no context"),
        Refused::NothingSeen => "the client has not read the key: get it first".to_string(),
        Refused::NumberTaken(request) => format!("{request} is already in use"),
        Refused::TooManyPuts => "the key has reached the limit of 2000 puts".to_string(),
        Refused::OnlyEngine(engine) => format!("this requires engine={engine}"),
        Refused::NothingStored(node) => format!("{node} has no intact replica of the key"),
        Refused::NothingUnderWay(node) => format!("{node} has no write in progress"),
        Refused::Membership(why) => bad_change(*why),
        Refused::NoSuchZone(zone) => format!("there is no zone {zone}"),
        Refused::AlreadySo(node) => format!("{node} is already in that state"),
        Refused::NoBackup(node) => format!("there is no backup of {node}: take a snapshot first"),
        Refused::NoMemberUp => "no member is up to accept the change".to_string(),
        Refused::NotDead(node) => format!("{node} is up; only a dead node can be replaced"),
        Refused::NoZones => "a local quorum needs zones in the setup".to_string(),
        Refused::NeedsHints => {
            "coordinator=asked stores hints, so it needs hinted-handoff=on".to_string()
        }
    }
}

/// A value in quotes, or that there is none any more.
fn value(value: Option<&Value>, quote: fn(&str) -> String) -> String {
    value.map_or_else(|| "deleted".to_string(), |value| quote(value.as_str()))
}

pub(super) fn ended(ended: &Ended, quote: fn(&str) -> String) -> String {
    match ended {
        Ended::Stored => "ok".to_string(),
        Ended::Found { siblings } if siblings.is_empty() => "ok, not found".to_string(),
        Ended::Found { siblings } => {
            let values: Vec<String> =
                siblings.iter().map(|it| value(it.value.as_ref(), quote)).collect();
            format!("ok, {}", values.join(" | "))
        }
        Ended::Failed(why) => format!("failed: {}", refusal(why)),
        Ended::Unknown(Doubt::TooFewAcks { answers, needed }) => unknown_outcome(answers, needed),
        Ended::Unknown(Doubt::NoAnswer) => "unknown: no response".to_string(),
    }
}

/// The outcome of a put that too few replicas acknowledged.
pub fn unknown_outcome(answers: impl Display, needed: impl Display) -> String {
    format!("unknown: {answers} of {needed} acknowledged")
}
