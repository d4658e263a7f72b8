//! A sparse log behaves like a contiguous one under every fault.

use proptest::prelude::*;

use crate::clock::CausalContext;
use crate::storage::{Engine, EngineKind, Operation, Slot, Store};
use crate::{Boot, ClientId, Key, LocalTime, NodeId, RequestId, Value, Versioning};

const NOW: LocalTime = LocalTime(0);

fn boot(nonce: u64) -> Boot {
    Boot { node: NodeId(1), nonce }
}

fn both() -> [Engine; 2] {
    let plain = Engine::empty(EngineKind::Log, Versioning::Dotted, 10, boot(0));
    [plain.clone(), plain.with_sparse_log()]
}

fn slot(key: usize) -> Slot {
    Slot { store: Store::Main, key: Key::new(["a", "b", "c"][key % 3]).unwrap() }
}

fn put(key: usize, length: usize, operation: u32) -> Operation {
    Operation::Update {
        slot: slot(key),
        context: CausalContext::default(),
        value: Value::new("x".repeat(length)).ok(),
        request: RequestId { client: ClientId(1), operation },
    }
}

proptest! {
    #[test]
    fn a_sparse_log_has_the_outcomes_of_a_contiguous_one(
        steps in prop::collection::vec((0..9, 0..3_usize, any::<u64>()), 0..30),
    ) {
        let mut engines = both();
        for (number, (kind, key, chance)) in (1..).zip(steps) {
            let put = put(key, if chance % 3 == 0 { 700 } else { 5 }, number);
            let [plain, sparse] = engines.each_mut().map(|engine| {
                match kind {
                    0 => engine.misplace(&slot(key), None),
                    1 => engine.misplace(&slot(key), Some(&slot(key + 1))),
                    2 => {
                        let keep = chance as usize % (engine.appends(NOW, &put) + 1);
                        engine.tear(NOW, &put, keep);
                    }
                    3 => _ = engine.rot(&slot(key), chance),
                    _ => _ = engine.apply(NOW, put.clone()),
                }
                let (reopened, found) = engine.clone().reopen(boot(number.into()));
                if kind < 3 {
                    *engine = reopened;
                }
                let read = |key| engine.clone().apply(NOW, Operation::Read { key: slot(key).key });
                (found, engine.log_size().0, [0, 1, 2].map(read))
            });
            prop_assert_eq!(plain, sparse);
        }
    }
}

#[test]
fn a_sparse_log_recovers_from_many_segments_and_shares_large_values() {
    let [plain, sparse] = both().map(|mut engine| {
        for number in 1..500 {
            engine.apply(NOW, if number < 400 { put(0, 5, number) } else { put(1, 4_000, number) });
        }
        (engine.log_size(), engine.reopen(boot(1)).1.unwrap())
    });
    assert_eq!((sparse.0.0, &sparse.1), (plain.0.0, &plain.1));
    assert_eq!(sparse.1.records, 499);
    assert!(sparse.0.1 < plain.0.1 / 5, "{sparse:?} against {plain:?}");
}
