//! Texts for version graphs, Merkle trees, costs, and the views of single nodes.

use dynamo_analysis::belief;
use dynamo_analysis::inspect::cost::{Awaited, Cost, WaitingPeriod};
use dynamo_analysis::inspect::history::Holder;
use dynamo_analysis::letters::Letters;
use dynamo_core::{Duration, Key, NodeId, RequestId, Timer};
use dynamo_explain::phrases::{Names, beliefs};
use dynamo_sim::{Time, View, time};

/// How a node holds a version, as the end of `n3 ...`.
pub(crate) fn holder(view: &View, holder: &Holder) -> String {
    let mut text =
        holder.owner.map(|it| format!(" (hint for {})", view.name(it))).unwrap_or_default();
    if !holder.is_durable {
        text.push_str(" (not flushed)");
    }
    if !holder.is_up {
        text.push_str(" (down)");
    }
    text
}

/// How the view of a node differs from the actual state, a sentence for each difference.
fn differences(view: &View, focus: Option<&Key>, node: NodeId) -> Vec<String> {
    let versions = Letters::of(view, focus);
    let letters = |puts: &[RequestId]| {
        let name = |put: &RequestId| Some(Names::of(view).version(*put, versions.index(*put)?));
        let letters: Vec<String> = puts.iter().filter_map(name).collect();
        letters.join(" ")
    };
    let all = belief::differences(view, node, focus);
    all.iter().map(|it| beliefs::said(it, node, &letters, Names::of(view))).collect()
}

/// How the view of a node differs from the actual state: the first difference, and how many more
/// there are.
pub(crate) fn viewed_node(view: &View, focus: Option<&Key>, node: NodeId) -> String {
    let all = differences(view, focus, node);
    match all.as_slice() {
        [] => format!("{}'s local view is up to date.", view.name(node)),
        [only] => only.clone(),
        [first, rest @ ..] => format!("{first} ({} more)", rest.len()),
    }
}

/// A length of time in milliseconds.
pub(crate) fn millis(length: Duration) -> String {
    format!("{} ms", time::millis(Time(length.as_micros())))
}

/// How many messages an operation sent, and how many of them after its end.
pub(crate) fn messages(cost: &Cost) -> String {
    match cost.afterwards {
        0 => cost.messages.to_string(),
        after => format!("{}, {after} of them after the response", cost.messages),
    }
}

/// How long an operation took, and whether that is within the target.
pub(crate) fn took(length: Duration) -> String {
    let is_over = length > dynamo_analysis::inspect::cost::TARGET;
    format!(
        "{}, {} the paper’s 300 ms SLA",
        millis(length),
        if is_over { "over" } else { "within" }
    )
}

/// What an operation waited for.
pub(crate) fn awaited(wait: &WaitingPeriod) -> String {
    match &wait.what {
        Awaited::Message(kind, from, to) => format!("{kind} in flight from {from} to {to}"),
        Awaited::Disk(node) => format!("disk I/O on {node}"),
        Awaited::Timer(node, Timer::Silence(_)) => format!("replica timeout on {node}"),
        Awaited::Timer(node, Timer::Deadline(_)) => format!("quorum timeout on {node}"),
        Awaited::Timer(node, _) => format!("a timer on {node}"),
        Awaited::Patience(client) => format!("client timeout on {client}"),
    }
}

/// The CSS class of a wait.
pub(crate) fn sort_of(wait: &WaitingPeriod) -> &'static str {
    match wait.what {
        Awaited::Message(..) => "wait-message",
        Awaited::Disk(_) => "wait-disk",
        Awaited::Timer(..) | Awaited::Patience(_) => "wait-timer",
    }
}
