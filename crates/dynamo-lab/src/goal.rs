//! What a search for a counterexample may look for.

use dynamo_check::oracle::{Oracle, StoreCause, StoreChange};
use dynamo_core::collections::Set;
use dynamo_core::message::MessageKind;
use dynamo_core::{Key, RequestId, Sibling, Store};
use dynamo_sim::script::{Line, MessageFault, MessageRef, OperationKind};
use dynamo_sim::swarm::{FaultGroup, PutMix};
use dynamo_sim::trace::{Ended, EventId, Record, Started};
use dynamo_sim::{Command, Moment, Script, Setup, TraceEvent};
use strum::{IntoStaticStr, VariantArray};

/// A surprising event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Goal {
    /// A read returns less than an older write that had succeeded, though their R + W > N.
    StaleRead,
    /// A read returns three siblings.
    ThreeSiblings,
    /// A write has succeeded, and no disk holds it or a write that had seen it.
    LostWrite,
    /// A fault destroys a hint, and its owner does not hold what it held.
    LostHint,
    /// A deletion has succeeded, and a later read returns what it had deleted. Repair will not remove
    /// the value, so the read is not merely stale.
    #[strum(serialize = "risen-value")]
    ResurrectedValue,
}

impl Goal {
    /// Its name in texts.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The troubles that are known to lead to it.
    pub fn usual_troubles(self) -> &'static [FaultGroup] {
        match self {
            Goal::StaleRead | Goal::ResurrectedValue => {
                &[FaultGroup::Crashes, FaultGroup::Links, FaultGroup::Messages]
            }
            Goal::ThreeSiblings => &[FaultGroup::Links],
            Goal::LostWrite | Goal::LostHint => &[FaultGroup::Crashes, FaultGroup::Disks],
        }
    }

    /// What clients do in runs that are drawn for it.
    pub(crate) fn habits(self) -> PutMix {
        match self {
            Goal::ThreeSiblings => PutMix { without_context: 30, deletes: 0 },
            Goal::ResurrectedValue => PutMix { without_context: 0, deletes: 40 },
            Goal::StaleRead | Goal::LostWrite | Goal::LostHint => PutMix::default(),
        }
    }

    /// Adds to a drawn run what chance would rarely bring. By default, a deleted value can return
    /// only if its put had two coordinators, so the confirmations of forwarded puts are lost.
    pub(crate) fn aim(self, script: &mut Script, troubles: &[FaultGroup]) {
        if self != Goal::ResurrectedValue || !troubles.contains(&FaultGroup::Messages) {
            return;
        }
        let (ring, n) = (script.setup.ring(), script.setup.quorum.n());
        let confirmation = |line: &Line| {
            let Command::Operation(put) = &line.command else { return None };
            let is_put = matches!(put.kind, OperationKind::Put { value: Some(_), .. });
            let list = ring.preference(&put.key, n);
            let via = put.via.filter(|it| is_put && !list.primaries().contains(it))?;
            let (from, to) = ((*list.primaries().first()?).into(), via.into());
            Some(MessageRef { kind: MessageKind::Taken, request: put.request, from, to })
        };
        for message in script.lines.iter().filter_map(confirmation).collect::<Vec<_>>() {
            script.insert(Moment::default(), Command::Message(message, MessageFault::Lose));
        }
    }

    /// Whether the setup rules the goal out: with R + W <= N any read may miss any write, so none is
    /// stale *although* R + W > N.
    pub fn is_void_in(self, setup: &Setup) -> bool {
        let (n, r, w) = setup.quorum.into();
        self == Goal::StaleRead && r + w <= n
    }
}

/// The event that reaches a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalEvent {
    /// Its number.
    pub id: EventId,
    /// When it happens.
    pub moment: Moment,
    /// The key concerned.
    pub key: Key,
    /// The operation concerned, if there is one.
    pub request: Option<RequestId>,
}

/// Watches one run for one goal.
#[derive(Clone, Debug)]
pub(crate) struct GoalWatcher {
    goal: Goal,
    n: u8,
    oracle: Oracle,
}

impl GoalWatcher {
    pub(crate) fn new(goal: Goal, setup: &Setup) -> Self {
        let (n, oracle) = (setup.quorum.n(), Oracle::default());
        GoalWatcher { goal, n, oracle }
    }

    /// Takes the next event; returns it if it reaches the goal.
    pub(crate) fn see(&mut self, id: EventId, record: &Record) -> Option<GoalEvent> {
        let changes = self.oracle.see(id, record);
        let on_disk = changes.iter().find_map(|change| self.see_change(change));
        let (key, request) = on_disk.or_else(|| self.see_client(&record.event))?;
        Some(GoalEvent { id, moment: record.moment, key, request })
    }

    /// Whether a change of a disk reaches the goal.
    fn see_change(&self, change: &StoreChange) -> Option<(Key, Option<RequestId>)> {
        let lost = match (self.goal, change.place.1, change.cause) {
            (Goal::LostWrite, ..) => self.lost(&change.key),
            (Goal::LostHint, Store::Hints(owner), StoreCause::Fault(_)) => {
                let mut there = self.oracle.puts_at(&change.key, &(owner, Store::Main));
                there.extend(change.held.iter().copied());
                change.offered.iter().copied().find(|put| self.is_missing(*put, &there))
            }
            _ => None,
        };
        lost.map(|put| (change.key.clone(), Some(put)))
    }

    /// An acknowledged put that no disk covers.
    fn lost(&self, key: &Key) -> Option<RequestId> {
        self.oracle.lost(key).first().copied()
    }

    fn is_missing(&self, put: RequestId, siblings: &Set<RequestId>) -> bool {
        !self.oracle.puts.is_erased(put) && !self.oracle.puts.is_covered(put, siblings)
    }

    /// Whether what a client sees reaches the goal.
    fn see_client(&self, event: &TraceEvent) -> Option<(Key, Option<RequestId>)> {
        let TraceEvent::OperationEnded { request, ended } = event else { return None };
        let started = self.oracle.operation(*request)?;
        let is_reached = match ended {
            Ended::Stored => self.goal == Goal::LostWrite && self.lost(&started.key).is_some(),
            Ended::Found { siblings } => self.is_reached_by_read(started, siblings),
            Ended::Failed(_) | Ended::Unknown(_) => false,
        };
        is_reached.then(|| (started.key.clone(), Some(*request)))
    }

    /// Whether the response to a read reaches the goal.
    fn is_reached_by_read(&self, get: &Started, returned: &[Sibling]) -> bool {
        let Some(read) = self.oracle.read(returned) else { return false };
        match self.goal {
            Goal::StaleRead => {
                let missed = read.stale().and_then(|it| self.oracle.operation(it.write));
                missed.is_some_and(|put| put.needed + get.needed > self.n)
            }
            Goal::ThreeSiblings => returned.iter().filter(|it| it.value.is_some()).count() >= 3,
            Goal::ResurrectedValue => !read.resurrected().is_empty(),
            Goal::LostWrite | Goal::LostHint => false,
        }
    }
}
