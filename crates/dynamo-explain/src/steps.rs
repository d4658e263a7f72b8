//! A run as a sequence of steps. Each ends on a still picture that shows what its caption says.
//!
//! A step is a command or something that the cluster does by itself, such as a handoff. While it
//! plays, it can have several captions, each of which appears at a *cue*. Every mechanism has a file
//! that selects its records, words them in all modes, and decides where its steps end.
//!
//! # Changing a caption
//!
//! If you reword a caption, exclude it in `keeps_wording` of
//! `dynamo-session/src/storage/import/reminders.rs`, because stored reminders hash captions. Search
//! for its old words too, which tests and the tutorial quote, and redraw the pictures with
//! `cargo xtask picture`. In `dynamo-session/tests/picture/steps.rs`, assert that the run does what
//! the caption says. Then update the snapshots.

mod endings;
pub mod explanation;
mod faults;
mod forwarding;
mod handoff;
pub mod label;
mod membership;
mod messages;
pub mod naming;
mod narrator;
pub mod notes;
pub mod obstacles;
mod outage;
pub mod outcome;
mod passages;
mod placement;
mod quorum;
pub mod remarks;
mod repair;
mod requests;
mod sentences;
mod subject;
mod timeline;
pub(crate) mod writes;

use dynamo_analysis::letters::Letters;
use dynamo_analysis::wait::TimerWait;
use dynamo_check::audit::Audit;
use dynamo_core::{Duration, Key, NodeId};
use dynamo_sim::trace::{EventId, Record, Trace};
use dynamo_sim::{Command, Moment, Run, TraceEvent, View};

use crate::phrases::Names;
pub use endings::{End, Ending};
pub(crate) use faults::{all_wiped, wiped_together};
pub use forwarding::is_takeover;
pub use messages::purpose;
use naming::{Naming, Style};
pub(crate) use narrator::Narrator;
pub use narrator::{counted_fallbacks, noted, versions};
use passages::Passage;
pub use passages::Plot;
pub use repair::Repair;
pub use sentences::state;
pub use subject::{StepKind, StepSubject, Tampering};
use timeline::{At, Timeline};
pub use timeline::{Cue, RunStep};

/// How many cues are searched for a caption that still applies.
const LOOK_BACK: usize = 40;

/// The steps of a run so far. It is a fold over the trace.
#[derive(Clone, Debug, Default)]
pub struct Steps {
    timeline: Timeline,
    requests: requests::Requests,
    quorum: quorum::Quorum,
    handoff: handoff::Handoff,
    repair: repair::Repairs,
    membership: membership::Changes,
    passages: passages::Passages,
    endings: endings::Endings,
}

/// The sentence below the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    /// The record that it describes.
    pub id: EventId,
    /// What happened.
    pub text: String,
    /// Whether the script's author wrote it.
    pub is_narrated: bool,
}

impl Steps {
    /// Reads the next record, and returns whether it got a caption. While a workload runs, hints and
    /// repairs happen all the time and are no steps.
    pub fn see(
        &mut self,
        trace: &Trace,
        names: Names<'_>,
        (id, record): (EventId, &Record),
        is_loaded: bool,
    ) -> bool {
        let (at, line) = (&At { trace, names, id, record, is_loaded }, &mut self.timeline);
        let before = line.cues.len();
        line.begin(at);
        self.passages.see(line, at);
        faults::see(line, at, self.requests.in_flight(record.moment.time));
        messages::see(line, at);
        self.requests.see(line, at);
        self.quorum.see(line, at, self.requests.is_reading);
        self.handoff.see(line, at, self.requests.is_reading);
        self.repair.see(line, at, is_loaded || self.requests.is_batch());
        self.membership.see(line, at);
        self.endings.see(line, at);
        line.include_send(at);
        line.cues.len() > before
    }

    /// All steps, in the order of their ends.
    pub fn all(&self) -> &[RunStep] {
        &self.timeline.steps
    }

    /// The moments at which captions appear, in order.
    pub fn cues(&self) -> &[Cue] {
        &self.timeline.cues
    }

    /// The stretches of motion that have a caption of their own, in order.
    pub fn passages(&self) -> &[Passage] {
        &self.passages.all
    }

    /// The passage that plays at a moment.
    pub fn passage(&self, now: Moment) -> Option<&Passage> {
        let begun = self.passages().partition_point(|passage| passage.start <= now);
        self.passages()[..begun].last().filter(|passage| now <= passage.end)
    }

    /// The record whose caption a pause shows in place of the newest one.
    pub fn paused(&self, now: Moment) -> Option<EventId> {
        // An action can end while a hint waits, and its result must stay.
        let is_aside =
            |passage: &&Passage| matches!(passage.plot, Plot::HintWaits { recovery: None, .. });
        let passage = self.passage(now).filter(|passage| !is_aside(passage));
        self.resting(now).map(|step| step.record).or(passage.map(|passage| passage.record))
    }

