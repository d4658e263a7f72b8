//! Turns values into texts. The texts themselves are in `dynamo-words`.

pub mod compare;
mod forms;
pub mod hand;
pub mod inspect;

use dynamo_core::{Key, NotFound};
pub use dynamo_session::words::*;
use dynamo_sim::Moment;
use dynamo_sim::trace::Loss;
use dynamo_words as say;
pub use forms::*;

/// Says why a message did not arrive.
pub fn loss(why: Loss) -> &'static str {
    match why {
        Loss::Dropped => say::fate::DROPPED,
        Loss::Taken => say::fate::TAKEN,
        Loss::Cut => say::fate::CUT,
        Loss::ReceiverDown => say::fate::RECEIVER_DOWN,
        Loss::Corrupt => say::fate::CORRUPT,
        Loss::Overflow => say::fate::OVERFLOW,
    }
}

/// What it means if a replica does not have the key.
pub fn not_found(choice: NotFound) -> &'static str {
    match choice {
        NotFound::Counts => say::operation_card::NOT_FOUND_COUNTS,
        NotFound::Waits => say::operation_card::NOT_FOUND_WAITS,
        NotFound::Majority => say::operation_card::NOT_FOUND_MAJORITY,
    }
}

/// The keys of the keyboard and what they do.
pub const KEYS: [(&str, &str); 15] = [
    (say::keyboard::SPACE, say::keyboard::PLAY_OR_PAUSE),
    ("→", say::keyboard::NEXT),
    ("←", say::keyboard::BEFORE),
    ("PageDown, PageUp", "Next, previous step of a run, a lesson or an explanation"),
    ("P", "Present the run or the lesson"),
    (say::keyboard::HOME, say::keyboard::TO_START),
    (say::keyboard::BRACKETS, say::keyboard::TO_BRANCH),
    ("K", say::toolbox::CRASH_SELECTED),
    (say::keyboard::CTRL_Z, say::keyboard::UNDO),
    (say::controls::REDO_KEYS, say::controls::REDO_HELP),
    ("?", say::keyboard::HELP),
    (say::keyboard::ESC, say::keyboard::CLOSE),
    (say::keyboard::TAB, say::keyboard::NEXT_CONTROL),
    (say::keyboard::X_THEN_C, say::keyboard::MARK_AND_CUT),
    (say::keyboard::UP_DOWN, "in Messages: select the previous or next message"),
];

// Explanations.

/// The question why a replica holds its versions of a key.
pub fn replica_question(node: &str, key: &Key, moment: Moment) -> String {
    let time = dynamo_scene::words::instant(moment.time);
    say::why::replica_question(node, key, time)
}
