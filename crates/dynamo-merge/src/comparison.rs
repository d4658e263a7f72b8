//! The value that results from the user's rule and choices.

use std::rc::Rc;

use dynamo_core::Value;
use itertools::Itertools;

use super::ancestry::Ancestry;
use super::draft::{Choice, Draft, Rule, Start};
use super::lists::List;
use super::replacements::Fork;
use super::row::{Cell, MergeRow};
use super::table::{Table, TextRule};

/// Siblings side by side. Their columns are followed by a typed value and by earlier versions.
pub struct Comparison {
    /// What is compared. It has no ancestors if those must not be shown.
    pub ancestry: Rc<Ancestry>,
    pub(super) table: Table,
    pub(super) is_exercise: bool,
    /// The first column of an earlier version.
    earlier: usize,
    /// The column of each version that has one.
    columns: Vec<Option<usize>>,
}

impl Comparison {
    /// Compares siblings and the value that a draft has typed.
    pub fn of(ancestry: &Rc<Ancestry>, draft: &Draft, is_exercise: bool) -> Comparison {
        Comparison::with_rule(ancestry, draft, is_exercise, text_rule(draft))
    }

    /// Compares siblings and the value that a draft has typed, with a given rule for reading plain
    /// texts.
    pub(super) fn with_rule(
        ancestry: &Rc<Ancestry>,
        draft: &Draft,
        is_exercise: bool,
        text_rule: TextRule,
    ) -> Comparison {
        let ancestry = match is_exercise || draft.hides_ancestor {
            true => Rc::new(ancestry.without_past()),
            false => ancestry.clone(),
        };
        let text = |at: &usize| ancestry.versions[*at].value.as_deref();
        let mut texts: Vec<_> = ancestry.siblings.iter().map(text).collect();
        // A text that is too long to put is not worth comparing.
        texts.extend(draft.typed().map(|it| Value::new(it).is_ok().then_some(it)));
        let earlier = texts.len();
        texts.extend(ancestry.earlier.iter().map(text));
        let forks = forks(&ancestry, earlier);
        let table =
            Table::of(&texts, ancestry.siblings.len(), earlier, forks, &draft.matchings, text_rule);
        let mut columns = vec![None; ancestry.versions.len()];
        let siblings = ancestry.siblings.iter().zip(0..);
        for (version, column) in siblings.chain(ancestry.earlier.iter().zip(earlier..)) {
            columns[*version].get_or_insert(column);
        }
        Comparison { table, ancestry, earlier, columns, is_exercise }
    }

    /// The comparison of these versions for another draft, unless it would equal this one.
    pub fn changed_by(&self, draft: &Draft) -> Option<Comparison> {
        let has_typed_column = self.earlier > self.ancestry.siblings.len();
        let differs = has_typed_column
            || draft.typed().is_some()
            || draft.matchings != self.table.lists.chosen
            || text_rule(draft) != self.table.text_rule
            || draft.hides_ancestor && self.ancestry.common.is_some();
        differs.then(|| Comparison::of(&self.ancestry, draft, self.is_exercise))
    }

    /// All parts of the value, including those on which the siblings agree.
    pub fn rows(&self) -> &[MergeRow] {
        &self.table.rows
    }

    /// The parts that can be compared in several ways, in the order of their rows.
    pub fn lists(&self) -> &[List] {
        &self.table.lists.all
    }

    /// The column of a version, if it has one.
    pub fn column(&self, version: usize) -> Option<usize> {
        *self.columns.get(version)?
    }

    /// The siblings that can be chosen in a row. A tombstone, for example, has no fields.
    pub fn options(&self, row: &MergeRow) -> Vec<usize> {
        (0..self.ancestry.siblings.len()).filter(|it| self.applies(row, *it)).collect()
    }

    pub(super) fn applies(&self, row: &MergeRow, column: usize) -> bool {
        column < self.earlier && row.within.is_none_or(|it| self.rows()[it].has(column))
    }

    /// Whether the siblings disagree on a row.
    pub(crate) fn differs(&self, row: &MergeRow) -> bool {
        self.options(row).windows(2).any(|it| row.cells[it[0]] != row.cells[it[1]])
    }

    /// The rule that a draft applies, if it is offered.
    pub fn rule(&self, draft: &Draft) -> Option<Rule> {
        self.rules().into_iter().find(|it| draft.start == Some(Start::Rule(*it)))
    }

