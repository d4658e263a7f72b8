//! The value that results from the user's choices. No ancestor has a say in it.

use std::rc::Rc;

use dynamo_core::Value;

use super::ancestry::Ancestry;
use super::arrays::Array;
use super::draft::{Choice, Draft};
use super::row::{Cell, Kind, Row};
use super::table::Table;

/// Siblings side by side. Their columns are followed by a typed value and by earlier versions.
pub struct Comparison {
    /// What is compared.
    pub ancestry: Rc<Ancestry>,
    table: Table,
    /// The first column of an earlier version.
    earlier: usize,
    proposes: bool,
}

impl Comparison {
    /// Compares siblings and the value that a draft has typed. If it `proposes`, lists are united.
    pub fn of(ancestry: Rc<Ancestry>, draft: &Draft, proposes: bool) -> Comparison {
        let text = |at: &usize| ancestry.versions[*at].value.as_deref();
        let mut texts: Vec<_> = ancestry.siblings.iter().map(text).collect();
        // A text that is too long to put is not worth comparing.
        texts.extend(draft.typed().map(|it| Value::new(it).is_ok().then_some(it)));
        let earlier = texts.len();
        texts.extend(ancestry.earlier.iter().map(text));
        let table = Table::of(&texts, ancestry.siblings.len(), earlier, &draft.readings);
        Comparison { table, ancestry, earlier, proposes }
    }

    /// All parts of the value, including those on which the siblings agree.
    pub fn rows(&self) -> &[Row] {
        &self.table.rows
    }

    /// The arrays that can be compared in several ways, in the order of their rows.
    pub fn arrays(&self) -> &[Array] {
        &self.table.arrays
    }

    /// The union of plain lists.
    pub fn union(&self) -> Option<&str> {
        self.table.union.as_deref().filter(|_| self.proposes)
    }

    /// The column of a version, if it has one.
    pub fn column(&self, version: usize) -> Option<usize> {
        let find = |all: &[usize]| all.iter().position(|it| *it == version);
        find(&self.ancestry.siblings).or_else(|| Some(self.earlier + find(&self.ancestry.earlier)?))
    }

    /// The siblings that can be chosen in a row. A tombstone, for example, has no fields.
    pub fn options(&self, row: &Row) -> Vec<usize> {
        (0..self.ancestry.siblings.len()).filter(|it| self.applies(row, *it)).collect()
    }

    fn applies(&self, row: &Row, column: usize) -> bool {
        column < self.earlier && row.within.is_none_or(|it| self.rows()[it].has(column))
    }

    /// Whether the siblings disagree on a row.
    pub fn differs(&self, row: &Row) -> bool {
        self.options(row).windows(2).any(|it| row.cells[it[0]] != row.cells[it[1]])
    }

    fn start(&self, draft: &Draft) -> Option<usize> {
        draft.whole.as_ref().map(|it| match it {
            Choice::Sibling(column) => *column,
            Choice::Typed(_) => self.ancestry.siblings.len(),
        })
    }

    /// The result of each row; `None` while it is undecided.
    pub fn results(&self, draft: &Draft) -> Vec<Option<Cell>> {
        let mut results: Vec<Option<Cell>> = Vec::new();
        for (at, row) in self.rows().iter().enumerate() {
            let of = |column| self.applies(row, column).then(|| row.cells[column].clone());
            let options = self.options(row);
            let first = || options.iter().find_map(|it| row.cells[*it].clone());
            let is_proposed = || !self.differs(row) || row.unites && self.proposes;
            let result = match draft.choice(at) {
                _ if row.within.is_some_and(|it| results[it] == Some(None)) => Some(None),
                Some(Choice::Sibling(column)) => of(*column),
                Some(Choice::Typed(text)) => row.parse(text).map(Some),
                None => self.start(draft).and_then(of).or_else(|| is_proposed().then(first)),
            };
            // A text cannot leave anything open. The table reports what this choice loses.
            results.push(result.or_else(|| of(*options.first()?).filter(|_| draft.is_text)));
        }
        results
    }

    /// The merged value; `None` deletes the key.
    ///
    /// # Errors
    ///
    /// The first row that is undecided.
    pub fn text(&self, draft: &Draft) -> Result<Cell, usize> {
        if let Some(typed) = draft.typed().filter(|_| draft.rows.is_empty()) {
            return Ok(Some(typed.into()));
        }
        let mut cells = Vec::new();
        for result in self.results(draft) {
            cells.push(result.ok_or(cells.len())?);
        }
        let is_only = |column: &usize| {
            !draft.rows.is_empty() && draft.rows.iter().all(|it| it.1 == Choice::Sibling(*column))
        };
        let model = self.start(draft).or_else(|| (0..self.earlier).find(is_only));
        Ok(self.table.write(&cells, model.filter(|it| *it < self.earlier)))
    }

    /// The value to put.
    ///
    /// # Errors
    ///
    /// What the user has to do first.
    pub fn value(&self, draft: &Draft) -> Result<Option<Value>, String> {
        let text = self.text(draft).map_err(|row| {
            let subject = self.rows()[row].subject();
            match draft.choice(row) {
                Some(_) => format!("Enter JSON for {subject}, such as 12, true or \"text\"."),
                None if self.rows()[row].kind == Kind::Array => {
                    format!("The siblings disagree on {subject}. Choose how to compare them.")
                }
                None => format!("The siblings disagree on {subject}. Choose what to keep."),
            }
        })?;
        text.map(Value::new).transpose().map_err(dynamo_words::siblings::too_long)
    }
}
