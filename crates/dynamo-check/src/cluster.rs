//! The state of the cluster: who is up, what is broken, which membership every node goes by, and
//! since when nothing has disturbed it.

use dynamo_core::collections::{Map, Set};
use dynamo_core::config::Detector;
use dynamo_core::id::Subject;
use dynamo_core::{Duration, Endpoint, NodeId, Zone};
use dynamo_sim::links::Links;
use dynamo_sim::machine::MachineState;
use dynamo_sim::script::OperationKind;
use dynamo_sim::script::settings::Settings;
use dynamo_sim::trace::{EventId, Record, Wait};
use dynamo_sim::{Command, Setup, Status, Time, TraceEvent};

use crate::detail::Detail;
use crate::memberships::Memberships;
use crate::oracle::{StoreCause, StoreChange};
use crate::quiescence::{exchange_bound, handoff_bound, membership_bound};

/// The cluster after the events so far.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// The membership that every node goes by.
    pub memberships: Memberships,
    setup: Setup,
    settings: Settings,
    down: Set<NodeId>,
    machines: Map<NodeId, MachineState>,
    links: Links,
    /// Writes for clients that are on their way.
    writes: Set<EventId>,
    last_command: Time,
    /// The last command, news of the membership or arrival of a write.
    last_disturbance: Time,
    /// The last change of a disk that may make replicas differ.
    last_change: Time,
    /// The last fault, repair or news of the membership.
    stable_since: Time,
}

impl Cluster {
    /// For a run with this setup.
    pub fn new(setup: &Setup) -> Self {
        Cluster {
            memberships: Memberships::new(setup),
            setup: setup.clone(),
            settings: Settings::of(setup),
            down: Set::new(),
            machines: Map::new(),
            links: Links::default(),
            writes: Set::new(),
            last_command: Time::ZERO,
            last_disturbance: Time::ZERO,
            last_change: Time::ZERO,
            stable_since: Time::ZERO,
        }
    }

    /// Takes the next event and what it changed on disks; returns the node whose membership it
    /// changed.
    pub fn see(&mut self, id: EventId, record: &Record, changes: &[StoreChange]) -> Option<NodeId> {
        let now = record.moment.time;
        let changed = self.memberships.see(id, record);
        if changed.is_some() {
            self.last_disturbance = now;
            self.stable_since = now;
        }
        // A tombstone that is erased makes no replica differ from another.
        if changes.iter().any(|change| change.cause != StoreCause::Erasure) {
            self.last_change = now;
        }
        match &record.event {
            TraceEvent::CommandApplied { command, .. } => self.command(now, command),
            TraceEvent::NodeStarted { boot } => {
                self.down.remove(&boot.node);
                self.stable_since = now;
            }
            TraceEvent::NodeCrashed { node } => {
                self.down.insert(*node);
                self.stable_since = now;
                self.machines.entry(*node).or_default().crash();
            }
            TraceEvent::MessageSent { name, message, .. }
                if message.as_write().is_some() && matches!(name.subject, Subject::Request(_)) =>
            {
                self.writes.insert(id);
            }
            TraceEvent::MessageCopied { original, .. } if self.writes.contains(original) => {
                self.writes.insert(id);
            }
            TraceEvent::MessageArrived { sent } | TraceEvent::MessageLost { sent, .. }
                if self.writes.remove(sent) =>
            {
                self.last_disturbance = now;
            }
            _ => {}
        }
        changed
    }

    fn command(&mut self, now: Time, command: &Command) {
        // A read disturbs only by its repairs, which are writes.
        if !is_get(command) {
            self.last_command = now;
            self.last_disturbance = now;
        }
        if !matches!(command, Command::Operation(_) | Command::Workload(_)) {
            self.stable_since = now;
        }
        self.links.apply(command);
        self.settings.apply(command);
        if let Command::Set(_) = command {
            self.setup = self.settings.over(&self.setup);
        }
        if let Command::Machine(node, fault) = command {
            self.machines.entry(*node).or_default().apply(now, *fault);
        }
    }

    /// Whether a node is down.
    pub fn is_down(&self, node: NodeId) -> bool {
        self.down.contains(&node)
    }

    /// The nodes that are up and take part or were removed.
    pub(crate) fn up(&self) -> Vec<NodeId> {
        self.memberships.up(&self.down)
    }

    /// A node for which a change of the membership is not over.
    pub(crate) fn unsettled(&self) -> Option<NodeId> {
        self.memberships.unsettled(&self.down)
    }

