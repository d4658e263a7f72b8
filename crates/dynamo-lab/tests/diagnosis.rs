//! The root causes that "Why?" starts with.

use dynamo_analysis::causality::Question;
use dynamo_check::audit::Audit;
use dynamo_check::diagnosis::{Diagnosis, diagnose};
use dynamo_core::{Key, NodeId, RequestId, Versioning};
use dynamo_explain::notes::{Note, notes};
use dynamo_lab::goal::Goal;
use dynamo_lab::search::{CounterexampleSearch, SearchStatus};
use dynamo_sim::swarm::{FaultGroup, PutMix, script_with};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Run, Setup, Time, TraceEvent};
use dynamo_testkit::play;
use strum::VariantArray;

fn ask(run: &Run, question: &Question) -> Diagnosis {
    let mut audit = Audit::new(&run.script().setup);
    audit.follow(run.trace());
    let diagnosis = diagnose(run, &audit, question);
    assert!(diagnosis.steps.is_sorted_by(|one, other| one.id < other.id));
    assert!(diagnosis.faults.iter().all(|id| diagnosis.steps.iter().any(|it| it.id == *id)));
    diagnosis
}

fn sentences(run: &Run, question: &Question, diagnosis: &Diagnosis) -> Vec<String> {
    let moment = match question {
        Question::Event(id) => run.trace().get(*id).expect("a record").moment,
        Question::Replica { at, .. } => *at,
    };
    let version = |put: RequestId| format!("version {put}");
    let notes = notes(run.trace(), &run.view_at(moment), &diagnosis.causes, &version);
    notes.iter().map(Note::sentence).collect()
}

/// The faults and the notes, one on each line.
fn root_cause(run: &Run, question: &Question) -> String {
    let diagnosis = ask(run, question);
    let notes = sentences(run, question, &diagnosis);
    let faults =
        diagnosis.faults.iter().map(|id| match &run.trace().get(*id).expect("a record").event {
            TraceEvent::CommandApplied { command, .. } => command.to_string(),
            TraceEvent::NodeCrashed { node } => format!("crash {node}"),
            TraceEvent::DiskChanged { node, fault, .. } => format!("{fault:?} {node}"),
            other => panic!("{other:?} is not a fault"),
        });
    faults.chain(notes).collect::<Vec<_>>().join("\n")
}

fn assert_mentions(text: &str, expected: &[&str]) {
    assert!(text.starts_with(expected[0]), "{text}");
    for part in expected {
        assert!(text.contains(part), "{part} is not in:\n{text}");
    }
}

/// The root cause of the last response of a script starts with the first part and has the others.
fn last_response(script: &str, expected: &[&str]) -> String {
    let run = play(script);
    let last =
        run.trace().iter().rfind(|it| matches!(it.1.event, TraceEvent::OperationEnded { .. }));
    let text = root_cause(&run, &Question::Event(last.expect("a response").0));
    assert_mentions(&text, expected);
    text
}

const PARTITIONED: &str = "nodes=5 seed=7; at 0s c1.1 put basket milk; at 200ms c2.1 get basket; \
    at 500ms cut n1 n2 n5 from n3 n4; at 1s c2.2 put basket tea via n3";
const CUT: &str = "cut n1 n2 n5 from n3 n4";

#[test]
fn every_counterexample_starts_with_its_root_cause() {
    for setup in [Setup::default().evenly_spaced(), Setup::default()] {
        for &goal in Goal::VARIANTS {
            let troubles = goal.usual_troubles().to_vec();
            let mut search = CounterexampleSearch::new(goal, setup.clone(), troubles, 1_000);
            search.step(u32::MAX);
            let SearchStatus::Ended(Some(found)) = search.status() else { panic!("{goal:?}") };
            let (run, question) = (Run::new(found.script.clone()), Question::Event(found.event.id));
            let text = root_cause(&run, &question);
            let expected = match goal {
                Goal::StaleRead => "(fallback for",
                Goal::ResurrectedValue => "was coordinated twice",
                Goal::ThreeSiblings => "is concurrent with",
                Goal::LostWrite => "destroyed the last copy",
                Goal::LostHint => "no longer be handed off",
            };
            assert!(text.contains(expected), "{}{text}", found.script);
            let has_faults = found.script.lines.iter().any(|it| it.command.request().is_none());
            assert_eq!(!ask(&run, &question).faults.is_empty(), has_faults, "{text}");
        }
    }
}

#[test]
fn a_stale_read_names_the_partition_that_matters_and_the_fallback() {
    let script = format!("{PARTITIONED}; at 1500ms cut n5 from c3; at 2s c1.2 get basket via n1");
    let text = last_response(&script, &[CUT, "n3 and n4 (fallback for n", "quorum is sloppy"]);
    assert!(!text.contains("c3"), "{text}");
}

#[test]
fn a_stale_read_names_small_quorums() {
    last_response(
        "nodes=3 r=1 w=1; at 0s delay write c1.1 n1 n3 by 1s; at 0s c1.1 put basket milk via n1; \
         at 15ms c2.1 get basket via n3",
        &["delay write c1.1 n1 n3", "R = 1, W = 1 and N = 3"],
    );
}

