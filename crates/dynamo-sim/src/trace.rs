//! What happened: the records of a run. Picture, checks, captions and tests read nothing else.
//!
//! A record holds a time, an event and the event that triggered it. Other causes are searched for
//! on demand, because recording them would slow down every run.

pub(crate) mod event;
pub(crate) mod finding;
#[doc(hidden)]
pub mod idle;
#[doc(hidden)]
pub mod landmarks;
#[doc(hidden)]
pub mod loads;
mod local_quorums;
mod passes;
mod segment;
#[doc(hidden)]
pub mod tally;
#[doc(hidden)]
pub mod timeouts;
#[doc(hidden)]
pub mod until;
mod visible;
mod weight;
mod work;

use dynamo_core::message::MessageName;
use dynamo_core::{Message, Operation, Shared, wire};
use serde::ser::SerializeSeq;
use serde::{Serialize, Serializer};

use crate::script::Setup;
use crate::time::{Moment, Time};
pub use event::{Access, DiskFault, Doubt, Ended, EventId, Loss, Record, Refused, Started};
pub(crate) use event::{QuorumKind, TraceEvent};
pub(crate) use finding::{Finding, Status};
pub use finding::{Settled, Wait};
pub(crate) use landmarks::Topic;
use segment::{SEGMENT, Segment};
pub use until::Condition;
#[doc(hidden)]
pub use work::EVENT_WORK;
pub(crate) use work::{decoding_work, log_work};

/// Takes the records of a world as they happen: a trace, or checks that keep none.
pub trait Recorder {
    /// Takes the next record. They are numbered from 0.
    fn record(&mut self, id: EventId, record: Record);
}

/// How many bytes of the newest records are kept unpacked.
pub const KEPT_BYTES: usize = 48 << 20;
/// How many older segments may stay unpacked. They take more memory than before they were packed,
/// because their records no longer share values.
const MOST_OPEN: usize = 8;

/// All records of a run so far. Older ones are packed.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    full: Vec<Segment>,
    /// The first segment that is not packed. It depends on the records alone, so that every way of
    /// playing a run ends it at the same record.
    kept_from: usize,
    /// The weight of the full segments from there on.
    kept_weight: usize,
    /// The newest records, which do not fill a segment yet.
    open: Vec<Record>,
    /// Their weight.
    open_weight: usize,
    /// The setup, if it has display names for the transcript.
    pub(crate) named: Option<Shared<Setup>>,
}

impl Trace {
    /// An empty trace whose transcript uses the display names of this setup.
    pub(crate) fn for_setup(setup: &Setup) -> Self {
        let named = (!setup.layout.names.is_empty()).then(|| Shared::new(setup.clone()));
        Trace { named, ..Trace::default() }
    }

