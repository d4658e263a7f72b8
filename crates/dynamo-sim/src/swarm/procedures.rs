//! Draws what operators do, step by step, with a fault in the middle and a client at work.

mod timestamps;
mod zones;

use dynamo_core::config::CoordinatorChoice;
use dynamo_core::{Change, ClientId, Duration, Key, Member, NodeId, RequestId, Strategy, Value};

use super::draw::Draw;
use crate::machine::MachineFault;
use crate::script::{Command, ContextChoice, Cut, OperationCommand, OperationKind, Script};
use crate::time::{Moment, Time};

/// The client that works during a procedure. Other commands do not use it.
const CLIENT: ClientId = ClientId(9);
/// A client that reads only before and after it, so that its library has an outdated ring.
const IDLE_CLIENT: ClientId = ClientId(8);

/// What a procedure leaves behind.
pub(super) struct Aftermath {
    pub end: Time,
    /// The node that may have joined.
    pub joiner: NodeId,
    /// A node that was shut down for good.
    pub gone: Option<NodeId>,
}

struct Operator<'a> {
    draw: &'a mut Draw,
    script: &'a mut Script,
    keys: &'a [Key],
    now: Time,
}

/// Adds a procedure that begins before `end`. `joiner` is an unused name.
pub(super) fn procedure(
    draw: &mut Draw,
    script: &mut Script,
    keys: &[Key],
    end: Time,
    joiner: NodeId,
) -> Aftermath {
    script.setup.config.gossip_every = Duration::millis(draw.pick(&[200, 500]));
    let now = Time(draw.below(end.as_micros() + 1));
    let mut operator = Operator { draw, script, keys, now };
    let (node, other) = (operator.any_node(), operator.any_node());
    let zone = operator.script.setup.zone(node).cloned().unwrap_or_default();
    let join = |node| Change::Join(Member { node, weight: 1, zone: zone.clone() });
    let mut gone = None;
    operator.read_all(None);
    operator.work();
    match operator.draw.below(9) {
        0 => operator.rolling_restart(),
        1 => {
            operator.order(join(joiner), &[joiner]);
            operator.wait(&[5_000]);
            operator.step(Command::Wipe(node));
            operator.give(Command::Restart(node));
            operator.read_all(Some(node));
        }
        2 => {
            operator.give(Command::Crash(node));
            let mut changes = [join(joiner), Change::Remove(node)];
            changes.rotate_left(operator.draw.below(2) as usize);
            operator.order_together(changes);
            gone = operator.retire(node, join(node));
        }
        3 => {
            operator.order(Change::Leave(node), &[node]);
            operator.give(Command::Crash(node));
            gone = operator.retire(node, join(node));
        }
        4 => {
            let changes =
                [join(joiner), Change::Leave(node), Change::Remove(other), Change::Leave(other)];
            let mut pick = || changes[operator.draw.below(4) as usize].clone();
            let both = [pick(), pick()];
            operator.order_together(both);
        }
        5 => {
            operator.order(join(joiner), &[joiner]);
            operator.step(Command::Crash(joiner));
            operator.order(Change::Remove(joiner), &[]);
            gone = operator.retire(joiner, join(joiner));
        }
        6 | 7 => {
            operator.step(Command::Crash(node));
            operator.order(Change::Replace { dead: node, new: joiner }, &[joiner]);
            operator.step(Command::Repair(joiner));
            let rejoin = match operator.draw.percent(30) {
                true => Change::Remove(joiner),
                false => join(node),
            };
            gone = operator.retire(node, rejoin);
        }
        _ => {
            let tokens = operator.draw.pick(&[1, 8]);
            operator.order(Change::Strategy(Strategy::RandomRanges { tokens }), &[]);
        }
    }
    operator.work();
    operator.wait(&[4_000]);
    operator.read_all(None);
    Aftermath { end: operator.now.max(end), joiner, gone }
}

/// A run about one topic, whose faults are too rare among independently drawn commands.
#[derive(Clone, Copy)]
pub(super) enum Topic {
    LocalQuorums,
    LastWriteWins,
}

/// Adapts the setup to a topic and adds its commands. Returns their end and the nodes to restart.
pub(super) fn focus(draw: &mut Draw, script: &mut Script, topic: Topic) -> (Time, Vec<NodeId>) {
    let keys: Vec<Key> = (1..=10).filter_map(|it| Key::new(format!("k{it}")).ok()).collect();
    // These would soon bring the replicas up to date, and hide a missed write.
    if draw.percent(75) {
        let config = &mut script.setup.config;
        config.exchange_every = Some(Duration::seconds(60));
        config.read_repair = false;
        config.hinted_handoff = config.coordinator == CoordinatorChoice::Asked;
    }
    let mut operator = Operator { draw, script, keys: &keys, now: Time::ZERO };
    let nodes = match topic {
        Topic::LocalQuorums => operator.change_zones(),
        Topic::LastWriteWins => operator.overwrite_blindly(),
    };
    (operator.now, nodes)
}

