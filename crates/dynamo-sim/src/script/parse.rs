//! Reads a script line by line. Every error names line, column and what was expected.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::str::FromStr;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{ClientId, Duration, Fact, RequestId};
use dynamo_words as say;

use super::aliases::{self, event_name, standard_term};
use super::command::{Command, OperationCommand};
use super::command_table::{self, COMMANDS};
use super::error::ParseError;
use super::levels::Levels;
use super::limits::{MAX_CLIENTS, MAX_COMMANDS, MAX_TEXT_BYTES};
use super::names::NODE_FIELDS;
use super::parse_command::{OPERATIONS, operation};
use super::setting_spec::{FIELDS, Field};
use super::setting_table::read_n;
use super::setup::Setup;
use super::source::{self, is_space};
use super::token::Token;
use super::values::{client, named_node, node, request};
use super::words::Words;
use super::{Expectation, Line, Pattern, Script, Trigger, setting};

fn command(words: &mut Words) -> Result<Command, ParseError> {
    let expected = say::script::one_of(command_table::names());
    let token = words.take(&expected)?;
    if let Some(request) = request(&token.text) {
        return operation(words, request.client, request.operation);
    }
    if let Some(client) = client(&token.text) {
        return operation(words, client, 0);
    }
    let names = COMMANDS.each_ref().map(|spec| spec.name);
    let name = aliases::keyword(&token.text, &names, aliases::COMMANDS);
    if let Some(spec) = COMMANDS.iter().find(|spec| Some(spec.name) == name) {
        return (spec.parse)(words);
    }
    let next = words.peek().unwrap_or_default().to_string();
    let live = aliases::keyword(token.name(), &setting::names(true), aliases::SETTINGS);
    let meant = if OPERATIONS.contains(&&*token.text) {
        format!("`c1 {}`", token.text)
    } else if OPERATIONS.contains(&&*next) {
        let is_request = token.text.split_once('.').is_some_and(|it| client(it.0).is_some());
        let expected =
            if is_request { say::terms::REQUEST.into() } else { say::terms::client(MAX_CLIENTS) };
        return Err(words.error(&token, expected));
    } else if let Some(setting) = live.filter(|_| token.is_field()) {
        format!("`set {}={}`", standard_term(setting), token.value())
    } else if named_node(&token.text, &words.names).is_some() {
        return Err(words.error(&token, say::terms::command_first(&token.written)));
    } else {
        return Err(words.unknown_keyword(&token, &names, aliases::COMMANDS, expected));
    };
    Err(ParseError { meant: Some(meant), ..words.error(&token, expected) })
}

fn pattern(words: &mut Words) -> Result<Pattern, ParseError> {
    let expected = say::terms::EVENT;
    let token = words.take(expected)?;
    let Some(fact) = event_name(&token.text) else {
        return Err(words.unknown_keyword(&token, &Fact::NAMES, aliases::EVENTS, expected));
    };
    let mut fields = Vec::new();
    while let Some(token) = words.field() {
        let name = token.name();
        // Stored runs have unknown fields. They are kept, and the transcript names them.
        let value = match token.text.split_once('=') {
            Some(("change", value)) => aliases::aliased_command(value).unwrap_or(value),
            Some((_, value)) if name != "key" => value,
            _ => token.value(),
        };
        let is_name = NODE_FIELDS.contains(&name) && node(value).is_none();
        let named = named_node(value, &words.names).filter(|_| is_name);
        fields.push((name.to_string(), named.map_or(value.to_string(), |it| it.to_string())));
    }
    let after = match words.peek() {
        Some("after") => {
            words.exactly("after")?;
            words.length()?
        }
        _ => Duration::ZERO,
    };
    Ok(Pattern { fact: fact.to_string(), fields, after })
}

