//! The sentences above and below the rows: the cluster, its losses and its checks.

use dynamo_core::{Endpoint, Strictness, Versioning};
use dynamo_sim::{Command, Finding, Script, Status, english};

use super::keys;
use crate::phrases::Names;

/// The replicas of more keys than this would crowd the first line.
const MOST_KEYS: usize = 2;

/// What a reader of the page sees on the ring before the first step.
pub fn cluster(script: &Script) -> String {
    let Script { setup, lines, .. } = script;
    let keys = &keys(script);
    let (n, r, w) = setup.quorum.into();
    let mode = match setup.strictness {
        Strictness::Sloppy if !setup.config.hinted_handoff => "no hinted handoff".into(),
        mode @ (Strictness::Sloppy | Strictness::Strict) => format!("{mode} quorum"),
        mode => format!("mode={mode}"),
    };
    let versions = match setup.config.versions {
        Versioning::Dotted => "",
        Versioning::Clocks => ", plain vector clocks",
        Versioning::Newest => ", last write wins",
    };
    let can_move = lines.iter().any(|line| matches!(line.command, Command::Membership { .. }));
    let belongs = if can_move { "first belongs" } else { "belongs" };
    let mut text =
        format!("{}, N={n} R={r} W={w}, {mode}{versions}.", english::counted(setup.nodes, "node"));
    if keys.len() <= MOST_KEYS {
        let ring = setup.ring();
        for key in keys {
            let replicas: Vec<Endpoint> =
                ring.preference(key, n).primaries().iter().map(|node| (*node).into()).collect();
            text += &format!(" Key {key} {belongs} on {}.", Names::of_setup(setup).list(&replicas));
        }
    }
    text
}

/// What clients have lost, if the protocol is not to blame for it.
pub fn losses(lost_writes: usize, findings: &[Finding]) -> Option<String> {
    let is_allowed = findings.iter().all(|finding| finding.status != Status::Violated);
    let lost = match lost_writes {
        0 => return None,
        count => english::counted(count, "acknowledged write"),
    };
    is_allowed.then(|| format!("Clients lost {lost}. Dynamo allows that in a run like this one."))
}

/// Names the checks that are not ok, the worst first.
pub fn checks(findings: &[Finding]) -> String {
    /// After a truncation, all checks are pending.
    const MOST_NAMED: usize = 6;
    if findings.iter().all(|finding| finding.status == Status::Holds) {
        return format!("All {} checks pass.", findings.len());
    }
    let mut groups = Vec::new();
    for status in ["violated", "excused", "counted", "not-yet-due", "ok"] {
        let found = findings.iter().filter(|finding| finding.status.name() == status);
        let names: Vec<&str> = found.map(|finding| finding.check).collect();
        let group = format!("{} {}", names.len(), status.replace('-', " "));
        match names.len() {
            0 if status == "violated" => groups.push("none violated".into()),
            0 => {}
            1..=MOST_NAMED => groups.push(format!("{group} ({})", names.join(", "))),
            _ => groups.push(group),
        }
    }
    format!("Checks: {}. See `dynamo check`.", groups.join(", "))
}
