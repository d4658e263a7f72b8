//! Every hint in the cluster, by the node that stores it and the node that it is for.

use yew::prelude::*;

use crate::kit::tag;
use crate::kit::text::{list, woven};
use crate::parts::{key, node};
use crate::state::shown::PanelProps;
use crate::state::store::use_dispatch;
use crate::words::more_keys;

/// How many keys of each pair of nodes are listed at first.
const FIRST: usize = 12;

#[component]
pub(crate) fn Hints(PanelProps { shown }: &PanelProps) -> Html {
    let (dispatch, most) = (use_dispatch(), use_state_eq(|| FIRST));
    let mut lines = Vec::new();
    for (holder, state) in shown.view.nodes.iter() {
        let all: Vec<_> = state.hints().map(|(owner, key, _)| (owner, key)).collect();
        for hints in all.chunk_by(|(one, _), (next, _)| one == next) {
            let (owner, _) = hints[0];
            let left = hints.len().saturating_sub(*most);
            let keys = hints.iter().take(*most).map(|(_, hinted)| key(&dispatch, hinted));
            let keys = list(keys.collect());
            let most = most.clone();
            lines.push(html! {
                <li>
                    { woven([node(&dispatch, *holder), node(&dispatch, owner), keys], |[holder, owner, keys]| {
                        format!("{holder} for {owner}: {keys}")
                    }) }
                    if left > 0 {
                        { " " }{ tag::button("link", more_keys(left), move |_| most.set(*most * 4)) }
                    }
                </li>
            });
        }
    }
    html! {
        if !lines.is_empty() {
            { tag::heading("Hints for all keys") }
            <ul class="plain all-hints">{ for lines }</ul>
        }
    }
}
