//! Client-driven coordination: a library in the client's program coordinates its requests (paper
//! 6.4).
//!
//! ```text
//! c1 -> n4   ring-poll          to a random node, every `ring_poll_every`
//! n4 -> c1   ring-reply         the ring
//! c1 -> n1   read               the library coordinates reads: it asks the N replicas
//! c1 -> n2   read
//! n2 -> c1   read-reply         R replicas have answered, without a hop through a coordinator
//! c1 -> n1   put                a write goes directly to a node of the preference list, since only a
//!                               node can give it a dot (INV-C2)
//! ```
//!
//! The library uses the code of a node for its reads, but it has no disk and is not in the ring.
//!
//! - Requests wait until the library has a ring. If the nodes that it knows do not respond, they
//!   may have been replaced, so it asks those that service discovery lists.
//! - It refreshes its ring after a timeout or `not-mine`, since reads would otherwise go to
//!   fallbacks until the next poll.
//! - Having no load balancer, it probes suspected nodes itself, and resends an unanswered put once,
//!   to another replica.

use alloc::boxed::Box;
use alloc::vec::Vec;

use crate::message::RingReply;

use crate::collections::Map;
use crate::config::{Config, CoordinatorChoice, Detector};
use crate::effect::{Effect, Effects, Fact, Input, Timer};
use crate::id::{Boot, ClientId, Endpoint, NodeId, Poll, RequestId, Subject, Zone};
use crate::membership::Membership;
use crate::message::{Message, Put};
use crate::node::Node;
use crate::node::coordinator::Rounds;
use crate::node::detector::FailureDetector;
use crate::node::retry::Attempt;
use crate::node_setting::{Interval, NodeSetting};
use crate::ring::{Ring, RingCopy};
use crate::shared::Shared;
use crate::time::{Duration, LocalTime};

/// An event that a library reacts to.
#[derive(Clone, Debug)]
pub enum Call {
    /// The client begins a get or a put.
    Begin(Message),
    /// The client has waited too long for a write that went to this node.
    Silent(NodeId, RequestId),
    /// A message has arrived.
    Received(Endpoint, Message),
    /// A timer has fired.
    Fired(Timer),
    /// A setting has changed.
    Turned(NodeSetting),
}

/// The library of one client.
#[derive(Clone, Debug)]
pub struct ClientRouter {
    client: ClientId,
    coordinator: Node,
    contacts: Vec<NodeId>,
    /// The nodes that service discovery lists, if they differ from the founding ones.
    discovered: Vec<NodeId>,
    /// Puts without a response, and the nodes that got them.
    unanswered: Map<RequestId, (NodeId, Put)>,
    /// Whether the library has a ring. Requests wait until then.
    is_ready: bool,
    waiting: Vec<Message>,
    polls: u32,
    /// Replies up to this poll number do not answer the open poll.
    closed_polls: u32,
    /// The time of the next regular poll.
    due: LocalTime,
    /// The node that is being polled, and whether this is a regular poll.
    asked: Option<(NodeId, bool)>,
    /// The number of successive polls without an answer.
    silent_polls: u32,
    /// Whether the last regular poll, and every reply since, had an older ring than the library.
    is_unconfirmed: bool,
}

/// The name of a node that is in no ring.
pub(super) const NO_NODE: NodeId = NodeId(0);

impl ClientRouter {
    /// A library that knows only which nodes it can ask for the ring.
    pub fn new(client: ClientId, config: Shared<Config>, contacts: Shared<Ring>) -> Self {
        let boot = Boot { node: NO_NODE, nonce: 0 };
        // Nodes send no heartbeats to clients.
        let config = Shared::new(Config { detector: Detector::Timeouts, ..(*config).clone() });
        let nodes = contacts.members().iter().map(|member| member.node).collect();
        ClientRouter {
            client,
            coordinator: Node::new(boot, config, contacts),
            contacts: nodes,
            discovered: Vec::new(),
            unanswered: Map::new(),
            closed_polls: 0,
            is_ready: false,
            waiting: Vec::new(),
            polls: 0,
            due: LocalTime::default(),
            asked: None,
            silent_polls: 0,
            is_unconfirmed: false,
        }
    }

