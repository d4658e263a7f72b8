//! "Show me": the commands that make a risk happen in the user's own run.
//!
//! c1 writes, through the key's first replica. c2 is the client that reads or writes against it.

mod failures;

use dynamo_analysis::replicas::merged;
use dynamo_core::message::MessageKind;
use dynamo_core::{ClientId, Duration, Endpoint, Key, NodeId, RequestId, Value};
use dynamo_sim::hold::HOLD;
use dynamo_sim::script::{ContextChoice, Cut, MessageFault, MessageRef, OperationKind};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Command, Moment, Run, View};

use super::mending::mend;
use super::rehearsal::{Intercept, Rehearsal};
use super::{Answers, Conflict, Quorums, Risk, Staleness};

const WRITER: ClientId = ClientId(1);
const OTHER: ClientId = ClientId(2);
/// Between two steps: long enough for late replies and read repair.
const PAUSE: Duration = Duration::millis(40);
/// Between the steps of a race.
const AT_ONCE: Duration = Duration::millis(1);
/// A race can be lost to the latencies that are drawn, so it is tried with this many sets of them.
const ATTEMPTS: u32 = 24;
const UNDISTURBED: Intercept = &|_| None;

/// Commands to add to a run, and where their result is seen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Demonstration {
    /// In order, with numbered requests. The first ones mend open faults.
    pub commands: Vec<(Moment, Command)>,
    /// Where playback should stop.
    pub end: Moment,
}

/// Makes a risk happen to a key after `start`, with these two different values. `None` if it cannot
/// happen, or if the simulation did not have the result.
pub fn demonstrate(
    run: &Run,
    start: Moment,
    risk: Risk,
    key: &Key,
    values: &[Value; 2],
) -> Option<Demonstration> {
    let mut mended = Rehearsal::new(run, start);
    mend(&mut mended);
    let answers = Answers::of(&run.script().setup, mended.view())?;
    let list = mended.view().newest().ring.preference(key, answers.quorums.n);
    let (replicas, others, quorums) = (list.primaries(), list.others(), answers.quorums);
    let attempts = match risk {
        _ if !answers.is_possible(risk) => 0,
        // A get may miss its deadline only with an unusually slow round trip.
        Risk::FailedGet => 4 * ATTEMPTS,
        _ => ATTEMPTS,
    };
    for attempt in 0..attempts {
        let mut rehearsal = mended.clone();
        rehearsal.skipped = if risk == Risk::FailedGet { attempt } else { attempt / 2 };
        // A node that lost its disk needs gossip before it serves, which no view shows.
        rehearsal.wait(Duration::millis(u64::from(attempt % ATTEMPTS / 4) * 1_000));
        let mut scene = Scene { rehearsal, key, values, replicas, others, quorums };
        let shown = match risk {
            Risk::StaleRead => scene.stale_read(answers.stale_read?, attempt % 2 == 1),
            Risk::ReadGoesBack => scene.read_goes_back(),
            Risk::FailedGet => scene.failed_get(answers.failed_get?),
            Risk::Partition => scene.small_side(),
            Risk::LostWrite if answers.lost_write == Some(0) => scene.overwritten(answers.conflict),
            Risk::LostWrite => scene.lost_write(answers.lost_write?),
            Risk::FailedPut => scene.failed_put(answers.failed_put?),
            Risk::Conflict => scene.conflict(answers.conflict?),
        };
        if shown == Some(true) && !scene.rehearsal.has_refusal() {
            let end = scene.rehearsal.now();
            return Some(Demonstration { commands: scene.rehearsal.commands, end });
        }
    }
    None
}

/// One attempt. Each demonstration returns whether it had its result.
struct Scene<'a> {
    rehearsal: Rehearsal<'a>,
    key: &'a Key,
    values: &'a [Value; 2],
    replicas: &'a [NodeId],
    /// The rest of the preference list.
    others: &'a [NodeId],
    quorums: Quorums,
}

