//! Ranks the glossary, the article and the course by what a user has typed.
//!
//! Each typed word has a weight, which is higher the rarer the word is. An entry scores that weight
//! once if it has the word, again if its best sentence has it, and half of it for its title. BM25
//! would do worse here, because it penalizes the long sections of the article.

mod entries;
mod query;
mod vocabulary;
mod words;

use std::cmp::Reverse;
use std::iter::once;

use entries::Passage;
pub use entries::{Place, SearchEntry};
use itertools::Itertools;
pub use query::Correction;
use query::{Pattern, Query, TypedWord};
use vocabulary::Vocabulary;

/// Nobody reads further.
pub const MOST_HITS: usize = 20;
/// A hit needs this share of the best score, in percent. The rest have only a common word.
const LEAST_SHARE: u32 = 40;

/// Whether a text has anything to search for.
pub fn has_words(typed: &str) -> bool {
    typed.chars().any(char::is_alphanumeric)
}

/// All that can be found.
pub struct Index {
    entries: Vec<SearchEntry>,
    vocabulary: Vocabulary,
}

/// The result of a search.
#[derive(Debug, Default, PartialEq)]
pub struct Found {
    /// The best first. A lesson has at most one.
    pub hits: Vec<Hit>,
    /// The typed words that the site does not have.
    pub missing: Vec<String>,
    /// The typed words that were taken for a typo.
    pub corrections: Vec<Correction>,
}

/// An entry that has some of the typed words.
#[derive(Clone, Debug, PartialEq)]
pub struct Hit {
    /// Where it leads.
    pub place: Place,
    /// What that is called.
    pub title: String,
    /// The passage that fits best, or the question if that passage would be its answer.
    pub quote: Vec<Piece>,
    /// Whether a conclusion of the lesson's step fits better than what can be quoted.
    pub is_in_conclusion: bool,
}

/// A part of a quote.
#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    /// Its text.
    pub text: String,
    /// Whether it was searched for.
    pub is_match: bool,
}

impl Hit {
    /// The text of its quote.
    pub fn passage(&self) -> String {
        self.quote.iter().map(|piece| piece.text.as_str()).collect()
    }
}

/// How well an entry fits. Greater is better, and each field decides before the later ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    /// Whether the query is a term of the glossary, and this is its definition.
    is_definition: bool,
    /// False if the words are only in the instructions of an exercise, which answer no question.
    is_explanation: bool,
    score: u32,
    /// Whether the query is its title.
    is_named: bool,
    /// In how many passages the words occur, or 0 if its headings have them all.
    mentions: usize,
    is_term: bool,
    /// The weight of the words below its headings, or 0 if its title has them all.
    text_weight: u32,
}

impl Index {
    /// The built-in entries, and the sections of the article if it is there.
    pub fn new(article: &[SearchEntry]) -> Index {
        // Among hits of equal rank, this order decides.
        let mut entries = entries::glossary();
        entries.extend_from_slice(article);
        entries.extend(entries::course());
        Index { vocabulary: Vocabulary::new(&entries), entries }
    }

    /// Whether some entry has these words in a row. Tests check the synonyms with it.
    pub fn has_phrase(&self, phrase: &str) -> bool {
        Pattern::Stems(words::stems(phrase)).rarity(&self.entries).is_some()
    }

    /// The hits for a query.
    pub fn find(&self, typed: &str) -> Found {
        let query = Query::read(typed, &self.vocabulary, &self.entries);
        let ranked = self.entries.iter().filter_map(|entry| Some((rank(&query, entry)?, entry)));
        let ranked: Vec<_> = ranked.sorted_by_key(|(rank, _)| Reverse(*rank)).collect();
        let best_score = ranked.iter().map(|(rank, _)| rank.score).max().unwrap_or(0);
        let least_score = best_score * LEAST_SHARE / 100;

        let mut hits: Vec<Hit> = Vec::new();
        for (rank, entry) in ranked {
            let is_listed = hits.iter().any(|hit| is_same_lesson(&hit.place, &entry.place));
            let is_good = rank.is_definition || rank.score >= least_score;
            if is_good && !is_listed && hits.len() < MOST_HITS {
                hits.push(hit(&query, entry));
            }
        }
        Found { hits, missing: query.missing, corrections: query.corrections }
    }
}

