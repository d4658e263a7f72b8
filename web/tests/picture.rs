//! The picture is true and readable in any state that free play reaches. Seeded sequences of
//! actions are played through a session, and only the shapes of each state are examined.
//!
//! `STATES=FOLDER` saves the last state of each seed as a script, for screenshots.
#![cfg(not(target_arch = "wasm32"))]

use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};

use dynamo_core::{ClientId, Endpoint, Key, NodeId};
use dynamo_scene::layout::{CENTRE, HEIGHT, Layout, WIDTH};
use dynamo_scene::shape::{Anchor, Point};
use dynamo_scene::{Item, Shape, stage};
use dynamo_sim::{Script, View};
use dynamo_web::run::presets::Preset;
use dynamo_web::run::session::{Action, Session};

const SEEDS: u64 = 60;
const ACTIONS: usize = 14;

struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }
}

fn open(fields: &str) -> Session {
    let script: Script = format!("dynamo 1\nsetup {fields}\n").parse().expect("a setup");
    Session::default().begun_by(Action::NewRun(Box::new(script.setup)))
}

fn cluster(seed: u64, dice: &mut Dice) -> Session {
    let nodes = 3 + seed % 10;
    let ring = ["positions=even", "positions=even", "strategy=1 tokens=1", "strategy=3"];
    let list = |from: u64, to: u64| (from..=to).map(|it| format!(" n{it}")).collect::<String>();
    let zones = format!(
        "zones=\"east:{}, west:{}\" client-zones=\"east: c1, west: c2\" zone-delay=20ms",
        list(1, nodes / 2),
        list(nodes / 2 + 1, nodes)
    );
    let (ring, zones) = (dice.pick(&ring), dice.pick(&["", "", &zones]));
    open(&format!("nodes={nodes} seed={seed} gossip-every=200ms {ring} {zones}"))
}

fn command(line: &str) -> Action {
    Action::Do(line.parse().unwrap_or_else(|error| panic!("{line}: {error}")))
}

fn action(view: &View, dice: &mut Dice) -> Action {
    let nodes: Vec<NodeId> = view.nodes.keys().copied().collect();
    let (node, client) = (dice.pick(&nodes), dice.pick(&["c1", "c2", "c1", "c2", "c3"]));
    let value =
        dice.pick(&["milk", "\"milk, eggs, bread and much more\"", "\"牛奶和鸡蛋\"", "tea"]);
    let list = |all: &[NodeId]| all.iter().map(|it| format!("{it} ")).collect::<String>();
    let (mut some, mut others): (Vec<_>, Vec<_>) = nodes.iter().partition(|_| dice.below(3) == 0);
    if some.is_empty() || others.is_empty() {
        (some, others) = nodes.iter().partition(|it| **it == node);
    }
    let (some, others) = (list(&some), list(&others));
    match dice.below(22) {
        0..=5 => command(&format!("{client} put basket {value}")),
        6 | 7 => command(&format!("{client} get basket")),
        8 | 9 if view.links.cuts.is_empty() => Action::Preset(Preset::Partition),
        10 => command(&format!("cut {some}c2 from {others}c1")),
        11 => command(&format!("cut {some}{} {others}", dice.pick(&["from", "to"]))),
        12 => command("heal"),
        13 => Action::Preset(Preset::CrashReplica),
        14 if view.nodes[&node].is_up() => command(&format!("wipe {node}")),
        14 | 15 => command(&format!("restart {node}")),
        16 if nodes.len() < 12 => Action::Preset(Preset::AddNode),
        17 => command(&format!("leave {node}")),
        18 => Action::Preset(Preset::VirtualNodes(dice.below(2) == 0)),
        _ => Action::Preset(Preset::Conflict),
    }
}

fn view(session: &Session) -> View {
    session.document.run.get().view_at(session.playback.playhead)
}

fn played(session: &Session, action: Action) -> Session {
    let mut session = session.reduce(action);
    while session.playback.playing {
        session = session.reduce(Action::Still);
    }
    session
}

fn picture(view: &View) -> Vec<Item> {
    stage(view, Some(&Key::new("basket").expect("a key")), None)
}

fn has(item: &Item, class: &str) -> bool {
    item.class.split(' ').any(|it| it == class)
}

/// Left, top, right and bottom.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Bounds([f64; 4]);

