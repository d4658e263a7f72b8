//! What the script has done to the cluster so far.

use dynamo_core::collections::{Map, Set};
use dynamo_core::storage::EngineKind;
use dynamo_core::{Change, Duration, NodeId, Strictness, Versioning};
use dynamo_sim::links::Links;
use dynamo_sim::machine::{MachineFault, MachineState};
use dynamo_sim::rate::Rate;
use dynamo_sim::script::ContextChoice;
use dynamo_sim::script::settings::Settings;
use dynamo_sim::trace::{Access, Record, Started};
use dynamo_sim::{Command, Setup, Time, TraceEvent};

use crate::conditions::is_wrong_on_purpose;
use crate::quiescence::{handoff_bound, membership_bound};

#[derive(Clone, Debug)]
pub(super) struct Faults {
    setup: Setup,
    settings: Settings,
    links: Links,
    machines: Map<NodeId, MachineState>,
    down: Set<NodeId>,
    /// The nodes that were told to leave.
    leavers: Set<NodeId>,
    changes: u64,
    /// The last command other than a request.
    last_command: Time,
    /// The largest N so far.
    pub(super) n: u8,
    /// The shortest time so far after which a tombstone may be collected.
    pub(super) tombstone_life: Duration,
    /// Whether a fault may have destroyed or falsified stored data.
    pub(super) has_destroyed_data: bool,
    /// Whether there were only requests, on a network that delivers every message once and in time.
    pub(super) is_faultless: bool,
}

impl Faults {
    pub(super) fn new(setup: &Setup) -> Self {
        let config = &setup.config;
        let round_trip = setup.slowest(setup.latency).as_micros().saturating_mul(2);
        Faults {
            setup: setup.clone(),
            settings: Settings::of(setup),
            links: Links::default(),
            machines: Map::new(),
            down: Set::new(),
            leavers: Set::new(),
            changes: 0,
            last_command: Time::ZERO,
            n: setup.quorum.n(),
            tombstone_life: config.gc_grace.unwrap_or(config.tombstone_life),
            has_destroyed_data: false,
            is_faultless: [setup.loss, setup.copies] == [Rate::NEVER; 2]
                && round_trip < config.answer_within.as_micros()
                && !is_wrong_on_purpose(setup.config.detector)
                && config.gc_grace.is_none()
                && config.tombstone_life >= setup.shortest_tombstone_life(),
        }
    }

    pub(super) fn see(&mut self, record: &Record) {
        match &record.event {
            TraceEvent::CommandApplied {
                command: Command::Operation(_) | Command::Workload(_),
                ..
            } => {}
            TraceEvent::CommandApplied { command, .. } => self.apply(record.moment.time, command),
            TraceEvent::OperationStarted(Started {
                access: Access::Put { context, .. }, ..
            }) => {
                self.has_destroyed_data |= *context == ContextChoice::Forged;
            }
            TraceEvent::NodeCrashed { node } => {
                self.down.insert(*node);
                self.machines.entry(*node).or_default().crash();
                self.has_destroyed_data |= self.setup.config.engine == EngineKind::Buffered;
            }
            TraceEvent::NodeStarted { boot } => {
                self.down.remove(&boot.node);
            }
            _ => {}
        }
    }

    fn apply(&mut self, now: Time, command: &Command) {
        (self.last_command, self.is_faultless) = (now, false);
        self.links.apply(command);
        self.settings.apply(command);
        match command {
            Command::Wipe(_) | Command::Rot(..) | Command::Misplace(..) | Command::Tear(..) => {
                self.has_destroyed_data = true;
            }
            Command::Machine(node, fault) => {
                self.machines.entry(*node).or_default().apply(now, *fault);
                match fault {
                    MachineFault::Restore | MachineFault::Reuse => self.has_destroyed_data = true,
                    MachineFault::Clock(_) => self.tombstone_life = Duration::ZERO,
                    _ => {}
                }
            }
            Command::Membership { change, .. } => {
                self.changes += 1;
                match change {
                    Change::Remove(_) | Change::Replace { .. } => self.has_destroyed_data = true,
                    Change::Leave(node) => self.leavers.extend([*node]),
                    Change::Replicas(n) => self.n = self.n.max(*n),
                    Change::Join(_) | Change::Strategy(_) => {}
                }
            }
            Command::Set(_) => {
                self.setup = self.settings.over(&self.setup);
                let config = &self.setup.config;
                let life = config.gc_grace.unwrap_or(config.tombstone_life);
                self.tombstone_life = self.tombstone_life.min(life);
                self.has_destroyed_data |= !self.settings.checksums;
            }
            _ => {}
        }
    }

    pub(super) fn versions(&self) -> Versioning {
        self.setup.config.versions
    }

    /// Whether a request counts only primaries. Later changes do not wait for a node that has left,
    /// so it may coordinate on an outdated ring. A client library may choose it too.
    pub(super) fn is_strict(&self, request: &Started) -> bool {
        let may_have_left =
            request.via.map_or(!self.leavers.is_empty(), |it| self.leavers.contains(&it));
        request.strictness == Strictness::Strict && !(may_have_left && self.changes > 1)
    }

    /// In a faultless run, a put that succeeds faster than this has had only one coordinator.
    pub(super) fn first_timeout(&self) -> Duration {
        self.setup.config.deadline.min(self.setup.client_timeout)
    }

    /// Whether every hint of a write that succeeded at `then` must have been handed off by `now`.
    /// A node that has left may be fenced, and discards its hints then.
    pub(super) fn has_settled(&self, then: Time, now: Time, keys: usize) -> bool {
        let setup = &self.setup;
        let is_well = self.down.is_empty()
            && self.leavers.is_empty()
            && self.machines.values().all(MachineState::is_well)
            && self.links.are_well()
            && self.settings.loses_nothing()
            && !is_wrong_on_purpose(setup.config.detector);
        let members = usize::from(setup.nodes) + self.changes as usize;
        // A throttled node hands off one hint per second.
        let hints = Duration::seconds(keys as u64 * u64::from(self.n));
        let bound = handoff_bound(setup, setup.latency)
            .as_micros()
            .saturating_add(hints.as_micros())
            .saturating_add(self.changes * membership_bound(setup, members, keys).as_micros());
        is_well && now.since(then.max(self.last_command)).as_micros() > bound
    }
}
