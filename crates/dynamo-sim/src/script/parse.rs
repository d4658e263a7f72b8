//! Reads a script line by line. Every error names line, column and what was expected.

use std::str::FromStr;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{ClientId, Duration, Fact, RequestId};

use super::aliases::{self, event_name};
use super::command::{Command, OperationCommand};
use super::error::ParseError;
use super::levels::{Levels, quorum_fields};
use super::limits::{MAX_COMMANDS, MAX_TEXT_BYTES, MAX_TIME};
use super::names::NODE_FIELDS;
use super::pace::Pace;
use super::parse_setup::read_setup;
use super::roster::Roster;
use super::setup::Setup;
use super::source::{self, is_space};
use super::token::Token;
use super::values::{named_node, node};
use super::varied::{self, Varied};
use super::verbs::{command, commands};
use super::words::Words;
use super::{Expectation, Line, Pattern, Script, Trigger, examples, home_zone};

fn pattern(words: &mut Words) -> Result<Pattern, ParseError> {
    let expected = "a protocol event, such as hint-stored or suspected";
    let token = words.take(expected)?;
    let Some(fact) = event_name(&token.text) else {
        return Err(words.unknown_keyword(&token, &Fact::NAMES, aliases::EVENTS, expected));
    };
    let mut fields = Vec::new();
    while let Some(token) = words.field() {
        let name = token.name();
        // Stored runs have unknown fields. They are kept, and the transcript names them.
        let value = match token.text.split_once('=') {
            // In stored runs, these later aliases match no change.
            Some(("change", value @ ("add" | "recover" | "skew"))) => value,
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

fn read_expectations(expect: &mut Vec<Expectation>, words: &mut Words) -> Result<(), ParseError> {
    loop {
        words.check_room(expect.len())?;
        let Some(token) = words.next() else { return Ok(()) };
        let (check, status) = token.text.split_once('=').unwrap_or((&token.text, "ok"));
        let known = ["ok", "not-yet-due", "counted", "excused", "violated"];
        let expectation = Expectation { check: check.to_string(), status: status.to_string() };
        if !known.contains(&status) && expectation.permitted_rejections().is_none() {
            let expected = if check == Expectation::REJECTED {
                "a number of commands, such as rejected=1".to_string()
            } else {
                format!(
                    "CHECK or CHECK=STATUS: {} (`expect` compares no values: the transcript shows \
                     what a get returned)",
                    known.join(", ")
                )
            };
            return Err(words.error(&token, expected));
        }
        expect.push(expectation);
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

/// How a line begins, unless it begins with a command.
const LINES: [&str; 7] = ["dynamo", "setup", "at", "when", "wait", "until", "expect"];

/// Splits a text into lines, unless it is too long.
pub(crate) fn lines(text: &str) -> Result<Vec<&str>, ParseError> {
    if text.len() > MAX_TEXT_BYTES {
        let expected = format!("a script of at most {MAX_TEXT_BYTES} bytes");
        let found = format!("{} bytes", text.len());
        return Err(ParseError { line: 1, column: 1, found, expected, meant: None, example: None });
    }
    Ok(source::lines(text))
}

impl FromStr for Script {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<Script, ParseError> {
        read_script(&lines(text)?, &[])
    }
}

/// Reads the lines of a script up to a rule; a transcript follows it.
pub(crate) fn read_script(lines: &[&str], varied: &Varied) -> Result<Script, ParseError> {
    let mut reader = Reader::new(varied);
    for (index, source) in lines.iter().enumerate() {
        let begun = source.trim_start_matches(is_space);
        // Without a header, a rule is more likely to underline a heading such as "Get started".
        if begun.starts_with("----") && reader.has_header {
            break;
        }
        if begun.starts_with('#') {
            reader.comments.push(begun.trim_end().to_string());
        } else {
            reader.read(index + 1, source).map_err(|error| examples::add(error, source))?;
        }
    }
    if !reader.has_header && !reader.has_settings && reader.script.lines.is_empty() {
        let is_empty = lines.iter().all(|line| line.chars().all(is_space));
        let found = if is_empty { "empty input" } else { "none" }.to_string();
        let (line, expected) = (lines.len() + 1, "a command".to_string());
        let error = ParseError { line, column: 1, found, expected, meant: None, example: None };
        return Err(error.with_example(examples::ANY));
    }
    Ok(reader.finish())
}

/// A script as far as it has been read.
pub(super) struct Reader<'a> {
    pub(super) script: Script,
    varied: &'a Varied,
    part: Part,
    has_header: bool,
    has_settings: bool,
    /// The comments that belong to the next line.
    comments: Vec<String>,
    taken: Set<RequestId>,
    pub(super) levels: Levels,
    roster: Roster,
    pace: Pace,
    /// What to write instead, if the last command may leave out a node or a zone that it needs.
    pub(super) doubt: Option<String>,
}

impl<'a> Reader<'a> {
    pub(super) fn new(varied: &'a Varied) -> Self {
        let mut setup = Setup::default();
        varied::apply(varied, &mut setup, &[]);
        Reader {
            varied,
            levels: Levels::of(&setup).in_sweep(varied),
            roster: Roster::of(&setup),
            script: Script::new(setup),
            part: Part::Version,
            has_header: false,
            has_settings: false,
            comments: Vec::new(),
            taken: Set::new(),
            pace: Pace::default(),
            doubt: None,
        }
    }

    /// Goes on with the lines of a branch, which follow the script's end and reuse its numbers.
    pub(super) fn begin_branch(&mut self) {
        self.part = Part::Lines;
        self.taken.clear();
    }

    pub(super) fn read(&mut self, number: usize, source: &str) -> Result<(), ParseError> {
        let words = &mut Words::read(number, source)?;
        let Some(first) = words.tokens.peek().cloned() else { return Ok(()) };
        words.names.clone_from(&self.script.setup.layout.names);
        words.levels = Some(self.levels);
        let keyword = aliases::keyword(&first.text, &LINES, aliases::LINES);
        if keyword.is_some() {
            words.tokens.next();
            self.comments.extend(words.comment.take());
        }
        if self.part < Part::Lines {
            self.script.about.append(&mut self.comments);
        }
        // A comment beside an untimed command is its caption, even in the first line.
        self.comments.extend(words.comment.take());
        let first_new_line = self.script.lines.len();
        self.part = self.read_rest(keyword, &first, words)?;
        self.check_zone(first_new_line, source);
        words.finish()
    }

    /// Doubts a join that adds the zone `home`, unless it names that zone.
    fn check_zone(&mut self, first_new_line: usize, source: &str) {
        let Script { setup, lines, .. } = &mut self.script;
        let new_lines = &lines[first_new_line..];
        if new_lines.iter().any(|line| home_zone::is_omitted(source, &line.command, setup)) {
            setup.omits_home_zone = true;
            self.doubt = Some(home_zone::remedy(setup));
        }
    }

    /// Reads what follows the keyword of a line, and returns the part of the next line.
    fn read_rest(
        &mut self,
        keyword: Option<&str>,
        first: &Token,
        words: &mut Words,
    ) -> Result<Part, ParseError> {
        match keyword {
            Some("dynamo") if self.part == Part::Version => {
                let expected = "1, the script format version that this playground reads".to_owned();
                words.exactly("1").map_err(|error| ParseError { expected, ..error })?;
                self.has_header = true;
                return Ok(Part::Setup);
            }
            Some("dynamo") => return Err(words.error(first, "the header only in the first line")),
            Some("setup") if self.part < Part::Lines => {
                self.has_settings = words.tokens.peek().is_some();
                let written = (!self.varied.is_empty()).then(|| quorum_fields(words.clone()));
                self.script.setup = read_setup(words)?;
                varied::apply(self.varied, &mut self.script.setup, &written.unwrap_or_default());
                self.levels = Levels::of(&self.script.setup).in_sweep(self.varied);
                self.roster = Roster::of(&self.script.setup);
            }
            Some("setup") => {
                return Err(words.error(
                    first,
                    "only one `setup` line, above all \
                commands (`set` changes a setting later)",
                ));
            }
            Some("expect") => {
                read_expectations(&mut self.script.expect, words)?;
                return Ok(Part::End);
            }
            Some("until") if self.script.until.is_none() => {
                self.script.until = Some(words.moment()?.time);
                return Ok(Part::End);
            }
            _ if self.part == Part::End => {
                return Err(words.error(
                    first,
                    "an `expect` line or the \
                end of the script (commands go before `until` and `expect`)",
                ));
            }
            Some("wait") => self.pace.wait(words.length()?),
            Some("at") => self.add(Trigger::At(words.moment()?), first, words, &[])?,
            Some("when") => self.add(Trigger::When(pattern(words)?), first, words, &[])?,
            _ => self.add(Trigger::At(self.pace.next()), first, words, &LINES)?,
        }
        if self.pace.reached() > MAX_TIME {
            let expected = format!("a run of at most {MAX_TIME} (`wait` sets a shorter gap)");
            return Err(words.error(first, expected).with_example(examples::WAIT));
        }
        Ok(Part::Lines)
    }

    /// Adds a line for each command. `others` are the keywords that could replace its first word.
    fn add(
        &mut self,
        trigger: Trigger,
        first: &Token,
        words: &mut Words,
        others: &[&'static str],
    ) -> Result<(), ParseError> {
        if let Trigger::At(moment) = trigger {
            self.pace = Pace::after(moment);
        }
        self.doubt = self.roster.expand(words, &trigger, &self.script.setup)?;
        for command in commands(words, others)? {
            if self.script.lines.len() == MAX_COMMANDS {
                return Err(words.error(first, format!("at most {MAX_COMMANDS} commands")));
            }
            if let Some(request) = command.request()
                && request.operation > 0
                && !self.taken.insert(request)
            {
                return Err(words.error_at(1, &request.to_string(), "an unused request number"));
            }
            self.levels.follow(&command);
            self.roster.follow(&command, &trigger, &self.script.setup);
            let comments = std::mem::take(&mut self.comments);
            self.script.lines.push(Line { comments, trigger: trigger.clone(), command });
        }
        Ok(())
    }

    fn finish(self) -> Script {
        let mut script = Script { closing: self.comments, ..self.script };
        // A final `wait` asks to see that time pass.
        if script.until.is_none() && self.pace.reached() > script.horizon() {
            script.until = Some(self.pace.reached());
        }
        number_operations(&mut script.lines, &self.taken);
        script
    }
}

impl FromStr for Command {
    type Err = ParseError;

    /// Reads one command without its time. An operation without a number has the number 0.
    fn from_str(text: &str) -> Result<Command, ParseError> {
        whole_command(Words::read(1, text)?)
    }
}

fn whole_command(mut words: Words) -> Result<Command, ParseError> {
    let command = command(&mut words, &[])?;
    words.finish()?;
    Ok(command)
}

impl Setup {
    /// Reads one command without its time, accepting this setup's display names: `crash B`.
    pub fn parse_command(&self, text: &str) -> Result<Command, ParseError> {
        whole_command(Words::in_setup(self, 1, text)?)
    }

    /// Reads a typed line that may stand for several commands: `crash n1 n2`. Unlike a stored
    /// line, it must name the zone of a join.
    #[doc(hidden)]
    pub fn parse_commands(&self, text: &str) -> Result<Vec<Command>, ParseError> {
        let read = Words::in_setup(self, 1, text).and_then(|mut words| {
            let all = commands(&mut words, &[])?;
            words.finish().map(|()| all)
        });
        let commands = read.map_err(|error| examples::add_command(error, text))?;
        home_zone::check(text, &commands, self)?;
        Ok(commands)
    }
}

/// Reads a line of a branch in a file, which may stand for several commands.
pub(crate) fn read_branch_line(
    setup: &Setup,
    line: usize,
    source: &str,
) -> Result<Vec<Line>, ParseError> {
    let mut words = Words::in_setup(setup, line, source)?;
    words.exactly("at")?;
    let moment = words.moment()?;
    let mut lines = Vec::new();
    for command in commands(&mut words, &[])? {
        let comments = words.comment.take().into_iter().collect();
        lines.push(Line { comments, trigger: Trigger::At(moment), command });
    }
    words.finish()?;
    Ok(lines)
}

/// Numbers the operations that were written without a number, after those that are taken.
pub(crate) fn number_operations(lines: &mut [Line], taken: &Set<RequestId>) {
    let mut last: Map<ClientId, u32> = Map::new();
    for request in taken {
        let last = last.entry(request.client).or_default();
        *last = request.operation.max(*last);
    }
    for line in lines {
        if let Command::Operation(OperationCommand { request, .. }) = &mut line.command
            && request.operation == 0
        {
            let last = last.entry(request.client).or_default();
            *last = last.saturating_add(1);
            request.operation = *last;
        }
    }
}
