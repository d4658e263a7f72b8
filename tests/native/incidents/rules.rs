//! The rules for quorums, fallbacks and hints are checked directly, also where a fault would excuse
//! their outcome. Each test edits a sound trace; `cargo xtask bugs` plants the same bugs in the core.

use dynamo_core::id::Subject;
use dynamo_core::message::MessageKind;
use dynamo_core::{Fact, NodeId};
use dynamo_sim::{Run, Status, TraceEvent};

use super::evidence::{RING, status};
use super::{assert_ok, play};

/// The result of a check if it does not see the events that pass a test.
fn without(run: &Run, check: &str, test: impl Fn(&TraceEvent) -> bool) -> Status {
    assert_ok(run, &[check]);
    status(run, check, |event| !test(event))
}

fn is_from(run: &Run, event: &TraceEvent, kind: MessageKind, node: u16) -> bool {
    let TraceEvent::MessageArrived { sent } = event else { return false };
    run.trace()
        .message(*sent)
        .is_some_and(|(it, _)| it.kind == kind && it.from == NodeId(node).into())
}

#[test]
fn a_primary_and_its_fallback_fill_one_slot() {
    let run = play(&format!(
        "{RING} w=3; at 0s crash n3; at 0s link n2 to n1 latency=constant-28ms; \
         at 1s c1 put k v via n1; until 2s"
    ));
    // Both fallbacks now stand in for n2, and nobody for n3.
    let found = status(&run, "quorum", |event| {
        if let TraceEvent::Noted { fact: Fact::FallbackChosen { missing, .. }, .. } = event {
            *missing = NodeId(2);
        }
        true
    });
    assert_ok(&run, &["quorum"]);
    assert_eq!(found, Status::Violated);
}

#[test]
fn an_empty_fallback_waits_for_a_primary() {
    let run = play(&format!(
        "{RING}; at 0s crash n1; at 0s crash n2; at 1s c1 get k via n4; at 2s c1 get k via n4"
    ));
    let is_response = |it: &_| is_from(&run, it, MessageKind::ReadReply, 3);
    assert_eq!(without(&run, "quorum", is_response), Status::Violated);
}

#[test]
fn a_fallback_needs_a_timeout() {
    let run = play(&format!("{RING}; at 0s crash n3; at 1s c1 put k v via n1"));
    let is_timeout = |it: &TraceEvent| {
        matches!(
            it,
            TraceEvent::TimerFired { .. } | TraceEvent::Noted { fact: Fact::Suspected { .. }, .. }
        )
    };
    assert_eq!(without(&run, "quorum", is_timeout), Status::Violated);
}

#[test]
fn a_dead_primary_gets_a_hint_after_w_is_met() {
    let run = play(&format!(
        "{RING} anti-entropy=off; at 0s crash n3; at 1s c1 put k v via n1; at 2s restart n3; until 20s"
    ));
    let is_hint = |event: &TraceEvent| match event {
        TraceEvent::MessageSent { name, .. } => name.to == NodeId(4).into(),
        event => matches!(event, TraceEvent::Noted { fact: Fact::FallbackChosen { .. }, .. }),
    };
    assert_eq!(without(&run, "hints", is_hint), Status::Violated);
}

#[test]
fn a_dead_node_postpones_no_handoff_between_others() {
    let run = play(&format!(
        "{RING} anti-entropy=off; at 0s crash n3; at 1s c1 put k v via n1; at 2s crash n5; \
         at 2s restart n3; until 20s"
    ));
    let mut is_offered = false;
    // From the offer on, n4 only scans.
    let found = status(&run, "hints", |event| {
        is_offered |= matches!(event, TraceEvent::Noted { fact: Fact::HintSent { .. }, .. });
        !is_offered || matches!(event, TraceEvent::TimerFired { .. })
    });
    assert_ok(&run, &["hints"]);
    assert_eq!(found, Status::Violated);
}

#[test]
fn a_crash_excuses_no_replica_whose_fallback_has_the_write() {
    let run = play(&format!(
        "{RING} anti-entropy=off; at 0s crash n3; at 1s c1 put k v via n1; at 2s restart n3; until 30s"
    ));
    let is_stored = |it: &_| matches!(it, TraceEvent::DiskCompleted { node: NodeId(3), .. });
    assert_eq!(without(&run, "convergence", is_stored), Status::Violated);
}

#[test]
fn a_change_waits_for_its_own_node_and_for_every_key() {
    let run = play(&format!("{RING}; at 0s c1 put k v via n1; at 1s join n6 via n1; until 20s"));
    let is_stored = |it: &_| matches!(it, TraceEvent::DiskCompleted { node: NodeId(6), .. });
    let found = status(&run, "membership", |it| !is_stored(it));
    assert_eq!(found, Status::Violated);
    let is_ack = |it: &_| is_from(&run, it, MessageKind::WriteAck, 6);
    assert_eq!(without(&run, "membership", is_ack), Status::Violated);
    let is_sent = |it: &TraceEvent| {
        matches!(it, TraceEvent::MessageSent { name, .. } if name.kind == MessageKind::Write
            && name.to == NodeId(6).into())
    };
    assert_eq!(without(&run, "membership", |it| is_sent(it) || is_ack(it)), Status::Violated);
}

#[test]
fn a_fault_of_another_node_excuses_no_read_repair() {
    let run = play(&format!(
        "{RING} mode=strict anti-entropy=off; at 0s crash n3; at 1s c1 put k v via n1; \
         at 2s restart n3; at 5s c2 get k r=3 via n2; at 5.005s crash n5; until 9s"
    ));
    let is_repair = |event: &TraceEvent| {
        matches!(event, TraceEvent::MessageSent { name, .. } if name.kind == MessageKind::Write
            && matches!(name.subject, Subject::Request(it) if it.client.0 == 2))
    };
    assert_eq!(without(&run, "repair", is_repair), Status::Violated);
}

#[test]
fn a_read_that_cannot_reach_r_fails_at_once_and_still_repairs() {
    let run = play(&format!(
        "{RING} mode=strict anti-entropy=off not-found=waits; at 0s crash n3; \
         at 1s c1 put k v via n1; at 2s restart n3; at 5s c2 get k r=3 via n2; until 9s"
    ));
    let is_repair = |event: &TraceEvent| {
        matches!(event, TraceEvent::MessageSent { name, .. } if name.kind == MessageKind::Write
            && matches!(name.subject, Subject::Request(it) if it.client.0 == 2))
    };
    assert_eq!(without(&run, "repair", is_repair), Status::Violated);
    let found = status(&run, "quorum", |event| {
        if let TraceEvent::Noted { fact, .. } = event
            && let Fact::QuorumUnreachable { request, answers, needed } = *fact
        {
            *fact = Fact::QuorumMissed { request, answers, needed };
        }
        true
    });
    assert_ok(&run, &["quorum"]);
    assert_eq!(found, Status::Violated);
}
