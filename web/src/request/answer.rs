//! The result of the latest request, and whether it was right.

use std::cell::RefCell;

use dynamo_analysis::account::{Account, Failure};
use dynamo_analysis::causality::Question;
use dynamo_check::audit::{Anomaly, Concurrent, Flag, Unseen};
use dynamo_core::effect::Refusal;
use dynamo_core::{ClientId, NodeId, RequestId};
use dynamo_explain::claims::Words;
use dynamo_explain::phrases::conflicts::unseen;
use dynamo_explain::phrases::flags::anomaly_title;
use dynamo_explain::phrases::text::instant;
use dynamo_explain::phrases::{Tone, WAITING, ended_after, tone};
use dynamo_explain::steps::explanation::delay;
use dynamo_explain::steps::remarks::{unconfirmed_writes, zero_timestamp};
use dynamo_scene::palette;
use dynamo_session::shown::Shown;
use dynamo_session::words::text;
use dynamo_sim::english;
use dynamo_sim::trace::{Access, Ended, EventId};
use dynamo_sim::view::RequestView;
use itertools::Itertools;
use yew::prelude::*;

use crate::kit::tag;
use crate::kit::text::{length, list, woven};
use crate::parts::{chip, node, typed, version, why};
use crate::request::dropped::Dropped;
use crate::request::timeout_hint::TimeoutHint;
use crate::risks::stale_read_offer;
use crate::state::store::{Dispatch, use_dispatch};

/// The most lost writes that are listed.
const MOST_LOST: usize = 2;

/// With more siblings than this, a result shows only their names.
const MOST_VALUES: usize = 3;

/// The characters that the result of a get and that of a put have for values.
const MOST_READ: usize = 120;
const MOST_WRITTEN: usize = 56;

/// The most causes that a result names. "Why?" has all of them.
const MOST_CAUSES: usize = 3;

/// A result is dated once it is this old.
const OLD: dynamo_core::Duration = dynamo_core::Duration::millis(250);

/// The props of [`Answer`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct AnswerProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The selected client.
    pub client: ClientId,
    /// Called with a client and the value that it has read, to change it and put it back. A form
    /// without a field for the value has none.
    #[prop_or_default]
    pub on_edit: Option<Callback<(ClientId, String)>>,
    /// Whether it has a single line, with "Why?" at its end and no other button.
    #[prop_or_default]
    pub is_brief: bool,
}

/// The result of the latest request, or of the selected client's if it was selected since.
#[component]
pub(crate) fn Answer(props: &AnswerProps) -> Html {
    let AnswerProps { shown, client, on_edit, is_brief } = props;
    let dispatch = use_dispatch();
    let requests = shown.view.clients.keys().filter_map(|it| last_request(shown, *it));
    // After a request in the past, later ones of the script may begin before it has its response.
    let asked = dispatch.session().player.request();
    let asked = asked.and_then(|id| shown.view.requests.get(&id)).map(|it| &**it);
    let latest = asked.or_else(|| requests.max_by_key(|it| it.event));
    let id = latest.map(|it| (it.started.request, it.event));
    let selected = use_mut_ref(|| (*client, None));
    if selected.borrow().0 != *client {
        selected.replace((*client, id));
    }
    let is_selected = selected.borrow().1 == id && id.is_none_or(|it| it.0.client != *client);
    // Until the picture has caught up, the form is ahead of it.
    let last = if is_selected && !dispatch.session().player.is_lagging() {
        last_request(shown, *client)
    } else {
        latest
    };
    let Some(last) = last else { return html! {} };
    if *is_brief {
        return brief_card(shown, last, *client, &dispatch);
    }
    card(shown, last, *client, &|control| match control {
        Control::Node(id) => node(&dispatch, id),
        Control::Why(event, about) => why(&dispatch, Question::Event(event), about),
        Control::StaleRead => stale_read_offer(&dispatch, shown, last).unwrap_or_default(),
        Control::Edit(client, value) => {
            let Some(on_edit) = on_edit else { return Html::default() };
            let onclick = on_edit.reform(move |_: MouseEvent| (client, value.clone()));
            tag::button("link", "Copy to form", onclick)
        }
    })
}

