//! A run as a log for ShiViz: two lines for each event, the first with the vector clock of its host.
//! These clocks order the events of the run; they are not the clocks of versions (4.4).
//!
//! ShiViz reads from the first line of a file how to parse it, and from the second what separates
//! several executions: nothing, as there is one.

use std::fmt::{self, Write};

use dynamo_core::Endpoint;
use dynamo_core::collections::Map;

use crate::sliced::Slicer;
use crate::time::Time;
use crate::trace::{EventId, Record, Trace, TraceEvent};
use crate::transcript::Rows;

/// What an event looks like, as ShiViz wants to be told.
const PARSER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// For each host, how many of its events came before, the event itself included.
type Clock = Map<Endpoint, u32>;

/// Writes the log up to a time.
pub async fn write_log(
    trace: &Trace,
    until: Time,
    text: &mut dyn Write,
    slicer: &Slicer,
) -> fmt::Result {
    writeln!(text, "{PARSER}\n")?;
    let mut rows = Rows::of(trace, slicer).await;
    let mut clocks = Clocks::default();
    let mut write = |trace: &Trace, id, record: &Record| {
        let row = rows.see(trace, id, record).map(|row| row.what);
        clocks.follow_message(id, &record.event);
        let Some((host, what)) = told(trace, record, row) else { return Ok(()) };
        write!(text, "{host} {{")?;
        for (index, (other, count)) in clocks.tick(host, id, &record.event).iter().enumerate() {
            let comma = if index > 0 { "," } else { "" };
            write!(text, "{comma}\"{other}\":{count}")?;
        }
        writeln!(text, "}}\n{} {what}", record.moment.time)
    };
    trace.scan_in_slices(until, slicer, "Writing the log", &mut write).await
}

#[derive(Default)]
struct Clocks {
    hosts: Map<Endpoint, Clock>,
    /// For each message in flight, the clock of its send.
    in_flight: Map<EventId, Clock>,
}

impl Clocks {
    /// Takes what the network does to a message, which is no event of a host.
    fn follow_message(&mut self, id: EventId, event: &TraceEvent) {
        match event {
            TraceEvent::MessageCopied { original, .. } => {
                if let Some(clock) = self.in_flight.get(original).cloned() {
                    self.in_flight.insert(id, clock);
                }
            }
            TraceEvent::MessageLost { sent, .. } => _ = self.in_flight.remove(sent),
            _ => {}
        }
    }

    /// The clock of the next event of a host.
    fn tick(&mut self, host: Endpoint, id: EventId, event: &TraceEvent) -> &Clock {
        let clock = self.hosts.entry(host).or_default();
        if let TraceEvent::MessageArrived { sent } = event
            && let Some(of_send) = self.in_flight.remove(sent)
        {
            for (other, count) in of_send.iter() {
                let known = clock.entry(*other).or_default();
                *known = (*known).max(*count);
            }
        }
        *clock.entry(host).or_default() += 1;
        if matches!(event, TraceEvent::MessageSent { .. }) {
            self.in_flight.insert(id, clock.clone());
        }
        clock
    }
}

/// The host and the text of an event. Sends and arrivals always have a text, because clocks need
/// them.
fn told(trace: &Trace, record: &Record, row: Option<String>) -> Option<(Endpoint, String)> {
    let (host, otherwise) = match &record.event {
        TraceEvent::MessageSent { name, .. } => {
            (name.from, Some(format!("{} to {}", name.kind, name.to)))
        }
        TraceEvent::MessageArrived { sent } => {
            let (name, _) = trace.message(*sent)?;
            (name.to, Some(format!("receives {} of {}", name.kind, name.from)))
        }
        TraceEvent::OperationStarted(started) => (started.request.client.into(), None),
        TraceEvent::OperationEnded { request, .. }
        | TraceEvent::OperationRetried { request, .. } => (request.client.into(), None),
        TraceEvent::ClientNoted { client, .. } => ((*client).into(), None),
        TraceEvent::NodeStarted { boot } => (boot.node.into(), None),
        TraceEvent::NodeCrashed { node }
        | TraceEvent::DiskCompleted { node, .. }
        | TraceEvent::DiskChanged { node, .. }
        | TraceEvent::DiskRecovered { node, .. }
        | TraceEvent::Noted { node, .. } => ((*node).into(), None),
        _ => return None,
    };
    let what = row.or(otherwise)?;
    Some((host, what.replace('\n', " ").trim().to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sliced::at_once;
    use crate::{Run, Script};
    use std::collections::BTreeMap;

    #[test]
    fn clocks_grow_by_one_and_an_arrival_has_its_send_behind_it() {
        let script = "dynamo 1\nsetup nodes=3 n=3 r=2 w=2 seed=7 copies=0.3 loss=0.1\n\
                      at 0s c1.1 put k \"a\nb\"\nat 1s crash n2\nat 2s c2.1 get k\nuntil 9s\n";
        let script: Script = script.replace("a\nb", "a\\nb").parse().unwrap();
        let run = Run::new(script);
        let mut log = String::new();
        at_once(async |slicer| write_log(run.trace(), Time(9_000_000), &mut log, slicer).await)
            .unwrap();
        let (parser, events) = log.split_once("\n\n").unwrap();
        assert_eq!(parser, PARSER);
        let lines: Vec<&str> = events.lines().collect();
        assert!(lines.len() > 40 && lines.len().is_multiple_of(2));
        let mut counts: BTreeMap<&str, Vec<(&str, u32)>> = BTreeMap::new();
        for event in lines.chunks(2) {
            let (host, clock) = event[0].split_once(" {").unwrap();
            let pairs = clock.strip_suffix('}').unwrap().split(',').map(|pair| {
                let (name, count) = pair.split_once(':').unwrap();
                (name.trim_matches('"'), count.parse::<u32>().unwrap())
            });
            let now: Vec<_> = pairs.collect();
            let own = |clock: &[(&str, u32)]| {
                clock.iter().find(|(name, _)| *name == host).map_or(0, |(_, count)| *count)
            };
            let before = counts.insert(host, now.clone()).unwrap_or_default();
            assert_eq!(own(&now), own(&before) + 1, "{event:?}");
            // No host knows more events of another than that has had.
            for (other, count) in &now {
                let had = counts.get(other).map_or(0, |clock| {
                    clock.iter().find(|(name, _)| name == other).map_or(0, |(_, had)| *had)
                });
                assert!(*count <= had, "{event:?}");
            }
        }
        assert!(counts.contains_key("c1") && counts.contains_key("n3"));
        assert!(log.contains("quorum met for c1.1"), "{log}");
    }
}
