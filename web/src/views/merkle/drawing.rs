//! Two Merkle trees side by side, expanded along one path.

use dynamo_core::{Hash, Key};
use dynamo_scene::inspect::descent::{Descent, Level};
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::text::text;

/// The width of a tree, and of one of a node's sixteen children, in SVG units.
const WIDTH: usize = 144;
const CELL: usize = 9;
/// The height of a hash with the edges below it, and of a whole level.
const HASH: usize = 46;
const LEVEL: usize = 78;

/// The first digits of a hash.
fn short(hash: Hash) -> String {
    if hash == Hash::default() { say::views::EMPTY.into() } else { hash.to_string()[..6].into() }
}

fn class<T: PartialEq>([left, right]: &[T; 2]) -> &'static str {
    if left == right { "is-equal" } else { "is-different" }
}

/// Both trees, with an arrow between the replicas of each key that differs. The view's text says
/// the same for screen readers.
pub fn trees(descent: &Descent, arrow: &dyn Fn(&Key) -> &'static str) -> Html {
    let followed = descent.levels.iter().map(|level| level.children[level.followed]);
    let path: Vec<[Hash; 2]> = [descent.roots].into_iter().chain(followed).collect();
    let (right, height) = (WIDTH + 24, descent.levels.len() * LEVEL + HASH - 8);
    let keys = |side: usize| {
        html! {
            <ul class="plain leaf">{ for descent.keys.iter().map(|(key, hashes)| html! {
                <li class={class(hashes)}>
                    <span>{ text(key.as_str()) }</span>
                    <code>{ hashes[side].map_or_else(|| say::views::MISSING.into(), short) }</code>
                </li>
            }) }</ul>
        }
    };
    let sign = |is_equal: bool| if is_equal { "=" } else { "≠" };
    html! {
        <div class="trees" aria-hidden="true">
            <svg viewBox={format!("0 0 {} {height}", right + WIDTH)}>
                { for path.iter().enumerate().map(|(depth, hashes)| html! {
                    <g transform={format!("translate(0 {})", depth * LEVEL)}>
                        { for [0, 1].map(|side| html! {
                            <g transform={format!("translate({})", side * right)}>
                                { tree_node(hashes, side, descent.levels.get(depth)) }
                            </g>
                        }) }
                        <text class="sign" x={(WIDTH + 12).to_string()} y="19">{ sign(hashes[0] == hashes[1]) }</text>
                    </g>
                }) }
            </svg>
            { keys(0) }
            <ul class="plain signs">{ for descent.keys.iter().map(|(key, [left, right])| html! {
                if left == right { <li>{ sign(true) }</li> } else { <li class="is-different">{ arrow(key) }</li> }
            }) }</ul>
            { keys(1) }
        </div>
    }
}

/// A hash in one tree, with its children unless it is a leaf.
fn tree_node(hashes: &[Hash; 2], side: usize, level: Option<&Level>) -> Html {
    let middle = WIDTH / 2;
    let children = level.into_iter().flat_map(|level| {
        level.children.iter().enumerate().map(move |(digit, child)| {
            let x = digit * CELL + CELL / 2;
            let mut edges = format!("M{middle} 25L{x} {HASH}");
            if digit == level.followed {
                edges += &format!("m0 12L{middle} {}", LEVEL + 1);
            }
            let is_empty = child[side] == Hash::default();
            html! {
                <g class={classes!("subtree", class(child), is_empty.then_some("is-empty"))}>
                    <path d={edges} />
                    <rect x={(x - 3).to_string()} y={HASH.to_string()} width="7" height="12" rx="1" />
                </g>
            }
        })
    });
    html! {
        <>
            { for children }
            <g class={class(hashes)}>
                if level.is_none() { <path d={format!("M{middle} 25V{HASH}")} /> }
                <rect x={(middle - 36).to_string()} y="1" width="72" height="24" rx="5" />
                <text x={middle.to_string()} y="18">{ short(hashes[side]) }</text>
            </g>
        </>
    }
}
