//! Texts that several views share, and values as text.

pub(crate) mod compare;
mod forms;
pub(crate) mod hand;
pub(crate) mod inspect;

use std::fmt::Display;

use dynamo_core::{Key, NotFound};
pub(crate) use dynamo_session::words::*;
use dynamo_sim::Moment;
use dynamo_sim::trace::Loss;
pub(crate) use forms::*;

// Labels of controls.
pub(crate) const CREATE_A_CONFLICT: &str = "Create a conflict";
pub(crate) const OPEN_A_FILE: &str = "Open a file";
pub(crate) const SAVE_AS_A_FILE: &str = "Save as a file";
pub(crate) const SEE_AN_EXAMPLE: &str = "See an example";
pub(crate) const USE_CLUSTER: &str = "Use the current cluster";

// What the browser refused.
pub(crate) const NOT_COPIED: &str =
    "The browser did not allow copying: select the text and copy it.";
pub(crate) const NOT_SAVED: &str = "The browser could not save the file.";

/// Says why a message did not arrive.
pub(crate) fn loss(why: Loss) -> &'static str {
    match why {
        Loss::Dropped => "lost: dropped by the network",
        Loss::Taken => "lost: dropped by a command",
        Loss::Cut => "lost: network partition",
        Loss::ReceiverDown => "lost: the receiver is down",
        Loss::Corrupt => "lost: corrupted in transit",
        Loss::Overflow => "lost: the link was at capacity",
    }
}

/// What it means if a replica does not have the key.
pub(crate) fn not_found(choice: NotFound) -> &'static str {
    match choice {
        NotFound::Counts => "counts toward R",
        NotFound::Waits => "does not count toward R",
        NotFound::Majority => "does not count toward R; a majority of N ends the read",
    }
}

/// The keys of the keyboard and what they do.
pub(crate) const KEYS: [(&str, &str); 15] = [
    ("Space", "play or pause"),
    ("→", "next event"),
    ("←", "previous event"),
    ("PageDown, PageUp", "Next, previous step of a run, a lesson or an explanation"),
    ("P", "Present the run or the lesson"),
    ("Home", "go to the start"),
    ("[ and ]", "previous or next branch"),
    ("K", "crash or restart the selected node"),
    ("Ctrl Z", "undo the last action"),
    ("Ctrl Shift Z", "redo the last undone change"),
    ("?", "show this help"),
    ("Esc", "close the open panel"),
    ("Tab", "next control"),
    ("X, then C", "on the ring: mark nodes or clients, then isolate them"),
    ("↑ and ↓", "in Messages: select the previous or next message"),
];

/// The question why a replica holds its versions of a key.
pub(crate) fn replica_question(node: &str, key: &Key, moment: Moment) -> String {
    let time = dynamo_explain::phrases::text::instant(moment.time);
    format!("Why is {node}'s replica of {key} in this state at {time}?")
}

/// The label of the button under a list that shows only some keys.
pub(crate) fn more_keys(count: impl Display) -> String {
    format!("Show more keys ({count} left)")
}

/// What a view of one key says instead of its versions.
pub(crate) fn not_written(key: impl Display) -> String {
    format!("{key} has not been written yet.")
}
