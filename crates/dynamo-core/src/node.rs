//! A node: its state, and [`Node::step`], which passes every input to the code that handles it.
//!
//! The modules follow the paper: `put`, `get`, `replica`, `forward`, `read_repair`, `handoff`, [`sync`],
//! `gossip`, `transfer`, `misplaced`, `detector`, `phi`, `buffer`, `client_routing` and
//! `admission`. Ours are `retry`, `reap`, `fence`, `bootstrap`, `routing` and `reconfigure`.

mod admission;
mod bootstrap;
mod buffer;
pub mod client_routing;
pub mod coordinator;
mod detector;
mod disk;
mod fence;
mod forward;
mod get;
mod gossip;
mod handoff;
mod misplaced;
mod not_mine;
mod phi;
mod put;
mod read_repair;
mod reap;
mod reconfigure;
mod replica;
mod retry;
mod routing;
pub mod sync;
mod transfer;
mod validation;

use alloc::boxed::Box;

use crate::collections::Map;
use crate::config::{BadConfig, Config};
use crate::effect::{Effects, Input, Ticket, Timer};
use crate::id::{Boot, Endpoint, Key, NodeId, RequestId, Subject, Zone};
use crate::membership::{History, Membership};
use crate::message::Message;
use crate::ring::{PreferenceList, Ring};
use crate::shared::Shared;
use crate::time::LocalTime;
use crate::work;
use buffer::Durability;
use disk::Continuation;
use retry::Attempt;

/// A storage node: all that it knows, but none of the data on its disk.
#[derive(Clone, Debug)]
pub struct Node {
    boot: Boot,
    config: Shared<Config>,
    /// Set by [`Node::try_new`].
    validates_requests: bool,
    membership: Membership,
    /// The zone of a client's library. That of a node is in the ring.
    zone: Option<Zone>,
    /// Set while the node has lost its membership history.
    bootstrap: Option<Box<bootstrap::Bootstrap>>,
    /// The time of the current step.
    now: LocalTime,
    last_ticket: u64,
    /// For each disk operation that is under way, when it began and what follows it.
    disk: Map<Ticket, (LocalTime, Continuation)>,
    writes: Map<RequestId, put::Writing>,
    reads: Map<RequestId, get::Reading>,
    forwarded: Map<RequestId, forward::Forwarded>,
    recent: retry::RecentRequests,
    detector: detector::FailureDetector,
    heartbeats: phi::Heartbeats,
    handoff: handoff::Handoff,
    misplaced: misplaced::Misplaced,
    flush: buffer::Flush,
    reaping: reap::Reaping,
    admission: admission::Admission,
    sync: sync::Sync,
    gossip: gossip::Gossip,
    transfer: transfer::Transfer,
}

#[cfg(feature = "threads")]
const _: fn(Node) -> Box<dyn Send> = |node| Box::new(node);

impl Node {
    /// Like [`Node::new`], but validates the configuration, and later each request.
    ///
    /// R and W belong to a request, not to [`Config`]. This node refuses a request whose `needed` is
    /// 0 with `Refusal::TooFewReachable`, in which both numbers
    /// are 0, and asks no replica.
    ///
    /// ```
    /// use dynamo_core::{BadConfig, Boot, Config, Node, NodeId, Ring, Shared, Strategy};
    ///
    /// let ring = Ring::new(&[NodeId(1).into()], Strategy::EqualShares { partitions: 8 })?;
    /// let boot = Boot { node: NodeId(1), nonce: 2007 };
    /// let config = Config { replicas: 0, ..Config::default() };
    /// let node = Node::try_new(boot, Shared::new(config), Shared::new(ring));
    /// assert_eq!(node.err(), Some(BadConfig::ZeroCount("replicas")));
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    ///
    /// # Errors
    ///
    /// Returns the error of [`Config::validate`] if the configuration is invalid.
    pub fn try_new(
        boot: Boot,
        config: Shared<Config>,
        ring: Shared<Ring>,
    ) -> Result<Self, BadConfig> {
        config.validate()?;
        Ok(Node { validates_requests: true, ..Node::new(boot, config, ring) })
    }

