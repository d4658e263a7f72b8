//! A map by operation whose copies share what has not changed: there may be thousands of operations,
//! and a view is copied for every frame.

use std::ops::Index;

use dynamo_core::collections::Map;
use dynamo_core::{ClientId, RequestId, Shared};

/// The puts whose versions are named by a label, such as `D3`, in the order of the puts.
pub type Labels = Shared<[(RequestId, String)]>;

/// Values by operation, in the order of clients and of their operations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ByRequest<T> {
    each: Map<ClientId, Shared<Map<u32, T>>>,
    /// The operation of each client that was inserted last. Its number need not be the highest.
    last: Map<ClientId, u32>,
    /// The labels of the run's puts, including puts that have not begun.
    pub(crate) labels: Labels,
}

impl<T> Default for ByRequest<T> {
    fn default() -> Self {
        ByRequest { each: Map::new(), last: Map::new(), labels: Labels::default() }
    }
}

impl<T: Clone> ByRequest<T> {
    /// See [`Run::set_labels`](crate::Run::set_labels).
    pub fn labels(&self) -> &Labels {
        &self.labels
    }

    /// How many there are.
    pub fn len(&self) -> usize {
        self.each.values().map(|own| own.len()).sum()
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.each.values().all(|own| own.is_empty())
    }

    /// The value of an operation.
    pub fn get(&self, id: &RequestId) -> Option<&T> {
        self.each.get(&id.client)?.get(&id.operation)
    }

    /// A mutable reference to the value of an operation.
    pub fn get_mut(&mut self, id: &RequestId) -> Option<&mut T> {
        Shared::make_mut(self.each.get_mut(&id.client)?).get_mut(&id.operation)
    }

    /// Sets the value of an operation.
    pub fn insert(&mut self, id: RequestId, value: T) {
        Shared::make_mut(self.each.entry(id.client).or_default()).insert(id.operation, value);
        self.last.insert(id.client, id.operation);
    }

    /// Keeps the values for which this is true.
    pub fn retain(&mut self, mut keep: impl FnMut(&T) -> bool) {
        for (_, own) in self.each.iter_mut() {
            Shared::make_mut(own).retain(|_, value| keep(value));
        }
    }

    /// The operation of a client that was inserted last, if it is still here.
    pub fn last_of(&self, client: ClientId) -> Option<(RequestId, &T)> {
        let id = RequestId { client, operation: *self.last.get(&client)? };
        Some((id, self.get(&id)?))
    }

    /// All, in order.
    pub fn iter(&self) -> impl Iterator<Item = (RequestId, &T)> {
        self.each.iter().flat_map(|(client, own)| {
            let id = |operation: u32| RequestId { client: *client, operation };
            own.iter().map(move |(operation, value)| (id(*operation), value))
        })
    }

    /// All operations, in order.
    pub fn keys(&self) -> impl Iterator<Item = RequestId> {
        self.iter().map(|(id, _)| id)
    }

    /// All values, in the order of their operations.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.each.values().flat_map(|own| own.values())
    }
}

impl<T: Clone> Index<&RequestId> for ByRequest<T> {
    type Output = T;

    fn index(&self, id: &RequestId) -> &T {
        &self.each[&id.client][&id.operation]
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn a_copy_shares_what_did_not_change() {
        let id = |client, operation| RequestId { client: ClientId(client), operation };
        let mut all = ByRequest::default();
        for (client, operation) in [(2, 1), (1, 1), (1, 10), (1, 2)] {
            all.insert(id(client, operation), operation);
        }
        let before = all.clone();
        if let Some(value) = all.get_mut(&id(1, 2)) {
            *value = 20;
        }
        let in_order = |of: &ByRequest<u32>| of.iter().map(|(_, it)| *it).collect::<Vec<_>>();
        assert_eq!((in_order(&before), in_order(&all)), (vec![1, 2, 10, 1], vec![1, 20, 10, 1]));
        let is_shared =
            |client| Shared::ptr_eq(&before.each[&ClientId(client)], &all.each[&ClientId(client)]);
        assert!(is_shared(2) && !is_shared(1));
        assert_eq!(all.last_of(ClientId(1)), Some((id(1, 2), &20)));
        assert_eq!((all.last_of(ClientId(3)), all.get(&id(2, 2)), all.len()), (None, None, 4));
        all.retain(|it| *it == 10);
        assert_eq!((all.keys().collect::<Vec<_>>(), all.is_empty()), (vec![id(1, 10)], false));
    }
}
