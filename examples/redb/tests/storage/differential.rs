//! Random operations and restarts have the same outcomes on redb as on the memory engine.

use dynamo_core::byte_store::ByteEngine;
use dynamo_core::clock::{CausalContext, Dot};
use dynamo_core::id::{MAX_KEY_BYTES, MAX_VALUE_BYTES};
use dynamo_core::{
    Boot, Change, ClientId, Config, Engine, Key, LocalTime, NodeId, Operation, RequestId, Shared,
    Slot, Store, Value, Versioning, Versions,
};
use dynamo_redb::RedbStore;
use fastrand::Rng;
use redb::Database;

use crate::{TempFile, for_seeds};

#[test]
fn redb_behaves_like_the_memory_engine() {
    for_seeds(2, |mut rng| {
        for versions in [Versioning::Dotted, Versioning::Clocks, Versioning::Newest] {
            compare(&mut rng, &Config { versions, clock_pairs: 1, ..Config::default() });
        }
    });
}

fn compare(rng: &mut Rng, config: &Config) {
    let file = TempFile::new("differential");
    let boot = |node, nonce| Boot { node: NodeId(node), nonce };
    let mut memory = Engine::new(config, boot(1, 0));
    let mut peer = Engine::new(config, boot(2, 0));
    for nonce in 0..3 {
        let store = RedbStore::new(Database::create(&file.0).unwrap()).unwrap();
        let mut redb = ByteEngine::open(config, boot(1, nonce), store).unwrap();
        memory = memory.reopen(boot(1, nonce)).0;
        for step in 0..=150 {
            assert_eq!(redb.history(), memory.history());
            let now = LocalTime(rng.u64(..1000));
            let operation = match step {
                0 | 150 => Operation::ScanAll { after: None, limit: u16::MAX },
                _ => operation(rng, now, &memory, &mut peer),
            };
            let expected = memory.apply(now, operation.clone());
            assert_eq!(redb.apply(now, operation.clone()).unwrap(), expected, "{operation:?}");
        }
    }
}

fn operation(rng: &mut Rng, now: LocalTime, memory: &Engine, peer: &mut Engine) -> Operation {
    let slot = slot(rng);
    let stored = memory.whole(&slot).unwrap_or_default();
    let (after, limit) = (rng.bool().then(|| slot.clone()), rng.u16(..8));
    match rng.u8(..16) {
        0..4 => update(rng, slot, &stored),
        4..6 => {
            peer.apply(now, update(rng, slot.clone(), &stored));
            Operation::Merge { versions: peer.whole(&slot).unwrap_or_default(), slot }
        }
        6..8 => {
            let expected = if rng.bool() { stored } else { Versions::default() }.fingerprint();
            Operation::Remove { slot, expected, for_good: rng.bool() }
        }
        8 => Operation::Read { key: slot.key },
        9 => Operation::Examine { key: slot.key },
        10 => Operation::ReadSlot { slot },
        11 => Operation::ScanAll { after, limit },
        12 => Operation::ScanHints { after, limit },
        13 => Operation::ScanKeys { after: after.map(|slot| slot.key), limit },
        14 => {
            let mut history = memory.history().cloned().unwrap_or_default();
            let join = Change::Join(NodeId(rng.u16(..)).into());
            Shared::make_mut(&mut history).announce(now, NodeId(1), join);
            Operation::Keep { history }
        }
        _ => Operation::Sync,
    }
}

/// Keys and owners whose order a wrong encoding would change.
fn slot(rng: &mut Rng) -> Slot {
    let longest = "é".repeat(MAX_KEY_BYTES / 2);
    let key = rng.choice(["", "a", "a\0", "ab", "b", &longest]).unwrap();
    let owner = NodeId(rng.choice([0, 1, 255, 256, u16::MAX]).unwrap());
    let store = if rng.bool() { Store::Main } else { Store::Hints(owner) };
    Slot { store, key: Key::new(key).unwrap() }
}

/// A put or delete with an empty, current or forged context. IDs repeat, so some are retries.
fn update(rng: &mut Rng, slot: Slot, stored: &Versions) -> Operation {
    let mut context = if rng.bool() { stored.context().clone() } else { CausalContext::new() };
    if let Some((dot, _)) = rng.choice(stored.siblings()) {
        let lead = rng.choice([0, 0, 0, 2, 1 << 40]).unwrap();
        context.insert(Dot { counter: dot.counter + lead, ..*dot });
    }
    let length = rng.choice([None, Some(0), Some(5), Some(MAX_VALUE_BYTES)]).unwrap();
    let value = length.map(|n| Value::new(rng.alphabetic().to_string().repeat(n)).unwrap());
    let request = RequestId { client: ClientId(1), operation: rng.u32(1..10) };
    Operation::Update { slot, context, value, request }
}
