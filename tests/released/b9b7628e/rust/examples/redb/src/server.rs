//! The smallest host: a cluster of one node that answers at once, without a network or timers.
//! `host.rs` has those too.

use std::collections::VecDeque;

use dynamo_core::byte_store::ByteEngine;
use dynamo_core::host::RequestIds;
use dynamo_core::{
    Boot, ClientId, Config, ContextToken, Effect, Effects, Input, Key, Message, Node, NodeId, Ring,
    Shared, Strategy, Value,
};
use redb::Database;

use crate::{RedbStore, Result, client, host};

const CLIENT: ClientId = ClientId(1);

/// A node and its storage. After an I/O error, drop it and start another.
pub struct Server {
    node: Node,
    engine: ByteEngine<RedbStore>,
    ids: RequestIds<RedbStore>,
}

impl Server {
    /// Starts a node with the data that the database holds.
    pub fn start(database: Database) -> Result<Self> {
        let config = Config { replicas: 1, ..Config::default() };
        let ring = Ring::new(&[NodeId(1).into()], Strategy::EqualShares { partitions: 8 })?;

        let store = RedbStore::new(database)?;
        // They may share the file only because no other node remembers them if it is lost.
        let ids = RequestIds::open(CLIENT, store.with_table("request-ids")?)?;
        let boot = Boot { node: NodeId(1), nonce: getrandom::u64()? };
        let engine = ByteEngine::open(&config, boot, store)?;
        let started = Input::Started { kept: engine.history().cloned() };

        let node = Node::try_new(boot, Shared::new(config), Shared::new(ring))?;
        let mut server = Server { node, engine, ids };
        server.handle(started)?;
        Ok(server)
    }

    /// Returns the values of a key, and the context with which a put replaces them.
    pub fn get(&mut self, key: &Key) -> Result<(Vec<String>, ContextToken)> {
        let message = client::get(self.ids.issue()?, key.clone(), 1);
        client::found(self.handle(Input::Received { from: CLIENT.into(), message })?)
    }

    /// Stores a value durably, and returns a context that covers it.
    pub fn put(&mut self, key: &Key, value: &str, context: ContextToken) -> Result<ContextToken> {
        let message = client::put(self.ids.issue()?, key.clone(), Value::new(value)?, context, 1);
        client::stored(self.handle(Input::Received { from: CLIENT.into(), message })?)
    }

    /// Executes everything that follows from an input, and returns the node's reply.
    fn handle(&mut self, input: Input) -> Result<Option<Message>> {
        let now = host::now()?;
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
