//! The card of each client: its last request, what it got, and whether that was right.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::{ClientId, NodeId, RequestId};
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::RequestView;
use dynamo_words as say;

use super::card::{Card, SPACE, Span, flow, room};
use super::crowd::is_crowd;
use super::quorum;
use super::requests::answered;
use super::scene::Scene;
use super::text::{centred, text_width};
use crate::layout::area::Area;
use crate::network;
use crate::pick::Pick;
use crate::shape::Item;
use crate::words::{self, Tone, shortened};

/// A narrower client shows only its name.
const NARROW: f64 = 66.0;
/// A narrower client on one line has no room for the words of a flag.
const WIDE: f64 = 135.0;
/// The least height of the area that takes a press.
const LEAST_STOP: f64 = 53.0;

pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    for (client, area) in &scene.plan.clients {
        paint_client(scene, *client, *area, items);
    }
}

fn paint_client(scene: &Scene<'_>, client: ClientId, area: Area, items: &mut Vec<Item>) {
    let (font, row, pick) = (scene.plan.size.font, scene.plan.row(), Pick::Client(client));
    let mut card = Card { id: format!("client.{client}"), area, font, row, pick };
    let last = scene.view.requests.last_of(client).map(|(id, request)| (id, &**request));
    let recent = scene.summary.and_then(|it| it.results(client));
    let last = last.filter(|_| scene.summary.is_none());
    let flag = last.and_then(|(id, _)| flag(scene, id));
    // In a crowd, results would only flicker.
    let last =
        last.filter(|_| flag.is_some() || scene.is_picked(&card.pick) || !is_crowd(scene.view));
    let tone = match last.map(|(_, request)| &request.ended) {
        _ if let Some((tone, _)) = &recent => tone,
        _ if flag.is_some() => "flagged",
        Some(Some((_, ended, _))) => words::tone(ended).class(),
        Some(None) => "waits",
        None => "new",
    };
    let class = format!("client {tone}{}", scene.mark(&card.pick));
    if area.width < NARROW {
        let name = client.to_string();
        let size = font.min((area.width - 2.0) / text_width(&name, 1.0));
        items.push(Item::new(card.id.clone(), class, area.shape(6.0)));
        let name = centred(area.at, name, size);
        return items.push(Item::new(format!("{}.name", card.id), "client-name", name));
    }
    let name = Span::new("name", "client-name", client.to_string());
    let action = match last {
        Some((_, request)) => action(request, flag.is_some()),
        None if recent.is_some() => {
            Span::new("action", "role", say::traffic::LAST_SECOND).optional()
        }
        None => Span::new("action", "role", say::card::CLIENT).optional(),
    };
    let result = last.map(|(_, request)| result(scene, request));
    let is_line = area.height < 3.0 * row;
    let flag = flag.map(|text| {
        Span::new("flag", "stale", if is_line && area.width < WIDE { "⚠" } else { text })
    });
    let reach = reach(scene, client, &area, &name, flag.is_some());
    let recent = recent.into_iter().flat_map(|(_, spans)| spans);
    let notes: Vec<Span> = recent.chain(reach).chain(flag).collect();
    let is_counting = |it: &&RequestView| {
        it.started.request.client == client && it.coordinator.or(it.started.via).is_none()
    };
    let request = scene.counted_request().filter(is_counting);
    let mut count =
        request.and_then(|it| Some((quorum::label(scene.view, it)?, it.started.request)));
    let most = ((area.height - 7.0) / row) as usize;
    let lines = if is_line {
        count = None;
        let letters = result.map(|it| Span { text: String::new(), ..it });
        match notes.is_empty() {
            true => {
                flow([name, action].into_iter().chain(letters).collect(), 1, room(&area), font).0
            }
            false => Vec::from([[name].into_iter().chain(notes).collect()]),
        }
    } else {
        let notes = flow(notes, most - 1 - usize::from(count.is_some()), room(&area), font).0;
        let has_room = notes.len() + usize::from(count.is_some()) + 2 <= most;
        let result = result.filter(|_| has_room).map(|it| Vec::from([it]));
        let lines: Vec<_> =
            [Vec::from([name, action])].into_iter().chain(result).chain(notes).collect();
        card.area =
            area.upper((lines.len() + usize::from(count.is_some())).max(2) as f64 * row + 8.0);
        lines
    };
    items.push(Item::new(card.id.clone(), class, card.area.shape(14.0_f64.min(area.height / 2.0))));
    let next = lines.len();
    card.paint_lines(lines, items);
    if let Some((label, request)) = count {
        card.paint_quorum(next, label, Pick::Request(request), items);
    }
}

fn flag<'a>(scene: &Scene<'a>, request: RequestId) -> Option<&'a str> {
    scene.flags.iter().find(|(it, _)| *it == request).map(|(_, text)| text.as_str())
}

/// The kind of a request, and how it ended.
fn action(request: &RequestView, is_flagged: bool) -> Span {
    let verb = match request.started.access {
        Access::Get { .. } => say::card::GET,
        Access::Put { value: None, .. } => say::card::DELETE,
        Access::Put { .. } => say::card::PUT,
    };
    let (class, sign) = match request.ended.as_ref().map(|(_, ended, _)| words::tone(ended)) {
        None => ("role", "…"),
        Some(_) if is_flagged => ("stale", "⚠"),
        Some(Tone::Good) => ("current", "✓"),
        Some(Tone::Bad) => ("down-word", say::card::FAILED),
        Some(Tone::Unknown) => ("stale", say::card::UNKNOWN),
    };
    Span::new("action", class, format!("{verb} {sign}"))
}

