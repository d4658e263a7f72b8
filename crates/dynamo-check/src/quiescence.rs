//! How long a healthy cluster must be left alone before it has to have come to rest. Each bound
//! follows from the settings.

use dynamo_core::Duration;
use dynamo_core::merkle::{FAN_OUT, MAX_DEPTH};
use dynamo_core::node::sync::{PEER_TIMEOUT, REPAIRS_AT_ONCE};
use dynamo_core::storage::EngineKind;
use dynamo_sim::Setup;
use dynamo_sim::latency::Latency;

/// The time after which hints must be home. A suspect is asked again and answers; hints are looked
/// through twice, since one offer may be lost to an old suspicion; then they travel and are stored.
/// `latency` holds for all messages of which the setup says nothing else.
pub(crate) fn handoff_bound(setup: &Setup, latency: Latency) -> Duration {
    let slowest = setup.slowest(latency).as_micros();
    let config = &setup.config;
    let waits = [
        config.deadline,
        config.stragglers,
        config.probe_every,
        config.hint_scan_every,
        config.hint_scan_every,
    ];
    let waits: u64 = waits.iter().map(|wait| wait.as_micros()).sum();
    let disks = 8 * setup.slowest_disk().as_micros();
    Duration::micros(waits + disks + slowest.saturating_mul(6))
}

/// The time within which anti-entropy (4.7) must repair another key while any differs. Each repair
/// restarts the wait, so it hardly grows with the number of keys. `None` if nodes never compare
/// trees, or if answers take longer than an exchange waits for them.
///
/// A node meets each of its peers once in a round. An exchange that is under way at the beginning
/// may be with a peer that has lost it. An engine with a log finds broken records only after a
/// round, and repairs them in the next.
pub(crate) fn exchange_bound(setup: &Setup, latency: Latency, keys: usize) -> Option<Duration> {
    let period = setup.config.exchange_every?.as_micros();
    let (keys, peers) = (keys as u64, u64::from(setup.nodes.saturating_sub(1)));
    let slowest = setup.slowest(latency).as_micros();
    let patience = PEER_TIMEOUT.as_micros().div_ceil(period).max(1) * period;
    let trip = |operations: u64| {
        let disks = setup.slowest_disk().as_micros().saturating_mul(8 + operations);
        slowest.saturating_mul(2).saturating_add(disks)
    };
    if trip(0) >= patience {
        return None;
    }
    // A batch of keys is read and written on both sides; the exchanges of all peers may share one
    // disk. Building the trees takes less than one scan per leaf.
    let scans = keys.saturating_sub(1) / FAN_OUT as u64;
    let question = trip(4 * keys.min(REPAIRS_AT_ONCE as u64) * (peers + 1)).min(patience);
    let exchange = (1 + keys.min(1)) * question;
    // Only the exchange that finds the difference goes below the roots, one level at a time.
    let descent = if scans > 0 { trip(scans) + u64::from(MAX_DEPTH) * trip(0) } else { 0 };
    let rounds = if setup.config.engine == EngineKind::Log { 2 } else { 1 };
    let all = rounds * (peers + 1) * (period + exchange);
    Some(Duration::micros(patience + period + all + exchange + descent))
}

/// The time after which all nodes must go by one membership: gossip reaches everybody in a number
/// of rounds that grows with the logarithm of the members, then ranges are transferred.
pub(crate) fn membership_bound(setup: &Setup, members: usize, keys: usize) -> Duration {
    let rounds = 8 + 4 * u64::from((members as u64).ilog2() + 1);
    let config = &setup.config;
    // Where background work gives way (6.5), a node reads one batch of keys between two ticks.
    let batches = keys as u64 / u64::from(config.hint_batch);
    let retries = (4 + batches) * config.transfer_retry.as_micros();
    let retries = retries + config.hint_scan_every.as_micros();
    Duration::micros(rounds * config.gossip_every.as_micros() + retries)
}
