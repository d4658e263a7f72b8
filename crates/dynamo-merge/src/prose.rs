//! Compares texts word by word.

use std::convert::Infallible;

use similar::algorithms::{DiffHook, myers};

use super::row::Cell;

/// The words and punctuation marks of a text, each with the white space before it.
pub(crate) fn words(text: &str) -> Vec<&str> {
    split(text, &[',', ':'])
}

/// The words as release 0.2.1 found them, which split a time at its colon. Stored drafts depend on
/// them.
pub(crate) fn released_words(text: &str) -> Vec<&str> {
    split(text, &[','])
}

/// Whether a character forms a unit with its neighbours. Chinese and Japanese have no spaces, so each
/// of their characters counts as a word.
fn binds(c: char) -> bool {
    !c.is_whitespace() && !matches!(c, '\u{3000}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}')
}

fn split<'a>(text: &'a str, between_digits: &[char]) -> Vec<&'a str> {
    let is_letter = |c: char| binds(c) && !c.is_ascii_punctuation();
    let (mut words, mut start, mut is_in_word) = (Vec::new(), 0, false);
    for (at, c) in text.char_indices() {
        let (before, after) = (&text[start..at], &text[at + c.len_utf8()..]);
        // Addresses, numbers and times stay whole.
        let joins = match c {
            '-' => after.starts_with(is_letter),
            '.' | '@' | '_' | '\'' => is_in_word && after.starts_with(is_letter),
            _ if between_digits.contains(&c) => {
                before.ends_with(char::is_numeric) && after.starts_with(char::is_numeric)
            }
            _ => is_letter(c),
        };
        if !(is_in_word && joins) && before.ends_with(|c: char| !c.is_whitespace()) {
            words.push(before);
            start = at;
        }
        is_in_word = joins;
    }
    words.extend((start < text.len()).then(|| &text[start..]));
    words
}

/// For each word of one text, its position in another.
struct Matches(Vec<Option<usize>>);

impl DiffHook for Matches {
    type Error = Infallible;

    fn equal(&mut self, old: usize, new: usize, length: usize) -> Result<(), Infallible> {
        (0..length).for_each(|at| self.0[old + at] = Some(new + at));
        Ok(())
    }
}

/// Words that are equal in all texts, or that differ.
pub(crate) struct Run {
    /// One for each text.
    pub cells: Vec<Cell>,
    /// Whether it holds several differences with no space between them.
    pub is_joined: bool,
}

impl Run {
    fn new(cells: Vec<Cell>) -> Run {
        Run { cells, is_joined: false }
    }

    /// Whether no space separates this difference from the `next`, which follows an `equal` text.
    /// Merging them separately could make a date, path or version that nobody wrote.
    fn touches(&self, equal: &str, next: &[Cell]) -> bool {
        self.cells.iter().flatten().any(|text| text.ends_with(binds))
            && equal.chars().all(binds)
            && next.iter().flatten().any(|text| text.starts_with(binds))
    }

    fn join(&mut self, equal: &str, next: &[Cell]) {
        for (text, rest) in self.cells.iter_mut().flatten().zip(next.iter().flatten()) {
            text.extend([equal, rest]);
        }
        self.is_joined = true;
    }
}

/// Cuts texts into runs of words that are alternately equal in all of them and different, as diff3
/// does.
pub(crate) fn runs(reference: &str, texts: &[Option<&str>]) -> Vec<Run> {
    let reference = words(reference);
    let align = |text| {
        let (words, mut matches) = (words(text), Matches(vec![None; reference.len()]));
        let (old, new) = (0..reference.len(), 0..words.len());
        let Ok(()) = myers::diff_deadline_raw(&mut matches, &reference, old, &words, new, None);
        // The ends match, too.
        matches.0.push(Some(words.len()));
        (words, matches.0)
    };
    let texts: Vec<_> = texts.iter().map(|it| it.map(align)).collect();
    let is_shared = |at: &usize| texts.iter().flatten().all(|it| it.1[*at].is_some());
    let mut shared: Vec<usize> = (0..reference.len()).filter(is_shared).collect();
    // Unrelated texts share a few words by chance.
    if 4 * shared.len() < reference.len() {
        shared.clear();
    }
    let (mut runs, mut equal, mut last) = (Vec::<Run>::new(), String::new(), None::<usize>);
    for at in shared.into_iter().chain([reference.len()]) {
        let between = texts.iter().map(|text| {
            let (words, matches) = text.as_ref()?;
            let from = last.and_then(|it| matches[it]).map_or(0, |it| it + 1);
            Some(words[from..matches[at]?].concat())
        });
        let between: Vec<Option<String>> = between.collect();
        let differs = between.iter().flatten().any(|it| !it.is_empty());
        if differs || at == reference.len() {
            let equal = std::mem::take(&mut equal);
            match runs.last_mut() {
                Some(previous) if previous.touches(&equal, &between) => {
                    previous.join(&equal, &between)
                }
                _ => {
                    let cells = texts.iter().map(|it| it.as_ref().map(|_| equal.clone()));
                    runs.extend((!equal.is_empty()).then(|| Run::new(cells.collect())));
                    runs.extend(differs.then(|| Run::new(between)));
                }
            }
        }
        equal += reference.get(at).unwrap_or(&"");
        last = Some(at);
    }
    runs
}