    /// Places the router in a zone, whose replicas make up its local quorums.
    #[must_use]
    pub fn in_zone(mut self, zone: Option<Zone>) -> Self {
        self.coordinator.zone = zone;
        self
    }

    /// Sets the nodes that service discovery lists now. The library asks them for its first ring,
    /// and when the members that it knows do not respond.
    pub fn discover(&mut self, nodes: Vec<NodeId>) {
        self.discovered = nodes;
    }

    /// Takes one event and adds the effects that it has. A message to the library's own client is
    /// the answer to a request and does not go over the network.
    pub fn step(&mut self, now: LocalTime, call: Call, chance: u64, effects: &mut Effects) {
        match call {
            Call::Begin(request) if self.is_ready => {
                self.begin(now, request, chance, effects);
            }
            Call::Begin(request) => {
                // A retry of a request that still waits here is not another attempt.
                if self.waiting.iter().all(|other| other.subject() != request.subject()) {
                    self.waiting.push(request);
                }
                if self.polls == 0 {
                    self.poll(chance, true, effects);
                }
            }
            Call::Silent(node, request) => self.timed_out(node, request, chance, effects),
            Call::Received(Endpoint::Node(from), Message::RingReply(reply)) => {
                self.on_ring_reply(now, from, reply, chance, effects);
            }
            Call::Received(from, message) => {
                match (&message, from) {
                    // If this library's ring is outdated, that node has a newer one.
                    (Message::NotMine(_), Endpoint::Node(node)) if self.asked.is_none() => {
                        self.open_poll(node, false, effects);
                    }
                    (Message::PutReply(reply), _) => self.forget_put(reply.request, effects),
                    _ => {}
                }
                self.read(now, Input::Received { from, message }, chance, effects);
            }
            Call::Turned(node_setting) => self.reconfigure(now, node_setting, effects),
            Call::Fired(Timer::RingPoll) => self.poll(chance, true, effects),
            Call::Fired(Timer::Probe(node)) => self.probe(node, effects),
            Call::Fired(Timer::Handover(request)) => {
                if let Some((node, put)) = self.unanswered.remove(&request) {
                    self.timed_out(node, request, chance, effects);
                    self.send_put(put, Attempt::Again, chance, effects);
                }
            }
            Call::Fired(timer) => {
                self.read(now, Input::Fired { timer, chance }, chance, effects);
            }
        }
    }

    /// Requests that are under way keep their time limits, and the timer is set anew, as at a node.
    fn reconfigure(&mut self, now: LocalTime, node_setting: NodeSetting, effects: &mut Effects) {
        match node_setting {
            // Nodes send no heartbeats to clients.
            NodeSetting::Detector(_) => return,
            NodeSetting::Interval(Interval::RingPollEvery, length) if self.asked.is_none() => {
                self.due = now + length;
                effects.arm(Timer::RingPoll, length);
            }
            _ => {}
        }
        Shared::make_mut(&mut self.coordinator.config).turn(node_setting);
    }

    fn begin(&mut self, now: LocalTime, request: Message, chance: u64, effects: &mut Effects) {
        match request {
            Message::Put(put) => self.send_put(put, Attempt::First, chance, effects),
            Message::PutAgain(put) => self.send_put(put, Attempt::Again, chance, effects),
            message => {
                let from = self.client.into();
                self.read(now, Input::Received { from, message }, chance, effects);
            }
        }
    }

    /// Sends a write to a node that may coordinate it. Fails if too few nodes seem up.
    fn send_put(&mut self, put: Put, attempt: Attempt, chance: u64, effects: &mut Effects) {
        let request = put.request;
        match self.coordinator.plan_put(&put, &[]) {
            Ok(rounds) => {
                let to = self.choose_node(&put, &rounds, chance);
                effects.note(Fact::ClientRouted { request, to });
                if attempt == Attempt::First {
                    // No load balancer steers around dead nodes here, so the put fails over once.
                    let wait = Duration::micros(2 * self.coordinator.config.deadline.as_micros());
                    self.unanswered.insert(request, (to, put.clone()));
                    effects.arm(Timer::Handover(request), wait);
                }
                effects.send(to, attempt.put(put));
            }
            Err(why) => Node::refuse_put(put, why, attempt, effects),
        }
    }

