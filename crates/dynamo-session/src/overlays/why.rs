//! What "Why?" is asked, and its answer: the steps of one request, or those of a story.

use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;

use dynamo_analysis::account::Origin;
use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_core::id::Subject;
use dynamo_core::{Key, NodeId, RequestId};
use dynamo_explain::causes::numbered;
use dynamo_explain::walkthrough::sources::{flag, result};
use dynamo_explain::walkthrough::{Highlight, State, Story, Walkthrough, WhyStep};
use dynamo_sim::trace::{Ended, EventId};
use dynamo_sim::{Moment, TraceEvent, View};

use crate::document::Side;
use crate::merge::dropped;
use crate::trace::shared::SharedRun;
use crate::trace::{asked, preparation};

/// What an explanation is about.
#[derive(Clone, Debug, PartialEq)]
pub enum WhySubject {
    /// The steps of one request.
    Request {
        /// The request.
        id: RequestId,
        /// The story whose step has led here.
        story: Option<Question>,
    },
    /// A result that several requests explain, a replica, or another event.
    Story(Question),
    /// A story before its replays, and so without its faults. Siblings need none for their answer.
    Draft(Question),
}

impl WhySubject {
    /// What answers a question.
    pub fn of(run: &SharedRun, question: Question) -> WhySubject {
        let found = result(&run.get(), &question);
        match found.filter(|_| flag(&run.audit(), &question).is_none()) {
            None => WhySubject::Story(question),
            Some((_, found)) if found.len() > 1 => WhySubject::Draft(question),
            Some((id, _)) => WhySubject::Request { id, story: None },
        }
    }
}

/// What has been asked, and where the reader is.
#[derive(Clone, Debug, PartialEq)]
pub struct Asked {
    /// What it is about.
    pub subject: WhySubject,
    /// The run that it is about, which is pictured for as long as it is open.
    pub side: Side,
    /// The steps of a request describe the run up to here, whichever of them is selected.
    pub until: Moment,
    /// The selected step. Several can have the same moment.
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
    /// The request that it explains. A replica or another event has none.
    request: Option<RequestId>,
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
    /// The steps of a story.
    Story(Rc<Story>),
}

impl Answer {
    /// Its steps.
    pub fn steps(&self) -> &[WhyStep] {
        match self {
            Answer::Steps(walkthrough) => &walkthrough.steps,
            Answer::Story(story) => &story.steps,
        }
    }

    /// The indices of the steps in each row of the list. Neighbouring steps that the request has not
    /// reached share a row, which includes those between them that it would have skipped anyway.
    pub fn rows(&self) -> Vec<Range<usize>> {
        let steps = self.steps();
        let mut rows = Vec::new();
        let mut start = 0;
        while let Some(first) = steps.get(start) {
            let mut end = start + 1;
            if first.is_unreached() {
                let rest = &steps[end..];
                let skipped = rest.iter().take_while(|step| step.state == State::Skipped).count();
                end += rest[..skipped]
                    .iter()
                    .rposition(WhyStep::is_unreached)
                    .map_or(0, |last| last + 1);
            }
            rows.push(start..end);
            start = end;
        }
        rows
    }

    /// What it answers, unless that is a request which is still in flight.
    pub fn question(&self) -> Option<Question> {
        match self {
            Answer::Steps(walkthrough) => walkthrough.result.map(Question::Event),
            Answer::Story(story) => Some(story.question.clone()),
        }
    }

    /// The faults that its opening names.
    pub fn faults(&self) -> &[Origin] {
        match self {
            Answer::Steps(walkthrough) => &walkthrough.faults,
            Answer::Story(story) => &story.faults,
        }
    }

    /// Whether it can refer to a node. A story can reach back to any former member.
    pub(crate) fn may_name(&self, node: NodeId) -> bool {
        let Answer::Steps(walkthrough) = self else { return true };
        let mut lines = walkthrough.steps.iter().flat_map(|step| &step.lines);
        let write_quorum = walkthrough.quorums.write.as_ref();
        lines.any(|line| line.has_node(node))
            || write_quorum.is_some_and(|quorum| quorum.nodes.contains(&node))
    }
}

