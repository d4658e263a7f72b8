//! From the bytes of a file to text, and from text to lines.

use super::error::ParseError;

/// Reads the bytes of a file: UTF-8, or UTF-16 as some editors and shells save it. Other encodings
/// cannot be told apart, so they are refused with the place of the first letter that is not UTF-8.
pub fn decode(bytes: &[u8]) -> Result<String, ParseError> {
    // A run begins with an ASCII letter, so the place of the zero byte tells the byte order.
    let unit = match bytes {
        [0xff, 0xfe, ..] | [b'\t'..=b'z', 0, ..] => u16::from_le_bytes,
        [0xfe, 0xff, ..] | [0, b'\t'..=b'z', ..] => u16::from_be_bytes,
        _ => {
            let text = std::str::from_utf8(bytes).map_err(|wrong| {
                let (read, rest) = bytes.split_at(wrong.valid_up_to());
                let found = rest.first().map_or(String::new(), |byte| format!("byte 0x{byte:02x}"));
                undecodable(&String::from_utf8_lossy(read), found)
            })?;
            return Ok(text.to_string());
        }
    };
    let (pairs, rest) = bytes.as_chunks::<2>();
    let mut text = String::new();
    for letter in char::decode_utf16(pairs.iter().map(|pair| unit(*pair))) {
        let letter = letter
            .map_err(|half| undecodable(&text, format!("0x{:04x}", half.unpaired_surrogate())))?;
        text.push(letter);
    }
    match rest {
        [] => Ok(text),
        [byte, ..] => Err(undecodable(&text, format!("byte 0x{byte:02x}"))),
    }
}

fn undecodable(read: &str, found: String) -> ParseError {
    let line = read.matches('\n').count() + 1;
    let column = read.rsplit('\n').next().map_or(0, |line| line.chars().count()) + 1;
    ParseError {
        line,
        column,
        found,
        expected: "UTF-8 text (save the file with this encoding)".to_string(),
        meant: None,
        example: None,
    }
}

/// The lines of a text, whichever system saved it. If there are line feeds, other line ends are part
/// of values.
pub fn lines(text: &str) -> Vec<&str> {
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
