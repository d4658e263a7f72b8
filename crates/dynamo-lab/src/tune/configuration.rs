//! The rows of the table: which N, R, W and quorum modes are worth comparing.

use std::fmt;

use dynamo_core::Strictness;

use super::{Inputs, System};

/// N, R, W and the quorum mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the paper's names")]
pub struct Configuration {
    pub n: u8,
    pub r: u8,
    pub w: u8,
    pub mode: Strictness,
}

impl Configuration {
    /// As links and options write it, such as `3/2/2` or `6/2/2/local`.
    pub fn text(self) -> String {
        let mode = match self.mode {
            Strictness::Local => "/local",
            Strictness::Sloppy => "/sloppy",
            _ => "",
        };
        format!("{}/{}/{}{mode}", self.n, self.r, self.w)
    }

    pub(super) fn values(self) -> Vec<(String, String)> {
        let Configuration { n, r, w, mode } = self;
        let values: [(_, &dyn fmt::Display); 4] =
            [("n", &n), ("r", &r), ("w", &w), ("mode", &mode)];
        values.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect()
    }
}

impl fmt::Display for Configuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format!(
            "N={n} R={r} W={w} {mode}",
            n = self.n,
            r = self.r,
            w = self.w,
            mode = self.mode
        ))
    }
}

/// The usual replication factors, each with the usual consistency levels: one, a majority and all.
pub(super) fn sensible(inputs: &Inputs) -> Vec<Configuration> {
    let (nodes, centres) = (inputs.nodes as u8, inputs.data_centres as u8);
    let mut all = Vec::new();
    for n in 1..=nodes.min(5 * centres) {
        let per_centre = if centres > 1 && n % centres == 0 { n / centres } else { 0 };
        let is_usual = match n {
            1 => nodes == 1,
            2 => centres <= 2,
            3 => true,
            _ => matches!(per_centre, 1..=3 | 5) || n == 5 && centres != 2,
        };
        // Cassandra sets the replication factor of each data centre.
        let is_dynamo = inputs.system == System::Dynamo;
        let is_usual = is_usual && (is_dynamo || n % centres == 0);
        let is_level = |count: u8, of: u8| count == 1 || count == of / 2 + 1;
        for (r, w) in (1..=n).flat_map(|r| (1..=n).map(move |w| (r, w))).filter(|_| is_usual) {
            // Above N = 3, waiting for all replicas is only worth it if the other side waits for one.
            let is_global = match per_centre {
                // So many replicas are only worth it to keep a majority with two nodes down.
                5 => r == w && r == n / 2 + 1,
                _ => n <= 3 || is_level(r, n) && is_level(w, n) || (r.min(w), r.max(w)) == (1, n),
            };
            let modes = [
                // Without a spare node there is no fallback, so sloppy equals strict.
                (Strictness::Sloppy, is_global && n < nodes && is_dynamo),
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
