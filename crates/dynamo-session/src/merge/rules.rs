//! The rules that fill the result of a row. None applies until the user chooses it.

use itertools::Itertools;

use super::comparison::Comparison;
use super::draft::Rule;
use super::row::{Cell, Row};

impl Comparison {
    /// The rules that the user can apply.
    pub fn rules(&self) -> Vec<Rule> {
        let keep = (0..self.ancestry.siblings.len()).map(Rule::Keep);
        let three_way = self.ancestry.common.is_some().then_some(Rule::ThreeWay);
        keep.chain((!self.is_exercise).then_some(Rule::Union)).chain(three_way).collect()
    }

    /// The result of a row under a rule, or without one. `None` leaves it open.
    pub(super) fn by_rule(&self, rule: Option<Rule>, at: usize) -> Option<Cell> {
        let row = &self.rows()[at];
        match rule {
            Some(Rule::Keep(column)) if self.applies(row, column) => {
                Some(row.cells[column].clone())
            }
            Some(Rule::Union) => {
                let present = self.options(row).into_iter().filter_map(|it| row.cells[it].clone());
                present.dedup().at_most_one().ok()
            }
            _ if self.is_contested(row) => None,
            Some(Rule::ThreeWay) if self.differs(row) => self.unopposed(at).cloned(),
            _ if self.differs(row) => None,
            _ => Some(self.options(row).first().and_then(|it| row.cells[*it].clone())),
        }
    }

    /// The cell on which all changes of a row agree.
    fn unopposed(&self, at: usize) -> Option<&Cell> {
        let row = &self.rows()[at];
        let changes = self.changes(row);
        let cell = changes.iter().map(|it| &row.cells[it.column]).max()?;
        let is_inside = |inner: &&Row| {
            std::iter::successors(inner.within, |it| self.rows()[*it].within).any(|it| it == at)
        };
        // A removal contradicts every change of what it removes.
        let drops_a_change = cell.is_none()
            && self.rows().iter().filter(is_inside).any(|inner| !self.changes(inner).is_empty());
        let agree = changes.iter().all(|it| row.agree(&row.cells[it.column], cell));
        (agree && !drops_a_change).then_some(cell)
    }
}
