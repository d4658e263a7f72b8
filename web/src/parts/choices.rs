//! The menu of "What if…": a button for each other value of the settings of a request.

use std::rc::Rc;

use dynamo_core::RequestId;
use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::commands::what_if::choices::{Choice, SettingChoices, menu};
use dynamo_session::session::Replaying;
use dynamo_sim::history::BranchTree;
use yew::prelude::*;

use crate::kit::hooks::{find, focus_first};
use crate::kit::lock::for_command;
use crate::kit::pane::reveal;
use crate::state::store::use_dispatch;

/// Its button has this as a label too, which leaves out the arrow that the style sheet adds.
const MENU: &str = "Another setting";

/// The props of [`Choices`].
#[derive(PartialEq, Properties)]
pub(crate) struct ChoicesProps {
    /// The request whose values are left out.
    pub request: RequestId,
    /// The choices depend on the script.
    pub tree: Rc<BranchTree>,
    /// What the open replay changes. In its head, the list covers the rings until a choice is made.
    #[prop_or_default]
    pub open: Option<WhatIf>,
}

/// The menu's button, and its list once that is opened.
#[component]
pub(crate) fn Choices(ChoicesProps { request, tree, open }: &ChoicesProps) -> Html {
    let dispatch = use_dispatch();
    let state = use_state_eq(|| false);
    let is_open = *state;
    let rows = use_memo((is_open, *request, tree.clone()), |_| match is_open {
        true => menu(&dispatch.session().document.run, *request),
        false => Vec::new(),
    });
    let is_in_replay = open.is_some();
    use_effect_with(is_open, move |is_open| {
        if *is_open && !is_in_replay {
            find(".replays .alternatives").inspect(reveal);
        }
    });
    // Safari does not focus a button that is clicked, and Escape has to reach the menu.
    let show = Callback::from(move |is_open| {
        focus_first(if is_in_replay { ".replay-head .menu" } else { ".replays .menu" });
        state.set(is_open);
    });
    let onclick = show.reform(move |_: MouseEvent| !is_open);
    // Escape closes the menu, and not yet what it belongs to.
    let onkeydown = {
        let show = show.clone();
        Callback::from(move |event: KeyboardEvent| {
            if is_open && event.key() == "Escape" {
                event.stop_propagation();
                show.emit(false);
            }
        })
    };
    let choose = Callback::from(move |what_if: WhatIf| {
        if is_in_replay {
            show.emit(false);
        }
        dispatch.dispatch(Replaying::Open(what_if));
    });
    html! {
        <div class="alternatives-menu" {onkeydown}>
            <button type="button" class="button is-small menu" aria-label={MENU} aria-expanded={is_open.to_string()} {onclick}>{ MENU }</button>
            if is_open { <dl class="alternatives">{ for rows.iter().map(|it| row(it, open.as_ref(), &choose)) }</dl> }
        </div>
    }
}

fn row(row: &SettingChoices, open: Option<&WhatIf>, choose: &Callback<WhatIf>) -> Html {
    let button = |Choice { value, clause, what_if }: &Choice| {
        let is_shown = open.is_some_and(|open| open.has_values_of(what_if));
        let what_if = what_if.clone();
        let onclick = choose.reform(move |_: MouseEvent| what_if.clone());
        for_command(html! {
            <button type="button" class="button is-small" aria-label={clause.clone()}
                aria-current={is_shown.then_some("true")} {onclick}>{ value }</button>
        })
    };
    html! {
        <div>
            <dt>{ row.name }{ " " }<span>{ "was " }{ &row.own }</span></dt>
            <dd>{ for row.choices.iter().map(button) }</dd>
        </div>
    }
}
