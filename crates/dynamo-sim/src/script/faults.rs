//! Which kind of fault a command starts or ends.
//!
//! [`FaultKind`] is the one classification of faults. Each question about a fault is a `match` on it
//! without a wildcard, so the compiler lists what a new one needs. The checks and the grading keep
//! their own lists, so that they stay independent of what they judge.
//!
//! # Adding a fault
//!
//! Add its command as `command_table.rs` describes, and its kind here, in order of seriousness.
//! Variants of other enums go at the end. The compiler misses code about one kind alone, such as
//! the factor of a slow node, and about what the core reports, such as `Fate::DiskFull`. Search for
//! a similar fault to find those, as with
//! `git grep -E 'DiskFull|disk_full|NoRoom|machine\.full|\bFill\b'`.
//!
//! A fault of one machine is two variants of `MachineFault`, its start and its end, and a field of
//! `MachineState` in `machine.rs`. `world/faults.rs` sets that field, and the fault takes effect
//! where it is read, as in `world/disk.rs`. It needs no change in `command.rs`,
//! `world/commands.rs`, `steps/faults.rs`, `trace/index.rs` or `command_key.rs`. A disk's only
//! refusal is `Outcome::NoRoom`, which is worded as a full disk, so another reason needs its own
//! outcome in the core.

use dynamo_core::NodeId;

use super::{Command, LinkCommand, MessageFault, Setup};
use crate::machine::{Drift, MachineFault};

