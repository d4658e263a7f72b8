//! Details of a node: its storage, its hints, its machine, its view of the others, its timers.

use crate::kit::fields::on_choose;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::kit::text::{HOLE, fact, weave, woven};
use crate::parts::{hint, key, node, request, time, versions};
use crate::state::store::Dispatch;
use dynamo_core::{EngineKind, Key, NodeId, Operation, RequestId, Stage, Store, Strategy, Timer};
use dynamo_session::commands::forms;
use dynamo_session::session::{Action, Select};
use dynamo_session::shown::Shown;
use dynamo_sim::Command;
use dynamo_sim::view::NodeView;
use dynamo_words as say;

use crate::panels::commands::node_menu;
use crate::parts::{act_button, process_button};
use crate::words::inspect;

pub fn inspect(
    shown: &Shown,
    dispatch: &Dispatch,
    id: NodeId,
    open: &UseStateHandle<Option<NodeId>>,
) -> Html {
    let Some(view) = shown.view.nodes.get(&id) else {
        return html! { <><h2>{ id.to_string() }</h2><p class="nothing">{ say::node_card::unknown(id) }</p></> };
    };
    // Scripts and the log use the ID, so the card gives both.
    let name = shown.view.name(id);
    let name = if name == id.to_string() { name } else { format!("{name} ({id})") };
    let signs = dynamo_scene::machines::signs(view).into_iter().map(|sign| sign.said);
    let signs = signs.collect::<Vec<_>>();
    html! {
        <>
            <div class="inspector-head">
                <h2 tabindex="-1">{ say::node_card::title(name) }</h2>
                <span class={if view.is_up() { "state is-up" } else { "state is-down" }}>
                    { if view.is_up() { say::common::UP } else { say::common::DOWN } }
                </span>
                { process_button(dispatch, id, shown.in_turn().view.nodes.get(&id).is_some_and(|node| node.is_up())) }
                { node_menu(shown, dispatch, id, open) }
            </div>
            { storage(shown, dispatch, id, view) }
            { hints(shown, dispatch, view) }
            { suspects(dispatch, view) }
            { suspected_by(shown, id) }
            <section>
                { tag::heading(say::node_card::MACHINE) }
                <dl class="facts">
                    { fact(say::node_card::STARTED, html! { say::number::times(view.boots as usize) }) }
                    { placement(shown, id) }
                    { standing(shown, id) }
                    { fact(say::node_card::STORAGE, html! { engine(shown.view.engine, view) }) }
                    if !signs.is_empty() { { fact(say::node_card::NOT_USUAL, html! { signs.join("; ") }) } }
                </dl>
            </section>
            { beliefs(shown, dispatch, id) }
            { members(shown, dispatch, id) }
            { waits(shown, dispatch, id, view) }
        </>
    }
}

/// How the view of the node differs from the actual state, and a button that shows this view.
fn beliefs(shown: &Shown, dispatch: &Dispatch, id: NodeId) -> Html {
    let differences = inspect::differences(&shown.view, shown.focus.as_ref(), id);
    let sees = shown.eyes == Some(id);
    let onclick = {
        let dispatch = dispatch.clone();
        let eyes = (!sees).then_some(id);
        Callback::from(move |_: MouseEvent| dispatch.dispatch(Select::Eyes(eyes)))
    };
    html! {
        <section>{ tag::heading(say::eyes::BLIND) }
            if differences.is_empty() { { tag::hint(say::eyes::NOT_BLIND) } }
            <ul class="plain">
                { for differences.into_iter().map(|said| html! { <li class="differs">{ said }</li> }) }
            </ul>
            <p><button type="button" class="button is-small" aria-pressed={sees.to_string()} {onclick}>
                { if sees { say::eyes::SEE_ALL } else { say::eyes::SEE_AS } }</button></p>
        </section>
    }
}

