//! Plays a lesson.

use std::cmp::Ordering;

use dynamo_lessons::{Act, Goal, Step};
use dynamo_sim::script::{Line, Trigger};
use dynamo_sim::{Command, Moment, Place, Saved, Script, Tree};

use super::{Session, Way};
use crate::run::course::study::{Reader, Study};
use crate::run::document::Edit;
use crate::run::document::activity::Activity;
use crate::run::selection::step_view::StepView;
use crate::run::trace::stops;

impl Session {
    /// Whether the event of the lesson's step has happened, or its goal is reached.
    pub fn is_step_over(&self) -> bool {
        let is_over = |study: &Study| study.is_over(&self.document.run, self.playhead());
        self.document.study().is_some_and(is_over)
    }

    pub(super) fn open_lesson(&mut self, study: Study, step: usize) {
        self.open(Saved::from(study.lesson.script_at(step)), Activity::Lesson(study));
        self.notice = None;
        let selection = self.selection_mut();
        (selection.tool, selection.view) = (None, None);
        self.turn_to(step);
    }

    /// Returns to the start of an exercise if a command now could not count toward it: the playhead
    /// is before the start, or the student has only watched and the opportunity has passed.
    pub(super) fn rewind_exercise(&mut self) -> bool {
        let (document, now) = (self.document.clone(), self.playhead());
        let Activity::Lesson(study) = &document.activity else { return false };
        let Some(step @ Step { act: Act::Goal(_), .. }) = study.lesson.steps.get(study.step) else {
            return false;
        };
        let start = study.begins(study.step);
        let is_late = || {
            let is_solvable = |at: Moment| step.is_solvable_at(document.tree.trunk(), at.time);
            document.place == Place::Trunk && !is_solvable(now) && is_solvable(start)
        };
        let rewinds = now.time < start.time || (now.time > start.time && is_late());
        if rewinds {
            self.pause_at(start);
        }
        rewinds
    }

    /// Plays on if waiting completes the student's attempt, so that it is never called wrong.
    pub(super) fn play_to_verdict(&mut self) {
        let (document, now) = (self.document.clone(), self.playhead());
        let Activity::Lesson(study) = &document.activity else { return };
        let step = study.lesson.steps.get(study.step);
        let Some(step @ Step { act: Act::Goal(_), .. }) = step else { return };
        if self.player.is_playing() || document.place == Place::Trunk || self.is_step_over() {
            return;
        }
        let end = step.deadline(&document.run.get(), now.time);
        self.simulate_to(end.time);
        let run = self.document.run.clone();
        let reached = step.goal_reached_with(&run.get(), end, Some(&run.audit()));
        if let Some(reached) = reached.filter(|it| *it > now) {
            self.play_to(stops::solution(&run, reached).max(reached));
            self.player.set_deadline();
        }
    }

    pub(super) fn turn_to(&mut self, step: usize) {
        let Some(mut study) = self.document.study().cloned() else { return };
        study.hints = self.results(&study).hints.get(&step.saturating_add(1)).copied().unwrap_or(0);
        (study.step, study.prediction) = (step.min(study.lesson.steps.len()), None);
        (study.question, study.is_revealed, study.is_skipped_to) = (0, false, false);
        self.document_mut().set_activity(Activity::Lesson(study.clone()));
        if study.practice.is_some() {
            return self.load_problem();
        }
        let (moment, view) = (study.begins(study.step), StepView::of(&study.lesson, study.step));
        let key = study.key(study.step);
        self.continue_with(study.lesson.script_at(study.step));
        self.switch(Place::Trunk);
        self.pause_at(moment);
        if let Some(step @ Step { act: Act::Goal(goal), .. }) =
            view.solution.map(|it| &study.lesson.steps[it])
        {
            // Turning a page is nothing to undo.
            let history = self.history.clone();
            let end = self.solve(step, goal);
            self.pause_at(end);
            self.history = history;
        }
        let selection = self.selection_mut();
        selection.focus = key.or(selection.focus.take());
        (selection.why, selection.pick) = (None, None);
        selection.show(view.look(selection.look()));
    }

    /// Loads the script of a step, which has the solutions of earlier exercises.
    fn continue_with(&mut self, script: Script) {
        let (old, trunk) = (self.document.run.clone(), self.document.tree.trunk());
        if script.lines == trunk.lines {
            return;
        }
        let (known, has_acted) = (trunk.lines.len(), self.document.place != Place::Trunk);
        let is_own = |(own, line): (&Line, &Line)| own.command == line.command;
        if has_acted
            && script.lines.len() > known
            && !old.get().script().lines.iter().zip(&script.lines).all(is_own)
        {
            self.say("The lesson continues from its author's solution.".into(), false);
        }
        self.change(Edit::Replace(Tree::new(script), Place::Trunk));
    }

