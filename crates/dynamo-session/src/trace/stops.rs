//! Where playback stops. Each function is one case of "when is this over?", and they differ on
//! purpose: a step ends at its still picture, while a command's result also waits for recovery.

mod awaited;
mod effects;
pub(crate) mod script;

use dynamo_analysis::causality::Question;
use dynamo_analysis::condition::{is_delayed, settling};
use dynamo_analysis::overview::Mode;
use dynamo_core::{ClientId, Duration};
use dynamo_explain::steps::{RunStep, explanation};
use dynamo_lessons::{Act, End, Event, Lesson, ViewOption};
use dynamo_sim::trace::{Access, EventId};
use dynamo_sim::{Moment, Run, Time, View, hold};

use crate::trace::rerouted;
use crate::trace::shared::SharedRun;
pub(crate) use awaited::Awaited;
pub(crate) use effects::{LONGEST, instant};
use effects::{QUIET, first, follow_requests, hides_data_loss, last_step, repaired};

/// The longest wait for hinted handoff and the failure detector after a recovery.
const RECOVERY: Duration = Duration::seconds(15);
/// Resuming plays at least this long, so that it always gets somewhere.
const SHORTEST_RESUME: Duration = Duration::millis(20);
/// A shown solution plays on for as long as its effects follow each other this closely.
const SOLUTION_SETTLES: Duration = Duration::seconds(3);
/// A membership change plays in about the time of this many events.
const CHANGE_EVENTS: f64 = 15.0;
/// How many times faster than a single request the stages of a compound action play.
const COMPOUND_PACE: f64 = 3.0;

/// The moment to which playback runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Stop {
    /// What it waits for. Nothing, if it is not the result of a command.
    pub awaited: Awaited,
    /// When all requests have their response.
    pub response: Moment,
    /// When all effects are over: replicas are written, hints are delivered, keys have moved.
    pub end: Moment,
    /// How many times faster than usual it plays.
    pub pace: f64,
}

impl Stop {
    /// A given moment.
    pub fn at(moment: Moment) -> Stop {
        Stop { awaited: Awaited::default(), response: moment, end: moment, pace: 1.0 }
    }

    /// The awaited results after `from`. Simulates as far as needed.
    pub fn result(run: &mut SharedRun, from: Moment, awaited: Awaited) -> Stop {
        let (response, mut end) = follow_requests(run, from, &awaited.requests);
        let early = match awaited.release {
            true => written(run, from),
            false => in_race(run, from, response).or_else(|| {
                is_needless_hint_left(run, end, &awaited)
                    .then(|| behind(response))
                    .filter(|_| response > from)
            }),
        };
        if let Some(end) = early.filter(|_| awaited.is_only_requests()) {
            return Stop { awaited, response, end, pace: 1.0 };
        }
        if let Some(node) = awaited.repair {
            end = end.max(repaired(run, from, node));
        }
        if awaited.recovery {
            let recovered = first(run, from, RECOVERY, &|view| !settling::is_recovering(view));
            if !hides_data_loss(run, from, recovered) {
                end = end.max(recovered);
            }
        }
        if let Some(changes) = awaited.changes {
            let is_over = |view: &View| {
                let is_complete = !settling::is_changing(view) && !settling::has_moved_keys(view);
                view.newest().history.len() >= changes
                    && (is_complete || settling::is_stalled(view))
            };
            end = end.max(first(run, from, LONGEST, &is_over));
        }
        end = last_step(run, end);
        end = if end > from { behind(end) } else { end };
        end = first(run, end, QUIET, &|view| !settling::is_writing(view));
        let events = |until| run.index().told.partition_point(|moment| *moment <= until);
        let events = (events(end) - events(from)) as f64;
        let pace = awaited.changes.map_or(1.0, |_| (events / CHANGE_EVENTS).max(1.0));
        Stop { awaited, response, end, pace }
    }

    /// The end of the step in which a condition comes to hold.
    pub fn once(run: &mut SharedRun, from: Moment, holds: &dyn Fn(&View) -> bool) -> Stop {
        let reached = first(run, from, LONGEST, holds);
        Stop::at(behind(last_step(run, reached)))
    }

    /// This stop at the pace of a stage of a compound action.
    pub(crate) fn hurried(self) -> Stop {
        Stop { pace: self.pace.max(COMPOUND_PACE), ..self }
    }

    /// Whether it includes a membership change.
    pub(crate) fn changes_membership(&self) -> bool {
        self.awaited.changes.is_some()
    }

    /// The end of everything that is unfinished at a moment.
    pub(crate) fn unfinished(run: &mut SharedRun, now: Moment) -> Stop {
        *run = run.clone().known_to(now.time);
        let awaited = Awaited::unfinished(&run.get().view_at(now));
        Stop::result(run, now, awaited)
    }

    /// The end of everything that is unfinished, but at least `SHORTEST_RESUME` ahead: the tour's
    /// button always has to move on.
    pub fn resumed(run: &mut SharedRun, now: Moment) -> Stop {
        let stop = Stop::unfinished(run, now);
        Stop { end: stop.end.max(Moment::at(now.time + SHORTEST_RESUME)), ..stop }
    }

    /// This stop, moved before the script's next command, which would replace the user's result.
    pub(crate) fn before_next_command(self, run: &SharedRun, now: Moment) -> Stop {
        let (acts, run) = (&run.index().acts, run.get());
        let mut times = acts.iter().filter_map(|id| Some(run.trace().get(*id)?.moment.time));
        let Some(next) = times.find(|time| *time > now.time) else { return self };
        let before = Moment::at(Time(next.as_micros() - 1));
        Stop { end: self.end.min(before.max(self.response)), ..self }
    }
}

