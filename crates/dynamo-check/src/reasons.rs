//! The sentence of a result: which request, key or node it concerns, what happened, why, and the
//! remedy.

mod exempt;
mod holds;
mod remedies;

use dynamo_core::{Duration, NodeId};
use dynamo_sim::script::MAX_TIME;
use dynamo_sim::trace::{DiskFault, Wait};
use dynamo_sim::{Finding, Status};

use crate::causes::Known;
use crate::check::names::{name, subject};
use crate::check::{Breach, Named};
use crate::detail::Detail;
pub(crate) use exempt::cite;
pub(crate) use remedies::{Candidates, Remedy, longer_timeouts, with_settings};

const MISSED: &str = "was missed by a later read";
const SAME_ID: &str = "got a version ID that was used before";

/// The result of a check with this detail.
pub(crate) fn finding(Breach { found, at, .. }: Breach, detail: Option<Detail>) -> Finding {
    let found = match (found.status, at) {
        // The note of an `ok` blames no event.
        (Status::Holds, Some(_)) => Finding::plain(found.check, Status::Holds),
        _ => found,
    };
    match detail {
        Some(detail) => detail.describe(found),
        None => found,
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
        let Detail { statement, remedy } = detail.or_else(|| self.status()).unwrap_or_else(|| {
            // A custom check need not have a text.
            let remedy = found.remedy.clone().map(Into::into);
            Detail { statement: "the property does not hold".into(), remedy }
        });
        let clause = self.with_names(statement.into());
        let is_built_in = texts(found.check).is_some();
        if found.status == Status::Violated && remedy.is_none() && is_built_in {
            return Some(unexplained_violation(clause, known));
        }
        Some(Detail { statement: clause.into(), remedy })
    }

    /// What happened, with its cause and remedy.
    fn explained(&mut self) -> Option<Detail> {
        match self.breach.evidence {
            Some(evidence) => Some(self.exempt(evidence)),
            None => {
                let statement = self.reported()?.into();
                Some(Detail { statement, remedy: self.breach.found.remedy.clone().map(Into::into) })
            }
        }
    }

    /// What the check itself says.
    fn reported(&mut self) -> Option<String> {
        let (text, unnamed) = (self.breach.found.statement.clone()?, &mut self.unnamed);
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
    fn status(&mut self) -> Option<Detail> {
        let (found, known) = (&self.breach.found, self.known);
        match found.status {
            Status::NotYetDue(Wait::Mending) => known.cluster.obstacle(&mut |node| self.node(node)),
            Status::NotYetDue(Wait::Quiet(more)) if more.as_micros() > MAX_TIME.as_micros() => {
                Some(Detail::new(
                    "repair is still in progress and may take longer than a run can last",
                    "use fewer keys or shorter intervals",
                ))
            }
            Status::NotYetDue(Wait::Quiet(more)) => Some(Detail::new(
                format!(
                    "the check is due after {} more without writes or faults",
                    Duration::micros(more.as_micros().next_multiple_of(100_000))
                ),
                "run longer",
            )),
            _ => texts_of(found, known).map(|(violation, _)| violation.to_string().into()),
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
            Some(change) => Some(format!("`{change}`")),
            None => has_subject.then(|| subject(unnamed, known)),
        };
        let subject = match (unnamed.missed_by.map(|request| format!("get {request}")), subject) {
            (Some(read), Some(subject)) => Some(format!("{read} and {subject}")),
            (read, subject) => read.or(subject),
        };
        let subject = match (subject, unnamed.node.map(|node| known.cluster.setup().name(node))) {
            (Some(change), Some(node)) if unnamed.change.is_some() => {
                format!("{change}, which waits for {node}")
            }
            (Some(subject), Some(node)) => format!("{subject} on {node}"),
            (Some(subject), None) => subject,
            (None, Some(node)) => return format!("on {node}, {clause}"),
            (None, None) => return clause,
        };
        format!("for {subject}, {clause}")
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
                format!(
                    "{} {}, because {cause}",
                    subject(found, known),
                    predicate.unwrap_or("broke the property")
                )
            }
        };
        Detail { remedy, ..text.into() }
    }
}

/// A disk fault as a cause.
fn disk_fault(fault: DiskFault, node: &str) -> Detail {
    match fault {
        DiskFault::BufferLost | DiskFault::Finished => Detail::new(
            format!("{node} crashed before it flushed its write buffer"),
            "raise W, shorten flush-every or use engine=log",
        ),
        DiskFault::Wiped => Detail::new(
            format!("{node} was wiped"),
            "raise W or N, and let repair finish between disk faults",
        ),
        DiskFault::Rotten | DiskFault::Outdated => Detail::new(
            format!("the disk of {node} lost the record"),
            "raise W or N, and let repair finish between disk faults",
        ),
        DiskFault::Restored => Detail::new(
            format!("{node} was restored from an older backup"),
            "raise W or N, and let repair finish between disk faults",
        ),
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
        "durability" => {
            ("an acknowledged write is on no disk", Some("was acknowledged but is on no disk"))
        }
        "overlap" => ("a read missed a write that R + W > N guarantees it", Some(MISSED)),
        "answers" => (
            "a write that was reported as failed was stored",
            Some("was reported as failed but was stored"),
        ),
        "convergence" => ("the replicas still differ although the cluster is healthy", None),
        "domination" => (
            "a disk dropped a write that nothing supersedes",
            Some("was discarded for a version that does not supersede it"),
        ),
        "resurrection" => {
            ("a deleted value reappeared", Some("reappeared after it had been deleted"))
        }
        "concurrency" => (
            "a version is kept as a sibling of its own descendant",
            Some("was kept beside a version that supersedes it"),
        ),
        "provenance" => ("a version matches no put, or two puts share a dot", Some(SAME_ID)),
        "identity" => ("a node issued a dot that is not new or not its own", Some(SAME_ID)),
        "quorum" => (
            "a request succeeded with fewer responses than R or W",
            Some("succeeded although too few replicas had it"),
        ),
        "repair" => {
            ("read repair wrote to a current replica, or wrote what no replica returned", None)
        }
        "hints" => (
            "a hint was deleted before delivery, or never delivered",
            Some("lost its hint although the primary did not have it"),
        ),
        "ring" => ("the ring is invalid or has not converged on the membership", None),
        "membership" => ("the change did not take effect, or was rejected without a reason", None),
        "sessions" => ("a client missed its own write or a version that it had read", Some(MISSED)),
        "register" => ("a read fits no order of the key's operations", None),
        "liveness" => ("the request outlasted its client timeout", None),
        "merkle" => ("a Merkle tree or repair does not match the disk", None),
        "storage" => ("a disk did not return what was stored", None),
        "metadata" => (
            "a context has more entries than there were coordinators",
            Some("has a context entry that no coordinator issued"),
        ),
        "determinism" => ("a replay produced different events", None),
        _ => return None,
    })
}

/// A violation of a built-in check is a bug, unless the run broke an assumption of the protocol.
fn unexplained_violation(clause: String, known: &Known) -> Detail {
    if known.activity.has_corruption {
        Detail::new(format!("{clause}, after a corrupted message was accepted"), "set checksums=on")
    } else if known.activity.has_clone {
        Detail::new(
            format!("{clause}, after `reuse` gave two processes one identity"),
            "start every process with a new identity",
        )
    } else {
        Detail::new(
            clause,
            "this is a bug, so minimize the script with `dynamo shrink` and report it",
        )
    }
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
