//! Why a request certainly had no effect.

use serde::{Deserialize, Serialize};

use crate::wire::BadContext;

/// Why a request certainly had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Refusal {
    /// Fewer nodes than needed seem up. No replica was asked.
    TooFewReachable {
        /// How many replicas could be asked.
        reachable: u8,
        /// R or W.
        needed: u8,
    },
    /// Too few replicas answered a read in time, or too few can still have something.
    TooFewAnswers {
        /// How many answered.
        answers: u8,
        /// R.
        needed: u8,
    },
    /// The client's context is not valid.
    BadContext(BadContext),
    /// A read got no answer at all.
    NoAnswer,
    /// Fewer primaries than needed seem up. No replica was asked.
    TooFewPrimaries {
        /// How many primaries seem up.
        reachable: u8,
        /// How many primaries must answer.
        needed: u8,
    },
    /// The coordinator's own disk is full, and too few other nodes seem up. No other replica was asked.
    NoRoom,
}
