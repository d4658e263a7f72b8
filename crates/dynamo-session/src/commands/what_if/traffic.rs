//! The settings that "Same run with…" offers. Listing them simulates nothing.

use dynamo_core::Versioning;
use dynamo_lab::quorums::majority;
use dynamo_sim::{Script, Setup};

use super::{WhatIf, own_values};

const LOCAL: &str = "local-quorum";

impl WhatIf {
    /// The usual alternatives to a script's settings, if they are possible and differ from it.
    pub fn offered_for(script: &Script) -> Vec<WhatIf> {
        let mut all = Vec::new();
        all.extend(["sloppy", "strict", LOCAL].map(|mode| WhatIf::setting("mode", mode)));
        all.extend(["off", "on"].map(|state| WhatIf::setting("hinted-handoff", state)));
        all.push(WhatIf::last_write_wins(script.setup.config.versions != Versioning::Newest));
        all.extend(quorums(script));
        all.retain(|what_if| what_if.differs_from(script) && what_if.apply(script).is_ok());
        all
    }
}

/// R and W as one, a majority or all of the replicas that count. With several zones, the list begins
/// with the majority of the other kind: across all zones, or within one.
fn quorums(script: &Script) -> Vec<WhatIf> {
    let first_n = script.setup.quorum.n();
    let n = own_values(script, "n")[0].parse().unwrap_or(first_n);
    let quorum = |r: u8, w: u8| {
        let mut fields = vec![("r", r.to_string()), ("w", w.to_string())];
        // A command has changed N before the traffic began, and R and W rely on that.
        if n != first_n {
            fields.insert(0, ("n", n.to_string()));
        }
        WhatIf::new(fields)
    };
    let zones = count_zones(&script.setup);
    let per_zone = (n / zones).max(1);
    let is_local = own_values(script, "mode").iter().any(|mode| mode == LOCAL);

    let mut all = Vec::new();
    if zones > 1 {
        let (mode, replicas) = if is_local { ("strict", n) } else { (LOCAL, per_zone) };
        let mut other_kind = quorum(majority(replicas), majority(replicas));
        // With the run's own R and W, it is the plain change of the mode.
        if other_kind.differs_from(script) {
            other_kind.fields.push(("mode", mode.into()));
            all.push(other_kind);
        }
    }
    let counted = if is_local { per_zone } else { n };
    let mut sizes = vec![1, majority(counted), counted];
    sizes.dedup();
    for r in &sizes {
        all.extend(sizes.iter().map(|w| quorum(*r, *w)));
    }
    all
}

/// A cluster that names no zone has one.
fn count_zones(setup: &Setup) -> u8 {
    let mut zones = Vec::new();
    for zone in setup.zones.values() {
        if !zones.contains(&zone) {
            zones.push(zone);
        }
    }
    zones.len().max(1) as u8
}
