//! The tile of a node in All keys and Gossip: its name, its zone and one line, all centred.

use super::content::{Content, State};
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::shape::Item;
use crate::text::{SMALLEST, centred, fitted_name, text_width};

/// The distance of the name and of the line from the middle.
const OFFSET: f64 = 9.5;
/// By how much the name and the line make way for a zone between them.
const ZONE_ROOM: f64 = 4.0;

fn zone_room(content: &Content, detail: Detail) -> f64 {
    if content.zone.is_some() && detail.has_body() { ZONE_ROOM } else { 0.0 }
}

/// Draws the frame and the name. The first role that fits follows the name.
pub(in crate::stage) fn paint_frame(
    content: &Content,
    detail: Detail,
    area: Area,
    items: &mut Vec<Item>,
) {
    let Content { id, class, title, pick, tint, name, .. } = content;
    let shape = area.shape(detail.corner().min(area.height / 2.0));
    let frame = Item::new(id, class, shape.clone()).picking(pick.clone());
    items.push(Item { title: title.clone(), ..frame });
    items.extend(tint.map(|it| Item::new(format!("{id}.tint"), format!("tint card {it}"), shape)));
    let (font, y) = match detail {
        Detail::Dot => return,
        Detail::Letters => (15.0, -OFFSET),
        Detail::Mini => (13.0, 1.0 - OFFSET),
        _ => (SMALLEST, 0.0),
    };
    let room = area.width - 3.0;
    let suffixes = content.roles.iter().flat_map(|it| &it.texts).filter(|_| detail.has_body());
    let mut texts = suffixes.map(|it| format!("{name} {it}"));
    let text = texts.find(|it| text_width(it, SMALLEST) <= room + 2.0);
    let text = text.unwrap_or_else(|| fitted_name(name, font, room));
    let font = if text_width(&text, font) > room { SMALLEST.max(font - 2.0) } else { font };
    let class = format!("name{}", look(content));
    items.push(Item::new(
        format!("{id}.name"),
        class,
        centred(area.at.shifted(0.0, y - zone_room(content, detail)), text, font),
    ));
    let zone = content.zone.as_ref().filter(|_| detail.has_body());
    if let Some(text) = zone.and_then(|zone| zone.within(room)) {
        let class = format!("detail zone{}", look(content));
        let shape = centred(area.at.shifted(0.0, 0.5), text.clone(), SMALLEST);
        items.push(Item::new(format!("{id}.zone"), class, shape));
    }
}

/// Draws the first note, in the longest wording that fits.
pub(in crate::stage) fn paint_line(
    content: &Content,
    detail: Detail,
    area: Area,
    items: &mut Vec<Item>,
) {
    let Some(note) = content.notes.first().filter(|_| detail.has_body()) else { return };
    let Some(text) = note.within(area.width).cloned() else { return };
    let (id, class) = (&content.id, format!("detail {}{}", note.style.class(), look(content)));
    let shape =
        centred(area.at.shifted(0.0, OFFSET + 0.5 + zone_room(content, detail)), text, SMALLEST);
    items.push(Item::new(format!("{id}.{}", note.name), class, shape));
}

/// The class of a text that depends on the colour of its frame.
fn look(content: &Content) -> &'static str {
    match content.state {
        State::Up => "",
        State::Highlighted => " inverse",
        State::Down => " down",
    }
}
