//! The state of a run at a moment: its trace, folded up to there. Pictures and tables show it.

mod apply;
mod by_request;
pub mod requests;
mod tree_diff;
mod trees;

use dynamo_core::clock::Dot;
use dynamo_core::collections::{Map, Set};
use dynamo_core::membership::Membership;
use dynamo_core::message::MessageName;
use dynamo_core::quorum::Quorum;
use dynamo_core::ring::Replica;
use dynamo_core::storage::{EngineKind, Recovery};
use dynamo_core::{
    Boot, Change, ClientId, Duration, History, Key, Message, NodeId, Operation, RequestId, Ring,
    Shared, Slot, Store, Ticket, Timer, Versions,
};

use crate::links::Links;
use crate::machine::MachineState;
use crate::script::Setup;
use crate::script::settings::Settings;
use crate::time::{Moment, Time};
use crate::trace::{Ended, EventId, Loss, Started};
use by_request::ByRequest;
pub use by_request::Labels;

/// How long an operation counts as just ended.
const LATELY: Duration = Duration::millis(120);

/// The state of a run at a moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct View {
    /// The moment.
    pub moment: Moment,
    /// The ring of the node for which the most changes have taken effect.
    pub ring: Shared<Ring>,
    /// How many changes that is.
    pub age: usize,
    /// What all nodes know of the members at the start.
    pub founding: Shared<Membership>,
    /// The storage engine.
    pub engine: EngineKind,
    /// The settings.
    pub settings: Settings,
    /// Every node. Here and below, what has not changed is shared with earlier views.
    pub nodes: Map<NodeId, Shared<NodeView>>,
    /// Every client that has asked for something.
    pub clients: Map<ClientId, Shared<ClientView>>,
    /// Every message in flight, by the event that sent it.
    pub flights: Map<EventId, Shared<Flight>>,
    /// The last messages that were lost, oldest first.
    pub losses: Vec<LostFlight>,
    /// Every operation so far.
    pub requests: ByRequest<Shared<RequestView>>,
    /// The operations that have not ended.
    pub under_way: Set<RequestId>,
    /// The operations that ended within `LATELY` of the last end, and when.
    pub ends: Vec<(Time, RequestId)>,
    /// What commands have made of the links.
    pub links: Links,
    /// The puts of every key in the order of their first dots: version A, B, C, ...
    pub minted: Map<Key, Shared<Vec<RequestId>>>,
    /// The events in which disks made the dots of every key. A put that was taken twice has two
    /// (P37).
    pub dot_events: Map<Key, Shared<Vec<EventId>>>,
}

/// One node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeView {
    /// The running process; none while the node is down.
    pub process: Option<Boot>,
    /// How often it has started.
    pub boots: u32,
    /// What its disk has completed.
    pub disk: Map<Slot, Versions>,
    /// Operations that wait for its disk: the event that asked, the operation, when it is done.
    pub disk_queue: Map<Ticket, (EventId, Operation, Time)>,
    /// The nodes that it believes to be down, and since when.
    pub suspects: Map<NodeId, Time>,
    /// Its timers: when each was armed and when it fires.
    pub timers: Map<Timer, (Time, Time)>,
    /// The peer that a command has named for its next round of gossip.
    pub named_peer: Option<NodeId>,
    /// Slots whose last change is only in its write buffer.
    pub unflushed: Set<Slot>,
    /// Records in its log.
    pub records: u32,
    /// What its process found in its log.
    pub recovered: Option<Recovery>,
    /// The peer with which it compares trees, and since when.
    pub exchange: Option<(NodeId, Time)>,
    /// Slices of background work a second, if that had to give way to clients (6.5).
    pub slices: Option<u16>,
    /// What it knows of the members, by its disk; none if it knows only the founders.
    pub membership: Option<Shared<Membership>>,
    /// The state of its machine.
    pub machine: MachineState,
}

impl NodeView {
    /// Whether a process runs.
    pub fn is_up(&self) -> bool {
        self.process.is_some()
    }

    fn store(&mut self, slot: Slot, versions: &Versions, engine: EngineKind) {
        if self.disk.get(&slot) == Some(versions) {
            return;
        }
        match engine {
            EngineKind::Memory => {}
            EngineKind::Buffered => {
                self.unflushed.insert(slot.clone());
            }
            EngineKind::Log => self.records += 1,
        }
        self.disk.insert(slot, versions.clone());
    }

    /// Its replica of a key.
    pub fn replica(&self, key: &Key) -> Option<&Versions> {
        self.disk.get(&Slot { store: Store::Main, key: key.clone() })
    }

    /// Its hints: owner, key, versions.
    pub fn hints(&self) -> impl Iterator<Item = (NodeId, &Key, &Versions)> {
        self.disk.iter().filter_map(|(slot, versions)| match slot.store {
            Store::Main => None,
            Store::Hints(owner) => Some((owner, &slot.key, versions)),
        })
    }
}