    /// Whether all members are up and well, all links whole, and no message is lost by chance.
    pub fn is_healthy(&self) -> bool {
        self.impaired().is_none()
            && self.links.are_well()
            && self.settings.loses_nothing()
            && !self.suspects_everybody()
    }

    /// Such a detector lets no hint be handed off.
    fn suspects_everybody(&self) -> bool {
        self.setup.config.detector == Detector::Contrary
    }

    /// What keeps the cluster from settling, in words.
    pub(crate) fn obstacle(&self, name: &mut dyn FnMut(NodeId) -> String) -> Option<Detail> {
        let is_fetching = |node: &NodeId| self.memberships.has_lost_ring(*node);
        Some(match self.impaired() {
            Some(node) if self.is_down(node) => Detail::new(
                format!("the check waits because {} is down", name(node)),
                "restart or remove it",
            ),
            Some(node) => Detail::new(
                format!("the check waits because {} is paused, slow or full", name(node)),
                "end that fault",
            ),
            None if !self.links.are_well() => {
                Detail::new("the check waits until all links are healed", "add `heal`")
            }
            None if !self.settings.loses_nothing() => Detail::new(
                "the check waits while messages are lost or corrupted at random",
                "switch off loss, corruption and capacity limits",
            ),
            None if self.suspects_everybody() => Detail::new(
                "the check cannot complete with detector=contrary, which suspects every healthy \
                 node, so that no hint is handed off",
                "add `set detector=timeouts`",
            ),
            None if let Some(node) = self.unsettled() => match is_fetching(&node) {
                true => Detail::new(
                    format!(
                        "{} lost its disk and waits for the ring from the other members",
                        name(node)
                    ),
                    "keep them up and run longer",
                ),
                false => {
                    Detail::new("the check waits for a membership change to complete", "run longer")
                }
            },
            None if !self.writes.is_empty() => {
                Detail::new("the check waits for writes in flight", "run longer")
            }
            None => return None,
        })
    }

    /// The zone whose replicas make up the local quorums of a coordinator.
    pub(crate) fn zone_of(&self, coordinator: Endpoint) -> Option<&Zone> {
        let (membership, zone) = match coordinator {
            Endpoint::Node(node) => {
                (self.memberships.of(node), self.memberships.of(node).last_zone_of(node))
            }
            Endpoint::Client(client) => {
                (self.memberships.newest(), self.setup.client_zones.get(&client))
            }
        };
        zone.or_else(|| membership.ring.members().first().map(|member| &member.zone))
    }

    /// Whether every link that is not cut delivers what it carries.
    pub(crate) fn loses_nothing(&self) -> bool {
        self.settings.loses_nothing() && self.links.are_only_cut()
    }

    /// Whether a link is cut in either direction.
    pub(crate) fn is_cut(&self, one: Endpoint, other: Endpoint) -> bool {
        self.links.cuts.holds_back(one, other) || self.links.cuts.holds_back(other, one)
    }

    /// The setup with the settings of now.
    pub(crate) fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The members that are down, have a machine fault or are partitioned from others. None if
    /// something is wrong that cannot be blamed on single nodes.
    pub(crate) fn faulty(&self) -> Option<Set<NodeId>> {
        if !self.links.are_only_cut() || !self.settings.loses_nothing() {
            return None;
        }
        let members = self.members();
        let mut faulty: Set<NodeId> =
            members.iter().copied().filter(|it| !self.works(*it)).collect();
        if !self.links.cuts.is_empty() {
            let is_in_every_cut = |node: &NodeId| {
                self.links.cuts.iter().all(|link| match link {
                    (Endpoint::Node(from), Endpoint::Node(to)) => *node == from || *node == to,
                    _ => false,
                })
            };
            let blamed: Vec<NodeId> = members.into_iter().filter(is_in_every_cut).collect();
            if blamed.is_empty() {
                return None;
            }
            faulty.extend(blamed);
        }
        Some(faulty)
    }

    /// The members and joining nodes.
    pub fn members(&self) -> Set<NodeId> {
        self.memberships.required(&self.down)
    }

    /// A member or joining node that is down or has a machine fault.
    fn impaired(&self) -> Option<NodeId> {
        // A node that is being removed is meant to be down, so any other is named first.
        let is_removed =
            |node: &NodeId| self.memberships.stored().any(|(_, it)| it.is_removed(*node));
        let impaired = self.members().into_iter().filter(|node| !self.works(*node));
        impaired
            .min_by_key(is_removed)
            .or_else(|| self.silent_contact())
            .or_else(|| self.sole_ring_holder())
    }

