//! Where a replay first differs from the user's run, and how.

use dynamo_analysis::compare::{Aspect, differences};
use dynamo_core::{Duration, Key, NodeId, RequestId, Slot, Store};
use dynamo_explain::steps::naming::{Naming, Style};
use dynamo_sim::View;
use dynamo_sim::trace::Access;

use super::outcomes::{Outcomes, found, took};
use super::{Replayed, Turn};

/// A smaller change of latency is less important than a difference on a disk.
const CLEAR_CHANGE: Duration = Duration::millis(10);

/// The answer to "What if?".
#[derive(Clone, Debug, PartialEq)]
pub enum ReplayVerdict {
    /// The first difference is in the turn with this index.
    Differs(usize),
    /// No result differs, but the turn with this index takes a clearly different time.
    Latency(usize),
    /// No result and no disk differs. The turn is the one whose latency changes most.
    Same(usize),
}

/// How a turn ends differently in the replay.
pub struct Difference {
    /// What happens in the replay, without a capital or a full stop.
    pub clause: String,
    /// The key that shows it.
    pub key: Option<Key>,
    /// The request whose result differs.
    pub request: Option<RequestId>,
    /// Whether only the disks differ.
    pub is_stored: bool,
}

impl ReplayVerdict {
    /// The index of its turn.
    pub fn turn(&self) -> usize {
        let (ReplayVerdict::Differs(turn)
        | ReplayVerdict::Latency(turn)
        | ReplayVerdict::Same(turn)) = self;
        *turn
    }
}

impl Replayed {
    fn last_views(&self) -> [View; 2] {
        [0, 1].map(|side| {
            let end = self.turns.iter().map(|turn| turn.ends[side]).max();
            self.runs[side].get().view_at(end.unwrap_or_default())
        })
    }

    /// The results of both runs after their last commands.
    pub(crate) fn outcomes(&self) -> Outcomes {
        Outcomes { runs: self.runs.clone(), views: self.last_views() }
    }

    /// A client's result or a refused command outranks a clearly different latency, and that outranks
    /// any difference on a disk.
    pub fn verdict(&self) -> ReplayVerdict {
        let [own, replay] = &self.last_views();
        let aspects = differences(own, replay);
        let has_other_result = |turn: &Turn| {
            turn.refusals[0].is_some() != turn.refusals[1].is_some()
                || turn.requests.iter().any(|id| aspects.contains(&Aspect::Operation(*id)))
        };
        if let Some(first) = self.turns.iter().position(has_other_result) {
            return ReplayVerdict::Differs(first);
        }
        let most_changed = self.most_changed();
        if self.turns.get(most_changed).is_some_and(|turn| self.has_other_latency(turn)) {
            return ReplayVerdict::Latency(most_changed);
        }
        let first = self.turns.iter().position(|turn| self.stored(turn).is_some());
        first.map_or(ReplayVerdict::Same(most_changed), ReplayVerdict::Differs)
    }

    /// Whether a request of a turn takes a clearly different time.
    fn has_other_latency(&self, turn: &Turn) -> bool {
        let [own, replay] = &self.views(turn, None);
        largest_change(turn, own, replay).is_some_and(|it| is_clearly_different(it.latencies))
    }

    /// The index of the turn whose latency changes most.
    pub(crate) fn most_changed(&self) -> usize {
        let [own, replay] = &self.last_views();
        let change = |turn: &Turn| Some(largest_change(turn, own, replay)?.micros());
        (0..self.turns.len()).max_by_key(|index| change(&self.turns[*index])).unwrap_or(0)
    }

    /// How the result or a disk of a turn differs, unless its latency is the larger difference. If
    /// it has the request that has raised the `WhatIf`, no other result counts.
    pub fn difference(&self, turn: &Turn) -> Option<Difference> {
        let clause = match &turn.refusals {
            [None, Some(why)] => format!("“{}” is refused: {why}", turn.label),
            [Some(_), None] => format!("“{}” is not refused", turn.label),
            _ if self.has_other_latency(turn) => return self.result(turn),
            _ => return self.result(turn).or_else(|| self.stored(turn)),
        };
        Some(Difference { clause, key: turn.key.clone(), request: None, is_stored: false })
    }

