//! A program that was written against `dynamo-core` 0.1.0.

use std::collections::VecDeque;

use dynamo_core::node::get::{Get, GetOutcome};
use dynamo_core::node::put::{Hop, Put, PutOutcome};
use dynamo_core::{
    Boot, ClientId, Config, ContextToken, Effect, Effects, Endpoint, Engine, Input, Key, LocalTime,
    Member, Message, Node, NodeId, NotFound, RequestId, Ring, Shared, Sibling, Strategy,
    Strictness, Value,
};

/// A cluster without a network and without time: whatever a node wants done is done at once.
struct Cluster {
    nodes: Vec<(Node, Engine)>,
    /// What client c1 was told.
    answers: Vec<Message>,
}

impl Cluster {
    fn new() -> Self {
        let config = Shared::new(Config::default());
        let members: Vec<Member> = (1..=3).map(|node| NodeId(node).into()).collect();
        let ring = Ring::new(&members, Strategy::EqualShares { partitions: 8 }).expect("a ring");
        let ring = Shared::new(ring);
        let node = |number| {
            let boot = Boot { node: NodeId(number), nonce: 7 };
            (Node::new(boot, config.clone(), ring.clone()), Engine::new(&config, boot))
        };
        let mut cluster = Cluster { nodes: (1..=3).map(node).collect(), answers: Vec::new() };
        (1..=3).for_each(|node| cluster.tell(NodeId(node), Input::Started { kept: None }));
        cluster
    }

    fn tell(&mut self, node: NodeId, input: Input) {
        let mut inputs = VecDeque::from([(node, input)]);
        while let Some((id, input)) = inputs.pop_front() {
            let (node, disk) = &mut self.nodes[usize::from(id.0) - 1];
            let mut effects = Effects::default();
            node.step(LocalTime(0), input, &mut effects);
            for effect in effects.drain() {
                match effect {
                    Effect::Send { to: Endpoint::Node(to), message } => {
                        inputs.push_back((to, Input::Received { from: id.into(), message }));
                    }
                    Effect::Send { to: Endpoint::Client(_), message } => self.answers.push(message),
                    Effect::Disk { ticket, operation } => {
                        let outcome = disk.apply(LocalTime(0), operation);
                        inputs.push_back((id, Input::Done { ticket, outcome }));
                    }
                    Effect::Arm { .. } | Effect::Disarm { .. } | Effect::Note(_) => {}
                }
            }
        }
    }

    /// What c1 is told when it asks n1.
    fn ask(&mut self, message: Message) -> Message {
        self.tell(NodeId(1), Input::Received { from: ClientId(1).into(), message });
        self.answers.pop().expect("an answer")
    }
}

#[test]
fn a_program_outside_writes_and_reads() {
    let mut cluster = Cluster::new();
    let key = Key::new("cart").expect("a key");
    let request = |operation| RequestId { client: ClientId(1), operation };
    let put = Put {
        request: request(1),
        key: key.clone(),
        value: Value::new("milk").ok(),
        context: ContextToken::none(),
        needed: 2,
        strictness: Strictness::Sloppy,
        hop: Hop::Direct,
    };
    let Message::PutReply(reply) = cluster.ask(Message::Put(put)) else { panic!("no answer") };
    assert!(matches!(reply.outcome, PutOutcome::Stored(_)), "{reply:?}");
    let get = Get {
        request: request(2),
        key,
        needed: 2,
        strictness: Strictness::Sloppy,
        not_found: NotFound::Counts,
    };
    let Message::GetReply(reply) = cluster.ask(Message::Get(get)) else { panic!("no answer") };
    let GetOutcome::Found { siblings, .. } = reply.outcome else { panic!("{reply:?}") };
    let found: Vec<&str> = siblings.iter().filter_map(Sibling::text).collect();
    assert_eq!(found, ["milk"]);
}
