//! The run index: what the page reads from a trace, once, and extends when the run is played on. It
//! holds the log rows, the steps and the moments to stop at. Texts are made only
//! for rows that are shown.

mod keys;

use dynamo_analysis::letters::Letters;
use dynamo_analysis::network::partitions::Partitions;
use dynamo_analysis::overview::Chronicle;
use dynamo_analysis::pick::Pick;
use dynamo_core::{ClientId, Endpoint, Fact, Key, NodeId, Operation, Outcome, RequestId};
use dynamo_explain::phrases::Names;
use dynamo_explain::steps::Steps;
use dynamo_sim::history::admission::Admission;
use dynamo_sim::trace::{DiskFault, Ended, EventId, Record, Trace};
use dynamo_sim::transcript::{self, DotNames, RowFilter, TranscriptRow};
use dynamo_sim::{Command, Moment, Run, Time, TraceEvent};
use itertools::Itertools;

use dynamo_sim::trace::loads::{FIRST_WORKLOAD_KEY, Loads};
use keys::{Reader, operation_key};

/// The key in focus, or else the one that the form and a workload start with.
pub(crate) fn key_or_first(focus: Option<&Key>) -> Option<Key> {
    focus.cloned().or_else(|| Key::new(FIRST_WORKLOAD_KEY).ok())
}

/// What the page has read from a trace.
#[derive(Clone, Debug, Default)]
pub struct RunIndex {
    /// The records that have a row in the log, in order.
    rows: Vec<EventId>,
    /// The crashes and starts of nodes, and the hints that were stored and delivered, in order.
    pub outages: Vec<EventId>,
    /// The moments at which something visible happens, in order.
    pub told: Vec<Moment>,
    /// The steps and their captions.
    pub steps: Steps,
    /// What All keys and Gossip know of the past.
    pub chronicle: Chronicle,
    /// When nodes started after losing data, in order.
    pub lossy_starts: Vec<(Time, NodeId)>,
    /// The nodes that have lost data and not started since.
    damaged: Vec<NodeId>,
    /// The requests that the script names, in order. Requests of a workload get no captions.
    own: Vec<RequestId>,
    /// The partitions that have ended.
    pub partitions: Partitions,
    /// When workloads run.
    pub loads: Loads,
    /// Short names of all dots.
    pub names: DotNames,
    /// The keys that were read or written.
    pub keys: Vec<Key>,
    /// The records in which two nodes began to compare their trees, in order.
    pub exchanges: Vec<EventId>,
    /// The records after which other commands may be possible, in order.
    pub cluster_changes: Vec<EventId>,
    /// The records of script lines, applied or refused, in order.
    pub acts: Vec<EventId>,
    /// For each record in `acts`, how many moments had been told before it.
    told_before_acts: Vec<usize>,
    /// For each key, its puts in the order in which disks stored them, in all of the played run.
    minted: Vec<(Key, Vec<RequestId>)>,
    /// The clients that have sent requests, in order.
    pub clients: Vec<ClientId>,
    /// The key of each request, in the order of the requests.
    requests: Vec<(RequestId, Key)>,
    news: RowFilter,
    /// How many records it has read.
    read: usize,
    /// The time up to which the run has been played.
    pub known_until: Time,
    /// Whether the run has reached the maximum size of a run.
    pub full: bool,
    /// The work of the run up to there.
    pub(crate) work: u64,
}

/// A row of the log.
#[derive(Clone, Debug, PartialEq)]
pub struct LogRow {
    /// Its text.
    pub row: TranscriptRow,
    /// What a click on it selects.
    pub pick: Option<Pick>,
    /// Its style.
    pub style: RowStyle,
}

/// The style of a log row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowStyle {
    /// A command of the script.
    Act,
    /// A client's operation begins.
    Begin,
    /// A message.
    Message,
    /// A disk operation.
    Disk,
    /// A decision of a node.
    Decision,
    /// An operation ended well.
    Good,
    /// Something ended or went badly.
    Bad,
    /// An operation whose outcome is unknown.
    Unknown,
}

/// How many records are played and read at a time. The trace packs older records, so they are read
/// in small parts before that happens.
const PART: usize = 8_000;

impl RunIndex {
    /// The index of a run.
    pub fn of(run: &mut Run) -> Self {
        let mut index = RunIndex::default();
        index.read_on(run);
        index
    }

