//! The steps and cues that the mechanisms write to.

use dynamo_core::{Change, Key, NodeId, RequestId};
use dynamo_sim::script::Cut;
use dynamo_sim::trace::{EventId, Record, Trace};
use dynamo_sim::{Command, Moment, Run, TraceEvent};

use super::faults::mixed_name;
use super::subject::{StepKind, StepSubject};
use crate::phrases::{Names, is_unconfirmed, setting};

/// How many steps are searched for one that goes on.
const MOST_SEARCHED: usize = 64;

/// One step of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct RunStep {
    /// Its first record.
    pub id: EventId,
    /// What it is about.
    pub subject: StepSubject,
    /// Its mechanism. What no command has asked for is a fault, even a restart.
    pub kind: StepKind,
    /// When it begins, which can be before the previous step ends.
    pub start: Moment,
    /// The moment of its still picture.
    pub end: Moment,
    /// Its name on the time bar, which follows from its subject.
    pub label: String,
    /// The record that its last caption describes.
    pub record: EventId,
    /// The key that this caption is about.
    pub key: Option<Key>,
    /// The nodes that it changes.
    pub nodes: Vec<NodeId>,
    /// Its requests.
    pub requests: Vec<RequestId>,
    /// How many of its requests did not succeed.
    pub failures: usize,
    /// The records of its commands.
    pub commands: Vec<EventId>,
    /// The request that was in flight when its fault struck.
    pub during: Option<RequestId>,
}

/// The moment at which a record's caption appears.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cue {
    /// When it appears.
    pub moment: Moment,
    /// The record.
    pub record: EventId,
    /// The first record of its step, or else the record itself.
    pub step: EventId,
}

/// The record that is being read.
pub(super) struct At<'a> {
    pub trace: &'a Trace,
    pub names: Names<'a>,
    pub id: EventId,
    pub record: &'a Record,
    pub is_loaded: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Timeline {
    pub steps: Vec<RunStep>,
    pub cues: Vec<Cue>,
    pub is_under_traffic: bool,
    pub is_traffic_off: bool,
    /// The records that sent the messages which are held.
    pub held: Vec<EventId>,
    /// The first command at the latest time that has one.
    pub command: Option<(EventId, Moment)>,
    /// A command can interrupt a node, whose remaining records then follow it in the trace. The
    /// user saw those before acting, so they go before this command.
    overtaken_by: Option<(EventId, Moment)>,
    /// The moment of the record that is being read.
    now: Moment,
}

impl RunStep {
    /// Its label as the page shows it. Lesson files store `label`, which therefore cannot change.
    pub fn name(&self, run: &Run) -> String {
        if let Some(name) = mixed_name(self, run.trace(), Names::of_run(run)) {
            return name;
        }
        let name =
            match run.trace().get(self.record).map(|record| &record.event) {
                Some(TraceEvent::OperationEnded { ended, .. })
                    if self.subject == StepSubject::PutTimedOut && is_unconfirmed(ended) =>
                {
                    "put not confirmed"
                }
                Some(TraceEvent::CommandApplied {
                    command: Command::Cut(Cut::OneWay(..)), ..
                }) if self.subject == StepSubject::Partition => "one-way link",
                // Dynamo cannot know whether a put merges the siblings that it replaces.
                _ if self.subject == StepSubject::Merge => "put",
                _ => &self.label,
            };
        name.into()
    }

    /// Another name for a step that only changes settings, with their new values: `R = 1, W = 3`.
    pub fn name_with_values(&self, trace: &Trace) -> Option<String> {
        if !matches!(self.subject, StepSubject::Set(_) | StepSubject::Setting) {
            return None;
        }
        let new_value = |id: &EventId| {
            let TraceEvent::CommandApplied { command, .. } = &trace.get(*id)?.event else {
                return None;
            };
            match command {
                Command::Set(changed) => Some(setting(changed)),
                Command::Membership { change: Change::Replicas(n), .. } => Some(format!("N = {n}")),
                _ => None,
            }
        };
        let values: Vec<String> = self.commands.iter().filter_map(new_value).collect();
        if values.len() < self.commands.len() { None } else { Some(values.join(", ")) }
    }

    pub(super) fn set_subject(&mut self, subject: StepSubject, at: &At<'_>) {
        let label = subject.label(self.requests.len(), &self.nodes, at.names);
        (self.subject, self.kind, self.label) = (subject, subject.kind(), label);
    }

    /// Notes that its fault has struck a get or a put in flight.
    pub(super) fn set_during(&mut self, request: RequestId, is_get: bool) {
        self.label += if is_get { " during get" } else { " during put" };
        self.during = Some(request);
    }

    pub(super) fn add_node(&mut self, node: NodeId) {
        if !self.nodes.contains(&node) {
            self.nodes.push(node);
        }
    }
}

