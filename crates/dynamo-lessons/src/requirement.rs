//! Requirements that narrow a goal to what its text asks for.

use dynamo_core::NodeId;
use dynamo_sim::script::{aliased_command, node};
use dynamo_sim::trace::{Access, Ended, Started, TraceEvent};
use dynamo_sim::{Command, EventId, Moment, Run, Time, Trace};

use crate::read::{moment, problem};
use crate::{Act, Block, Event, Problem, Step, Target};

const EXPECTED: &str = "expected a requirement, optionally after `not`: `action WORDS`, \
    `request WORDS`, `contains TEXT`, `lacks TEXT`, `within TIME`, `failed`, `down NODE`, \
    `down COUNT` or `stores NODE KEY`";

/// One line of a `dynamo-require` block. `docs/lessons.md` defines the conditions.
pub struct Requirement<'a> {
    condition: Condition<'a>,
    is_negated: bool,
}

enum Condition<'a> {
    Action(&'a str),
    Request(&'a str),
    Value { text: &'a str, is_present: bool },
    Within(Time),
    Failed,
    Down(NodeId),
    DownAtLeast(usize),
    Stores(NodeId, &'a str),
}

/// Parses a block whose opening fence is on line `fence`.
pub fn parse(fence: usize, code: &str) -> Result<Vec<Requirement<'_>>, Problem> {
    let mut requirements = Vec::new();
    for (index, text) in code.lines().enumerate() {
        let (is_negated, text) = match first_word(text) {
            ("", _) => continue,
            (word, rest) if word.eq_ignore_ascii_case("not") => (true, rest),
            _ => (false, text),
        };
        let condition = condition(text).ok_or_else(|| problem(fence + 1 + index, EXPECTED))?;
        requirements.push(Requirement { condition, is_negated });
    }
    Ok(requirements)
}

fn first_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
    (word, rest.trim())
}

fn condition(text: &str) -> Option<Condition<'_>> {
    let (keyword, rest) = first_word(text);
    Some(match (keyword.to_ascii_lowercase().as_str(), rest) {
        ("failed", "") => Condition::Failed,
        (_, "") => return None,
        ("action", words) => Condition::Action(words),
        ("request", words) => Condition::Request(words),
        ("contains", text) => Condition::Value { text, is_present: true },
        ("lacks", text) => Condition::Value { text, is_present: false },
        ("within", time) => Condition::Within(moment(0, time).ok()?.time),
        ("down", what) => match what.parse() {
            Ok(count) => Condition::DownAtLeast(count),
            Err(_) => Condition::Down(node(what)?),
        },
        ("stores", rest) => match first_word(rest) {
            (_, "") => return None,
            (name, key) => Condition::Stores(node(name)?, key),
        },
        _ => return None,
    })
}

impl Step {
    /// The language of the code block that lists the requirements of a step's goal.
    pub const REQUIREMENTS: &str = "dynamo-require";

    /// When the run first reaches this step's goal with all requirements met, up to `until`.
    pub fn goal_reached(&self, run: &Run, until: Moment) -> Option<Moment> {
        let Act::Goal(goal) = &self.act else { return None };
        let mut requirements = Vec::new();
        for block in self.text.iter().chain(&self.after) {
            if let Block::Code(language, code) = block
                && language == Self::REQUIREMENTS
            {
                requirements.append(&mut parse(0, code).ok()?);
            }
        }
        let accepts = |at: Moment, event: Option<EventId>| {
            let request = event.and_then(|event| Request::of(run.trace(), event));
            let attempt = Attempt { run, from: goal.from, at, request };
            requirements.iter().all(|it| attempt.meets(&it.condition) != it.is_negated)
        };
        match &goal.target {
            Target::Check(..) => goal.reached(run, until).filter(|at| accepts(*at, None)),
            Target::Event(event) => occurrences(event, run.trace(), goal.from)
                .take_while(|(_, at)| at.time <= until.time)
                .find_map(|(id, at)| accepts(at, Some(id)).then_some(at)),
        }
    }
}

fn occurrences(
    event: &Event,
    trace: &Trace,
    from: Moment,
) -> impl Iterator<Item = (EventId, Moment)> {
    let mut count = trace.count_until(from);
    std::iter::from_fn(move || {
        let id = event.first(trace, count)?;
        count = id.0 as usize + 1;
        Some((id, trace.get(id)?.moment))
    })
}

