//! The captions about held messages, timeouts and faults during a request. Those about the
//! mechanisms are judged in `steps.rs`.

use dynamo_analysis::account::Account;
use dynamo_core::{Endpoint, Fact, RequestId, Versions};
use dynamo_explain::claims::{Fragment, Words};
use dynamo_explain::phrases::ended_after;
use dynamo_explain::steps::noted;
use dynamo_session::shown::Shown;
use dynamo_sim::TraceEvent;
use dynamo_sim::hold::held;
use dynamo_sim::trace::Access;

use super::facts::{Facts, nodes, number, puts_in};
use super::{Verdicts, parts};

pub const KINDS: &[&str] = &[
    "caption: held",
    "caption: released",
    "caption: during",
    "caption: quorum, but timeout",
    "caption: failure",
    "caption: success",
    "caption: fallback",
    "caption: forward",
    "caption: own hint",
];

/// How a caption may report a success. `steps.rs` judges each of these.
const SUCCESSES: [&str; 5] =
    [" succeeded", " gets ", " finds no value", " a tombstone", " did not succeed"];

/// A caption about a result or a fallback gives the account's reason, whose claims `accounts.rs`
/// proves, or none at all. Any other wording is false.
pub fn judge_reasons(shown: &Shown, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let (trace, view) = (facts.trace, facts.view);
    let Some(caption) = shown.run.caption(view, None).filter(|it| !it.is_narrated) else { return };
    let (text, record) = (&caption.text, trace.get(caption.id).expect("a record"));
    let names_only_dead_nodes = || {
        let named = parts(text, "* is down").map(|[list]| nodes(list)).unwrap_or_default();
        named.iter().all(|node| !view.nodes[node].is_up())
    };
    match (&record.event, noted(record)) {
        (TraceEvent::OperationEnded { request, ended }, _) => {
            let account = Account::of(trace, view, *request).expect("an account");
            let Some(failure) =
                account.failure(trace, view).filter(|_| !text.contains(" did not succeed"))
            else {
                return verdicts.judge(
                    "caption: success",
                    text,
                    SUCCESSES.iter().any(|it| text.contains(it)),
                );
            };
            let reasons = [1, 2].map(|most| Words::of(&account, view).summary(&failure, most));
            let is_true = match reasons[0] {
                Some(_) if text.contains("reached its quorum") => true,
                Some(_) => reasons
                    .iter()
                    .flatten()
                    .any(|it| ['.', ';'].iter().any(|end| text.contains(&format!(": {it}{end}")))),
                None => text.ends_with(&ended_after(ended, None, shown.names())),
            };
            verdicts.judge("caption: failure", text, is_true);
        }
        (_, Some((by, Fact::Forwarded { to, .. } | Fact::CoordinatorChosen { to, .. }))) => {
            let is_true =
                text.contains(&by.to_string()) && text.contains(&format!(" forwards to {to}"));
            verdicts.judge("caption: forward", text, is_true && names_only_dead_nodes());
        }
        (_, Some((by, Fact::HintKept { .. }))) if text.contains(" coordinates, ") => {
            let account = Account::behind(trace, view, caption.id).expect("an account");
            let has_coordinated = trace.iter().filter_map(|(_, record)| noted(record)).any(|(node, fact)| {
                node == by && matches!(fact, Fact::Coordinates { request, .. } if *request == account.started.request)
            });
            verdicts.judge("caption: own hint", text, has_coordinated && names_only_dead_nodes());
        }
        (
            _,
            Some((
                by,
                Fact::FallbackChosen { missing: node, .. } | Fact::HintKept { owner: node, .. },
            )),
        ) => {
            let account = Account::behind(trace, view, caption.id);
            let reasons = account.iter().flat_map(|account| {
                let detours =
                    account.attempts.iter().flat_map(|it| account.detours(trace, view, it));
                detours
                    .filter(|it| it.node == *node)
                    .filter_map(|it| Words::of(account, view).clause(&it.reason.claim))
            });
            let is_local =
                account.iter().any(|it| it.started.strictness == dynamo_core::Strictness::Local);
            let hint = if is_local { format!("{by} stores ") } else { "Sloppy quorum: ".into() };
            let then = shown.run.get().view_at(record.moment);
            let (state, cuts) = (&then.nodes[node], &then.links.cuts);
            let is_cut_there = cuts.holds_back(by, (*node).into());
            let is_cut_back = cuts.holds_back((*node).into(), by);
            let lead = match () {
                () if !state.is_up() => "is down",
                () if is_cut_there && is_cut_back => "is beyond the partition",
                () if is_cut_there || is_cut_back => "is behind a one-way link",
                () if state.machine.paused => "is paused",
                () if state.machine.slow > 1 => "is slow",
                () => "does not respond",
            };
            let plain = [hint, format!("{node} {lead}, ")];
            let is_true =
                reasons.map(Fragment::capitalized).chain(plain).any(|it| text.starts_with(&it));
            verdicts.judge("caption: fallback", text, is_true);
        }
        _ => {}
    }
}

