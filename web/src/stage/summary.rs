//! The ring in a few sentences, for screen readers.

use dynamo_analysis::condition::affected_nodes;
use dynamo_analysis::overview::Mode;
use dynamo_analysis::replicas::rows;
use dynamo_core::NodeId;
use dynamo_explain::phrases::request_sentence;
use dynamo_session::shown::Shown;
use dynamo_session::words::text;
use dynamo_sim::english;
use dynamo_sim::script::FaultKind;
use itertools::Itertools;

/// The faults, and who stores which version of the key or what the mode shows of the cluster.
pub(crate) fn summary(shown: &Shown) -> String {
    let view = &shown.view;
    let names = |nodes: Vec<NodeId>| nodes.into_iter().map(|it| view.name(it)).join(", ");
    let down = names(affected_nodes(view, FaultKind::Crash));
    let mut said = format!("A ring of {}", view.ring.members().len());
    said += &if down.is_empty() { ", all up.".into() } else { format!(", with {down} down.") };
    if !view.links.cuts.is_empty() {
        said += &format!(" {}", dynamo_explain::phrases::blocked_links(view));
    }
    if let Some(report) = shown.report.as_ref().filter(|_| shown.is_traffic()) {
        return format!("{said} {}", report.summary());
    }
    let why = shown.why.as_ref();
    let explained = why.and_then(|why| why.drawn_request(view, shown.pick.as_ref()));
    if let Some(request) = explained.and_then(|id| view.requests.get(&id)) {
        said +=
            &format!(" It shows only one request: {}", request_sentence(request, shown.names()));
    }
    let focus = why.and_then(|why| why.key.as_ref()).or(shown.focus.as_ref());
    let Some(key) = focus.filter(|_| shown.mode == Mode::Key) else {
        let state = shown.run.caption_in(
            shown.mode,
            view,
            None,
            shown.viewer(),
            None,
            shown.focus.as_ref(),
        );
        return format!("{said} {}", state.unwrap_or_default());
    };
    said += &format!(" {} belongs on {}.", text(key.as_str()), names(view.primaries(key)));
    for row in rows(view, key) {
        let versions = row.versions.iter().map(|it| {
            let hint = it.hint_for.map(|node| format!(" as a hint for {}", view.name(node)));
            shown.names().version(it.put, it.number) + &hint.unwrap_or_default()
        });
        let held = if row.versions.is_empty() {
            "nothing".into()
        } else {
            english::listed(&versions.collect_vec())
        };
        said += &format!(" {} has {held}.", view.name(row.node));
    }
    said
}
