//! **membership**: every accepted change of the members takes effect.
//!
//! Eventually: a join, a leave, a removal, another strategy or another N is in effect. Judged once
//! all who take part have been up, well and linked, without news of the membership, for the bounds
//! of gossip and of hints (`quiescence.rs`). Clients may write all the while. A change that a crash
//! or wipe destroyed before it spread is counted until it is issued again. A node that is being
//! removed or replaced takes no part.
//!
//! Always: a ring shows the last change in effect of every node, of the strategy and of N. Two
//! changes may exclude each other if one was ordered without knowledge of the other; the rejected
//! one is counted. And no change is refused for a reason that no node knows of: a node that takes no part
//! can join, and a dead one can be removed though it was to leave. Judged at every news of the
//! membership and at every refusal.
//!
//! A former member that is down does not block tombstone collection, see `membership/blockers.rs`.
//! `membership/stages.rs` checks agreement, transfers and the start of a wiped node, and
//! `membership/transfers.rs` that no sender is missing.

mod blockers;
mod stages;
mod transfers;
mod waiting;

use std::fmt::Display;
use std::mem::{Discriminant, discriminant};

use dynamo_core::collections::{Map, Set};
use dynamo_core::membership::{Membership, Stage, Stamp};
use dynamo_core::{BadChange, Change, Fact, NodeId};
use dynamo_sim::trace::{EventId, Refused, Wait};
use dynamo_sim::{Command, Finding, Status, Time, TraceEvent};

use crate::causes::{Evidence, Known};
use crate::check::property::{Property, Step, Verdict};
use crate::detail::Detail;

/// The name in run texts and links.
pub(crate) const NAME: &str = "membership";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct MembershipCheck {
    /// The last order of every change, and the node that got it.
    orders: Map<Change, (EventId, Option<NodeId>)>,
    /// Accepted changes, and their stamps once a node has stored them.
    accepted: Map<Change, Option<Stamp>>,
    /// Orders that no node has taken up or refused.
    unheard: Vec<Change>,
    /// The last order and its node.
    last_order: Option<(Change, Option<NodeId>)>,
    /// How many earlier changes the node knew that issued a change.
    issued: Map<Stamp, usize>,
    /// Removals that were accepted to call off a join, which may take effect all the same.
    cancellations: Set<Stamp>,
    /// Changes without effect that were reported.
    reported: Set<Stamp>,
    blockers: blockers::Blockers,
    stages: stages::Stages,
    transfers: transfers::Transfers,
    /// The number of changes in effect in the newest ring that was judged.
    judged: usize,
    /// Nodes that are transferring ranges to others.
    givers: Set<NodeId>,
}

impl MembershipCheck {
    fn blame_order(&self, change: &Change, finding: Finding) -> Finding {
        let guilty = self.orders.get(change).map_or_else(Vec::new, |(id, _)| vec![*id]);
        Finding { guilty, change: Some(change.clone()), ..finding }
    }

    /// A node goes by another membership.
    fn judge(&mut self, node: NodeId, membership: &Membership, step: &mut Step) {
        for (earlier, (stamp, entry)) in membership.history.iter().enumerate() {
            if stamp.by == node && !self.issued.contains_key(stamp) {
                self.issued.insert(*stamp, earlier);
                if entry.change.dead_node().is_some_and(|dead| is_joining(dead, membership)) {
                    self.cancellations.insert(*stamp);
                }
                self.accepted.insert(entry.change.clone(), Some(*stamp));
            }
        }
        if membership.age() <= self.judged {
            return;
        }
        self.judged = membership.age();
        for (stamp, change) in without_effect(membership) {
            if !self.reported.insert(stamp) {
                continue;
            }
            let breach = self.blame_order(change, step.breach());
            let evidence = Evidence::impossible_change(stamp, membership, step.known)
                .filter(|_| self.was_overtaken(stamp, membership));
            let statement = Some(format!(
                "the change is in effect on {} but missing from its ring",
                step.known.cluster.setup().name(node)
            ));
            step.report(evidence, Finding { statement, ..breach });
        }
    }

    /// Whether the node that accepted a change could not foresee the ring before it: it did not know
    /// of an earlier change, or it tried to call off an earlier join.
    fn was_overtaken(&self, stamp: Stamp, membership: &Membership) -> bool {
        let earlier = || membership.history.iter().take_while(|(it, _)| **it < stamp);
        self.issued.get(&stamp) != Some(&earlier().count())
            || self.cancellations.contains(&stamp)
            || earlier().any(|(_, entry)| entry.stage != Stage::InEffect)
    }

