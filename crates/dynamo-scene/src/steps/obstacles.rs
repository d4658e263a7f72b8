//! Why a command does less than its reader expects. No record says so, but the state does.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Change, ClientId, NodeId};
use dynamo_sim::account::Words;
use dynamo_sim::reach::{Sides, entries, is_running};
use dynamo_sim::script::{Driven, Workload};
use dynamo_sim::{Setup, View};

use super::narrator::named;
use crate::phrases::Names;
use crate::phrases::members::change_named;

/// A membership change that needs nodes which are down or paused.
#[derive(Clone, Debug, PartialEq)]
pub struct Stall {
    change: Change,
    stopped: Vec<NodeId>,
}

impl Stall {
    /// That of the pending change.
    pub fn of(view: &View) -> Option<Self> {
        let newest = view.newest();
        let change = newest.pending.as_ref()?.change.clone();
        let mut stopped: Vec<NodeId> = newest.participants().iter().copied().collect();
        stopped.retain(|node| !is_running(view, *node));
        (!stopped.is_empty()).then_some(Stall { change, stopped })
    }

    /// What waits for whom.
    pub fn sentence(&self, view: &View) -> String {
        let is_paused = |node: &&NodeId| view.nodes.get(node).is_some_and(|node| node.is_up());
        let state = match self.stopped.iter().filter(is_paused).count() {
            0 => "down",
            paused if paused == self.stopped.len() => "paused",
            _ => "down or paused",
        };
        let verb = if self.stopped.len() == 1 { "is" } else { "are" };
        let change = Words::capitalized(change_named(&self.change, Names::of(view)));
        format!(
            "{change} waits for {}, which {verb} {state}.",
            named(view, self.stopped.iter().copied())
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
