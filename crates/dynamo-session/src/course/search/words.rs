//! Splits a text into words, and reduces each to a form that its inflections share.

use std::ops::Range;

/// Words of a question that say nothing about its subject.
pub(crate) const FILLERS: &str = "\
    a about am an and any are as at be because been between but by can could d define definition \
    did difference do does doesn don during exactly explain explained explanation for from had \
    happen happened happens has have how i if in into is isn it its just ll m me mean meaning \
    means much my need needed needs not of on or our please re really s should so t tell than \
    that the their them then there these they thing things this those to us use used uses using \
    ve versus vs was we were what whats when where whether which while who why will with work \
    works would you your";

/// Each round removes at most one ending: of a plural, of a verb, a silent e, and of a derivation.
const ENDINGS: [&[&str]; 4] =
    [&["s"], &["ing", "ed"], &["e"], &["iation", "ion", "or", "ur", "ly"]];

/// A shorter stem would be shared by unrelated words.
const SHORTEST_STEM: usize = 3;

/// A word or a number.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Word {
    /// In lower case.
    pub text: String,
    pub stem: String,
    pub is_filler: bool,
    /// Where it stands in its text.
    pub range: Range<usize>,
}

impl Word {
    pub(crate) fn new(written: &str, range: Range<usize>) -> Word {
        let text = written.to_lowercase();
        let is_filler = FILLERS.split(' ').any(|filler| filler == text);
        Word { stem: stem(&text), text, is_filler, range }
    }

    pub(crate) fn is_number(&self) -> bool {
        self.text.starts_with(|letter: char| letter.is_ascii_digit())
    }
}

/// The words of a text. "99.9", "1,000" and "3, 2, 2" are one number each.
pub(crate) fn split(text: &str) -> Vec<Word> {
    let mut words: Vec<Word> = Vec::new();
    for range in ranges(text) {
        let word = Word::new(&text[range.clone()], range);
        if let Some(last) = words.last_mut()
            && last.is_number()
            && word.is_number()
            && let Some(joint) = joint(&text[last.range.end..word.range.start], &word.text)
        {
            let joined = format!("{}{joint}{}", last.text, word.text);
            *last = Word::new(&joined, last.range.start..word.range.end);
        } else if word.text != "th" {
            words.push(word);
        }
    }
    words
}

/// Their stems.
pub(crate) fn stems(text: &str) -> Vec<String> {
    split(text).into_iter().map(|word| word.stem).collect()
}

/// Where the runs of letters and digits are. A unit is apart from its number, as in "300ms".
fn ranges(text: &str) -> Vec<Range<usize>> {
    let mut ranges: Vec<Range<usize>> = Vec::new();
    for (start, letter) in text.char_indices().filter(|(_, letter)| letter.is_alphanumeric()) {
        let end = start + letter.len_utf8();
        let is_unit = |last: &Range<usize>| {
            text.as_bytes()[last.start].is_ascii_digit() && !letter.is_ascii_digit()
        };
        match ranges.last_mut() {
            Some(last) if last.end == start && !is_unit(last) => last.end = end,
            _ => ranges.push(start..end),
        }
    }
    ranges
}

/// What joins two runs of digits, if what stands between them makes them one number.
fn joint(between: &str, digits: &str) -> Option<&'static str> {
    match between {
        "." => Some("."),
        "," if digits.len() == 3 => Some(""),
        _ if matches!(between.trim(), "" | "," | "/") => Some(","),
        _ => None,
    }
}

/// What "replicates", "replicated" and "replication" have in common. It need not be a word.
fn stem(word: &str) -> String {
    // British and American spelling agree.
    let word = word.replace("iz", "is");
    let word = word.replace("ability", "able").replace("isation", "ise");
    let mut stem = word.as_str();
    for endings in ENDINGS {
        let mut shorter = endings.iter().filter_map(|ending| stem.strip_suffix(ending));
        stem = shorter.find(|shorter| shorter.len() >= SHORTEST_STEM).unwrap_or(stem);
    }
    // "Dropped" doubles its last letter, and "latencies" changes it.
    match stem.as_bytes() {
        [_, _, .., before, last] if before == last && last.is_ascii_alphabetic() => {
            stem[..stem.len() - 1].into()
        }
        [_, _, .., b'y'] => format!("{}i", &stem[..stem.len() - 1]),
        _ => stem.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::stems;

    #[test]
    fn the_forms_of_a_word_have_one_stem() {
        for forms in [
            "partition partitions partitioned Partitioning",
            "latency latencies",
            "coordinator coordinates coordination",
            "fail failed failures",
            "available availability",
            "drop dropped",
            "synchronize synchronisation",
            "reconcile reconciliation",
        ] {
            let stems = stems(forms);
            assert!(stems.iter().all(|stem| *stem == stems[0]), "{stems:?}");
        }
    }

    #[test]
    fn a_number_is_one_word() {
        let expected = ["99.9", "1000", "3,2,2", "1", "2.3", "300", "ms", "n1"];
        assert_eq!(stems("99.9th; 1,000; (3, 2, 2) §1, §2.3; 300ms n1"), expected);
    }
}
