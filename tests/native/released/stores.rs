//! Stores that the `ByteEngine` of a release wrote.
//!
//! `MODE.hex` has one record on each line, and `MODE.txt` what that release read from them.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::fmt::Write;

use dynamo_core::byte_store::{ByteEngine, ByteStore, EngineError};
use dynamo_core::clock::Dot;
use dynamo_core::membership::{Membership, Stage};
use dynamo_core::{
    Boot, Config, LocalTime, NodeId, Operation, Outcome, Ring, Shared, Slot, Strategy, Versioning,
    Versions,
};
use dynamo_testkit::released::{Sample, samples};
use strum::VariantArray;

type Records = BTreeMap<Vec<u8>, Vec<u8>>;

struct InMemory<'a>(&'a mut Records);

impl ByteStore for InMemory<'_> {
    type Error = Infallible;

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Infallible> {
        Ok(self.0.get(key).cloned())
    }

    fn seek(&self, from: &[u8]) -> Result<Option<Vec<u8>>, Infallible> {
        Ok(self.0.range(from.to_vec()..).next().map(|(key, _)| key.clone()))
    }

    fn put(&mut self, key: &[u8], value: &[u8]) -> Result<(), Infallible> {
        self.0.insert(key.to_vec(), value.to_vec());
        Ok(())
    }

    fn delete(&mut self, key: &[u8]) -> Result<(), Infallible> {
        self.0.remove(key);
        Ok(())
    }
}

fn stores() -> impl Iterator<Item = (Versioning, Sample)> {
    Versioning::VARIANTS
        .iter()
        .copied()
        .flat_map(|mode| samples(&format!("engine/{mode}.hex")).map(move |sample| (mode, sample)))
}

fn records(sample: &Sample) -> Records {
    let bytes = |hex: &str| {
        let byte = |at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap();
        (0..hex.len()).step_by(2).map(byte).collect()
    };
    sample.rows().map(|(key, value)| (bytes(key), bytes(value))).collect()
}

fn open(
    records: &mut Records,
    versions: Versioning,
    nonce: u64,
) -> Result<ByteEngine<InMemory<'_>>, EngineError<Infallible>> {
    let config = Config { versions, ..Config::default() };
    ByteEngine::open(&config, Boot { node: NodeId(1), nonce }, InMemory(records))
}

fn slots(engine: &mut ByteEngine<InMemory>) -> Vec<(Slot, Versions)> {
    match engine.apply(LocalTime(0), Operation::ScanAll { after: None, limit: u16::MAX }) {
        Ok(Outcome::Hints { found, more: false }) => found,
        other => panic!("{other:?}"),
    }
}

/// The membership of a cluster that five nodes founded.
fn founding() -> Membership {
    let founders = [1, 2, 3, 4, 5].map(|node| NodeId(node).into());
    let ring = Ring::new(&founders, Strategy::EqualShares { partitions: 16 }).unwrap();
    Membership::founding(Shared::new(ring), 3)
}

fn describe(engine: &mut ByteEngine<InMemory>) -> String {
    let mut text = String::new();
    let name = |Dot { actor, counter }: &Dot| {
        format!("{}/{}/{}:{counter}", actor.node(), actor.boot.nonce, actor.creation)
    };
    for (Slot { store, key }, versions) in slots(engine) {
        let context = versions.context();
        let vector = context.vector().iter().map(|(&actor, counter)| Dot { actor, counter });
        let dots: Vec<_> = vector.chain(context.loose().copied()).map(|dot| name(&dot)).collect();
        writeln!(
            text,
            "{store}{:?} hash {} context {dots:?}",
            key.as_str(),
            versions.fingerprint()
        )
        .unwrap();
        for (dot, sibling) in versions.siblings() {
            writeln!(text, "  {} {} {:?}", name(dot), sibling.request, sibling.text()).unwrap();
        }
    }
    let history = engine.history().expect("a stored history");
    for (stamp, entry) in history.iter() {
        let stage = match entry.stage {
            Stage::Announced(_) => "announced",
            Stage::Agreed(_) => "agreed",
            Stage::InEffect => "in effect",
        };
        writeln!(text, "{} by {} at {}: {stage}", entry.change, stamp.by, stamp.time).unwrap();
    }
    writeln!(text, "history {}, n5 fenced: {}", history.hash(), history.is_fenced(NodeId(5)))
        .unwrap();
    let ring = founding().with((**history).clone()).ring;
    let owners: Vec<_> = ring.partitions().map(|(_, owner)| owner.to_string()).collect();
    writeln!(text, "ring {}: {}", ring.epoch(), owners.join(" ")).unwrap();
    text
}

#[test]
fn every_record_opens_with_its_content_and_stays() {
    for (mode, sample) in stores() {
        let mut store = records(&sample);
        let read = describe(&mut open(&mut store, mode, 3).unwrap());
        assert_eq!(read, sample.related(&format!("engine/{mode}.txt")).text);
        assert!(records(&sample).iter().all(|(key, value)| store.get(key) == Some(value)));
    }
}

/// This covers what no accessor shows, such as the times in plain clocks.
#[test]
fn what_was_read_is_written_as_the_same_bytes() {
    for (mode, sample) in stores() {
        let (mut store, mut copy) = (records(&sample), Records::new());
        let mut old = open(&mut store, mode, 3).unwrap();
        open(&mut copy, mode, 1).unwrap();
        let mut new = open(&mut copy, mode, u64::MAX).unwrap();
        for (slot, versions) in slots(&mut old) {
            new.apply(LocalTime(0), Operation::Merge { slot, versions }).unwrap();
        }
        let history = old.history().unwrap().clone();
        new.apply(LocalTime(0), Operation::Keep { history }).unwrap();
        assert_eq!(copy, records(&sample));
    }
}

#[test]
fn the_nonces_of_earlier_starts_are_still_refused() {
    for (mode, sample) in stores() {
        for nonce in [1, u64::MAX] {
            let refusal = open(&mut records(&sample), mode, nonce).err();
            assert_eq!(refusal, Some(EngineError::NonceReused(nonce)));
        }
    }
}
