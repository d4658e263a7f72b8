//! The shapes of a tile that has been fitted.

use dynamo_explain::phrases::machines::SignKind;

use super::{LINE, Rows, Tile};
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::shape::{Item, Point, Shape, number, place};
use crate::stage::parts::chip;
use crate::stage::parts::footer::Footer;
use crate::stage::tiles::card;
use crate::stage::tiles::content::{Content, Group, Note, State, Style};
use crate::text::{SMALLEST, centred, fitted_name, starting, text_width};

impl Tile {
    /// Draws the frame and the name.
    pub(crate) fn paint_frame(&self, items: &mut Vec<Item>) {
        if self.content.is_card {
            return card::paint_frame(&self.content, self.detail, self.area, items);
        }
        let (Content { id, class, title, pick, tint, .. }, area) = (&self.content, self.area);
        let round = if self.content.is_client() || self.detail == Detail::Dot { 2.0 } else { 0.0 };
        let corner = (self.detail.corner() + round).min(area.height / 2.0);
        // Without room for chips, the first version colours the whole tile.
        let chips = self
            .content
            .groups
            .first()
            .filter(|_| !self.detail.has_body())
            .map_or(&[][..], |it| &it.chips);
        let colour = chips.first().map(|it| it.class(" filled")).unwrap_or_default();
        let frame = Item::new(id, format!("{class}{colour}"), area.shape(corner));
        items.push(Item { title: title.clone(), ..frame.picking(pick.clone()) });
        if let Some(tint) = tint.filter(|_| colour.is_empty()) {
            items.push(Item::new(format!("{id}.tint"), format!("tint {tint}"), self.head_shape()));
        }
        if let [_, .., sibling] = chips {
            let shape =
                Shape::Circle { at: Point::new(area.right() - 2.0, area.top() + 1.0), radius: 5.0 };
            items.push(Item::new(format!("{id}.sign.sibling"), sibling.class("chip"), shape));
        }
        let is_down = self.content.state == State::Down;
        // Without room for the word, colour alone would say that the node is down.
        let down = if self.detail >= Detail::Mini { " down struck" } else { " down" };
        let class = format!("name{}{colour}", if is_down { down } else { "" });
        let name = match self.detail {
            Detail::Dot => return,
            Detail::Number if text_width(&self.content.name, SMALLEST) <= area.width - 3.0 => {
                centred(area.at, self.content.name.clone(), SMALLEST)
            }
            Detail::Name | Detail::Number => centred(
                area.at,
                fitted_name(&self.content.name, SMALLEST, area.width - 3.0),
                SMALLEST,
            ),
            Detail::Tiny => centred(Point::new(area.at.x, self.head_y()), self.name().0, SMALLEST),
            _ => {
                let (name, font, x) = self.name();
                starting(Point::new(area.left() + x, self.head_y()), name, font)
            }
        };
        items.push(Item::new(format!("{id}.name"), class, name));
        if self.content.is_client() && self.detail.has_values() {
            let at = place(Point::new(area.left() + self.pad() + 9.0, self.head_y()));
            let d = format!("M{at}m0 -7.5a3.4 3.4 0 1 0 .01 0Zm-6.5 14a6.5 6 0 0 1 13 0Z");
            items.push(Item::new(format!("{id}.icon"), "client-icon", Shape::Path { d }));
        }
    }

    /// The line with the name, inside the frame.
    fn head_shape(&self) -> Shape {
        let (area, corner) = (self.area.grown(-1.0), self.detail.corner() - 1.0);
        if self.is_bare() || !self.detail.has_body() {
            return area.shape(corner);
        }
        let at = place(Point::new(area.left(), area.top() + self.detail.head() - 2.0));
        let [r, side, top] =
            [corner, self.detail.head() - 2.0 - corner, area.width - 2.0 * corner].map(number);
        let d = format!("M{at}v-{side}a{r} {r} 0 0 1 {r} -{r}h{top}a{r} {r} 0 0 1 {r} {r}v{side}Z");
        Shape::Path { d }
    }