    fn forget_put(&mut self, request: RequestId, effects: &mut Effects) {
        if self.unanswered.remove(&request).is_some() {
            effects.disarm(Timer::Handover(request));
        }
    }

    fn timed_out(&mut self, node: NodeId, request: RequestId, chance: u64, effects: &mut Effects) {
        self.forget_put(request, effects);
        let mut wanted = Effects::default();
        self.coordinator.suspect(node, Subject::Request(request), &mut wanted);
        self.pass_on(wanted, chance, effects);
    }

    fn choose_node(&self, put: &Put, rounds: &Rounds, chance: u64) -> NodeId {
        if let CoordinatorChoice::Any | CoordinatorChoice::Asked =
            self.coordinator.config.coordinator
        {
            let all: Vec<NodeId> = rounds
                .replicas()
                .map(|it| it.node)
                .filter(|it| rounds.may_coordinate(*it))
                .collect();
            return all[(chance % all.len() as u64) as usize];
        }
        self.coordinator.choose_coordinator(put.context.fastest(), rounds)
    }

    /// The node's code coordinates the reads.
    fn read(&mut self, now: LocalTime, input: Input, chance: u64, effects: &mut Effects) {
        let mut wanted = Effects::default();
        self.coordinator.step(now, input, &mut wanted);
        self.pass_on(wanted, chance, effects);
    }

    /// Passes effects on. A library has no disk.
    fn pass_on(&mut self, mut wanted: Effects, chance: u64, effects: &mut Effects) {
        let mut suspects_any = false;
        for effect in wanted.drain() {
            match effect {
                Effect::Disk { .. } => {}
                Effect::Note(Fact::Suspected { .. }) => {
                    suspects_any = true;
                    effects.push(effect);
                }
                _ => effects.push(effect),
            }
        }
        if suspects_any {
            self.poll_early(chance, effects);
        }
    }

    /// A node that does not answer may have left, so the ring may be out of date (6.4).
    fn poll_early(&mut self, chance: u64, effects: &mut Effects) {
        if self.asked.is_none() {
            self.poll(chance, false, effects);
        }
    }

    /// Asks a random node for its ring, but not the one that has just failed to answer.
    fn poll(&mut self, chance: u64, is_due: bool, effects: &mut Effects) {
        let silent = self.asked.map(|(node, _)| node);
        self.silent_polls += u32::from(silent.is_some());
        let is_due = is_due && self.asked.is_none_or(|(_, was_due)| was_due);
        let is_lost = (!self.is_ready || self.silent_polls > 0) && !self.discovered.is_empty();
        let contacts = if is_lost { &self.discovered } else { &self.contacts };
        let others = contacts.iter().filter(|node| Some(**node) != silent);
        let others: Vec<NodeId> = others.copied().collect();
        let among = if others.is_empty() { contacts } else { &others };
        let Some(node) = among.get((chance % among.len().max(1) as u64) as usize).copied() else {
            return;
        };
        self.open_poll(node, is_due, effects);
    }

    fn open_poll(&mut self, node: NodeId, is_due: bool, effects: &mut Effects) {
        self.asked = Some((node, is_due));
        self.send_poll(node, effects);
        effects.arm(Timer::RingPoll, self.coordinator.config.answer_within);
    }

    fn send_poll(&mut self, node: NodeId, effects: &mut Effects) {
        self.polls += 1;
        effects.send(node, Message::RingPoll(Poll { client: self.client, number: self.polls }));
    }

    /// Polls a suspected member, where a node would ping it.
    fn probe(&mut self, node: NodeId, effects: &mut Effects) {
        if self.coordinator.detector.is_suspect(node) && self.contacts.contains(&node) {
            self.send_poll(node, effects);
            effects.arm(Timer::Probe(node), self.coordinator.config.probe_every);
        }
    }

