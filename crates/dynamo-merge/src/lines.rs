//! Turns the rows of a comparison into the lines of its cards.

use itertools::Itertools;

use super::comparison::Comparison;
use super::draft::{Choice, Draft, Rule};
use super::effects::{Change, Edit, Loss};
use super::line::{CardLine, Phrase, Remedy, Warning, Wording};
use super::row::{Cell, Doubt, Heading, MergeRow, RowKind, shortened};
use super::table::{Outline, Place};
use super::{card_order, folds, sentences};

/// A sentence names this many rows.
const MOST_NAMED: usize = 5;

impl Comparison {
    /// The whole value of each sibling and of the result, line by line, each in its own order.
    pub fn lines(&self, draft: &Draft) -> Vec<CardLine> {
        let (lines, orders) = self.lines_and_orders(draft);
        sentences::reflow(card_order::in_own_orders(&lines, orders), self.rows())
    }

    /// The lines of the siblings and of the result, all in the order of the result. This is for a
    /// layout in which the siblings have no cards.
    pub fn lines_of_result(&self, draft: &Draft) -> Vec<CardLine> {
        let (lines, _) = self.lines_and_orders(draft);
        sentences::reflow(lines, self.rows())
    }

    /// A line for each heading and row, and the order of those lines in each sibling.
    fn lines_and_orders(&self, draft: &Draft) -> (Vec<CardLine>, Vec<Vec<usize>>) {
        let results = self.results(draft);
        let cells = results.iter().map(|result| result.clone().flatten()).collect_vec();
        let Outline { places, orders } = self.table.outline(&cells, self.model(draft));
        let mut lines = Vec::new();
        let mut line_of_place = Vec::new();
        for place in places {
            let line = match place {
                Place::Heading(heading) => Some(self.heading(heading, &results)),
                Place::MergeRow(at) => self.line(draft, at, &results),
            };
            line_of_place.push(line.is_some().then_some(lines.len()));
            lines.extend(line);
        }
        self.offer_readings(draft, &mut lines);
        folds::mark_headings(&mut lines);
        let of_lines =
            |order: &Vec<usize>| order.iter().filter_map(|at| line_of_place[*at]).collect();
        (lines, orders.iter().map(of_lines).collect())
    }

    /// Names the rows that are open, if there are any. A single row needs no naming.
    pub fn open_rows(&self, draft: &Draft) -> Option<String> {
        if self.rows().len() == 1 {
            return None;
        }
        let (mut names, mut is_left_by_rule) = (Vec::new(), true);
        let mut unclear = 0;
        let mut unplaced = 0;
        let mut ambiguous = 0;
        for (row, result) in self.rows().iter().zip(self.results(draft)) {
            if result.is_none() {
                names.push(row.subject());
                unclear += usize::from(row.doubt == Some(Doubt::Comma));
                unplaced += usize::from(row.doubt == Some(Doubt::Place));
                ambiguous += usize::from(row.doubt == Some(Doubt::Reading));
                is_left_by_rule &= draft.choice(row).is_none() && row.kind != RowKind::Presence;
            }
        }
        let why = match self.rule(draft).filter(|_| is_left_by_rule) {
            _ if is_left_by_rule && unclear == names.len() => {
                " (a comma may separate items or be part of a number)"
            }
            Some(Rule::ThreeWay) if unplaced == names.len() => {
                " (the changes compete for one place)"
            }
            Some(Rule::ThreeWay) if ambiguous == names.len() => {
                " (the values may be fields or items)"
            }
            // The rows are open for different reasons.
            _ if unclear > 0 => "",
            Some(Rule::ThreeWay) if unplaced > 0 || ambiguous > 0 => "",
            Some(Rule::ThreeWay) if self.ancestry.siblings.len() == 2 => " (changed by both sides)",
            Some(Rule::ThreeWay) => " (changed by several sides)",
            Some(Rule::Union) => " (the values differ)",
            Some(Rule::Keep(_)) | None => "",
        };
        let named = names.iter().take(MOST_NAMED).join(", ");
        Some(match names.len() {
            0 => return None,
            1 => format!("One row is open: {named}{why}."),
            count @ 2..=MOST_NAMED => format!("{count} rows are open: {named}{why}."),
            count => {
                format!("{count} rows are open: {named} and {} more{why}.", count - MOST_NAMED)
            }
        })
    }

