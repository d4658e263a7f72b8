//! The label that says how the focused key's versions relate: a conflict, its merge, or a write that
//! last write wins discarded.

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use dynamo_core::RequestId;
use dynamo_sim::trace::Access;

use super::chip::{Chip, row_items, row_width, shortened_row};
use super::room::{Room, edges};
use super::scene::Scene;
use super::text::{REGULAR, centred, text_width};
use crate::layout::area::Area;
use crate::shape::Item;

const FONT: f64 = 13.0;
const TITLE: f64 = 17.0;
const GAP: f64 = 4.0;

/// Words, and the versions that follow them.
type Line = Vec<(&'static str, Vec<Chip>)>;

/// The class, the title, the line below it, and a shorter line in place of both.
fn wording(scene: &Scene<'_>) -> Option<(&'static str, &'static str, Line, Line)> {
    let chips = |puts: &[RequestId]| {
        let numbers = scene.letters.numbers(puts.iter().copied());
        let chip = |it: &usize| Chip {
            hue: crate::letters::hue(*it),
            is_superseded: !scene.letters.versions(&scene.latest).contains(it),
            ..Chip::plain(scene.spelled(&[*it]))
        };
        shortened_row(&numbers.iter().map(chip).collect::<Vec<_>>(), 95.0)
    };
    let current: Vec<_> = scene.latest.siblings().map(|(_, it)| it.request).collect();
    let put = *current.first()?;
    if current.iter().any(|it| *it != put) {
        let long = vec![("", chips(&current)), ("are concurrent", vec![])];
        return Some(("open", "Conflict", long, vec![("Conflict", chips(&current))]));
    }
    let recent = scene.discards.iter().rev().take(64);
    let losers: Vec<_> = recent.filter(|it| it.winner == put).map(|it| it.write).collect();
    if !losers.is_empty() {
        let long = vec![("kept", chips(&[put])), ("and discarded", chips(&losers))];
        return Some(("discard", "Last write wins", long, vec![("Discarded", chips(&losers))]));
    }
    match &scene.view.requests.get(&put)?.started.access {
        Access::Put { replaces, value, .. } if replaces.iter().any(|it| *it != replaces[0]) => {
            let verb = if value.is_some() { "merges" } else { "deletes" };
            let line = vec![("", chips(&[put])), (verb, chips(replaces))];
            Some(("merged", "Conflict resolved", line.clone(), line))
        }
        _ => None,
    }
}

fn widths((text, chips): &(&str, Vec<Chip>)) -> [f64; 2] {
    [text_width(text, FONT * REGULAR), row_width(chips)]
        .map(|it| if it > 0.0 { it + GAP } else { 0.0 })
}

pub(super) fn paint(scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) {
    // One node cannot know this, and under fast traffic it would flicker.
    if scene.eyes.is_some() || scene.is_fast {
        return;
    }
    let (Some((class, title, long, short)), plan) = (wording(scene), scene.plan) else { return };
    for (title, line) in [(title, long), ("", short)].into_iter().skip((plan.band < 150.0).into()) {
        let width: f64 = line.iter().flat_map(widths).sum();
        let size = match title {
            "" => (width + 8.0, 28.0),
            _ => (width.max(text_width(title, TITLE)) + 20.0, 60.0),
        };
        let shifts = [0.0, 0.15, -0.15, 0.3, -0.3, 0.45, -0.45].map(|it| it * plan.band);
        let inside = shifts.iter().flat_map(|x| shifts.map(|y| plan.centre.shifted(*x, y)));
        // At the edge it covers no message.
        let places = edges(plan, size).chain(inside.map(|at| Area::new(at, size)));
        let Some(area) = room.take_clear(places) else { continue };
        items.push(Item::new("conflict", format!("conflict-plate {class}"), area.shape(10.0)));
        let mut at = area.at.shifted(-width / 2.0, 0.0);
        if !title.is_empty() {
            let text = centred(area.at.shifted(0.0, -13.0), title.into(), TITLE);
            items.push(Item::new("conflict.title", format!("conflict-title {class}"), text));
            at.y += 12.0;
        }
        for (index, part) in line.iter().enumerate() {
            let ([words, chips], id) = (widths(part), format!("conflict.{index}"));
            let text = centred(at.shifted(words / 2.0, 0.0), String::from(part.0), FONT);
            items.extend((words > 0.0).then(|| Item::new(&id, "conflict-text", text)));
            items.extend(row_items(&(id + "."), &part.1, at.shifted(words + GAP / 2.0, 0.0), 20.0));
            at.x += words + chips;
        }
        return;
    }
}
