//! Blocks of text in the corners of All keys: the headline, the counts and the legend.

use dynamo_analysis::pick::Pick;
use dynamo_core::Key;

use super::look::Look;
use crate::layout::area::Area;
use crate::layout::plan::Plan;
use crate::shape::{Item, Point};
use crate::stage::parts::room::{Room, edges};
use crate::text::{SMALLEST, starting, text_width};

/// A corner, as parts of the width and the height.
pub(in crate::stage) type Corner = [f64; 2];

/// A line of a block.
pub(in crate::stage) struct Line<'a> {
    pub id: &'static str,
    pub class: &'static str,
    pub font: f64,
    pub is_bold: bool,
    pub text: String,
    /// The mark that it explains.
    pub mark: Option<Look>,
    /// The key that selecting it leads to.
    pub key: Option<&'a Key>,
}

impl Line<'_> {
    pub(crate) fn new(id: &'static str, class: &'static str, text: String) -> Self {
        Line { id, class, font: SMALLEST, is_bold: true, text, mark: None, key: None }
    }

    /// A line in regular type.
    pub(crate) fn plain(id: &'static str, text: String) -> Self {
        Line { is_bold: false, ..Line::new(id, "note plain", text) }
    }

    pub(crate) fn marked(self, look: Look) -> Self {
        Line { mark: Some(look), ..self }
    }

    fn indent(&self) -> f64 {
        if self.mark.is_some() { 15.0 } else { 0.0 }
    }

    fn size(&self) -> (f64, f64) {
        let weight = if self.is_bold { 0.97 } else { 0.86 };
        let leading = if self.font > SMALLEST && self.key.is_some() { 8.0 } else { 4.0 };
        (text_width(&self.text, self.font * weight) + self.indent(), self.font + leading)
    }
}

/// The font size of a headline.
pub(in crate::stage) fn headline_font(plan: &Plan) -> f64 {
    if plan.size.width > 600.0 { 24.0 } else { 15.0 }
}

fn size(lines: &[Line<'_>]) -> (f64, f64) {
    lines.iter().map(Line::size).fold((0.0, 0.0), |all, it| (it.0.max(all.0), all.1 + it.1))
}

fn in_corner(plan: &Plan, lines: &[Line<'_>], corner: Corner) -> Area {
    let (size, margin) = (size(lines), ((plan.size.width - 300.0) / 30.0).clamp(3.0, 12.0));
    // A browser may round a scaled font up, and a line grows to the right.
    let spare = [plan.size.width - 1.04 * size.0, plan.size.height - size.1];
    let [x, y] = [0, 1].map(|it| margin + corner[it] * (spare[it] - 2.0 * margin));
    Area::from_corner(x, y, size)
}

/// The area of each line of a block.
fn rows(lines: &[Line<'_>], block: Area) -> Vec<Area> {
    let mut y = block.top();
    let row = |line: &Line<'_>| {
        let area = Area::from_corner(block.left(), y, line.size());
        y += area.height;
        area
    };
    lines.iter().map(row).collect()
}

fn is_free(plan: &Plan, lines: &[Line<'_>], block: Area, room: &Room<'_>) -> bool {
    // The outermost lane is rarely used, and the round ring leaves a corner's tip free.
    let least = plan.band + plan.rim * 0.72;
    rows(lines, block).iter().all(|it| room.is_open(it) && it.distance(plan.centre) > least)
}

/// Whether all lines have room in a corner.
pub(in crate::stage) fn fits(
    plan: &Plan,
    lines: &[Line<'_>],
    corner: Corner,
    room: &Room<'_>,
) -> bool {
    is_free(plan, lines, in_corner(plan, lines, corner), room)
}

/// Draws lines in a corner, or else anywhere along the edge. The last ones are left out if they
/// would cover something.
pub(in crate::stage) fn paint(
    plan: &Plan,
    lines: &[Line<'_>],
    corner: Corner,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let parts = || (1..=lines.len()).rev().map(|count| &lines[..count]);
    let elsewhere = parts().flat_map(|part| edges(plan, size(part)).map(move |it| (part, it)));
    let mut places = parts().map(|it| (it, in_corner(plan, it, corner))).chain(elsewhere);
    if let Some((lines, block)) = places.find(|it| is_free(plan, it.0, it.1, room)) {
        paint_at(lines, block, room, items);
    }
}

/// Draws lines in the middle of the ring, and returns whether they had room there.
pub(in crate::stage) fn paint_inside(
    plan: &Plan,
    lines: &[Line<'_>],
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) -> bool {
    let block = room.take_clear([Area::new(plan.centre, size(lines))]);
    block.map(|it| paint_at(lines, it, room, items)).is_some()
}

/// Draws lines in a corner, even if they cover something.
pub(in crate::stage) fn force(
    plan: &Plan,
    lines: &[Line<'_>],
    corner: Corner,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    paint_at(lines, in_corner(plan, lines, corner), room, items);
}

fn paint_at(lines: &[Line<'_>], block: Area, room: &mut Room<'_>, items: &mut Vec<Item>) {
    for (line, area) in lines.iter().zip(rows(lines, block)) {
        let (id, at) = (format!("legend.{}", line.id), Point::new(area.left(), area.at.y));
        room.reserve(area);
        items.extend(line.mark.map(|it| it.sample(format!("{id}.dot"), at.shifted(5.5, 0.0))));
        if let Some(key) = line.key {
            let stop = Item::new(format!("stop.{id}"), "stop", area.grown(1.0).shape(6.0));
            let title = format!("{}: show one of these keys", line.text);
            items.push(stop.titled(title).picking(Pick::Key(key.clone())).stopping());
        }
        let shape = starting(at.shifted(line.indent(), 0.0), line.text.clone(), line.font);
        items.push(Item::new(id, line.class, shape));
    }
}
