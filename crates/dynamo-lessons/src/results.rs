//! The `result` requirement: a goal such as a stale read, a merge or a crash. Wrong results come
//! from the audit that also flags them on the ring.

mod checklist;
mod command_key;
mod commands;
mod find;
mod kinds;
mod merges;
mod replicas;

use std::cell::OnceCell;

use dynamo_check::audit::Audit;
use dynamo_explain::claims::Fragment;
use dynamo_sim::script::Line;
use dynamo_sim::trace::{EventId, Record};
use dynamo_sim::{Command, Moment, Run, Setup, TraceEvent};

use crate::syntax::node_named;
pub use checklist::{Clicks, Condition};
pub(crate) use kinds::Found;
use kinds::{KINDS, Kind, Source};

/// A `result` line as a phrase, such as "c2 gets a stale read".
pub fn describe(line: &str, setup: &Setup) -> Option<Fragment> {
    if line.trim() == checklist::NO_CRASH {
        return Some(Fragment::plain("no node crashes"));
    }
    if let Some(line) = line.trim().strip_prefix("not ") {
        let wanted = Wanted::parse(line.strip_prefix("result ")?, setup).ok()?;
        return Some(Fragment::plain(format!("it never happens that {}", wanted.phrase)));
    }
    Some(Wanted::parse(line.trim().strip_prefix("result ")?, setup).ok()?.phrase)
}

/// What a `result` line asks for.
pub(crate) struct Wanted {
    kind: &'static Kind,
    fields: Vec<(&'static str, String)>,
    phrase: Fragment,
    /// The command of `command` and `command-like`.
    command: Option<Command>,
    /// For how many different nodes or keys it has to hold.
    different: usize,
    /// Whether it counts only while the results above it hold.
    pub follows: bool,
}

impl Wanted {
    /// Reads what follows `result`.
    pub(crate) fn parse(text: &str, setup: &Setup) -> Result<Wanted, String> {
        let after_then = text.trim().strip_prefix("then ");
        let (name, mut rest) = first_word(after_then.unwrap_or(text));
        let kind = kinds::named(name).ok_or_else(|| {
            format!("expected a result: {}", KINDS.each_ref().map(|it| it.name).join(", "))
        })?;
        let has_command = [commands::NAME, commands::LIKE].contains(&kind.name);
        let (mut fields, mut different) = (Vec::new(), 1);
        while !rest.is_empty() && (!has_command || first_word(rest).0.contains('=')) {
            let word;
            (word, rest) = first_word(rest);
            let (name, value) = word.split_once('=').unwrap_or_default();
            if name == "different" && !kind.subject().is_empty() {
                let count = value.parse().ok().filter(|it| *it > 0);
                different = count
                    .ok_or_else(|| format!("expected a field such as different=2, found {word}"))?;
                continue;
            }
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
        let command = has_command.then(|| commands::parse(rest, setup)).transpose()?;
        let mut phrase = kind.phrase(&fields, setup);
        if let Some(command) = &command {
            phrase = kind.command_phrase(command, setup).and(&phrase.to_string());
        }
        if different > 1 {
            phrase = phrase.and(&format!(" ({different} different {})", kind.subjects()));
        }
        if after_then.is_some() {
            phrase = phrase.and(" afterwards");
        }
        Ok(Wanted { kind, fields, phrase, command, different, follows: after_then.is_some() })
    }

    /// Whether it is a state, such as a node being down, and not an event.
    pub(crate) fn can_end(&self) -> bool {
        matches!(self.kind.source, Source::UpToDate | Source::InEffect)
    }

    /// Whether it is something that a student does, and not an outcome.
    pub(crate) fn is_command(&self) -> bool {
        matches!(self.kind.source, Source::Command(_) | Source::InEffect)
    }

    /// Whether it holds after so many records, given its results.
    pub(crate) fn holds(&self, results: &[Found], records: usize) -> bool {
        self.count(results, records) >= self.different
    }

    fn count(&self, results: &[Found], records: usize) -> usize {
        let is_past = |id: EventId| (id.0 as usize) < records;
        let present = results.iter().filter(|it| is_past(it.event) && !it.end.is_some_and(is_past));
        let (subject, enough) =
            (self.kind.subject(), if self.different == 1 { 1 } else { usize::MAX });
        distinct(&mut present.take(enough).map(|it| it.field(subject).unwrap_or_default()))
    }

    fn key(&self) -> Option<&str> {
        self.fields.iter().find(|it| it.0 == "key").map(|it| it.1.as_str())
    }

    /// The first of this line's fields in which a result differs, with the result's value.
    fn difference<'a>(&self, found: &'a Found) -> Option<&'a (&'static str, String)> {
        let differs = |(name, value): &&(&str, String)| {
            self.fields.iter().any(|it| it.0 == *name && it.1 != *value)
        };
        found.fields.iter().find(differs)
    }
}

fn first_word(text: &str) -> (&str, &str) {
    text.trim().split_once(char::is_whitespace).unwrap_or((text.trim(), ""))
}

fn distinct(names: &mut dyn Iterator<Item = &str>) -> usize {
    let mut seen = Vec::new();
    for name in names {
        if !seen.contains(&name) {
            seen.push(name);
        }
    }
    seen.len()
}

fn example(field: &str) -> &'static str {
    match field {
        "key" => "basket",
        "client" => "c2",
        "count" => "3",
        _ => "n3",
    }
}

