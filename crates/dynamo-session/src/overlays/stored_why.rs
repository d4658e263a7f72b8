//! The open "Why?" in a form that outlasts its run.

use dynamo_analysis::overview::Mode;
use dynamo_core::RequestId;
use dynamo_sim::Moment;

use super::question::QuestionName;
use super::why::{self, Asked, WhySubject};
use super::{BeforeWhy, Overlays};
use crate::document::{Document, Side};
use crate::selection::Selection;
use crate::trace::shared::SharedRun;
use crate::trace::stops::script;

/// What was asked, and where the reader is. A link that was cut off lacks the later fields.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct StoredWhy {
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
    /// The mode that closing it returns to, if that is not One key.
    pub mode_before: Option<Mode>,
}

impl StoredWhy {
    /// The stored form of the open explanation, if there is one.
    pub(super) fn of(overlays: &Overlays, document: &Document) -> Option<StoredWhy> {
        let open = overlays.why.as_ref()?;
        let asked = &open.asked;
        let run = document.run_of(asked.side);
        let (request, story) = match &asked.subject {
            WhySubject::Request { id, story } => (Some(*id), story.as_ref()),
            WhySubject::Story(question) | WhySubject::Draft(question) => (None, Some(question)),
        };
        // A draft reopens as its story, which has other steps.
        let is_draft = matches!(asked.subject, WhySubject::Draft(_));
        let asked_at = open.before.moment;
        Some(StoredWhy {
            request,
            story: story.and_then(|question| QuestionName::of(run, question)),
            side: asked.side,
            step: if is_draft { None } else { asked.step },
            moment: Some(asked.moment),
            asked_at: Some(asked_at),
            until: Some(asked.until).filter(|until| *until != asked_at),
            mode_before: Some(open.mode_before).filter(|mode| *mode != Mode::Key),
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

impl Overlays {
    /// Opens a stored explanation, with the playhead at `now`. `None` if the run lacks its subject.
    pub(crate) fn reopen_why(
        &mut self,
        selection: &mut Selection,
        document: &Document,
        stored: &StoredWhy,
        now: Moment,
        was_live: bool,
    ) -> Option<()> {
        let run = document.run_of(stored.side);
        let asked_at = stored.return_moment(&document.run);
        let mut asked = Asked {
            subject: stored.subject(run)?,
            side: stored.side,
            until: stored.until.unwrap_or(asked_at),
            step: None,
            moment: stored.moment.unwrap_or(now),
        };
        let steps = why::answer(run, selection.focus.as_ref(), Some(&asked))?.answer.steps().len();
        asked.step = stored.step.filter(|step| *step < steps);
        let open = self.open_why(selection, asked, BeforeWhy { moment: asked_at, was_live });
        open.mode_before = stored.mode_before.unwrap_or(open.mode_before);
        Some(())
    }
}
