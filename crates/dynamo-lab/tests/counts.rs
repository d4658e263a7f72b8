//! Siblings per read, resurrected values and keys moved.

use dynamo_core::{Fact, Key};
use dynamo_lab::measure::{Measure, measure};
use dynamo_lab::picture::picture;
use dynamo_lab::questions::Shows;
use dynamo_lab::result::CellResult;
use dynamo_sim::{Run, TraceEvent};
use dynamo_testkit::script;

fn values(text: &str, of: Measure) -> Vec<u64> {
    let samples = measure(&script(text)).into_iter().filter(|it| it.measure == of);
    samples.map(|it| it.value.expect("a count")).collect()
}

const CONFLICT: &str = "nodes=3
at 0s c3 get cart
at 1s c1 put cart milk
at 1s c2 put cart tea
at 2s c3 get cart
at 3s c3 put cart both
at 4s c3 get cart
until 5s
";

#[test]
fn each_read_that_finds_a_version_counts_its_siblings() {
    assert_eq!(values(CONFLICT, Measure::Siblings), [2, 1]);
    let results = [CellResult::of_run(&script(CONFLICT))];
    let chart = picture(Shows::Mean(Measure::Siblings), &results, &[]).chart;
    assert_eq!((chart.lines[0].marks[0].y, chart.y.to), (1.5, 4.0));
}

#[test]
fn a_chart_says_what_the_script_lacks_for_its_metric() {
    let results = [CellResult::of_run(&script(CONFLICT))];
    let note = |measure| picture(Shows::Mean(measure), &results, &[]).failed;
    assert_eq!(note(Measure::Siblings), None);
    assert!(note(Measure::Resurrected).is_some_and(|it| it.contains("deletes=0.2")));
    assert!(note(Measure::Moved).is_some_and(|it| it.contains("Add a join")));
}

const OLD_BACKUP: &str = "nodes=3 r=3 tombstone-life=2s
at 0s c1 put cart milk
at 1s snapshot n1
at 2s c1 delete cart
at 20s restore n1
at 20s restart n1
at 21s c2 get cart
at 22s c3 get cart
until 23s
";

#[test]
fn an_old_backup_resurrects_a_value_only_after_its_tombstone_is_collected() {
    assert_eq!(values(OLD_BACKUP, Measure::Resurrected), [1], "once, although two reads return it");
    assert_eq!(values(&OLD_BACKUP.replace("life=2s", "life=60s"), Measure::Resurrected), [0]);
    let samples = measure(&script(OLD_BACKUP));
    let event = |of| samples.iter().find(|it| it.measure == of).map(|it| it.event);
    assert_eq!(event(Measure::Resurrected), event(Measure::Get), "the first read is the example");
}

#[test]
fn a_stale_read_of_a_deleted_value_is_not_a_resurrection() {
    let text = "nodes=3 r=1 w=1 latency=constant-1ms latencies=\"write: constant-50ms\"
at 0s c1 put cart milk via n1
at 1s c1 delete cart via n1
at 1010ms c2 get cart via n2
until 2s
";
    assert_eq!(values(text, Measure::StaleRead).len(), 1);
    assert_eq!(values(text, Measure::Resurrected), [0]);
}

#[test]
fn a_deleting_workload_resurrects_nothing_in_a_healthy_cluster() {
    let text = "nodes=5 tombstone-life=1s\nat 0s workload keys=30 deletes=0.5 length=20s\n";
    assert_eq!(values(text, Measure::Resurrected), [0]);
}

fn moved(commands: &str) -> (Vec<u64>, Run) {
    let puts: String = (1..=40).map(|key| format!("at 0s c1 put k{key} v\n")).collect();
    let text = format!("nodes=5\n{puts}{commands}\nuntil 90s\n");
    (values(&text, Measure::Moved), Run::new(script(&text)))
}

#[test]
fn a_join_moves_as_many_keys_as_the_old_replicas_drop() {
    let (moved, run) = moved("at 1s join n6");
    let dropped = run.trace().iter().filter(|(_, record)| {
        matches!(record.event, TraceEvent::Noted { fact: Fact::ReplicaDropped { .. }, .. })
    });
    assert_eq!(moved, [dropped.count() as u64]);
    assert!((10..30).contains(&moved[0]), "about half of 40 keys: {moved:?}");
}

#[test]
fn a_removal_and_a_wipe_move_the_keys_of_that_node_and_an_outage_moves_none() {
    let (_, healthy) = moved("");
    let on_n2 = healthy.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::Noted { fact: Fact::Coordinates { key, replicas, .. }, .. } => {
            replicas.iter().any(|it| it.node.0 == 2).then_some(key.clone())
        }
        _ => None,
    });
    let on_n2 = on_n2.collect::<std::collections::BTreeSet<Key>>().len() as u64;
    assert_eq!(moved("at 1s wipe n2\nat 2s restart n2").0, [on_n2]);
    assert!(moved("at 1s crash n2\nat 2s remove n2").0[0] >= on_n2);
    assert_eq!(moved("at 0s crash n2\nat 5s restart n2").0, [0; 0]);
}

#[test]
fn deletes_can_vary_although_the_workload_does_not_mention_them() {
    let template = script("nodes=3\nat 0s workload length=1s\nuntil 2s\n");
    let axes = ["deletes=0,0.2".parse().unwrap()];
    let cells = dynamo_lab::experiment::Experiment::new(&template, &axes).unwrap().cells;
    let has_deletes = cells.iter().map(|cell| cell.script.to_string().contains("deletes=0.2"));
    assert_eq!(has_deletes.collect::<Vec<_>>(), [false, true]);
}

#[test]
fn a_primary_that_was_suspected_at_the_first_write_is_no_new_replica() {
    let outage = "nodes=3 mode=strict
at 0s crash n3
at 100ms c1 put a v via n1
at 1s c1 put b v via n1
at 2s restart n3
";
    assert_eq!(values(&format!("{outage}until 30s\n"), Measure::Moved), [0; 0]);
    let wiped = format!("{outage}at 30s wipe n2\nat 31s restart n2\nuntil 60s\n");
    assert_eq!(values(&wiped, Measure::Moved), [2], "only the keys of the wiped node");
}
