//! The checks, "Why?" and its list of events name the faults that a result depends on, and no other.

use dynamo_analysis::causality::{ChainRole, ChainStep, Question, explain};
use dynamo_check::audit::Audit;
use dynamo_check::cursor::CheckCursor;
use dynamo_check::diagnosis::{Diagnosis, diagnose};
use dynamo_check::findings;
use dynamo_check::results::confirmed_findings;
use dynamo_sim::randomness::Seed;
use dynamo_sim::sliced::at_once;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Run, TraceEvent};

use super::causes::citation;
use super::{finding, play, results};

/// The primaries of `k` are n1, n2 and n3.
const RING: &str = "nodes=6 positions=\"n1: 10, n2: 25, n3: 40, n4: 55, n5: 70, n6: 85, n7: 78\" \
                    key-positions=\"k: 5\" latency=constant-2ms anti-entropy=off hint-scan-every=60s";
const STALE: &str =
    "r=1 w=3; at 0s c1 put k a via n1; at 1s c1 put k b via n1; at 1.5s c1 get k via n3";
const WIPED: &str =
    "r=1 w=3 mode=strict; at 0s c1 put k a via n1; at 1.1s restart n3; at 1.5s c1 get k via n3";
const STRICT: &str = "mode=strict; at 1.5s c1 put k a via n1";

/// The one cause of the last response, its time, and the rest of the script.
const CASES: [(&str, &str, &str); 9] = [
    ("link n1 to n3 latency=constant-900ms", "500ms", STALE),
    ("cut n1 n4 from n3", "500ms", STALE),
    ("clog n1 n4 to n3", "500ms", STALE),
    ("lose write c1.2 n1 n3", "500ms", STALE),
    ("fill n3", "500ms", STALE),
    ("wipe n3", "1s", WIPED),
    ("cut n1 from n2 n3", "500ms", STRICT),
    ("slow n1 900", "500ms", STRICT),
    (
        "clock n1 +10s",
        "0s",
        "versions=lww; at 0s c1 put k a via n1; at 1s c1 put k b via n2; at 1.5s c1 get k via n2",
    ),
];

/// Each begins at T and ends at U. Most concern a replica of `k`.
const DECOYS: [&str; 12] = [
    "at T slow n3 2",
    "at T slow n2 2",
    "at T link n3 to n1 latency=constant-3ms",
    "at T pause n3; at U resume n3",
    "at T crash n2; at U restart n2",
    "at T wipe n2; at U restart n2",
    "at T cut n2 from n6",
    "at T cut n4 from n5",
    "at T clock n2 +1ms",
    "at T set latency=constant-3ms",
    "at T lose write c9.1 n1 n3",
    "at T join n7 via n6",
];

fn last_response(run: &Run) -> Question {
    let last =
        run.trace().iter().rfind(|it| matches!(it.1.event, TraceEvent::OperationEnded { .. }));
    Question::Event(last.expect("a response").0)
}

fn ask(run: &Run, question: &Question) -> Diagnosis {
    let mut audit = Audit::new(&run.script().setup);
    audit.follow(run.trace());
    diagnose(run, &audit, question)
}

/// The commands behind those of the events that are faults.
fn commands(run: &Run, events: &[EventId]) -> Vec<String> {
    let command = |id: &EventId| {
        let record = run.trace().get(*id)?;
        match &record.event {
            TraceEvent::CommandApplied { command, .. } => Some(command.to_string()),
            TraceEvent::NodeCrashed { .. } | TraceEvent::DiskChanged { .. } => {
                commands(run, &[record.cause?]).pop()
            }
            _ => None,
        }
    };
    let mut all: Vec<String> = events.iter().filter_map(command).collect();
    all.dedup();
    all
}

fn listed(run: &Run, steps: &[ChainStep]) -> Vec<String> {
    commands(run, &steps.iter().map(|it| it.id).collect::<Vec<_>>())
}

/// "Why?", its list of events, and the checks of a read all name exactly these commands.
fn assert_causes(run: &Run, causes: &[&str], cited: &str) {
    let (why, script) = (ask(run, &last_response(run)), run.script());
    assert_eq!(commands(run, &why.faults), causes, "{script}");
    assert_eq!(listed(run, &why.steps), causes, "{script}");
    assert_eq!(why.possible, [], "{script}");
    if script.to_string().contains(" get ") {
        for found in
            confirmed_findings(run).iter().filter(|it| ["sessions", "register"].contains(&it.check))
        {
            assert_eq!(citation(found).as_deref(), Some(cited), "{found}\n{script}");
            let blames_disk =
                ["wiped", "disk fault"].iter().any(|it| found.to_string().contains(it));
            assert_eq!(blames_disk, cited.contains("wipe"), "{found}\n{script}");
            assert!(!found.to_string().contains("n2 was wiped"), "{found}\n{script}");
        }
    }
}

