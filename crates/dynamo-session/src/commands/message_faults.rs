//! The commands that drop, delay or hold one message.

use dynamo_sim::rate::Rate;
use dynamo_sim::script::{LinkCommand, MessageFault};
use dynamo_sim::trace::{EventId, Loss};
use dynamo_sim::{Command, Moment, Run, TraceEvent, hold};

/// Whether it would make a difference to drop, or else to delay, the message of a record. A delay
/// can outlast a crash or a partition, and a duplicate has no name of its own.
pub fn is_changeable(run: &Run, id: EventId, is_dropped: bool) -> bool {
    let is_lost = run.trace().iter_from(id.0 as usize).find_map(|(_, it)| match it.event {
        TraceEvent::MessageLost { sent, why } if sent == id => {
            Some(is_dropped || matches!(why, Loss::Dropped | Loss::Taken))
        }
        TraceEvent::MessageArrived { sent } if sent == id => Some(false),
        _ => None,
    });
    let is_sent =
        matches!(run.trace().get(id).map(|it| &it.event), Some(TraceEvent::MessageSent { .. }));
    is_sent && is_lost != Some(true)
}

/// The commands that give a fault to the message of a record: now if it is in flight, and otherwise
/// when it is sent.
pub(crate) fn commands(
    run: &Run,
    id: EventId,
    now: Moment,
    fault: MessageFault,
) -> Option<Vec<(Moment, Command)>> {
    let (sent, (name, _)) = (run.trace().get(id)?.moment, run.trace().message(id)?);
    let (from, to) = (name.from, name.to);
    if let Some(message) = hold::reference(name) {
        let at = if run.view_at(now).flights.contains_key(&id) { now } else { sent };
        return Some(vec![(at, Command::Message(message, fault))]);
    }
    // A script can name only the messages of requests, so the link changes for this one send.
    let before = Moment { after: sent.after.saturating_sub(1), ..sent };
    let [mut changed, usual] = [before, sent].map(|it| {
        run.view_at(it).links.rule(from, to).copied().unwrap_or(LinkCommand::usual(from, to))
    });
    let TraceEvent::MessageSent { due, .. } = run.trace().get(id)?.event else { return None };
    match fault {
        MessageFault::Delay(by) => changed.latency = Some((due + by).since(sent.time).into()),
        _ => changed.loss = Rate::share("1").ok(),
    }
    Some(vec![(before, Command::Link(changed)), (sent, Command::Link(usual))])
}
