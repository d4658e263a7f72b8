//! What a view says about who reaches whom is what the simulator then does.

use std::collections::BTreeSet;

use dynamo_core::{ClientId, Key, NodeId};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Run, Time, TraceEvent, View, reach};

/// A run with these faults and then forty puts by c1, and its state before the first put.
fn play(faults: &str) -> (Run, View) {
    let puts: String = (0..40).map(|it| format!("at {}us c1 put k v\n", 5_000_000 + it)).collect();
    let text = format!("dynamo 1\nsetup {}\n{puts}until 6s", faults.replace("; ", "\nat 1s "));
    let run = Run::new(text.parse().expect("a script"));
    let view = run.view_at(Moment::at(Time(4_999_999)));
    (run, view)
}

#[test]
fn the_entries_of_a_view_are_the_nodes_that_the_load_balancer_picks() {
    for (faults, expected) in [
        ("nodes=4; crash n1; pause n2", &[3, 4][..]),
        ("nodes=5; partition n1 n2 from n3 n4 n5", &[3, 4, 5]),
        ("nodes=5; hold n1 n2 from n3 n4 n5", &[3, 4, 5]),
        ("nodes=5; partition n1 n2 c1 from n3 n4 n5", &[1, 2]),
        ("nodes=5; partition n1 n2 from n3 n4 n5; crash n3; crash n4; crash n5", &[1, 2]),
        ("nodes=3; hold n1 to c1", &[2, 3]),
        ("nodes=3; crash n1; crash n2; pause n3", &[3]),
        // The dead node keeps each of these changes from completing.
        ("nodes=4; crash n4; leave n2", &[1, 3]),
        ("nodes=3; crash n3; join n4", &[1, 2, 4]),
        ("nodes=4; crash n4; leave n2 via n1; wipe n3; restart n3", &[1]),
        ("nodes=4 zones=\"a: n1 n2, b: n3 n4\" client-zones=\"b: c1\"; crash n3", &[4]),
    ] {
        let (run, view) = play(faults);
        let picked = run.trace().iter().filter_map(|(_, record)| match &record.event {
            TraceEvent::OperationStarted(started) => started.via,
            _ => None,
        });
        let expected: Vec<NodeId> = expected.iter().copied().map(NodeId).collect();
        assert_eq!(Vec::from_iter(picked.collect::<BTreeSet<_>>()), expected, "{faults}");
        assert_eq!(reach::entries(&view, ClientId(1)), expected, "{faults}");
    }
}

#[test]
fn a_side_has_a_quorum_if_its_puts_succeed() {
    let mut outcomes = BTreeSet::new();
    for settings in ["", "mode=strict", "mode=primaries-2", "hinted-handoff=off", "w=1 mode=strict"]
    {
        for fault in ["partition", "hold"] {
            let (run, view) = play(&format!(
                "positions=even key-positions=\"k: 10\" {settings}; {fault} c1 n1 n4 from n2 n3 n5"
            ));
            let reached = reach::reachable(&view, ClientId(1));
            let walk = reach::Walk::of(&view, &Key::new("k").expect("a key"));
            let has_quorum = walk.has_quorum(view.settings.quorum.w(), &|it| reached.contains(&it));
            let has_succeeded = run.trace().iter().any(|(_, record)| {
                matches!(record.event, TraceEvent::OperationEnded { ended: Ended::Stored, .. })
            });
            assert_eq!(has_quorum, has_succeeded, "{settings} {fault}");
            outcomes.insert(has_quorum);
        }
    }
    assert_eq!(outcomes.len(), 2);
}