    /// What Play does in a lesson: it plays to the end of the step, and then through the next one,
    /// unless that asks a question. False in an exercise, or if the reader has left the step.
    pub(super) fn play_step(&mut self) -> bool {
        let document = self.document.clone();
        let Some(study) = document.lesson() else { return false };
        if self.is_lecture() {
            self.turn_slide(study, Way::Forward);
            return true;
        } else if study.practice.is_some() {
            let is_at_end = self.playhead().time >= document.run.horizon();
            if is_at_end {
                self.play_problem();
            }
            return is_at_end;
        }
        let steps = &study.lesson.steps;
        let act = steps.get(study.step).map(|step| &step.act);
        match (act, self.playhead().cmp(&study.ends(study.step))) {
            (Some(Act::Until(_)), Ordering::Less) => self.read(Reader::GoesOn),
            (Some(Act::Until(_) | Act::Read), Ordering::Equal) => {
                self.turn_to(study.step + 1);
                let plays = |it: &Step| matches!(it.act, Act::Until(_)) && it.prediction.is_empty();
                if steps.get(study.step + 1).is_some_and(plays) {
                    self.read(Reader::GoesOn);
                }
            }
            _ => return false,
        }
        true
    }

    /// What PageDown does for a reader: it plays the step, and then turns to the next. It
    /// passes over exercises, because showing a solution would cost their points.
    pub(super) fn turn_lesson(&mut self, study: &Study, way: Way) {
        if self.is_lecture() {
            return self.turn_slide(study, way);
        }
        let steps = &study.lesson.steps;
        let plays = |step: usize| steps.get(step).is_some_and(|it| matches!(it.act, Act::Until(_)));
        match way {
            Way::Back => {
                let before = study.step.saturating_sub(1);
                self.turn_to(before);
                if plays(before) && before < study.step {
                    self.pause_at(study.ends(before));
                }
            }
            Way::Forward if plays(study.step) && !self.is_step_over() => {
                match self.player.is_playing() {
                    true => self.pause_at(study.ends(study.step)),
                    false => self.read(Reader::GoesOn),
                }
            }
            Way::Forward => {
                self.turn_to(study.step + 1);
                if plays(study.step + 1) && steps[study.step + 1].prediction.is_empty() {
                    self.read(Reader::GoesOn);
                }
            }
        }
    }

    pub(super) fn read(&mut self, reader: Reader) {
        let Some(mut study) = self.document.study().cloned() else { return };
        let (step, end, lesson) = (study.step, study.ends(study.step), study.lesson.clone());
        match reader {
            Reader::Predicts(options) => {
                study.prediction = Some(options);
                self.note_progress(study);
            }
            Reader::Answers(number, response) => {
                let Some(task) = study.tasks.iter().find(|it| it.number == number) else { return };
                let is_right = response == task.solution;
                self.grade(|results| results.note(number, is_right, Some(response)));
                self.play_problem();
            }
            Reader::AsksForHint => {
                study.hints += 1;
                let count = study.hints;
                self.note_progress(study);
                self.grade(|results| results.note_hints(step + 1, count));
            }
            Reader::GoesOn if study.practice.is_some() => self.play_problem(),
            Reader::Turns(step) => self.turn_to(step),
            Reader::StartsOver => {
                let start = study.begins(step);
                self.switch(Place::Trunk);
                self.pause_at(start);
            }
            Reader::Leaves => {
                // A newcomer who skips the first lesson has nothing to undo.
                let history = (!self.can_undo()).then(|| self.history.clone());
                self.return_to_own();
                self.history = history.unwrap_or_else(|| self.history.clone());
            }
            Reader::PlaysFreely(true) => self.document_mut().set_activity(Activity::Sandbox(study)),
            Reader::PlaysFreely(false) => self.turn_to(step),
            Reader::GoesOn => {
                self.switch(Place::Trunk);
                self.play_to(end);
            }
            Reader::GivesUp => {
                if let Some(Act::Goal(goal)) = lesson.steps.get(step).map(|it| &it.act) {
                    self.grade(|results| results.note(step + 1, false, None));
                    let end = self.solve(&lesson.steps[step], goal);
                    self.pause_at(goal.from);
                    self.play_to(end);
                }
            }
        }
    }

    fn note_progress(&mut self, study: Study) {
        let same = if self.document.is_lesson() { Activity::Lesson } else { Activity::Sandbox };
        self.document_mut().set_activity(same(study));
    }

    /// Plays the run of an answered problem.
    fn play_problem(&mut self) {
        let problem = self.document.study().and_then(Study::problem);
        if let Some(start) = problem.map(|it| it.start).filter(|_| !self.is_asking()) {
            self.load_problem();
            self.pause_at(Moment::at(start));
            self.play_to(Moment::at(self.document.run.horizon()));
        }
    }

    /// Applies the solution of an exercise, and returns the moment of its result.
    fn solve(&mut self, step: &Step, goal: &Goal) -> Moment {
        self.switch(Place::Trunk);
        for line in &goal.solution {
            if let Trigger::At(at) = line.trigger {
                self.seek(at);
                let mut command = line.command.clone();
                if let Command::Operation(operation) = &mut command {
                    let (run, request) = (self.document.run.get(), &mut operation.request);
                    // A request without a number gets the next one of its client.
                    if run.script().lines.iter().any(|it| it.command.request() == Some(*request)) {
                        request.operation = run.script().next_operation(request.client);
                    }
                }
                // Being rejected may be the point of a command.
                if let Ok(next) = self.with_command(command) {
                    *self = next;
                }
            }
        }
        let run = &self.document.run;
        let reached = step.goal_reached(&run.get(), Moment::end_of(run.horizon()));
        let reached = reached.unwrap_or(self.playhead());
        // The next step continues from the author's own end.
        step.stop().map_or_else(|| stops::solution(run, reached), |it| it.max(reached))
    }
}
