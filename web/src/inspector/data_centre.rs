//! Details of a data centre: its faults, what its clients experience, its nodes and its links.

use dynamo_core::{ClientId, NodeId, Zone};
use dynamo_explain::phrases::descriptions::data_centre_state;
use dynamo_explain::phrases::machines::worst_fault;
use dynamo_explain::phrases::{Tone, descriptions};
use dynamo_scene::centre_link::LinkWords;
use dynamo_session::session::Action;
use dynamo_session::shown::Shown;
use dynamo_session::shown::data_centre::{CentreAction, actions};
use dynamo_sim::data_centres::{DataCentre, DataCentres};
use itertools::Itertools;
use yew::prelude::*;

use super::layout::{section, tile, tiles, title};
use super::operations::history;
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::state::store::Dispatch;
use crate::state::surface::Surface;
use crate::totals::table;

/// How many requests are listed.
const MOST: usize = 4;

pub(crate) fn inspect(shown: &Shown, dispatch: &Dispatch, zone: &Zone) -> Html {
    let centres = DataCentres::with_changes(&shown.view);
    let remark = data_centre_state(&shown.view, &centres, zone);
    let title = title(format!("Data centre {zone}"), zone.as_str(), remark.into());
    let Some(centre) = centres.get(zone) else { return title };
    Html::from_iter([
        title,
        buttons(shown, dispatch, zone),
        clients(shown, dispatch, &centres, centre),
        section("Nodes", vec![nodes(shown, dispatch, &centre.nodes)]),
        section("Links", links(shown, &centres, centre)),
    ])
}

fn buttons(shown: &Shown, dispatch: &Dispatch, zone: &Zone) -> Html {
    let Shown { run, view, .. } = &shown.in_turn();
    let session = dispatch.session();
    let mut offered = actions(run, view, zone);
    let surface = Surface::of(&session);
    offered.retain(|action| surface.offers_fault(action.fault, &session));
    let mut buttons = Vec::new();
    for same_fault in offered.chunk_by(|one, other| one.fault == other.fault) {
        for (index, CentreAction { fault, label, name, input }) in same_fault.iter().enumerate() {
            let onclick = dispatch.callback::<MouseEvent>(Action::in_turn(input.clone()));
            // A remedy that replaces its fault's button has the same key, and so keeps the focus.
            buttons.push(for_command(html! {
                <button key={format!("{fault:?}{index}")} type="button" class="button is-small"
                    aria-label={name.clone()} {onclick}>{ *label }</button>
            }));
        }
    }
    html! { if !buttons.is_empty() { <div class="actions">{ buttons }</div> } }
}

/// Where the clients' requests go, and their figures under traffic or else their latest results.
fn clients(shown: &Shown, dispatch: &Dispatch, centres: &DataCentres, centre: &DataCentre) -> Html {
    if centre.clients.is_empty() {
        return section("Clients", vec![tag::hint("It has no clients of its own.")]);
    }
    let routes = descriptions::client_routes(&shown.view, centres, centre);
    let mut rows: Vec<Html> = routes.into_iter().map(Html::from).collect();
    match &shown.report {
        Some(report) => rows.push(table::of_clients(report, &centre.clients, dispatch)),
        None => rows.extend(requests(shown, dispatch, &centre.clients)),
    }
    section("What its clients experience", rows)
}

fn requests(shown: &Shown, dispatch: &Dispatch, clients: &[ClientId]) -> Vec<Html> {
    let all = shown.view.requests.values().map(|request| &**request);
    let own = all.filter(|request| clients.contains(&request.started.request.client));
    let own = own.sorted_by_key(|request| request.event).collect_vec();
    if own.is_empty() {
        return vec![tag::hint("Its clients have sent no request yet.")];
    }
    history(shown, dispatch, &own, MOST, |started| {
        format!("{} by {}", started.key.as_str(), started.request.client)
    })
}

fn nodes(shown: &Shown, dispatch: &Dispatch, nodes: &[NodeId]) -> Html {
    let node_tile = |id: &NodeId| {
        let node = shown.view.nodes.get(id)?;
        let (word, tone) = match worst_fault(node) {
            _ if !node.is_up() => ("down", Tone::Bad),
            Some(fault) => (fault, Tone::Unknown),
            None => ("up", Tone::Good),
        };
        Some(tile(dispatch, *id, word, tone))
    };
    tiles(nodes.iter().filter_map(node_tile).collect())
}

fn links(shown: &Shown, centres: &DataCentres, centre: &DataCentre) -> Vec<Html> {
    let link = |other| Html::from(LinkWords::of(&shown.view, centre, other).title);
    centres.all().iter().filter(|other| *other != centre).map(link).collect()
}
