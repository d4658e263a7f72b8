//! The open "Why?" in a form that outlasts its run.

use dynamo_core::RequestId;
use dynamo_sim::Moment;

use super::question::QuestionName;
use crate::selection::BeforeWhy;
use crate::selection::why::{self, Asked, Side, WhySubject};
use crate::session::Session;
use crate::trace::shared::SharedRun;
use crate::trace::stops::script;

/// What was asked, and where the reader is. A link that was cut off lacks the later fields.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Explanation {
    /// The request whose steps are shown.
    pub request: Option<RequestId>,
    /// The story that is shown, or that has led to this request.
    pub story: Option<QuestionName>,
    /// The run that it is about.
    pub side: Side,
    /// The selected step.
    pub step: Option<usize>,
    /// The moment that it has shown last.
    pub moment: Option<Moment>,
    /// The moment that closing it returns to.
    pub asked_at: Option<Moment>,
    /// The moment up to which it describes the run, if that is another one.
    pub until: Option<Moment>,
}

impl Explanation {
    /// The open explanation.
    pub(crate) fn of(session: &Session) -> Option<Explanation> {
        let asked = session.selection.why.as_ref()?;
        let (request, story) = match &asked.subject {
            WhySubject::Request { id, story } => (Some(*id), story.as_ref()),
            WhySubject::Story(question) | WhySubject::Draft(question) => (None, Some(question)),
        };
        // A draft reopens as its story, which has other steps.
        let is_draft = matches!(asked.subject, WhySubject::Draft(_));
        let asked_at = session.selection.before_why.moment;
        Some(Explanation {
            request,
            story: story.and_then(|question| QuestionName::of(session.pictured_run(), question)),
            side: asked.side,
            step: if is_draft { None } else { asked.step },
            moment: Some(asked.moment),
            asked_at: Some(asked_at),
            until: Some(asked.until).filter(|until| *until != asked_at),
        })
    }

    /// Where closing it leads. From the end of the script, the next command starts no branch.
    pub(crate) fn return_moment(&self, run: &SharedRun) -> Moment {
        self.asked_at.unwrap_or_else(|| script::end(run))
    }

    /// The run has to be simulated up to here.
    pub(crate) fn latest_moment(&self, run: &SharedRun) -> Moment {
        let later = self.until.max(self.moment).unwrap_or_default();
        self.return_moment(run).max(later)
    }

    fn subject(&self, run: &SharedRun) -> Option<WhySubject> {
        let story = match &self.story {
            Some(name) => Some(name.find(run)?),
            None => None,
        };
        match self.request {
            Some(id) => Some(WhySubject::Request { id, story }),
            None => story.map(WhySubject::Story),
        }
    }
}

impl Session {
    /// Opens an explanation again, with the playhead at `now`. `None` if the run lacks its subject.
    pub(super) fn reopen_why(&mut self, explanation: &Explanation, now: Moment) -> Option<()> {
        let side = explanation.side;
        let run = self.document.run_of(side).clone();
        let asked_at = explanation.return_moment(&self.document.run);
        let until = explanation.until.unwrap_or(asked_at);
        let moment = explanation.moment.unwrap_or(now);
        let subject = explanation.subject(&run)?;
        let mut asked = Asked { subject, side, until, step: None, moment };

        let mut selection = (*self.selection).clone();
        selection.why = Some(asked.clone());
        let steps = why::open(&run, &selection)?.answer.steps().len();
        asked.step = explanation.step.filter(|step| *step < steps);

        let was_live = self.player.is_playing() && self.is_live();
        let before = BeforeWhy { moment: asked_at, mode: self.mode(), was_live, focus: None };
        self.selection_mut().ask_why(asked, before);
        self.parts.player.move_to(now);
        self.parts.player.set_playing(false);
        Some(())
    }
}
