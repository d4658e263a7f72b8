//! Requests succeed through every kind of node while the membership changes, and replicas must
//! converge soon however many keys there are.

use dynamo_core::clock::Dot;
use dynamo_core::merkle::Below;
use dynamo_core::message::Found;
use dynamo_core::{Effect, Effects, Fact, Input, Message, Operation, Slot, Store, Versions};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Run, Script, Status, TraceEvent, swarm};
use dynamo_testkit::script;
use dynamo_tests::planted::{Later, Tamper, Wrapped};

fn counterexample(name: &str) -> Script {
    let path = format!("{}/counterexamples/{name}.txt", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).expect("a file").parse().expect("a script")
}

fn facts(run: &Run) -> Vec<Fact> {
    let facts = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::Noted { fact, .. } => Some(fact.clone()),
        _ => None,
    });
    facts.collect()
}

/// No command is rejected, no request fails and no check is violated.
fn assert_served(script: Script) -> Run {
    let run = Run::new(script);
    for (_, record) in run.trace().iter() {
        if let event @ (TraceEvent::CommandRefused { .. }
        | TraceEvent::OperationEnded {
            ended: Ended::Failed(_) | Ended::Unknown(_),
            ..
        }) = &record.event
        {
            panic!("{event:?}\n{}", run.script());
        }
    }
    for found in dynamo_check::findings(&run) {
        assert_ne!(found.status, Status::Violated, "{found}\n{}", run.script());
    }
    run
}

fn assert_caught<T: Tamper>(checks: &[&str], script: &Script) {
    assert_eq!(dynamo_lab::judge(script).violation(), None);
    for check in checks {
        assert!(dynamo_lab::judge::violates_with::<Wrapped<T>>(script, check), "{check}\n{script}");
    }
}

#[test]
fn joining_fenced_and_departed_nodes_fail_no_request() {
    for name in [
        "a-departed-node-forwards-within-its-zone",
        "a-fenced-joining-node-drops-no-request",
        "a-forwarded-get-fails-over",
        "a-join-without-faults-fails-no-put",
    ] {
        assert_served(counterexample(name));
    }
}

#[test]
fn strict_requests_to_all_replicas_do_not_wait_for_a_fenced_node_that_joins() {
    for (setup, fault, repair) in [
        ("nodes=5", "at 1s join n6 via n6; at 1s cut n6 from n1 n2 n3 n4 n5", "at 12s heal"),
        ("nodes=6", "at 0s leave n6; at 3s crash n6", "at 12s restart n6; at 12s join n6"),
        ("nodes=6", "at 0s crash n6; at 0s remove n6", "at 12s restart n6; at 12s join n6"),
    ] {
        let run = assert_served(script(&format!(
            "{setup} mode=strict r=3 w=3 latency=constant-2ms tombstone-life=2s; {fault}; \
             at 4s c1 put d a via n1; at 4.1s c1 delete d via n1; {repair}; \
             at 12s workload rate=20 keys=20 skew=0 length=8s; until 25s"
        )));
        let mut later = facts(&run).into_iter().skip_while(|it| *it != Fact::FenceLifted);
        assert!(later.any(|it| matches!(it, Fact::ChangeInEffect { .. })), "{}", run.script());
    }
}

#[test]
fn a_future_primary_stores_writes_before_it_hears_of_a_second_change() {
    assert_served(script(
        "nodes=5 mode=strict w=3 latency=constant-2ms; at 0s join n6; at 5s leave n2; \
         at 5s workload rate=200 reads=0 keys=20 skew=0 length=500ms",
    ));
}

#[test]
fn a_write_that_gains_replicas_still_reaches_its_fallback() {
    assert_eq!(dynamo_lab::judge(&swarm::calm_script(72)).violation(), None);
}

#[test]
fn a_join_that_reaches_no_seed_keeps_no_tombstone() {
    let run = Run::new(counterexample("a-stuck-join-does-not-block-tombstone-collection"));
    let collected =
        facts(&run).into_iter().filter(|it| matches!(it, Fact::TombstoneCollected { .. }));
    assert_eq!(collected.count(), 3);
}

#[derive(Clone, Default)]
struct ReportsFailedGetsToTheClient;

impl Tamper for ReportsFailedGetsToTheClient {
    fn effect(&mut self, mut effect: Effect, _: &mut Vec<Input>) -> Vec<Effect> {
        if let Effect::Send { to, message: Message::GetReply(reply) } = &mut effect {
            *to = reply.request.client.into();
        }
        vec![effect]
    }
}

