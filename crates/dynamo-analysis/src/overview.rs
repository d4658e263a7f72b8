//! What the stage knows of the whole cluster: where every key is stored, what a membership change
//! has moved, and who told whom.
//!
//! ```text
//! trace -> Chronicle --+-> Placement { Inventory, Rebalance, Outage } -> All keys
//! view ----------------+-> Rumour                                     -> Gossip
//! ```

mod acknowledged;
mod availability;
pub mod chronicle;
mod hop;
pub mod inventory;
mod moves;
mod outage;
mod reach;
pub mod rebalance;
mod rumour;
pub mod shares;
mod tab;

use dynamo_core::message::Write;
use dynamo_core::{ClientId, Key, NodeId};
use dynamo_sim::View;
use dynamo_sim::trace::Trace;
use strum::{EnumString, IntoStaticStr, VariantArray};

pub use availability::{Prediction, Predictions};
pub use chronicle::Chronicle;
pub use hop::GossipHop;
pub use inventory::{Damage, Inventory, Spoke};
pub use outage::{Outage, Refuges, Risk};
use rebalance::Rebalance;
pub use rebalance::{Forecast, share, share_range};
pub use rumour::{Belief, Reason, Rumour, Telling};
pub use tab::Tab;

/// What the stage is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, VariantArray, EnumString, IntoStaticStr)]
#[strum(serialize_all = "lowercase", ascii_case_insensitive)]
pub enum Mode {
    /// The versions of the focused key, and the requests for it.
    #[default]
    Key,
    /// Which nodes store which keys.
    Keys,
    /// What nodes know of the membership and of each other.
    Gossip,
}

impl Mode {
    /// Its name in links and lessons.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The mode with this name, in any case.
    pub fn named(name: &str) -> Option<Mode> {
        name.parse().ok()
    }
}

/// Where all keys are at one time.
#[derive(Clone, Debug, Default)]
pub struct Placement {
    /// What the disks store.
    pub inventory: Inventory,
    /// The latest membership change.
    pub rebalance: Option<Rebalance>,
    /// What is at risk, during a fault.
    pub outage: Option<Outage>,
    /// The key of the latest command, if that was a single request.
    pub requested: Option<Key>,
    /// How many records it includes.
    events: Option<usize>,
}

impl Placement {
    /// Brings it up to a view of the same run, as a client sees it: by default, the first one.
    pub fn follow(
        &mut self,
        trace: &Trace,
        chronicle: &Chronicle,
        view: &View,
        client: Option<ClientId>,
    ) {
        let events = trace.count_until(view.moment);
        if self.events != Some(events) {
            let records = self.events.map(|from| from..events);
            self.inventory.follow(trace, chronicle, view, records);
            self.rebalance = Rebalance::of(trace, view, chronicle, events, &self.inventory);
            self.requested = chronicle.requested(events).cloned();
            (self.events, self.outage) = (Some(events), None);
        }
        // A loss outlasts its fault, but gives way to a later membership change.
        let shows_loss = self.inventory.has_loss
            && self.shown_rebalance().is_none_or(|it| it.change.dead_node().is_some());
        if !self.inventory.spokes.is_empty() && (shows_loss || crate::condition::has_outage(view)) {
            let client = client.or(view.clients.keys().next().copied()).unwrap_or(ClientId(1));
            if self.outage.as_ref().is_none_or(|it| it.client != client) {
                self.outage = Some(Outage::of(view, &self.inventory, client));
            }
        }
    }

    /// The change that the stage shows. A later command takes its place there.
    pub fn shown_rebalance(&self) -> Option<&Rebalance> {
        self.rebalance.as_ref().filter(|it| it.is_latest)
    }
}

/// Whether a write brings a node something that it lacks. All keys draws no other message.
pub fn is_new_to(view: &View, node: NodeId, write: &Write) -> bool {
    let stored = view.nodes.get(&node).and_then(|node| node.disk.get(&write.slot));
    stored.is_none_or(|stored| !stored.includes(&write.versions))
}

/// What a mode other than One key is drawn from.
#[derive(Clone, Copy)]
pub enum Overview<'a> {
    /// All keys.
    Keys(&'a Placement),
    /// Gossip.
    Gossip(&'a Rumour),
}
