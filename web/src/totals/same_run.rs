//! "Same run with…": the choice of the settings of a second run under traffic.

use std::rc::Rc;

use dynamo_session::commands::what_if::WhatIf;
use dynamo_session::document::Document;
use dynamo_session::session::Branching;
use yew::prelude::*;

use crate::kit::fields::use_select;
use crate::kit::lock::for_command;
use crate::state::store::use_dispatch;

#[derive(PartialEq, Properties)]
pub(crate) struct SameRunProps {
    pub document: Rc<Document>,
}

#[component]
pub(crate) fn SameRun(SameRunProps { document }: &SameRunProps) -> Html {
    let dispatch = use_dispatch();
    // Each offer is checked by parsing its script, which is too slow for every second of traffic.
    let offered = use_memo((document.tree.clone(), document.place), |_| {
        WhatIf::offered_for(document.run.get().script())
    });
    let mut what_ifs = Vec::clone(&offered);
    // Settings, "What if…" and links can open any other comparison.
    let chosen = document.variant();
    what_ifs.extend(chosen.filter(|chosen| !offered.contains(chosen)).cloned());
    let names: Vec<String> = what_ifs.iter().map(WhatIf::name).collect();
    let choose = Callback::from(move |name: String| {
        let what_if = what_ifs.iter().find(|what_if| what_if.name() == name);
        dispatch.dispatch(what_if.cloned().map_or(Branching::Part, Branching::Vary));
    });
    let (select, onchange) = use_select(chosen.map(WhatIf::name).unwrap_or_default(), choose);
    html! {
        <label class="labelled">
            { "Same run with…" }
            { for_command(html! {
                <select ref={select} class="input" {onchange}>
                    <option value="">{ "nothing changed" }</option>
                    { for names.iter().map(|name| html! { <option value={name.clone()}>{ name }</option> }) }
                </select>
            }) }
        </label>
    }
}
