//! How far a student has come in the tour and the lessons, and what comes next.

use dynamo_lessons::{SyllabusEntry, syllabus};

use crate::tour::chapter::Chapter;

const DONE: &str = "done";
/// In place of a chapter's name: the line that names the chapter in which the student stopped.
const OPEN: &str = "open";
/// In place of a lesson's name: the last line of a student who has left for free play.
const FREE: &str = "free";
/// The number of lessons at the start that tell the story of the first chapter again.
const RETOLD: usize = 2;

/// The stored texts. Each has lines of a name and a value, the latest last.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// `NAME STEP` or `NAME done`. Earlier releases read and write it too.
    pub lessons: String,
    /// `NAME done`, and `open NAME` unless a lesson was opened later.
    pub chapters: String,
    /// `NAME QUESTION`: what the next step answers, in each chapter that was left half way.
    pub stops: String,
}

/// Where a student goes on.
#[derive(Clone, Debug, PartialEq)]
pub enum Next {
    /// A chapter of the tour.
    Chapter(Chapter),
    /// A lesson at a step, from 0.
    Lesson(SyllabusEntry, usize),
}

fn get<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '))
}

fn set(text: &mut String, name: &str, value: Option<&str>) {
    let others = text.lines().filter(|line| get(line, name).is_none());
    *text = others.flat_map(|line| [line, "\n"]).collect();
    text.extend(value.map(|value| format!("{name} {value}\n")));
}

/// The built-in lessons, in order.
pub fn lessons() -> Vec<SyllabusEntry> {
    syllabus().into_iter().flat_map(|topic| topic.lessons).collect()
}

impl Progress {
    /// The step, from 0, of a lesson that is begun and not finished.
    pub fn step(&self, lesson: &str) -> Option<usize> {
        get(&self.lessons, lesson)?.parse().ok()
    }

    /// Whether a lesson is finished.
    pub fn is_done(&self, lesson: &str) -> bool {
        get(&self.lessons, lesson) == Some(DONE)
    }

    /// Whether a chapter was followed to its end.
    pub fn has_finished(&self, chapter: Chapter) -> bool {
        get(&self.chapters, chapter.name()) == Some(DONE)
    }

    /// Whether the student has left for free play.
    pub fn is_free(&self) -> bool {
        get(&self.lessons, FREE).is_some()
    }

    /// Whether the student has taken a step of the course.
    pub fn has_begun(&self) -> bool {
        !self.chapters.is_empty() || self.last_lesson().is_some()
    }

    /// Notes the open step of a lesson. A finished lesson stays finished.
    pub fn note_lesson(&mut self, name: &str, step: usize, is_done: bool) {
        set(&mut self.chapters, OPEN, None);
        if !self.is_done(name) {
            let step = step.to_string();
            set(&mut self.lessons, FREE, None);
            set(&mut self.lessons, name, Some(if is_done { DONE } else { &step }));
        }
    }

    /// Notes the open chapter, and whether it is at its end.
    pub fn note_chapter(&mut self, chapter: Chapter, is_done: bool) {
        if is_done {
            set(&mut self.chapters, chapter.name(), Some(DONE));
        }
        set(&mut self.chapters, OPEN, Some(chapter.name()));
        set(&mut self.lessons, FREE, None);
    }

    /// The question at which a chapter was left.
    pub fn stop(&self, chapter: Chapter) -> Option<&str> {
        get(&self.stops, chapter.name())
    }

    /// Notes that question, or that the chapter is at its end.
    pub fn note_stop(&mut self, chapter: Chapter, question: Option<&str>) {
        set(&mut self.stops, chapter.name(), question);
    }

    /// Notes that the student leaves for free play.
    pub fn leave(&mut self) {
        set(&mut self.lessons, FREE, Some("-"));
    }

    /// What the student stopped in, or else the next thing that is unfinished.
    pub fn next(&self) -> Option<Next> {
        let last = self.last_lesson();
        let open = get(&self.chapters, OPEN).and_then(Chapter::named);
        let open = open.or(last.is_none().then_some(Chapter::Handoff));
        let chapter_from = |first: Chapter| {
            let mut later = Chapter::all().filter(|chapter| *chapter >= first);
            later.find(|chapter| !self.has_finished(*chapter)).map(Next::Chapter)
        };
        open.and_then(chapter_from).or_else(|| self.lesson_from(last))
    }

    fn last_lesson(&self) -> Option<&str> {
        self.lessons.lines().filter_map(|line| line.split(' ').next()).rfind(|name| *name != FREE)
    }

    fn lesson_from(&self, last: Option<&str>) -> Option<Next> {
        let all = lessons();
        let first = all.iter().position(|entry| Some(entry.name.as_str()) == last);
        let first = first.unwrap_or(if self.has_finished(Chapter::Handoff) { RETOLD } else { 0 });
        let entry = all.iter().skip(first).chain(&all).find(|entry| !self.is_done(&entry.name))?;
        Some(Next::Lesson(entry.clone(), self.step(&entry.name).unwrap_or(0)))
    }
}
