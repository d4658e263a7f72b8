//! Why something happened: from an outcome back to its causes.
//!
//! Every record names the one input that it answers. Other causes are looked up among the records of
//! the same request: the answers of a quorum, a silence, a version that a read did not find, a message
//! that was still under way. The result is a short list of events in the order of time, the outcome
//! last. `dynamo-explain` puts it into words.

mod answers;
mod chain;
mod decisions;
mod disks;
mod follow;
mod puts;
mod reads;
mod silence;

use dynamo_core::{Key, NodeId};
use dynamo_sim::Moment;
use dynamo_sim::trace::{EventId, Record, Trace};

use chain::Chain;
pub use chain::{ChainRole, ChainStep, MAX_STEPS};

/// What is asked about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Question {
    /// Why did this happen?
    Event(EventId),
    /// Why does a node have this replica of a key, and nothing newer?
    Replica {
        /// The node.
        node: NodeId,
        /// The key.
        key: Key,
        /// When.
        at: Moment,
    },
}

/// The causes of what is asked about, in the order of time; empty if the trace has no such event.
pub fn explain(trace: &Trace, question: &Question) -> Vec<ChainStep> {
    let end = match question {
        Question::Event(id) => id.0 as usize + 1,
        Question::Replica { at, .. } => trace.count_until(*at),
    };
    let (steps, followed) = (Vec::new(), Vec::new());
    let mut chain =
        Chain { trace, end: end.min(trace.len()), steps, followed, essential: Vec::new() };
    match question {
        Question::Event(id) => {
            chain.follow(*id);
            chain.disk_loss(*id);
            chain.outcome(*id);
        }
        Question::Replica { node, key, .. } => {
            if let Some(last) = chain.last_change(*node, key) {
                chain.follow(last);
                chain.outcome(last);
            }
            chain.missing_puts(*node, key);
        }
    }
    chain.shortened()
}

/// A record and its causes, the latest first.
pub fn causes(trace: &Trace, id: EventId) -> impl Iterator<Item = (EventId, &Record)> {
    let with_record = |id| Some((id, trace.get(id)?));
    std::iter::successors(with_record(id), move |(_, record)| with_record(record.cause?))
}
