//! Counters of a run: results of operations, repairs, messages. Two runs are compared by them.

use dynamo_core::wire;
use strum::VariantArray;

use crate::time::Moment;
use crate::trace::{Ended, EventId, Record, Trace, TraceEvent, until};

/// What is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Counter {
    /// Operations that succeeded.
    Ok,
    /// Operations that certainly failed.
    Failed,
    /// Writes whose result is unknown.
    Unknown,
    /// Reads that missed a write which was acknowledged before they began.
    Stale,
    /// Reads that found versions in conflict.
    Siblings,
    /// Hints that were kept (4.6).
    HintsKept,
    /// Hints that reached their owners (4.6).
    HintsHome,
    /// Hints that a fault destroyed.
    HintsLost,
    /// Replicas that read repair updated (5).
    ReadRepairs,
    /// Keys that anti-entropy repaired (4.7).
    KeysMended,
    /// How often a node began to believe that another is down (4.8.3).
    Suspicions,
    /// Messages that were sent, copies included.
    Messages,
    /// Messages that were lost, without background traffic.
    Lost,
    /// Bytes that were sent.
    Bytes,
}

impl Counter {
    /// The counter of records with this name.
    fn named(name: &str) -> Option<Counter> {
        Some(match name {
            until::ENDED_OK => Counter::Ok,
            until::ENDED_FAILED => Counter::Failed,
            until::ENDED_UNKNOWN => Counter::Unknown,
            until::MESSAGE_LOST => Counter::Lost,
            until::HINT_LOST => Counter::HintsLost,
            "hint-kept" => Counter::HintsKept,
            "hint-delivered" => Counter::HintsHome,
            "read-repair" => Counter::ReadRepairs,
            "key-repaired" => Counter::KeysMended,
            "seems-down" => Counter::Suspicions,
            _ => return None,
        })
    }
}

/// The counters of a run at each of its records.
#[derive(Clone, Debug, Default)]
pub struct Tallies {
    /// For each counter, the records that it counts.
    counted: [Vec<EventId>; Counter::VARIANTS.len()],
    /// The bytes of all messages up to and including each message.
    bytes: Vec<u64>,
    /// How many records were read.
    read: usize,
}

impl Tallies {
    /// Reads the new records of a trace. The caller says which of them are stale reads.
    pub fn read_on(&mut self, trace: &Trace, stale: impl Iterator<Item = EventId>) {
        trace.show(self.read, trace.len(), |id, record| self.read_record(trace, id, record));
        self.counted[Counter::Stale as usize].extend(stale);
        self.read = trace.len();
    }

    /// How much was counted in the first `events` records.
    pub fn at(&self, counter: Counter, events: usize) -> u64 {
        self.value(counter, self.counted_until(counter, events))
    }

    /// The records that a counter counts.
    fn list(&self, counter: Counter) -> &[EventId] {
        let of = if counter == Counter::Bytes { Counter::Messages } else { counter };
        &self.counted[of as usize]
    }

    fn counted_until(&self, counter: Counter, events: usize) -> usize {
        self.list(counter).partition_point(|id| (id.0 as usize) < events)
    }

    /// The value of a counter after this many of its records.
    fn value(&self, counter: Counter, count: usize) -> u64 {
        match counter {
            Counter::Bytes => count.checked_sub(1).map_or(0, |last| self.bytes[last]),
            _ => count as u64,
        }
    }

    fn count(&mut self, counter: Counter, id: EventId) {
        self.counted[counter as usize].push(id);
    }

    fn read_record(&mut self, trace: &Trace, id: EventId, record: &Record) {
        if let Some(counter) = until::name(trace, record).and_then(Counter::named) {
            self.count(counter, id);
        }
        match &record.event {
            TraceEvent::MessageSent { message, .. } => self.send(id, wire::bytes(message).len()),
            TraceEvent::MessageCopied { original, .. } => {
                let bytes = trace.message(*original).map(|(_, it)| wire::bytes(it).len());
                self.send(id, bytes.unwrap_or_default());
            }
            TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. }
                if siblings.len() > 1 =>
            {
                self.count(Counter::Siblings, id);
            }
            _ => {}
        }
    }

    fn send(&mut self, id: EventId, bytes: usize) {
        let before = self.bytes.last().copied().unwrap_or_default();
        self.bytes.push(before + bytes as u64);
        self.count(Counter::Messages, id);
    }
}

