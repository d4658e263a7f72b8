//! Interactive lessons. Each is a Markdown file that explains one concept with one run, and is
//! also readable as plain text. `docs/lessons.md` describes the format.
//!
//! ```
//! let lesson = dynamo_lessons::named("the-hint-that-comes-home").expect("a lesson")?;
//! assert_eq!(lesson.title, "Hinted handoff");
//! assert_eq!(dynamo_lessons::problems(&lesson), []);
//! # Ok::<(), dynamo_lessons::Problem>(())
//! ```
//!
//! | Contents | File |
//! |---|---|
//! | parsing Markdown into text blocks | `markdown.rs` |
//! | parsing blocks into a lesson, and warnings about unused ones | `read.rs` |
//! | events that end a step or complete an exercise | `event.rs` |
//! | steps that end at a time, and exercises that the lesson continues from | `timed.rs` |
//! | the requirements of a goal | `requirement.rs` |
//! | results as goals, such as a stale read | `results.rs` |
//! | comparing a merged value with the author's | `kept.rs` |
//! | judging an attempt at a goal | `attempt.rs` |
//! | whether an attempt has spoiled the solution | `dead_end.rs` |
//! | trial attempts, which show what a goal accepts | `trials.rs` |
//! | the views beside the stage | `tab.rs` |
//! | the view that a step selects | `live_view.rs` |
//! | validating a lesson against its run | `check.rs` |
//! | generated practice problems | `practice.rs` |
//! | vector clocks that a student types | `typed_clock.rs` |
//! | the built-in lessons and their order | `syllabus.rs` |
#![deny(unreachable_pub)]

mod attempt;
mod check;
mod dead_end;
mod event;
mod kept;
mod live_view;
mod markdown;
pub mod practice;
mod read;
mod request;
mod requirement;
pub mod results;
pub mod syllabus;
mod syntax;
mod timed;
pub mod trials;
pub mod typed_clock;

use dynamo_sim::{Moment, Script};

pub use check::{obstacles, problems, terms, unsolved};
pub use event::{Event, Goal, Target};
pub use live_view::{ViewBlock, ViewOption};
pub use markdown::{Block, Inline, plain};
pub use read::warnings;
pub use syllabus::{
    Chapter, SyllabusEntry, glossary, named, read_glossary, source, syllabus, term,
};

/// Whether a text is meant as a lesson and not as a run: only a lesson has blocks of code.
pub fn is_lesson(text: &str) -> bool {
    // In a script with line feeds, a carriage return is part of a value.
    let end = if text.contains('\n') { '\n' } else { '\r' };
    text.split(end).any(|line| ["```", "~~~"].iter().any(|it| line.trim_start().starts_with(it)))
}

/// A lesson has at most so many bytes.
pub const MAX_BYTES: usize = 100_000;
/// A lesson has at most so many steps.
pub const MAX_STEPS: usize = 40;

/// A run, told in steps.
#[derive(Clone, Debug, PartialEq)]
pub struct Lesson {
    /// What it is called.
    pub title: String,
    /// What stands before the first step.
    pub about: Vec<Block>,
    /// The run.
    pub script: Script,
    /// The steps, in order.
    pub steps: Vec<LessonStep>,
    /// What a reader should be able to answer in the end.
    pub questions: Vec<ReviewQuestion>,
}

/// One step: a screen of text, and what happens then.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonStep {
    /// The line of its heading.
    pub line: usize,
    /// Its heading.
    pub title: String,
    /// What stands there at once.
    pub text: Vec<Block>,
    /// What the reader predicts before the run goes on.
    pub prediction: Vec<Answer>,
    /// What the run does then, or the reader.
    pub act: Act,
    /// Shown one at a time, when asked for.
    pub hints: Vec<Vec<Inline>>,
    /// What appears once the act is over.
    pub after: Vec<Block>,
    /// The view that it selects, for itself and the steps after it.
    pub view: Option<ViewBlock>,
}

/// What follows the text of a step.
#[derive(Clone, Debug, PartialEq)]
pub enum Act {
    /// Nothing: the next step.
    Read,
    /// The run goes on to an event or a time.
    Until(End),
    /// The reader acts until the engine says that the goal is reached.
    Goal(Goal),
}

/// Where a step that is watched ends.
#[derive(Clone, Debug, PartialEq)]
pub enum End {
    /// At the next such event.
    Event(Event),
    /// At a time.
    Time(Moment),
}

/// A possible answer of a prediction.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// The answer.
    pub text: Vec<Inline>,
    /// Whether it is right.
    pub is_right: bool,
    /// Why, if the lesson says so.
    pub why: Vec<Block>,
}

/// A question with its answer.
#[derive(Clone, Debug, PartialEq)]
pub struct ReviewQuestion {
    /// The question, without its options.
    pub prompt: Vec<Block>,
    /// The options, if it is graded. At least one of them is then right.
    pub options: Vec<Answer>,
    /// The answer.
    pub answer: Vec<Block>,
}

impl ReviewQuestion {
    /// The end of a prompt that reveals that only one option is right.
    pub const CHOOSE_ONE: &str = "Choose one.";

    /// Whether it has one right option, and its prompt says so.
    pub fn is_single_choice(&self) -> bool {
        let says_so = match self.prompt.last() {
            Some(Block::Paragraph(text)) => {
                plain(text).trim_end().ends_with(ReviewQuestion::CHOOSE_ONE)
            }
            _ => false,
        };
        says_so && self.options.iter().filter(|option| option.is_right).count() == 1
    }
}

/// What is wrong with a lesson, where, and what is expected.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {text}")]
pub struct Problem {
    /// The line, from 1.
    pub line: usize,
    /// A sentence.
    pub text: String,
}
