//! No label covers an arrow, a tile or another label, and no arrow passes under a third tile.

use dynamo_scene::shape::{Anchor, Item, Point, Shape};
use dynamo_scene::stage::text_width;
use dynamo_scene::svg;
use dynamo_session::session::Session;
use dynamo_session::shown::ring_data::RingData;
use dynamo_sim::View;
use dynamo_sim::data_centres::DataCentres;
use dynamo_sim::trace::EventId;

use super::picture::{SIZES, check_at};
use crate::integration::driver::first_clicks::Visit;
use crate::integration::driver::shapes::{Bounds, Picture, has};

/// Text is as wide as in the widest common font.
fn bounds(item: &Item) -> Bounds {
    let Shape::Text { at, text, size, anchor } = &item.shape else { return Bounds::of(item) };
    let width = text_width(text, 0.88 * size);
    let left = at.x - width * if *anchor == Anchor::Middle { 0.5 } else { 0.0 };
    Bounds([left, at.y - size / 2.0, left + width, at.y + size / 2.0])
}

/// Points every two pixels or so along the lines and curves of a path.
fn points(item: &Item) -> Vec<Point> {
    let (path, mut points) = (item.shape.path(), Vec::<Point>::new());
    for (at, command) in path.match_indices(['M', 'L', 'Q']) {
        let numbers = path[at + 1..].split(char::is_alphabetic).next().expect("numbers");
        let numbers: Vec<f64> = numbers.split(' ').map(|it| it.parse().expect(&path)).collect();
        let to = Point::new(numbers[numbers.len() - 2], numbers[numbers.len() - 1]);
        let from = points.last().copied().filter(|_| command != "M").unwrap_or(to);
        let control = Point::new(numbers[0], numbers[1]);
        let steps = ((from.distance(control) + control.distance(to)) / 3.0).ceil().max(1.0);
        points.extend((1..=steps as u32).map(|step| {
            let t = f64::from(step) / steps;
            let mix = |a: f64, b: f64, c: f64| {
                (1.0 - t) * (1.0 - t) * a + 2.0 * t * (1.0 - t) * b + t * t * c
            };
            Point::new(mix(from.x, control.x, to.x), mix(from.y, control.y, to.y))
        }));
    }
    points
}

/// The distance from a tile with its round corners; negative inside it.
fn outside(tile: &Item, at: Point) -> f64 {
    let Shape::Rectangle { corner, .. } = tile.shape else { panic!("{tile:?}") };
    let Bounds([left, top, right, bottom]) = Bounds::of(tile);
    let corner = corner - 0.01;
    Bounds([left + corner, top + corner, right - corner, bottom - corner]).distance(at) - corner
}

/// The tiles of the sender and the receiver of the message behind a shape.
fn ends(sight: &RingData, item: &Item) -> Option<[String; 2]> {
    let (parts, run) = (item.id.split('.').collect::<Vec<_>>(), sight.run.get());
    let mut ends = match parts[..] {
        [_, "link", from, to, ..] | ["transfer", from, to] => [from, to].map(String::from),
        ["wait", peer, ..] => {
            let wait = sight.run.index().steps.wait(sight.view.moment)?;
            [wait.node.to_string(), peer.into()]
        }
        _ => {
            let (name, ..) = run.trace().message(EventId(parts.get(1)?.parse().ok()?))?;
            [name.from, name.to].map(|it| it.to_string())
        }
    };
    ends.sort();
    Some(ends)
}

fn name(tile: &Item) -> String {
    tile.id.split('.').nth(1).expect("a name").into()
}

pub fn faults(sight: &RingData, picture: &Picture) -> Vec<String> {
    let of = |classes: &[&str]| -> Vec<&Item> {
        picture.items.iter().filter(|it| classes.iter().any(|class| has(it, class))).collect()
    };
    let (tiles, arrows) = (of(&["node", "client"]), of(&["way", "transfer", "broken"]));
    let mut labels = of(&[
        "key-plate",
        "conflict-plate",
        "heal",
        "tag",
        "hold",
        "overtake",
        "note",
        "region-name",
        "site-name",
        "site-plate",
    ]);
    labels.extend(picture.items.iter().filter(|it| it.id.starts_with("key.label.")));
    let messages = of(&["message", "flying", "held-message"]);
    let messages: Vec<&Item> = messages.into_iter().filter(|it| it.shape.tag() != "path").collect();
    let (mut faults, stage) =
        (Vec::new(), Bounds([0.0, 0.0, picture.size.width, picture.size.height]));
    let mut fault =
        |one: &Item, verb: &str, other: &str| faults.push(format!("{} {verb} {other}", one.id));

    let solids: Vec<&Item> = [&tiles[..], &labels, &messages].concat();
    for (index, item) in solids.iter().enumerate() {
        if !stage.contains(bounds(item)) {
            fault(item, "leaves", "the stage");
        }
        for other in solids[..index].iter().take(tiles.len() + labels.len()) {
            let corners = if has(other, "node") || has(other, "client") { 2.0 } else { 0.0 };
            if bounds(item).shrunk(corners).overlaps(bounds(other).shrunk(corners)) {
                fault(item, "covers", &other.id);
            }
        }
    }
    for arrow in arrows {
        let (points, own) = (points(arrow), ends(sight, arrow));
        let is_own = |tile: &Item| own.as_ref().is_some_and(|it| it.contains(&name(tile)));
        // The wings of a head may touch the tile that it points at.
        for tile in tiles.iter().filter(|it| !(is_own(it) && has(arrow, "head"))) {
            // A row of dots has no gap for an arrow.
            if !has(tile, "speck") && points.iter().any(|at| outside(tile, *at) < 0.0) {
                fault(arrow, "passes under", &tile.id);
            }
        }
        let is_at_edge = |tile: &&Item| is_own(tile) && outside(tile, points[0]) < 6.0;
        if own.is_some() && !has(arrow, "head") && !tiles.iter().any(is_at_edge) {
            fault(arrow, "does not start at", "its tile");
        }
        let others = messages.iter().filter(|it| ends(sight, it) != own);
        // The buttons of a held message are part of it, and so is the timer of an unanswered one.
        let is_part = |label: &Item| label.id.starts_with("held.") || label.id.starts_with("wait.");
        let apart = labels.iter().filter(|it| !is_part(it) || ends(sight, it) != own);
        for label in apart.chain(others) {
            let area = bounds(label);
            if points.iter().any(|at| area.distance(*at) == 0.0) {
                fault(label, "covers", &arrow.id);
            }
        }
    }
    for rank in of(&["place"]).into_iter().filter(|it| it.shape.text().is_some()) {
        for item in solids[..tiles.len() + labels.len()]
            .iter()
            .filter(|it| bounds(it).overlaps(bounds(rank)))
        {
            fault(item, "covers", &rank.id);
        }
    }
    for island in of(&["island"]) {
        fault(island, "is on", "another side");
    }
    check_tiles(&sight.view, picture, &mut faults);
    check_boxes(sight, picture, &mut faults);
    faults
}

