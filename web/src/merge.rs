//! Offers to merge the siblings that a client has read (4.4).

mod cards;
mod cells;
mod conflict;
mod form;
mod layout;
mod listing;
mod markup;
mod matching;
mod outlook;
mod rules;

pub(crate) use conflict::{ConflictDialog, CreateConflict};
use dynamo_core::{ClientId, Key, Sibling};
use dynamo_session::merge::unmerged;
use dynamo_session::session::{Action, Merge};
use dynamo_session::shown::Shown;
pub(crate) use form::{Brief, MergeTable};
use yew::prelude::*;

use crate::state::store::Dispatch;

/// Whether all of these siblings are still stored somewhere.
fn are_stored(shown: &Shown, key: &Key, siblings: &[Sibling]) -> bool {
    let stored =
        || shown.view.nodes.values().filter_map(|it| it.replica(key)).flat_map(|it| it.siblings());
    siblings.iter().all(|sibling| stored().any(|(_, it)| it.request == sibling.request))
}

/// A button that opens the merge table for the siblings of this client, or else of another one.
/// `on_open` is called with the client that is going to merge.
pub(crate) fn offer(
    shown: &Shown,
    dispatch: &Dispatch,
    client: ClientId,
    on_open: Callback<ClientId>,
) -> Option<Html> {
    let read = read_to_merge(shown, client)?;
    let open = dispatch.callback::<()>(Action::Merge(Merge::Open(read)));
    let onclick = open.reform(move |_: MouseEvent| on_open.emit(read.client));
    Some(
        html! { <button type="button" id="merge-open" class="button is-main" data-next="" aria-label="Merge siblings" {onclick}><span>{ "Merge" }<span>{ " siblings" }</span></span></button> },
    )
}

/// Whether some client can merge siblings.
pub(crate) fn is_offered(shown: &Shown) -> bool {
    shown.view.clients.keys().any(|client| read_to_merge(shown, *client).is_some())
}

/// The get whose siblings this client holds, or else another client's.
fn read_to_merge(shown: &Shown, client: ClientId) -> Option<dynamo_core::RequestId> {
    let key = shown.focus.as_ref()?;
    // The clients of a workload reconcile by themselves.
    let held = |client: &ClientId| {
        unmerged(&shown.view, key, *client).filter(|it| shown.run.index().is_scripted(it.0))
    };
    let mut others = shown.view.clients.keys().filter_map(held);
    let (read, _) = held(&client).or_else(|| others.find(|it| are_stored(shown, key, it.1)))?;
    Some(read)
}