fn read_setup(words: &mut Words) -> Result<Setup, ParseError> {
    let names: Vec<&str> = FIELDS.iter().map(|field| field.name).collect();
    let mut setup = Setup::default();
    let mut given: Vec<(Token, &'static Field)> = Vec::new();
    while let Some(token) = words.next() {
        let name = token.text.split_once('=').map_or("", |(name, _)| name);
        let keyword = aliases::keyword(name, &names, aliases::SETTINGS);
        let Some(field) = FIELDS.iter().find(|field| Some(field.name) == keyword) else {
            let terms: Vec<&str> = names.iter().map(|it| standard_term(it)).collect();
            let expected = say::script::fact_field(terms.join(", "));
            return Err(match aliases::setting_name(name) {
                Some(_) => words.error(&token, say::terms::only_in_set(&token.written)),
                None => words.unknown_keyword(&token, &names, aliases::SETTINGS, expected),
            });
        };
        if given.iter().any(|(_, other)| other.name == field.name) {
            return Err(words.error(&token, say::script::only_once(name)));
        }
        given.push((token, field));
    }
    // In the order of the table, so that R and W are checked against the given N.
    let named = |field: &Field| given.iter().find(|(_, it)| it.name == field.name);
    let in_order = || FIELDS.iter().filter_map(named);
    // `r=quorum` also depends on the mode and the zones, so R and W are read once more.
    let quorums = in_order().filter(|(_, field)| matches!(field.name, "r" | "w"));
    for (token, field) in in_order().chain(quorums) {
        let value = match field.keeps_case() {
            true => token.value().to_string(),
            false => token.text.split_once('=').unwrap_or_default().1.to_ascii_lowercase(),
        };
        (field.read)(&mut setup, &value)
            .map_err(|expected| words.error(token, say::script::to_be(token.name(), expected)))?;
        // A small cluster lowers the default N, as a small N lowers R and W.
        let has_n = || given.iter().any(|(_, field)| field.name == "n");
        if field.name == "nodes" && setup.nodes < setup.quorum.n().into() && !has_n() {
            read_n(&mut setup, &value).map_err(|expected| words.error(token, expected))?;
        }
    }
    // The list may include nodes that join later, so it does not tell the size of the cluster.
    if !setup.layout.tokens.is_empty() && given.iter().all(|(_, field)| field.name != "nodes") {
        return Err(words.error_at(words.end, "", say::layout::NODES));
    }
    if let Some((name, expected)) = setup.contradiction() {
        let blamed = given.iter().find(|(_, field)| field.name == name);
        return Err(match blamed {
            Some((token, _)) => words.error(token, say::script::to_be(token.name(), expected)),
            None => {
                let field = FIELDS.iter().find(|field| field.name == name);
                let default = field.map(|it| say::terms::default(name, (it.show)(&setup)));
                let expected = say::script::to_be(name, expected);
                words.error_at(words.end, &default.unwrap_or_default(), expected)
            }
        });
    }
    Ok(setup)
}

fn read_expectations(expect: &mut Vec<Expectation>, words: &mut Words) -> Result<(), ParseError> {
    loop {
        words.check_room(expect.len())?;
        let Some(token) = words.next() else { return Ok(()) };
        let (check, status) = token.text.split_once('=').unwrap_or((&token.text, "ok"));
        let known = ["ok", "not-yet-due", "counted", "excused", "violated"];
        if !known.contains(&status) {
            return Err(words.error(&token, say::script::check(known.join(", "))));
        }
        expect.push(Expectation { check: check.to_string(), status: status.to_string() });
    }
}

/// The part of a script in which the next line stands.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    Version,
    Setup,
    Lines,
    End,
}

/// How lines behind the setup begin.
const LINES: [&str; 4] = ["at", "when", "until", "expect"];

/// Splits a text into lines, unless it is too long.
pub(crate) fn lines(text: &str) -> Result<Vec<&str>, ParseError> {
    if text.len() > MAX_TEXT_BYTES {
        let expected = say::script::run_within(MAX_TEXT_BYTES);
        let found = format!("{} bytes", text.len());
        return Err(ParseError { line: 1, column: 1, found, expected, meant: None });
    }
    Ok(source::lines(text))
}

impl FromStr for Script {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<Script, ParseError> {
        read_script(&lines(text)?)
    }
}

/// Reads the lines of a script up to a rule; a transcript follows it.
pub(crate) fn read_script(lines: &[&str]) -> Result<Script, ParseError> {
    let mut script = Script::new(Setup::default());
    let mut part = Part::Version;
    let mut comments: Vec<String> = Vec::new();
    let mut taken = Set::new();
    let mut levels = Levels::of(&script.setup);
    for (index, source) in lines.iter().enumerate() {
        let begun = source.trim_start_matches(is_space);
        if begun.starts_with("----") {
            break;
        }
        if begun.starts_with('#') {
            comments.push(begun.trim_end().to_string());
            continue;
        }
        let mut words = Words::read(index + 1, source)?;
        if words.tokens.peek().is_none() {
            continue;
        }
        words.names.clone_from(&script.setup.layout.names);
        words.levels = Some(levels);
        comments.extend(words.comment.take());
        let before = core::mem::take(&mut comments);
        part = read_line(&mut script, &mut taken, part, before, &mut words)?;
        words.finish()?;
        match script.lines.last() {
            Some(line) => levels.follow(&line.command),
            None => levels = Levels::of(&script.setup),
        }
    }
    if part == Part::Version {
        let is_empty = lines.iter().all(|line| line.chars().all(is_space));
        let found = if is_empty { say::script::NOTHING } else { "" }.to_string();
        let (line, expected) = (lines.len() + 1, "dynamo 1".to_string());
        return Err(ParseError { line, column: 1, found, expected, meant: None });
    }
    script.closing.extend(comments);
    number_operations(&mut script);
    Ok(script)
}

