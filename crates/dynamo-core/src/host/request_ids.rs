//! Sequential request IDs that never repeat, even across restarts.

use crate::byte_store::{ByteStore, seal, unseal};
use crate::id::{ClientId, RequestId};

/// The key of the only record: the client, and the last number that it has reserved.
const KEY: &[u8] = b"request-ids";
/// One write reserves this many IDs.
const BLOCK: u32 = 1_024;

/// Issues the [`RequestId`]s of one client.
///
/// It reserves blocks of 1,024 IDs in a [`ByteStore`] before it issues them, and a restart skips the
/// rest of the block. The store must hold nothing else, and outlive the cluster's data. If it is lost
/// or restored from a backup, continue with a [`ClientId`] that was never used.
#[derive(Debug)]
pub struct RequestIds<S> {
    store: S,
    client: ClientId,
    last: u32,
    reserved: u32,
}

/// Why [`RequestIds`] could not open its store or issue an ID.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RequestIdError<E> {
    /// The store returned an error.
    #[error(transparent)]
    Store(E),
    /// The store holds other data, such as a node's, which a wipe would take along with the IDs.
    #[error("the store holds other data; give the request IDs their own store")]
    OtherData,
    /// The store belongs to this other client.
    #[error("the request IDs in the store belong to {0}; give each client its own store")]
    OtherClient(ClientId),
    /// The record is corrupt, so it is unknown which IDs were issued.
    #[error("the stored request IDs are unreadable; use a new client ID and an empty store")]
    Unreadable,
    /// This client has reserved all its IDs.
    #[error("{0} has no request IDs left; use a new client ID and an empty store")]
    Exhausted(ClientId),
}

impl<S: ByteStore> RequestIds<S> {
    /// Continues after the IDs that the store has reserved, or from 1 if it is empty.
    ///
    /// # Errors
    ///
    /// The store fails, is unreadable, or holds anything but the IDs of this client.
    pub fn open(client: ClientId, store: S) -> Result<Self, RequestIdError<S::Error>> {
        let reserved = match store.get(KEY).map_err(RequestIdError::Store)? {
            Some(record) => match unseal(KEY, &record).map_err(|_| RequestIdError::Unreadable)? {
                (owner, reserved) if client == owner => reserved,
                (owner, _) => return Err(RequestIdError::OtherClient(owner)),
            },
            None if store.seek(&[0]).map_err(RequestIdError::Store)?.is_some() => {
                return Err(RequestIdError::OtherData);
            }
            None => 0,
        };
        Ok(RequestIds { store, client, last: reserved, reserved })
    }

    /// Returns an ID that this store has never issued.
    ///
    /// # Errors
    ///
    /// The next block could not be stored, or there is none. No ID was issued.
    pub fn issue(&mut self) -> Result<RequestId, RequestIdError<S::Error>> {
        let client = self.client;
        let operation = self.last.checked_add(1).ok_or(RequestIdError::Exhausted(client))?;
        if operation > self.reserved {
            let reserved = self.reserved.saturating_add(BLOCK);
            self.store.put(KEY, &seal(KEY, &(client, reserved))).map_err(RequestIdError::Store)?;
            self.reserved = reserved;
        }
        self.last = operation;
        Ok(RequestId { client, operation })
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use proptest::prelude::*;

    use super::*;
    use crate::byte_store::tests::Fake;

    const CLIENT: ClientId = ClientId(7);

    fn issue(ids: &mut RequestIds<&Fake>) -> Result<u32, RequestIdError<()>> {
        ids.issue().map(|id| id.operation)
    }

    #[test]
    fn ids_count_from_one_and_each_block_costs_one_write() {
        let store = Fake::default();
        let mut ids = RequestIds::open(CLIENT, &store).unwrap();
        store.calls.set(0);
        for operation in 1..=3 * BLOCK {
            assert_eq!(ids.issue(), Ok(RequestId { client: CLIENT, operation }));
        }
        assert_eq!(store.calls.get(), 3);
    }

    proptest! {
        #[test]
        fn no_id_repeats_after_restarts_and_failed_writes(
            processes in prop::collection::vec((0..2 * BLOCK + 2, 0..6u32, any::<bool>()), 1..5),
        ) {
            let (store, mut issued) = (Fake::default(), Vec::new());
            for (requests, failing_call, loses_failed_write) in processes {
                store.calls.set(0);
                store.failing_call.set(failing_call);
                let Ok(mut ids) = RequestIds::open(CLIENT, &store) else { continue };
                let mut durable = store.map.borrow().clone();
                for _ in 0..requests {
                    let calls = store.calls.get();
                    let result = issue(&mut ids);
                    match result {
                        Err(_) if loses_failed_write => *store.map.borrow_mut() = durable.clone(),
                        _ if store.calls.get() > calls => durable = store.map.borrow().clone(),
                        _ => {}
                    }
                    issued.extend(result);
                }
            }
            prop_assert!(issued.is_sorted_by(|earlier, later| earlier < later));
        }
    }

    #[test]
    fn the_last_id_is_issued_once() {
        let store = Fake::default();
        (&store).put(KEY, &seal(KEY, &(CLIENT, u32::MAX - 1))).unwrap();
        let mut ids = RequestIds::open(CLIENT, &store).unwrap();
        let exhausted = Err(RequestIdError::Exhausted(CLIENT));
        assert_eq!((issue(&mut ids), issue(&mut ids)), (Ok(u32::MAX), exhausted.clone()));
        assert_eq!(issue(&mut RequestIds::open(CLIENT, &store).unwrap()), exhausted);
    }

    #[test]
    fn a_store_of_a_node_or_of_another_client_and_a_corrupt_one_are_refused() {
        let refusal = |store: &Fake| RequestIds::open(CLIENT, store).err();
        let store = Fake::default();
        store.open(1).unwrap();
        assert_eq!(refusal(&store), Some(RequestIdError::OtherData));

        let store = Fake::default();
        RequestIds::open(ClientId(8), &store).unwrap().issue().unwrap();
        assert_eq!(refusal(&store), Some(RequestIdError::OtherClient(ClientId(8))));
        store.map.borrow_mut().get_mut(KEY).unwrap()[1] ^= 1;
        assert_eq!(refusal(&store), Some(RequestIdError::Unreadable));
    }

    /// Users' databases hold these bytes.
    #[test]
    fn the_stored_format_is_stable() {
        let store = Fake::default();
        RequestIds::open(CLIENT, &store).unwrap().issue().unwrap();
        assert_eq!(store.hex(), ["726571756573742d696473 078008e6499019143a97b4"]);
    }
}
