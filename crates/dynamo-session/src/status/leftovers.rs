//! What no repair undoes: lost writes, resurrected values and conflicts.

use dynamo_analysis::condition::survey::Survey;
use dynamo_analysis::replicas::merged;
use dynamo_check::audit::Anomaly;
use dynamo_core::{ClientId, Key, RequestId};
use dynamo_explain::steps::versions;
use dynamo_sim::View;
use dynamo_sim::trace::Ended;

use super::{ClusterProblem, Concern, Remedy, quoted};
use crate::trace::hold::get;
use crate::trace::shared::SharedRun;

pub(super) fn all(
    run: &SharedRun,
    view: &View,
    survey: &Survey<'_>,
    focus: Option<&Key>,
    client: ClientId,
) -> Vec<ClusterProblem> {
    let is_acknowledged = |put: &RequestId| {
        view.requests.get(put).is_some_and(|it| matches!(it.ended, Some((_, Ended::Stored, _))))
    };
    let mut lost: Vec<RequestId> =
        survey.stranded.iter().copied().filter(is_acknowledged).collect();
    let (mut back, events) = (survey.resurrected.clone(), run.events_at(view.moment));
    for flag in run.audit().flags().iter().filter(|flag| flag.applies_after(events)) {
        match flag.anomaly {
            Anomaly::LostWrite => lost.push(flag.write),
            Anomaly::Resurrected(put)
                if !back.contains(&put) && merged(view, &flag.key).dot_of(put).is_some() =>
            {
                back.push(put)
            }
            _ => {}
        }
    }
    let sentence = |puts: &[RequestId], noun: &str, state: &str| {
        let key = &view.requests.get(puts.first()?)?.started.key;
        Some(match puts.len() {
            1 if Some(key) == focus => {
                format!("The {noun} {} is {state}.", versions(view, key, &mut puts.iter().copied()))
            }
            1 => format!("A {noun} of {} is {state}.", quoted(key)),
            count => format!("{count} {noun}s are {state}."),
        })
    };
    let all = [
        (sentence(&lost, "write", "lost"), "No repair brings back what no member stores."),
        (sentence(&back, "deleted value", "back"), "A client has to get it and delete it again."),
    ];
    all.into_iter()
        .filter_map(|(headline, detail)| {
            Some(ClusterProblem::new(Concern::Leftover, headline?, detail))
        })
        .chain(conflicts(&survey.conflicts, focus, client))
        .collect()
}

/// The keys with siblings. The remedy merges the focused one first.
fn conflicts(keys: &[&Key], focus: Option<&Key>, client: ClientId) -> Option<ClusterProblem> {
    let key = focus.filter(|focus| keys.contains(focus)).or(keys.first().copied())?;
    let subject = if keys.len() == 1 { quoted(key) } else { format!("{} keys", keys.len()) };
    let merge = Remedy::new(format!("Merge {}", quoted(key)), get(client, key, None));
    Some(ClusterProblem {
        concern: Concern::Leftover,
        headline: format!("Replicas hold siblings of {subject}."),
        detail: "Only a client can merge them.".into(),
        remedies: vec![Remedy { opens_merge: true, ..merge.labelled("Merge") }],
    })
}
