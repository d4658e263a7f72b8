//! Details of a message: its content, why it was sent, and what becomes of it.

use crate::kit::tag;
use crate::kit::text::{fact, woven};
use crate::parts::{key, link, node, time};
use crate::state::store::Dispatch;
use dynamo_analysis::pick::Pick;
use dynamo_core::id::Subject;
use dynamo_core::message::MessageName;
use dynamo_core::{Duration, Endpoint, Message, Shared, Store};
use dynamo_explain::steps::label::record_label;
use dynamo_explain::steps::purpose;
use dynamo_session::commands::message_faults::is_changeable;
use dynamo_session::session::{Action, Transport, UserInput};
use dynamo_session::shown::phrase::Phrase;
use dynamo_session::shown::{Shown, log};
use dynamo_session::trace::hold::{overtaking_get, release};
use dynamo_session::trace::index::endpoint_pick;
use dynamo_sim::script::MessageFault;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, Time, TraceEvent, english, hold};
use yew::prelude::*;

use super::layout::{facts, title};
use super::operations::chips;
use crate::words;

/// A message, read from the record that it was sent or copied.
struct Sent {
    name: MessageName,
    message: Shared<Message>,
    at: Time,
    due: Time,
    is_copy: bool,
    cause: Option<EventId>,
}

fn sent(shown: &Shown, id: EventId) -> Option<Sent> {
    let run = shown.run.get();
    let record = run.trace().get(id)?;
    let (at, cause) = (record.moment.time, record.cause);
    match &record.event {
        TraceEvent::MessageSent { name, message, due } => {
            let (name, message) = (name.clone(), message.clone());
            Some(Sent { name, message, at, due: *due, is_copy: false, cause })
        }
        TraceEvent::MessageCopied { original, due } => match &run.trace().get(*original)?.event {
            TraceEvent::MessageSent { name, message, .. } => {
                let (name, message) = (name.clone(), message.clone());
                Some(Sent { name, message, at, due: *due, is_copy: true, cause })
            }
            _ => None,
        },
        _ => None,
    }
}

pub(crate) fn inspect(shown: &Shown, dispatch: &Dispatch, id: EventId) -> Html {
    let Some(sent) = sent(shown, id) else {
        return html! { <p class="nothing">{ "This run has no such message." }</p> };
    };
    let end = |endpoint: Endpoint| {
        link(dispatch, endpoint_pick(endpoint), shown.names().endpoint(endpoint))
    };
    let purpose = purpose(shown.run.get().trace(), id);
    let is_copy = if sent.is_copy { " (duplicate)" } else { "" };
    let route = woven([end(sent.name.from), end(sent.name.to)], |[from, to]| {
        format!("from {from} to {to}{is_copy}")
    });
    let line = shown.run.row_of(id).map(|row| row.row.what);
    let mut all = Vec::new();
    // Before it is sent, its versions may not exist.
    if (id.0 as usize) < shown.events {
        all = content(shown, dispatch, &sent.message);
    }
    if let Subject::Request(request) = sent.name.subject {
        let name = Phrase::default().request(shown, request).to_string();
        all.push(fact("Part of", link(dispatch, Pick::Request(request), name)));
    } else if let (Some(line), None) = (&line, log::message(shown, &sent.message)) {
        all.push(fact("Content", line.into()));
    }
    all.push(fact("Sent at", time(sent.at)));
    all.push(fact("Status", fate(shown, id, &sent)));
    all.push(fact("Cause", cause(shown, dispatch, sent.cause)));
    let transcript =
        line.map(|line| tag::fold("In a transcript", html! { <code class="dot">{ line }</code> }));
    Html::from_iter([
        title(format!("Message {purpose}{is_copy}"), &english::capitalized(purpose), route),
        html! {
            <>
                { faults(shown, dispatch, id, &sent.name) }
                if (id.0 as usize) < shown.events && !shown.view.flights.contains_key(&id) && is_changeable(&shown.run.get(), id, true) {
                    { tag::hint("A change replays the run from this message on.") }
                }
            </>
        },
        acts(shown, dispatch, id, &sent.name),
        tag::hint(dynamo_explain::phrases::kind(sent.name.kind).sentence),
        facts(all),
        transcript.unwrap_or_default(),
    ])
}

/// The key, the values and the context that a message carries.
fn content(shown: &Shown, dispatch: &Dispatch, message: &Message) -> Vec<Html> {
    let Some(of) = message.key() else { return Vec::new() };
    let mut all = vec![fact("Key", key(dispatch, of))];
    if let Some(puts) = log::carried(message) {
        all.push(fact("Value", chips(shown, of, &puts, usize::MAX)));
    }
    if let Some(seen) = log::context(shown, message) {
        all.push(fact("Context", chips(shown, of, seen, usize::MAX)));
    }
    if let Some(Store::Hints(owner)) = message.as_write().map(|write| write.slot.store) {
        all.push(fact("Hint for", node(dispatch, owner)));
    }
    if let Some(outcome) = log::outcome(message) {
        all.push(fact("Result", outcome.into()));
    }
    all
}

