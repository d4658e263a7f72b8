//! The order of a run's commands, steps and events.

use dynamo_core::{Duration, Key, RequestId};
use dynamo_explain::steps::{RunStep, StepKind, lines};
use dynamo_sim::script::settings::Settings;
use dynamo_sim::script::{Line, OperationCommand, Trigger};
use dynamo_sim::sliced::Slicer;
use dynamo_sim::trace::{EVENT_WORK, EventId};
use dynamo_sim::{Command, Moment, Script, Time, TraceEvent};

use crate::trace::preparation::{LongWork, result_of_work, spend};
use crate::trace::shared::SharedRun;
use crate::trace::stops::{self, Awaited, LONGEST, Stop};

/// What a request causes, such as a read repair, is usually over this long after it.
const AFTERMATH: Duration = Duration::seconds(2);

/// About the work of finding the result of one step, apart from simulating.
const RESULT_WORK: u64 = 100 * EVENT_WORK;

/// A direction in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// Later.
    Forward,
    /// Earlier.
    Back,
}

/// The first whole millisecond after a time.
pub(crate) fn next_millisecond(time: Time) -> Time {
    Time((time.0 / 1_000 + 1) * 1_000)
}

/// When the commands between two moments have had all their effects.
fn result(run: &SharedRun, from: Moment, until: Moment) -> Moment {
    let (mut awaited, mut last, mut view) = (Awaited::default(), from, None);
    let acts = &run.index().acts;
    let first = run.get().trace().count_before(from);
    for id in &acts[acts.partition_point(|id| (id.0 as usize) < first)..] {
        let run = run.get();
        let Some(record) = run.trace().get(*id).filter(|it| it.moment < until) else { break };
        if let TraceEvent::CommandApplied { command, .. } = &record.event {
            awaited.add(view.get_or_insert_with(|| run.view_at(record.moment)), command);
            last = record.moment;
        }
    }
    spend(RESULT_WORK);
    if awaited.is_empty() { last } else { Stop::result(&mut run.clone(), last, awaited).end }
}

/// The moment at which the script gives a step's first command.
pub(crate) fn start(run: &SharedRun, step: &RunStep) -> Option<Moment> {
    let run = run.get();
    let line = lines(run.trace(), step).next()?;
    moment(&run.script().lines[line])
}

/// The moment of a line, unless it waits for an event.
pub(crate) fn moment(line: &Line) -> Option<Moment> {
    if let Trigger::At(at) = line.trigger { Some(at) } else { None }
}

/// A script without the commands from a moment on. It ends when the others have had their results.
pub(crate) fn script_before(mut script: Script, cut: Moment) -> Script {
    script.lines.retain(|line| moment(line).is_none_or(|at| at < cut));
    // A step is known only once it is over, and the longest ends when its client gives up.
    let mut settings = Settings::of(&script.setup);
    let mut longest = patience(&settings);
    for line in &script.lines {
        settings.apply(&line.command);
        longest = longest.max(patience(&settings));
    }
    Script { until: Some(cut.time + longest + AFTERMATH), ..script }
}

/// How long a client waits for all of its attempts, or else how long playback would.
fn patience(settings: &Settings) -> Duration {
    let attempts = u64::from(settings.retries) + 1;
    Duration::micros(settings.client_timeout.as_micros().saturating_mul(attempts)).min(LONGEST)
}

/// The moment and the command of a line, unless it waits for an event.
pub(crate) fn timed(line: &Line) -> Option<(Moment, Command)> {
    Some((moment(line)?, line.command.clone()))
}

/// The moment of the script's last command.
pub(crate) fn last_command(run: &SharedRun) -> Moment {
    let last = run.index().acts.last().and_then(|id| Some(run.get().trace().get(*id)?.moment));
    last.unwrap_or_default()
}

/// Of the requests that are going on at a moment, the step that ends last.
pub(crate) fn open_request(run: &SharedRun, now: Moment) -> Option<&RunStep> {
    let steps = &run.index().steps;
    steps.all()[steps.over(now)..]
        .iter()
        .rfind(|it| it.kind == StepKind::Request && it.start <= now)
}

