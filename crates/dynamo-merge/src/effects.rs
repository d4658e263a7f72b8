//! What each sibling changed since the common ancestor, and which of those changes a result lacks.

use dynamo_core::ClientId;
use itertools::Itertools;

use super::comparison::Comparison;
use super::numbers::{are_equal, number, sum};
use super::row::{Cell, MergeRow, RowKind, shortened};

/// How a sibling came to its cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Edit {
    /// The ancestor lacked it.
    Added,
    /// The ancestor had it.
    Removed,
    /// The ancestor had another value.
    Changed,
    /// There is no ancestor to compare with.
    Written,
}

/// A sibling's change in a row.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Change {
    /// The sibling.
    pub column: usize,
    /// What it did.
    pub edit: Edit,
    /// Who made it, perhaps some versions before the sibling.
    pub author: ClientId,
    pub(super) before: Cell,
}

impl Change {
    /// By how much it changed a number, with the sign.
    pub(crate) fn step(&self, row: &MergeRow) -> Option<String> {
        let step = sum(&[(1, number(&row.cells[self.column])?), (-1, number(&self.before)?)])?;
        Some(step.strip_prefix('-').map_or_else(|| format!("+{step}"), |it| format!("−{it}")))
    }
}

/// A change that a row's result lacks.
#[derive(Clone, Debug, PartialEq)]
pub struct Loss {
    /// What is lost.
    pub sentence: String,
    /// The sibling that has the change.
    pub column: usize,
    /// The label for choosing it.
    pub remedy: String,
}

/// What there is to say about a row's result.
#[derive(Debug, Default)]
pub struct RowVerdict {
    /// What it loses or brings back.
    pub losses: Vec<Loss>,
    /// Whether it is the sum of the changes.
    pub is_total: bool,
    /// What it loses if the number is a counter. Adding up the changes is the remedy.
    pub miscount: Option<String>,
    /// The result, if it is another value that no sibling has.
    pub own: Option<String>,
}