/// What has become of the message by the current moment.
fn fate(shown: &Shown, id: EventId, sent: &Sent) -> Html {
    if id.0 as usize >= shown.events {
        return html! { "not sent yet" };
    }
    if let Some(flight) = shown.view.flights.get(&id) {
        if hold::is_held(flight.due) {
            return html! { "held until you release it" };
        }
        return woven([time(flight.due)], |[time]| format!("in flight, due at {time}"));
    }
    let run = shown.run.get();
    let sent_at = id.0 as usize;
    let end = run.trace().iter_from(sent_at).take(shown.events.saturating_sub(sent_at));
    let mut end = end.filter_map(|(_, record)| match &record.event {
        TraceEvent::MessageArrived { sent } if *sent == id => Some((record.moment.time, "arrived")),
        TraceEvent::MessageLost { sent, why } if *sent == id => {
            Some((record.moment.time, words::loss(*why)))
        }
        _ => None,
    });
    match end.next() {
        Some((at, what)) => woven([time(at)], |[time]| format!("{what} at {time}")),
        None => woven([time(sent.due)], |[time]| format!("due at {time}")),
    }
}

/// The nearest cause that has a row in the log.
fn cause(shown: &Shown, dispatch: &Dispatch, cause: Option<EventId>) -> Html {
    let run = shown.run.get();
    let mut at = cause;
    while let Some(id) = at {
        if let Some(row) = shown.run.row_of(id) {
            let (dispatch, pick) = (dispatch.clone(), row.pick);
            let onclick =
                Callback::from(move |_| dispatch.dispatch(Transport::Show(id, pick.clone())));
            let words = match run.trace().message(id) {
                Some((name, _)) => format!(
                    "{} from {}",
                    purpose(run.trace(), id),
                    shown.names().endpoint(name.from)
                ),
                None => record_label(run.trace(), &shown.view, id)
                    .unwrap_or_else(|| log::LogEntry::of(shown, &row.row).what.to_string()),
            };
            return tag::button("link", words, onclick);
        }
        at = match run.trace().get(id) {
            Some(record) => match &record.event {
                TraceEvent::MessageArrived { sent } => Some(*sent),
                TraceEvent::DiskAnswered { completed, .. } => Some(*completed),
                _ => record.cause,
            },
            None => None,
        };
    }
    html! { "a local timer" }
}

/// What can be done to the message. Only those of a request can be held.
pub(crate) fn faults(shown: &Shown, dispatch: &Dispatch, id: EventId, name: &MessageName) -> Html {
    let is_possible = |is_dropped| is_changeable(&shown.run.get(), id, is_dropped);
    let mut actions = Vec::new();
    if let Some(release) = release(&shown.view, id) {
        actions.push(("Release".into(), Action::in_turn(release)));
        let get = overtaking_get(&shown.view, id).filter(|_| dispatch.session().offers().shortcuts);
        actions.extend(get.map(|(node, get)| {
            (format!("Get through {}", shown.view.name(node)), Action::in_turn(get))
        }));
    } else if is_possible(false) && !is_ever_held(shown, id) {
        actions.push(match hold::reference(name) {
            Some(_) => ("Hold".into(), Action::Now(UserInput::Hold(id))),
            None => (
                "Delay 50 ms".into(),
                Action::Now(UserInput::WhatIf(id, Some(Duration::millis(50)))),
            ),
        });
    }
    actions.extend(
        is_possible(true).then(|| (String::from("Drop"), Action::Now(UserInput::WhatIf(id, None)))),
    );
    html! {
        if !actions.is_empty() {
            <div class="actions what-if" role="group" aria-label="Change what happens to this message">
                { for actions.into_iter().map(|(label, action)| tag::command_button("button", label, dispatch.callback::<MouseEvent>(action))) }
            </div>
        }
    }
}

/// Whether the script holds the message at another moment than this.
fn is_ever_held(shown: &Shown, id: EventId) -> bool {
    let run = shown.run.get();
    let message = run.trace().message(id).and_then(|(name, _)| hold::reference(name));
    message.is_some_and(|it| {
        run.script().lines.iter().any(|line| line.command == Command::Message(it, hold::HOLD))
    })
}

/// Buttons for a message of a request that is still on its way.
fn acts(shown: &Shown, dispatch: &Dispatch, id: EventId, name: &MessageName) -> Html {
    let is_moving = shown.view.flights.get(&id).is_some_and(|it| !hold::is_held(it.due));
    let Some(message) = hold::reference(name).filter(|_| is_moving) else { return html! {} };
    let act = |label: &'static str, change: MessageFault| {
        let dispatch = dispatch.clone();
        let command = Command::Message(message, change);
        let onclick = Callback::from(move |_| dispatch.dispatch(Action::now(command.clone())));
        tag::command_button("button is-small", label, onclick)
    };
    html! {
        <div class="actions">
            { act("Deliver it now", MessageFault::Deliver) }
            { act("Duplicate it", MessageFault::Copy(Duration::millis(10))) }
        </div>
    }
}
