//! The results of reading a plain text as items and as fields, for a row that stays open because
//! nothing says which reading is meant.

use itertools::Itertools;

use super::comparison::Comparison;
use super::draft::{Draft, Rule};
use super::evidence::Evidence;
use super::line::{CardLine, Reading};
use super::plain::{FIELDS, ITEMS};
use super::table::TextRule;
use crate::json::Matching;

impl Comparison {
    /// Offers the readings in the first open line that Three-way cannot settle.
    pub(super) fn offer_readings(&self, draft: &Draft, lines: &mut [CardLine]) {
        if self.table.evidence != Evidence::Undecided {
            return;
        }
        let is_in_doubt = |at: usize| {
            !self.rows()[at].is_key() && self.by_rule(Some(Rule::ThreeWay), at).is_none()
        };
        let open = lines.iter_mut().find(|line| line.is_open && line.row.is_some_and(is_in_doubt));
        let Some(line) = open else { return };
        let readings = [("items", ITEMS), ("fields", FIELDS)].into_iter();
        let readings = readings.filter_map(|(name, matching)| {
            Some(Reading { name, value: self.merged_as(draft, matching)? })
        });
        line.readings = readings.dedup_by(|one, other| one.value == other.value).collect();
    }

    /// The whole value under one reading: Three-way, then Union for each row that is still open.
    /// It ignores the user's choices in rows.
    fn merged_as(&self, draft: &Draft, matching: Matching) -> Option<String> {
        let other = Comparison::with_rule(&self.ancestry, draft, false, TextRule::Split(matching));
        let result = |at| {
            let by_rule = |rule| other.by_rule(Some(rule), at);
            by_rule(Rule::ThreeWay).or_else(|| by_rule(Rule::Union))
        };
        let cells: Vec<_> = (0..other.rows().len()).map(result).collect::<Option<_>>()?;
        other.table.write(&cells, None)
    }
}