/// The card without its buttons, followed by one "Why?".
fn brief_card(shown: &Shown, last: &RequestView, client: ClientId, dispatch: &Dispatch) -> Html {
    // A lost write is asked for last, and outranks the result.
    let question = RefCell::new(Html::default());
    let text = card(shown, last, client, &|control| match control {
        Control::Node(id) => shown.view.name(id).into(),
        Control::Why(event, about) => {
            *question.borrow_mut() = why(dispatch, Question::Event(event), about);
            Html::default()
        }
        Control::StaleRead | Control::Edit(..) => Html::default(),
    });
    html! { <><div class="result-text" tabindex="0">{ text }</div>{ question.take() }</> }
}

/// A button on the card.
pub(crate) enum Control {
    /// Selects a node.
    Node(NodeId),
    /// Explains an event, which the text names for screen readers.
    Why(EventId, String),
    /// Copies the value that a client has read into the form.
    Edit(ClientId, String),
    /// Demonstrates a stale read, if the quorum allows one.
    StaleRead,
}

type Controls<'a> = &'a dyn Fn(Control) -> Html;

/// All that the card says about a request. It needs no browser, so that tests can read it.
pub(crate) fn card(
    shown: &Shown,
    last: &RequestView,
    selected: ClientId,
    control: Controls<'_>,
) -> Html {
    let request = last.started.request;
    let audit = shown.run.audit();
    let flag = audit.flag(request, shown.events).filter(|it| it.anomaly != Anomaly::LostWrite);
    let lost = lost_since(shown, audit.flags(), last);
    let worst = lost.first().copied().or(flag);
    let steps = &shown.run.index().steps;
    let mut past = steps.all()[..steps.over(shown.view.moment)].iter().rev();
    let command = past.find_map(|step| step.commands.last());
    let is_earlier = last.ended.as_ref().is_some_and(|(_, _, event)| command > Some(event));
    // A write that a later command has lost is news.
    let age = (is_earlier && lost.is_empty()).then_some("is-earlier");
    let class = classes!("answer", worst.map(|it| palette::severity_class(it.anomaly)), age);
    // Once the picture has moved on, the result has to say what it belongs to.
    let has_moved_on = last.ended.as_ref().is_some_and(|(at, _, event)| {
        let mut others =
            shown.view.clients.keys().filter_map(|it| shown.view.requests.last_of(*it));
        is_earlier
            || shown.view.moment.time.since(*at) > OLD
            || others.any(|(_, it)| it.event > *event)
    });
    let mut parts =
        [answer(shown, control, last, selected, flag), losses(shown, control, request, &lost)];
    // A small card shows only its beginning, which must not be the success of a lost write.
    if lost.iter().any(|it| it.write == request) {
        parts.reverse();
    }
    html! {
        <>
        <div {class} role="group" aria-label="Response"
            data-say={last.ended.as_ref().map(|_| "result")} data-say-id={request.to_string()}>
            { for parts }
        </div>
        if has_moved_on { <p class="hint answered">{ format!("Result of {}'s request at {}", request.client, instant(last.at)) }</p> }
        </>
    }
}

/// The client's last request. Those of a workload would replace the user's within a moment.
fn last_request(shown: &Shown, client: ClientId) -> Option<&RequestView> {
    let (requests, index) = (&shown.view.requests, shown.run.index());
    let (id, last) = requests.last_of(client)?;
    if index.is_scripted(id) {
        return Some(last);
    }
    let own = index.scripted_by(client).filter_map(|id| requests.get(id));
    own.max_by_key(|it| it.event).map(|it| &**it)
}

