//! Finds a setting under which a request ends differently, by playing the run again.

use dynamo_analysis::account::{Account, Contact};
use dynamo_analysis::causality::Question;
use dynamo_check::audit::{Anomaly, Discard, Flag};
use dynamo_core::RequestId;
use dynamo_explain::walkthrough::sources;
use dynamo_sim::trace::Ended;
use dynamo_sim::trace::loads::has_workload;
use dynamo_sim::{Moment, Time, View};

use super::outcomes::Outcomes;
use crate::commands::what_if::WhatIf;
use crate::commands::what_if::choices::{Alternative, Choice, Conditions};
use crate::document::Document;
use crate::trace::asked;
use crate::trace::preparation::is_interrupted;
use crate::trace::shared::{SharedRun, WORK_BEFORE_SHOWING};

/// Longer runs take too long to be played several times while the user waits.
pub(super) const MOST_RECORDS: u32 = 20_000;

impl Document {
    /// The first of the likely settings that changes the result which a question is about.
    pub(crate) fn suggestion(&self, question: &Question) -> Option<Choice> {
        let Question::Event(id) = question else { return None };
        if id.0 >= MOST_RECORDS {
            return None;
        }
        // Nothing stays borrowed, because a replay may simulate this run further.
        let until = self.run.get().trace().get(*id)?.moment.time + Outcomes::SLACK;
        let view = &self.run.get().view_at(Moment::end_of(until.min(self.run.known_until())));
        let request = asked::request(&self.run, question)?;
        let conditions = Conditions::of(&self.run, view, request)?;
        let flag = sources::flag(&self.run.audit(), question);
        let likely = match &flag {
            Some(flag) => against_flag(flag, view, conditions.quorum),
            None => likely_to_matter(&self.run, view, request, conditions.quorum.0),
        };
        let changes_it = |choice: &Choice| {
            self.outcomes(&choice.what_if, until).is_some_and(|outcomes| {
                is_worth_offering(&outcomes, request, flag.is_some())
                    && outcomes.first_difference(&[request]).is_some()
            })
        };
        likely.into_iter().filter_map(|it| conditions.choice(it)).find(changes_it)
    }

    /// The results that the replay of a `WhatIf` will show. Under traffic, those up to a time.
    fn outcomes(&self, what_if: &WhatIf, until: Time) -> Option<Outcomes> {
        let script = self.run.get().script().clone();
        if !has_workload(&script) {
            return Some(self.replayed(what_if).ok()?.outcomes());
        }
        let replay =
            SharedRun::begin(what_if.apply(&script).ok()?, Time::ZERO, WORK_BEFORE_SHOWING);
        let runs = [self.run.clone(), replay].map(|run| run.known_to(until));
        (!is_interrupted()).then(|| Outcomes::at(runs, until))
    }
}

/// What may prevent a wrong result, the smallest change first.
fn against_flag(flag: &Flag, view: &View, (n, r, _): (u8, u8, u8)) -> Vec<Alternative> {
    use Alternative::{Handoff, LastWriteWins, NoGrace, R, ReadRepair, Sloppy, W};
    let w = view.requests.get(&flag.write).map_or(n, |put| put.started.needed);
    let overlapping = R((n + 1).saturating_sub(w).max(r).min(n));
    let mut all = match flag.anomaly {
        Anomaly::LostWrite => vec![LastWriteWins(false), W(n), Sloppy(false), Handoff(true)],
        Anomaly::WentBack => vec![ReadRepair(true), R(n)],
        Anomaly::Resurrected(_) => vec![NoGrace, Sloppy(false), overlapping, R(n)],
        _ => vec![Sloppy(false), overlapping, R(n), LastWriteWins(false)],
    };
    all.dedup();
    all
}

/// What may change a result that is not wrong. A request that met no trouble needs no replay.
fn likely_to_matter(run: &SharedRun, view: &View, request: RequestId, n: u8) -> Vec<Alternative> {
    use Alternative::{Handoff, LastWriteWins, R, Sloppy, W};
    let Some(account) = Account::of(run.get().trace(), view, request) else { return Vec::new() };
    let needed = if account.is_get() { R } else { W };
    let Some(attempt) = account.success() else {
        return vec![Sloppy(true), Handoff(true), needed(1)];
    };
    let contacts = &attempt.contacts;
    let mut all = Vec::new();
    if let Some((_, Ended::Found { siblings })) = &account.ended {
        let has_discarded = |discard: &Discard| discard.key == account.started.key;
        if siblings.len() > 1 {
            all.push(LastWriteWins(true));
        } else if run.audit().discards(run.events_at(view.moment)).iter().any(has_discarded) {
            all.push(LastWriteWins(false));
        }
    }
    if contacts.iter().any(|contact| contact.replica.hint().is_some()) {
        all.push(Sloppy(false));
    }
    let responses: Vec<&Contact> = contacts.iter().filter(|it| it.response.is_some()).collect();
    if responses.len() < n.into() {
        all.push(needed(n));
    }
    if responses.iter().any(|contact| contact.returned != responses[0].returned) {
        all.extend([R(1), R(n)]);
    }
    all
}

/// A wrong result should become right, and a failure a success. Any change of another one counts.
fn is_worth_offering(outcomes: &Outcomes, request: RequestId, is_wrong: bool) -> bool {
    let has_succeeded = |side| {
        matches!(outcomes.ended(side, request), Some((_, Ended::Stored | Ended::Found { .. })))
    };
    let is_right = outcomes.flag(1, request).is_none();
    match outcomes.ended(1, request) {
        None => false,
        Some(_) if is_wrong => is_right,
        Some(_) => has_succeeded(0) || has_succeeded(1) && is_right,
    }
}
