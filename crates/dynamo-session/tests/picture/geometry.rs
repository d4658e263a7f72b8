//! At the end of a step in One key, no label covers an arrow, a tile or another label, and no arrow
//! passes under a third tile. The runs, keys, values and sizes of the stage are random.
//!
//! That always holds for up to six evenly spaced nodes. `--nocapture` prints the share for the rest,
//! and `STATES=FOLDER` saves each picture with its faults and its script.

use dynamo_core::{Key, Subject};
use dynamo_scene::layout::Size;
use dynamo_scene::shape::{Anchor, Point};
use dynamo_scene::stage::text_width;
use dynamo_scene::{Item, Shape, svg};
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Session};
use dynamo_session::shown::sight::{Frame, Sight};
use dynamo_sim::{EventId, TraceEvent, View};

use super::shapes::{Bounds, Picture, has};
use crate::integration::driver::{Case, Dice, after, command, first_clicks, view, with_setup};

const SEEDS: u64 = 14;
const ACTIONS: usize = 8;

fn key(dice: &mut Dice) -> String {
    let stem = dice.pick(&["cart", "user:1042:cart", "session:bob", "k", "orders/2026/eu-west/77"]);
    format!("{stem}{}", dice.below(100))
}

fn value(dice: &mut Dice) -> String {
    let number = dice.below(9_000);
    match dice.below(6) {
        0 | 1 => dice.pick(&["milk", "milk, tea", "eggs"]).into(),
        2 => "milk, eggs, bread and much more".into(),
        3 | 4 => format!(r#"{{"token":"abc123","ttl":{number}}}"#),
        _ => format!(
            r#"{{"name":"Ada Lovelace","email":"ada@example.org","cart":["lamp","rug"],"visits":{number}}}"#
        ),
    }
}

fn action(view: &View, key: &str, may_join: bool, dice: &mut Dice) -> Action {
    let nodes: Vec<String> = view.nodes.keys().map(ToString::to_string).collect();
    let (node, client) = (&nodes[dice.below(nodes.len())], dice.pick(&["c1", "c1", "c2", "c3"]));
    let via = if dice.below(2) == 0 { format!("via {node}") } else { String::new() };
    match dice.below(22) {
        0..=6 => command(&format!("{client} put {key:?} {:?} {via}", value(dice))),
        7..=10 => command(&format!("{client} get {key:?} {via}")),
        11 => command(&format!("{client} put other{} tea", dice.below(9))),
        12..=15 if !view.links.cuts.is_empty() => command("heal"),
        12 | 13 => Action::Preset(Preset::Partition),
        14 | 15 => {
            let all = nodes.iter().map(String::as_str).chain(["c1", "c2", "c3"]);
            let other = nodes.iter().find(|it| *it != node).expect("two nodes");
            let (some, others): (Vec<_>, Vec<_>) =
                all.partition(|it| it == node || it != other && dice.below(3) == 0);
            command(&format!("cut {} from {}", some.join(" "), others.join(" ")))
        }
        20 => command(&format!("slow {node} 20")),
        21 if *node != nodes[0] => {
            command(&format!("cut {node} {} {}", dice.pick(&["to", "from"]), nodes[0]))
        }
        16 if may_join => Action::Preset(Preset::AddNode),
        _ => match view.nodes.iter().find(|it| !it.1.is_up()).filter(|_| dice.below(2) == 0) {
            Some((down, _)) => command(&format!("restart {down}")),
            None => Action::Preset(Preset::CrashReplica),
        },
    }
}

/// The last write that a coordinator has sent to a replica.
fn last_write(session: &Session) -> Option<EventId> {
    let run = session.document.run.get();
    let mut past =
        run.trace().iter().take(run.trace().count_until(session.playhead())).collect::<Vec<_>>();
    past.retain(|(_, it)| {
        matches!(&it.event, TraceEvent::MessageSent { name, message, .. }
            if matches!(name.subject, Subject::Request(_)) && message.as_write().is_some())
    });
    past.last().map(|it| it.0)
}

/// Half of the stages are those of phones.
fn size(dice: &mut Dice) -> Size {
    let (width, height) =
        dice.pick(&[(1, 1), (70, 20), (100, 170), (400, 200), (700, 420), (700, 420)]);
    Size::new((340 + dice.below(width)) as f64, (280 + dice.below(height)) as f64)
}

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
fn ends(sight: &Sight, item: &Item) -> Option<[String; 2]> {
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

fn faults(sight: &Sight, picture: &Picture) -> Vec<String> {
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
            if points.iter().any(|at| outside(tile, *at) < 0.0) {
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
    faults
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

#[test]
#[ignore = "slow"]
fn nothing_covers_anything_at_the_end_of_a_step() {
    let (mut failures, mut rest) = (Vec::new(), [0, 0]);
    for seed in dynamo_seeds::seeds(SEEDS) {
        let mut dice = Dice(seed);
        let nodes = [3, 4, 5, 6, 5, 6, 7, 8, 5, 6, 9, 10, 11, 12][(seed % 14) as usize];
        let ring = dice.pick(&[
            "positions=even",
            "positions=even",
            "positions=even",
            "strategy=3",
            "strategy=1 tokens=1",
        ]);
        let is_promised = nodes <= 6 && !ring.contains("tokens");
        let (mut session, key) =
            (with_setup(&format!("nodes={nodes} seed={seed} {ring}")), key(&mut dice));
        let focus = Key::new(&*key).expect("a key");
        session = session.reduce(Action::Focus(focus.clone()));
        for _ in 0..ACTIONS {
            session = after(
                &session,
                action(&view(&session), &key, !is_promised && nodes < 12, &mut dice),
            );
        }
        if let Some(write) = last_write(&session).filter(|_| dice.below(4) == 0) {
            session = after(&session, Action::Hold(write));
        }
        for (index, step) in session.document.run.index().steps.all().iter().enumerate() {
            let sight =
                Sight { focus: Some(focus.clone()), pick: None, ..Sight::of(&session, step.end) };
            let size = size(&mut dice);
            let picture = Picture { items: sight.items(Frame { size, has_power: true }), size };
            let case = format!(
                "seed {seed}, step {index}, {nodes} nodes, {ring}, {} by {}",
                size.width, size.height
            );
            let _case = Case(case.clone());
            let mut faults = faults(&sight, &picture);
            check_tiles(&sight.view, &picture, &mut faults);
            save(
                &session,
                &sight,
                &picture,
                &format!("{seed}-{index}"),
                &format!("{case}: {faults:?}"),
            );
            match is_promised {
                true if !faults.is_empty() => failures.push(format!("{case}: {faults:?}")),
                true => {}
                false => rest[usize::from(faults.is_empty())] += 1,
            }
        }
    }
    let [faulty, clean] = rest;
    println!("Of the pictures of other clusters, {clean} of {} have no fault.", clean + faulty);
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(clean >= 9 * faulty, "{faulty} faulty and {clean} clean pictures");
}

#[test]
#[ignore = "slow"]
fn the_first_clicks_end_in_a_true_and_clear_picture() {
    let (mut failures, mut sequences) = (Vec::new(), 0);
    first_clicks::visit(first_clicks::depth(), &mut |visit| {
        if !visit.is_final() {
            return;
        }
        sequences += 1;
        let sight = Sight { pick: None, ..Sight::of(visit.session, visit.session.playhead()) };
        // A laptop and a phone.
        for size in [super::SIZES[0], super::SIZES[3]] {
            let picture = super::check_at(visit.session, &sight.view, size);
            let mut faults = faults(&sight, &picture);
            check_tiles(&sight.view, &picture, &mut faults);
            if !faults.is_empty() {
                let case = format!("{}, {} px wide: {faults:?}", visit.name(), size.width);
                save(visit.session, &sight, &picture, &visit.name(), &case);
                failures.push(case);
            }
        }
    });
    println!("{sequences} sequences");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(sequences > 450);
}

fn save(session: &Session, sight: &Sight, picture: &Picture, name: &str, verdict: &str) {
    let Ok(folder) = std::env::var("STATES") else { return };
    let (script, time) = (session.document.run.get().script().to_string(), sight.view.moment.time);
    let shapes: String = picture.items.iter().map(svg::element).collect();
    let note = svg::escaped(&format!("{verdict}\n{script}# at {}", time.as_micros()));
    let view_box = picture.size.view_box();
    let text =
        format!(r#"<svg class="stage" viewBox="{view_box}"><desc>{note}</desc>{shapes}</svg>"#);
    std::fs::write(format!("{folder}/{name}.svg"), text).expect("STATES is a folder");
}
