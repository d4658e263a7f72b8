//! Lets each card list the items of its sibling in that sibling's own order.
//!
//! The lines arrive in the order of the result. Where a sibling has another order, a line shows
//! different items on different cards. A choice stays in one line if the orders allow that.

use std::collections::VecDeque;

use itertools::Itertools;

use super::line::CardLine;

/// Rearranges the sides of the lines. `orders` has the indices of the lines for each sibling.
pub(crate) fn in_own_orders(lines: &[CardLine], orders: Vec<Vec<usize>>) -> Vec<CardLine> {
    // The lines that each card has yet to show. The result is the last card.
    let mut cards: Vec<VecDeque<usize>> = Vec::new();
    for (column, order) in orders.into_iter().enumerate() {
        cards.push(order.into_iter().filter(|at| lines[*at].sides[column].is_some()).collect());
    }
    cards.push((0..lines.len()).collect());

    let mut arranged = Vec::new();
    while cards.iter().any(|card| !card.is_empty()) {
        let next = next_on_each_card(lines, &cards);
        for (card, taken) in cards.iter_mut().zip(&next) {
            if taken.is_some() {
                card.pop_front();
            }
        }
        arranged.extend(combine(lines, &next));
    }
    arranged
}

/// The line that each card shows next, or `None` if the card waits. At least one card advances.
fn next_on_each_card(lines: &[CardLine], cards: &[VecDeque<usize>]) -> Vec<Option<usize>> {
    let fronts = cards.iter().map(|card| card.front().copied()).collect_vec();
    let only = |is_taken: &dyn Fn(usize) -> bool| {
        fronts.iter().map(|front| front.filter(|at| is_taken(*at))).collect_vec()
    };
    let is_next_on_all_its_cards = |at: usize| {
        let is_on_card = lines[at].sides.iter().map(Option::is_some).chain([true]);
        is_on_card.zip(&fronts).all(|(is_on_card, front)| !is_on_card || *front == Some(at))
    };
    // The result has the first say.
    let mut candidates = fronts.iter().rev().flatten().copied().peekable();
    let Some(&first) = candidates.peek() else { return fronts.clone() };

    match candidates.find(|at| !lines[*at].is_choice) {
        // Lines without a choice can stand side by side, while a choice waits for all its cards.
        Some(common) if !is_next_on_all_its_cards(first) => {
            only(&|at| !lines[at].is_choice && lines[at].depth == lines[common].depth)
        }
        // Either `first` is next on all its cards, or only choices are next and it must be split.
        _ => only(&|at| at == first),
    }
}

/// One line that shows on each card what that card has in its `sources` line.
fn combine(lines: &[CardLine], sources: &[Option<usize>]) -> Option<CardLine> {
    let (result_source, side_sources) = sources.split_last()?;
    // The result's line or, if the result waits, that of the last sibling that advances.
    let model = &lines[*sources.iter().flatten().last()?];
    let mut line = match result_source {
        Some(_) => model.clone(),
        None => CardLine {
            row: model.row,
            depth: model.depth,
            is_choice: model.is_choice,
            is_open: model.is_open,
            chosen: model.chosen,
            is_continuation: true,
            ..CardLine::default()
        },
    };
    let side = |(column, at): (usize, &Option<usize>)| lines[(*at)?].sides[column].clone();
    line.sides = side_sources.iter().enumerate().map(side).collect();
    // A line is never folded if a card that has the model line shows another one here, or waits.
    let has_moved = |(source, in_model): (&Option<usize>, &Option<_>)| {
        in_model.is_some() && source != result_source
    };
    line.is_essential |= side_sources.iter().zip(&model.sides).any(has_moved);
    Some(line)
}
