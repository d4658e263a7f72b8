//! What a search for a counterexample may look for.

use alloc::vec::Vec;

use dynamo_check::oracle::{Cause, Change, Oracle};
use dynamo_core::collections::{Map, Set};
use dynamo_core::{Key, RequestId, Sibling, Store};
use dynamo_sim::swarm::{FaultKind, PutMix};
use dynamo_sim::trace::{Access, Ended, Started};
use dynamo_sim::{EventId, Moment, Record, Setup, TraceEvent};

/// A surprising event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// A read returns less than an older write that had succeeded, though their R + W > N.
    StaleRead,
    /// A read returns three siblings.
    ThreeSiblings,
    /// A write has succeeded, and no disk holds it or a write that had seen it.
    LostWrite,
    /// A fault destroys a hint, and its owner does not hold what it held.
    LostHint,
    /// A deletion has succeeded, and a later read returns what it had deleted.
    ResurrectedValue,
}

impl Goal {
    /// All of them.
    pub const ALL: [Goal; 5] = [
        Goal::StaleRead,
        Goal::ThreeSiblings,
        Goal::LostWrite,
        Goal::LostHint,
        Goal::ResurrectedValue,
    ];

    /// Its name in texts.
    pub fn name(self) -> &'static str {
        match self {
            Goal::StaleRead => "stale-read",
            Goal::ThreeSiblings => "three-siblings",
            Goal::LostWrite => "lost-write",
            Goal::LostHint => "lost-hint",
            Goal::ResurrectedValue => "risen-value",
        }
    }

    /// The troubles that are known to lead to it.
    pub fn usual_troubles(self) -> &'static [FaultKind] {
        match self {
            Goal::StaleRead | Goal::ResurrectedValue => {
                &[FaultKind::Crashes, FaultKind::Links, FaultKind::Messages]
            }
            Goal::ThreeSiblings => &[FaultKind::Links],
            Goal::LostWrite | Goal::LostHint => &[FaultKind::Crashes, FaultKind::Disks],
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
    open: Map<RequestId, Open>,
    /// The puts of each key that have succeeded, in order.
    stored: Map<Key, Vec<Stored>>,
}

#[derive(Clone, Copy, Debug)]
struct Stored {
    request: RequestId,
    /// How many nodes had to have it.
    copies: u8,
    deletes: bool,
}

/// An operation that has not ended.
#[derive(Clone, Debug)]
struct Open {
    started: Started,
    /// How many puts of its key had succeeded when it began.
    stored_before: usize,
}

impl GoalWatcher {
    pub(crate) fn new(goal: Goal, setup: &Setup) -> Self {
        let (n, oracle) = (setup.quorum.n(), Oracle::default());
        GoalWatcher { goal, n, oracle, open: Map::new(), stored: Map::new() }
    }

    /// Takes the next event; returns it if it reaches the goal.
    pub(crate) fn see(&mut self, id: EventId, record: &Record) -> Option<GoalEvent> {
        let changes = self.oracle.see(id, record);
        let on_disk = changes.iter().find_map(|change| self.see_change(change));
        let (key, request) = on_disk.or_else(|| self.see_client(&record.event))?;
        Some(GoalEvent { id, moment: record.moment, key, request })
    }

    /// Whether a change of a disk reaches the goal.
    fn see_change(&self, change: &Change) -> Option<(Key, Option<RequestId>)> {
        let lost = match (self.goal, change.place.1, change.cause) {
            (Goal::LostWrite, ..) => self.lost(&change.key),
            (Goal::LostHint, Store::Hints(owner), Cause::Fault(_)) => {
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
    fn see_client(&mut self, event: &TraceEvent) -> Option<(Key, Option<RequestId>)> {
        match event {
            TraceEvent::OperationStarted(started) => {
                let stored_before = self.stored.get(&started.key).map_or(0, Vec::len);
                let open = Open { started: started.clone(), stored_before };
                self.open.insert(started.request, open);
                None
            }
            TraceEvent::OperationEnded { request, ended } => {
                let Open { started, stored_before } = self.open.remove(request)?;
                let is_reached = match ended {
                    Ended::Stored => {
                        let stored = self.stored.entry(started.key.clone()).or_default();
                        let deletes = matches!(started.access, Access::Put { value: None, .. });
                        let (request, copies) = (*request, started.needed);
                        stored.push(Stored { request, copies, deletes });
                        self.goal == Goal::LostWrite && self.lost(&started.key).is_some()
                    }
                    Ended::Found { siblings } => {
                        self.is_reached_by_read(&started, stored_before, siblings)
                    }
                    Ended::Failed(_) | Ended::Unknown(_) => false,
                };
                is_reached.then_some((started.key, Some(*request)))
            }
            _ => None,
        }
    }

    /// Whether the response to a read reaches the goal.
    fn is_reached_by_read(
        &self,
        read: &Started,
        stored_before: usize,
        returned: &[Sibling],
    ) -> bool {
        let values = returned.iter().filter(|sibling| sibling.value.is_some());
        let values: Set<RequestId> = values.map(|sibling| sibling.request).collect();
        let mut stored = self.stored.get(&read.key).into_iter().flatten().take(stored_before);
        match self.goal {
            Goal::StaleRead => stored.any(|put| {
                put.copies + read.needed > self.n && self.oracle.misses(returned, put.request)
            }),
            Goal::ThreeSiblings => values.len() >= 3,
            Goal::ResurrectedValue => stored.filter(|put| put.deletes).any(|put| {
                let deletion = Set::from([put.request]);
                values.iter().any(|value| self.oracle.puts.is_covered(*value, &deletion))
            }),
            Goal::LostWrite | Goal::LostHint => false,
        }
    }
}
