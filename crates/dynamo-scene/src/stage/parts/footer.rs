//! The last row of a tile: the quorum of a coordinator, or the context of a client.

use dynamo_analysis::pick::Pick;

use super::chip::{Chip, row_items, row_width, shortened_row};
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::shape::{Item, Point, Shape, number, place};
use crate::text::{REGULAR, SMALLEST, centred, ending, starting, text_width};

pub(in crate::stage) enum Footer {
    /// A dark row, which marks its tile as the coordinator.
    Quorum(Tally),
    /// The ID of a context, its wordings from the longest, and the versions that it covers.
    Context(String, &'static [&'static str], Vec<Chip>),
}

/// A quorum as it is written.
pub(in crate::stage) struct Tally {
    /// `waiting`, `met` or `failed`.
    pub state: &'static str,
    /// The texts at the left and at the right, from the longest.
    pub wordings: Vec<(String, String)>,
    pub title: String,
    pub pick: Pick,
}

impl Tally {
    fn plate(&self, look: &str, shape: Shape) -> Item {
        let plate = Item::new("quorum.plate", format!("gather quorum {}{look}", self.state), shape);
        plate.titled(&self.title).picking(self.pick.clone())
    }

    /// Marks a tile that has no room for the row.
    pub(crate) fn outline(&self, tile: Area, corner: f64) -> Item {
        self.plate(" outline", tile.shape(corner))
    }

    fn paint(&self, row: Area, inner: Area, corner: f64, items: &mut Vec<Item>) {
        // Only the lower corners are round, like those of the tile.
        let (at, corner) = (place(Point::new(row.left(), row.top())), corner.min(row.height));
        let [r, width, side, bottom] =
            [corner, row.width, row.height - corner, row.width - 2.0 * corner].map(number);
        let d = format!(
            "M{at}h{width}v{side}a{r} {r} 0 0 1 -{r} {r}h-{bottom}a{r} {r} 0 0 1 -{r} -{r}Z"
        );
        let class = format!("gather quorum {}", self.state);
        items.push(Item::new("quorum.row", &class, Shape::Path { d }));
        items.push(self.plate("", row.shape(corner)));
        let fits = |(label, count): &&(String, String)| {
            text_width(label, SMALLEST) + text_width(count, SMALLEST) + 7.0 <= inner.width
        };
        let Some((label, count)) = self.wordings.iter().find(fits).or(self.wordings.last()) else {
            return;
        };
        let at = |x: f64| Point::new(x, row.at.y);
        if count.is_empty() {
            return items.push(Item::new(
                "quorum",
                class,
                centred(row.at, label.clone(), SMALLEST),
            ));
        }
        items.push(Item::new("quorum", class, starting(at(inner.left()), label.clone(), SMALLEST)));
        let count = ending(at(inner.right()), count.clone(), SMALLEST);
        items.push(Item::new("quorum.count", "ack", count));
    }
}

impl Footer {
    /// Draws it in a row whose content keeps a distance from both ends.
    pub(crate) fn paint(&self, row: Area, pad: f64, detail: Detail, items: &mut Vec<Item>) {
        let inner = Area::new(row.at, (row.width - 2.0 * pad, row.height));
        match self {
            Footer::Quorum(tally) => tally.paint(row, inner, detail.corner(), items),
            Footer::Context(id, wordings, chips) => {
                let width = |text: &str| text_width(text, SMALLEST * REGULAR) + 2.0;
                let fits = |text: &&&str| width(text) + row_width(chips) <= inner.width;
                let Some(text) = wordings.iter().find(fits).or(wordings.last()) else { return };
                let at = |x: f64| Point::new(x, row.at.y - 2.0);
                let words = starting(at(inner.left()), (*text).into(), SMALLEST);
                items.push(Item::new(format!("{id}.words"), "context-word", words));
                let chips = shortened_row(chips, inner.width - width(text));
                let left = at(inner.right() - row_width(&chips) + 1.0);
                items.extend(row_items(
                    &format!("{id}."),
                    &chips,
                    left,
                    (row.height - 4.0).min(18.0),
                ));
            }
        }
    }
}