    /// Plays a run on to a time, and reads its records before they are packed.
    /// It stops early once [`Run::work`] has reached a total.
    pub fn follow(&mut self, run: &mut Run, time: Time, total: u64) {
        while !run.approach_within(time, PART, total) && run.work() < total {
            self.read_on(run);
        }
        self.read_on(run);
    }

    /// Reads the records that were added since the last call.
    pub(crate) fn read_on(&mut self, run: &mut Run) {
        if self.read == 0 {
            self.resume(run);
        }
        self.read_until(run, run.trace().len());
        self.known_until = run.known_until();
        self.full = run.is_full();
        self.work = run.work();
    }

    /// Continues with a run that begins with the records read so far.
    pub(crate) fn resume(&mut self, run: &Run) {
        let requests = run.script().lines.iter().filter_map(|line| line.command.request());
        self.own = requests.sorted_unstable().collect();
    }

    /// How many records it has read.
    pub fn records(&self) -> usize {
        self.read
    }

    /// Reads on up to this many records.
    pub(crate) fn read_until(&mut self, run: &mut Run, records: usize) {
        while self.read < records {
            let names = Names::of_setup(&run.script().setup);
            self.read_part(run.trace(), names, PART.min(records - self.read));
            run.tidy();
        }
    }

    fn read_part(&mut self, trace: &Trace, names: Names<'_>, count: usize) {
        for (id, record) in trace.iter_from(self.read).take(count) {
            self.loads.see(record);
            self.partitions.see(id, &record.event);
            if let TraceEvent::OperationStarted(started) = &record.event {
                self.learn(started.request, &started.key);
            }
            if let TraceEvent::Noted { fact: Fact::AntiEntropyStarted { .. }, .. } = &record.event {
                self.exchanges.push(id);
            }
            if let TraceEvent::CommandApplied { .. } | TraceEvent::CommandRefused { .. } =
                &record.event
            {
                self.acts.push(id);
                self.told_before_acts.push(self.told.len());
            }
            if Admission::depends_on(&record.event) {
                self.cluster_changes.push(id);
            }
            self.names.see(trace, record);
            self.chronicle.see(trace, id, record);
            self.see(trace, record);
            if self.news.has(trace, record) {
                self.rows.push(id);
            }
            self.follow_outages(id, record);
            let is_loaded = self.loads.at(record.moment).is_some();
            let is_visible =
                self.steps.see(trace, names, (id, record), is_loaded) || is_told(trace, record);
            if is_visible && self.told.last() != Some(&record.moment) {
                self.told.push(record.moment);
            }
            self.read += 1;
        }
    }

    /// Whether a request has its own line in the script, unlike those of a workload.
    pub fn is_scripted(&self, request: RequestId) -> bool {
        self.own.binary_search(&request).is_ok()
    }

    /// The key of a request.
    pub(crate) fn key_of(&self, request: RequestId) -> Option<&Key> {
        let at = self.requests.binary_search_by_key(&request, |(it, _)| *it).ok()?;
        Some(&self.requests[at].1)
    }

    /// The scripted requests of a client, in the order of their numbers.
    pub fn scripted_by(&self, client: ClientId) -> impl Iterator<Item = &RequestId> {
        self.own.iter().filter(move |it| it.client == client)
    }

    fn follow_outages(&mut self, id: EventId, record: &Record) {
        match &record.event {
            TraceEvent::DiskChanged {
                node,
                fault: DiskFault::Wiped | DiskFault::Restored | DiskFault::Outdated,
                slots,
            } if !slots.is_empty() => self.damaged.push(*node),
            TraceEvent::NodeStarted { boot } => {
                if self.damaged.contains(&boot.node) {
                    self.damaged.retain(|node| *node != boot.node);
                    self.lossy_starts.push((record.moment.time, boot.node));
                }
                self.outages.push(id);
            }
            TraceEvent::NodeCrashed { .. }
            | TraceEvent::Noted {
                fact: Fact::HintKept { .. } | Fact::HintDelivered { .. }, ..
            } => {
                self.outages.push(id);
            }
            _ => {}
        }
    }

    fn add_version(&mut self, key: &Key, put: RequestId) {
        let at = self.minted.binary_search_by(|(other, _)| other.cmp(key)).unwrap_or_else(|at| {
            self.minted.insert(at, (key.clone(), Vec::new()));
            at
        });
        let puts = &mut self.minted[at].1;
        if !puts.contains(&put) {
            puts.push(put);
        }
    }

