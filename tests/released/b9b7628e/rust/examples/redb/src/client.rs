//! A client: it gives each request a new ID, takes the reply from any node, and retries.

use std::time::{Duration, Instant};

use dynamo_core::host::RequestIds;
use dynamo_core::message::{Get, GetOutcome, GetReply, Hop, Put, PutOutcome, PutReply};
use dynamo_core::{
    ContextToken, Input, Key, Message, NodeId, NotFound, RequestId, Sibling, Strictness, Value,
};

use crate::network::{Closed, Socket};
use crate::{RedbStore, Result};

/// R and W. With N = 3, they overlap unless fallbacks respond.
const QUORUM: u8 = 2;
const ATTEMPTS: usize = 4;

/// Sends one request at a time; see [`Cluster::client`](crate::Cluster::client).
pub struct Client {
    pub(crate) ids: RequestIds<RedbStore>,
    pub(crate) socket: Socket,
    pub(crate) timeout: Duration,
}

impl Client {
    /// Returns the values of a key, and the context with which a put replaces them.
    pub fn get(&mut self, via: NodeId, key: &str) -> Result<(Vec<String>, ContextToken)> {
        let get = get(self.ids.issue()?, Key::new(key)?, QUORUM);
        self.request(via, get, found)
    }

    /// Stores a value, and returns a context that covers it. After an error it may still be stored.
    pub fn put(
        &mut self,
        via: NodeId,
        key: &str,
        value: &str,
        context: ContextToken,
    ) -> Result<ContextToken> {
        let put = put(self.ids.issue()?, Key::new(key)?, Value::new(value)?, context, QUORUM);
        self.request(via, put, stored)
    }

    /// Sends a request to `via`, and after each failure to the next node, under the same ID.
    fn request<T>(
        &self,
        via: NodeId,
        mut request: Message,
        read: fn(Option<Message>) -> Result<T>,
    ) -> Result<T> {
        let nodes = self.socket.network.contacts();
        let first = nodes.iter().position(|node| *node == via);
        let first = first.ok_or_else(|| format!("{via} was removed or never started"))?;
        let mut result = read(None);
        for node in nodes.into_iter().cycle().skip(first).take(ATTEMPTS) {
            self.socket.send(node.into(), &request);
            result = read(self.reply_to(&request));
            if result.is_ok() {
                break;
            }
            request = request.again();
        }
        result
    }

    /// The reply may come from any node, and late replies to earlier requests may precede it.
    fn reply_to(&self, request: &Message) -> Option<Message> {
        let deadline = Instant::now() + self.timeout;
        loop {
            match self.socket.receive(deadline.saturating_duration_since(Instant::now())) {
                Ok(Some(Input::Received { message, .. }))
                    if message.subject() == request.subject() =>
                {
                    return Some(message);
                }
                Ok(Some(_)) => {}
                Ok(None) | Err(Closed) => return None,
            }
        }
    }
}

pub(crate) fn get(request: RequestId, key: Key, needed: u8) -> Message {
    let (strictness, not_found) = (Strictness::Sloppy, NotFound::default());
    Message::Get(Get { request, key, needed, strictness, not_found })
}

pub(crate) fn put(
    request: RequestId,
    key: Key,
    value: Value,
    context: ContextToken,
    needed: u8,
) -> Message {
    let (strictness, hop) = (Strictness::Sloppy, Hop::Direct);
    Message::Put(Put { request, key, value: Some(value), context, needed, strictness, hop })
}

pub(crate) fn found(reply: Option<Message>) -> Result<(Vec<String>, ContextToken)> {
    match reply.ok_or("the get timed out")? {
        Message::GetReply(GetReply {
            outcome: GetOutcome::Found { siblings, context }, ..
        }) => Ok((siblings.iter().filter_map(Sibling::text).map(String::from).collect(), context)),
        reply => Err(format!("the get failed: {reply:?}").into()),
    }
}

pub(crate) fn stored(reply: Option<Message>) -> Result<ContextToken> {
    match reply.ok_or("the put timed out")? {
        Message::PutReply(PutReply { outcome: PutOutcome::Stored(context), .. }) => Ok(context),
        reply => Err(format!("the put failed: {reply:?}").into()),
    }
}
