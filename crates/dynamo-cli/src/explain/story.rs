//! The page's steps as rows, with what only its picture shows.

use std::collections::{BTreeMap, BTreeSet};
use std::slice;

use dynamo_check::audit::Audit;
use dynamo_core::{Duration, Endpoint, Fact, Key, NodeId, RequestId};
use dynamo_explain::phrases::{Names, refused};
use dynamo_explain::steps::naming::{Naming, Style};
use dynamo_explain::steps::notes::Note;
use dynamo_explain::steps::obstacles::one_sided;
use dynamo_explain::steps::outcome::Report;
use dynamo_explain::steps::writes::Fate;
use dynamo_explain::steps::{RunStep, StepKind, StepSubject, noted, sentence};
use dynamo_sim::trace::loads::has_workload;
use dynamo_sim::trace::{Access, Ended, EventId};
use dynamo_sim::{Moment, Run, TraceEvent, View};

use super::effects::{Action, Effect};
use super::ends::{self, Changes};
use super::flags::{self, Causes};
use super::reading::Reading;
use super::sentences;

/// The most characters of a key in the name of a step.
const KEY_SHOWN: usize = 20;
/// More requests in a batch, or keys in a script, are not told one by one.
const MOST_LISTED: usize = 6;
/// Effects of one kind that follow each other this closely share a row.
const TOGETHER: Duration = Duration::millis(100);
const HOW_TO_PLACE: &str =
    "To use both sides, name clients in the partition, as in `partition c1 n1 from c2 n2`.";

/// One line of the story.
pub struct Row {
    /// When its command is given, or else when its caption has come true.
    pub moment: Moment,
    pub name: String,
    pub sentences: Vec<String>,
    /// The author's caption, if any.
    pub note: String,
    /// Whether something failed, was wrong or was rejected.
    pub is_flagged: bool,
}

impl Row {
    pub fn new(moment: Moment, name: &str) -> Self {
        Row {
            moment,
            name: name.into(),
            sentences: Vec::new(),
            note: String::new(),
            is_flagged: false,
        }
    }

    /// Adds the sentences that it does not have yet.
    pub fn add(&mut self, sentences: impl IntoIterator<Item = String>) {
        for sentence in sentences {
            if !self.sentences.contains(&sentence) {
                self.sentences.push(sentence);
            }
        }
    }

    fn name_key(&mut self, key: &Key) {
        let shown: String = key.as_str().chars().take(KEY_SHOWN).collect();
        let mark = if shown.len() < key.as_str().len() { "…" } else { "" };
        self.name += &format!(" {shown}{mark}");
    }

    fn add_effects(&mut self, view: &View, focus: Option<&Key>, effects: &[Effect]) {
        self.sentences.extend(sentences::of(view, focus, effects));
        self.is_flagged |= effects.iter().any(|effect| match effect.action {
            Action::Handoff(fate)
            | Action::AntiEntropy(fate)
            | Action::Transfer(fate)
            | Action::ReadRepair(Some(fate)) => {
                matches!(fate, Fate::DiskFull | Fate::Lost)
            }
            _ => false,
        });
    }
}

/// A whole run.
pub struct Story {
    /// In the order of time.
    pub rows: Vec<Row>,
    /// The effects of workloads that no row tells.
    pub background: Vec<Effect>,
}