    /// A reply counts however late it is: the round trip may be longer than `answer_within`.
    fn on_ring_reply(
        &mut self,
        now: LocalTime,
        from: NodeId,
        reply: RingReply,
        chance: u64,
        effects: &mut Effects,
    ) {
        let last = &self.coordinator.membership.ring;
        let Ok(ring) = Ring::from_copy(*reply.ring, Some(last)) else { return };
        // Only one ring is kept, so it need not pay for memory.
        effects.work += ring.work_since(last) / 7;
        let mut wanted = Effects::default();
        self.coordinator.believe_up(from, &mut wanted);
        let open = self.asked.take_if(|_| reply.poll.number > self.closed_polls);
        // This node may have an older ring than the one before.
        let (epoch, known) = (ring.epoch(), self.coordinator.membership.ring.epoch());
        // A ring that nobody confirms for a whole interval may have been lost with a disk.
        let is_regular = open.is_some_and(|(_, was_due)| was_due);
        let is_lost = is_regular && self.is_unconfirmed;
        self.is_unconfirmed = epoch < known && !is_lost && (is_regular || self.is_unconfirmed);
        if !self.is_ready || is_lost || epoch > known || epoch == known && open.is_some() {
            effects.note(Fact::RingReceived { from, epoch });
            let members = ring.members().iter().map(|member| member.node).collect();
            let former = core::mem::replace(&mut self.contacts, members);
            // Only members are probed, so nothing else would end the suspicion of one that rejoins.
            for node in self.contacts.iter().filter(|node| !former.contains(node)) {
                self.coordinator.believe_up(*node, &mut wanted);
            }
            self.coordinator.set_ring(Shared::new(ring));
        }
        if let Some((_, was_due)) = open {
            self.close_poll(now, was_due, effects);
        }
        self.is_ready = true;
        self.coordinator.replan_reads(&mut wanted);
        self.pass_on(wanted, chance, effects);
        for request in core::mem::take(&mut self.waiting) {
            self.begin(now, request, chance, effects);
        }
    }

    fn close_poll(&mut self, now: LocalTime, was_due: bool, effects: &mut Effects) {
        self.closed_polls = self.polls;
        // If two nodes in a row were silent, the client itself was probably cut off.
        let was_cut_off = core::mem::take(&mut self.silent_polls) > 1;
        if was_due || was_cut_off {
            // Suspected nodes get another chance (4.8.3: "periodically retries").
            self.coordinator.detector = FailureDetector::new(NO_NODE, Detector::Timeouts);
        }
        if was_due {
            self.due = now + self.coordinator.config.ring_poll_every;
        }
        effects.arm(Timer::RingPoll, self.due.since(now));
    }
}

impl Node {
    /// Uses a ring without the membership history behind it.
    fn set_ring(&mut self, ring: Shared<Ring>) {
        self.membership = Membership::founding(ring, self.config.replicas);
    }

