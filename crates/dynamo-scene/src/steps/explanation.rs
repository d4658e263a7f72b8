//! An explanation as at most four steps: the faults, the writes that matter, and the result.

mod spread;
mod unconfirmed;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_check::audit::{Anomaly, Flag};
use dynamo_check::diagnosis::Diagnosis;
use dynamo_core::{Key, NodeId, RequestId};
use dynamo_sim::account::{Account, Claim, Obstacle};
use dynamo_sim::explain::Question;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::trace::{Access, Ended, Loss};
use dynamo_sim::{Command, EventId, Moment, Run, Time, TraceEvent, View};

use super::handoff;
use super::narrator::{Narrator, counted_fallbacks, nodes, version, versions};
use super::subject::Kind;
use super::timeline::Step;
use crate::phrases::Names;
use crate::phrases::told::Told;
use crate::stage::{Counted, Quorums};

const MOST_STEPS: usize = 4;

/// One step of an explanation.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reason {
    /// Its heading.
    pub title: String,
    /// What happened, in sentences.
    pub text: Vec<String>,
    /// The caption, if the run's own does not say it.
    pub caption: Option<String>,
    /// The moment of its picture.
    pub moment: Moment,
    /// The request whose path is drawn.
    pub request: Option<RequestId>,
    /// The nodes that are outlined.
    pub quorums: Quorums,
}

/// What an explanation is made from.
pub struct Case<'a> {
    /// The run.
    pub run: &'a Run,
    /// Its steps.
    pub steps: &'a [Step],
    /// What was asked.
    pub question: &'a Question,
    /// What is wrong with the result, if anything.
    pub flag: Option<&'a Flag>,
    /// Its causes.
    pub diagnosis: &'a Diagnosis,
    /// The chain of its events, in words.
    pub told: &'a [Told],
}

/// The moment at which the answer to a question is visible. That of a put includes its hints.
pub fn moment(run: &Run, steps: &[Step], question: &Question) -> Option<Moment> {
    let record = match question {
        Question::Event(id) => run.trace().get(*id)?,
        Question::Replica { at, .. } => return Some(*at),
    };
    let last = match record.event {
        TraceEvent::OperationEnded { request, ended: Ended::Stored } => {
            let is_own = |it: &&Step| matches!(it.kind, Kind::Request | Kind::Hint);
            steps.iter().filter(is_own).rfind(|it| it.requests == [request])
        }
        _ => None,
    };
    Some(last.map_or(record.moment, |it| it.end.max(record.moment)))
}

