//! The world: nodes, disks, network, clients and time.
//!
//! [`World::step`] carries out one counting event: an input, a send or a disk operation. The effects
//! of one input are carried out one by one, so that a crash can fall between any two.

pub mod clients;
mod commands;
mod disk;
pub mod event_queue;
mod faults;
mod flights;
mod hosts;
mod libraries;
mod membership;
mod messages;
pub mod network;
mod operations;
mod processes;
mod table;
mod triggers;
mod truncation;
mod workloads;

use std::collections::VecDeque;

use dynamo_core::collections::{Map, Set};
use dynamo_core::config::Detector;
use dynamo_core::membership::Membership;
use dynamo_core::{
    Boot, ClientId, Config, Effect, Effects, Endpoint, Input, LocalTime, Node, NodeId, RequestId,
    Ring, Shared, Timer,
};

use crate::script::settings::Settings;
use crate::script::{Command, MAX_TIME, Revision, Script, Setup, TimedLine, Trigger};
use crate::time::{Moment, Time};
use crate::trace::{EVENT_WORK, EventId, Loss, Record, Recorder, Refused, TraceEvent};
use clients::Clients;
use event_queue::EventQueue;
use flights::{FlightId, Flights};
use hosts::Host;
use libraries::LibraryHost;
use network::Network;
use table::Table;
use triggers::Triggers;
pub use truncation::{Limit, Truncation};
use workloads::{RunningWorkload, Stopped};

/// The most records that a run may have, unless nobody keeps them.
pub const MAX_RECORDS: u32 = 1_000_000;
/// The most work of a run. Events alone do not bound it: one may build a ring of thousands of
/// tokens, or merge thousands of siblings.
pub const MAX_WORK: u64 = 6_000_000 * EVENT_WORK;

/// The process of a node: the node itself, or a wrapper that tampers with it.
pub trait Actor {
    /// Starts a process.
    fn boot(boot: Boot, config: Shared<Config>, ring: Shared<Ring>) -> Self;

    /// Takes one input and adds what is to be done.
    fn step(&mut self, now: LocalTime, input: Input, effects: &mut Effects);

    /// The membership with the changes that it has accepted but not stored yet, if it can tell.
    fn membership(&self) -> Option<&Membership> {
        None
    }

    /// Learns which nodes were ever started; see [`Node::discover`].
    fn discover(&mut self, _started: Vec<NodeId>) {}
}

impl Actor for Node {
    fn boot(boot: Boot, config: Shared<Config>, ring: Shared<Ring>) -> Self {
        Node::new(boot, config, ring)
    }

    fn step(&mut self, now: LocalTime, input: Input, effects: &mut Effects) {
        Node::step(self, now, input, effects);
    }

    fn membership(&self) -> Option<&Membership> {
        Some(self.latest_membership())
    }

    fn discover(&mut self, started: Vec<NodeId>) {
        Node::discover(self, started);
    }
}

/// A simulated cluster and everything around it.
#[derive(Clone, Debug)]
pub struct World<A = Node> {
    setup: Setup,
    config: Shared<Config>,
    ring: Shared<Ring>,
    settings: Settings,
    moment: Moment,
    queue: EventQueue<QueuedEvent>,
    /// Effects that are still to be carried out, in order.
    outbox: VecDeque<PendingEffect>,
    /// Empty between steps. It is kept because it has grown to the size that steps need.
    effects: Effects,
    nodes: Table<NodeId, Host<A>>,
    network: Network,
    clients: Clients,
    /// Nodes that were told to leave or were removed. Load balancers know at once.
    retired: Set<NodeId>,
    /// Retired nodes that were told to join again. They serve once they have heard of it.
    rejoining: Set<NodeId>,
    /// Retired nodes that were given up as dead. They may not know it.
    given_up: Set<NodeId>,
    /// The node that was last told to change N, unless it has crashed or rejected that since.
    resizing: Option<NodeId>,
    libraries: Map<ClientId, LibraryHost>,
    stopped: Stopped,
    flights: Flights,
    scheduled: VecDeque<TimedLine>,
    /// Lines that wait for a fact.
    waiting: Triggers,
    records: u32,
    most_records: u32,
    work: u64,
    most_work: u64,
    first_dropped_put: Option<Time>,
}

/// An effect, who asked for it, and the input that it answers.
#[derive(Clone, Debug)]
struct PendingEffect {
    from: Endpoint,
    cause: EventId,
    effect: Effect,
}

