//! Splits a text of the tour into words, versions and terms of the glossary.

/// Encloses the name of a version.
pub(super) const VERSION: char = '`';
/// Follows that name if the value is shown too.
pub(super) const VALUE: char = '…';

/// The terms that are linked. A longer one comes before those that it contains.
const TERMS: &str = "sloppy quorum,strict quorum,quorum,hinted handoff,hint,coordinator,\
    preference list,replica,fallback,context,sibling,vector clock,last write wins,stale read,\
    network partition,read repair,anti-entropy,merkle tree,consistent hashing,virtual node,token,\
    gossip,eventual consistency";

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

/// The parts of a text. Each term is linked once, so `linked` collects those of a whole stop.
pub fn pieces<'a>(mut text: &'a str, linked: &mut Vec<&'static str>) -> Vec<Piece<'a>> {
    let (mut all, mut at) = (Vec::new(), 0);
    while at < text.len() {
        let rest = &text[at..];
        let (piece, after) = if let Some((name, after)) =
            rest.strip_prefix(VERSION).and_then(|it| it.split_once(VERSION))
        {
            let (attached, after) = after.split_at(after.find(' ').unwrap_or(after.len()));
            (Piece::Version(name.trim_end_matches(VALUE), name.ends_with(VALUE), attached), after)
        } else if let Some((term, length)) = term(rest) {
            if linked.contains(&term) {
                at += length;
                continue;
            }
            linked.push(term);
            (Piece::Term(&rest[..length]), &rest[length..])
        } else {
            at += rest.find(' ').map_or(rest.len(), |space| space + 1);
            continue;
        };
        all.extend([Piece::Words(&text[..at]), piece]);
        (text, at) = (after, 0);
    }
    all.push(Piece::Words(text));
    all
}

/// The term with which a text begins, and its length there.
fn term(text: &str) -> Option<(&'static str, usize)> {
    TERMS.split(',').find_map(|term| {
        let (start, rest) = text.split_at_checked(term.len())?;
        let rest = rest.strip_prefix('s').unwrap_or(rest);
        (start.eq_ignore_ascii_case(term) && !rest.starts_with(char::is_alphabetic))
            .then_some((term, text.len() - rest.len()))
    })
}

#[cfg(test)]
mod tests {
    use super::Piece::{Term, Version, Words};
    use super::*;

    #[test]
    fn whole_terms_are_linked_once_and_a_version_keeps_its_clock() {
        assert_eq!(
            pieces("Hints, a hint, replication: `B…`\u{a0}[n1:2] é", &mut Vec::new()),
            [
                Words(""),
                Term("Hints"),
                Words(", a hint, replication: "),
                Version("B", true, "\u{a0}[n1:2]"),
                Words(" é")
            ]
        );
        assert_eq!(unbroken("if R + W > N holds").split(' ').count(), 3);
        TERMS.split(',').for_each(|it| assert!(dynamo_lessons::term(it).is_some(), "{it}"));
    }
}
