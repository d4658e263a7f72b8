//! The faults that no inspector or mode offers: any partition, one link, a zone, and any command.

mod commands;
mod link;

use crate::kit::fields::{Field, on_choose, on_submit};
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::parts::{act_button, node};
use crate::state::shown::PanelProps;
use crate::state::store::{Dispatch, use_dispatch};
use dynamo_core::Endpoint;
use dynamo_explain::phrases::descriptions::zone_term;
use dynamo_scene::stage::{NoCut, Stops, cut_off};
use dynamo_session::commands::offers::zone_has;
use dynamo_session::session::{Action, Select};
use dynamo_session::shown::Shown;
use dynamo_session::trace::index::clients;
use dynamo_session::words::{crash_zone, restart_zone};
use dynamo_sim::{Command, english};
use yew::prelude::*;

use crate::faults::commands::AnyCommand;
use crate::faults::link::LinkForm;

/// The panel of faults.
pub(crate) fn faults(shown: &Shown, dispatch: &Dispatch) -> Html {
    // The ring leaves out nodes that have departed, and the Merkle mode has no ring.
    let nodes = shown.view.nodes.keys().map(|id| node(dispatch, *id));
    html! {
        <>
            <section>
                { tag::hint("To crash, slow, wipe or remove a node, select it:") }
                <div class="actions node-links">{ for nodes }</div>
            </section>
            <CutForm shown={shown.clone()} />
            { zones(shown, dispatch) }
            <LinkForm shown={shown.clone()} ends={endpoints(shown)} />
            <section>
                { tag::heading("All commands") }
                <AnyCommand />
            </section>
        </>
    }
}

/// Buttons that crash or restart all nodes of a zone.
fn zones(shown: &Shown, dispatch: &Dispatch) -> Html {
    let mut buttons = Vec::new();
    for zone in shown.zones() {
        let mut offer = |is_up, name: String, command| {
            if zone_has(&shown.view, &shown.run.get().script().setup, &zone, is_up) {
                buttons.push(act_button(dispatch, &name, name.clone(), command));
            }
        };
        offer(true, crash_zone(&shown.view, &zone), Command::CrashZone(zone.clone()));
        offer(false, restart_zone(&shown.view, &zone), Command::RestartZone(zone.clone()));
    }
    let heading = format!("{}s", zone_term(&shown.view));
    html! { if !buttons.is_empty() { <section>{ tag::heading(heading) }<div class="actions">{ buttons }</div></section> } }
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
        label: "Messages to block",
        error: *error,
        hint: "Unselected clients can still reach all nodes.",
        ..Field::default()
    };
    html! {
        <section>
            { tag::heading("Network") }
            <form class="form" onsubmit={on_submit(cut)}>
                <fieldset class="choices">
                    <legend>{ "Isolate from the other nodes" }</legend>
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
                        <option value="both" selected={*way == "both"}>{ "both directions" }</option>
                        <option value="from" selected={*way == "from"}>{ "outgoing only" }</option>
                        <option value="to" selected={*way == "to"}>{ "incoming only" }</option>
                    </select>
                }) }
                <div class="actions">
                    { for_command(html! { <button type="submit" class="button is-main">{ "Partition" }</button> }) }
                    { tag::button("button", "Draw a partition", dispatch.callback::<MouseEvent>(Select::Cutting(true))) }
                    if links > 0 || !shown.view.links.clogs.is_empty() { { tag::command_button("button", "Heal all", heal) } }
                    { tag::hint(if links == 0 { "No network partition.".to_string() }
                          else { format!("{} blocked.", english::counted(links, "one-way link")) }) }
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
        NoCut::Nobody => "Select at least one node or client to isolate.",
        NoCut::Everybody => "All nodes are selected: leave at least one out.",
    })
}
