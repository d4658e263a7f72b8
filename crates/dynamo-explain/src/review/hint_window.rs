//! A warning about puts that failed because of `max-hint-window`, which no transcript row shows.

use dynamo_analysis::account::{Account, Claim};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Run};

use crate::claims::Words;

/// How many failed requests are examined.
const MOST_EXAMINED: usize = 100;

/// Names one put that failed because of `max-hint-window`, and its causes.
pub(crate) fn warning(run: &Run) -> Option<String> {
    run.script().setup.config.max_hint_window?;
    let view = &run.view_at(Moment::end_of(run.script().horizon().min(run.known_until())));
    let failed = view.requests.values().filter(|request| {
        matches!(request.ended, Some((_, Ended::Failed(_) | Ended::Unknown(_), _)))
    });
    failed.take(MOST_EXAMINED).find_map(|request| {
        let account = Account::of(run.trace(), view, request.started.request)?;
        let failure = account.failure(run.trace(), view)?;
        failure.causes.iter().find(|cause| matches!(cause.claim, Claim::HintWindow { .. }))?;
        let causes = Words::of(&account, view).summary(&failure, usize::MAX)?;
        Some(format!("{} did not succeed: {causes}.", request.started.request))
    })
}
