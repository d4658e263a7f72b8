//! Compares the nodes' shares of the ring with one hashed token, and with virtual nodes (4.2).

use dynamo_core::{Ring, Shared, Strategy};
use dynamo_scene::node_class;
use dynamo_scene::overview::share;
use dynamo_scene::overview::shares::{MANY_TOKENS, heaviest, spread, with_one_hashed_token};
use dynamo_session::session::{Action, Input};

use crate::kit::prelude::*;
use crate::kit::tag;
use crate::state::store::use_dispatch;

/// The percentage of a bar that one letter of a name needs.
const LETTER: f64 = 4.0;

#[derive(PartialEq, Properties)]
pub struct SharesProps {
    pub ring: Shared<Ring>,
    /// Whether the run can be replayed with hashed tokens.
    pub can_rehash: bool,
}

#[component]
pub fn Shares(SharesProps { ring, can_rehash }: &SharesProps) -> Html {
    let onclick = use_dispatch().callback::<MouseEvent>(Action::InTurn(Input::Tokens(1)));
    let mut replay = can_rehash.then(|| tag::button("link", "Try it", onclick));
    let mut rows = vec![("1 hashed token".to_string(), with_one_hashed_token(ring))];
    for tokens in [8, MANY_TOKENS] {
        rows.push((
            format!("{tokens} tokens"),
            ring.with_strategy(Strategy::RandomRanges { tokens }).ok(),
        ));
    }
    let is_current = |other: &Ring| {
        other.strategy() == ring.strategy()
            && ring
                .members()
                .iter()
                .all(|member| other.share(member.node) == ring.share(member.node))
    };
    if !rows.iter().any(|(_, other)| other.as_ref().is_some_and(is_current)) {
        let name = match ring.strategy() {
            Strategy::RandomRanges { tokens: 1 } if ring.layout().even => {
                "1, spaced by hand".into()
            }
            Strategy::RandomRanges { tokens: tokens @ 2.. } => format!("{tokens} tokens"),
            _ => "This ring".into(),
        };
        rows.push((name, Some(Ring::clone(ring))));
    }
    let row = |(name, other): (String, Option<Ring>)| {
        let other = other?;
        let is_current = is_current(&other);
        let result = match heaviest(ring) {
            Some(member) => {
                format!("{}: {}%", ring.layout().name(member.node), share(&other, member.node))
            }
            None => spread(&other),
        };
        Some(html! {
            <li aria-current={is_current.then_some("true")}>
                <p>{ name }{ if is_current { " (now)" } else { " " } }{ replay.take() }</p>
                <p>{ result }</p>
                { bar(&other, ring) }
            </li>
        })
    };
    html! {
        <div class="shares">
            <p><b>{ "Shares of the ring" }</b></p>
            <ul class="plain">{ for rows.into_iter().filter_map(row) }</ul>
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
