//! Last write wins, used as with Cassandra: clients write and delete without reading first, while
//! clocks are skewed, the network is partitioned or a replica is away for longer than `gc-grace`.

use dynamo_core::{ClientId, Duration, Key, NodeId, Versioning};

use super::{IDLE_CLIENT, Operator};
use crate::machine::{Drift, MachineFault};
use crate::script::{Command, Cut, OperationKind};

const GRACE: Duration = Duration::seconds(2);

impl Operator<'_> {
    /// Switches the setup to last write wins and adds a few incidents. Returns the nodes to restart.
    pub(super) fn overwrite_blindly(&mut self) -> Vec<NodeId> {
        let setup = &mut self.script.setup;
        setup.nodes = self.draw.pick(&[3, 3, 5]);
        setup.config.versions = Versioning::Newest;
        setup.config.gc_grace = self.draw.percent(70).then_some(GRACE);
        let nodes: Vec<NodeId> = (1..=setup.nodes).map(NodeId).collect();
        for _ in 0..self.draw.between(1, 4) {
            let key = self.keys[self.draw.below(2) as usize].clone();
            let node = self.any_node();
            let others: Vec<NodeId> = nodes.iter().copied().filter(|it| *it != node).collect();
            let other = self.draw.pick(&others);
            self.overwrite(&key, other, 0);
            match self.draw.below(4) {
                0 => self.overwrite(&key, node, 50),
                1 => {
                    let ahead = self.draw.pick(&[-5_000_000, -50_000, 50_000, 5_000_000]);
                    self.give(Command::Machine(
                        node,
                        MachineFault::Clock(Drift { ahead, gains: 0 }),
                    ));
                    self.overwrite(&key, node, 20);
                    self.overwrite(&key, other, 20);
                }
                2 => {
                    let majority = others.iter().map(|it| (*it).into()).collect();
                    self.give(Command::Cut(Cut::Groups(Vec::from([
                        Vec::from([node.into()]),
                        majority,
                    ]))));
                    self.overwrite(&key, node, 20);
                    self.overwrite(&key, other, 20);
                    self.give(Command::Heal);
                }
                _ => {
                    self.give(Command::Crash(node));
                    // A delete with a prior read, or one without.
                    let client = self.draw.pick(&[IDLE_CLIENT, ClientId(1)]);
                    self.request_as(IDLE_CLIENT, OperationKind::Get { not_found: None }, &key);
                    self.now = self.now + Duration::millis(100);
                    self.put(client, &key, None, Some(other));
                    let outage = self.draw.pick(&[GRACE.as_micros() / 2, 2 * GRACE.as_micros()]);
                    self.now = self.now + Duration::micros(outage);
                    self.give(Command::Restart(node));
                }
            }
            self.wait(&[100, 3_000]);
            self.request_as(IDLE_CLIENT, OperationKind::Get { not_found: None }, &key);
        }
        nodes
    }

    /// A client that never reads writes the key, or deletes it with this chance in percent.
    fn overwrite(&mut self, key: &Key, via: NodeId, deletes: u64) {
        let client = ClientId(self.draw.between(1, 4) as u16);
        let value = (!self.draw.percent(deletes)).then(|| format!("t{}", self.script.lines.len()));
        self.put(client, key, value, Some(via));
        self.wait(&[5, 300, 300]);
    }
}
