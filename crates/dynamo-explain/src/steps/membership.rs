//! After its command, a membership change is two steps: it spreads, and it takes effect.

use dynamo_analysis::condition::Stall;
use dynamo_analysis::gossip;
use dynamo_analysis::gossip::Spread;
use dynamo_analysis::overview::rebalance::Rebalance;
use dynamo_analysis::overview::shares::Shares;
use dynamo_analysis::overview::{GossipHop, Telling};
use dynamo_analysis::writes::sender_keeps_key;
use dynamo_core::id::TaskKind;
use dynamo_core::message::MessageName;
use dynamo_core::{Change, Endpoint, Fact, Key, Message, NodeId, Operation};
use dynamo_sim::reach::{can_inform, is_running};
use dynamo_sim::{TraceEvent, View, english};

use super::narrator::{Narrator, named, noted};
use super::obstacles::waits;
use super::subject::{StepKind, StepSubject};
use super::timeline::{At, Timeline};
use super::writes::WriteWords;
use crate::phrases::members::{self, completed};
use crate::phrases::overview::{hops_caption, news, unit};
use crate::phrases::{Names, key_words, length, shares};

#[derive(Clone, Debug, Default)]
pub(super) struct Changes {
    /// The nodes that have heard of a change and not stored it yet.
    storing: Vec<NodeId>,
    /// Whether the latest rebalance has had a caption for its transfers, and for the new ring.
    told: [bool; 2],
    /// Whether a key in flight has had a caption since the last command.
    has_told_transfer: bool,
}

impl Changes {
    pub(crate) fn see(&mut self, line: &mut Timeline, at: &At<'_>) {
        match &at.record.event {
            TraceEvent::CommandApplied { .. } => self.has_told_transfer = false,
            TraceEvent::MessageSent { message, .. }
                if is_transfer(message) && !self.has_told_transfer && !line.steps.is_empty() =>
            {
                self.has_told_transfer = true;
                line.cue_in(line.steps.len() - 1, at);
            }
            // The caption of the command covers the node that receives it.
            TraceEvent::Noted { node, fact: Fact::ChangeHeard { .. } }
                if line.command.is_none_or(|it| it.1.time < at.record.moment.time) =>
            {
                self.storing.push(*node);
                let (step, is_new) = line.carry_on(at, StepSubject::Gossip);
                step.record = at.id;
                if is_new {
                    line.cue(at);
                }
            }
            TraceEvent::Noted { fact: Fact::RangesTransferred { keys: 1.. }, .. } => {
                self.rebalance(line, at, 0);
            }
            TraceEvent::Noted { fact: Fact::ChangeInEffect { .. }, .. } => {
                self.rebalance(line, at, 1);
            }
            TraceEvent::Noted {
                fact: Fact::ReplicaDropped { .. } | Fact::Decommissioned, ..
            } => {
                line.extend(&|it| it.kind == StepKind::Rebalance);
            }
            TraceEvent::DiskCompleted { node, asked, .. }
                if matches!(at.trace.operation(*asked), Some(Operation::Keep { .. })) =>
            {
                let has_heard = self.storing.contains(node);
                self.storing.retain(|it| it != node);
                line.extend(&|it| {
                    it.kind == StepKind::Rebalance || it.kind == StepKind::Gossip && has_heard
                });
            }
            _ => {}
        }
    }

    fn rebalance(&mut self, line: &mut Timeline, at: &At<'_>, part: usize) {
        let (step, is_new) = line.carry_on(at, StepSubject::NewRing);
        self.told = self.told.map(|it| it && !is_new);
        step.record = at.id;
        if part == 0 {
            step.set_subject(StepSubject::KeysMove, at);
        }
        if !std::mem::replace(&mut self.told[part], true) {
            line.cue(at);
        }
    }
}

/// Whether a message copies a key to its new owner.
pub(super) fn is_transfer(message: &Message) -> bool {
    matches!(message.as_write().map(|write| &write.subject),
        Some(dynamo_core::id::Subject::Task(task)) if matches!(task.kind, TaskKind::Transfer { .. }))
}