    /// A new process of a node. Its first input is [`Input::Started`] or [`Input::StartedEmpty`].
    ///
    /// `ring` is the cluster's *initial* ring, not the current one: the same on every node and at
    /// every start, even on a node that is not in it. See the [contract](crate::host).
    ///
    /// The configuration must be valid, and R and W at least 1; [`Node::try_new`] checks both.
    pub fn new(boot: Boot, config: Shared<Config>, ring: Shared<Ring>) -> Self {
        Node {
            boot,
            admission: admission::Admission::new(&config),
            detector: detector::FailureDetector::new(boot.node, config.detector),
            membership: Membership::founding(ring, config.replicas),
            config,
            validates_requests: false,
            bootstrap: None,
            zone: None,
            now: LocalTime(0),
            last_ticket: 0,
            disk: Map::new(),
            writes: Map::new(),
            reads: Map::new(),
            forwarded: Map::new(),
            recent: retry::RecentRequests::default(),
            heartbeats: phi::Heartbeats::default(),
            handoff: handoff::Handoff::default(),
            misplaced: misplaced::Misplaced::default(),
            flush: buffer::Flush::default(),
            reaping: reap::Reaping::default(),
            sync: sync::Sync::default(),
            gossip: gossip::Gossip::default(),
            transfer: transfer::Transfer::default(),
        }
    }

    /// Takes one input and adds the effects that it has. This never fails: an input that is late or
    /// makes no sense is ignored.
    pub fn step(&mut self, now: LocalTime, input: Input, effects: &mut Effects) {
        self.detector.count_input();
        self.now = now;
        let open = self.disk.len() + self.writes.len() + self.reads.len() + self.forwarded.len();
        effects.work += self.membership.lookup_work() + open as u64 * work::OPEN;
        if self.validates_requests && validation::refuse_empty_quorum(&input, effects) {
            return;
        }
        if self.bootstrap.is_some() {
            return self.step_bootstrap(input, effects);
        }
        match input {
            Input::Started { kept } => self.start(kept, effects),
            Input::StartedEmpty { contacts } => self.begin_bootstrap(contacts.into(), effects),
            Input::Told(change) => self.order_change(change, effects),
            Input::Received { from, message } => self.receive(from, message, effects),
            Input::Done { ticket, outcome } => self.disk_answered(ticket, outcome, effects),
            Input::Fired { timer, chance } => self.timer_fired(timer, chance, effects),
            Input::GossipWith(peer) => self.gossip_with(peer),
            Input::Repair => self.begin_manual_repair(effects),
            Input::Turned(node_setting) => self.reconfigure(node_setting, effects),
        }
    }

    fn start(&mut self, kept: Option<Shared<History>>, effects: &mut Effects) {
        self.schedule_hint_scan(self.boot.nonce, effects);
        self.schedule_exchange(self.boot.nonce >> 20, effects);
        self.schedule_heartbeats(self.boot.nonce, effects);
        self.misplaced.expect();
        self.load_history(kept, effects);
    }

