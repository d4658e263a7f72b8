//! The captions of a request on its way to a coordinator. They belong to the request's step.

use dynamo_analysis::account::{Account, Claim, Forwarding};
use dynamo_core::{Endpoint, Fact, NodeId, Timer};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::transcript::stores_hint;

use super::narrator::{Narrator, noted};
use crate::claims::Words;

/// A node forwards a request.
pub(super) fn forward(it: &Narrator<'_>) -> Option<String> {
    let (view, account) = (it.view?, Account::behind(it.trace, it.view?, it.id)?);
    let forward = account.forward(it.trace, view, it.id)?.claim;
    let fault = match forward {
        // The coordinator that gave up is not to blame.
        Claim::Forwarded { by, to, why: Forwarding::Returned(_) }
            if let Some(faults) =
                Words::of(&account, view).lead(&account.faults_so_far(it.trace, view)) =>
        {
            return Some(format!("{faults}. {} now forwards to {}.", view.name(by), view.name(to)));
        }
        Claim::Forwarded { why: Forwarding::Silent(node), .. } => {
            account.failed_forward(it.trace, view, node)
        }
        _ => None,
    };
    Words::of(&account, view).forwards(&forward, fault.as_slice())
}

/// Whether a node begins to coordinate a request in this record, because its forward timed out.
pub fn is_takeover(trace: &Trace, id: EventId) -> bool {
    let Some(record) = trace.get(id) else { return false };
    let cause = || Some(&trace.get(record.cause?)?.event);
    matches!(noted(record), Some((_, Fact::Coordinates { .. })))
        && matches!(cause(), Some(TraceEvent::TimerFired { timer: Timer::Handover(_), .. }))
}

/// The caption of a record in which a node begins to coordinate because its forward timed out.
pub(super) fn takeover(it: &Narrator<'_>, by: &str) -> Option<String> {
    (it.view.is_some() && is_takeover(it.trace, it.id))
        .then(|| format!("The forward timed out, so {by} coordinates."))
}

/// A coordinator that is no primary stores a put as a hint, before it has asked any replica.
pub(super) fn own_hint(
    it: &Narrator<'_>,
    by: Endpoint,
    what: &str,
    owner: NodeId,
) -> Option<String> {
    let (view, account) = (it.view?, Account::behind(it.trace, it.view?, it.id)?);
    let attempt =
        account.latest().filter(|attempt| attempt.coordinator == by && !account.is_get())?;
    let has_asked = attempt.contacts.iter().any(|contact| {
        contact.has_timed_out || contact.response.is_some() && by != contact.replica.node.into()
    });
    let name = it.names.node(attempt.outsider().filter(|_| !has_asked)?);
    let stores = stores_hint(what, it.names.node(owner));
    let fault = account.failed_forward(it.trace, view, owner);
    Some(match Words::of(&account, view).present(fault.as_slice()) {
        Some(fault) => format!("{fault}: {name} coordinates, and {stores}."),
        None => format!("{name} coordinates, and {stores}."),
    })
}
