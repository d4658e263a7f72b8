//! Segments of a trace. Older ones are packed, and unpacked when somebody reads them.

use std::cell::OnceCell;

use dynamo_core::{Shared, wire};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;

use super::Record;
use super::landmarks::{self, Topic};
use super::visible::{VisibleEvent, visible_event};
use crate::time::Moment;

/// The records of a full segment: few enough to unpack them at once.
pub(super) const SEGMENT: usize = 1 << 10;

/// The fastest level. Records are so alike that it packs them well.
const LEVEL: u8 = 1;

/// A full segment. A run shares it with the runs that branch from it later.
#[derive(Clone, Debug)]
pub(super) struct Segment {
    /// The records, until they are packed, and again after somebody has read them.
    records: OnceCell<Shared<[Record]>>,
    packed: Packed,
    /// The moment of its last record.
    pub last: Moment,
    /// The highest line of the script that it carries out or refuses.
    pub last_line: Option<u32>,
    /// Its records that change a lasting state.
    pub landmarks: Shared<[(u16, Topic)]>,
    /// Hashed at their first use, or before the records are packed.
    visible_events: OnceCell<Shared<[VisibleEvent]>>,
    /// The weight of its unpacked records.
    pub weight: usize,
    /// The weight of it and all before it, once it is closed.
    pub closed_weight: usize,
}

#[derive(Clone, Debug)]
enum Packed {
    /// The segment is among the newest.
    NotYet,
    Bytes(Shared<[u8]>),
    /// The records share so much that they would take more when packed.
    Never,
}

impl Segment {
    /// A segment of unpacked records.
    pub(crate) fn new(records: Vec<Record>, weight: usize) -> Segment {
        Segment {
            last: records.last().map(|record| record.moment).unwrap_or_default(),
            last_line: records.iter().filter_map(Record::line).max(),
            landmarks: landmarks::of(&records).into(),
            visible_events: OnceCell::new(),
            records: OnceCell::from(Shared::from(records)),
            packed: Packed::NotYet,
            weight,
            closed_weight: 0,
        }
    }

    /// Its records, which stay unpacked.
    pub(crate) fn records(&self) -> &[Record] {
        self.records.get_or_init(|| self.unpack().into())
    }

    /// Passes its records to a function without keeping them unpacked.
    pub(crate) fn show(&self, show: &mut dyn FnMut(&[Record])) {
        match self.records.get() {
            Some(records) => show(records),
            None => show(&self.unpack()),
        }
    }

    /// Its events that people see.
    pub(crate) fn visible_events(&self) -> &[VisibleEvent] {
        let hash = || self.records().iter().filter_map(visible_event).collect::<Vec<_>>().into();
        self.visible_events.get_or_init(hash)
    }

    fn unpack(&self) -> Vec<Record> {
        let Packed::Bytes(packed) = &self.packed else { return Vec::new() };
        // We have packed these bytes ourselves, so reading them cannot fail.
        let bytes = decompress_to_vec(packed).ok();
        bytes.and_then(|bytes| wire::read(&bytes)).unwrap_or_default()
    }

    /// Whether its records are there both packed and unpacked.
    pub(crate) fn is_open(&self) -> bool {
        matches!(self.packed, Packed::Bytes(_)) && self.records.get().is_some()
    }

    /// Packs it, if that saves memory. `before` is the weight of all earlier segments.
    pub(crate) fn close(&mut self, before: usize) {
        if let Packed::NotYet = self.packed {
            self.visible_events();
            self.packed = pack(self.records(), self.weight);
        }
        let weight = match &self.packed {
            Packed::Bytes(packed) => packed.len(),
            Packed::NotYet | Packed::Never => self.weight,
        };
        self.closed_weight = before + weight + FIXED_WEIGHT;
        self.forget();
    }

    /// Drops the unpacked records if there are packed ones.
    pub(crate) fn forget(&mut self) {
        if let Packed::Bytes(_) = self.packed {
            self.records.take();
        }
    }
}

/// The weight of a segment without its records.
const FIXED_WEIGHT: usize = 96;

/// Packs records, unless their bytes would be more than their weight: a value that many records
/// share is written many times.
fn pack(records: &[Record], weight: usize) -> Packed {
    match wire::bytes_within(records, weight) {
        Some(bytes) => Packed::Bytes(compress_to_vec(&bytes, LEVEL).into()),
        None => Packed::Never,
    }
}
