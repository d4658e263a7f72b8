//! The sentence of an `ok`: what holds, how much was checked, and what was left out.

use dynamo_core::Versioning;
use dynamo_words::{amount, common, holds as say, operation, verdict};

use crate::known::Known;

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
    let of = |count: u32, words: fn(u32) -> String| (count, words(count));
    let (reads, writes) = (of(it.reads, amount::reads), of(it.writes, amount::writes));
    let (property, (count, checked)): (&str, Amount) = match check {
        "durability" if is_lww => (say::DURABILITY_LWW, of(it.acknowledged, amount::acknowledged)),
        "durability" => (say::DURABILITY, of(it.acknowledged, amount::acknowledged)),
        "overlap" => (say::OVERLAP, of(it.reads - it.stale_reads, amount::reads)),
        "answers" => (say::ANSWERS, of(it.rejected_writes, amount::rejected)),
        "convergence" => (say::CONVERGENCE, of(known.oracle.keys().count() as u32, amount::keys)),
        "domination" => (say::DOMINATION, writes),
        "resurrection" => (say::RESURRECTION, of(it.deletes, amount::deletes)),
        "concurrency" | "metadata" if is_lww => return Some(say::NO_HISTORY.into()),
        "concurrency" => (say::CONCURRENCY, writes),
        "provenance" => (say::PROVENANCE, writes),
        "identity" => (say::IDENTITY, writes),
        "quorum" => (say::QUORUM, of(it.acknowledged + it.reads, amount::successes)),
        "repair" if let repairs @ 1.. = it.completed_repairs => {
            (say::REPAIR, (repairs, common::and(amount::repairs(repairs), reads.1)))
        }
        "repair" => (if config.read_repair { say::REPAIR } else { say::REPAIR_OFF }, reads),
        "hints" => (say::HINTS, of(it.hints, amount::hints)),
        "ring" => return Some(say::RING.into()),
        "membership" => (say::MEMBERSHIP, of(it.changes, amount::changes)),
        "sessions" => (say::SESSIONS, reads),
        "register" => (say::REGISTER, reads),
        "liveness" => (say::LIVENESS, of(it.requests(), amount::requests)),
        "merkle" => (say::MERKLE, of(it.exchanges.saturating_sub(skipped), amount::sessions)),
        "storage" => (say::STORAGE, writes),
        "metadata" => (say::METADATA, writes),
        "determinism" => return Some(say::DETERMINISM.into()),
        _ => return None,
    };
    if let Some(note) = note {
        return Some(match count {
            0 => verdict::noted(verdict::NONE_CHECKED, note),
            _ if let Some(rest) = left_out(check, skipped, known) => {
                verdict::noted(verdict::partly_checked(property, checked, rest), note)
            }
            _ => verdict::noted(verdict::checked(property, checked), note),
        });
    }
    Some(match left_out(check, skipped, known) {
        Some(rest) if count == 0 => verdict::unchecked(rest),
        Some(rest) => verdict::partly_checked(property, checked, rest),
        None if count == 0 => verdict::nothing(checked),
        None => verdict::checked(property, checked),
    })
}

fn left_out(check: &str, skipped: u32, known: &Known) -> Option<String> {
    let it = &known.activity;
    let has_dots = known.cluster.setup().config.versions == Versioning::Dotted;
    Some(match check {
        "durability" | "answers" if it.unknown_writes > 0 => {
            say::unknown(amount::writes(it.unknown_writes))
        }
        "overlap" if it.stale_reads > 0 => say::not_overlapping(amount::stale(it.stale_reads)),
        "repair" if it.repairs > 0 && !has_dots => say::MANUAL_REPAIRS.into(),
        "hints" if skipped > 0 => operation::windows(skipped),
        "membership" if skipped > 0 => operation::rejections(skipped),
        "repair" if skipped > 0 => say::interrupted(amount::reads(skipped)),
        "register" if it.reads_with_siblings > 0 => {
            say::with_siblings(amount::reads(it.reads_with_siblings))
        }
        "liveness" if it.failed > 0 => say::allowed(amount::failed(it.failed)),
        "merkle" if skipped > 0 => say::other_ring(amount::sessions(skipped)),
        _ => return None,
    })
}
