//! The smallest host: a cluster of one node, without a network, clock or timers. A long-running
//! server needs those too, as in `crates/dynamo-core/examples/hinted_handoff.rs`.

use std::collections::VecDeque;

use dynamo_core::byte_store::ByteEngine;
use dynamo_core::message::{Get, GetOutcome, GetReply, Hop, Put, PutOutcome, PutReply};
use dynamo_core::{
    Boot, ClientId, Config, ContextToken, Effect, Effects, Input, Key, LocalTime, Message, Node,
    NodeId, NotFound, RequestId, Ring, Shared, Sibling, Strategy, Strictness, Value,
};
use redb::Database;

use crate::{RedbStore, Result};

/// A node and its storage. After an I/O error, drop it and start another.
pub struct Server {
    node: Node,
    engine: ByteEngine<RedbStore>,
}

impl Server {
    /// Starts a node with the data that the database holds.
    pub fn start(database: Database) -> Result<Self> {
        let config = Config { replicas: 1, ..Config::default() };
        let ring = Ring::new(&[NodeId(1).into()], Strategy::EqualShares { partitions: 8 })?;

        let boot = Boot { node: NodeId(1), nonce: getrandom::u64()? };
        let engine = ByteEngine::open(&config, boot, RedbStore::new(database)?)?;
        let started = Input::Started { kept: engine.history().cloned() };

        let node = Node::try_new(boot, Shared::new(config), Shared::new(ring))?;
        let mut server = Server { node, engine };
        server.handle(started)?;
        Ok(server)
    }

    /// Returns the values of a key, and the context with which a put replaces them.
    pub fn get(&mut self, key: &Key) -> Result<(Vec<String>, ContextToken)> {
        let request = new_request()?;
        let message = Message::Get(Get {
            request,
            key: key.clone(),
            needed: 1,
            strictness: Strictness::Sloppy,
            not_found: NotFound::default(),
        });
        let reply = self.handle(Input::Received { from: request.client.into(), message })?;
        match reply {
            Some(Message::GetReply(GetReply {
                outcome: GetOutcome::Found { siblings, context },
                ..
            })) => {
                Ok((siblings.iter().filter_map(Sibling::text).map(String::from).collect(), context))
            }
            _ => Err(format!("the get failed: {reply:?}").into()),
        }
    }

    /// Stores a value durably, and returns a context that covers it.
    pub fn put(&mut self, key: &Key, value: &str, context: ContextToken) -> Result<ContextToken> {
        let request = new_request()?;
        let message = Message::Put(Put {
            request,
            key: key.clone(),
            value: Some(Value::new(value)?),
            context,
            needed: 1,
            strictness: Strictness::Sloppy,
            hop: Hop::Direct,
        });
        let reply = self.handle(Input::Received { from: request.client.into(), message })?;
        match reply {
            Some(Message::PutReply(PutReply { outcome: PutOutcome::Stored(seen), .. })) => Ok(seen),
            _ => Err(format!("the put failed: {reply:?}").into()),
        }
    }

    /// Executes everything that follows from an input, and returns the node's reply.
    fn handle(&mut self, input: Input) -> Result<Option<Message>> {
        let now = LocalTime(0);
        let mut inputs = VecDeque::from([input]);
        let mut effects = Effects::default();
        let mut reply = None;
        while let Some(input) = inputs.pop_front() {
            self.node.step(now, input, &mut effects);
            for effect in effects.drain() {
                match effect {
                    Effect::Disk { ticket, operation } => {
                        let outcome = self.engine.apply(now, operation)?;
                        inputs.push_back(Input::Done { ticket, outcome });
                    }
                    Effect::Send { message, .. } => reply = Some(message),
                    Effect::Arm { .. } | Effect::Disarm { .. } | Effect::Note(_) => {}
                }
            }
        }
        Ok(reply)
    }
}

/// A put with the ID of a stored version counts as its retry, so a counter that restarts with the
/// process would lose writes.
fn new_request() -> Result<RequestId> {
    let bits = getrandom::u64()?;
    Ok(RequestId { client: ClientId((bits >> 32) as u16), operation: bits as u32 })
}