/// A key on its way to a new owner, which may replace the sender.
pub(super) fn transfer(narrator: &Narrator<'_>, name: &MessageName, key: &Key) -> Option<String> {
    let keeps_key = sender_keeps_key(narrator.view?, name.from, key);
    let [from, to] = [name.from, name.to].map(|end| narrator.names.endpoint(end));
    let fate = narrator.fate(&name.subject, name.to);
    Some(WriteWords::one(&from, &to, &key_words(key)).transfer(fate, keeps_key))
}

/// A caption is about all nodes, and a diagram about one.
pub(super) fn heard(it: &Narrator<'_>, by: &str, change: &Change) -> String {
    let is_known = |view| {
        gossip::latest(view).is_some_and(|it| it.change == *change && it.uninformed.is_empty())
    };
    if let Some(text) = it.view.and_then(|view| blocked(view, change)) {
        return text;
    }
    match (it.view.map(is_known), members::change(change, it.names)) {
        (Some(true), change) => format!("Gossip has told every node of {change}."),
        (Some(false), change) => format!("Gossip spreads {change}."),
        (None, change) => format!("{by} learns of {change}."),
    }
}

/// What a change waits for, once gossip has told all the nodes that it can reach.
fn blocked(view: &View, change: &Change) -> Option<String> {
    let uninformed = gossip::latest(view).filter(|spread| spread.change == *change)?.uninformed;
    let mut informed = view.nodes.keys().filter(|node| !uninformed.contains(node));
    let can_spread = informed.any(|from| uninformed.iter().any(|to| can_inform(view, *from, *to)));
    if can_spread { None } else { Some(waits(view, change, &Stall::of(view)?)) }
}

pub(super) fn in_effect(it: &Narrator<'_>, actor: Endpoint, change: &Change) -> String {
    let by = it.names.endpoint(actor);
    let name = |node: &NodeId| it.names.node(*node);
    let ring = match change {
        Change::Join(member) => format!("the ring with {}", name(&member.node)),
        Change::Leave(node) | Change::Remove(node) => {
            format!("the ring without {}", name(node))
        }
        Change::Replace { new, .. } => format!("the ring with {}", name(new)),
        Change::Replicas(n) => format!("N = {n}"),
        Change::Strategy(_) => "the new tokens".into(),
    };
    let Some(view) = it.view else { return format!("{by} now uses {ring}.") };
    // A node that joins first catches up with the changes before its own.
    let is_member = view.ring.members().iter().any(|member| actor == member.node.into());
    if !is_member && change.node().map(Endpoint::from) != Some(actor) {
        return Stall::of(view).map_or_else(
            || format!("{by} learns of {ring}."),
            |stall| waits(view, &stall.change, &stall),
        );
    }
    match view.ring.members().iter().all(|it| view.membership(it.node).age() == view.age) {
        true => format!("Every node now uses {ring}."),
        false => format!("Nodes switch to {ring}, one by one."),
    }
}

/// Changes that have waited take effect in one step, whose caption is about the last of them.
pub(super) fn with_earlier_change(narrator: &Narrator<'_>, caption: String) -> String {
    let fact = narrator.trace.get(narrator.id).and_then(noted);
    let (Some(step), Some((_, Fact::ChangeInEffect { change: last, .. }))) = (narrator.step, fact)
    else {
        return caption;
    };
    let in_step = narrator.earlier().take(narrator.id.0.saturating_sub(step.id.0) as usize);
    for (by, fact) in in_step.filter_map(noted) {
        // A node that joins catches up with changes that were complete long ago.
        if let Fact::ChangeInEffect { change, .. } = fact
            && change.node() != last.node()
            && narrator.view.is_some_and(|view| {
                view.founding.ring.members().iter().any(|it| by == it.node.into())
            })
        {
            return format!("{} {caption}", completed(change, narrator.names));
        }
    }
    caption
}

