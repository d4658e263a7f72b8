//! Replays the run with one message dropped or delayed.

use dynamo_core::{Duration, Subject};
use dynamo_sim::rate::Rate;
use dynamo_sim::script::{LinkCommand, MessageFault, MessageRef};
use dynamo_sim::trace::Loss;
use dynamo_sim::{Command, EventId, Moment, Run, TraceEvent};

use super::Session;
use crate::run::stops::Stop;

/// The commands that delay the message sent by a record, or drop it if there is no delay.
fn commands(run: &Run, id: EventId, delay: Option<Duration>) -> Option<Vec<(Moment, Command)>> {
    let (sent, (name, _)) = (run.trace().get(id)?.moment, run.trace().message(id)?);
    let (kind, from, to) = (name.kind, name.from, name.to);
    if let Subject::Request(request) = name.subject {
        let fault = delay.map_or(MessageFault::Lose, MessageFault::Delay);
        return Some(vec![(sent, Command::Message(MessageRef { kind, request, from, to }, fault))]);
    }
    // A script can name only the messages of requests, so the link changes for this one send.
    let before = Moment { after: sent.after.saturating_sub(1), ..sent };
    let [mut changed, usual] = [before, sent].map(|it| {
        run.view_at(it).links.rule(from, to).copied().unwrap_or(LinkCommand::usual(from, to))
    });
    let TraceEvent::MessageSent { due, .. } = run.trace().get(id)?.event else { return None };
    match delay {
        Some(by) => changed.latency = Some((due + by).since(sent.time).into()),
        None => changed.loss = Rate::share("1").ok(),
    }
    Some(vec![(before, Command::Link(changed)), (sent, Command::Link(usual))])
}

impl Session {
    /// Keeps all later commands, and plays from the message to the new result.
    pub(super) fn what_if(&mut self, id: EventId, delay: Option<Duration>) -> Result<(), String> {
        // A delay can still outlast a crash or a partition.
        let is_lost = self.document.run.get().trace().iter_from(id.0 as usize).any(|(_, it)| {
            matches!(it.event, TraceEvent::MessageLost { sent, why }
                if sent == id && (delay.is_none() || matches!(why, Loss::Dropped | Loss::Taken)))
        });
        if is_lost {
            return Err("This message is lost anyway. Select one that arrives.".into());
        }
        let commands = commands(&self.document.run.get(), id, delay);
        let commands = commands.ok_or("This message is a duplicate. Select the original.")?;
        self.checkpoint();
        let sent = commands[commands.len() - 1].0;
        self.add(commands)?;
        self.selection_mut().forget_events();
        let until = self.playhead().max(Moment::at(sent.time + delay.unwrap_or_default()));
        let mut run = self.document.run.clone();
        let end = Stop::unfinished(&mut run, until).end;
        self.extend(run);
        self.show(id, None);
        self.play_to(end);
        if self.document.is_lesson() {
            self.say(
                "The lesson describes the run without this fault. Undo returns to it.".to_string(),
                false,
            );
        }
        Ok(())
    }
}
