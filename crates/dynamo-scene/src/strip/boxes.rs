//! The boxes of the data centres, and the links between them.

use dynamo_core::{Duration, Endpoint};
use dynamo_explain::phrases::length;
use dynamo_sim::View;
use dynamo_sim::reach::are_linked;

use super::plan::{PADDING, PlacedBox, Plan};
use super::{FONT, Frame, label};
use crate::shape::{Anchor, Item, Point, Shape, number, place};
use crate::stage::fitted;

/// How far the link between the first and the last box runs below them.
const DROP: f64 = 9.0;

impl PlacedBox {
    /// Whether it is a data centre that is cut off as a whole.
    pub(super) fn is_cut_off(&self, cut_off: &[Endpoint]) -> bool {
        self.zone.is_some() && self.nodes.iter().all(|node| cut_off.contains(&(*node).into()))
    }
}

pub(super) fn paint(view: &View, plan: &Plan, cut_off: &[Endpoint], items: &mut Vec<Item>) {
    for (index, placed) in plan.boxes.iter().enumerate() {
        let class = if placed.is_cut_off(cut_off) { "strip-box cut-off" } else { "strip-box" };
        items.push(Item::new(format!("box.{index}"), class, placed.frame.shape(10.0)));
        if let Some(zone) = &placed.zone {
            let at =
                Point::new(placed.frame.left + PADDING + 2.0, placed.frame.top + PADDING + FONT);
            let name = fitted(zone.as_str(), FONT * 0.9, placed.name_width);
            items.push(label(format!("box.{index}.name"), "strip-name", at, name, Anchor::Start));
        }
        for (other_index, other) in
            plan.boxes.iter().enumerate().skip(index + 1).filter(|_| plan.has_links)
        {
            let id = format!("link.{index}.{other_index}");
            paint_link(view, id, [placed, other], other_index == index + 1, items);
        }
    }
}

/// Neighbours are linked across their gap, and others below the box between them.
fn paint_link(
    view: &View,
    id: String,
    [one, other]: [&PlacedBox; 2],
    are_neighbours: bool,
    items: &mut Vec<Item>,
) {
    let (Some(from), Some(to)) = (&one.zone, &other.zone) else { return };
    let has_path =
        |node| other.nodes.iter().any(|peer| are_linked(&view.links, node, (*peer).into()));
    let is_cut = !one.nodes.iter().any(|node| has_path((*node).into()));
    let (left, right) = (one.frame, other.frame);
    let middle = f64::midpoint(left.right(), right.left);
    let (d, text_at) = if are_neighbours {
        let y = left.centre().y;
        (
            format!("M{}H{}", place(Point::new(left.right(), y)), number(right.left)),
            Point::new(middle, y - FONT),
        )
    } else {
        let y = left.bottom() + DROP;
        let half = |frame: Frame, end: f64| {
            format!(
                "M{}V{}H{}",
                place(Point::new(frame.centre().x, frame.bottom())),
                number(y),
                number(end)
            )
        };
        (half(left, middle - 26.0) + &half(right, middle + 26.0), Point::new(middle, y))
    };
    let delay = view.links.delay_between(from, to);
    let title = match is_cut {
        true => format!("{from} and {to} cannot reach each other."),
        false => format!("A message between {from} and {to} takes {} more.", length(delay)),
    };
    let class = if is_cut { "strip-link cut-off" } else { "strip-link" };
    items.push(Item::new(id.clone(), class, Shape::Path { d }).titled(title));
    if is_cut {
        items.push(label(
            id + ".delay",
            "strip-note failed",
            text_at,
            "cut".into(),
            Anchor::Middle,
        ));
    } else if delay > Duration::ZERO {
        items.push(label(id + ".delay", "strip-note", text_at, length(delay), Anchor::Middle));
    }
}
