//! Judges an attempt at an exercise: whether it reaches the goal, and if not, why.

use dynamo_check::audit::Audit;
use dynamo_core::{Change, Duration, RequestId};
use dynamo_sim::script::{ContextChoice, Trigger, aliased_command};
use dynamo_sim::trace::{Access, Ended, EventId, Started};
use dynamo_sim::{Command, Moment, Run, Script, Time, TraceEvent};

use crate::markdown::blocks;
use crate::request::Request;
use crate::requirement::{Audience, Condition, Requirement, Rules, contains};
use crate::results::{Found, Span};
use crate::syntax::node_named;
use crate::{Act, Block, Event, Goal, LessonStep, Target};

/// A script without `until` also ends this long after its last command.
const PATIENCE: Duration = Duration::seconds(10);

impl LessonStep {
    /// The language of the code block that lists the requirements of a step's goal.
    pub const REQUIREMENTS: &str = "dynamo-require";

    /// When the run first reaches this step's goal with all requirements met, up to `until`.
    pub fn goal_reached(&self, run: &Run, until: Moment) -> Option<Moment> {
        self.goal_reached_with(run, until, None)
    }

    /// When the run first reaches this step's goal. Like `goal_reached`, but it does not audit the
    /// run again if the caller has an audit of it.
    pub fn goal_reached_with(
        &self,
        run: &Run,
        until: Moment,
        audit: Option<&Audit>,
    ) -> Option<Moment> {
        let (goal, rules) = self.exercise(run)?;
        let results = results(&rules, &Span::new(run, &goal.solution, goal.from, until, audit));
        let mut attempts = attempts(goal, &rules, &results, run, until);
        attempts.find(|it| it.unmet(&rules, &results, |_| true).is_none()).map(|it| it.at)
    }

    /// Why a run that has not reached this step's goal by `until` falls short.
    pub fn feedback(&self, run: &Run, until: Moment) -> Vec<Block> {
        self.feedback_with(run, until, None)
    }

    /// Why a run falls short of this step's goal. Like `feedback`, but it uses the caller's audit
    /// of the run, if there is one.
    pub fn feedback_with(&self, run: &Run, until: Moment, audit: Option<&Audit>) -> Vec<Block> {
        self.feedback_for(Audience::Student, run, until, audit)
    }

    pub(crate) fn feedback_for(
        &self,
        audience: Audience,
        run: &Run,
        until: Moment,
        audit: Option<&Audit>,
    ) -> Vec<Block> {
        let Some((goal, rules)) = self.exercise(run) else { return Vec::new() };
        let span = Span::new(run, &goal.solution, goal.from, until, audit);
        let results = results(&rules, &span);
        let now = Attempt { run, from: goal.from, at: until, event: None };
        // What is forbidden is reported at once.
        let forbidden = now.unmet(&rules, &results, Requirement::is_final).or_else(|| {
            now.unmet(&rules, &results, |it| {
                it.is_negated && matches!(it.condition, Condition::Result(_))
            })
        });
        let unmet = forbidden.or_else(|| {
            attempts(goal, &rules, &results, run, until).last()?.unmet(&rules, &results, |_| true)
        });
        let awaited = now.unmet(&rules, &results, |it| {
            goal.target == Target::Result && matches!(it.condition, Condition::Result(_))
        });
        let text = match (unmet, rules.missing, awaited) {
            (Some(requirement), ..) | (_, None, Some(requirement)) => {
                rules.feedback(requirement, &span, audience)
            }
            (_, Some(text), _) => text.into(),
            _ => missing(&goal.target),
        };
        blocks(&text).into_iter().map(|(_, block)| block).collect()
    }

    /// Whether something has happened by `until` that the goal forbids, and that nothing can undo.
    pub fn is_forfeited(&self, run: &Run, until: Moment, audit: Option<&Audit>) -> bool {
        let Some((goal, rules)) = self.exercise(run) else { return false };
        let results = results(&rules, &Span::new(run, &goal.solution, goal.from, until, audit));
        let now = Attempt { run, from: goal.from, at: until, event: None };
        now.unmet(&rules, &results, Requirement::is_final).is_some()
    }

    /// Until when waiting can complete an attempt whose last action is at this time.
    pub fn deadline(&self, run: &Run, last: Time) -> Moment {
        // A check is judged at the end of the script.
        let is_check = matches!(&self.act, Act::Goal(Goal { target: Target::Check(..), .. }));
        let patience = if is_check { Duration::ZERO } else { PATIENCE };
        Moment::end_of(run.script().horizon().max(last + patience))
    }

