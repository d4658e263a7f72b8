//! The condition of the cluster at one moment. The status, the pictures, the tables and
//! `dynamo explain` all ask here, so they cannot disagree. The checks have their own model.
//!
//! | Question | Answer |
//! |---|---|
//! | Which nodes belong to the cluster? | `Standing`, [`has_departed`] |
//! | What does a replica lack, and is that on its way? | [`Copies`], `Lack` |
//! | What blocks a membership change? | [`Stall`] |
//! | Which faults are active, and which of them stops a write? | [`affected_nodes`], [`write_obstacle`] |
//! | What ends them? | [`ending_commands`] |
//!
//! Who can reach whom is in [`dynamo_sim::reach`].

mod change;
pub mod copies;
mod faults;
pub mod members;
mod remedies;
pub mod settling;
pub mod survey;
mod tombstones;

pub use change::{Stall, unfinished};
use copies::Stored;
pub use copies::{Copies, is_write_pending};
pub(crate) use copies::{has_siblings, stored, stores_superseded};
pub use faults::{
    affected_nodes, blocks_writes, harms_other_nodes, has_fault, is_affected, is_delayed,
    refuses_writes, write_obstacle, write_refusal,
};
pub(crate) use faults::{has_outage, only_delays};
pub(crate) use members::departed;
pub use members::has_departed;
pub use remedies::ending_commands;
pub(crate) use tombstones::Tombstones;
pub use tombstones::{fenced_holders, hint_owners};
