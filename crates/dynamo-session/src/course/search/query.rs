//! Reads what was typed: its compounds, typos and synonyms, and how much each word counts.

use std::ops::Range;

use super::entries::{Passage, SearchEntry};
use super::vocabulary::Vocabulary;
use super::words::{self, Word};

/// A synonym counts a little less than the typed word, in percent.
const SYNONYM_SHARE: u32 = 80;

/// A misspelled word.
#[derive(Clone, Debug, PartialEq)]
pub struct Correction {
    /// As it was typed.
    pub typed: String,
    /// What is searched for in its place.
    pub meant: String,
}

/// What a text can have in place of a typed word.
pub(crate) enum Pattern {
    /// Words with these stems, in a row.
    Stems(Vec<String>),
    /// A word that begins like this.
    Beginning(String),
}

impl Pattern {
    /// The indices of the words that match, for each occurrence.
    fn occurrences(&self, passage: &Passage) -> impl Iterator<Item = Range<usize>> {
        let length = match self {
            Pattern::Stems(stems) => stems.len(),
            Pattern::Beginning(_) => 1,
        };
        let windows = passage.words.windows(length).enumerate();
        windows
            .filter(|(_, words)| self.matches(words))
            .map(move |(start, _)| start..start + length)
    }

    fn matches(&self, words: &[Word]) -> bool {
        match self {
            Pattern::Stems(stems) => words.iter().map(|word| &word.stem).eq(stems),
            Pattern::Beginning(text) => !words[0].is_filler && words[0].text.starts_with(text),
        }
    }

    fn is_in(&self, passage: &Passage) -> bool {
        self.occurrences(passage).next().is_some()
    }

    /// Its inverse document frequency, in hundredths of a bit. `None` if no entry has it.
    pub(crate) fn rarity(&self, entries: &[SearchEntry]) -> Option<u32> {
        let has_it = |entry: &&SearchEntry| entry.all_passages().any(|passage| self.is_in(passage));
        let count = entries.iter().filter(has_it).count() as u128;
        if count == 0 {
            return None;
        }
        // The eighth powers give the integer logarithm a precision of an eighth of a bit.
        let ratio = (entries.len() as u128 + 1).pow(8) / count.pow(8);
        Some((ratio.ilog2() + 1) * 100 / 8)
    }
}

/// A pattern, and what finding it adds to a score.
struct Form {
    pattern: Pattern,
    weight: u32,
}

/// A typed word that the site has, in one form or another.
pub(crate) struct TypedWord(Vec<Form>);

impl TypedWord {
    /// The weight of its best form in a passage, or 0.
    pub(crate) fn weight_in(&self, passage: &Passage) -> u32 {
        let found = self.0.iter().filter(|form| form.pattern.is_in(passage));
        found.map(|form| form.weight).max().unwrap_or(0)
    }
}

pub(crate) struct Query {
    pub words: Vec<TypedWord>,
    /// The typed words that no entry has.
    pub missing: Vec<String>,
    pub corrections: Vec<Correction>,
}

impl Query {
    pub(crate) fn read(typed: &str, vocabulary: &Vocabulary, entries: &[SearchEntry]) -> Query {
        let mut query = Query { words: Vec::new(), missing: Vec::new(), corrections: Vec::new() };
        let mut words = Vec::new();
        for word in with_compounds(words::split(typed), vocabulary) {
            words.extend(query.recognize(word, typed, vocabulary));
        }
        let has_subject = words.iter().any(|word| !word.is_filler);
        for (index, word) in words.iter().enumerate() {
            // Fillers are skipped, but "an" may be the beginning of "anti-entropy".
            let may_be_unfinished = !has_subject && index + 1 == words.len();
            if word.is_filler && !may_be_unfinished {
                continue;
            }
            let synonyms = synonyms_at(&words, index, vocabulary);
            let forms = forms(word, synonyms, vocabulary, entries);
            let as_typed = String::from(&typed[word.range.clone()]);
            if !forms.is_empty() {
                query.words.push(TypedWord(forms));
            } else if !query.missing.contains(&as_typed) {
                query.missing.push(as_typed);
            }
        }
        query
    }

