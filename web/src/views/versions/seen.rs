//! What the client of each version had seen. Only this is descent: a timestamp or a plain vector
//! clock can order two versions whose clients knew nothing of each other.

use dynamo_analysis::inspect::history::{Version, VersionHistory};
use dynamo_sim::View;
use dynamo_sim::trace::Access;
use itertools::Itertools;

/// For each version of a history, in the order of storing, the earlier ones that it is based on.
pub(crate) struct Seen {
    /// The number of the first version.
    first: usize,
    rows: Vec<Vec<bool>>,
}

impl Seen {
    pub(crate) fn of(view: &View, history: &VersionHistory) -> Self {
        let puts: Vec<_> = in_order_of_storing(&history.versions).iter().map(|it| it.put).collect();
        let mut rows: Vec<Vec<bool>> = Vec::new();
        for (index, put) in puts.iter().enumerate() {
            let mut row = vec![false; puts.len()];
            if let Some(Access::Put { replaces, .. }) =
                view.requests.get(put).map(|it| &it.started.access)
            {
                for base in (0..index).filter(|base| replaces.contains(&puts[*base])) {
                    row.iter_mut().zip(&rows[base]).for_each(|(own, inherited)| *own |= inherited);
                    row[base] = true;
                }
            }
            rows.push(row);
        }
        Seen { first: history.older, rows }
    }

    /// Whether the client of a version had read or written another one, or one that is based on it.
    pub(crate) fn has(&self, new: &Version, old: &Version) -> bool {
        self.rows[new.number - self.first][old.number - self.first]
    }

    /// The given versions in the order of storing, related by what their clients had seen.
    pub(crate) fn relate(&self, versions: &[Version]) -> Vec<Version> {
        let all = in_order_of_storing(versions);
        let relate = |own: &&Version| {
            let (mut newer_than, mut in_conflict) = (Vec::new(), Vec::new());
            for (index, other) in all.iter().enumerate().rev() {
                if !self.has(own, other) {
                    if other.put != own.put && !self.has(other, own) {
                        in_conflict.insert(0, index);
                    }
                } else if !newer_than.iter().any(|nearer: &usize| self.has(all[*nearer], other)) {
                    newer_than.insert(0, index);
                }
            }
            Version { newer_than, in_conflict, ..(*own).clone() }
        };
        all.iter().map(relate).collect()
    }
}

fn in_order_of_storing(versions: &[Version]) -> Vec<&Version> {
    versions.iter().sorted_by_cached_key(|version| version.number).collect()
}
