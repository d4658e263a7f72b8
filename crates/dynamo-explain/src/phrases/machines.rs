//! What is not usual about a node: its machine, its write buffer, its background work.

use dynamo_analysis::condition::has_fault;
use dynamo_sim::english;
use dynamo_sim::script::FaultKind;
use dynamo_sim::view::NodeView;

use super::fault_words::{FaultWords, SignWords};

/// Something that is not usual.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sign {
    /// What it is about.
    pub kind: SignKind,
    /// In a word or two.
    pub word: String,
    /// As the end of a sentence about the node.
    pub said: String,
}

/// What a sign is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SignKind {
    /// A fault.
    Machine,
    /// Writes that are not flushed yet.
    Buffer,
    /// The limit on background work.
    Background,
}

/// All that is not usual about a node, what hinders it first.
pub fn signs(view: &NodeView) -> Vec<Sign> {
    let mut signs = Vec::new();
    let mut add = |kind: SignKind, word: String, said: String| {
        signs.push(Sign { kind, word, said });
    };
    for sign in fault_signs(view) {
        add(SignKind::Machine, (sign.word)(view), (sign.said)(view));
    }
    if view.machine.backed_up {
        add(SignKind::Machine, "backup".into(), "its disk has a backup".into());
    }
    if !view.unflushed.is_empty() {
        let held = view.unflushed.len();
        let said =
            english::counted_as(held, "entry is not yet flushed", "entries are not yet flushed");
        add(SignKind::Buffer, format!("{held} unflushed"), said);
    }
    if let Some(slices) = view.slices {
        let said = format!(
            "background tasks are limited to {} per second",
            english::counted(slices, "slice")
        );
        add(SignKind::Background, format!("{slices} slices/s"), said);
    }
    signs
}

/// The one word for the worst fault of a machine.
pub fn worst_fault(view: &NodeView) -> Option<&'static str> {
    fault_signs(view).into_iter().find_map(|sign| sign.brief)
}

/// A fault of a running machine as a clause: `its disk is full`.
pub fn fault_clause(view: &NodeView, kind: FaultKind) -> Option<String> {
    FaultWords::of(kind, None).sign.map(|sign| (sign.said)(view))
}

/// The signs of a machine's faults, the worst first.
fn fault_signs(view: &NodeView) -> Vec<SignWords> {
    let faults = FaultKind::ALL.into_iter().filter(|kind| has_fault(view, *kind));
    let mut signs = Vec::from_iter(faults.filter_map(|kind| FaultWords::of(kind, None).sign));
    signs.sort_by_key(|sign| sign.rank);
    signs
}

#[cfg(test)]
mod tests {

    use dynamo_core::NodeId;
    use dynamo_sim::{Moment, Run, Time};

    use super::*;

    fn words(script: &str, millis: u64) -> String {
        let run = Run::new(script.parse().expect("a script"));
        let view = run.view_at(Moment::at(Time(millis * 1_000)));
        let words = signs(&view.nodes[&NodeId(1)]).into_iter().map(|sign| sign.word);
        words.collect::<Vec<String>>().join(", ").to_string()
    }

    #[test]
    fn everything_that_befalls_a_machine_is_seen_and_ends() {
        let script = "dynamo 1\nsetup nodes=3 n=3 r=2 w=2 seed=7\nat 1s pause n1\nat 1s slow n1 10\n\
            at 1s fill n1\nat 1s clock n1 +2s\nat 1s snapshot n1\nat 2s resume n1\n\
            at 2s slow n1 1\nat 2s free n1\nat 2s clock n1 0s\nuntil 4s\n";
        assert_eq!(words(script, 500), "");
        assert_eq!(words(script, 1_500), "paused, slow ×10, disk full, clock +2s, backup");
        assert_eq!(words(script, 3_000), "backup");
    }

    #[test]
    fn what_only_a_buffer_holds_is_counted_until_it_is_stored() {
        let script = "dynamo 1\nsetup nodes=3 n=3 r=2 w=2 seed=7 engine=buffered flush-every=1s\n\
            at 100ms c1.1 put cart \"a\" via n1\nuntil 4s\n";
        assert_eq!(words(script, 300), "1 unflushed");
        assert_eq!(words(script, 3_000), "");
    }
}
