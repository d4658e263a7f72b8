//! The open explanation: the steps of one request, or a story of cards.

use std::cell::Cell;
use std::rc::Rc;

use dynamo_check::audit::Flag;
use dynamo_check::diagnosis::diagnose;
use dynamo_core::{Key, NodeId, RequestId};
use dynamo_scene::ladder::Source;
use dynamo_scene::steps::explanation::{self, Case, Reason, opening};
use dynamo_scene::steps::naming::{Naming, Style};
use dynamo_scene::why::{Told, numbered, told_named};
use dynamo_scene::words::Names;
use dynamo_sim::explain::Question;
use dynamo_sim::trace::Ended;
use dynamo_sim::{EventId, Moment, TraceEvent};

use crate::selection::Selection;
use crate::trace::shared::SharedRun;
use crate::trace::walkthrough::{Highlight, Walkthrough};

/// What an explanation is about.
#[derive(Clone, Debug, PartialEq)]
pub enum Subject {
    /// The steps of one request.
    Request {
        /// The request.
        id: RequestId,
        /// The story whose card has led here.
        story: Option<Question>,
    },
    /// A result that several requests explain, a replica, or another event.
    Story(Question),
    /// A story before its replays, and so without its faults. Siblings need none for their answer.
    Draft(Question),
}

impl Subject {
    /// What answers a question.
    pub fn of(run: &SharedRun, question: Question) -> Subject {
        match result(run, &question).filter(|_| flag(run, &question).is_none()) {
            None => Subject::Story(question),
            Some((_, found)) if found.len() > 1 => Subject::Draft(question),
            Some((id, _)) => Subject::Request { id, story: None },
        }
    }
}

/// The run that a question is about, while a run is compared with itself under another setting.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Side {
    /// The user's run.
    #[default]
    Own,
    /// The run under the other setting.
    Variant,
}

/// What has been asked, and where the reader is.
#[derive(Clone, Debug, PartialEq)]
pub struct Asked {
    /// What it is about.
    pub subject: Subject,
    /// The run that it is about, which is pictured for as long as it is open.
    pub side: Side,
    /// The steps of a request describe the run up to here, whichever of them is selected.
    pub until: Moment,
    /// The selected step of a request. Several can have the same moment.
    pub step: Option<usize>,
    /// The moment that the explanation has shown last.
    pub moment: Moment,
}

/// The answer to what was asked.
#[derive(Clone, Debug)]
pub struct Why {
    /// What was asked.
    pub asked: Asked,
    /// The answer.
    pub answer: Answer,
    /// The key of its result.
    pub key: Option<Key>,
    /// The events that the diagram and the log number.
    pub events: Vec<(EventId, Option<usize>)>,
    of: (SharedRun, Option<Key>),
}

/// The content of an explanation.
#[derive(Clone, Debug)]
pub enum Answer {
    /// The steps of a request.
    Steps(Rc<Walkthrough>),
    /// Cards.
    Story(Rc<Story>),
}

impl Answer {
    /// Whether it can refer to a node. A story can reach back to any former member.
    pub(crate) fn may_name(&self, node: NodeId) -> bool {
        let Answer::Steps(walkthrough) = self else { return true };
        let mut lines = walkthrough.steps.iter().flat_map(|step| &step.lines);
        let write_quorum = walkthrough.quorums.write.as_ref();
        lines.any(|line| line.has_node(node))
            || write_quorum.is_some_and(|quorum| quorum.nodes.contains(&node))
    }
}

/// An explanation in cards.
#[derive(Debug)]
pub struct Story {
    /// What it answers.
    pub question: Question,
    /// What is wrong with its result.
    pub flag: Option<Flag>,
    /// The result with its cause, or the event in question.
    pub opening: String,
    /// The cards.
    pub reasons: Vec<Reason>,
    /// The causes, in order of time.
    pub told: Vec<Told>,
}

thread_local! {
    static LAST: Cell<Option<Rc<Why>>> = const { Cell::new(None) };
}

/// The open explanation. It is computed once for each subject, run and key in focus.
pub fn open(run: &SharedRun, selection: &Selection) -> Option<Rc<Why>> {
    let (last, asked) = (LAST.take(), selection.why.as_ref()?);
    let is_it = |why: &Rc<Why>| {
        let (of, focus) = &why.of;
        (&why.asked.subject, why.asked.until) == (&asked.subject, asked.until)
            && of.is_same_run(run)
            && *focus == selection.focus
    };
    let why = match last.filter(is_it) {
        Some(why) if why.asked == *asked => why,
        Some(why) => Rc::new(Why { asked: asked.clone(), ..Why::clone(&why) }),
        None => Rc::new(Why::of(run, selection.focus.as_ref(), asked)?),
    };
    LAST.set(Some(why.clone()));
    Some(why)
}

impl Why {
    fn of(run: &SharedRun, focus: Option<&Key>, asked: &Asked) -> Option<Why> {
        let (key, events, answer) = match &asked.subject {
            Subject::Request { id, .. } => {
                let steps = Walkthrough::of(run, &run.get().view_at(asked.until), *id)?;
                let key = run.index().key_of(*id).cloned();
                (key, step_numbers(run, &steps), Answer::Steps(steps.into()))
            }
            subject @ (Subject::Story(question) | Subject::Draft(question)) => {
                let story = Story::new(run, focus, question, matches!(subject, Subject::Story(_)));
                (key_of(run, question), numbered(&story.told), Answer::Story(story.into()))
            }
        };
        Some(Why { asked: asked.clone(), answer, key, events, of: (run.clone(), focus.cloned()) })
    }