impl Bounds {
    /// Text is measured as in a narrow font; the browser tests measure the real one.
    fn of(item: &Item) -> Bounds {
        let (at, width, height) = match &item.shape {
            Shape::Rectangle { at, width, height, .. } => (*at, *width, *height),
            Shape::Circle { at, radius } => (*at, 2.0 * radius, 2.0 * radius),
            Shape::Text { at, text, size, anchor } => {
                let width: f64 =
                    text.chars().map(|c| size * if c < '\u{3000}' { 0.42 } else { 1.0 }).sum();
                (
                    at.shifted(if *anchor == Anchor::Start { width / 2.0 } else { 0.0 }, 0.0),
                    width,
                    *size,
                )
            }
            other => panic!("{}: {other:?}", item.id),
        };
        Bounds([at.x - width / 2.0, at.y - height / 2.0, at.x + width / 2.0, at.y + height / 2.0])
    }

    fn centre(self) -> Point {
        Point::new((self.0[0] + self.0[2]) / 2.0, (self.0[1] + self.0[3]) / 2.0)
    }

    fn distance(self, to: Point) -> f64 {
        Point::new(to.x.clamp(self.0[0], self.0[2]), to.y.clamp(self.0[1], self.0[3])).distance(to)
    }

    fn overlaps(self, Bounds(other): Bounds) -> bool {
        (0..2).all(|axis| self.0[axis] < other[axis + 2] && other[axis] < self.0[axis + 2])
    }

    fn contains(self, Bounds(other): Bounds) -> bool {
        (0..2).all(|axis| self.0[axis] <= other[axis] && other[axis + 2] <= self.0[axis + 2])
    }
}

/// The polylines of a path.
fn lines(item: &Item) -> Vec<Vec<Point>> {
    let point = |text: &str| {
        let (x, y) = text.trim_end_matches('Z').split_once(' ').expect("a point");
        Point::new(x.parse().expect("x"), y.parse().expect("y"))
    };
    item.shape.path().split('M').skip(1).map(|line| line.split('L').map(point).collect()).collect()
}

fn is_inside(polygon: &[Point], at: Point) -> bool {
    let edges = polygon.iter().zip(polygon.iter().cycle().skip(1));
    let crossed = edges.filter(|(a, b)| {
        (a.y > at.y) != (b.y > at.y) && at.x < a.x + (at.y - a.y) / (b.y - a.y) * (b.x - a.x)
    });
    crossed.count() % 2 == 1
}

struct Picture(Vec<Item>);

impl Picture {
    fn find(&self, id: &str) -> Option<&Item> {
        self.0.iter().find(|item| item.id == id)
    }

    fn bounds(&self, id: &str) -> Bounds {
        Bounds::of(self.find(id).unwrap_or_else(|| panic!("{id} is not drawn")))
    }

    /// The name that a reader finds in the shaded region at a point; empty if there are none.
    fn region(&self, at: Point) -> String {
        let mut regions = self.0.iter().filter(|it| has(it, "side") || has(it, "zone"));
        let Some(region) = regions.find(|it| is_inside(&lines(it)[0], at)) else {
            return String::new();
        };
        let name = self.find(&format!("{}.name", region.id)).expect("a region has a name");
        assert!(
            is_inside(&lines(region)[0], Bounds::of(name).centre()),
            "{} is elsewhere",
            name.id
        );
        name.shape.text().expect("a text").into()
    }

    fn side(&self, at: Point) -> String {
        let name = self.region(at);
        name.strip_prefix("Side ").map_or("", |it| it.split([' ', '…']).next().unwrap_or(it)).into()
    }

    fn node(&self, node: NodeId) -> Point {
        self.bounds(&format!("node.{node}")).centre()
    }
}

fn check_cards(view: &View, picture: &Picture) {
    let basket = Key::new("basket").expect("a key");
    for (node, state) in &view.nodes {
        let Some(card) = picture.find(&format!("card.{node}")).map(Bounds::of) else {
            let matters = view.primaries(&basket).contains(node) || state.hints().next().is_some();
            assert!(view.nodes.len() > 8 && !matters, "{node} has no card");
            continue;
        };
        let distance = |node: &NodeId| card.centre().distance(picture.node(*node));
        let nearest = view.nodes.keys().min_by(|a, b| distance(a).total_cmp(&distance(b)));
        assert_eq!(nearest, Some(node), "the node nearest to a card");
        assert_eq!(picture.region(card.centre()), picture.region(picture.node(*node)), "{node}");
        let prefix = format!("card.{node}.");
        let parts: Vec<&Item> = picture.0.iter().filter(|it| it.id.starts_with(&prefix)).collect();
        for part in parts.iter().filter(|it| !has(it, "more")) {
            assert!(card.contains(Bounds::of(part)), "{} is outside its card", part.id);
        }
        let says =
            |word: &str| parts.iter().any(|it| it.shape.text().is_some_and(|it| it.contains(word)));
        // A put that two coordinators stored is one version.
        let held = state.replica(&basket).into_iter().flat_map(|it| it.siblings());
        let siblings = held.map(|(_, it)| it.request).collect::<BTreeSet<_>>().len();
        let letters = parts.iter().filter(|it| has(it, "chip")).count();
        assert!(letters >= siblings || says(" siblings"), "{node} hides its values");
        assert_eq!(says("down"), !state.is_up(), "{node}");
        let is_summarized = parts.iter().any(|it| has(it, "more"));
        assert!(is_summarized || says("hint") == state.hints().next().is_some(), "{node}");
    }
    let request = dynamo_scene::replicas::latest_request(view, &basket);
    if let (Some(count), Some(request)) = (picture.find("quorum.plate"), request) {
        let node = request.coordinator.or(request.started.via).expect("a node counts");
        assert!(picture.bounds(&format!("card.{node}")).contains(Bounds::of(count)));
    }
}

