//! Exact percentiles of the latencies in a view.

use alloc::vec::Vec;

use dynamo_core::Duration;
use dynamo_core::collections::sorted;
use dynamo_sim::View;
use dynamo_sim::view::requests::Completed;

use crate::inspect::cost::TARGET;

/// Reads or writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sort {
    /// Reads.
    Gets,
    /// Writes, deletions included.
    Puts,
}

/// How long successful operations took, by nearest rank.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Percentiles {
    /// How many ended.
    pub ended: usize,
    /// How many of them failed or ended unknown.
    pub failed: usize,
    /// Half of them took no longer.
    pub p50: Duration,
    /// 99 of 100 took no longer.
    pub p99: Duration,
    /// 999 of 1000 took no longer.
    pub p999: Duration,
    /// How many took longer than the target, failed or not.
    pub missed: usize,
}

/// The exact latencies of the operations of one sort that have succeeded so far, if there are any.
pub fn percentiles(view: &View, sort: Sort) -> Option<Percentiles> {
    let all = view.requests.values().filter_map(|it| Completed::of(it));
    let all: Vec<Completed> = all.filter(|it| it.is_get == (sort == Sort::Gets)).collect();
    let times = sorted(all.iter().filter_map(|it| Some(it.latency()?.as_micros())).collect());
    let (ended, failed) = (all.len(), all.len() - times.len());
    let rank = |thousandths: usize| {
        let rank = (times.len() * thousandths).div_ceil(1_000).max(1);
        times.get(rank - 1).map(|micros| Duration::micros(*micros))
    };
    let missed = all.iter().filter(|it| it.waited > TARGET).count();
    let (p50, p99, p999) = (rank(500)?, rank(990)?, rank(999)?);
    Some(Percentiles { ended, failed, p50, p99, p999, missed })
}
