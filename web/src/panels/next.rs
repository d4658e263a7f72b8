//! Suggests what to try next. The suggestion depends on the state of the cluster.

use dynamo_core::NodeId;
use dynamo_words as say;
use yew::prelude::*;

use crate::run::index::MarkKind;
use crate::run::shown::{PanelProps, Shown};

/// A suggestion.
#[derive(Debug, PartialEq)]
enum Next {
    Write,
    Crash,
    WriteAgain(NodeId),
    BringBack { keeper: NodeId, owner: NodeId },
    Heal { keeper: NodeId, owner: NodeId },
    Conflict,
    Nothing,
}

fn next(shown: &Shown) -> Next {
    let view = &shown.view;
    let is_up = |id: &NodeId| view.nodes.get(id).is_some_and(|node| node.is_up());
    let mut hints = view
        .nodes
        .iter()
        .flat_map(|(keeper, node)| node.hints().map(|(owner, ..)| (*keeper, owner)));
    if let Some((keeper, owner)) = hints.next() {
        let is_cut = view.links.cuts.holds_back(keeper.into(), owner.into());
        return if !is_up(&owner) {
            Next::BringBack { keeper, owner }
        } else if is_cut {
            Next::Heal { keeper, owner }
        } else {
            Next::Nothing
        };
    }
    let now = view.moment;
    let marks = shown.run.index().marks.iter().take_while(|mark| mark.moment <= now);
    let has_been = |kind: MarkKind| marks.clone().any(|mark| mark.kind == kind);
    if has_been(MarkKind::Conflict) {
        return Next::Nothing;
    }
    if has_been(MarkKind::HintDelivered) {
        return Next::Conflict;
    }
    if let Some(down) = view.nodes.keys().find(|id| !is_up(id)) {
        let last = marks.filter(|it| matches!(it.kind, MarkKind::Crash | MarkKind::Stored)).last();
        let has_written = last.is_some_and(|it| it.kind == MarkKind::Stored);
        return if has_written { Next::Nothing } else { Next::WriteAgain(*down) };
    }
    if has_been(MarkKind::Stored) { Next::Crash } else { Next::Write }
}

/// The suggestion under the answer.
#[component]
pub fn NextStep(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let name = |node| shown.view.name(node);
    let text = match next(shown) {
        Next::Write => say::next::write(shown.view.settings.quorum.n()),
        Next::Crash => say::controls::TRY_CRASH.to_string(),
        Next::WriteAgain(node) => say::next::write_again(name(node)),
        Next::BringBack { keeper, owner } => say::next::bring_back(name(keeper), name(owner)),
        Next::Heal { keeper, owner } => say::next::heal(name(keeper), name(owner)),
        Next::Conflict => say::controls::TRY_CONFLICT.to_string(),
        Next::Nothing => return html! {},
    };
    html! { <p class="next">{ text }</p> }
}
