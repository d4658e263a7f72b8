//! What befalls machines and disks, and what a process finds when it starts again.

use dynamo_core::{NodeId, Recovery};
use dynamo_sim::disk::DiskFault;
use dynamo_sim::machine::{Drift, MachineFault};
use dynamo_words as say;

use super::Names;

/// What a fault did to a node's disk.
pub(crate) fn disk_fault(node: NodeId, fault: DiskFault, slots: usize, names: Names<'_>) -> String {
    let node = names.node(node);
    match fault {
        DiskFault::BufferLost => say::disk::buffer_lost(node, say::number::entries(slots)),
        DiskFault::Finished => say::disk::finished(node),
        DiskFault::Wiped => say::disk::wiped(node, say::number::entries(slots)),
        DiskFault::Rotten => say::disk::rotten(node),
        DiskFault::Restored => say::disk::restored(node, say::number::entries(slots)),
        DiskFault::Outdated => say::disk::outdated(node),
    }
}

/// The section of the paper behind a fault of a disk.
pub fn fault_section(fault: DiskFault) -> &'static str {
    match fault {
        DiskFault::BufferLost => "6.1",
        DiskFault::Wiped => "4.7",
        DiskFault::Finished | DiskFault::Rotten | DiskFault::Restored | DiskFault::Outdated => "5",
    }
}

/// What befalls a machine; nothing if what follows tells it.
pub(crate) fn machine_fault(node: NodeId, fault: MachineFault, names: Names<'_>) -> Option<String> {
    let node = names.node(node);
    Some(match fault {
        MachineFault::Pause => say::machine::pause(node),
        MachineFault::Resume => say::machine::resume(node),
        MachineFault::Slow(1) => say::machine::usual_speed(node),
        MachineFault::Slow(times) => say::machine::slow(node, times),
        MachineFault::Clock(drift) if drift == Drift::default() => say::machine::clock_right(node),
        MachineFault::Clock(drift) => {
            let offset = Drift { gains: 0, ..drift };
            match drift.gains {
                0 => say::machine::clock_wrong(node, offset),
                _ => say::machine::clock_wrong(node, format_args!("{offset}, and drifts")),
            }
        }
        MachineFault::Fill => say::machine::fill(node),
        MachineFault::Free => say::machine::free(node),
        MachineFault::Snapshot => say::machine::snapshot(node),
        MachineFault::Restore => return None,
        MachineFault::Reuse => say::machine::reuse(node),
    })
}

/// The same as it goes on in a sentence.
pub fn recovery_found(found: &Recovery) -> Option<String> {
    let torn = (found.torn_bytes > 0).then(|| say::recovery::torn(found.torn_bytes));
    let broken = found.broken.len() as u32 + found.nameless;
    let broken = (broken > 0).then(|| say::recovery::broken(say::number::records(broken)));
    let told: Vec<String> = [torn, broken].into_iter().flatten().collect();
    (!told.is_empty()).then(|| told.join(say::common::AND))
}
