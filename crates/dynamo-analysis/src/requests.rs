//! The request that a picture or a caption is about, and how far it has come.

pub mod standing;
pub mod trail;

use dynamo_core::Key;
use dynamo_sim::View;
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
