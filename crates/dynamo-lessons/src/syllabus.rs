//! The lessons of the playground, in the order of `lessons/README.md`, and the glossary.
//!
//! # Adding a lesson
//!
//! 1. Copy a similar lesson in `lessons/`, and list it in that folder's `README.md`. Update the
//!    number of lessons there, in the main README and in `docs/teaching.md`.
//! 2. Make the last tip of each exercise its complete list of clicks. Tests follow it, and
//!    `tests/browser/helpers/exercises.mjs` defines the phrases that you can use. Add a wrong
//!    attempt to this crate's `tests/lessons/attempts.txt`.
//! 3. Run `LESSON=NAME cargo test -p dynamo-lessons`, and
//!    `LESSON=NAME DYNAMO_SCALE=80 cargo test -p dynamo-session presses:: -- --include-ignored`.
//!    `NAME` is the file name without `.md`.
//! 4. Update the snapshots.
//!
//! Label behaviour that the paper does not specify with "this implementation". The tests require an
//! exercise and a graded question, at most 60 words in a step, and options whose position, length
//! and wording do not reveal the right one.

use include_dir::{Dir, include_dir};

use dynamo_sim::Script;

use crate::event::Event;
use crate::markdown::{Block, Inline, blocks, plain};
use crate::{Act, End, Lesson, LessonStep, Problem, read, syntax};

static LESSONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/lessons");

/// The file with the order of the lessons.
const ORDER: &str = "README.md";
/// The file with the terms of the field.
const GLOSSARY: &str = "glossary.md";

/// Lessons that belong together.
#[derive(Clone, Debug, PartialEq)]
pub struct Chapter {
    /// What they are about.
    pub title: String,
    /// The lessons.
    pub lessons: Vec<SyllabusEntry>,
}

/// A lesson in the syllabus.
#[derive(Clone, Debug, PartialEq)]
pub struct SyllabusEntry {
    /// Its name in addresses: the name of its file.
    pub name: String,
    /// Its title.
    pub title: String,
    /// What a student can say afterwards.
    pub aim: String,
}

fn text(file: &str) -> Option<&'static str> {
    LESSONS.get_file(file)?.contents_utf8()
}

/// The chapters with their lessons.
pub fn syllabus() -> Vec<Chapter> {
    let mut chapters: Vec<Chapter> = Vec::new();
    for (_, block) in blocks(text(ORDER).unwrap_or_default()) {
        match block {
            Block::Heading(2, title) => {
                chapters.push(Chapter { title: plain(&title), lessons: Vec::new() });
            }
            _ if let Some(items) = block.items() => {
                let entries = items.into_iter().filter_map(entry);
                if let Some(chapter) = chapters.last_mut() {
                    chapter.lessons.extend(entries);
                }
            }
            _ => {}
        }
    }
    chapters
}

/// `[Title](name.md): aim`.
fn entry(blocks: &[Block]) -> Option<SyllabusEntry> {
    let Some(Block::Paragraph(text)) = blocks.first() else { return None };
    let [Inline::Link { to, text: title }, rest @ ..] = &text[..] else { return None };
    let aim = plain(rest).trim_start_matches(':').trim().to_string();
    Some(SyllabusEntry { name: to.trim_end_matches(".md").to_string(), title: plain(title), aim })
}

/// A lesson by its name.
pub fn named(name: &str) -> Option<Result<Lesson, Problem>> {
    source(name).map(str::parse)
}

/// The Markdown of a lesson.
pub fn source(name: &str) -> Option<&'static str> {
    let is_name = name != "README" && name != "glossary";
    text(&format!("{name}.md")).filter(|_| is_name)
}

/// A term of the field, in a sentence and in a tiny run.
#[derive(Clone, Debug, PartialEq)]
pub struct Term {
    /// The term.
    pub name: String,
    /// What it means.
    pub text: Vec<Block>,
    /// A run that shows it.
    pub script: Script,
    /// The event at which it is seen.
    pub event: Event,
}

impl Term {
    /// A tiny lesson: the sentence, and the run up to where the term is seen.
    pub fn lesson(&self) -> Lesson {
        let step = LessonStep {
            line: 1,
            title: self.name.clone(),
            text: self.text.clone(),
            prediction: Vec::new(),
            act: Act::Until(End::Event(self.event.clone())),
            hints: Vec::new(),
            after: Vec::new(),
            view: None,
        };
        Lesson {
            title: self.name.clone(),
            about: Vec::new(),
            script: self.script.clone(),
            steps: vec![step],
            questions: Vec::new(),
        }
    }

    /// Whether a word of a text means this term.
    pub fn is(&self, word: &str) -> bool {
        is_meant(&self.name, word)
    }
}

/// Between two terms in the glossary.
const HEADING: &str = "\n## ";

/// The part of the glossary about the term that a word means.
fn part_about(word: &str) -> Option<&'static str> {
    let name = |part: &&str| part.lines().next().is_some_and(|name| is_meant(name.trim(), word));
    text(GLOSSARY)?.split(HEADING).skip(1).find(name)
}

/// Whether a word of a text means a term. Unlike [`term`], it parses nothing.
pub fn is_term(word: &str) -> bool {
    part_about(word).is_some()
}

/// The term that a word of a text means. Reads no other part of the glossary.
pub fn term(word: &str) -> Option<Term> {
    let part = part_about(word)?;
    read_glossary(&format!("{HEADING}{part}")).ok()?.pop()
}

/// Whether a word means a term: also in the plural, and at the start of a sentence.
fn is_meant(term: &str, word: &str) -> bool {
    let (term, word) = (term.to_lowercase(), word.to_lowercase());
    word == term || ["s", "es"].iter().any(|end| word.strip_suffix(end) == Some(&term))
}

/// The terms, in the order of the file: each has a heading, a sentence, a run, and an event.
pub fn glossary() -> Result<Vec<Term>, Problem> {
    read_glossary(text(GLOSSARY).unwrap_or_default())
}

/// Reads a glossary.
pub fn read_glossary(text: &str) -> Result<Vec<Term>, Problem> {
    let mut terms = Vec::new();
    let mut blocks = blocks(text).into_iter().peekable();
    while let Some((line, block)) = blocks.next() {
        let Block::Heading(2, name) = block else { continue };
        let (mut text, mut script, mut event) = (Vec::new(), None, None);
        while let Some((line, block)) =
            blocks.next_if(|(_, block)| !matches!(block, Block::Heading(..)))
        {
            match block {
                Block::Code(_, code) if script.is_none() => {
                    script = Some(syntax::run(line, &code)?)
                }
                Block::Code(_, code) => match read::act(line, &code, &Default::default())? {
                    Act::Until(End::Event(until)) => event = Some(until),
                    _ => return Err(syntax::problem(line, "expected `until EVENT`")),
                },
                block => text.push(block),
            }
        }
        let (Some(script), Some(event)) = (script, event) else {
            return Err(syntax::problem(
                line,
                "expected a script and `until EVENT`, each in a block",
            ));
        };
        terms.push(Term { name: plain(&name), text, script, event });
    }
    Ok(terms)
}
