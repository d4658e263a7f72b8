//! The commands of two steps of the tour: a race with a held write, and a put that times out.

use dynamo_core::{ClientId, Key, Strictness, Value};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, View};

use crate::commands::proposal;
use crate::merge;
use crate::trace::shared::SharedRun;

const WRITER: ClientId = ClientId(1);

/// A put through the first replica.
pub(crate) fn racing_put(view: &View, key: &Key) -> Command {
    let mut put = merge::put(WRITER, key, Value::new(proposal::value(view, key, WRITER)).ok());
    if let Command::Operation(put) = &mut put {
        put.via = view.primaries(key).first().copied();
    }
    put
}

/// The record of the next write to the key's last replica.
pub(crate) fn last_write(run: &SharedRun, view: &View, key: &Key) -> Option<EventId> {
    let replica = *view.primaries(key).last()?;
    let (first, run) = (run.events_at(view.moment), run.get());
    run.trace().iter_from(first).map(|(id, _)| id).find(|id| {
        let sent = run.trace().message(*id);
        sent.is_some_and(|(name, message)| {
            message.as_write().is_some() && name.to == replica.into()
        })
    })
}

/// Crashes a replica, and at once gives a strict put that needs all of them.
pub(crate) fn timeout(view: &View, key: &Key) -> Vec<Command> {
    let replicas = view.primaries(key);
    // With the value of the race, it would be taken for that confirmed put.
    let mut put = merge::put(WRITER, key, Value::new("milk, eggs").ok());
    if let Command::Operation(put) = &mut put {
        put.via = replicas.first().copied();
        put.needed = Some(view.settings.quorum.n());
        put.strictness = Some(Strictness::Strict);
    }
    replicas.last().copied().map(Command::Crash).into_iter().chain([put]).collect()
}
