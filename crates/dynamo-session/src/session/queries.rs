//! What the page asks the owners other than `Playback`, which it reads directly.

use std::rc::Rc;

use dynamo_core::{ClientId, Key, NodeId, Value};
use dynamo_sim::script::OperationCommand;
use dynamo_sim::{Command, View};

use super::Session;
use crate::commands::forms::{PutOptions, RequestOptions};
use crate::commands::what_if::Offer;
use crate::course::lecture::{Deck, Presenter};
use crate::course::results::Results;
use crate::course::slide::Slide;
use crate::course::study::Study;
use crate::course::task::GradedTask;
use crate::document::Handle;
use crate::input::{commands, merging};
use crate::request_form::RequestForm;
use crate::teaching::{Offers, Presentation, Teaching};
use crate::tour::insight::Insight;
use crate::tour::suggestion::Suggestion;
use crate::touring;
use crate::trace::order::Way;

/// Documents.
impl Session {
    /// The document of free play.
    pub fn own(&self) -> Handle {
        self.navigation.own()
    }

    /// Whether a document is open, or can be returned to.
    pub fn has(&self, handle: Handle) -> bool {
        self.navigation.has(&self.playback, handle)
    }

    /// Changes whenever the user turns to another document, so that the request form starts afresh.
    pub fn visit(&self) -> u32 {
        self.navigation.visit()
    }
}

/// Commands.
impl Session {
    /// What the open activity offers now.
    pub fn offers(&self) -> Offers {
        self.teaching.offers(&self.document)
    }

    /// The label of the offer to give the last crash in its turn.
    pub fn race_offer(&self) -> Option<String> {
        let verb = self.navigation.interrupted_request(&self.playback)?;
        self.offers().status.then(|| format!("Crash it after the {verb} instead"))
    }

    /// The replay that the last commands suggest, in the view where a button applies. It stays
    /// while that replay is open, because the controls are only rendered again for another view.
    pub fn replay_offer(&self, view: &View) -> Option<Offer> {
        if !self.offers().remedies || self.document.comparison.is_some() {
            return None;
        }
        let document = self.next_turn().map_or(&self.document, |turn| &turn.document);
        Offer::of(document.run.get().script(), view)
    }

    /// Whether a delete would be refused in its turn, because its client has seen no version.
    pub fn lacks_context(&self, delete: OperationCommand) -> bool {
        commands::lacks_context(&self.playback, delete)
    }

    /// The state of the cluster where a conflict would begin, and the key.
    pub fn conflict_start(&self) -> Option<(View, Key)> {
        merging::conflict_start(&self.playback)
    }

    /// The put of a merged value, with the options of the request form.
    pub fn merge_put(&self, client: ClientId, key: &Key, value: Option<Value>) -> Command {
        merging::put(client, key, value, &self.put_options())
    }

    /// What the user has entered into the request form.
    pub fn form(&self) -> &Rc<RequestForm> {
        &self.form
    }

    /// The options that the put of a merge takes from the request form, if the activity has that.
    pub(super) fn put_options(&self) -> PutOptions {
        let options = self.form.options();
        if *options == RequestOptions::default() || !self.offers().controls {
            return PutOptions::default();
        }
        let quorum =
            self.next_turn().map_or_else(|| self.view().quorum(), |turn| turn.view().quorum());
        options.for_merge(quorum.n())
    }
}

/// Lessons.
impl Session {
    /// The results of a lesson, which need not be open.
    pub fn results(&self, study: &Study) -> Rc<Results> {
        self.teaching.grades().of(study)
    }

    /// Whether a practice problem is open and unanswered. Its run is loaded once it is answered.
    pub fn is_asking(&self) -> bool {
        self.teaching.is_asking(&self.document)
    }

    /// Whether the page has only the lesson's text. A slide decides that for itself.
    pub fn is_text_only(&self) -> bool {
        self.teaching.is_text_only(&self.document)
    }

    /// Whether an exercise is open, and is neither presented nor tried by its author.
    pub fn is_at_homework(&self) -> bool {
        let is_at_exercise = self.document.followed_lesson().is_some_and(Study::is_at_exercise);
        is_at_exercise && !self.is_lecture() && !self.document.is_trial()
    }

    /// The tasks whose answers are withheld. While there are any, so is the lesson's source.
    pub fn withheld_tasks(&self, of_window: Presenter) -> Vec<&GradedTask> {
        self.teaching.withheld_tasks(&self.document, of_window)
    }

    /// Whether "Show answers" can close the withheld tasks.
    pub fn can_show_answers(&self, of_window: Presenter) -> bool {
        Teaching::can_show_answers(&self.document, of_window)
    }

    /// Whether the next step is behind an exercise that the reader has to do first.
    pub fn is_held_at_exercise(&self, of_window: Presenter) -> bool {
        self.teaching.is_held_at_exercise(&self.playback, of_window)
    }
}

/// Presenting.
impl Session {
    /// Whether something is presented, and what to return to.
    pub fn presentation(&self) -> &Presentation {
        self.teaching.presentation()
    }

    /// Whether a lesson or the copy of a run is being presented.
    pub fn is_lecture(&self) -> bool {
        self.teaching.is_lecture()
    }

    /// Whether the copy of a slide is open, or a new cluster in place of that.
    pub fn is_slide_copy(&self) -> bool {
        self.presentation().is_slide_copy(&self.document)
    }

    /// Whether the slide is an exercise that can be solved on it, for its point.
    pub fn is_solvable_slide(&self) -> bool {
        self.teaching.is_solvable_slide(&self.document)
    }

    /// The slides of the lesson that is being presented.
    pub fn deck(&self) -> Option<Deck<'_>> {
        self.teaching.deck(&self.playback)
    }

    /// The slide on screen.
    pub fn slide(&self) -> Option<Slide> {
        self.deck()?.slide()
    }

    /// Where a presentation is, such as "3 of 9". The steps of a run are its slides.
    pub fn slide_number(&self) -> Option<String> {
        let (index, count) = match self.document.followed_lesson() {
            Some(study) => (
                study.step + study.question,
                study.lesson.steps.len() + study.lesson.questions.len(),
            ),
            None => (self.current_step()?, self.document.run.index().steps.all().len()),
        };
        let is_over = index + 1 == count && !self.has_step(Way::Forward);
        Some(format!("{} of {count}{}", index + 1, if is_over { " · End" } else { "" }))
    }
}

/// The tour.
impl Session {
    /// The step that follows the result of the action that is playing.
    pub fn suggestion(&self) -> Option<Suggestion> {
        touring::suggestion(&self.playback)
    }

    /// What the picture shows. While a step plays, that is only the question which it answers.
    pub fn insight(&self) -> Option<Insight> {
        self.tour.insight(&self.playback, &self.navigation)
    }

    /// The nodes whose power buttons take the next step.
    pub fn marked_nodes(&self) -> Vec<NodeId> {
        touring::marked_nodes(&self.playback)
    }

    /// Whether the tour has done no more than its opening put.
    pub fn is_first_screen(&self) -> bool {
        touring::is_first_screen(&self.playback)
    }

    /// Whether the reader has only looked at the open chapter, which is no progress.
    pub fn has_only_looked(&self) -> bool {
        self.tour.has_only_looked(&self.playback, &self.navigation)
    }

    /// Whether a step plays whose result the reader has to see before the next one is offered.
    pub fn is_watching(&self) -> bool {
        touring::is_watching(&self.playback)
    }
}
