//! The sentence of a result: which request, key or node it concerns, what happened, why, and the
//! remedy.

mod exempt;
mod holds;
mod remedies;

use alloc::string::{String, ToString};

use dynamo_core::{Duration, NodeId};
use dynamo_sim::script::MAX_TIME;
use dynamo_sim::trace::DiskFault;
use dynamo_sim::{Finding, Status, Wait};
use dynamo_words::{cause, common, finding, predicate, reason, verdict, violation};

use crate::check::names::{name, subject};
use crate::check::{Breach, Grounds};
use crate::known::Known;
use crate::severity::Fault;
pub(crate) use exempt::cite;
pub(crate) use remedies::{Candidates, Remedy, longer_timeouts, with_settings};

/// The two parts of [`Finding::detail`]. Its semicolon is a released format, in which custom checks
/// give their remedies too.
pub(crate) struct Detail {
    pub statement: String,
    pub remedy: Option<String>,
}

impl Detail {
    const SEPARATOR: &str = "; ";

    pub(crate) fn of(text: &str) -> Self {
        match text.rsplit_once(Self::SEPARATOR) {
            Some((statement, remedy)) => {
                Detail { statement: statement.into(), remedy: Some(remedy.into()) }
            }
            None => Detail { statement: text.into(), remedy: None },
        }
    }

    pub(crate) fn text(self) -> String {
        match self.remedy {
            Some(remedy) => self.statement + Self::SEPARATOR + &remedy,
            None => self.statement,
        }
    }
}

/// The finding of a breach, with its cause and remedy.
pub(crate) fn explained(Breach { found, grounds, at, .. }: Breach, known: &Known) -> Finding {
    let detail = match grounds {
        Grounds::Evidence(it) => Some(it.sentence(&found, known)),
        Grounds::Exception(it) if found.detail.is_none() => {
            Some(because(&found, &fault(it, found.check, known), known))
        }
        _ => found.detail.clone(),
    };
    match (found.status, at) {
        // The note of an `ok` blames no event.
        (Status::Holds, Some(_)) => {
            Finding { detail, ..Finding::plain(found.check, Status::Holds) }
        }
        _ => Finding { detail, ..found },
    }
}

/// Completes the detail of a finding. `skipped` is how many cases its check left out.
pub(crate) fn sentence(found: &Finding, skipped: u32, known: &Known) -> Option<String> {
    if found.status == Status::Holds {
        let note = found.detail.as_deref();
        return holds::sentence(found.check, skipped, note, known).or_else(|| found.detail.clone());
    }
    let clause = found.detail.clone().or_else(|| match found.status {
        Status::NotYetDue(Wait::Mending) => known.cluster.obstacle(),
        Status::NotYetDue(Wait::Quiet(more)) if more.as_micros() > MAX_TIME.as_micros() => {
            Some(reason::NO_BOUND.into())
        }
        Status::NotYetDue(Wait::Quiet(more)) => {
            Some(reason::quiet(Duration::micros(more.as_micros().next_multiple_of(100_000))))
        }
        Status::Violated => texts_of(found, known).map(|(violation, _)| violation.into()),
        _ => texts_of(found, known).map(|(violation, _)| verdict::no_guarantee(violation)),
    });
    // A custom check need not have a text.
    let clause = clause.unwrap_or_else(|| verdict::BROKEN.into());
    let needs_remedy = found.status == Status::Violated && Detail::of(&clause).remedy.is_none();
    let clause = with_names(found, clause, known);
    Some(match &known.activity {
        _ if !needs_remedy || texts(found.check).is_none() => clause,
        it if it.has_corruption => verdict::after(clause, cause::CORRUPTION),
        it if it.has_clone => verdict::after(clause, cause::CLONE),
        _ => verdict::bug(clause),
    })
}

/// Puts in front of a clause what its finding concerns and it does not name.
fn with_names(found: &Finding, clause: String, known: &Known) -> String {
    let lacks = |name: &dyn ToString| !names(&clause, &name.to_string());
    let key = found.key.as_ref().filter(|it| lacks(it));
    let subject = match (&found.change, found.request.filter(|it| lacks(it))) {
        (Some(change), _) if lacks(change) => Some(verdict::change(change)),
        (_, Some(request)) => Some(match key {
            Some(key) => verdict::of_key(name(request, known), key),
            None => name(request, known),
        }),
        _ => key.map(finding::key),
    };
    let node = found.node.map(|it| known.cluster.setup().name(it)).filter(|it| lacks(it));
    let subject = match (found.missed_by.filter(|it| lacks(it)).map(verdict::get), subject) {
        (Some(read), Some(subject)) => Some(common::and(read, subject)),
        (read, subject) => read.or(subject),
    };
    let subject = match (subject, node) {
        (Some(change), Some(node)) if found.change.is_some() => verdict::awaiting(change, node),
        (Some(subject), Some(node)) => verdict::on_node(subject, node),
        (Some(subject), None) => subject,
        (None, Some(node)) => return verdict::on(node, clause),
        (None, None) => return clause,
    };
    verdict::about(subject, clause)
}

