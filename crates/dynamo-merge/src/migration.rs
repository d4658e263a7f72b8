//! Applies the choices that an earlier release stored to the rows of today's table.

use std::rc::Rc;

use itertools::Itertools;

use super::ancestry::Ancestry;
use super::comparison::Comparison;
use super::draft::Draft;
use super::fingerprint;
use super::lists::Content;
use super::plain::{ITEMS, WORDS};
use super::row::{MergeRow, RowKind};
use crate::json::{Matching, Notation, unquoted};

/// The draft with the same choices. One of this release is returned as it is.
pub fn migrated(draft: &Draft, ancestry: &Rc<Ancestry>, is_exercise: bool) -> Draft {
    if draft.rows.is_empty() || draft.has_switched_views {
        return draft.clone();
    }
    let applied =
        |draft: &Draft| count_applied(draft, &Comparison::of(ancestry, draft, is_exercise));
    let applied_today = applied(draft);
    if applied_today == draft.rows.len() {
        return draft.clone();
    }
    let translated = in_released_rows(draft, ancestry, is_exercise);
    if has_row_indices(draft) || applied(&translated) > applied_today {
        translated
    } else {
        draft.clone()
    }
}

/// The draft for the table of 0.3.0, into which the choices of earlier releases are translated.
fn in_released_rows(draft: &Draft, ancestry: &Rc<Ancestry>, is_exercise: bool) -> Draft {
    let compare = |draft: &Draft| Comparison::of(ancestry, draft, is_exercise);
    let mut draft = Draft { keeps_released_rows: true, ..draft.clone() };
    let table = compare(&draft);
    if count_applied(&draft, &table) == draft.rows.len() {
        return draft;
    }
    if let Some(matching) = released_matching(&draft, &table) {
        let with_old_matching = draft.matching("", matching);
        if has_row_indices(&draft)
            || count_applied(&draft, &compare(&with_old_matching)) > count_applied(&draft, &table)
        {
            draft = with_old_matching;
        }
    }
    replace_row_indices(&mut draft, ancestry);
    let table = compare(&draft);
    with_whole_items(draft, &table)
}

fn count_applied(draft: &Draft, table: &Comparison) -> usize {
    table.rows().iter().filter(|row| draft.choice(row).is_some()).count()
}

/// How releases up to 0.2.6 compared a plain text without being told, if it differs from 0.3.0.
fn released_matching(draft: &Draft, table: &Comparison) -> Option<Matching> {
    let list = table.lists().iter().find(|list| list.content == Content::Text)?;
    if draft.matchings.iter().any(|(label, _)| *label == list.label) {
        return None;
    }
    let values = siblings(table).flatten().chain(draft.typed()).collect_vec();
    let is_list = values.iter().all(|text| Notation::is_plain_list(text))
        && values.iter().any(|text| released_items(text).len() > 1);
    let matching = if is_list { ITEMS } else { WORDS };
    (matching != list.matching).then_some(matching)
}

/// The first releases stored row numbers in place of IDs. A number that may now mean another row
/// gets an ID that no row has, so its typed text is still shown.
fn replace_row_indices(draft: &mut Draft, ancestry: &Rc<Ancestry>) {
    let numbered = Draft { hides_ancestor: false, ..draft.clone() };
    let table = Comparison::of(ancestry, &numbered, false).table;
    for (id, _) in draft.rows.iter_mut().filter(|it| is_row_index(it.0)) {
        let row = table.rows.get(*id as usize).filter(|_| (*id as usize) < table.lists.unchanged);
        *id = row.map_or(u64::MAX - *id, |it| it.id);
    }
}

fn has_row_indices(draft: &Draft) -> bool {
    draft.rows.iter().any(|(id, _)| is_row_index(*id))
}

fn is_row_index(id: u64) -> bool {
    id <= u64::from(u16::MAX)
}

/// Releases up to 0.2.6 had one row for `milk 0` and one for `5 l`. The item takes over their choice.
fn with_whole_items(mut draft: Draft, table: &Comparison) -> Draft {
    if !table.lists().iter().any(|list| list.content == Content::Text) {
        return draft;
    }
    let old_items =
        siblings(table).map(|text| released_items(text.unwrap_or_default())).collect_vec();
    for row in table.rows().iter().filter(|row| row.kind == RowKind::Item) {
        if draft.choice(row).is_some() {
            continue;
        }
        let ids = released_ids(row, &old_items);
        let is_orphan = |id: &u64| ids.contains(id) && table.rows().iter().all(|it| it.id != *id);
        if let Some((id, _)) = draft.rows.iter_mut().find(|(id, _)| is_orphan(id)) {
            *id = row.id;
        }
    }
    draft
}

/// The IDs of those pieces of an item that exactly the siblings with the item have.
fn released_ids(row: &MergeRow, siblings: &[Vec<&str>]) -> Vec<u64> {
    let cells = &row.cells[..siblings.len()];
    let mut pieces = released_items(&row.name);
    pieces.retain(|piece| {
        siblings.iter().zip(cells).all(|(items, cell)| items.contains(piece) == cell.is_some())
    });
    let id = |piece| fingerprint::of_row(&unquoted(piece), cells, &Default::default());
    pieces.into_iter().map(id).collect()
}

fn released_items(text: &str) -> Vec<&str> {
    Notation::Commas.entries(text).iter().flatten().map(|entry| entry.value).collect()
}

fn siblings(table: &Comparison) -> impl Iterator<Item = Option<&str>> {
    let ancestry = &table.ancestry;
    ancestry.siblings.iter().map(|at| ancestry.versions[*at].value.as_deref())
}