/// Judges the caption at the end of a step.
pub fn judge(shown: &Shown, facts: &Facts<'_>, verdicts: &mut Verdicts) {
    let (view, steps) = (facts.view, shown.run.index().steps.all());
    let Some(step) = steps.iter().rfind(|step| step.end == view.moment) else { return };
    let Some(caption) = shown.run.caption(view, None).filter(|it| it.id == step.record) else {
        return;
    };
    let text = &caption.text;
    let mut judge = |kind, is_true| verdicts.judge(kind, text, is_true);
    // The ring shows the key of the step, so that is what its letters stand for.
    let shown_key = || step.key.as_ref().unwrap_or_else(|| panic!("no key for {text}"));
    let has = |node: &str, test: &dyn Fn(&Versions) -> bool| {
        let disk = &view.nodes[nodes(node).first().expect("a node")].disk;
        disk.iter().any(|(slot, versions)| slot.key == *shown_key() && test(versions))
    };
    if let Some([from, to]) = parts(text, " from * to * is held") {
        let is_it = |ends: [Endpoint; 2]| ends.map(|end| end.to_string()) == [from, to];
        judge("caption: held", held(view).any(|(_, it)| is_it([it.name.from, it.name.to])));
    } else if let Some([sent, node]) = parts(text, "Released: * reaches * at last") {
        // Many versions are only counted, so the message says which they are.
        let message = dynamo_explain::steps::lines(facts.trace, step).next().and_then(|line| {
            match shown.run.get().script().lines[line].command {
                dynamo_sim::Command::Message(message, _) => Some(message),
                _ => None,
            }
        });
        let carried = facts.trace.iter().filter_map(|(id, _)| facts.trace.message(id));
        let carried = carried.filter(|it| dynamo_sim::hold::reference(it.0) == message);
        let mut carried = carried.filter_map(|it| Some(puts_in(&it.1.as_write()?.versions)));
        let sent = match sent.contains(" versions") {
            true => carried.find(|puts| puts.len() == number(sent)).unwrap_or_default(),
            false => facts.versions_of(shown_key(), sent),
        };
        judge("caption: released", has(node, &|stored| !puts_in(stored).is_disjoint(&sent)));
    } else if let Some([node, sent]) = parts(text, "nothing changes: * has received * or a later") {
        let sent = facts.versions_of(shown_key(), sent);
        judge(
            "caption: released",
            has(node, &|stored| sent.iter().all(|put| facts.covers(stored, *put))),
        );
    } else if let Some([node]) = parts(text, "times out: * reached its quorum") {
        let TraceEvent::OperationEnded { request, .. } =
            facts.trace.get(caption.id).expect("a record").event
        else {
            panic!("{text}")
        };
        let is_true = nodes(node).iter().all(|node| facts.has_met(request, (*node).into()));
        judge("caption: quorum, but timeout", is_true);
    }
    if let Some([client, verb]) = parts(text, "during *’s *.") {
        let is_open = |id: RequestId| {
            let request = facts.request(id);
            let is_get = matches!(request.started.access, Access::Get { .. });
            id.client.to_string() == client
                && is_get == (verb == "get")
                && request.event < caption.id
                && request.ended.as_ref().is_none_or(|(.., end)| *end > step.id)
        };
        judge("caption: during", view.requests.values().any(|it| is_open(it.started.request)));
    }
}
