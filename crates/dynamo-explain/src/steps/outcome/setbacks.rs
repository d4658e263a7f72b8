//! Why a request failed or was late.

use dynamo_analysis::account::{Account, Claim};
use dynamo_core::Strictness;
use dynamo_core::effect::Refusal;
use dynamo_sim::script::FaultKind;
use dynamo_sim::trace::{Doubt, Ended, Trace};
use dynamo_sim::{View, english};

use crate::claims::Words;
use crate::phrases::{Names, is_unconfirmed};
use crate::steps::explanation::delay::Delay;

/// A caption has room for a second cause within this many bytes.
const LONGEST_CAUSES: usize = 48;

/// A request that has not succeeded, with its first causes.
pub(super) fn failure(
    trace: &Trace,
    view: &View,
    account: &Account,
    ended: &Ended,
) -> Option<String> {
    let (failure, words) = (account.failure(trace, view)?, Words::of(account, view));
    let (client, verb) = (account.started.request.client, words.verb());
    // Of two faults, either alone would be a false explanation.
    let mut faults = failure.causes.iter().filter_map(|cause| match &cause.claim {
        Claim::Faulty { why, .. } => Some(why),
        _ => None,
    });
    let are_faults = faults.next().is_some_and(|first| faults.any(|other| other != first));
    let summary = |most| words.summary(&failure, most).map(|causes| causes.to_string());
    let both = summary(2).filter(|text| are_faults || text.len() <= LONGEST_CAUSES);
    let cause = both.or_else(|| summary(1))?;
    let is_obvious =
        failure.decisive.iter().all(|it| it.claim.is_obvious() || !it.claim.is_cause());
    let is_lost = failure.decisive.iter().any(|it| matches!(it.claim, Claim::Undelivered { .. }));
    Some(match (ended, &failure.decisive.first()?.claim) {
        (_, Claim::Met { by }) if is_lost => {
            let by = Names::of(view).endpoint(*by);
            format!(
                "{client}’s {verb} times out: {by} reached its quorum, but no response arrives."
            )
        }
        (Ended::Failed(Refusal::TooFewReachable { needed, .. }), _)
            if account.started.strictness == Strictness::Strict
                && is_obvious
                && cause.len() <= LONGEST_CAUSES
                && failure.decisive.iter().all(|it| !matches!(it.claim, Claim::Rings { .. })) =>
        {
            let primaries = english::counted_as(*needed, "primary", "primaries");
            format!("{client}’s strict {verb} fails: {cause}; it needs {primaries}.")
        }
        (Ended::Unknown(_), _) if is_unconfirmed(ended) => {
            format!("{client}’s {verb} is not confirmed: {cause}.")
        }
        (Ended::Unknown(Doubt::TooFewAcks { answers, needed }), Claim::Shortfall { .. })
            if cause.len() <= LONGEST_CAUSES =>
        {
            format!(
                "{client}’s {verb} times out: {cause}; it got {answers} of {needed} acknowledgements."
            )
        }
        (Ended::Failed(Refusal::NoAnswer) | Ended::Unknown(_), _) => {
            format!("{client}’s {verb} times out: {cause}.")
        }
        _ => format!("{client}’s {verb} fails: {cause}."),
    })
}

/// The rest of a sentence about a get that a slow node has delayed.
pub(super) fn delay(trace: &Trace, view: &View, account: &Account) -> Option<String> {
    let delay = Delay::of(trace, view, account)?;
    let words = Words::of(account, view);
    let detour = delay.hidden_detour();
    let slow = delay.awaited.iter().find(|(_, fault)| *fault == FaultKind::Slow);
    // The picture shows a crash or a partition by itself.
    if detour.is_none() && slow.is_none() {
        return None;
    }
    let faults = delay.causes.iter().filter(|cause| matches!(cause.claim, Claim::Faulty { .. }));
    let faults = Vec::from_iter(faults.map(|fault| &fault.claim));
    Some(match (delay.slow_coordinator(), slow, detour) {
        _ if faults.len() > 1 => format!(" late: {}.", words.claims(&faults)),
        (Some(coordinator), ..) => {
            format!(" late: its coordinator {} is slow.", view.name(coordinator))
        }
        (None, _, Some(detour)) => format!(". {}", words.detour(&detour)?),
        (None, slow, None) => format!(", after waiting for slow {}.", view.name(slow?.0)),
    })
}
