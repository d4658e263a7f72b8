//! An open lesson: its step, and what the reader has done in it.

mod preview;

use std::rc::Rc;

use dynamo_core::{Key, wire};
use dynamo_lessons::practice::PracticeProblem;
use dynamo_lessons::{Act, Block, Event, Inline, Lesson, LessonStep, Target, plain};
use dynamo_sim::history::Place;
use dynamo_sim::script::Line;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, Moment, Script, Setup, Time};

use crate::course::pages::Pages;
use crate::course::prose::prose;
use crate::course::task::{GradedKind, GradedTask, Practice};
use crate::trace::order::last_key;
use crate::trace::shared::SharedRun;
use crate::trace::stops;
use crate::words::capitalized_unless_name;

/// The progress in an open lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Study {
    /// Its name in links. Lessons from files and terms of the glossary have none.
    pub name: Option<String>,
    /// What its results are stored under.
    pub id: Rc<str>,
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// The text of a custom lesson.
    pub text: Option<Rc<str>>,
    /// The problems, if the lesson is a practice set.
    pub practice: Option<Rc<Practice>>,
    /// What is graded.
    pub tasks: Rc<[GradedTask]>,
    /// Which steps share a page.
    pub pages: Pages,
    /// For each step, the moment at which it is over and the event that it waits for.
    places: Rc<Vec<(Moment, Option<EventId>)>>,
    /// The step, from 0. After the last one come the questions.
    pub step: usize,
    /// The options that the reader predicted.
    pub prediction: Option<Vec<usize>>,
    /// How many tips are shown.
    pub hints: usize,
    /// The branch that has the student's commands in the open exercise, and nobody else's.
    pub(crate) attempt: Option<Place>,
    /// The review question that is presented.
    pub question: usize,
    /// Whether a presenter has asked for the run or the answer.
    pub is_revealed: bool,
    /// Whether a presentation or the search has led to the step, which is then not the reader's progress.
    pub is_skipped_to: bool,
    /// The steps whose text is the run's own caption.
    captioned: Rc<[usize]>,
    /// The graded task at which a platform's preview has cut the lesson off.
    pub preview_end: Option<GradedKind>,
}

/// What the reader does in a lesson.
#[derive(Clone, Debug, PartialEq)]
pub enum Reader {
    /// Predicts these options, which plays the step.
    Predicts(Vec<usize>),
    /// Submits a response to the question or problem with this task number.
    Answers(usize, String),
    /// Lets the run go on to the event of the step, or replays an answered problem.
    PlaysStep,
    /// Leaves a step that is over. An interlude that follows plays at once.
    PressesNext,
    /// Turns to a step.
    Turns(usize),
    /// Asks for a tip.
    AsksForHint,
    /// Asks for the solution of a goal.
    GivesUp,
    /// Returns to the start of an exercise. Tips and a shown solution still count.
    StartsOver,
    /// Leaves the text to play freely, or returns to it.
    PlaysFreely(bool),
    /// Leaves the lesson for the user's own run.
    Leaves,
}

impl Study {
    /// Whether the open step is an exercise.
    pub fn is_at_exercise(&self) -> bool {
        self.lesson.steps.get(self.step).is_some_and(|step| matches!(step.act, Act::Goal(_)))
    }

    /// Whether the steps are over, and the review questions are open.
    pub fn is_at_review(&self) -> bool {
        self.step == self.lesson.steps.len()
    }

    /// Whether the text of the open step names a key.
    pub(crate) fn mentions(&self, key: &Key) -> bool {
        let Some(step) = self.lesson.steps.get(self.step) else { return false };
        let name = Inline::Code(key.as_str().into());
        let mut blocks = step.text.iter().chain(&step.after);
        blocks.any(|block| matches!(block, Block::Paragraph(text) if text.contains(&name)))
    }

    /// Whether a step plays a part of the run.
    pub(crate) fn plays(&self, step: usize) -> bool {
        self.lesson.steps.get(step).is_some_and(|step| matches!(step.act, Act::Until(_)))
    }

    /// Whether a step plays a part of the run without asking for a prediction first.
    pub(super) fn is_watched(&self, step: usize) -> bool {
        self.plays(step) && self.lesson.steps[step].prediction.is_empty()
    }

    /// Opens a step with so many of its tips shown.
    pub(crate) fn turn_to(&mut self, step: usize, hints: usize) {
        (self.step, self.hints, self.prediction) = (step.min(self.last_step()), hints, None);
        (self.question, self.is_revealed, self.is_skipped_to) = (0, false, false);
        self.attempt = None;
    }

