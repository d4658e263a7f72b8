//! The sentence of an `ok`: what holds, how much was checked, and what was left out.

use std::fmt::Display;

use dynamo_core::Versioning;
use dynamo_sim::english;

use crate::causes::Known;

const REPAIRS_WERE_EXACT: &str = "repairs updated the stale replicas and no others";

/// A number of things, and the same in words.
type Amount = (u32, String);

/// `note` is what the check itself says that it left out.
pub(super) fn sentence(
    check: &str,
    skipped: u32,
    note: Option<&str>,
    known: &Known,
) -> Option<String> {
    let (it, config) = (&known.activity, &known.cluster.setup().config);
    let is_lww = config.versions == Versioning::Newest;
    let reads = amount(it.reads, "read", "no successful reads");
    let writes = amount(it.writes, "write", "no writes");
    let (property, (count, checked)): (&str, Amount) = match check {
        "durability" if is_lww => (
            "every acknowledged write is stored or was overwritten by a later one, whether or not \
             its client had read it",
            amount(it.acknowledged, "write", "no acknowledged writes"),
        ),
        "durability" => (
            "every acknowledged write is stored or superseded",
            amount(it.acknowledged, "write", "no acknowledged writes"),
        ),
        "overlap" => (
            "no read missed a write that R + W > N guarantees",
            amount(it.reads - it.stale_reads, "read", "no successful reads"),
        ),
        "answers" => (
            "no write that was reported as failed is stored",
            amount(it.rejected_writes, "write", "no rejected writes"),
        ),
        "convergence" => (
            "all replicas are identical",
            amount(known.oracle.keys().count() as u32, "key", "no stored keys"),
        ),
        "domination" => ("disks discarded only superseded versions", writes),
        "resurrection" => {
            ("no deleted value reappeared", amount(it.deletes, "delete", "no deletes"))
        }
        "concurrency" | "metadata" if is_lww => {
            return Some(
                "there was nothing to check, since last write wins keeps no siblings or contexts"
                    .into(),
            );
        }
        "concurrency" => ("all siblings are concurrent", writes),
        "provenance" => ("every value comes from a put", writes),
        "identity" => ("no version ID was issued twice", writes),
        "quorum" => (
            "every success had R or W responses",
            amount(it.acknowledged + it.reads, "request", "no successful requests"),
        ),
        "repair" if let repairs @ 1.. = it.completed_repairs => (
            REPAIRS_WERE_EXACT,
            (repairs, format!("{} and {}", english::counted(repairs, "manual repair"), reads.1)),
        ),
        "repair" => (
            if config.read_repair {
                REPAIRS_WERE_EXACT
            } else {
                "read repair is off and wrote nothing"
            },
            reads,
        ),
        "hints" => ("every hint was delivered", amount(it.hints, "hint", "no hints")),
        "ring" => return Some("all members use the same valid ring".into()),
        "membership" => (
            "every accepted change took effect",
            amount(it.changes, "change", "no membership changes"),
        ),
        "sessions" => ("each client saw its own writes and all that it had read before", reads),
        "register" => {
            ("every read reflects all that was acknowledged or read before it began", reads)
        }
        "liveness" => (
            "requests ended in time, and succeeded where they had to",
            amount(it.requests(), "request", "no requests"),
        ),
        "merkle" => (
            "hashes match the disks, and only differing keys were repaired",
            amount(
                it.exchanges.saturating_sub(skipped),
                "anti-entropy session",
                "no anti-entropy sessions",
            ),
        ),
        "storage" => ("disks returned what was stored", writes),
        "metadata" => ("contexts name only coordinators", writes),
        "determinism" => return Some("a replay produced the same events".into()),
        _ => return None,
    };
    if let Some(note) = note {
        return Some(match count {
            0 => with_note("no read could be checked", note),
            _ if let Some(rest) = left_out(check, skipped, known) => {
                with_note(partly_checked(property, checked, rest), note)
            }
            _ => with_note(wholly_checked(property, checked), note),
        });
    }
    Some(match left_out(check, skipped, known) {
        Some(rest) if count == 0 => {
            format!("nothing was checked, since the check leaves out {rest}")
        }
        Some(rest) => partly_checked(property, checked, rest),
        None if count == 0 => format!("there was nothing to check, since the run has {checked}"),
        None => wholly_checked(property, checked),
    })
}

fn amount(count: u32, noun: &str, none: &str) -> Amount {
    (count, if count == 0 { none.into() } else { english::counted(count, noun) })
}

fn left_out(check: &str, skipped: u32, known: &Known) -> Option<String> {
    let it = &known.activity;
    let has_dots = known.cluster.setup().config.versions == Versioning::Dotted;
    Some(match check {
        "durability" | "answers" if it.unknown_writes > 0 => {
            format!("{} with an unknown outcome", english::counted(it.unknown_writes, "write"))
        }
        "overlap" if it.stale_reads > 0 => format!(
            "{} whose quorums did not have to overlap",
            english::counted(it.stale_reads, "stale read")
        ),
        "repair" if it.repairs > 0 && !has_dots => {
            "manual repairs, since only versions=dotted keeps every write".into()
        }
        "hints" if skipped > 0 => format!(
            "the hint window of {} whose primary was not a member",
            english::counted(skipped, "hint")
        ),
        "membership" if skipped > 0 => format!(
            "the {} for {}",
            english::form(skipped, "reason", "reasons"),
            english::counted(skipped, "rejection")
        ),
        "repair" if skipped > 0 => format!(
            "read repair after {} that a fault or membership change disturbed",
            english::counted(skipped, "read")
        ),
        "register" if it.reads_with_siblings > 0 => {
            format!(
                "the order of concurrent writes in {} with siblings",
                english::counted(it.reads_with_siblings, "read")
            )
        }
        "liveness" if it.failed > 0 => format!(
            "{} that faults or settings allowed",
            english::counted(it.failed, "failed request")
        ),
        "merkle" if skipped > 0 => format!(
            "{} after a membership change",
            english::counted(skipped, "anti-entropy session")
        ),
        _ => return None,
    })
}

fn with_note(result: impl Display, note: impl Display) -> String {
    format!("{result}; {note}")
}

fn partly_checked(property: impl Display, what: impl Display, rest: impl Display) -> String {
    format!("{property} (checked: {what}; not checked: {rest})")
}

fn wholly_checked(property: impl Display, what: impl Display) -> String {
    format!("{property} (checked: {what})")
}
