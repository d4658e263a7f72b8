//! A cluster in one program: each node has a thread and a file.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread::{self, JoinHandle};
use std::time::{self, Instant};

use dynamo_core::host::RequestIds;
use dynamo_core::{BadRing, Change, ClientId, Config, Duration, Member, NodeId, Ring, Strategy};

use crate::host::Host;
use crate::network::Network;
use crate::{Client, RedbStore, Result, open_database};

/// How long [`Cluster::wait_for`] waits.
const PATIENCE: time::Duration = time::Duration::from_secs(120);

/// What every node is started with.
#[derive(Clone)]
pub struct Settings {
    /// The members of the initial ring. Nodes that join later are never added here.
    pub founders: Vec<NodeId>,
    /// The settings of the protocol.
    pub config: Config,
}

impl Default for Settings {
    /// Five founders, and intervals for a disk on which a commit can take a tenth of a second.
    fn default() -> Self {
        let config = Config {
            answer_within: Duration::millis(500),
            stragglers: Duration::millis(200),
            deadline: Duration::seconds(3),
            foreground_target: Duration::millis(250),
            transfer_retry: Duration::seconds(1),
            // Each scan rereads every hint, also while its primary is down.
            hint_scan_every: Duration::seconds(10),
            exchange_every: Some(Duration::seconds(30)),
            // Far longer than any message waits in a queue, or a client retries.
            tombstone_life: Duration::seconds(600),
            ..Config::default()
        };
        Settings { founders: (1..=5).map(NodeId).collect(), config }
    }
}

impl Settings {
    /// The ring of the founders.
    pub fn initial_ring(&self) -> std::result::Result<Ring, BadRing> {
        let members: Vec<Member> = self.founders.iter().map(|node| (*node).into()).collect();
        Ring::new(&members, Strategy::EqualShares { partitions: 64 })
    }
}

/// Starts and stops nodes, and collects their protocol events.
pub struct Cluster {
    /// For the nodes that start from now on.
    pub settings: Settings,
    folder: PathBuf,
    network: Network,
    threads: BTreeMap<NodeId, JoinHandle<Result<()>>>,
    log: (Sender<String>, Receiver<String>),
    /// Events that `wait_for` has passed over.
    skipped: Vec<String>,
}

impl Cluster {
    /// Starts the founders in an empty folder, and waits until they serve requests.
    pub fn found(folder: &Path, settings: Settings) -> Result<Cluster> {
        let founders = settings.founders.clone();
        let mut cluster = Cluster {
            settings,
            folder: folder.into(),
            network: Network::default(),
            threads: BTreeMap::new(),
            log: mpsc::channel(),
            skipped: Vec::new(),
        };
        founders.iter().for_each(|node| cluster.network.register(*node));
        founders.iter().try_for_each(|node| cluster.start(*node))?;
        for node in founders {
            cluster.wait_for(&format!("{node} ring-fetched"))?;
        }
        Ok(cluster)
    }

    /// The database of a node.
    pub fn file(&self, node: NodeId) -> PathBuf {
        self.folder.join(format!("{node}.redb"))
    }

    /// Starts or restarts a node. A new one is no member until it is [ordered](Self::order) to join.
    pub fn start(&mut self, node: NodeId) -> Result<()> {
        let (settings, file) = (self.settings.clone(), self.file(node));
        let (network, log) = (self.network.clone(), self.log.0.clone());
        let (started, has_started) = mpsc::channel();
        // Without the feature `threads`, a node must be created on the thread that runs it.
        let thread = thread::spawn(move || {
            let host = Host::start(node, &settings, &file, &network, log)?;
            started.send(())?;
            host.run().inspect_err(|error| eprintln!("{node} has stopped: {error}"))
        });
        if has_started.recv().is_err() {
            return join(thread);
        }
        self.threads.insert(node, thread);
        Ok(())
    }

    /// Stops a node without warning it or its peers. Returns its error, if it had stopped by itself.
    pub fn stop(&mut self, node: NodeId) -> Result<()> {
        let thread = self.threads.remove(&node).ok_or_else(|| format!("{node} is not running"))?;
        self.network.disconnect(node.into());
        join(thread)
    }

    /// Orders a membership change through a member.
    pub fn order(&self, via: NodeId, change: &Change) {
        self.network.order(via, change);
    }

    /// Connects a client. Its request IDs continue from its last connection.
    pub fn client(&self, id: ClientId) -> Result<Client> {
        let socket = self.network.connect_client(id)?;
        let store = RedbStore::new(open_database(&self.folder.join(format!("{id}.redb")))?)?;
        // A forwarded request can take two deadlines.
        let timeout = 2 * time::Duration::from_micros(self.settings.config.deadline.as_micros());
        Ok(Client { ids: RequestIds::open(id, store)?, socket, timeout })
    }

    /// Takes the first event that contains this text, such as `n4 hint-kept for=n1 key=cart`.
    pub fn wait_for(&mut self, text: &str) -> Result<String> {
        if let Some(index) = self.skipped.iter().position(|event| event.contains(text)) {
            return Ok(self.skipped.remove(index));
        }
        let deadline = Instant::now() + PATIENCE;
        while let Some(left) = deadline.checked_duration_since(Instant::now()) {
            match self.log.1.recv_timeout(left) {
                Ok(event) if event.contains(text) => return Ok(event),
                event => self.skipped.extend(event),
            }
        }
        Err(format!("no node reported `{text}` within {PATIENCE:?}").into())
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        while let Some(&node) = self.threads.keys().next() {
            // The thread has printed its error.
            let _ = self.stop(node);
        }
    }
}

fn join(thread: JoinHandle<Result<()>>) -> Result<()> {
    thread.join().map_err(|_| "a node panicked")?
}