impl Scene<'_> {
    /// Stores an old value, which says more than "not found". Returns the index of an unused one.
    fn prepare(&mut self) -> Option<usize> {
        let is_new = merged(self.rehearsal.view(), self.key).is_empty();
        if is_new {
            let first = self.put(WRITER, 0, self.replicas[0]);
            self.confirm(first, UNDISTURBED)?;
            self.rehearsal.wait(PAUSE);
        }
        self.catch_up(&[WRITER])?;
        Some(is_new.into())
    }

    fn stale_read(&mut self, staleness: Staleness, holds_reads: bool) -> Option<bool> {
        let value = self.prepare()?;
        let (put, ended) = match staleness {
            Staleness::SlowMessages => self.outrun_write(value, holds_reads)?,
            Staleness::Fallbacks => self.split_quorums(value)?,
            Staleness::Handoff => self.race_handoff(value)?,
            Staleness::Never => return None,
        };
        Some(!returned(&ended)?.contains(&put))
    }

    /// Holds the writes to R replicas, and gets through one of them. The other replicas may reply
    /// first, unless their reads are held too.
    fn outrun_write(&mut self, value: usize, holds_reads: bool) -> Option<(RequestId, Ended)> {
        let (fresh, stale) = self.replicas.split_at((self.quorums.n - self.quorums.r).into());
        let put = self.put(WRITER, value, fresh[0]);
        self.confirm(put, &|it| (is_write(it, put) && is_to(it, stale)).then_some(HOLD))?;
        self.rehearsal.wait(AT_ONCE);
        let get = self.get(OTHER, *stale.last()?);
        let is_read = |it: &MessageRef| it.request == get && it.kind == MessageKind::Read;
        let hold =
            |it: &MessageRef| (holds_reads && is_read(it) && is_to(it, fresh)).then_some(HOLD);
        let ended = self.rehearsal.result(get, &hold)?;
        // The last picture must show the cause, so read repair may not have hidden it.
        stale.iter().all(|it| !self.stores(*it, put)).then_some((put, ended))
    }

    /// Partitions the cluster, so that fallbacks complete a quorum on each side.
    fn split_quorums(&mut self, value: usize) -> Option<(RequestId, Ended)> {
        let Quorums { n, r, .. } = self.quorums;
        // The put keeps at least one replica, so with R = N the get needs the first fallback.
        let (near, far) = self.replicas.split_at((n - r).max(1).into());
        let (far_fallback, near_fallbacks) = self.others.split_at(usize::from(r == n));
        let (near, far) = ([near, near_fallbacks].concat(), [far, far_fallback].concat());
        let side = |nodes, client: ClientId| [endpoints(nodes), [client.into()].into()].concat();
        self.partition(side(&near, WRITER), side(&far, OTHER));
        let put = self.put(WRITER, value, near[0]);
        self.confirm(put, UNDISTURBED)?;
        self.rehearsal.wait(PAUSE);
        let get = self.get(OTHER, far[0]);
        Some((put, self.rehearsal.result(get, UNDISTURBED)?))
    }

    /// Lets every fallback confirm the put. Their hints reach the other replicas just after those
    /// have replied to the get, and are deleted before the get asks the fallbacks.
    fn race_handoff(&mut self, value: usize) -> Option<(RequestId, Ended)> {
        let (near, far) = self.replicas.split_at((self.quorums.w - self.quorums.fallbacks).into());
        let (key, fallbacks) = (self.key, self.others);
        let handoffs = Cut::OneWay(endpoints(fallbacks), endpoints(far));
        self.rehearsal.give(Command::Clog(handoffs.clone()));
        self.partition(endpoints(near), endpoints(far));
        let put = self.put(WRITER, value, near[0]);
        self.confirm(put, UNDISTURBED)?;
        let is_offering = |view: &View, node: NodeId| {
            let mut sent = view.flights.values().filter(|it| it.name.from == node.into());
            sent.any(|it| it.name.kind == MessageKind::Write && it.message.key() == Some(key))
        };
        self.rehearsal
            .until(UNDISTURBED, &|view| fallbacks.iter().all(|it| is_offering(view, *it)))?;
        self.rehearsal.wait(PAUSE);
        let get = self.get(OTHER, far[0]);
        self.rehearsal.until(UNDISTURBED, &|view| {
            let Some(get) = view.requests.get(&get) else { return false };
            get.coordinator.is_some() && far[1..].iter().all(|it| get.answered.contains(it))
        })?;
        self.rehearsal.wait(AT_ONCE);
        self.rehearsal.give(Command::HealLinks(handoffs));
        Some((put, self.rehearsal.result(get, UNDISTURBED)?))
    }

    /// Only the replicas that confirm a put receive it, and then they lose their disks.
    fn lost_write(&mut self, disks: u8) -> Option<bool> {
        self.catch_up(&[WRITER])?;
        let holders = &self.replicas[..disks.into()];
        let put = self.put(WRITER, 0, holders[0]);
        let is_copy = |it: &MessageRef| is_write(it, put) && !is_to(it, holders);
        self.confirm(put, &|it| is_copy(it).then_some(MessageFault::Lose))?;
        self.rehearsal.wait(AT_ONCE);
        for node in holders {
            self.rehearsal.give(Command::Wipe(*node));
        }
        self.rehearsal.wait(Duration::ZERO);
        let view = self.rehearsal.view();
        let is_on_its_way = view
            .flights
            .values()
            .any(|it| it.name.kind == MessageKind::Write && it.message.key() == Some(self.key));
        Some(!is_on_its_way && merged(view, self.key).dot_of(put).is_none())
    }

    /// Loses a confirmed put to a clock that is behind, or to the plain vector clock of a later put
    /// through the same coordinator.
    fn overwritten(&mut self, conflict: Option<Conflict>) -> Option<bool> {
        self.catch_up(&[WRITER, OTHER])?;
        let node = self.replicas[0];
        // The clock must not be set to before the start of the run.
        self.rehearsal.wait(Duration::millis(500));
        let first = self.put(WRITER, 0, node);
        self.confirm(first, UNDISTURBED)?;
        self.rehearsal.wait(PAUSE);
        let has_timestamps = conflict == Some(Conflict::OneDiscarded);
        if has_timestamps {
            self.rehearsal.give(format!("clock {node} -500ms").parse().ok()?);
            self.rehearsal.wait(AT_ONCE);
        }
        let second = self.put(OTHER, 1, node);
        self.confirm(second, UNDISTURBED)?;
        self.rehearsal.wait(PAUSE);
        let lost = if has_timestamps { second } else { first };
        Some(merged(self.rehearsal.view(), self.key).dot_of(lost).is_none())
    }

    /// Two clients that have read the same version put at the same time.
    fn conflict(&mut self, conflict: Conflict) -> Option<bool> {
        self.catch_up(&[WRITER, OTHER])?;
        let (first, last) = (self.replicas[0], *self.replicas.last()?);
        let earlier = self.put(WRITER, 0, first);
        if conflict == Conflict::OneDiscarded {
            // The page shows timestamps in milliseconds, and the later one has to look later.
            self.rehearsal.until(UNDISTURBED, &|view| {
                view.requests.get(&earlier).is_some_and(|it| it.dot.is_some())
            })?;
            self.rehearsal.wait(AT_ONCE);
        }
        let puts = [earlier, self.put(OTHER, 1, last)];
        for put in puts {
            self.confirm(put, UNDISTURBED)?;
        }
        self.rehearsal.wait(PAUSE);
        let get = self.get(WRITER, first);
        let found = returned(&self.rehearsal.result(get, UNDISTURBED)?)?;
        let kept = puts.iter().filter(|put| found.contains(put)).count();
        Some(kept == if conflict == Conflict::Siblings { 2 } else { 1 })
    }

    /// Has clients read the key unless they know its versions, so that their puts replace those.
    fn catch_up(&mut self, clients: &[ClientId]) -> Option<()> {
        let current = merged(self.rehearsal.view(), self.key);
        let has_all = |view: &View, node: &NodeId| {
            let replica = view.nodes.get(node).and_then(|it| it.replica(self.key));
            replica.is_some_and(|it| it.includes(&current))
        };
        let view = self.rehearsal.view();
        let via = *self.replicas.iter().find(|it| has_all(view, it)).unwrap_or(&self.replicas[0]);
        let mut gets = Vec::new();
        for client in clients {
            let held =
                self.rehearsal.view().clients.get(client).and_then(|it| it.held.get(self.key));
            let is_known = |put| held.is_some_and(|it| it.contains(&put));
            if !current.siblings().all(|(_, sibling)| is_known(sibling.request)) {
                gets.push(self.get(*client, via));
            }
        }
        for get in &gets {
            self.rehearsal.result(*get, UNDISTURBED)?;
        }
        if !gets.is_empty() {
            self.rehearsal.wait(PAUSE);
        }
        Some(())
    }

    fn partition(&mut self, one: Vec<Endpoint>, other: Vec<Endpoint>) {
        self.rehearsal.give(Command::Cut(Cut::Groups([one, other].into())));
        self.rehearsal.wait(PAUSE);
    }

    fn put(&mut self, client: ClientId, value: usize, via: NodeId) -> RequestId {
        let (value, context) = (Some(self.values[value].clone()), ContextChoice::Held);
        self.rehearsal.send(client, OperationKind::Put { value, context }, self.key, via)
    }

    fn get(&mut self, client: ClientId, via: NodeId) -> RequestId {
        self.rehearsal.send(client, OperationKind::Get { not_found: None }, self.key, via)
    }

    /// Plays until a put is confirmed. `None` if it fails.
    fn confirm(&mut self, put: RequestId, intercept: Intercept) -> Option<()> {
        (self.rehearsal.result(put, intercept)? == Ended::Stored).then_some(())
    }

    fn stores(&self, node: NodeId, put: RequestId) -> bool {
        let replica = self.rehearsal.view().nodes.get(&node).and_then(|it| it.replica(self.key));
        replica.is_some_and(|it| it.dot_of(put).is_some())
    }
}

/// The puts whose versions a successful get returned.
fn returned(ended: &Ended) -> Option<Vec<RequestId>> {
    let Ended::Found { siblings } = ended else { return None };
    Some(siblings.iter().map(|it| it.request).collect())
}

fn is_write(message: &MessageRef, put: RequestId) -> bool {
    message.request == put && matches!(message.kind, MessageKind::Write | MessageKind::DurableWrite)
}

fn is_to(message: &MessageRef, nodes: &[NodeId]) -> bool {
    nodes.iter().any(|it| message.to == (*it).into())
}

fn endpoints(nodes: &[NodeId]) -> Vec<Endpoint> {
    nodes.iter().map(|it| (*it).into()).collect()
}