    fn heading(&self, heading: &Heading, results: &[Option<Cell>]) -> CardLine {
        let phrase = || Phrase::literal(&format!("{}:", heading.name));
        let side =
            |column| heading.within.is_none_or(|at| self.rows()[at].has(column)).then(phrase);
        CardLine {
            depth: heading.depth - 1,
            sides: (0..self.ancestry.siblings.len()).map(side).collect(),
            result: is_kept(heading.within, results).then(phrase),
            list: self.nested_list(&heading.label),
            ..CardLine::default()
        }
    }

    fn nested_list(&self, label: &str) -> Option<usize> {
        self.lists().iter().position(|list| !label.is_empty() && list.label == label)
    }

    fn line(&self, draft: &Draft, at: usize, results: &[Option<Cell>]) -> Option<CardLine> {
        let (row, result) = (self.rows().get(at)?, results[at].as_ref());
        let (options, changes, total) = (self.options(row), self.changes(row), self.total(row));
        let first = options.first().map_or(&None, |column| &row.cells[*column]);
        let is_kept = is_kept(row.within, results);
        let is_choice = self.differs(row)
            || self.is_contested(row)
            || is_kept && (result != Some(first) || draft.choice(row).is_some());
        // Only an earlier version has this row.
        if !is_choice && first.is_none() && changes.is_empty() {
            return None;
        }
        let mut line = CardLine {
            row: Some(at),
            depth: row.depth.saturating_sub(1),
            sides: vec![None; self.ancestry.siblings.len()],
            is_choice,
            is_open: result.is_none(),
            list: self.nested_list(&row.label),
            is_essential: is_choice,
            ..CardLine::default()
        };
        for &column in &options {
            let mut side = Phrase::of(row, &row.cells[column]);
            if let Some(change) = changes.iter().find(|change| change.column == column) {
                side.note = note(row, change, total.is_some());
            }
            line.is_essential |= !side.note.is_empty();
            line.sides[column] = Some(side);
        }
        line.total = total;
        if is_kept {
            let mut phrase = result.map_or_else(|| Phrase::open(row), |cell| Phrase::of(row, cell));
            match draft.choice(row) {
                Some(Choice::Typed(text)) if !text.is_empty() => {
                    (phrase.value, phrase.wording) = (text.clone(), Wording::Literal);
                }
                _ => {}
            }
            line.result = Some(phrase);
        }
        if let Some(result) = result {
            let picked = match (draft.choice(row), self.rule(draft)) {
                (Some(&Choice::Sibling(column)), _) | (None, Some(Rule::Keep(column))) => {
                    Some(column)
                }
                _ => None,
            };
            // Of several sides with the same cell, prefer the user's pick, and then its author.
            let authors = changes.iter().map(|change| change.column);
            let mut columns = picked.into_iter().chain(authors).chain(options.iter().copied());
            line.chosen = columns.find(|at| options.contains(at) && row.cells[*at] == *result);
            if !self.is_exercise {
                self.judge(row, result, &mut line);
            }
        }
        Some(line)
    }

    fn judge(&self, row: &MergeRow, result: &Cell, line: &mut CardLine) {
        let verdict = self.verdict(row, result);
        if let Some(phrase) = &mut line.result {
            if verdict.is_total {
                (phrase.note, line.total) = ("sum of the changes".into(), None);
            } else if verdict.own.is_some() {
                phrase.note = "your own value".into();
            }
        }
        if let Some(sentence) = verdict.miscount {
            let remedy = Remedy::AddUp(line.total.take().unwrap_or_default());
            line.warnings.push(Warning { sentence, label: "Add up the changes".into(), remedy });
        }
        for Loss { sentence, column, remedy: label } in verdict.losses {
            line.warnings.push(Warning { sentence, label, remedy: Remedy::Choose(column) });
        }
        line.is_essential |= !line.warnings.is_empty();
    }
}

/// Whether the result may still have the optional part that this row decides.
fn is_kept(within: Option<usize>, results: &[Option<Cell>]) -> bool {
    within.is_none_or(|at| results[at] != Some(None))
}

/// What a sibling did. A comparison without the ancestor has no such changes.
fn note(row: &MergeRow, change: &Change, has_total: bool) -> String {
    let before = shortened(&row.show(&change.before).unwrap_or("empty".into()));
    match (change.edit, change.step(row)) {
        _ if row.is_key() => String::new(),
        (Edit::Written, _) => String::new(),
        (Edit::Added, _) => "added".into(),
        (Edit::Removed, _) if row.kind == RowKind::Words => format!("removed “{before}”"),
        (Edit::Removed, _) => "removed".into(),
        (Edit::Changed, Some(step)) if has_total => step,
        (Edit::Changed, _) => format!("was {before}"),
    }
}
