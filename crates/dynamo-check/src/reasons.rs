//! Says why a check is violated or not yet due.

use alloc::string::String;

use dynamo_core::Duration;
use dynamo_sim::script::MAX_TIME;
use dynamo_sim::{Finding, Status, Wait};
use dynamo_words::{reason, violation};

use crate::cluster::Cluster;

pub(crate) fn reason(finding: &Finding, cluster: &Cluster) -> Option<String> {
    match finding.status {
        Status::Violated => violation(finding.check).map(String::from),
        Status::NotYetDue(Wait::Mending) => cluster.obstacle(),
        Status::NotYetDue(Wait::Quiet(more)) if more.as_micros() > MAX_TIME.as_micros() => {
            Some(reason::NO_BOUND.into())
        }
        Status::NotYetDue(Wait::Quiet(more)) => {
            Some(reason::quiet(Duration::micros(more.as_micros().next_multiple_of(100_000))))
        }
        Status::Holds | Status::Counted(_) | Status::Excused => None,
    }
}

fn violation(check: &str) -> Option<&'static str> {
    Some(match check {
        "durability" => violation::DURABILITY,
        "overlap" => violation::OVERLAP,
        "answers" => violation::ANSWERS,
        "convergence" => violation::CONVERGENCE,
        "domination" => violation::DOMINATION,
        "resurrection" => violation::RESURRECTION,
        "concurrency" => violation::CONCURRENCY,
        "provenance" => violation::PROVENANCE,
        "identity" => violation::IDENTITY,
        "quorum" => violation::QUORUM,
        "repair" => violation::REPAIR,
        "hints" => violation::HINTS,
        "ring" => violation::RING,
        "membership" => violation::MEMBERSHIP,
        "sessions" => violation::SESSIONS,
        "liveness" => violation::LIVENESS,
        "merkle" => violation::MERKLE,
        "storage" => violation::STORAGE,
        "metadata" => violation::METADATA,
        "determinism" => violation::DETERMINISM,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_check_that_can_be_violated_has_a_sentence() {
        for name in crate::NAMES {
            assert_eq!(super::violation(name).is_none(), name == "register", "{name}");
        }
    }
}
