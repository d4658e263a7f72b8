//! Which Merkle trees are shown: those of an anti-entropy exchange, or two replicas' as they are.

use dynamo_analysis::condition::is_write_pending;
use dynamo_analysis::inspect::search::Search;
use dynamo_core::{Fact, Key, NodeId};
use dynamo_explain::steps::Repair;
use dynamo_sim::reach::are_connected;
use dynamo_sim::script::{MessageFault, OperationKind};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, TraceEvent};

use super::ring_data::RingData;
use crate::commands::merkle::Experiment;
use crate::selection::topic::Topic;
use crate::session::Session;
use crate::shown::Shown;

/// Where the view looks for a difference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// In the focused key, as in lessons and figures.
    Key,
    /// In the focused key, but the last repair stays although the replicas differ again.
    BeforeRepair,
    /// In all keys, as in free play.
    Cluster,
}

impl Scope {
    /// The exchange to show, unless the trees are shown as they are.
    pub fn exchange(self, sight: &RingData) -> Option<Repair> {
        let last = past_repairs(sight).last().copied();
        let acts = &sight.run.index().acts;
        let (past, later) =
            acts.split_at(acts.partition_point(|id| (id.0 as usize) < sight.events));
        match self {
            Scope::Cluster => {
                // Whoever reads the repaired key still wants to see how it was found.
                let command = past.iter().rfind(|id| !is_get(sight, **id));
                // Of one node's searches in a row, playback gives its time to one.
                let recent = past_repairs(sight).iter().rev().take_while(|repair| {
                    command < Some(&repair.id)
                        && last.is_some_and(|last| {
                            last.nodes[0] == repair.nodes[0] || overlaps(sight, repair, &last)
                        })
                });
                let recent = &past_repairs(sight)[past_repairs(sight).len() - recent.count()..];
                let manual = command.and_then(|id| manual(sight, *id, later.first()));
                manual.or_else(|| sight.run.drawn_search(recent, sight.focus.as_ref()))
            }
            Scope::Key if focused_pair(sight).is_some_and(|(_, differs)| differs) => {
                last.filter(|repair| past.last() < Some(&repair.id))
            }
            Scope::Key | Scope::BeforeRepair => last,
        }
    }

    /// The search of an exchange on its way to a key, or else the trees as they are.
    pub fn search(self, sight: &RingData, exchange: Option<Repair>, key: &Key) -> Option<Search> {
        let (run, view) = (sight.run.get(), &*sight.view);
        if let Some(repair) = exchange {
            let mut search = Search::of(&run, view, repair.nodes, sight.run.exchange(&repair), key);
            search.counts_one_tree = self == Scope::Cluster;
            return Some(search);
        }
        let focus = sight.focus.as_ref()?;
        if self == Scope::Cluster {
            let Experiment { difference, target, .. } = Experiment::of(&sight.run, view, focus);
            if let Some(pair) = difference.as_ref().or(target.as_ref()) {
                let nodes = match difference {
                    Some(_) => [pair.behind, pair.ahead],
                    None => pair.first_compared(view),
                };
                let mut search = Search::of(&run, view, nodes, None, &pair.key);
                search.is_being_written = difference.is_none() && is_write_pending(view);
                search.prerequisite = pair.prerequisite(view);
                return Some(search);
            }
        }
        let (nodes, _) = focused_pair(sight)?;
        Some(Search::of(&run, view, nodes, None, focus))
    }
}

/// The caption of the Merkle mode at rest, where the last event would tell only a part.
pub fn caption(session: &Session, shown: &Shown) -> Option<String> {
    let is_free = session.document.study().is_none()
        && !session.document.has_own_text()
        && shown.why.is_none();
    if session.selection.topic() != Topic::Merkle || session.player.is_playing() || !is_free {
        return None;
    }
    let (run, index, view) = (shown.run.get(), shown.run.index(), &shown.view);
    let act = *index.acts.iter().rfind(|id| (id.0 as usize) < shown.events)?;
    let TraceEvent::CommandApplied { command, .. } = &run.trace().get(act)?.event else {
        return None;
    };
    match command {
        Command::Message(message, MessageFault::Lose) if !is_write_pending(view) => {
            let key = &view.requests.get(&message.request)?.started.key;
            let pair = Experiment::of(&shown.run, view, key).difference?;
            let has_hint = shown.run.copies(view, key).hint_for(pair.behind).is_some();
            (pair.key == *key && !has_hint).then(|| {
                format!(
                    "{} missed a write, and no fallback has a hint for it.",
                    view.name(pair.behind)
                )
            })
        }
        _ => None,
    }
}

/// The exchanges that have found a difference so far.
pub fn past_repairs(sight: &RingData) -> &[Repair] {
    let all = sight.run.index().steps.repairs();
    &all[..all.partition_point(|repair| (repair.id.0 as usize) < sight.events)]
}

/// Whether an exchange was still repairing a node of a later one, which then found only the rest.
fn overlaps(sight: &RingData, earlier: &Repair, later: &Repair) -> bool {
    let end = || Some(sight.run.exchange(earlier)?.ended?.0);
    earlier.nodes.iter().any(|node| later.nodes.contains(node)) && end() > Some(later.moment.time)
}

fn is_get(sight: &RingData, command: EventId) -> bool {
    matches!(sight.run.get().trace().get(command).map(|record| &record.event),
        Some(TraceEvent::CommandApplied { command: Command::Operation(operation), .. })
            if matches!(operation.kind, OperationKind::Get { .. }))
}

/// Two replicas of the focused key, and whether they differ in it.
fn focused_pair(sight: &RingData) -> Option<([NodeId; 2], bool)> {
    let (view, key) = (&sight.view, sight.focus.as_ref()?);
    let all = view.primaries(key);
    let [first, second] = *all.first_chunk()?;
    let stored = |node: &NodeId| Some(view.nodes.get(node)?.replica(key)?.fingerprint());
    let other = all.iter().find(|node| stored(node) != stored(&first));
    Some(([first, *other.unwrap_or(&second)], other.is_some()))
}

/// If a command is `repair`, an exchange that finds a difference, or else any. It prefers one
/// about the focused key.
fn manual(sight: &RingData, command: EventId, next: Option<&EventId>) -> Option<Repair> {
    let (run, index) = (sight.run.get(), sight.run.index());
    let TraceEvent::CommandApplied { command: Command::Repair(by), .. } =
        run.trace().get(command)?.event
    else {
        return None;
    };
    let follows = |id: &EventId| *id > command && next.is_none_or(|next| id < next);
    let begun = index.exchanges.iter().copied().filter(follows).filter_map(|id| {
        let record = run.trace().get(id)?;
        let TraceEvent::Noted { node, fact: Fact::AntiEntropyStarted { with, .. } } = record.event
        else {
            return None;
        };
        are_connected(&sight.view, node, with).then_some(Repair {
            id,
            moment: record.moment,
            nodes: [node, with],
        })
    });
    let found = index.steps.repairs().iter().copied().filter(|repair| follows(&repair.id));
    let is_own = |exchange: &Repair| exchange.nodes[0] == by;
    let (found, key) = (found.filter(is_own).collect::<Vec<_>>(), sight.focus.as_ref());
    sight.run.drawn_search(&found, key).or_else(|| {
        // With virtual nodes, most peers share only other ranges.
        let primaries = key.map(|key| sight.view.primaries(key)).unwrap_or_default();
        let mut own = begun.filter(is_own);
        own.clone().find(|exchange| primaries.contains(&exchange.nodes[1])).or_else(|| own.next())
    })
}
