//! Texts for the search for a counterexample.

use dynamo_core::Quorum;
use dynamo_lab::Goal;
use dynamo_sim::swarm::FaultKind;
use dynamo_words as say;

/// The allowed faults and the number of runs, shown while these settings are folded away.
pub fn means(troubles: &[FaultKind], bound: &str) -> String {
    let names = FaultKind::ALL.iter().filter(|it| troubles.contains(it)).map(|it| trouble(*it).0);
    let names: Vec<_> = names.collect();
    let names =
        if names.is_empty() { say::search::NO_TROUBLES.to_string() } else { names.join(", ") };
    let bound: String = bound.trim().chars().take(12).collect();
    say::search::means(super::capital(&names.to_ascii_lowercase()), bound)
}

/// The maximum number of runs in a search.
pub const MOST: u32 = 100_000;

/// The name of a goal, and what it means.
pub fn goal(goal: Goal) -> (&'static str, &'static str) {
    match goal {
        Goal::StaleRead => (say::goal::STALE_READ, say::goal::STALE_READ_ABOUT),
        Goal::ThreeSiblings => (say::goal::THREE_SIBLINGS, say::goal::THREE_SIBLINGS_ABOUT),
        Goal::LostWrite => (say::goal::LOST_WRITE, say::goal::LOST_WRITE_ABOUT),
        Goal::LostHint => (say::goal::LOST_HINT, say::goal::LOST_HINT_ABOUT),
        Goal::ResurrectedValue => (say::goal::RISEN_VALUE, say::goal::RISEN_VALUE_ABOUT),
    }
}

/// The name of a kind of fault, and what it does.
pub fn trouble(trouble: FaultKind) -> (&'static str, &'static str) {
    match trouble {
        FaultKind::Crashes => (say::trouble::CRASHES, say::trouble::CRASHES_ABOUT),
        FaultKind::Links => (say::trouble::LINKS, say::trouble::LINKS_ABOUT),
        FaultKind::Messages => (say::trouble::MESSAGES, say::trouble::MESSAGES_ABOUT),
        FaultKind::Machines => (say::trouble::MACHINES, say::trouble::MACHINES_ABOUT),
        FaultKind::Disks => (say::trouble::DISKS, say::trouble::DISKS_ABOUT),
    }
}

/// Says why no run can reach the goal with this quorum.
pub fn void(quorum: Quorum) -> String {
    let (n, r, w) = quorum.into();
    say::search::nothing_to_find(r + w, n)
}

/// A number with its thousands separated.
pub fn thousands(number: u32) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => {
            format!("{}{}{:03}", thousands(number / 1_000), say::number::THOUSANDS, number % 1_000)
        }
    }
}

/// Says how far a search has come.
pub fn progress(tried: u32, bound: u32, rate: u32) -> String {
    let (tried, bound, rate) = (thousands(tried), thousands(bound), thousands(rate));
    say::search::progress(tried, bound, rate)
}

/// Says that no run was found.
pub fn not_found(bound: u32) -> String {
    say::search::not_found(worlds(bound))
}

/// Says that a search was stopped.
pub fn stopped(tried: u32) -> String {
    say::search::stopped(worlds(tried))
}

fn worlds(count: u32) -> String {
    if count == 1 {
        say::number::ONE_WORLD.to_string()
    } else {
        say::number::worlds(thousands(count))
    }
}

/// Says that a run was found and opened.
pub fn found(tried: u32) -> String {
    say::search::found(thousands(tried + 1))
}

/// The title of a found run, as a comment of its script.
pub fn title(sought: Goal) -> String {
    format!("# {}", say::search::title(goal(sought).0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_search_says_is_exact() {
        assert_eq!(progress(0, 100_000, 1_234), "0 of 100,000 runs, 1,234 per second");
        assert_eq!(
            not_found(1_000),
            "Not found in 1,000 runs. It may still be possible: try more runs or more faults."
        );
        assert_eq!(stopped(1), "Stopped after 1 run: not found.");
    }
}
