//! An anti-entropy exchange as a search: from the roots, through the branches that differ, to a key
//! (paper 4.7). The path is read from the exchange's messages, so it outlasts the repair.

use dynamo_core::fact::ExchangeEnd;
use dynamo_core::merkle::{Below, FAN_OUT, Path, Tree};
use dynamo_core::message::{Compare, Found, Hashes, Places};
use dynamo_core::wire::Hash;
use dynamo_core::{Fact, Key, Message, NodeId, Versions};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Run, TraceEvent, View};

use super::exchange::Exchange;
use crate::letters::Letters;
use crate::writes::EndedWrite;

/// A comparison of two nodes' trees, along the path to one key.
pub struct Search {
    /// The node that asks, and its peer.
    pub nodes: [NodeId; 2],
    /// The exchange. Without one, only the roots are shown.
    pub exchange: Option<Exchange>,
    /// The keys that it found to differ, each with the message that began its repair.
    pub stale: Vec<(EventId, Key)>,
    /// The key at the end of the path.
    pub key: Key,
    /// The number of keys that both nodes replicate.
    pub shared: usize,
    /// The bytes of the keys that both nodes replicate.
    pub bytes: usize,
    /// The levels below the root.
    pub levels: Vec<Level>,
    /// Whether writes are in flight, and nothing else makes the trees differ.
    pub is_being_written: bool,
    /// Whether the headline counts only the keys of the tree that is drawn, and not all shared ones.
    pub counts_one_tree: bool,
    /// The number of trees with keys that both nodes replicate.
    pub trees: usize,
    /// The number of keys that differed at first, but that another exchange has repaired.
    pub overtaken: usize,
    /// The node whose disk has refused a repair, and the record that says so.
    pub disk_full: Option<(EventId, NodeId)>,
    /// What the user has to do before the trees can be compared. It replaces the headline.
    pub prerequisite: Option<String>,
    /// The nodes whose tokens bound the tree's range.
    pub bounds: [NodeId; 2],
    /// The root hash of each node.
    pub roots: [Hash; 2],
    /// The roots of the other range, on a ring of two that both nodes replicate.
    pub other_roots: Option<[Hash; 2]>,
    /// What each node had of the key, and the message from which that is known.
    pub had: Option<(EventId, [Versions; 2])>,
    /// The record in which the key is repaired.
    pub repaired: Option<EventId>,
    ended: Option<EventId>,
}

/// The branches or keys below one tree node.
pub struct Level {
    /// The message that brought their hashes.
    pub sent: Option<EventId>,
    /// Whether the cells are keys.
    pub is_leaf: bool,
    /// The keys below each, and whether its hashes differ.
    pub cells: Vec<(Vec<Key>, bool)>,
}

fn keys_below(tree: &Tree, path: Path, keys: &mut Vec<Key>) {
    match tree.below(path) {
        Below::Keys(found) => keys.extend(found.into_iter().map(|it| it.0)),
        Below::Branches(_) => (0..FAN_OUT).for_each(|it| keys_below(tree, path.child(it), keys)),
    }
}

/// The keys in which two of their primaries differ, apart from those that a client is writing.
fn differences(view: &View, nodes: [NodeId; 2]) -> Vec<Key> {
    let differs = |key: &&Key| {
        let [one, other] = nodes.map(|node| view.nodes.get(&node).and_then(|it| it.replica(key)));
        let mut open = view.under_way.iter().filter_map(|id| view.requests.get(id));
        one != other
            && nodes.iter().all(|node| view.primaries(key).contains(node))
            && open.all(|request| request.started.key != **key)
    };
    view.minted.keys().filter(differs).cloned().collect()
}

/// Whether a record is among the first `events`.
pub fn is_past(id: Option<EventId>, events: usize) -> bool {
    id.is_some_and(|id| (id.0 as usize) < events)
}