    /// Draws the rest.
    pub(crate) fn paint_body(&self, items: &mut Vec<Item>) {
        let (Content { id, notes, pick, .. }, area) = (&self.content, self.area);
        if self.content.is_card {
            card::paint_line(&self.content, self.detail, area, items);
        } else if self.detail.has_body() {
            let mut x = self.after_name();
            for (role, text, next) in self.roles() {
                items.push(role.item(
                    id,
                    Point::new(area.left() + x, self.head_y() + 0.5),
                    text.clone(),
                ));
                x = next;
            }
            let top = area.top() + self.detail.head() + 1.0;
            let size = (area.width - 2.0 * self.pad(), self.height(self.rows));
            let body = Area::from_corner(area.left() + self.pad(), top, size);
            self.paint_held(body, items);
            for (index, note) in self.notes.iter().map(|it| &notes[*it]).enumerate() {
                let at =
                    Point::new(body.left() + 2.0, body.bottom() + LINE * (index as f64 + 0.45));
                items.push(note.line(id, at, body.width + 1.0));
            }
        }
        match (&self.content.footer, self.footer()) {
            (Some(footer), Some(row)) => footer.paint(row, self.pad() + 2.0, self.detail, items),
            (Some(Footer::Quorum(tally)), None) => {
                items.push(tally.outline(area, self.detail.corner()))
            }
            _ => {}
        }
        let mut unshown =
            (0..notes.len()).filter(|it| !self.notes.contains(it)).map(|it| &notes[it]);
        let hidden =
            unshown.find(|it| it.is_essential && it.style == Style::Sign(SignKind::Machine));
        if let Some(note) = hidden.filter(|_| self.detail != Detail::Dot) {
            let y = if self.has_footer { area.at.y } else { area.bottom() - 3.0 };
            let at = Point::new(area.right() - 3.0, y);
            let disc =
                Item::new(format!("{id}.sign"), "condition", Shape::Circle { at, radius: 7.5 });
            items.push(Item { title: note.title.clone(), ..disc.picking(pick.clone()) });
            let sign = centred(at, "!".into(), SMALLEST);
            items.push(Item::new(format!("{id}.sign.text"), "condition on-disc", sign));
        }
    }

    fn paint_held(&self, body: Area, items: &mut Vec<Item>) {
        let (Content { id, groups, slot, pick, .. }, row) = (&self.content, self.detail.row());
        if let (Some(word), true) = (slot, groups.is_empty()) {
            items.push(Item::new(format!("{id}.slot"), "slot", body.upper(row).shape(6.0)));
            let fits = |it: &&str| text_width(it, SMALLEST) + 8.0 <= body.width;
            if let Some(word) = [*word, "none"].into_iter().find(fits).filter(|it| !it.is_empty()) {
                let at = Point::new(body.left() + 6.0, body.top() + row / 2.0);
                items.push(Note::new("empty", Style::Remark, word).item(id, at, word.into()));
            }
        }
        let (mut left, mut top, gap) = (body.left(), body.top(), self.detail.spacing());
        for (index, Group { chips, holder, title }) in groups.iter().enumerate() {
            let name = format!("{id}.{}", if holder.is_some() { "hint" } else { "value" });
            let (start, first) = (top, items.len());
            if let Some(holder) = holder.as_ref().filter(|_| self.rows != Rows::One) {
                items.push(holder.line(id, Point::new(left + 2.0, top + 7.0), body.width));
                top += LINE;
            }
            let mut frame = Area::from_corner(left, start, (body.width, 0.0));
            if self.rows <= Rows::EachVersion {
                for (index, chip) in chips.iter().enumerate() {
                    let row = self.chip_height(self.rows, chip);
                    let area = Area::from_corner(left, top, (body.width, row));
                    items.extend(chip.items(&format!("{name}{index}"), area, self.detail.font()));
                    top += row + gap;
                }
            } else {
                let later = if self.rows == Rows::One { groups.len() - index - 1 } else { 0 };
                let chips = chip::shortened_row(chips, body.right() - left - 18.0 * later as f64);
                if self.detail == Detail::Tiny && groups.len() == 1 {
                    left = body.at.x - chip::row_width(&chips) / 2.0;
                }
                items.extend(chip::row_items(
                    &name,
                    &chips,
                    Point::new(left, top + row / 2.0),
                    row,
                ));
                top += row + gap;
                if self.rows == Rows::One {
                    frame.width = chip::row_width(&chips);
                }
            }
            frame = Area::from_corner(left, start, (frame.width, top - start - gap));
            for plate in items[first..].iter_mut().filter(|it| it.shape.text().is_none()) {
                *plate = Item { title: title.clone(), ..plate.clone().picking(pick.clone()) };
            }
            if holder.is_some() {
                let shape = frame.grown(gap - 0.5).shape(8.0);
                items.insert(first, Item::new(format!("{id}.holder"), "hint-chip", shape));
            }
            if self.rows == Rows::One {
                (left, top) = (frame.right() + 3.0, start);
            }
        }
    }
}