    /// Every record with its id, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (EventId, &Record)> {
        self.iter_from(0)
    }

    /// Every record behind the first `count`, with its id, in order.
    pub fn iter_from(&self, count: usize) -> impl DoubleEndedIterator<Item = (EventId, &Record)> {
        (count as u32..self.len() as u32).filter_map(|id| {
            let id = EventId(id);
            self.get(id).map(|record| (id, record))
        })
    }

    /// Passes the records from one index to before another to a function. Unlike
    /// [`Trace::iter_from`], it leaves none of them unpacked.
    pub fn show(&self, from: usize, to: usize, mut take: impl FnMut(EventId, &Record)) {
        let mut next = from;
        while next < to.min(self.len()) {
            let (segment, first) = (next / SEGMENT, next / SEGMENT * SEGMENT);
            let mut part = |records: &[Record]| {
                let end = records.len().min(to - first);
                for record in &records[next - first..end] {
                    take(EventId(next as u32), record);
                    next += 1;
                }
            };
            match self.full.get(segment) {
                Some(segment) => segment.show(&mut part),
                None => part(&self.open),
            }
        }
    }

    /// Maps the records up to a time. The function may look up others in the copy that it gets, which
    /// keeps few of them unpacked: all together can take gigabytes.
    pub(crate) fn scan<T>(
        &self,
        until: Time,
        mut map: impl FnMut(&Trace, EventId, &Record) -> Option<T>,
    ) -> impl Iterator<Item = T> {
        let mut copy = self.clone();
        (0..copy.count_until(Moment::end_of(until))).filter_map(move |index| {
            if index % SEGMENT == 0 {
                copy.tidy();
            }
            let id = EventId(index as u32);
            map(&copy, id, copy.get(id)?)
        })
    }

    /// One record.
    pub fn get(&self, id: EventId) -> Option<&Record> {
        let index = id.0 as usize;
        match self.full.get(index / SEGMENT) {
            Some(segment) => segment.records().get(index % SEGMENT),
            None => self.open.get(index - self.full.len() * SEGMENT),
        }
    }

    /// The message that this event sent; that of a copy is its original's.
    pub fn message(&self, sent: EventId) -> Option<(&MessageName, &Message)> {
        let mut id = sent;
        loop {
            match &self.get(id)?.event {
                TraceEvent::MessageSent { name, message, .. } => return Some((name, message)),
                // An original is always older, so this ends.
                TraceEvent::MessageCopied { original, .. } if *original < id => id = *original,
                _ => return None,
            }
        }
    }

    /// The disk operation that this event asked for.
    pub fn operation(&self, asked: EventId) -> Option<&Operation> {
        match &self.get(asked)?.event {
            TraceEvent::DiskAsked { operation, .. } => Some(operation),
            _ => None,
        }
    }

    /// How many records there are.
    pub fn len(&self) -> usize {
        self.full.len() * SEGMENT + self.open.len()
    }

    /// Whether nothing happened yet.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// About how many bytes the records take, the same on every machine.
    pub fn weight(&self) -> usize {
        self.closed_weight() + self.kept_weight + self.open_weight
    }

    fn closed_weight(&self) -> usize {
        self.full[..self.kept_from].last().map_or(0, |last| last.closed_weight)
    }

    /// Packs the oldest segments until the rest is small enough.
    fn close_oldest(&mut self) {
        while self.kept_weight > KEPT_BYTES {
            let before = self.closed_weight();
            let oldest = &mut self.full[self.kept_from];
            oldest.close(before);
            self.kept_weight -= oldest.weight;
            self.kept_from += 1;
        }
    }

    /// Drops the unpacked form of older segments, if many have one.
    pub fn tidy(&mut self) {
        let old = &mut self.full[..self.kept_from];
        if old.iter().filter(|segment| segment.is_open()).count() > MOST_OPEN {
            old.iter_mut().for_each(Segment::forget);
        }
    }

    /// The number of records up to and including this place.
    pub fn count_until(&self, moment: Moment) -> usize {
        self.count_while(|it| it <= moment)
    }

    /// The number of records before this place.
    pub fn count_before(&self, moment: Moment) -> usize {
        self.count_while(|it| it < moment)
    }

    /// The number of records before the first whose moment fails the test.
    fn count_while(&self, holds: impl Fn(Moment) -> bool) -> usize {
        let segments = self.full.partition_point(|segment| holds(segment.last));
        let records = self.full.get(segments).map_or(&self.open[..], Segment::records);
        segments * SEGMENT + records.partition_point(|record| holds(record.moment))
    }

    /// The wire bytes of every record: equal runs have equal bytes, on every machine.
    pub fn bytes(&self) -> Vec<u8> {
        wire::bytes(self)
    }

    /// A hash of [`Trace::bytes`].
    pub fn hash(&self) -> wire::Hash {
        wire::hash(self)
    }

    /// The first `count` records, with the indexes that their lines have in another script.
    /// The lines before `first_moved` keep theirs.
    pub(crate) fn prefix(
        &self,
        count: usize,
        first_moved: u32,
        index_of: &dyn Fn(u32) -> u32,
    ) -> Trace {
        let is_same = |segment: &&Segment| segment.last_line.is_none_or(|line| line < first_moved);
        let whole = &self.full[..(count / SEGMENT).min(self.full.len())];
        let full: Vec<Segment> = whole.iter().take_while(is_same).cloned().collect();
        let kept_weight = full.iter().map(|segment| segment.weight).sum();
        let mut trace = Trace { full, kept_weight, named: self.named.clone(), ..Trace::default() };
        trace.close_oldest();
        self.show(trace.len(), count, |id, record| {
            let mut record = record.clone();
            record.renumber(index_of);
            trace.record(id, record);
        });
        trace
    }

    /// All records as a list.
    pub fn records(&self) -> Vec<&Record> {
        self.iter().map(|(_, record)| record).collect()
    }
}

/// Serialised as a list of records.
impl Serialize for Trace {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut list = serializer.serialize_seq(Some(self.len()))?;
        let mut done = Ok(());
        self.show(0, self.len(), |_, record| {
            if done.is_ok() {
                done = list.serialize_element(record);
            }
        });
        done?;
        list.end()
    }
}

impl Recorder for Trace {
    fn record(&mut self, _id: EventId, record: Record) {
        self.open_weight += record.weight();
        self.open.push(record);
        if self.open.len() == SEGMENT {
            let records = std::mem::take(&mut self.open);
            let weight = std::mem::take(&mut self.open_weight);
            self.kept_weight += weight;
            self.full.push(Segment::new(records, weight));
            self.close_oldest();
        }
    }
}