/// How much of the ring the node owns, and its zone and weight if the nodes differ in them.
fn placement(shown: &Shown, id: NodeId) -> Html {
    let ring = &shown.view.ring;
    let Some(member) = ring.member(id) else { return html! {} };
    let owned = ring.marks_of(id).count();
    let owns = match ring.strategy() {
        Strategy::EqualShares { partitions } => fact(
            say::settings::PARTITIONS,
            html! { say::node_card::partitions_owned(owned, partitions) },
        ),
        _ => fact(say::settings::TOKENS, html! { owned }),
    };
    let thousandths = ring.share(id) / 1_000;
    let share = say::node_card::share(thousandths / 10, thousandths % 10);
    let others = ring.members();
    html! {
        <>
            { owns }
            { fact(say::node_card::OWNS, html! { share }) }
            if others.iter().any(|other| other.weight != member.weight) {
                { fact(say::node_card::WEIGHT, html! { member.weight }) }
            }
            if others.iter().any(|other| other.zone != member.zone) {
                { fact(say::node_card::ZONE, html! { member.zone.to_string() }) }
            }
        </>
    }
}

/// The node's membership, and which ring it knows. Shown once the members have changed.
fn standing(shown: &Shown, id: NodeId) -> Html {
    let known = shown.view.membership(id);
    if shown.view.newest().history.is_empty() {
        return html! {};
    }
    let members = say::number::members(known.ring.members().len());
    html! {
        <>
            if let Some(standing) = dynamo_scene::members::standing(&shown.view, id) {
                { fact(say::node_card::MEMBERSHIP, html! { standing }) }
            }
            { fact(say::node_card::BELIEVES_IN, html! { say::node_card::ring(known.ring.epoch(), members) }) }
        </>
    }
}

/// The membership changes that the node knows, and the ranges that move.
fn members(shown: &Shown, dispatch: &Dispatch, id: NodeId) -> Html {
    let known = shown.view.membership(id);
    if known.history.is_empty() {
        return html! {};
    }
    let stage = |stage: &Stage| match stage {
        Stage::Announced(seen) => say::node_card::seen_by(say::number::nodes(seen.len())),
        Stage::Agreed(given) => say::node_card::agreed_given_by(say::number::nodes(given.len())),
        Stage::InEffect => say::node_card::IN_EFFECT.to_string(),
    };
    html! {
        <section>
            { tag::heading(say::node_card::CHANGES_OF_THE_MEMBERS) }
            <ul class="plain">
                { for known.history.iter().map(|(stamp, entry)| html! {
                    <li key={format!("{}.{}", stamp.time, stamp.by)}>
                        { match entry.change.node() {
                            Some(of) => html! { <>{ format!("{} ", entry.change.word()) }{ node(dispatch, of) }</> },
                            None => html! { entry.change.to_string() },
                        } }
                        { say::node_card::change(shown.view.name(stamp.by), stage(&entry.stage)) }
                    </li>
                }) }
                if let Some(pending) = known.agreed() {
                    { for pending.moves.iter().map(|((from, to), ranges)| html! {
                        <li key={format!("{from}.{to}")}>
                            { woven([node(dispatch, *from), node(dispatch, *to)], |[from_node, to_node]| {
                                let ranges = say::number::ranges(*ranges);
                                match pending.given.contains(from) {
                                    true => say::ring::transfer_done(from_node, ranges, to_node),
                                    false => say::ring::transfer(from_node, ranges, to_node),
                                }
                            }) }
                        </li>
                    }) }
                }
            </ul>
        </section>
    }
}

/// The state of the storage engine.
fn engine(kind: EngineKind, view: &NodeView) -> String {
    match (kind, &view.recovered) {
        (EngineKind::Memory, _) => say::node_card::MEMORY_WRITTEN_THROUGH.to_string(),
        (EngineKind::Buffered, _) => {
            let waiting = say::number::entries(view.unflushed.len());
            say::node_card::only_in_its_write_buffer(waiting)
        }
        (EngineKind::Log, found) => {
            let records = say::number::records(view.records as usize);
            let told = found.as_ref().and_then(dynamo_scene::words::recovery_found);
            say::node_card::log(records, told.map_or_else(String::new, say::node_card::recovered))
        }
    }
}

