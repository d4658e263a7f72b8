//! Why an action has not been applied.

use std::fmt;

/// Why the reducer has left the session as it was.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The action is impossible. The text tells the user why.
    Rejected(String),
    /// The action needs more work than one attempt may do, so the store will try it again.
    Interrupted,
}

impl From<String> for Refusal {
    fn from(reason: String) -> Refusal {
        Refusal::Rejected(reason)
    }
}

impl From<&str> for Refusal {
    fn from(reason: &str) -> Refusal {
        Refusal::Rejected(reason.into())
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::Rejected(reason) => to.write_str(reason),
            Refusal::Interrupted => to.write_str("The action was interrupted."),
        }
    }
}
