//! The text of a file: whether it was decoded, and its lines.

use super::error::ParseError;

/// Checks the text of a file of `size` bytes that was decoded as browsers do: as UTF-16 after a byte
/// order mark, or else as UTF-8, with U+FFFD for whatever is invalid.
///
/// # Errors
///
/// The first place that shows another encoding.
pub fn check_encoding(text: &str, size: usize) -> Result<(), ParseError> {
    // A file begins with an ASCII character, which has a zero byte in UTF-16.
    if let Some((at, _)) = text.char_indices().take(2).find(|(_, it)| *it == '\0') {
        return Err(undecodable(
            &text[..at],
            "a zero byte, as in UTF-16 without a byte order mark",
        ));
    }
    // We save plain UTF-8, whose size decoding does not change. A U+FFFD there is the author's.
    if text.len() == size {
        return Ok(());
    }
    match text.split_once(char::REPLACEMENT_CHARACTER) {
        Some((read, _)) => Err(undecodable(read, "a character that cannot be decoded")),
        None => Ok(()),
    }
}

fn undecodable(read: &str, found: &str) -> ParseError {
    let line = read.matches('\n').count() + 1;
    let column = read.rsplit('\n').next().map_or(0, |line| line.chars().count()) + 1;
    ParseError {
        line,
        column,
        found: found.to_string(),
        expected: "UTF-8 text (save the file with this encoding)".to_string(),
        meant: None,
        example: None,
    }
}

/// The lines of a text, whichever system saved it. If there are line feeds, other line ends are part
/// of values.
pub(crate) fn lines(text: &str) -> Vec<&str> {
    match text.contains('\n') {
        true => text.lines().collect(),
        false => text.split_terminator(['\r', '\u{85}', '\u{2028}', '\u{2029}']).collect(),
    }
}

/// A typed text with ASCII in place of the full-width digits, letters, signs and spaces of East Asian
/// input methods. It is for numbers and names: keys and values stay as they are typed.
pub fn half_width(text: &str) -> String {
    let narrow = |c: char| match c {
        '！'..='～' => char::from(b'!' + (c as u32 - '！' as u32) as u8),
        '\u{3000}' => ' ',
        // In Chinese and Japanese mode, the key for a decimal point gives this.
        '。' => '.',
        _ => c,
    };
    text.chars().map(narrow).collect()
}

/// Whether a character outside quotes only separates words, or is invisible.
pub(crate) fn is_space(c: char) -> bool {
    c.is_whitespace() || is_invisible(c)
}

/// Marks that web pages and word processors leave in a text: byte order, soft hyphens, directions.
pub(super) fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}
