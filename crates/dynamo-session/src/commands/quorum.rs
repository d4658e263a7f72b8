//! The commands that change N or the quorum mode, with the R and W that follow from them.

use dynamo_core::{Change, Strictness, Zone};
use dynamo_lab::quorums::majority;
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, View};

/// The number of members in each zone, once all membership changes are complete.
fn zone_sizes(view: &View) -> Vec<u8> {
    let mut zones: Vec<(&Zone, u8)> = Vec::new();
    for member in view.newest().final_ring().members() {
        match zones.iter_mut().find(|(zone, _)| **zone == member.zone) {
            Some((_, size)) => *size = size.saturating_add(1),
            None => zones.push((&member.zone, 1)),
        }
    }
    zones.into_iter().map(|(_, size)| size).collect()
}

/// How many of `n` replicas a request can count on in this mode, and so the highest R or W. A local
/// quorum has those of one zone, and replicas are dealt to the zones in rounds.
pub fn counted_replicas(view: &View, mode: Strictness, n: u8) -> u8 {
    if mode != Strictness::Local {
        return n;
    }
    let sizes = zone_sizes(view);
    let rounds = n / sizes.len().max(1) as u8;
    sizes.into_iter().fold(rounds, u8::min)
}

/// The lowest N. A local quorum needs a replica in each zone.
pub fn fewest_replicas(view: &View) -> u8 {
    if view.settings.strictness == Strictness::Local { zone_sizes(view).len() as u8 } else { 1 }
}

fn too_few_replicas(view: &View) -> String {
    let zones = zone_sizes(view).len();
    format!("A local quorum needs a replica in each zone, so N must be at least {zones}.")
}

/// Changes N, after lowering a quorum that would exceed it.
pub(super) fn change_replicas(view: &View, n: u8) -> Result<Vec<Command>, String> {
    let settings = &view.settings;
    let most = counted_replicas(view, settings.strictness, n);
    if most == 0 {
        return Err(too_few_replicas(view));
    }
    let lowered = [
        (settings.quorum.r(), Setting::R(most)),
        (settings.quorum.w(), Setting::W(most)),
        (settings.strictness.primaries(1), Setting::Mode(Strictness::Primaries(most))),
    ];
    let lowered = lowered.into_iter().filter(|(now, _)| *now > most).map(|it| Command::Set(it.1));
    Ok(lowered.chain([Command::Membership { change: Change::Replicas(n), via: None }]).collect())
}

/// Changes the mode. Between a local quorum and another, a majority stays a majority, as between
/// Cassandra's LOCAL_QUORUM and QUORUM. Any other R or W is kept if it fits.
pub(super) fn change_mode(view: &View, mode: Strictness) -> Result<Vec<Command>, String> {
    let (n, r, w) = view.quorum().into();
    let before = counted_replicas(view, view.settings.strictness, n);
    let after = counted_replicas(view, mode, n);
    if after == 0 {
        return Err(too_few_replicas(view));
    }
    let fitted =
        |size: u8| if size == majority(before) { majority(after) } else { size.min(after) };
    let mut commands = vec![Command::Set(Setting::Mode(mode))];
    if fitted(r) != r {
        commands.push(Command::Set(Setting::R(fitted(r))));
    }
    if fitted(w) != w {
        commands.push(Command::Set(Setting::W(fitted(w))));
    }
    Ok(commands)
}