/// One client.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientView {
    /// For every key, the puts that it saw last: its context covers them.
    pub held: Map<Key, Set<RequestId>>,
    /// Its last read of every key.
    pub answers: Map<Key, RequestId>,
    /// The ring of its library: the node that sent it, its epoch, and since when.
    pub ring: Option<(NodeId, u32, Time)>,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight {
    /// Its name.
    pub name: MessageName,
    /// What it says.
    pub message: Shared<Message>,
    /// When it left.
    pub sent: Time,
    /// When it arrives, or would arrive if it were not lost on its way.
    pub due: Time,
    /// Whether it is a copy of another flight.
    pub copy_of: Option<EventId>,
}

/// A message that did not arrive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostFlight {
    /// The event that sent it.
    pub id: EventId,
    /// The message.
    pub flight: Shared<Flight>,
    /// When it was lost.
    pub at: Time,
    /// Why.
    pub why: Loss,
}

/// One operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestView {
    /// As it began.
    pub started: Started,
    /// The event at which it began.
    pub event: EventId,
    /// When it began.
    pub at: Time,
    /// How often its client has tried.
    pub attempts: u32,
    /// The node that coordinates it; the last if there were several.
    pub coordinator: Option<NodeId>,
    /// The nodes that were asked, fallbacks included.
    pub replicas: Vec<Replica>,
    /// The nodes whose answers reached the coordinator.
    pub answered: Set<NodeId>,
    /// The dot of a put, once a disk has made it.
    pub dot: Option<Dot>,
    /// When and how it ended, and in which event.
    pub ended: Option<(Time, Ended, EventId)>,
}

impl View {
    /// The state before the first event.
    pub fn new(setup: &Setup, ring: Shared<Ring>) -> Self {
        let founding = Shared::new(Membership::founding(ring.clone(), setup.config.replicas));
        let nodes = ring.members().iter().map(|member| (member.node, Shared::default()));
        let nodes = nodes.collect();
        View {
            moment: Moment::default(),
            ring,
            age: 0,
            founding,
            engine: setup.config.engine,
            settings: Settings::of(setup),
            nodes,
            clients: Map::new(),
            flights: Map::new(),
            losses: Vec::new(),
            requests: ByRequest::default(),
            under_way: Set::new(),
            ends: Vec::new(),
            links: Links::of(setup),
            minted: Map::new(),
            dot_events: Map::new(),
        }
    }

    /// About how many bytes it takes beside its trace and an earlier view, with which it shares what
    /// has not changed.
    pub fn weight(&self, before: Option<&View>) -> usize {
        let nodes = self.nodes.values().map(|node| {
            256 + node.disk.len() * 32 + node.disk_queue.len() * 128 + node.timers.len() * 32
        });
        let held = self.clients.values().flat_map(|client| client.held.values());
        let held: usize = held.map(|seen| 64 + seen.len() * 8).sum();
        let requests = self.requests.len();
        let new = requests - before.map_or(0, |before| before.requests.len()).min(requests);
        nodes.sum::<usize>() + held + self.flights.len() * 192 + requests * 24 + new * 430
    }

    fn node_mut(&mut self, node: &NodeId) -> Option<&mut NodeView> {
        self.nodes.get_mut(node).map(Shared::make_mut)
    }

    /// The display name of a node, or else its ID, such as `n3`.
    pub fn name(&self, node: NodeId) -> String {
        self.ring.layout().name(node)
    }

    /// The first N nodes of a key, up or down.
    pub fn primaries(&self, key: &Key) -> Vec<NodeId> {
        self.ring.preference(key, self.founding.n()).primaries().to_vec()
    }

    /// N, R and W once membership changes are complete. Unlike [`Self::settings`], it leaves out a
    /// change of N that the cluster rejected or lost in a crash.
    pub fn quorum(&self) -> Quorum {
        let ((ordered, r, w), newest) = (self.settings.quorum.into(), self.newest());
        let n = newest.final_ring().replicas(newest.n());
        let has_order = |history: &History| {
            history.iter().any(|(stamp, entry)| {
                entry.change == Change::Replicas(ordered) && newest.history.get(stamp).is_none()
            })
        };
        let is_spreading = |node: &NodeView| {
            node.membership.as_ref().is_some_and(|it| has_order(&it.history))
                || node.disk_queue.values().any(
                    |(_, it, _)| matches!(it, Operation::Keep { history } if has_order(history)),
                )
        };
        if n == ordered || self.nodes.values().any(|it| is_spreading(it)) {
            return self.settings.quorum;
        }
        Quorum::new(n, r, w).unwrap_or(self.settings.quorum)
    }

    /// What a node knows of the members.
    pub fn membership(&self, node: NodeId) -> &Membership {
        let kept = self.nodes.get(&node).and_then(|node| node.membership.as_ref());
        kept.unwrap_or(&self.founding)
    }

    /// The membership of the node that knows the most changes.
    pub fn newest(&self) -> &Membership {
        let kept = self.nodes.values().filter_map(|node| node.membership.as_deref());
        let first: &Membership = &self.founding;
        let rank = |it: &Membership| (it.age(), it.history.len());
        kept.fold(first, |most, it| if rank(it) > rank(most) { it } else { most })
    }
}
