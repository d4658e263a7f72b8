//! Faults: nodes that crash and restart, links that are cut. Also nodes that join and leave.

use crate::kit::fields::{Field, on_choose, on_submit};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::parts::{act_button, node, process_button};
use crate::state::shown::PanelProps;
use crate::state::store::Dispatch;
use crate::state::store::use_dispatch;
use dynamo_core::{Change, Endpoint, NodeId};
use dynamo_scene::members::standing;
use dynamo_scene::{NoCut, Stops, cut_off};
use dynamo_session::commands::offers::{is_offered, zone_has};
use dynamo_session::session::{Action, Select};
use dynamo_session::shown::Shown;
use dynamo_session::trace::index::clients;
use dynamo_sim::Command;
use dynamo_sim::script::MAX_NODES;
use dynamo_words as say;

use crate::panels::commands::{AnyCommand, node_menu};
use crate::panels::link::LinkForm;

/// The panel of faults.
#[component]
pub fn Faults(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let open = use_state_eq(|| None::<NodeId>);
    html! {
        <>
            <section>
                { tag::heading(say::faults::PROCESSES) }
                { tag::hint(say::faults::PROCESSES_ABOUT) }
                <ul class="nodes-list">
                    { for shown.view.nodes.iter().map(|(id, view)| html! {
                        <li key={id.0}>
                            { node(dispatch, *id) }
                            <span class={if view.is_up() { "state is-up" } else { "state is-down" }}>
                                { if view.is_up() { say::common::UP } else { say::common::DOWN } }
                            </span>
                            { process_button(dispatch, *id, view.is_up()) }
                            { node_menu(shown, dispatch, *id, &open) }
                        </li>
                    }) }
                    { for shown.zones().into_iter().map(|zone| {
                        let ends = Command::CrashZone(zone.clone());
                        let starts = Command::RestartZone(zone.clone());
                        let has = |is_up| zone_has(&shown.view, &shown.run.get().script().setup, &zone, is_up);
                        html! {
                            <li key={format!("zone {zone}")}>
                                <span>{ say::faults::zone(&zone) }</span>
                                if has(true) { { act_button(dispatch, say::faults::CRASH, say::faults::crash_zone(&zone), ends) } }
                                if has(false) { { act_button(dispatch, say::faults::RESTART, say::faults::restart_zone(&zone), starts) } }
                            </li>
                        }
                    }) }
                </ul>
            </section>
            <CutForm shown={shown.clone()} />
            <LinkForm shown={shown.clone()} ends={endpoints(shown)} />
            { members(shown, dispatch) }
            <section>
                { tag::heading(say::menu::EVERY_COMMAND) }
                <AnyCommand />
            </section>
        </>
    }
}

/// The members, with buttons to let nodes join and leave.
fn members(shown: &Shown, dispatch: &Dispatch) -> Html {
    let next = shown.view.nodes.keys().map(|node| node.0).max().unwrap_or(0) + 1;
    let offer = |name: &str, label: String, change: Change| {
        let command = Command::Membership { change, via: None };
        html! { if is_offered(&shown.run, &shown.view, &command) { { act_button(dispatch, name, label, command) } } }
    };
    let change = |name: &str, change: Change| {
        let label =
            format!("{name} {}", change.node().map(|it| shown.view.name(it)).unwrap_or_default());
        offer(name, label, change)
    };
    let replace = |dead: NodeId| {
        let (new, name) = (NodeId(next), shown.view.name(NodeId(next)));
        let label = say::faults::replace_label(shown.view.name(dead), &name);
        offer(&say::faults::replace_with(name), label, Change::Replace { dead, new })
    };
    html! {
        <section>
            { tag::heading(say::faults::MEMBERS) }
            { tag::hint(say::faults::MEMBERS_ABOUT) }
            <ul class="nodes-list">
                { for shown.view.nodes.keys().map(|id| html! {
                    <li key={id.0}>
                        { node(dispatch, *id) }
                        <span>{ standing(&shown.view, *id).unwrap_or(say::faults::MEMBER) }</span>
                        { change(say::faults::LEAVE, Change::Leave(*id)) }
                        { change(say::faults::REMOVE, Change::Remove(*id)) }
                        if next <= MAX_NODES { { replace(*id) } }
                        { change(say::faults::JOIN, Change::Join((*id).into())) }
                    </li>
                }) }
                if next <= MAX_NODES {
                    <li key={next}>
                        <span>{ shown.view.name(NodeId(next)) }</span>
                        <span>{ say::faults::NEW_MACHINE }</span>
                        { change(say::faults::JOIN, Change::Join(NodeId(next).into())) }
                    </li>
                }
            </ul>
        </section>
    }
}

