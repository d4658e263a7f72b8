//! The figures say who is affected, and what each share is a share of.

use dynamo_lab::health::figures::{Figures, RowRank, verdict};
use dynamo_lab::health::{Timeline, interval_for};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Run, TraceEvent};
use dynamo_testkit::run;

const CENTRES: &str = "nodes=3 mode=strict zones=\"east: n1, west: n2, south: n3\" \
                       client-zones=\"east: c1 c4, west: c2, south: c3\"";

fn play(setup: &str, lines: &str) -> Run {
    run(&format!("dynamo 1\nsetup {setup}\n{lines}\nuntil 4s\n"))
}

fn timeline(run: &Run) -> (String, Timeline) {
    let end = run.script().horizon();
    (String::new(), Timeline::of(run, end, interval_for(end)))
}

/// The failed requests of some clients and all their requests, counted in the trace.
fn failures(run: &Run, clients: &[u16]) -> String {
    let (mut failed, mut all) = (0, 0);
    for (_, record) in run.trace().iter() {
        if let TraceEvent::OperationEnded { request, ended } = &record.event
            && clients.contains(&request.client.0)
        {
            all += 1;
            failed += usize::from(matches!(ended, Ended::Failed(_) | Ended::Unknown(_)));
        }
    }
    format!("{failed} of {all}")
}

#[test]
fn failures_are_counted_for_the_data_centre_of_their_client() {
    let cut_off =
        play(CENTRES, "at 0s isolate zone west\nat 0s workload clients=4 rate=60 length=3s");
    let runs = [timeline(&cut_off)];
    let lines = Figures::of(&runs).lines();
    let all = failures(&cut_off, &[1, 2, 3, 4]);
    assert!(
        lines[0].starts_with("Failed requests, of all requests: 2")
            && lines[0].ends_with(&format!("({all})")),
        "{lines:?}"
    );
    let west = format!("  west: 100% ({})", failures(&cut_off, &[2]));
    assert_eq!(
        lines[1..5],
        ["  east: none", &west, "  south: none", "Stale reads, of reads of written keys: none"]
    );
    assert!(verdict(&runs[0].1, 1).ends_with("% of requests failed, all from west"));
}

#[test]
fn without_data_centres_the_most_affected_clients_are_named_and_the_parts_add_up() {
    let cut_off = play(
        "nodes=3",
        "at 0s cut c7 c9 from n1 n2 n3\nat 0s workload clients=12 rate=100 length=3s",
    );
    let figures = Figures::of(&[timeline(&cut_off)]);
    let parts = figures.rows[1..].iter().take_while(|row| row.rank == RowRank::Part);
    let parts: Vec<_> =
        parts.map(|row| (row.label.as_str(), row.cells[0].detail.clone())).collect();
    let [c7, c9] = [7, 9].map(|client| failures(&cut_off, &[client]));
    assert_eq!(
        parts,
        [("c1", String::new()), ("c7", c7), ("c9", c9), ("other clients", String::new())]
    );
}

#[test]
fn too_few_samples_give_an_upper_bound_in_every_run_and_say_so() {
    let [few, many] = [20, 300].map(|rate| {
        timeline(&play("nodes=3", &format!("at 0s workload rate={rate} reads=1 length=3s")))
    });
    let bounds = |runs: &[(String, Timeline)]| {
        let figures = Figures::of(runs);
        let reads = figures.rows.iter().find(|row| row.label == "Read latency").expect("a row");
        assert!(
            reads.cells.iter().all(|cell| !cell.value.starts_with('≤')),
            "the medians are known"
        );
        let count = reads.cells.iter().filter(|cell| cell.detail.starts_with('≤')).count();
        (count, figures.notes.iter().any(|note| note.contains("under 500 samples")))
    };
    assert_eq!(bounds(&[many.clone(), many.clone()]), (0, false));
    let note = &Figures::of(&[few.clone(), many.clone()]).notes[0];
    let counts = [&few, &many].map(|(_, timeline)| timeline.total.requests());
    assert!(
        note.starts_with(&format!("{} and {} requests in all", counts[0], counts[1])),
        "{note}"
    );
    assert_eq!(bounds(&[many, few.clone()]), (2, true));
    assert_eq!(bounds(&[few]), (1, true));
}

#[test]
fn the_last_write_loses_others_across_a_partition_and_siblings_lose_none() {
    let lost = |versions: &str| {
        let lines = "at 0s workload clients=2 rate=80 reads=0.9 keys=5 length=3s\n\
                     at 1s cut n1 n2 n5 c1 from n3 n4 c2\nat 2500ms heal";
        timeline(&play(&format!("nodes=5 versions={versions}"), lines)).1.lost_writes.count
    };
    assert_eq!(lost("dotted"), 0);
    assert!(lost("lww") > 0);
}
