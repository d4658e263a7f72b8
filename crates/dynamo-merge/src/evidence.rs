//! What the ancestor tells about plain texts: whether they are lists of items.
//!
//! A row of fields keeps its length, and each field keeps its column. So the values are items if a
//! field has moved, or if the number of fields or lines has changed.

use itertools::Itertools;

use crate::plain::{has_punctuation, has_short_fields, is_csv};
use crate::replacements::Fork;
use crate::separators::{Style, lines};

/// What the changes since the ancestor show.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Evidence {
    /// The values are lists of items.
    Items,
    /// They may be items as well as fields or numbers.
    Undecided,
    /// No ancestor is visible, the values are prose, or their fields repeat or are empty. The texts
    /// are read by their looks.
    None,
}

/// Judges the siblings by their ancestors. `texts` and `styles` have an entry for each column.
pub(crate) fn weigh(texts: &[Option<&str>], styles: &[Style], forks: &[Fork]) -> Evidence {
    let version = |column: usize| Some(Version { text: texts[column]?, style: styles[column] });
    let columns = forks.iter().flat_map(|fork| fork.sides.map(|side| (fork.base, side)));
    let mut descents = Vec::new();
    for (ancestor, sibling) in columns.sorted_unstable().dedup() {
        if let (Some(ancestor), Some(sibling)) = (version(ancestor), version(sibling)) {
            descents.push([ancestor, sibling]);
        }
    }
    if descents.iter().flatten().any(|version| lines(version.text).len() > 1) {
        weigh_lines(&descents)
    } else {
        weigh_fields(&descents)
    }
}

/// The text of a column, and how its commas are read.
#[derive(Clone, Copy)]
struct Version<'a> {
    text: &'a str,
    style: Style,
}

/// An ancestor, and a sibling that descends from it.
type Descent<'a> = [Version<'a>; 2];

fn weigh_lines(descents: &[Descent<'_>]) -> Evidence {
    let edits = Edit::all(descents, |version| lines(version.text));
    let has_sentences = descents.iter().flatten().any(|version| has_punctuation(version.text));
    // Prose and code are better merged by their words, unless each line stands for itself.
    if has_sentences && !edits.iter().all(Edit::treats_lines_as_items) {
        return Evidence::None;
    }
    verdict(&edits)
}

fn weigh_fields(descents: &[Descent<'_>]) -> Evidence {
    let texts = || descents.iter().flatten().map(|version| version.text);
    let is_prose = !texts().all(has_short_fields) && !texts().all(is_csv);
    let may_have_separator = texts().any(|text| Style::Tight.fields(text).len() > 1);
    if is_prose || !may_have_separator {
        return Evidence::None;
    }
    verdict(&Edit::all(descents, |Version { text, style }| {
        style.fields(text).iter().map(|field| field.text).collect()
    }))
}

fn verdict(edits: &[Edit<'_>]) -> Evidence {
    if edits.iter().any(|edit| edit.before.len() != edit.after.len()) {
        return Evidence::Items;
    }
    // Where fields repeat or are empty, only their columns identify them, so none can have moved.
    if !edits.iter().all(|edit| can_be_a_set(&edit.before) && can_be_a_set(&edit.after)) {
        return Evidence::None;
    }
    if edits.iter().any(Edit::moves_a_part) { Evidence::Items } else { Evidence::Undecided }
}

fn can_be_a_set(parts: &[&str]) -> bool {
    !parts.contains(&"") && parts.iter().sorted_unstable().dedup().count() == parts.len()
}

/// The fields or lines of an ancestor, and those of a sibling that descends from it.
struct Edit<'a> {
    before: Vec<&'a str>,
    after: Vec<&'a str>,
}

impl<'a> Edit<'a> {
    fn all(descents: &[Descent<'a>], split: fn(Version<'a>) -> Vec<&'a str>) -> Vec<Edit<'a>> {
        let edit = |[ancestor, sibling]: &Descent<'a>| Edit {
            before: split(*ancestor),
            after: split(*sibling),
        };
        descents.iter().map(edit).collect()
    }

    /// Whether a part has left its position, and appears in one that had another part.
    fn moves_a_part(&self) -> bool {
        let changed = self.before.iter().zip(&self.after).filter(|(old, new)| old != new);
        let (departed, arrived): (Vec<&str>, Vec<&str>) = changed.unzip();
        departed.iter().any(|part| arrived.contains(part))
    }

    /// Whether it only adds or only removes whole lines, of which none depends on those around it.
    fn treats_lines_as_items(&self) -> bool {
        let is_flat_set = |lines: &[&str]| {
            can_be_a_set(lines) && !lines.iter().any(|line| line.starts_with(char::is_whitespace))
        };
        let only_adds = self.before.iter().all(|line| self.after.contains(line));
        let only_removes = self.after.iter().all(|line| self.before.contains(line));
        is_flat_set(&self.before) && is_flat_set(&self.after) && (only_adds || only_removes)
    }
}
