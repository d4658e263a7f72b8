//! Drops, delays or holds one message.

use dynamo_core::Duration;
use dynamo_lessons::Act;
use dynamo_sim::rate::Rate;
use dynamo_sim::script::{LinkCommand, MessageFault};
use dynamo_sim::trace::Loss;
use dynamo_sim::{Command, EventId, Moment, Run, TraceEvent, hold};

use super::Session;
use crate::run::selection::Mode;
use crate::run::trace::stops::Stop;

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
fn commands(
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

impl Session {
    /// Keeps all later commands, and plays from the message to the new result.
    pub(super) fn what_if(&mut self, id: EventId, delay: Option<Duration>) -> Result<(), String> {
        let now = self.playhead();
        let at = self.inject(id, delay.map_or(MessageFault::Lose, MessageFault::Delay))?;
        self.play_unfinished(now.max(Moment::at(at.time + delay.unwrap_or_default())));
        Ok(())
    }

    /// Holds a message, and plays to the response of its request.
    pub(super) fn hold(&mut self, id: EventId) -> Result<(), String> {
        self.inject(id, hold::HOLD)?;
        // Its controls are on the ring.
        let selection = self.selection_mut();
        selection.show_mode(Mode::Key);
        selection.enlarged = selection.enlarged.map(|_| false);
        self.play_unfinished(self.playhead());
        Ok(())
    }

    /// Adds a fault and goes to its moment, which it returns.
    fn inject(&mut self, id: EventId, fault: MessageFault) -> Result<Moment, String> {
        let commands = {
            let run = self.document.run.get();
            let is_changeable = is_changeable(&run, id, fault == MessageFault::Lose);
            commands(&run, id, self.playhead(), fault).filter(|_| is_changeable)
        };
        let commands = commands.ok_or("This message is lost anyway. Select one that arrives.")?;
        let at = commands[commands.len() - 1].0;
        self.checkpoint();
        self.add(commands)?;
        self.selection_mut().forget_events();
        // In the past, the stages of a compound action would follow the wrong result.
        if at != self.playhead() {
            self.seek(at);
        }
        let step = self.document.lesson().and_then(|it| it.lesson.steps.get(it.step));
        if self.document.is_lesson() && !step.is_some_and(|it| matches!(it.act, Act::Goal(_))) {
            let text = "The lesson describes the run without this fault. Undo returns to it.";
            self.say(text.into(), false);
        }
        Ok(at)
    }

    fn play_unfinished(&mut self, at: Moment) {
        let mut run = self.document.run.clone();
        let end = Stop::unfinished(&mut run, at).end;
        self.extend(run);
        self.play_to(end);
        self.present();
    }
}
