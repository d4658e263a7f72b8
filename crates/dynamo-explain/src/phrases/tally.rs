//! What is counted in a run, in words.

use dynamo_sim::trace::tally::Counter;

/// A counter's name, and in a sentence what it counts.
pub fn counter(counter: Counter) -> (&'static str, &'static str) {
    match counter {
        Counter::Ok => ("ok", "Operations that succeeded."),
        Counter::Failed => ("failed", "Operations that failed with no effect."),
        Counter::Unknown => ("unknown", "Puts that timed out: they may or may not be stored."),
        Counter::Stale => {
            ("stale reads", "Reads that missed a write acknowledged before they began.")
        }
        Counter::Siblings => ("reads with siblings", "Reads that returned concurrent versions."),
        Counter::HintsKept => {
            ("hints stored", "Writes that a fallback node stored for an unreachable replica.")
        }
        Counter::HintsHome => ("hints delivered", "Hints acknowledged by the intended replica."),
        Counter::HintsLost => ("hints lost", "Hints lost with a fallback node's disk."),
        Counter::ReadRepairs => ("read repairs", "Stale replicas updated after a read."),
        Counter::KeysMended => ("keys repaired", "Keys repaired by anti-entropy."),
        Counter::Suspicions => ("suspicions", "How often a node began to suspect another."),
        Counter::Messages => {
            ("messages", "All messages sent, including duplicates and background messages.")
        }
        Counter::Lost => {
            ("messages lost", "Messages that never arrived, excluding background messages.")
        }
        Counter::Bytes => ("bytes", "Total size of all messages sent."),
    }
}