    fn see(&mut self, trace: &Trace, record: &Record) {
        if let TraceEvent::DiskCompleted { asked, outcome: Outcome::Updated { .. }, .. } =
            &record.event
            && let Some(Operation::Update { slot, request, .. }) = trace.operation(*asked)
        {
            self.add_version(&slot.key, *request);
        } else if let TraceEvent::DiskChanged { fault: DiskFault::Finished, slots, .. } =
            &record.event
            && let [(slot, Some(versions))] = &slots[..]
        {
            versions.siblings().for_each(|(_, it)| self.add_version(&slot.key, it.request));
        }
    }

    /// The letters of a key's versions, including those stored after the current moment.
    pub fn letters(&self, key: Option<&Key>) -> Letters {
        Letters::among(key, self.puts(key))
    }

    /// The puts of a key in the order in which disks stored them, in all of the played run.
    pub fn puts(&self, key: Option<&Key>) -> &[RequestId] {
        let find = |key: &Key| self.minted.binary_search_by(|(of, _)| of.cmp(key)).ok();
        key.and_then(find).map(|at| &self.minted[at].1[..]).unwrap_or_default()
    }

    fn learn(&mut self, request: RequestId, key: &Key) {
        let at = self.requests.partition_point(|(other, _)| *other < request);
        self.requests.insert(at, (request, key.clone()));
        if let Err(at) = self.keys.binary_search(key) {
            self.keys.insert(at, key.clone());
        }
        if let Err(at) = self.clients.binary_search(&request.client) {
            self.clients.insert(at, request.client);
        }
    }

    /// The records up to and including a moment that have a row, in order.
    pub fn rows_until(&self, trace: &Trace, moment: Moment) -> &[EventId] {
        let known = trace.count_until(moment);
        &self.rows[..self.rows.partition_point(|id| (id.0 as usize) < known)]
    }

    /// Whether a record has a row.
    pub(crate) fn has_row(&self, id: EventId) -> bool {
        self.rows.binary_search(&id).is_ok()
    }

    /// The row of a record.
    pub fn row(&self, trace: &Trace, id: EventId) -> Option<LogRow> {
        let record = trace.get(id).filter(|_| self.has_row(id))?;
        let row = transcript::row(trace, &self.names, id)?;
        Some(LogRow { row, pick: pick(id, record), style: style(&record.event) })
    }

    /// Whether a row is about a key. Commands that concern no single key belong to every key.
    pub fn concerns(&self, trace: &Trace, id: EventId, key: &Key) -> bool {
        let Some(record) = trace.get(id) else { return false };
        let about = Reader { trace, index: self }.key(record);
        about.map_or(style(&record.event) == RowStyle::Act, |about| about == *key)
    }

    /// How many moments have been told at a moment since the script's last line took effect.
    pub(crate) fn told_since_act(&self, moment: Moment) -> usize {
        let told = self.told.partition_point(|it| *it <= moment);
        let acts = self.told_before_acts.partition_point(|before| *before < told);
        told - acts.checked_sub(1).map_or(0, |last| self.told_before_acts[last])
    }
}

fn pick(id: EventId, record: &Record) -> Option<Pick> {
    match &record.event {
        TraceEvent::CommandApplied { command, .. } | TraceEvent::CommandRefused { command, .. } => {
            command_pick(command)
        }
        TraceEvent::NodeStarted { boot } => Some(Pick::Node(boot.node)),
        TraceEvent::NodeCrashed { node } => Some(Pick::Node(*node)),
        TraceEvent::OperationStarted(started) => Some(Pick::Request(started.request)),
        TraceEvent::OperationEnded { request, .. }
        | TraceEvent::OperationRetried { request, .. } => Some(Pick::Request(*request)),
        TraceEvent::MessageSent { .. } | TraceEvent::MessageCopied { .. } => {
            Some(Pick::Message(id))
        }
        TraceEvent::MessageDelayed { sent, .. } | TraceEvent::MessageAltered { sent, .. } => {
            Some(Pick::Message(*sent))
        }
        TraceEvent::ClientNoted { client, .. } => Some(Pick::Client(*client)),
        TraceEvent::DiskCompleted { node, .. }
        | TraceEvent::DiskChanged { node, .. }
        | TraceEvent::DiskRecovered { node, .. }
        | TraceEvent::Noted { node, .. } => Some(Pick::Node(*node)),
        _ => None,
    }
}