impl Search {
    /// Follows an exchange to `wanted` if that key differed, or else to the first that did. Without
    /// an exchange, it has the trees of `now`.
    pub fn of(
        run: &Run,
        now: &View,
        nodes: [NodeId; 2],
        exchange: Option<Exchange>,
        wanted: &Key,
    ) -> Search {
        let trace = run.trace();
        let view_at = |id| run.view_at(trace.get(id).map_or(now.moment, |it| it.moment));
        let sent = exchange.as_ref().map_or(&[][..], |it| &it.sent);
        let (mut stale, mut answers, mut asked) = (Vec::new(), Vec::new(), Vec::new());
        let mut offered = None;
        for it in sent {
            match trace.message(it.event).map(|it| it.1) {
                Some(Message::Mend(write)) => {
                    stale.push((it.event, write.slot.key.clone()));
                    if offered.is_none() || write.slot.key == *wanted {
                        offered = Some((it.event, write));
                    }
                }
                Some(Message::Hashes(Hashes { found: Found::Below(all), .. })) => {
                    answers.extend(all.iter().map(|below| (it.event, below)));
                }
                Some(Message::Compare(Compare { at: Places::Inner(all), .. })) => asked.extend(all),
                _ => {}
            }
        }
        let key = offered.map_or(wanted, |it| &it.1.slot.key).clone();
        let then = sent.get(1).map(|it| view_at(it.event));
        let view = then.as_ref().unwrap_or(now);
        let range_of = |key| view.ring.partition_of(view.ring.position(key));
        let range =
            answers.first().filter(|_| offered.is_none()).map_or(range_of(&key), |it| it.1.0);
        let empty = || Tree::for_partition(&view.ring, range);
        let mut trees = nodes.map(|it| view.trees_of(it));
        let [own, mut both] = trees.each_mut().map(|it| it.remove(&range).unwrap_or_else(empty));
        let other = trees[0].iter().next().filter(|_| view.ring.partitions().len() == 2);
        let other_roots =
            other.and_then(|(it, tree)| Some([tree.root(), trees[1].get(it)?.root()]));
        let mut roots = [own.root(), both.root()];
        if let Some((_, Message::Compare(Compare { at: Places::Roots(all), .. }))) =
            sent.first().and_then(|it| trace.message(it.event))
        {
            roots[0] = all.iter().find(|it| it.0 == range).map(|it| it.1).unwrap_or_default();
        }
        let mut keys = Vec::new();
        keys_below(&own, Path::ROOT, &mut keys);
        for key in keys.iter().chain(stale.iter().map(|it| &it.1)) {
            if range_of(key) == range && both.get(key).is_none() {
                both.set(key, Some(Hash::default()));
            }
        }

        let end = exchange.as_ref().and_then(|it| it.ended);
        let is_complete = matches!(end, Some((_, ExchangeEnd::Agreed)));
        let mut overtaken = match sent.first() {
            Some(first) if is_complete && !stale.is_empty() => {
                differences(&view_at(first.event), nodes)
            }
            _ => Vec::new(),
        };
        overtaken.retain(|key| stale.iter().all(|(_, found)| found != key));
        let (mut path, mut levels) = (Path::ROOT, Vec::new());
        loop {
            let answer = answers.iter().find(|(_, it)| (it.0, it.1) == (range, path));
            let below = answer.map_or_else(|| both.below(path), |it| it.1.2.clone());
            // An exchange that broke off has not followed every difference.
            let open = if is_complete { Default::default() } else { own.difference(path, &below) };
            let (is_leaf, mut cells, mut next) =
                (matches!(below, Below::Keys(_)), Vec::new(), None);
            for digit in 0..if is_leaf { 1 } else { FAN_OUT } {
                let (child, mut keys) =
                    (if is_leaf { path } else { path.child(digit) }, Vec::new());
                keys_below(&both, child, &mut keys);
                if is_leaf {
                    for key in keys {
                        let differs = stale.iter().any(|(_, found)| *found == key)
                            || open.keys.contains(&key)
                            || overtaken.contains(&key);
                        cells.push((Vec::from([key]), differs));
                    }
                } else {
                    let differs = asked.contains(&&(range, child))
                        || open.paths.contains(&child)
                        || keys.iter().any(|key| overtaken.contains(key));
                    next = next.or((differs && keys.contains(&key)).then_some(child));
                    cells.push((keys, differs));
                }
            }
            levels.push(Level { sent: answer.map(|it| it.0), is_leaf, cells });
            let (Some(child), Some(_)) = (next, answer) else { break };
            path = child;
        }

        let had = offered.map(|(id, write)| {
            let theirs = view_at(id).nodes.get(&nodes[1]).and_then(|it| it.replica(&key).cloned());
            (id, [write.versions.clone(), theirs.unwrap_or_default()])
        });
        let (mut repaired, mut ended, mut disk_full) = (None, None, None);
        let last = end.map_or(trace.len(), |it| trace.count_until(Moment::end_of(it.0)));
        let first = sent.first().map_or(last, |it| it.event.0 as usize);
        for (id, record) in trace.iter_from(first).take(last - first) {
            match &record.event {
                TraceEvent::Noted { node, fact: Fact::DiskFull } => {
                    let repairer = EndedWrite::behind(trace, id).and_then(|write| write.repairer());
                    disk_full = disk_full.or((repairer == Some(nodes[0])).then_some((id, *node)));
                }
                TraceEvent::Noted { node, fact } if *node == nodes[0] => match fact {
                    Fact::KeyRepaired { key: it, .. } if *it == key && disk_full.is_none() => {
                        repaired = Some(id)
                    }
                    Fact::AntiEntropyEnded { .. } | Fact::AntiEntropyStarted { .. } => {
                        ended = Some(id)
                    }
                    _ => {}
                },
                TraceEvent::NodeCrashed { node } if *node == nodes[0] => ended = Some(id),
                _ => {}
            }
            if ended.is_some() {
                break;
            }
        }
        let (mut shared, mut bytes) = (0, 0);
        // Only after the repair does one node have all keys.
        let ranges = ended.map(view_at).as_ref().unwrap_or(view).compare_trees(nodes);
        for it in &ranges {
            shared += it.keys[0].max(it.keys[1]);
            bytes += it.bytes[0].max(it.bytes[1]);
        }
        let owners: Vec<_> = view.ring.partitions().collect();
        let end = owners.iter().position(|(partition, _)| *partition == range).unwrap_or(0);
        let bounds = [end + owners.len() - 1, end].map(|index| {
            let (_, owner) = owners[index % owners.len()];
            owner
        });
        Search {
            is_being_written: false,
            counts_one_tree: false,
            trees: ranges.len(),
            overtaken: overtaken.len(),
            disk_full,
            prerequisite: None,
            bounds,
            nodes,
            exchange,
            stale,
            key,
            shared,
            bytes,
            levels,
            roots,
            other_roots,
            had,
            repaired,
            ended,
        }
    }

    /// Whether the exchange has ended within this many records.
    pub fn is_over(&self, events: usize) -> bool {
        is_past(self.ended, events)
    }

    /// Whether the roots differ.
    pub fn differs(&self) -> bool {
        self.roots[0] != self.roots[1]
    }

    /// The number of keys in the tree.
    pub fn keys(&self) -> usize {
        self.levels[0].cells.iter().map(|(keys, _)| keys.len()).sum()
    }
}

/// What the merge of two replicas does with their versions.
pub struct Reconciliation {
    /// What both store afterwards.
    pub merged: Versions,
    /// The numbers of the versions that both store afterwards.
    pub kept: Vec<usize>,
    /// The numbers of the versions that they supersede.
    pub replaced: Vec<usize>,
}

impl Reconciliation {
    /// The reconciliation of the replicas that two nodes had.
    pub fn of(had: &[Versions; 2], letters: &Letters) -> Self {
        let mut merged = had[0].clone();
        merged.merge(&had[1]);
        let kept = letters.versions(&merged);
        let mut replaced = [letters.versions(&had[0]), letters.versions(&had[1])].concat();
        replaced.retain(|number| !kept.contains(number));
        Reconciliation { merged, kept, replaced }
    }
}
