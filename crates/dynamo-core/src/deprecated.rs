//! Released items that this project no longer uses. Each is exported at its old path.

use alloc::vec::Vec;

use crate::id::{Key, NodeId};
use crate::membership::Membership;
use crate::node::sync::{PEER_TIMEOUT, REPAIRS_AT_ONCE};
use crate::time::Duration;

/// The old place of a setting.
#[deprecated(note = "use `dynamo_core::config`")]
pub mod choice {
    pub use crate::config::CoordinatorChoice;
}

/// The old names of failure detection.
#[deprecated(note = "use `dynamo_core::node::detector` and `dynamo_core::Detector`")]
pub mod opinion {
    pub use crate::config::Detector;
    pub use crate::node::detector::FailureDetector as Opinions;

    /// A node that did not answer. Nothing returns this any more.
    #[derive(Clone, Debug)]
    pub struct Suspect {
        /// When it began to seem down.
        pub since: crate::LocalTime,
    }
}

/// The old name of [`REPAIRS_AT_ONCE`].
#[deprecated(note = "use `REPAIRS_AT_ONCE`")]
pub const MENDED_AT_ONCE: usize = REPAIRS_AT_ONCE;
/// The old name of [`PEER_TIMEOUT`].
#[deprecated(note = "use `PEER_TIMEOUT`")]
pub const PATIENCE: Duration = PEER_TIMEOUT;

impl Membership {
    /// The old name of [`Membership::new_owners`].
    #[deprecated(note = "use `new_owners`")]
    pub fn takers(&self, source: NodeId, key: &Key) -> Vec<NodeId> {
        self.new_owners(source, key)
    }
}
