//! The settings that "Same run with…" offers. Listing them simulates nothing.

use dynamo_core::{Strictness, Versioning};
use dynamo_lab::quorums::majority;
use dynamo_sim::Script;
use dynamo_sim::script::Setting;

use super::{WhatIf, own_values};
use crate::commands::quorum::{QuorumState, sizes_of_zones};

const MODES: [Strictness; 3] = [Strictness::Sloppy, Strictness::Strict, Strictness::Local];

impl WhatIf {
    /// The usual alternatives to a script's settings, if they are possible and differ from it.
    pub fn offered_for(script: &Script) -> Vec<WhatIf> {
        let state = latest_quorum(script);
        let mut all = Vec::new();
        all.extend(MODES.into_iter().filter_map(|mode| in_mode(script, &state, mode)));
        all.extend(["off", "on"].map(|state| WhatIf::setting("hinted-handoff", state)));
        all.push(WhatIf::last_write_wins(script.setup.config.versions != Versioning::Newest));
        all.extend(quorums(script, &state));
        all.retain(|what_if| what_if.differs_from(script) && what_if.apply(script).is_ok());
        all
    }
}

/// The quorum that a script's latest requests have.
fn latest_quorum(script: &Script) -> QuorumState {
    let latest = |name| own_values(script, name).pop().unwrap_or_default();
    let number = |name| latest(name).parse().unwrap_or(1);
    let name = latest("mode");
    let mode = MODES.into_iter().find(|mode| Setting::Mode(*mode).describe().1 == name);
    QuorumState {
        zone_sizes: sizes_of_zones(&script.setup.members()),
        // A mode with primaries counts the same replicas as a sloppy one.
        mode: mode.unwrap_or(Strictness::Sloppy),
        quorum: (number("n"), number("r"), number("w")),
    }
}

/// The run in a mode from its start. If the script changes its mode along with R or W, its first
/// quorum was chosen for another mode, so the replay has its latest one throughout.
fn in_mode(script: &Script, state: &QuorumState, mode: Strictness) -> Option<WhatIf> {
    let mut what_if = WhatIf::mode(script, state, mode)?;
    let (n, r, w) = state.quorum;
    let has_changed = |name| own_values(script, name).len() > 1;
    let keeps_r_and_w = !what_if.changes("r");
    if keeps_r_and_w && has_changed("mode") && (has_changed("r") || has_changed("w")) {
        what_if.fields.extend([("r", r.to_string()), ("w", w.to_string())]);
        what_if.fields.extend((n != script.setup.quorum.n()).then(|| ("n", n.to_string())));
    }
    Some(what_if)
}

/// R and W as one, a majority or all of the replicas that count.
fn quorums(script: &Script, state: &QuorumState) -> Vec<WhatIf> {
    let n = state.quorum.0;
    let quorum = |r: u8, w: u8| {
        let mut fields = vec![("r", r.to_string()), ("w", w.to_string())];
        // A command has changed N, and R and W rely on that.
        if n != script.setup.quorum.n() {
            fields.insert(0, ("n", n.to_string()));
        }
        WhatIf::new(fields)
    };
    let counted = state.counted(state.mode).max(1);
    let mut sizes = vec![1, majority(counted), counted];
    sizes.dedup();
    let mut all = Vec::new();
    for r in &sizes {
        all.extend(sizes.iter().map(|w| quorum(*r, *w)));
    }
    all
}