/// Declares the kinds and their list together, so that the list cannot lack one.
macro_rules! fault_kinds {
    ($($(#[$doc:meta])* $kind:ident,)*) => {
        /// A way in which a command breaks the cluster. Kinds sort by seriousness, the worst first.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum FaultKind {
            $($(#[$doc])* $kind,)*
        }

        impl FaultKind {
            /// All of them, the most serious first. The status lists them in this order.
            pub const ALL: [FaultKind; [$(FaultKind::$kind),*].len()] = [$(FaultKind::$kind),*];
        }
    };
}

// No kind is stored or hashed, so a new one goes where its seriousness puts it.
fault_kinds! {
    /// A process dies, and its disk stays.
    Crash,
    /// A process dies, and its disk loses data.
    DataLoss,
    /// A disk loses data under a running process.
    BadSector,
    /// Links drop all messages.
    Partition,
    /// Links hold all messages back.
    HeldLinks,
    /// A process stands still.
    Pause,
    /// A disk refuses writes.
    DiskFull,
    /// A machine takes longer for its data.
    Slow,
    /// A clock is wrong.
    Clock,
    /// The next process has the identity of the last.
    ReusedIdentity,
    /// One link is slow, or loses or duplicates messages.
    BadLink,
    /// One message is lost, delayed or duplicated.
    Message,
}

/// What a command does to a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultChange {
    /// It starts one.
    Starts(FaultKind),
    /// It ends one. A restart also ends the outage after a data loss, and a heal releases held links.
    Ends(FaultKind),
}

impl Command {
    /// The fault that it starts or ends. Requests, settings and membership changes have none.
    #[doc(hidden)]
    pub fn fault_change(&self) -> Option<FaultChange> {
        use FaultChange::{Ends, Starts};
        Some(match self {
            Command::Crash(_) | Command::CrashZone(_) | Command::Tear(..) => {
                Starts(FaultKind::Crash)
            }
            Command::Wipe(_) | Command::Misplace(..) => Starts(FaultKind::DataLoss),
            Command::Restart(_) | Command::RestartZone(_) => Ends(FaultKind::Crash),
            Command::Rot(..) => Starts(FaultKind::BadSector),
            Command::Cut(_) => Starts(FaultKind::Partition),
            Command::Clog(_) => Starts(FaultKind::HeldLinks),
            Command::Heal | Command::HealLinks(_) => Ends(FaultKind::Partition),
            Command::Link(link) if *link == LinkCommand::usual(link.from, link.to) => {
                Ends(FaultKind::BadLink)
            }
            Command::Link(_) => Starts(FaultKind::BadLink),
            Command::Message(_, MessageFault::Deliver) => Ends(FaultKind::Message),
            Command::Message(
                _,
                MessageFault::Lose | MessageFault::Delay(_) | MessageFault::Copy(_),
            ) => Starts(FaultKind::Message),
            Command::Machine(_, fault) => match fault {
                MachineFault::Pause => Starts(FaultKind::Pause),
                MachineFault::Resume => Ends(FaultKind::Pause),
                MachineFault::Slow(1) => Ends(FaultKind::Slow),
                MachineFault::Slow(_) => Starts(FaultKind::Slow),
                MachineFault::Clock(drift) if *drift == Drift::default() => Ends(FaultKind::Clock),
                MachineFault::Clock(_) => Starts(FaultKind::Clock),
                MachineFault::Fill => Starts(FaultKind::DiskFull),
                MachineFault::Free => Ends(FaultKind::DiskFull),
                MachineFault::Restore => Starts(FaultKind::DataLoss),
                MachineFault::Reuse => Starts(FaultKind::ReusedIdentity),
                MachineFault::Snapshot => return None,
            },
            Command::Operation(_)
            | Command::Workload(_)
            | Command::Set(_)
            | Command::Membership { .. }
            | Command::Gossip(..)
            | Command::Repair(_) => return None,
        })
    }

    /// The kind of fault that it starts.
    #[doc(hidden)]
    pub fn started_fault(&self) -> Option<FaultKind> {
        match self.fault_change()? {
            FaultChange::Starts(kind) => Some(kind),
            FaultChange::Ends(_) => None,
        }
    }

    /// The one node whose fault it starts or ends.
    #[doc(hidden)]
    pub fn faulty_node(&self) -> Option<NodeId> {
        match *self {
            Command::Crash(node)
            | Command::Tear(node, _)
            | Command::Wipe(node)
            | Command::Misplace(node, ..)
            | Command::Restart(node)
            | Command::Rot(node, _)
            | Command::Machine(node, _) => Some(node),
            Command::CrashZone(_)
            | Command::RestartZone(_)
            | Command::Cut(_)
            | Command::Clog(_)
            | Command::Heal
            | Command::HealLinks(_)
            | Command::Link(_)
            | Command::Message(..)
            | Command::Operation(_)
            | Command::Workload(_)
            | Command::Set(_)
            | Command::Membership { .. }
            | Command::Gossip(..)
            | Command::Repair(_) => None,
        }
    }

    /// Whether it ends the fault that an earlier command has started, or a part of that fault.
    #[doc(hidden)]
    pub fn ends(&self, fault: &Command, setup: &Setup) -> bool {
        use FaultChange::{Ends, Starts};
        use FaultKind::{Crash, DataLoss, Partition, Pause};
        let (Some(change), Some(kind)) = (self.fault_change(), fault.started_fault()) else {
            return false;
        };
        let has_same_target = || self.has_target_of(fault, setup);
        match kind {
            FaultKind::Partition | FaultKind::HeldLinks => change == Ends(Partition),
            FaultKind::Crash | FaultKind::DataLoss => change == Ends(Crash) && has_same_target(),
            // The pause dies with its process.
            FaultKind::Pause => {
                matches!(change, Ends(Pause) | Starts(Crash | DataLoss)) && has_same_target()
            }
            FaultKind::DiskFull
            | FaultKind::Slow
            | FaultKind::Clock
            | FaultKind::BadLink
            | FaultKind::Message => change == Ends(kind) && has_same_target(),
            FaultKind::BadSector | FaultKind::ReusedIdentity => false,
        }
    }

    /// Whether both commands apply to the same node, zone, link or message, or to the whole network.
    #[doc(hidden)]
    pub fn has_target_of(&self, other: &Command, setup: &Setup) -> bool {
        use Command::{CrashZone, Link, Message, RestartZone};
        match (self, other) {
            (Link(one), Link(other)) => (one.from, one.to) == (other.from, other.to),
            (Message(one, _), Message(other, _)) => one == other,
            (CrashZone(one) | RestartZone(one), CrashZone(other) | RestartZone(other)) => {
                one == other
            }
            (CrashZone(zone) | RestartZone(zone), single)
            | (single, CrashZone(zone) | RestartZone(zone)) => {
                single.faulty_node().is_some_and(|node| setup.zone(node) == Some(zone))
            }
            _ => self.faulty_node() == other.faulty_node(),
        }
    }
}
