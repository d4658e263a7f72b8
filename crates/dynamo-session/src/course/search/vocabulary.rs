//! The words that the search knows, and how it reads a typed word that is not among them.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_sim::script::edit_distance;

use super::entries::SearchEntry;
use super::words::{self, FILLERS, Word, stems};

/// Most shorter words are one letter away from some other word.
const SHORTEST_WITH_TYPO: usize = 4;
/// The least number of letters in each half of a compound, such as "readrepair".
const SHORTEST_HALF: usize = 3;

/// A phrase that people type, and one that the site has for it. Both are stems.
pub(crate) struct Synonym {
    pub typed: Vec<String>,
    pub written: Vec<String>,
}

pub(crate) struct Vocabulary {
    /// How often each word occurs.
    counts: BTreeMap<String, usize>,
    stems: BTreeSet<String>,
    pub synonyms: Vec<Synonym>,
}

impl Vocabulary {
    pub(crate) fn new(entries: &[SearchEntry]) -> Vocabulary {
        let mut vocabulary =
            Vocabulary { counts: BTreeMap::new(), stems: BTreeSet::new(), synonyms: Vec::new() };
        for passage in entries.iter().flat_map(SearchEntry::all_passages) {
            vocabulary.learn(&passage.words);
        }
        vocabulary.learn(&words::split(FILLERS));
        for line in include_str!("synonyms.txt").lines().filter(|line| !line.starts_with('#')) {
            if let Some((typed, written)) = line.split_once('=') {
                vocabulary.learn_synonyms(typed, written);
            }
        }
        vocabulary
    }

    fn learn(&mut self, words: &[Word]) {
        for word in words {
            *self.counts.entry(word.text.clone()).or_default() += 1;
            // Otherwise "an" and "us" would never be the beginning of a longer word.
            if !word.is_filler {
                self.stems.insert(word.stem.clone());
            }
        }
    }

    fn learn_synonyms(&mut self, typed: &str, written: &str) {
        self.learn(&words::split(typed));
        for typed in typed.split(',') {
            for written in written.split(',') {
                self.synonyms.push(Synonym { typed: stems(typed), written: stems(written) });
            }
        }
    }

    /// Whether it has some form of a word.
    pub(crate) fn has(&self, word: &Word) -> bool {
        self.stems.contains(&word.stem)
    }

    /// Whether a word begins one that it has. A number is always whole.
    pub(crate) fn can_complete(&self, word: &Word) -> bool {
        let next = self.counts.range(word.text.clone()..).next();
        !word.is_number() && next.is_some_and(|(known, _)| known.starts_with(&word.text))
    }

    /// The most frequent word that is one typo away.
    pub(crate) fn correction(&self, word: &Word) -> Option<&str> {
        if word.is_number() || word.text.len() < SHORTEST_WITH_TYPO {
            return None;
        }
        let is_near = |known: &str| {
            known.len().abs_diff(word.text.len()) <= 1 && edit_distance(&word.text, known) == 1
        };
        let near = self.counts.iter().filter(|(known, _)| is_near(known));
        near.max_by_key(|(_, count)| **count).map(|(known, _)| known.as_str())
    }

    /// The two known words that a word consists of.
    pub(crate) fn halves(&self, word: &Word) -> Option<[Word; 2]> {
        let last_cut = word.text.len().checked_sub(SHORTEST_HALF).filter(|_| !word.is_number())?;
        (SHORTEST_HALF..=last_cut).find_map(|cut| {
            let (first, second) = word.text.split_at_checked(cut)?;
            let are_known = self.counts.contains_key(first) && self.counts.contains_key(second);
            are_known.then(|| [first, second].map(|half| Word::new(half, word.range.clone())))
        })
    }
}