impl Case<'_> {
    /// The steps, in the order of time. The last one is the result.
    pub fn reasons(&self) -> Vec<Reason> {
        let Some(moment) = moment(self.run, self.steps, self.question) else { return Vec::new() };
        // The page starts after the faults of the first instant.
        let start = self.run.previous_moment(Moment::at(Time(1))).unwrap_or_default();
        let moment = moment.max(start);
        let view = &self.run.view_at(moment);
        let (result, writes) = self.result(view);
        let mut all: Vec<Reason> = writes
            .iter()
            .filter(|_| self.flag.is_none_or(|it| it.anomaly != Anomaly::WentBack))
            .filter_map(|it| self.write(view, *it))
            .collect();
        all.extend(
            self.flag.map(|flag| unconfirmed::steps(self.run, view, flag)).unwrap_or_default(),
        );
        all.extend(self.faults(MOST_STEPS - 1 - all.len()));
        all.iter_mut().for_each(|it| it.moment = it.moment.max(start));
        let order = dynamo_core::collections::map(all.into_iter().map(|it| (it.moment, it)));
        let mut all: Vec<Reason> = order.values().cloned().collect();
        // A cause at the very moment of the result has no picture of its own.
        let late = all.split_off(all.partition_point(|it| it.moment < moment));
        let text = late.into_iter().flat_map(|it| it.text).chain(result.text).collect();
        all.push(Reason { moment, text, ..result });
        all
    }

    /// The last step, and the puts that it refers to.
    fn result(&self, view: &View) -> (Reason, Vec<RequestId>) {
        let mut reason = Reason { text: self.diagnosis.notes.clone(), ..Reason::default() };
        let event = match self.question {
            Question::Event(id) => self.run.trace().get(*id).map(|it| &it.event),
            Question::Replica { .. } => None,
        };
        let lost = self.flag.filter(|it| it.anomaly == Anomaly::LostWrite);
        let mut writes = Vec::new();
        reason.title = match (event, lost) {
            (_, Some(flag)) => {
                writes.push(flag.write);
                format!("{} is lost", version(view, &flag.key, flag.write))
            }
            (Some(TraceEvent::OperationEnded { request, ended }), _) => {
                reason.request = Some(*request);
                match ended {
                    Ended::Stored => {
                        let own = self.write(view, *request).unwrap_or_default();
                        let hints = hints(self.run, view, *request);
                        let text = lead(self.run, view, *request)
                            .into_iter()
                            .chain(own.text.iter().cloned())
                            .chain(hints)
                            .chain(reason.text);
                        let text = text.chain(detours(self.run, view, *request)).collect();
                        return (Reason { text, ..own }, writes);
                    }
                    Ended::Found { siblings } => {
                        writes.extend(self.flag.map(|it| it.write));
                        let found = siblings.iter().rev().take(2).map(|it| it.request);
                        writes.extend(found.filter(|_| self.flag.is_none()));
                        let title = self.read(view, *request, &writes, &mut reason);
                        if self.flag.is_none() {
                            reason.text.splice(..0, lead(self.run, view, *request));
                            reason.text.append(&mut detours(self.run, view, *request));
                        }
                        title
                    }
                    Ended::Failed(_) => "The request failed".into(),
                    Ended::Unknown(_) => format!("{} cannot know the outcome", request.client),
                }
            }
            _ => "The result".into(),
        };
        if reason.text.is_empty() {
            reason.text.extend(self.told.last().map(|it| it.text.clone()));
        }
        (reason, writes)
    }

    /// Compares the nodes that counted for a get with those of a put, and returns the title.
    fn read(&self, view: &View, get: RequestId, puts: &[RequestId], reason: &mut Reason) -> String {
        let (trace, names) = (self.run.trace(), Names::of(view));
        let Some(read) = Counted::of(trace, view, get) else { return "The result".into() };
        let used = format!("The get used {}.", nodes(names, &read.nodes));
        if let [put] = puts
            && let Some((title, caption)) = unconfirmed::result(view, *put, self.flag)
        {
            reason.text.insert(0, used);
            reason.text.extend(self.flag.is_none().then(|| caption.clone()));
            (reason.caption, reason.quorums.read) = (Some(caption), Some(read));
            return title.into();
        }
        // The quorums explain nothing if the write was among the replies.
        if let Some(caption) = self.returned(view) {
            reason.text.insert(0, used);
            (reason.caption, reason.quorums.read) = (Some(caption), Some(read));
            return "What the replicas returned".into();
        }
        let write = match puts {
            [put] => Counted::of(trace, view, *put),
            _ => None,
        };
        let title = match (&write, view.requests.get(&get)) {
            (Some(write), Some(get)) => {
                let version = version(view, &get.started.key, write.request);
                let both: Vec<NodeId> =
                    read.nodes.iter().copied().filter(|it| write.nodes.contains(it)).collect();
                let (shared, verb) =
                    (nodes(names, &both), if both.len() == 1 { "is" } else { "are" });
                reason.caption = Some(match (both.is_empty(), self.flag.is_some()) {
                    (true, true) => {
                        format!("No node is in both quorums, so the read misses {version}.")
                    }
                    (true, false) => {
                        format!("No node is in both quorums, but {version} had spread.")
                    }
                    (false, true) => {
                        format!("{shared} {verb} in both quorums, but did not return {version}.")
                    }
                    (false, false) => {
                        format!("{shared} {verb} in both quorums, and the read sees {version}.")
                    }
                });
                // The picture says what the earlier notes do.
                reason.text.drain(..reason.text.len().saturating_sub(1));
                if both.is_empty() && self.flag.is_none() {
                    reason.text.extend(spread::sentence(trace, view, read.request, write.request));
                }
                if both.is_empty() { "The quorums do not overlap" } else { "The quorums overlap" }
            }
            _ if puts.len() > 1 => "The get found siblings",
            _ => "The result",
        };
        reason.text.insert(0, used);
        reason.quorums = Quorums { write, read: Some(read) };
        title.into()
    }

    /// What a replica returned, if the result is wrong although that includes the write.
    fn returned(&self, view: &View) -> Option<String> {
        let Flag { request, key, write, anomaly, .. } = self.flag?;
        let account = Account::of(self.run.trace(), view, *request)?;
        let attempt = account.success()?;
        let mut contacts = attempt.responders().into_iter().rev();
        let contact = contacts.find(|contact| contact.returned.contains(write))?;
        let rest = match *anomaly {
            Anomaly::Resurrected(value) if contact.returned.contains(&value) => {
                format!("; only {} had been deleted", version(view, key, value))
            }
            Anomaly::Resurrected(value) => {
                format!(", but another node still had {}", version(view, key, value))
            }
            _ => format!(", but the result lacks {}", version(view, key, *write)),
        };
        let returned = versions(view, key, &mut contact.returned.iter().copied());
        Some(format!("{} returned {returned}{rest}.", view.name(contact.replica.node)))
    }

    /// The step of an acknowledged put.
    fn write(&self, view: &View, put: RequestId) -> Option<Reason> {
        let state = view.requests.get(&put)?;
        let (.., end) = state.ended.as_ref().filter(|it| it.1 == Ended::Stored)?;
        let counted = Counted::of(self.run.trace(), view, put)?;
        let (names, key): (_, &Key) = (Names::of(view), &state.started.key);
        let (version, w) = (version(view, key, put), counted.needed);
        let is_delete = matches!(state.started.access, Access::Put { value: None, .. });
        let account = Account::of(self.run.trace(), view, put)?;
        let used = counted_fallbacks(&account).into_iter();
        let (fallbacks, primaries): (Vec<_>, Vec<_>) =
            used.filter_map(|it| Some((it.node, it.hint()?))).unzip();
        let (title, text) = match fallbacks.len() {
            count @ 1.. => {
                let (fallbacks, primaries) = (nodes(names, &fallbacks), nodes(names, &primaries));
                let text =
                    format!("{fallbacks} stood in for {primaries}, so {version} reached W = {w}.");
                (if count == 1 { "A fallback counted" } else { "Fallbacks counted" }.into(), text)
            }
            0 => {
                let verb = if is_delete { "wrote tombstone" } else { "wrote" };
                let rings = if account.success()?.rings() > 1 { " on each ring" } else { "" };
                let text = format!(
                    "{} acknowledged {version} (W = {w}{rings}).",
                    nodes(names, &counted.nodes)
                );
                (format!("{} {verb} {version}", put.client), text)
            }
        };
        Some(Reason {
            title,
            caption: Some(text.clone()),
            text: Vec::from([text]),
            moment: moment(self.run, self.steps, &Question::Event(*end))?,
            request: Some(put),
            quorums: Quorums { write: Some(counted), read: None },
        })
    }

    /// Faults of one kind share a step, and so do the earliest if there is no room for more.
    fn faults(&self, room: usize) -> Vec<Reason> {
        let mut all: Vec<(Fault, Reason, Vec<usize>)> = Vec::new();
        for told in self.told.iter().filter(|it| self.diagnosis.faults.contains(&it.id)) {
            let Some(record) = self.run.trace().get(told.id) else { continue };
            let (fault, moment) = (Fault::of(&record.event), record.moment);
            match all.last_mut().filter(|(last, it, _)| *last == fault || it.moment == moment) {
                Some((_, last, _)) => last.moment = moment,
                None => all.push((fault, Reason { moment, ..Reason::default() }, Vec::new())),
            }
            if let Some((kind, reason, own)) = all.last_mut() {
                // What is said about the kind does not apply to other faults of the same moment.
                own.extend((*kind == fault).then_some(reason.text.len()));
                reason.text.push(told.text.clone());
            }
        }
        while all.len() > room {
            let (_, first, _) = all.remove(0);
            all[0].0 = Fault::Several;
            all[0].1.text.splice(..0, first.text);
        }
        let reasons = all.into_iter().map(|(fault, mut reason, own)| {
            reason.title = fault.title(own.len()).into();
            if let Some(last) = own.last().filter(|_| fault == Fault::Crash) {
                reason.text[*last]
                    .push_str(" Other nodes notice a crash only by missing responses.");
            }
            reason
        });
        reasons.collect()
    }
}

