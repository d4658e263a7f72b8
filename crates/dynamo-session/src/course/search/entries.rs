//! What can be found: the terms, the tour, the lessons, the kinds of practice and the examples.

use dynamo_lessons::practice::ProblemKind;
use dynamo_lessons::{Act, Block, Lesson, LessonStep, plain};
use dynamo_sim::english;
use strum::VariantArray;

use super::words::{self, Word};
use crate::course::progress::lessons;
use crate::tour::chapter::Chapter;
use crate::tour::examples::{Example, RUNS};

/// A sentence that begins with one of these has its subject in the sentence before.
const PRONOUNS: [&str; 7] = ["It ", "Its ", "This ", "That ", "They ", "These ", "Such "];

/// Where a hit leads.
#[derive(Clone, Debug, PartialEq)]
pub enum Place {
    /// A term of the glossary, which is the title of its entry.
    Term,
    /// A section of the article, by the ID of its heading.
    Article(String),
    /// A chapter of the tour.
    Chapter(Chapter),
    /// A step of a built-in lesson.
    Lesson {
        /// The lesson's name in links.
        name: String,
        /// Its number in the course, from 1.
        number: usize,
        /// The step, from 0.
        step: usize,
    },
    /// Practice problems of one kind.
    Practice(ProblemKind),
    /// An example.
    Example(Example),
}

/// A title or a sentence.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Passage {
    pub text: String,
    pub words: Vec<Word>,
}

impl Passage {
    fn new(text: &str) -> Passage {
        let text = text.trim();
        Passage { text: text.into(), words: words::split(text) }
    }
}

/// A place with its text.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchEntry {
    /// Where it is.
    pub place: Place,
    /// The term, or the title of the section, chapter, lesson, kind of problem or example.
    pub title: String,
    /// The title, and whatever else names its subject.
    pub(super) headings: Vec<Passage>,
    /// A hit quotes one of these.
    pub(super) passages: Vec<Passage>,
    /// They are matched but never quoted, because they answer a lesson's questions.
    pub(super) conclusions: Vec<Passage>,
    /// What the conclusions answer. A hit quotes it in their place.
    pub(super) question: Option<Passage>,
    /// Whether its passages set a task, and so explain nothing.
    pub(super) is_exercise: bool,
}

impl SearchEntry {
    /// An entry whose passages are the sentences of a text, which has a paragraph on each line.
    fn new(place: Place, title: &str, text: &str) -> SearchEntry {
        SearchEntry {
            place,
            title: title.into(),
            headings: vec![Passage::new(title)],
            passages: sentences(text),
            conclusions: Vec::new(),
            question: None,
            is_exercise: false,
        }
    }

    /// A section of the article. Its heading is often a question, and its ID names the subject.
    pub fn of_article(id: &str, title: &str, text: &str) -> SearchEntry {
        let mut entry = SearchEntry::new(Place::Article(id.into()), title, text);
        entry.headings.push(Passage::new(id));
        entry
    }

    pub(super) fn all_passages(&self) -> impl Iterator<Item = &Passage> + Clone {
        self.headings.iter().chain(&self.passages).chain(&self.conclusions)
    }
}

/// The entries of the glossary. A definition is short, so a hit quotes all of it.
pub(super) fn glossary() -> Vec<SearchEntry> {
    let mut entries = Vec::new();
    for term in dynamo_lessons::glossary().unwrap_or_default() {
        let passages = vec![Passage::new(&paragraphs(&term.text))];
        entries.push(SearchEntry { passages, ..SearchEntry::new(Place::Term, &term.name, "") });
    }
    entries
}

/// The entries of the lessons, the tour, the examples and the practice problems.
pub(super) fn course() -> Vec<SearchEntry> {
    let mut entries = Vec::new();
    for (index, listed) in lessons().iter().enumerate() {
        if let Some(Ok(lesson)) = dynamo_lessons::named(&listed.name) {
            entries.extend(steps(listed, index + 1, &lesson));
        }
    }
    for chapter in Chapter::all() {
        let row = chapter.row();
        let mut entry = SearchEntry::new(
            Place::Chapter(chapter),
            row.heading,
            &english::capitalized(row.subjects),
        );
        let heading = format!("Tour, chapter {}: {}", chapter.number(), row.subjects);
        entry.headings.push(Passage::new(&heading));
        entries.push(entry);
    }
    for example in RUNS {
        entries.push(SearchEntry::new(Place::Example(example), example.title(), &example.about()));
    }
    for kind in ProblemKind::VARIANTS {
        let mut entry = SearchEntry::new(Place::Practice(*kind), kind.title(), task(*kind));
        entry.headings.push(Passage::new("Practice problems"));
        entries.push(entry);
    }
    entries
}

