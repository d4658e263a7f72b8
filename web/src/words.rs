//! Turns values into texts. The texts themselves are in `dynamo-words`.

pub mod compare;
mod forms;
pub mod hand;
pub mod inspect;
pub mod labels;
pub mod search;
mod settings;
pub mod until;

use dynamo_core::{Key, NotFound, RequestId, Role, Strictness};
use dynamo_scene::words::Names;
use dynamo_sim::recorded::Difference;
use dynamo_sim::trace::Loss;
use dynamo_sim::{BranchError, Moment, Place, Tree};
use dynamo_words as say;
pub use forms::*;
pub use settings::*;

/// Says why a change of the branches is refused.
pub fn unfit(unfit: BranchError) -> String {
    say::act::unfit(unfit)
}

/// Says that a branch was dropped.
pub fn dropped(name: &str) -> String {
    say::act::branch_dropped(name)
}

/// Says that a run differs from its recording.
pub fn differs(difference: &Difference) -> String {
    let Difference { version, same_until } = difference;
    match same_until.map(|time| time.as_micros() / 10_000) {
        None => say::link::may_differ(version),
        Some(hundredths) => {
            let seconds = format!("{}.{:02}", hundredths / 100, hundredths % 100);
            say::link::differs(version, seconds)
        }
    }
}

/// The name of a run in a tree.
pub fn run_name(tree: &Tree, place: Place) -> String {
    tree.branch(place).map_or_else(|| say::runs::ORIGINAL.to_string(), |branch| branch.name.clone())
}

/// A title as a name in links and files: lower-case letters and digits, with dashes in between.
pub fn slug(title: &str) -> String {
    const MOST: usize = 60;
    let letters = |c: char| if c.is_alphanumeric() { c.to_ascii_lowercase() } else { ' ' };
    let spaced: String = title.chars().map(letters).take(MOST).collect();
    spaced.split_whitespace().collect::<Vec<_>>().join("-")
}

/// Says how many more versions an operation found than are listed.
pub fn more(versions: usize, request: RequestId) -> String {
    say::operations::more_versions(versions, request)
}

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

/// The role of a node in a request.
pub fn role(role: Role, names: Names<'_>) -> String {
    match role {
        Role::Primary => say::key_card::PRIMARY.to_string(),
        Role::Fallback { missing } => say::operation_card::stands_in(names.node(missing)),
    }
}

/// Which nodes count for the quorum of a request.
pub fn strictness(strictness: Strictness) -> String {
    match strictness {
        Strictness::Sloppy => "sloppy".into(),
        Strictness::Strict => "strict".into(),
        Strictness::Local => "local quorum".into(),
        Strictness::Primaries(count) => say::operation_card::sloppy_with_primaries(count),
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

/// The text with a capital at the start.
pub fn capital(text: &str) -> String {
    let mut letters = text.chars();
    let first =
        letters.next().map(|first| first.to_ascii_uppercase().to_string()).unwrap_or_default();
    first + letters.as_str()
}

/// The keys of the keyboard and what they do.
pub const KEYS: [(&str, &str); 16] = [
    (say::keyboard::SPACE, say::keyboard::PLAY_OR_PAUSE),
    ("→", say::keyboard::NEXT),
    ("←", say::keyboard::BEFORE),
    ("PageDown, PageUp", "Next, previous step of a run, a lesson or an explanation"),
    ("P", "Present the run or the lesson"),
    (say::keyboard::HOME, say::keyboard::TO_START),
    (say::keyboard::BRACKETS, say::keyboard::TO_BRANCH),
    ("F", say::keyboard::FORK),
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

/// Who a log row is about. Turns the mark of the transcript into words.
pub fn who(who: &str) -> String {
    let is_client = |name: &str| name.strip_prefix('c').is_some_and(|it| it.parse::<u16>().is_ok());
    let name = who.split_whitespace().next().unwrap_or_default();
    match who.split_whitespace().last() {
        Some(">") => say::mark::ACT.to_string(),
        Some("=") if !is_client(name) => say::log::disk(name),
        Some("!" | "=" | "x" | "+") => name.to_string(),
        _ => who.replace("->", "→").split_whitespace().collect::<Vec<_>>().join(" "),
    }
}

#[cfg(test)]
mod tests {
    use super::who;

    #[test]
    fn the_marks_of_a_transcript_become_words() {
        assert_eq!(who("n1 -> n2"), "n1 → n2");
        assert_eq!(who("n1  !"), "n1");
        assert_eq!(who("n12 ="), "n12 disk");
        assert_eq!(who("c1 ="), "c1");
        assert_eq!(who(">"), "action");
        assert_eq!(who("c1"), "c1");
    }
}