#[component]
fn CutForm(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let chosen = use_state_eq(Vec::<Endpoint>::new);
    let way = use_state_eq(|| "both".to_string());
    let error = use_state_eq(|| None::<&'static str>);
    let cut = {
        let (shown, dispatch) = (shown.clone(), dispatch.clone());
        let (chosen, way, error) = (chosen.clone(), way.clone(), error.clone());
        move || match cut(&shown, &chosen, &way) {
            Ok(command) => {
                error.set(None);
                dispatch.dispatch(Action::in_turn(command));
            }
            Err(wrong) => error.set(Some(wrong)),
        }
    };
    let heal = {
        let dispatch = dispatch.clone();
        Callback::from(move |_| dispatch.dispatch(Action::in_turn(Command::Heal)))
    };
    let links = shown.view.links.cuts.iter().count();
    let way_field = Field {
        id: "cut-way",
        label: say::faults::WHICH_MESSAGES_STOP,
        error: *error,
        hint: say::faults::CUT_ABOUT,
        ..Field::default()
    };
    html! {
        <section>
            { tag::heading(say::faults::NETWORK) }
            <form class="form" onsubmit={on_submit(cut)}>
                <fieldset class="choices">
                    <legend>{ say::faults::WHOM_TO_CUT }</legend>
                    { for endpoints(shown).into_iter().map(|endpoint| {
                        let chosen = chosen.clone();
                        let is_chosen = chosen.contains(&endpoint);
                        let onchange = Callback::from(move |_| {
                            let mut next = (*chosen).clone();
                            next.retain(|other| *other != endpoint);
                            if next.len() == chosen.len() {
                                next.push(endpoint);
                            }
                            chosen.set(next);
                        });
                        html! {
                            <label key={endpoint.to_string()} class={classes!("choice", is_chosen.then_some("is-chosen"))}>
                                <input type="checkbox" checked={is_chosen} {onchange} />{ shown.names().endpoint(endpoint) }
                            </label>
                        }
                    }) }
                </fieldset>
                { way_field.around(html! {
                    <select id="cut-way" class="input" aria-describedby="cut-way-more"
                        onchange={ { let way = way.clone(); on_choose(move |name| way.set(name)) } }>
                        <option value="both" selected={*way == "both"}>{ say::faults::BOTH_WAYS }</option>
                        <option value="from" selected={*way == "from"}>{ say::faults::ONLY_SENT }</option>
                        <option value="to" selected={*way == "to"}>{ say::faults::ONLY_RECEIVED }</option>
                    </select>
                }) }
                <div class="actions">
                    <button type="submit" class="button is-main">{ say::faults::CUT }</button>
                    { tag::button("button", say::hand::BY_HAND, dispatch.callback::<MouseEvent>(Select::Cutting(true))) }
                    if links > 0 || !shown.view.links.clogs.is_empty() { { tag::button("button", say::faults::HEAL_ALL, heal) } }
                    { tag::hint(if links == 0 { say::faults::NOTHING_CUT.to_string() }
                          else { say::faults::links_cut(say::number::one_way_links(links)) }) }
                </div>
            </form>
        </section>
    }
}

fn endpoints(shown: &Shown) -> Vec<Endpoint> {
    let nodes = shown.nodes().into_iter().map(Endpoint::Node);
    nodes.chain(clients(&shown.run.get()).into_iter().map(Endpoint::Client)).collect()
}

fn cut(shown: &Shown, chosen: &[Endpoint], way: &str) -> Result<Command, &'static str> {
    let mut these = endpoints(shown);
    these.retain(|endpoint| chosen.contains(endpoint));
    let stops = match way {
        "from" => Stops::Sent,
        "to" => Stops::Received,
        _ => Stops::Both,
    };
    cut_off(&shown.view, &these, stops).map_err(|why| match why {
        NoCut::Nobody => say::faults::NOBODY_CHOSEN,
        NoCut::Everybody => say::faults::ALL_CHOSEN,
    })
}
