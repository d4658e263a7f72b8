//! Vector clocks as people write them: `[n1:2, n2:1]`, the paper's `([Sx, 2], [Sy, 1])`,
//! `{A=2, B=1}`, or only the counters, as in `(2, 1, 0)`. A text that fits no form is rejected.

use dynamo_sim::script::half_width;

const MOST: usize = 64;
const OPENING: [char; 8] = ['[', '(', '{', '<', '⟨', '〈', '「', '【'];
const CLOSING: [char; 8] = [']', ')', '}', '>', '⟩', '〉', '」', '】'];
const COMMAS: [char; 4] = [',', ';', '|', '、'];
/// What may stand between a node and its counter in place of a colon.
const LINKS: [&str; 5] = ["->", "=>", "=", "→", "↦"];
const QUOTES: [char; 6] = ['"', '“', '”', '\'', '‘', '’'];
const FORMS: &str = "Write a clock as [n1:2, n2:1], ([Sx, 2], [Sy, 1]) or [2, 1].";

/// The names and counters of a clock.
pub type Entries = Vec<(String, u64)>;

/// A node or a counter, with the punctuation around it.
#[derive(Clone, Copy)]
struct Word<'a> {
    before: &'a str,
    text: &'a str,
    after: &'a str,
}

impl Word<'_> {
    fn is_name(&self) -> bool {
        self.text.starts_with(char::is_alphabetic)
    }

    /// Its start, for a name or an error.
    fn short(&self) -> String {
        self.text.chars().take(MOST).collect()
    }

    fn counter(&self) -> Result<u64, String> {
        self.text.parse().map_err(|_| {
            format!("“{}” is not a counter. Use whole numbers from 0. {FORMS}", self.short())
        })
    }
}

/// A clock with colons for all links, and without a label as in `D3([Sx, 2])` or `VC(a) = [1, 0]`.
fn normalized(typed: &str) -> String {
    let typed = &*half_width(typed);
    // Voldemort prints a time after the brackets, which has no part in the order.
    let stamped = typed.rsplit_once("ts:").filter(|(clock, time)| {
        clock.trim_end().ends_with(CLOSING) && time.trim().parse::<u64>().is_ok()
    });
    let typed = stamped.map_or(typed, |(clock, _)| clock);
    let typed = LINKS.iter().fold(typed.to_string(), |text, link| text.replace(link, ":"));
    let after_colon = typed.split_once(':').filter(|it| it.1.trim_start().starts_with(OPENING));
    let (label, rest) =
        after_colon.unwrap_or_else(|| typed.split_at(typed.find(OPENING).unwrap_or(0)));
    let is_word = label.trim().starts_with(char::is_alphabetic) && !label.contains([':', ',']);
    // The word is a node in `A(2), B(1)`, and in `n1:{1,3}`, as the page writes an entry with gaps.
    let first = rest.trim().trim_start_matches(OPENING).split(CLOSING).next().unwrap_or_default();
    let has_gaps = after_colon.is_some() && label.starts_with('n') && rest.starts_with('{');
    if is_word && !has_gaps && first.trim().parse::<u64>().is_err() { rest.into() } else { typed }
}

fn words(typed: &str) -> Vec<Word<'_>> {
    let is_punctuation = |c: char| {
        c.is_whitespace() || c == ':' || [&OPENING[..], &CLOSING, &COMMAS].concat().contains(&c)
    };
    let (mut words, mut rest) = (Vec::new(), typed);
    while let Some(start) = rest.find(|c| !is_punctuation(c)) {
        let (before, text) = rest.split_at(start);
        let (text, later) = text.split_at(text.find(is_punctuation).unwrap_or(text.len()));
        let after = &later[..later.find(|c| !is_punctuation(c)).unwrap_or(later.len())];
        words.push(Word { before, text: text.trim_matches(QUOTES), after });
        rest = later;
    }
    words
}

