//! Misuse, errors and corruption. `examples/redb` compares the results with the memory engine.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::{format, vec};
use core::cell::{Cell, RefCell};

use super::*;
use crate::clock::CausalContext;
use crate::wire::{self, Hash};
use crate::{Change, ClientId, Key, RequestId, Slot, Store, Value, Versions};

const NOW: LocalTime = LocalTime(0);
const CART: &[u8] = b"\x03cart";
const HINT: &[u8] = b"\x04\0\x02cart";

/// A store whose failed writes stay visible, as in a page cache after a failed `fsync`.
#[derive(Default)]
pub(crate) struct Fake {
    pub(crate) map: RefCell<BTreeMap<Vec<u8>, Vec<u8>>>,
    pub(crate) calls: Cell<u32>,
    pub(crate) failing_call: Cell<u32>,
    seeks_from_start: Cell<bool>,
}

impl Fake {
    fn respond<T>(&self, value: T) -> Result<T, ()> {
        self.calls.update(|calls| calls + 1);
        if self.calls == self.failing_call { Err(()) } else { Ok(value) }
    }

    pub(crate) fn hex(&self) -> Vec<String> {
        let hex = |bytes: &[u8]| bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>();
        self.map
            .borrow()
            .iter()
            .map(|(key, value)| format!("{} {}", hex(key), hex(value)))
            .collect()
    }

    pub(crate) fn open(&self, nonce: u64) -> Result<ByteEngine<&Fake>, EngineError<()>> {
        ByteEngine::open(&Config::default(), Boot { node: NodeId(1), nonce }, self)
    }

    /// An engine with a record of each kind.
    fn filled(&self) -> ByteEngine<&Fake> {
        let mut engine = self.open(1).unwrap();
        for operation in [put(Store::Main, "cart"), put(hints(2), "cart"), keep()] {
            engine.apply(NOW, operation).unwrap();
        }
        self.calls.set(0);
        engine
    }
}

impl ByteStore for &Fake {
    type Error = ();

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, ()> {
        self.respond(self.map.borrow().get(key).cloned())
    }

    fn seek(&self, from: &[u8]) -> Result<Option<Vec<u8>>, ()> {
        let from = if self.seeks_from_start.get() { vec![] } else { from.to_vec() };
        self.respond(self.map.borrow().range(from..).next().map(|(key, _)| key.clone()))
    }

    fn put(&mut self, key: &[u8], value: &[u8]) -> Result<(), ()> {
        self.map.borrow_mut().insert(key.to_vec(), value.to_vec());
        self.respond(())
    }

    fn delete(&mut self, key: &[u8]) -> Result<(), ()> {
        self.map.borrow_mut().remove(key);
        self.respond(())
    }
}

fn hints(owner: u16) -> Store {
    Store::Hints(NodeId(owner))
}

fn cart() -> Slot {
    Slot { store: Store::Main, key: Key::new("cart").unwrap() }
}

fn put(store: Store, key: &str) -> Operation {
    Operation::Update {
        slot: Slot { store, key: Key::new(key).unwrap() },
        context: CausalContext::new(),
        value: Value::new("milk").ok(),
        request: RequestId { client: ClientId(1), operation: 1 },
    }
}

fn keep() -> Operation {
    let mut history = History::default();
    history.announce(NOW, NodeId(1), Change::Leave(NodeId(2)));
    Operation::Keep { history: Shared::new(history) }
}

#[test]
fn a_used_nonce_another_node_and_another_versioning_are_refused_without_a_write() {
    let store = Fake::default();
    assert!(store.open(1).is_ok() && store.open(2).is_ok());
    let before = store.map.clone();
    let refusal = |node, nonce, versions| {
        let config = Config { versions, ..Config::default() };
        ByteEngine::open(&config, Boot { node: NodeId(node), nonce }, &store).err().unwrap()
    };
    assert_eq!(refusal(1, 1, Versioning::Dotted), EngineError::NonceReused(1));
    assert_eq!(refusal(2, 3, Versioning::Dotted), EngineError::OtherNode(NodeId(1)));
    assert_eq!(refusal(1, 3, Versioning::Clocks), EngineError::OtherVersioning(Versioning::Dotted));
    assert_eq!(store.map, before);
}

#[test]
fn foreign_data_and_corrupt_metadata_are_refused() {
    let store = Fake::default();
    (&store).put(b"users", b"Ada").unwrap();
    assert_eq!(store.open(1).err(), Some(EngineError::Unreadable(b"users".to_vec())));
    for key in [vec![0], vec![1]] {
        let store = Fake::default();
        store.filled();
        (&store).put(&key, b"").unwrap();
        assert_eq!(store.open(2).err(), Some(EngineError::Unreadable(key)));
    }
}