    fn result(&self, turn: &Turn) -> Option<Difference> {
        let requests = match self.what_if.request {
            Some(id) if turn.requests.contains(&id) => &[id][..],
            _ => &turn.requests,
        };
        let outcomes = self.outcomes();
        let (id, clause) = outcomes.first_difference(requests)?;
        let key = self.runs[0].index().key_of(id).cloned();
        Some(Difference { clause, key, request: Some(id), is_stored: false })
    }

    /// The first replica or hint that differs, one of the turn's own key if possible.
    fn stored(&self, turn: &Turn) -> Option<Difference> {
        let [own, replay] = &self.views(turn, None);
        let slots = differences(own, replay).into_iter().filter_map(|aspect| match aspect {
            Aspect::Replica(node, key) => Some((node, Slot { store: Store::Main, key })),
            Aspect::Hint(node, owner, key) => {
                Some((node, Slot { store: Store::Hints(owner), key }))
            }
            _ => None,
        });
        let (node, slot) = slots.min_by_key(|(_, slot)| Some(&slot.key) != turn.key.as_ref())?;
        let views = self.views(turn, Some(&slot.key));
        let name = if own.nodes.contains_key(&node) { own.name(node) } else { replay.name(node) };
        let clause = match (slot.store, views.each_ref().map(|view| held(view, node, &slot))) {
            (Store::Main, [Some(own), Some(replay)]) => {
                format!("{name} stores {replay} instead of {own}")
            }
            (Store::Main, [_, Some(replay)]) => format!("{name} also stores {replay}"),
            (Store::Main, [own, None]) => format!("{name} does not store {}", own?),
            (Store::Hints(owner), [_, Some(replay)]) => {
                format!("{name} holds {replay} as a hint for {}", views[1].name(owner))
            }
            (Store::Hints(owner), [_, None]) => {
                format!("{name} holds no hint for {}", views[0].name(owner))
            }
        };
        Some(Difference { clause, key: Some(slot.key), request: None, is_stored: true })
    }

    /// The largest change of latency in a turn: `put B takes 31 ms instead of 12 ms`.
    pub(crate) fn change_of_latency(&self, turn: &Turn) -> Option<String> {
        let [own, replay] = &self.views(turn, None);
        let change = largest_change(turn, own, replay)?;
        let [own, replay] = change.latencies.map(latency);
        (own != replay).then(|| format!("{} takes {replay} instead of {own}", turn.label))
    }

    /// Whether a client puts a key of which it has read something else in the replay.
    pub(crate) fn has_stale_values(&self) -> bool {
        let [own, replay] = &self.last_views();
        let mut misread = Vec::new();
        for id in self.turns.iter().flat_map(|turn| &turn.requests) {
            let Some(request) = own.requests.get(id) else { continue };
            let reader = (id.client, &request.started.key);
            match request.started.access {
                Access::Put { value: Some(_), .. } if misread.contains(&reader) => return true,
                Access::Get { .. } if found(own, *id) != found(replay, *id) => misread.push(reader),
                _ => {}
            }
        }
        false
    }
}

/// The latencies of a request in both runs.
struct Change {
    latencies: [Duration; 2],
}

impl Change {
    fn micros(&self) -> u64 {
        self.latencies[0].as_micros().abs_diff(self.latencies[1].as_micros())
    }
}

fn largest_change(turn: &Turn, own: &View, replay: &View) -> Option<Change> {
    let change = |id: &RequestId| Some(Change { latencies: [took(own, *id)?, took(replay, *id)?] });
    turn.requests.iter().filter_map(change).max_by_key(Change::micros)
}

/// Whether two latencies differ by more than a request does that waits for one more healthy node.
pub(super) fn is_clearly_different([one, other]: [Duration; 2]) -> bool {
    let shorter = one.min(other).as_micros();
    let change = one.as_micros().abs_diff(other.as_micros());
    change >= CLEAR_CHANGE.as_micros() && 2 * change >= shorter
}

/// A latency in whole milliseconds.
pub(crate) fn latency(duration: Duration) -> String {
    format!("{} ms", (duration.as_micros() + 500) / 1_000)
}

/// The names of the versions in a slot of a node's disk.
fn held(view: &View, node: NodeId, slot: &Slot) -> Option<String> {
    let versions = view.nodes.get(&node)?.disk.get(slot)?;
    let puts: Vec<RequestId> = versions.siblings().map(|(_, sibling)| sibling.request).collect();
    Some(Naming::new(view, Style::Tombstones).name(&slot.key, &puts))
}
