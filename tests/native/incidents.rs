//! Situations from operators' incident reports, one module per class of fault.

mod availability;
mod causes;
mod citations;
mod decoys;
mod duplicates;
mod evidence;
mod exemptions;
mod last_write_wins;
mod libraries;
mod mechanisms;
mod membership;
mod messages;
mod remedies;
mod rules;
mod sentences;
mod vacuity;
mod verdicts;

use dynamo_sim::trace::Ended;
use dynamo_sim::{Finding, Run, Status, TraceEvent};
use dynamo_testkit::{play, script};
use dynamo_tests::planted::{Tamper, Wrapped};

/// Sound nodes violate nothing in this script, and nodes with this bug violate the check.
fn assert_caught<T: Tamper>(check: &str, text: &str) {
    let script = script(text);
    assert_eq!(dynamo_lab::judge(&script).violation(), None, "{script}");
    let findings = dynamo_lab::judge::judge_with::<Wrapped<T>>(&script).findings;
    let found = findings.iter().find(|it| it.check == check).expect("a check");
    assert_eq!(found.status, Status::Violated, "{found}\n{script}");
}

/// The nodes that noted a protocol event, in order.
fn noted(run: &Run, name: &str) -> Vec<u16> {
    let by = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::Noted { node, fact } if fact.name() == name => Some(node.0),
        _ => None,
    });
    by.collect()
}

/// Why commands were rejected.
fn rejections(run: &Run) -> Vec<String> {
    let all = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::CommandRefused { why, .. } => Some(why.to_string()),
        _ => None,
    });
    all.collect()
}

fn assert_ok(run: &Run, checks: &[&str]) {
    for found in dynamo_check::findings(run) {
        let is_fine = match checks.contains(&found.check) {
            true => found.status == Status::Holds,
            false => found.status != Status::Violated,
        };
        assert!(is_fine, "{found}\n{}", run.script());
    }
}

/// How each operation ended: `ok`, the values read, `failed` or `unknown`.
fn results(run: &Run) -> Vec<String> {
    let ends = run.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::OperationEnded { ended, .. } => Some(match ended {
            Ended::Stored => "ok".into(),
            Ended::Found { siblings } => {
                siblings.iter().filter_map(|it| it.text()).collect::<Vec<_>>().join("|")
            }
            Ended::Failed(_) => "failed".into(),
            Ended::Unknown(_) => "unknown".into(),
        }),
        _ => None,
    });
    ends.collect()
}

pub(crate) fn finding(run: &Run, check: &str) -> Finding {
    dynamo_check::results::confirmed_findings(run)
        .into_iter()
        .find(|it| it.check == check)
        .expect("a check")
}
