//! In Gossip: the hops of a membership change, and the messages that change what a node believes.

use dynamo_analysis::overview::{GossipHop, Rumour};
use dynamo_explain::phrases::Names;
use dynamo_explain::phrases::overview::{MANY_HOPS, hops_caption};

use super::{Feature, Flight, Highlight, Showing};
use crate::trace::shared::SharedRun;

/// Later hops share one caption, so that the first ones keep their time in a large cluster.
const MOST_NAMED: usize = 8;

/// One highlight for each group of overlapping hops that the stage draws.
pub(crate) fn hops(showing: &Showing<'_>, run: &SharedRun) -> Vec<Highlight> {
    let mut in_order: Vec<GossipHop> = Vec::new();
    for hop in run.index().chronicle.hops() {
        if showing.start < hop.end && hop.end <= showing.end {
            in_order.push(*hop);
        }
    }
    in_order.sort_by_cached_key(|hop| hop.start);
    let mut cursor = run.get().cursor();
    let mut all: Vec<Highlight> = Vec::new();
    let (mut group, mut origin) = (Vec::new(), String::new());
    for (earlier, hop) in in_order.into_iter().enumerate() {
        cursor.seek(&run.get(), hop.start.max(showing.start));
        let view = cursor.view();
        let tellings =
            match run.rumour(view, showing.watched.pick.as_ref(), showing.watched.entered) {
                Rumour::Change(_, tellings, drawn) if drawn.contains(&hop) => tellings,
                _ => continue,
            };
        let feature = if hop.is_lost { Feature::LostHop } else { Feature::Hop };
        if earlier >= MOST_NAMED {
            all.push(Highlight::new(hop.start, hop.end.time, feature, MANY_HOPS.into()));
            continue;
        }
        if let Some(last) = all.last_mut().filter(|last| last.contains(hop.start.time)) {
            group.push(hop);
            last.add(hop.start.time, hop.end.time, feature);
            last.text = format!("{origin}{}", hops_caption(view, &group));
            continue;
        }
        // Nothing moves when the first node is told, so that has no beat of its own.
        origin = match tellings[..] {
            [first] if all.is_empty() && showing.start.time < first.at => {
                format!("An administrator told {}. ", view.name(first.node))
            }
            _ => String::new(),
        };
        group = vec![hop];
        let text = format!("{origin}{}", hops_caption(view, &group));
        all.push(Highlight::new(hop.start, hop.end.time, feature, text));
    }
    all
}

/// The unanswered messages to the node that the stage is about, with their timers, and its replies.
pub(crate) fn evidence(
    showing: &Showing<'_>,
    run: &SharedRun,
    flights: &[Flight],
) -> Vec<Highlight> {
    let (index, played) = (run.index(), run.get());
    let mut cursor = played.cursor();
    let highlight = |flight: &Flight| {
        let about = index.chronicle.evidence_about(flight.id)?;
        cursor.seek(&played, flight.start);
        let rumour =
            run.rumour(cursor.view(), showing.watched.pick.as_ref(), showing.watched.entered);
        if !matches!(rumour, Rumour::Health(subject, _) if subject == about) {
            return None;
        }
        let (name, _) = played.trace().message(flight.id)?;
        let [from, to] = [name.from, name.to].map(|end| Names::of(cursor.view()).endpoint(end));
        if name.from == about.into() {
            let text = format!("{to} hears from {from} again.");
            return Some(Highlight::new(flight.start, flight.end, Feature::Reply, text));
        }
        let text = format!("{from} sends {to} a request, and waits for a reply.");
        let mut request = Highlight::new(flight.start, flight.end, Feature::Unanswered, text);
        let waits = index.steps.waits(flight.start).iter();
        let mut expired = waits.take_while(|wait| wait.due <= showing.end.time);
        if let Some(wait) =
            expired.find(|wait| name.from == wait.node.into() && rumour.depends_on(wait))
        {
            request.add(wait.start, wait.due, Feature::Timeout);
        }
        Some(request)
    };
    flights.iter().filter_map(highlight).collect()
}
