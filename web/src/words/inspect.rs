//! Texts for version graphs, Merkle trees, costs, and the views of single nodes.

use dynamo_core::{Duration, Key, NodeId, RequestId, Timer};
use dynamo_scene::cost::{Awaited, Cost, Wait};
use dynamo_scene::eyes;
use dynamo_scene::history::Holder;
use dynamo_scene::letters::Letters;
use dynamo_scene::words::Names;
use dynamo_sim::transcript;
use dynamo_sim::{Time, View};
use dynamo_words as say;

/// How a node holds a version, as the end of `n3 ...`.
pub fn holder(view: &View, holder: &Holder) -> String {
    let mut text = holder.owner.map(|it| say::graph::as_hint(view.name(it))).unwrap_or_default();
    if !holder.is_durable {
        text.push_str(say::graph::BUFFERED);
    }
    if !holder.is_up {
        text.push_str(say::graph::DOWN);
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
    let all = eyes::differences(view, node, focus);
    all.iter().map(|it| eyes::said(it, node, &letters, Names::of(view))).collect()
}

/// The same in one sentence.
pub fn eyes(view: &View, focus: Option<&Key>, node: NodeId) -> String {
    let all = differences(view, focus, node);
    match all.as_slice() {
        [] => say::eyes::sees_all(view.name(node)),
        [only] => only.clone(),
        [first, rest @ ..] => say::eyes::and_more(first, rest.len()),
    }
}

/// A length of time in milliseconds.
pub fn millis(length: Duration) -> String {
    say::meter::millis(transcript::millis(Time(length.as_micros())))
}

/// How many messages an operation sent, and how many of them after its end.
pub fn messages(cost: &Cost) -> String {
    match cost.afterwards {
        0 => cost.messages.to_string(),
        after => say::meter::messages_after(cost.messages, after),
    }
}

/// How long an operation took, and whether that is within the target.
pub fn took(length: Duration) -> String {
    let is_over = length > dynamo_scene::cost::TARGET;
    say::meter::against_target(
        millis(length),
        if is_over { say::meter::OVER } else { say::meter::WITHIN },
    )
}

/// What an operation waited for.
pub fn awaited(wait: &Wait) -> String {
    match &wait.what {
        Awaited::Message(kind, from, to) => say::meter::waits_for_message(kind, from, to),
        Awaited::Disk(node) => say::meter::waits_for_disk(node),
        Awaited::Timer(node, Timer::Silence(_)) => say::meter::waits_for_silent(node),
        Awaited::Timer(node, Timer::Deadline(_)) => say::meter::waits_for_deadline(node),
        Awaited::Timer(node, _) => say::meter::waits_for_timer(node),
        Awaited::Patience(client) => say::meter::waits_for_answer(client),
    }
}

/// The CSS class of a wait.
pub fn sort_of(wait: &Wait) -> &'static str {
    match wait.what {
        Awaited::Message(..) => "wait-message",
        Awaited::Disk(_) => "wait-disk",
        Awaited::Timer(..) | Awaited::Patience(_) => "wait-timer",
    }
}
