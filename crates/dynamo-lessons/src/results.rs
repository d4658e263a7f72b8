//! The `result` requirement: a goal such as a stale read, a merge or a crash. Wrong results come
//! from the audit that also flags them on the ring.

mod commands;
mod kinds;

use std::cell::OnceCell;

use dynamo_check::audit::Audit;
use dynamo_sim::trace::TraceEvent;
use dynamo_sim::{Command, EventId, Moment, Run, Setup};

use crate::syntax::{GOAL, node_named};
use kinds::{Found, KINDS, Kind};

/// Traffic produces one kind of result for many clients and keys.
const MOST_OF_A_KIND: usize = 3;

/// The `result` lines that hold because of what happened from `from` to `until`, commands at `from`
/// included. The most interesting comes first.
pub fn produced(run: &Run, from: Moment, until: Moment) -> Vec<String> {
    let (script, span) = (run.script(), Span::new(run, from, until, None));
    let mut keys = script.lines.iter().filter_map(|line| match &line.command {
        Command::Operation(operation) => Some(&operation.key),
        _ => None,
    });
    let first_key = keys.next();
    let has_one_key = keys.all(|key| Some(key) == first_key);
    let mut lines = Vec::new();
    for kind in &KINDS {
        let (before, found) = (lines.len(), span.find(kind));
        let is_command = kind.name == commands::NAME;
        for found in &found {
            let mut line = format!("{GOAL} {}", kind.name);
            if let Some(mut command) = span.command(found.event).filter(|_| is_command).cloned() {
                if let Command::Membership { via, .. } = &mut command {
                    *via = None;
                }
                line += &format!(" {command}");
            }
            for (field, value) in &found.fields {
                let is_word = !value.contains(|it: char| it.is_whitespace() || it == '`');
                if is_word && !(*field == "key" && has_one_key) {
                    line += &format!(" {field}={value}");
                }
            }
            if !lines.contains(&line) && (is_command || lines.len() < before + MOST_OF_A_KIND) {
                lines.push(line);
            }
        }
        let general = format!("{GOAL} {}", kind.name);
        if !found.is_empty() && !is_command && !lines.contains(&general) {
            lines.push(general);
        }
    }
    lines
}

/// A `result` line as a phrase, such as "c2 gets a stale read".
pub fn describe(line: &str, setup: &Setup) -> Option<String> {
    Some(Wanted::parse(line.trim().strip_prefix("result ")?, setup).ok()?.phrase)
}

/// What a `result` line asks for.
pub(crate) struct Wanted {
    kind: &'static Kind,
    fields: Vec<(&'static str, String)>,
    phrase: String,
}

impl Wanted {
    /// Reads what follows `result`.
    pub fn parse(text: &str, setup: &Setup) -> Result<Wanted, String> {
        let (name, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
        let kind = KINDS.iter().find(|it| it.name.eq_ignore_ascii_case(name)).ok_or_else(|| {
            format!("expected a result: {}", KINDS.each_ref().map(|it| it.name).join(", "))
        })?;
        if kind.name == commands::NAME {
            let phrase = commands::phrase(&commands::parse(rest, setup)?, setup);
            return Ok(Wanted { kind, fields: Vec::new(), phrase });
        }
        let mut fields = Vec::new();
        for word in rest.split_whitespace() {
            let (name, value) = word.split_once('=').unwrap_or_default();
            let field = kind.fields().find(|it| *it == name).ok_or_else(|| {
                let known = kind.fields().map(|it| format!(" {it}={}", example(it)));
                let known: String = known.collect();
                format!("expected `result {}{known}`, or fewer fields; found {word}", kind.name)
            })?;
            let number = |text: &str| text.parse::<u16>().ok().filter(|it| *it > 0);
            let value = match field {
                "key" => (!value.is_empty()).then(|| value.to_string()),
                "client" => value.strip_prefix('c').and_then(number).map(|it| format!("c{it}")),
                "count" => number(value).filter(|it| *it > 1).map(|it| it.to_string()),
                _ => node_named(value, setup).map(|it| it.to_string()),
            };
            let expected =
                || format!("expected a field such as {field}={}, found {word}", example(field));
            fields.push((field, value.ok_or_else(expected)?));
        }
        Ok(Wanted { kind, phrase: kind.phrase(&fields, setup), fields })
    }

    /// The first of this line's fields in which a result differs, with the result's value.
    fn difference<'a>(&self, found: &'a Found) -> Option<&'a (&'static str, String)> {
        let differs = |(name, value): &&(&str, String)| {
            self.fields.iter().any(|it| it.0 == *name && it.1 != *value)
        };
        found.fields.iter().find(differs)
    }
}

