//! Turns values into the texts of notices and controls.

pub mod labels;
pub mod search;
pub mod until;

use std::fmt::Display;

use dynamo_explain::phrases::descriptions::zone_term;
use dynamo_sim::history::recorded::Difference;
use dynamo_sim::history::{BranchError, BranchTree, Place};
use dynamo_sim::{View, english};

/// The warnings about a lesson file, as sentences.
pub fn unused_lines(markdown: &str) -> Vec<String> {
    let sentence = |warning: dynamo_lessons::Problem| {
        let mut text = format!("Line {}: {}.", warning.line, warning.text);
        while text.contains('`') {
            text = text.replacen('`', "“", 1).replacen('`', "”", 1);
        }
        text
    };
    dynamo_lessons::warnings(markdown).into_iter().map(sentence).collect()
}

/// Names the parts of a link that were left out.
pub(crate) fn ignored_parts(names: &[String]) -> String {
    let quoted: Vec<String> = names.iter().map(|name| format!("“{}”", text(name))).collect();
    let parts = english::form(names.len(), "part", "parts");
    let were = english::form(names.len(), "was", "were");
    format!("The link’s {parts} {} could not be used, and {were} ignored.", quoted.join(", "))
}

/// Says why a change of the branches is refused.
pub(crate) fn unfit(unfit: BranchError) -> String {
    format!("Not applied: expected {unfit}.")
}

/// Says that a branch was dropped.
pub(crate) fn dropped(name: &str) -> String {
    format!("Deleted “{name}”. Undo (Ctrl Z) restores it.")
}

/// Says that a run differs from its recording.
pub(crate) fn differs(difference: &Difference) -> String {
    let Difference { version, same_until } = difference;
    match same_until.map(|time| time.as_micros() / 10_000) {
        None => {
            format!("This run was recorded with version {version}. It may differ in this version.")
        }
        Some(hundredths) => {
            let seconds = format!("{}.{:02}", hundredths / 100, hundredths % 100);
            format!(
                "This run was recorded with version {version}. In this version it diverges after \
                 {seconds} s."
            )
        }
    }
}

/// The name of a run in a tree.
pub fn run_name(tree: &BranchTree, place: Place) -> String {
    tree.branch(place).map_or_else(|| "Original run".to_string(), |branch| branch.name.clone())
}

/// A title as a name in links and files: lower-case letters and digits, with dashes in between.
pub fn slug(title: &str) -> String {
    const MOST: usize = 60;
    let letters = |c: char| if c.is_alphanumeric() { c.to_ascii_lowercase() } else { ' ' };
    let spaced: String = title.chars().map(letters).take(MOST).collect();
    spaced.split_whitespace().collect::<Vec<_>>().join("-")
}

/// A clause as the start of a sentence. A name with a digit, such as `n3`, keeps its spelling.
///
/// Only for text whose author cannot say how it begins: a heading from a file, the simulator's
/// refusal, or the statement of a check, which any program may supply. Other clauses are a `Fragment`.
pub(crate) fn capitalized_unless_name(clause: &str) -> String {
    let is_name = clause.split(' ').next().is_some_and(|word| word.contains(char::is_numeric));
    if is_name { clause.into() } else { english::capitalized(clause) }
}

/// A key in a sentence.
pub(crate) fn quoted(key: &dynamo_core::Key) -> String {
    format!("“{}”", dynamo_explain::phrases::shortened(key.as_str(), 20))
}

/// A value or key, shortened if it is too long for a row.
pub fn text(text: &str) -> String {
    const MOST: usize = 120;
    if text.is_empty() {
        return "(empty)".to_string();
    }
    let mut shown: String = text.chars().take(MOST).collect();
    if shown.len() < text.len() {
        shown.push('…');
    }
    shown
}

/// Who a log row is about. Turns the mark of the transcript into words.
pub fn who(who: &str) -> String {
    let is_client = |name: &str| name.strip_prefix('c').is_some_and(|it| it.parse::<u16>().is_ok());
    let name = who.split_whitespace().next().unwrap_or_default();
    match who.split_whitespace().last() {
        Some(">") => "action".to_string(),
        Some("=") if !is_client(name) => format!("{name} disk"),
        Some("!" | "=" | "x" | "+") => name.to_string(),
        _ => who.replace("->", "→").split_whitespace().collect::<Vec<_>>().join(" "),
    }
}

pub(crate) fn link_not_opened(wrong: impl Display) -> String {
    format!("This link cannot be opened: {wrong}. The current run is unchanged.")
}

/// The label of the button that crashes a zone.
pub fn crash_zone(view: &View, zone: impl Display) -> String {
    format!("Crash {} {zone}", zone_term(view).to_lowercase())
}

/// The label of the button that restarts a zone.
pub fn restart_zone(view: &View, zone: impl Display) -> String {
    format!("Restart {} {zone}", zone_term(view).to_lowercase())
}

/// The error for a name that is not among the known ones.
pub(crate) fn unknown(kind: &str, name: &str, known: &[&str]) -> String {
    format!("There is no {kind} “{}”. Choose one of: {}.", text(name), known.join(", "))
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
