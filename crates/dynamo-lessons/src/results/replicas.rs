//! `result up-to-date`: every replica has caught up with the latest versions.

use dynamo_check::audit::Anomaly;
use dynamo_core::{Fact, Key, NodeId, Operation, Store, Versions};
use dynamo_sim::{TraceEvent, View};

use super::Span;
use super::kinds::{self, Found, Kind};

/// The results that an outdated replica makes possible.
const OF_OUTDATED: [&str; 7] = [
    "stale-read",
    "missed-own-write",
    "missed-sibling",
    "resurrected",
    "read-repair",
    "key-repaired",
    "hint-delivered",
];

/// The merge of a key's replicas and hints on every disk, even that of a removed node. Stored
/// grades depend on this, so it does not follow what the page shows.
pub(super) fn merged(view: &View, key: &Key) -> Versions {
    let mut all = Versions::default();
    for node in view.nodes.values() {
        // Hints sort last on a disk.
        let hints = node.disk.iter().rev().take_while(|(slot, _)| slot.store != Store::Main);
        let hints = hints.filter(|(slot, _)| slot.key == *key).map(|(_, versions)| versions);
        for versions in node.replica(key).into_iter().chain(hints) {
            if versions.siblings().len() > 0 {
                all.merge(versions);
            }
        }
    }
    all
}

/// The first replica of a key that lacks one of its latest versions.
fn lagging(view: &View, key: &Key) -> Option<NodeId> {
    let latest = merged(view, key);
    view.primaries(key).into_iter().find(|node| {
        let own = view.nodes.get(node).and_then(|it| it.replica(key));
        latest.siblings().any(|(_, version)| match own {
            Some(own) => own.dot_of(version.request).is_none(),
            // A replica may have collected a tombstone before the others.
            None => version.value.is_some(),
        })
    })
}

/// The keys that have a replica which lacks one of their latest versions.
pub(crate) fn outdated(view: &View, only: Option<&str>) -> Vec<Key> {
    let keys = view.minted.keys().filter(|key| only.is_none_or(|it| it == key.as_str()));
    keys.filter(|key| lagging(view, key).is_some()).cloned().collect()
}

impl Span<'_> {
    /// The periods from when the last replica catches up until one falls behind again.
    pub(super) fn up_to_date(&self, only: Option<&str>) -> Vec<Found> {
        let (trace, mut cursor) = (self.run.trace(), self.run.cursor());
        cursor.seek(self.run, self.from);
        let (mut behind, mut found) = (outdated(cursor.view(), only), Vec::<Found>::new());
        for (id, record) in self.records() {
            let written = match &record.event {
                TraceEvent::DiskCompleted { asked, .. } => {
                    match trace.get(*asked).map(|it| &it.event) {
                        Some(TraceEvent::DiskAsked {
                            operation:
                                Operation::Update { slot, .. } | Operation::Merge { slot, .. },
                            ..
                        }) if only.is_none_or(|it| it == slot.key.as_str()) => Some(&slot.key),
                        _ => continue,
                    }
                }
                TraceEvent::DiskChanged { .. }
                | TraceEvent::Noted { fact: Fact::ChangeInEffect { .. }, .. } => None,
                _ => continue,
            };
            cursor.seek(self.run, record.moment);
            let was_behind = !behind.is_empty();
            match written {
                Some(key) => {
                    behind.retain(|it| it != key);
                    behind.extend(lagging(cursor.view(), key).map(|_| key.clone()));
                }
                None => behind = outdated(cursor.view(), only),
            }
            if !behind.is_empty() {
                found.last_mut().into_iter().for_each(|it| it.end = it.end.or(Some(id)));
            } else if was_behind && !self.has_lost_write(trace.count_until(record.moment), only) {
                found.push(Found::at(id, Vec::new()));
            }
        }
        found
    }

    /// Replicas also agree once the newest version has been destroyed.
    fn has_lost_write(&self, records: usize, only: Option<&str>) -> bool {
        self.audit().flags().iter().any(|flag| {
            flag.anomaly == Anomaly::LostWrite
                && flag.event.0 as usize >= self.records.start
                && flag.applies_after(records)
                && only.is_none_or(|it| it == flag.key.as_str())
        })
    }

    /// What a student may have overlooked: the outdated replica of the start is no longer outdated.
    pub(super) fn caught_up(&self, kind: &Kind, only: Option<&str>) -> Option<&'static str> {
        if !OF_OUTDATED.contains(&kind.name)
            || outdated(&self.run.view_at(self.from), only).is_empty()
        {
            return None;
        }
        let since = self.up_to_date(only).pop().filter(|it| it.end.is_none())?.event;
        let is_repair =
            |it: &Found| it.event < since && only.is_none_or(|_| it.field("key") == only);
        Some(match self.find(kinds::named("read-repair")?, only).iter().any(is_repair) {
            true => "But after read repair, every replica is up to date.",
            false => "But every replica is now up to date.",
        })
    }

    /// Why the replicas are not up to date at the end.
    pub(super) fn why_outdated(&self, only: Option<&str>) -> Option<String> {
        if self.has_lost_write(self.records.end, only) {
            return Some("An acknowledged write has been lost. Start over.".into());
        }
        let view = self.run.view_at(self.until);
        let key = outdated(&view, only).pop()?;
        let node = lagging(&view, &key)?;
        let down = if view.nodes.get(&node)?.is_up() { "" } else { " is down and" };
        Some(format!("{}{down} lacks the latest version of “{}”.", view.name(node), key.as_str()))
    }
}

#[cfg(test)]
mod tests {
    use dynamo_sim::{Moment, Run};

    #[test]
    fn grades_count_the_disk_of_a_removed_node() {
        let script =
            "setup textbook\nput basket milk\nwipe n1 n2\nrestart all\ncrash n3\nremove n3";
        let run = Run::new(script.parse().unwrap());
        assert_eq!(super::outdated(&run.view_at(Moment::at(run.known_until())), None).len(), 1);
    }
}
