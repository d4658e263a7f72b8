//! What the tile of a client says: its last request, what it got, and whether that was right.

use dynamo_analysis::network;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::requests::trail::Trail;
use dynamo_core::ClientId;
use dynamo_explain::phrases;
use dynamo_explain::phrases::descriptions::side_label;
use dynamo_explain::phrases::{Tone, shortened};
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::RequestView;

use super::content::{Content, Group, Note, Style};
use crate::layout::sites::Site;
use crate::stage::messages::crowd::is_crowd;
use crate::stage::parts::scene::Scene;

pub(in crate::stage) fn content(scene: &Scene<'_>, trail: &Trail, client: ClientId) -> Content {
    let mut tile =
        Content::new(format!("client.{client}"), Pick::Client(client), client.to_string());
    let last = scene.request_of(client);
    let flag = last.and_then(|request| scene.flag(request.started.request));
    let is_picked =
        last.is_some_and(|request| scene.is_picked(&Pick::Request(request.started.request)));
    // In a crowd, results would only flicker.
    let is_wanted = flag.is_some() || is_picked || scene.is_picked(&tile.pick);
    let last = last.filter(|_| is_wanted || !is_crowd(scene.view));
    let mut tone = "new";
    if let Some(request) = last {
        let result = request.ended.as_ref().map(|(_, ended, _)| phrases::tone(ended));
        tone = match result {
            None => "waits",
            Some(Tone::Good) => "good",
            Some(Tone::Bad) => "bad",
            Some(Tone::Unknown) => "warn",
        };
        describe(scene, request, flag.is_some(), &mut tile);
        let is_past = trail.is_cleared || trail.is_overtaken(scene.view);
        // Once the ring shows something later, only a word still marks an earlier failure.
        if is_past && result == Some(Tone::Bad) {
            tone = "new";
            let word = setback(request);
            let note = Note::new("action", Style::Fault, format!("{word} earlier"));
            tile.roles = Vec::from([note.or(word).or("✗")]);
        }
    } else {
        tile.roles.push(Note::new("action", Style::Role, "client"));
    }
    if let Some(flag) = flag {
        tone = "flagged";
        let short = flag.short_label.as_str();
        tile.notes.insert(
            0,
            Note::new("flag", Style::Warning, format!("⚠ {}", flag.label))
                .or(format!("⚠ {short}"))
                .or(short),
        );
        tile.roles.truncate(1);
        for role in &mut tile.roles {
            role.texts.iter_mut().for_each(|text| *text += " ⚠");
            role.texts.push("⚠".into());
        }
    }
    tile.notes.extend(reach(scene, client));
    let ring = scene.view.clients.get(&client).and_then(|it| it.ring);
    tile.notes.extend(ring.map(|(from, epoch, _)| {
        let text = format!("ring from {}", scene.view.name(from));
        match epoch < scene.view.ring.epoch() {
            true => Note::new("ring", Style::Warning, format!("old {text}")).or("old ring"),
            false => Note::new("ring", Style::Remark, text).or("has the ring").or("ring"),
        }
    }));
    let is_in_box = scene.plan.boxes.as_ref().is_some_and(|it| it.site_of(client.into()).is_some());
    let zone = scene.view.links.client_zones().get(&client).filter(|_| !is_in_box);
    tile.notes
        .extend(zone.map(|it| Note::new("zone", Style::Remark, format!("in {it}")).optional()));
    tile.class = format!("client {tone}{}", scene.mark(&tile.pick));
    tile
}

/// Reduces a tile to the line with its name. The letters of its versions follow what it did.
pub(in crate::stage) fn keep_first_line(tile: &mut Content) {
    let chips = tile.groups.drain(..).flat_map(|group| group.chips);
    let letters = chips.map(|chip| chip.name).collect::<Vec<_>>().join(" ");
    tile.roles.truncate(1);
    if let Some(role) = tile.roles.first_mut().filter(|_| !letters.is_empty()) {
        let with_letters = role.texts.iter().map(|text| format!("{text} {letters}"));
        role.texts = with_letters.chain(role.texts.iter().cloned()).collect();
    }
    tile.slot = None;
    tile.footer = None;
    tile.notes.clear();
}

fn setback(request: &RequestView) -> &'static str {
    request.ended.as_ref().and_then(|(_, ended, _)| phrases::setback(ended)).unwrap_or_default()
}