#[test]
fn one_cause_is_found_among_random_decoys() {
    let mut misled = 0;
    for (cause, time, rest) in CASES {
        let last = |run: &Run| results(run).pop();
        let with = |faults: &str| play(&format!("{RING} {rest}; {faults}; until 2.5s"));
        let (good, bad) = (last(&with("")), last(&with(&format!("at {time} {cause}"))));
        assert_ne!(good, bad, "{cause}");
        let mut tested = 0;
        for seed in dynamo_seeds::seeds_with(10, &[5_521_708, 7_340_124]) {
            let decoy = |index: u32| {
                let draw = |what, limit| Seed(seed).draw(what, &(cause, index)).below(limit);
                let start = 150 + 100 * draw("time", 13);
                let text = DECOYS[draw("decoy", DECOYS.len() as u64) as usize];
                text.replace('T', &format!("{start}ms")).replace('U', &format!("{}ms", start + 5))
            };
            let decoys = |subset: u32| {
                let chosen = (0..4).filter(|index| subset >> index & 1 == 1);
                chosen.map(decoy).collect::<Vec<_>>().join("; ")
            };
            let with_cause = |subset| with(&format!("at {time} {cause}; {}", decoys(subset)));
            // Decoys are harmless if they neither cause the result nor prevent it. One that prevents
            // it may be undone by another, which then is a cause.
            let is_harmless =
                |subset| last(&with(&decoys(subset))) == good && last(&with_cause(subset)) == bad;
            let run = with_cause(0b1111);
            let names_one = || {
                let mut cited = confirmed_findings(&run).into_iter().filter_map(|it| citation(&it));
                ask(&run, &last_response(&run)).faults.len() == 1
                    && cited.all(|it| !it.contains(" and `"))
            };
            if is_harmless(0b1111) && (names_one() || (1..0b1111).all(is_harmless)) {
                assert_causes(&run, &[cause], &format!("`{cause}` at {time}"));
                let mut guesses = findings(&run).into_iter().map(|it| it.to_string());
                misled +=
                    usize::from(guesses.any(|it| it.contains("possible") && !it.contains(cause)));
                tested += 1;
            }
        }
        assert!(tested >= 5, "{cause}: {tested}");
    }
    assert!(misled >= 3, "the decoys must mislead a search of the trace: {misled}");
}

#[test]
fn causes_are_named_together_if_each_suffices_or_all_are_needed() {
    let decoys = "at 300ms slow n3 2; at 800ms cut n4 from n5; until 2.5s";
    for (rest, causes) in [
        (STALE, &["cut n1 n4 from n3", "fill n3"][..]),
        (STRICT, &["crash n2", "pause n3"]),
        (STRICT, &["crash n2", "crash n3", "cut n1 from n3"]),
    ] {
        let faults: String = causes.iter().map(|it| format!("at 500ms {it}; ")).collect();
        let run = play(&format!("{RING} {rest}; {faults}{decoys}"));
        assert_causes(&run, causes, &format!("`{}` at 500ms", causes.join("` at 500ms and `")));
    }
}

#[test]
fn a_later_fault_of_the_same_kind_is_not_blamed() {
    let wipes = "at 1s wipe n3; at 1.2s wipe n2; at 1.3s restart n2";
    assert_causes(
        &play(&format!("{RING} {WIPED}; {wipes}; until 2s")),
        &["wipe n3"],
        "`wipe n3` at 1s",
    );
    let cut = "cut n1 from n2 n3";
    let run = play(&format!("{RING} {STRICT}; at 0s {cut}; at 1s cut n4 from n5; until 3s"));
    assert_causes(&run, &[cut], "");
    assert_eq!(listed(&run, &explain(run.trace(), &last_response(&run))), [cut]);
}

#[test]
fn no_event_is_blamed_on_a_fault_without_effect() {
    let run = play(&format!(
        "{RING}; at 0s crash n3; at 0s cut n2 from c9; at 100ms c1 put k a via n1; \
         at 300ms c2 put k b via n2; at 400ms restart n3; at 500ms c1 get k; until 1.5s"
    ));
    let mut blamed = 0;
    for (id, _) in run.trace().iter() {
        let mut why = ask(&run, &Question::Event(id));
        why.steps.retain(|it| it.role != ChainRole::Outcome);
        assert!(listed(&run, &why.steps).iter().all(|it| it == "crash n3"), "{id:?}");
        blamed += why.faults.len();
    }
    assert!(blamed > 10, "{blamed}");
}

#[test]
fn beyond_the_budget_a_cause_is_only_possible() {
    // Each partition suffices, and each takes several replays to confirm.
    let cuts = "at 500ms cut n1 n4 from n3; ".repeat(200);
    let run = play(&format!("{RING} {STALE}; {cuts}until 2s"));
    let found = finding(&run, "register").to_string();
    assert!(found.contains("(possible cause: `cut n1 n4 from n3` at 500ms); "), "{found}");
    let why = ask(&run, &last_response(&run));
    // The checks propose the first of the partitions, and the chain of events the last.
    assert_eq!((why.faults.len(), &why.faults), (2, &why.possible));
}

/// Tests the causes of all results at a moment, as the page does.
pub(crate) fn confirm_all(cursor: &mut CheckCursor, run: &Run, at: Moment) {
    while let Some(test) = cursor.next_test(run, at) {
        cursor.add(at_once(async |slicer| test.replay(slicer).await));
    }
}

#[test]
fn a_cursor_replays_only_on_request_and_once_for_each_result() {
    let run = play(&format!("{RING} {WIPED}; at 1s wipe n3; until 3s"));
    let (mut cursor, end) = (CheckCursor::new(run.script()), Moment::end_of(run.known_until()));
    assert!(cursor.findings(&run, end).iter().all(|it| citation(it).is_none()));
    confirm_all(&mut cursor, &run, end);
    assert_eq!(cursor.findings(&run, end), confirmed_findings(&run));
    assert!(cursor.next_test(&run, run.previous_moment(end).expect("an event")).is_none());
}