/// An entry for each step and each review question. Options are left out, because most are false.
fn steps(
    listed: &dynamo_lessons::SyllabusEntry,
    number: usize,
    lesson: &Lesson,
) -> Vec<SearchEntry> {
    let lesson_entry = |step: usize, text: &str, question: &str, answer: &[Block]| {
        let place = Place::Lesson { name: listed.name.clone(), number, step };
        let mut entry = SearchEntry::new(place, &lesson.title, text);
        entry.headings.push(Passage::new(&english::capitalized(&listed.aim)));
        entry.question = Some(Passage::new(question));
        entry.conclusions = sentences(&paragraphs(answer));
        entry
    };
    let mut entries = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        let mut text = paragraphs(&step.text) + &step.title;
        if index == 0 {
            text = paragraphs(&lesson.about) + &text;
        }
        let is_exercise = matches!(step.act, Act::Goal(_));
        let entry = lesson_entry(index, &text, &question(step), &step.after);
        entries.push(SearchEntry { is_exercise, ..entry });
    }
    for review in &lesson.questions {
        let prompt = paragraphs(review.prompt.get(..1).unwrap_or_default());
        // The prompt is both its text and its question. The review follows the last step.
        let entry = lesson_entry(lesson.steps.len(), &prompt, &prompt, &review.answer);
        entries.push(SearchEntry { is_exercise: true, ..entry });
    }
    entries
}

/// The paragraph in which a step asks its question, or else its title.
fn question(step: &LessonStep) -> String {
    let text = paragraphs(&step.text);
    text.lines().find(|paragraph| paragraph.contains('?')).unwrap_or(&step.title).into()
}

/// What the problems of a kind ask for.
fn task(kind: ProblemKind) -> &'static str {
    match kind {
        ProblemKind::PreferenceList => "Find a key's replicas on a ring with virtual nodes.",
        ProblemKind::Membership => "Work out which keys move when a node joins or leaves.",
        ProblemKind::Clocks => "Decide whether two vector clocks are ordered or concurrent.",
        ProblemKind::Quorum => "Decide which requests reach their quorum in a network partition.",
        ProblemKind::History => {
            "Follow a history of puts, and find the siblings that a get returns."
        }
    }
}

/// Splits paragraphs into passages that name their subject, because each may be quoted alone.
/// A label before a tab, such as the term of a definition list, begins every passage of its line.
fn sentences(text: &str) -> Vec<Passage> {
    let mut passages = Vec::new();
    for line in text.lines() {
        let (label, paragraph) = line.split_once('\t').unwrap_or(("", line));
        let mut texts: Vec<String> = Vec::new();
        for sentence in paragraph.split_inclusive(". ") {
            let refers_back = PRONOUNS.iter().any(|pronoun| sentence.starts_with(pronoun));
            match texts.last_mut() {
                Some(previous) if refers_back => previous.push_str(sentence),
                _ => texts.push(format!("{label} {sentence}")),
            }
        }
        for text in &texts {
            passages.push(Passage::new(text));
        }
    }
    passages
}

/// The prose of some blocks, with a line end after each paragraph.
fn paragraphs(blocks: &[Block]) -> String {
    let mut text = String::new();
    for block in blocks {
        match block {
            Block::Paragraph(inlines) => text += &(plain(inlines) + "\n"),
            Block::List { items, .. } => {
                for (_, item) in items {
                    text += &paragraphs(item);
                }
            }
            // A quote or a folded text may be an answer.
            Block::Quote(_) | Block::Details { .. } => {}
            Block::Heading(..) | Block::Code(..) | Block::Table(_) => {}
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Its conclusions, reasons, tips and answers.
    fn answers(lesson: &Lesson) -> String {
        let mut text = String::new();
        for step in &lesson.steps {
            text += &paragraphs(&step.after);
            text.extend(step.prediction.iter().map(|option| paragraphs(&option.why)));
            text.extend(step.hints.iter().map(|hint| plain(hint) + "\n"));
        }
        for question in &lesson.questions {
            text += &paragraphs(&question.answer);
            text.extend(question.options.iter().map(|option| paragraphs(&option.why)));
        }
        text
    }

    #[test]
    fn no_conclusion_reason_tip_or_answer_can_be_quoted() {
        let mut count = 0;
        for listed in lessons() {
            let lesson = dynamo_lessons::named(&listed.name).unwrap().unwrap();
            let entries = steps(&listed, 1, &lesson);
            // A short sentence may also stand elsewhere.
            let answers = answers(&lesson);
            let sentences = answers.lines().flat_map(|line| line.split(". "));
            for answer in sentences.filter(|sentence| sentence.len() > 50) {
                let mut quotable =
                    entries.iter().flat_map(|entry| entry.passages.iter().chain(&entry.question));
                assert!(!quotable.any(|it| it.text.contains(answer)), "{answer}");
                count += 1;
            }
        }
        assert!(count > 100, "{count}");
    }
}