/// What waits in the event queue.
#[derive(Clone, Debug)]
enum QueuedEvent {
    Arrival(FlightId),
    // A message has waited as long as it may for its receiver to fetch the ring.
    Expiry(FlightId),
    Loss(FlightId, Loss),
    DiskDone { node: NodeId, boots: u32 },
    DiskAnswer { node: NodeId, boots: u32 },
    TimerDue { node: NodeId, timer: Timer },
    // An operator has ordered a repair. It only has to wait if the node is paused.
    Repair { node: NodeId, boots: u32, cause: EventId },
    ClientTimeout { request: RequestId },
    LibraryTimerDue { client: ClientId, timer: Timer },
    NextOfWorkload(RunningWorkload),
}

/// What a step did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// An event was carried out.
    Stepped,
    /// Nothing happens until the given time.
    Reached,
    /// The run has reached its limit on records or on work.
    Full,
}

/// Lines are given in the order of their moments, then of their indexes.
fn schedule(scheduled: &mut VecDeque<TimedLine>, line: TimedLine) {
    let place = scheduled.partition_point(|(index, at, _)| (*at, *index) < (line.1, line.0));
    scheduled.insert(place, line);
}

impl World {
    /// The world of a script before its first event.
    pub fn new(script: &Script, recorder: &mut dyn Recorder) -> World {
        World::with_actors(script, recorder)
    }
}

impl<A: Actor> World<A> {
    /// The world of a script before its first event, with `A` as its processes in place of
    /// [`Node`].
    pub fn with_actors(script: &Script, recorder: &mut dyn Recorder) -> World<A> {
        let setup = script.setup.clone();
        let ring = setup.ring();
        let mut scheduled = VecDeque::new();
        let mut waiting = Triggers::default();
        for (index, line) in script.lines.iter().enumerate() {
            match &line.trigger {
                Trigger::At(moment) => {
                    schedule(&mut scheduled, (index as u32, *moment, line.command.clone()));
                }
                Trigger::When(pattern) => {
                    waiting.add(index as u32, pattern.clone(), line.command.clone())
                }
            }
        }
        let mut world = World {
            config: Shared::new(setup.config.clone()),
            ring: Shared::new(ring),
            settings: Settings::of(&setup),
            clients: Clients::new(setup.config.versions),
            setup,
            moment: Moment::default(),
            queue: EventQueue::default(),
            outbox: VecDeque::new(),
            effects: Effects::default(),
            nodes: Table::default(),
            network: Network::default(),
            retired: Set::new(),
            rejoining: Set::new(),
            given_up: Set::new(),
            resizing: None,
            libraries: Map::new(),
            stopped: Stopped::default(),
            flights: Flights::default(),
            scheduled,
            waiting,
            records: 0,
            most_records: MAX_RECORDS,
            work: 0,
            most_work: MAX_WORK,
            first_dropped_put: None,
        };
        for number in 1..=world.setup.nodes {
            let node = NodeId(number);
            world.nodes.insert(node, Host::new());
            world.start(node, None, recorder);
            while world.carry_out_effects(recorder) {}
        }
        world
    }

    /// The ring that the run starts with.
    pub fn ring(&self) -> &Shared<Ring> {
        &self.ring
    }

    /// Lifts [`MAX_RECORDS`] and the limit on work, for a recorder that keeps no trace.
    pub fn lift_limits(&mut self) {
        (self.most_records, self.most_work) = (u32::MAX, u64::MAX);
    }

    /// The work so far: that of every record, and what the processes have counted.
    pub fn work(&self) -> u64 {
        self.work
    }

    /// Where the world stands.
    pub fn moment(&self) -> Moment {
        self.moment
    }

    /// How many records it has made.
    pub(crate) fn records(&self) -> usize {
        self.records as usize
    }

    /// Adds a line as if the script had always had it. Its moment must not have passed.
    pub fn insert_line(&mut self, index: u32, at: Moment, command: Command) {
        self.renumber(&|line| line + u32::from(line >= index));
        schedule(&mut self.scheduled, (index, at, command));
    }

    /// Continues as if it had always had a revised script. The two must not have parted yet.
    pub(crate) fn revise(&mut self, revision: &Revision) {
        self.scheduled.retain(|(line, ..)| revision.keeps(*line));
        self.renumber(&|line| revision.index_of(line));
        for line in &revision.added {
            schedule(&mut self.scheduled, line.clone());
        }
    }

    fn renumber(&mut self, index_of: &dyn Fn(u32) -> u32) {
        let scheduled = self.scheduled.iter_mut().map(|(line, ..)| line);
        let running = self.queue.events_mut().filter_map(|event| match event {
            QueuedEvent::NextOfWorkload(workload) => Some(&mut workload.line),
            _ => None,
        });
        for line in scheduled.chain(self.waiting.indexes_mut()).chain(running) {
            *line = index_of(*line);
        }
    }