/// Each tile is in the box of its data centre, and so is each arrow between two tiles of one box.
fn check_boxes(sight: &RingData, picture: &Picture, faults: &mut Vec<String>) {
    let centres = DataCentres::of(&sight.view);
    for centre in centres.all() {
        let Some(frame) = picture.find(&format!("site.{}", centre.zone)).map(Bounds::of) else {
            continue;
        };
        let nodes = centre.nodes.iter().map(|node| format!("node.{node}"));
        let clients = centre.clients.iter().map(|client| format!("client.{client}"));
        let tiles: Vec<&Item> = nodes.chain(clients).filter_map(|id| picture.find(&id)).collect();
        for tile in &tiles {
            assert!(frame.contains(Bounds::of(tile)), "{} is outside its box", tile.id);
        }
        let is_here = |end: &String| tiles.iter().any(|tile| name(tile) == *end);
        // The wings of a head may reach over the edge of a low box.
        for arrow in picture.items.iter().filter(|item| has(item, "way") && !has(item, "head")) {
            let is_local = ends(sight, arrow).is_some_and(|ends| ends.iter().all(is_here));
            if is_local && points(arrow).iter().any(|at| frame.distance(*at) > 0.0) {
                faults.push(format!("{} leaves its box", arrow.id));
            }
        }
    }
}

/// Each node is drawn once, and the coordinator of the shown request is marked inside its tile.
fn check_tiles(view: &View, picture: &Picture, faults: &mut Vec<String>) {
    assert_eq!(picture.items.iter().filter(|it| has(it, "node")).count(), view.nodes.len());
    let owner = |id: &str| {
        let mut tiles = picture.items.iter().filter(|it| has(it, "node") || has(it, "client"));
        tiles.find(|it| Bounds::of(it).shrunk(-0.1).contains(picture.bounds(id))).expect(id)
    };
    if picture.find("quorum.plate").is_some() {
        let tile = owner("quorum.plate");
        let role = picture.find(&format!("{}.role", tile.id)).and_then(|it| it.shape.text());
        let is_named = role.is_some_and(|it| it.starts_with("coord"));
        if !is_named && !has(tile, "down") && picture.find("coordinator").is_none() {
            faults.push(format!("{} is not called the coordinator", tile.id));
        }
    }
    for context in picture.items.iter().filter(|it| it.id.starts_with("context.")) {
        assert_eq!(name(owner(&context.id)), name(context));
    }
}

/// The faults of the picture after a click, on a laptop and a phone. Panics if it is untrue.
pub fn faults_after(visit: &Visit<'_>) -> Vec<String> {
    let sight = RingData { pick: None, ..RingData::of(visit.session, visit.session.playhead()) };
    let mut all = Vec::new();
    for size in [SIZES[0], SIZES[3]] {
        let picture = check_at(visit.session, &sight.view, size);
        let faults = faults(&sight, &picture);
        if !faults.is_empty() {
            let case = format!("picture of {}, {} px wide: {faults:?}", visit.name(), size.width);
            save(visit.session, &sight, &picture, &visit.name(), &case);
            all.push(case);
        }
    }
    all
}

/// Saves a picture with its script, if `STATES` names a folder.
pub fn save(session: &Session, sight: &RingData, picture: &Picture, name: &str, verdict: &str) {
    let Ok(folder) = std::env::var("STATES") else { return };
    let (script, time) = (session.document.run.get().script().to_string(), sight.view.moment.time);
    let shapes: String = picture.items.iter().map(svg::element).collect();
    let note = svg::escaped(&format!("{verdict}\n{script}# at {}", time.as_micros()));
    let view_box = picture.size.view_box();
    let text =
        format!(r#"<svg class="stage" viewBox="{view_box}"><desc>{note}</desc>{shapes}</svg>"#);
    std::fs::write(format!("{folder}/{name}.svg"), text).expect("STATES is a folder");
}
