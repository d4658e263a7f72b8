//! The rules that fill the result of a row. None applies until the user chooses it.
//!
//! To add a rule, add a variant of `Rule` and its stored name to `draft.rs`. Say here when it is
//! offered and what it chooses, and in `lines.rs` what it leaves open. Its label is in
//! `web/src/merge/rules.rs`. The compiler checks neither `Draft::parse` nor this file. Add
//! the rule to `starts` in `laws.rs` and to the offered rules in this crate's tests, and describe
//! it in `docs/page.md`.

use itertools::Itertools;

use super::comparison::Comparison;
use super::draft::{Draft, Rule, Start};
use super::plain::{ITEMS, can_be_united};
use super::row::{Cell, Doubt, MergeRow};
use crate::json::syntax_error;

impl Comparison {
    /// The rules that a draft may name.
    pub(super) fn rules(&self) -> Vec<Rule> {
        let keep = (0..self.ancestry.siblings.len()).map(Rule::Keep);
        let three_way = self.ancestry.common.is_some().then_some(Rule::ThreeWay);
        keep.chain((!self.is_exercise).then_some(Rule::Union)).chain(three_way).collect()
    }

    /// The rules that have a button: one for each sibling, and the others that settle a row.
    pub fn offered_rules(&self, draft: &Draft) -> Vec<Rule> {
        let mut rules = self.rules();
        rules.retain(|rule| matches!(rule, Rule::Keep(_)) || self.settles_a_row(draft, *rule));
        rules
    }

    fn settles_a_row(&self, draft: &Draft, rule: Rule) -> bool {
        // A rule drops the typed value and can change the matching, which gives other rows.
        let other = self.changed_by(&self.applying(draft, rule));
        let then = other.as_ref().unwrap_or(self);
        (0..then.rows().len())
            .any(|at| then.by_rule(None, at).is_none() && then.by_rule(Some(rule), at).is_some())
    }

    /// The draft after the button of a rule. Union needs items, so it reads `milk` as a list of one.
    pub fn applying(&self, draft: &Draft, rule: Rule) -> Draft {
        let mut next = draft.starting(Start::Rule(rule));
        if !self.has_plain_lists() {
            return next;
        }
        if rule == Rule::Union {
            return next.matching("", ITEMS);
        }
        // Trying Union first must not change what another rule gives.
        if self.rule(draft) == Some(Rule::Union) {
            next.matchings.retain(|(_, matching)| *matching != ITEMS);
        }
        next
    }

    /// Whether the siblings are short texts or lists of them, and not records, numbers or other JSON.
    fn has_plain_lists(&self) -> bool {
        let texts = |versions: &[usize]| {
            versions
                .iter()
                .filter_map(|at| self.ancestry.versions[*at].value.as_deref())
                .collect_vec()
        };
        let values = texts(&self.ancestry.siblings);
        can_be_united(&values, &texts(&self.ancestry.earlier))
            && values.iter().any(|text| syntax_error(text).is_some())
    }

    /// The result of a row under a rule, or without one. `None` leaves it open.
    pub(super) fn by_rule(&self, rule: Option<Rule>, at: usize) -> Option<Cell> {
        let row = &self.rows()[at];
        match rule {
            Some(Rule::Keep(column)) if self.applies(row, column) => {
                Some(row.cells[column].clone())
            }
            _ if row.doubt == Some(Doubt::Comma) && self.differs(row) => None,
            Some(Rule::ThreeWay) if matches!(row.doubt, Some(Doubt::Place | Doubt::Reading)) => {
                None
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
        let is_inside = |inner: &&MergeRow| {
            std::iter::successors(inner.within, |it| self.rows()[*it].within).any(|it| it == at)
        };
        let mut inner_rows = self.rows()[at + 1..].iter().take_while(is_inside);
        // A removal contradicts every change of what it removes.
        let drops_a_change =
            cell.is_none() && inner_rows.any(|inner| !self.changes(inner).is_empty());
        let agree = changes.iter().all(|it| row.agree(&row.cells[it.column], cell));
        (agree && !drops_a_change).then_some(cell)
    }
}
