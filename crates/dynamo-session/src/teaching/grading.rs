//! Records a student's results, and shows the run of a practice problem once it is answered.

use std::rc::Rc;

use dynamo_sim::history::Saved;
use dynamo_sim::{Moment, Script};

use super::Teaching;
use crate::course::gradebook::Gradebook;
use crate::course::results::Results;
use crate::course::study::{Reader, Study};
use crate::document::Document;
use crate::navigation::Navigation;
use crate::playback::Playback;

impl Teaching {
    /// Changes the results of the open lesson, unless it is being presented.
    pub(super) fn grade(&mut self, study: &Study, change: &dyn Fn(&mut Results)) {
        if !self.is_lecture() {
            self.grades.change(study, change);
        }
    }

    /// Records the open step, and a goal that has been reached.
    pub(crate) fn record_progress(&mut self, playback: &Playback) {
        let counts = !self.is_lecture() || self.deck(playback).is_some_and(|deck| deck.is_solved);
        if let Some(study) = playback.document.study().filter(|_| counts) {
            self.grades.follow(study, &playback.document.run, playback.playhead());
        }
    }

    /// Merges stored results into those of the lesson with this ID.
    pub(crate) fn restore_results(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        id: Rc<str>,
        stored: Results,
    ) {
        let was_asking = self.is_asking(&playback.document);
        self.grades.restore(id, stored);
        // The tips that the student has paid for stay open.
        if let Some(study) = playback.document.study().filter(|study| study.is_at_exercise()) {
            let hints = self.grades.hints(study, study.step).max(study.hints);
            playback.document_mut().change_study(&|study| study.hints = hints);
        }
        if was_asking != self.is_asking(&playback.document) {
            self.load_problem(playback, navigation);
        }
    }

    pub(crate) fn replace_results(&mut self, study: &Study, results: &Results) {
        self.grades.change(study, &|old| old.clone_from(results));
    }

    /// Forgets the results of all lessons.
    pub(crate) fn forget_results(&mut self, playback: &mut Playback, navigation: &mut Navigation) {
        self.grades = Gradebook::default();
        playback.document_mut().change_study(&|study| study.prediction = None);
        // Otherwise a solution on screen would earn its point at once.
        if playback.document.exercise().is_some() {
            self.apply_reader_action(playback, navigation, Reader::StartsOver);
        }
        self.load_problem(playback, navigation);
    }

    /// Whether a practice problem is open and unanswered. Its run is loaded once it is answered.
    pub(crate) fn is_asking(&self, document: &Document) -> bool {
        document.study().is_some_and(|study| self.grades.is_problem_open(study))
    }

    /// Whether there is no run to show: at an open problem, a set's results, or review questions. A
    /// slide decides that for itself.
    pub(crate) fn is_text_only(&self, document: &Document) -> bool {
        let has_only_text = |study: &Study| {
            let has_review_page = study.practice.is_some() || !study.lesson.questions.is_empty();
            study.is_at_review() && has_review_page || study.is_at_previewed_text()
        };
        !self.is_lecture()
            && (self.is_asking(document) || document.lesson().is_some_and(has_only_text))
    }

    /// Plays the run of an answered problem.
    pub(super) fn play_problem(&self, playback: &mut Playback, navigation: &mut Navigation) {
        let Some(problem) = playback.document.study().and_then(Study::problem) else { return };
        let start = Moment::at(problem.start);
        if !self.is_asking(&playback.document) {
            self.load_problem(playback, navigation);
            playback.pause_at(start);
            playback.play_to(Moment::at(playback.document.run.horizon()));
        }
    }

    /// In a practice set, shows the end of the problem's run if it is answered, and else an empty
    /// cluster.
    pub(super) fn load_problem(&self, playback: &mut Playback, navigation: &mut Navigation) {
        let document = playback.document.clone();
        let Some(study) = document.study().filter(|study| study.practice.is_some()) else { return };
        let problem = study.problem().filter(|_| !self.is_asking(&document));
        let script = Script::clone(problem.map_or(&study.lesson.script, |problem| &problem.script));
        let end = Moment::end_of(script.horizon());
        navigation.without_undo(|navigation| {
            navigation.open(playback, Saved::from(script), document.activity.clone());
        });
        playback.notices_mut().clear();
        playback.change_selection(|selection| {
            selection.focus = problem.map(|problem| problem.key.clone());
            selection.view = problem.map(|problem| problem.view);
        });
        playback.pause_at(end);
    }

    /// Loads the run of the open practice problem, if that has got its result without it.
    pub(super) fn load_answered_problem(
        &self,
        playback: &mut Playback,
        navigation: &mut Navigation,
    ) {
        let document = &playback.document;
        let is_problem = document.study().is_some_and(|study| study.problem().is_some());
        if is_problem && !self.is_asking(document) && document.tree.trunk().lines.is_empty() {
            self.load_problem(playback, navigation);
        }
    }
}
