//! The topics of the course, each with everything that there is on it.
//!
//! A new topic is a heading in `dynamo-lessons/lessons/README.md` and a row at the same position
//! here, with its picture and its sections of the article.

use dynamo_lessons::{SyllabusEntry, syllabus};

use crate::tour::examples;
use crate::tour::examples::Example;

/// A section of the article: the ID and the text of its heading.
pub type Section = (&'static str, &'static str);

/// For each topic of the syllabus, the lesson that lends it a picture, and its sections.
const COVERS_AND_SECTIONS: [(&str, &[Section]); 7] = [
    ("a-write-while-a-node-is-dead", &[("failures", "What if the replicas are down?")]),
    (
        "strong-and-weak-machines",
        &[
            ("partitioning", "Where does a key live?"),
            ("replication", "How many replicas must answer?"),
        ],
    ),
    ("two-writers-two-values", &[("versions", "Which version is right?")]),
    ("a-read-that-repairs", &[("repair", "What if a hint is lost?")]),
    ("gossip", &[("membership", "Who is in the cluster?")]),
    ("r-plus-w-and-still-stale", &[("practice", "Did it work?")]),
    ("a-busy-friday", &[("summary", "The whole design")]),
];

/// A topic.
#[derive(Clone, Debug, PartialEq)]
pub struct Topic {
    /// What it is about.
    pub title: String,
    /// The name of the lesson that lends it a picture.
    pub cover: &'static str,
    /// What the article says on it.
    pub sections: &'static [Section],
    /// Its lessons.
    pub lessons: Vec<SyllabusEntry>,
    /// The number of its first lesson in the course, from 1.
    pub first_number: usize,
    /// Its examples, except those that repeat a lesson or another example.
    pub examples: Vec<Example>,
}

/// All topics, in order.
pub fn topics() -> Vec<Topic> {
    let mut topics = Vec::new();
    let mut first_number = 1;
    for (chapter, (cover, sections)) in syllabus().into_iter().zip(COVERS_AND_SECTIONS) {
        let dynamo_lessons::Chapter { title, lessons } = chapter;
        let examples = examples::listed_under(&title);
        let count = lessons.len();
        topics.push(Topic { title, cover, sections, lessons, first_number, examples });
        first_number += count;
    }
    topics
}
