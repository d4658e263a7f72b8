//! How many nodes must be down for a put or a get to fail.
//!
//! Quorum arithmetic alone promises too much. Failures appear only as timeouts, so a put tries nodes
//! one after another, and can run out of time although enough of them are up.

use dynamo_core::NotFound;
use dynamo_core::config::{CoordinatorChoice, Detector};
use dynamo_sim::Setup;
use dynamo_sim::latency::Latency;
use dynamo_sim::randomness::Seed;
use dynamo_sim::script::Driven;
use dynamo_sim::script::settings::Settings;

use crate::quorums::Quorums;

/// The slowest of this many draws counts as a slow but usual latency: about the 97th percentile.
const DRAWS: u32 = 32;

/// The smallest outage in which a put can fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// How many nodes are down.
    pub nodes: u8,
    /// Why the put then fails.
    pub cause: Cause,
}

/// Why a put fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// Fewer than W nodes that count are up.
    TooFewNodes,
    /// The coordinator reaches its deadline while it tries fallbacks that are down.
    Deadline,
    /// The client gives up while its request is forwarded to nodes that are down.
    Forwarding,
}

impl Outage {
    /// `spare` is the number of members that are not replicas of a key.
    pub(super) fn of(
        quorums: Quorums,
        spare: u8,
        setup: &Setup,
        settings: &Settings,
    ) -> Option<Outage> {
        let config = &settings.config;
        let is_covered = config.coordinator == CoordinatorChoice::Any
            && config.detector == Detector::Timeouts
            && config.max_hint_window.is_none()
            && settings.retries == 0
            && setup.driven == Driven::Server
            && setup.latencies.is_empty();
        let (wait, deadline) = (config.answer_within.as_micros(), config.deadline.as_micros());
        let patience = settings.client_timeout.as_micros();
        let (hop, disks) = (slow(settings.latency), 2 * slow(setup.disk_write));
        // Otherwise the timeouts can fail a put while every node is up.
        if !is_covered || disks + 2 * hop >= deadline || deadline + 3 * hop >= patience {
            return None;
        }
        let Quorums { n, w, fallbacks, .. } = quorums;
        // How many nodes the coordinator can try for one slot of the preference list.
        let tries = |needs: u64| 1 + (deadline - needs) / wait;
        let at_deadline = match w {
            _ if fallbacks == 0 => None,
            // One acknowledgement is the coordinator's own, unless it is a fallback that has yet to
            // find that out. Such a put was forwarded by a further node.
            1 => Some(u64::from(n) * tries(disks))
                .filter(|down| down + 2 <= quorums.candidates().into()),
            _ => Some(u64::from(n - w + 1) * tries(disks + 2 * hop)),
        };
        // A forwarder waits twice as long as a coordinator. It stops once it is a fallback itself.
        let forwards = patience.div_ceil(2 * wait);
        let can_forward = if fallbacks == 0 { spare > 0 } else { forwards <= fallbacks.into() };
        let mut least = Outage { nodes: quorums.nodes_to_block(w), cause: Cause::TooFewNodes };
        for (nodes, cause) in
            [(at_deadline, Cause::Deadline), (can_forward.then_some(forwards), Cause::Forwarding)]
        {
            if let Some(nodes) = nodes.filter(|it| *it < least.nodes.into()) {
                least = Outage { nodes: nodes as u8, cause };
            }
        }
        Some(least)
    }

    /// Any member coordinates a get, so none is forwarded.
    pub(super) fn of_get(
        quorums: Quorums,
        spare: u8,
        setup: &Setup,
        settings: &Settings,
    ) -> Option<Outage> {
        Outage::of(quorums, spare, setup, settings)
            .filter(|_| settings.not_found == NotFound::Counts)?;
        let (config, trip) = (&settings.config, slow(setup.disk_read) + 2 * slow(settings.latency));
        let tries =
            1 + config.deadline.as_micros().checked_sub(trip)? / config.answer_within.as_micros();
        let (late, nodes) =
            (u64::from(quorums.n - quorums.r + 1) * tries, quorums.nodes_to_block(quorums.r));
        Some(match late < nodes.into() {
            true => Outage { nodes: late as u8, cause: Cause::Deadline },
            false => Outage { nodes, cause: Cause::TooFewNodes },
        })
    }
}

/// In microseconds.
fn slow(latency: Latency) -> u64 {
    let draws = (0..DRAWS).map(|it| latency.sample(Seed(0).draw("slow", &it)));
    draws.max().unwrap_or_default().as_micros()
}
