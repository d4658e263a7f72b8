//! The wrong results of a script's own requests, each with the cause that "Why?" gives.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_check::audit::{Anomaly, Audit};
use dynamo_check::diagnosis::causes_of_flag;
use dynamo_check::known::Known;
use dynamo_core::{Key, RequestId};
use dynamo_explain::notes::Note;
use dynamo_explain::notes::notes;
use dynamo_explain::phrases::conflicts;
use dynamo_sim::trace::{Access, EventId};
use dynamo_sim::{Run, View};

use super::Row;
use crate::steps::naming::{Naming, Style};

/// The sentences about each flag, by its request and its event.
pub(super) type Causes = BTreeMap<(RequestId, EventId), Vec<String>>;

/// Reads the run once, up to the last flag on one of its `own` requests.
pub(super) fn causes(run: &mut Run, audit: &Audit, own: &BTreeSet<RequestId>) -> Causes {
    let (mut known, mut seen) = (Known::new(&run.script().setup), 0);
    let (mut all, mut cursor) = (Causes::new(), run.cursor());
    for flag in audit.flags().iter().filter(|flag| own.contains(&flag.request)) {
        let Some(record) = run.trace().get(flag.event) else { continue };
        let end = flag.event.0 as usize + 1;
        run.trace().show(seen, end, |id, record| known.see(id, record));
        seen = end;
        cursor.seek(run, record.moment);
        let view = cursor.view();
        let version = |put| Naming::new(view, Style::Nouns).of_put(put);
        let causes = causes_of_flag(run, audit, (view, &known), flag);
        let notes = notes(run.trace(), view, &causes, &version);
        all.insert((flag.request, flag.event), notes.iter().map(Note::sentence).collect());
        run.tidy();
    }
    all
}

/// The `own` writes that were lost or discarded. That is no step, and can happen at any time.
pub(super) fn losses(
    run: &Run,
    audit: &Audit,
    view: &View,
    own: &BTreeSet<RequestId>,
    causes: &Causes,
) -> Vec<Row> {
    let (mut rows, naming) = (Vec::new(), Naming::new(view, Style::Values));
    let mut add = |name: &str,
                   event: EventId,
                   (key, put): (&Key, RequestId),
                   fate: &str,
                   cause: &[String]| {
        if own.contains(&put)
            && let Some(record) = run.trace().get(event)
        {
            let mut row = Row::new(record.moment, name);
            row.add([format!(
                "{}’s write of {} to {key} {fate}.",
                put.client,
                naming.name(key, &[put])
            )]);
            row.add(cause.iter().cloned());
            rows.push(Row { is_flagged: true, ..row });
        }
    };
    let discards = audit.discards(usize::MAX);
    for discard in discards {
        let fate = format!(
            "loses to {} under last write wins",
            naming.name(&discard.key, &[discard.winner])
        );
        add(
            "discarded",
            discard.event,
            (&discard.key, discard.write),
            &fate,
            discard.skew(audit).map(|skew| conflicts::skew(view, skew) + ".").as_slice(),
        );
    }
    let lost = audit.flags().iter().filter(|flag| flag.anomaly == Anomaly::LostWrite);
    // A write that a lost one had replaced is not worth a line.
    let mut covered: BTreeSet<RequestId> = discards.iter().map(|discard| discard.write).collect();
    for put in lost.clone().filter_map(|flag| view.requests.get(&flag.write)) {
        if let Access::Put { replaces, .. } = &put.started.access {
            covered.extend(replaces);
        }
    }
    for flag in lost.filter(|flag| !covered.contains(&flag.write)) {
        let cause = causes.get(&(flag.request, flag.event)).map_or(&[][..], Vec::as_slice);
        let write = (&flag.key, flag.write);
        add("lost write", flag.event, write, "was acknowledged, but is on no disk", cause);
        if let Some(event) = flag.recovered {
            add("recovered", event, write, "is on a disk again", &[]);
        }
    }
    rows
}