/// The client request that an event belongs to.
struct Request<'a> {
    started: &'a Started,
    sent: Time,
    /// Present only if the event is the response.
    response: Option<&'a Ended>,
}

impl<'a> Request<'a> {
    fn of(trace: &'a Trace, event: EventId) -> Option<Self> {
        let (name, response) = match &trace.get(event)?.event {
            TraceEvent::OperationEnded { request, ended } => (request.to_string(), Some(ended)),
            TraceEvent::Noted { fact, .. } | TraceEvent::ClientNoted { fact, .. } => {
                (fact.fields().into_iter().find(|(field, _)| *field == "request")?.1, None)
            }
            _ => return None,
        };
        // A request starts shortly before its events, so search backwards.
        (0..event.0).rev().find_map(|id| {
            let record = trace.get(EventId(id))?;
            let TraceEvent::OperationStarted(started) = &record.event else { return None };
            let request = Request { started, sent: record.moment.time, response };
            (started.request.to_string() == name).then_some(request)
        })
    }

    /// Whether the value written, or one of the values read, passes a test.
    fn has_value(&self, test: impl Fn(&str) -> bool) -> bool {
        match (&self.started.access, self.response) {
            (Access::Put { value: Some(value), .. }, _) => test(value.as_str()),
            (_, Some(Ended::Found { siblings })) => {
                siblings.iter().filter_map(|sibling| sibling.text()).any(test)
            }
            _ => false,
        }
    }
}

/// A point at which the goal's target is reached.
struct Attempt<'a> {
    run: &'a Run,
    from: Moment,
    at: Moment,
    request: Option<Request<'a>>,
}

impl Attempt<'_> {
    fn meets(&self, condition: &Condition) -> bool {
        let request = self.request.as_ref();
        let nodes = || self.run.view_at(self.at).nodes;
        match *condition {
            Condition::Action(words) => self.has_action(words),
            Condition::Request(words) => {
                request.is_some_and(|it| has_words(&describe(it.started), words))
            }
            Condition::Value { text, is_present } => request.is_some_and(|it| {
                it.has_value(|it| it.to_lowercase().contains(&text.to_lowercase()) == is_present)
            }),
            Condition::Within(limit) => {
                request.is_some_and(|it| self.at.time <= it.sent + limit.since(Time::ZERO))
            }
            Condition::Failed => request.is_some_and(|it| {
                matches!(it.response, Some(Ended::Failed(_) | Ended::Unknown(_)))
            }),
            Condition::Down(node) => nodes().get(&node).is_some_and(|it| it.process.is_none()),
            Condition::DownAtLeast(count) => {
                nodes().values().filter(|it| it.process.is_none()).count() >= count
            }
            Condition::Stores(node, key) => nodes()
                .get(&node)
                .is_some_and(|it| it.disk.keys().any(|slot| slot.key.as_str() == key)),
        }
    }

    fn has_action(&self, words: &str) -> bool {
        let trace = self.run.trace();
        let records = trace.iter_from(trace.count_before(self.from)).map(|(_, record)| record);
        records.take_while(|record| record.moment <= self.at).any(|record| match &record.event {
            TraceEvent::OperationStarted(started) => has_words(&describe(started), words),
            TraceEvent::CommandApplied { command, .. } => {
                !matches!(command, Command::Operation(_)) && has_words(&command.to_string(), words)
            }
            _ => false,
        })
    }
}

/// A request with the options in effect. The value is omitted so that it cannot pass for one.
fn describe(started: &Started) -> String {
    let Started { request, key, needed, strictness, .. } = started;
    let (kind, quorum) = match started.access {
        Access::Get { .. } => ("get", "r"),
        Access::Put { value: Some(_), .. } => ("put", "w"),
        Access::Put { value: None, .. } => ("delete", "w"),
    };
    let via = started.via.map(|node| format!("via {node}")).unwrap_or_default();
    format!("{} {kind} {} {via} {quorum}={needed} mode={strictness}", request.client, key.as_str())
}

fn has_words(text: &str, words: &str) -> bool {
    let has = |word: &str| text.split_whitespace().any(|it| it == word);
    words.split_whitespace().all(|word| has(word) || as_printed(word).is_some_and(|it| has(&it)))
}

/// How a command or a setting that is written with an alias is printed.
fn as_printed(word: &str) -> Option<String> {
    if !word.contains('=') {
        return aliased_command(word).map(String::from);
    }
    let command: Command = format!("set {word}").parse().ok()?;
    command.to_string().strip_prefix("set ").map(String::from)
}
