//! The controls that hold, release, drop, delay or duplicate a message.

use dynamo_core::id::Subject;
use dynamo_core::message::MessageKind;
use dynamo_explain::phrases::Names;
use dynamo_sim::script::MessageFault;
use dynamo_sim::{Command, Moment, TraceEvent, hold};

use super::{Control, Row};
use crate::session::{Action, UserInput};
use crate::trace::hold::release;

/// How many records before and after the playhead are searched for a request's messages.
const NEAR: usize = 1_000;

impl Row<'_> {
    /// The student chooses among the messages of this kind of the latest request that has any.
    pub(super) fn message(&mut self, kind: MessageKind, fault: MessageFault, from: Moment) {
        let view = self.view;
        let is_release = fault == MessageFault::Deliver;
        let held: Vec<_> = hold::held(view).map(|(id, flight)| (id, flight.name.clone())).collect();
        let run = self.run.get();
        let mut messages = Vec::new();
        for (id, record) in run
            .trace()
            .iter_from(self.run.events_at(view.moment).saturating_sub(NEAR))
            .take(2 * NEAR)
        {
            if let TraceEvent::MessageSent { name, due, .. } = &record.event
                && let Subject::Request(request) = name.subject
                && name.kind == kind
                && *due >= from.time
                && view.requests.get(&request).is_some()
            {
                messages.push((id, name.clone()));
            }
        }
        let latest = messages.last().map(|it| it.1.subject.clone());
        messages.retain(|it| Some(&it.1.subject) == latest.as_ref());
        let label = match fault {
            hold::HOLD => "Hold",
            MessageFault::Deliver => "Release",
            MessageFault::Lose => "Drop",
            MessageFault::Delay(_) => "Delay",
            MessageFault::Copy(_) => "Duplicate",
        };
        let mut chosen = None;
        if !is_release || held.len() > 1 || self.has("Message") {
            let names = Names::of(self.view);
            let all = if self.has("Message") || !is_release { &messages } else { &held };
            let name = |it: &dynamo_core::message::MessageName| {
                format!("{} → {}", names.endpoint(it.from), names.endpoint(it.to))
            };
            let mut options: Vec<_> = all.iter().map(|it| name(&it.1)).collect();
            if options.is_empty() {
                options.push("none yet".into());
            }
            chosen = all.get(self.choose("Message", options, 0)).cloned();
        }
        let action = match (fault, chosen.clone()) {
            (MessageFault::Deliver, _) => {
                let mut ids = chosen.iter().chain(&held).map(|it| it.0);
                ids.find_map(|id| release(view, id))
                    .map(Action::in_turn)
                    .ok_or("No message is held.")
            }
            (_, None) => Err("There is no such message yet. Send a request first."),
            (hold::HOLD, Some((id, _))) if release(view, id).is_some() => {
                Err("It is held already.")
            }
            (hold::HOLD, Some((id, _))) => Ok(Action::InTurn(UserInput::Hold(id))),
            (MessageFault::Lose, Some((id, _))) => Ok(Action::InTurn(UserInput::WhatIf(id, None))),
            (MessageFault::Delay(by), Some((id, _))) => {
                Ok(Action::InTurn(UserInput::WhatIf(id, Some(by))))
            }
            (MessageFault::Copy(_), Some((id, name))) => hold::reference(&name)
                .filter(|_| view.flights.contains_key(&id))
                .map(|it| Action::in_turn(Command::Message(it, fault)))
                .ok_or("Go to a moment at which this message is in flight."),
        };
        self.add(label, Control::Button(action.map_err(String::from)));
    }
}
