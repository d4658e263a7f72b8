//! Items that several sides replaced with different ones. Three-way keeps all replacements, which is
//! right for a cart and wrong for an address.

use dynamo_scene::json::Matching;
use itertools::Itertools;

use super::comparison::Comparison;
use super::draft::{Draft, Rule};
use super::effects::Edit;
use super::lists::{Content, List};
use super::row::{Cell, Kind};

/// A list whose result has several replacements for one item.
#[derive(Debug, PartialEq)]
pub struct Replacement {
    /// The row of that item.
    pub row: usize,
    /// What happened.
    pub sentence: String,
    /// The label for comparing the list in the other way.
    pub remedy: &'static str,
    /// The draft that does so.
    pub draft: Draft,
}

impl Comparison {
    /// At most one for each list, and none unless the draft applies Three-way.
    pub fn replacements(&self, draft: &Draft) -> Vec<Replacement> {
        if self.rule(draft) != Some(Rule::ThreeWay) {
            return Vec::new();
        }
        let results = self.results(draft);
        let replacement = |list: &List| {
            let is_text = list.content == Content::Text;
            let (row, sentence) = self.replaced(list, &results)?;
            Some(Replacement {
                row,
                sentence,
                remedy: if is_text { "Compare as words" } else { "Match by position" },
                draft: draft.matching(&list.label, Matching::Position),
            })
        };
        let lists = self.lists().iter().filter(|list| list.offered.contains(&Matching::Position));
        lists.filter_map(replacement).collect()
    }

    fn replaced(&self, list: &List, results: &[Option<Cell>]) -> Option<(usize, String)> {
        // A list precedes those inside it.
        let owner = |at: &usize| self.lists().iter().rfind(|other| other.rows.contains(at));
        let is_item = |at: &usize| self.rows()[*at].kind == Kind::Item && owner(at) == Some(list);
        let items = list.rows.clone().filter(is_item).collect_vec();
        let sides = |at: usize, edit: Edit| {
            let changes = self.changes(&self.rows()[at]).into_iter();
            changes.filter(|change| change.edit == edit).collect_vec()
        };
        let kept = items.iter().filter(|at| matches!(results[**at], Some(Some(_))));
        let additions = kept.map(|at| sides(*at, Edit::Added)).collect_vec();
        let adds_more = |one: usize, other: usize| {
            additions.iter().any(|changes| {
                let is_by = |column| changes.iter().any(|change| change.column == column);
                is_by(one) && !is_by(other)
            })
        };
        items.iter().find_map(|at| {
            let removals = sides(*at, Edit::Removed);
            let is_replaced_twice = removals.iter().any(|one| {
                let mut others = removals.iter().map(|change| change.column);
                others.any(|other| adds_more(one.column, other) && adds_more(other, one.column))
            });
            let who = if self.ancestry.siblings.len() == 2 { "Both" } else { "Several" };
            let item = self.rows()[*at].subject();
            let sentence =
                format!("{who} sides replaced “{item}”. The result keeps what each wrote instead.");
            is_replaced_twice.then_some((*at, sentence))
        })
    }
}