    /// Whether this step's solution reaches its goal if it begins no earlier than `time`.
    pub fn is_solvable_at(&self, script: &Script, time: Time) -> bool {
        let Act::Goal(goal) = &self.act else { return true };
        let (mut goal, mut script) = (goal.clone(), script.clone());
        let mut delay = None;
        for line in &mut goal.solution {
            if let Trigger::At(at) = &mut line.trigger {
                at.time = at.time + *delay.get_or_insert(time.max(at.time).since(at.time));
            }
        }
        script.until = script.until.map(|until| until + delay.unwrap_or(Duration::ZERO));
        let run = Run::new(goal.solved(&script));
        self.goal_reached(&run, Moment::end_of(run.script().horizon())).is_some()
    }

    fn exercise(&self, run: &Run) -> Option<(&Goal, Rules<'_>)> {
        let Act::Goal(goal) = &self.act else { return None };
        let mut rules = Rules::default();
        rules.read(0, &goal.requirements, &run.script().setup).ok()?;
        Some((goal, rules))
    }
}

/// The default feedback while the target of a goal has not been reached.
fn missing(target: &Target) -> String {
    let name = match target {
        Target::Check(check, status) => {
            return format!("At the end of the run, the {check} check must report “{status}”.");
        }
        Target::Result => {
            return "The goal needs a line such as `result stale-read` in a `dynamo-require` block.".into();
        }
        Target::Event(Event::Fact(pattern)) => pattern.fact.as_str(),
        Target::Event(Event::Other(condition)) => condition.name,
    };
    match name {
        "ended" => "No request has finished.".into(),
        "ended-ok" => "No request has succeeded.".into(),
        _ => format!("The required “{name}” event has not occurred."),
    }
}

/// For each `result` line, its results. Other requirements have none.
fn results(rules: &Rules, span: &Span) -> Vec<Vec<Found>> {
    let mut all: Vec<Vec<Found>> = Vec::new();
    for requirement in &rules.requirements {
        let is_due = |found: &Found| {
            rules.requirements.iter().zip(&all).all(|(above, results)| match &above.condition {
                Condition::Result(it) => {
                    it.holds(results, found.event.0 as usize + 1) != above.is_negated
                }
                _ => true,
            })
        };
        let mut found = Vec::new();
        if let Condition::Result(wanted) = &requirement.condition {
            found = span.results(wanted);
            found.retain(|it| !wanted.follows || is_due(it));
        }
        all.push(found);
    }
    all
}

/// Each point up to `until` at which the goal's target or an alternative is reached, in order.
fn attempts<'a>(
    goal: &'a Goal,
    rules: &'a Rules,
    results: &'a [Vec<Found>],
    run: &'a Run,
    until: Moment,
) -> impl Iterator<Item = Attempt<'a>> {
    let targets = move || std::iter::once(&goal.target).chain(&rules.alternatives);
    let (trace, from) = (run.trace(), goal.from);
    let mut count = trace.count_until(from);
    // Unlike an event, a result can be a command at `from` itself.
    let mut last = None;
    let events = std::iter::from_fn(move || {
        let next = targets().filter_map(|target| match target {
            Target::Result => {
                let wanted = rules.requirements.iter().zip(results).filter(|it| !it.0.is_negated);
                wanted
                    .filter_map(|(_, found)| {
                        found.iter().map(|it| it.event).find(|id| Some(*id) > last)
                    })
                    .min()
            }
            Target::Event(event) => event.first(trace, count),
            Target::Check(..) => None,
        });
        let id = next.min()?;
        (count, last) = (count.max(id.0 as usize + 1), Some(id));
        let at = trace.get(id)?.moment;
        (at.time <= until.time).then_some(Attempt { run, from, at, event: Some(id) })
    });
    let check = targets()
        .filter(|target| matches!(target, Target::Check(..)))
        .find_map(|it| Goal::new(it.clone(), from).reached(run, until));
    events.chain(check.map(|at| Attempt { run, from, at, event: None }))
}

/// A point in a run at which requirements are evaluated.
struct Attempt<'a> {
    run: &'a Run,
    from: Moment,
    at: Moment,
    event: Option<EventId>,
}

