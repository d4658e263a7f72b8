//! Warns about timeouts that are shorter than the round trips measured in a run.

use dynamo_core::collections::Map;
use dynamo_core::id::Subject;
use dynamo_core::message::MessageKind;
use dynamo_core::{Duration, Endpoint, RequestId};

use super::{EventId, Record, Trace, TraceEvent, local_quorums};
use crate::script::settings::Settings;
use crate::script::{Script, unused_settings};
use crate::sliced::{Slicer, at_once};
use crate::time::{Moment, Time};

/// Round trips of one kind.
#[derive(Default)]
struct Trips {
    all: u64,
    /// The late ones, in microseconds.
    late: Vec<u64>,
    /// The timeout that the last late one exceeded.
    timeout: Duration,
}

impl Trips {
    fn add(&mut self, trip: Duration, timeout: Duration) {
        self.all += 1;
        if trip > timeout {
            self.late.push(trip.as_micros());
            self.timeout = timeout;
        }
    }

    /// The median of the late ones in milliseconds, if most were late. One pause would inflate a
    /// mean.
    fn typical(&self) -> Option<u64> {
        if 2 * self.late.len() as u64 <= self.all {
            return None;
        }
        let mut late = self.late.clone();
        late.sort_unstable();
        Some(late[(late.len() - 1) / 2].div_ceil(1_000))
    }
}

/// One warning, with better values, if most round trips up to a time exceeded a timeout. One more
/// for each local quorum that did not fit its zone, and for each setting without effect.
pub fn warnings(script: &Script, trace: &Trace, until: Time) -> Vec<String> {
    Warnings::of(script, trace, until).sentences(None)
}

/// Timeouts that are too short, and an estimate of better ones.
#[derive(Clone, Debug)]
pub struct Advice {
    symptoms: String,
    /// The names of settings, with their better values.
    pub estimate: Vec<(&'static str, Duration)>,
}

impl Advice {
    /// The advice for the request that this event started.
    pub fn of_request(settings: &Settings, trace: &Trace, started: EventId) -> Option<Self> {
        let record = trace.get(started)?;
        let TraceEvent::OperationStarted(operation) = &record.event else { return None };
        let until = record.moment.time + settings.client_timeout + LATE_RESPONSES;
        let mut trips =
            RoundTrips { only: Some(operation.request), ..RoundTrips::new(settings.clone()) };
        let end = trace.count_until(Moment::end_of(until));
        trace.show(started.0 as usize, end, |_, record| trips.see(record));
        trips.advice()
    }

    /// The warning, with the `confirmed` timeouts or else the estimate.
    pub fn sentence(&self, confirmed: Option<&str>) -> String {
        self.text(confirmed) + "."
    }

    /// The warning without its last full stop, with the `confirmed` timeouts or else the estimate.
    pub fn text(&self, confirmed: Option<&str>) -> String {
        let mut estimate = String::new();
        for (name, value) in &self.estimate {
            estimate += &format!(" {name}={value}");
        }
        format!("{} Try {}", self.symptoms, confirmed.unwrap_or(estimate.trim_start()))
    }
}

/// The [`warnings`] of a run before they are printed.
#[derive(Clone, Debug)]
pub struct Warnings {
    unused: Vec<String>,
    timeouts: Option<Advice>,
    local_quorums: Vec<String>,
}

impl Warnings {
    /// The warnings of a run up to a time.
    pub fn of(script: &Script, trace: &Trace, until: Time) -> Self {
        at_once(async |slicer| Warnings::in_slices(script, trace, until, slicer).await)
    }

    /// The warnings of a run up to a time, computed with pauses between slices of work.
    pub(crate) async fn in_slices(
        script: &Script,
        trace: &Trace,
        until: Time,
        slicer: &Slicer,
    ) -> Self {
        let mut trips = RoundTrips::new(Settings::of(&script.setup));
        let mut see = |_, record: &Record| trips.see(record);
        trace.show_in_slices(until, slicer, "Measuring round trips", &mut see).await;
        trips.all_warnings(script, trace, until, slicer).await
    }

    /// Only those that need no trace.
    pub fn of_script(script: &Script) -> Self {
        Warnings { unused: unused_settings(script, &[]), timeouts: None, local_quorums: Vec::new() }
    }

