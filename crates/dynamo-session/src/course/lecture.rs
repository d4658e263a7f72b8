//! The slides of a presented lesson: each question, then its run and its answer.

use dynamo_explain::steps::lines;
use dynamo_lessons::{Act, Goal};
use dynamo_sim::script::Trigger;
use dynamo_sim::{Moment, Script};

use super::gradebook::Gradebook;
use super::paging::Phase;
use super::slide::Slide;
use super::study::Study;
use super::task::{GradedKind, GradedTask};
use crate::trace::order::{self, Way};
use crate::trace::shared::SharedRun;
use crate::trace::stops;

/// Who may be pressing the clicker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presenter {
    /// On the full page. Sees every answer, and leaves a slide for a copy of it.
    Teacher,
    /// On the full page, in an assignment. Is treated as a student, but can pay for all answers,
    /// and leaves a slide for a copy of it.
    Guest,
    /// In an embed on a slide of another deck. Sees every answer, and can solve an exercise there.
    Speaker,
    /// In any other embed. Sees the answer of a graded task only once that has its result.
    Student,
}

impl Presenter {
    /// Whether the answers of open tasks are withheld from them.
    pub(crate) fn may_be_graded(self) -> bool {
        matches!(self, Presenter::Guest | Presenter::Student)
    }
}

/// A slide's step, and its review question if the steps are over.
pub type Position = (usize, usize);

/// What a press of the clicker does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Click {
    /// Plays the slide's run, or the next step of its solution.
    Reveal,
    /// Skips to the end of the run or the solution step that is playing.
    Finish,
    /// Returns to the end of an earlier step of the solution.
    Rewind(Moment),
    /// Opens a slide.
    Open(Position, Phase),
}

/// A presentation at one moment.
pub struct Deck<'a> {
    /// The lesson, at its open slide.
    pub study: &'a Study,
    /// The presenter's own results.
    pub grades: &'a Gradebook,
    /// Who is presenting.
    pub presenter: Presenter,
    /// The playhead.
    pub now: Moment,
    /// Whether it moves.
    pub is_playing: bool,
    /// Where each step of the solution ends, once that is revealed.
    pub solution: &'a [Moment],
    /// Whether the presenter has solved the slide's exercise by hand.
    pub is_solved: bool,
}