fn answer(
    shown: &Shown,
    control: Controls<'_>,
    asked: &RequestView,
    selected: ClientId,
    flag: Option<&Flag>,
) -> Html {
    let (request, key) = (asked.started.request, &asked.started.key);
    let Some((at, ended, event)) = &asked.ended else {
        return html! { <p class="ending is-open">{ WAITING }</p> };
    };
    let Some(account) = &Account::of(shown.run.get().trace(), &shown.view, request) else {
        return html! {};
    };
    let failure = account.failure(shown.run.get().trace(), &shown.view);
    let took = &length(at.since(asked.at));
    let is_deletion = matches!(asked.started.access, Access::Put { value: None, .. });
    // A low card needs the room of the duration for the siblings.
    let timed = |start: &str, end: &str| {
        html! { <>{ start }<span class="took">{ format!(" in {took}") }</span>{ end }</> }
    };
    let said = match ended {
        Ended::Stored if is_deletion => timed("Delete succeeded", "."),
        Ended::Stored => timed("Put succeeded", "."),
        Ended::Found { siblings } if !siblings.is_empty() => match siblings.as_slice() {
            [one] if one.text().is_none() => {
                timed("Get returned a tombstone", ": the key was deleted.")
            }
            [_] => timed("Get succeeded", "."),
            more => timed(&format!("Get returned {} siblings", more.len()), "."),
        },
        _ => ended_after(ended, None, shown.names()).into(),
    };
    // It is part of the first line, because the smallest cards show no further sentence.
    let unconfirmed = unconfirmed_writes(&shown.view, asked).map(|text| format!(" {text}"));
    let class = match tone(ended) {
        Tone::Good => "is-ok",
        Tone::Bad => "is-failed",
        Tone::Unknown => "is-unknown",
    };
    let siblings = match ended {
        Ended::Found { siblings } => siblings.as_slice(),
        _ => &[],
    };
    let got = siblings.iter().sorted_by_cached_key(|it| shown.version(key, it.request));
    let values: Vec<&str> = siblings.iter().filter_map(|sibling| sibling.text()).collect();
    let draw = |put| match siblings.len() {
        count if count > MOST_VALUES => version(shown, key, put),
        // Its excerpt has to differ from that of the write that it missed.
        _ if flag.is_some() => chip(shown, key, put),
        count => typed(shown, key, put, &values, MOST_READ / count),
    };
    let got: Html = got.map(|sibling| html! { <>{ draw(sibling.request) }{ " " }</> }).collect();
    let other_key =
        html! { if shown.focus.as_ref() != Some(key) { { text(key.as_str()) }{ ": " } } };
    let why = control(Control::Why(*event, request.to_string()));
    let read =
        siblings.first().filter(|_| siblings.len() == 1 && shown.focus.as_ref() == Some(key));
    let edit = read.and_then(|it| it.text()).map(|value| {
        html! { <>{ " " }{ control(Control::Edit(request.client, value.to_string())) }</> }
    });
    let edit = edit.unwrap_or_default();
    if let Some(flag) = flag {
        let got = if siblings.is_empty() { "nothing ".into() } else { got };
        return html! {
            <>
                <p class="flag-title">{ other_key }{ anomaly_title(flag.anomaly) }</p>
                <p>{ format!("{} got ", request.client) }{ got }{ missed(shown, flag) }{ " " }{ why }{ edit }</p>
            </>
        };
    }
    let is_stored = matches!(ended, Ended::Stored);
    let other_client = (request.client != selected).then(|| format!("{}: ", request.client));
    let (conflict, reason) = (concurrent(shown, asked), reason(shown, account, failure.as_ref()));
    // A conflict matters more than the way that the put took, which "Why?" tells.
    let reason = reason.filter(|_| !is_stored || conflict.is_none());
    let details = match conflict {
        _ if is_stored => {
            let sentence = conflict.unwrap_or_else(|| places(shown, control, account));
            html! { <p>{ typed(shown, key, request, &[], MOST_WRITTEN) }{ " " }<span class="stored-on">{ sentence }{ why.clone() }</span></p> }
        }
        Some(conflict) => html! { <p class="stored-on">{ conflict }</p> },
        None if siblings.is_empty() => Html::default(),
        None => {
            html! { <p class={classes!("returned", (siblings.len() > 1).then_some("has-siblings"))}>{ got }</p> }
        }
    };
    html! {
        <>
            if is_stored { <Dropped shown={shown.clone()} put={request} /> }
            <p class={classes!("ending", class)}>
                { for other_client }{ other_key }{ said }{ for unconfirmed }if !is_stored { { " " }{ why }{ edit } }
            </p>
            { details }
            if read.is_some() { { control(Control::StaleRead) } }
            if let Some(reason) = reason { <p class="stored-on">{ reason }</p> }
            if let Some(text) = zero_timestamp(&shown.view, request) { <p class="stored-on">{ text }</p> }
            if account.has_lacked_only_time(shown.run.get().trace(), &shown.view) {
                <TimeoutHint shown={shown.clone()} started={asked.event} />
            }
        </>
    }
}

