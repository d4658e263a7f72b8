//! Seeded clicks that open, turn and close layers.

use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_core::{NodeId, RequestId};
use dynamo_session::commands::presets::Preset;
use dynamo_session::commands::what_if::choices::menu;
use dynamo_session::merge::unmerged;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Explain, Merge, Replaying, Select, Session};
use dynamo_session::tool::Tool;
use dynamo_session::trace::order::Way;
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::EventId;

use crate::integration::driver::{Dice, after, clicked, command, key, view};

const COMMANDS: [&str; 6] = [
    "c1 put basket tea",
    "c2 put basket jam context none",
    "c1 get basket",
    "c2 get basket r=1",
    "crash n3",
    "restart n3",
];

/// Free play with results to ask about.
pub fn start(dice: &mut Dice) -> Session {
    match dice.below(3) {
        0 => clicked(&["crash n3", "c1 put basket milk", "c1 get basket"]),
        1 => clicked(&["set w=1", "c1 put basket milk", "wipe n1", "wipe n2", "wipe n3"]),
        _ => after(&clicked(&["c1 put basket milk"]), Action::in_turn(Preset::Conflict)),
    }
}

/// The results up to the playhead.
pub fn results(session: &Session) -> Vec<(EventId, RequestId)> {
    let run = session.pictured_run().get();
    let past = run.trace().iter().take(run.trace().count_until(session.playhead()));
    past.filter_map(|(event, record)| match record.event {
        TraceEvent::OperationEnded { request, .. } => Some((event, request)),
        _ => None,
    })
    .collect()
}

/// The state after one click, once the page has done what follows by itself.
pub fn click(session: &Session, dice: &mut Dice) -> Session {
    let action = std::iter::repeat_with(|| action(session, dice)).flatten().next();
    let next = after(session, action.expect("the iterator is endless"));
    next.reduce(Explain::Confirm).reduce(Replaying::Simulate)
}

fn action(session: &Session, dice: &mut Dice) -> Option<Action> {
    let node = NodeId(1 + dice.below(5) as u16);
    let is_open = session.overlays.why().is_some() || session.overlays.replay().is_some();
    Some(match dice.below(19) {
        // The controls are covered while an explanation is open.
        0 | 1 if !is_open => command(dice.pick(&COMMANDS)),
        2 | 3 => Explain::Why(question(session, dice, node)?).into(),
        4..=6 if is_open => Explain::Turn(dice.pick(&[Way::Forward, Way::Back])).into(),
        7 => {
            let why = session.explanation()?;
            Explain::Request(why.step()?.request?).into()
        }
        8 | 9 if is_open => {
            let (_, request) = any(dice, results(session))?;
            let row = any(dice, menu(&session.document.run, request))?;
            Replaying::Open(any(dice, row.choices)?.what_if).into()
        }
        10 => Select::Close.into(),
        11 => Select::Pick(Some(Pick::Node(node))).into(),
        12 => Select::Tool(Some(dice.pick(&[Tool::All, Tool::Faults, Tool::Checks]))).into(),
        13 if !is_open && session.overlays.tool().is_none() => Select::Enlarge(true).into(),
        14 if !is_open && session.overlays.merging().is_none() => {
            Select::Topic(dice.pick(&[Topic::OneKey, Topic::AllKeys])).into()
        }
        15..=18 if !is_open => {
            let view = view(session);
            let mut clients = results(session).into_iter().map(|(_, request)| request.client);
            let read = clients.find_map(|client| Some(unmerged(&view, &key(), client)?.0))?;
            Action::Merge(Merge::Open(read))
        }
        _ => return None,
    })
}

fn question(session: &Session, dice: &mut Dice, node: NodeId) -> Option<Question> {
    let run = session.pictured_run();
    Some(match dice.below(6) {
        0 => Question::Replica { node, key: key(), at: session.playhead() },
        1 => Question::Event(any(dice, run.audit().flags().to_vec())?.event),
        2 => {
            let events = run.get().trace().count_until(session.playhead());
            Question::Event(EventId(dice.below(events.max(1)) as u32))
        }
        _ => Question::Event(any(dice, results(session))?.0),
    })
}

fn any<T>(dice: &mut Dice, all: Vec<T>) -> Option<T> {
    let index = dice.below(all.len().max(1));
    all.into_iter().nth(index)
}
