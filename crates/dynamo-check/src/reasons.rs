//! The sentence of a result: which request, key or node it concerns, what happened, why, and the
//! remedy.

mod exempt;
mod holds;
mod remedies;

use dynamo_core::{Duration, NodeId};
use dynamo_sim::script::MAX_TIME;
use dynamo_sim::trace::DiskFault;
use dynamo_sim::{Finding, Status, Wait};
use dynamo_words::{Detail, cause, common, predicate, reason, verdict, violation};

use crate::check::names::{name, subject};
use crate::check::{Breach, Grounds, Named};
use crate::known::Known;
use crate::severity::Fault;
pub(crate) use exempt::cite;
pub(crate) use remedies::{Candidates, Remedy, longer_timeouts, with_settings};

/// The result of a check with this detail.
pub(crate) fn finding(Breach { found, at, .. }: Breach, detail: Option<Detail>) -> Finding {
    let detail = detail.map(|detail| detail.to_string());
    match (found.status, at) {
        // The note of an `ok` blames no event.
        (Status::Holds, Some(_)) => {
            Finding { detail, ..Finding::plain(found.check, Status::Holds) }
        }
        _ => Finding { detail, ..found },
    }
}

/// Puts a breach into words.
pub(crate) struct Wording<'a> {
    breach: &'a Breach,
    known: &'a Known,
    /// The finding without the requests, key, node and change that the words have named so far.
    unnamed: Finding,
}

impl<'a> Wording<'a> {
    pub(crate) fn new(breach: &'a Breach, known: &'a Known) -> Self {
        Wording { breach, known, unnamed: breach.found.clone() }
    }

    /// The whole detail. `skipped` is how many cases the check left out.
    pub(crate) fn sentence(mut self, skipped: u32) -> Option<Detail> {
        let (found, known, detail) = (&self.breach.found, self.known, self.explained());
        if found.status == Status::Holds {
            let note = detail.as_ref().map(|note| &*note.statement);
            let Some(text) = holds::sentence(found.check, skipped, note, known) else {
                return detail;
            };
            return Some(Detail { remedy: detail.and_then(|note| note.remedy), ..text.into() });
        }
        // A custom check need not have a text.
        let Detail { statement, remedy } = detail
            .unwrap_or_else(|| self.status().unwrap_or_else(|| verdict::BROKEN.into()).into());
        let needs_remedy = found.status == Status::Violated && remedy.is_none();
        let clause = self.with_names(statement.into());
        let text = match &known.activity {
            _ if !needs_remedy || texts(found.check).is_none() => clause,
            it if it.has_corruption => verdict::after(clause, cause::CORRUPTION),
            it if it.has_clone => verdict::after(clause, cause::CLONE),
            _ => verdict::bug(clause),
        };
        Some(Detail { remedy, ..text.into() })
    }

    /// What happened, with its cause and remedy.
    pub(crate) fn explained(&mut self) -> Option<Detail> {
        match self.breach.grounds {
            Grounds::Evidence(evidence) => Some(self.exempt(evidence)),
            Grounds::Exception(fault) if self.breach.found.detail.is_none() => {
                let cause = self.fault(fault);
                Some(self.because(cause))
            }
            _ => self.reported().map(Detail::from),
        }
    }

    /// What the check itself says.
    fn reported(&mut self) -> Option<String> {
        let (text, unnamed) = (self.breach.found.detail.clone()?, &mut self.unnamed);
        match self.breach.named {
            Named::Nothing => {}
            Named::Node => unnamed.node = None,
            Named::All => *unnamed = Finding::plain(unnamed.check, unnamed.status),
            Named::Unknown => {
                let has = |name: &dyn ToString| names(&text, &name.to_string());
                unnamed.request.take_if(|request| has(request));
                unnamed.missed_by.take_if(|get| has(get));
                unnamed.change.take_if(|change| has(change));
                unnamed.key.take_if(|key| has(key));
                unnamed.node.take_if(|node| has(&self.known.cluster.setup().name(*node)));
            }
        }
        Some(text)
    }

