//! Keeps Present, the editors, the files and print from showing an assigned answer for free. The
//! deck decides what a slide withholds.

use super::{Layer, Session};
use crate::course::lecture::Presenter;
use crate::course::paging::Phase;
use crate::course::task::{GradedKind, GradedTask};

impl Session {
    /// Whether the open lesson is somebody else's, from a link or an HTML file. Every practice set
    /// counts, because one that a student starts is handed in with the code of an assigned one.
    pub(crate) fn is_assignment(&self) -> bool {
        let Some(study) = self.document.study() else { return false };
        study.practice.is_some() || (study.text.is_some() && !self.is_author())
    }

    fn is_author(&self) -> bool {
        let identity = self.document.identity;
        identity.is_work || identity.has_source || self.is_trial()
    }

    /// Who presents the open document. The window knows only whether it is the page or an embed.
    pub(super) fn presenter_here(&self, of_window: Presenter) -> Presenter {
        match of_window {
            Presenter::Teacher if self.is_assignment() => Presenter::Guest,
            other => other,
        }
    }

    /// The tasks whose answers are withheld. While there are any, so is the lesson's source.
    pub fn withheld_tasks(&self, of_window: Presenter) -> Vec<&GradedTask> {
        let may_be_graded = self.presenter_here(of_window).may_be_graded();
        match self.document.study() {
            Some(study) if may_be_graded && !self.is_author() => self.user.grades.open_tasks(study),
            _ => Vec::new(),
        }
    }

    /// Whether "Show answers" can close those tasks. An embed does not offer that, because its score
    /// may go to a gradebook.
    pub fn can_show_answers(&self, of_window: Presenter) -> bool {
        self.presenter_here(of_window) == Presenter::Guest
    }

    /// Whether the next step is behind an exercise that the reader has to do first, and so would
    /// show its solution.
    pub fn is_held_at_exercise(&self, of_window: Presenter) -> bool {
        self.presenter_here(of_window).may_be_graded()
            && !self.is_open(Layer::Why)
            && self.reading().is_before_solution()
    }

    /// Notes that the open lesson is the user's own.
    pub(super) fn mark_as_authored(&mut self) {
        self.document_mut().identity_mut().has_source = true;
    }

    /// Gives every open task the result of "Show me", and reveals the slide if that was withheld.
    pub(super) fn show_answers(&mut self) {
        // Outside a presentation, only the full page offers this, and its window has a teacher.
        let of_window = self.deck().map_or(Presenter::Teacher, |deck| deck.presenter);
        let was_withheld = self.deck().is_some_and(|deck| deck.is_withheld());
        let Some(study) = self.document.study().cloned() else { return };
        if !self.can_show_answers(of_window) {
            return;
        }
        let tasks = self.user.grades.open_tasks(&study);
        self.user.grades.change(&study, &|results| {
            for task in &tasks {
                // A question without any response would still ask for one.
                let response = (task.kind != GradedKind::Exercise).then(String::new);
                results.note(task.number, false, response);
            }
        });
        if was_withheld {
            self.reveal();
        } else if !self.is_lecture() && self.is_problem_answered_without_run() {
            self.load_problem();
        }
    }

    /// Whether the open practice problem has got its result while its run was not loaded.
    pub(super) fn is_problem_answered_without_run(&self) -> bool {
        let is_problem = self.document.study().is_some_and(|study| study.problem().is_some());
        is_problem && !self.reading().is_asking() && self.document.tree.trunk().lines.is_empty()
    }

    /// If the slide is past the first withheld exercise, goes back to that, so that the slide's copy
    /// has no solution. True if the slide is then at that exercise.
    pub(super) fn return_to_withheld_exercise(&mut self) -> bool {
        let Some(deck) = self.deck() else { return false };
        let Some(exercise) = deck.withheld_exercise() else { return false };
        let step = deck.study.step;
        if step > exercise {
            self.open_slide((exercise, 0), Phase::Start);
        }
        step >= exercise
    }
}
