//! A host for three nodes: a replica crashes, a fallback stores a hint for it, and the hint is
//! handed off after the restart. Run it with `cargo run -p dynamo-core --example hinted_handoff`.
//!
//! The host provides what a node lacks: a clock, a network, a disk, timers and randomness. Here
//! they are simulated by one queue of inputs, ordered by time.

use std::collections::BTreeMap;
use std::error::Error;

use dynamo_core::message::{Hop, Put, PutOutcome};
use dynamo_core::{
    Boot, ClientId, Config, ContextToken, Duration, Effect, Effects, Endpoint, Engine, Input, Key,
    LocalTime, Message, Node, NodeId, RequestId, Ring, Shared, Slot, Store, Strategy, Strictness,
    Timer, Value,
};

const NETWORK_LATENCY: Duration = Duration::millis(2);
const DISK_LATENCY: Duration = Duration::millis(1);

struct Cluster {
    config: Shared<Config>,
    ring: Shared<Ring>,
    now: LocalTime,
    /// The processes that are running.
    nodes: BTreeMap<NodeId, Node>,
    /// A disk outlives its process.
    disks: BTreeMap<NodeId, Engine>,
    /// Future inputs, by time and then in the order in which they were scheduled.
    queue: BTreeMap<(LocalTime, u64), (NodeId, Input)>,
    scheduled: u64,
    random: u64,
    /// What clients have received.
    responses: Vec<Message>,
}

impl Cluster {
    fn new(config: Config, ring: Ring) -> Self {
        Cluster {
            config: Shared::new(config),
            ring: Shared::new(ring),
            now: LocalTime(0),
            nodes: BTreeMap::new(),
            disks: BTreeMap::new(),
            queue: BTreeMap::new(),
            scheduled: 0,
            random: 2007,
            responses: Vec::new(),
        }
    }

    /// Xorshift keeps this example repeatable. A server would ask the operating system.
    fn random(&mut self) -> u64 {
        self.random ^= self.random << 13;
        self.random ^= self.random >> 7;
        self.random ^= self.random << 17;
        self.random
    }

    fn schedule(&mut self, after: Duration, node: NodeId, input: Input) {
        self.scheduled += 1;
        self.queue.insert((self.now + after, self.scheduled), (node, input));
    }

    fn start(&mut self, id: NodeId) {
        // Each process needs a new nonce, or it could issue a version ID twice.
        let boot = Boot { node: id, nonce: self.random() };
        let disk = match self.disks.remove(&id) {
            Some(disk) => disk.reopen(boot).0,
            None => Engine::new(&self.config, boot),
        };
        let started = Input::Started { kept: disk.history().cloned() };
        self.disks.insert(id, disk);
        let node = Node::try_new(boot, self.config.clone(), self.ring.clone());
        self.nodes.insert(id, node.expect("a valid configuration"));
        self.step(id, started);
    }

    /// Timers and disk completions must never reach the next process.
    fn crash(&mut self, id: NodeId) {
        self.nodes.remove(&id);
        self.queue.retain(|_, (node, _)| *node != id);
    }

    fn disarm(&mut self, id: NodeId, timer: Timer) {
        self.queue.retain(|_, (node, input)| {
            *node != id || !matches!(input, Input::Fired { timer: armed, .. } if *armed == timer)
        });
    }

    fn run_for(&mut self, length: Duration) {
        let end = self.now + length;
        while let Some(next) = self.queue.first_entry().filter(|next| next.key().0 <= end) {
            let ((due, _), (node, input)) = next.remove_entry();
            self.now = due;
            self.step(node, input);
        }
        self.now = end;
    }

    /// Gives a node one input and executes the effects in order.
    fn step(&mut self, id: NodeId, input: Input) {
        // A message to a crashed node is lost, and its sender is not told.
        let Some(node) = self.nodes.get_mut(&id) else { return };
        let mut effects = Effects::default();
        node.step(self.now, input, &mut effects);
        for effect in effects.drain() {
            match effect {
                Effect::Send { to: Endpoint::Node(to), message } => {
                    let input = Input::Received { from: id.into(), message };
                    self.schedule(NETWORK_LATENCY, to, input);
                }
                Effect::Send { to: Endpoint::Client(_), message } => self.responses.push(message),
                Effect::Disk { ticket, operation } => {
                    let disk = self.disks.get_mut(&id).expect("a started node has a disk");
                    let outcome = disk.apply(self.now, operation);
                    self.schedule(DISK_LATENCY, id, Input::Done { ticket, outcome });
                }
                // Arming a timer replaces its previous deadline.
                Effect::Arm { timer, after } => {
                    self.disarm(id, timer);
                    let chance = self.random();
                    self.schedule(after, id, Input::Fired { timer, chance });
                }
                Effect::Disarm { timer } => self.disarm(id, timer),
                Effect::Note(fact) => {
                    println!("{:>5} ms  {id}  {}", self.now.0 / 1000, fact.name())
                }
            }
        }
    }

    fn stores(&self, id: NodeId, store: Store, key: &Key) -> bool {
        let versions = self.disks[&id].whole(&Slot { store, key: key.clone() });
        versions.is_some_and(|versions| !versions.is_empty())
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    // With N = 2, the third node is the fallback. Without anti-entropy, only a hint can repair.
    let config = Config { replicas: 2, exchange_every: None, ..Config::default() };
    let ids = [1, 2, 3].map(NodeId);
    let ring = Ring::new(&ids.map(Into::into), Strategy::EqualShares { partitions: 8 })?;
    let key = Key::new("cart")?;
    let list = ring.preference(&key, config.replicas);
    let (coordinator, replica, fallback) =
        (list.primaries()[0], list.primaries()[1], list.others()[0]);

    let mut cluster = Cluster::new(config, ring);
    for id in ids {
        cluster.start(id);
    }

    println!("{replica} crashes, and a client writes through {coordinator} with W = 2");
    cluster.crash(replica);
    let client = ClientId(1);
    let message = Message::Put(Put {
        // Every request needs a new ID: a node ignores one that it has seen.
        request: RequestId { client, operation: 1 },
        key: key.clone(),
        value: Some(Value::new("milk")?),
        context: ContextToken::none(),
        needed: 2,
        strictness: Strictness::Sloppy,
        hop: Hop::Direct,
    });
    cluster.schedule(
        NETWORK_LATENCY,
        coordinator,
        Input::Received { from: client.into(), message },
    );
    cluster.run_for(Duration::seconds(1));
    let [Message::PutReply(reply)] = &cluster.responses[..] else { panic!("expected one reply") };
    assert!(matches!(reply.outcome, PutOutcome::Stored(_)));
    assert!(cluster.stores(fallback, Store::Hints(replica), &key));
    assert!(!cluster.stores(replica, Store::Main, &key));

    println!("The put succeeded with a hint on {fallback}. {replica} restarts");
    cluster.start(replica);
    cluster.run_for(Duration::seconds(5));
    assert!(cluster.stores(replica, Store::Main, &key));
    assert!(!cluster.stores(fallback, Store::Hints(replica), &key));
    println!("{replica} stores the key, and {fallback} has deleted the hint");
    Ok(())
}

#[test]
fn the_hint_is_handed_off() -> Result<(), Box<dyn Error>> {
    main()
}