/// In All keys: what a change has moved, or what it waits for.
pub(super) fn moves(view: &View, it: &Rebalance) -> String {
    let (moved, [old, new]) = (english::counted(it.moved(), unit(view)), &it.rings);
    let givers = || named(view, it.flows.keys().map(|it| it.0));
    let takers = || named(view, it.flows.keys().map(|it| it.1));
    let is_only = |node: NodeId| it.flows.keys().all(|it| it.1 == node);
    let done = completed(&it.change, Names::of(view));
    match it.change {
        _ if !it.is_done
            && let Some(stall) = Stall::of(view) =>
        {
            waits(view, &it.change, &stall)
        }
        _ if !it.is_agreed => {
            format!("{}. Keys move once every node knows.", news(view, &it.change))
        }
        _ if !it.is_done && it.moved() == 0 => {
            format!("{}. Keys can now move.", news(view, &it.change))
        }
        _ if !it.is_done => format!("{}. Keys travel to their new owners.", news(view, &it.change)),
        _ if it.orphans == 0
            && let Some(shares) = Shares::after(it) =>
        {
            shares::caption(shares, view, it)
        }
        Change::Replicas(n) if it.moved() == 0 => format!("N is now {n}. Nothing was copied."),
        Change::Replicas(n) => format!("N is now {n}, so {moved} were copied to the next nodes."),
        _ if it.orphans > 0 => {
            let holder = it
                .orphans_on
                .map_or("no member".into(), |node| format!("only {}", view.name(node)));
            let keys = english::counted(it.orphans, "key");
            format!("{done} {keys} had to move, but {holder} has a copy.")
        }
        // The cluster cannot know what only a dead node stores, and a giver may lack a key.
        _ if it.moved() == 0
            && (it.change.dead_node().is_some() || has_new_owner(view, old, new)) =>
        {
            format!("{done} Nothing was copied.")
        }
        _ if it.moved() == 0 => "The ring has changed, and no stored key had to move.".into(),
        // Only a transfer has a giver to name.
        _ if it.flows.is_empty() => format!("{done} {moved} moved through writes or repairs."),
        _ if let count @ 1.. = it.moved_without_transfer() => {
            format!("{done} {moved} moved, {count} through writes or repairs.")
        }
        Change::Join(dynamo_core::Member { node, .. }) | Change::Replace { new: node, .. }
            if is_only(node) =>
        {
            format!("{} got {moved} from {}. Nothing else moved.", view.name(node), givers())
        }
        Change::Leave(node) => format!("{} left. {moved} went to {}.", view.name(node), takers()),
        _ => format!("{moved} went from {} to {}.", givers(), takers()),
    }
}

/// In Gossip: who knows of a change.
pub(super) fn spread(
    view: &View,
    spread: &Spread,
    tellings: &[Telling],
    hops: &[GossipHop],
) -> String {
    let Some(last) = tellings.last() else { return news(view, &spread.change) };
    let Spread { informed, uninformed, .. } = spread;
    let flying: Vec<GossipHop> =
        hops.iter().copied().filter(|hop| hop.is_in_flight(view.moment) && !hop.is_lost).collect();
    let runs = |node: &NodeId| is_running(view, *node);
    let can_hear = |node: &NodeId| informed.iter().any(|from| can_inform(view, *from, *node));
    let (name, others) = (view.name(last.node), named(view, uninformed.iter().copied()));
    match last.from {
        _ if uninformed.is_empty()
            && !spread.is_in_effect()
            && let Some(stall) = Stall::of(view) =>
        {
            waits(view, &spread.change, &stall)
        }
        Some(_) if uninformed.is_empty() => {
            let end = match spread.change {
                Change::Leave(node) if spread.is_in_effect() => {
                    format!(" {} has left.", view.name(node))
                }
                _ => String::new(),
            };
            let time = length(last.after);
            format!("Gossip between random pairs reached every node in {time}.{end}")
        }
        _ if !flying.is_empty() => hops_caption(view, &flying),
        Some(_) if !uninformed.iter().any(runs) => {
            format!("Every running node knows, but not {others}.")
        }
        _ if !informed.iter().any(runs) => "The update stops: no running node knows it.".into(),
        _ if !view.links.cuts.is_empty()
            && uninformed.iter().any(runs)
            && !uninformed.iter().any(can_hear) =>
        {
            format!("The update stops at the partition: it cannot reach {others}.")
        }
        None => format!("An administrator tells {name}, and no other node."),
        Some(from) => format!("{} gossips with {name}, which now knows too.", view.name(from)),
    }
}

/// Whether a key that was written has a replica that it did not have on the old ring.
fn has_new_owner(view: &View, old: &dynamo_core::Ring, new: &dynamo_core::Ring) -> bool {
    view.minted.keys().any(|key| {
        let [old, new] = [old, new].map(|ring| ring.preference(key, view.founding.n()));
        new.primaries().iter().any(|node| !old.primaries().contains(node))
    })
}
