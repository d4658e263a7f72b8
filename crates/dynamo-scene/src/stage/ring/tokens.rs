//! The numbers of chosen tokens, on a ring whose nodes are not drawn at their tokens.

use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;

use crate::layout::angle_of;
use crate::layout::area::Area;
use crate::layout::nodes::Form;
use crate::shape::{Item, Point};
use crate::stage::parts::scene::Scene;
use crate::text::{centred, text_width};

/// The font size and the height of a label.
const SIZE: f64 = 12.0;
const HEIGHT: f64 = 19.0;
/// The room for the name of a range's owner.
const NAME: (f64, f64) = (20.0, 13.0);

/// A position as it was written, unless it is too long for the ring: `-9.2e18`.
pub(in crate::stage) fn short(number: i64) -> String {
    let digits = number.unsigned_abs().to_string();
    if digits.len() <= 7 {
        return number.to_string();
    }
    let sign = if number < 0 { "-" } else { "" };
    format!("{sign}{}.{}e{}", &digits[..1], &digits[1..2], digits.len() - 1)
}

/// The chosen tokens, from the lowest.
fn numbered(scene: &Scene<'_>) -> Vec<(NodeId, i64, Point)> {
    let (ring, band) = (&scene.view.ring, scene.plan.band);
    if ring.scale().is_none() {
        return Vec::new();
    }
    let numbered =
        |(at, node)| Some((node, ring.number(at)?, scene.plan.polar(angle_of(at), band)));
    ring.chosen_tokens().filter_map(numbered).collect()
}

/// The chosen tokens of a node for its description, including those that have no room for a label.
pub(in crate::stage) fn of_node(scene: &Scene<'_>, node: NodeId) -> Vec<i64> {
    // A node that is drawn at its token shows the number itself.
    let is_shown =
        |number: i64| scene.plan.form == Form::OnRing && short(number) == number.to_string();
    let own =
        numbered(scene).into_iter().filter(|(it, number, _)| *it == node && !is_shown(*number));
    own.map(|(_, number, _)| number).collect()
}

/// The labels that fit on the ring.
pub(super) struct Labels(Vec<(NodeId, i64, Area)>);

impl Labels {
    pub(super) fn of(scene: &Scene<'_>) -> Self {
        let mut labels = Labels(Vec::new());
        if scene.plan.form == Form::OnRing {
            return labels;
        }
        for (node, number, at) in numbered(scene) {
            let width = (text_width(&short(number), SIZE) + 5.0).max(HEIGHT);
            let area = Area::new(at, (width, HEIGHT));
            if !labels.overlap(&area) {
                labels.0.push((node, number, area));
            }
        }
        labels
    }

    fn overlap(&self, area: &Area) -> bool {
        self.0.iter().any(|(_, _, other)| other.overlaps(area))
    }

    /// Whether a label would cover the name of an owner at this point.
    pub(super) fn cover(&self, at: Point) -> bool {
        self.overlap(&Area::new(at, NAME))
    }

    pub(super) fn paint(&self, scene: &Scene<'_>, items: &mut Vec<Item>) {
        for (index, (node, number, area)) in self.0.iter().enumerate() {
            let plate = Item::new(format!("number.{index}"), "count", area.shape(HEIGHT / 2.0));
            let title = format!("Token {number} of {}", scene.view.name(*node));
            items.push(plate.titled(title).picking(Pick::Node(*node)));
            let text = centred(area.at, short(*number), SIZE);
            items.push(Item::new(format!("number.{index}.text"), "count-number", text));
        }
    }
}