impl Attempt<'_> {
    /// The first of the selected requirements that it does not meet.
    fn unmet<'a, 'b>(
        &self,
        rules: &'a Rules<'b>,
        results: &[Vec<Found>],
        select: impl Fn(&Requirement<'b>) -> bool,
    ) -> Option<&'a Requirement<'b>> {
        let mut selected = rules.requirements.iter().zip(results).filter(|it| select(it.0));
        selected.find(|(it, ids)| self.holds(&it.condition, ids) == it.is_negated).map(|it| it.0)
    }

    fn holds(&self, condition: &Condition, results: &[Found]) -> bool {
        let request = || Request::of(self.run.trace(), self.event?);
        let siblings = || match request().and_then(|it| it.response) {
            Some(Ended::Found { siblings }) => siblings.as_slice(),
            _ => &[],
        };
        let nodes = || self.run.view_at(self.at).nodes;
        match *condition {
            Condition::Result(ref it) => it.holds(results, self.run.trace().count_until(self.at)),
            Condition::Action(words) => self.has_action(words),
            Condition::Request(words) => {
                request().is_some_and(|it| self.matches(it.started, it.cause, words))
            }
            Condition::Returns(words) => {
                siblings().iter().any(|it| self.was_written_by(it.request, words))
            }
            Condition::Siblings(count) => siblings().len() >= count,
            Condition::Value { text, test, is_present } => {
                request().is_some_and(|it| it.has_value(|value| test(value, text) == is_present))
            }
            Condition::Survives(text) => nodes().values().any(|node| {
                let mut siblings = node.disk.values().flat_map(|versions| versions.siblings());
                siblings.any(|(_, it)| it.text().is_some_and(|value| contains(value, text)))
            }),
            Condition::Within(limit) => {
                request().is_some_and(|it| self.at.time <= it.sent.time + limit.since(Time::ZERO))
            }
            Condition::Failed => request().is_some_and(|it| {
                matches!(it.response, Some(Ended::Failed(_) | Ended::Unknown(_)))
            }),
            Condition::Down(node) => nodes().get(&node).is_some_and(|it| it.process.is_none()),
            Condition::DownAtLeast(count) => {
                nodes().values().filter(|it| it.process.is_none()).count() >= count
            }
            Condition::Slow(node, factor) => nodes()
                .get(&node)
                .is_some_and(|it| it.process.is_some() && it.machine.slow >= factor),
            Condition::Weight(node, weight) => {
                let view = self.run.view_at(self.at);
                view.newest().history.iter().any(|(_, entry)| {
                    matches!(&entry.change, Change::Join(it)
                        if it.node == node && u32::from(it.weight) == weight)
                })
            }
            Condition::Stores(node, key) => nodes()
                .get(&node)
                .is_some_and(|it| it.disk.keys().any(|slot| slot.key.as_str() == key)),
        }
    }

    fn was_written_by(&self, put: RequestId, words: &str) -> bool {
        let put = self.event.and_then(|id| Request::before(self.run.trace(), id, &|it| it == put));
        put.is_some_and(|put| match put.sent < self.from {
            true => words == "earlier",
            false => self.matches(put.started, put.cause, words),
        })
    }

    fn has_action(&self, words: &str) -> bool {
        let trace = self.run.trace();
        let records = trace.iter_from(trace.count_before(self.from)).map(|(_, record)| record);
        records.take_while(|record| record.moment <= self.at).any(|record| match &record.event {
            TraceEvent::OperationStarted(started) => self.matches(started, record.cause, words),
            TraceEvent::CommandApplied { command, .. } => {
                !matches!(command, Command::Operation(_))
                    && self.has_words(&command.to_string(), words)
            }
            _ => false,
        })
    }

    /// Whether a request has these words. It is `addressed` if its command names the node.
    fn matches(&self, started: &Started, cause: Option<EventId>, words: &str) -> bool {
        let cause = cause.and_then(|id| self.run.trace().get(id)).map(|it| &it.event);
        let is_addressed = matches!(cause,
            Some(TraceEvent::CommandApplied { command: Command::Operation(it), .. }) if it.via.is_some());
        self.has_words(&(describe(started) + if is_addressed { " addressed" } else { "" }), words)
    }

    fn has_words(&self, text: &str, words: &str) -> bool {
        let has = |word: &str| text.split_whitespace().any(|it| it == word);
        words.split_whitespace().all(|word| {
            has(word)
                || node_named(word, &self.run.script().setup).is_some_and(|it| has(&it.to_string()))
                || as_printed(word).is_some_and(|it| has(&it))
        })
    }
}

/// A request with the options in effect. The value is omitted so that it cannot pass for one.
fn describe(started: &Started) -> String {
    let Started { request, key, needed, strictness, access, .. } = started;
    let (kind, quorum) = match access {
        Access::Get { .. } => ("get", "r"),
        Access::Put { value: Some(_), .. } => ("put", "w"),
        Access::Put { value: None, .. } => ("delete", "w"),
    };
    let is_blind = matches!(access, Access::Put { context: ContextChoice::None, .. });
    let context = if is_blind { "context none" } else { "" };
    let via = started.via.map(|node| format!("via {node}")).unwrap_or_default();
    let (client, key) = (request.client, key.as_str());
    format!("{client} {kind} {key} {via} {quorum}={needed} mode={strictness} {context}")
}

/// How a command or a setting that is written with an alias is printed.
fn as_printed(word: &str) -> Option<String> {
    if !word.contains('=') {
        return aliased_command(word).map(String::from);
    }
    let command: Command = format!("set {word}").parse().ok()?;
    command.to_string().strip_prefix("set ").map(String::from)
}
