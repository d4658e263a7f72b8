//! How far playback runs after a command, so that the user sees its whole result.

use dynamo_core::{Duration, RequestId, Subject};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::trace::TraceEvent;
use dynamo_sim::{Command, Moment, View};

use crate::run::cluster;
use crate::run::shared::SharedRun;

/// The effects of a command are over after this long without another one.
const QUIET: Duration = Duration::seconds(1);
/// The longest wait for hinted handoff and the failure detector after a recovery.
const RECOVERY: Duration = Duration::seconds(15);
/// The time that a get needs, including its timeouts.
const GET: Duration = Duration::millis(300);
/// The longest wait for a response or a membership change.
const LONGEST: Duration = Duration::seconds(60);
/// The interval at which the state of the cluster is examined.
const POLL: Duration = Duration::millis(20);
/// A membership change plays in about the time of this many events.
const CHANGE_EVENTS: f64 = 15.0;
/// How many times faster than a single request the stages of a compound action play.
const COMPOUND_PACE: f64 = 3.0;

/// The results that playback waits for.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Awaited {
    requests: Vec<RequestId>,
    /// Whether nodes have become reachable again.
    recovery: bool,
    /// The number of membership changes that must have completed.
    changes: Option<usize>,
}

impl Awaited {
    /// Adds the result of a command that is given in this state. False for faults and settings,
    /// which take effect at once.
    pub fn add(&mut self, view: &View, command: &Command) -> bool {
        use Command::{Heal, HealLinks, Machine, Restart, RestartZone};
        let changes = view.newest().history.len();
        match command {
            Command::Operation(operation) => self.requests.push(operation.request),
            Command::Membership { .. } => self.changes = Some(changes + 1),
            Restart(_)
            | RestartZone(_)
            | Heal
            | HealLinks(_)
            | Machine(_, MachineFault::Resume | MachineFault::Free) => {
                self.recovery = true;
                // A membership change may have been waiting for these nodes.
                self.changes = self.changes.or(cluster::is_changing(view).then_some(changes));
            }
            _ => return false,
        }
        true
    }

    /// Everything that is unfinished in a state: its requests, a recovery and a membership change.
    pub fn unfinished(view: &View) -> Awaited {
        let requests = view.clients.keys().filter_map(|it| Some(view.requests.last_of(*it)?.0));
        let mut all = Awaited { requests: requests.collect(), ..Awaited::default() };
        all.add(view, &Command::Heal);
        all
    }

    /// Whether there is nothing to wait for.
    pub fn is_empty(&self) -> bool {
        *self == Awaited::default()
    }
}

/// The moments to which playback runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// What it waits for.
    pub awaited: Awaited,
    /// When all requests have their response.
    pub response: Moment,
    /// When all effects are over: replicas are written, hints are delivered, keys have moved.
    pub end: Moment,
    /// How many times faster than usual it plays.
    pub pace: f64,
}

impl Outcome {
    /// Playback to a given moment.
    pub fn at(moment: Moment) -> Outcome {
        Outcome { awaited: Awaited::default(), response: moment, end: moment, pace: 1.0 }
    }

    /// Finds the awaited results after `from`. Simulates as far as needed.
    pub fn of(run: &mut SharedRun, from: Moment, awaited: Awaited) -> Outcome {
        let (response, mut end) = follow_requests(run, from, &awaited.requests);
        if awaited.recovery {
            let recovered = first(run, from, RECOVERY, &|view| !cluster::is_recovering(view));
            if !hides_data_loss(run, from, recovered) {
                end = end.max(recovered);
            }
        }
        if let Some(changes) = awaited.changes {
            let is_over = |view: &View| {
                let is_complete = !cluster::is_changing(view) && !cluster::has_moved_keys(view);
                view.newest().history.len() >= changes
                    && (is_complete || !cluster::unreachable(view).is_empty())
            };
            end = end.max(first(run, from, LONGEST, &is_over));
        }
        end = last_step(run, end);
        // A command that the user gives in the pause must not be part of this picture.
        if end > from && end.after > 0 {
            end = Moment::at(end.time + Duration::micros(1));
        }
        end = first(run, end, QUIET, &|view| !cluster::is_writing(view));
        let events = |until| run.index().told.partition_point(|moment| *moment <= until);
        let events = (events(end) - events(from)) as f64;
        let pace = awaited.changes.map_or(1.0, |_| (events / CHANGE_EVENTS).max(1.0));
        Outcome { awaited, response, end, pace }
    }