    /// The result of each row; `None` while it is open.
    pub fn results(&self, draft: &Draft) -> Vec<Option<Cell>> {
        let typed = draft.typed().map(|_| Rule::Keep(self.ancestry.siblings.len()));
        let (rule, mut results) = (self.rule(draft).or(typed), Vec::new());
        for (at, row) in self.rows().iter().enumerate() {
            results.push(match draft.choice(row) {
                _ if row.within.is_some_and(|it| results[it] == Some(None)) => Some(None),
                Some(Choice::Sibling(it)) => self.applies(row, *it).then(|| row.cells[*it].clone()),
                Some(Choice::Typed(text)) => row.parse(text).map(Some),
                None => self.by_rule(rule, at),
            });
        }
        results
    }

    /// The draft after a sibling is chosen in a row. That also restores what contains the row.
    pub fn choose(&self, draft: &Draft, row: usize, column: usize) -> Draft {
        let (results, mut draft) = (self.results(draft), draft.clone());
        for at in std::iter::successors(Some(row), |at| self.rows()[*at].within) {
            if at == row || results[at] == Some(None) {
                draft = draft.with(self.rows()[at].id, Choice::Sibling(column));
            }
        }
        draft
    }

    /// What was typed for rows that the table no longer has.
    pub fn strays<'a>(&self, draft: &'a Draft) -> Vec<&'a str> {
        let gone = draft.rows.iter().filter(|it| self.rows().iter().all(|row| row.id != it.0));
        gone.filter_map(|it| if let Choice::Typed(text) = &it.1 { Some(&**text) } else { None })
            .collect()
    }

    /// The merged value; `None` deletes the key.
    ///
    /// # Errors
    ///
    /// The first row that is open.
    pub fn text(&self, draft: &Draft) -> Result<Cell, &MergeRow> {
        if let Some(typed) = draft.typed().filter(|_| draft.rows.is_empty()) {
            return Ok(Some(typed.into()));
        }
        let mut cells = Vec::new();
        for (result, row) in self.results(draft).into_iter().zip(self.rows()) {
            cells.push(result.ok_or(row)?);
        }
        Ok(self.table.write(&cells, self.model(draft)))
    }

    /// The merged value as far as it is settled, for the user to complete.
    pub fn settled_text(&self, draft: &Draft) -> String {
        let settled = |(result, row): (Option<Cell>, &MergeRow)| match (result, draft.choice(row)) {
            (Some(cell), _) => cell,
            // The row is open because this is not yet valid JSON.
            (None, Some(Choice::Typed(text))) => Some(text.clone()),
            (None, _) => row.gap(),
        };
        let cells: Vec<Cell> =
            self.results(draft).into_iter().zip(self.rows()).map(settled).collect();
        self.table.write(&cells, self.model(draft)).unwrap_or_default()
    }

    /// The column whose formatting and order the result follows.
    pub(super) fn model(&self, draft: &Draft) -> Option<usize> {
        let is_only = |column: &usize| {
            !draft.rows.is_empty() && draft.rows.iter().all(|it| it.1 == Choice::Sibling(*column))
        };
        match self.rule(draft) {
            Some(Rule::Keep(column)) => Some(column),
            _ if draft.typed().is_some() => Some(self.ancestry.siblings.len()),
            _ => (0..self.earlier).find(is_only),
        }
    }

    /// The value to put.
    ///
    /// # Errors
    ///
    /// What the user has to do first.
    pub fn value(&self, draft: &Draft) -> Result<Option<Value>, String> {
        let text = self.text(draft).map_err(|row| match (draft.choice(row), row.subject()) {
            (Some(_), subject) => {
                format!("Enter JSON for {subject}, such as 12, true or \"text\".")
            }
            (None, subject) => format!("Choose what to keep for {subject}."),
        })?;
        text.map(Value::new).transpose().map_err(value_too_long)
    }
}

fn text_rule(draft: &Draft) -> TextRule {
    if draft.keeps_released_rows { TextRule::ByLooks } else { TextRule::ByAncestor }
}

/// Each pair of siblings with each of its latest common ancestors. The earlier versions begin at
/// the column `first_earlier`.
fn forks(ancestry: &Ancestry, first_earlier: usize) -> Vec<Fork> {
    let mut forks = Vec::new();
    for (at, version) in ancestry.earlier.iter().enumerate() {
        for [one, other] in (0..ancestry.siblings.len()).array_combinations() {
            if ancestry.bases[one][other].contains(version) {
                forks.push(Fork { sides: [one, other], base: first_earlier + at });
            }
        }
    }
    forks
}

/// The error for a merged value beyond the limit.
pub fn value_too_long(long: impl std::fmt::Display) -> String {
    format!("{long}: shorten it.")
}
