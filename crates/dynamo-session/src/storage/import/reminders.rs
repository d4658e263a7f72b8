//! Imports the answers that an author had yet to check in version 0.2.2, which hashed the captions of
//! their steps.

use dynamo_core::wire;
use dynamo_explain::steps::{RunStep, StepKind};
use dynamo_sim::script::{Cut, FaultKind, MessageFault};
use dynamo_sim::trace::Access;
use dynamo_sim::{Command, View, hold};
use itertools::Itertools;

use crate::course::predicted::{Outcome, Predicted};
use crate::storage::library::{Library, Scope};
use crate::trace::shared::SharedRun;
use crate::trace::stops;

/// Before a document's ID: its reminders.
const OLD_ANSWERS: &str = "answers.";

/// Whether that version has stored reminders for the document with this ID.
pub(in crate::storage) fn exist(library: &Library, id: &str) -> bool {
    read(library, id).is_some()
}

/// The reminders for the document with this ID in today's form, where the result has certainly
/// changed. `None` if that version has stored none.
pub(in crate::storage) fn of(library: &Library, id: &str, run: &SharedRun) -> Option<String> {
    let text = read(library, id)?;
    let contradicted = |predicted: &Predicted| {
        let now = Outcome { result: caption_hash(run, predicted)?, ..predicted.outcome };
        text.lines().filter_map(Outcome::parse).find(|old| old.contradicts(now))
    };
    Some(Predicted::all(run).iter().filter_map(contradicted).map(Outcome::print).join("\n"))
}

fn read(library: &Library, id: &str) -> Option<String> {
    library.read(Scope::Browser, &format!("{OLD_ANSWERS}{id}"))
}

/// The hash that version 0.2.2 stored for a step, unless its caption may have been reworded since.
pub(crate) fn caption_hash(run: &SharedRun, predicted: &Predicted) -> Option<u64> {
    let step = &run.index().steps.all()[predicted.step];
    let view = run.get().view_at(stops::step(run, step));
    let nodes = step.nodes.iter().sorted();
    let text = nodes.fold(predicted.caption.clone(), |text, node| format!("{text} {node}"));
    keeps_wording(run, step, &view).then(|| wire::hash(text.as_str()).0)
}

/// Whether the script releases a message, or delays one without holding it.
fn has_delayed_arrival(run: &SharedRun) -> bool {
    run.get().script().lines.iter().any(|line| match line.command {
        Command::Message(_, hold::HOLD) => false,
        Command::Message(_, MessageFault::Deliver | MessageFault::Delay(_)) => true,
        _ => false,
    })
}

/// Whether the script slows a node down, or blocks one direction of a link.
fn has_reworded_fault(run: &SharedRun) -> bool {
    run.get().script().lines.iter().any(|line| {
        line.command.started_fault() == Some(FaultKind::Slow)
            || matches!(line.command, Command::Cut(Cut::OneWay(..)))
    })
}

/// Whether version 0.2.2 certainly had the same caption. It worded conflicts, tombstones, failed
/// requests and repairs, slow nodes, one-way links, messages that arrived after a delay and
/// membership changes differently.
fn keeps_wording(run: &SharedRun, step: &RunStep, view: &View) -> bool {
    let has_delete = view
        .requests
        .values()
        .any(|request| matches!(request.started.access, Access::Put { value: None, .. }));
    match step.kind {
        _ if step.failures > 0 || has_reworded_fault(run) => false,
        _ if has_delayed_arrival(run) => false,
        StepKind::Request | StepKind::Hint => {
            !has_delete && step.requests.iter().all(|id| run.audit().concurrent(*id).is_empty())
        }
        StepKind::Handoff => run.get().trace().message(step.record).is_none(),
        _ => false,
    }
}