    /// A client's library asks for the ring.
    pub(super) fn on_ring_poll(&self, from: Endpoint, poll: Poll, effects: &mut Effects) {
        let ring = Box::new(RingCopy::of(&self.membership.ring));
        effects.send(from, Message::RingReply(RingReply { poll, ring }));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::id::{Key, Value};
    use crate::message::{Hop, NotMine};
    use crate::quorum::Strictness;
    use crate::ring::Strategy;
    use crate::storage::{Slot, Store};
    use crate::wire::ContextToken;

    fn ring(nodes: u16) -> Shared<Ring> {
        let members: Vec<_> = (1..=nodes).map(|node| NodeId(node).into()).collect();
        Shared::new(Ring::new(&members, Strategy::EqualShares { partitions: 64 }).unwrap())
    }

    fn put(operation: u32) -> Message {
        Message::Put(Put {
            request: RequestId { client: ClientId(1), operation },
            key: Key::new("cart").unwrap(),
            value: Value::new("milk").ok(),
            context: ContextToken::none(),
            needed: 2,
            strictness: Strictness::Sloppy,
            hop: Hop::Direct,
        })
    }

    fn sent(effects: &mut Effects) -> Vec<(Endpoint, Message)> {
        let sent = effects.drain().filter_map(|effect| match effect {
            Effect::Send { to, message } => Some((to, message)),
            _ => None,
        });
        sent.collect()
    }

    #[test]
    fn requests_wait_for_the_first_ring_and_a_silent_contact_is_not_asked_twice_in_a_row() {
        let mut library = ClientRouter::new(ClientId(1), Shared::default(), ring(3));
        let (mut effects, now) = (Effects::default(), LocalTime(0));
        library.step(now, Call::Begin(put(1)), 0, &mut effects);
        let first = sent(&mut effects);
        assert!(matches!(first[..], [(_, Message::RingPoll(_))]), "{first:?}");
        library.step(now, Call::Fired(Timer::RingPoll), 0, &mut effects);
        let second = sent(&mut effects);
        let (to, Message::RingPoll(poll)) = &second[0] else { panic!("{second:?}") };
        assert_ne!(first[0].0, *to);
        let ring = Box::new(RingCopy::of(&ring(3)));
        let reply = Message::RingReply(RingReply { poll: poll.clone(), ring });
        library.step(now, Call::Received(*to, reply), 0, &mut effects);
        assert!(matches!(sent(&mut effects)[..], [(_, Message::Put(_))]));
    }

    #[test]
    fn a_stale_ring_costs_one_hop_and_never_a_write() {
        // The library knows five nodes. More have joined, and the preference list has changed.
        let cart = Key::new("cart").unwrap();
        let (old, mut new) = (ring(5), (*ring(5)).clone());
        for node in 6..=40 {
            new = new.with_member(NodeId(node).into()).unwrap();
        }
        let strangers = |node: &NodeId| !new.preference(&cart, 3).primaries().contains(node);
        assert!(old.preference(&cart, 3).primaries().iter().all(strangers));
        let mut library = ClientRouter::new(ClientId(1), Shared::default(), old);
        library.is_ready = true;
        let mut effects = Effects::default();
        library.step(LocalTime(0), Call::Begin(put(1)), 0, &mut effects);
        let (to, message) = sent(&mut effects).remove(0);
        let Endpoint::Node(asked) = to else { panic!("{to}") };
        let boot = Boot { node: asked, nonce: 1 };
        let mut node = Node::new(boot, Shared::default(), Shared::new(new.clone()));
        let from = ClientId(1).into();
        node.step(LocalTime(0), Input::Received { from, message }, &mut effects);
        let handed = sent(&mut effects);
        let [(Endpoint::Node(owner), Message::Put(put))] = &handed[..] else {
            panic!("{handed:?}")
        };
        assert_eq!(put.hop, Hop::HandedOn { by: asked });
        assert!(!strangers(owner));
    }

    #[test]
    fn whoever_says_not_mine_makes_a_library_ask_at_once_and_an_older_ring_is_not_taken() {
        let mut library = ClientRouter::new(ClientId(1), Shared::default(), ring(5));
        let (mut effects, now) = (Effects::default(), LocalTime(0));
        let newer = ring(5).with_member(NodeId(9).into()).unwrap();
        library.is_ready = true;
        for (told, known) in [(newer.clone(), 1), ((*ring(5)).clone(), 1), (newer, 1)] {
            let request = RequestId { client: ClientId(1), operation: 1 };
            let slot = Slot { store: Store::Main, key: Key::new("cart").unwrap() };
            let answer = NotMine { subject: Subject::Request(request), slot };
            let received = Call::Received(NodeId(1).into(), Message::NotMine(answer));
            library.step(now, received, 0, &mut effects);
            let asked = sent(&mut effects);
            let [(to, Message::RingPoll(poll))] = &asked[..] else { panic!("{asked:?}") };
            let ring = Box::new(RingCopy::of(&told));
            let reply = Message::RingReply(RingReply { poll: poll.clone(), ring });
            library.step(now, Call::Received(*to, reply), 0, &mut effects);
            assert_eq!(library.coordinator.membership.ring.epoch(), known);
        }
    }

    #[test]
    fn a_ring_that_travels_is_the_same_ring() {
        let grown = ring(5).with_member(NodeId(9).into()).unwrap();
        assert_eq!(Ring::try_from(RingCopy::of(&grown)).as_ref(), Ok(&grown));
        let mut bad = RingCopy::of(&grown);
        bad.owners[0] = 77;
        assert!(Ring::try_from(bad).is_err());
    }
}
