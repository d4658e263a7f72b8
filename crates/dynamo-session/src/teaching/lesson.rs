//! Opens a lesson, turns its pages, and applies what its reader does.

use dynamo_analysis::overview::Mode;
use dynamo_sim::history::{BranchTree, Place, Saved};
use dynamo_sim::{Moment, Script};

use super::Teaching;
use crate::course::exercise::{self, Exercise};
use crate::course::lecture;
use crate::course::paging::{self, Phase, Turn};
use crate::course::study::{Reader, Study};
use crate::document::Edit;
use crate::document::activity::Activity;
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::selection::step_view::StepView;
use crate::trace::order::{self, Way};

impl Teaching {
    pub(crate) fn open_lesson(
        &self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        study: Study,
        step: usize,
    ) {
        let study = if self.is_previewing { study.into_preview() } else { study };
        let script = study.lesson.script_at(step);
        navigation.open(playback, Saved::from(script), Activity::Lesson(study));
        playback.notices_mut().clear();
        playback.overlays_mut().close_tool();
        playback.change_selection(|selection| selection.view = None);
        self.turn_to(playback, navigation, step);
    }

    /// Opens a lesson again, so that neither Undo nor a lecture leads back to its earlier state.
    pub(crate) fn reopen_lesson(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        study: Study,
        step: usize,
    ) {
        self.end_lecture(playback, navigation);
        self.open_lesson(playback, navigation, study, step);
        navigation.forget_undo();
    }

    /// Cuts this and every later lesson off at its first graded task; see
    /// `course/study/preview.rs`.
    pub(crate) fn begin_preview(&mut self, playback: &mut Playback, navigation: &mut Navigation) {
        self.is_previewing = true;
        if let Some(study) = playback.document.study().cloned() {
            let step = study.step;
            self.open_lesson(playback, navigation, study, step);
            navigation.forget_undo();
        }
    }

    /// Turns the open lesson to a step, possibly with other problems. That is nothing to undo.
    pub(crate) fn put_lesson_at(
        &self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        study: Study,
        step: usize,
    ) {
        playback.document_mut().set_activity(Activity::Lesson(study));
        navigation.without_undo(|navigation| self.turn_to(playback, navigation, step));
    }

    /// Shows the start of a step of the open lesson.
    pub(super) fn turn_to(
        &self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        step: usize,
    ) {
        let Some(mut study) = playback.document.study().cloned() else { return };
        study.turn_to(step, self.grades.hints(&study, step));
        playback.document_mut().set_activity(Activity::Lesson(study.clone()));
        if study.practice.is_some() {
            return self.load_problem(playback, navigation);
        }
        let view = StepView::of(&study.lesson, study.step);
        load_script(playback, study.lesson.script_at(study.step));
        playback.switch_branch(Place::Trunk);
        playback.pause_at(study.begins(study.step));
        if let Some(exercise) = view.solution.and_then(|step| Exercise::at(&study, step)) {
            // Turning a page is nothing to undo.
            let end = navigation.without_undo(|navigation| solve(playback, navigation, &exercise));
            playback.pause_at(end);
        }
        playback.overlays_mut().drop_why();
        playback.change_selection(|selection| selection.pick = None);
        show_step(playback, &study, &view);
    }

    /// In an interlude, the open step follows the playhead.
    pub(super) fn follow_interlude(
        &self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        before: &Playback,
    ) {
        let Some(study) = playback.document.lesson().filter(|_| !self.is_lecture()) else { return };
        let is_same_step = |old: &Study| old.id == study.id && old.step == study.step;
        let was_playing =
            before.player.is_playing() && before.document.lesson().is_some_and(is_same_step);
        let Some(step) = paging::follow(study, playback.playhead(), was_playing) else { return };
        if study.pages.interlude(step).is_none() {
            return self.turn_to(playback, navigation, step);
        }
        // `turn_to` would stop the playback.
        let mut study = study.clone();
        study.turn_to(step, 0);
        show_step(playback, &study, &StepView::of(&study.lesson, step));
        playback.document_mut().change_study(&|open| open.turn_to(step, 0));
    }

    /// Applies Play, to which a lesson or a slide may give a meaning of its own.
    pub(crate) fn play(&mut self, playback: &mut Playback, navigation: &mut Navigation) {
        let document = playback.document.clone();
        let now = playback.playhead();
        let Some(study) = document.lesson() else { return playback.play() };
        match study.practice {
            _ if self.is_lecture() => self.turn_slide(playback, navigation, Way::Forward),
            Some(_) if now.time >= document.run.horizon() => {
                self.play_problem(playback, navigation)
            }
            None if let Some(turn) = paging::play(study, now) => {
                self.turn(playback, navigation, study, turn);
            }
            _ => playback.play(),
        }
    }

    /// Applies a clicker's Next or Back to a lesson.
    pub(crate) fn page(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        study: &Study,
        way: Way,
    ) {
        if self.is_lecture() {
            return self.turn_slide(playback, navigation, way);
        }
        let turn = paging::page(study, way, playback.playhead(), playback.player.is_playing());
        self.turn(playback, navigation, study, turn);
    }

    fn turn(
        &self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        study: &Study,
        turn: Turn,
    ) {
        if let Some(step) = turn.step {
            self.turn_to(playback, navigation, step);
        }
        match turn.phase {
            Phase::Start => {}
            Phase::Playing => self.play_step(playback, navigation),
            Phase::End => {
                playback.pause_at(turn.step.map_or(study.rest(), |step| study.ends(step)))
            }
        }
    }

