//! Which steps run side by side, so that two cores stay busy.

use super::Step;

/// Steps that run one after the other.
pub type Lane = Vec<&'static Step>;

/// Phases follow each other, and the two lanes of a phase run side by side. A step needs only those
/// of an earlier phase, or earlier ones of its own lane.
pub fn phases(steps: &[&'static Step]) -> [[Lane; 2]; 3] {
    let mut steps = steps.to_vec();
    // The first lane is the longer one. It ends alone, so the steps that use every core come last.
    steps.sort_by_key(|step| matches!(step.name, "native" | "slow" | "markup" | "model"));
    let mut phases: [[Lane; 2]; 3] = Default::default();
    for step in steps {
        let (phase, lane) = match step.name {
            "tools" => (0, 0),
            // Firefox and WebKit play in real time, and their timeouts allow for a busy machine.
            "dist" | "dev" | "browsers" => (1, 1),
            // The Chromium tests use every core, and have short timeouts.
            _ if step.needs.is_some() => (2, 0),
            _ => (1, 0),
        };
        phases[phase][lane].push(step);
    }
    phases
}
