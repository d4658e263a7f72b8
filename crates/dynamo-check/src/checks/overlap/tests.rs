use dynamo_sim::Run;

use super::*;

/// Pretends that every get of a script finds nothing, and asserts that no put which it had to find
/// is ruled out. Returns how many puts each get leaves to be judged.
fn candidates_of_gets(text: &str) -> Vec<usize> {
    let text = format!("dynamo 1\nsetup textbook {}", text.replace(';', "\n"));
    let run = Run::new(text.parse().expect("a script"));
    let mut known = Known::new(&run.script().setup);
    let mut groups = MissedPuts::default();
    let mut counts = Vec::new();
    for (id, record) in run.trace().iter() {
        known.see(id, record);
        groups.see(id, &known);
        let TraceEvent::OperationEnded { request, ended: Ended::Found { .. } } = &record.event
        else {
            continue;
        };
        let get = known.oracle.operation(*request).expect("a get");
        let heard = heard(get, &known);
        let missed = known.oracle.puts.missing_set(&Set::new(), &get.key);
        let candidates = groups.candidates(&missed, get, heard, &known);
        for put in known.oracle.puts.list(&missed, &get.key) {
            assert!(candidates.contains(&put) || !is_promised(put, get, heard, &known), "{text}");
        }
        counts.push(candidates.len());
    }
    counts
}

/// Three nodes, of which n1 is cut off.
const PARTITIONED: &str = "nodes=3 r=1 w=1 sloppy=off read-repair=off; partition n1 from n2 n3";

#[test]
fn reads_during_a_partition_judge_each_missed_put_once() {
    let steps = "; c1 put k v via n1; c2 get k via n2".repeat(70);
    assert_eq!(candidates_of_gets(&format!("{PARTITIONED}{steps}")), [1; 70]);
}

#[test]
fn a_larger_read_quorum_judges_a_put_again() {
    let steps = "c1 put k v via n1; c2 get k via n2; c2 get k via n2; heal; c2 get k via n2 r=3";
    assert_eq!(candidates_of_gets(&format!("{PARTITIONED}; {steps}")), [1, 0, 1]);
}

#[test]
fn a_put_that_gains_replicas_is_judged_again() {
    let text = "nodes=3 r=1 w=1 sloppy=off read-repair=off; hold n1 from n2 n3; c1 put k v via n1; \
                c2 get k via n2; c2 get k via n2; heal; c2 get k via n2";
    assert_eq!(candidates_of_gets(text), [1, 0, 1]);
}
