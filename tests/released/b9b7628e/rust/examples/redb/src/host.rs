//! One process of a node: it executes the node's effects on a disk, a network and real timers.

use std::collections::{BTreeMap, VecDeque};
use std::path::Path;
use std::sync::mpsc::Sender;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use dynamo_core::byte_store::{ByteEngine, ByteStore};
use dynamo_core::{Boot, Effect, Effects, Input, LocalTime, Node, NodeId, Timer, wire};

use crate::network::{Closed, Network, Socket};
use crate::{RedbStore, Result, Settings, open_database};

const SETTINGS: &[u8] = b"cluster";

/// Dropping it is a crash: its timers and disk results never reach the next process.
pub struct Host {
    id: NodeId,
    node: Node,
    engine: ByteEngine<RedbStore>,
    socket: Socket,
    /// Messages and disk results, in the order in which they arrived.
    inputs: VecDeque<Input>,
    timers: BTreeMap<Timer, Instant>,
    log: Sender<String>,
}

/// The wall clock, whose origin all nodes share and no restart changes.
pub fn now() -> Result<LocalTime> {
    Ok(LocalTime(SystemTime::now().duration_since(UNIX_EPOCH)?.as_micros().try_into()?))
}

impl Host {
    pub fn start(
        id: NodeId,
        settings: &Settings,
        file: &Path,
        network: &Network,
        log: Sender<String>,
    ) -> Result<Host> {
        let (config, ring) = (&settings.config, settings.initial_ring()?);
        let boot = Boot { node: id, nonce: getrandom::u64()? };
        let node = Node::try_new(boot, config.clone().into(), ring.into())?;

        // The stored settings catch a change that is made while all nodes are down.
        let ours = node.cluster_settings();
        let store = RedbStore::new(open_database(file)?)?;
        let mut metadata = store.with_table("settings")?;
        if let Some(bytes) = metadata.get(SETTINGS)? {
            let stored = wire::read(&bytes).ok_or("the stored settings are unreadable")?;
            ours.check(&stored).map_err(|error| format!("{}: {error}", file.display()))?;
        }
        let socket = network.connect_node(id, &ours)?;
        metadata.put(SETTINGS, &wire::bytes(&ours))?;

        let engine = ByteEngine::open(config, boot, store)?;
        let first = match engine.history() {
            Some(history) => Input::Started { kept: Some(history.clone()) },
            None => Input::StartedEmpty { contacts: network.contacts() },
        };
        Ok(Host { id, node, engine, socket, inputs: [first].into(), timers: BTreeMap::new(), log })
    }

    /// Runs until the socket is closed or the disk fails. Messages, timers and disk results take
    /// turns, so that none can starve the others.
    pub fn run(mut self) -> Result<()> {
        loop {
            let next = self.timers.iter().map(|(timer, due)| (*due, *timer)).min();
            let wait = match next {
                Some((due, timer)) if due <= Instant::now() => {
                    self.fire(timer)?;
                    Duration::ZERO
                }
                _ if !self.inputs.is_empty() => Duration::ZERO,
                Some((due, _)) => due.saturating_duration_since(Instant::now()),
                None => Duration::MAX,
            };
            match self.socket.receive(wait) {
                Ok(input) => self.inputs.extend(input),
                Err(Closed) => return Ok(()),
            }
            if let Some(input) = self.inputs.pop_front() {
                self.step(input)?;
            }
        }
    }

    fn fire(&mut self, timer: Timer) -> Result<()> {
        self.timers.remove(&timer);
        if timer == Timer::Reap {
            self.node.discover(self.socket.network.nodes());
        }
        self.step(Input::Fired { timer, chance: getrandom::u64()? })
    }

    fn step(&mut self, input: Input) -> Result<()> {
        let (now, mut effects) = (now()?, Effects::default());
        self.node.step(now, input, &mut effects);
        for effect in effects.drain() {
            match effect {
                Effect::Send { to, message } => self.socket.send(to, &message),
                Effect::Disk { ticket, operation } => {
                    let outcome = self.engine.apply(now, operation)?;
                    self.inputs.push_back(Input::Done { ticket, outcome });
                }
                Effect::Arm { timer, after } => {
                    let due = Instant::now() + Duration::from_micros(after.as_micros());
                    self.timers.insert(timer, due);
                }
                Effect::Disarm { timer } => {
                    self.timers.remove(&timer);
                }
                Effect::Note(fact) => {
                    let mut line = format!("{} {}", self.id, fact.name());
                    line.extend(fact.fields().iter().map(|(name, it)| format!(" {name}={it}")));
                    let _ = self.log.send(line);
                }
            }
        }
        Ok(())
    }
}
