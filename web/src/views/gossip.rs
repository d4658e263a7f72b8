//! The Gossip view: what the stage draws in that mode, as a curve and a list (4.8).

mod curve;

use dynamo_analysis::condition::{Stall, has_departed};
use dynamo_analysis::gossip::Phase;
use dynamo_analysis::overview::{Belief, Reason, Rumour, Telling};
use dynamo_explain::phrases::length;
use dynamo_explain::phrases::overview::news;
use dynamo_explain::steps::obstacles::{EVERY_MEMBER, waits};
use dynamo_session::shown::Shown;
use yew::prelude::*;

use super::summary::{nothing, summary};
use crate::kit::tag;
use crate::parts::marked_node;
use crate::state::store::Dispatch;

pub(crate) fn gossip(shown: &Shown, dispatch: &Dispatch) -> Html {
    let view = &*shown.view;
    let line = |id, text: String| html! { <li>{ marked_node(dispatch, id) }{ " " }{ text }</li> };
    let rumour = shown.run.rumour(view, shown.pick.as_ref(), shown.entered);
    let count = match &rumour {
        Rumour::Change(it, ..) => format!(
            "Nodes that know: {} of {}.",
            it.informed.len(),
            it.informed.len() + it.uninformed.len()
        ),
        Rumour::Health(_, all) => format!(
            "Nodes that suspect it: {} of {}.",
            all.iter().filter(|it| it.is_down).count(),
            all.len()
        ),
        Rumour::Nothing => String::new(),
    };
    // In a lesson or the tour, an explanation could answer the open question.
    let explains = dispatch.session().offers().controls;
    let (title, head, lines, note): (String, Html, Html, _) = match rumour {
        Rumour::Nothing => {
            return nothing(
                "Membership has not changed. When a node joins or leaves, gossip spreads the \
                 update.",
            );
        }
        Rumour::Change(spread, tellings, _) => {
            let told = |telling: &Telling| {
                let source = match telling.from {
                    Some(from) if !spread.informed.contains(&from) && has_departed(view, from) => {
                        format!(
                            "{}, which has left but still gossips, after {}",
                            view.name(from),
                            length(telling.after)
                        )
                    }
                    Some(from) => format!("{} after {}", view.name(from), length(telling.after)),
                    None => "an administrator".into(),
                };
                line(telling.node, format!("heard it from {source}"))
            };
            let waiting = spread.uninformed.iter().map(|it| line(*it, "does not know yet".into()));
            let phase = match spread.phase {
                Phase::Spreading if explains && !spread.uninformed.is_empty() => EVERY_MEMBER,
                Phase::Spreading => "Gossip is spreading it.",
                Phase::Transferring => "Keys are being transferred.",
                Phase::Switching => "Nodes are switching to the new ring.",
                Phase::Complete => "It is in effect.",
            };
            let phase = match Stall::of(view).filter(|_| explains && spread.uninformed.is_empty()) {
                Some(stall) if !spread.is_in_effect() => waits(view, &spread.change, &stall),
                _ => phase.into(),
            };
            let title = format!("Nodes that know “{}”", news(view, &spread.change));
            let head = curve::curve(view, &tellings, spread.uninformed.len());
            (title, head, tellings.iter().map(told).chain(waiting).collect(), phase)
        }
        Rumour::Health(about, beliefs) => {
            let belief = |it: &Belief| match it.reason {
                Reason::None => line(it.by, "thinks it is up".into()),
                Reason::Reply => line(it.by, "thinks it is up: it replied".into()),
                Reason::Timeout(waited) => {
                    let within = waited.map(|it| format!(" in {}", length(it))).unwrap_or_default();
                    line(it.by, format!("suspects it: no reply{within}"))
                }
            };
            let title = format!("What nodes believe about {}", view.name(about));
            let head = html! {
                if explains { { tag::hint("Gossip carries membership changes, but no suspicions.") } }
            };
            (
                title,
                head,
                beliefs.iter().map(belief).collect(),
                "Failure detection is local: a node suspects a peer that does not respond to it."
                    .into(),
            )
        }
    };
    html! {
        <>
            { summary(count) }
            <h2>{ title }</h2>
            { head }
            <ul class="plain rumour">{ lines }</ul>
            <p>{ note }</p>
            { tag::hint("Select a node to see what the others believe about it.") }
        </>
    }
}