impl Operator<'_> {
    fn any_node(&mut self) -> NodeId {
        NodeId(self.draw.between(1, self.script.setup.nodes.into()) as u16)
    }

    fn give(&mut self, command: Command) {
        self.script.insert(Moment::at(self.now), command);
    }

    fn wait(&mut self, longest_millis: &[u64]) {
        let longest = self.draw.pick(longest_millis) * 1_000;
        self.now = self.now + Duration::micros(self.draw.below(longest + 1));
    }

    fn step(&mut self, command: Command) {
        self.give(command);
        self.wait(&[0, 20, 500]);
        self.work();
    }

    fn operation(&self, client: ClientId, kind: OperationKind, key: &Key) -> OperationCommand {
        let request = RequestId { client, operation: self.script.next_operation(client) };
        OperationCommand {
            request,
            kind,
            key: key.clone(),
            via: None,
            needed: None,
            strictness: None,
        }
    }

    fn request(&mut self, kind: OperationKind, key: &Key) {
        self.request_as(CLIENT, kind, key);
    }

    fn request_as(&mut self, client: ClientId, kind: OperationKind, key: &Key) {
        self.give(Command::Operation(self.operation(client, kind, key)));
    }

    /// Without a value, it is a delete.
    fn put(&mut self, client: ClientId, key: &Key, value: Option<String>, via: Option<NodeId>) {
        let value = value.and_then(|it| Value::new(it).ok());
        let put = OperationKind::Put { value, context: ContextChoice::Held };
        self.give(Command::Operation(OperationCommand { via, ..self.operation(client, put, key) }));
    }

    /// With R = 1, a single wrong response decides the result.
    fn read_all(&mut self, via: Option<NodeId>) {
        for key in self.keys {
            let get = self.operation(IDLE_CLIENT, OperationKind::Get { not_found: None }, key);
            self.give(Command::Operation(OperationCommand { via, needed: Some(1), ..get }));
        }
    }

    /// The client reads a key and overwrites it.
    fn work(&mut self) {
        let key = self.keys[self.draw.below(self.keys.len() as u64) as usize].clone();
        self.request(OperationKind::Get { not_found: None }, &key);
        self.wait(&[5, 100]);
        let value = Value::new(format!("p{}", self.script.lines.len())).ok();
        self.request(OperationKind::Put { value, context: ContextChoice::Held }, &key);
        self.wait(&[5, 100]);
    }

    fn rolling_restart(&mut self) {
        for node in (1..=self.script.setup.nodes).map(NodeId) {
            self.step(Command::Crash(node));
            self.give(Command::Restart(node));
        }
    }

    fn tell(&mut self, change: Change) -> Option<NodeId> {
        let via = self.draw.percent(50).then(|| self.any_node());
        self.give(Command::Membership { change, via });
        via
    }

    /// Orders a change and waits for it. A fault may hit a node that it involves.
    fn order(&mut self, change: Change, involved: &[NodeId]) {
        let seed = self.script.setup.config.seeds.first().copied();
        let told = self.tell(change).or(seed);
        self.wait(&[1, 10, 100, 1_000]);
        self.work();
        let victims: Vec<NodeId> =
            involved.iter().copied().chain(told).chain([self.any_node()]).collect();
        if self.draw.percent(70) {
            let victim = self.draw.pick(&victims);
            self.fault(victim);
        }
        self.wait(&[100, 3_000]);
        self.work();
    }

    fn order_together(&mut self, [first, second]: [Change; 2]) {
        let involved: Vec<NodeId> = first.node().into_iter().chain(second.joiner()).collect();
        self.tell(first);
        self.wait(&[0, 0, 2, 2_000]);
        self.order(second, &involved);
    }

    fn fault(&mut self, node: NodeId) {
        let others = (1..=self.script.setup.nodes).map(NodeId).filter(|it| *it != node);
        let cut =
            Cut::Groups(Vec::from([Vec::from([node.into()]), others.map(Into::into).collect()]));
        let (fault, repair) = match self.draw.below(5) {
            0 if self.script.setup.nodes > 1 => (Command::Cut(cut), Command::Heal),
            1 => (
                Command::Machine(node, MachineFault::Pause),
                Command::Machine(node, MachineFault::Resume),
            ),
            2 => (Command::Crash(node), Command::Restart(node)),
            _ => (Command::Wipe(node), Command::Restart(node)),
        };
        self.step(fault);
        self.step(repair);
    }

    /// A former member is down while every key is deleted. It may come back, and may join again.
    /// Returns it if it stays down.
    fn retire(&mut self, node: NodeId, rejoin: Change) -> Option<NodeId> {
        let kinds = [
            OperationKind::Get { not_found: None },
            OperationKind::Put { value: None, context: ContextChoice::Held },
        ];
        for key in self.keys {
            for kind in &kinds {
                self.request(kind.clone(), key);
                self.now = self.now + Duration::millis(100);
            }
        }
        if self.draw.percent(30) {
            return Some(node);
        }
        let life = self.script.setup.config.tombstone_life.as_micros();
        self.now = self.now + Duration::micros(self.draw.below(10 * life));
        self.step(Command::Restart(node));
        if self.draw.percent(50) {
            self.order(rejoin, &[node]);
        }
        None
    }
}
