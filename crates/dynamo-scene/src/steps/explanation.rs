//! A story in at most four cards: the faults, the writes that matter, and the result. It explains a
//! wrong result, siblings, a replica, or an event that is no result.

pub mod opening;
pub mod spread;
mod unconfirmed;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_check::audit::{Anomaly, Flag};
use dynamo_check::diagnosis::Diagnosis;
use dynamo_core::{Key, NodeId, RequestId};
use dynamo_sim::account::Account;
use dynamo_sim::explain::Question;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::{Command, Moment, Run, Time, TraceEvent, View};

use super::narrator::{counted_fallbacks, nodes, version, versions};
use super::subject::Kind;
use super::timeline::Step;
use crate::phrases::Names;
use crate::phrases::told::Told;
use crate::stage::{Counted, Quorums};

const MOST_STEPS: usize = 4;
/// On a card of a result. The list of events has the rest.
const MOST_SENTENCES: usize = 3;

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

impl Reason {
    /// Drops the second sentences of its first `faults` texts, then those texts, and then its end.
    fn shorten(&mut self, faults: usize) {
        let is_long = |texts: &[String]| texts.join(" ").split(". ").count() > MOST_SENTENCES;
        if is_long(&self.text) {
            for text in &mut self.text[..faults] {
                text.truncate(text.find(". ").map_or(text.len(), |end| end + 1));
            }
        }
        let first = (0..faults).find(|first| !is_long(&self.text[*first..])).unwrap_or(faults);
        let sentences = self.text[first..].iter().flat_map(|text| text.split_inclusive(". "));
        self.text = sentences.take(MOST_SENTENCES).map(|it| it.trim_end().into()).collect();
    }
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
    /// The steps, in the order of time. The last one is the result, which the view includes.
    pub fn reasons(&self, view: &View) -> Vec<Reason> {
        let Some(moment) = moment(self.run, self.steps, self.question) else { return Vec::new() };
        // The page starts after the faults of the first instant.
        let start = self.run.previous_moment(Moment::at(Time(1))).unwrap_or_default();
        let moment = moment.max(start);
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
        let late: Vec<String> = late.into_iter().flat_map(|it| it.text).collect();
        let faults = late.len();
        let mut result = Reason { moment, text: [late, result.text].concat(), ..result };
        if self.flag.is_some() || result.request.is_some() {
            all.iter_mut().for_each(|card| card.shorten(card.text.len()));
            result.shorten(faults);
        }
        all.push(result);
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
            (Some(TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } }), _) => {
                reason.request = Some(*request);
                writes.extend(self.flag.map(|it| it.write));
                let found = siblings.iter().rev().take(2).map(|it| it.request);
                writes.extend(found.filter(|_| self.flag.is_none()));
                self.read(view, *request, &mut reason).into()
            }
            _ => "The result".into(),
        };
        if reason.text.is_empty() {
            reason.text.extend(self.told.last().map(|it| it.text.clone()));
        }
        (reason, writes)
    }

    /// Compares the nodes that counted for a get with those of the put that it missed, and returns
    /// the title.
    fn read(&self, view: &View, get: RequestId, reason: &mut Reason) -> &'static str {
        let (trace, names) = (self.run.trace(), Names::of(view));
        let Some(read) = Counted::of(trace, view, get) else { return "The result" };
        // The cards name both quorums already.
        reason.text.retain(|note| !note.contains("but the get used"));
        reason.text.insert(0, format!("The get used {}.", nodes(names, &read.nodes)));
        reason.quorums.read = Some(read.clone());
        let Some(flag) = self.flag else { return "The get found siblings" };
        let missed = version(view, &flag.key, flag.write);
        let (title, caption) = if flag.anomaly == Anomaly::WentBack {
            (
                "The read went back",
                format!("This get misses {missed}, which an earlier one returned."),
            )
        } else if let Some(caption) = self.returned(view) {
            // The quorums explain nothing if the write was among the replies.
            ("What the replicas returned", caption)
        } else {
            let Some(write) = Counted::of(trace, view, flag.write) else { return "The result" };
            let mut both: Vec<NodeId> = read.nodes;
            both.retain(|node| write.nodes.contains(node));
            reason.quorums.write = Some(write);
            let (shared, verb) = (nodes(names, &both), if both.len() == 1 { "is" } else { "are" });
            match both.is_empty() {
                true => (
                    "The quorums do not overlap",
                    format!("No node is in both quorums, so the read misses {missed}."),
                ),
                false => (
                    "The overlap did not help",
                    format!("{shared} {verb} in both quorums, but did not return {missed}."),
                ),
            }
        };
        reason.caption = Some(caption);
        title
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
            // Siblings arise with or without fallbacks.
            count @ 1.. if self.flag.is_some() => {
                let (fallbacks, primaries) = (nodes(names, &fallbacks), nodes(names, &primaries));
                let text =
                    format!("{fallbacks} stood in for {primaries}, so {version} reached W = {w}.");
                (if count == 1 { "A fallback counted" } else { "Fallbacks counted" }.into(), text)
            }
            _ => {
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
            if let more @ 2.. = reason.text.len().saturating_sub(MOST_SENTENCES - 1) {
                reason.text.truncate(MOST_SENTENCES - 1);
                reason.text.push(format!("{more} more faults follow."));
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