    /// Timeouts that a replay has `confirmed` replace the estimate, so that a reader gets one piece
    /// of advice.
    pub fn sentences(&self, confirmed: Option<&str>) -> Vec<String> {
        let mut all = self.unused.clone();
        all.extend(self.timeouts.as_ref().map(|advice| advice.sentence(confirmed)));
        all.extend_from_slice(&self.local_quorums);
        all
    }
}

/// How long after the start of a request its late responses are looked for.
const LATE_RESPONSES: Duration = Duration::seconds(5);

/// Like [`warnings`], for the round trips of the one request that this event started.
pub fn request_warnings(settings: &Settings, trace: &Trace, started: EventId) -> Vec<String> {
    Vec::from_iter(Advice::of_request(settings, trace, started).map(|advice| advice.sentence(None)))
}

/// The round trips of a run so far.
pub struct RoundTrips {
    settings: Settings,
    only: Option<RequestId>,
    sent: Map<(RequestId, Endpoint, Endpoint), Time>,
    replicas: Trips,
    clients: Trips,
}

impl RoundTrips {
    /// None yet, with the settings at the start.
    pub fn new(settings: Settings) -> Self {
        let (replicas, clients) = Default::default();
        RoundTrips { settings, only: None, sent: Map::new(), replicas, clients }
    }

    /// Takes the next record.
    pub fn see(&mut self, record: &Record) {
        use MessageKind::{
            BufferedAck, DurableWrite, Get, GetAgain, GetReply, Put, PutAgain, PutReply, Read,
            ReadReply, Write, WriteAck,
        };
        let RoundTrips { settings, only, sent, replicas, clients } = self;
        if let TraceEvent::CommandApplied { command, .. } = &record.event {
            settings.apply(command);
        }
        let TraceEvent::MessageSent { name, due, .. } = &record.event else { return };
        let Subject::Request(request) = name.subject else { return };
        if only.is_some_and(|only| only != request) {
            return;
        }
        let (client, now) = (Endpoint::Client(request.client), record.moment.time);
        match name.kind {
            Read | Write | DurableWrite => {
                sent.insert((request, name.from, name.to), now);
            }
            // Any node may respond to a client.
            Get | GetAgain | Put | PutAgain if name.from == client => {
                sent.insert((request, client, client), now);
            }
            ReadReply | WriteAck | BufferedAck => {
                if let Some(at) = sent.remove(&(request, name.to, name.from)) {
                    replicas.add(
                        due.since(at),
                        settings.config.answer_within.min(settings.config.deadline),
                    );
                }
            }
            GetReply | PutReply => {
                if let Some(at) = sent.remove(&(request, name.to, client)) {
                    clients.add(due.since(at), settings.client_timeout);
                }
            }
            _ => {}
        }
    }

    /// The [`warnings`] of a run, once this has seen the trace up to `until`.
    pub async fn all_warnings(
        self,
        script: &Script,
        trace: &Trace,
        until: Time,
        slicer: &Slicer,
    ) -> Warnings {
        let local_quorums = local_quorums::warnings(&script.setup, trace, until, slicer).await;
        Warnings { timeouts: self.advice(), local_quorums, ..Warnings::of_script(script) }
    }

    fn advice(self) -> Option<Advice> {
        // The round trips of one request say nothing about those of others.
        let RoundTrips { settings, only, replicas, clients, .. } = self;
        let (ms, deadline) = (Duration::millis, settings.config.deadline);
        let (mut symptoms, mut better) = (Vec::new(), Vec::new());
        let mut client_timeout = None;
        if let Some(trip) = replicas.typical() {
            let (first, second) =
                (format!("replica-timeout={}", replicas.timeout), format!("deadline={deadline}"));
            let short = match deadline {
                _ if deadline == replicas.timeout => second,
                _ if deadline < ms(trip) => format!("{first} and {second}"),
                _ => first,
            };
            let late =
                format!("round trips to replicas take longer than {short} (about {})", ms(trip));
            symptoms.push(match only {
                None => format!("Most {late}, so nodes that are up time out."),
                Some(_) => format!("Most of this request’s {late}."),
            });
            better.push(("replica-timeout", ms(2 * trip)));
            better.push(("deadline", ms(5 * trip)));
            // A client must outlast the new deadline, its own round trip and that of a forward.
            client_timeout = Some(ms(7 * trip)).filter(|needed| *needed > settings.client_timeout);
        }
        if let Some(trip) = clients.typical() {
            let subject = if only.is_some() { "This request takes" } else { "Most requests take" };
            let short = clients.timeout;
            symptoms.push(format!(
                "{subject} longer than client-timeout={short} (about {}).",
                ms(trip)
            ));
            client_timeout = client_timeout.max(Some(ms(3 * trip)));
        }
        if let Some(timeout) = client_timeout {
            better.push(("client-timeout", timeout));
        }
        (!symptoms.is_empty()).then(|| Advice { symptoms: symptoms.join(" "), estimate: better })
    }
}
