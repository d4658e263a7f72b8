//! A run as text: setup, seed, commands. The same text is the link, the file, the lesson, the test
//! and the bug report.
//!
//! ```text
//! dynamo 1
//! # A write survives a dead primary (paper 4.6).
//! setup nodes=5 n=3 r=2 w=2 seed=7
//! at 0s crash n3
//! at 2s c1.1 put cart "milk" via n1
//! when hint-stored by=n4 restart n3
//! until 8s
//! expect durability
//! ```
//!
//! The parser checks the form. Whether a node exists is checked by the world when the command is
//! given. For every script, `parse(display(x)) == x`.
//!
//! The parser also accepts what people type as long as it can mean one thing only:
//! `At 1 sec Crash N3 # why`, `N = 3`, `loss=10 %`, `put cart=milk`. Keys, values and names keep
//! their capital letters. Standard terms such as `partition` and `rf` are aliases of the keywords.
//! The header, the client and the time are optional: `put cart milk` is a script.

mod aliases;
mod assignment;
mod command;
mod command_table;
mod error;
mod examples;
mod faults;
pub(crate) mod home_zone;
mod layout;
mod levels;
mod limits;
mod lists;
pub mod misreading;
mod names;
mod pace;
mod parse;
mod parse_command;
mod parse_setup;
mod print;
mod revision;
mod roster;
mod setting;
mod setting_spec;
mod setting_table;
pub mod settings;
mod setup;
mod source;
mod suggest;
mod syntax;
mod token;
mod unused;
mod values;
mod varied;
mod verbs;
mod words;
mod workload;
mod zone_cut;
mod zone_delays;

pub use aliases::{aliased_command, event_name, setting_name, standard_term};
pub use command::{
    Command, ContextChoice, Cut, LinkCommand, MessageFault, MessageRef, OperationCommand,
    OperationKind,
};
pub use command_table::{COMMANDS, CommandSpec};
pub use error::{END_OF_LINE, ParseError, did_you_mean, edit_distance, nearest};
pub use examples::REQUEST_EXAMPLES;
pub use faults::{FaultChange, FaultKind};
pub(crate) use limits::MAX_LAB_NODES;
pub use limits::{MAX_CLIENTS, MAX_COMMANDS, MAX_NODES, MAX_TEXT_BYTES, MAX_TIME};
pub use lists::LatencyRule;
pub use misreading::{misreading, printed_misreading};
pub(crate) use parse::{lines, number_operations, read_branch_line, read_script};
pub use print::Quoted;
pub(crate) use print::Word;
pub(crate) use revision::{Revision, TimedLine};
pub use setting::Setting;
pub use setting_spec::{FIELDS, SettingGroup, SettingSpec};
pub use setting_table::{NOT_FOUND_LABEL, SETTINGS};
pub use setup::{Driven, Setup};
pub(crate) use source::is_space;
pub use source::{check_encoding, half_width};
pub use suggest::closest_events;
pub use unused::{stopped_clocks, unused_settings};
pub(crate) use values::{moment, named_node};
pub use values::{node, zone};
pub(crate) use words::Words;
pub use workload::Workload;
#[doc(hidden)]
pub use zone_cut::{SideMember, ZoneCut};
#[doc(hidden)]
pub use zone_delays::{ZoneDelay, ZoneDelays};

use std::fmt;

use dynamo_core::{ClientId, Duration, Endpoint, Fact};
use serde::{Deserialize, Serialize};

use crate::rate::Rate;
use crate::time::{Moment, Time};

/// The setup, seed and commands that determine a run. Convert it from and to text with `parse` and
/// `to_string`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Script {
    /// Comment lines before the setup; the first is the title.
    pub about: Vec<String>,
    /// What the world starts with.
    pub setup: Setup,
    /// The commands.
    pub lines: Vec<Line>,
    /// Where the transcript ends and the page pauses.
    pub until: Option<Time>,
    /// What the checks are expected to find there.
    pub expect: Vec<Expectation>,
    /// Comment lines at the end.
    pub closing: Vec<String>,
}

/// One command and when it is given.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    /// Comment lines before it.
    pub comments: Vec<String>,
    /// When.
    pub trigger: Trigger,
    /// What.
    pub command: Command,
}

/// When a command is given.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Trigger {
    /// At a place in time.
    At(Moment),
    /// When a fact is noted for the first time.
    When(Pattern),
}

/// Matches a fact by its name and some of its fields; `by` is the node that notes it. The command is
/// given so long after it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pattern {
    /// The fact's name.
    pub fact: String,
    /// Fields that must be as given.
    pub fields: Vec<(String, String)>,
    /// How long after the fact; zero for at once, before the node's further effects.
    pub after: Duration,
}

/// What a check is expected to find at the end, or `rejected=N`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Expectation {
    /// The check's name, or `rejected`.
    pub check: String,
    /// The expected status, which is `ok` if none is written, or the N of `rejected=N`.
    pub status: String,
}

