//! Texts for the search for a counterexample.

use dynamo_core::quorum::Quorum;
use dynamo_lab::goal::Goal;
use dynamo_sim::english;
use dynamo_sim::swarm::FaultGroup;
use strum::VariantArray;

/// The allowed faults and the number of runs, shown while these settings are folded away.
pub fn means(troubles: &[FaultGroup], bound: &str) -> String {
    let names =
        FaultGroup::VARIANTS.iter().filter(|it| troubles.contains(it)).map(|it| trouble(*it).0);
    let names: Vec<_> = names.collect();
    let names = if names.is_empty() { "No faults".to_string() } else { names.join(", ") };
    let bound: String = bound.trim().chars().take(12).collect();
    format!("{}; at most {bound} runs", english::capitalized(&names.to_ascii_lowercase()))
}

/// The maximum number of runs in a search.
pub const MOST: u32 = 100_000;

/// The name of a goal, and what it means.
pub fn goal(goal: Goal) -> (&'static str, &'static str) {
    match goal {
        Goal::StaleRead => (
            "A stale read although R + W > N",
            "A read misses a write that was acknowledged before the read began.",
        ),
        Goal::ThreeSiblings => ("Three siblings", "A read returns three concurrent versions."),
        Goal::LostWrite => (
            "An acknowledged write is lost",
            "A put succeeded, but no disk stores that version or a descendant of it.",
        ),
        Goal::LostHint => {
            ("A hint is lost", "The fallback loses its disk before the hint is delivered.")
        }
        Goal::ResurrectedValue => (
            "A deleted value reappears",
            "A delete succeeded, but a later read returns the deleted value.",
        ),
    }
}

/// The name of a kind of fault, and what it does.
pub fn trouble(trouble: FaultGroup) -> (&'static str, &'static str) {
    match trouble {
        FaultGroup::Crashes => ("Crashes", "nodes crash and restart"),
        FaultGroup::Links => {
            ("Links", "temporarily partitioned, one-way, slow, lossy or congested")
        }
        FaultGroup::Messages => ("Single messages", "lost, delayed or duplicated"),
        FaultGroup::Machines => ("Machines", "pauses, slowdowns, clock skew or full disks"),
        FaultGroup::Disks => ("Disks", "wiped, corrupted, or restored from a backup"),
    }
}

/// Says why no run can reach the goal with this quorum.
pub fn void(quorum: Quorum) -> String {
    let (n, r, w) = quorum.into();
    format!(
        "R + W = {} does not exceed N = {n}, so any read may be stale. Raise R or W under \
         “Settings” first.",
        r + w
    )
}

/// Says how far a search has come.
pub fn progress(tried: u32, bound: u32, rate: u32) -> String {
    let (tried, bound, rate) =
        (english::thousands(tried), english::thousands(bound), english::thousands(rate));
    format!("{tried} of {bound} runs, {rate} per second")
}

/// Says that no run was found.
pub fn not_found(bound: u32) -> String {
    format!(
        "Not found in {}. It may still be possible: try more runs or more faults.",
        worlds(bound)
    )
}

/// Says that a search was stopped.
pub fn stopped(tried: u32) -> String {
    format!("Stopped after {}: not found.", worlds(tried))
}

fn worlds(count: u32) -> String {
    format!("{} {}", english::thousands(count), english::form(count, "run", "runs"))
}

/// Says that a run was found and opened.
pub fn found(tried: u32) -> String {
    format!(
        "Found in run {}. Undo (Ctrl Z) returns to your own run.",
        english::thousands(tried + 1)
    )
}

/// The title of a found run, as a comment of its script.
pub fn title(sought: Goal) -> String {
    format!("# {}: a counterexample", goal(sought).0)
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
