//! Texts for the comparison of two runs.

/// The heading of the commands that only one run has.
pub(crate) fn only(name: &str) -> String {
    format!("Only in “{name}”")
}

/// Says how many differences are not listed.
pub(crate) fn more(left_out: usize) -> String {
    format!("and {left_out} more")
}

/// The label of a button that goes to the moment since which a counter differs.
pub(crate) fn since(difference: &str, moment: &str) -> String {
    format!("{difference}: go to {moment}, where the runs diverge")
}

/// The difference of two counters.
pub(crate) fn difference(first: u64, second: u64) -> String {
    match second.cmp(&first) {
        std::cmp::Ordering::Equal => "=".to_string(),
        std::cmp::Ordering::Greater => format!("+{}", second - first),
        std::cmp::Ordering::Less => format!("−{}", first - second),
    }
}