impl Comparison {
    /// The cells of the latest common ancestors of two siblings.
    pub(super) fn bases<'a>(
        &self,
        row: &'a MergeRow,
        one: usize,
        other: usize,
    ) -> impl Iterator<Item = &'a Cell> {
        let bases = self.ancestry.bases[one][other].iter();
        bases.filter_map(|it| Some(&row.cells[self.column(*it)?]))
    }

    /// The changes in a row. Without the ancestor, whatever a sibling has may be a change.
    pub(crate) fn changes(&self, row: &MergeRow) -> Vec<Change> {
        let siblings = &row.cells[..self.ancestry.siblings.len()];
        let is_agreed = siblings.iter().all_equal();
        // Most of many siblings have the same cell, and so the same rivals.
        let mut last: Option<(&Cell, Vec<usize>)> = None;
        let mut changes = Vec::new();
        for column in self.options(row) {
            let cell = &row.cells[column];
            last.take_if(|(of, _)| *of != cell);
            let is_rival = |other: &Cell| is_agreed || !row.agree(other, cell);
            let (_, rivals) =
                last.get_or_insert_with(|| (cell, siblings.iter().positions(is_rival).collect()));
            changes.extend(self.change(row, column, rivals, is_agreed));
        }
        changes
    }

    fn change(
        &self,
        row: &MergeRow,
        column: usize,
        rivals: &[usize],
        is_agreed: bool,
    ) -> Option<Change> {
        let (cell, mut before, mut is_blind) = (&row.cells[column], None, false);
        for &other in rivals.iter().filter(|other| **other != column) {
            let bases = || self.bases(row, column, other);
            match bases().find(|it| !row.agree(it, cell)) {
                Some(base) => before = before.max(Some(base)),
                None if bases().next().is_none() => is_blind = true,
                None if is_agreed => {}
                // The other side has seen this value and replaced it.
                None => return None,
            }
        }
        let is_empty = |it: &Cell| it.as_ref().is_none_or(|it| row.is_editable() && it.is_empty());
        let edit = match before {
            Some(before) if is_empty(before) && is_empty(cell) => return None,
            Some(_) if is_empty(cell) => Edit::Removed,
            Some(before) if is_empty(before) => Edit::Added,
            Some(_) => Edit::Changed,
            None if is_blind && !is_empty(cell) => Edit::Written,
            None if is_blind && row.is_key() => Edit::Removed,
            None => return None,
        };
        let mut origin = self.ancestry.sibling(column);
        let has_it = |it: &&usize| self.column(**it).is_some_and(|it| row.cells[it] == *cell);
        while let Some(parent) = origin.parents.iter().find(has_it).filter(|_| before.is_some()) {
            origin = &self.ancestry.versions[*parent];
        }
        Some(Change { column, edit, author: origin.put.client, before: before.cloned().flatten() })
    }

    /// Judges the result of a row.
    pub fn verdict(&self, row: &MergeRow, result: &Cell) -> RowVerdict {
        let total = number(result).and_then(|it| Some(are_equal(it, &self.total(row)?)));
        let mut verdict = RowVerdict { is_total: total == Some(true), ..RowVerdict::default() };
        verdict.miscount = self.miscount(row, result).filter(|_| total == Some(false));
        let is_result = |column: usize| row.agree(&row.cells[column], result);
        if result.is_some() && !verdict.is_total && !self.options(row).into_iter().any(is_result) {
            let value = quote(row, result).filter(|_| row.is_editable());
            verdict.own = Some(value.unwrap_or_else(|| row.subject()));
            return verdict;
        }
        for change in self.changes(row).iter().filter(|it| !is_result(it.column)) {
            let loss = loss(row, change);
            let is_said = verdict.losses.iter().any(|it| it.sentence == loss.sentence);
            // Taking the other number would only lose this one.
            let is_counted = total.is_some() && change.step(row).is_some();
            // Words that were removed stay removed if the key is deleted.
            let is_gone = change.edit == Edit::Removed && result.is_none();
            verdict.losses.extend((!is_said && !is_counted && !is_gone).then_some(loss));
        }
        verdict
    }
}

fn quote(row: &MergeRow, cell: &Cell) -> Option<String> {
    let text = row.show(cell).filter(|_| row.kind != RowKind::Item)?;
    Some(format!("“{}”", shortened(&text)))
}

pub(super) fn loss(row: &MergeRow, change: &Change) -> Loss {
    let (who, subject) = (change.author, row.subject());
    let new = quote(row, &row.cells[change.column]);
    let sentence = match (change.edit, new) {
        (Edit::Removed, _) if row.is_key() => {
            format!("The key comes back, although {who} deleted it.")
        }
        (Edit::Removed, _) => {
            let words = quote(row, &change.before).filter(|_| row.kind == RowKind::Words);
            format!("{} comes back, although {who} removed it.", words.unwrap_or(subject))
        }
        _ if row.is_key() => format!("{who}’s value is lost."),
        (Edit::Written, Some(new)) if row.label.is_empty() => format!("{who}’s {new} is dropped."),
        (Edit::Written, Some(new)) => format!("{who}’s {new} for {subject} is dropped."),
        (Edit::Written, None) => format!("{subject} is dropped from {who}’s version."),
        (Edit::Added, new) => {
            let words = new.filter(|_| row.kind == RowKind::Words);
            format!("{} is lost, although {who} added it.", words.unwrap_or(subject))
        }
        (Edit::Changed, new) => {
            format!(
                "{who}’s change of {subject} to {} is lost.",
                new.as_deref().unwrap_or("nothing")
            )
        }
    };
    let remedy = match change.edit {
        Edit::Removed if row.is_key() => "Delete it".into(),
        Edit::Removed => "Leave it out".into(),
        Edit::Written | Edit::Added | Edit::Changed => format!("Use {who}’s"),
    };
    Loss { sentence, column: change.column, remedy }
}