fn is_same_lesson(one: &Place, other: &Place) -> bool {
    match (one, other) {
        (Place::Lesson { number, .. }, Place::Lesson { number: other, .. }) => number == other,
        _ => false,
    }
}

/// The sum of the weights of the typed words that occur in any of some passages.
fn weight_found<'a>(query: &Query, passages: impl Iterator<Item = &'a Passage> + Clone) -> u32 {
    let best = |word: &TypedWord| passages.clone().map(|passage| word.weight_in(passage)).max();
    query.words.iter().filter_map(best).sum()
}

/// `None` if the entry has none of the typed words.
fn rank(query: &Query, entry: &SearchEntry) -> Option<Rank> {
    let entry_weight = weight_found(query, entry.all_passages());
    if entry_weight == 0 {
        return None;
    }
    let is_term = entry.place == Place::Term;
    let heading_weight = weight_found(query, entry.headings.iter());
    let sentence_weights: Vec<u32> =
        entry.all_passages().map(|sentence| weight_found(query, once(sentence))).collect();
    // A definition does not repeat its term, so the two are one sentence.
    let best_weight =
        if is_term { entry_weight } else { sentence_weights.iter().copied().max().unwrap_or(0) };
    let is_named = is_title(query, &entry.headings[0]);
    // The steps of a lesson that is found by its title then tie, and the first one wins. Words of
    // its aim lead to the step that has them.
    let is_found_by_title = weight_found(query, once(&entry.headings[0])) == entry_weight;
    let text = entry.passages.iter().chain(&entry.conclusions);
    let text_weight = if is_found_by_title { 0 } else { weight_found(query, text) };
    let mentioning = sentence_weights.iter().filter(|weight| **weight > 0);
    let mentions = if heading_weight == entry_weight { 0 } else { mentioning.count() };
    Some(Rank {
        is_definition: is_term && is_named,
        is_explanation: !entry.is_exercise || is_in_conclusion(query, entry),
        score: entry_weight + best_weight + heading_weight / 2,
        is_named,
        mentions,
        is_term,
        text_weight,
    })
}

/// Whether a title has every typed word, and no other.
fn is_title(query: &Query, title: &Passage) -> bool {
    let mut words = title.words.iter().zip(query.marks(title));
    query.words.iter().all(|typed| typed.weight_in(title) > 0)
        && words.all(|(word, is_marked)| is_marked || word.is_filler)
}

/// The passage that fits best. For a lesson, that may be its aim.
fn best_passage<'a>(query: &Query, entry: &'a SearchEntry) -> Option<&'a Passage> {
    let weight_of = |passage: &Passage| weight_found(query, once(passage));
    // Of equal passages, `max_by_key` would take the last.
    let best = entry.passages.iter().min_by_key(|passage| Reverse(weight_of(passage)));
    if let (Place::Lesson { .. }, [_, aim]) = (&entry.place, &entry.headings[..])
        && weight_of(aim) > best.map_or(0, weight_of)
    {
        return Some(aim);
    }
    best
}

/// Whether a conclusion fits better than all that a hit could show.
fn is_in_conclusion(query: &Query, entry: &SearchEntry) -> bool {
    let shown_weight = weight_found(query, entry.headings.iter().chain(best_passage(query, entry)));
    entry.conclusions.iter().any(|text| weight_found(query, once(text)) > shown_weight)
}

fn hit(query: &Query, entry: &SearchEntry) -> Hit {
    let is_in_conclusion = is_in_conclusion(query, entry);
    let quoted =
        if is_in_conclusion { entry.question.as_ref() } else { best_passage(query, entry) };
    Hit {
        place: entry.place.clone(),
        title: entry.title.clone(),
        quote: quoted.map(|passage| pieces(query, passage)).unwrap_or_default(),
        is_in_conclusion,
    }
}

/// Cuts a passage at the words that were searched for.
fn pieces(query: &Query, passage: &Passage) -> Vec<Piece> {
    let mut pieces = Vec::new();
    let mut end = 0;
    for (word, is_marked) in passage.words.iter().zip(query.marks(passage)) {
        if is_marked {
            pieces
                .push(Piece { text: passage.text[end..word.range.start].into(), is_match: false });
            pieces.push(Piece { text: passage.text[word.range.clone()].into(), is_match: true });
            end = word.range.end;
        }
    }
    pieces.push(Piece { text: passage.text[end..].into(), is_match: false });
    pieces
}
