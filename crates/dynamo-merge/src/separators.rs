//! Which commas of a plain text separate its items or fields.
//!
//! A comma separates, unless it is in a quoted field or between two digits. Between digits, the
//! other commas of the text decide:
//!
//! | The other commas | Example | Reading |
//! |---|---|---|
//! | have a space after them | `tea, milk 0,5 l` | part of the number |
//! | have none | `Ada,36,180` | a separator |
//! | have none, and the number has a word or unit | `tea,milk 0,5 l` | unclear |
//! | are of both kinds | `tea, jam,0,5` | unclear |
//! | do not exist, and the number has a word or unit | `milk 0,5 l` | part of the number |
//! | do not exist | `0,5` | unclear |
//!
//! Digits that cannot be one number, as in `1,2,3`, are never read as one. A header with as many
//! commas as every other line makes them all separators. An unclear comma splits nothing, and no
//! rule settles its row. While the ancestor is visible, a text without other commas is read in the
//! style of its other versions.
//!
//! Grading does not use this rule. It has its own, on which stored results depend.

use itertools::Itertools;

use crate::json::offset;

const COMMAS: [char; 4] = [',', '、', '，', '،'];
/// Signs that make an amount of the number beside them.
const UNITS: [char; 6] = ['$', '€', '£', '¥', '%', '°'];

/// The text between two separators.
pub(crate) struct Field<'a> {
    /// A slice of its line, without the white space around it.
    pub text: &'a str,
    /// Whether it has a comma that may also be a separator.
    pub is_unclear: bool,
}

/// How a text writes the commas that are not between digits.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Style {
    /// It has none.
    Unknown,
    /// `tea, jam`
    Spaced,
    /// `tea,jam`
    Tight,
    /// `tea, jam,oil`
    Mixed,
    /// Tight, under a header that gives the number of fields.
    Headed,
}

#[derive(PartialEq)]
enum Comma {
    Separator,
    InNumber,
    Unclear,
}

impl Style {
    /// The style of a whole value.
    pub(crate) fn of(text: &str) -> Style {
        let mut has_spaced = false;
        let mut has_tight = false;
        for line in lines(text) {
            for comma in commas(line).into_iter().filter(|it| !is_between_digits(line, it)) {
                // A comma at the end of a line looks the same in both styles.
                let Some(next) = after(line, comma).chars().next() else { continue };
                if comma == "," && !next.is_whitespace() {
                    has_tight = true;
                } else {
                    has_spaced = true;
                }
            }
        }
        match (has_spaced, has_tight) {
            (false, false) => Style::Unknown,
            (true, false) => Style::Spaced,
            (true, true) => Style::Mixed,
            (false, true) if has_header(text) => Style::Headed,
            (false, true) => Style::Tight,
        }
    }

    /// The style of a value whose own commas leave some unclear, if `common` clears them all up.
    /// Otherwise its own style.
    pub(crate) fn among(text: &str, common: Option<Style>) -> Style {
        let own = Style::of(text);
        match common {
            Some(common)
                if own == Style::Unknown && !own.is_clear(text) && common.is_clear(text) =>
            {
                common
            }
            _ => own,
        }
    }

    /// The style that a value shows for its other versions, if it has a separator.
    pub(crate) fn shown_by(text: &str) -> Option<Style> {
        let has_separator = grid(text).iter().any(|line| line.len() > 1);
        has_separator.then(|| match Style::of(text) {
            Style::Unknown | Style::Tight | Style::Headed => Style::Tight,
            style @ (Style::Spaced | Style::Mixed) => style,
        })
    }

    fn is_clear(self, text: &str) -> bool {
        lines(text).into_iter().flat_map(|line| self.fields(line)).all(|field| !field.is_unclear)
    }

    /// Whether no separator has a space after it, as in a CSV file.
    pub(crate) fn has_no_spaced_comma(self) -> bool {
        !matches!(self, Style::Spaced | Style::Mixed)
    }

