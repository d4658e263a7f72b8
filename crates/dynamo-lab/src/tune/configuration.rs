//! The rows of the table: which N, R, W and quorum modes are worth comparing.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;

use dynamo_core::{Quorum, Strictness};
use dynamo_sim::Script;
use dynamo_words::tune as say;

use super::inputs::Inputs;

/// N, R, W and the quorum mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[expect(missing_docs, reason = "the paper's names")]
pub struct Configuration {
    pub n: u8,
    pub r: u8,
    pub w: u8,
    pub mode: Strictness,
}

impl Configuration {
    /// Whether every read quorum overlaps every write quorum while no fallback is involved.
    pub fn overlaps(self) -> bool {
        self.mode != Strictness::Local && self.r + self.w > self.n
    }

    /// Whether an acknowledged write is on two disks, and no request needs every replica.
    pub(super) fn tolerates_a_failure(self) -> bool {
        self.w > 1 && self.r.max(self.w) < self.n
    }

    pub(super) fn values(self) -> Vec<(String, String)> {
        let Configuration { n, r, w, mode } = self;
        let values: [(_, &dyn fmt::Display); 4] =
            [("n", &n), ("r", &r), ("w", &w), ("mode", &mode)];
        values.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect()
    }

    /// None if some data centre has too few replicas for a local quorum.
    pub(super) fn applied_to(self, template: &Script) -> Option<Script> {
        let mut script = template.clone();
        script.setup.quorum = Quorum::new(self.n, self.r, self.w).ok()?;
        script.setup.config.replicas = self.n;
        script.setup.strictness = self.mode;
        script.setup.contradiction().is_none().then_some(script)
    }
}

impl fmt::Display for Configuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&say::configuration(self.n, self.r, self.w, self.mode))
    }
}

/// The usual replication factors, each with the usual consistency levels: one, a majority and all.
pub(super) fn sensible(inputs: &Inputs) -> Vec<Configuration> {
    let (nodes, centres) = (inputs.nodes as u8, inputs.data_centres as u8);
    let mut all = Vec::new();
    for n in 1..=nodes.min(9) {
        let per_centre = if centres > 1 && n % centres == 0 { n / centres } else { 0 };
        let is_usual = match n {
            1 => nodes == 1,
            2 => centres <= 2,
            3 => true,
            _ => (1..=3).contains(&per_centre) || n == 5 && centres != 2,
        };
        let is_level = |count: u8, of: u8| count == 1 || count == of / 2 + 1;
        for (r, w) in (1..=n).flat_map(|r| (1..=n).map(move |w| (r, w))).filter(|_| is_usual) {
            // Above N = 3, waiting for all replicas is only worth it if the other side waits for one.
            let is_global =
                n <= 3 || is_level(r, n) && is_level(w, n) || r * w == n && r.min(w) == 1;
            let modes = [
                // Without a spare node there is no fallback, so sloppy equals strict.
                (Strictness::Sloppy, is_global && n < nodes),
                (Strictness::Strict, is_global),
                (
                    Strictness::Local,
                    per_centre > 0 && is_level(r, per_centre) && is_level(w, per_centre),
                ),
            ];
            for (mode, _) in modes.into_iter().filter(|(_, is_sensible)| *is_sensible) {
                all.push(Configuration { n, r, w, mode });
            }
        }
    }
    all
}
