//! The machine of a node: its process, its disk and its timers.

use std::collections::VecDeque;

use dynamo_core::collections::Map;
use dynamo_core::{Input, Timer};

use super::QueuedEvent;
use super::disk::Disk;
use super::event_queue::Handle;
use crate::machine::MachineState;
use crate::trace::EventId;

/// The machine of a node.
#[derive(Clone, Debug)]
pub(super) struct Host<A> {
    /// None while the node is down.
    pub process: Option<A>,
    /// How many processes have started.
    pub boots: u32,
    /// The boot whose identity the process has: its own, but on a cloned machine that of an earlier
    /// one.
    pub identity: u32,
    pub disk: Disk,
    /// What the disk has done and the process has not yet heard.
    pub answers: VecDeque<(EventId, Input)>,
    pub timers: Map<Timer, Handle>,
    /// How often each timer has fired: chance is drawn from it.
    pub firings: Map<Timer, u64>,
    pub machine: MachineState,
    /// Whether the process is fetching the ring. Until then, messages wait in its sockets, each for
    /// one deadline at most.
    pub is_fetching: bool,
    /// The events that wait until a paused process goes on.
    pub delayed: Vec<QueuedEvent>,
}

impl<A> Host<A> {
    /// A machine with an empty disk on which nothing runs.
    pub(crate) fn new() -> Self {
        Host {
            process: None,
            boots: 0,
            identity: 0,
            disk: Disk::default(),
            answers: VecDeque::new(),
            timers: Map::new(),
            firings: Map::new(),
            machine: MachineState::default(),
            is_fetching: false,
            delayed: Vec::new(),
        }
    }
}
