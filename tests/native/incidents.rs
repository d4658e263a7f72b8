//! Situations from operators' incident reports, one module per class of fault.

mod availability;
mod duplicates;
mod libraries;
mod messages;
mod verdicts;

use dynamo_sim::trace::Ended;
use dynamo_sim::{Finding, Run, TraceEvent};

/// Plays a script whose lines are separated by `;`.
fn play(text: &str) -> Run {
    let text = format!("dynamo 1\nsetup {}", text.replace(';', "\n"));
    Run::new(text.parse().unwrap_or_else(|error| panic!("{error}\n{text}")))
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

fn finding(run: &Run, check: &str) -> Finding {
    dynamo_check::findings(run).into_iter().find(|it| it.check == check).expect("a check")
}
