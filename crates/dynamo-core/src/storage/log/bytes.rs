//! The bytes of a log, in memory.
//!
//! Every record repeats all siblings of its slot, so a simulated log can reach gigabytes. A sparse
//! log keeps a large record unencoded until a fault touches it, which shares its values with other
//! records. It keeps the rest in segments, so that a changed clone copies only one of them.

use alloc::vec::Vec;

use super::{Slot, encode};
use crate::shared::Shared;
use crate::versions::Versions;

/// A segment of this size takes no more records.
const SEGMENT_BYTES: usize = 256 << 10;
/// About the memory of an unencoded record, and of each sibling in it.
const RECORD_BYTES: usize = 512;
const SIBLING_BYTES: usize = 64;

/// No record spans two segments. Unless it is sparse, a log has only one.
#[derive(Clone, Debug, Default)]
pub(super) struct Bytes {
    /// Each with the place where it begins.
    segments: Shared<Vec<(usize, Segment)>>,
    len: usize,
    allocated: u64,
    pub(super) is_sparse: bool,
}

#[derive(Clone, Debug)]
enum Segment {
    Encoded(Shared<Vec<u8>>),
    Record(Slot, Versions),
}

impl Bytes {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    /// About how much memory it has taken so far. The figure is the same on every platform.
    pub(super) fn allocated(&self) -> u64 {
        self.allocated
    }

    /// The bytes from a place to the end of its segment; none in an unencoded record.
    pub(super) fn from(&self, at: usize) -> &[u8] {
        match self.segments.get(self.segment_of(at)) {
            Some((start, Segment::Encoded(bytes))) => bytes.get(at - start..).unwrap_or_default(),
            _ => &[],
        }
    }

    /// The bytes from an offset to the end of its segment, for writing. This encodes the segment.
    pub(super) fn edit(&mut self, at: usize) -> &mut [u8] {
        let (start, bytes) = self.encoded(self.segment_of(at));
        &mut bytes[at - start..]
    }

    /// The unencoded record that begins at a place, and its end.
    pub(super) fn record(&self, at: usize) -> Option<(&Slot, &Versions, usize)> {
        match &self.segments[self.segment_of(at)..] {
            [(start, Segment::Record(slot, versions)), rest @ ..] if *start == at => {
                Some((slot, versions, rest.first().map_or(self.len, |next| next.0)))
            }
            _ => None,
        }
    }

    pub(super) fn append_record(&mut self, slot: &Slot, content: Option<Versions>) {
        let bytes = encode(self.len, slot, content.as_ref());
        let size = |it: &Versions| RECORD_BYTES + it.siblings().len() * SIBLING_BYTES;
        let Some(versions) = content.filter(|it| self.is_sparse && size(it) < bytes.len()) else {
            return self.append(&bytes);
        };
        self.allocated += size(&versions) as u64;
        self.begin_segment(Segment::Record(slot.clone(), versions));
        self.len += bytes.len();
    }

    pub(super) fn append(&mut self, bytes: &[u8]) {
        let has_room = |last: &[u8]| !self.is_sparse || last.len() < SEGMENT_BYTES;
        if !matches!(self.segments.last(), Some((_, Segment::Encoded(last))) if has_room(last)) {
            self.begin_segment(Segment::Encoded(Shared::default()));
        }
        self.encoded(self.segments.len() - 1).1.extend_from_slice(bytes);
        self.len += bytes.len();
        self.allocated += bytes.len() as u64;
    }

    /// Drops everything from a place inside the log.
    pub(super) fn truncate(&mut self, at: usize) {
        let index = self.segment_of(at);
        let (start, bytes) = self.encoded(index);
        bytes.truncate(at - start);
        Shared::make_mut(&mut self.segments).truncate(index + 1);
        self.len = at;
    }

    fn segment_of(&self, at: usize) -> usize {
        self.segments.partition_point(|(start, _)| *start <= at).saturating_sub(1)
    }

    fn begin_segment(&mut self, segment: Segment) {
        let segments = Shared::make_mut(&mut self.segments);
        if let Some((_, Segment::Encoded(last))) = segments.last_mut() {
            Shared::make_mut(last).shrink_to_fit();
        }
        segments.push((self.len, segment));
    }

    fn encoded(&mut self, index: usize) -> (usize, &mut Vec<u8>) {
        let (start, segment) = &mut Shared::make_mut(&mut self.segments)[index];
        if let Segment::Record(slot, versions) = segment {
            let bytes = encode(*start, slot, Some(versions));
            self.allocated += bytes.len() as u64;
            *segment = Segment::Encoded(Shared::new(bytes));
        }
        let Segment::Encoded(bytes) = segment else { unreachable!("it was encoded above") };
        (*start, Shared::make_mut(bytes))
    }
}
