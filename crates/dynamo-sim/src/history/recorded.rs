//! A fingerprint of what a run did when it was shared or saved, so that a later version can say since
//! when it plays the run differently.
//!
//! It covers what people see: which messages are sent, and what clients are told. A version that only
//! records other details plays the same run.

use std::fmt;
use std::str::FromStr;

use dynamo_core::wire::{self, Hash};
use serde::Serialize;

use super::run::Run;
use crate::time::{Moment, Time};
use crate::trace::Record;

/// The number of hashes.
const MARKS: usize = 8;
/// The only version whose hashes cover whole records.
const MARKED_RECORDS: &str = "0.1.0";

/// What a run did: for each eighth of its events, a short hash of it and all that came before.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recorded {
    /// The version that played it.
    pub version: String,
    /// The number of events that are covered.
    pub events: usize,
    /// The hash of each eighth.
    pub marks: Vec<u16>,
}

/// A run differs from what it did when it was recorded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The version that recorded it.
    pub version: String,
    /// The time up to which it is the same; none if no part is known to be.
    pub same_until: Option<Time>,
}

impl Recorded {
    /// The fingerprint of a run up to its horizon.
    pub fn of(run: &Run) -> Self {
        let events = visible_events(run);
        let version = env!("CARGO_PKG_VERSION").to_string();
        Recorded { version, events: events.len(), marks: marks(&events, events.len()) }
    }

    /// Where a run differs, if it does.
    pub fn difference(&self, run: &Run) -> Option<Difference> {
        if self.version == MARKED_RECORDS {
            self.compare(&records(run))
        } else {
            self.compare(&visible_events(run))
        }
    }

    fn compare<T: Serialize>(&self, now: &[(Time, T)]) -> Option<Difference> {
        let marks = marks(now, self.events);
        let same = marks.iter().zip(&self.marks).take_while(|(now, then)| now == then).count();
        if same == MARKS && now.len() == self.events {
            return None;
        }
        let last = eighth(self.events, same).checked_sub(1);
        let same_until = last.and_then(|last| now.get(last)).map(|(time, _)| *time);
        Some(Difference { version: self.version.clone(), same_until })
    }
}

/// The number of records up to the horizon; a run may have been played further.
fn count(run: &Run) -> usize {
    run.trace().count_until(Moment::end_of(run.script().horizon()))
}

fn records(run: &Run) -> Vec<(Time, &Record)> {
    let all = run.trace().iter().take(count(run));
    all.map(|(_, record)| (record.moment.time, record)).collect()
}

/// What people see of a run.
fn visible_events(run: &Run) -> Vec<(Time, Hash)> {
    run.trace().visible_events(count(run))
}

fn eighth(events: usize, number: usize) -> usize {
    events.saturating_mul(number) / MARKS
}

/// The hashes of this many events; fewer if the events end before.
fn marks<T: Serialize>(all: &[(Time, T)], events: usize) -> Vec<u16> {
    let mut before = Hash::default();
    let part = |number| all.get(eighth(events, number - 1)..eighth(events, number));
    let mark = |part: &[(Time, T)]| {
        before = wire::hash(&(before, part.iter().map(|(_, it)| it).collect::<Vec<_>>()));
        before.0 as u16
    };
    (1..=MARKS).map_while(part).map(mark).collect()
}

impl fmt::Display for Recorded {
    /// `0.2.0.120.00010002000300040005000600070008`: version, events, marks.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.", self.version, self.events)?;
        self.marks.iter().try_for_each(|mark| write!(f, "{mark:04x}"))
    }
}

impl FromStr for Recorded {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        read(text).ok_or(())
    }
}

fn read(text: &str) -> Option<Recorded> {
    let (rest, marks) = text.rsplit_once('.')?;
    let (version, events) = rest.rsplit_once('.')?;
    if marks.len() != 4 * MARKS || version.len() > 20 || !marks.is_ascii() {
        return None;
    }
    let marks = (0..MARKS)
        .map(|index| u16::from_str_radix(&marks[4 * index..4 * index + 4], 16).ok())
        .collect::<Option<Vec<u16>>>()?;
    let plain = |c: char| c.is_ascii_alphanumeric() || ".-+".contains(c);
    let events = events.parse().ok().filter(|events| *events <= u32::MAX as usize)?;
    version.chars().all(plain).then(|| Recorded { version: version.to_string(), events, marks })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::Script;

    const TEXT: &str = "dynamo 1\nsetup nodes=5 n=3 r=2 w=2 seed=7\nat 100ms c1.1 put cart \"milk\"\n\
                        at 1s c1.2 get cart\nat 3s c2.1 put cart \"tea\"\nuntil 4s\n";

    fn run(text: &str) -> Run {
        Run::new(text.parse::<Script>().unwrap())
    }

    /// As 0.1.0 marked it.
    fn of_whole_records(run: &Run) -> Recorded {
        let all = records(run);
        let version = MARKED_RECORDS.to_string();
        Recorded { version, events: all.len(), marks: marks(&all, all.len()) }
    }

    #[test]
    fn a_run_that_goes_as_it_went_does_not_differ() {
        let run = run(TEXT);
        for recorded in [Recorded::of(&run), of_whole_records(&run)] {
            assert_eq!(recorded.to_string().parse().as_ref(), Ok(&recorded));
            assert_eq!(recorded.difference(&run), None);
        }
    }

    #[test]
    fn a_run_is_the_same_up_to_what_is_done_otherwise() {
        let (before, now) =
            (run(TEXT), run(&TEXT.replace("c2.1 put", "c2.1 get").replace(" \"tea\"", "")));
        for recorded in [Recorded::of(&before), of_whole_records(&before)] {
            let Difference { version, same_until } = recorded.difference(&now).unwrap();
            assert_eq!(version, recorded.version);
            let same_until = same_until.unwrap();
            assert!((Time(1_000_000)..=Time(3_000_000)).contains(&same_until), "{same_until}");
        }
    }

    #[test]
    fn a_run_that_differs_from_the_first_event_on_is_nowhere_the_same() {
        let now = run(&TEXT.replace("seed=7", "seed=8"));
        let difference = Recorded::of(&run(TEXT)).difference(&now).unwrap();
        assert_eq!(difference.same_until, None);
    }

    #[test]
    fn a_run_that_goes_on_longer_is_the_same_up_to_its_old_end() {
        let recorded = Recorded::of(&run(TEXT));
        let difference = recorded.difference(&run(&TEXT.replace("until 4s", "until 9s"))).unwrap();
        assert!(difference.same_until.unwrap() > Time(3_000_000));
    }
}