    /// Whether a departure is refused for lack of members by the node that has just accepted a join.
    fn overlooks_a_join(&self, change: &Change, why: BadChange, via: Option<NodeId>) -> bool {
        let is_join_here = |(order, told): &(Change, Option<NodeId>)| {
            matches!(order, Change::Join(_))
                && self.unheard == [order.clone()]
                && via.is_some_and(|via| *told == Some(via))
        };
        matches!((change, why), (Change::Leave(_) | Change::Remove(_), BadChange::TooFewLeft(_)))
            && self.last_order.as_ref().is_some_and(is_join_here)
    }

    /// An accepted change that no running member knows, and a node that has stored it.
    fn unspread(&self, known: &Known) -> Option<(&Change, Option<NodeId>)> {
        let up = known.cluster.up();
        let newest = &known.cluster.memberships.newest().history;
        let unspread = self.accepted.iter().filter_map(|(change, stamp)| {
            if stamp.and_then(|it| newest.get(&it)).is_some_and(|it| it.stage == Stage::InEffect) {
                return None;
            }
            let knows =
                |it: &Membership| stamp.is_some_and(|stamp| it.history.get(&stamp).is_some());
            let stored = known.cluster.memberships.stored().filter(|(_, it)| knows(it));
            let holders: Vec<NodeId> = stored.map(|(node, _)| node).collect();
            (!holders.iter().any(|node| up.contains(node)))
                .then(|| (change, holders.first().copied()))
        });
        unspread.max_by_key(|(_, holder)| *holder)
    }

    /// The crash or wipe that destroyed a change of which no node has a record.
    fn why_lost(&self, change: &Change, known: &Known) -> Option<Evidence> {
        let ((ordered, told), stamp) = (*self.orders.get(change)?, *self.accepted.get(change)?);
        let node = stamp.map(|it| it.by).or(told)?;
        Evidence::lost_change(node, ordered, stamp.is_some(), known)
    }

    /// The node that got the last order of a change, by name.
    fn told(&self, change: &Change, known: &Known) -> String {
        let node = self.orders.get(change).and_then(|(_, via)| *via);
        node.map_or_else(|| "a node".into(), |node| known.cluster.setup().name(node))
    }
}

fn is_joining(node: NodeId, membership: &Membership) -> bool {
    let mut open = membership.history.iter().filter(|(_, entry)| entry.stage != Stage::InEffect);
    open.any(|(_, entry)| entry.change.joiner() == Some(node))
}

/// The changes that are in effect, are the last of their kind, and do not show in the ring.
fn without_effect(membership: &Membership) -> Vec<(Stamp, &Change)> {
    let ring = &membership.ring;
    let mut later: Vec<(Option<NodeId>, Option<Discriminant<Change>>)> = Vec::new();
    let in_effect = membership.history.iter().filter(|(_, entry)| entry.stage == Stage::InEffect);
    let all =
        in_effect.rev().map(|(stamp, entry)| (*stamp, &entry.change)).filter(|(_, change)| {
            let node = change.node();
            let subject = (node, node.is_none().then(|| discriminant(*change)));
            let is_last = !later.contains(&subject);
            later.push(subject);
            later.extend(change.dead_node().map(|dead| (Some(dead), None)));
            let shows = match change {
                Change::Join(member) => ring.member(member.node).is_some(),
                Change::Replace { new, .. } => ring.member(*new).is_some(),
                Change::Leave(node) | Change::Remove(node) => ring.member(*node).is_none(),
                Change::Strategy(strategy) => ring.strategy() == *strategy,
                Change::Replicas(n) => ring.replicas(membership.n()) == *n,
            };
            is_last && !shows
        });
    all.collect()
}

/// Whether some node knows a reason to refuse a change like this.
fn is_refused_rightly(change: &Change, why: BadChange, known: &Known) -> bool {
    let is_removed = |membership: &Membership, node: NodeId| {
        let open = membership.history.iter().filter(|(_, entry)| entry.stage != Stage::InEffect);
        open.map(|(_, entry)| &entry.change).any(|change| change.dead_node() == Some(node))
    };
    // Where nobody who takes part is up, only a node that has left can have been asked.
    let up = known.cluster.up();
    if up.is_empty() {
        return true;
    }
    up.into_iter().map(|node| known.cluster.memberships.of(node)).any(|membership| {
        match (change, why) {
            (_, BadChange::Member(node)) => membership.participants().contains(&node),
            (Change::Remove(_), BadChange::NoMember(node)) if known.cluster.is_down(node) => {
                membership.ring.member(node).is_none() || is_removed(membership, node)
            }
            _ => true,
        }
    })
}

