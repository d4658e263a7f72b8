//! Splits a text of the tour into words, versions and terms of the glossary.

/// Encloses the name of a version.
pub(super) const VERSION: char = '`';
/// Follows that name if the value is shown too.
pub(super) const VALUE: char = '…';

/// Encloses a term of the glossary. A text marks only the terms that it introduces.
const TERM: char = '*';

/// A part of a text.
#[derive(Debug, PartialEq)]
pub enum Piece<'a> {
    /// Plain words.
    Words(&'a str),
    /// A term of the glossary.
    Term(&'a str),
    /// The name of a version, whether its value is shown, and what follows on the same line.
    Version(&'a str, bool, &'a str),
}

/// A text whose formulas stay on one line.
pub fn unbroken(text: &str) -> String {
    ['+', '=', '>', '≤'].iter().fold(text.into(), |text: String, sign| {
        text.replace(&format!(" {sign} "), &format!("\u{a0}{sign}\u{a0}"))
    })
}

/// The parts of a text.
pub fn pieces(mut text: &str) -> Vec<Piece<'_>> {
    let mut all = Vec::new();
    while let Some(at) = text.find([TERM, VERSION]) {
        let mark = &text[at..=at];
        let Some((name, after)) = text[at + 1..].split_once(mark) else { break };
        let (piece, after) = if mark.starts_with(TERM) {
            (Piece::Term(name), after)
        } else {
            let (attached, after) = after.split_at(after.find(' ').unwrap_or(after.len()));
            (Piece::Version(name.trim_end_matches(VALUE), name.ends_with(VALUE), attached), after)
        };
        all.extend([Piece::Words(&text[..at]), piece]);
        text = after;
    }
    all.push(Piece::Words(text));
    all
}

#[cfg(test)]
mod tests {
    use super::Piece::{Term, Version, Words};
    use super::*;

    #[test]
    fn marked_terms_are_linked_and_a_version_keeps_its_clock() {
        assert_eq!(
            pieces("*Hints*, a hint: `B…`\u{a0}[n1:2] é*"),
            [
                Words(""),
                Term("Hints"),
                Words(", a hint: "),
                Version("B", true, "\u{a0}[n1:2]"),
                Words(" é*")
            ]
        );
        assert_eq!(unbroken("if R + W > N holds").split(' ').count(), 3);
    }
}