/// The start of the run, and of each step that waits for the results of those before it.
pub(crate) fn boundaries(run: &SharedRun) -> Vec<Moment> {
    let script = run.get().script().clone();
    let run = run.clone();
    let find = async move |slicer: &Slicer| {
        let index = run.index();
        let mut all = vec![Moment::default()];
        for (done, step) in index.steps.all().iter().enumerate() {
            let last = all[all.len() - 1];
            if let Some(start) = start(&run, step)
                && last.time < start.time
                && index.loads.at(Moment::at(Time(start.time.0 - 1))).is_none()
                && result(&run, last, start) <= start
            {
                all.push(start);
            }
            slicer.pause("Ordering the steps", done, index.steps.all().len()).await;
        }
        all
    };
    result_of_work(LongWork::Boundaries, script, find).unwrap_or_default()
}

/// The start of a step that an edit must keep behind the steps before it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Turn {
    pub at: Moment,
    /// Whether it has waited only for the clients' responses, and not for a hint or a late write.
    pub is_early: bool,
}

impl Turn {
    /// A turn that waits for all results.
    pub(crate) fn patient(at: Moment) -> Turn {
        Turn { at, is_early: false }
    }
}

/// The [`boundaries`], and the start of each other step that interrupts no request.
pub(crate) fn turns(run: &SharedRun) -> Vec<Turn> {
    let mut all: Vec<Turn> = boundaries(run).into_iter().map(Turn::patient).collect();
    let index = run.index();
    for at in index.steps.all().iter().filter_map(|step| start(run, step)) {
        if let Err(place) = all.binary_search_by_key(&at.time, |turn| turn.at.time)
            && index.loads.at(at).is_none()
            && !interrupts_request(run, at)
        {
            all.insert(place, Turn { at, is_early: true });
        }
    }
    all
}

/// Whether an earlier request is still going on at a moment.
pub(crate) fn interrupts_request(run: &SharedRun, at: Moment) -> bool {
    let steps = &run.index().steps;
    let unfinished = &steps.all()[steps.over(at)..];
    unfinished.iter().any(|step| step.kind == StepKind::Request && step.start.time < at.time)
}

/// When the commands between two boundaries have their results, if that is after the second.
pub(crate) fn overrun(run: &SharedRun, from: Moment, next: Moment) -> Option<Moment> {
    (result(run, from, next) > next).then(|| {
        // The later commands would change the result that they have to wait for.
        let script = script_before(run.get().script().clone(), next);
        result(&run.revised(script, Time::ZERO, u64::MAX), from, next)
    })
}

/// When the commands of a step have had their effects, or else when the next command is given.
pub(crate) fn end_of_turn(run: &SharedRun, step: &RunStep) -> Moment {
    let moment = |id: &EventId| Some(run.get().trace().get(*id)?.moment);
    let (rest, last) = (stops::step(run, step), step.commands.last());
    let Some(from) = step.commands.first().and_then(moment) else { return rest };
    let acts = &run.index().acts;
    let next = acts.get(acts.partition_point(|id| Some(id) <= last)).and_then(moment);
    let next = next.unwrap_or(Moment::at(run.limit()));
    let before_next = Moment::at(Time(next.time.0.saturating_sub(1)));
    rest.max(result(run, from, next).min(before_next))
}

/// The moment at which the script gives a request.
pub(crate) fn request_moment(script: &Script, request: RequestId) -> Option<Moment> {
    moment(script.lines.iter().find(|line| line.command.request() == Some(request))?)
}