#[test]
fn an_error_in_any_call_to_the_store_is_returned() {
    let read = Fake::default().filled().apply(NOW, Operation::ReadSlot { slot: cart() });
    let Ok(Outcome::Read(versions)) = read else { panic!("{read:?}") };
    for operation in [
        put(Store::Main, "new"),
        keep(),
        Operation::Remove { slot: cart(), expected: versions.fingerprint(), for_good: false },
        Operation::Merge { slot: Slot { store: hints(3), ..cart() }, versions },
        Operation::Read { key: cart().key },
        Operation::ReadSlot { slot: cart() },
        Operation::Examine { key: cart().key },
        Operation::ScanAll { after: None, limit: 1 },
        Operation::ScanHints { after: None, limit: 1 },
        Operation::ScanKeys { after: None, limit: 1 },
    ] {
        for call in 1.. {
            let store = Fake::default();
            let mut engine = store.filled();
            store.failing_call.set(call);
            let result = engine.apply(NOW, operation.clone());
            if store.calls.get() < call {
                break;
            }
            assert_eq!(result, Err(EngineError::Store(())), "call {call} of {operation:?}");
        }
    }
}

#[test]
fn the_retry_of_a_failed_write_is_not_acknowledged() {
    let store = Fake::default();
    let mut engine = store.filled();
    store.failing_call.set(2);
    assert_eq!(engine.apply(NOW, put(Store::Main, "new")), Err(EngineError::Store(())));
    assert_eq!(engine.apply(NOW, put(Store::Main, "new")), Err(EngineError::Poisoned));
}

#[test]
fn a_corrupt_or_misplaced_replica_is_reported_and_deleted() {
    let store = Fake::default();
    let mut engine = store.filled();
    let intact = store.map.borrow()[CART].clone();
    let mut records = vec![store.map.borrow()[HINT].clone()];
    for at in 0..intact.len() {
        let mut flipped = intact.clone();
        flipped[at] ^= 1;
        records.extend([flipped, intact[..at].to_vec()]);
    }
    for record in records {
        (&store).put(CART, &record).unwrap();
        let read = Operation::ReadSlot { slot: cart() };
        let damaged = Outcome::Damaged { slot: cart(), operation: Box::new(read.clone()) };
        assert_eq!(engine.apply(NOW, read.clone()), Ok(damaged));
        assert_eq!(engine.apply(NOW, read), Ok(Outcome::Read(Versions::default())));
    }
}

#[test]
fn an_intact_record_in_another_format_is_an_error_and_stays() {
    let intact = Fake::default();
    intact.filled();
    let body = intact.map.borrow()[CART].split_last_chunk::<8>().unwrap().0.to_vec();
    // A later format may also add fields, which a rewrite would drop.
    for body in
        [vec![], vec![0xff; 12], body[..body.len() - 1].to_vec(), [&body, &[1][..]].concat()]
    {
        for (slot, key) in [(cart(), CART), (Slot { store: hints(2), ..cart() }, HINT)] {
            let store = Fake::default();
            let mut engine = store.filled();
            let checksum = wire::checksum(&[key, &body].concat()).0.to_be_bytes();
            (&store).put(key, &[&body, &checksum[..]].concat()).unwrap();
            let before = store.map.clone();
            for operation in [
                put(slot.store, "cart"),
                Operation::Merge { slot: slot.clone(), versions: Versions::default() },
                Operation::Remove { slot: slot.clone(), expected: Hash(0), for_good: false },
                Operation::Read { key: cart().key },
                Operation::ScanAll { after: None, limit: 9 },
            ] {
                assert_eq!(
                    engine.apply(NOW, operation),
                    Err(EngineError::Unreadable(key.to_vec()))
                );
                assert_eq!(store.map, before);
            }
        }
    }
}

#[test]
fn a_seek_that_goes_backwards_is_an_error() {
    let store = Fake::default();
    let mut engine = store.filled();
    store.seeks_from_start.set(true);
    assert_eq!(engine.apply(NOW, Operation::Read { key: cart().key }), Err(EngineError::Unordered));
}

#[test]
fn a_read_skips_the_hints_of_other_keys() {
    let store = Fake::default();
    let mut engine = store.filled();
    for key in 'A'..='z' {
        engine.apply(NOW, put(hints(2), &String::from(key))).unwrap();
    }
    store.calls.set(0);
    let read = engine.apply(NOW, Operation::Read { key: cart().key });
    assert!(matches!(read, Ok(Outcome::Read(versions)) if versions.siblings().len() == 2));
    assert_eq!(store.calls.get(), 5, "two gets and three seeks");
}

/// The documentation of `host` states this cost.
#[test]
fn a_scan_makes_two_calls_for_each_hint() {
    let store = Fake::default();
    let mut engine = store.open(1).unwrap();
    for key in 'a'..='z' {
        engine.apply(NOW, put(hints(2), &String::from(key))).unwrap();
    }
    store.calls.set(0);
    engine.apply(NOW, Operation::ScanHints { after: None, limit: 64 }).unwrap();
    assert_eq!(store.calls.get(), 2 * 26 + 1);
}

/// Users' databases hold these bytes. A change needs a new format number, and a reader for this one.
#[test]
fn the_stored_format_is_stable() {
    let store = Fake::default();
    store.filled();
    assert_eq!(
        store.hex(),
        [
            "00 010100f6fe6e7a67f2dfbb",
            "01 010101010200010100003feb9b87a14f3c3d",
            "020000000000000001 7c8b2f8df5fdd5c4",
            "0363617274 010101010100010101010101046d696c6b0101b37b6e826693f0ad",
            "04000263617274 010101020100010101020101046d696c6b0101c2676be3e7dafbbd"
        ]
    );
}
