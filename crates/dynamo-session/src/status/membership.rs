//! The membership change that is unfinished.

use dynamo_analysis::condition::{Stall, unfinished};
use dynamo_core::{Change, NodeId};
use dynamo_explain::phrases::{Names, members};
use dynamo_explain::steps::obstacles::{EVERY_MEMBER, failed_transfer};
use dynamo_sim::{Command, View, english};

use super::{ClusterProblem, Concern, Remedy, named};
use crate::commands::offers::is_offered;
use crate::trace::shared::SharedRun;

/// The change that is blocked when the next click applies, or else the one in the picture.
pub(super) fn change(run: &SharedRun, in_turn: &View, on_screen: &View) -> Option<ClusterProblem> {
    blocked(run, in_turn).or_else(|| {
        let change = members::change(unfinished(on_screen)?, Names::of(on_screen));
        Some(ClusterProblem::new(Concern::Changing, format!("In progress: {change}."), ""))
    })
}

fn blocked(run: &SharedRun, view: &View) -> Option<ClusterProblem> {
    let stall = Stall::of(view)?;
    let Stall { change, missing, .. } = &stall;
    let (subject, detail) = match change {
        Change::Replicas(n) => {
            let in_effect = view.ring.replicas(view.founding.n());
            (format!("N = {n}"), format!("Until then, requests use N = {in_effect}."))
        }
        _ => (
            english::capitalized(&members::change(change, Names::of(view))),
            failed_transfer(view, &stall).map_or(EVERY_MEMBER.into(), |reason| reason + "."),
        ),
    };
    let removal = |&id: &NodeId| {
        view.nodes.get(&id).filter(|node| !node.is_up())?;
        let command = Command::Membership { change: Change::Remove(id), via: None };
        is_offered(run, view, &command)
            .then(|| Remedy::new(format!("Remove {}", view.name(id)), command))
    };
    Some(ClusterProblem {
        concern: Concern::Blocked,
        headline: format!("{subject} is waiting for {}.", named(view, missing)),
        detail,
        remedies: missing.iter().rev().find_map(removal).into_iter().collect(),
    })
}
