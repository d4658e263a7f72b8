//! The shapes that the message diagram and the Merkle search are drawn with.

use crate::layout::area::Area;
use crate::shape::{Anchor, Item, Point, Shape, place};
use crate::text::{fitted, text_width};

/// The font size of labels, and the size for which their widths are estimated.
pub(crate) const TEXT: f64 = 12.0;
const ESTIMATED: f64 = 10.8;

/// The width of a label with its padding.
pub(crate) fn label_width(text: &str) -> f64 {
    text_width(text, ESTIMATED) + 10.0
}

/// As much of a text as fits a label of this width.
pub(crate) fn cut(text: &str, width: f64) -> String {
    fitted(text, ESTIMATED, width - 9.9)
}

#[derive(Default)]
pub(crate) struct Canvas {
    pub items: Vec<Item>,
    count: usize,
}

impl Canvas {
    pub(crate) fn add(&mut self, class: &str, shape: Shape) -> &mut Item {
        let index = self.items.len();
        self.count += 1;
        self.items.push(Item::new(format!("shape.{}", self.count), class, shape));
        &mut self.items[index]
    }

    pub(crate) fn line(&mut self, class: &str, from: Point, to: Point) -> &mut Item {
        self.add(class, Shape::Line { from, to })
    }

    pub(crate) fn text(&mut self, class: &str, at: Point, text: &str, size: f64, anchor: Anchor) {
        self.add(class, Shape::Text { at, text: text.into(), size, anchor });
    }

    /// A text on a rounded plate.
    pub(crate) fn plate(&mut self, class: &str, area: Area, corner: f64, text: &str) {
        let class = format!("plate {class}");
        self.add(&class, area.shape(corner));
        self.text(&class, area.at, text, TEXT, Anchor::Middle);
    }

    /// The head of an arrow.
    pub(crate) fn tip(&mut self, class: &str, from: Point, to: Point) {
        let length = from.distance(to).max(1.0);
        let (x, y) = ((to.x - from.x) / length, (to.y - from.y) / length);
        let barb = |side: f64| place(to.shifted(side * y - 9.0 * x, -side * x - 9.0 * y));
        let d = format!("M{}L{}L{}Z", barb(4.0), place(to), barb(-4.0));
        self.add(&format!("tip {class}"), Shape::Path { d });
    }
}
