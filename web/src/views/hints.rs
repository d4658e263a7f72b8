//! Every hint in the cluster, by the node that stores it and the node that it is for.

use dynamo_words as say;
use itertools::Itertools;

use crate::kit::prelude::*;
use crate::kit::tag;
use crate::kit::text::{list, woven};
use crate::parts::{key, node};
use crate::state::shown::PanelProps;
use crate::state::store::use_dispatch;

/// How many keys of each pair of nodes are listed at first.
const FIRST: usize = 12;

#[component]
pub fn Hints(PanelProps { shown }: &PanelProps) -> Html {
    let (dispatch, most) = (use_dispatch(), use_state_eq(|| FIRST));
    let mut lines = Vec::new();
    for (holder, state) in shown.view.nodes.iter() {
        for (owner, hints) in &state.hints().chunk_by(|(owner, ..)| *owner) {
            let keys = hints.map(|(_, key, _)| key).collect_vec();
            let left = keys.len().saturating_sub(*most);
            let keys = list(keys.iter().take(*most).map(|it| key(&dispatch, it)).collect());
            let most = most.clone();
            lines.push(html! {
                <li>
                    { woven([node(&dispatch, *holder), node(&dispatch, owner), keys], |[holder, owner, keys]| {
                        say::narration::hints_for(holder, owner, keys)
                    }) }
                    if left > 0 {
                        { " " }{ tag::button("link", say::views::more_keys(left), move |_| most.set(*most * 4)) }
                    }
                </li>
            });
        }
    }
    html! {
        if !lines.is_empty() {
            { tag::heading(say::narration::ALL_HINTS) }
            <ul class="plain all-hints">{ for lines }</ul>
        }
    }
}
