//! What a put dropped from the siblings that it replaced, by the comparison of the merge table.

use std::rc::Rc;

use super::ancestry::Ancestry;
use super::comparison::Comparison;
use super::draft::{Draft, Start};
use super::effects::{Change, Edit, loss};
use super::lists::List;
use super::prose::words;
use super::row::{Cell, MergeRow, RowKind};

/// So many lists are compared in their other ways, each of which needs a new table.
const MOST_LISTS: usize = 4;

/// A sentence for each loss, if this value replaces the siblings.
pub fn dropped_by(ancestry: &Rc<Ancestry>, value: &str) -> Vec<String> {
    if ancestry.siblings.len() < 2 {
        return Vec::new();
    }
    let draft = Draft::default().starting(Start::Typed(value.into()));
    let table = Comparison::of(ancestry, &draft, false);
    let mut lost = table.lost_changes(&draft);
    // The run does not record how the user matched a list, so any matching may account for it.
    let is_complete = |list: &&List| {
        list.offered.iter().filter(|matching| **matching != list.matching).any(|matching| {
            let draft = draft.matching(&list.label, matching.clone());
            let table = Comparison::of(ancestry, &draft, false);
            let same = table.lists().iter().find(|other| other.label == list.label);
            same.is_some_and(|same| !has_any(&table.lost_changes(&draft), same))
        })
    };
    let doubtful = table.lists().iter().filter(|list| has_any(&lost, list)).take(MOST_LISTS);
    for list in doubtful.filter(is_complete).collect::<Vec<_>>() {
        lost[list.rows.clone()].fill(Vec::new());
    }
    let mut sentences = lost.concat();
    for (row, result) in table.rows().iter().zip(table.results(&draft)) {
        let Some(result) = result else { continue };
        sentences.extend(table.verdict(row, &result).miscount);
        let is_shared = (0..ancestry.siblings.len()).all(|column| row.has(column));
        if result.is_none() && is_shared && table.changes(row).is_empty() {
            sentences.push(format!("{} is dropped.", row.subject()));
        }
    }
    sentences.dedup();
    sentences
}

fn has_any(lost: &[Vec<String>], list: &List) -> bool {
    lost[list.rows.clone()].iter().any(|sentences| !sentences.is_empty())
}

impl Comparison {
    /// For each row, the changes that its result lacks.
    fn lost_changes(&self, draft: &Draft) -> Vec<Vec<String>> {
        let lost = |(row, result): (&MergeRow, Option<Cell>)| {
            let Some(result) = result else { return Vec::new() };
            let mut verdict = self.verdict(row, &result);
            // The table shows what a value of the user's own replaces, but a result has to say it.
            if verdict.own.is_some() && verdict.miscount.is_none() {
                let changes = self.changes(row);
                let absent = changes.iter().filter(|change| !includes(row, &result, change));
                verdict.losses.extend(absent.map(|change| loss(row, change)));
            }
            verdict.losses.into_iter().map(|loss| loss.sentence).collect()
        };
        self.rows().iter().zip(self.results(draft)).map(lost).collect()
    }
}

/// Whether a result that no sibling has still accounts for a change: it has all of its words.
fn includes(row: &MergeRow, result: &Cell, change: &Change) -> bool {
    if change.edit == Edit::Removed {
        return row.kind == RowKind::Words;
    }
    let [result, changed] =
        [result, &row.cells[change.column]].map(|cell| words(cell.as_deref().unwrap_or_default()));
    changed.iter().all(|word| result.iter().any(|kept| kept.trim() == word.trim()))
}