impl FromStr for Command {
    type Err = ParseError;

    /// Reads one command without its time. An operation without a number has the number 0.
    fn from_str(text: &str) -> Result<Command, ParseError> {
        whole_command(Words::read(1, text)?)
    }
}

fn whole_command(mut words: Words) -> Result<Command, ParseError> {
    let command = command(&mut words)?;
    words.finish()?;
    Ok(command)
}

impl Setup {
    /// Reads one command without its time, accepting this setup's display names: `crash B`.
    pub fn parse_command(&self, text: &str) -> Result<Command, ParseError> {
        whole_command(Words::in_setup(self, 1, text)?)
    }
}

/// Reads a line of a branch in a file. Its operations have their numbers.
pub(crate) fn read_branch_line(
    setup: &Setup,
    line: usize,
    source: &str,
) -> Result<Line, ParseError> {
    let mut words = Words::in_setup(setup, line, source)?;
    words.exactly("at")?;
    let trigger = Trigger::At(words.moment()?);
    let command = command(&mut words)?;
    if let Command::Operation(operation) = &command
        && operation.request.operation == 0
    {
        let name = operation.request.client.to_string();
        return Err(words.error_at(1, &name, say::script::NUMBERED_OPERATION));
    }
    words.finish()?;
    Ok(Line { comments: words.comment.take().into_iter().collect(), trigger, command })
}

fn read_line(
    script: &mut Script,
    taken: &mut Set<RequestId>,
    part: Part,
    comments: Vec<String>,
    words: &mut Words,
) -> Result<Part, ParseError> {
    if part == Part::Setup && words.peek().is_some_and(|word| LINES.contains(&word)) {
        // A run without a setup has the usual one.
        script.about.extend(comments);
        return read_line(script, taken, Part::Lines, Vec::new(), words);
    }
    let (expected, names) = match part {
        Part::Version => ("dynamo 1", &["dynamo"][..]),
        Part::Setup => (say::script::SETUP, &["setup"][..]),
        Part::Lines => (say::script::LINE, &LINES[..]),
        Part::End => (say::script::EXPECT, &["expect"][..]),
    };
    let token = words.take(expected)?;
    match (part, token.text.as_str()) {
        (Part::Version, "dynamo") => {
            words.exactly("1").map_err(|error| ParseError {
                expected: say::script::VERSION.to_owned(),
                ..error
            })?;
            script.about = comments;
            Ok(Part::Setup)
        }
        (Part::Setup, "setup") => {
            script.setup = read_setup(words)?;
            script.about.extend(comments);
            Ok(Part::Lines)
        }
        (Part::Lines, "at" | "when") => {
            if script.lines.len() == MAX_COMMANDS {
                return Err(words.error(&token, say::script::at_most_commands(MAX_COMMANDS)));
            }
            let trigger = match token.text.as_str() {
                "at" => Trigger::At(words.moment()?),
                _ => Trigger::When(pattern(words)?),
            };
            let command = command(words)?;
            if let Some(request) = command.request()
                && request.operation > 0
                && !taken.insert(request)
            {
                let name = request.to_string();
                return Err(words.error_at(1, &name, say::script::FREE_NUMBER));
            }
            script.lines.push(Line { comments, trigger, command });
            Ok(Part::Lines)
        }
        (Part::Lines, "until") if script.until.is_none() => {
            script.until = Some(words.moment()?.time);
            script.closing.extend(comments);
            Ok(Part::End)
        }
        (Part::Lines | Part::End, "expect") => {
            read_expectations(&mut script.expect, words)?;
            script.closing.extend(comments);
            Ok(Part::End)
        }
        _ => Err(words.unknown(&token, names.iter().copied(), expected)),
    }
}

/// Numbers the operations that were written without a number.
fn number_operations(script: &mut Script) {
    let mut last: Map<ClientId, u32> = Map::new();
    for request in script.lines.iter().filter_map(|line| line.command.request()) {
        let last = last.entry(request.client).or_default();
        *last = request.operation.max(*last);
    }
    for line in &mut script.lines {
        if let Command::Operation(OperationCommand { request, .. }) = &mut line.command
            && request.operation == 0
        {
            let last = last.entry(request.client).or_default();
            *last = last.saturating_add(1);
            request.operation = *last;
        }
    }
}
