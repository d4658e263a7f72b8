//! How far a request is from its quorum.

use std::fmt::Display;

use dynamo_analysis::requests::standing::{Progress, Reason};
use dynamo_core::effect::Refusal;

use super::listed;

/// A sentence such as `W = 2: n1 and n4 ✓`. The label of a reason takes the place of the voters.
pub fn sentence(
    letter: char,
    needed: u8,
    progress: Progress,
    voters: &[String],
    reason: Option<&str>,
) -> String {
    let count = match reason {
        Some(reason) => reason.into(),
        None if voters.is_empty() => "nobody".into(),
        None => listed(voters),
    };
    let end = match progress {
        Progress::Met => " ✓",
        Progress::Failed => " ✗",
        Progress::Waiting => " so far",
    };
    format!("{letter} = {needed}: {count}{end}")
}

/// What explains the progress, in a few words.
pub fn reason_label(reason: Reason) -> String {
    match reason {
        Reason::Waiting => "waiting".into(),
        Reason::Reached => "reached".into(),
        Reason::NotFound => "not found".into(),
        Reason::TimedOut => "timed out".into(),
        Reason::ShortRing { is_new, counted } => {
            format!("{} ring: {counted}", if is_new { "new" } else { "old" })
        }
        Reason::TooFewPrimaries { counted, required } => primaries_label(counted, required),
        Reason::Rejected(why) => rejection(why),
    }
}

fn rejection(why: Refusal) -> String {
    match why {
        Refusal::TooFewReachable { reachable, .. } => format!("{reachable} reachable"),
        Refusal::TooFewPrimaries { reachable, needed } => primaries_label(reachable, needed),
        Refusal::TooFewAnswers { .. } | Refusal::NoAnswer => "timed out".into(),
        Refusal::BadContext(_) | Refusal::NoRoom => "rejected".into(),
    }
}

fn primaries_label(count: impl Display, needed: impl Display) -> String {
    format!("{count} of {needed} primaries")
}
