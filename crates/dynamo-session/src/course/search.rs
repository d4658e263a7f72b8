//! Finds words in the glossary, the article, the lessons and the examples.

use dynamo_lessons::{Block, Lesson, plain};

use crate::course::progress::lessons;
use crate::sort::InOrder;
use crate::tour::famous::{Famous, RUNS};

/// Words of a typed question or phrase that say nothing about its subject.
const FILLERS: &str = "a an and are do does during for how in is of the to using what why with";

/// Where a hit leads.
#[derive(Clone, Debug, PartialEq)]
pub enum Place {
    /// A term of the glossary, which is the title of its entry.
    Term,
    /// A section of the article, by the ID of its heading.
    Article(String),
    /// A step of a built-in lesson.
    Lesson {
        /// The lesson's name in links.
        name: String,
        /// Its number in the course, from 1.
        number: usize,
        /// The step, from 0.
        step: usize,
    },
    /// An example.
    Example(Famous),
}

impl Place {
    fn lesson(&self) -> Option<&str> {
        if let Place::Lesson { name, .. } = self { Some(name) } else { None }
    }
}

/// A place with its text.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// Where it is.
    pub place: Place,
    /// The term, or the title of the section, lesson or example.
    pub title: String,
    /// The pieces of its text. A hit quotes one of them.
    passages: Vec<String>,
}

impl Entry {
    /// An entry whose passages are the sentences of a text, which has a paragraph on each line.
    pub fn new(place: Place, title: &str, text: &str) -> Entry {
        let sentences = text.lines().flat_map(|line| line.split_inclusive(". "));
        let passages = sentences.map(|sentence| sentence.trim().to_string()).collect();
        Entry { place, title: title.into(), passages }
    }
}

/// The entries of the glossary. A definition is short, so a hit quotes all of it.
pub fn glossary() -> Vec<Entry> {
    let mut entries = Vec::new();
    for term in dynamo_lessons::glossary().unwrap_or_default() {
        let passages = vec![paragraphs(&term.text).trim().to_string()];
        entries.push(Entry { place: Place::Term, title: term.name, passages });
    }
    entries
}

/// An entry for each step of a lesson, and then one for each example.
pub fn lessons_and_examples() -> Vec<Entry> {
    let mut entries = Vec::new();
    for (index, listed) in lessons().into_iter().enumerate() {
        let Some(Ok(lesson)) = dynamo_lessons::named(&listed.name) else { continue };
        for step in 0..lesson.steps.len() {
            let place = Place::Lesson { name: listed.name.clone(), number: index + 1, step };
            entries.push(Entry::new(place, &lesson.title, &unanswered_text(&lesson, step)));
        }
    }
    for example in RUNS {
        entries.push(Entry::new(Place::Example(example), example.title(), &example.about()));
    }
    entries
}

/// What a step shows before it is answered. Its options are left out, because most of them are false.
fn unanswered_text(lesson: &Lesson, step: usize) -> String {
    let introduction = if step == 0 { paragraphs(&lesson.about) } else { String::new() };
    let step = &lesson.steps[step];
    format!("{introduction}{}{}", paragraphs(&step.text), step.title)
}

/// The prose of some blocks, with a paragraph on each line.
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
            // A quote may be a folded answer.
            Block::Quote(_) | Block::Heading(..) | Block::Code(..) => {}
        }
    }
    text
}

/// An entry that has all words of a query.
#[derive(Clone, Copy, Debug)]
pub struct Hit<'a> {
    /// The entry.
    pub entry: &'a Entry,
    /// The first of its passages with the most of those words.
    pub passage: &'a str,
}

/// How well an entry fits a query, the best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    IsTitle,
    InTitle,
    InOnePassage,
    Scattered,
}

/// What the user has typed.
pub struct Query {
    /// The beginnings of the words to find.
    stems: Vec<String>,
}

impl Query {
    /// Case, punctuation, plurals and the words of a question are ignored.
    pub fn new(typed: &str) -> Query {
        let mut stems = Vec::new();
        let mut fillers = Vec::new();
        for word in words(typed) {
            if FILLERS.split(' ').any(|filler| filler == word) {
                fillers.push(word);
            } else {
                stems.push(stem(&word).to_string());
            }
        }
        // On its own, a filler is the beginning of a longer word, as "an" is of "anti-entropy".
        Query { stems: if stems.is_empty() { fillers } else { stems } }
    }

    /// Whether it has no word.
    pub fn is_empty(&self) -> bool {
        self.stems.is_empty()
    }

    /// The hits, the best first, and otherwise in the order of the entries. A lesson has at most one.
    pub fn find<'a>(&self, entries: &[&'a Entry]) -> Vec<Hit<'a>> {
        let found = entries.iter().filter_map(|entry| self.best_hit_in(entry));
        let mut hits: Vec<Hit> = Vec::new();
        for (_, hit) in found.in_order(|(fit, _)| *fit) {
            let lesson = hit.entry.place.lesson();
            if lesson.is_none() || hits.iter().all(|other| other.entry.place.lesson() != lesson) {
                hits.push(hit);
            }
        }
        hits
    }

    fn best_hit_in<'a>(&self, entry: &'a Entry) -> Option<(Fit, Hit<'a>)> {
        let stem_count = self.stems.len();
        if self.count_in(&format!("{} {}", entry.title, entry.passages.join(" "))) < stem_count {
            return None;
        }
        let mut passage = entry.passages.first()?;
        for other in &entry.passages {
            if self.count_in(other) > self.count_in(passage) {
                passage = other;
            }
        }
        let fit = if Query::new(&entry.title).stems == self.stems {
            Fit::IsTitle
        } else if self.count_in(&entry.title) == stem_count {
            Fit::InTitle
        } else if self.count_in(passage) == stem_count {
            Fit::InOnePassage
        } else {
            Fit::Scattered
        };
        Some((fit, Hit { entry, passage }))
    }

    /// How many of the typed words are in a text.
    pub fn count_in(&self, text: &str) -> usize {
        let words = words(text);
        // A single letter is a word of its own, such as N, R or W.
        let is_found = |stem: &&String| {
            words.iter().any(|word| word == *stem || (stem.len() > 1 && word.starts_with(*stem)))
        };
        self.stems.iter().filter(is_found).count()
    }
}

/// The words of a text in lower case. Every "iz" becomes "is", so that British spelling matches.
/// Numbers that only punctuation separates are one word, such as "99.9" or "3, 2, 2".
fn words(text: &str) -> Vec<String> {
    let text = text.to_ascii_lowercase().replace("iz", "is");
    let mut words: Vec<String> = Vec::new();
    for word in text.split(|letter: char| !letter.is_alphanumeric()) {
        match words.last_mut() {
            _ if word.is_empty() => {}
            Some(last) if is_digit(last.bytes().last()) && is_digit(word.bytes().next()) => {
                last.push('.');
                last.push_str(word);
            }
            _ => words.push(word.into()),
        }
    }
    words
}

fn is_digit(byte: Option<u8>) -> bool {
    byte.is_some_and(|byte| byte.is_ascii_digit())
}

/// What the singular and the plural of a word both begin with, such as "hash" or "latenc".
fn stem(word: &str) -> &str {
    let stems = ["ies", "es", "s", "y", "e"].map(|ending| word.strip_suffix(ending));
    // A shorter one would begin too many other words.
    stems.into_iter().flatten().find(|stem| stem.len() > 2).unwrap_or(word)
}
