//! One word of a line, with or without quotes, as keyboards and word processors write it.

use super::error::ParseError;
use super::print::is_control;
use super::source::{is_invisible, is_space};

/// One word of a line, with its column.
#[derive(Clone, Debug)]
pub(crate) struct Token {
    /// For comparison with the words of the language: lower case outside quotes.
    pub(crate) text: String,
    /// As it was written: keys, values and names keep their capital letters.
    pub(crate) written: String,
    pub(super) column: usize,
    /// Where a quoted part begins within the text, if it has one.
    pub(super) quoted_from: Option<usize>,
    /// Whether the next word begins with an equals sign.
    pub(super) is_before_sign: bool,
}

impl Token {
    pub(super) fn verbatim(text: String, start: usize) -> Self {
        let (written, column) = (text.clone(), start + 1);
        Token { text, written, column, quoted_from: None, is_before_sign: false }
    }

    /// Whether it is, or begins, NAME=VALUE.
    pub(super) fn is_field(&self) -> bool {
        self.is_before_sign
            || self.text[..self.quoted_from.unwrap_or(self.text.len())].contains('=')
    }

    /// The name of a field; a word that is no field as a whole.
    pub(super) fn name(&self) -> &str {
        self.text.split('=').next().unwrap_or_default()
    }

    /// The value of a field as it was written.
    pub(crate) fn value(&self) -> &str {
        self.written.split_once('=').map_or("", |(_, value)| value)
    }

    /// The two sides of a field as words of their own.
    pub(super) fn sides(&self) -> Option<[Token; 2]> {
        let is_bare = |sign: &usize| self.quoted_from.is_none_or(|from| from > *sign);
        let sign = self.text.find('=').filter(is_bare)?;
        let (name, value) = self.written.split_once('=')?;
        if value.is_empty() && self.quoted_from.is_none() {
            return None;
        }
        let side = |text: &str, written: &str, column| Token {
            text: text.to_string(),
            written: written.to_string(),
            column,
            quoted_from: None,
            is_before_sign: false,
        };
        let column = self.column + name.chars().count() + 1;
        let value = side(&self.text[sign + 1..], value, column);
        Some([side(&self.text[..sign], name, self.column), value])
    }

    /// Appends the next token to this one.
    pub(super) fn join(&mut self, next: Token) {
        let before = self.text.len();
        self.quoted_from = self.quoted_from.or(next.quoted_from.map(|from| before + from));
        self.text.push_str(&next.text);
        self.written.push_str(&next.written);
        self.is_before_sign = next.is_before_sign;
    }
}

/// Whether a word ends here: at a space, or at the comma, semicolon or colon before one.
pub(super) fn is_gap(characters: &[char], at: usize) -> bool {
    let is_space_at = |at: usize| characters.get(at).is_none_or(|c| is_space(*c));
    is_space_at(at) || (",;:".contains(characters[at]) && is_space_at(at + 1))
}

/// Whether this is the comma of a list such as `n1,n2`. Between digits it may be a decimal comma.
pub(super) fn is_list_comma(characters: &[char], at: usize) -> bool {
    characters[at] == ',' && characters.get(at + 1).is_some_and(|next| next.is_alphabetic())
}

/// Reads a put's value that needs no quotes although it is not a word: JSON, or `milk,eggs`.
pub(super) fn read_bare_value(characters: &[char], start: usize) -> Option<(Token, usize)> {
    let rest = &characters[start..];
    let length = if matches!(rest[0], '{' | '[') {
        bracketed_length(rest)?
    } else {
        let length = (0..=rest.len()).find(|at| is_gap(rest, *at))?;
        let word = &rest[..length];
        let is_plain = word.iter().all(|c| *c == ',' || plain(*c).is_some());
        (is_plain && word.contains(&',')).then_some(length)?
    };
    let token = Token::verbatim(rest[..length].iter().collect(), start);
    is_gap(rest, length).then_some((Token { quoted_from: Some(0), ..token }, start + length))
}

/// The length up to the bracket that closes the first one. Those in strings do not count.
fn bracketed_length(characters: &[char]) -> Option<usize> {
    let (mut depth, mut is_string, mut is_escaped) = (0, false, false);
    for (index, character) in characters.iter().enumerate() {
        match character {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            '"' => is_string = !is_string,
            '{' | '[' if !is_string => depth += 1,
            '}' | ']' if !is_string => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return Some(index + 1);
        }
    }
    None
}

