//! Texts of any length in the room that there is.

use std::fmt::Display;

use dynamo_core::{Duration, Key};
use dynamo_sim::{Time, english};

/// The most characters of a key that a sentence spells out.
const KEY_SHOWN: usize = 40;

/// A key as part of a sentence.
pub(crate) fn key_words(key: &Key) -> String {
    shortened(key.as_str(), KEY_SHOWN)
}

/// A text cut to at most this many characters, its end marked if something is missing. Line
/// breaks and other controls become spaces.
pub fn shortened(text: &str, most: usize) -> String {
    let plain = |c: char| if c.is_control() { ' ' } else { c };
    if text.chars().count() <= most {
        return text.chars().map(plain).collect();
    }
    let mut short: String = text.chars().take(most.saturating_sub(1)).map(plain).collect();
    short.push('…');
    short
}

/// Names in a row: `n1`, `n1 and n2`, `n1, n2 and n3`, or `none`.
pub fn listed(names: &[impl Display]) -> String {
    if names.is_empty() { "none".into() } else { english::listed(names) }
}

/// When something happened, to the millisecond: `104 ms`, `1.004 s`, `5.2 s`.
pub fn instant(time: Time) -> String {
    let millis = (time.as_micros() + 500) / 1_000;
    match (millis / 1_000, millis % 1_000) {
        (0, millis) => format!("{millis} ms"),
        (whole, 0) => format!("{whole} s"),
        (whole, part) => {
            let decimals = format!("{part:03}");
            format!("{whole}.{} s", decimals.trim_end_matches('0'))
        }
    }
}

/// A length of time for people: `8 ms`, `0.13 s`, `12 s`.
pub fn length(length: Duration) -> String {
    match length.as_micros() {
        micros @ ..100_000 => format!("{} ms", (micros + 500) / 1_000),
        micros @ ..10_000_000 => {
            let hundredths = (micros + 5_000) / 10_000;
            format!("{}.{:02} s", hundredths / 100, hundredths % 100)
        }
        micros => format!("{} s", (micros + 500_000) / 1_000_000),
    }
}

/// A user's text with a direction of its own, if it has right-to-left letters. Otherwise its
/// punctuation would change sides, and it would reorder the words around it.
pub fn isolated(text: &str) -> String {
    let is_right_to_left =
        |c| matches!(c, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}');
    if text.chars().any(is_right_to_left) { format!("\u{2068}{text}\u{2069}") } else { text.into() }
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn times_have_as_many_digits_as_a_person_reads() {
        assert_eq!(
            [0, 4_999, 135_771, 999_600, 3_018_634, 5_200_000].map(|it| instant(Time(it))),
            ["0 ms", "5 ms", "136 ms", "1 s", "3.019 s", "5.2 s"]
        );
        assert_eq!(
            [400, 8_100, 130_000, 59_600_000].map(|it| length(Duration::micros(it))),
            ["0 ms", "8 ms", "0.13 s", "60 s"]
        );
    }

    #[test]
    fn long_names_are_cut_between_characters_and_say_so() {
        assert_eq!(shortened("cart", 6), "cart");
        assert_eq!(shortened("überlänge", 5), "über…");
        assert_eq!(shortened("a\nb", 5), "a b");
    }

    #[test]
    fn names_in_a_row_end_with_and() {
        assert_eq!(listed(&["n1"]), "n1");
        assert_eq!(listed(&["n1", "n2", "n3"]), "n1, n2 and n3");
    }
}
