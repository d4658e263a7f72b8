//! Follows the effects of commands through a run, which is simulated as far as that takes.

use dynamo_core::id::Subject;
use dynamo_core::{Duration, Fact, NodeId, RequestId};
use dynamo_sim::trace::Record;
use dynamo_sim::{Moment, TraceEvent, View, hold};

use crate::trace::shared::SharedRun;

/// The effects of a command are over after this long without another one.
pub(crate) const QUIET: Duration = Duration::seconds(1);
/// The longest wait for a response or a membership change.
pub(crate) const LONGEST: Duration = Duration::seconds(60);
/// The time that a get needs, including its timeouts.
const GET: Duration = Duration::millis(300);
/// The interval at which the state of the cluster is examined.
const POLL: Duration = Duration::millis(20);

/// The first moment at which a condition holds; `from` if it does not within the given time.
pub(crate) fn first(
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
pub(crate) fn follow_requests(
    run: &mut SharedRun,
    from: Moment,
    requests: &[RequestId],
) -> (Moment, Moment) {
    let (mut response, mut end) = (from, from);
    let view = run.get().view_at(from);
    let mut open = requests.iter().filter(|it| view.under_way.contains(it)).count();
    let is_awaited = |it: &Subject| matches!(it, Subject::Request(it) if requests.contains(it));
    let flights = view.flights.values().filter(|it| is_awaited(&it.name.subject));
    // The time until which something is known to be in flight or in a disk queue.
    let dues = flights.map(|it| it.due).filter(|due| !hold::is_held(*due));
    let mut busy = dues.fold(from.time, Ord::max);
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
                TraceEvent::MessageSent { due, .. } if hold::is_held(*due) => continue,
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
        if known < run.limit() && !is_over(known, open, busy) {
            *run = run.clone().known_to(known + Duration::micros(1));
        }
        // A run that a caller has borrowed gets no further either.
        if run.known_until() == known {
            return (response, end);
        }
    }
}

/// When a node ends the anti-entropy that it has been told to run; `from` if that takes too long.
pub(crate) fn repaired(run: &mut SharedRun, from: Moment, by: NodeId) -> Moment {
    *run = run.clone().known_to(from.time + QUIET);
    let (first, run) = (run.events_at(from), run.get());
    let end = run.trace().iter_from(first).find(|(_, record)| {
        matches!(record.event, TraceEvent::Noted { node, fact: Fact::RepairEnded { .. } } if node == by)
    });
    end.map_or(from, |(_, record)| record.moment)
}

/// Whether a node has just restarted after losing data, and anti-entropy would repair it before
/// the user could get a key at `end`.
pub(crate) fn hides_data_loss(run: &mut SharedRun, from: Moment, end: Moment) -> bool {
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
pub(crate) fn last_step(run: &mut SharedRun, mut end: Moment) -> Moment {
    loop {
        *run = run.clone().known_to(end.time + QUIET);
        match run.index().steps.result(end, QUIET) {
            later if later > end => end = later,
            _ => return end,
        }
    }
}

/// The moment after everything that follows from a line at the same instant, so that a person who
/// acts while playback is paused sees the effects.
pub(crate) fn instant(run: &SharedRun, line: usize, at: Moment) -> Moment {
    let (acts, run) = (&run.index().acts, run.get());
    let trace = run.trace();
    let applied = acts.iter().find_map(|id| match trace.get(*id)? {
        Record { event: TraceEvent::CommandApplied { line: index, .. }, moment, .. }
            if *index as usize == line =>
        {
            Some((*id, *moment))
        }
        _ => None,
    });
    let Some((first, moment)) = applied else { return at };
    let mut followers = vec![first];
    let mut place = at.max(moment);
    for (id, record) in trace.iter_from(first.0 as usize + 1) {
        if record.moment.time != at.time {
            break;
        }
        if record.cause.is_some_and(|cause| followers.contains(&cause)) {
            followers.push(id);
            place = place.max(record.moment);
        }
    }
    place
}
