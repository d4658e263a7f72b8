//! A value as it was typed, divided where it begins to differ from its siblings.

use dynamo_explain::excerpt::shared_start;

/// At most so many characters before a difference belong to it, such as the name of its field.
const CONTEXT: usize = 8;
/// So many characters remain of a long start that the siblings share.
const START: usize = 12;

/// The two parts of a value. Where room is short, the first is cut before the second.
#[derive(Debug, PartialEq)]
pub(crate) struct Abridged {
    /// The start that a sibling also has.
    pub same: String,
    /// What follows it.
    pub rest: String,
    /// Whether anything was left out.
    pub is_cut: bool,
}

impl Abridged {
    /// A value in about `most` characters.
    pub(crate) fn of(value: &str, siblings: &[&str], most: usize) -> Abridged {
        let shared = &value[..shared_start(value, siblings)];
        let back = |count| shared.char_indices().rev().nth(count).map_or(0, |(at, _)| at);
        let from = back(CONTEXT);
        let boundary = [&[',', '{', '['][..], &[' ', ':']]
            .into_iter()
            .find_map(|marks| shared[from..].rfind(marks));
        let inside_word = if from == 0 { 0 } else { back(2) };
        let at = boundary.map_or(inside_word, |at| from + at + 1);
        // An ellipsis would be no shorter than a few characters.
        let at = if at < CONTEXT / 2 { 0 } else { after_spaces(value, at) };
        let (same, rest) = value.split_at(at);
        if value.chars().count() <= most {
            return Abridged { same: same.into(), rest: rest.into(), is_cut: false };
        }
        let same = start(same, most.saturating_sub(rest.chars().count()).max(START));
        Abridged { same, rest: start(rest, most - START), is_cut: true }
    }
}

/// The two parts may be boxes of their own, and a browser drops the spaces that begin a box.
fn after_spaces(text: &str, at: usize) -> usize {
    text.len() - text[at..].trim_start().len()
}

fn start(text: &str, most: usize) -> String {
    text.char_indices().nth(most).map_or_else(|| text.into(), |(at, _)| format!("{}…", &text[..at]))
}

#[cfg(test)]
mod tests {
    use super::Abridged;

    #[test]
    fn the_space_between_two_items_ends_the_first_part() {
        let Abridged { same, rest, .. } = Abridged::of("milk, bread", &["milk, eggs"], 60);
        assert_eq!([same, rest], ["milk, ", "bread"]);
    }

    #[test]
    fn siblings_differ_at_the_start_of_their_second_parts() {
        let cart = |count| format!(r#"{{"user":"kai","note":"{}","qty":{count}}}"#, "é".repeat(90));
        let [one, other] = [2, 3].map(cart);
        let short = Abridged::of(&one, &[&one, &other], 30);
        assert_eq!([short.same, short.rest], [r#"{"user":"kai","note":"…"#, r#""qty":2}"#]);
        let whole = Abridged::of(&one, &[&other], 200);
        assert!(!whole.is_cut && whole.same + &whole.rest == one);
        assert_eq!(Abridged::of(&one, &[], 20).rest, r#"{"user":…"#);
    }
}
