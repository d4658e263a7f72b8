//! The descent through two trees in words, and whose version of each differing key wins.

use dynamo_core::{Key, NodeId};
use dynamo_scene::inspect::descent::Descent;
use dynamo_sim::View;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::text::text;

/// What merging two replicas of a key does. Hashes only show that they differ; their versions decide.
#[derive(Clone, Copy)]
pub enum Winner {
    /// The replica on this side, 0 or 1, includes the other.
    Side(usize),
    Neither,
}

impl Winner {
    pub fn of(view: &View, pair: [NodeId; 2], key: &Key) -> Self {
        let stored = |node| view.nodes.get(&node).and_then(|it| it.replica(key)).cloned();
        let [left, right] = pair.map(|node| stored(node).unwrap_or_default());
        match (left.includes(&right), right.includes(&left)) {
            (true, false) => Winner::Side(0),
            (false, true) => Winner::Side(1),
            _ => Winner::Neither,
        }
    }

    /// The direction in which versions are copied.
    pub fn arrow(self) -> &'static str {
        match self {
            Winner::Side(0) => "→",
            Winner::Side(_) => "←",
            Winner::Neither => "↔",
        }
    }
}

pub fn steps(view: &View, pair: [NodeId; 2], descent: &Descent) -> Html {
    if descent.keys.is_empty() {
        return html! { <p>{ say::views::BOTH_EMPTY }</p> };
    }
    if descent.roots[0] == descent.roots[1] {
        return html! { <p>{ say::views::ROOTS_EQUAL }</p> };
    }
    let levels = descent.levels.iter().map(|level| {
        let differing = level.children.iter().filter(|[left, right]| left != right).count();
        say::views::subtrees_differ(differing, level.children.len())
    });
    let differing: Vec<_> =
        descent.keys.iter().filter(|(_, [left, right])| left != right).collect();
    let leaf =
        format!("Differing keys in the leaf: {} of {}.", differing.len(), descent.keys.len());
    let outcomes = differing.into_iter().map(|(key, hashes)| {
        let (winner, key) = (Winner::of(view, pair, key), text(key.as_str()));
        let Winner::Side(side) = winner else {
            return format!("Neither wins {key}: the replicas merge their versions and keep concurrent ones as siblings.");
        };
        let [winner, loser] = [side, 1 - side].map(|it| view.name(pair[it]));
        match hashes[1 - side] {
            None => format!("{winner} wins: {loser} lacks {key} and gets a copy."),
            Some(_) => format!("{winner} wins: its versions of {key} include or supersede {loser}’s."),
        }
    });
    html! {
        <ol class="descent">
            <li>{ say::views::ROOTS_DIFFER }</li>
            { for levels.chain([leaf]).map(|step| html! { <li>{ step }</li> }) }
            { for outcomes.map(|outcome| html! { <li><strong>{ outcome }</strong></li> }) }
        </ol>
    }
}
