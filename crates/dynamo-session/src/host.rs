//! The commands that the page around an embed gives, and the results that it receives.

pub mod figure;
pub mod queue;

use dynamo_core::RequestId;
use dynamo_sim::script::{OperationCommand, OperationKind};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Command, ParseError, Script, TraceEvent};

use crate::session::{Hosting, Session, UserInput};

/// The state in which a line of a script plays, as after a click.
///
/// # Errors
///
/// Why the line is invalid or rejected. None of its commands then applies.
pub fn act(session: &Session, line: &str) -> Result<Session, String> {
    check_directable(session)?;
    give(session, line, |_, command| match command {
        Command::Operation(request) => UserInput::Request(request),
        other => other.into(),
    })
}

/// Checks that a host may change the open run.
///
/// # Errors
///
/// It is a lesson or practice set, whose grades must be the student's own.
pub fn check_directable(session: &Session) -> Result<(), String> {
    match session.document.study() {
        Some(_) => Err("A lesson or practice set takes no commands from its host.".into()),
        None => Ok(()),
    }
}

/// The state after a line of `window.dynamo.act`, which lets no time pass and adds no routing.
///
/// # Errors
///
/// As for [`act`].
pub fn act_verbatim(session: &Session, line: &str) -> Result<Session, String> {
    give(session, line, |script, mut command| {
        if let Command::Operation(OperationCommand { request, .. }) = &mut command
            && request.operation == 0
        {
            request.operation = script.next_operation(request.client);
        }
        UserInput::Verbatim(command)
    })
}

fn give(
    session: &Session,
    line: &str,
    input: fn(&Script, Command) -> UserInput,
) -> Result<Session, String> {
    if line.trim().contains(['\n', '\r']) {
        return Err("expected one action on one line".into());
    }
    let commands = session.document.tree.trunk().setup.parse_commands(line.trim());
    let mut next = session.clone();
    for command in commands.map_err(|error| explain(&error, line))? {
        let input = input(next.document.run.get().script(), command);
        next = next.try_reduce(Hosting::Input(input))?;
    }
    Ok(next)
}

/// Why a line is no command. Some forms depend on the lines above them, so only a script has them.
fn explain(error: &ParseError, line: &str) -> String {
    match line.split_whitespace().collect::<Vec<_>>()[..] {
        ["isolate", ..] => "`isolate` works only in a script. List both sides, as in \
                            `partition n3 from n1 n2 n4 n5`."
            .into(),
        [verb @ ("crash" | "restart"), "all", ..] => {
            format!("`{verb} all` works only in a script. List the nodes, as in `{verb} n1 n2`.")
        }
        _ => error.to_string(),
    }
}

/// How a request has ended for its client.
#[derive(Debug, PartialEq, Eq)]
pub struct RequestResult {
    /// The client and its request number.
    pub request: RequestId,
    /// `put`, `get` or `delete`.
    pub operation: &'static str,
    /// The key.
    pub key: String,
    /// `ok`, `failed` or `unknown`.
    pub outcome: &'static str,
    /// The value that a put sent, or those that a get returned.
    pub values: Vec<String>,
}

impl RequestResult {
    /// The result of a request, if the script has given it.
    fn of(script: &Script, request: RequestId, ended: &Ended) -> Option<Self> {
        script.lines.iter().find_map(|line| match &line.command {
            Command::Operation(command) if command.request == request => {
                Some(RequestResult::new(command, ended))
            }
            _ => None,
        })
    }

    fn new(command: &OperationCommand, ended: &Ended) -> Self {
        let (operation, sent) = match &command.kind {
            OperationKind::Get { .. } => ("get", None),
            OperationKind::Put { value: None, .. } => ("delete", None),
            OperationKind::Put { value, .. } => ("put", value.as_ref()),
        };
        let (outcome, siblings) = match ended {
            Ended::Found { siblings } => ("ok", &siblings[..]),
            Ended::Stored => ("ok", &[][..]),
            Ended::Failed(_) => ("failed", &[][..]),
            Ended::Unknown(_) => ("unknown", &[][..]),
        };
        let returned = siblings.iter().filter_map(|sibling| sibling.value.as_ref());
        let values = returned.chain(sent).map(|value| value.as_str().into()).collect();
        let key = command.key.as_str().into();
        RequestResult { request: command.request, operation, key, outcome, values }
    }
}

/// The place in a run up to which the host knows the results.
#[derive(Clone, Copy)]
pub struct Reported {
    opened: u32,
    records: usize,
}

impl Reported {
    /// Starts at the playhead.
    pub fn at(session: &Session) -> Self {
        let records = session.document.run.events_at(session.playhead());
        Reported { opened: session.document.opened, records }
    }

    /// Follows the playhead, and returns the results that it has passed, except a workload's. A
    /// lesson has none, because they would answer its questions.
    pub fn advance(&mut self, session: &Session) -> Vec<RequestResult> {
        let before = std::mem::replace(self, Reported::at(session));
        let has_advanced = before.opened == self.opened && before.records < self.records;
        if !has_advanced || session.document.study().is_some() {
            return Vec::new();
        }
        let (run, mut results) = (session.document.run.get(), Vec::new());
        run.trace().show(before.records, self.records, |_, record| {
            let TraceEvent::OperationEnded { request, ended } = &record.event else { return };
            results.extend(RequestResult::of(run.script(), *request, ended));
        });
        results
    }
}