fn storage(shown: &Shown, dispatch: &Dispatch, id: NodeId, view: &NodeView) -> Html {
    let rots = shown.view.engine == EngineKind::Log;
    let main = view.disk.iter().filter(|(slot, _)| slot.store == Store::Main);
    let rows = main
        .map(|(slot, set)| {
            html! {
                <div key={slot.key.as_str().to_string()} class="slot">
                    { key(dispatch, &slot.key) }{ versions(shown, &slot.key, set) }
                    if view.unflushed.contains(slot) { <span class="hint">{ say::node_card::UNSAVED }</span> }
                    if rots {
                        { act_button(dispatch, say::node_card::BREAK, say::node_card::break_on(&slot.key, id), Command::Rot(id, slot.key.clone())) }
                    }
                </div>
            }
        })
        .collect::<Vec<_>>();
    html! {
        <section>{ tag::heading(say::node_card::ITS_STORAGE) }
            if rows.is_empty() { { tag::hint(say::node_card::NOTHING_STORED) } }
            { rows }
        </section>
    }
}

fn hints(shown: &Shown, dispatch: &Dispatch, view: &NodeView) -> Html {
    let rows = view
        .hints()
        .map(|(owner, of, set)| html! {
            <div key={format!("{owner} {of}")} class="slot">
                { hint(woven([key(dispatch, of), node(dispatch, owner)], |[key, owner]| say::caption::kept_for(key, owner)), versions(shown, of, set)) }
            </div>
        })
        .collect::<Vec<_>>();
    html! {
        <section>{ tag::heading(say::node_card::HINTS_IT_KEEPS) }
            if rows.is_empty() { { tag::hint(say::node_card::NONE) } }
            { rows }
        </section>
    }
}

fn suspects(dispatch: &Dispatch, view: &NodeView) -> Html {
    html! {
        <section>{ tag::heading(say::node_card::WHOM_IT_BELIEVES_DOWN) }
            if view.suspects.is_empty() { { tag::hint(say::node_card::NOBODY) } }
            <ul class="plain">
                { for view.suspects.iter().map(|(other, since)| html! {
                    <li key={other.0}>{ woven([node(dispatch, *other), time(*since)], |[node, time]| say::node_card::since(node, time)) }</li>
                }) }
            </ul>
        </section>
    }
}

/// Which running nodes suspect this one.
fn suspected_by(shown: &Shown, id: NodeId) -> Html {
    let by = shown.view.nodes.iter().filter(|(_, it)| it.is_up() && it.suspects.contains_key(&id));
    let by: Vec<_> = by.map(|(other, _)| (*other).into()).collect();
    html! { if !by.is_empty() { <p>{ format!("{} is suspected by {}.", shown.view.name(id), shown.names().list(&by)) }</p> } }
}

fn waits(shown: &Shown, dispatch: &Dispatch, id: NodeId, view: &NodeView) -> Html {
    html! {
        <section>{ tag::heading(say::node_card::WHAT_IT_WAITS_FOR) }
            if view.disk_queue.is_empty() && view.timers.is_empty() { { tag::hint(say::node_card::NOTHING) } }
            <ul class="plain">
                { for view.disk_queue.iter().map(|(ticket, (_, operation, due))| html! {
                    <li key={format!("disk {}", ticket.0)}>{ woven(
                        [operation_words(dispatch, operation), time(*due)],
                        |[operation, time]| say::node_card::disk_does(operation, time),
                    ) }</li>
                }) }
                { for view.timers.iter().map(|(timer, (_, due))| html! {
                    <li key={format!("{timer:?}")}>{ woven([timer_words(dispatch, timer), time(*due)], |[what, time]| say::node_card::timer_at(what, time)) }
                        if *timer == Timer::Gossip { { next_peer(shown, dispatch, id, view) } }
                    </li>
                }) }
            </ul>
        </section>
    }
}