    /// The same as a stage of a compound action.
    pub fn hurried(self) -> Outcome {
        Outcome { pace: self.pace.max(COMPOUND_PACE), ..self }
    }

    /// Whether it includes a membership change.
    pub fn changes_membership(&self) -> bool {
        self.awaited.changes.is_some()
    }
}

/// Whether a request still has effects after the moment of a view, such as a write to a fallback.
pub fn has_open_requests(run: &SharedRun, view: &View) -> bool {
    let requests = Awaited::unfinished(view).requests;
    follow_requests(&mut run.clone(), view.moment, &requests).1 > view.moment
}

/// The first moment at which a condition holds; `from` if it does not within the given time.
fn first(
    run: &mut SharedRun,
    from: Moment,
    within: Duration,
    holds: &dyn Fn(&View) -> bool,
) -> Moment {
    let (mut cursor, mut now) = (run.get().cursor(), from);
    while now.time <= (from.time + within).min(run.limit()) {
        cursor.seek(&run.get(), now);
        if holds(cursor.view()) {
            return now;
        }
        now = Moment::at(now.time + POLL);
        *run = run.clone().known_to(now.time);
    }
    from
}

/// When the requests have their responses, and when the last of their messages has been handled.
fn follow_requests(run: &mut SharedRun, from: Moment, requests: &[RequestId]) -> (Moment, Moment) {
    let (mut response, mut end) = (from, from);
    let view = run.get().view_at(from);
    let mut open = requests.iter().filter(|it| view.under_way.contains(it)).count();
    let is_awaited = |it: &Subject| matches!(it, Subject::Request(it) if requests.contains(it));
    let flights = view.flights.values().filter(|it| is_awaited(&it.name.subject));
    // The time until which something is known to be in flight or in a disk queue.
    let mut busy = flights.fold(from.time, |latest, it| latest.max(it.due));
    let (mut read, mut effects) = (run.events_at(from), Vec::new());
    loop {
        let simulated = run.get();
        let trace = simulated.trace();
        let is_over =
            |time, open, busy| time > from.time + LONGEST || (open == 0 && time > busy + QUIET);
        for (id, record) in trace.iter_from(read) {
            if is_over(record.moment.time, open, busy) {
                return (response, end);
            }
            let is_ours = |sent| trace.message(sent).is_some_and(|it| is_awaited(&it.0.subject));
            let follows = |cause| effects.binary_search(&cause).is_ok();
            match &record.event {
                TraceEvent::OperationEnded { request, .. } if requests.contains(request) => {
                    (response, open) = (record.moment, open.saturating_sub(1));
                }
                TraceEvent::MessageSent { due, .. } if is_ours(id) => busy = busy.max(*due),
                TraceEvent::MessageArrived { sent } | TraceEvent::MessageLost { sent, .. }
                    if is_ours(*sent) => {}
                TraceEvent::DiskAsked { due, .. } if record.cause.is_some_and(follows) => {
                    busy = busy.max(*due);
                }
                TraceEvent::DiskCompleted { asked, .. } if follows(*asked) => {}
                _ => continue,
            }
            effects.push(id);
            (end, busy) = (record.moment, busy.max(record.moment.time));
            // A heal or restart at the very moment of a loss would come first and save the message.
            if matches!(record.event, TraceEvent::MessageLost { .. }) {
                end = Moment::at(end.time + Duration::micros(1));
            }
        }
        read = trace.len();
        drop(simulated);
        let known = run.known_until();
        if known >= run.limit() || is_over(known, open, busy) {
            return (response, end);
        }
        *run = run.clone().known_to(known + Duration::micros(1));
    }
}

/// Whether a node has just restarted after losing data, and anti-entropy would repair it before
/// the user could get a key at `end`.
fn hides_data_loss(run: &mut SharedRun, from: Moment, end: Moment) -> bool {
    *run = run.clone().known_to(end.time + GET);
    let index = run.index();
    let starts =
        index.lossy_starts.iter().filter(|(at, _)| (*at..*at + QUIET).contains(&from.time));
    let mut repairs = index
        .steps
        .repairs()
        .iter()
        .filter(|it| it.moment > from && it.moment.time <= end.time + GET);
    repairs.any(|repair| starts.clone().any(|(_, node)| repair.nodes.contains(node)))
}

/// The end of the steps that follow a moment without a pause.
fn last_step(run: &mut SharedRun, mut end: Moment) -> Moment {
    loop {
        *run = run.clone().known_to(end.time + QUIET);
        match run.index().steps.result(end, QUIET) {
            later if later > end => end = later,
            _ => return end,
        }
    }
}