    /// Where the motion of a step begins: with the wait that leads to it, if there is one.
    pub fn lead_in(&self, step: &RunStep) -> Moment {
        let before = self.passage(Moment::at(step.start.time)).filter(|_| step.commands.is_empty());
        before.map_or(step.start, |passage| passage.start)
    }

    /// The timers that are drawn and have not fired before a moment, in order.
    pub fn waits(&self, now: Moment) -> &[TimerWait] {
        let waits = &self.passages.waits;
        &waits[waits.partition_point(|wait| Moment::at(wait.due) < now)..]
    }

    /// The timer that is drawn at a moment.
    pub fn wait(&self, now: Moment) -> Option<&TimerWait> {
        self.waits(now).first().filter(|wait| wait.start <= now.time)
    }

    /// The anti-entropy exchanges that found a difference, in order.
    pub fn repairs(&self) -> &[Repair] {
        &self.repair.found
    }

    /// How repairs have ended and why tombstones stay, in order.
    pub fn endings(&self) -> &[Ending] {
        &self.endings.all
    }

    /// The ending that a record shows.
    pub fn ending(&self, record: EventId) -> Option<&Ending> {
        let index = self.endings().binary_search_by_key(&record, |ending| ending.record).ok()?;
        Some(&self.endings()[index])
    }

    /// The node of each manual repair that has not ended.
    pub fn open_repairs(&self) -> impl Iterator<Item = NodeId> {
        self.endings.repairs.iter().map(|repair| repair.node)
    }

    /// Whether a command was given while a workload ran, or a workload has no end.
    pub fn is_under_traffic(&self) -> bool {
        self.timeline.is_under_traffic
    }

    /// Whether traffic was switched off, and the run went on with other commands.
    pub fn is_after_traffic(&self) -> bool {
        self.timeline.is_traffic_off && !self.is_under_traffic()
    }

    /// How many steps are over at a moment.
    pub fn over(&self, now: Moment) -> usize {
        self.all().partition_point(|it| it.end <= now)
    }

    /// The index of the step that is playing, or else of the last one that is over.
    pub fn current(&self, now: Moment) -> Option<usize> {
        let over = self.over(now);
        let has_begun = self.all().get(over).is_some_and(|it| it.start <= now);
        if has_begun && self.resting(now).is_none() { Some(over) } else { over.checked_sub(1) }
    }

    /// Where playback pauses after a step. That is just after its last event if possible, so that a
    /// command which the user gives there is not part of the step's picture.
    pub fn rest(&self, step: &RunStep) -> Moment {
        let after = Moment::at(step.end.time + Duration::micros(1));
        let next = self.all().get(self.over(step.end));
        let is_taken =
            next.is_some_and(|it| it.end <= after || (step.end..=after).contains(&it.start));
        let is_instant =
            matches!(step.kind, StepKind::Fault | StepKind::Command) || step.end.after == 0;
        if is_taken || is_instant { step.end } else { after }
    }

    /// The step whose still picture is shown at a moment.
    pub fn resting(&self, now: Moment) -> Option<&RunStep> {
        self.all()[..self.over(now)].last().filter(|it| now <= self.rest(it))
    }

    /// The end of what is going on at a moment, and of what follows from it with pauses of at most
    /// `within`. Anti-entropy runs on its own timer, so a new exchange follows from nothing.
    pub fn result(&self, now: Moment, within: Duration) -> Moment {
        let mut end = now;
        for step in &self.all()[self.over(now)..] {
            let follows = step.commands.is_empty() && step.kind != StepKind::Comparison;
            let is_near = step.end.time <= end.time + within && step.kind != StepKind::Traffic;
            if !is_near || !(follows || step.start <= end) {
                break;
            }
            end = step.end;
        }
        end
    }

    /// The first moment at which the picture shows what a record reports.
    pub fn visible(&self, trace: &Trace, id: EventId) -> Option<Moment> {
        let record = trace.get(id)?;
        if let Some(step) = self.step_of(id).filter(|it| it.kind == StepKind::ReadRepair) {
            return Some(self.result(step.end, Duration::millis(50)));
        }
        // A decision is drawn as the messages that it sends.
        let later = trace.iter_from(id.0 as usize).map(|it| it.1);
        let instant = later.take_while(|it| it.moment.time == record.moment.time);
        let is_drawn = |it: &&Record| match &it.event {
            TraceEvent::MessageSent { name, message, .. } => {
                (matches!(name.subject, dynamo_core::id::Subject::Request(_))
                    || message.as_write().is_some())
                    && (it.cause == Some(id) || it.cause == record.cause)
            }
            // A message that is about to arrive would cover the result.
            TraceEvent::MessageArrived { .. } => {
                matches!(record.event, TraceEvent::OperationEnded { .. })
            }
            _ => false,
        };
        Some(instant.filter(is_drawn).last().unwrap_or(record).moment)
    }

    /// The step in which a record has its cue, or which it ends.
    pub fn step_of(&self, id: EventId) -> Option<&RunStep> {
        let cue = self.cues().iter().rfind(|it| it.record == id);
        self.all().iter().rfind(|it| it.record == id || cue.is_some_and(|cue| cue.step == it.id))
    }

