//! A run for a reader who has no picture: the page's steps as rows of sentences, with what only its
//! picture shows. `dynamo explain` prints them.

mod ends;
mod flags;
mod reading;
mod sentences;
pub mod summary;
mod teller;

use std::collections::{BTreeMap, BTreeSet};
use std::slice;

use dynamo_analysis::effects::{Action, Effect};
use dynamo_analysis::writes::Fate;
use dynamo_check::audit::Audit;
use dynamo_core::{Duration, Endpoint, Key, NodeId, RequestId};
use dynamo_sim::trace::loads::has_workload;
use dynamo_sim::{Command, Moment, Run, Script, View};

use crate::phrases::Names;
use crate::steps::StepKind;
use crate::steps::notes::Note;
use ends::Changes;
use reading::Reading;
use teller::Teller;

/// The most characters of a key in the name of a step.
const KEY_SHOWN: usize = 20;
/// More requests in a batch, or keys in a script, are not told one by one.
const MOST_LISTED: usize = 6;
/// Effects of one kind that follow each other this closely share a row.
const TOGETHER: Duration = Duration::millis(100);

/// One line of the narrative.
pub struct NarrativeRow {
    /// When its command is given, or else when its caption has come true.
    pub moment: Moment,
    /// What kind of step it is: `put basket`, `handoff`.
    pub name: String,
    /// What happened.
    pub sentences: Vec<String>,
    /// What an author has noted about the step, if anything.
    pub note: String,
    /// Whether something failed, was wrong or was rejected.
    pub is_flagged: bool,
}

impl NarrativeRow {
    fn new(moment: Moment, name: &str) -> Self {
        NarrativeRow {
            moment,
            name: name.into(),
            sentences: Vec::new(),
            note: String::new(),
            is_flagged: false,
        }
    }

    /// Adds the sentences that it does not have yet. Different records can share a caption, such
    /// as "n1 and n2 crash", so it is the wording that must not repeat.
    fn add(&mut self, sentences: impl IntoIterator<Item = String>) {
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
pub struct Narrative {
    /// In the order of time.
    pub rows: Vec<NarrativeRow>,
    /// A sentence that counts the effects of workloads which no row tells.
    pub background: Option<String>,
}

/// Tells a run that has ended.
pub fn tell(run: &mut Run) -> Narrative {
    let script = run.script();
    let keys = &keys(script);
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
    let ordered = std::mem::take(&mut reading.changes);
    let mut updates = Vec::from(ordered.updates()).into_iter().peekable();
    let mut ring = ToldRing::new(cursor.view(), keys);
    let mut changes = Changes::new(ordered);
    for (index, step) in steps.iter().enumerate() {
        // One step can span several changes, each of which ends at its own time.
        let mut has_completed_a_change = false;
        while let Some(moment) = updates.next_if(|moment| *moment < step.end) {
            cursor.seek(run, moment);
            let completed = changes.complete_before_others(cursor.view());
            if !completed.is_empty() {
                let transfers = reading.take_transfers(index, moment);
                rows.extend(transfer_row(cursor.view(), &transfers));
                rows.extend(ring.row(cursor.view()));
                rows.extend(completed);
                has_completed_a_change = true;
            }
        }
        cursor.seek(run, step.end);
        let view = cursor.view();
        if has_completed_a_change {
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
            // Given only this step, `Note::of` skips that search.
            let needs_search = step.commands.is_empty() && noted_kinds.contains(&step.kind);
            row.note =
                Note::of(run, if needs_search { steps } else { slice::from_ref(step) }, step).text;
            if step.kind == StepKind::Rebalance {
                ring.tell_moved_keys(view, row);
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
        let mut row = NarrativeRow::new(last.moment, row_name(last.action));
        row.add_effects(cursor.view(), (!has_several_keys).then_some(&last.key), effects);
        rows.push(row);
    }
    rows.extend(flags::losses(run, &audit, cursor.view(), &own, &causes));
    rows.extend(ends::of_repairs(run, &reading.steps, cursor.view()));
    rows.extend(changes.finish(cursor.view()));
    rows.sort_by_key(|row| row.moment);
    Narrative { rows, background: sentences::totals(&reading.background) }
}

/// The keys of the script's own requests.
fn keys(script: &Script) -> Vec<Key> {
    let (mut keys, mut seen) = (Vec::new(), BTreeSet::new());
    for line in &script.lines {
        if let Command::Operation(request) = &line.command
            && seen.insert(&request.key)
        {
            keys.push(request.key.clone());
        }
    }
    keys
}

fn row_name(action: Action) -> &'static str {
    match action {
        Action::LatePut(_) => "late put",
        Action::Hint => "hint",
        Action::Handoff(_) | Action::HintDeleted(_) | Action::HintRerouted => "handoff",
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
    fn new(view: &View, keys: &'a [Key]) -> Self {
        let keys = if keys.len() <= MOST_LISTED { keys } else { &[] };
        ToldRing { primaries: keys.iter().map(|key| (key, view.primaries(key))).collect() }
    }

    /// Adds what has changed to a row.
    fn tell_moved_keys(&mut self, view: &View, row: &mut NarrativeRow) {
        for (key, told) in &mut self.primaries {
            let now = view.primaries(key);
            if now != *told {
                row.add([format!("Key {key} now belongs on {}.", list(view, &now))]);
                *told = now;
            }
        }
    }

    /// A row of its own for what has changed.
    fn row(&mut self, view: &View) -> Option<NarrativeRow> {
        let mut row = NarrativeRow::new(view.moment, "new ring");
        self.tell_moved_keys(view, &mut row);
        (!row.sentences.is_empty()).then_some(row)
    }
}

/// The transfers of one membership change, at the time of the last.
fn transfer_row(view: &View, transfers: &[Effect]) -> Option<NarrativeRow> {
    let last = transfers.last()?;
    let mut row = NarrativeRow::new(last.moment, row_name(last.action));
    row.add_effects(view, None, transfers);
    Some(row)
}
