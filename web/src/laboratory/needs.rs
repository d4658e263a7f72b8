//! The requests that a run needs for a metric.

use dynamo_lab::measure::Measure;
use dynamo_lab::questions::Shows;
use dynamo_sim::rate::Rate;
use dynamo_sim::script::OperationKind;
use dynamo_sim::{Command, Script};

/// Why no seed of this script can have data for a metric, if its commands already show that.
pub(crate) fn missing_request(shows: Shows, script: &Script) -> Option<&'static str> {
    let (mut has_get, mut has_put) = (false, false);
    for line in &script.lines {
        match &line.command {
            Command::Operation(operation) => match operation.kind {
                OperationKind::Get { .. } => has_get = true,
                OperationKind::Put { .. } => has_put = true,
            },
            Command::Workload(workload) => {
                has_get |= workload.reads != Rate::NEVER;
                has_put |= Ok(workload.reads) != Rate::share("1");
            }
            _ => {}
        }
    }
    let (needs_get, needs_put) = match shows {
        Shows::Percentiles(Measure::Get) | Shows::Failed(Measure::Get) => (true, false),
        Shows::Staleness | Shows::Mean(Measure::Siblings | Measure::Resurrected) => (true, true),
        Shows::Balance | Shows::Mean(_) => (false, false),
        Shows::Percentiles(_) | Shows::Failed(_) | Shows::UpTo(_) | Shows::Lost => (false, true),
    };
    if (needs_get || needs_put) && !has_get && !has_put {
        Some("This run has no requests to measure. Put a value or start traffic first.")
    } else if needs_get && !has_get {
        Some("This run has no get. Add one, or choose a metric of writes.")
    } else if needs_put && !has_put {
        Some("This run has no put. Add one, or choose “Read latency”.")
    } else {
        None
    }
}