#[test]
fn liveness_notices_a_failure_through_a_joining_node_despite_an_unrelated_fault() {
    let script = counterexample("a-forwarded-get-fails-over");
    assert_caught::<ReportsFailedGetsToTheClient>(&["liveness"], &script);
}

#[derive(Clone, Default)]
struct ReadsNoHints;

impl Tamper for ReadsNoHints {
    fn effect(&mut self, mut effect: Effect, _: &mut Vec<Input>) -> Vec<Effect> {
        if let Effect::Disk { operation, .. } = &mut effect
            && let Operation::Read { key } = operation
        {
            *operation =
                Operation::ReadSlot { slot: Slot { store: Store::Main, key: key.clone() } };
        }
        vec![effect]
    }
}

#[test]
fn quorum_notices_a_fallback_that_reads_no_hints() {
    let text = "nodes=5 positions=\"n1: 10, n2: 30, n3: 50, n4: 70, n5: 90\" key-positions=\"k: 5\" \
                r=3; at 0s crash n1; at 1s c1 put k a via n2; at 2s c1 get k via n5";
    assert_caught::<ReadsNoHints>(&["quorum"], &script(text));
}

/// Reports a finished transfer as if it had known of one more removal.
#[derive(Clone, Default)]
struct NeverRedoesATransfer;

impl Tamper for NeverRedoesATransfer {
    fn input(&mut self, mut input: Input, _: &mut Effects) -> Vec<Input> {
        if let Input::Received { message: Message::History(news), .. } = &mut input
            && news.history.len() == 2
        {
            let mut history = (*news.history).clone();
            for (stamp, entry) in news.history.iter() {
                if let dynamo_core::membership::Stage::Agreed(given) = &entry.stage {
                    given.keys().for_each(|node| history.give(*stamp, *node, 1));
                }
            }
            news.history = history.into();
        }
        vec![input]
    }
}

#[test]
fn membership_notices_a_transfer_that_is_not_redone_after_a_removal() {
    let text = "nodes=4 n=2 r=1 w=2 positions=\"n1: 10, n2: 30, n3: 50, n4: 70, n5: 20\" \
                key-positions=\"k: 15\"; at 0s c1 put k a via n2; at 1s join n5; \
                at 1s cut n3 from n5; at 9s crash n3; at 10s remove n3; at 10s heal; until 20s";
    assert_caught::<NeverRedoesATransfer>(&["membership"], &script(text));
}

#[derive(Clone, Default)]
struct SkipsTheLastChild;

impl Tamper for SkipsTheLastChild {
    fn input(&mut self, mut input: Input, _: &mut Effects) -> Vec<Input> {
        if let Input::Received { message: Message::Hashes(hashes), .. } = &mut input
            && let Found::Below(found) = &mut hashes.found
        {
            for (.., below) in found {
                if let Below::Branches(children) = below {
                    children.pop();
                }
            }
        }
        vec![input]
    }
}

#[test]
fn a_key_that_anti_entropy_overlooks_among_hundreds_is_noticed_within_a_minute() {
    let text = "nodes=3 partitions=4 hinted-handoff=off; \
                at 0s workload clients=1 rate=200 reads=0 keys=200 skew=0 length=2s; \
                at 1s crash n3; at 4s restart n3; until 60s";
    assert_caught::<SkipsTheLastChild>(&["merkle", "convergence"], &script(text));
}

/// Stores the right values with a context that claims a write too many.
#[derive(Clone, Default)]
struct InflatesContexts;

impl Tamper for InflatesContexts {
    fn input(&mut self, mut input: Input, _: &mut Effects) -> Vec<Input> {
        if let Input::Received { message: Message::Write(write), .. } = &mut input {
            let siblings: Vec<_> =
                write.versions.siblings().map(|it| (*it.0, it.1.clone())).collect();
            let mut context = write.versions.context().clone();
            context.insert(Dot { counter: 99, ..siblings[0].0 });
            write.versions = Versions::from_dots(context, siblings);
        }
        vec![input]
    }
}

#[test]
fn a_write_that_was_missed_and_repaired_excuses_no_later_difference_of_contexts() {
    let text = "nodes=3 exchange-every=never; at 0s crash n3; at 1s c1 put k a via n1; \
                at 2s restart n3; at 9s c1 put k b via n1; at 61s c1 put k c via n1; until 80s";
    assert_caught::<Later<InflatesContexts>>(&["convergence"], &script(text));
}
