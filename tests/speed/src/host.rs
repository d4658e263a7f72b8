//! What one node costs on a `ByteEngine`: a line for each figure. The store is a `BTreeMap`, whose
//! time is included.
#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "this program measures time"
)]

use std::cell::Cell;
use std::collections::{BTreeMap, VecDeque};
use std::convert::Infallible;
use std::rc::Rc;
use std::time::Instant;

use dynamo_core::byte_store::{ByteEngine, ByteStore};
use dynamo_core::clock::CausalContext;
use dynamo_core::message::{Hop, Put, PutOutcome};
use dynamo_core::{
    Boot, ClientId, Config, ContextToken, Duration, Effect, Effects, Input, Key, LocalTime, Member,
    Message, Node, NodeId, Operation, Outcome, RequestId, Ring, Slot, Store, Strategy, Strictness,
    Timer, Value, wire,
};

const ROUNDS: usize = 5;
const SIZES: [u32; 2] = [20_000, 200_000];
/// At each size, this many batches of this many puts are timed.
const BATCHES: (usize, u32) = (21, 100);
const CLIENT: ClientId = ClientId(1);

struct Counting {
    map: BTreeMap<Vec<u8>, Vec<u8>>,
    calls: Rc<Cell<u64>>,
}

impl Counting {
    fn count<T>(&self, result: T) -> Result<T, Infallible> {
        self.calls.update(|calls| calls + 1);
        Ok(result)
    }
}

impl ByteStore for Counting {
    type Error = Infallible;

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Infallible> {
        self.count(self.map.get(key).cloned())
    }

    fn seek(&self, from: &[u8]) -> Result<Option<Vec<u8>>, Infallible> {
        self.count(self.map.range(from.to_vec()..).next().map(|(key, _)| key.clone()))
    }

    fn put(&mut self, key: &[u8], value: &[u8]) -> Result<(), Infallible> {
        self.map.insert(key.to_vec(), value.to_vec());
        self.count(())
    }

    fn delete(&mut self, key: &[u8]) -> Result<(), Infallible> {
        self.map.remove(key);
        self.count(())
    }
}

/// The node n1, whose peers are all down.
struct Host {
    node: Node,
    engine: ByteEngine<Counting>,
    calls: Rc<Cell<u64>>,
    now: LocalTime,
    timers: BTreeMap<Timer, LocalTime>,
    stored: u32,
}

impl Host {
    fn start(config: Config, ring: Ring) -> Host {
        let (boot, calls) = (Boot { node: NodeId(1), nonce: 2007 }, Rc::default());
        let store = Counting { map: BTreeMap::new(), calls: Rc::clone(&calls) };
        let engine = ByteEngine::open(&config, boot, store).expect("an empty store");
        let node = Node::new(boot, config.into(), ring.into());
        let (now, timers) = (LocalTime(1), BTreeMap::new());
        let mut host = Host { node, engine, calls, now, timers, stored: 0 };
        host.handle(Input::Started { kept: None });
        host
    }

    fn handle(&mut self, input: Input) {
        let (mut inputs, mut effects) = (VecDeque::from([input]), Effects::default());
        while let Some(input) = inputs.pop_front() {
            self.node.step(self.now, input, &mut effects);
            for effect in effects.drain() {
                match effect {
                    Effect::Disk { ticket, operation } => {
                        let outcome = self.engine.apply(self.now, operation).expect("no errors");
                        inputs.push_back(Input::Done { ticket, outcome });
                    }
                    Effect::Arm { timer, after } => {
                        self.timers.insert(timer, self.now + after);
                    }
                    Effect::Disarm { timer } => {
                        self.timers.remove(&timer);
                    }
                    Effect::Send { message: Message::PutReply(reply), .. } => {
                        self.stored += u32::from(matches!(reply.outcome, PutOutcome::Stored(_)));
                    }
                    Effect::Send { .. } | Effect::Note(_) => {}
                }
            }
        }
    }

    /// Returns the number of store calls in this time.
    fn idle(&mut self, length: Duration) -> u64 {
        let (end, before) = (self.now + length, self.calls.get());
        while let Some((due, timer)) = self.timers.iter().map(|(timer, due)| (*due, *timer)).min()
            && due <= end
        {
            self.now = due;
            self.timers.remove(&timer);
            self.handle(Input::Fired { timer, chance: due.0 });
        }
        self.now = end;
        self.calls.get() - before
    }

