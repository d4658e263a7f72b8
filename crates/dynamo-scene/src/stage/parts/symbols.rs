//! A sample of each kind of thing that is drawn, for the legend.

use crate::badges::Badge;
use crate::layout::arc;
use crate::layout::area::Area;
use crate::mark::{cross, question, tick};
use crate::shape::{Item, Point, Shape};
use crate::text::centred;

/// The width and the height of a symbol.
pub const SYMBOL: (f64, f64) = (112.0, 44.0);

const MIDDLE: Point = Point::new(SYMBOL.0 / 2.0, SYMBOL.1 / 2.0);

/// The symbol of a kind, with the classes that it has in the picture.
pub fn symbol(badge: &Badge) -> Vec<Item> {
    let at = |x: f64| MIDDLE.shifted(x, 0.0);
    let path = |d: String| Shape::Path { d };
    let line = |d: &str| path(d.into());
    let disc = |x: f64, radius: f64| Shape::Circle { at: at(x), radius };
    let plate = |x: f64, width: f64, height: f64, corner: f64| {
        Area::new(at(x), (width, height)).shape(corner)
    };
    let text = |x: f64, text: &str| centred(at(x), text.into(), 15.0);
    let node =
        |frame, name| Vec::from([(frame, plate(0.0, 56.0, 32.0, 11.0)), (name, text(0.0, "n1"))]);
    let dial = |class, to: f64| {
        Vec::from([("timer face", disc(0.0, 10.0)), (class, path(arc(MIDDLE, 10.0, 0.0, to)))])
    };
    let chip = |x: f64, class, letter, name, corner| {
        Vec::from([(class, plate(x, 28.0, 24.0, corner)), (letter, text(x, name))])
    };
    let shapes: Vec<(&str, Shape)> = match badge.classes.first().copied().unwrap_or_default() {
        "vnode" => [("vnode h0", line("M8 22H55")), ("vnode h1", line("M57 22H104"))].into(),
        "walk" => {
            [("walk route on-ring", line("M20 22H100")), ("key-mark", line("M14 11L32 22L14 33Z"))]
                .into()
        }
        "node" => node("node up primary", "name"),
        "cross" => [
            ("node down", plate(0.0, 96.0, 32.0, 11.0)),
            ("name down", text(-26.0, "n1")),
            ("down-word", text(16.0, "down")),
        ]
        .into(),
        "belief" => [("belief-line", line("M10 22H102"))].into(),
        "chip tombstone" => chip(0.0, "chip v0 tombstone", "chip-letter v0", "A", 12.0),
        "chip unflushed" => chip(0.0, "chip v0 unflushed", "chip-letter v0", "A", 6.0),
        "chip" => [
            chip(-18.0, "chip v0 old", "chip-letter v0 old", "A", 6.0),
            chip(18.0, "chip v1", "chip-letter v1", "B", 6.0),
        ]
        .concat(),
        "hint-chip" => {
            let holder = Vec::from([("hint-chip", plate(0.0, 38.0, 34.0, 9.0))]);
            [holder, chip(0.0, "chip v1", "chip-letter v1", "B", 6.0)].concat()
        }
        "timer gossip" => dial("timer gossip", 4.5),
        "timer exchange" => dial("timer exchange", 3.0),
        "timer" => dial("timer", 1.8),
        "gather" => [
            ("gather quorum", plate(0.0, 110.0, 28.0, 8.0)),
            ("gather quorum", text(-32.0, "W=2")),
            ("ack", text(22.0, "n1 n2")),
        ]
        .into(),
        "transfer" => [("transfer", line("M10 22H100l-10 -6m10 6l-10 6"))].into(),
        "condition slices" => [("condition slices", text(0.0, &format!("{} slices/s", 5)))].into(),
        "condition" => [("condition", text(0.0, "paused"))].into(),
        "message" => [
            ("way done v0", line("M4 22H70")),
            ("chip v0", plate(-20.0, 28.0, 24.0, 6.0)),
            ("chip-letter v0", text(-20.0, "A")),
            ("message reply", disc(36.0, 9.5)),
            ("sign reply", path(tick(at(36.0), 9.5))),
        ]
        .into(),
        "lost" => [("way lost", line("M12 22H78")), ("lost", path(cross(at(32.0), 8.0)))].into(),
        "sign" => [
            ("message reply", disc(-30.0, 11.0)),
            ("sign reply", path(tick(at(-30.0), 11.0))),
            ("message reply", disc(0.0, 11.0)),
            ("sign reply bad", path(cross(MIDDLE, 4.0))),
            ("message reply", disc(30.0, 11.0)),
            ("sign reply warn", path(question(at(30.0), 11.0))),
        ]
        .into(),
        "client" => {
            [("client", plate(0.0, 64.0, 32.0, 14.0)), ("client-name", text(0.0, "c1"))].into()
        }
        "tear" => [
            ("region side s0", line("M2 2H32V42H2Z")),
            ("region side s1", line("M32 2H62V42H32Z")),
            ("tear", line("M32 2V42")),
            ("broken", line("M70 22H110")),
            ("broken-bar", path(cross(at(34.0), 6.0))),
        ]
        .into(),
        "eyes" => [node("node up", "name"), Vec::from([("differs", plate(0.0, 64.0, 40.0, 14.0))])]
            .concat(),
        _ => [("knife", line("M10 32L102 12"))].into(),
    };
    let item = |(index, (class, shape))| Item::new(format!("symbol.{index}"), class, shape);
    shapes.into_iter().enumerate().map(item).collect()
}
