//! What befalls machines and disks, and what a process finds when it starts again.

use std::fmt::Display;

use dynamo_core::NodeId;
use dynamo_core::storage::Recovery;
use dynamo_sim::english;
use dynamo_sim::machine::{Drift, MachineFault};
use dynamo_sim::trace::DiskFault;

use super::Names;

/// What a fault did to a node's disk.
pub(crate) fn disk_fault(node: NodeId, fault: DiskFault, slots: usize, names: Names<'_>) -> String {
    let node = names.node(node);
    match fault {
        DiskFault::BufferLost => format!(
            "{node} loses its unflushed write buffer ({}).",
            english::counted_as(slots, "entry", "entries")
        ),
        DiskFault::Finished => {
            format!("{node}'s last log append reached the disk despite the crash.")
        }
        DiskFault::Wiped => format!(
            "{node}'s disk is wiped ({} lost). The node keeps its ID.",
            english::counted_as(slots, "entry", "entries")
        ),
        DiskFault::Rotten => format!(
            "A sector of {node}'s disk is corrupted. This goes undetected until it is read."
        ),
        DiskFault::Restored => format!(
            "{node} is stopped to restore its disk from a backup ({} affected).",
            english::counted_as(slots, "entry", "entries")
        ),
        DiskFault::Outdated => {
            format!("{node}'s disk silently lost a write: the node will serve stale data.")
        }
    }
}

/// What befalls a machine; nothing if what follows tells it.
pub(crate) fn machine_fault(node: NodeId, fault: MachineFault, names: Names<'_>) -> Option<String> {
    let node = names.node(node);
    Some(match fault {
        MachineFault::Pause => format!("{node} is paused. Its incoming messages are queued."),
        MachineFault::Resume => {
            format!("{node} resumes and processes its queued messages and timers.")
        }
        MachineFault::Slow(1) => format!("{node} returns to normal speed."),
        MachineFault::Slow(times) => format!(
            "{node} processes data {times} times slower but still responds to pings on time."
        ),
        MachineFault::Clock(drift) if drift == Drift::default() => {
            format!("{node}'s clock is no longer skewed.")
        }
        MachineFault::Clock(drift) => {
            let offset = Drift { gains: 0, ..drift };
            match drift.gains {
                0 => clock_wrong(node, offset),
                _ => clock_wrong(node, format_args!("{offset}, and drifts")),
            }
        }
        MachineFault::Fill => format!("{node}'s disk is full."),
        MachineFault::Free => format!("{node}'s disk has free space again."),
        MachineFault::Snapshot => format!("{node}'s disk is backed up."),
        MachineFault::Restore => return None,
        MachineFault::Reuse => {
            format!("{node} will reuse its process identity after the next restart.")
        }
    })
}

/// The damage that a node finds when it replays its log, as the predicate of a sentence. `None` if
/// the log is intact.
pub fn recovery_found(found: &Recovery) -> Option<String> {
    let torn = (found.torn_bytes > 0)
        .then(|| format!("discards a torn write ({} bytes)", found.torn_bytes));
    let broken = found.broken.len() as u32 + found.nameless;
    let broken =
        (broken > 0).then(|| format!("finds {} corrupted", english::counted(broken, "record")));
    let told: Vec<String> = [torn, broken].into_iter().flatten().collect();
    (!told.is_empty()).then(|| english::listed(&told))
}

fn clock_wrong(node: impl Display, drift: impl Display) -> String {
    format!("{node}'s clock is skewed by {drift}.")
}
