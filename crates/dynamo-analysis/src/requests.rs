//! The request that a picture or a caption is about, and how far it has come.

pub mod standing;
pub mod trail;

use dynamo_core::collections::Set;
use dynamo_core::{Key, RequestId};
use dynamo_sim::View;
use dynamo_sim::trace::Ended;
use dynamo_sim::view::RequestView;

/// The request for a key that started last, among each client's last request and last successful
/// read and the last stored put. Older ones are not searched, since a run may have thousands.
pub fn latest_request<'a>(view: &'a View, key: &Key) -> Option<&'a RequestView> {
    let last = view.clients.keys().filter_map(|client| Some(view.requests.last_of(*client)?.1));
    let reads = view.clients.values().filter_map(|client| client.answers.get(key));
    let put = view.minted.get(key).and_then(|puts| puts.last());
    let all = last.chain(reads.chain(put).filter_map(|id| view.requests.get(id)));
    all.filter(|it| it.started.key == *key).max_by_key(|it| it.event).map(|it| &**it)
}

/// The puts whose versions a get has returned, although they had ended with an unknown outcome.
pub fn unconfirmed_puts(view: &View, get: &RequestView) -> Set<RequestId> {
    let Some((_, Ended::Found { siblings }, response)) = &get.ended else { return Set::new() };
    let was_unconfirmed = |put: &RequestId| {
        let ended = view.requests.get(put).and_then(|put| put.ended.as_ref());
        matches!(ended, Some((_, Ended::Unknown(_), end)) if end < response)
    };
    siblings.iter().map(|sibling| sibling.request).filter(was_unconfirmed).collect()
}