    /// Bypasses the node.
    fn write(&mut self, store: Store, key: Key) {
        self.stored += 1;
        let update = Operation::Update {
            slot: Slot { store, key },
            context: CausalContext::new(),
            value: Value::new("milk").ok(),
            request: RequestId { client: CLIENT, operation: self.stored },
        };
        assert!(matches!(self.engine.apply(self.now, update), Ok(Outcome::Updated { .. })));
    }

    fn put_new_key(&mut self) {
        let operation = self.stored + 1;
        let message = Message::Put(Put {
            request: RequestId { client: CLIENT, operation },
            key: key(operation),
            value: Value::new("milk").ok(),
            context: ContextToken::none(),
            needed: 1,
            strictness: Strictness::Sloppy,
            hop: Hop::Direct,
        });
        self.handle(Input::Received { from: CLIENT.into(), message });
        assert_eq!(self.stored, operation);
    }
}

/// Keys come in random order, and share a prefix, as in most applications.
fn key(number: u32) -> Key {
    Key::new(format!("user:{}", wire::hash(&number))).expect("a short key")
}

fn ring(nodes: u16) -> Ring {
    let members: Vec<Member> = (1..=nodes).map(|node| NodeId(node).into()).collect();
    Ring::new(&members, Strategy::EqualShares { partitions: 64 }).expect("a valid ring")
}

fn median(mut figures: Vec<f64>) -> f64 {
    figures.sort_by(f64::total_cmp);
    figures[figures.len() / 2]
}

/// The microseconds of a put at each size. Short batches keep other processes out of the median.
fn put_times(put: &mut dyn FnMut(&mut Host)) -> [f64; 2] {
    let mut host = Host::start(Config { replicas: 1, ..Config::default() }, ring(1));
    // The first exchange builds the Merkle trees, which every put to the node then updates.
    host.idle(Duration::seconds(10));
    SIZES.map(|size| {
        (host.stored..size).for_each(|_| put(&mut host));
        let batch = |_| {
            let began = Instant::now();
            (0..BATCHES.1).for_each(|_| put(&mut host));
            began.elapsed().as_secs_f64() * 1e6 / f64::from(BATCHES.1)
        };
        median((0..BATCHES.0).map(batch).collect())
    })
}

/// The store calls in ten idle seconds, if n1 has all hints of five nodes with 10,000 keys.
fn idle_calls(hint_scan_every: Duration) -> (usize, u64) {
    let (ring, down) = (ring(5), NodeId(3));
    let mut host = Host::start(Config { hint_scan_every, ..Config::default() }, ring.clone());
    let is_hinted = |key: &Key| ring.preference(key, 3).primaries().contains(&down);
    let keys: Vec<Key> = (0..10_000).map(key).filter(is_hinted).collect();
    keys.iter().for_each(|key| host.write(Store::Hints(down), key.clone()));
    host.idle(Duration::seconds(60));
    (keys.len(), host.idle(Duration::seconds(10)))
}

fn print_put_times(name: &str, put: &mut dyn FnMut(&mut Host)) {
    let rounds: Vec<[f64; 2]> = (0..ROUNDS).map(|_| put_times(put)).collect();
    for (index, size) in SIZES.iter().enumerate() {
        let micros = median(rounds.iter().map(|round| round[index]).collect());
        println!("{name}, new key at {size} keys: {micros:.1} us");
    }
    let mut ratios: Vec<f64> = rounds.iter().map(|[small, large]| large / small).collect();
    ratios.sort_by(f64::total_cmp);
    let [least, middle, most] = [0, ROUNDS / 2, ROUNDS - 1].map(|index| ratios[index]);
    println!("{name}, ratio (goal 2): {middle:.2} ({least:.2} to {most:.2})");
}

fn main() {
    // The floor: a map that outgrows the CPU's caches slows down by itself.
    let mut map = BTreeMap::new();
    print_put_times("store alone", &mut |host| {
        if host.stored == 0 {
            map.clear();
        }
        host.stored += 1;
        map.insert(key(host.stored).as_str().as_bytes().to_vec(), vec![0u8; 40]);
    });
    print_put_times("engine", &mut |host| host.write(Store::Main, key(host.stored)));
    print_put_times("node", &mut Host::put_new_key);
    for every in [2, 10].map(Duration::seconds) {
        let (hints, calls) = idle_calls(every);
        println!("{hints} hints, scanned every {every}: {calls} store calls in 10 idle seconds");
    }
}
