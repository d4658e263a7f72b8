//! "What can go wrong?": four answers for the present settings of a run, and a demonstration of each.
//!
//! [`Answers`] needs only arithmetic. [`demonstrate`] simulates, and returns its commands only if
//! they have the promised result.

mod demonstration;
mod mending;
mod outage;
mod rehearsal;

use dynamo_core::config::CoordinatorChoice;
use dynamo_core::storage::EngineKind;
use dynamo_core::{NotFound, Strictness, Versioning};
use dynamo_sim::{Setup, View};

use crate::quorums::{Quorums, Staleness};
pub use demonstration::{Demonstration, demonstrate};
pub use outage::{Cause, Outage};

/// One of the four questions, or a part of its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Risk {
    /// Can a read be stale?
    StaleRead,
    /// Can a confirmed write be lost?
    LostWrite,
    /// Can a put fail?
    FailedPut,
    /// Can two writes conflict?
    Conflict,
    /// Where no read is stale: a get returns a failed put, and the next one does not.
    ReadGoesBack,
    /// Too few nodes are up for a get.
    FailedGet,
    /// A put fails on the small side of a partition.
    Partition,
}

impl Risk {
    /// The four questions, each with the parts of its answer.
    pub const QUESTIONS: [&[Risk]; 4] = [
        &[Risk::StaleRead, Risk::ReadGoesBack],
        &[Risk::LostWrite],
        &[Risk::FailedPut, Risk::FailedGet, Risk::Partition],
        &[Risk::Conflict],
    ];
}

/// What becomes of two concurrent writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Conflict {
    /// A get returns both.
    Siblings,
    /// Last write wins.
    OneDiscarded,
}

/// The answers. One is `None` if it depends on a setting that the arithmetic does not cover.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answers {
    /// The quorums that they are about.
    pub quorums: Quorums,
    /// Assumes that no disk is lost, and that neither the members nor the settings change.
    pub stale_read: Option<Staleness>,
    /// The fewest lost disks that lose a confirmed write whose other copies never arrive. It is 0
    /// if the versioning scheme can discard the write.
    pub lost_write: Option<u8>,
    /// Assumes that nodes go down before the put starts, and that no message is lost or late.
    pub failed_put: Option<Outage>,
    /// The smallest outage in which a get can fail. Assumes that nodes go down before the get
    /// starts, and that no message is lost or late.
    pub failed_get: Option<Outage>,
    /// No R or W prevents a conflict.
    pub conflict: Option<Conflict>,
}

impl Answers {
    /// The answers for the settings and members of a view. There are none for zones, or for a quorum
    /// that is neither sloppy nor strict.
    pub fn of(setup: &Setup, view: &View) -> Option<Answers> {
        let (settings, config) = (&view.settings, &view.settings.config);
        let (n, r, w) = view.quorum().into();
        // A demonstration begins once membership changes are complete.
        let members = view.newest().final_ring().members();
        let spare = u8::try_from(members.len()).ok()?.checked_sub(n)?;
        let fallbacks = match settings.strictness {
            _ if members.iter().any(|it| it.zone != members[0].zone) => return None,
            Strictness::Sloppy if config.hinted_handoff => spare,
            Strictness::Sloppy | Strictness::Strict => 0,
            _ => return None,
        };
        let quorums = Quorums { n, r, w, fallbacks };
        // A crash empties a write buffer, although no disk is lost.
        let is_durable = config.engine != EngineKind::Buffered;
        let staleness = quorums.staleness();
        let is_staleness_known = match staleness {
            Staleness::SlowMessages => true,
            // A get needs the empty replies of fallbacks.
            Staleness::Fallbacks | Staleness::Handoff => {
                is_durable && settings.not_found == NotFound::Counts
            }
            // A deleted value can return once its tombstones are collected by age.
            Staleness::Never => is_durable && config.gc_grace.is_none(),
        };
        let has_two_coordinators = n > 1 && config.coordinator == CoordinatorChoice::Any;
        Some(Answers {
            quorums,
            stale_read: is_staleness_known.then_some(staleness),
            lost_write: match config.versions {
                Versioning::Dotted => is_durable.then_some(quorums.disks_to_lose()),
                Versioning::Clocks | Versioning::Newest => Some(0),
            },
            failed_put: Outage::of(quorums, spare, setup, settings),
            failed_get: Outage::of_get(quorums, spare, setup, settings),
            conflict: match config.versions {
                Versioning::Dotted => Some(Conflict::Siblings),
                // A plain vector clock orders two writes through one coordinator.
                Versioning::Clocks => has_two_coordinators.then_some(Conflict::Siblings),
                Versioning::Newest => Some(Conflict::OneDiscarded),
            },
        })
    }

    /// Whether this can happen, so that there is something to demonstrate.
    pub fn is_possible(&self, risk: Risk) -> bool {
        match risk {
            Risk::StaleRead => self.stale_read.is_some_and(|it| it != Staleness::Never),
            Risk::LostWrite => self.lost_write.is_some(),
            Risk::FailedPut => self.failed_put.is_some(),
            Risk::FailedGet => self.failed_get.is_some(),
            Risk::Partition => self.failed_put.is_some(),
            // A get that needs every node also hears from the one that has the failed put.
            Risk::ReadGoesBack => {
                self.stale_read == Some(Staleness::Never)
                    && self.quorums.r < self.quorums.candidates()
            }
            Risk::Conflict => self.conflict.is_some(),
        }
    }
}