    /// About how many bytes a copy of this world takes beside its trace.
    pub fn weight(&self) -> usize {
        let hosts = self.nodes.values().map(|host| {
            512 + host.disk.weight() + host.timers.len() * 32 + host.firings.len() * 24
        });
        // With phi, every node keeps samples of every other.
        let nodes = self.nodes.len();
        let samples = if self.config.detector == Detector::Phi { 640 * nodes * nodes } else { 0 };
        hosts.sum::<usize>()
            + self.libraries.len() * 1_024
            + samples
            + self.clients.weight()
            + self.queue.weight()
            + self.flights.len() * 192
            + (self.scheduled.len() + self.waiting.len()) * 96
    }

    /// Steps until everything up to and including this instant has happened.
    pub fn run_until(&mut self, time: Time, recorder: &mut dyn Recorder) -> Progress {
        loop {
            match self.step(time, recorder) {
                Progress::Stepped => {}
                other => return other,
            }
        }
    }

    /// Carries out the next event, if there is one up to and including `limit`.
    pub fn step(&mut self, limit: Time, recorder: &mut dyn Recorder) -> Progress {
        if self.records >= self.most_records || self.is_overworked() {
            return Progress::Full;
        }
        let is_busy = !self.outbox.is_empty();
        let next = if is_busy { Some(self.moment.time) } else { self.queue.next_time() };
        if let Some((line, command)) = self.due_command(limit, next) {
            self.command(line, command, None, recorder);
            return Progress::Stepped;
        }
        if is_busy {
            self.carry_out_effects(recorder);
            return Progress::Stepped;
        }
        match next {
            Some(time) if time <= limit && time <= MAX_TIME => {
                if let Some((time, event)) = self.queue.pop() {
                    self.advance_to(time);
                    self.handle(event, recorder);
                }
                Progress::Stepped
            }
            _ => {
                self.advance_to(limit.min(MAX_TIME));
                Progress::Reached
            }
        }
    }

    fn advance_to(&mut self, time: Time) {
        if time > self.moment.time {
            self.moment = Moment::at(time);
        }
    }

    /// The next line of the script, if its moment has come. `next` is the time of the next event
    /// that is no line.
    fn due_command(&mut self, limit: Time, next: Option<Time>) -> Option<(u32, Command)> {
        let (_, moment, _) = self.scheduled.front()?;
        let moment = *moment;
        if moment.time > limit {
            return None;
        }
        let next = next.unwrap_or(Time(u64::MAX));
        let reached = if next == self.moment.time { self.moment.after } else { 0 };
        let due = moment.time < next || (moment.time == next && moment.after <= reached);
        if !due {
            return None;
        }
        self.advance_to(moment.time);
        self.scheduled.pop_front().map(|(line, _, command)| (line, command))
    }

    fn handle(&mut self, event: QueuedEvent, recorder: &mut dyn Recorder) {
        if let Some(host) = self.paused_host(&event) {
            let is_fetching = host.is_fetching;
            host.delayed.push(event.clone());
            if let (QueuedEvent::Arrival(flight), true) = (event, is_fetching) {
                let due = self.moment.time + self.config.deadline;
                self.queue.schedule(due, QueuedEvent::Expiry(flight));
            }
            return;
        }
        match event {
            QueuedEvent::Arrival(flight) => self.arrive(flight, flight.sent, recorder),
            QueuedEvent::Expiry(flight) => self.expire(flight, recorder),
            QueuedEvent::Loss(flight, why) => self.lose(flight, why, recorder),
            QueuedEvent::DiskDone { node, boots } => self.disk_done(node, boots, recorder),
            QueuedEvent::DiskAnswer { node, boots } => self.disk_answer(node, boots, recorder),
            QueuedEvent::TimerDue { node, timer } => self.timer_due(node, timer, recorder),
            QueuedEvent::Repair { node, boots, cause } => {
                if self.still_runs(node, boots) {
                    self.input(node, cause, Input::Repair);
                }
            }
            QueuedEvent::ClientTimeout { request } => self.client_timeout(request, recorder),
            QueuedEvent::LibraryTimerDue { client, timer } => {
                self.library_timer_due(client, timer, recorder);
            }
            QueuedEvent::NextOfWorkload(running) => self.next_of_workload(running, recorder),
        }
    }

    fn record(
        &mut self,
        cause: Option<EventId>,
        event: TraceEvent,
        recorder: &mut dyn Recorder,
    ) -> EventId {
        if event.counts() {
            self.moment.after += 1;
        }
        if let TraceEvent::CommandRefused { why: Refused::TooManyPuts, .. } = event {
            self.first_dropped_put.get_or_insert(self.moment.time);
        }
        let id = EventId(self.records);
        self.records += 1;
        let record = Record { moment: self.moment, cause, event };
        // Views and checks keep open requests and messages in sorted lists.
        self.work += record.work() + self.queue.pending() as u64 / 32;
        recorder.record(id, record);
        id
    }
}