impl Expectation {
    /// The word in `expect rejected=N`, which is no check.
    #[doc(hidden)]
    pub const REJECTED: &str = "rejected";

    /// The N of `rejected=N`: how many commands may be rejected or never run.
    #[doc(hidden)]
    pub fn permitted_rejections(&self) -> Option<usize> {
        if self.check == Self::REJECTED { self.status.parse().ok() } else { None }
    }
}

impl Script {
    /// A run without commands.
    pub fn new(setup: Setup) -> Self {
        Script {
            about: Vec::new(),
            setup,
            lines: Vec::new(),
            until: None,
            expect: Vec::new(),
            closing: Vec::new(),
        }
    }

    /// The first comment, without its mark.
    pub fn title(&self) -> Option<&str> {
        self.about.first().map(|line| line.trim_start_matches('#').trim())
    }

    /// Where the run pauses: `until`, or ten seconds after the last command.
    pub fn horizon(&self) -> Time {
        self.until.unwrap_or_else(|| {
            let end = |line: &Line| match (&line.trigger, &line.command) {
                (Trigger::At(moment), Command::Workload(it)) => moment.time + it.planned(),
                (Trigger::At(moment), _) => moment.time,
                (Trigger::When(_), _) => Time::ZERO,
            };
            self.lines.iter().map(end).max().unwrap_or_default() + Duration::seconds(10)
        })
    }

    /// The number for a client's next operation.
    pub fn next_operation(&self, client: ClientId) -> u32 {
        let number = |line: &Line| match &line.command {
            Command::Operation(operation) if operation.request.client == client => {
                operation.request.operation
            }
            _ => 0,
        };
        self.lines.iter().map(number).max().unwrap_or(0).saturating_add(1)
    }

    /// This script without any comment but the title.
    pub fn without_comments(&self) -> Script {
        let mut script = self.clone();
        script.about.truncate(1);
        script.closing.clear();
        for line in &mut script.lines {
            line.comments.clear();
        }
        script
    }

    /// Adds a command behind those that are given at the same moment, and returns the index of its
    /// line. If the run would end before it, `until` is dropped.
    pub fn insert(&mut self, at: Moment, command: Command) -> usize {
        self.until = self.until.filter(|until| *until > at.time);
        let later = |line: &Line| matches!(line.trigger, Trigger::At(moment) if moment > at);
        let index = self.lines.iter().position(later).unwrap_or(self.lines.len());
        let line = Line { comments: Vec::new(), trigger: Trigger::At(at), command };
        self.lines.insert(index, line);
        index
    }
}

impl Pattern {
    /// Whether it matches a fact that `by` notes.
    pub fn matches(&self, by: Endpoint, fact: &Fact) -> bool {
        if self.fact != fact.name() {
            return false;
        }
        let fields = fields(by, fact);
        self.fields
            .iter()
            .all(|(name, value)| fields.iter().any(|(has, is)| has == name && is == value))
    }

    /// The first field that its fact never has. A pattern with one matches nothing.
    pub fn unknown_field(&self) -> Option<&str> {
        let known = Fact::field_names(&self.fact);
        let names = self.fields.iter().map(|(name, _)| name.as_str());
        names.filter(|name| *name != "by").find(|name| !known.contains(name))
    }
}

/// The fields of a fact, and `by`, who notes it.
pub(crate) fn fields(by: Endpoint, fact: &Fact) -> Vec<(&'static str, String)> {
    let mut fields = fact.fields();
    fields.push(("by", format!("{by}")));
    fields
}

impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "dynamo 1")?;
        for comment in &self.about {
            writeln!(f, "{comment}")?;
        }
        writeln!(f, "setup {}", self.setup)?;
        for line in &self.lines {
            for comment in &line.comments {
                writeln!(f, "{comment}")?;
            }
            writeln!(f, "{}", self.setup.print_line(line))?;
        }
        if let Some(until) = self.until {
            writeln!(f, "until {until}")?;
        }
        if !self.expect.is_empty() {
            f.write_str("expect")?;
            for expectation in &self.expect {
                write!(f, " {}", expectation.check)?;
                if expectation.status != "ok" {
                    write!(f, "={}", expectation.status)?;
                }
            }
            writeln!(f)?;
        }
        for comment in &self.closing {
            writeln!(f, "{comment}")?;
        }
        Ok(())
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.trigger {
            Trigger::At(moment) => write!(f, "at {moment} ")?,
            Trigger::When(pattern) => write!(f, "when {pattern} ")?,
        }
        self.command.fmt(f)
    }
}

impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.fact)?;
        for (name, value) in &self.fields {
            write!(f, " {name}={}", Word(value))?;
        }
        if self.after > Duration::ZERO {
            write!(f, " after {}", self.after)?;
        }
        Ok(())
    }
}