/// Why a request failed, or waited or did without a node for a reason that the picture does not show.
fn reason(shown: &Shown, account: &Account, failure: Option<&Failure>) -> Option<String> {
    let (run, view) = (shown.run.get(), &shown.view);
    let words = Words::of(account, view);
    if let Some(failure) = failure {
        // The result itself says what is wrong with a context.
        let is_said = matches!(account.ended, Some((_, Ended::Failed(Refusal::BadContext(_)))));
        return Some(words.summary(failure, MOST_CAUSES).filter(|_| !is_said)?.capitalized() + ".");
    }
    if let Some(unhinted) = account.unhinted(run.trace(), view).filter(|unhinted| unhinted.is_final)
    {
        return words.unhinted(&unhinted);
    }
    delay::remark(run.trace(), view, account)
}

/// The rest of the sentence about a read: the write that it missed.
fn missed(shown: &Shown, flag: &Flag) -> Html {
    let write = chip(shown, &flag.key, flag.write);
    let text = match flag.anomaly {
        Anomaly::Resurrected(_) => "after the delete ",
        Anomaly::MissedOwnWrite => "and missed its own ",
        Anomaly::WentBack => "after an earlier get had returned ",
        _ => "and missed ",
    };
    html! { <>{ text }{ write }{ "." }</> }
}

/// The writes of a request's key that were lost since it began, the latest first.
fn lost_since<'a>(shown: &Shown, flags: &'a [Flag], asked: &RequestView) -> Vec<&'a Flag> {
    let since = &flags[flags.partition_point(|it| it.event < asked.event)..];
    let past = &since[..since.partition_point(|it| (it.event.0 as usize) < shown.events)];
    let lost = past.iter().rev().filter(|it| it.anomaly == Anomaly::LostWrite);
    lost.filter(|it| it.key == asked.started.key && it.applies_after(shown.events)).collect()
}

fn losses(shown: &Shown, control: Controls<'_>, own: RequestId, lost: &[&Flag]) -> Html {
    let audit = shown.run.audit();
    let discards = audit.discards(shown.events);
    let loss = |flag: &&Flag| {
        // The value of the card's own put is in its result.
        let draw = if flag.write == own { version } else { chip };
        let write = draw(shown, &flag.key, flag.write);
        let about = format!("loss of {}", flag.write);
        let sentence = match discards.iter().rfind(|it| it.write == flag.write) {
            Some(discard) => {
                woven([write, version(shown, &flag.key, discard.winner)], |[write, winner]| {
                    format!(
                        "{write} was acknowledged, but replicas kept {winner}, which has a later timestamp."
                    )
                })
            }
            None => woven([write], |[write]| {
                format!(
                    "{write} was acknowledged, but since {} no node has it.",
                    instant(flag.time)
                )
            }),
        };
        html! { <p>{ sentence }{ " " }{ control(Control::Why(flag.event, about)) }</p> }
    };
    html! {
        <>
            if !lost.is_empty() { <p class="flag-title">{ "Write lost" }</p> }
            { for lost.iter().take(MOST_LOST).map(loss) }
            if lost.len() > MOST_LOST { <p>{ english::counted_as(lost.len() - MOST_LOST, "more write was lost.", "more writes were lost.") }</p> }
        </>
    }
}

