//! Offers the run without the faults that an opening names.

use dynamo_analysis::account::{Account, Origin};
use dynamo_analysis::causality::Question;
use dynamo_core::RequestId;
use dynamo_sim::trace::Ended;
use dynamo_sim::trace::loads::has_workload;

use super::difference::is_clearly_different;
use super::outcomes::{Outcomes, found};
use super::suggestion::MOST_RECORDS;
use crate::commands::what_if::choices::Choice;
use crate::commands::what_if::{WhatIf, faults};
use crate::document::Document;
use crate::trace::asked;

/// More faults than this are not tried one by one, and would not fit as buttons.
const MOST_TRIED: usize = 6;

impl Document {
    /// One offer for each fault without which a result changes, and one for those of which any is
    /// enough to bring it about.
    pub(crate) fn fault_offers(&self, question: &Question, named: &[Origin]) -> Vec<Choice> {
        let script = self.run.get().script().clone();
        let Some(request) = asked::request(&self.run, question) else { return Vec::new() };
        let mut lines: Vec<usize> =
            named.iter().filter_map(|fault| faults::first_line(&script, fault.line)).collect();
        lines.sort_unstable();
        lines.dedup();
        // Traffic has no turns, so its replays can only change a setting.
        if lines.is_empty() || has_workload(&script) {
            return Vec::new();
        }
        let offer = |lines: &[usize]| Choice {
            value: String::new(),
            clause: faults::clause(&script, lines),
            what_if: WhatIf::without(lines.to_vec(), Some(request)),
        };
        let is_short = matches!(question, Question::Event(id) if id.0 < MOST_RECORDS);
        if !is_short || !(2..=MOST_TRIED).contains(&lines.len()) {
            return vec![offer(&lines)];
        }

        let matters = |lines: &[usize]| {
            let replayed = self.replayed(&offer(lines).what_if);
            replayed.is_ok_and(|replayed| has_changed(&replayed.outcomes(), request))
        };
        let (needed, others): (Vec<usize>, Vec<usize>) =
            lines.iter().partition(|line| matters(&[**line]));
        let mut offers = Vec::from_iter(needed.iter().map(|line| offer(&[*line])));
        if needed.is_empty() || others.len() > 1 && matters(&others) {
            offers.push(offer(&others));
        }
        offers
    }
}

/// Whether a replay has undone what the opening explains: a failure, a wrong result, a fallback
/// that counted, or a wait.
fn has_changed(outcomes: &Outcomes, request: RequestId) -> bool {
    let has_succeeded = |side| {
        matches!(outcomes.ended(side, request), Some((_, Ended::Stored | Ended::Found { .. })))
    };
    if !has_succeeded(0) {
        return has_succeeded(1);
    }
    if outcomes.flag(0, request).is_some() {
        return outcomes.flag(1, request).is_none();
    }
    let [own, replay] = &outcomes.views;
    let counts_fallback = |side: usize| {
        let run = outcomes.runs[side].get();
        let account = Account::of(run.trace(), &outcomes.views[side], request);
        account
            .is_some_and(|account| !dynamo_explain::steps::counted_fallbacks(&account).is_empty())
    };
    found(own, request) != found(replay, request)
        || counts_fallback(0) != counts_fallback(1)
        || outcomes.latencies(request).is_some_and(is_clearly_different)
}
