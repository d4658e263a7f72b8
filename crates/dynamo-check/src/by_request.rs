//! A map with an entry for many requests of a run.

use dynamo_core::collections::Map;
use dynamo_core::{ClientId, RequestId};

/// A [`Map`] is a sorted vector, so an insertion moves all later entries. This one is ordered by the
/// number of a request before its client, which puts a new request near the end.
#[derive(Clone, Debug)]
pub(crate) struct ByRequest<V>(Map<Age, V>);

/// The key that orders requests in this way.
pub(crate) type Age = (u32, ClientId);

pub(crate) fn by_age(request: RequestId) -> Age {
    (request.operation, request.client)
}

impl<V> Default for ByRequest<V> {
    fn default() -> Self {
        ByRequest(Map::new())
    }
}

impl<V> ByRequest<V> {
    pub(crate) fn get(&self, request: &RequestId) -> Option<&V> {
        self.0.get(&by_age(*request))
    }

    pub(crate) fn get_mut(&mut self, request: &RequestId) -> Option<&mut V> {
        self.0.get_mut(&by_age(*request))
    }

    pub(crate) fn insert(&mut self, request: RequestId, value: V) {
        self.0.insert(by_age(request), value);
    }

    pub(crate) fn or_insert_with(&mut self, request: RequestId, new: impl FnOnce() -> V) -> &mut V {
        self.0.entry(by_age(request)).or_insert_with(new)
    }
}