    /// The fields of one line of the value, including empty ones.
    pub(crate) fn fields(self, line: &str) -> Vec<Field<'_>> {
        let mut fields = Vec::new();
        let mut start = 0;
        let mut is_unclear = false;
        for comma in commas(line) {
            match self.read(line, comma) {
                Comma::InNumber => {}
                Comma::Unclear => is_unclear = true,
                Comma::Separator => {
                    let end = offset(line, comma);
                    fields.push(Field { text: trimmed(&line[start..end]), is_unclear });
                    start = end + comma.len();
                    is_unclear = false;
                }
            }
        }
        fields.push(Field { text: trimmed(&line[start..]), is_unclear });
        fields
    }

    fn read(self, line: &str, comma: &str) -> Comma {
        if !is_between_digits(line, comma) {
            return Comma::Separator;
        }
        let digits = digits_around(line, comma);
        let is_number = can_be_one_number(digits);
        let is_amount = has_word_or_unit(line, digits);
        match self {
            Style::Headed => Comma::Separator,
            Style::Tight if !is_amount => Comma::Separator,
            Style::Unknown if !is_amount && !is_number => Comma::Separator,
            Style::Unknown if is_amount && is_number => Comma::InNumber,
            Style::Spaced if is_number => Comma::InNumber,
            _ => Comma::Unclear,
        }
    }
}

/// The lines of a value. A line break at its end begins no line.
pub(crate) fn lines(text: &str) -> Vec<&str> {
    text.trim_end().lines().collect()
}

/// The fields of each line of a value.
pub(crate) fn grid(text: &str) -> Vec<Vec<Field<'_>>> {
    let style = Style::of(text);
    lines(text).into_iter().map(|line| style.fields(line)).collect()
}

/// The commas of a line that are not in a quoted field, as slices of it.
fn commas(line: &str) -> Vec<&str> {
    let mut commas = Vec::new();
    let mut is_quoted = false;
    // Elsewhere a quotation mark is an ordinary character, as in `12" pizza`.
    let mut may_open_quote = true;
    for (at, c) in line.char_indices() {
        if c == '"' && is_quoted {
            is_quoted = false;
            // CSV writes a quotation mark in a quoted field twice.
            may_open_quote = true;
        } else if c == '"' && may_open_quote {
            is_quoted = line[at + 1..].contains('"');
        } else if COMMAS.contains(&c) && !is_quoted {
            commas.push(&line[at..at + c.len_utf8()]);
            may_open_quote = true;
        } else if !c.is_whitespace() {
            may_open_quote = false;
        }
    }
    commas
}

fn has_header(text: &str) -> bool {
    let lines = lines(text);
    let [header, _, ..] = lines[..] else { return false };
    commas(header).iter().all(|comma| !is_between_digits(header, comma))
        && lines.iter().map(|line| commas(line).len()).all_equal()
}

fn is_between_digits(line: &str, comma: &str) -> bool {
    comma == ","
        && before(line, comma).ends_with(char::is_numeric)
        && after(line, comma).starts_with(char::is_numeric)
}

/// The digits on both sides of a comma, with the points and commas among them.
fn digits_around<'a>(line: &'a str, comma: &str) -> &'a str {
    // No number is longer, and a line of digits would otherwise be read once for each comma.
    const LONGEST: usize = 40;
    let belongs = |c: &char| c.is_numeric() || matches!(c, '.' | ',');
    let left = before(line, comma).chars().rev().take(LONGEST).take_while(belongs);
    let right = after(line, comma).chars().take(LONGEST).take_while(belongs);
    let start = offset(line, comma) - left.map(char::len_utf8).sum::<usize>();
    let end = offset(line, comma) + comma.len() + right.map(char::len_utf8).sum::<usize>();
    line[start..end].trim_matches(['.', ','])
}

/// Whether digits are written like `0,5`, `1.000,5` or `1,000,000.5`.
fn can_be_one_number(digits: &str) -> bool {
    [(',', '.'), ('.', ',')].into_iter().any(|(decimal_mark, group_mark)| {
        let (whole, fraction) = digits.split_once(decimal_mark).unwrap_or((digits, ""));
        let mut groups = whole.split(group_mark).skip(1);
        fraction.chars().all(char::is_numeric) && groups.all(|it| it.chars().count() == 3)
    })
}

fn has_word_or_unit(line: &str, digits: &str) -> bool {
    let previous = before(line, digits).trim_end_matches('-');
    let follows_word = previous.ends_with(' ') && !previous.trim_end().is_empty();
    let next = after(line, digits).trim_start();
    follows_word
        || previous.ends_with(UNITS)
        || next.starts_with(char::is_alphabetic)
        || next.starts_with(UNITS)
}

fn before<'a>(line: &'a str, part: &str) -> &'a str {
    &line[..offset(line, part)]
}

fn after<'a>(line: &'a str, part: &str) -> &'a str {
    &line[offset(line, part) + part.len()..]
}

/// An empty result points after the spaces, because a separator is found by the offsets of fields.
fn trimmed(field: &str) -> &str {
    let rest = field.trim_start();
    &rest[..rest.trim_end().len()]
}