#[test]
fn siblings_come_from_a_partition_or_from_not_reading() {
    let healed = "at 2s c1.2 put basket jam via n1; at 3s heal; at 9s c1.3 get basket; until 10s";
    let read = "at 1500ms c1.9 get basket via n1";
    last_response(&format!("{PARTITIONED}; {read}; {healed}"), &[CUT, "across the partition"]);
    last_response(
        &format!("{PARTITIONED}; {healed}"),
        &["Version c1.2", "even without the partition"],
    );
    last_response(
        "nodes=5; at 0s c1.1 put basket milk; at 1s c2.1 put basket tea; at 2s c1.2 get basket",
        &["Version c2.1 is concurrent with version c1.1: c2 had not read the key."],
    );
}

#[test]
fn a_failure_names_the_crashes_and_the_strict_quorum() {
    last_response(
        "nodes=5 mode=strict; at 0s crash n2; at 0s crash n3; at 1s c1 put basket milk via n1",
        &["crash n2", "crash n3", "strict: W = 2"],
    );
}

#[test]
fn a_failure_says_when_every_node_is_down() {
    let crashes: String = (1..=5).map(|it| format!("at 0s crash n{it}; ")).collect();
    let text = last_response(
        &format!("nodes=5; {crashes}at 1s c1 put basket milk"),
        &["crash n1", "crash n5", "Every node was down"],
    );
    assert!(!text.contains("waits only"), "{text}");
}

#[test]
fn a_stale_read_uses_the_n_in_effect() {
    // Each last change of N waits for the node that is down.
    let raised = "at 0s c1.1 put basket tea; at 1s replicas 5; at 8s set w=5; at 9s crash n5; \
                  at 9s c1.2 put basket jam; at 10s set w=1; at 10s replicas 2";
    let pending = "at 0s crash n5; at 0s replicas 4";
    for (changes, n) in [(raised, 5), (pending, 3)] {
        let script = format!(
            "nodes=5 r=1 w=1 positions=\"n1: 10, n2: 30, n3: 50, n4: 70, n5: 90\" \
             key-positions=\"basket: 5\" latency=constant-4ms; {changes}; \
             at 20s delay write c3.1 n1 n2 by 1s; at 20s c3.1 put basket milk via n1; \
             at 20015ms c2.1 get basket via n2"
        );
        last_response(&script, &["delay write", &format!("R = 1, W = 1 and N = {n}")]);
    }
}

#[test]
fn a_read_of_a_lost_write_names_what_lost_it() {
    last_response(
        "nodes=3 versions=lww; at 0s clock n1 +10s; at 0s c1.1 put basket milk via n1; \
         at 1s c1.2 put basket tea via n2; at 2s c2.1 get basket",
        &["clock n1", "discarded the acknowledged version c1.2"],
    );
}

#[test]
fn a_resurrected_value_names_the_crash_and_the_grace_period() {
    last_response(
        "nodes=3 gc-grace=1s; at 0s c1.1 put basket milk; at 1s crash n3; \
         at 2s c1.2 delete basket; at 20s restart n3; at 25s c2.1 get basket r=3; until 26s",
        &["crash n3", "gc-grace=1s"],
    );
}

#[test]
fn a_stale_replica_names_the_partition_and_its_fallback() {
    let (key, at) = (Key::new("basket").expect("a key"), Moment::at(Time(2_000_000)));
    let question = Question::Replica { node: NodeId(1), key, at };
    let text = root_cause(&play(&format!("{PARTITIONED}; until 3s")), &question);
    assert_mentions(&text, &[CUT, "n4 (fallback for n1)"]);
}

#[test]
fn a_healthy_request_has_no_root_cause() {
    let script = "nodes=5; at 0s c1 put basket milk; at 1s c2 get basket";
    assert_eq!(last_response(script, &[""]), "");
}

#[test]
fn in_random_runs_every_wrong_or_failed_result_has_a_root_cause() {
    let mut asked = 0;
    for seed in dynamo_seeds::seeds_with(300, &[5_522_502]) {
        let mut setup = Setup::default();
        setup.config.versions = Versioning::VARIANTS[seed as usize % 3];
        let mix = PutMix { without_context: 10, deletes: 10 };
        let run = Run::new(script_with(&setup, FaultGroup::VARIANTS, mix, seed));
        let mut audit = Audit::new(&setup);
        audit.follow(run.trace());
        let failures = run.trace().iter().filter_map(|(id, record)| match record.event {
            TraceEvent::OperationEnded { ended: Ended::Failed(_) | Ended::Unknown(_), .. } => {
                Some(id)
            }
            _ => None,
        });
        for id in audit.flags().iter().map(|it| it.event).chain(failures) {
            let found = diagnose(&run, &audit, &Question::Event(id));
            let notes = sentences(&run, &Question::Event(id), &found);
            // Only a versioning scheme without dots goes wrong without any fault.
            let needs_fault = seed % 3 == 0 || audit.flags().iter().all(|it| it.event != id);
            assert!(!notes.is_empty(), "{:?}\n{}", run.trace().get(id), run.script());
            assert!(!needs_fault || !found.faults.is_empty(), "seed {seed}, {id:?}");
            // These runs have no membership changes.
            assert!(notes.iter().all(|it| !it.contains("preference lists")), "seed {seed}");
            asked += 1;
        }
    }
    assert!(asked > 300, "{asked}");
}
