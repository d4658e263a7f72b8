//! Why a command does less than its reader expects. No record says so, but the state does.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Change, ClientId, NodeId};
use dynamo_sim::reach::{Sides, entries, is_running, unreachable};
use dynamo_sim::script::{Driven, Workload};
use dynamo_sim::{Setup, View};

use super::narrator::named;
use crate::phrases::Names;
use crate::phrases::members::change_named;

/// A membership change that needs nodes which are down, paused or cut off.
#[derive(Clone, Debug, PartialEq)]
pub struct Stall {
    change: Change,
    missing: Vec<NodeId>,
}

impl Stall {
    /// That of the pending change.
    pub fn of(view: &View) -> Option<Self> {
        let change = view.newest().pending.as_ref()?.change.clone();
        let missing = unreachable(view);
        (!missing.is_empty()).then_some(Stall { change, missing })
    }

    /// What waits for whom.
    pub fn sentence(&self, view: &View) -> String {
        let is_up = |node: &&NodeId| view.nodes.get(node).is_some_and(|node| node.is_up());
        let state = match self.missing.iter().filter(is_up).count() {
            0 => "down",
            _ if self.missing.iter().any(|node| is_running(view, *node)) => "unreachable",
            paused if paused == self.missing.len() => "paused",
            _ => "down or paused",
        };
        let verb = if self.missing.len() == 1 { "is" } else { "are" };
        let change = dynamo_words::capitalized(change_named(&self.change, Names::of(view)));
        format!(
            "{change} waits for {}, which {verb} {state}.",
            named(view, self.missing.iter().copied())
        )
    }
}

/// Says so if all clients of a workload use one side of a partition, where they never disagree.
pub fn one_sided(setup: &Setup, view: &View, workload: &Workload) -> Option<String> {
    let sides = Sides::of(view);
    if !sides.is_split() || workload.is_off() || setup.driven == Driven::Client {
        return None;
    }
    let used: Vec<NodeId> =
        (1..=workload.clients).flat_map(|client| entries(view, ClientId(client))).collect();
    let side = sides.side(*used.first()?);
    let is_one_side = used.iter().all(|node| sides.side(*node) == side);
    is_one_side.then(|| {
        format!("The load balancer sends all clients to {}.", named(view, used.into_iter()))
    })
}
