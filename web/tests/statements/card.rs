//! The result card, and the events behind "Why?".

use dynamo_analysis::account::Account;
use dynamo_analysis::causality::Question;
use dynamo_core::{ClientId, RequestId};
use dynamo_explain::claims::Words;
use dynamo_explain::steps::explanation::delay;
use dynamo_explain::steps::remarks::zero_timestamp;
use dynamo_session::shown::Shown;
use dynamo_sim::TraceEvent;
use dynamo_sim::links::Links;
use dynamo_sim::trace::{Access, Ended};
use dynamo_web::request::answer::{Control, card};
use yew::Html;

use super::facts::{Facts, key, nodes, number};
use super::{Verdicts, parts, read};

pub const KINDS: &[&str] = &[
    "card: succeeded",
    "card: failed",
    "card: timed out",
    "card: best attempt",
    "card: went back",
    "card: did not go back",
    "card: acknowledged later",
    "card: siblings",
    "card: not found",
    "card: missed",
    "card: acknowledged",
    "card: kept another",
    "card: read missed",
    "card: hint",
    "card: lost",
    "card: concurrent",
    "card: cause",
    "card: blind",
    "card: had not read",
    "card: outdated context",
    "card: partition",
    "card: same time",
    "why: without having read",
];

pub fn judge(shown: &Shown, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let control = |control| match control {
        Control::Node(node) => node.to_string().into(),
        _ => Html::default(),
    };
    for (id, request) in (1..=3).filter_map(|it| shown.view.requests.last_of(ClientId(it))) {
        let text = read(&card(shown, request, id.client, &control));
        let result = text.split("Write lost").next().unwrap_or_default();
        let account = Account::of(facts.trace, facts.view, id).expect("an account");
        let (words, failure) =
            (Words::of(&account, facts.view), account.failure(facts.trace, facts.view));
        let cause = failure.and_then(|it| words.summary(&it, 3)).map(|it| it.capitalized() + ".");
        if let Some(cause) = &cause {
            verdicts.judge("card: cause", &text, text.contains(&cause[1..]));
        }
        let detours = account.success().map(|it| account.detours(facts.trace, facts.view, it));
        let unhinted = account.unhinted(facts.trace, facts.view).and_then(|it| words.unhinted(&it));
        let reasons: Vec<String> = detours
            .iter()
            .flatten()
            .filter_map(|it| words.detour(it))
            .chain(cause)
            .chain(unhinted)
            .chain(delay::remark(facts.trace, facts.view, &account))
            .chain(zero_timestamp(facts.view, id))
            .collect();
        for line in text.lines().filter(|line| reasons.iter().all(|reason| reason != line)) {
            judge_line(line, result, id, facts, verdicts);
        }
    }
}

fn judge_line(line: &str, result: &str, id: RequestId, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let (request, ended, returned) = (facts.request(id), facts.ended(id), facts.returned(id));
    let mut judge = |kind, is_true| verdicts.judge(kind, &format!("{id}: {line}"), is_true);
    let at_response = || facts.before(request.ended.as_ref().expect("a response").2);
    if line.contains(" succeeded in ") {
        let verb = match request.started.access {
            Access::Get { .. } => "Get",
            _ if facts.is_delete(id) => "Delete",
            Access::Put { .. } => "Put",
        };
        let has_succeeded = facts.acknowledged(id).is_some()
            || returned.as_ref().is_some_and(|it| facts.versions(result) == *it);
        judge("card: succeeded", line.starts_with(verb) && has_succeeded);
        if let Some(got) = &returned {
            let is_newer = |put: &RequestId| {
                !facts.holders(*put).is_empty()
                    && got.iter().all(|it| facts.descends(*put, *it) && !facts.outranks(*it, *put))
            };
            judge("card: did not go back", !facts.read_before(id).iter().any(is_newer));
        }
    } else if let Some([got, seen]) = parts(line, " got * after an earlier get had returned *") {
        let (got, put) = (facts.versions(got), facts.version(seen));
        let is_missed = got.iter().all(|it| *it != put && !facts.descends(*it, put));
        judge(
            "card: went back",
            Some(got) == returned && is_missed && facts.read_before(id).contains(&put),
        );
    } else if line.starts_with("Failed: ") {
        judge("card: failed", matches!(ended, Some(Ended::Failed(_))) && !facts.was_stored(id));
    } else if line.starts_with("Timed out: ") {
        judge("card: timed out", matches!(ended, Some(Ended::Failed(_) | Ended::Unknown(_))));
        if line.contains("acknowledgements") && request.attempts == 1 {
            // An earlier attempt may have missed another condition, which needs more.
            let needed = number(parts::<1>(line, " of * acknowledgements").expect("a count")[0]);
            judge(
                "card: best attempt",
                number(line) == at_response().best_attempt(id).min(needed - 1),
            );
        }
    } else if let Some([count]) = parts(line, "Get returned * siblings") {
        let is_true =
            matches!(ended, Some(Ended::Found { siblings }) if siblings.len() == number(count));
        judge("card: siblings", is_true && Some(facts.versions(result)) == returned);
    } else if line.contains("Get returned a tombstone") {
        judge(
            "card: tombstone",
            returned.is_some_and(|it| it.iter().all(|put| facts.is_delete(*put))),
        );
    } else if line.starts_with("Not confirmed.") {
        judge("card: not confirmed", matches!(ended, Some(Ended::Unknown(_))));
    } else if line.starts_with("Not found") {
        judge("card: not found", returned.is_some_and(|it| it.is_empty()));
    } else if let Some([got, missed]) = parts(line, " got * and missed *") {
        let (got, put) = (facts.versions(got), facts.version(missed));
        let was_due = facts.acknowledged(put).is_some_and(|it| it < request.event);
        let is_own = !missed.starts_with("its own") || put.client == id.client;
        let is_missed = got.iter().all(|it| *it != put && !facts.descends(*it, put));
        judge("card: missed", Some(got) == returned && was_due && is_own && is_missed);
    } else if let Some([lost]) = parts(line, "* was acknowledged, but since") {
        let put = facts.version(lost);
        let is_gone = facts.acknowledged(put).is_some() && facts.holders(put).is_empty();
        judge("card: lost", is_gone && facts.was_stored(put));
    } else if let Some([lost, kept]) = parts(line, "* was acknowledged, but replicas kept *,") {
        let (put, kept) = (facts.version(lost), facts.version(kept));
        let is_gone = facts.acknowledged(put).is_some() && facts.holders(put).is_empty();
        judge("card: kept another", is_gone && facts.was_stored(kept) && facts.outranks(kept, put));
    } else if let Some([others, reason]) = parts(line, "Concurrent with *: *") {
        for other in facts.versions(others) {
            judge("card: concurrent", facts.are_concurrent(id, other));
            let (kind, is_true) = judge_reason(reason, id, other, facts);
            judge(kind, is_true);
        }
    } else if let Some([others]) = parts(line, "Concurrent with *.") {
        for other in facts.versions(others) {
            judge("card: concurrent", facts.are_concurrent(id, other));
        }
    } else if line.contains(['.', ':']) && !line.to_lowercase().contains("acknowledged by") {
        let is_known = [" got ", "Waiting", "at ", " more "].iter().any(|part| line.contains(part));
        judge("card: unknown sentence", is_known);
    }
    // The owner of a hint, in parentheses, has acknowledged nothing.
    let responders = line.split(['(', ')']).step_by(2).collect::<String>().to_lowercase();
    let responders = responders.replace(", later by", ". later by");
    if let Some([list]) = parts(&responders, "acknowledged by *.") {
        let is_quorum = nodes(list).len() >= request.started.needed.into();
        judge(
            "card: acknowledged",
            is_quorum && nodes(list).is_subset(&at_response().responders(id, None)),
        );
    }
    if let Some([list]) = parts(&responders, "later by *.") {
        judge("card: acknowledged later", nodes(list).is_subset(&facts.responders(id, None)));
    }
    for clause in line.split(')') {
        if let Some([before, owner]) = parts(clause, "* (hint for *") {
            let fallback = before.rsplit(' ').next().unwrap_or_default();
            let is_true = nodes(fallback).iter().all(|node| {
                let mut hints = facts.view.nodes[node].hints();
                hints.any(|it| nodes(owner).contains(&it.0) && it.2.dot_of(id).is_some())
            });
            judge("card: hint", is_true);
        }
    }
}