/// Says what a request did, and shows the versions that it wrote or read.
fn describe(scene: &Scene<'_>, request: &RequestView, is_flagged: bool, tile: &mut Content) {
    let (id, key) = (request.started.request, &request.started.key);
    let ended = request.ended.as_ref().map(|(_, ended, _)| ended);
    let (chips, [doing, done]) = match (&request.started.access, ended) {
        (Access::Put { value, .. }, _) => {
            let words =
                if value.is_some() { ["writing", "wrote"] } else { ["deleting", "deleted"] };
            (Vec::from([scene.chip(id, value.as_ref())]), words)
        }
        (_, Some(Ended::Found { siblings })) => (scene.chips(siblings.iter()), ["reading", "read"]),
        _ => (Vec::new(), ["reading", "read"]),
    };
    let action = |style, text: &str| Note::new("action", style, text);
    let term = setback(request);
    let without_success = |style, sign: &str| match ended {
        // A phone has room for the noun.
        Some(ended) if phrases::is_timeout(ended) => action(style, term).or("timeout").or(sign),
        _ => action(style, term).or(sign),
    };
    tile.roles.push(match ended.map(phrases::tone) {
        None => action(Style::Role, doing).or("…"),
        Some(Tone::Good) if chips.len() > 1 => {
            action(Style::Role, &format!("{} siblings", chips.len())).or(done)
        }
        Some(Tone::Good) if is_flagged => action(Style::Role, done),
        Some(Tone::Good) if ended == Some(&Ended::Stored) => {
            action(Style::Role, &format!("{done} ✓")).or("✓")
        }
        Some(Tone::Good) => action(Style::Role, done).or("✓"),
        Some(Tone::Bad) => without_success(Style::Fault, "✗"),
        Some(Tone::Unknown) => without_success(Style::Warning, "?"),
    });
    if let Some((at, ..)) = &request.ended {
        let latency = phrases::length(at.since(request.at));
        tile.roles.push(Note::new("latency", Style::Role, latency).optional());
    }
    if scene.focus != Some(key) {
        let key = shortened(key.as_str(), 32);
        tile.notes.push(Note::new("result", Style::Remark, format!("Key {key}")).or(key));
    } else if !chips.is_empty() {
        tile.groups.push(Group { chips, holder: None, title: None });
    } else {
        tile.slot = Some(match ended {
            Some(Ended::Found { .. }) => "not found",
            Some(_) => "no value",
            None => "",
        });
    }
}

/// The only side that a client reaches, unless its place shows that.
fn side_among_boxes(scene: &Scene<'_>, client: ClientId, side: usize) -> Option<Note> {
    let sides = &scene.plan.sides;
    let boxes = scene.plan.boxes.as_ref().filter(|_| sides.is_split())?;
    if boxes.are_divided(sides) {
        return Some(Note::new("reach", Style::Reach, side_label(side + 1)));
    }
    let is_reached = |site: &&Site| site.centre.nodes.iter().any(|node| sides.side(*node) == side);
    if boxes.site_of(client.into()).filter(is_reached).is_some() {
        return None;
    }
    let names: Vec<&str> =
        boxes.sites.iter().filter(is_reached).map(|it| it.centre.zone.as_str()).collect();
    let names = names.join(", ");
    Some(Note::new("reach", Style::Reach, format!("reaches {names}")).or(format!("→ {names}")))
}

/// Whom a client reaches, unless the picture shows that by its place.
fn reach(scene: &Scene<'_>, client: ClientId) -> Option<Note> {
    let (view, sides) = (scene.view, &scene.plan.sides);
    if view.links.cuts.is_empty() || !network::clients(view).contains(&client) {
        return None;
    }
    let reached = sides.reached_by(view, client);
    let numbers: Vec<String> = reached.iter().map(|side| (side + 1).to_string()).collect();
    let note = |text: &str| Note::new("reach", Style::Reach, text);
    Some(match reached.len() {
        0 => note("reaches no node").or("isolated"),
        1 => return side_among_boxes(scene, client, reached[0]),
        2 if sides.count() == 2 => note("reaches both sides").or("both sides").or("1+2"),
        all if all == sides.count() => note("reaches all sides").or("all sides"),
        _ => note(&side_label(numbers.join("+"))).or(numbers.join("+")),
    })
}
