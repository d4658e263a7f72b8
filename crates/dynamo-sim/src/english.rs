//! Lists, plurals, capitals and numbers, as the sentences of all crates write them.

use std::fmt::Display;

/// `a`, `a and b`, `a, b and c`
pub fn listed(parts: &[impl Display]) -> String {
    joined_by("and", parts.iter().map(ToString::to_string).collect())
}

/// `a`, `a or b`, `a, b or c`
pub fn alternatives(parts: &[impl Display]) -> String {
    joined_by("or", parts.iter().map(ToString::to_string).collect())
}

fn joined_by(conjunction: &str, parts: Vec<String>) -> String {
    match parts.as_slice() {
        [others @ .., last] if !others.is_empty() => {
            format!("{} {conjunction} {last}", others.join(", "))
        }
        _ => parts.concat(),
    }
}

/// The words that agree with a count, such as `is` or `are`.
pub fn form<'a>(count: impl TryInto<u64>, one: &'a str, several: &'a str) -> &'a str {
    if count.try_into().is_ok_and(|count| count == 1) { one } else { several }
}

/// `1 key`, `2 keys`
pub fn counted(count: impl TryInto<u64> + Display + Copy, noun: &str) -> String {
    format!("{count} {noun}{}", form(count, "", "s"))
}

/// `no keys`, `1 key`, `2 keys`
pub fn counted_or_no(count: impl TryInto<u64> + Display + Copy, noun: &str) -> String {
    match count.try_into() {
        Ok(0) => format!("no {noun}s"),
        _ => counted(count, noun),
    }
}

/// `1 entry`, `2 entries`
pub fn counted_as(count: impl TryInto<u64> + Display + Copy, one: &str, several: &str) -> String {
    format!("{count} {}", form(count, one, several))
}

/// A clause as the start of a sentence. It must not start with a name, such as `n3`.
pub fn capitalized(clause: &str) -> String {
    let mut sentence = clause.to_string();
    if let Some(first) = sentence.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    sentence
}

/// `12,345`
pub fn thousands(number: impl Into<u64>) -> String {
    match number.into() {
        number @ 0..1_000 => number.to_string(),
        number => format!("{},{:03}", thousands(number / 1_000), number % 1_000),
    }
}

/// `1st`, `2nd`, `11th`
pub fn ordinal(number: usize) -> String {
    let suffix = match (number % 10, number % 100) {
        (_, 11..=13) => "th",
        (1, _) => "st",
        (2, _) => "nd",
        (3, _) => "rd",
        _ => "th",
    };
    format!("{number}{suffix}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_has_its_conjunction_before_the_last_part() {
        assert_eq!(
            [0, 1, 2, 3].map(|n| listed(&[1, 2, 3][..n])),
            ["", "1", "1 and 2", "1, 2 and 3"]
        );
        assert_eq!(alternatives(&["a", "b", "c"]), "a, b or c");
    }

    #[test]
    fn only_one_is_singular() {
        assert_eq!(
            [-1, 0, 1, 2].map(|n| counted(n, "key")),
            ["-1 keys", "0 keys", "1 key", "2 keys"]
        );
        assert_eq!([0, 1].map(|n| counted_or_no(n, "key")), ["no keys", "1 key"]);
        assert_eq!(counted_as(2, "entry", "entries"), "2 entries");
    }

    #[test]
    fn numbers_are_grouped_and_ranked() {
        assert_eq!([999_u32, 1_000, 12_003_045].map(thousands), ["999", "1,000", "12,003,045"]);
        assert_eq!(
            [1, 2, 3, 4, 12, 21, 111].map(ordinal).join(" "),
            "1st 2nd 3rd 4th 12th 21st 111th"
        );
    }

    #[test]
    fn only_an_ascii_letter_is_capitalized() {
        assert_eq!(["the hint", "“a”", ""].map(capitalized), ["The hint", "“a”", ""]);
    }
}