impl Deck<'_> {
    /// What is presented.
    pub fn slide(&self) -> Option<Slide> {
        let (study, is_answered) = (self.study, !self.has_more_to_show() && !self.is_withheld());
        if study.is_at_review() {
            let exists = study.question < study.lesson.questions.len();
            return exists.then(|| Slide::of_question(study, study.question, is_answered));
        }
        let mut slide = Slide::of_step(study, study.step, is_answered);
        if study.has_automatic_text(study.step) && is_answered {
            slide.caption = Slide::automatic_text(study, study.step);
        }
        if self.is_solved {
            slide.solution.clear();
        } else if !is_answered && !self.solution.is_empty() {
            let end = self.next_stop().filter(|_| self.is_playing).unwrap_or(self.now);
            slide.solution = Slide::solution_until(study, end);
        }
        if study.step == 0 {
            slide.text = [study.lesson.about.clone(), slide.text].concat();
        }
        Some(slide)
    }

    /// The end of the solution's step that plays now or next.
    pub(crate) fn next_stop(&self) -> Option<Moment> {
        self.solution.iter().copied().find(|stop| *stop > self.now)
    }

    /// Whether the slide has no run to show.
    pub fn is_text_only(&self) -> bool {
        self.study.practice.is_some() || self.study.is_at_review()
    }

    /// Whether the slide is a graded task that the presenter has yet to do.
    pub fn is_withheld(&self) -> bool {
        self.presenter.may_be_graded() && self.grades.is_task_open(self.study)
    }

    /// Whether the presenter may see more of the slide.
    pub(crate) fn can_reveal(&self) -> bool {
        self.has_more_to_show() && !self.is_withheld()
    }

    /// What a press does, if anything.
    pub fn click(&self, way: Way) -> Option<Click> {
        let study @ &Study { step, question, is_revealed, .. } = self.study;
        Some(match way {
            // Later steps may show the solution.
            Way::Forward if self.is_withheld() && study.is_at_exercise() => return None,
            Way::Forward if !self.can_reveal() && (step, question) >= last(study) => return None,
            Way::Forward if is_revealed && self.is_playing => Click::Finish,
            Way::Forward if self.can_reveal() => Click::Reveal,
            Way::Forward if study.is_at_review() => Click::Open((step, question + 1), Phase::Start),
            Way::Forward => Click::Open((step + 1, 0), Phase::entering(study, step + 1)),
            Way::Back if let Some(stop) = self.solution.iter().rfind(|stop| **stop < self.now) => {
                Click::Rewind(*stop)
            }
            Way::Back if is_revealed && (step == 0 || !study.is_watched(step)) => {
                Click::Open((step, question), Phase::Start)
            }
            Way::Back if question > 0 => Click::Open((step, question - 1), Phase::End),
            Way::Back => Click::Open((step.checked_sub(1)?, 0), Phase::End),
        })
    }

    /// The step that opens in place of this one. Beyond an open exercise, a student can see only
    /// the review questions.
    pub(crate) fn permitted(&self, step: usize) -> usize {
        let is_review = step >= self.study.lesson.steps.len();
        match self.withheld_exercise() {
            Some(exercise) if !is_review => step.min(exercise),
            _ => step,
        }
    }

    /// The step of the first exercise whose solution is withheld. Later steps continue from that.
    pub(crate) fn withheld_exercise(&self) -> Option<usize> {
        if !self.presenter.may_be_graded() {
            return None;
        }
        let results = self.grades.of(self.study);
        let mut exercises =
            self.study.tasks.iter().filter(|task| task.kind == GradedKind::Exercise);
        exercises.find(|task| !results.is_graded(task.number)).map(GradedTask::step_index)
    }

    /// Whether the slide has a run or an answer that has not been seen to its end.
    fn has_more_to_show(&self) -> bool {
        let study = self.study;
        match study.lesson.steps.get(study.step).filter(|_| study.practice.is_none()) {
            Some(step) if step.act == Act::Read && step.prediction.is_empty() => false,
            Some(step) if matches!(step.act, Act::Until(_)) => {
                !study.is_revealed || self.now < study.ends(study.step)
            }
            _ if self.is_solved => false,
            _ => !study.is_revealed || self.is_playing || self.next_stop().is_some(),
        }
    }
}

/// The slide of a step. The score at the end of a lesson has none.
pub(crate) fn position(study: &Study, step: usize) -> Position {
    (step.min(last(study).0), 0)
}

/// Where the clicker stops in a run that has the solution of an exercise, up to its `end`.
pub(crate) fn solution_stops(run: &SharedRun, goal: &Goal, end: Moment) -> Vec<Moment> {
    let first = goal.solution.iter().find_map(order::timed).map_or(end, |(at, _)| at);
    let steps = run.index().steps.all().iter().filter(|step| step.start >= first);
    let mut all: Vec<_> =
        steps.map(|step| stops::step(run, step)).filter(|stop| *stop < end).collect();
    all.dedup();
    all.push(end);
    all
}

/// The script of a slide's copy: what has happened up to a moment, without any of the author's texts.
pub(crate) fn script_until(shared: &SharedRun, now: Moment) -> Script {
    let run = shared.get();
    let begun = shared.index().steps.all().iter().filter(|step| step.start <= now);
    let fired: Vec<usize> = begun.flat_map(|step| lines(run.trace(), step)).collect();
    let script = run.script().without_comments();
    let past = script.lines.iter().enumerate().filter(|(index, line)| match line.trigger {
        Trigger::At(at) => at <= now,
        Trigger::When(_) => fired.contains(index),
    });
    let lines = past.map(|(_, line)| line.clone()).collect();
    Script { about: Vec::new(), lines, until: Some(script.horizon().max(now.time)), ..script }
}

fn last(study: &Study) -> Position {
    let steps = study.lesson.steps.len();
    study.lesson.questions.len().checked_sub(1).map_or((steps - 1, 0), |last| (steps, last))
}

/// The step at which a reader goes on after presenting this one, unless they are there already.
pub(crate) fn continuation(own: &Study, presented: usize) -> Option<usize> {
    // Reaching the end would complete the lesson.
    let step = presented.min(own.lesson.steps.len() - 1);
    (own.step != presented && own.step != step).then_some(step)
}
