//! The four questions, and their answers in words.

use dynamo_core::Versioning;
use dynamo_lab::risks::{Answers, Cause, Conflict, Outage, Quorums, Risk, Staleness};
use dynamo_sim::View;

/// An answer.
pub struct Wording {
    /// The class of its colour.
    pub tone: &'static str,
    pub answer: String,
    pub assumption: &'static str,
}

pub fn question(risk: Risk) -> &'static str {
    match risk {
        Risk::StaleRead => "Can a read be stale?",
        Risk::LostWrite => "Can a confirmed write be lost?",
        Risk::FailedPut => "Can a put fail?",
        Risk::Conflict => "Can two writes conflict?",
    }
}

/// `None` if the settings are not covered.
pub fn wording(risk: Risk, answers: &Answers, view: &View) -> Option<Wording> {
    // Only dotted versions keep every concurrent write.
    let keeps_all = view.settings.config.versions == Versioning::Dotted;
    let quorums = answers.quorums;
    let ((faults, answer), assumption) = match risk {
        Risk::StaleRead => (
            stale_read(answers.stale_read?, quorums.r),
            match keeps_all {
                true => "Assumes no lost disk, same members, same W.",
                false => "Assumes no lost disk, conflict or wrong clock, same members, same W.",
            },
        ),
        Risk::LostWrite => (
            lost_write(answers.lost_write?, quorums.n),
            match (quorums.w < quorums.n, keeps_all) {
                (true, true) => "Assumes those copies are still on their way.",
                (true, false) => "Assumes those copies are still on their way, and no conflict.",
                (false, true) => "Assumes no replica is repaired in between.",
                (false, false) => "Assumes no repair in between, and no conflict.",
            },
        ),
        Risk::FailedPut => (
            failed_put(answers.failed_put?, quorums),
            "Assumes they are down first; no lost or late message.",
        ),
        Risk::Conflict => match answers.conflict? {
            Conflict::Siblings => (
                (2, "Yes, for any R and W. Both are kept, as siblings.".into()),
                "Assumes neither client has read the other's write.",
            ),
            Conflict::OneDiscarded => (
                (0, "Yes, for any R and W. Last write wins, so one is discarded.".into()),
                "Assumes neither client has read the other's write.",
            ),
        },
    };
    let tone = match faults {
        0 | 1 => "is-likely",
        2 => "is-possible",
        _ => "is-unlikely",
    };
    Some(Wording { tone, answer, assumption })
}

// Each answer comes with about the number of faults that it takes, which decides its colour.

fn stale_read(staleness: Staleness, r: u8) -> (u8, String) {
    let (faults, text) = match staleness {
        Staleness::SlowMessages if r == 1 => {
            (0, "Yes, with no failure: one slow message is enough.")
        }
        Staleness::SlowMessages => (0, "Yes, with no failure: slow messages are enough."),
        Staleness::Fallbacks => (2, "Only when fallbacks count, as in a partition."),
        Staleness::Handoff => (2, "Only when fallbacks count, and a handoff races the get."),
        Staleness::Never => (u8::MAX, "No. Every get hears from a replica that confirmed the put."),
    };
    (faults, text.into())
}

fn lost_write(disks: u8, n: u8) -> (u8, String) {
    let text = match (disks, disks == n) {
        (1, true) => "Yes, if its only disk fails.".into(),
        (1, false) => "Yes, if one disk fails and the other copies never arrive.".into(),
        (_, true) => format!("Only if all {disks} of its disks fail."),
        (_, false) => format!("Yes, if {disks} disks fail and the other copies never arrive."),
    };
    (disks, text)
}

fn failed_put(Outage { nodes, cause }: Outage, quorums: Quorums) -> (u8, String) {
    let all = quorums.candidates();
    let (whose, what) = if quorums.fallbacks > 0 { ("the", "nodes") } else { ("its", "replicas") };
    let text = match cause {
        Cause::TooFewNodes if all == 1 => "Yes, with its only replica down.".into(),
        Cause::TooFewNodes if nodes == all => format!("Only with all {all} {what} down."),
        Cause::TooFewNodes => format!("Yes, with {nodes} of {whose} {all} {what} down."),
        Cause::Deadline | Cause::Forwarding => {
            format!("Yes, with {nodes} nodes down: it can time out trying them.")
        }
    };
    (nodes, text)
}
