//! The work of a record: what it costs to simulate, check and print. A unit is roughly a nanosecond
//! of native simulation. Nodes count what no record shows, such as building a ring.

use dynamo_core::message::{Compare, Places};
use dynamo_core::{Message, Outcome, Sibling, Versions};

use super::{Ended, Record, TraceEvent};

/// The work of an event that carries no data.
pub const EVENT_WORK: u64 = 1_000;
const SIBLING: u64 = 80;
/// An entry of a context, a history or a list of hashes.
const ENTRY: u64 = 50;
/// This many bytes of a value cost one unit.
const BYTES: u64 = 8;

impl Record {
    /// Unlike its weight, this includes the data that it shares with other records.
    #[doc(hidden)]
    pub fn work(&self) -> u64 {
        let data = match &self.event {
            // Each key is read, hashed and added to a tree.
            TraceEvent::DiskCompleted { outcome: Outcome::Keys { found, .. }, .. } => {
                found.len() as u64 * EVENT_WORK
            }
            TraceEvent::DiskCompleted { outcome, .. } => total(outcome, versions_work),
            TraceEvent::DiskChanged { slots, .. } => {
                slots.iter().filter_map(|(_, now)| now.as_ref()).map(versions_work).sum()
            }
            TraceEvent::MessageSent { message, .. } => message_work(message),
            TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. } => {
                siblings.iter().map(sibling_work).sum()
            }
            _ => 0,
        };
        EVENT_WORK + data
    }
}

/// The work of a log that grows by a length and by some memory. The limit on work thereby keeps a log
/// under 4 GB, and leaves room for the copies that the checks replay.
pub(crate) fn log_work(length: u64, memory: u64) -> u64 {
    (2 * length).max(10 * memory)
}

/// The further work of an outcome that was read from a log, which copies short values.
pub(crate) fn decoding_work(outcome: &Outcome) -> u64 {
    total(outcome, |versions| versions.siblings().len() as u64 * SIBLING)
}

/// The sum of a measure over the version sets of an outcome.
fn total(outcome: &Outcome, measure: fn(&Versions) -> u64) -> u64 {
    match outcome {
        Outcome::Updated { versions, .. }
        | Outcome::Merged { versions, .. }
        | Outcome::Read(versions) => measure(versions),
        Outcome::Hints { found, .. } => found.iter().map(|(_, it)| measure(it)).sum(),
        _ => 0,
    }
}

fn message_work(message: &Message) -> u64 {
    match message {
        Message::ReadReply(reply) => versions_work(&reply.versions),
        Message::History(news) => news.history.len() as u64 * ENTRY,
        Message::Compare(Compare { at: Places::Roots(roots), .. }) => roots.len() as u64 * ENTRY,
        _ => message.as_write().map_or(0, |write| versions_work(&write.versions)),
    }
}

fn versions_work(versions: &Versions) -> u64 {
    let (actors, siblings) = (versions.context().vector().len() as u64, versions.siblings());
    // Every version has its own plain clock.
    let clocks = if matches!(versions, Versions::Clocks(_)) { siblings.len() as u64 } else { 1 };
    clocks * actors * ENTRY + siblings.map(|(_, it)| sibling_work(it)).sum::<u64>()
}

fn sibling_work(sibling: &Sibling) -> u64 {
    SIBLING + size(sibling) / BYTES
}

fn size(sibling: &Sibling) -> u64 {
    sibling.text().map_or(0, str::len) as u64
}
