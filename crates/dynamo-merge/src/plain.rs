//! Whether plain texts look like lists, like rows of fields or like prose.

use itertools::Itertools;

use super::separators::{Field, Style, grid, lines};
use crate::json::{Matching, is_number};

/// Compares plain texts word by word.
pub(crate) const WORDS: Matching = Matching::Position;
/// Compares them as sets of items. In a text of several lines, each line is an item.
pub const ITEMS: Matching = Matching::Whole;
/// Compares them column by column. Lines are matched by their first fields, which have no name.
pub(crate) const FIELDS: Matching = Matching::Field(String::new());

/// An item of a list has at most this many words. More are probably prose.
const MOST_WORDS: usize = 4;

/// The ways to compare some values, the likeliest first, given their earlier versions.
pub(crate) fn matchings(values: &[&str], earlier: &[&str]) -> Vec<Matching> {
    let versions = [values, earlier].concat();
    let are_items = are_lists(values) && !have_confusable_fields(&versions);
    let mut offered = if are_items { vec![ITEMS, WORDS] } else { vec![WORDS, ITEMS] };
    if have_same_columns(&versions) {
        let rank = if are_rows(&versions, !earlier.is_empty()) { 0 } else { offered.len() };
        offered.insert(rank, FIELDS);
    }
    offered
}

/// Whether Union may read these values as lists, even if each has a single item.
pub(crate) fn can_be_united(values: &[&str], earlier: &[&str]) -> bool {
    // More fields would move those after them into other columns.
    let are_csv_rows = values.iter().all(|text| Style::of(text).has_no_spaced_comma())
        && (matchings(values, earlier)[0] == FIELDS
            || have_confusable_fields(&[values, earlier].concat()));
    values.iter().all(|text| is_list(text)) && !are_csv_rows
}

/// Whether a text is one line of short names or amounts.
fn is_list(text: &str) -> bool {
    !text.contains(char::is_control) && has_short_fields(text)
}

fn are_lists(values: &[&str]) -> bool {
    let has_many =
        |text: &&str| grid(text).iter().flatten().filter(|it| !it.text.is_empty()).count() > 1;
    values.iter().all(|text| is_list(text)) && values.iter().any(has_many)
}

/// Whether CSV lines have equal fields in different columns, which a set would take for one item.
fn have_confusable_fields(versions: &[&str]) -> bool {
    let csv = versions.iter().filter(|text| Style::of(text).has_no_spaced_comma());
    let lines = csv.flat_map(|text| grid(text)).collect_vec();
    // A name in another column has probably moved, but numbers are often equal by chance.
    let numbers = lines.iter().flat_map(|line| line.iter().map(|field| field.text).zip(0..));
    let numbers = numbers.filter(|(text, _)| is_number(text)).sorted_unstable().dedup();
    lines.iter().any(|line| has_repeats(line))
        || numbers.tuple_windows().any(|((one, _), (next, _))| one == next)
}

fn have_same_columns(versions: &[&str]) -> bool {
    let widths = versions.iter().flat_map(|text| grid(text)).map(|line| line.len());
    versions.iter().all(|text| !lines(text).is_empty())
        && widths.dedup().exactly_one().is_ok_and(|width| width > 1)
}

/// Whether texts with the same number of fields have it by design, and not by chance.
fn are_rows(versions: &[&str], has_ancestor: bool) -> bool {
    let are_csv = versions.iter().all(|text| is_csv(text));
    if !are_csv && !versions.iter().all(|text| has_short_fields(text)) {
        return false;
    }
    let is_table = |text: &&str| {
        let grid = grid(text);
        grid.len() > 1 || grid.iter().any(|line| depends_on_position(line))
    };
    // Two carts have the same size if each side added an item, but their ancestor then has not.
    versions.iter().any(is_table) || are_csv && has_ancestor
}

/// Whether a text may be CSV, whose fields can be long and have punctuation.
pub(crate) fn is_csv(text: &str) -> bool {
    Style::of(text).has_no_spaced_comma() && !text.contains(['{', '['])
}

/// Whether a line has a field that means nothing without its position.
fn depends_on_position(line: &[Field<'_>]) -> bool {
    let Some((last, others)) = line.split_last() else { return false };
    // The last field may be empty because a list ends with a comma.
    let has_empty_field = others.iter().any(|field| field.text.is_empty());
    let has_number = is_number(last.text) || others.iter().any(|field| is_number(field.text));
    has_empty_field || has_number || has_repeats(line)
}

fn has_repeats(line: &[Field<'_>]) -> bool {
    line.iter()
        .map(|field| field.text)
        .sorted_unstable()
        .tuple_windows()
        .any(|(one, next)| one == next)
}

/// Whether all fields are names or amounts.
pub(crate) fn has_short_fields(text: &str) -> bool {
    let is_short = |field: &Field<'_>| field.text.split_whitespace().count() <= MOST_WORDS;
    !has_punctuation(text) && grid(text).iter().flatten().all(is_short)
}

/// Whether a text has the punctuation of sentences or code. A decimal point is neither.
pub(crate) fn has_punctuation(text: &str) -> bool {
    let is_decimal_point = |at: usize| text[at + 1..].starts_with(char::is_numeric);
    text.contains(|c| "{}[]()<>\"=:;!?。！？".contains(c))
        || !text.match_indices('.').all(|(at, _)| is_decimal_point(at))
}