/// The requests between the boundaries that follow their client's response for the same key.
pub(crate) fn follow_ups(run: &SharedRun, boundaries: &[Moment]) -> Vec<RequestId> {
    let (view, mut all) = (run.get().view_at(last_command(run)), Vec::new());
    for (at, command) in run.get().script().lines.iter().filter_map(timed) {
        if let Command::Operation(OperationCommand { request, key, .. }) = command
            && boundaries.binary_search(&at).is_err()
            && let Some(operation) = request.operation.checked_sub(1)
            && let Some(previous) = view.requests.get(&RequestId { operation, ..request })
            && previous.started.key == key
            && previous.ended.as_ref().is_some_and(|(end, ..)| *end <= at.time)
        {
            all.push(request);
        }
    }
    all
}

/// The key of a script's last request up to a moment.
pub(crate) fn last_key(script: &Script, until: Moment) -> Option<Key> {
    let is_past = |line: &&Line| matches!(line.trigger, Trigger::At(at) if at <= until);
    script.lines.iter().rev().filter(is_past).find_map(|line| match &line.command {
        Command::Operation(operation) => Some(operation.key.clone()),
        _ => None,
    })
}

/// The commands of the step with this index.
pub(crate) fn commands(run: &SharedRun, index: usize) -> Vec<Command> {
    let (step, run) = (run.index().steps.all().get(index), run.get());
    let own = step.into_iter().flat_map(|it| lines(run.trace(), it));
    own.map(|it| run.script().lines[it].command.clone()).collect()
}

/// The step that one would trade places with. Automatic steps follow their causes instead, and
/// of two overlapping steps, the one that ends first can be the later one.
pub fn neighbour(run: &SharedRun, index: usize, way: Way) -> Option<usize> {
    let steps = run.index().steps.all();
    let at = |index: usize| start(run, &steps[index]);
    let own = start(run, steps.get(index)?)?;
    match way {
        Way::Back => (0..index).rev().find(|it| at(*it).is_some_and(|it| it <= own)),
        Way::Forward => (index + 1..steps.len()).find(|it| at(*it).is_some_and(|it| it >= own)),
    }
}

/// The step that Back leads to: the last one that is over, unless the picture rests at its end.
pub(crate) fn previous(run: &SharedRun, now: Moment, is_playing: bool) -> Option<usize> {
    let steps = &run.index().steps;
    let over = &steps.all()[..steps.over(now)];
    let last = over.last().map(|it| it.end);
    let rests = steps.current(now) == over.len().checked_sub(1) && !is_playing;
    over.iter().rposition(|it| !rests || Some(it.end) < last)
}

/// The nearest event of a run, or of the one that it is compared with.
pub(crate) fn nearest_event(
    run: &SharedRun,
    other: Option<&SharedRun>,
    now: Moment,
    way: Way,
) -> Option<Moment> {
    let mut all = run.index().told.clone();
    if let Some(other) = other {
        all.extend(&other.clone().known_to(run.known_until()).index().told);
    }
    match way {
        Way::Forward => all.into_iter().filter(|stop| *stop > now).min(),
        Way::Back => all.into_iter().filter(|stop| *stop < now).max(),
    }
}

/// If the script has just given this command, the moment of its effects. Between two events the
/// picture may not show them yet, and with the keyboard a list may report one choice twice.
pub(crate) fn just_given(run: &SharedRun, now: Moment, command: &Command) -> Option<Moment> {
    let (line, at) = {
        let run = run.get();
        let lines = run.script().lines.iter().enumerate();
        let mut given = lines.filter_map(|(index, line)| match line.trigger {
            Trigger::At(at) if at <= now => Some((index, at, &line.command)),
            _ => None,
        });
        let (line, at, last) = given.next_back()?;
        (at.time == now.time && last == command).then_some((line, at))?
    };
    let is_state = matches!(command, Command::Set(_) | Command::Crash(_) | Command::Restart(_));
    is_state.then(|| stops::instant(run, line, at))
}

/// The first line that gives a command after a moment.
pub(crate) fn later_line(run: &SharedRun, at: Moment, command: &Command) -> Option<usize> {
    let is_later = |it: &Line| matches!(it.trigger, Trigger::At(later) if later > at);
    run.get().script().lines.iter().position(|it| is_later(it) && it.command == *command)
}
