//! Lines of a script that did nothing: they wait for a fact that no node noted, name a message that
//! was never sent, or come after the end of the run.

use dynamo_core::collections::Set;
use dynamo_core::id::Subject;
use dynamo_core::message::MessageName;
use dynamo_core::{Duration, Fact};

use crate::script::{Command, Line, MessageRef, Script, Trigger};
use crate::sliced::{Slicer, at_once};
use crate::time::Time;
use crate::trace::{EventId, Record, Trace, TraceEvent};

/// A line that did nothing.
pub struct IdleLine {
    /// Its index in the script.
    pub index: usize,
    /// The line and the reason.
    pub sentence: String,
}

/// One sentence for each line that did nothing up to a time.
pub fn idle(script: &Script, trace: &Trace, until: Time) -> Vec<String> {
    idle_lines(script, trace, until).into_iter().map(|line| line.sentence).collect()
}

/// The lines that did nothing up to a time.
pub fn idle_lines(script: &Script, trace: &Trace, until: Time) -> Vec<IdleLine> {
    at_once(async |slicer| idle_in_slices(script, trace, until, slicer).await)
}

/// Finds the lines that did nothing up to a time, with pauses.
pub(crate) async fn idle_in_slices(
    script: &Script,
    trace: &Trace,
    until: Time,
    slicer: &Slicer,
) -> Vec<IdleLine> {
    let is_certain = |trigger: &Trigger| matches!(trigger, Trigger::At(at) if at.time <= until);
    let is_message = |command: &Command| matches!(command, Command::Message(..));
    let in_doubt = |line: &Line| !is_certain(&line.trigger) || is_message(&line.command);
    if !script.lines.iter().any(in_doubt) {
        return Vec::new();
    }
    let mut given: Set<usize> = Set::new();
    let mut faults: Vec<MessageLine> = Vec::new();
    for (index, line) in script.lines.iter().enumerate() {
        if let Command::Message(message, _) = line.command {
            faults.push(MessageLine { index, message, in_flight: Vec::new(), is_found: false });
        }
    }
    let mut read = |trace: &Trace, id, record: &Record| {
        match &record.event {
            TraceEvent::CommandApplied { line, .. } | TraceEvent::CommandRefused { line, .. } => {
                given.insert(*line as usize);
            }
            _ => {}
        }
        for line in &mut faults {
            line.read(trace, id, &record.event, given.contains(&line.index));
        }
        Ok(())
    };
    let _ = trace.scan_in_slices(until, slicer, "Looking for unused lines", &mut read).await;
    let idle = script.lines.iter().enumerate().filter_map(|(index, line)| {
        let is_missed = || faults.iter().any(|line| line.index == index && !line.is_found);
        let sentence = match &line.trigger {
            _ if given.contains(&index) => is_missed().then(|| {
                format!("“{line}” had no effect: no matching message was in flight then or later.")
            }),
            Trigger::When(pattern) => Some(match pattern.unknown_field() {
                // The event may have occurred, but too late for the delayed command to run.
                None if pattern.after > Duration::ZERO => format!(
                    "“{line}” had no effect: no matching protocol event occurred at least {} \
                     before the run ends, at {until}.",
                    pattern.after
                ),
                None => format!(
                    "“{line}” had no effect: no matching protocol event occurred by {until}."
                ),
                Some(name) => {
                    let known = Fact::field_names(&pattern.fact).join(", ");
                    format!(
                        "“{line}” had no effect: {} has no field {name}. Its fields are: {known}.",
                        pattern.fact
                    )
                }
            }),
            Trigger::At(at) => (at.time > until)
                .then(|| format!("“{line}” had no effect: the run ends earlier, at {until}.")),
        };
        Some(IdleLine { index, sentence: sentence? })
    });
    idle.collect()
}

/// A line that changes one message: the one in flight when the line is given, or else the next one
/// that is sent.
struct MessageLine {
    index: usize,
    message: MessageRef,
    in_flight: Vec<EventId>,
    is_found: bool,
}

impl MessageLine {
    fn read(&mut self, trace: &Trace, id: EventId, event: &TraceEvent, is_given: bool) {
        match event {
            TraceEvent::MessageSent { name, .. } if self.is_meant(name) => self.in_flight.push(id),
            TraceEvent::MessageCopied { original, .. } => {
                let name = trace.message(*original).map(|(name, _)| name);
                self.in_flight.extend(name.filter(|name| self.is_meant(name)).map(|_| id));
            }
            TraceEvent::MessageArrived { sent } | TraceEvent::MessageLost { sent, .. } => {
                self.in_flight.retain(|id| id != sent);
            }
            _ => {}
        }
        self.is_found |= is_given && !self.in_flight.is_empty();
    }

    fn is_meant(&self, name: &MessageName) -> bool {
        let MessageRef { kind, request, from, to } = self.message;
        *name == MessageName { subject: Subject::Request(request), kind, from, to }
    }
}