/// Tells a run whose script names these keys.
pub fn tell(run: &mut Run, keys: &[&Key]) -> Story {
    let script = run.script();
    let own: BTreeSet<RequestId> =
        script.lines.iter().filter_map(|line| line.command.request()).collect();
    let has_several_keys = keys.len() > 1 || has_workload(script);
    let comments = script.lines.iter().flat_map(|line| &line.comments);
    let noted_kinds: Vec<StepKind> = comments
        .filter_map(|comment| Note::parse(comment))
        .filter_map(|(target, _)| target)
        .map(|(kind, _)| kind)
        .collect();
    let mut reading = Reading::of(run, &own);
    let mut audit = Audit::new(&script.setup);
    audit.follow(run.trace());
    let causes = flags::causes(run, &audit, &own);

    let steps = &reading.steps.all().to_vec()[..];
    let mut rows = Vec::new();
    let mut cursor = run.cursor();
    let mut updates = std::mem::take(&mut reading.ring_updates).into_iter().peekable();
    let mut ring = ToldRing::new(cursor.view(), keys);
    let mut changes = Changes::new(reading.changes.clone());
    for (index, step) in steps.iter().enumerate() {
        // One step can span several changes, each of which ends at its own time.
        let mut has_several_changes = false;
        while let Some(moment) = updates.next_if(|moment| *moment < step.end) {
            cursor.seek(run, moment);
            let completed = changes.complete_before_others(cursor.view());
            if !completed.is_empty() {
                let transfers = reading.take_transfers(index, moment);
                rows.extend(transfer_row(cursor.view(), &transfers));
                rows.extend(ring.row(cursor.view()));
                rows.extend(completed);
                has_several_changes = true;
            }
        }
        cursor.seek(run, step.end);
        let view = cursor.view();
        if has_several_changes {
            rows.extend(transfer_row(view, &reading.take_transfers(index, step.end)));
        }
        let teller = Teller {
            run,
            view,
            audit: &audit,
            reading: &reading,
            causes: &causes,
            has_several_keys,
        };
        let mut told = teller.step(step, reading.in_steps.get(&index).map_or(&[], Vec::as_slice));
        if let Some(row) = told.first_mut() {
            // Only the note on an automatic step needs a search through the earlier ones.
            let needs_search = step.commands.is_empty() && noted_kinds.contains(&step.kind);
            row.note =
                Note::of(run, if needs_search { steps } else { slice::from_ref(step) }, step).text;
            if step.kind == StepKind::Rebalance {
                ring.follow(view, row);
            }
            let completed = changes.follow(view, step, steps.get(index + 1), row);
            if row.sentences.is_empty() && !row.note.is_empty() {
                row.add(teller.caption(step, step.record));
            }
            told.extend(completed);
        }
        rows.extend(told.into_iter().filter(|row| !row.sentences.is_empty()));
        run.tidy();
    }

    cursor.seek(run, Moment::end_of(run.known_until()));
    let is_together = |one: &Effect, next: &Effect| {
        row_name(one.action) == row_name(next.action)
            && next.moment.time <= one.moment.time + TOGETHER
            && reading.steps.over(one.moment) == reading.steps.over(next.moment)
    };
    for effects in reading.between_steps.chunk_by(is_together) {
        let last = &effects[effects.len() - 1];
        let mut row = Row::new(last.moment, row_name(last.action));
        row.add_effects(cursor.view(), (!has_several_keys).then_some(&last.key), effects);
        rows.push(row);
    }
    rows.extend(flags::losses(run, &audit, cursor.view(), &own, &causes));
    rows.extend(ends::of_repairs(run, &reading.steps, cursor.view()));
    rows.extend(changes.finish(cursor.view()));
    rows.sort_by_key(|row| row.moment);
    Story { rows, background: reading.background }
}

fn row_name(action: Action) -> &'static str {
    match action {
        Action::LatePut => "late put",
        Action::Hint => "hint",
        Action::Handoff(_) | Action::HintDeleted | Action::HintRerouted => "handoff",
        Action::ReadRepair(_) => "read repair",
        Action::AntiEntropy(_) => "anti-entropy",
        Action::Transfer(_) | Action::CopyKept => "keys move",
    }
}

fn list(view: &View, nodes: &[NodeId]) -> String {
    Names::of(view).list(&nodes.iter().map(|node| Endpoint::from(*node)).collect::<Vec<_>>())
}

/// What the reader has been told of the ring.
struct ToldRing<'a> {
    primaries: BTreeMap<&'a Key, Vec<NodeId>>,
}

