//! A sample of each kind of thing that is drawn, for the legend.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_words as say;

use super::text::centred;
use crate::layout::arc;
use crate::layout::area::Area;
use crate::mark::{cross, question, tick};
use crate::shape::{Item, Point, Shape};
use crate::words::badges::Badge;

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
    let text = |x: f64, text: &str| centred(at(x), text.into(), 16.0);
    let node = |class| Vec::from([("node disc h0", disc(0.0, 16.0)), (class, text(0.0, "n1"))]);
    let around = |class, to: f64| {
        [node("name"), Vec::from([(class, path(arc(MIDDLE, 20.0, 0.2, to)))])].concat()
    };
    let chip = |class, corner| {
        Vec::from([(class, plate(0.0, 24.0, 24.0, corner)), ("chip-letter v0", text(0.0, "A"))])
    };
    let shapes: Vec<(&str, Shape)> = match badge.classes.first().copied().unwrap_or_default() {
        "vnode" => {
            [("vnode single h0", line("M8 22H55")), ("vnode single h1", line("M57 22H104"))].into()
        }
        "walk" => {
            [("walk route", line("M20 22H96l-8 -5m8 5l-8 5")), ("key-mark", disc(-36.0, 7.5))]
                .into()
        }
        "node" => [
            ("frame plain", plate(22.0, 62.0, 32.0, 8.0)),
            ("detail role", text(22.0, &say::ring::place(1))),
            ("node disc h0", disc(-34.0, 16.0)),
            ("name", text(-34.0, "n1")),
        ]
        .into(),
        "cross" => [
            ("node down disc", disc(0.0, 16.0)),
            ("cross", path(cross(MIDDLE, 11.0))),
            ("name down", text(0.0, "n1")),
        ]
        .into(),
        "belief" => [("detail belief", text(0.0, say::ring::SUSPECTED))].into(),
        "chip tombstone" => chip("chip v0 tombstone", 12.0),
        "chip unflushed" => chip("chip v0 unflushed", 5.0),
        "chip" => chip("chip v0", 5.0),
        "hint-chip" => [
            ("frame hinted", plate(0.0, 104.0, 32.0, 8.0)),
            ("hint-owner", text(0.0, &say::ring::for_owner("n3"))),
        ]
        .into(),
        "timer gossip" => around("timer gossip", 4.5),
        "timer exchange" => around("timer exchange", 3.0),
        "timer" => around("timer", 1.8),
        "gather" => {
            [around("gather", 6.1), Vec::from([("ack", path(arc(MIDDLE, 20.0, 0.2, 3.0)))])]
                .concat()
        }
        "transfer" => [("transfer", line("M10 22H100l-10 -6m10 6l-10 6"))].into(),
        "condition slices" => {
            [("condition slices", text(0.0, &say::machine::slices_sign(5)))].into()
        }
        "condition" => [("condition", text(0.0, say::machine::PAUSED))].into(),
        "message" => [
            ("message request v0", plate(-20.0, 26.0, 26.0, 6.0)),
            ("message-letter request", text(-20.0, "A")),
            ("message reply", disc(20.0, 9.5)),
            ("sign reply", path(tick(at(20.0), 9.5))),
        ]
        .into(),
        "lost" => [("way lost", line("M12 22H78")), ("lost", path(cross(at(32.0), 8.0)))].into(),
        "sign" => [
            ("outcome good", disc(-30.0, 11.0)),
            ("outcome-sign", path(tick(at(-30.0), 11.0))),
            ("outcome bad", disc(0.0, 11.0)),
            ("outcome-sign", path(cross(MIDDLE, 4.0))),
            ("outcome warn", disc(30.0, 11.0)),
            ("outcome-sign", path(question(at(30.0), 11.0))),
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
        "eyes" => [node("name"), Vec::from([("differs", disc(0.0, 20.5))])].concat(),
        _ => [("knife", line("M10 32L102 12"))].into(),
    };
    let item = |(index, (class, shape))| Item::new(format!("symbol.{index}"), class, shape);
    shapes.into_iter().enumerate().map(item).collect()
}