fn example(field: &str) -> &'static str {
    match field {
        "key" => "basket",
        "client" => "c2",
        "count" => "3",
        _ => "n3",
    }
}

/// The part of a run in which results count.
pub(crate) struct Span<'a> {
    run: &'a Run,
    /// The indices of its records.
    records: std::ops::Range<usize>,
    shared_audit: Option<&'a Audit>,
    own_audit: OnceCell<Audit>,
}

impl<'a> Span<'a> {
    /// Without an audit of the run, it makes one if a result needs it.
    pub fn new(run: &'a Run, from: Moment, until: Moment, audit: Option<&'a Audit>) -> Self {
        let trace = run.trace();
        let mut span = Span { run, records: 0..0, shared_audit: audit, own_audit: OnceCell::new() };
        // A result at `from` belongs to the step before, unless it follows a command there.
        let after = trace.count_until(from);
        let command = (trace.count_before(from)..after)
            .find(|index| span.command(EventId(*index as u32)).is_some());
        span.records = command.unwrap_or(after)..trace.count_until(until);
        span
    }

    /// The events at which a line holds, in order.
    pub fn events(&self, wanted: &Wanted) -> Vec<EventId> {
        let setup = &self.run.script().setup;
        let holds = |found: &Found| match self.command(found.event) {
            Some(command) if wanted.kind.name == commands::NAME => {
                commands::phrase(command, setup) == wanted.phrase
            }
            _ => wanted.difference(found).is_none(),
        };
        self.find(wanted.kind).into_iter().filter(holds).map(|it| it.event).collect()
    }

    /// What a student is told while a line does not hold, in Markdown.
    pub fn feedback(&self, wanted: &Wanted, is_negated: bool) -> String {
        let Wanted { kind, phrase, .. } = wanted;
        let last = self.find(kind).pop();
        let text = match last.as_ref().and_then(|it| wanted.difference(it)) {
            _ if is_negated => format!("It must not happen that {phrase}. Start over."),
            Some((field, value)) => {
                let value = kinds::shown(field, value, &self.run.script().setup);
                let instead = match *field {
                    "count" => format!("with {value} siblings"),
                    "key" => format!("with the key {value}"),
                    _ => format!("with {value}"),
                };
                format!("The goal is that {phrase}. It happened {instead} instead.")
            }
            None => format!("The goal is that {phrase}. {}", kind.missing),
        };
        // Keys and node names are text, not Markdown.
        let escape = |it: char| it.is_ascii_punctuation().then_some('\\').into_iter().chain([it]);
        text.chars().flat_map(escape).collect()
    }

    fn audit(&self) -> &Audit {
        self.shared_audit.unwrap_or_else(|| {
            self.own_audit.get_or_init(|| {
                let mut audit = Audit::new(&self.run.script().setup);
                audit.follow(self.run.trace());
                audit
            })
        })
    }

    fn command(&self, event: EventId) -> Option<&'a Command> {
        match &self.run.trace().get(event)?.event {
            TraceEvent::CommandApplied { command, .. } => Some(command),
            _ => None,
        }
    }
}