impl<'a> ToldRing<'a> {
    fn new(view: &View, keys: &[&'a Key]) -> Self {
        let keys = if keys.len() <= MOST_LISTED { keys } else { &[] };
        ToldRing { primaries: keys.iter().map(|key| (*key, view.primaries(key))).collect() }
    }

    /// Adds what has changed to a row.
    fn follow(&mut self, view: &View, row: &mut Row) {
        for (key, told) in &mut self.primaries {
            let now = view.primaries(key);
            if now != *told {
                row.add([format!("Key {key} now belongs on {}.", list(view, &now))]);
                *told = now;
            }
        }
    }

    /// A row of its own for what has changed.
    fn row(&mut self, view: &View) -> Option<Row> {
        let mut row = Row::new(view.moment, "new ring");
        self.follow(view, &mut row);
        (!row.sentences.is_empty()).then_some(row)
    }
}

/// The transfers of one membership change, at the time of the last.
fn transfer_row(view: &View, transfers: &[Effect]) -> Option<Row> {
    let last = transfers.last()?;
    let mut row = Row::new(last.moment, row_name(last.action));
    row.add_effects(view, None, transfers);
    Some(row)
}

/// Words the step that ends in a view.
struct Teller<'a> {
    run: &'a Run,
    view: &'a View,
    audit: &'a Audit,
    reading: &'a Reading,
    causes: &'a Causes,
    has_several_keys: bool,
}

impl Teller<'_> {
    fn step(&self, step: &RunStep, effects: &[Effect]) -> Vec<Row> {
        if step.kind == StepKind::Request && step.requests.len() <= MOST_LISTED {
            return step
                .requests
                .iter()
                .filter_map(|request| self.request(*request, effects))
                .collect();
        }
        let (view, trace) = (self.view, self.run.trace());
        let moment = if step.commands.is_empty() { step.end } else { step.start };
        let mut row = Row { is_flagged: step.failures > 0, ..Row::new(moment, step.name(trace)) };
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
        let count = step.nodes.len();
        match (step.kind, trace.get(step.record).and_then(noted)) {
            // Their captions are about the last of their effects.
            (StepKind::Handoff | StepKind::ReadRepair, _)
            | (_, Some((_, Fact::HintKept { .. } | Fact::KeyRepaired { .. }))) => {}
            // The count of the last exchange would contradict that of the whole step.
            (_, Some((_, Fact::AntiEntropyEnded { keys, .. })))
                if !self.is_only_exchange(step, *keys, effects) => {}
            _ if step.subject == StepSubject::Wipe && count > 1 && count == step.commands.len() => {
                let mut nodes = step.nodes.clone();
                nodes.sort_unstable();
                let nodes = list(view, &nodes);
                row.add([format!("{nodes} are down, and their disks are wiped.")]);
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

    fn request(&self, id: RequestId, effects: &[Effect]) -> Option<Row> {
        let (request, trace) = (self.view.requests.get(&id)?, self.run.trace());
        let (key, naming) = (&request.started.key, Naming::new(self.view, Style::Values));
        let tries = || format!("tries to write {}", naming.name(key, &[id]));
        let (verb, attempt) = match request.started.access {
            Access::Get { .. } => ("get", format!("reads {key}")),
            Access::Put { value: None, .. } => ("delete", tries()),
            Access::Put { .. } => ("put", tries()),
        };
        let mut row = Row::new(trace.get(request.event)?.moment, verb);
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
    fn commands(&self, step: &RunStep, row: &mut Row) {
        let cues = self.reading.cues.get(&step.id).into_iter().flatten().copied();
        let names = Names::of(self.view);
        for id in cues.chain([step.record]).collect::<BTreeSet<_>>() {
            let Some(record) = self.run.trace().get(id) else { continue };
            match &record.event {
                TraceEvent::CommandRefused { command, why, .. } => {
                    row.is_flagged = true;
                    row.add([format!(
                        "`{}` is rejected. {}",
                        names.command(command),
                        refused(why, names)
                    )]);
                }
                _ if record.moment <= step.end => row.add(self.caption(step, id)),
                _ => {}
            }
        }
    }

    fn caption(&self, step: &RunStep, record: EventId) -> Option<String> {
        sentence(
            self.run.trace(),
            self.audit,
            Naming::new(self.view, Style::Values),
            Some(step),
            record,
        )
    }
}