/// What a student is told in place of the command that an attempt lacks.
pub(crate) const MISSING_ACTION: &str =
    "An action that the task asks for is missing, or has been undone.";

/// The part of a run in which results count.
pub(crate) struct Span<'a> {
    run: &'a Run,
    /// The author's commands.
    solution: &'a [Line],
    from: Moment,
    until: Moment,
    /// The indices of its records.
    records: std::ops::Range<usize>,
    shared_audit: Option<&'a Audit>,
    own_audit: OnceCell<Audit>,
}

impl<'a> Span<'a> {
    /// Without an audit of the run, it makes one if a result needs it.
    pub(crate) fn new(
        run: &'a Run,
        solution: &'a [Line],
        from: Moment,
        until: Moment,
        audit: Option<&'a Audit>,
    ) -> Self {
        let trace = run.trace();
        let mut span = Span {
            run,
            solution,
            from,
            until,
            records: 0..0,
            shared_audit: audit,
            own_audit: OnceCell::new(),
        };
        // A result at `from` belongs to the step before, unless it follows a command there.
        let after = trace.count_until(from);
        let command = (trace.count_before(from)..after)
            .find(|index| span.command(EventId(*index as u32)).is_some());
        span.records = command.unwrap_or(after)..trace.count_until(until);
        span
    }

    /// The results that match a line, in order.
    pub(crate) fn results(&self, wanted: &Wanted) -> Vec<Found> {
        let key = |command| wanted.kind.command_key(command);
        let mut found = self.find(wanted.kind, wanted.key());
        found.retain(|found| match &wanted.command {
            Some(command) => {
                self.command(found.event).map(key) == Some(key(command))
                    && wanted.key().is_none_or(|key| self.hits(found.event, key))
            }
            None => wanted.difference(found).is_none(),
        });
        found
    }

    /// Whether a line holds at the end, whatever the lines above it.
    pub(crate) fn has(&self, wanted: &Wanted) -> bool {
        wanted.holds(&self.results(wanted), self.records.end)
    }

    /// Why a line about a command does not hold, without naming that command.
    pub(crate) fn command_shortfall(&self, wanted: &Wanted) -> &'static str {
        match wanted.count(&self.results(wanted), self.records.end) {
            0 => MISSING_ACTION,
            count if count < wanted.different => "Your actions affect too few nodes so far.",
            _ => "One of your actions came too early, so try it again now.",
        }
    }

    /// What a line demands and what is true instead, in Markdown.
    pub(crate) fn feedback(&self, wanted: &Wanted, is_negated: bool) -> String {
        let Wanted { kind, phrase, .. } = wanted;
        let last = self.find(kind, wanted.key()).pop();
        let count = wanted.count(&self.results(wanted), self.records.end);
        let text = match last.as_ref().and_then(|it| wanted.difference(it)) {
            _ if is_negated && wanted.can_end() => format!("It must not be true that {phrase}."),
            _ if is_negated => format!("It must not happen that {phrase}. Start over."),
            _ if kind.name == "complete-merge"
                && let Some((_, Some(flaw))) = self.merges().pop() =>
            {
                flaw
            }
            _ if kind.name == "up-to-date"
                && let Some(why) = self.why_outdated(wanted.key()) =>
            {
                format!("The goal is that {phrase}. {why}")
            }
            _ if ["joined", "left"].contains(&kind.name)
                && let Some(node) = self.awaited_member() =>
            {
                format!(
                    "The goal is that {phrase}. A change of the ring waits for {node}, which is down."
                )
            }
            _ if (1..wanted.different).contains(&count) => {
                format!("The goal is that {phrase}. So far, that is true of {count}.")
            }
            _ if wanted.follows && count > 0 => {
                format!("The goal is that {phrase}. It happened too early, so try it again now.")
            }
            Some((field, value)) => {
                let value = kinds::shown(field, value, &self.run.script().setup);
                let instead = match *field {
                    "count" => format!("with {value} siblings"),
                    "key" => format!("with the key {value}"),
                    _ => format!("with {value}"),
                };
                format!("The goal is that {phrase}. It happened {instead} instead.")
            }
            None => {
                let why = self.caught_up(kind, wanted.key()).unwrap_or(kind.missing);
                format!("The goal is that {phrase}. {why}")
            }
        };
        // Keys and node names are text, not Markdown.
        let escape = |it: char| it.is_ascii_punctuation().then_some('\\').into_iter().chain([it]);
        text.chars().flat_map(escape).collect()
    }

    fn records(&self) -> impl Iterator<Item = (EventId, &'a Record)> {
        self.run.trace().iter_from(self.records.start).take(self.records.len())
    }

    /// Whether the command of an event is a fault of a key's replicas.
    fn hits(&self, event: EventId, key: &str) -> bool {
        let replicas = || {
            let view = self.run.view_at(self.run.trace().get(event)?.moment);
            Some(view.primaries(&dynamo_core::Key::new(key).ok()?))
        };
        self.command(event).zip(replicas()).is_some_and(|(it, nodes)| commands::hits(it, &nodes))
    }

    /// A member that is down at the end, and has not heard of the latest change of the ring.
    fn awaited_member(&self) -> Option<String> {
        let view = self.run.view_at(self.until);
        let awaited = view.nodes.iter().find(|(id, node)| {
            let is_behind = view.membership(**id).history.len() < view.newest().history.len();
            !node.is_up() && is_behind && view.ring.member(**id).is_some()
        });
        awaited.map(|it| view.name(*it.0))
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