    /// The records that have a caption in a view of so many records, the newest first.
    pub fn recent(&self, now: Moment, events: usize) -> impl Iterator<Item = EventId> {
        let (cues, has_happened) = (self.cues(), move |id: &EventId| (id.0 as usize) < events);
        // A caption appears with its record, which can be just before its cue.
        let due = cues.partition_point(|it| it.moment <= now);
        let until = due + cues[due..].iter().take_while(|it| has_happened(&it.record)).count();
        let step = self.all()[..self.over(now)].last();
        let step = step.filter(|step| cues[..until].last().is_none_or(|it| it.moment <= step.end));
        let cues = cues[..until].iter().rev().take(LOOK_BACK).map(|it| it.record);
        step.map(|it| it.record).into_iter().chain(cues).filter(has_happened)
    }

    /// The caption of the `held` record, or else the newest one. It is true of the view.
    /// Beside a picture of the key in `focus`, it names the key of any other version.
    pub fn caption(
        &self,
        run: &Run,
        audit: &Audit,
        view: &View,
        held: Option<EventId>,
        focus: Option<&Key>,
    ) -> Option<Caption> {
        let (trace, naming) = (run.trace(), Naming { view, style: Style::Letters, focus });
        held.into_iter().chain(self.recent(view.moment, trace.count_until(view.moment))).find_map(
            |id| {
                trace.get(id).filter(|it| it.moment <= view.moment)?;
                if let Some(passage) = self.passages().iter().rfind(|it| it.record == id) {
                    return self.passage_caption(run, naming, passage);
                }
                let step = self.step_of(id);
                let noted = step.map(|it| notes::Note::of(run, self.all(), it).text);
                if let Some(text) = noted.filter(|it| !it.is_empty()) {
                    return Some(Caption { id, text, is_narrated: true });
                }
                if step.is_some_and(|step| self.has_fault_ended(run, step, view.moment)) {
                    return None;
                }
                let mut text = match self.ending(id) {
                    Some(ending) => ending.sentence(view),
                    None => sentence(trace, audit, naming, step, id)?,
                };
                if let TraceEvent::CommandApplied { command: Command::Workload(workload), .. } =
                    &trace.get(id)?.event
                    && let Some(note) = obstacles::one_sided(&run.script().setup, view, workload)
                {
                    text = format!("{text} {note}");
                }
                Some(Caption { id, text, is_narrated: false })
            },
        )
    }

    /// Whether a later step has ended a fault of this one, or a part of it. Playback can hold a
    /// caption for longer than that fault lasts.
    fn has_fault_ended(&self, run: &Run, step: &RunStep, now: Moment) -> bool {
        let command = |id: &EventId| match &run.trace().get(*id)?.event {
            TraceEvent::CommandApplied { command, .. } => Some(command),
            _ => None,
        };
        let later_steps = self.all().get(self.over(step.end)..self.over(now)).unwrap_or_default();
        for fault in step.commands.iter().filter_map(command) {
            for later in later_steps {
                let mut commands = later.commands.iter().filter_map(command);
                if commands.any(|it| it.ends(fault, &run.script().setup)) {
                    return true;
                }
            }
        }
        false
    }

    /// An author's caption stays for its whole step, and so through the passages in it.
    fn passage_caption(&self, run: &Run, naming: Naming<'_>, passage: &Passage) -> Option<Caption> {
        let (id, now) = (passage.record, Moment::end_of(passage.start.time));
        let steps = &self.all()[self.current(now)?..];
        let playing = steps.iter().take_while(|step| step.start <= now);
        let mut notes = playing.map(|step| notes::Note::of(run, self.all(), step).text);
        Some(match notes.find(|text| !text.is_empty()) {
            Some(text) => Caption { id, text, is_narrated: true },
            None => Caption { id, text: passage.caption(run.trace(), naming)?, is_narrated: false },
        })
    }
}

/// The run's own caption of a record in a step. It searches no other steps.
pub(crate) fn sentence(
    trace: &Trace,
    audit: &Audit,
    Naming { view, focus, style }: Naming<'_>,
    step: Option<&RunStep>,
    id: EventId,
) -> Option<String> {
    let (names, engine) = (Names::of(view), view.engine);
    let letters = &|key: &_| Letters::of(view, Some(key));
    let (view, audit) = (Some(view), Some(audit));
    let narrator = Narrator { trace, id, names, engine, letters, view, audit, step, focus };
    let text = narrator.sentence()?;
    // Without a picture, the line of the put stays in view, and has told its conflict.
    Some(if style == Style::Values {
        text
    } else {
        membership::with_earlier_change(
            &narrator,
            requests::captions::with_conflict(&narrator, text),
        )
    })
}

/// The lines of the script that gave a step's commands.
pub fn lines(trace: &Trace, step: &RunStep) -> impl Iterator<Item = usize> {
    step.commands.iter().filter_map(|id| match trace.get(*id)?.event {
        TraceEvent::CommandApplied { line, .. } | TraceEvent::CommandRefused { line, .. } => {
            Some(line as usize)
        }
        _ => None,
    })
}
