//! Scripts that are valid, but do not do what they say. A stored script must give the run that it
//! gave, so the parser accepts them. The CLI and the editor refuse them, and a stored run opens with
//! a notice.

use dynamo_core::NodeId;

use super::levels::{self, Levels};
use super::parse::{Reader, lines};
use super::token::Token;
use super::words::Words;
use super::{Command, Line, ParseError, Script, Setting, Trigger, assignment};
use crate::time::Moment;

/// The place at which a valid script does not do what it says, with the remedy.
pub fn misreading(text: &str) -> Option<ParseError> {
    let reading = match read(text) {
        Ok(reading) => reading,
        Err(doubt) => return Some(doubt),
    };
    let label = || Some(label_error(label_read_as_id(&reading.script)?, reading.setup_line?));
    (0..=reading.branches).find_map(|run| outdated_level(&reading, run)).or_else(label)
}

/// A command, and what its text says beyond that.
struct Written<'a> {
    command: Command,
    /// The number of its branch, or 0 for the original.
    run: usize,
    /// When it is given. One that waits for an event counts as given with the line above.
    moment: Moment,
    line: (usize, &'a str),
    /// The fields R and W of its line.
    fields: Vec<Token>,
    /// What a level meant when that line was read.
    levels: Levels,
}

/// A script with the words that parsing has replaced by numbers.
struct Reading<'a> {
    script: Script,
    setup_line: Option<(usize, &'a str)>,
    setup_fields: Vec<Token>,
    commands: Vec<Written<'a>>,
    branches: usize,
}

/// Reads up to the first line that is no part of a script. Fails at a doubtful line.
fn read(text: &str) -> Result<Reading<'_>, ParseError> {
    let mut reader = Reader::new(&[]);
    let mut setup_line = None;
    let mut setup_fields = Vec::new();
    let mut commands = Vec::new();
    let mut branches = 0;
    let mut moment = Moment::default();
    for (number, source) in (1..).zip(lines(text).unwrap_or_default()) {
        let Ok(mut words) = Words::read(number, source) else { break };
        let fields = levels::quorum_fields(words.clone());
        let Some(first) = words.next() else { continue };
        if first.text == "branch" {
            reader.begin_branch();
            branches += 1;
            continue;
        }
        let first_new_line = reader.script.lines.len();
        if reader.read(number, source).is_err() {
            break;
        }
        if first.text == "setup" {
            setup_line = Some((number, source));
            setup_fields.clone_from(&fields);
        }
        for Line { command, trigger, .. } in &reader.script.lines[first_new_line..] {
            if let Some(expected) =
                reader.doubt.take().or_else(|| assignment::doubt(command, source))
            {
                let found = source.trim().into();
                return Err(ParseError {
                    line: number,
                    column: 1,
                    found,
                    expected,
                    meant: None,
                    example: None,
                });
            }
            if let Trigger::At(at) = trigger {
                moment = *at;
            }
            commands.push(Written {
                command: command.clone(),
                run: branches,
                moment,
                line: (number, source),
                fields: fields.clone(),
                levels: reader.levels,
            });
        }
    }
    Ok(Reading { script: reader.script, setup_line, setup_fields, commands, branches })
}

/// The line of one run after which a level has the wrong number at a request, or at the end.
fn outdated_level(reading: &Reading<'_>, run: usize) -> Option<ParseError> {
    // A branch has the original's commands up to its own first one.
    let start = reading.commands.iter().find(|written| written.run == run)?.moment;
    let is_in_run = |it: &&Written<'_>| it.run == run || it.run == 0 && it.moment <= start;
    let mut commands: Vec<_> = reading.commands.iter().filter(is_in_run).collect();
    commands.sort_by_cached_key(|written| written.moment);

    let mut levels = Levels::of(&reading.script.setup);
    let mut quorums = Quorums::default();
    quorums.set("r", &reading.setup_fields, levels);
    quorums.set("w", &reading.setup_fields, levels);
    for written in commands {
        match &written.command {
            Command::Set(Setting::R(_)) => quorums.set("r", &written.fields, written.levels),
            Command::Set(Setting::W(_)) => quorums.set("w", &written.fields, written.levels),
            // Until the next request, a `set` can still bring R and W up to date.
            Command::Operation(_) | Command::Workload(_) if quorums.error.is_some() => break,
            command => levels.follow(command),
        }
        let (line, source) = written.line;
        quorums.update_error(levels, line, source);
    }
    quorums.error
}

