//! The commands that change N or the quorum mode, with the R and W that follow from them.

use dynamo_core::{Change, Member, Strictness};
use dynamo_lab::quorums::majority;
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, View};
use itertools::Itertools;

/// What decides the R and W of a cluster in another mode.
pub(super) struct QuorumState {
    pub zone_sizes: Vec<u8>,
    pub mode: Strictness,
    /// N, R and W.
    pub quorum: (u8, u8, u8),
}

impl QuorumState {
    /// The state in a view, once all membership changes are complete.
    pub(super) fn of(view: &View) -> QuorumState {
        let (mode, quorum) = (view.settings.strictness, view.quorum().into());
        QuorumState { zone_sizes: zone_sizes(view), mode, quorum }
    }

    /// How many replicas a request can count on in a mode, and so the highest R or W. A local quorum
    /// has the fewest that any zone has. Replicas are dealt to the zones in rounds.
    pub(super) fn counted(&self, mode: Strictness) -> u8 {
        let n = self.quorum.0;
        if mode != Strictness::Local {
            return n;
        }
        let rounds = n / self.zone_sizes.len().max(1) as u8;
        self.zone_sizes.iter().copied().fold(rounds, u8::min)
    }

    /// The settings that change the mode: the menu, "What if…" and "Same run with…" all use these.
    /// Where the new mode counts other replicas, R and W follow. A majority stays a majority, as
    /// between Cassandra's LOCAL_QUORUM and QUORUM, and any other size is kept if it fits, or else
    /// lowered. A single replica is its own majority.
    pub(super) fn change_to(&self, mode: Strictness) -> Result<Vec<Setting>, String> {
        let (before, after) = (self.counted(self.mode), self.counted(mode));
        if after == 0 {
            return Err(too_few_replicas(self.zone_sizes.len()));
        }
        let mut settings = vec![Setting::Mode(mode)];
        if before != after {
            let fitted =
                |size: u8| if size == majority(before) { majority(after) } else { size.min(after) };
            let (_, r, w) = self.quorum;
            settings.extend([Setting::R(fitted(r)), Setting::W(fitted(w))]);
        }
        Ok(settings)
    }
}

/// The number of members in each zone.
pub(super) fn sizes_of_zones(members: &[Member]) -> Vec<u8> {
    let zones = members.iter().map(|member| &member.zone).sorted();
    zones.dedup_with_count().map(|(size, _)| size as u8).collect()
}

fn zone_sizes(view: &View) -> Vec<u8> {
    sizes_of_zones(view.newest().final_ring().members())
}

/// How many of `n` replicas a request can count on in a mode, and so the highest R or W.
pub fn counted_replicas(view: &View, mode: Strictness, n: u8) -> u8 {
    let mut state = QuorumState::of(view);
    state.quorum.0 = n;
    state.counted(mode)
}

/// The lowest N. A local quorum needs a replica in each zone.
pub fn fewest_replicas(view: &View) -> u8 {
    if view.settings.strictness == Strictness::Local { zone_sizes(view).len() as u8 } else { 1 }
}

fn too_few_replicas(zones: usize) -> String {
    format!("A local quorum needs a replica in each zone, so N must be at least {zones}.")
}

/// Changes N, after lowering a quorum that would exceed it.
pub(super) fn change_replicas(view: &View, n: u8) -> Result<Vec<Command>, String> {
    let settings = &view.settings;
    let most = counted_replicas(view, settings.strictness, n);
    if most == 0 {
        return Err(too_few_replicas(zone_sizes(view).len()));
    }
    let lowered = [
        (settings.quorum.r(), Setting::R(most)),
        (settings.quorum.w(), Setting::W(most)),
        (settings.strictness.primaries(1), Setting::Mode(Strictness::Primaries(most))),
    ];
    let lowered = lowered.into_iter().filter(|(now, _)| *now > most).map(|it| Command::Set(it.1));
    Ok(lowered.chain([Command::Membership { change: Change::Replicas(n), via: None }]).collect())
}

/// The commands that change the mode from now on.
pub(super) fn change_mode(view: &View, mode: Strictness) -> Result<Vec<Command>, String> {
    let (_, r, w) = view.quorum().into();
    let mut settings = QuorumState::of(view).change_to(mode)?;
    settings.retain(|setting| ![Setting::R(r), Setting::W(w)].contains(setting));
    Ok(settings.into_iter().map(Command::Set).collect())
}