    /// Whether it is an edited version of another lesson.
    pub(crate) fn revises(&self, old: &Study) -> bool {
        self.lesson.title == old.lesson.title || self.lesson.script == old.lesson.script
    }

    /// A lesson at its first step.
    pub fn new(name: Option<String>, lesson: Lesson) -> Self {
        let places = Rc::new(stops::lesson(&lesson));
        Study {
            id: name.clone().unwrap_or_else(|| format!("term={}", lesson.title)).into(),
            name,
            tasks: GradedTask::of_lesson(&lesson).into(),
            pages: Pages::new(vec![false; lesson.steps.len()], !lesson.questions.is_empty()),
            lesson: Rc::new(lesson),
            text: None,
            practice: None,
            places,
            step: 0,
            prediction: None,
            hints: 0,
            attempt: None,
            question: 0,
            is_revealed: false,
            is_skipped_to: false,
            captioned: Rc::default(),
            preview_end: None,
        }
    }

    /// A lesson that exists only as this text.
    pub fn custom(text: &str, mut lesson: Lesson) -> Self {
        let Captioned { steps: captioned, generated } = add_captions(&mut lesson);
        let pages = pages(&lesson, &generated);
        let tasks = GradedTask::of_lesson(&lesson).into();
        lesson.steps.iter_mut().for_each(improve_heading);
        let id = format!("md={}", wire::hash(text).0).into();
        let captioned = captioned.into();
        Study { id, text: Some(text.into()), captioned, tasks, pages, ..Study::new(None, lesson) }
    }

    /// A practice set, as a lesson about an empty cluster with one step for each problem.
    pub fn of_practice(practice: Practice) -> Self {
        const TITLE: &str = "Practice problems";
        let step = |title: &str| LessonStep {
            line: 1,
            title: title.into(),
            text: Vec::new(),
            prediction: Vec::new(),
            act: Act::Read,
            hints: Vec::new(),
            after: Vec::new(),
            view: None,
        };
        let script = Script::new(Setup::default().evenly_spaced());
        let lesson = Lesson {
            title: TITLE.into(),
            about: Vec::new(),
            script: Script {
                about: vec![format!("# {TITLE}")],
                until: Some(Time(1_000)),
                ..script
            },
            steps: practice.problems.iter().map(|(kind, _)| step(kind.title())).collect(),
            questions: Vec::new(),
        };
        let (id, tasks) = (practice.fragment().into(), practice.tasks().into());
        Study { id, tasks, practice: Some(Rc::new(practice)), ..Study::new(None, lesson) }
    }

    /// This practice set with the problems of a seed. A lesson stays as it is.
    pub(crate) fn with_seed(&self, seed: u32) -> Study {
        match self.practice.as_deref() {
            Some(open) if open.seed != seed => {
                Study::of_practice(Practice::new(open.set, seed, open.salt))
            }
            _ => self.clone(),
        }
    }

    /// The step's problem, in a practice set.
    pub fn problem(&self) -> Option<&PracticeProblem> {
        Some(&self.practice.as_ref()?.problems.get(self.step)?.1)
    }

    /// Whether the text of a step is the run's own caption, which tells its result.
    pub fn has_automatic_text(&self, step: usize) -> bool {
        self.captioned.contains(&step)
    }

    /// Its Markdown. A term of the glossary has none.
    pub fn source(&self) -> Option<&str> {
        self.text.as_deref().or_else(|| dynamo_lessons::source(self.name.as_ref()?))
    }

    /// The moment at which a step is over.
    pub fn ends(&self, step: usize) -> Moment {
        self.places.get(step).map_or(Moment::default(), |(moment, _)| *moment)
    }

    /// Where playback rests for a reader of the open step: at its end, or at that of its interlude.
    pub fn rest(&self) -> Moment {
        self.ends(self.pages.step_after(self.step) - 1)
    }

    /// The key of a step: that of the last request before its time, of the first one in its
    /// solution, or else of its goal.
    pub(crate) fn key(&self, step: usize) -> Option<Key> {
        let key = |line: &Line| match &line.command {
            Command::Operation(it) => Some(it.key.clone()),
            _ => None,
        };
        let step = self.lesson.steps.get(step)?;
        if let Some(stop) = step.stop() {
            return last_key(&self.lesson.script, stop);
        }
        let Act::Goal(goal) = &step.act else { return None };
        let requested = goal.solution.iter().find_map(key);
        let Target::Event(Event::Fact(awaited)) = &goal.target else { return requested };
        requested.or_else(|| Key::new(&*awaited.fields.iter().find(|it| it.0 == "key")?.1).ok())
    }

    /// Names the task with this number among those of all lessons.
    pub fn task_id(&self, number: usize) -> String {
        format!("{}.{number}", self.id)
    }