/// Nothing covers the ring, a boundary, a control or another part.
fn check_room(view: &View, picture: &Picture) {
    let classes = ["frame", "client", "region-name", "key-name", "heal"];
    let solid: Vec<&Item> =
        picture.0.iter().filter(|it| classes.iter().any(|class| has(it, class))).collect();
    let layout = Layout::of(view);
    let boundaries =
        picture.0.iter().filter(|it| has(it, "tear") || has(it, "border")).flat_map(lines);
    let mut points = Vec::new();
    for ends in
        boundaries.flat_map(|line| line.windows(2).map(<[Point]>::to_vec).collect::<Vec<_>>())
    {
        let steps = (ends[0].distance(ends[1]) / 4.0).ceil().max(1.0);
        let (x, y) = ((ends[1].x - ends[0].x) / steps, (ends[1].y - ends[0].y) / steps);
        points.extend(
            (0..=steps as u32).map(|it| ends[0].shifted(x * f64::from(it), y * f64::from(it))),
        );
    }
    for (index, item) in solid.iter().enumerate() {
        let bounds = Bounds::of(item);
        assert!(Bounds([0.0, 0.0, WIDTH, HEIGHT]).contains(bounds), "{} is cut off", item.id);
        // A key's label moves inside the ring if a card is in its way.
        let is_outside = bounds.distance(CENTRE) > layout.band() + layout.radius;
        assert!(is_outside || has(item, "key-name"), "{} is on the ring", item.id);
        assert!(
            points.iter().all(|at| bounds.distance(*at) > 0.0),
            "{} covers a boundary",
            item.id
        );
        for other in &solid[..index] {
            assert!(!bounds.overlaps(Bounds::of(other)), "{} covers {}", item.id, other.id);
        }
        for node in view.nodes.keys() {
            assert!(
                bounds.distance(picture.node(*node)) > layout.radius,
                "{} covers {node}",
                item.id
            );
        }
    }
    for node in view.nodes.keys() {
        let at = picture.node(*node);
        assert!(
            points.iter().all(|it| it.distance(at) > layout.radius - 1.0),
            "{node} is on a boundary"
        );
        let others = view.nodes.keys().filter(|it| *it != node);
        assert!(
            others.into_iter().all(|it| picture.node(*it).distance(at) > 2.0 * layout.radius),
            "{node}"
        );
    }
}

/// A reader concludes that a link works unless a boundary or a blocked link says otherwise.
fn check_reach(view: &View, picture: &Picture) {
    let is_cut = |a: Endpoint, b: Endpoint| view.links.cuts.holds_back(a, b);
    let looks_blocked = |a: Endpoint, b: Endpoint| {
        let both =
            |id: String| picture.find(&id).is_some() && picture.find(&(id + ".head")).is_none();
        picture.find(&format!("cut.link.{a}.{b}")).is_some() || both(format!("cut.link.{b}.{a}"))
    };
    let sides: BTreeMap<NodeId, String> =
        view.nodes.keys().map(|node| (*node, picture.side(picture.node(*node)))).collect();
    for (a, b) in sides.keys().flat_map(|a| sides.keys().map(move |b| (*a, *b))) {
        let looks_cut = sides[&a] != sides[&b] || looks_blocked(a.into(), b.into());
        assert_eq!(looks_cut, is_cut(a.into(), b.into()), "from {a} to {b}");
    }
    for client in (1..=3).map(ClientId) {
        let Some(card) = picture.find(&format!("client.{client}")).map(Bounds::of) else {
            assert!(!view.clients.contains_key(&client), "{client} is not drawn");
            continue;
        };
        let reaches = |node: NodeId| {
            !is_cut(client.into(), node.into()) && !is_cut(node.into(), client.into())
        };
        let reached: BTreeSet<&String> =
            sides.iter().filter(|it| reaches(*it.0)).map(|it| it.1).collect();
        let side = picture.side(card.centre());
        assert!(reached.is_empty() || reached.contains(&side), "{client} is on side {side}");
        let is_noted = picture.find(&format!("client.{client}.reach")).is_some();
        assert_eq!(is_noted, reached.len() != 1, "{client} reaches {reached:?}");
        for (node, _) in sides.iter().filter(|it| *it.1 == side && !reached.is_empty()) {
            assert_eq!(
                looks_blocked(client.into(), (*node).into()),
                is_cut(client.into(), (*node).into())
            );
        }
    }
}

