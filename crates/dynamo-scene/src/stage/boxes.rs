//! The boxes of the data centres: their frames, names and links, and the sides of their tiles.

use dynamo_analysis::pick::Pick;
use dynamo_explain::phrases::descriptions::{self, side_label};
use dynamo_sim::data_centres::DataCentres;

use super::parts::box_cuts::{is_cut_off, side};
use super::parts::room::{FINGER, Room, beside};
use super::parts::scene::Scene;
use super::ring::partition::{FILLS, line};
use super::tiles::tile::Tile;
use crate::centre_link::LinkWords;
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::layout::sites::{Boxes, Link, MENU_WIDTH, NAME_FONT, Site};
use crate::shape::{Item, Point, Shape, place};
use crate::text::{SMALLEST, centred, fitted_name, starting, text_width};

fn pick(site: &Site) -> Pick {
    Pick::DataCentre(site.centre.zone.clone())
}

/// Draws the links and the frames with their names.
pub(super) fn paint(scene: &Scene<'_>, boxes: &Boxes, items: &mut Vec<Item>) {
    for link in &boxes.links {
        paint_link(scene, boxes, link, items);
    }
    for site in &boxes.sites {
        let id = format!("site.{}", site.centre.zone);
        let state = if is_cut_off(scene, site) { " cut-off" } else { "" };
        let class = format!("site{state}{}", scene.mark(&pick(site)));
        items.push(Item::new(&id, class, site.frame.shape(14.0)).picking(pick(site)));
        paint_name(scene, site, &id, state, items);
    }
}

fn paint_name(scene: &Scene<'_>, site: &Site, id: &str, state: &str, items: &mut Vec<Item>) {
    let zone = site.centre.zone.as_str();
    let room = site.name.width - 6.0;
    let font = if text_width(zone, NAME_FONT) <= room { NAME_FONT } else { SMALLEST };
    let name = fitted_name(zone, font, room);
    let at = Point::new(site.name.left() + 5.0, site.name.at.y);
    let width = text_width(&name, font);
    items.push(Item::new(
        format!("{id}.name"),
        format!("site-name{state}"),
        starting(at, name, font),
    ));
    let offers_commands = scene.has_power && scene.has_links && !scene.has_only_power;
    if offers_commands && width + MENU_WIDTH <= room + 0.5 {
        let dot = |index: u8| {
            format!("M{}h0", place(at.shifted(width + 5.0 + 5.0 * f64::from(index), 1.0)))
        };
        let dots = Shape::Dots { d: (0..3).map(dot).collect(), size: 3.0 };
        items.push(Item::new(format!("{id}.menu"), "site-menu", dots));
    }
}

fn paint_link(scene: &Scene<'_>, boxes: &Boxes, link: &Link, items: &mut Vec<Item>) {
    let [one, other] = link.ends.map(|index| &boxes.sites[index].centre);
    let words = LinkWords::of(scene.view, one, other);
    let id = format!("site-link.{}.{}", one.zone, other.zone);
    let state = if words.is_cut { " cut-off" } else { "" };
    let path = Shape::Path { d: line(&link.line) };
    items.push(Item::new(&id, format!("site-link{state}"), path).titled(&words.title));
    if words.label.is_empty() {
        return;
    }
    let plate = Item::new(format!("{id}.plate"), "site-plate", link.label.shape(6.0));
    items.push(plate.titled(words.title));
    let has_two_lines = link.label.height > 2.0 * SMALLEST;
    let parts: Vec<&str> = match has_two_lines {
        true => words.label.split(char::is_whitespace).collect(),
        false => vec![&words.label],
    };
    for (index, part) in parts.iter().enumerate() {
        let rise = (SMALLEST + 1.0) * (index as f64 - (parts.len() - 1) as f64 / 2.0);
        let text = centred(link.label.at.shifted(0.0, rise), (*part).into(), SMALLEST);
        items.push(Item::new(format!("{id}.delay{index}"), format!("site-delay{state}"), text));
    }
}

/// Draws the targets on the names, at which the keyboard stops.
pub(super) fn paint_stops(scene: &Scene<'_>, boxes: &Boxes, items: &mut Vec<Item>) {
    let centres = DataCentres::with_changes(scene.view);
    for site in &boxes.sites {
        let title = descriptions::data_centre(scene.view, &centres, &site.centre.zone);
        let shape = site.name.at_least((FINGER.0, 24.0)).shape(9.0);
        let stop = Item::new(format!("stop.site.{}", site.centre.zone), "stop", shape);
        items.push(stop.titled(title).picking(pick(site)).stopping());
    }
}

/// Draws the colour of its side behind each tile.
pub(super) fn paint_sides(scene: &Scene<'_>, tiles: &[Tile], items: &mut Vec<Item>) {
    for tile in tiles {
        let Some(side) = side(scene, &tile.content.pick) else { continue };
        let rim = if tile.detail == Detail::Dot { 1.5 } else { 3.0 };
        let shape = tile.area.grown(rim).shape((tile.detail.corner() + rim).min(tile.area.height));
        let class = format!("region halo s{}", side % FILLS);
        items.push(Item::new(format!("side.{}", tile.content.id), class, shape));
    }
}

/// Names the side beside each tile that has no line for it.
pub(super) fn paint_side_names(
    scene: &Scene<'_>,
    tiles: &[Tile],
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    for tile in tiles.iter().filter(|tile| tile.detail <= Detail::Name && !tile.shows_note("side"))
    {
        let Some(side) = side(scene, &tile.content.pick) else { continue };
        let text = side_label(side + 1);
        let size = (text_width(&text, SMALLEST), SMALLEST);
        let [below, above, ..] = beside(tile.area, size, 4.0);
        if let Some(area) = room.take([above, below]) {
            let id = format!("side.{}.name", tile.content.id);
            items.push(Item::new(id, "region-name", centred(area.at, text, SMALLEST)));
        }
    }
}

/// The places for the button that heals the only box that is cut off: beside its name, or on the side
/// of its name that faces the nodes.
pub(super) fn heal_places(site: &Site, size: (f64, f64)) -> impl Iterator<Item = Area> {
    let name = site.name;
    let next = Area::from_corner(name.right() + 4.0, name.at.y - size.1 / 2.0, size);
    let inward = (site.frame.at.y - name.at.y).signum() * ((name.height + size.1) / 2.0 + 2.5);
    let inner = Area::new(Point::new(name.left() + size.0 / 2.0, name.at.y + inward), size);
    [next, inner].into_iter().filter(|area| site.frame.holds(area))
}
