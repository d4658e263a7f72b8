//! The four questions, and their answers in words.

use dynamo_core::{Strictness, Versioning};
use dynamo_lab::quorums::{Quorums, Staleness};
use dynamo_lab::risks::{Answers, Cause, Conflict, Outage, Risk};
use dynamo_sim::View;

/// An answer.
pub(crate) struct Wording {
    /// The class of its colour.
    pub tone: &'static str,
    pub answer: String,
    pub assumption: &'static str,
}

pub(crate) fn question(risk: Risk) -> &'static str {
    match risk {
        Risk::StaleRead => "Can a read be stale?",
        Risk::LostWrite => "Can a confirmed write be lost?",
        Risk::FailedPut => "Can a put fail?",
        Risk::FailedGet => "Can a get fail?",
        Risk::Partition => "Can a request fail in a partition?",
        Risk::ReadGoesBack => "Can a read go back?",
        Risk::Conflict => "Can two writes conflict?",
    }
}

/// The heading above an answer and its further parts.
pub(crate) fn heading(risk: Risk) -> &'static str {
    if risk == Risk::FailedPut { "Can a put or a get fail?" } else { question(risk) }
}

/// `None` if the settings are not covered, or if this part does not apply to them.
pub(crate) fn wording(risk: Risk, answers: &Answers, view: &View) -> Option<Wording> {
    // Only dotted versions keep every concurrent write.
    let keeps_all = view.settings.config.versions == Versioning::Dotted;
    let quorums = answers.quorums;
    let ((faults, answer), assumption) = match risk {
        Risk::StaleRead => (
            stale_read(answers.stale_read?, quorums, view),
            match keeps_all {
                true => "Assumes no lost disk, same members, same W.",
                false => "Assumes no lost disk, conflict or wrong clock, same members, same W.",
            },
        ),
        Risk::ReadGoesBack if !answers.is_possible(risk) => return None,
Risk::ReadGoesBack => ((2, "But a read can go back: one get sees a failed or unfinished put, and the next does not.".into()), "So R + W > N is not linearizable."),
Risk::LostWrite if answers.conflict == Some(Conflict::OneDiscarded) => ((0, "Yes, with no disk failure: a wrong clock or a concurrent put is enough.".into()), "Last write wins keeps only the highest timestamp, for any W."),
Risk::LostWrite if !keeps_all => ((0, "Yes, with no disk failure: two puts through one coordinator are enough.".into()), "A plain vector clock orders them, although they are concurrent."),
Risk::LostWrite => (
    lost_write(answers.lost_write?, quorums.n),
    match quorums.w < quorums.n {
        true => "Assumes those copies are still on their way.",
        false => "Assumes no replica is repaired in between.",
    },
),
Risk::FailedPut => (failure("put", answers.failed_put?, quorums), "One that times out is not rolled back."),
Risk::FailedGet => (failure("get", answers.failed_get?, quorums), ""),
Risk::Partition => {
    let Quorums { r, w, fallbacks, .. } = answers.failed_put.and(Some(quorums))?;
    let what = if fallbacks > 0 { "nodes" } else { "replicas" };
    ((2, format!("In a partition, they fail on a side with fewer {what} than W = {w} or R = {r}.")), "Assumes the fault comes first, and no other lost or late message.")
}
Risk::Conflict => (
    match answers.conflict? {
        Conflict::Siblings => (2, "Yes, for any R and W. Both are kept, as siblings.".into()),
        Conflict::OneDiscarded => (0, "Yes, for any R and W. Last write wins, so one is discarded.".into()),
    },
    "Even W > N/2 does not help: nothing is locked, so a replica accepts both. Assumes \
             neither client has read the other’s write.",
),
    };
    let tone = match faults {
        0 | 1 => "is-likely",
        2 => "is-possible",
        _ => "is-unlikely",
    };
    Some(Wording { tone, answer, assumption })
}

// Each answer comes with about the number of faults that it takes, which decides its colour.

fn stale_read(staleness: Staleness, Quorums { n, r, .. }: Quorums, view: &View) -> (u8, String) {
    let is_sloppy = view.settings.strictness == Strictness::Sloppy;
    let (faults, text) = match staleness {
        Staleness::SlowMessages if r == 1 => {
            (0, "Yes, with no failure: one slow message is enough.")
        }
        Staleness::SlowMessages => (0, "Yes, with no failure: slow messages are enough."),
        Staleness::Fallbacks => (2, "Only when fallbacks count, as in a partition."),
        Staleness::Handoff => (2, "Only when fallbacks count, and a handoff races the get."),
        Staleness::Never
            if is_sloppy && view.newest().final_ring().members().len() == usize::from(n) =>
        {
            return (
                u8::MAX,
                format!(
                    "No. N = {n} takes every node and leaves no fallback, so every get meets every confirmed put."
                ),
            );
        }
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

fn failure(verb: &str, Outage { nodes, cause }: Outage, quorums: Quorums) -> (u8, String) {
    let all = quorums.candidates();
    let (whose, what) = if quorums.fallbacks > 0 { ("the", "nodes") } else { ("its", "replicas") };
    let text: String = match cause {
        Cause::TooFewNodes if all == 1 => "with its only replica down.".into(),
        Cause::TooFewNodes if nodes == all => format!("only with all {all} {what} down."),
        Cause::TooFewNodes => format!("with {nodes} of {whose} {all} {what} down."),
        Cause::Deadline | Cause::Forwarding => {
            format!("with {nodes} nodes down: it can time out trying them.")
        }
    };
    (nodes, format!("A {verb} fails {text}"))
}
