//! Compares the nodes' shares of the ring with those of other rings (4.2).

use dynamo_analysis::overview::share;
use dynamo_analysis::overview::shares::{alternatives, heaviest};
use dynamo_core::{Member, Ring, Shared};
use dynamo_explain::phrases::shares::{name, spread};
use dynamo_scene::palette::node_class;
use dynamo_session::session::{Action, UserInput};
use dynamo_sim::english;
use yew::prelude::*;

use crate::kit::tag;
use crate::state::store::use_dispatch;

/// The percentage of a bar that one letter of a name needs.
const LETTER: f64 = 4.0;

#[derive(PartialEq, Properties)]
pub(crate) struct SharesProps {
    pub ring: Shared<Ring>,
    /// The rings that the run has had. Without them, it has those that the cluster could have,
    /// which would answer the questions of a lesson.
    pub earlier: Option<Vec<Shared<Ring>>>,
    /// Whether the run can be replayed with hashed tokens.
    pub can_rehash: bool,
}

#[component]
pub(crate) fn Shares(SharesProps { ring, earlier, can_rehash }: &SharesProps) -> Html {
    let onclick = use_dispatch().callback::<MouseEvent>(Action::InTurn(UserInput::Tokens(1)));
    let mut replay = can_rehash.then(|| tag::command_button("link", "Try it", onclick));
    let mut rows = match earlier {
        Some(rings) => rings.iter().map(|other| Ring::clone(other)).collect(),
        None => alternatives(ring),
    };
    let is_current = |other: &Ring| {
        let has_share = |member: &Member| other.share(member.node) == ring.share(member.node);
        other.strategy() == ring.strategy() && ring.members().iter().all(has_share)
    };
    // The current ring is the last that the run has had, even if it has had it before.
    rows.retain(|other| earlier.is_none() || !is_current(other));
    if !rows.iter().any(is_current) {
        rows.push(Ring::clone(ring));
    }
    let has_resized = rows.iter().any(|other| other.members().len() != ring.members().len());
    let row = |other: &Ring| {
        let is_current = is_current(other);
        let size =
            has_resized.then(|| format!(", {}", english::counted(other.members().len(), "node")));
        let result = match heaviest(ring).filter(|member| other.member(member.node).is_some()) {
            Some(member) => {
                format!("{}: {}%", ring.layout().name(member.node), share(other, member.node))
            }
            None => spread(other),
        };
        html! {
            <li aria-current={is_current.then_some("true")}>
                <p>{ name(other) }{ size }{ if is_current { " (now)" } else { " " } }{ replay.take() }</p>
                <p>{ result }</p>
                { bar(other, ring) }
            </li>
        }
    };
    html! {
        <div class="shares">
            <p><b>{ "Shares of the ring" }</b></p>
            <ul class="plain">{ for rows.iter().map(row) }</ul>
        </div>
    }
}

/// A bar that is divided as a ring is, with the nodes' names from the `current` one.
fn bar(ring: &Ring, current: &Ring) -> Html {
    let (mut left, mut parts, mut texts) = (0.0, Vec::new(), Vec::new());
    let percent = |value: f64| dynamo_scene::shape::number(value) + "%";
    for member in ring.members() {
        let name = current.layout().name(member.node);
        let width = f64::from(ring.share(member.node)) / 10_000.0;
        texts.push(format!("{name} {}%", share(ring, member.node)));
        parts.push(html! {
            <>
                <rect class={node_class(member.node)} x={percent(left)} width={percent(width)} height="100%" rx="4" />
                if width >= LETTER * name.chars().count() as f64 { <text x={percent(left + width / 2.0)} y="50%">{ name }</text> }
            </>
        });
        left += width;
    }
    html! { <svg role="img" aria-label={texts.join(", ")}>{ for parts }</svg> }
}
