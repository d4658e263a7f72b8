//! A copy of a key: squares with the letters of its versions. A hint is the same in a dashed frame
//! that says whose it is, at rest and on its way home (4.6).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_words as say;

use super::text::text_width;
use crate::letters::{hue, letter};
use crate::pick::Pick;
use crate::shape::{Anchor, Item, Point, Shape};

/// The height of a hint in flight where there is room.
pub(super) const CHIP: f64 = 32.0;
/// The most versions of one copy that are drawn, and of one in a hint.
const MOST: (usize, usize) = (4, 3);
/// The part of its size that a copy takes in the frame of a hint.
const FRAMED: f64 = 0.7;
/// The type size of an owner's name, and around everything in a frame, as parts of its height.
const OWNER: f64 = 0.53;
const MARGIN: f64 = 0.15;

/// The versions of one copy, side by side.
#[derive(Clone, Copy)]
pub(super) struct Copies<'a> {
    /// The numbers of the versions; none if they are of another key.
    pub numbers: &'a [usize],
    /// The side of a square.
    pub side: f64,
    /// The most squares.
    most: usize,
}

/// The classes of a copy, and what happens when it is pressed.
pub(super) struct Look<'a> {
    /// Of a square and of its letter.
    pub classes: (&'a str, &'a str),
    /// What follows the hue.
    pub state: &'a dyn Fn(usize) -> &'a str,
    pub title: Option<String>,
    pub pick: Pick,
}

impl<'a> Copies<'a> {
    pub fn new(numbers: &'a [usize], side: f64) -> Self {
        Copies { numbers, side, most: MOST.0 }
    }

    fn step(&self) -> f64 {
        self.side * 1.08
    }

    pub fn width(&self) -> f64 {
        self.step() * (self.numbers.len().clamp(1, self.most) - 1) as f64 + self.side
    }

    /// Draws them around a place.
    pub fn paint(&self, id: &str, middle: Point, look: &Look<'_>, items: &mut Vec<Item>) {
        let (side, all) = (self.side, self.numbers.len());
        let left = middle.shifted((side - self.width()) / 2.0, 0.0);
        let item = |id: String, class: String, at: Point| {
            // A deletion is round.
            let corner = side * if class.contains(" tombstone") { 0.5 } else { 0.22 };
            let square = Shape::Rectangle { at, width: side, height: side, corner };
            let item = Item::new(id, class, square).picking(look.pick.clone());
            Item { title: look.title.clone(), ..item }
        };
        let (shape, letters) = look.classes;
        if all == 0 {
            items.push(item(id.into(), format!("{shape} plain{}", (look.state)(0)), middle));
            return;
        }
        for (place, version) in self.numbers.iter().take(self.most).enumerate() {
            let at = left.shifted(self.step() * place as f64, 0.0);
            // The last one says how many more there are.
            let (text, hued) = match place + 1 == self.most && all > self.most {
                true => (format!("+{}", all - place), "plain"),
                false => (letter(*version), hue(*version)),
            };
            let id = format!("{id}.{place}");
            let state = (look.state)(*version);
            items.push(item(id.clone(), format!("{shape} {hued}{state}"), at));
            let size = side * if text.chars().count() > 1 { 0.52 } else { 0.72 };
            let shape = Shape::Text { at, text, size, anchor: Anchor::Middle };
            let class = format!("{letters} {hued}{state}");
            items.push(Item::new(format!("{id}.letter"), class, shape));
        }
    }
}

/// A hint: a copy with its owner's name.
pub(super) struct Hint<'a> {
    pub owner: &'a str,
    pub numbers: &'a [usize],
    /// Its height.
    pub side: f64,
    /// Whether there is room for the name.
    pub is_named: bool,
}

impl Hint<'_> {
    fn copies(&self) -> Copies<'_> {
        Copies { most: MOST.1, ..Copies::new(self.numbers, self.side * FRAMED) }
    }

    fn name(&self) -> String {
        if self.is_named { say::ring::for_owner(self.owner) } else { String::new() }
    }

    pub fn width(&self) -> f64 {
        let name = match self.is_named {
            true => text_width(&self.name(), self.side * OWNER) + self.side * MARGIN * 1.5,
            false => 0.0,
        };
        self.copies().width() + self.side * MARGIN * 2.0 + name
    }

    /// Draws it around a place; the state is a class.
    pub fn paint(
        &self,
        id: &str,
        at: Point,
        state: &str,
        title: Option<String>,
        pick: Pick,
        items: &mut Vec<Item>,
    ) {
        let (width, height) = (self.width(), self.side);
        let hued = self.numbers.first().map_or("plain", |number| hue(*number));
        let frame = Shape::Rectangle { at, width, height, corner: height * 0.22 };
        let item = Item::new(id, format!("hint-chip {hued}{state}"), frame).picking(pick.clone());
        items.push(Item { title: title.clone(), ..item });
        let copies = self.copies();
        let left = at.x - width / 2.0 + height * MARGIN;
        let middle = Point::new(left + copies.width() / 2.0, at.y);
        let classes = ("chip", "chip-letter");
        copies.paint(
            &format!("{id}.copy"),
            middle,
            &Look { classes, state: &|_| state, title, pick },
            items,
        );
        if self.is_named {
            let at = Point::new(left + copies.width() + height * MARGIN, at.y);
            let (text, size) = (self.name(), height * OWNER);
            let shape = Shape::Text { at, text, size, anchor: Anchor::Start };
            items.push(Item::new(
                format!("{id}.owner"),
                format!("hint-owner {hued}{state}"),
                shape,
            ));
        }
    }
}
