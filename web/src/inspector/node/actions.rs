//! A node's buttons: the common faults, and a menu with all other commands.

use dynamo_core::{Change, NodeId};
use dynamo_session::commands::node_menu::{Item, items};
use dynamo_session::course::study::Study;
use dynamo_session::shown::Shown;
use dynamo_sim::Command;
use yew::prelude::*;

use crate::parts::{act_button, process_button};
use crate::state::store::Dispatch;

pub(crate) fn actions(
    shown: &Shown,
    dispatch: &Dispatch,
    id: NodeId,
    open: &UseStateHandle<bool>,
) -> Html {
    let Shown { run, view, .. } = &shown.in_turn();
    let power = process_button(dispatch, id, view.nodes.get(&id).is_some_and(|node| node.is_up()));
    // Authors are told that students have the exercise's own controls and the power buttons.
    if dispatch.session().document.followed_lesson().is_some_and(Study::is_at_exercise) {
        return html! { <div class="actions">{ power }</div> };
    }
    let is_open = **open;
    let (mut common, mut menu) = (Vec::new(), Vec::new());
    for Item { label, short, help, command } in items(run, view, id, is_open) {
        let is_replacement =
            matches!(command, Command::Membership { change: Change::Replace { .. }, .. });
        // In a lesson, it could be the ready-made solution of an exercise.
        if is_replacement && !dispatch.session().offers().spoilers {
            continue;
        }
        let full_label = format!("{label}: {}", view.name(id));
        // These two sound alike, and a phone shows no tooltip.
        let is_departure = matches!(
            command,
            Command::Membership { change: Change::Leave(_) | Change::Remove(_), .. }
        );
        let button = act_button(dispatch, short.unwrap_or(&label), full_label, command);
        match short {
            // The table of commands has Wipe before Slow, but the milder fault comes first.
            Some(_) => common.insert(0, button),
            None => menu.push(html! {
                <div key={label} class="menu-item" title={help}>
                    { button }
                    if is_departure { <p class="hint">{ help }</p> }
                </div>
            }),
        }
    }
    let set_open = open.setter().to_callback();
    let onclick = set_open.reform(move |_: MouseEvent| !is_open);
    // Escape closes the menu, and not yet the inspector.
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if is_open && event.key() == "Escape" {
            event.stop_propagation();
            set_open.emit(false);
        }
    });
    html! {
        <div class="actions" {onkeydown}>
            { power }
            { common }
            <button type="button" class="button is-small menu" aria-expanded={is_open.to_string()}
                aria-label={format!("More for {}", view.name(id))} {onclick}>{ "More" }</button>
            if is_open { <div class="menu-list" role="group" aria-label={format!("Actions for {}", view.name(id))}>{ menu }</div> }
        </div>
    }
}