    /// What it adds to the ring at a moment.
    pub fn picture(&self, moment: Moment) -> Option<Reason> {
        let walkthrough = match &self.answer {
            Answer::Story(story) => {
                return story.reasons.iter().find(|it| it.moment == moment).cloned();
            }
            Answer::Steps(_) if moment != self.asked.moment => return None,
            Answer::Steps(walkthrough) => walkthrough,
        };
        let step = self.asked.step.and_then(|index| walkthrough.steps.get(index));
        let caption = step.map(|step| step.rule.into());
        let mut reason = Reason {
            moment,
            caption,
            request: Some(walkthrough.started.request),
            ..Reason::default()
        };
        match step.map(|step| (step.highlight, step.record)) {
            None | Some((Highlight::Quorums, Some(_))) => {
                reason.quorums = walkthrough.quorums.clone()
            }
            Some((Highlight::Aftermath, Some(_))) => reason.request = None,
            Some(_) => {}
        }
        Some(reason)
    }
}

/// The record of each step, and the message that led to it, with the step's number.
fn step_numbers(run: &SharedRun, walkthrough: &Walkthrough) -> Vec<(EventId, Option<usize>)> {
    /// From a disk write back to the arrival of its message.
    const CAUSES: usize = 3;
    let (run, mut all) = (run.get(), Vec::new());
    for (index, step) in walkthrough.steps.iter().enumerate() {
        let mut causes =
            std::iter::successors(step.record, |id| run.trace().get(*id)?.cause).take(CAUSES);
        let message = causes.find(|id| {
            run.trace()
                .get(*id)
                .is_some_and(|it| matches!(it.event, TraceEvent::MessageArrived { .. }))
        });
        all.extend(step.record.into_iter().chain(message).map(|id| (id, Some(index + 1))));
    }
    all
}

impl Story {
    /// The answer to a question, with the faults that replays confirm.
    pub fn of(run: &SharedRun, focus: Option<&Key>, question: &Question) -> Story {
        Story::new(run, focus, question, true)
    }

    fn new(shared: &SharedRun, focus: Option<&Key>, question: &Question, replays: bool) -> Story {
        let (run, index, audit) = (shared.get(), shared.index(), shared.audit());
        let (flag, key) = (flag(shared, question), key_of(shared, question));
        let (focus, steps) = (key.as_ref().or(focus), index.steps.all());
        let moment = explanation::moment(&run, steps, question).unwrap_or_default();
        let view = &run.view_at(moment.max(shared.start()));
        let naming = Naming { view, style: Style::Nouns, focus };
        let diagnosis =
            replays.then(|| diagnose(&run, &audit, question, &|put| naming.of_put(put)));
        let diagnosis = &diagnosis.unwrap_or_default();
        let source = Source {
            trace: run.trace(),
            lives: &[],
            engine: run.script().setup.config.engine,
            letters: &index.letters(focus),
            pick: None,
            because: &[],
        };
        let mut told = told_named(&source, &diagnosis.steps, Names::of_run(&run));
        for event in told.iter_mut().filter(|it| diagnosis.possible.contains(&it.id)) {
            event.text.insert_str(0, "Possible cause: ");
        }
        let opening = match (&flag, result(shared, question)) {
            (Some(flag), _) => opening::of_flag(view, flag, &diagnosis.grounds),
            (_, Some((_, found))) if found.len() > 1 => opening::of_siblings(view, &audit, &found),
            _ => told.last().map(|outcome| outcome.text.clone()).unwrap_or_default(),
        };
        let case = Case { run: &run, steps, question, flag: flag.as_ref(), diagnosis, told: &told };
        let reasons = case.reasons(view);
        Story { question: question.clone(), flag, opening, reasons, told }
    }
}

fn flag(run: &SharedRun, question: &Question) -> Option<Flag> {
    run.audit().flags().iter().rfind(|flag| *question == Question::Event(flag.event)).cloned()
}

/// The request whose result a question is about, and the puts whose versions it returned.
fn result(run: &SharedRun, question: &Question) -> Option<(RequestId, Vec<RequestId>)> {
    let Question::Event(id) = question else { return None };
    match &run.get().trace().get(*id)?.event {
        TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } } => {
            Some((*request, siblings.iter().map(|sibling| sibling.request).collect()))
        }
        TraceEvent::OperationEnded { request, .. } => Some((*request, Vec::new())),
        _ => None,
    }
}

fn key_of(run: &SharedRun, question: &Question) -> Option<Key> {
    let of_result = || run.index().key_of(result(run, question)?.0).cloned();
    flag(run, question).map(|flag| flag.key).or_else(of_result)
}

/// The key of a workload's request, if the question is about its response.
pub fn workload_key(run: &SharedRun, question: &Question) -> Option<Key> {
    let (request, _) = result(run, question)?;
    run.index().key_of(request).filter(|_| !run.index().is_scripted(request)).cloned()
}