    /// A faulty node that has the newest ring, if wipes have left it on no working one.
    fn sole_ring_holder(&self) -> Option<NodeId> {
        let age = self.memberships.newest().age();
        let holders = || self.memberships.stored().filter(|(_, it)| age > 0 && it.age() == age);
        let (first, _) = holders().next()?;
        holders().all(|(node, _)| !self.works(node)).then_some(first)
    }

    /// A faulty node that wiped members wait for. If no member has the ring, any node may.
    fn silent_contact(&self) -> Option<NodeId> {
        let members = self.memberships.newest().ring.members();
        if !members.iter().all(|it| self.memberships.has_lost_ring(it.node)) {
            return None;
        }
        let mut nodes = self.down.iter().chain(self.machines.keys()).copied();
        nodes.find(|node| !self.works(*node) && !self.memberships.of(*node).has_left(*node))
    }

    /// Whether a node is up and has no machine fault.
    pub(crate) fn works(&self, node: NodeId) -> bool {
        !self.is_down(node) && self.machines.get(&node).is_none_or(MachineState::is_well)
    }

    /// Whether a node outside the ring can tell the cluster anything: it only knows the seeds.
    pub(crate) fn reaches_a_seed(&self, node: NodeId) -> bool {
        let known = self.memberships.newest().everybody();
        let is_there = |seed: &NodeId| *seed != node && known.contains(seed) && self.works(*seed);
        self.works(node) && self.setup.config.seeds.iter().any(is_there)
    }

    /// The last command, reads aside.
    pub fn last_command(&self) -> Time {
        self.last_command
    }

    /// When something last disturbed the cluster, changes of disks aside.
    pub(crate) fn last_disturbance(&self) -> Time {
        self.last_disturbance
    }

    /// When something last disturbed the cluster or changed what replicas hold.
    pub(crate) fn quiet_since(&self) -> Time {
        self.last_disturbance.max(self.last_change)
    }

    /// When a node, a link or the membership last changed, whatever clients do.
    pub(crate) fn stable_since(&self) -> Time {
        self.stable_since
    }

    /// [`handoff_bound`] with the settings of now.
    pub(crate) fn handoff_bound(&self) -> Duration {
        handoff_bound(&self.setup, self.settings.latency)
    }

    /// [`exchange_bound`] with the settings of now; never shorter than that of handoff.
    pub(crate) fn exchange_bound(&self, keys: usize) -> Option<Duration> {
        let members = self.memberships.newest().ring.members().len() as u16;
        let setup = Setup { nodes: members.max(self.setup.nodes), ..self.setup.clone() };
        let bound = exchange_bound(&setup, self.settings.latency, keys)?;
        Some(bound.max(self.handoff_bound()))
    }

    /// [`membership_bound`] with the settings of now.
    pub(crate) fn membership_bound(&self, keys: usize) -> Duration {
        let members = self.memberships.newest().ring.members().len();
        let bound = membership_bound(&self.setup, members, keys);
        // A fenced node waits for its last messages to expire before it can join again.
        let is_fenced = self.up().into_iter().any(|node| self.memberships.knows_its_fence(node));
        let fence = if is_fenced { self.setup.config.tombstone_life } else { Duration::ZERO };
        Duration::micros(bound.as_micros() + fence.as_micros())
    }

    /// Why something that must hold after this bound cannot be judged yet, if it was quiet for so
    /// long. `None` if it can.
    pub(crate) fn not_yet_due(&self, quiet: Duration, bound: Duration) -> Option<Status> {
        if !self.is_healthy() {
            return Some(Status::NotYetDue(Wait::Mending));
        }
        let more = bound.as_micros().saturating_sub(quiet.as_micros());
        (more > 0).then_some(Status::NotYetDue(Wait::Quiet(Duration::micros(more))))
    }

    /// Why a property of the replicas cannot be checked yet, or `None` if it can. Like
    /// `not_yet_due`, but it also waits for writes and membership changes.
    pub(crate) fn replicas_not_yet_due(&self, quiet: Duration, bound: Duration) -> Option<Status> {
        if !self.writes.is_empty() || self.unsettled().is_some() {
            return Some(Status::NotYetDue(Wait::Mending));
        }
        self.not_yet_due(quiet, bound)
    }
}

fn is_get(command: &Command) -> bool {
    matches!(command, Command::Operation(operation) if matches!(operation.kind, OperationKind::Get { .. }))
}