/// One sentence on who acknowledged a put, and which fallbacks still have it as a hint. An
/// acknowledgement does not say what a node stores: it may have kept another version.
fn places(shown: &Shown, control: Controls<'_>, put: &Account) -> Html {
    let Some(attempt) = put.success() else { return html! {} };
    let (view, id, key) = (&shown.view, put.started.request, &put.started.key);
    let in_time = attempt.responders().iter().map(|contact| contact.replica.node).collect();
    // An earlier coordinator may have stored it before.
    let first = attempt.outsider().filter(|_| put.attempts.len() == 1);
    let later = attempt.latecomers().filter(|node| Some(*node) != first).collect();
    let hint = |node: NodeId| {
        let is_confirmed = |owner| {
            let mut responded =
                attempt.contacts.iter().filter(|contact| contact.response.is_some());
            Some(node) == first
                || responded.any(|contact| {
                    contact.replica.node == node && contact.replica.hint() == Some(owner)
                })
        };
        let held = view.nodes.get(&node)?.hints().find(|(owner, hinted, versions)| {
            *hinted == key && versions.dot_of(id).is_some() && is_confirmed(*owner)
        });
        match held {
            Some((owner, ..)) => Some(format!(" (hint for {})", view.name(owner))),
            None => attempt.contact(node)?.replica.hint().map(|_| " (fallback)".into()),
        }
    };
    let verb = if first.is_some() { "acknowledged by " } else { "Acknowledged by " };
    let mut clauses =
        vec![("Stored first by ", Vec::from_iter(first)), (verb, in_time), ("later by ", later)];
    clauses.retain(|(_, nodes)| !nodes.is_empty());
    let mut sentence = Vec::new();
    for (clause, (start, nodes)) in clauses.iter().enumerate() {
        sentence.push(Html::from(*start));
        for (at, node) in nodes.iter().copied().sorted_unstable().enumerate() {
            let joint = match nodes.len() - at {
                1 if clause + 1 == clauses.len() => ".",
                2 => " and",
                _ => ",",
            };
            let is_repeated = clause > 0 && Some(node) == first;
            let end = hint(node).filter(|_| !is_repeated).unwrap_or_default() + joint;
            // A line may break after a button, which would leave its comma on the next one.
            sentence.push(
                html! { <span class="sentence-end">{ control(Control::Node(node)) }{ end }</span> },
            );
            sentence.push(" ".into());
        }
    }
    sentence.into_iter().collect()
}

/// One sentence on the versions that a put did not replace, with the reason if they share one.
fn concurrent(shown: &Shown, put: &RequestView) -> Option<Html> {
    let (audit, request) = (shown.run.audit(), put.started.request);
    let mut others = audit.concurrent(request).to_vec();
    // A stale version will be no sibling once the replicas have converged.
    if others.iter().any(|other| other.replaced_by.is_none()) {
        others.retain(|other| other.replaced_by.is_none());
    }
    let (first, rest) = others.split_first()?;
    // One reason is worded for a single version.
    let is_shared =
        |other: &Concurrent| other.reason == first.reason && other.reason != Unseen::MissedByRead;
    let reason = rest.iter().all(is_shared).then(|| unseen(&shown.view, request, first.reason));
    let named = |other: &Concurrent| {
        let stale = other.replaced_by.map(|_| "stale ");
        html! { <>{ for stale }{ version(shown, &put.started.key, other.with) }</> }
    };
    Some(woven([list(others.iter().map(named).collect())], |[versions]| match reason {
        Some(reason) => format!("Concurrent with {versions}: {reason}. "),
        None => format!("Concurrent with {versions}. "),
    }))
}