    /// What the status means, for a check that says nothing.
    fn status(&mut self) -> Option<String> {
        let (found, known) = (&self.breach.found, self.known);
        match found.status {
            Status::NotYetDue(Wait::Mending) => known.cluster.obstacle(&mut |node| self.node(node)),
            Status::NotYetDue(Wait::Quiet(more)) if more.as_micros() > MAX_TIME.as_micros() => {
                Some(reason::NO_BOUND.into())
            }
            Status::NotYetDue(Wait::Quiet(more)) => {
                Some(reason::quiet(Duration::micros(more.as_micros().next_multiple_of(100_000))))
            }
            Status::Violated => texts_of(found, known).map(|(violation, _)| violation.into()),
            _ => texts_of(found, known).map(|(violation, _)| verdict::no_guarantee(violation)),
        }
    }

    fn node(&mut self, node: NodeId) -> String {
        self.unnamed.node.take_if(|unnamed| *unnamed == node);
        self.known.cluster.setup().name(node)
    }

    /// Puts in front of a clause what it has not named.
    fn with_names(&self, clause: String) -> String {
        let (unnamed, known) = (&self.unnamed, self.known);
        let has_subject = unnamed.request.is_some() || unnamed.key.is_some();
        let subject = match &unnamed.change {
            Some(change) => Some(verdict::change(change)),
            None => has_subject.then(|| subject(unnamed, known)),
        };
        let subject = match (unnamed.missed_by.map(verdict::get), subject) {
            (Some(read), Some(subject)) => Some(common::and(read, subject)),
            (read, subject) => read.or(subject),
        };
        let subject = match (subject, unnamed.node.map(|node| known.cluster.setup().name(node))) {
            (Some(change), Some(node)) if unnamed.change.is_some() => {
                verdict::awaiting(change, node)
            }
            (Some(subject), Some(node)) => verdict::on_node(subject, node),
            (Some(subject), None) => subject,
            (None, Some(node)) => return verdict::on(node, clause),
            (None, None) => return clause,
        };
        verdict::about(subject, clause)
    }

    /// Says what broke the property of the check, and why.
    fn because(&mut self, Detail { statement: cause, remedy }: Detail) -> Detail {
        let (found, known) = (&self.breach.found, self.known);
        let text = match self.reported() {
            // The texts for missed writes end where their cause belongs.
            Some(what) if matches!(found.check, "overlap" | "sessions") => {
                format!("{what}because {cause}")
            }
            Some(what) => format!("{what}, because {cause}"),
            None => {
                (self.unnamed.request, self.unnamed.key) = (None, None);
                let predicate = texts_of(found, known).and_then(|(_, predicate)| predicate);
                verdict::because(
                    subject(found, known),
                    predicate.unwrap_or(predicate::BROKEN),
                    cause,
                )
            }
        };
        Detail { remedy, ..text.into() }
    }

    /// A fault as the cause of a breach of this check.
    fn fault(&mut self, fault: Fault) -> Detail {
        let check = self.breach.found.check;
        match fault {
            Fault::Disk(DiskFault::Wiped) if check == "resurrection" => cause::MEMBER_FORGOTTEN,
            Fault::Disk(_) if check == "resurrection" => cause::BACKUP,
            Fault::Disk(fault) => disk_fault(fault, cause::A_REPLICA),
            Fault::OldWrite => cause::OLD_WRITE,
            Fault::ForgedContext => cause::FORGED,
            Fault::ForgottenRefusal => cause::RESTARTED,
            Fault::ShortTombstoneLife => cause::SHORT_LIFE,
            Fault::FormerMember => cause::FORMER_MEMBER,
            Fault::GraceExpired(Some(node)) => cause::grace_expired(self.node(node)),
            Fault::GraceExpired(None) => cause::GRACE_AFTER_FAULT,
        }
    }
}

/// A disk fault as a cause.
fn disk_fault(fault: DiskFault, node: &str) -> Detail {
    match fault {
        DiskFault::BufferLost | DiskFault::Finished => cause::buffer(node),
        DiskFault::Wiped => cause::wiped(node),
        DiskFault::Rotten | DiskFault::Outdated => cause::damaged(node),
        DiskFault::Restored => cause::restored(node),
    }
}

/// Whether a custom check's text has a name as a whole word. An article is not the key `a`.
fn names(text: &str, name: &str) -> bool {
    text.match_indices(name).any(|(at, _)| {
        let (before, after) = (&text[..at], &text[at + name.len()..]);
        !before.ends_with(char::is_alphanumeric)
            && !after.starts_with(char::is_alphanumeric)
            && (name != "a" || before.ends_with("key "))
    })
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
