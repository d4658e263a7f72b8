//! Offers to merge the siblings that a client has read (4.4).

mod form;
mod json;
mod lists;
mod outlook;

use dynamo_core::{ClientId, Key, RequestId, Sibling};
use dynamo_sim::trace::Ended;
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

use crate::kit::sort::InOrder;
use crate::run::selection::Merging;
use crate::run::session::Action;
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;
use form::MergeForm;

/// The props of [`Merge`].
#[derive(PartialEq, Properties)]
pub struct MergeProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The selected client. If it holds no siblings, another client's are offered.
    pub client: ClientId,
    /// Called with the client that is going to merge.
    pub on_open: Callback<ClientId>,
}

/// A client's last read of a key, if it returned siblings and the client has not written since.
fn unmerged<'a>(
    shown: &'a Shown,
    key: &Key,
    client: ClientId,
) -> Option<(RequestId, &'a [Sibling])> {
    let state = shown.view.clients.get(&client)?;
    let (read, held) = (*state.answers.get(key)?, state.held.get(key)?);
    let (_, Ended::Found { siblings }, _) = shown.view.requests.get(&read)?.ended.as_ref()? else {
        return None;
    };
    let is_held = siblings.iter().all(|it| held.contains(&it.request));
    let is_idle = shown.view.under_way.iter().all(|request| request.client != client);
    (siblings.len() > 1 && is_held && is_idle).then_some((read, siblings))
}

/// Whether all of these siblings are still stored somewhere.
fn are_stored(shown: &Shown, key: &Key, siblings: &[Sibling]) -> bool {
    let stored =
        || shown.view.nodes.values().filter_map(|it| it.replica(key)).flat_map(|it| it.siblings());
    siblings.iter().all(|sibling| stored().any(|(_, it)| it.request == sibling.request))
}

/// A button that opens the merge form, while there are siblings to merge.
#[component]
pub fn Merge(MergeProps { shown, client, on_open }: &MergeProps) -> Html {
    let dispatch = use_dispatch();
    let Some(key) = &shown.focus else { return html! {} };
    let mut others = shown.view.clients.keys().filter_map(|id| unmerged(shown, key, *id));
    // The clients of a workload reconcile by themselves.
    let other = || {
        others.find(|(read, it)| shown.run.index().is_scripted(*read) && are_stored(shown, key, it))
    };
    let own = unmerged(shown, key, *client).filter(|it| shown.run.index().is_scripted(it.0));
    let opened = shown.merging.as_ref();
    let asked =
        opened.and_then(|it| unmerged(shown, key, it.read.client).filter(|own| own.0 == it.read));
    let Some((read, siblings)) = asked.or(own).or_else(other) else {
        return html! {};
    };
    if let Some(opened) = opened.filter(|it| it.read == read) {
        let siblings =
            siblings.iter().cloned().in_order(|it| shown.version(key, it.request)).collect_vec();
        // Choices apply to one set of values only, and other branches reuse request IDs.
        let identity = siblings.iter().map(|it| it.text().unwrap_or("\u{1}")).join("\0");
        let on_close = dispatch.callback::<()>(Action::Merge(None));
        let proposal = opened.proposal.clone();
        return html! { <MergeForm key={identity} shown={shown.clone()} client={read.client} of={key.clone()} {siblings} {proposal} {on_close} /> };
    }
    let on_open = on_open.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        on_open.emit(read.client);
        dispatch.dispatch(Action::Merge(Some(Merging { read, proposal: None })));
    });
    html! { <button type="button" id="merge-open" class="button" {onclick}>{ say::merge::NAME }</button> }
}
