//! The rows of one step.

use std::collections::BTreeSet;

use dynamo_analysis::effects::Effect;
use dynamo_check::audit::Audit;
use dynamo_core::{Fact, Key, RequestId};
use dynamo_sim::trace::{Access, Ended, EventId};
use dynamo_sim::{Run, TraceEvent, View};

use super::flags::Causes;
use super::reading::Reading;
use super::{MOST_LISTED, NarrativeRow, list};
use crate::phrases::Names;
use crate::steps::naming::{Naming, Style};
use crate::steps::obstacles::one_sided;
use crate::steps::outcome::Report;
use crate::steps::{
    Narrator, RunStep, StepKind, StepSubject, all_wiped, noted, sentence, wiped_together,
};

const HOW_TO_PLACE: &str =
    "To use both sides, name clients in the partition, as in `partition c1 n1 from c2 n2`.";

/// Words the step that ends in a view.
pub(super) struct Teller<'a> {
    pub run: &'a Run,
    pub view: &'a View,
    pub audit: &'a Audit,
    pub reading: &'a Reading,
    pub causes: &'a Causes,
    pub has_several_keys: bool,
}

impl Teller<'_> {
    pub(super) fn step(&self, step: &RunStep, effects: &[Effect]) -> Vec<NarrativeRow> {
        if step.kind == StepKind::Request && step.requests.len() <= MOST_LISTED {
            return step
                .requests
                .iter()
                .filter_map(|request| self.request(*request, effects))
                .collect();
        }
        let (view, trace) = (self.view, self.run.trace());
        let moment = if step.commands.is_empty() { step.end } else { step.start };
        let mut row = NarrativeRow {
            is_flagged: step.failures > 0,
            ..NarrativeRow::new(moment, &step.name(self.run))
        };
        let key = step.key.as_ref().filter(|key| effects.iter().all(|effect| effect.key == **key));
        let has_letters =
            !matches!(step.kind, StepKind::Comparison | StepKind::Repair | StepKind::Collection);
        if let Some(key) = key
            && self.has_several_keys
            && has_letters
        {
            row.name_key(key);
        }
        row.add_effects(view, key, effects);
        match (step.kind, trace.get(step.record).and_then(noted)) {
            // Their captions are about the last of their effects.
            (StepKind::Handoff | StepKind::ReadRepair, _)
            | (_, Some((_, Fact::HintKept { .. } | Fact::KeyRepaired { .. }))) => {}
            // The count of the last exchange would contradict that of the whole step.
            (_, Some((_, Fact::AntiEntropyEnded { keys, .. })))
                if !self.is_only_exchange(step, *keys, effects) => {}
            // The captions of the single disks would repeat it.
            _ if let Some(wiped) = wiped_together(step) => {
                row.add([all_wiped(&list(view, &wiped))])
            }
            (StepKind::Fault | StepKind::Command, _) => self.commands(step, &mut row),
            _ => row.add(self.caption(step, step.record)),
        }
        if matches!(step.subject, StepSubject::Traffic | StepSubject::Partition)
            && let Some(workload) = self.reading.loads.at(step.start)
            && let Some(note) =
                one_sided(&self.run.script().setup, &self.run.view_at(step.start), &workload)
        {
            row.add([note, HOW_TO_PLACE.into()]);
        }
        let mut rows = vec![row];
        if step.kind == StepKind::Request {
            let wrong =
                step.requests.iter().filter(|id| self.audit.flag(**id, usize::MAX).is_some());
            rows.extend(wrong.filter_map(|id| self.request(*id, &[])).filter(|row| row.is_flagged));
        }
        rows
    }

    /// Whether the exchange that ends a step, and found so many keys, has had all its effects.
    fn is_only_exchange(&self, step: &RunStep, found: u32, effects: &[Effect]) -> bool {
        let keys: BTreeSet<&Key> = effects.iter().map(|effect| &effect.key).collect();
        keys.len() == found as usize && self.reading.steps.ending(step.record).is_none()
    }

    fn request(&self, id: RequestId, effects: &[Effect]) -> Option<NarrativeRow> {
        let (request, trace) = (self.view.requests.get(&id)?, self.run.trace());
        let (key, naming) = (&request.started.key, Naming::new(self.view, Style::Values));
        let tries = || format!("tries to write {}", naming.name(key, &[id]));
        let (verb, attempt) = match request.started.access {
            Access::Get { .. } => ("get", format!("reads {key}")),
            Access::Put { value: None, .. } => ("delete", tries()),
            Access::Put { .. } => ("put", tries()),
        };
        let mut row = NarrativeRow::new(trace.get(request.event)?.moment, verb);
        row.name_key(key);
        row.is_flagged =
            matches!(request.ended, Some((_, Ended::Failed(_) | Ended::Unknown(_), _)));
        match Report::of(trace, self.audit, naming, id) {
            None => {
                row.add([format!("{} {attempt}. The run ends before the response.", id.client)])
            }
            Some(report) => {
                row.add([report.in_full()]);
                if let Some(flag) = report.flag() {
                    row.is_flagged = true;
                    row.add(self.causes.get(&(id, flag.event)).into_iter().flatten().cloned());
                }
            }
        }
        let own: Vec<Effect> =
            effects.iter().filter(|effect| effect.request == Some(id)).cloned().collect();
        row.add_effects(self.view, Some(key), &own);
        Some(row)
    }

    /// One step can have several commands, and its last caption names only one.
    fn commands(&self, step: &RunStep, row: &mut NarrativeRow) {
        let cues = self.reading.cues.get(&step.id).into_iter().flatten().copied();
        let names = Names::of(self.view);
        for id in cues.chain([step.record]).collect::<BTreeSet<_>>() {
            let Some(record) = self.run.trace().get(id) else { continue };
            match &record.event {
                TraceEvent::CommandRefused { .. } => {
                    row.is_flagged = true;
                    // The caption leaves the command to the picture, and the log names it.
                    row.add(Narrator::new(self.run.trace(), id, names).sentence());
                }
                _ if record.moment <= step.end => row.add(self.caption(step, id)),
                _ => {}
            }
        }
    }

    pub(super) fn caption(&self, step: &RunStep, record: EventId) -> Option<String> {
        sentence(
            self.run.trace(),
            self.audit,
            Naming::new(self.view, Style::Values),
            Some(step),
            record,
        )
    }
}