    /// Plays the run of the open step to its end.
    pub(super) fn play_step(&self, playback: &mut Playback, navigation: &mut Navigation) {
        let Some(study) = playback.document.study() else { return };
        if study.practice.is_some() {
            return self.play_problem(playback, navigation);
        }
        // Each step has a slide, also in an interlude.
        let end = if self.is_lecture() { study.ends(study.step) } else { study.rest() };
        playback.switch_branch(Place::Trunk);
        playback.play_to(end);
    }

    /// Applies what the reader of the open lesson does.
    pub(crate) fn apply_reader_action(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        action: Reader,
    ) {
        let Some(study) = playback.document.study().cloned() else { return };
        let step = study.step;
        match action {
            Reader::Predicts(options) => {
                playback
                    .document_mut()
                    .change_study(&|open| open.prediction = Some(options.clone()));
                if study.plays(step) && !playback.reading().is_step_over() {
                    self.play_step(playback, navigation);
                }
            }
            Reader::Answers(number, response) => {
                let Some(task) = study.tasks.iter().find(|task| task.number == number) else {
                    return;
                };
                let is_right = response == task.solution;
                self.grade(&study, &|results| {
                    results.note(number, is_right, Some(response.clone()))
                });
                self.play_problem(playback, navigation);
            }
            Reader::AsksForHint => {
                playback.document_mut().change_study(&|open| open.hints += 1);
                self.grade(&study, &|results| results.note_hints(step + 1, study.hints + 1));
            }
            Reader::PlaysStep => self.play_step(playback, navigation),
            Reader::PressesNext if self.is_lecture() => {
                self.apply_reader_action(playback, navigation, Reader::Turns(step + 1));
            }
            Reader::PressesNext => {
                self.turn(playback, navigation, &study, paging::next_button(&study))
            }
            Reader::Turns(step) if self.is_lecture() => {
                self.open_slide(
                    playback,
                    navigation,
                    lecture::position(&study, step),
                    Phase::Start,
                );
            }
            Reader::Turns(step) => self.turn_to(playback, navigation, step),
            Reader::StartsOver => {
                playback.switch_branch(Place::Trunk);
                playback.pause_at(study.begins(step));
            }
            // A newcomer who skips the first lesson has nothing to undo.
            Reader::Leaves if navigation.document_before_change().is_none() => {
                navigation.without_undo(|navigation| navigation.return_to_own(playback));
            }
            Reader::Leaves => navigation.return_to_own(playback),
            // `Navigation::separate_lesson` puts the user's own lesson aside.
            Reader::PlaysFreely(true) if playback.document.identity.is_work => {
                playback.document_mut().set_activity(Activity::Sandbox(study));
            }
            // As a document of its own it gets a history entry, so Back returns to the lesson.
            Reader::PlaysFreely(true) => navigation.put_lesson_aside(playback),
            Reader::PlaysFreely(false) => self.turn_to(playback, navigation, step),
            Reader::GivesUp => self.show_solution(playback, navigation, &study),
        }
    }

    /// Plays the solution of the open exercise, which then earns no point.
    pub(super) fn show_solution(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        study: &Study,
    ) {
        let Some(exercise) = Exercise::at(study, study.step) else { return };
        self.grade(study, &|results| results.note(study.step + 1, false, None));
        playback.document_mut().change_study(&|open| open.attempt = None);
        let end = solve(playback, navigation, &exercise);
        playback.pause_at(exercise.goal.from);
        playback.play_to(end);
    }
}

/// Selects the key, the mode and the view of the open step.
fn show_step(playback: &mut Playback, study: &Study, view: &StepView) {
    playback.change_selection(|selection| {
        selection.focus = study.key(study.step).or(selection.focus.take());
        selection.show(view.arrangement(selection.arrangement()));
        // All keys marks a key of the text as it marks one that is typed.
        let is_named = selection.focus.as_ref().is_some_and(|key| study.mentions(key));
        selection.is_typed = is_named && view.mode == Mode::Keys;
    });
}

/// Loads the script of a step, which has the solutions of earlier exercises.
fn load_script(playback: &mut Playback, script: Script) {
    let document = playback.document.clone();
    let trunk = document.tree.trunk();
    if script.lines == trunk.lines {
        return;
    }
    let has_acted = document.place != Place::Trunk;
    let has_run = document.study().is_some_and(|study| !study.is_at_review());
    if has_acted
        && has_run
        && exercise::replaces_attempt(&script, trunk, document.run.get().script())
    {
        playback.notices_mut().say_briefly("The lesson continues from its author's solution.");
    }
    playback.edit(Edit::Replace(BranchTree::new(script), Place::Trunk));
}

/// Gives the commands that solve an exercise, and returns the moment of their result.
fn solve(playback: &mut Playback, navigation: &mut Navigation, exercise: &Exercise<'_>) -> Moment {
    playback.switch_branch(Place::Trunk);
    for (at, command) in exercise.goal.solution.iter().filter_map(order::timed) {
        playback.seek(at);
        let command = exercise::renumbered(command, playback.document.run.get().script());
        // Being rejected may be the point of a command.
        _ = navigation.all_or_nothing(playback, |playback, navigation| {
            navigation.checkpoint(playback);
            playback.add_verbatim(command)
        });
    }
    exercise.end_of_solution(&playback.document.run, playback.playhead())
}
