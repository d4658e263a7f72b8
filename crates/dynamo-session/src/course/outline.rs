//! A run as its author sees it: steps with their captions and questions. All of it is
//! stored in the comments of the script, so Undo, links and storage need nothing of their own.

mod check;
mod dropped;
mod goal;
pub mod graded;
mod lesson;
mod question;
mod text;

use dynamo_explain::steps::lines;
use dynamo_explain::steps::notes::Note;
use dynamo_sim::script::Trigger;
use dynamo_sim::{Moment, Script};

use crate::selection::arrangement::Arrangement;
use crate::trace::shared::SharedRun;
use crate::trace::stops;
use graded::GradedQuestion;
pub use question::{Choice, StepQuestion, StepRole};

/// The steps of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Outline {
    /// The steps, in the order of their ends.
    pub items: Vec<Item>,
    /// The graded questions after the last step.
    pub graded: Vec<GradedQuestion>,
}

/// A step.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    /// The author's caption, or nothing for the automatic one.
    pub caption: String,
    /// Its mode and view.
    pub arrangement: Arrangement,
    /// What students do with it.
    pub question: StepQuestion,
    /// The moment of its first command. An automatic step has none.
    start: Option<Moment>,
    /// The moment of its still picture.
    stop: Moment,
}

impl Outline {
    /// The outline of a run whose steps look like `base`, unless they say otherwise.
    pub fn of(shared: &SharedRun, base: Arrangement) -> Outline {
        let (run, steps, mut arrangement) = (shared.get(), shared.index().steps.all(), base);
        let items = steps.iter().map(|step| {
            let note = Note::of(&run, steps, step);
            let plain = if step.commands.is_empty() { arrangement } else { base };
            arrangement = Arrangement::noted(&note, base).unwrap_or(plain);
            let start =
                lines(run.trace(), step).find_map(|it| match run.script().lines[it].trigger {
                    Trigger::At(moment) => Some(moment),
                    Trigger::When(_) => None,
                });
            let (question, stop) = (StepQuestion::read(&note.question), stops::step(shared, step));
            Item { caption: note.text, arrangement, question, start, stop }
        });
        Outline { items: items.collect(), graded: graded::read(run.script()) }
    }

    /// The script of the run, with the notes in which this outline differs from the `old` one.
    pub(crate) fn annotated(&self, old: &Outline, shared: &SharedRun) -> Script {
        let (run, steps) = (shared.get(), shared.index().steps.all());
        let mut script = run.script().clone();
        for ((new, old), step) in self.items.iter().zip(&old.items).zip(steps) {
            if new != old {
                let mut note = Note::of(&run, steps, step);
                (note.text, note.question) = (one_line(&new.caption), new.question.parts());
                if new.arrangement != old.arrangement {
                    new.arrangement.note(&mut note);
                }
                note.write(&mut script, &run, steps, step);
            }
        }
        if self.graded != old.graded {
            graded::write(&self.graded, &mut script);
        }
        script
    }

    /// Markdown omits the texts that a question's role does not use, so it cannot have changed them.
    pub(crate) fn keep_unused(&mut self, old: &Outline) {
        for (new, old) in self.items.iter_mut().zip(&old.items) {
            let (new, old) = (&mut new.question, old.question.clone());
            let roles = [new.role, old.role];
            if roles == [StepRole::Watch; 2] {
                new.prompt = old.prompt;
            }
            if !roles.contains(&StepRole::Predict) {
                new.options = old.options;
            }
            if !roles.contains(&StepRole::Exercise) {
                new.hint = old.hint;
            }
        }
    }

    /// Whether it asks students anything, which makes the run a lesson.
    pub fn has_questions(&self) -> bool {
        !self.graded.is_empty() || self.items.iter().any(|it| it.question.role != StepRole::Watch)
    }

    /// The steps with which the solution of an exercise can begin: those with a command, back to
    /// the previous question.
    pub fn beginnings(&self, exercise: usize) -> Vec<usize> {
        let is_question = |it: &Item| it.question.role != StepRole::Watch;
        let floor = self.items[..exercise].iter().rposition(is_question).map_or(0, |it| it + 1);
        let mut beginnings = Vec::new();
        let mut earliest: Option<Moment> = None;
        for first in (floor..=exercise).rev() {
            let Some(own) = self.items[first].start else { continue };
            let start = earliest.map_or(own, |later| later.min(own));
            earliest = Some(start);
            // Students cannot begin while an earlier step is still playing.
            if self.stop_before(first) <= start {
                beginnings.push(first);
            }
        }
        beginnings.reverse();
        beginnings
    }

    /// The first step of the solution of an exercise.
    pub fn beginning(&self, exercise: usize) -> usize {
        let all = self.beginnings(exercise);
        let marked = all.iter().rfind(|it| self.items[**it].question.begins);
        marked.or(all.last()).copied().unwrap_or(exercise)
    }

    /// Lets the solution of an exercise begin with a step.
    pub fn begin(&mut self, exercise: usize, first: usize) {
        let all = self.beginnings(exercise);
        for &index in &all {
            self.items[index].question.begins = index == first && all.last() != Some(&first);
        }
    }

    /// The exercise whose solution includes a step.
    pub fn exercise_of(&self, step: usize) -> Option<usize> {
        let next =
            (step..self.items.len()).find(|it| self.items[*it].question.role != StepRole::Watch);
        next.filter(|it| {
            self.items[*it].question.role == StepRole::Exercise && self.beginning(*it) <= step
        })
    }

    /// The moment of the first command of some steps.
    fn start(&self, first: usize, last: usize) -> Option<Moment> {
        self.items[first..=last].iter().filter_map(|it| it.start).min()
    }

    fn stop_before(&self, step: usize) -> Moment {
        self.items[..step].last().map_or(Moment::default(), |it| it.stop)
    }
}

/// A text as a comment can hold it.
pub fn one_line(text: &str) -> String {
    text.replace(|it: char| it.is_control() || it.is_whitespace(), " ").trim().into()
}

/// The comments at the top of a script.
pub(crate) fn about(title: &str, description: &str) -> Vec<String> {
    let comment = |text| format!("# {}", one_line(text)).trim_end().to_string();
    let mut all = vec![comment(title), comment(description)];
    while all.pop_if(|it| it == "#").is_some() {}
    all
}

/// The text below the title of a script.
pub fn description(script: &Script) -> String {
    let lines = script.about.iter().skip(1).map(|it| it.trim_start_matches('#').trim());
    lines.collect::<Vec<_>>().join(" ")
}
