//! Keeps Present, the editors, the files and print from showing an assigned answer for free. The
//! deck decides what a slide withholds.

use super::Teaching;
use crate::course::lecture::Presenter;
use crate::course::task::{GradedKind, GradedTask};
use crate::document::Document;
use crate::navigation::Navigation;
use crate::playback::Playback;

/// Who presents a document. The window knows only whether it is the page or an embed.
pub(super) fn presenter_of(document: &Document, of_window: Presenter) -> Presenter {
    match of_window {
        Presenter::Teacher if document.is_assignment() => Presenter::Guest,
        other => other,
    }
}

impl Teaching {
    /// The tasks whose answers are withheld. While there are any, so is the lesson's source.
    pub(crate) fn withheld_tasks<'a>(
        &self,
        document: &'a Document,
        of_window: Presenter,
    ) -> Vec<&'a GradedTask> {
        let may_be_graded = presenter_of(document, of_window).may_be_graded();
        match document.study() {
            Some(study) if may_be_graded && !document.has_lesson_source() => {
                self.grades.open_tasks(study)
            }
            _ => Vec::new(),
        }
    }

    /// Whether "Show answers" can close the withheld tasks. An embed does not offer that, because its
    /// score may go to a gradebook.
    pub(crate) fn can_show_answers(document: &Document, of_window: Presenter) -> bool {
        presenter_of(document, of_window) == Presenter::Guest
    }

    /// Whether the next step is behind an exercise that the reader has to do first, and so would
    /// show its solution.
    pub(crate) fn is_held_at_exercise(&self, playback: &Playback, of_window: Presenter) -> bool {
        let lesson = playback.document.followed_lesson();
        presenter_of(&playback.document, of_window).may_be_graded()
            && playback.overlays.why().is_none()
            && lesson.is_some_and(|study| self.grades.is_exercise_open(study))
    }

    /// Gives every open task the result of "Show me", and reveals the slide if that was withheld.
    pub(super) fn show_answers(&mut self, playback: &mut Playback, navigation: &mut Navigation) {
        let deck = self.deck(playback);
        // Outside a presentation, only the full page offers this, and its window has a teacher.
        let of_window = deck.as_ref().map_or(Presenter::Teacher, |deck| deck.presenter);
        let was_withheld = deck.is_some_and(|deck| deck.is_withheld());
        let Some(study) = playback.document.study() else { return };
        if !Teaching::can_show_answers(&playback.document, of_window) {
            return;
        }
        let tasks = self.grades.open_tasks(study);
        self.grades.change(study, &|results| {
            for task in &tasks {
                // A question without any response would still ask for one.
                let response = (task.kind != GradedKind::Exercise).then(String::new);
                results.note(task.number, false, response);
            }
        });
        if was_withheld {
            self.reveal(playback, navigation);
        } else if !self.is_lecture() {
            self.load_answered_problem(playback, navigation);
        }
    }
}
