use dynamo_sim::Run;

use super::*;

/// The first rule that a script breaks. With `is_wrong`, every read returns what the first one did.
fn broken_rule(text: &str, is_wrong: bool) -> Option<Rule> {
    let text = format!("dynamo 1\nsetup nodes=5 latency=constant-4ms {}", text.replace(';', "\n"));
    let run = Run::new(text.parse().expect("a script"));
    let (mut history, mut first) = (ClientHistory::new(&run.script().setup), None);
    run.trace().iter().find_map(|(_, record)| {
        let mut record = record.clone();
        if let TraceEvent::OperationEnded { ended: ended @ Ended::Found { .. }, .. } =
            &mut record.event
            && is_wrong
        {
            *ended = first.get_or_insert(ended.clone()).clone();
        }
        history.see(&record);
        history.breach.map(|it| it.rule)
    })
}

#[test]
fn a_strict_read_must_find_a_strict_write_until_a_fault_destroys_data() {
    for (setup, fault, expected) in [
        ("mode=strict", "", Some(Rule::Overlap)),
        ("mode=strict", "at 1s join n6; at 3s crash n3", Some(Rule::Overlap)),
        ("mode=strict versions=lww", "", Some(Rule::Overlap)),
        ("mode=strict r=1", "", None),
        ("mode=strict", "at 3s wipe n3", None),
        ("mode=strict engine=buffered", "at 3s crash n3", None),
        ("mode=sloppy", "at 1s crash n3", None),
    ] {
        let text = format!(
            "{setup}; at 0s c2 get k via n1; {fault}; at 2s c1 put k v via n1; at 4s c2 get k via n1"
        );
        assert_eq!(broken_rule(&text, false), None, "{text}");
        assert_eq!(broken_rule(&text, true), expected, "{text}");
    }
}

#[test]
fn a_deleted_value_does_not_return_even_after_its_tombstone_is_collected() {
    for time in ["3s", "100s"] {
        let text = format!(
            "mode=strict; at 0s c1 put k v; at 1s c1 get k; at 2s c1 delete k; at {time} c2 get k"
        );
        assert_eq!(broken_rule(&text, false), None);
        assert_eq!(broken_rule(&text, true), Some(Rule::NoReturn));
    }
}