/// Whether a text contains a name as a whole word. An article does not name the key `a`.
fn names(text: &str, name: &str) -> bool {
    text.match_indices(name).any(|(at, _)| {
        let (before, after) = (&text[..at], &text[at + name.len()..]);
        !before.ends_with(char::is_alphanumeric)
            && !after.starts_with(char::is_alphanumeric)
            && (name != "a" || before.ends_with("key "))
    })
}

/// Says that the request of a breach broke the property of its check, and why.
fn because(breach: &Finding, cause: &str, known: &Known) -> String {
    let predicate = texts_of(breach, known).and_then(|(_, predicate)| predicate);
    verdict::because(subject(breach, known), predicate.unwrap_or(predicate::BROKEN), cause)
}

/// A fault as the cause of a breach of this check.
fn fault(fault: Fault, check: &str, known: &Known) -> String {
    match fault {
        Fault::Disk(DiskFault::Wiped) if check == "resurrection" => cause::MEMBER_FORGOTTEN.into(),
        Fault::Disk(_) if check == "resurrection" => reason::BACKUP.into(),
        Fault::Disk(fault) => disk_fault(fault, None, known),
        Fault::OldWrite => reason::OLD_WRITE.into(),
        Fault::ForgedContext => reason::FORGED.into(),
        Fault::ForgottenRefusal => cause::RESTARTED.into(),
        Fault::ShortTombstoneLife => reason::SHORT_LIFE.into(),
        Fault::FormerMember => reason::FORMER_MEMBER.into(),
        Fault::GraceExpired(Some(node)) => reason::grace_expired(known.cluster.setup().name(node)),
        Fault::GraceExpired(None) => reason::GRACE_AFTER_FAULT.into(),
    }
}

/// A disk fault as a cause.
fn disk_fault(fault: DiskFault, node: Option<NodeId>, known: &Known) -> String {
    let node = node.map_or_else(|| cause::A_REPLICA.into(), |it| known.cluster.setup().name(it));
    match fault {
        DiskFault::BufferLost | DiskFault::Finished => cause::buffer(node),
        DiskFault::Wiped => cause::wiped(node),
        DiskFault::Rotten | DiskFault::Outdated => cause::damaged(node),
        DiskFault::Restored => cause::restored(node),
    }
}

/// The texts for a finding. A late message or a restored backup can bring a lost write back.
fn texts_of(found: &Finding, known: &Known) -> Option<(&'static str, Option<&'static str>)> {
    match (found.check, &found.key, found.request) {
        ("durability", Some(key), Some(put)) if !known.oracle.lost(key).contains(&put) => Some((
            "an acknowledged write was on no disk for a time",
            Some("was acknowledged but was on no disk for a time"),
        )),
        _ => texts(found.check),
    }
}

/// What a violation of a check means, and what an exempt breach did to its request.
fn texts(check: &str) -> Option<(&'static str, Option<&'static str>)> {
    Some(match check {
        "durability" => (violation::DURABILITY, Some(predicate::LOST)),
        "overlap" => (violation::OVERLAP, Some(predicate::MISSED)),
        "answers" => (violation::ANSWERS, Some(predicate::STORED)),
        "convergence" => (violation::CONVERGENCE, None),
        "domination" => (violation::DOMINATION, Some(predicate::DISCARDED)),
        "resurrection" => (violation::RESURRECTION, Some(predicate::RESURRECTED)),
        "concurrency" => (violation::CONCURRENCY, Some(predicate::FALSE_SIBLING)),
        "provenance" => (violation::PROVENANCE, Some(predicate::SAME_ID)),
        "identity" => (violation::IDENTITY, Some(predicate::SAME_ID)),
        "quorum" => (violation::QUORUM, Some(predicate::TOO_FEW)),
        "repair" => (violation::REPAIR, None),
        "hints" => (violation::HINTS, Some(predicate::HINT_DROPPED)),
        "ring" => (violation::RING, None),
        "membership" => (violation::MEMBERSHIP, None),
        "sessions" => (violation::SESSIONS, Some(predicate::MISSED)),
        "register" => ("a read fits no order of the key's operations", None),
        "liveness" => (violation::LIVENESS, None),
        "merkle" => (violation::MERKLE, None),
        "storage" => (violation::STORAGE, None),
        "metadata" => (violation::METADATA, Some(predicate::UNKNOWN_ENTRY)),
        "determinism" => (violation::DETERMINISM, None),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_check_has_a_sentence() {
        for name in crate::NAMES {
            assert!(super::texts(name).is_some(), "{name}");
        }
    }

    #[test]
    fn only_a_whole_word_names_something() {
        let text = "a read of key k10 missed c1.12";
        assert!(["k10", "c1.12"].iter().all(|it| super::names(text, it)));
        assert!(!["k1", "c1.1", "a"].iter().any(|it| super::names(text, it)));
    }
}