    fn receive(&mut self, from: Endpoint, message: Message, effects: &mut Effects) {
        if self.is_fenced_off(from, &message) {
            if let (Endpoint::Node(node), false) = (from, self.is_fenced()) {
                self.send_digest(node, effects);
            }
            return;
        }
        if let Endpoint::Node(node) = from {
            self.sign_of_life(node, effects);
            if !message.is_request() {
                self.believe_up(node, effects);
            } else if matches!(message.subject(), Subject::Request(_)) {
                self.inform_non_member(node, effects);
            }
        }
        match message {
            Message::Put(put) => self.on_put(put, effects),
            Message::PutAgain(put) => self.on_put_again(put, effects),
            Message::Get(get) => self.on_get(from, get, Attempt::First, effects),
            Message::GetAgain(get) => self.on_get(from, get, Attempt::Again, effects),
            Message::Taken(request) => self.on_taken(from, request, effects),
            Message::PutReply(reply) => self.on_put_failed(from, reply, effects),
            Message::GetReply(reply) => self.on_get_failed(from, reply, effects),
            Message::Write(write) if write.subject.is_repair() => {
                self.on_repair_reply(write, effects);
            }
            Message::Write(write) => self.on_write(from, write, Durability::Buffered, effects),
            Message::DurableWrite(write) => {
                self.on_write(from, write, Durability::Stored, effects);
            }
            Message::WriteAck(ack) => self.on_write_ack(from, ack, Durability::Stored, effects),
            Message::BufferedAck(ack) => {
                self.on_write_ack(from, ack, Durability::Buffered, effects);
            }
            Message::Read(read) => self.on_read(from, read, effects),
            Message::ReadReply(reply) => self.on_read_reply(from, reply, effects),
            Message::Compare(compare) => self.on_compare(from, compare, effects),
            Message::Hashes(hashes) => self.on_hashes(from, hashes, effects),
            Message::Mend(write) => self.on_mend(from, write, effects),
            Message::NotMine(answer) => self.on_not_mine(from, answer, effects),
            Message::Gossip(digest) => self.on_gossip(from, digest, effects),
            Message::History(news) => self.on_history(from, news, effects),
            Message::RangeOffer(offer) => self.on_range_offer(from, offer, effects),
            Message::RangeConfirm(offer) => self.on_range_confirm(from, offer, effects),
            Message::Ping(task) => effects.send(from, Message::Pong(task)),
            Message::Pong(task) => self.on_pong(from, &task),
            Message::RingPoll(poll) => self.on_ring_poll(from, poll, effects),
            Message::ReapQuery(query) => self.on_reap_query(from, query, effects),
            Message::ReapVote(vote) => self.on_reap_vote(from, vote),
            Message::Reap(reap) => self.on_reap(reap, effects),
            // This goes to clients only.
            Message::RingReply(_) => {}
        }
    }

    fn timer_fired(&mut self, timer: Timer, chance: u64, effects: &mut Effects) {
        match timer {
            Timer::Silence(request) => {
                self.write_timeout(request, effects);
                self.read_timeout(request, effects);
            }
            Timer::Deadline(request) => {
                self.write_deadline(request, effects);
                self.read_deadline(request, effects);
            }
            Timer::Stragglers(request) => self.read_repair(request, effects),
            Timer::Handover(request) => self.forward_timeout(request, effects),
            Timer::Probe(node) => self.probe(node, effects),
            Timer::HintScan => self.scan_hints(effects),
            Timer::Flush => self.flush(effects),
            Timer::Heartbeat => self.heartbeat(effects),
            Timer::Reap => self.reap(effects),
            Timer::Fence => self.lift_fence(effects),
            Timer::Exchange => self.exchange(effects),
            Timer::Repair => self.manual_repair_timeout(effects),
            Timer::Gossip => self.gossip(chance, effects),
            Timer::Transfer => self.transfer_timeout(effects),
            // Only a client's library polls.
            Timer::RingPoll => {}
        }
    }

    /// The configuration and the initial ring.
    pub(crate) fn founding(&self) -> (&Config, &Ring) {
        (&self.config, self.membership.initial())
    }

    fn id(&self) -> NodeId {
        self.boot.node
    }

    fn preference(&self, key: &Key) -> PreferenceList {
        self.membership.ring.preference(key, self.config.replicas)
    }

    /// The ring has changed, or another membership change is under way.
    fn ring_changed(&mut self, effects: &mut Effects) {
        self.add_rings_to_writes(effects);
        self.begin_transfer(effects);
        self.expect_misplaced(effects);
    }
}