    /// The moment at which a step begins.
    pub fn begins(&self, step: usize) -> Moment {
        match self.lesson.steps.get(step).map(|step| &step.act) {
            Some(Act::Goal(_)) => self.places[step].0,
            _ => step.checked_sub(1).map_or(Moment::default(), |before| {
                let stop = self.lesson.steps.get(before).and_then(LessonStep::stop);
                self.ends(before).max(stop.unwrap_or_default())
            }),
        }
    }

    /// Whether the step is over: its event has happened, its goal is reached.
    pub fn is_over(&self, run: &SharedRun, now: Moment) -> bool {
        let Some(step) = self.lesson.steps.get(self.step) else { return true };
        match &step.act {
            Act::Read => true,
            Act::Until(_) => now >= self.places[self.step].0,
            Act::Goal(_) => step.goal_reached_with(&run.get(), now, Some(&run.audit())).is_some(),
        }
    }

    /// The event of the step, while the playhead is at it.
    pub fn event(&self, now: Moment) -> Option<EventId> {
        let (moment, event) = self.places.get(self.step)?;
        event.filter(|_| now == *moment)
    }
}

/// The steps that have got the run's own caption.
#[derive(Default)]
struct Captioned {
    steps: Vec<usize>,
    /// The captioned steps in which even the heading is not the author's.
    generated: Vec<usize>,
}

/// Gives the run's own caption to each step that plays to a time and has no text.
fn add_captions(lesson: &mut Lesson) -> Captioned {
    let mut run = None;
    let mut captioned = Captioned::default();
    for (index, step) in lesson.steps.iter_mut().enumerate() {
        let is_blank = step.text.iter().chain(&step.after).all(|it| matches!(it, Block::Code(..)));
        let is_watched = matches!(step.act, Act::Until(_)) && step.prediction.is_empty();
        let Some(stop) = step.stop().filter(|_| is_blank && is_watched) else { continue };
        let run = &*run.get_or_insert_with(|| SharedRun::play(lesson.script.clone()));
        if is_generated(step, run) {
            captioned.generated.push(index);
        }
        // Of several steps that end together, the title names one.
        let ending = run.index().steps.all().iter().filter(|it| stops::step(run, it) == stop);
        let record = ending.max_by_key(|it| step.title.ends_with(&it.label)).map(|it| it.record);
        let caption = run.caption(&run.get().view_at(stop), record);
        step.text.extend(caption.map(|it| Block::Paragraph(vec![Inline::Text(it.text)])));
        captioned.steps.push(index);
    }
    captioned
}

/// Whether a step has only what the list of steps writes by itself.
fn is_generated(step: &LessonStep, run: &SharedRun) -> bool {
    let label = step.title.strip_prefix("Watch: ");
    let has_label = run.index().steps.all().iter().any(|known| Some(&*known.label) == label);
    has_label && !has_prose(&step.text) && !has_prose(&step.after)
}

/// Whether a reader sees anything of some blocks.
fn has_prose(blocks: &[Block]) -> bool {
    !prose(blocks).is_empty()
}

/// The pages of a lesson in which these steps are generated.
fn pages(lesson: &Lesson, generated: &[usize]) -> Pages {
    let has_review = !lesson.questions.is_empty();
    // Without any text of the author's, the captions are all that there is to read.
    let has_text = generated.len() < lesson.steps.len() || has_review || has_prose(&lesson.about);
    let is_generated = (0..lesson.steps.len()).map(|step| has_text && generated.contains(&step));
    Pages::new(is_generated.collect(), has_review)
}

/// A longer question or task stays below its heading.
const LONGEST_HEADING: usize = 90;

/// Replaces a heading that the list of steps has generated. The Markdown keeps it, because results
/// are stored under its hash.
fn improve_heading(step: &mut LessonStep) {
    let Some((word, rest)) = step.title.split_once(' ').filter(|_| step.stop().is_some()) else {
        return;
    };
    let prompt = match step.text.first() {
        Some(Block::Paragraph(text)) if text.iter().all(|it| matches!(it, Inline::Text(_))) => {
            Some(plain(text)).filter(|it| it.chars().count() <= LONGEST_HEADING)
        }
        _ => None,
    };
    step.title = match (word, prompt) {
        ("Watch:", _) => capitalized_unless_name(rest),
        _ if rest.parse::<u8>().is_err() => return,
        ("Prediction", None) => format!("Question {rest}"),
        ("Prediction" | "Exercise", Some(prompt)) => {
            step.text.remove(0);
            if word == "Exercise" { format!("Your turn: {prompt}") } else { prompt }
        }
        _ => return,
    };
}