/// The characters that can close a quotation, in any of the styles that editors insert.
fn closing(opening: char) -> Option<&'static str> {
    Some(match opening {
        '"' => "\"",
        '\'' => "'",
        '\u{201c}'..='\u{201f}' => "\u{201c}\u{201d}",
        '\u{2018}'..='\u{201b}' => "\u{2018}\u{2019}",
        _ => return None,
    })
}

/// A character outside quotes in its normal form; none if it cannot be part of a word.
fn plain(c: char) -> Option<char> {
    match c {
        '\u{2010}'..='\u{2015}' | '\u{2212}' => Some('-'),
        _ => (c.is_alphanumeric() || "_.+=-%".contains(c)).then_some(c.to_ascii_lowercase()),
    }
}

/// Whether the rest of a word begins with separators and goes on, as in `order:77` or `s3://logs`.
/// At the edge of a word they could be punctuation. Allowing at most three in a row keeps parsing
/// linear.
fn is_inner_separator(rest: &[char]) -> bool {
    let next = rest.iter().take(4).find(|c| !":/@".contains(**c));
    next.is_some_and(|c| plain(*c).is_some())
}

/// A character in an error message; an invisible one by its code.
fn shown(c: char) -> String {
    if is_control(c) { c.escape_unicode().to_string() } else { c.to_string() }
}

/// Reads the token that starts here; also says where it ends.
pub(super) fn read_token(
    line: usize,
    characters: &[char],
    start: usize,
) -> Result<(Token, usize), ParseError> {
    let error = |at: usize, expected: &str| ParseError {
        line,
        column: at + 1,
        found: characters.get(at).map(|c| shown(*c)).unwrap_or_default(),
        expected: expected.to_string(),
        meant: None,
        example: None,
    };
    if characters[start] == '|' {
        return Ok((Token::verbatim("|".into(), start), start + 1));
    }
    let (mut text, mut written) = (String::new(), String::new());
    let mut at = start;
    while let Some(c) = characters.get(at) {
        match plain(*c) {
            Some(plain) => {
                text.push(plain);
                written.push(*c);
            }
            None if is_invisible(*c) => {}
            None if !text.is_empty() && is_inner_separator(&characters[at..]) => {
                text.push(*c);
                written.push(*c);
            }
            None => break,
        }
        at += 1;
    }
    let mut quoted_from = None;
    // An apostrophe within a word opens no quotation.
    let begins = |c: &&char| **c == '"' || text.is_empty() || text.ends_with('=');
    if let Some(closing) = characters.get(at).filter(begins).and_then(|c| closing(*c)) {
        quoted_from = Some(text.len());
        let mut quoted = String::new();
        at += 1;
        loop {
            match characters.get(at) {
                None => return Err(error(at, "a closing quote")),
                Some('"') if closing == "\"" => break at += 1,
                // Nor does it close one.
                Some(c) if closing.contains(*c) && is_gap(characters, at + 1) => break at += 1,
                Some('\\') => {
                    let (c, next) = read_escape(characters, at + 1)
                        .ok_or_else(|| error(at, "a JSON escape, such as \\n or \\u00e9"))?;
                    quoted.push(c);
                    at = next;
                }
                Some(c) => {
                    quoted.push(*c);
                    at += 1;
                }
            }
        }
        text.push_str(&quoted);
        written.push_str(&quoted);
    }
    if is_gap(characters, at) || is_list_comma(characters, at) || characters[at] == '|' {
        let token = Token { text, written, column: start + 1, quoted_from, is_before_sign: false };
        return Ok((token, at));
    }
    let is_digit = |at: usize| characters.get(at).is_some_and(char::is_ascii_digit);
    let is_decimal = characters[at] == ',' && at > start && is_digit(at - 1) && is_digit(at + 1);
    Err(error(
        at,
        if is_decimal {
            "a decimal point, as in 0.05"
        } else {
            "a word of letters, digits and _.+=-, or text in quotes"
        },
    ))
}

fn read_escape(characters: &[char], at: usize) -> Option<(char, usize)> {
    let hex = |at: usize| {
        let digits: String = characters.get(at..at + 4)?.iter().collect();
        u16::from_str_radix(&digits, 16).ok()
    };
    let c = match characters.get(at)? {
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        'b' => '\u{8}',
        'f' => '\u{c}',
        c @ ('"' | '\\' | '/') => *c,
        'u' => {
            let first = hex(at + 1)?;
            if let Some(c) = char::from_u32(first.into()) {
                return Some((c, at + 5));
            }
            if characters.get(at + 5..at + 7)? != ['\\', 'u'] {
                return None;
            }
            let c = char::decode_utf16([first, hex(at + 7)?]).next()?.ok()?;
            return Some((c, at + 11));
        }
        _ => return None,
    };
    Some((c, at + 1))
}
