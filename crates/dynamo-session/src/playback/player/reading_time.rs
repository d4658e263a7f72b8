//! How long a caption takes to read.

/// The time to read a word, in milliseconds.
const WORD: f64 = 250.0;
/// The time to notice even the shortest caption and to read it, in milliseconds.
const SHORTEST: f64 = 1_000.0;
/// The time for a character of a script without spaces between its words, such as Chinese.
const IDEOGRAPH: f64 = 150.0;
const FIRST_IDEOGRAPH: char = '\u{2e80}';

/// The time to read a text, in milliseconds.
pub(super) fn reading_time(text: &str) -> f64 {
    let words = text.split_whitespace().filter(|word| word.contains(char::is_alphanumeric));
    words.count() as f64 * WORD
}

/// The time to read an author's caption, in milliseconds.
pub(super) fn time_to_read(text: &str) -> f64 {
    let ideographs = text.chars().filter(|letter| *letter >= FIRST_IDEOGRAPH).count();
    (reading_time(text) + ideographs as f64 * IDEOGRAPH).max(SHORTEST)
}
