//! The line above the ring: the focused key, and how its versions relate. That is a conflict, the
//! version that replaced it, or a write that last write wins discarded.

use dynamo_analysis::pick::Pick;
use dynamo_core::RequestId;
use dynamo_explain::phrases::text::isolated;
use dynamo_sim::trace::Access;

use super::parts::chip::{Chip, row_items, row_width, shortened_row};
use super::parts::scene::Scene;
use super::ring::keys;
use crate::layout::area::Area;
use crate::shape::{Item, Point};
use crate::text::{REGULAR, SMALLEST, centred, fitted, starting, text_width};

const GAP: f64 = 4.0;
/// The space at each end of the label, and before it.
const PAD: f64 = 6.0;
/// The width that the key keeps beside the label.
const LEAST_KEY: f64 = 76.0;

/// Words, and the versions that follow them.
type Wording = Vec<(&'static str, Vec<Chip>)>;

/// The class of the label, and its wordings from the longest.
fn relation(scene: &Scene<'_>) -> Option<(&'static str, Vec<Wording>)> {
    // One node cannot know this, and under fast traffic it would flicker.
    if scene.viewed_node.is_some() || scene.is_fast || scene.is_asking {
        return None;
    }
    let chips = |puts: &[RequestId]| {
        let numbers = scene.letters.numbers(puts.iter().copied());
        let chip = |it: &usize| Chip {
            hue: crate::palette::hue(*it),
            is_superseded: !scene.letters.versions(&scene.latest).contains(it),
            ..Chip::plain(scene.spelled(&[*it]))
        };
        let most = if scene.plan.size.width < 460.0 { 64.0 } else { 95.0 };
        shortened_row(&numbers.iter().map(chip).collect::<Vec<_>>(), most)
    };
    let current: Vec<_> = scene.latest.siblings().map(|(_, it)| it.request).collect();
    let put = *current.first()?;
    if current.iter().any(|it| *it != put) {
        return Some(("open", vec![vec![("Conflict", chips(&current))]]));
    }
    let recent = scene.discards.iter().rev().take(64);
    let losers: Vec<_> = recent.filter(|it| it.winner == put).map(|it| it.write).collect();
    if !losers.is_empty() {
        let long = vec![("Last write wins kept", chips(&[put])), ("and discarded", chips(&losers))];
        let short = ["Last write wins discarded", "Discarded"].map(|it| vec![(it, chips(&losers))]);
        return Some(("discard", [long].into_iter().chain(short).collect()));
    }
    match &scene.view.requests.get(&put)?.started.access {
        Access::Put { replaces, value, .. } if replaces.iter().any(|it| *it != replaces[0]) => {
            let verb = if value.is_some() { "replaces" } else { "deletes" };
            Some(("merged", vec![vec![("", chips(&[put])), (verb, chips(replaces))]]))
        }
        _ => None,
    }
}

fn widths((text, chips): &(&str, Vec<Chip>), font: f64) -> [f64; 2] {
    [text_width(text, font * 0.95), row_width(chips)]
        .map(|it| if it > 0.0 { it + GAP } else { 0.0 })
}

/// The parts of the line that can be pressed.
pub(super) struct Headline {
    pub key: Area,
    /// The label, if it is that of an open conflict.
    pub conflict: Option<Area>,
}

/// Draws the line in its room.
pub(super) fn paint(scene: &Scene<'_>, line: Area, items: &mut Vec<Item>) -> Headline {
    let Some(key) = scene.focus else { return Headline { key: line, conflict: None } };
    let (font, small) = if line.height > 24.0 { (16.0, 13.0) } else { (14.0, SMALLEST) };
    let width = |it: &Wording| it.iter().flat_map(|it| widths(it, small)).sum::<f64>() + 2.0 * PAD;
    let indent = text_width("key", font * REGULAR) + 2.0 * GAP;
    let name = keys::with_position(scene.view, key, key.as_str().into());
    let whole = indent + text_width(&name, font) + GAP;
    let label = relation(scene).and_then(|(class, mut all)| {
        let fits = |key: f64| all.iter().position(|it| key + PAD + width(it) <= line.width);
        let index = fits(whole).or_else(|| fits(LEAST_KEY).map(|_| all.len() - 1))?;
        Some((class, all.swap_remove(index)))
    });
    let room = line.width - label.as_ref().map_or(0.0, |it| width(&it.1) + PAD);
    // The word and the large type go before any of the key does.
    let (font, has_word) = match whole <= room {
        true => (font, true),
        false => (small, indent + text_width(&name, small) + GAP <= room),
    };
    let indent = if has_word { indent } else { GAP };
    let name = fitted(&name, font, room - indent - GAP);
    let size = (indent + text_width(&name, font) + GAP, line.height);
    let area = Area::from_corner(line.left(), line.top(), size);
    let at = |x: f64| Point::new(area.left() + x, line.at.y);
    // The boundary of a partition passes behind it.
    items.push(Item::new("key.plate", "key-plate", area.shape(6.0)));
    let word = starting(at(GAP), "key".into(), font);
    items.extend(has_word.then(|| Item::new("key.word", "key-word", word)));
    let class = format!("key-name{}", scene.mark(&Pick::Key(key.clone())));
    items.push(Item::new("key.name", class, starting(at(indent), isolated(&name), font)));
    let mut conflict = None;
    if let Some((class, wording)) = label {
        let plate =
            Area::from_corner(area.right() + PAD, line.top(), (width(&wording), line.height));
        conflict = (class == "open").then_some(plate);
        let shape = plate.shape(plate.height / 2.0);
        items.push(Item::new("conflict", format!("conflict-plate {class}"), shape));
        let mut at = Point::new(plate.left() + PAD, line.at.y);
        for (index, part) in wording.iter().enumerate() {
            let ([words, chips], id) = (widths(part, small), format!("conflict.{index}"));
            let text = centred(at.shifted(words / 2.0, 0.0), String::from(part.0), small);
            items.extend((words > 0.0).then(|| Item::new(&id, "conflict-text", text)));
            let left = at.shifted(words + GAP / 2.0, 0.0);
            items.extend(row_items(&(id + "."), &part.1, left, line.height - 7.0));
            at.x += words + chips;
        }
    }
    Headline { key: area, conflict }
}