impl Timeline {
    pub(crate) fn begin(&mut self, at: &At<'_>) {
        let Record { moment, cause, event } = at.record;
        let command = self.command.filter(|it| it.1.time == moment.time);
        self.overtaken_by = command.filter(|(id, _)| cause.is_some_and(|it| it < *id));
        if let TraceEvent::CommandApplied { .. } | TraceEvent::CommandRefused { .. } = event {
            (self.command, self.overtaken_by) = (command.or(Some((at.id, *moment))), None);
            let is_traffic =
                matches!(event, TraceEvent::CommandApplied { command: Command::Workload(_), .. });
            self.is_under_traffic |= at.is_loaded && !is_traffic;
            self.is_under_traffic &= !self.is_traffic_off;
            if let TraceEvent::CommandApplied { command: Command::Workload(it), .. } = event {
                self.is_traffic_off = it.is_off();
            }
        }
        self.now = self.overtaken_by.map_or(*moment, |it| it.1);
    }

    /// Makes a step the latest one.
    fn place(&mut self, mut step: RunStep) -> &mut RunStep {
        let is_later = |it: &&RunStep| self.overtaken_by.is_some_and(|(id, _)| it.id >= id);
        let index = self.steps.len() - self.steps.iter().rev().take_while(is_later).count();
        step.end = self.now.max(self.steps[..index].last().map_or(self.now, |it| it.end));
        self.steps.insert(index, step);
        &mut self.steps[index]
    }

    /// Begins a step.
    pub(crate) fn open(&mut self, at: &At<'_>, subject: StepSubject) -> &mut RunStep {
        let (nodes, requests, commands) = Default::default();
        self.place(RunStep {
            id: at.id,
            subject,
            kind: subject.kind(),
            start: self.now,
            end: self.now,
            label: subject.label(0, &[], at.names),
            record: at.id,
            key: None,
            nodes,
            requests,
            failures: 0,
            commands,
            during: None,
        })
    }

    /// The index of the latest step that passes a test.
    pub(crate) fn find(&self, test: &dyn Fn(&RunStep) -> bool) -> Option<usize> {
        let first = self.steps.len().saturating_sub(MOST_SEARCHED);
        Some(first + self.steps[first..].iter().rposition(test)?)
    }

    /// Lets a step go on until now.
    pub(crate) fn resume(&mut self, index: usize) -> &mut RunStep {
        let step = self.steps.remove(index);
        self.place(step)
    }

    /// Lets the latest step go on until now, if it passes a test.
    pub(crate) fn extend(&mut self, test: &dyn Fn(&RunStep) -> bool) -> Option<&mut RunStep> {
        let last = self.steps.len().checked_sub(1).filter(|it| test(&self.steps[*it]))?;
        Some(self.resume(last))
    }

    /// Lets the step of some kind go on, unless there is none since the last command. Returns whether it is new.
    pub(crate) fn carry_on(&mut self, at: &At<'_>, subject: StepSubject) -> (&mut RunStep, bool) {
        let kind = subject.kind();
        let index = self.find(&|it| it.kind == kind || !it.commands.is_empty());
        match index.filter(|it| self.steps[*it].kind == kind) {
            Some(index) => (self.resume(index), false),
            None => (self.open(at, subject), true),
        }
    }

    /// Gives the record a caption, as part of the step that has it as its `record`.
    pub(crate) fn cue(&mut self, at: &At<'_>) {
        self.cue_at(at.id, self.now);
    }

    /// Gives the record a caption within a step, and leaves that step as it is.
    pub(crate) fn cue_in(&mut self, step: usize, at: &At<'_>) {
        self.insert_cue(self.steps[step].id, at.id, self.now);
    }

    pub(crate) fn cue_at(&mut self, record: EventId, moment: Moment) {
        let step = self.find(&|it| it.record == record).map_or(record, |it| self.steps[it].id);
        self.insert_cue(step, record, moment);
    }

    fn insert_cue(&mut self, step: EventId, record: EventId, moment: Moment) {
        let overtaking = self.overtaken_by.map_or(EventId(u32::MAX), |it| it.0);
        let is_later = |it: &&Cue| it.moment > moment || it.step >= overtaking && it.step < record;
        let index = self.cues.len() - self.cues.iter().rev().take_while(is_later).count();
        self.cues.insert(index, Cue { moment, record, step });
    }

    /// Moves the last cue behind a message that its caption announces, so that it is drawn there.
    pub(crate) fn include_send(&mut self, at: &At<'_>) {
        let Record { moment, cause, event } = at.record;
        if let TraceEvent::MessageSent { name, .. } = event
            && matches!(name.subject, dynamo_core::id::Subject::Request(_))
            && let Some(&Cue { moment: cue, record, .. }) = self.cues.last()
            && cue.time == moment.time
            && (*cause == Some(record) || at.trace.get(record).is_some_and(|it| it.cause == *cause))
        {
            let together = self.cues.iter_mut().rev().take_while(|it| it.moment == cue);
            together.for_each(|it| it.moment = *moment);
        }
    }
}
