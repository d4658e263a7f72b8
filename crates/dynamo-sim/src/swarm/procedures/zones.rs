//! Membership changes under local quorums. Each change follows writes that reached as few replicas as
//! W allows, and their client reads them back while the ranges move.

use dynamo_core::quorum::Quorum;
use dynamo_core::{Change, Duration, Member, NodeId, Strategy, Strictness, Zone};

use super::{CLIENT, Operator};
use crate::script::ZoneCut;
use crate::script::{Command, Cut, Driven, OperationCommand, OperationKind, Setting};
use crate::swarm::draw::Draw;

impl Operator<'_> {
    /// Replaces the cluster of the setup and changes it once or twice. Returns the nodes to restart.
    pub(super) fn change_zones(&mut self) -> Vec<NodeId> {
        let (home, zones) = self.choose_zones();
        let mut nodes: Vec<NodeId> = (1..=self.script.setup.nodes).map(NodeId).collect();
        if self.script.setup.strictness != Strictness::Local {
            self.give(Command::Set(Setting::Mode(Strictness::Local)));
        }
        for number in 1..=self.draw.between(1, 2) as u16 {
            let behind = self.write_to_few(&home, &zones);
            let (node, new) = (self.any_node(), NodeId(self.script.setup.nodes + number));
            let change = self.zone_change(node, new, &zones);
            if let Some(dead) = change.dead_node() {
                self.give(Command::Crash(dead));
                nodes.retain(|it| *it != dead);
            }
            nodes.extend(change.joiner());
            let via = Some(behind).filter(|it| nodes.contains(it) && change != Change::Leave(*it));
            self.tell(change);
            // The new ring takes effect after about a second.
            self.now = self.now + Duration::millis(600);
            for _ in 0..8 {
                for key in self.keys {
                    let get = self.operation(CLIENT, OperationKind::Get { not_found: None }, key);
                    let via = via.filter(|_| self.script.setup.driven == Driven::Server);
                    self.give(Command::Operation(OperationCommand { via, ..get }));
                    self.wait(&[40]);
                }
            }
        }
        nodes
    }

    /// Mostly a majority of two or three replicas in each zone. Returns the zone of the client and
    /// all zones.
    fn choose_zones(&mut self) -> (Zone, Vec<Zone>) {
        let (draw, setup): (&mut Draw, _) = (self.draw, &mut self.script.setup);
        let (count, each) = if draw.percent(75) { (2, 3) } else { draw.pick(&[(2, 2), (3, 2)]) };
        let names = &["east", "west", "north"][..count];
        let zones: Vec<Zone> = names.iter().filter_map(|it| Zone::new(*it).ok()).collect();
        let mut nodes = 0;
        for zone in &zones {
            for _ in 0..each + draw.pick(&[0, 1, 1, 2]) {
                nodes += 1;
                setup.zones.insert(NodeId(nodes), zone.clone());
            }
        }
        let n = (each * count as u8 + u8::from(draw.percent(10))).min(nodes as u8);
        let (r, w) = match draw.percent(80) {
            true => (2, each - 1),
            false => draw.pick(&[(2, 2), (1, each), (each, 1), (1, 1)]),
        };
        setup.quorum = Quorum::new(n, r, w).unwrap_or(Quorum::USUAL);
        (setup.nodes, setup.config.replicas) = (nodes, setup.quorum.n());
        (setup.strategy, setup.tokens) = draw.pick(&[(3, 16), (3, 16), (1, 4), (2, 4)]);
        setup.partitions = 16;
        setup.strictness = draw.pick(&[Strictness::Local, Strictness::Local, Strictness::Strict]);
        setup.client_zones.insert(CLIENT, zones[0].clone());
        (zones[0].clone(), zones)
    }

    /// The other zones and one local node miss the writes. Returns that node.
    fn write_to_few(&mut self, home: &Zone, zones: &[Zone]) -> NodeId {
        let local = self.script.setup.zones.values().filter(|it| *it == home).count();
        let down = NodeId(self.draw.between(1, local as u64) as u16);
        // A load balancer avoids the smaller side of a partition, so the writes name their node.
        let via = NodeId(down.0 % local as u16 + 1);
        self.give(Command::Cut(Cut::Zones(ZoneCut::between(zones.into()))));
        self.give(Command::Crash(down));
        for key in self.keys {
            self.put(CLIENT, key, Some(format!("z{}", self.script.lines.len())), Some(via));
            self.wait(&[20]);
        }
        self.now = self.now + Duration::millis(300);
        self.give(Command::Restart(down));
        self.give(Command::Heal);
        down
    }

    fn zone_change(&mut self, node: NodeId, new: NodeId, zones: &[Zone]) -> Change {
        let join = |zone| Change::Join(Member { node: new, weight: 1, zone });
        match self.draw.below(13) {
            0..=2 => join(zones[self.draw.below(zones.len() as u64) as usize].clone()),
            3 => join(Zone::default()),
            4 | 5 => Change::Leave(node),
            6 | 7 => Change::Remove(node),
            8 => Change::Replace { dead: node, new },
            9 => Change::Replicas(self.draw.between(3, self.script.setup.nodes.into()) as u8),
            10 | 11 => Change::Strategy(Strategy::RandomRanges { tokens: self.draw.pick(&[1, 8]) }),
            _ => Change::Strategy(Strategy::EqualShares { partitions: 32 }),
        }
    }
}