/// The steps of a request in a view. The answer of a merge also says what that has lost.
pub fn walkthrough(run: &SharedRun, view: &View, request: RequestId) -> Option<Walkthrough> {
    let mut walkthrough = run.walkthrough(view, request)?;
    if let Some((_, Ended::Stored, _)) = view.requests.get(&request)?.ended
        && let Some(loss) = dropped(view, request).first()
    {
        walkthrough.answer += &format!(" {loss}");
    }
    Some(walkthrough)
}

thread_local! {
    static LAST: Cell<Option<Rc<Why>>> = const { Cell::new(None) };
}

/// The answer to what was asked. It is computed once for each subject, run and key in focus.
pub(super) fn answer(
    run: &SharedRun,
    focus: Option<&Key>,
    asked: Option<&Asked>,
) -> Option<Rc<Why>> {
    // Taken first, so that a closed explanation does not keep its run in memory.
    let last = LAST.take();
    let asked = asked?;
    let is_same_answer = |why: &Rc<Why>| {
        let (its_run, its_focus) = &why.of;
        (&why.asked.subject, why.asked.until) == (&asked.subject, asked.until)
            && its_run.is_same_run(run)
            && its_focus.as_ref() == focus
    };
    let why = match last.filter(is_same_answer) {
        Some(why) if why.asked == *asked => why,
        Some(why) => Rc::new(Why { asked: asked.clone(), ..Why::clone(&why) }),
        None => Rc::new(Why::of(run, focus, asked)?),
    };
    LAST.set((!preparation::is_interrupted()).then(|| why.clone()));
    Some(why)
}

impl Why {
    fn of(run: &SharedRun, focus: Option<&Key>, asked: &Asked) -> Option<Why> {
        let (request, events, answer) = match &asked.subject {
            WhySubject::Request { id, .. } => {
                let steps = walkthrough(run, &run.get().view_at(asked.until), *id)?;
                (Some(*id), step_numbers(run, &steps), Answer::Steps(steps.into()))
            }
            subject @ (WhySubject::Story(question) | WhySubject::Draft(question)) => {
                let story = match subject {
                    WhySubject::Draft(_) => run.story_draft(focus, question),
                    _ => run.story(focus, question),
                };
                (asked::request(run, question), numbered(&story.told), Answer::Story(story.into()))
            }
        };
        let key = request.and_then(|id| run.index().key_of(id)).cloned();
        let of = (run.clone(), focus.cloned());
        Some(Why { asked: asked.clone(), answer, request, key, events, of })
    }

    /// The selected step.
    pub fn step(&self) -> Option<&WhyStep> {
        self.answer.steps().get(self.asked.step?)
    }

    /// The only request that the ring draws in a view: that of the selected step, or else the
    /// explained one. At another moment it is that of the marked event, and only while it is in
    /// flight, because the caption then tells of the rest of the run.
    pub fn drawn_request(&self, view: &View, marked: Option<&Pick>) -> Option<RequestId> {
        if view.moment == self.asked.moment {
            return self.step().and_then(|step| step.picture.request).or(self.request);
        }
        let request = match marked {
            Some(Pick::Request(id)) => *id,
            Some(Pick::Message(sent)) => match self.of.0.get().trace().message(*sent)?.0.subject {
                Subject::Request(id) => id,
                Subject::Task(_) | Subject::Poll(_) => return None,
            },
            _ => self.request?,
        };
        let has_message = view.flights.values().any(|flight| flight.name.subject == request.into());
        (has_message || view.under_way.contains(&request)).then_some(request)
    }

    /// What it adds to the ring at a moment.
    pub fn picture(&self, moment: Moment) -> Option<Highlight> {
        if moment != self.asked.moment {
            return None;
        }
        match (self.step(), &self.answer) {
            (Some(step), _) => Some(step.picture.clone()),
            (None, Answer::Story(_)) => None,
            (None, Answer::Steps(walkthrough)) => Some(Highlight {
                moment: Some(moment),
                caption: None,
                request: Some(walkthrough.started.request),
                quorums: walkthrough.quorums.clone(),
            }),
        }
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

/// The key of a workload's request, if the question is about its response.
pub(crate) fn workload_key(run: &SharedRun, question: &Question) -> Option<Key> {
    let (request, _) = result(&run.get(), question)?;
    run.index().key_of(request).filter(|_| !run.index().is_scripted(request)).cloned()
}