fn check(view: &View) -> Picture {
    let picture = Picture(picture(view));
    check_cards(view, &picture);
    check_room(view, &picture);
    check_reach(view, &picture);
    picture
}

/// Prints the script if an assertion fails.
struct Case(String);

impl Drop for Case {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("{}", self.0);
        }
    }
}

#[test]
fn every_state_of_free_play_is_drawn_truthfully() {
    let mut seen: BTreeMap<&str, usize> = BTreeMap::new();
    let seeds = std::env::var("PICTURE_SEEDS").map_or(SEEDS, |it| it.parse().expect("a number"));
    let mut play = |seed: u64| {
        let mut dice = Dice(seed);
        let mut session = cluster(seed, &mut dice);
        let mut before = (view(&session), check(&view(&session)));
        for _ in 0..ACTIONS {
            session = played(&session, action(&before.0, &mut dice));
            let now = view(&session);
            let case =
                Case(format!("{}# at {}\n", session.document.run.get().script(), now.moment.time));
            let picture = check(&now);
            let members = |it: &View| (it.ring.clone(), it.nodes.len(), it.newest().history.len());
            if members(&now) == members(&before.0) {
                for card in picture.0.iter().filter(|it| has(it, "frame")) {
                    let old = before.1.find(&card.id);
                    assert!(old.is_none_or(|it| it.shape == card.shape), "{} has moved", card.id);
                }
            }
            for class in [
                "tear",
                "border",
                "broken",
                "broken-head",
                "hinted",
                "sibling",
                "stale",
                "outside",
                "shut",
            ] {
                *seen.entry(class).or_default() +=
                    usize::from(picture.0.iter().any(|it| has(it, class)));
            }
            if let Ok(folder) = std::env::var("STATES") {
                std::fs::write(format!("{folder}/{seed}.txt"), &case.0)
                    .expect("STATES is a folder");
            }
            before = (now, picture);
        }
    };
    let fails = |seed: &u64| catch_unwind(AssertUnwindSafe(|| play(*seed))).is_err();
    assert_eq!((0..seeds).filter(fails).collect::<Vec<_>>(), [0; 0], "failing seeds");
    assert!(seen.values().all(|states| *states >= 20), "failures are too rare: {seen:?}");
}

#[test]
fn a_single_node_and_a_client_have_room_on_their_own_side() {
    for (nodes, ring) in
        (2..=12).flat_map(|it| ["positions=even", "strategy=1 tokens=1"].map(|ring| (it, ring)))
    {
        for alone in 1..=nodes {
            let others: String =
                (1..=nodes).filter(|it| *it != alone).map(|it| format!("n{it} ")).collect();
            let session = open(&format!("nodes={nodes} n=2 seed={alone} {ring}"));
            let session = played(&session, command(&format!("cut n{alone} c2 from {others}c1")));
            let _case = Case(session.document.run.get().script().to_string());
            check(&view(&session));
        }
    }
}

#[test]
fn the_partition_button_separates_the_clients_and_each_writes_on_its_own_side() {
    for (nodes, ring) in
        (4..=12).flat_map(|it| ["positions=even", "strategy=3"].map(|ring| (it, ring)))
    {
        let mut session = open(&format!("nodes={nodes} w=1 seed={nodes} {ring}"));
        for action in [Action::Preset(Preset::Partition), Action::Preset(Preset::AddNode)] {
            session = played(&session, action);
        }
        for client in [1, 2, 2, 2].map(ClientId) {
            session = played(&session, command(&format!("{client} put basket tea")));
            let (now, _case) =
                (view(&session), Case(session.document.run.get().script().to_string()));
            let picture = Picture(picture(&now));
            let side = |client| picture.side(picture.bounds(&format!("client.c{client}")).centre());
            assert_ne!(side(1), side(2));
            let (_, put) = now.requests.last_of(client).expect("a put");
            let coordinator = put.coordinator.expect("the put reached a node");
            assert_eq!(picture.side(picture.node(coordinator)), side(client.0));
        }
    }
}

#[test]
fn the_first_client_is_drawn_before_its_first_request() {
    assert!(Picture(picture(&view(&open("nodes=5 positions=even")))).find("client.c1").is_some());
}
