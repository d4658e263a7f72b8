//! What each sibling changed since the common ancestor, and which of those changes a result lacks.

use dynamo_core::ClientId;
use dynamo_scene::json::Matching;

use super::comparison::Comparison;
use super::draft::Choice;
use super::prose::has_edit;
use super::row::{Cell, Kind, Row, shortened};

/// How a sibling came to its cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edit {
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
pub struct Change {
    /// The sibling.
    pub column: usize,
    /// What it did.
    pub edit: Edit,
    /// Who made it, perhaps some versions before the sibling.
    pub author: ClientId,
    before: Cell,
}

/// A consequence of a row's result.
#[derive(Clone, Debug, PartialEq)]
pub struct Effect {
    /// A few words for the row.
    pub tag: String,
    /// The same in full.
    pub sentence: String,
    /// The choice that avoids it, with a label.
    pub remedy: (String, Choice),
}

impl Comparison {
    /// The cells of the latest common ancestors of two siblings.
    fn bases<'a>(&self, row: &'a Row, one: usize, other: usize) -> Vec<&'a Cell> {
        let bases = self.ancestry.bases[one][other].iter();
        bases.filter_map(|it| Some(&row.cells[self.column(*it)?])).collect()
    }

    /// The changes in a row. Without the ancestor, whatever a sibling has may be a change.
    pub fn changes(&self, row: &Row, has_ancestor: bool) -> Vec<Change> {
        self.options(row).into_iter().filter_map(|it| self.change(row, it, has_ancestor)).collect()
    }

    fn change(&self, row: &Row, column: usize, has_ancestor: bool) -> Option<Change> {
        let (cell, mut before, mut is_blind) = (&row.cells[column], None, false);
        let siblings = &row.cells[..self.ancestry.siblings.len()];
        let is_agreed = siblings.iter().all(|it| it == cell);
        let is_edit = |base: &&&Cell| match (row.kind, base, cell) {
            // Other rows report added and removed items.
            (Kind::Order, Some(base), Some(cell)) => base != cell && base.len() == cell.len(),
            _ => **base != cell,
        };
        let is_rival = |it: &usize| *it != column && (is_agreed || siblings[*it] != *cell);
        for other in (0..siblings.len()).filter(is_rival) {
            let bases = if has_ancestor { self.bases(row, column, other) } else { Vec::new() };
            match bases.iter().find(is_edit) {
                Some(base) => before = before.max(Some(*base)),
                None if bases.is_empty() => is_blind = true,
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

    /// If two siblings moved a number the same way: its value with every step, and whether it rose.
    fn count(&self, row: &Row) -> Option<(String, bool)> {
        // Larger numbers would lose digits. `str::parse` would add a second parser to the page.
        let number =
            |it: &Cell| serde_json::from_str(it.as_ref()?).ok().filter(|it: &f64| it.abs() < 1e15);
        let heirs = &self.ancestry.common.as_ref().filter(|_| row.is_editable())?.1;
        let mut columns = self.options(row);
        columns.retain(|it| row.has(*it) && heirs.contains(&self.ancestry.siblings[*it]));
        let (mut total, mut rose) = (0.0, None);
        for (at, &one) in columns.iter().enumerate() {
            let (mine, mut latest) = (number(&row.cells[one])?, (0, 0.0));
            for &other in &columns[..at] {
                let version = *self.ancestry.bases[one][other].first()?;
                let base = number(&row.cells[self.column(version)?])?;
                if (mine - base) * (number(&row.cells[other])? - base) > 0.0 {
                    let step = (mine - base).abs().max((number(&row.cells[other])? - base).abs());
                    if !may_count(&row.label, base, step) {
                        return None;
                    }
                    rose = rose.max(Some(mine > base));
                }
                if version >= latest.0 {
                    latest = (version, base);
                }
            }
            total += mine - latest.1;
        }
        let decimals =
            row.cells.iter().filter_map(|it| Some(it.as_ref()?.split_once('.')?.1.len()));
        Some((format!("{total:.*}", decimals.max().unwrap_or(0)), rose?))
    }

    /// What a row loses or brings back with this result.
    pub fn effects(&self, row: &Row, result: &Cell, has_ancestor: bool) -> Vec<Effect> {
        let mut effects: Vec<Effect> = Vec::new();
        let mut changes = self.changes(row, has_ancestor);
        if let Some(((total, rose), result)) = self.count(row).zip(result.as_ref()) {
            let [moved, step] =
                if rose { ["raised", "an increment"] } else { ["lowered", "a decrement"] };
            let sides = if changes.len() > 2 { "Several sides" } else { "Both sides" };
            if has_ancestor && result.trim() == total {
                changes.retain(|it| it.edit != Edit::Changed);
            } else if has_ancestor {
                effects.push(Effect {
                    tag: format!("{total} if a counter"),
                    sentence: format!(
                        "{sides} {moved} {}. If it is a counter, keeping one side loses {step}.",
                        row.subject()
                    ),
                    remedy: (format!("Use {total}"), Choice::Typed(total)),
                });
            }
        }
        // A typed text can combine the edits of both sides.
        let is_typed = !row.cells[..self.ancestry.siblings.len()].contains(result);
        let is_prose = row.kind == Kind::Words || row.kind == Kind::String && is_typed;
        for change in changes {
            let cell = &row.cells[change.column];
            let [now, before, after] =
                [result, &change.before, cell].map(|it| it.as_deref().unwrap_or(""));
            if cell != result && !(is_prose && result.is_some() && has_edit(now, before, after)) {
                let effect = loss(row, &change);
                let is_said = effects.iter().any(|it| it.sentence == effect.sentence);
                // Words that were removed stay removed if the key is deleted.
                let is_gone = change.edit == Edit::Removed && result.is_none();
                effects.extend((!is_said && !is_gone).then_some(effect));
            }
        }
        effects
    }
}

/// Whether a number with this name, which a sibling moved by a step, is plausibly a counter.
fn may_count(label: &str, value: f64, step: f64) -> bool {
    const COUNTERS: &str = "count counter total sum qty quantity amount balance stock score points views likes votes hits";
    const OTHERS: &str = "at on ts time timestamp date year month day hour updated modified expires id port zip code \
        version status price rating lat lon lng latitude longitude x y";
    // From here on, a number may well be a date such as 20260501, or a Unix time.
    const DATES: f64 = 1e7;
    Matching::is_called(label, COUNTERS)
        || !Matching::is_called(label, OTHERS) && value.abs() < DATES && step <= 100.0
}

fn loss(row: &Row, change: &Change) -> Effect {
    let (who, subject) = (change.author, row.subject());
    let quote = |cell| row.show(cell).ok().map(|it| format!("“{}”", shortened(&it)));
    let new = quote(&row.cells[change.column]);
    let sentence = match (change.edit, new) {
        (Edit::Removed, _) if row.is_key() => {
            format!("The key comes back, although {who} deleted it.")
        }
        (Edit::Removed, _) => {
            let words = quote(&change.before).filter(|_| row.kind == Kind::Words);
            format!("{} comes back, although {who} removed it.", words.unwrap_or(subject))
        }
        _ if row.is_key() => format!("{who}’s value is lost."),
        (Edit::Written, Some(new)) => format!("{who}’s {new} for {subject} is dropped."),
        (Edit::Written, None) => format!("{subject} is dropped from {who}’s version."),
        (Edit::Added, new) => {
            let words = new.filter(|_| row.kind == Kind::Words);
            format!("{} is lost, although {who} added it.", words.unwrap_or(subject))
        }
        (Edit::Changed, new) => {
            format!(
                "{who}’s change of {subject} to {} is lost.",
                new.as_deref().unwrap_or("nothing")
            )
        }
    };
    let (tag, remedy) = match change.edit {
        Edit::Removed if row.is_key() => ("comes back".into(), "Delete it".into()),
        Edit::Removed => ("comes back".into(), "Leave it out".into()),
        Edit::Written => (format!("drops {who}’s"), format!("Use {who}’s")),
        Edit::Added | Edit::Changed => (format!("loses {who}’s change"), format!("Use {who}’s")),
    };
    Effect { tag, sentence, remedy: (remedy, Choice::Sibling(change.column)) }
}