/// The moment since which two runs differ in a counter. Each side is given by its counters, its trace
/// and the number of its records that count. None if the counters are equal.
pub fn differs_since(counter: Counter, sides: [(&Tallies, &Trace, usize); 2]) -> Option<Moment> {
    let mut left = sides.map(|(it, _, events)| it.counted_until(counter, events));
    let mut since = None;
    loop {
        let counts = [0, 1].map(|side| sides[side].0.value(counter, left[side]));
        if counts[0] == counts[1] {
            return since;
        }
        // The events before this place, the latest of both first.
        let last = [0, 1].map(|side| {
            let (it, trace, _) = sides[side];
            let id = it.list(counter).get(left[side].checked_sub(1)?)?;
            trace.get(*id).map(|record| record.moment)
        });
        let latest = last[0].max(last[1])?;
        for side in [0, 1] {
            left[side] -= usize::from(last[side] == Some(latest));
        }
        since = Some(latest);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::run::Run;

    fn counts(script: &str) -> (Run, Tallies) {
        let run = Run::new(script.parse().expect("a script"));
        let mut tallies = Tallies::default();
        tallies.read_on(run.trace(), [].into_iter());
        (run, tallies)
    }

    fn ends(script: &str) -> Vec<(Counter, u64)> {
        let (run, tallies) = counts(script);
        let total = |counter: &Counter| (*counter, tallies.at(*counter, run.trace().len()));
        let all: Vec<_> = Counter::VARIANTS.iter().map(total).collect();
        all.into_iter().filter(|(_, count)| *count > 0).collect()
    }

    fn of(counter: Counter, script: &str) -> u64 {
        ends(script).iter().find(|(it, _)| *it == counter).map_or(0, |(_, count)| *count)
    }

    const HANDOFF: &str = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\nat 0s crash n5\n\
        at 1s c1.1 put cart \"milk\" via n1\nat 3s c1.2 get cart via n1\nat 5s restart n5\nuntil 12s\n";

    #[test]
    fn a_counter_is_the_number_of_records_that_say_so_at_every_place() {
        let (run, tallies) = counts(HANDOFF);
        let (mut ended, mut sent, mut bytes, mut hints) = (0, 0, 0, 0);
        for (id, record) in run.trace().iter() {
            let before = id.0 as usize;
            assert_eq!(tallies.at(Counter::Ok, before), ended);
            assert_eq!(tallies.at(Counter::Messages, before), sent);
            assert_eq!(tallies.at(Counter::Bytes, before), bytes);
            assert_eq!(tallies.at(Counter::HintsKept, before), hints);
            match &record.event {
                TraceEvent::OperationEnded { .. } => ended += 1,
                TraceEvent::MessageSent { message, .. } => {
                    (sent, bytes) = (sent + 1, bytes + wire::bytes(message).len() as u64);
                }
                TraceEvent::Noted { fact: dynamo_core::Fact::HintKept { .. }, .. } => hints += 1,
                _ => {}
            }
        }
        assert_eq!((ended, hints), (2, 1));
        assert_eq!(tallies.at(Counter::HintsHome, run.trace().len()), 1);
    }

    #[test]
    fn reading_on_counts_as_reading_at_once() {
        let (mut run, mut twice) = counts(HANDOFF);
        run.extend_to(crate::Time(20_000_000));
        twice.read_on(run.trace(), [].into_iter());
        let mut once = Tallies::default();
        once.read_on(run.trace(), [].into_iter());
        for &counter in Counter::VARIANTS {
            let all = run.trace().len();
            assert_eq!(twice.at(counter, all), once.at(counter, all), "{counter:?}");
        }
    }

    #[test]
    fn conflicts_are_counted() {
        let script = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\nat 1s c1.1 put cart \"a\"\n\
            at 2s c2.1 put cart \"b\" context none\nat 3s c3.1 get cart\nat 4s c3.2 put cart \"c\"\n\
            at 5s c4.1 get cart\nat 6s c4.2 delete cart\nat 7s c5.1 get cart\nuntil 9s\n";
        assert_eq!(of(Counter::Siblings, script), 1);
        assert_eq!(of(Counter::Ok, script), 7);
    }

    #[test]
    fn a_difference_is_as_old_as_the_event_that_made_it() {
        let ((one, a), (other, b)) =
            (counts(HANDOFF), counts(&HANDOFF.replace("at 5s", "at 2500ms crash n4\nat 5s")));
        let since = |counter, millis: u64| {
            let end = Moment::at(crate::Time(millis * 1_000));
            let events = [one.trace().count_until(end), other.trace().count_until(end)];
            let sides = [(&a, one.trace(), events[0]), (&b, other.trace(), events[1])];
            (differs_since(counter, sides), a.at(counter, events[0]), b.at(counter, events[1]))
        };
        assert_eq!(since(Counter::Messages, 2_400).0, None, "nothing is different yet");
        assert_eq!(since(Counter::Bytes, 2_400).0, None);
        for counter in [Counter::Messages, Counter::Bytes, Counter::HintsHome, Counter::Lost] {
            let (moment, here, there) = since(counter, 11_000);
            assert_eq!(moment.is_some(), here != there, "{counter:?}");
            let Some(moment) = moment else { continue };
            assert!(moment.time >= crate::Time(2_500_000), "{counter:?} {moment:?}");
            let at = |tallies: &Tallies, run: &Run, before: bool| {
                let trace = run.trace();
                let events =
                    if before { trace.count_before(moment) } else { trace.count_until(moment) };
                tallies.at(counter, events)
            };
            assert_eq!(at(&a, &one, true), at(&b, &other, true), "{counter:?}");
            assert_ne!(at(&a, &one, false), at(&b, &other, false), "{counter:?}");
        }
    }
}