    /// The words that a typed one stands for. Usually that is the word itself. A corrected typo is
    /// also recorded.
    fn recognize(&mut self, word: Word, typed: &str, vocabulary: &Vocabulary) -> Vec<Word> {
        if word.is_filler || vocabulary.has(&word) || vocabulary.can_complete(&word) {
            return vec![word];
        }
        // "1, 2" in "strategies 1, 2 and 3" is a list, unlike "3, 2, 2".
        if word.text.contains(',') {
            return word.text.split(',').map(|part| Word::new(part, word.range.clone())).collect();
        }
        if let Some(meant) = vocabulary.correction(&word) {
            let typed = typed[word.range.clone()].into();
            self.corrections.push(Correction { typed, meant: meant.into() });
            return vec![Word::new(meant, word.range)];
        }
        vocabulary.halves(&word).map_or(vec![word], Vec::from)
    }

    /// For each word of a passage, whether it was searched for.
    pub(crate) fn marks(&self, passage: &Passage) -> Vec<bool> {
        let mut marks = vec![false; passage.words.len()];
        for form in self.words.iter().flat_map(|TypedWord(forms)| forms) {
            for occurrence in form.pattern.occurrences(passage) {
                marks[occurrence].fill(true);
            }
        }
        marks
    }
}

/// Joins two words that the site writes as one, such as "hand-off" or "big table".
fn with_compounds(words: Vec<Word>, vocabulary: &Vocabulary) -> Vec<Word> {
    let can_join = |word: &Word| !word.is_filler && !word.is_number();
    let mut joined: Vec<Word> = Vec::new();
    for word in words {
        if let Some(last) = joined.last_mut().filter(|last| can_join(last) && can_join(&word)) {
            let text = format!("{}{}", last.text, word.text);
            let compound = Word::new(&text, last.range.start..word.range.end);
            // The second word must be more than an ending, as in "node d".
            if compound.stem != last.stem && vocabulary.has(&compound) {
                *last = compound;
                continue;
            }
        }
        joined.push(word);
    }
    joined
}

/// What the site says for each typed phrase that includes the word at an index.
fn synonyms_at(words: &[Word], index: usize, vocabulary: &Vocabulary) -> Vec<Pattern> {
    let mut patterns = Vec::new();
    for synonym in &vocabulary.synonyms {
        let length = synonym.typed.len();
        let around = &words[index.saturating_sub(length - 1)..words.len().min(index + length)];
        let is_typed = |phrase: &[Word]| phrase.iter().map(|word| &word.stem).eq(&synonym.typed);
        if around.windows(length).any(is_typed) {
            patterns.push(Pattern::Stems(synonym.written.clone()));
        }
    }
    patterns
}

/// The forms of a typed word that some entry has.
fn forms(
    word: &Word,
    synonyms: Vec<Pattern>,
    vocabulary: &Vocabulary,
    entries: &[SearchEntry],
) -> Vec<Form> {
    let is_complete = word.is_number() || (!word.is_filler && vocabulary.has(word));
    let pattern = if is_complete {
        Pattern::Stems(vec![word.stem.clone()])
    } else {
        Pattern::Beginning(word.text.clone())
    };
    let own_weight = pattern.rarity(entries);
    let mut forms = Vec::from_iter(own_weight.map(|weight| Form { pattern, weight }));
    for pattern in synonyms {
        if let Some(rarity) = pattern.rarity(entries) {
            // A rare synonym of a common word says no more than that word.
            let weight = rarity.min(own_weight.unwrap_or(rarity)) * SYNONYM_SHARE / 100;
            forms.push(Form { pattern, weight });
        }
    }
    forms
}