/// What a request wrote or read. Only versions of the focused key have letters.
fn result(scene: &Scene<'_>, request: &RequestView) -> Span {
    let (id, key) = (request.started.request, &request.started.key);
    let value = |text: Option<&str>| match text {
        Some(text) => Span::new("result", "value", shortened(text, 32)),
        None => Span::new("result", "remark", say::ring_label::DELETED),
    };
    let remark = |text: &str| Span::new("result", "remark", text);
    let (span, numbers) = match (&request.started.access, &request.ended) {
        _ if scene.focus != Some(key) => {
            return remark(&say::ring_label::other_key(shortened(key.as_str(), 32)));
        }
        (Access::Put { value: written, .. }, _) => {
            (value(written.as_ref().map(|it| it.as_str())), scene.letters.numbers([id].into_iter()))
        }
        (_, Some((_, Ended::Found { siblings }, _))) => {
            let numbers = scene.letters.numbers(siblings.iter().map(|it| it.request));
            let span = match (siblings.first(), numbers.len()) {
                (None, _) => remark(say::ring_label::NOT_FOUND),
                (Some(only), ..=1) => value(only.text()),
                (_, count) => Span::new("result", "sibling", say::ring_label::siblings(count)),
            };
            (span, numbers)
        }
        (_, Some(_)) => return remark(say::card::NO_VALUE),
        (_, None) => return remark(say::card::WAITING),
    };
    // Of more than two siblings, only their number fits.
    let chips = numbers.iter().filter(|_| numbers.len() <= 2).map(|it| (*it, ""));
    Span { chips: chips.collect(), ..span }
}

/// Whom a client reaches, unless its place and the blocked links say so.
fn reach(
    scene: &Scene<'_>,
    client: ClientId,
    area: &Area,
    name: &Span,
    is_flagged: bool,
) -> Option<Span> {
    let (view, sides) = (scene.view, &scene.plan.sides);
    if view.links.cuts.is_empty() {
        return None;
    }
    let reached = sides.reached_by(view, client);
    let numbers = reached.iter().map(|side| (side + 1).to_string()).collect::<Vec<_>>().join("+");
    let (long, short) = match reached.as_slice() {
        [] => (say::card::ISOLATED.into(), "×".into()),
        [side] if *side == scene.plan.side_at(area.at) => return None,
        [_, _] if sides.count() == 2 => (say::card::BOTH_SIDES.into(), numbers),
        all if all.len() == sides.count() => (say::card::ALL_SIDES.into(), numbers),
        _ => (say::region::side(&numbers), numbers),
    };
    let font = scene.plan.size.font;
    let beside = if area.height < 3.0 * scene.plan.row() {
        // On one line, a flag needs all the room.
        if is_flagged { f64::MAX } else { name.width(font) + SPACE }
    } else {
        0.0
    };
    let span = |text: String| Span::new("reach", "shut", text);
    let mut fitting =
        [long, say::region::side(&short)].map(span).into_iter().take(1 + reached.len());
    Some(fitting.find(|it| beside + it.width(font) <= room(area)).unwrap_or_else(|| span(short)))
}

fn sentence(scene: &Scene<'_>, request: RequestId, view: &RequestView) -> String {
    let key = &view.started.key;
    let what = match &view.started.access {
        Access::Get { .. } => say::ring::reads(request, key),
        Access::Put { value: None, .. } => say::ring::deletes(request, key),
        Access::Put { value: Some(value), .. } => {
            say::ring::writes(request, key, format_args!("{:?}", value.as_str()))
        }
    };
    match &view.ended {
        None => say::ring::answers_so_far(what, answered(scene, view)),
        Some((_, ended, _)) => {
            let asked = view.started.via.filter(|_| view.attempts == 1);
            format!(
                "{what}. {}",
                words::ended_after_named(ended, asked, words::Names::of(scene.view))
            )
        }
    }
}

/// Draws, over everything at a client, the area that takes clicks and stops the keyboard.
pub(super) fn paint_stops(scene: &Scene<'_>, items: &mut Vec<Item>) {
    for (client, area) in &scene.plan.clients {
        let pick = Pick::Client(*client);
        let mut title = match scene.view.requests.last_of(*client) {
            None => say::ring::client(client),
            Some((id, request)) => {
                let flag = flag(scene, id).map(|it| format!(" ({it})")).unwrap_or_default();
                say::ring::client_with_request(client, sentence(scene, id, request) + &flag)
            }
        };
        if !scene.view.links.cuts.is_empty() {
            let is_apart = |node: &NodeId| !network::reaches(scene.view, *client, *node);
            let apart: Vec<NodeId> = scene.view.nodes.keys().copied().filter(is_apart).collect();
            if !apart.is_empty() {
                title = format!("{title}; {}", say::cut::client(client, scene.names(&apart)));
            }
        }
        let class = format!("stop{}", scene.mark(&pick));
        let item = Item::new(format!("stop.{client}"), class, area.upper(LEAST_STOP).shape(12.0));
        items.push(item.titled(title).picking(pick).stopping());
    }
}
