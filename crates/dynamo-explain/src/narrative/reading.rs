//! Reads a trace once into the page's steps, and gives each effect to the step that tells it.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_analysis::changes::OrderedChanges;
use dynamo_analysis::effects::{Action, Effect, Effects};
use dynamo_core::{Duration, RequestId};
use dynamo_sim::trace::EventId;
use dynamo_sim::trace::loads::Loads;
use dynamo_sim::{Moment, Run, TraceEvent};

use crate::phrases::Names;
use crate::steps::{RunStep, StepKind, Steps};

/// After this many records, those that were unpacked for a lookup are freed.
const TIDY_EVERY: u32 = 4_096;
/// Steps overlap, so this many others can end before the one that tells an effect.
const MOST_SEARCHED: usize = 64;
/// An acknowledgement follows its write within this time.
const ROUND_TRIP: Duration = Duration::millis(200);

/// The steps and the effects of a run. Each effect is in exactly one of the three places.
#[derive(Default)]
pub(super) struct Reading {
    pub steps: Steps,
    pub loads: Loads,
    pub changes: OrderedChanges,
    /// The records with a caption, by the ID of their step.
    pub cues: BTreeMap<EventId, Vec<EventId>>,
    /// The effects of each step, by its index.
    pub in_steps: BTreeMap<usize, Vec<Effect>>,
    /// The effects that need rows of their own.
    pub between_steps: Vec<Effect>,
    /// The effects of workloads, which are only counted.
    pub background: Vec<Effect>,
}

impl Reading {
    /// `own` are the requests that the script names.
    pub(super) fn of(run: &Run, own: &BTreeSet<RequestId>) -> Self {
        let (names, trace) = (Names::of_setup(&run.script().setup), run.trace());
        let (mut reading, mut effects) = (Reading::default(), Effects::default());
        let (mut lookup, mut workload_keys) = (trace.clone(), BTreeSet::new());
        trace.show(0, trace.len(), |id, record| {
            reading.loads.see(record);
            let is_loaded = reading.loads.at(record.moment).is_some();
            reading.steps.see(&lookup, names, (id, record), is_loaded);
            effects.see(&lookup, id, record);
            reading.changes.see(&lookup, record);
            if let TraceEvent::OperationStarted(started) = &record.event
                && !own.contains(&started.request)
            {
                workload_keys.insert(started.key.clone());
            }
            if id.0.is_multiple_of(TIDY_EVERY) {
                lookup.tidy();
            }
        });
        for cue in reading.steps.cues() {
            reading.cues.entry(cue.step).or_default().push(cue.record);
        }
        for effect in effects.finish(run) {
            let is_own = match effect.request {
                Some(request) => own.contains(&request),
                None => !workload_keys.contains(&effect.key),
            };
            match step_of(reading.steps.all(), &effect) {
                Some(index) => reading.in_steps.entry(index).or_default().push(effect),
                None if is_own => reading.between_steps.push(effect),
                None => reading.background.push(effect),
            }
        }
        reading
    }

    /// Takes the transfers up to a moment out of the steps from an index on.
    pub(super) fn take_transfers(&mut self, first_step: usize, until: Moment) -> Vec<Effect> {
        let is_due = |effect: &mut Effect| {
            matches!(effect.action, Action::Transfer(_) | Action::CopyKept)
                && effect.moment <= until
        };
        let mut taken = Vec::new();
        for (_, effects) in self.in_steps.range_mut(first_step..) {
            taken.extend(effects.extract_if(.., is_due));
        }
        taken
    }
}

fn step_of(steps: &[RunStep], effect: &Effect) -> Option<usize> {
    let first = steps.partition_point(|step| step.end < effect.moment);
    for (index, step) in steps.iter().enumerate().skip(first).take(MOST_SEARCHED) {
        let has_begun = step.start <= effect.moment;
        let has_request = || effect.request.is_some_and(|id| step.requests.contains(&id));
        let is_told = match (effect.action, step.kind) {
            (Action::Hint, StepKind::Request)
            | (Action::Hint | Action::ReadRepair(_), StepKind::ReadRepair) => has_request(),
            (Action::Hint, StepKind::Hint)
            | (Action::Handoff(_) | Action::HintDeleted(_), StepKind::Handoff) => has_begun,
            // Its step begins only when the first write is acknowledged.
            (Action::AntiEntropy(_), StepKind::Repair) => {
                step.start.time <= effect.moment.time + ROUND_TRIP
            }
            // Its step begins only when a node has transferred all its keys.
            (Action::Transfer(_) | Action::CopyKept, StepKind::Rebalance) => true,
            _ => false,
        };
        if is_told {
            return Some(index);
        }
        // An effect is not told after a command that came later.
        if !has_begun && !step.commands.is_empty() {
            break;
        }
    }
    None
}
