//! Whose eyes the picture is seen with, and in how much they are wrong. What is wrong about a node
//! stands beside it (`labels.rs`).

use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;

use dynamo_core::NodeId;
use dynamo_words as say;

use super::belief::Difference;
use super::scene::Scene;
use super::space::Area;
use crate::layout::{HEIGHT, WIDTH};
use crate::letters::spelled;
use crate::shape::{Anchor, Item, Point, Shape};

/// The type size of the note, and from line to line.
const NOTE: f64 = 20.0;
const NOTE_STEP: f64 = 25.0;
/// The corner that other labels leave free for the note.
pub(super) const NOTE_AREA: Area =
    Area { at: Point::new(WIDTH - 110.0, HEIGHT - 40.0), width: 220.0, height: 80.0, corner: 0.0 };

/// Marks whose eyes these are, and whom they see otherwise than they are.
pub(super) fn paint(scene: &Scene<'_>, eyes: NodeId, items: &mut Vec<Item>) {
    let scale = scene.layout.scale.max(0.5);
    let radius = scene.layout.radius + 6.0 * scale;
    if let Some(spot) = scene.layout.nodes.get(&eyes) {
        let shape = Shape::Circle { at: spot.at, radius };
        let title = say::eyes::belief(scene.view.name(eyes));
        items.push(Item::new(format!("eyes.{eyes}"), "eyes", shape).titled(title));
    }
    for (node, spot) in &scene.layout.nodes {
        if scene.differences.iter().any(|it| it.node() == Some(*node)) {
            let shape = Shape::Circle { at: spot.at, radius };
            items.push(Item::new(format!("differs.{node}"), "differs", shape));
        }
    }
    paint_note(scene, eyes, items);
}

/// In the corner that clients reach last: whose eyes these are, in how much they are wrong, which
/// versions they lack.
fn paint_note(scene: &Scene<'_>, eyes: NodeId, items: &mut Vec<Item>) {
    let all = &scene.differences;
    let mut lines = Vec::from([(say::eyes::as_sees_it(scene.view.name(eyes)), "eyes-note")]);
    lines.push(match all.len() {
        0 => (say::eyes::ALL_TRUE.to_string(), "eyes-note"),
        1 => (say::eyes::ONE_DIFFERENCE.to_string(), "differs-word"),
        many => (say::eyes::differences(many), "differs-word"),
    });
    for difference in all {
        if let Difference::Lacks(puts) = difference {
            let numbers = scene.letters.numbers(puts.iter().copied());
            lines.push((say::eyes::not_heard_of(spelled(&numbers)), "differs-word"));
        }
    }
    for (line, (text, class)) in lines.into_iter().rev().enumerate() {
        let at = Point::new(WIDTH - 8.0, HEIGHT - 14.0 - line as f64 * NOTE_STEP);
        let shape = Shape::Text { at, text, size: NOTE, anchor: Anchor::End };
        items.push(Item::new(format!("eyes.note.{line}"), class, shape));
    }
}
