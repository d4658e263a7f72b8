//! What the stage knows of the whole cluster: where every key is stored, what a membership change
//! has moved, and who told whom.
//!
//! ```text
//! trace -> Chronicle --+-> Placement { Inventory, Rebalance } -> All keys
//! view ----------------+-> Rumour                             -> Gossip
//! ```

mod chronicle;
mod inventory;
mod rebalance;
mod rumour;

use dynamo_core::Key;
use dynamo_sim::{Trace, View};

pub use chronicle::Chronicle;
pub(crate) use chronicle::{is_transfer, transfer_behind};
pub use inventory::{Damage, Dot, Inventory, Load, Spoke, State};
pub use rebalance::{Forecast, Rebalance, share, share_range};
pub use rumour::{Belief, Reason, Rumour, Telling};

/// What the stage is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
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
    /// All modes, in the order of their switch.
    pub const ALL: [Mode; 3] = [Mode::Key, Mode::Keys, Mode::Gossip];

    /// Its name in links and lessons.
    pub fn name(self) -> &'static str {
        ["key", "keys", "gossip"][self as usize]
    }

    /// Its name on the page.
    pub fn label(self) -> &'static str {
        ["One key", "All keys", "Gossip"][self as usize]
    }

    /// The mode with this name, in any case.
    pub fn named(name: &str) -> Option<Mode> {
        Mode::ALL.into_iter().find(|it| it.name().eq_ignore_ascii_case(name))
    }
}

/// Where all keys are at one time.
#[derive(Clone, Debug, Default)]
pub struct Placement {
    /// What the disks store.
    pub inventory: Inventory,
    /// The latest membership change.
    pub rebalance: Option<Rebalance>,
    /// The key of the latest command, if that was a single request.
    pub requested: Option<Key>,
    /// How many records it includes.
    events: Option<usize>,
}

impl Placement {
    /// Brings it up to a view of the same run.
    pub fn follow(&mut self, trace: &Trace, chronicle: &Chronicle, view: &View) {
        let events = trace.count_until(view.moment);
        if self.events != Some(events) {
            self.inventory.follow(trace, view, self.events.map(|from| from..events));
            self.rebalance = Rebalance::of(view, chronicle, events, &self.inventory);
            self.requested = chronicle.requested(events).cloned();
            self.events = Some(events);
        }
    }

    /// The change that the stage shows. A later command takes its place there.
    pub fn shown_rebalance(&self) -> Option<&Rebalance> {
        self.rebalance.as_ref().filter(|it| it.is_latest)
    }
}

/// What a mode other than One key is drawn from.
#[derive(Clone, Copy)]
pub enum Overview<'a> {
    /// All keys.
    Keys(&'a Placement),
    /// Gossip.
    Gossip(&'a Rumour),
}