/// Whether a clock is one pair of numbers in two pairs of brackets, such as `([3, 1])`.
fn is_ambiguous(words: &[Word<'_>]) -> bool {
    matches!(words, [first, second] if !first.is_name() && !second.is_name()
        && first.before.matches(OPENING).count() > 1 && !first.after.contains(':'))
}

fn has_pairs(words: &[Word<'_>]) -> bool {
    let is_paired = |word: &Word<'_>| word.is_name() || word.after.contains(':');
    words.iter().any(is_paired) || words.iter().skip(1).any(|it| it.before.contains(OPENING))
}

/// Whether a clock names its nodes, by a word or a number, or only lists counters.
pub(crate) fn has_nodes(typed: &str) -> bool {
    has_pairs(&words(&normalized(typed)))
}

/// The node and the counter in two words. A node that is a number needs a colon or brackets.
fn entry(pair: &[Word<'_>]) -> Result<(String, u64), String> {
    let first = pair[0];
    let lacks = if first.is_name() { "counter" } else { "node" };
    let wrong = || format!("“{}” has no {lacks}. {FORMS}", first.short());
    let is_split = first.after.contains(CLOSING);
    let second = pair.get(1).filter(|it| !is_split && !it.after.contains(':')).ok_or_else(wrong)?;
    let is_enclosed = first.before.contains(OPENING) && second.after.contains(CLOSING);
    match (first.is_name(), second.is_name()) {
        (true, false) => Ok((first.short(), second.counter()?)),
        (false, true) if is_enclosed => Ok((second.short(), first.counter()?)),
        (false, false) if is_enclosed || first.after.contains(':') => {
            let node: u16 = first.text.parse().map_err(|_| wrong())?;
            Ok((format!("n{node}"), second.counter()?))
        }
        _ => Err(wrong()),
    }
}

fn entries(words: &[Word<'_>], as_pairs: bool) -> Result<Entries, String> {
    let mut entries = Entries::new();
    for group in words.chunks(if as_pairs { 2 } else { 1 }) {
        let (name, counter) = match as_pairs {
            true => entry(group)?,
            false => (format!("n{}", entries.len() + 1), group[0].counter()?),
        };
        // A gap would give all later counters to the wrong nodes.
        if !as_pairs && group[0].before.matches(COMMAS).count() > entries.len().min(1) {
            return Err(format!("A counter is missing before “{counter}”. Write 0 for none."));
        } else if entries.iter().any(|it| is_same(&it.0, &name)) {
            return Err(format!("{name} occurs twice. Give each node one counter."));
        } else if entries.len() == MOST {
            return Err(format!("Enter at most {MOST} entries."));
        }
        entries.push((name, counter));
    }
    Ok(entries)
}

/// The names and counters of a clock. Counters without names belong to n1, n2 and so on.
///
/// # Errors
///
/// What to enter instead.
pub(crate) fn clock(typed: &str) -> Result<Entries, String> {
    clock_beside(typed, "")
}

/// A clock that is compared with another. `([1, 2])` is a node with its counter if the other is
/// written as such pairs, and otherwise two counters.
///
/// # Errors
///
/// What to enter instead, also if only the other clock says which nodes there are.
pub fn clock_beside(typed: &str, other: &str) -> Result<Entries, String> {
    let [typed, other] = [typed, other].map(normalized);
    let (own, other) = (words(&typed), words(&other));
    let named = entries(&other, true).ok().filter(|_| has_pairs(&other)).unwrap_or_default();
    let has_numbers = !named.is_empty() && other.iter().all(|it| !it.is_name());
    let as_pairs = has_pairs(&own) || is_ambiguous(&own) && has_numbers;
    let read = entries(&own, as_pairs)?;
    let has_position = |name: &str| (1..=MOST).any(|it| is_same(name, &format!("n{it}")));
    if as_pairs || read.is_empty() || named.iter().all(|it| has_position(&it.0)) {
        return Ok(read);
    }
    let example: Vec<String> =
        named.iter().zip(&read).map(|(node, own)| format!("{}:{}", node.0, own.1)).collect();
    Err(format!(
        "The other clock names its nodes. Name them here too, as in [{}].",
        example.join(", ")
    ))
}

/// Whether two names mean the same node.
pub fn is_same(one: &str, other: &str) -> bool {
    one.to_lowercase() == other.to_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_notations_are_read() {
        for typed in [
            "[n1:2, n2:1]",
            "([n1, 2], [n2, 1])",
            " {n1 = 2; n2 = 1} ",
            "{\"n1\": 2, \"n2\": 1}",
            "n1 -> 2 n2 -> 1",
            "⟨2, 1⟩",
            "{1:2, 2:1}",
            "[(1,2),(2,1)]",
            "1->2, 2->1",
            "D3([n1, 2], [n2, 1])",
            "V1 = [2,1]",
            "n1(2), n2(1)",
            "([2,1])",
            "[[2 1]]",
            "VC(a) = <2, 1>",
            "D1: ([n1, 2], [n2, 1])",
            "{'n1' => 2, 'n2' => 1}",
            "[(2, n1), (1, n2)]",
            "（2，1）",
            "２　１",
            "［ｎ１：２，ｎ２：１］",
            "「２、１」",
            "【n1：2；n2：1】",
            "2 | 1",
            "version(1:2, 2:1) ts:1767000000",
        ] {
            assert_eq!(clock(typed), Ok(vec![("n1".into(), 2), ("n2".into(), 1)]), "{typed}");
        }
        assert_eq!(clock("[]"), Ok(Vec::new()));
    }

    #[test]
    fn the_other_clock_decides_what_bare_numbers_mean() {
        let counters = Ok(vec![("n1".into(), 3), ("n2".into(), 1)]);
        for other in ["([2,1])", "[n2:4]", "[]", "nonsense"] {
            assert_eq!(clock_beside("([3,1])", other), counters, "{other}");
        }
        assert_eq!(clock_beside("([3,1])", "([1,1],[3,2])"), Ok(vec![("n3".into(), 1)]));
        for other in ["A:3, B:1", "{0:3, 1:1}"] {
            assert!(clock_beside("[3,1]", other).expect_err(other).contains("Name them here too"));
        }
        assert_eq!(clock_beside("[]", "A:1"), Ok(Vec::new()));
    }

    #[test]
    fn an_error_names_the_wrong_part() {
        for (typed, start) in [
            ("[n1:2, n2]", "“n2” has no counter"),
            ("a b:1", "“a” has no counter"),
            ("a:1, 2", "“2” has no node"),
            ("a:-1", "“-1” is not a counter"),
            ("1.5, 2", "“1.5” is not a counter"),
            ("a:1, A:2", "A occurs twice"),
            ("[[1,2,3],[4,5,6]]", "“1” has no node"),
            ("[3][1]", "“3” has no node"),
            ("2:1:0:3", "“2” has no node"),
            ("a:1, 2, 3", "“2” has no node"),
            ("n1:{1,2,3}", "“2” has no node"),
            ("[A, B] = [1, 2]", "“A” has no counter"),
            ("[1,,2]", "A counter is missing before “2”"),
            (&"1 ".repeat(65), "Enter at most 64"),
        ] {
            assert!(clock(typed).expect_err(typed).starts_with(start), "{typed}");
        }
    }
}
