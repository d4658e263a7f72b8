//! The relations in Versions.

use dynamo_analysis::inspect::history::VersionHistory;
use dynamo_analysis::replicas::Notation;
use dynamo_core::{RequestId, Versioning};
use dynamo_session::shown::Shown;
use dynamo_web::views::versions::graph::Graph;
use dynamo_web::views::versions::{comparison, relations, sentence};

use super::facts::{Facts, key, nodes, number};
use super::{Verdicts, parts, read};

pub const KINDS: &[&str] = &[
    "versions: current",
    "versions: siblings",
    "versions: descends",
    "versions: overwrites",
    "versions: same dot",
    "versions: concurrent",
    "versions: stored on",
    "versions: later timestamp",
    "versions: discarded",
];

pub fn judge(shown: &Shown, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let (trace, view, key) = (facts.trace, facts.view, &key());
    let Some(text) = sentence(view, key) else { return };
    let (count, latest) = text.split_once(':').expect("a colon");
    let (latest, has_siblings) = (facts.versions(latest), count.ends_with("Siblings"));
    let is_true = number(count) == view.minted[key].len()
        && latest.iter().all(|put| !facts.holders(*put).is_empty())
        && (text.ends_with("versions.") || has_siblings == (latest.len() > 1));
    verdicts.judge(
        if has_siblings { "versions: siblings" } else { "versions: current" },
        &text,
        is_true,
    );

    let history = VersionHistory::of(trace, view, key, usize::MAX);
    let graph = Graph::new(trace, view, key, history, Notation::of(trace, view, key));
    let all = &graph.history.versions;
    for version in all {
        let name = graph.name(version);
        for clause in graph.relations(version) {
            judge_relation(&format!("{name} {clause}"), facts, verdicts);
        }
        let text = read(&relations::holders(&graph, version, &|node| node.to_string().into()));
        let holders =
            text.split(',').flat_map(|holder| nodes(holder.split('(').next().unwrap_or_default()));
        let is_true = facts.holders(version.put) == holders.collect();
        verdicts.judge("versions: stored on", &format!("{name} {text}"), is_true);
    }
    // Each pair is judged when the later one is among the newest two.
    for new in all.iter().filter(|it| it.number + 2 >= all.len()) {
        for old in all.iter().filter(|it| it.number < new.number) {
            let text = read(&comparison::of_versions(&graph, [old, new]));
            let verdict = text.lines().take(2).last().expect("a verdict");
            judge_relation(verdict, facts, verdicts);
        }
    }
    for note in read(&graph.notes(shown.run.audit().discards(shown.events))).lines() {
        let own = facts.version(&note[..1]);
        let all =
            |list, test: &dyn Fn(RequestId) -> bool| facts.versions(list).into_iter().all(test);
        if let Some([loser, winner]) = parts(note, "acknowledged write *: * won by timestamp") {
            let (loser, winner) = (facts.version(loser), facts.version(winner));
            let is_true = facts.outranks(winner, loser) && !facts.descends(winner, loser);
            verdicts.judge(
                "versions: discarded",
                note,
                is_true && facts.acknowledged(loser).is_some(),
            );
        }
        if let Some([others]) = parts(note, "its client had read *.") {
            verdicts.judge(
                "versions: false conflict",
                note,
                all(others, &|it| facts.descends(own, it)),
            );
        }
        if let Some([others]) = parts(note, "replaces *, which its client had not read") {
            verdicts.judge(
                "versions: lost update",
                note,
                all(others, &|it| !facts.descends(own, it)),
            );
        }
    }
}

/// A sentence that begins with the letter of a version.
fn judge_relation(text: &str, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let claim = text.split(':').next().unwrap_or_default();
    let (own, others) = (facts.version(&claim[..1]), facts.versions(&claim[1..]));
    let mut judge = |kind, test: &dyn Fn(RequestId) -> bool| {
        verdicts.judge(kind, text, !others.is_empty() && others.iter().copied().all(test));
    };
    if claim.contains("descends from") {
        judge("versions: descends", &|other| facts.descends(own, other));
    } else if claim.contains("overwrites") {
        judge("versions: overwrites", &|other| {
            (facts.scheme() == Versioning::Clocks
                || facts.has_forged_past(own)
                || !facts.with_dot_of(other).is_empty())
                && !facts.descends(own, other)
        });
    } else if claim.contains("same dot") {
        judge("versions: same dot", &|other| facts.with_dot_of(own).contains(&other));
    } else if claim.contains("concurrent") {
        judge("versions: concurrent", &|other| facts.are_concurrent(own, other));
    } else if claim.contains("later timestamp") {
        judge("versions: later timestamp", &|other| facts.outranks(own, other));
    } else {
        judge("versions: other", &|_| {
            claim.contains("same clock") && facts.scheme() != Versioning::Dotted
        });
    }
}
