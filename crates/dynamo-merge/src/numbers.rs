//! Numbers that several siblings have changed, and the exact sum of those changes.

use dynamo_core::Value;

use super::comparison::Comparison;
use super::row::{Cell, MergeRow, shortened};
use crate::json::is_number;

/// The number in a cell.
pub(super) fn number(cell: &Cell) -> Option<&str> {
    cell.as_deref().map(str::trim).filter(|it| is_number(it))
}

impl Comparison {
    /// The siblings that have a number in a row, and an ancestor in common with another.
    fn counters(&self, row: &MergeRow) -> Vec<usize> {
        let mut columns = self.options(row);
        columns.retain(|it| {
            let is_related = || self.ancestry.bases[*it].iter().any(|bases| !bases.is_empty());
            row.is_editable() && number(&row.cells[*it]).is_some() && is_related()
        });
        columns
    }

    /// Whether two siblings have each changed a number, even to the same value.
    pub(crate) fn is_contested(&self, row: &MergeRow) -> bool {
        let columns = self.counters(row);
        let both_changed = |one: usize, other: usize| {
            let is_old = |base: &Cell| *base != row.cells[one] && *base != row.cells[other];
            self.bases(row, one, other).any(|it| is_old(it) && number(it).is_some())
        };
        columns.iter().any(|one| columns.iter().any(|other| both_changed(*one, *other)))
    }

    /// A contested number with every change added once.
    pub fn total(&self, row: &MergeRow) -> Option<String> {
        let columns = self.is_contested(row).then(|| self.counters(row))?;
        let mut terms = Vec::new();
        for (at, column) in columns.iter().enumerate() {
            terms.push((1, number(&row.cells[*column])?));
            if at > 0 {
                let [base] = self.ancestry.shared(*column, &columns[..at])[..] else { return None };
                terms.push((-1, number(&row.cells[self.column(base)?])?));
            }
        }
        sum(&terms)
    }

    /// What a result other than the total loses. Only the user knows whether it is a counter.
    pub(super) fn miscount(&self, row: &MergeRow, result: &Cell) -> Option<String> {
        let (total, result) = (self.total(row)?, number(result)?);
        let (mut kept, mut lost) = (Vec::new(), Vec::new());
        for change in self.changes(row) {
            let Some(step) = change.step(row) else { continue };
            match are_equal(number(&row.cells[change.column])?, result) {
                true => kept.push(step),
                false => lost.push(format!("{}’s {step}", change.author)),
            }
        }
        lost.sort_unstable();
        let effect = match (&kept[..], &lost[..]) {
            ([_], [one]) => format!("{one} is lost"),
            ([_], several @ [_, ..]) => format!("{} are lost", several.join(" and ")),
            ([step, _], []) if step.starts_with('+') => "an increment is lost".into(),
            ([_, _], []) => "a decrement is lost".into(),
            ([_, _, ..], _) => "all changes but one are lost".into(),
            _ => format!("{} is wrong", shortened(result)),
        };
        let (subject, total) = (row.subject(), shortened(&total));
        Some(format!("If {subject} is a counter, {effect}: it should be {total}."))
    }
}

/// The exact sum of JSON numbers, each with a factor of 1 or -1. `None` if no value could hold it.
pub(super) fn sum(terms: &[(i32, &str)]) -> Option<String> {
    // Each digit with its power of ten.
    let mut digits = vec![(0, 0)];
    for (factor, text) in terms {
        let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let exponent = exponent.parse::<i16>().ok()?;
        let decimals = mantissa.split_once('.').map_or(0, |it| it.1.len());
        let sign = if mantissa.starts_with('-') { -factor } else { *factor };
        let own = mantissa.bytes().rev().filter(u8::is_ascii_digit);
        let powers = i32::from(exponent) - decimals as i32..;
        digits.extend(powers.zip(own.map(|it| sign * i32::from(it - b'0'))));
    }
    let lowest = digits.iter().map(|it| it.0).min()?;
    // Ten more places take any carry.
    let mut places = vec![0; (digits.iter().map(|it| it.0).max()? - lowest) as usize + 10];
    digits.iter().for_each(|(power, digit)| places[(power - lowest) as usize] += digit);
    let written = |sign: i32| {
        let (mut carry, mut reversed) = (0, String::new());
        for (power, place) in (lowest..).zip(&places) {
            reversed.extend((power == 0 && lowest < 0).then_some('.'));
            carry += sign * place;
            reversed.extend(char::from_digit(carry.rem_euclid(10) as u32, 10));
            carry = carry.div_euclid(10);
        }
        let mut text: String = reversed.trim_end_matches('0').chars().rev().collect();
        if text.is_empty() || text.starts_with('.') {
            text.insert(0, '0');
        }
        (carry == 0).then_some(text)
    };
    let text = written(1).or_else(|| Some(format!("-{}", written(-1)?)))?;
    Value::new(text.as_str()).is_ok().then_some(text)
}

/// Whether two JSON numbers are equal, however they are written.
pub(super) fn are_equal(one: &str, other: &str) -> bool {
    sum(&[(1, one), (-1, other)]).is_some_and(|it| it.trim_matches(['0', '.']).is_empty())
}