/// The peer of the next gossip: by chance, or the one that a command names.
fn next_peer(shown: &Shown, dispatch: &Dispatch, id: NodeId, view: &NodeView) -> Html {
    let dispatch = dispatch.clone();
    let name = on_choose(move |peer| {
        if let Some(peer) = forms::node(&peer) {
            dispatch.dispatch(Action::in_turn(Command::Gossip(id, peer)));
        }
    });
    let peers = shown.nodes().into_iter().filter(|peer| *peer != id);
    html! {
        <label class="next-peer">{ say::node_card::NEXT_PEER }{ " " }
            <select class="input" onchange={name}>
                <option value="" disabled={true} selected={view.named_peer.is_none()}>{ say::node_card::BY_CHANCE }</option>
                { for peers.map(|peer| html! {
                    <option key={peer.0} value={peer.to_string()} selected={view.named_peer == Some(peer)}>{ shown.view.name(peer) }</option>
                }) }
            </select>
        </label>
    }
}

fn operation_words(dispatch: &Dispatch, operation: &Operation) -> Html {
    let of = |of: &Key, text: String| weave(&text, vec![key(dispatch, of)]);
    match operation {
        Operation::Update { slot, .. } => of(&slot.key, say::node_card::write(HOLE)),
        Operation::Merge { slot, .. } => of(&slot.key, say::node_card::merge(HOLE)),
        Operation::Read { key } => of(key, say::node_card::read(HOLE)),
        Operation::Examine { key } => of(key, say::node_card::examine(HOLE)),
        Operation::ScanHints { .. } => html! { say::node_card::LOOK_THROUGH_THE_HINTS },
        Operation::ReadSlot { slot } => of(&slot.key, say::node_card::read(HOLE)),
        Operation::ScanKeys { .. } => html! { say::node_card::LOOK_THROUGH_ITS_KEYS },
        Operation::ScanAll { .. } => html! { say::node_card::LOOK_THROUGH_ALL },
        Operation::Keep { .. } => html! { say::node_card::KEEP_WHAT_IT_KNOWS },
        Operation::Sync => html! { say::node_card::STORE_THE_WRITE_BUFFER },
        Operation::Remove { slot, .. } => of(&slot.key, say::node_card::forget(HOLE)),
    }
}

fn timer_words(dispatch: &Dispatch, timer: &Timer) -> Html {
    let of = |id: &RequestId, text: String| weave(&text, vec![request(dispatch, *id)]);
    match timer {
        Timer::Silence(id) => of(id, say::node_card::silence(HOLE)),
        Timer::Deadline(id) => of(id, say::node_card::deadline(HOLE)),
        Timer::Stragglers(id) => of(id, say::node_card::stragglers(HOLE)),
        Timer::Handover(id) => of(id, say::node_card::handover(HOLE)),
        Timer::Probe(other) => weave(&say::node_card::probe(HOLE), vec![node(dispatch, *other)]),
        Timer::HintScan => html! { say::ring::LOOKS_THROUGH_ITS_HINTS },
        Timer::Gossip => html! { say::ring::GOSSIPS },
        Timer::Transfer => html! { say::node_card::GOES_ON_GIVING_RANGES },
        Timer::Flush => html! { say::ring::STORES_ITS_WRITE_BUFFER },
        Timer::Heartbeat => html! { say::node_card::JUDGES_SILENCE },
        Timer::RingPoll => html! { say::node_card::ASKS_FOR_THE_RING },
        Timer::Reap => html! { say::node_card::ASKS_ABOUT_TOMBSTONES },
        Timer::Fence => html! { say::node_card::LIFTS_FENCE },
        Timer::Repair => html! { say::node_card::CHECKS_REPAIR },
        Timer::Exchange => html! { say::node_card::COMPARES_TREES },
    }
}