/// Where a script does not do what it says. Like `misreading`, but for a script whose text is not
/// at hand. The error refers to the printed script.
pub fn printed_misreading(script: &Script) -> Option<ParseError> {
    // A printed script has no levels, so most need not be printed.
    let is_doubtful = script.setup.omits_home_zone || label_read_as_id(script).is_some();
    if is_doubtful { misreading(&script.to_string()) } else { None }
}

/// An R or W that was written as `quorum` or `all`, and the number that it became.
struct Level {
    name: &'static str,
    word: &'static str,
    number: u8,
}

/// The levels that are in force at a line.
#[derive(Default)]
struct Quorums {
    levels: Vec<Level>,
    /// About the line since which one of them has had the wrong number.
    error: Option<ParseError>,
}

impl Quorums {
    fn set(&mut self, name: &'static str, fields: &[Token], context: Levels) {
        self.levels.retain(|level| level.name != name);
        let field = fields.iter().rfind(|field| field.name() == name);
        if let Some(word) = field.and_then(levels::relative)
            && let Ok(number) = levels::read(word, Some(context))
        {
            self.levels.push(Level { name, word, number });
        }
    }

    /// Compares each level's number with what its word means after this line.
    fn update_error(&mut self, context: Levels, line: usize, source: &str) {
        let (mut written, mut kept, mut meant) = (Vec::new(), Vec::new(), Vec::new());
        // N cannot go below R or W, so those are lowered first.
        let mut place = "after";
        for Level { name, word, number } in &self.levels {
            let now = levels::read(word, Some(context)).unwrap_or(*number);
            if now == *number {
                continue;
            }
            if now < *number {
                place = "before";
            }
            written.push(format!("{name}={word}"));
            kept.push(format!("{name}={number}"));
            meant.push(format!("{name}={now}"));
        }
        if written.is_empty() {
            self.error = None;
        } else if self.error.is_none() {
            let [written, kept, meant] = [written, kept, meant].map(|fields| fields.join(" "));
            let expected = format!(
                "`set {meant}` {place} this line, or `{kept}` in place of `{written}` (a level \
                 becomes a number once, and does not follow a later change)"
            );
            let found = source.split('#').next().unwrap_or_default().trim().to_string();
            self.error =
                Some(ParseError { line, column: 1, found, expected, meant: None, example: None });
        }
    }
}

/// Courses label a ring's nodes by their positions, as in `N20: 20`. That reads as the ID of a node
/// that may join later, and leaves a member without its position.
fn label_read_as_id(script: &Script) -> Option<NodeId> {
    let setup = &script.setup;
    let tokens = &setup.layout.tokens;
    let is_listed = |id: u16| tokens.iter().any(|(node, _)| node.0 == id);
    if (1..=setup.nodes).all(is_listed) {
        return None;
    }
    let joins = |node: NodeId| {
        script.lines.iter().any(|line| {
            matches!(&line.command, Command::Membership { change, .. } if change.joiner() == Some(node))
        })
    };
    // A reader may add the nodes that come next, even if the script does not.
    let comes_next = |node: NodeId| (setup.nodes + 1..node.0).all(is_listed);
    let is_label = |(node, position): &&(NodeId, i64)| {
        let is_named_by_position = i64::from(node.0) == *position;
        node.0 > setup.nodes && !joins(*node) && (is_named_by_position || !comes_next(*node))
    };
    tokens.iter().find(is_label).map(|(node, _)| *node)
}

fn label_error(node: NodeId, (line, source): (usize, &str)) -> ParseError {
    let id = node.to_string();
    let lower = source.to_ascii_lowercase();
    let list = lower.find("positions").unwrap_or_default();
    let is_whole = |start: &usize| !lower[start + id.len()..].starts_with(char::is_numeric);
    let start =
        lower.match_indices(&id).map(|(start, _)| start).filter(is_whole).find(|it| *it > list);
    let found: String = start.map_or(id.as_str(), |start| &source[start..start + id.len()]).into();
    let column = source[..start.unwrap_or_default()].chars().count() + 1;
    let expected = format!(
        "labels that are not node IDs, such as `P{}` ({id} is the ID of a node that never joins, \
         so no member gets its position)",
        node.0
    );
    ParseError { line, column, found, expected, meant: None, example: None }
}