/// The kinds of faults that share a step.
#[derive(Clone, Copy, PartialEq)]
enum Fault {
    Crash,
    Disk,
    Partition,
    Membership,
    Slow,
    Machine,
    Setting,
    Network,
    Other,
    Several,
}

impl Fault {
    fn of(event: &TraceEvent) -> Fault {
        match event {
            TraceEvent::NodeCrashed { .. } => Fault::Crash,
            TraceEvent::DiskChanged { .. } => Fault::Disk,
            TraceEvent::CommandApplied { command, .. } => match command {
                Command::Cut(_) => Fault::Partition,
                Command::Membership { .. } => Fault::Membership,
                Command::Machine(_, MachineFault::Slow(2..)) => Fault::Slow,
                Command::Machine(..) => Fault::Machine,
                Command::Set(_) => Fault::Setting,
                _ => Fault::Network,
            },
            _ => Fault::Other,
        }
    }

    fn title(self, count: usize) -> &'static str {
        match self {
            Fault::Crash if count > 1 => "Nodes crashed",
            Fault::Crash => "A node crashed",
            Fault::Disk => "A disk lost data",
            Fault::Partition => "The network split",
            Fault::Membership => "The ring changed",
            Fault::Slow if count > 1 => "Nodes slowed down",
            Fault::Slow => "A node slowed down",
            Fault::Machine => "A machine had a fault",
            Fault::Setting => "A setting changed",
            Fault::Network => "The network had a fault",
            Fault::Other => "A fault",
            Fault::Several => "Several faults",
        }
    }
}

