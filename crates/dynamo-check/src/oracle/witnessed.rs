//! The puts that a get must not go back from, for the check of sessions and for the audit.

use dynamo_core::collections::{Map, Set};
use dynamo_core::{ClientId, Key, RequestId, Shared};

use super::{PutSet, Puts};

/// A key, as one client sees it or as all do.
pub(crate) type Scope = (Option<ClientId>, Key);

#[derive(Clone, Debug, Default)]
pub(crate) struct Witnessed {
    puts: Map<Scope, Shared<PutSet>>,
    /// What had been witnessed when each open get began.
    open: Map<RequestId, Shared<PutSet>>,
}

impl Witnessed {
    pub(crate) fn begin(&mut self, get: RequestId, scope: &Scope) {
        if let Some(before) = self.puts.get(scope) {
            self.open.insert(get, before.clone());
        }
    }

    /// Ends a request. If it has found versions, returns the puts that they do not cover, oldest first.
    pub(crate) fn end(
        &mut self,
        request: RequestId,
        key: &Key,
        found: Option<&Set<RequestId>>,
        puts: &Puts,
    ) -> Vec<RequestId> {
        let Some((before, found)) = self.open.remove(&request).zip(found) else {
            return Vec::new();
        };
        puts.list(&puts.uncovered(&before, found, key), key).collect()
    }

    pub(crate) fn add(&mut self, scope: &Scope, put: RequestId, puts: &Puts) {
        puts.add_to(Shared::make_mut(self.puts.entry(scope.clone()).or_default()), put);
    }
}