/// Why a put is concurrent with another one.
fn judge_reason(
    reason: &str,
    put: RequestId,
    other: RequestId,
    facts: &Facts<'_>,
) -> (&'static str, bool) {
    let (own, history) = (facts.request(put), facts.history(put));
    if reason.contains("had not read the key") {
        ("card: had not read", history.iter().all(|it| facts.returned(*it).is_none()))
    } else if reason.contains("last read had missed it") {
        let last = history.iter().rev().find_map(|get| Some((*get, facts.returned(*get)?)));
        let is_true = last.is_some_and(|(get, returned)| {
            facts.acknowledged(other).is_some_and(|it| it < facts.request(get).event)
                && !returned.contains(&other)
        });
        ("card: read missed", is_true)
    } else if reason.contains("a stale get had replaced") {
        let mut reads = history.iter().rev().filter_map(|get| facts.returned(*get));
        let is_missed = reads.next().is_some_and(|last| !last.contains(&other));
        ("card: read missed", is_missed && reads.any(|earlier| earlier.contains(&other)))
    } else if reason.contains("without a context") || reason.contains("wrote blindly") {
        ("card: blind", facts.bases(put).is_empty())
    } else if reason.contains("outdated context") {
        ("card: outdated context", !history.is_empty() || !facts.bases(put).is_empty())
    } else if reason.contains("had not read that version") {
        ("card: had not read", !facts.bases(put).contains(&other))
    } else if reason.contains("across the partition") {
        // A client reads before it writes, so a partition that begins later is no reason.
        let mut links = Links::default();
        for (_, record) in facts.trace.iter().take(own.event.0 as usize) {
            if let TraceEvent::CommandApplied { command, .. } = &record.event {
                links.apply(command);
            }
        }
        ("card: partition", !links.cuts.is_empty())
    } else if reason.contains("neither context had") || reason.contains("at the same time") {
        let was_open = facts.request(other).ended.as_ref().is_none_or(|it| it.2 > own.event);
        ("card: same time", was_open || facts.births(other).any(|it| it.0 > own.event))
    } else {
        ("card: unknown reason", false)
    }
}

/// An event in the list behind a result mentions only the puts that had begun by then.
pub fn judge_explanations(shown: &Shown, verdicts: &mut Verdicts) {
    let run = shown.run.get();
    let facts = Facts::new(run.trace(), &shown.view, shown.events);
    let conflict = shown.view.requests.values().find_map(|get| match &get.ended {
        Some((_, Ended::Found { siblings }, end)) if siblings.len() > 1 => Some(*end),
        _ => None,
    });
    let Some(end) = conflict else { return };
    for told in shown.run.story(Some(&key()), &Question::Event(end)).told {
        if let Some([own, others]) = parts(&told.text, " writes * without having read *,") {
            let own = facts.version(own);
            let is_true = facts.versions(others).into_iter().all(|other| {
                facts.request(other).event < told.id && facts.are_concurrent(own, other)
            });
            verdicts.judge("why: without having read", &told.text, is_true);
        }
    }
}
