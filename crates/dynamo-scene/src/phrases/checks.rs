//! The checks in words, and what they found.

use dynamo_words as say;

/// What a check is called and what it promises.
pub struct CheckWords {
    /// Its title.
    pub title: &'static str,
    /// What it checks.
    pub sentence: &'static str,
    /// The section of the paper; empty if it is ours.
    pub section: &'static str,
}

/// The words for a check, by its name in scripts.
pub fn check(name: &str) -> Option<CheckWords> {
    let (title, sentence, section) = match name {
        "durability" => (say::check::DURABILITY, say::check::DURABILITY_ABOUT, "2.3"),
        "overlap" => (say::check::OVERLAP, say::check::OVERLAP_ABOUT, "4.5"),
        "answers" => (say::check::ANSWERS, say::check::ANSWERS_ABOUT, ""),
        "convergence" => (say::check::CONVERGENCE, say::check::CONVERGENCE_ABOUT, "4.7"),
        "resurrection" => (say::check::RESURRECTION, say::check::RESURRECTION_ABOUT, ""),
        "domination" => (say::check::DOMINATION, say::check::DOMINATION_ABOUT, "4.4"),
        "concurrency" => (say::check::CONCURRENCY, say::check::CONCURRENCY_ABOUT, "4.4"),
        "provenance" => (say::check::PROVENANCE, say::check::PROVENANCE_ABOUT, ""),
        "quorum" => (say::check::QUORUM, say::check::QUORUM_ABOUT, "4.5"),
        "identity" => (say::check::IDENTITY, say::check::IDENTITY_ABOUT, "4.4"),
        "repair" => (say::check::REPAIR, say::check::REPAIR_ABOUT, "5"),
        "hints" => (say::check::HINTS, say::check::HINTS_ABOUT, "4.6"),
        "sessions" => (say::check::SESSIONS, say::check::SESSIONS_ABOUT, "2.3"),
        "register" => (say::check::REGISTER, say::check::REGISTER_ABOUT, "2.3"),
        "ring" => (say::check::RING, say::check::RING_ABOUT, "4.8.1"),
        "membership" => (say::check::MEMBERSHIP, say::check::MEMBERSHIP_ABOUT, "4.8.1"),
        "liveness" => (say::check::LIVENESS, say::check::LIVENESS_ABOUT, "4.5"),
        "storage" => (say::check::STORAGE, say::check::STORAGE_ABOUT, ""),
        "metadata" => (say::check::METADATA, say::check::METADATA_ABOUT, "4.4"),
        "merkle" => (say::check::MERKLE, say::check::MERKLE_ABOUT, "4.7"),
        "determinism" => (say::check::DETERMINISM, say::check::DETERMINISM_ABOUT, ""),
        _ => return None,
    };
    Some(CheckWords { title, sentence, section })
}

/// What the status of a finding means, by its name: `holds`, `not-yet-due`, `counted`, `excused`,
/// `violated`.
pub fn status(name: &str) -> Option<(&'static str, &'static str)> {
    Some(match name {
        "ok" | "holds" => (say::status::OK_HOLDS, say::status::OK_HOLDS_ABOUT),
        "not-yet-due" => (say::status::NOT_YET_DUE, say::status::NOT_YET_DUE_ABOUT),
        "counted" => (say::status::COUNTED, say::status::COUNTED_ABOUT),
        "excused" => (say::status::EXCUSED, say::status::EXCUSED_ABOUT),
        "violated" => (say::status::VIOLATED, say::status::VIOLATED_ABOUT),
        _ => return None,
    })
}
