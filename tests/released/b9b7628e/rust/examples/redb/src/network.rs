//! A network of channels. They carry only bytes, as sockets would.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::mpsc::{self, Receiver, Sender};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use dynamo_core::host::ClusterSettings;
use dynamo_core::{Change, ClientId, Endpoint, Input, Message, NodeId, wire};

use crate::Result;

enum Frame {
    Message { from: Endpoint, bytes: Vec<u8> },
    Change(Vec<u8>),
}

#[derive(Clone, Default)]
pub struct Network(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    inboxes: BTreeMap<Endpoint, Sender<Frame>>,
    /// The settings with which each running node has connected.
    greetings: BTreeMap<NodeId, Vec<u8>>,
    /// Service discovery. Across machines, these lists must be durable.
    nodes: BTreeSet<NodeId>,
    removed: BTreeSet<NodeId>,
}

/// The connection of one node or client.
pub struct Socket {
    endpoint: Endpoint,
    inbox: Receiver<Frame>,
    pub network: Network,
}

/// The socket was disconnected, so its owner stops.
pub struct Closed;

impl Network {
    /// Lists a node in service discovery, for good.
    pub fn register(&self, node: NodeId) {
        self.state().nodes.insert(node);
    }

    /// Every node that was ever registered.
    pub fn nodes(&self) -> Vec<NodeId> {
        self.state().nodes.iter().copied().collect()
    }

    /// The nodes that can be asked for the ring. A removed one may not know of its removal.
    pub fn contacts(&self) -> Vec<NodeId> {
        let state = self.state();
        state.nodes.difference(&state.removed).copied().collect()
    }

    /// Connects a node, unless its settings differ from those of a running one.
    pub fn connect_node(&self, node: NodeId, settings: &ClusterSettings) -> Result<Socket> {
        let mut state = self.state();
        for (peer, greeting) in &state.greetings {
            let theirs = wire::read(greeting).ok_or("a malformed greeting")?;
            settings.check(&theirs).map_err(|error| format!("{peer} refuses {node}: {error}"))?;
        }
        let socket = self.connect(&mut state, node.into())?;
        state.greetings.insert(node, wire::bytes(settings));
        state.nodes.insert(node);
        Ok(socket)
    }

    pub fn connect_client(&self, client: ClientId) -> Result<Socket> {
        self.connect(&mut self.state(), client.into())
    }

    fn connect(&self, state: &mut State, endpoint: Endpoint) -> Result<Socket> {
        if state.inboxes.contains_key(&endpoint) {
            return Err(format!("{endpoint} is already connected; use another ID").into());
        }
        let (sender, inbox) = mpsc::channel();
        state.inboxes.insert(endpoint, sender);
        Ok(Socket { endpoint, inbox, network: self.clone() })
    }

    pub fn disconnect(&self, endpoint: Endpoint) {
        let mut state = self.state();
        state.inboxes.remove(&endpoint);
        state.greetings.retain(|node, _| endpoint != (*node).into());
    }

    /// Sends an administrator's order to a node.
    pub fn order(&self, node: NodeId, change: &Change) {
        self.state().removed.retain(|node| Some(*node) != change.joiner());
        self.state().removed.extend(change.dead_node());
        self.deliver(node.into(), Frame::Change(wire::bytes(change)));
    }

    /// A frame for an endpoint that is down is lost, and its sender is not told.
    fn deliver(&self, to: Endpoint, frame: Frame) {
        if let Some(inbox) = self.state().inboxes.get(&to) {
            let _ = inbox.send(frame);
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().expect("no thread panics while it holds the lock")
    }
}

impl Socket {
    pub fn send(&self, to: Endpoint, message: &Message) {
        let bytes = wire::bytes(message);
        self.network.deliver(to, Frame::Message { from: self.endpoint, bytes });
    }

    /// Waits for the next frame. A malformed one is dropped, like a lost one.
    pub fn receive(&self, timeout: Duration) -> std::result::Result<Option<Input>, Closed> {
        match self.inbox.recv_timeout(timeout) {
            Ok(Frame::Message { from, bytes }) => {
                Ok(wire::read(&bytes).map(|message| Input::Received { from, message }))
            }
            Ok(Frame::Change(bytes)) => Ok(wire::read(&bytes).map(Input::Told)),
            Err(mpsc::RecvTimeoutError::Timeout) => Ok(None),
            Err(mpsc::RecvTimeoutError::Disconnected) => Err(Closed),
        }
    }
}

impl Drop for Socket {
    fn drop(&mut self) {
        self.network.disconnect(self.endpoint);
    }
}