impl Property for MembershipCheck {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        let known = step.known;
        self.blockers.see(step);
        self.stages.see(step);
        self.transfers.see(step);
        if let Some(node) = known.new_membership {
            self.judge(node, known.cluster.memberships.of(node), step);
        }
        match &step.record.event {
            TraceEvent::CommandApplied { command: Command::Membership { change, via }, .. } => {
                self.last_order = Some((change.clone(), *via));
                self.orders.insert(change.clone(), (step.id, *via));
                self.accepted.insert(change.clone(), None);
                self.unheard.push(change.clone());
            }
            TraceEvent::CommandRefused {
                command: Command::Membership { change, via },
                why: Refused::Membership(why),
                ..
            } if !is_refused_rightly(change, *why, known)
                || self.overlooks_a_join(change, *why, *via) =>
            {
                let (change, statement) = (
                    Some(change.clone()),
                    Some(format!(
                        "the change was rejected for a reason that no node's ring supports: {why}"
                    )),
                );
                step.violate(Finding { change, statement, ..step.breach() });
            }
            TraceEvent::CommandRefused {
                command: Command::Membership { change, .. },
                why: Refused::Membership(why),
                ..
            } if !matches!(
                (change, why),
                (_, BadChange::Member(_)) | (Change::Remove(_), BadChange::NoMember(_))
            ) =>
            {
                step.skip(1)
            }
            // An order that its node had not stored dies with it.
            TraceEvent::NodeCrashed { node } => {
                self.unheard.clear();
                self.givers.remove(node);
            }
            TraceEvent::Noted { node, fact } => match fact {
                Fact::ChangeHeard { change } | Fact::ChangeRefused { change, .. } => {
                    self.unheard.retain(|ordered| ordered != change);
                    if matches!(fact, Fact::ChangeRefused { .. }) {
                        self.accepted.remove(change);
                    }
                }
                Fact::RangesOffered { .. } => {
                    self.givers.insert(*node);
                }
                Fact::RangesTransferred { .. } | Fact::ChangeInEffect { .. } => {
                    self.givers.remove(node);
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn eventually(&self, now: Time, known: &Known) -> Option<Verdict> {
        let cluster = &known.cluster;
        let mut memberships = cluster.up().into_iter().map(|node| cluster.memberships.of(node));
        if let Some((pending, of)) = memberships.find_map(|it| Some((it.pending.as_ref()?, it))) {
            let (finding, named) = waiting::pending(now, &pending.stamp, of, &self.givers, known);
            return Some(Verdict::from(self.blame_order(&pending.change, finding)).naming(named));
        }
        let stuck = |node, statement| {
            let status = waiting::status(now, cluster.is_healthy(), known);
            let statement = (status == Status::Violated).then_some(statement);
            Finding { node, statement, ..Finding::plain(NAME, status) }
        };
        if let Some(change) = self.unheard.first() {
            let finding = stuck(None, unrecorded_by(self.told(change, known)));
            return Some(self.blame_order(change, finding).into());
        }
        let (change, holder) = self.unspread(known)?;
        let finding = match holder {
            Some(node) if cluster.reaches_a_seed(node) => stuck(
                holder,
                "the change did not spread from the node that stored it although a seed is up"
                    .into(),
            ),
            Some(node) => {
                let statement = format!(
                    "only {} knows of the change, and it is down or can reach no seed",
                    cluster.setup().name(node)
                );
                Detail::new(statement, "restart it or a seed, or issue the change at a member")
                    .describe(Finding::plain(NAME, Status::NotYetDue(Wait::Mending)))
            }
            None if let Some(evidence) = self.why_lost(change, known) => {
                let breach = self.blame_order(change, Finding::plain(NAME, Status::Violated));
                return Some(Verdict::exempt(evidence, 1, breach, known));
            }
            None => stuck(None, unrecorded_by(self.told(change, known))),
        };
        Some(self.blame_order(change, finding).into())
    }
}

fn unrecorded_by(node: impl Display) -> String {
    format!("{node} neither recorded nor rejected the change")
}
