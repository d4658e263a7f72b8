//! Vector clocks as people write them: `[n1:2, n2:1]`, the paper's `([Sx, 2], [Sy, 1])`,
//! `{A=2, B=1}`, or only the counters, as in `(2, 1, 0)`.

const MOST: usize = 64;
const OPENING: [char; 5] = ['[', '(', '{', '<', '⟨'];
const EXAMPLE: &str = "Enter nodes with their counters, such as [n1:2, n2:1].";

/// The start of a word, for an error.
fn text(word: &str) -> String {
    word.chars().take(MOST).collect()
}

/// A clock without a label before it, as in `D3([Sx, 2])` or `V1 = [1, 0]`.
fn unlabelled(typed: &str) -> &str {
    let (label, rest) = typed.split_at(typed.find(OPENING).unwrap_or(0));
    let label = label.trim().trim_end_matches([' ', '=', ':']);
    let is_word = label.starts_with(char::is_alphabetic) && !label.contains([':', '=', ',']);
    // In `A(2), B(1)` the word is a node.
    let first = rest.trim_start_matches(OPENING).split([')', ']', '}']).next().unwrap_or_default();
    if is_word && first.trim().parse::<u64>().is_err() { rest } else { typed }
}

/// Whether a clock names its nodes, by a word or a number, or only lists counters.
pub(crate) fn has_nodes(typed: &str) -> bool {
    let typed = unlabelled(typed);
    typed.contains(|it: char| it.is_alphabetic() || ":=→".contains(it))
        || typed.contains("->")
        || typed.matches(OPENING).count() > 1
}

/// The names and counters of a clock. Counters without names belong to n1, n2 and so on.
///
/// # Errors
///
/// What to enter instead.
pub fn clock(typed: &str) -> Result<Vec<(String, u64)>, String> {
    let is_separator = |it: char| it.is_whitespace() || "[](){}<>⟨⟩,;:=→\"“”".contains(it);
    let typed = unlabelled(typed).replace("->", ":");
    let words: Vec<&str> = typed.split(is_separator).filter(|it| !it.is_empty()).collect();
    let is_name = |word: &str| word.starts_with(char::is_alphabetic);
    let counter = |word: &str| {
        let wrong = |_| format!("“{}” is not a counter. Enter a whole number from 0.", text(word));
        word.parse::<u64>().map_err(wrong)
    };
    let mut entries: Vec<(String, u64)> = Vec::new();
    if has_nodes(&typed) {
        for pair in words.chunks(2) {
            let name = match (pair[0].parse::<u16>(), pair) {
                (Ok(number), [_, _]) => format!("n{number}"),
                _ => text(pair[0]),
            };
            match pair {
                _ if !is_name(&name) => return Err(format!("“{name}” has no node. {EXAMPLE}")),
                _ if entries.iter().any(|it| is_same(&it.0, &name)) => {
                    return Err(format!("{name} occurs twice. Give each node one counter."));
                }
                [_, count] if !is_name(count) => entries.push((name, counter(count)?)),
                _ => return Err(format!("“{name}” has no counter. {EXAMPLE}")),
            }
        }
    } else {
        for (word, node) in words.into_iter().zip(1..) {
            entries.push((format!("n{node}"), counter(word)?));
        }
    }
    match entries.len() {
        ..=MOST => Ok(entries),
        _ => Err(format!("Enter at most {MOST} entries.")),
    }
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
        ] {
            assert_eq!(clock(typed), Ok(vec![("n1".into(), 2), ("n2".into(), 1)]), "{typed}");
        }
        assert_eq!(clock("[]"), Ok(Vec::new()));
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
            (&"1 ".repeat(65), "Enter at most 64"),
        ] {
            assert!(clock(typed).expect_err(typed).starts_with(start), "{typed}");
        }
    }
}