/// The faults that a successful request worked around. They have no step of their own unless the
/// result depends on them.
fn lead(run: &Run, view: &View, request: RequestId) -> Option<String> {
    let account = Account::of(run.trace(), view, request)?;
    let words = account.words(view);
    let faults = words.lead(&account.faults(run.trace(), view))?;
    Some(match account.unhinted(run.trace(), view) {
        Some(unhinted) => format!("{faults} {}", words.sentence(&unhinted.reason.claim)),
        None => faults,
    })
}

/// Why a successful request waited for more than W nodes, how it reached its coordinator, and why it
/// used fallbacks.
fn detours(run: &Run, view: &View, request: RequestId) -> Vec<String> {
    let Some(account) = Account::of(run.trace(), view, request) else { return Vec::new() };
    let Some(attempt) = account.success() else { return Vec::new() };
    let by = attempt.coordinator;
    let rings = account.rings(attempt).map(|rings| Claim::Rings { by, rings, is_rejected: false });
    let (trace, words) = (run.trace(), account.words(view));
    let detours = account.detours(trace, view, attempt).into_iter();
    let detours = detours.flat_map(|detour| [detour.reason].into_iter().chain(detour.setbacks));
    let journey = account.journey(trace, view);
    let was_tried = |node: NodeId| {
        journey.iter().any(|turn| matches!(turn.claim, Claim::Forwarded { to, .. } if to == node))
    };
    let detours = detours.filter(|reason| match reason.claim {
        // The first sentence has named the nodes that were down.
        Claim::Undelivered { why: Obstacle::Lost(Loss::ReceiverDown), .. } => false,
        // "Did not ask" would deny the forward.
        Claim::Skipped { node, .. } => !was_tried(node),
        _ => true,
    });
    let claims = journey.iter().cloned().chain(detours).map(|statement| statement.claim);
    let mut all: Vec<Claim> = rings.into_iter().chain(claims).collect();
    // A full disk is the reason for both a fallback and a forward.
    all.dedup();
    all.iter().map(|claim| words.sentence(claim)).collect()
}

/// A sentence for each hint that holds a put.
fn hints(run: &Run, view: &View, put: RequestId) -> Vec<String> {
    let narrator = &Narrator::new(run.trace(), EventId(0), Names::of(view));
    let mut all = Vec::new();
    for (node, state) in &view.nodes {
        for (owner, key, _) in state.hints().filter(|it| it.2.dot_of(put).is_some()) {
            let rule = view.requests.get(&put).and_then(|it| handoff::rule(it.started.strictness));
            all.push(handoff::stored(
                narrator,
                rule,
                (*node).into(),
                &version(view, key, put),
                owner,
            ));
        }
    }
    all
}
