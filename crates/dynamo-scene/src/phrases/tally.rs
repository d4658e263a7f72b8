//! What is counted in a run, in words.

use dynamo_sim::tally::Counter;
use dynamo_words as say;

/// A counter's name, and in a sentence what it counts.
pub fn counter(counter: Counter) -> (&'static str, &'static str) {
    match counter {
        Counter::Ok => (say::tally::OK, say::tally::OK_ABOUT),
        Counter::Failed => (say::tally::FAILED, say::tally::FAILED_ABOUT),
        Counter::Unknown => (say::tally::UNKNOWN, say::tally::UNKNOWN_ABOUT),
        Counter::Stale => (say::tally::STALE, say::tally::STALE_ABOUT),
        Counter::Siblings => (say::tally::SIBLINGS, say::tally::SIBLINGS_ABOUT),
        Counter::HintsKept => (say::tally::HINTS_KEPT, say::tally::HINTS_KEPT_ABOUT),
        Counter::HintsHome => (say::tally::HINTS_HOME, say::tally::HINTS_HOME_ABOUT),
        Counter::HintsLost => (say::tally::HINTS_LOST, say::tally::HINTS_LOST_ABOUT),
        Counter::ReadRepairs => (say::tally::READ_REPAIRS, say::tally::READ_REPAIRS_ABOUT),
        Counter::KeysMended => (say::tally::KEYS_MENDED, say::tally::KEYS_MENDED_ABOUT),
        Counter::Suspicions => (say::tally::SUSPICIONS, say::tally::SUSPICIONS_ABOUT),
        Counter::Messages => (say::tally::MESSAGES, say::tally::MESSAGES_ABOUT),
        Counter::Lost => (say::tally::LOST, say::tally::LOST_ABOUT),
        Counter::Bytes => (say::tally::BYTES, say::tally::BYTES_ABOUT),
    }
}
