//! The wrong results of a script's own requests, each with the cause that "Why?" gives.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_analysis::causality::Question;
use dynamo_check::Known;
use dynamo_check::audit::{Anomaly, Audit, Flag};
use dynamo_check::diagnosis::{causes_of_flag, diagnose};
use dynamo_core::{Key, RequestId};
use dynamo_sim::trace::{Access, EventId};
use dynamo_sim::{Run, View};

use super::NarrativeRow;
use crate::notes::{Note, notes};
use crate::phrases::conflicts;
use crate::steps::explanation::opening;
use crate::steps::naming::{Naming, Style};
use crate::walkthrough::sources;

/// Each diagnosis replays the run, so only those of the first wrong results get replays.
const MOST_REPLAYED: usize = 20;

/// The sentences about each flag, by its request and its event.
pub(super) type Causes = BTreeMap<(RequestId, EventId), Vec<String>>;

/// Reads the run once, up to the last flag on one of its `own` requests.
pub(super) fn causes(run: &mut Run, audit: &Audit, own: &BTreeSet<RequestId>) -> Causes {
    let mut known = Known::new(&run.script().setup);
    let mut seen = 0;
    let mut cursor = run.cursor();
    let mut all = Causes::new();
    for flag in audit.flags().iter().filter(|flag| own.contains(&flag.request)) {
        let Some(record) = run.trace().get(flag.event) else { continue };
        let end = flag.event.0 as usize + 1;
        run.trace().show(seen, end, |id, record| known.see(id, record));
        seen = end;
        cursor.seek(run, record.moment);
        let sentences = why(run, audit, (cursor.view(), &known), flag, all.len() < MOST_REPLAYED);
        all.insert((flag.request, flag.event), sentences);
        run.tidy();
    }
    all
}

/// The opening of "Why?", and then the sentences of the diagnosis. Without replays, the opening is
/// the one that the page shows before its own, and names no fault.
fn why(
    run: &Run,
    audit: &Audit,
    (view, known): (&View, &Known),
    flag: &Flag,
    may_replay: bool,
) -> Vec<String> {
    let version = |put| Naming::new(view, Style::Nouns).of_put(put);
    let question = Question::Event(flag.event);
    // One fault can lose several writes, but the replays test only one of them.
    let is_tested = may_replay && sources::flag(audit, &question).as_ref() == Some(flag);
    let (opening, causes) = if is_tested {
        let diagnosis = diagnose(run, audit, &question);
        let (opening, _) = opening::of_diagnosis(run.trace(), view, flag, &diagnosis);
        (opening, diagnosis.causes)
    } else {
        (opening::of_flag(view, flag), causes_of_flag(run, audit, (view, known), flag))
    };
    let notes = notes(run.trace(), view, &causes, &version);
    [opening].into_iter().chain(notes.iter().map(Note::sentence)).collect()
}

/// The `own` writes that were lost or discarded. That is no step, and can happen at any time.
pub(super) fn losses(
    run: &Run,
    audit: &Audit,
    view: &View,
    own: &BTreeSet<RequestId>,
    causes: &Causes,
) -> Vec<NarrativeRow> {
    let naming = Naming::new(view, Style::Values);
    let row = |name: &str, event: EventId, sentences: Vec<String>| {
        let moment = run.trace().get(event)?.moment;
        Some(NarrativeRow { sentences, is_flagged: true, ..NarrativeRow::new(moment, name) })
    };
    let write = |key: &Key, put: RequestId| {
        format!("{}’s write of {} to {key}", put.client, naming.name(key, &[put]))
    };
    let mut rows = Vec::new();
    let discards = audit.discards(usize::MAX);
    for discard in discards.iter().filter(|discard| own.contains(&discard.write)) {
        let mut sentences =
            vec![conflicts::discard(discard, &|put| naming.name(&discard.key, &[put]))];
        sentences.extend(discard.skew(audit).map(|skew| conflicts::skew(view, skew) + "."));
        if let Some(mut discarded) = row("discarded", discard.event, sentences) {
            discarded.name_key(&discard.key);
            rows.push(discarded);
        }
    }
    let lost = audit.flags().iter().filter(|flag| flag.anomaly == Anomaly::LostWrite);
    // A write that a lost one had replaced is not worth a line.
    let mut covered: BTreeSet<RequestId> = discards.iter().map(|discard| discard.write).collect();
    for put in lost.clone().filter_map(|flag| view.requests.get(&flag.write)) {
        if let Access::Put { replaces, .. } = &put.started.access {
            covered.extend(replaces);
        }
    }
    for flag in lost.filter(|flag| own.contains(&flag.write) && !covered.contains(&flag.write)) {
        let why = causes.get(&(flag.request, flag.event)).cloned().unwrap_or_default();
        if let Some(mut loss) = row("lost write", flag.event, why) {
            loss.name_key(&flag.key);
            rows.push(loss);
        }
        if let Some(event) = flag.recovered {
            let sentence = format!("{} is on a disk again.", write(&flag.key, flag.write));
            rows.extend(row("recovered", event, vec![sentence]));
        }
    }
    rows
}
