//! Which Merkle trees are shown: those of an anti-entropy exchange, or two replicas' as they are.

use dynamo_core::{Fact, Key, NodeId};
use dynamo_scene::search::Search;
use dynamo_scene::steps::Repair;
use dynamo_sim::script::{MessageFault, OperationKind};
use dynamo_sim::{Command, EventId, TraceEvent, View};

use crate::commands::merkle::Experiment;
use crate::selection::topic::Topic;
use crate::session::Session;
use crate::shown::Shown;
use crate::shown::sight::Sight;
use crate::trace::cluster::are_connected;

/// Where the view looks for a difference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// In the focused key, as in lessons and figures.
    Key,
    /// The same, but the last repair stays although the replicas differ again.
    BeforeRepair,
    /// In all keys, as in free play.
    Cluster,
}

impl Scope {
    /// The exchange to show, unless the trees are shown as they are.
    pub fn exchange(self, sight: &Sight) -> Option<Repair> {
        let last = past_repairs(sight).last().copied();
        let acts = &sight.run.index().acts;
        let (past, later) =
            acts.split_at(acts.partition_point(|id| (id.0 as usize) < sight.events));
        match self {
            Scope::Cluster => {
                // Whoever reads the repaired key still wants to see how it was found.
                let command = past.iter().rfind(|id| !is_get(sight, **id));
                // Of one node's searches in a row, playback gives its time to the first.
                let recent = past_repairs(sight).iter().rev().take_while(|repair| {
                    command < Some(&repair.id)
                        && last.is_some_and(|last| last.nodes[0] == repair.nodes[0])
                });
                command.and_then(|id| manual(sight, *id, later.first())).or(recent.last().copied())
            }
            Scope::Key if focused_pair(sight).is_some_and(|(_, differs)| differs) => {
                last.filter(|repair| past.last() < Some(&repair.id))
            }
            Scope::Key | Scope::BeforeRepair => last,
        }
    }

    /// The search of an exchange on its way to a key, or else the trees as they are.
    pub fn search(self, sight: &Sight, exchange: Option<Repair>, key: &Key) -> Option<Search> {
        let (run, view) = (sight.run.get(), &*sight.view);
        if let Some(repair) = exchange {
            return Some(Search::of(&run, view, repair.nodes, sight.run.exchange(&repair), key));
        }
        let focus = sight.focus.as_ref()?;
        if self == Scope::Cluster {
            let Experiment { difference, target, .. } = Experiment::of(&sight.run, view, focus);
            if let Some(pair) = difference.as_ref().or(target.as_ref()) {
                let mut search = Search::of(&run, view, [pair.behind, pair.ahead], None, &pair.key);
                search.is_being_written = difference.is_none() && is_writing(view);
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
        Command::Message(message, MessageFault::Lose) if !is_writing(view) => {
            let key = &view.requests.get(&message.request)?.started.key;
            let pair = Experiment::of(&shown.run, view, key).difference?;
            let mut hints = view.nodes.values().flat_map(|node| node.hints());
            let has_hint = hints.any(|(owner, of, _)| owner == pair.behind && of == key);
            (pair.key == *key && !has_hint).then(|| {
                format!(
                    "{} missed a write, and no fallback has a hint for it.",
                    view.name(pair.behind)
                )
            })
        }
        Command::Repair(by) => {
            let (mut searches, mut all) = (0, 0);
            for (_, record) in
                run.trace().iter_from(act.0 as usize).take(shown.events - act.0 as usize)
            {
                if let TraceEvent::Noted {
                    node,
                    fact: Fact::ExchangeEnded { keys: keys @ 1.., .. },
                } = record.event
                    && node == *by
                {
                    (searches, all) = (searches + 1, all + keys);
                }
            }
            (searches > 1).then(|| {
                format!(
                    "In {searches} such searches with its peers, {} repaired {all} keys.",
                    view.name(*by)
                )
            })
        }
        _ => None,
    }
}

/// The exchanges that have found a difference so far.
pub fn past_repairs(sight: &Sight) -> &[Repair] {
    let all = sight.run.index().steps.repairs();
    &all[..all.partition_point(|repair| (repair.id.0 as usize) < sight.events)]
}

fn is_get(sight: &Sight, command: EventId) -> bool {
    matches!(sight.run.get().trace().get(command).map(|record| &record.event),
        Some(TraceEvent::CommandApplied { command: Command::Operation(operation), .. })
            if matches!(operation.kind, OperationKind::Get { .. }))
}

fn is_writing(view: &View) -> bool {
    let mut requests = view.under_way.iter().filter_map(|id| view.requests.get(id));
    requests.any(|request| super::is_put(request))
        || view.flights.values().any(|flight| flight.message.as_write().is_some())
}

/// Two replicas of the focused key, and whether they differ in it.
fn focused_pair(sight: &Sight) -> Option<([NodeId; 2], bool)> {
    let (view, key) = (&sight.view, sight.focus.as_ref()?);
    let all = view.primaries(key);
    let [first, second] = *all.first_chunk()?;
    let stored = |node: &NodeId| Some(view.nodes.get(node)?.replica(key)?.fingerprint());
    let other = all.iter().find(|node| stored(node) != stored(&first));
    Some(([first, *other.unwrap_or(&second)], other.is_some()))
}

/// If a command is `repair`, its first exchange that finds a difference, or else its first one.
fn manual(sight: &Sight, command: EventId, next: Option<&EventId>) -> Option<Repair> {
    let (run, index) = (sight.run.get(), sight.run.index());
    let TraceEvent::CommandApplied { command: Command::Repair(by), .. } =
        run.trace().get(command)?.event
    else {
        return None;
    };
    let follows = |id: &EventId| *id > command && next.is_none_or(|next| id < next);
    let begun = index.exchanges.iter().copied().filter(follows).filter_map(|id| {
        let record = run.trace().get(id)?;
        let TraceEvent::Noted { node, fact: Fact::ExchangeBegun { with, .. } } = record.event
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
    found.chain(begun).find(|exchange| exchange.nodes[0] == by)
}
