//! Descriptions that the page no longer shows, most of them because they ignore display names.

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{BadChange, Change, Duration, Endpoint, Fact, NodeId, Recovery, RequestId};
use dynamo_sim::disk::DiskFault;
use dynamo_sim::explain::Step;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::trace::{Ended, Refused};
use dynamo_sim::{EventId, Record, Settled, Trace, TraceEvent, View};
use dynamo_words as say;

use crate::letters::letter;
use crate::phrases::members::{bad_change_named, change_named};
use crate::phrases::{
    Names, Tone, disk_fault_named, ended_after_named, machine_fault_named, recovery_found,
    refused_named,
};
use crate::stage::belief::{Difference, said_named};
use crate::steps::Narrator;
use crate::steps::sentences::decision;
use crate::words::captions::{Caption, caption};
use crate::words::causes::{Told, told_named};
use crate::words::{Life, Source};

/// How the world came to rest, as a sentence behind others.
pub fn settled(Settled { took, bound }: Settled) -> String {
    let millis = |it: Duration| it.as_micros().div_ceil(1_000);
    say::finding::settled(millis(took), millis(bound))
}

/// Why a command could not be carried out.
pub fn refused(why: &Refused) -> String {
    refused_named(why, Names::default())
}

/// How an operation ended.
pub fn ended(ended: &Ended) -> String {
    ended_after(ended, None)
}

/// How an operation ended. If nobody answered, the node that was asked is named.
pub fn ended_after(ended: &Ended, asked: Option<NodeId>) -> String {
    ended_after_named(ended, asked, Names::default())
}

impl Tone {
    /// The sign beside the colour.
    pub fn sign(self) -> &'static str {
        match self {
            Tone::Good => "✓",
            Tone::Bad => "✗",
            Tone::Unknown => "?",
        }
    }
}

/// What a fault did to a node's disk.
pub fn disk_fault(node: NodeId, fault: DiskFault, slots: usize) -> String {
    disk_fault_named(node, fault, slots, Names::default())
}

/// What befalls a machine; nothing if what follows tells it.
pub fn machine_fault(node: NodeId, fault: MachineFault) -> Option<String> {
    machine_fault_named(node, fault, Names::default())
}

/// What a process found in its log, if it found anything but whole records.
pub fn recovery(node: NodeId, found: &Recovery) -> Option<String> {
    recovery_found(found).map(|found| say::recovery::found(node, found))
}

/// A membership change as a noun phrase: `the addition of n6`.
pub fn change(change: &Change) -> String {
    change_named(change, Names::default())
}

/// Why a change cannot be.
pub fn bad_change(why: BadChange) -> String {
    bad_change_named(why, Names::default())
}

/// What a node decided and why.
pub fn fact(by: Endpoint, fact: &Fact) -> String {
    fact_named(by, fact, Names::default())
}

/// What a node decided and why.
pub fn fact_named(by: Endpoint, fact: &Fact, names: Names<'_>) -> String {
    decision(&Narrator::new(&Trace::default(), EventId(0), names), by, fact).unwrap_or_default()
}

/// How many records before a moment are searched for something to tell.
const LOOK_BACK: usize = 400;

/// The last thing worth telling up to the moment of a view.
pub fn latest(trace: &Trace, view: &View) -> Option<Caption> {
    let end = trace.count_until(view.moment);
    let first = end.saturating_sub(LOOK_BACK);
    (first..end).rev().find_map(|index| caption(trace, view, EventId(index as u32)))
}

/// The links of a chain in words.
pub fn told(source: &Source<'_>, chain: &[Step]) -> Vec<Told> {
    told_named(source, chain, Names::default())
}

impl Source<'_> {
    /// What a record tells a reader; empty if it tells nothing.
    pub fn words(&self, id: EventId) -> String {
        self.words_named(id, Names::default())
    }
}

/// A difference in a sentence; `letters` spells versions.
pub fn said(
    difference: &Difference,
    eyes: NodeId,
    letters: &dyn Fn(&[RequestId]) -> String,
) -> String {
    said_named(difference, eyes, letters, Names::default())
}

/// Letters in a row, `A B`.
pub fn spelled(numbers: &[usize]) -> String {
    let letters: Vec<String> = numbers.iter().map(|number| letter(*number)).collect();
    letters.join(" ")
}

impl Life {
    /// What a record says of it, if it does.
    pub fn of(record: &Record) -> Option<Life> {
        let time = record.moment.time;
        match &record.event {
            TraceEvent::NodeStarted { boot } => Some(Life { time, node: boot.node, is_up: true }),
            TraceEvent::NodeCrashed { node } => Some(Life { time, node: *node, is_up: false }),
            _ => None,
        }
    }
}