/// Whether the stage shows an event. Background traffic without news is left out.
fn is_told(trace: &Trace, record: &Record) -> bool {
    match &record.event {
        TraceEvent::MessageSent { message, .. } => !message.is_background(),
        TraceEvent::MessageArrived { sent } | TraceEvent::MessageLost { sent, .. } => {
            trace.message(*sent).is_some_and(|(_, message)| !message.is_background())
        }
        TraceEvent::DiskCompleted { asked, .. } => {
            let operation = trace.operation(*asked);
            !matches!(operation, Some(Operation::Examine { .. } | Operation::ReadSlot { .. }))
                && operation.and_then(operation_key).is_some()
        }
        TraceEvent::NodeStarted { .. } => record.moment.time > Time::ZERO,
        TraceEvent::Noted { fact, .. } => !fact.is_background(),
        TraceEvent::DiskAsked { .. }
        | TraceEvent::DiskAnswered { .. }
        | TraceEvent::TimerArmed { .. }
        | TraceEvent::TimerDisarmed { .. }
        | TraceEvent::ClientTimerFired { .. }
        | TraceEvent::TimerFired { .. } => false,
        _ => true,
    }
}

fn command_pick(command: &Command) -> Option<Pick> {
    match command {
        Command::Operation(operation) => Some(Pick::Request(operation.request)),
        Command::Crash(node)
        | Command::Restart(node)
        | Command::Wipe(node)
        | Command::Rot(node, _)
        | Command::Misplace(node, ..)
        | Command::Machine(node, _)
        | Command::Repair(node)
        | Command::Gossip(node, _)
        | Command::Tear(node, _) => Some(Pick::Node(*node)),
        Command::Membership { change, .. } => change.node().map(Pick::Node),
        Command::Message(message, _) => Some(Pick::Request(message.request)),
        Command::Cut(_)
        | Command::Clog(_)
        | Command::HealLinks(_)
        | Command::Link(_)
        | Command::Workload(_)
        | Command::Heal
        | Command::Set(_)
        | Command::CrashZone(_)
        | Command::RestartZone(_) => None,
    }
}

fn style(event: &TraceEvent) -> RowStyle {
    match event {
        TraceEvent::CommandApplied { .. } => RowStyle::Act,
        TraceEvent::OperationStarted(_) | TraceEvent::OperationRetried { .. } => RowStyle::Begin,
        TraceEvent::OperationEnded { ended, .. } => match ended {
            Ended::Stored | Ended::Found { .. } => RowStyle::Good,
            Ended::Failed(_) => RowStyle::Bad,
            Ended::Unknown(_) => RowStyle::Unknown,
        },
        TraceEvent::CommandRefused { .. }
        | TraceEvent::NodeCrashed { .. }
        | TraceEvent::DiskChanged { .. } => RowStyle::Bad,
        TraceEvent::NodeStarted { .. } => RowStyle::Good,
        TraceEvent::Noted { fact, .. } | TraceEvent::ClientNoted { fact, .. } => {
            if fact.is_setback() { RowStyle::Bad } else { RowStyle::Decision }
        }
        TraceEvent::DiskCompleted { .. } | TraceEvent::DiskRecovered { .. } => RowStyle::Disk,
        _ => RowStyle::Message,
    }
}

/// The selection that stands for an endpoint.
pub fn endpoint_pick(endpoint: Endpoint) -> Pick {
    match endpoint {
        Endpoint::Node(node) => Pick::Node(node),
        Endpoint::Client(client) => Pick::Client(client),
    }
}

/// The clients that forms offer: the first three, and all others that the script uses.
pub fn clients(run: &Run) -> Vec<ClientId> {
    let acting = run.script().lines.iter().flat_map(|line| match &line.command {
        Command::Operation(operation) => vec![operation.request.client],
        Command::Workload(workload) => (1..=workload.clients).map(ClientId).collect(),
        _ => Vec::new(),
    });
    let in_zones = run.script().setup.client_zones.keys().copied();
    (1..=3).map(ClientId).chain(acting).chain(in_zones).sorted_unstable().dedup().collect()
}
