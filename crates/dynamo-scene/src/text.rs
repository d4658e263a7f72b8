//! Text on the stage. Scenes are computed without fonts, so widths are estimates for a wide
//! sans-serif face.

use crate::shape::{Anchor, Point, Shape};

/// Widths are for bold text; this factor gives those of regular text.
pub(crate) const REGULAR: f64 = 0.9;
/// The smallest font size. Where text does not fit, less of it is shown.
pub(crate) const SMALLEST: f64 = 12.0;

/// The width of a character as a fraction of the font size.
fn advance(c: char) -> f64 {
    match c {
        ' ' | ',' | '.' | '\'' | 'i' | 'j' | 'l' | 'I' => 0.34,
        ':' | ';' | '[' | ']' | '(' | ')' | '-' | '·' | 'f' | 'r' | 't' => 0.47,
        '"' | '\u{2002}' => 0.53,
        'm' | 'w' | 'M' | 'W' | '%' | '@' | '…' => 1.04,
        'a'..='z' | '0'..='9' | 'à'..='ÿ' | '{' | '}' | '–' => 0.7,
        '\u{300}'..='\u{36f}' | '\u{200b}'..='\u{200f}' | '\u{2066}'..='\u{2069}' => 0.0,
        '\0'..='\u{7ff}' | '✓' | '✗' | '−' => 0.82,
        // Symbols and emoji.
        '\u{2190}'..='\u{2bff}' | '\u{10000}'.. => 1.4,
        _ => 1.12,
    }
}

/// The width of a bold text at a font size.
pub fn text_width(text: &str, size: f64) -> f64 {
    text.chars().map(advance).sum::<f64>() * size
}

/// As much of a text as fits a width, on one line, with an ellipsis if it is cut.
pub fn fitted(text: &str, size: f64, width: f64) -> String {
    let (mut line, mut left, mut cut) = (String::new(), width / size + 1e-9, 0);
    for c in text.chars().map(|c| if c.is_control() { ' ' } else { c }) {
        left -= advance(c);
        if left < 0.0 {
            line.truncate(cut);
            line.push('…');
            break;
        }
        line.push(c);
        if left >= advance('…') {
            cut = line.len();
        }
    }
    line
}

/// A text as a first line that fits a width, and the rest. It is broken between words, or else
/// after a sign that joins two. None if it would have to break inside a word.
pub(crate) fn wrapped(text: &str, size: f64, width: f64) -> Option<(&str, &str)> {
    let mut left = width / size;
    let mut word = None;
    let mut joint = None;
    for (at, c) in text.char_indices() {
        left -= advance(c);
        if left < 0.0 && c != ' ' {
            let splits_word = text[..at].ends_with(is_in_word) && (is_in_word(c) || c == '…');
            let (first, rest) = text.split_at(word.or(joint).or((!splits_word).then_some(at))?);
            return Some((first.trim_end(), rest.trim_start()));
        }
        if matches!(c, ' ' | ',') || word.is_none() && c == ':' && text[..at].ends_with('"') {
            word = Some(at + 1);
        } else if "+-/_.:;=&|@".contains(c) {
            joint = Some(at + 1);
        }
    }
    Some((text, ""))
}

/// A text as lines that fit a width. A word that is wider has a line of its own.
pub fn wrapped_lines(text: &str, size: f64, width: f64) -> Vec<&str> {
    let mut lines = Vec::new();
    let mut rest = text;
    while !rest.is_empty() {
        let broken = wrapped(rest, size, width).filter(|(line, _)| !line.is_empty());
        let (line, after) = broken.or_else(|| rest.split_once(' ')).unwrap_or((rest, ""));
        lines.push(line);
        rest = after;
    }
    lines
}

/// Chinese and Japanese, whose characters begin at U+2E80, break anywhere.
fn is_in_word(c: char) -> bool {
    c < '\u{2e80}' && c.is_alphanumeric()
}

/// A name within a width. Where `n12` or `c12` is too long it becomes `12`.
pub(crate) fn fitted_name(name: &str, size: f64, width: f64) -> String {
    let number = name.strip_prefix(['n', 'c']).filter(|rest| rest.parse::<u16>().is_ok());
    match (number, fitted(name, size, width)) {
        (Some(number), text) if text != name || width < 2.0 * size => number.into(),
        // An initial says more than an ellipsis.
        (_, text) if text.chars().count() <= 2 && text != name => name.chars().take(1).collect(),
        (_, text) => text,
    }
}

pub(crate) fn starting(at: Point, text: String, size: f64) -> Shape {
    Shape::Text { at, text, size, anchor: Anchor::Start }
}

pub(crate) fn ending(at: Point, text: String, size: f64) -> Shape {
    Shape::Text { at, text, size, anchor: Anchor::End }
}

pub(crate) fn centred(at: Point, text: String, size: f64) -> Shape {
    Shape::Text { at, text, size, anchor: Anchor::Middle }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_cut_by_width_and_not_by_length() {
        assert_eq!(fitted("cart", 10.0, 40.0), "cart");
        assert_eq!(fitted("🛒购物车", 10.0, 40.0), "🛒购…");
        assert_eq!(fitted("a\nb", 10.0, 40.0), "a b");
    }

    #[test]
    fn a_line_never_breaks_inside_a_word() {
        assert_eq!(wrapped("milk, tea", 10.0, 70.0), Some(("milk, tea", "")));
        assert_eq!(wrapped("milk, tea, jam, ham", 10.0, 70.0), Some(("milk, tea,", "jam, ham")));
        assert_eq!(wrapped("pizza+sushi", 10.0, 70.0), Some(("pizza+", "sushi")));
        assert_eq!(wrapped("牛奶和鸡蛋", 10.0, 40.0), Some(("牛奶和", "鸡蛋")));
        assert_eq!(wrapped("unpronounceable", 10.0, 40.0), None);
    }
}
