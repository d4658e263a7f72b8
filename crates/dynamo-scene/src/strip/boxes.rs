//! The boxes of the data centres, and the links between them.

use dynamo_analysis::pick::Pick;
use dynamo_core::Zone;
use dynamo_explain::phrases::descriptions;
use dynamo_sim::View;
use dynamo_sim::data_centres::DataCentres;

use super::plan::{PADDING, PlacedBox, Plan};
use super::{FONT, Frame, label};
use crate::centre_link::LinkWords;
use crate::shape::{Anchor, Item, Point, Shape, number, place};
use crate::text::fitted;

/// How far the link between the first and the last box runs below them.
const DROP: f64 = 9.0;
/// The height of the target on a name.
const HEADER: f64 = 44.0;

pub(super) fn paint(view: &View, plan: &Plan, items: &mut Vec<Item>) {
    let centres = DataCentres::with_changes(view);
    for (index, placed) in plan.boxes.iter().enumerate() {
        let class = if placed.is_cut_off { "strip-box cut-off" } else { "strip-box" };
        let frame = Item::new(format!("box.{index}"), class, placed.frame.shape(10.0));
        match &placed.zone {
            Some(zone) => {
                items.push(frame.picking(Pick::DataCentre(zone.clone())));
                let title = descriptions::data_centre(view, &centres, zone);
                paint_name(format!("box.{index}"), placed, zone, title, items);
            }
            None => items.push(frame),
        }
        for (other_index, other) in
            plan.boxes.iter().enumerate().skip(index + 1).filter(|_| plan.has_links)
        {
            let id = format!("link.{index}.{other_index}");
            paint_link(view, &centres, id, [placed, other], other_index == index + 1, items);
        }
    }
}

/// The name, and the target on it at which the keyboard stops.
fn paint_name(id: String, placed: &PlacedBox, zone: &Zone, title: String, items: &mut Vec<Item>) {
    let Frame { left, top, .. } = placed.frame;
    let target = Frame { left, top, width: placed.name_width + PADDING, height: HEADER };
    let stop = Item::new(format!("{id}.stop"), "strip-stop", target.shape(10.0));
    items.push(stop.titled(title).picking(Pick::DataCentre(zone.clone())).stopping());
    let at = Point::new(left + PADDING + 2.0, top + PADDING + FONT);
    let name = fitted(zone.as_str(), FONT * 0.9, placed.name_width);
    items.push(label(id + ".name", "strip-name", at, name, Anchor::Start));
}

/// Neighbours are linked across their gap, and others below the box between them.
fn paint_link(
    view: &View,
    centres: &DataCentres,
    id: String,
    [one, other]: [&PlacedBox; 2],
    are_neighbours: bool,
    items: &mut Vec<Item>,
) {
    let centre = |placed: &PlacedBox| centres.get(placed.zone.as_ref()?);
    let (Some(from), Some(to)) = (centre(one), centre(other)) else { return };
    let words = LinkWords::of(view, from, to);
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
    let class = if words.is_cut { "strip-link cut-off" } else { "strip-link" };
    items.push(Item::new(id.clone(), class, Shape::Path { d }).titled(words.title));
    if !words.label.is_empty() {
        let class = if words.is_cut { "strip-note failed" } else { "strip-note" };
        items.push(label(id + ".delay", class, text_at, words.label, Anchor::Middle));
    }
}