/// Just after a moment, so that a command which the user gives there is not part of its picture.
fn behind(moment: Moment) -> Moment {
    if moment.after > 0 { Moment::at(moment.time + Duration::micros(1)) } else { moment }
}

/// While a message is held, a request ends at its response, before read repair or a hint hides the
/// race.
fn in_race(run: &SharedRun, from: Moment, response: Moment) -> Option<Moment> {
    hold::held(&run.get().view_at(response)).next()?;
    Some(if response > from { behind(response) } else { from })
}

/// Whether gets have left a hint for a slow replica that lacks nothing. Its handoff would replace
/// their result, and seem to repair something.
fn is_needless_hint_left(run: &SharedRun, end: Moment, awaited: &Awaited) -> bool {
    let view = run.get().view_at(end);
    let mut requests = awaited.requests.iter().filter_map(|it| view.requests.get(it));
    let mut hints = view.nodes.values().flat_map(|it| it.hints());
    requests.all(|it| matches!(it.started.access, Access::Get { .. }))
        && hints.any(|(owner, key, hint)| {
            let has_it = |node| {
                view.nodes
                    .get(&node)
                    .and_then(|it| it.replica(key))
                    .is_some_and(|it| it.includes(hint))
            };
            view.nodes.get(&owner).is_some_and(|state| is_delayed(state))
                && view.primaries(key).into_iter().all(has_it)
        })
}

/// A released write ends on its disk. A read repair that follows would seem to have brought it.
fn written(run: &SharedRun, from: Moment) -> Option<Moment> {
    let view = run.get().view_at(from);
    let queued = view.nodes.values().flat_map(|it| it.disk_queue.values());
    queued.map(|(.., due)| Moment::at(*due + Duration::micros(1))).max()
}

/// When a client has the response to the last request that the script gave it.
pub(crate) fn response(run: &SharedRun, view: &View, client: ClientId) -> Moment {
    let own =
        view.under_way.iter().filter(|it| it.client == client && run.index().is_scripted(**it));
    match &own.copied().collect::<Vec<_>>()[..] {
        [] => view.moment,
        own => behind(follow_requests(&mut run.clone(), view.moment, own).0),
    }
}

/// The still picture of a step.
pub(crate) fn step(run: &SharedRun, step: &RunStep) -> Moment {
    run.index().steps.rest(step)
}

/// For each step of a lesson, the moment at which it is over and the event that it waits for.
pub(crate) fn lesson(lesson: &Lesson) -> Vec<(Moment, Option<EventId>)> {
    let shared = SharedRun::new(Run::new(lesson.script.clone()));
    let (mut count, mut last, mut event) = (0, shared.start(), None);
    let run = shared.get();
    let places = lesson.steps.iter().enumerate().map(|(index, step)| match &step.act {
        &Act::Until(End::Time(stop)) => {
            (count, last, event) = (run.trace().count_until(stop), stop.max(last), None);
            (last, None)
        }
        Act::Until(End::Event(awaited)) => {
            let mut id = awaited.first(run.trace(), count);
            // All keys shows what a change has moved, which is complete only later.
            let is_change = matches!(awaited, Event::Fact(it) if it.fact == "change-in-effect");
            let all_keys = ViewOption::Mode(Mode::Keys);
            if is_change && lesson.view_at(index).is_some_and(|it| it.options.contains(&all_keys)) {
                id = id.and_then(|it| shared.index().chronicle.end_of_change(it)).or(id);
            }
            let visible = |id| Some((id, shared.index().steps.visible(run.trace(), id)?));
            if let Some((id, moment)) = id.and_then(visible) {
                (count, last) = (id.0 as usize + 1, moment.max(last));
            } else if let Some((_, moment)) = rerouted::first(&run).and_then(visible) {
                // The event belonged to the earlier forwarding rule. This shows what happens instead.
                last = moment.max(last);
            }
            event = id.filter(|_| !is_change);
            (last, id)
        }
        Act::Goal(goal) => {
            let start = goal.from.max(last);
            if let Some(stop) = goal.until {
                (count, last, event) = (run.trace().count_until(stop), stop.max(last), None);
            }
            (start, None)
        }
        Act::Read => (last, event),
    });
    places.collect()
}

/// The end of an exercise's solution, which has reached its goal at this moment.
pub(crate) fn solution(run: &SharedRun, reached: Moment) -> Moment {
    run.index().steps.result(reached, SOLUTION_SETTLES)
}

/// The moment that an explanation is about.
pub(crate) fn explanation(run: &SharedRun, question: &Question) -> Option<Moment> {
    let moment = explanation::moment(&run.get(), run.index().steps.all(), question)?;
    Some(moment.max(run.start()))
}

/// The end of the run, if playback reaches it between two times: the script's horizon, unless
/// playback goes on beyond it, or else the limit of a run's length.
pub(crate) fn end_of_run(run: &SharedRun, from: Time, to: Time, goes_on: bool) -> Option<Time> {
    let horizon = Some(run.horizon()).filter(|horizon| !goes_on && from < *horizon);
    horizon.into_iter().chain([run.limit()]).find(|end| to >= *end)
}

/// Whether a request still has effects after the moment of a view, such as a write to a fallback.
pub(crate) fn has_open_requests(run: &SharedRun, view: &View) -> bool {
    let requests = Awaited::unfinished(view).requests;
    follow_requests(&mut run.clone(), view.moment, &requests).1 > view.moment
}
