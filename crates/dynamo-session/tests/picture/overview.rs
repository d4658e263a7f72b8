//! All keys and Gossip agree with the disks and the trace, in seeded random runs with joins,
//! departures and faults.
#![allow(clippy::disallowed_methods, reason = "measures angles with a tolerance")]

use std::collections::{BTreeMap, BTreeSet};
use std::f64::consts::TAU;

use dynamo_analysis::condition::{Copies, has_departed};
use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::replicas::{NodeRole, ReplicaStatus, statuses};
use dynamo_core::{Key, Message, NodeId, Store};
use dynamo_scene::layout::{Size, angle_of};
use dynamo_scene::shape::{Item, Point, Shape};
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Jump, Navigate, Select, Session, UserInput};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::{Moment, Time, TraceEvent, View};

use super::shapes::{Bounds, Picture, has};
use super::{SIZES, check_node_reach, check_room};
use crate::integration::driver::{
    Case, Dice, after, after_all, caption, command, opened, view, with_setup,
};

fn picture(session: &Session, mode: Mode, size: Size) -> Picture {
    let sight = RingData { mode, ..RingData::of(session, session.playhead()) };
    Picture { items: sight.items(Frame { size, has_power: true }), size }
}

fn text<'a>(picture: &'a Picture, id: &str) -> Option<&'a str> {
    picture.find(id)?.shape.text()
}

fn numbers(path: &str) -> Vec<f64> {
    let words = path.split(|c: char| c.is_ascii_alphabetic() || c == ' ');
    words.filter_map(|it| it.parse().ok()).collect()
}

/// The angle of a point on the ring, which All keys has in the middle.
fn bearing(picture: &Picture, at: Point) -> f64 {
    (at.x - picture.size.width / 2.0).atan2(picture.size.height / 2.0 - at.y).rem_euclid(TAU)
}

/// The centre of each dot, with its node and its state.
fn dots(picture: &Picture) -> Vec<(Point, String, String)> {
    let mut all = Vec::new();
    for item in picture.items.iter().filter(|it| it.id.starts_with("beads.")) {
        let id: Vec<&str> = item.id.split('.').collect();
        for outline in item.shape.path().split('M').skip(1) {
            let it = numbers(outline);
            let at = match id[2] {
                _ if has(item, "down") => Point::new(it[0], it[1]),
                "hint" => Point::new(it[0] + it[2] / 2.0, it[1] + it[2] / 2.0),
                "sibling" => Point::new(it[0], it[1]),
                _ => Point::new(it[0] + it[2], it[1]),
            };
            all.push((at, id[1].to_string(), id[2].to_string()));
        }
    }
    all
}

/// What the disks have of a key. A write that is about to arrive does not change that.
fn expected(view: &View, key: &Key) -> Vec<(String, String)> {
    let copies = Copies::of(view, key);
    let mut stored = view.nodes.values().filter_map(|node| node.replica(key));
    let is_any_complete = stored.any(|replica| replica.includes(&copies.latest));
    let is_outdone = |node| {
        is_any_complete
            && view.primaries(key).contains(&node)
            && copies.lack(node).is_some_and(|lack| !lack.is_on_its_way)
    };
    let mut all = Vec::new();
    for row in statuses(view, key) {
        let node = &view.nodes[&row.node];
        let state = match row.status {
            ReplicaStatus::Current | ReplicaStatus::Sibling if is_outdone(row.node) => {
                Some("stale")
            }
            ReplicaStatus::Current => Some("current"),
            ReplicaStatus::Sibling => Some("sibling"),
            ReplicaStatus::Stale => Some("stale"),
            _ => matches!(row.role, NodeRole::Primary { .. }).then_some("missing"),
        };
        let hints = node.hints().filter(|it| it.1 == key).map(|_| "hint");
        all.extend(state.into_iter().chain(hints).map(|it| (row.node.to_string(), it.into())));
    }
    all.sort();
    all
}

/// The view without the disks of dead nodes that have been removed.
fn of_cluster(mut view: View) -> View {
    let whole = view.clone();
    for (node, state) in view.nodes.iter_mut().filter(|it| !it.1.is_up()) {
        if has_departed(&whole, *node) {
            dynamo_core::Shared::make_mut(state).disk.clear();
        }
    }
    view
}

fn replicas(view: &View, node: NodeId) -> BTreeSet<&Key> {
    let slots = view.nodes.get(&node).into_iter().flat_map(|it| it.disk.iter());
    slots.filter(|it| it.0.store == Store::Main && !it.1.is_empty()).map(|it| &it.0.key).collect()
}

fn check_keys(view: &View, picture: &Picture) {
    let (dots, mut claimed) = (dots(picture), 0);
    let mut stored: BTreeSet<&Key> =
        view.nodes.values().flat_map(|it| it.disk.keys()).map(|it| &it.key).collect();
    // A lost key keeps its spoke.
    let puts = view
        .requests
        .values()
        .filter(|it| matches!(it.ended, Some((_, dynamo_sim::trace::Ended::Stored, _))));
    stored.extend(puts.map(|it| &it.started.key));
    let feet = picture.find("stalks").expect("stalks").shape.path();
    let feet: Vec<Vec<f64>> = feet.split('M').skip(1).map(numbers).collect();
    assert_eq!(feet.len(), stored.len());
    for key in stored {
        let stop = picture.find(&format!("stop.key.{key}")).expect("a spoke");
        let middle = if let Shape::Line { from, .. } = stop.shape {
            from
        } else {
            Bounds::of(stop).centre()
        };
        let (angle, exact) = (bearing(picture, middle), angle_of(view.ring.position(key)));
        let is_at = |at: Point, angle: f64| {
            ((bearing(picture, at) - angle + 1.0).rem_euclid(TAU) - 1.0).abs() < 2e-4
        };
        let stalk = |it: &Vec<f64>| {
            is_at(Point::new(it[0], it[1]), exact) && is_at(Point::new(it[4], it[5]), angle)
        };
        assert!(feet.iter().any(stalk), "{key} is not tied to its hash");
        let read = |(_, node, state): &(Point, String, String)| {
            (node.clone(), state.replace("awaited", "missing").replace("updating", "stale"))
        };
        let mut shown: Vec<_> = dots.iter().filter(|it| is_at(it.0, angle)).map(read).collect();
        shown.sort();
        assert_eq!(shown, expected(view, key), "{key}");
        claimed += shown.len();
        if view.ring.partitions().len() == view.ring.members().len() {
            let drawn = dynamo_core::ring::Position((angle / TAU * 2_f64.powi(128)) as u128);
            let [drawn, exact] =
                [drawn, view.ring.position(key)].map(|it| view.ring.partition_of(it));
            assert_eq!(drawn, exact, "{key} is drawn beside another range");
        }
    }
    assert_eq!(claimed, dots.len());
    for node in view.nodes.keys() {
        let count = text(picture, &format!("node.{node}.keys")).map(|it| numbers(it)[0] as usize);
        assert!(count.is_none_or(|it| it == replicas(view, *node).len()), "{node}: {count:?}");
    }
    let is_available = |node: NodeId| {
        view.nodes[&node].is_up()
            && !has(picture.find(&format!("node.{node}")).expect("a tile"), "apart")
    };
    for node in view.ring.members().iter().map(|it| it.node) {
        let mut own =
            picture.items.iter().filter(|it| it.id.starts_with(&format!("beads.{node}.")));
        assert!(own.all(|it| has(it, "down") != is_available(node)), "{node}");
    }
    let hints: usize =
        view.nodes.iter().filter(|it| is_available(*it.0)).map(|it| it.1.hints().count()).sum();
    assert_eq!(text(picture, "legend.hint").map_or(0, |it| numbers(it)[0] as usize), hints);
}

/// The sender and the receiver of each arrow of a kind.
fn arrows<'a>(picture: &'a Picture, kind: &str) -> Vec<([NodeId; 2], &'a Item)> {
    let ends = |item: &'a Item| match item.id.split('.').collect::<Vec<_>>()[..] {
        [first, from, to] if first == kind => {
            Some(([from, to].map(|it| NodeId(it[1..].parse().expect("a node"))), item))
        }
        _ => None,
    };
    picture.items.iter().filter_map(ends).collect()
}

/// After a change in a healthy cluster, the arrows and the counts are the difference of the disks.
fn check_moves(before: &View, now: &View, picture: &Picture) -> usize {
    let gained = |node| {
        replicas(now, node).difference(&replicas(before, node)).copied().collect::<BTreeSet<_>>()
    };
    let (all, mut received) =
        (now.nodes.keys().map(|it| gained(*it).len()).sum::<usize>(), BTreeMap::new());
    for ([from, to], arrow) in arrows(picture, "move") {
        let count = arrow
            .title
            .as_deref()
            .and_then(|it| it.split(' ').nth(2)?.parse().ok())
            .expect("a count");
        assert!((1..=gained(to).intersection(&replicas(before, from)).count()).contains(&count));
        *received.entry(to).or_insert(0) += count;
    }
    for node in now.nodes.keys() {
        assert!(
            received.is_empty() || received.get(node).copied().unwrap_or(0) == gained(*node).len()
        );
        let strong = picture.find(&format!("beads.{node}.current.1")).map(|it| it.shape.path());
        assert_eq!(strong.unwrap_or_default().matches('M').count(), gained(*node).len(), "{node}");
        let change = replicas(now, *node).len() as i64 - replicas(before, *node).len() as i64;
        let name = text(picture, &format!("node.{node}.name")).expect("a name").replace('−', "-");
        let shown = name.split(' ').nth(1).and_then(|it| it.parse::<i64>().ok());
        assert!(shown.is_none_or(|it| it == change), "{name}: {change}");
    }
    assert_eq!(text(picture, "legend.moved.count").map(|it| numbers(it)[0] as usize), Some(all));
    received.len()
}

fn check_gossip(session: &Session, view: &View, picture: &Picture) {
    let is =
        |node: &NodeId, class| has(picture.find(&format!("node.{node}")).expect("a tile"), class);
    let (run, events) = (session.document.run.get(), session.document.run.events_at(view.moment));
    if let Some(subject) = view.nodes.keys().find(|it| is(it, "subject")) {
        let suspects =
            |it: &NodeId| view.nodes[it].suspects.contains_key(subject) && !has_departed(view, *it);
        assert!(view.nodes.keys().all(|it| is(it, "suspects") == suspects(it)));
        let timeouts: Vec<_> = arrows(picture, "timeout").into_iter().map(|it| it.0).collect();
        assert_eq!(
            timeouts,
            view.nodes
                .keys()
                .filter(|it| suspects(it))
                .map(|it| [*it, *subject])
                .collect::<Vec<_>>()
        );
        assert!(
            arrows(picture, "reply").iter().all(|([from, to], _)| from == subject && !suspects(to))
        );
        return;
    }
    let histories = view.nodes.keys().flat_map(|it| view.membership(*it).history.iter());
    let Some(stamp) = histories.map(|it| *it.0).max() else { return };
    // A node that left earlier is not counted, although it may still gossip.
    let knows = |node: &NodeId| {
        let entry = view.membership(*node).history.get(&stamp);
        entry.is_some_and(|it| it.change.node() == Some(*node) || !has_departed(view, *node))
    };
    assert!(view.nodes.keys().all(|it| is(it, "knows") == knows(it)));
    let told = arrows(picture, "told");
    let heard = view.nodes.keys().filter(|it| knows(it) && **it != stamp.by);
    assert!(heard.into_iter().all(|node| told.iter().filter(|it| it.0[1] == *node).count() == 1));
    for (ends, _) in told {
        let has_told = run.trace().iter().take(events).any(|(_, record)| {
            let TraceEvent::MessageArrived { sent } = record.event else { return false };
            matches!(run.trace().message(sent), Some((name, Message::History(news)))
                if [name.from, name.to] == ends.map(Into::into) && news.history.get(&stamp).is_some())
 && picture.items.iter().any(|it| it.pick() == Some(&Pick::Message(sent)))
        });
        assert!(has_told, "{ends:?}");
    }
    let count = text(picture, "gossip.count").map(|it| numbers(it)[0] as usize);
    assert_eq!(count, Some(view.nodes.keys().filter(|it| knows(it)).count()));
}

fn check(session: &Session, sizes: &[Size]) {
    let (whole, script) = (view(session), session.document.run.get().script().to_string());
    let _case = Case(format!("{script}# at {}", whole.moment));
    for (size, mode) in sizes.iter().flat_map(|it| [(*it, Mode::Keys), (*it, Mode::Gossip)]) {
        let (_case, picture) = (Case(format!("{size:?} {mode:?}")), picture(session, mode, size));
        check_room(&picture);
        check_node_reach(&whole, &picture);
        match mode {
            _ if size != SIZES[0] => {}
            Mode::Keys => check_keys(&of_cluster(whole.clone()), &picture),
            _ => check_gossip(session, &whole, &picture),
        }
    }
}

fn action(view: &View, dice: &mut Dice) -> Action {
    let nodes: Vec<NodeId> = view.ring.members().iter().map(|it| it.node).collect();
    let (node, key, client) = (dice.pick(&nodes), 1 + dice.below(4), 1 + dice.below(2));
    let down = view.nodes.iter().find(|it| !it.1.is_up()).map(|it| *it.0);
    match (dice.below(16), down) {
        (0..=2, _) => command(&format!("c{client} put k{key} v{} context none", dice.below(9))),
        (3, _) => command(&format!("c1 put k{key} v{}", dice.below(9))),
        (4, _) => Action::InTurn(UserInput::AddKeys(8)),
        (5 | 6, _) => Action::in_turn(Preset::AddNode),
        (7 | 8, _) => Action::in_turn(Preset::RemoveNode(node)),
        (9, _) => Action::in_turn(Preset::Tokens(dice.pick(&[1, 4]))),
        (10, _) => Action::in_turn(Preset::Replicas(dice.pick(&[2, 3]))),
        (11 | 12, None) => command(&format!("{} {node}", dice.pick(&["crash", "crash", "wipe"]))),
        (11..=13, Some(down)) => command(&format!("restart {down}")),
        (14, _) if view.links.cuts.is_empty() => Action::in_turn(Preset::Partition),
        _ => command("heal"),
    }
}

#[test]
#[ignore = "slow"]
fn every_dot_count_and_arrow_is_what_the_nodes_store_or_did() {
    let mut seen: BTreeMap<&str, usize> = BTreeMap::new();
    for seed in dynamo_seeds::seeds_with(24, &[912_361]) {
        let mut dice = Dice(seed);
        let ring = dice.pick(&["positions=even", "strategy=1 tokens=1", "partitions=16"]);
        let fields = format!(
            "nodes={} seed={seed} {ring} anti-entropy=off gossip-every=100ms",
            4 + seed % 5
        );
        let start = with_setup(&fields).reduce(Select::Mode(Mode::Keys));
        let mut session = after(&start, Action::InTurn(UserInput::AddKeys(dice.pick(&[5, 24]))));
        for _ in 0..12 {
            let (before, old) = (view(&session), picture(&session, Mode::Keys, SIZES[0]));
            session = after(&session, action(&before, &mut dice));
            let (now, new) = (view(&session), picture(&session, Mode::Keys, SIZES[0]));
            // In the middle of the action first, so that the inventory is also updated step by step.
            let half = Time(before.moment.time.0.midpoint(now.moment.time.0));
            check(&session.reduce(Jump::PauseAt(Moment::at(half))), &SIZES[..1]);
            check(&session, &SIZES);
            let changes = |it: &View| (it.newest().history.len(), it.age, it.nodes.len());
            if changes(&now) == changes(&before) {
                assert!(
                    now.nodes.keys().all(|it| old.node(*it) == new.node(*it)),
                    "a node has moved between {} and {} in\n{}",
                    before.moment,
                    now.moment,
                    session.document.run.get().script()
                );
            }
            let is_healthy = before.links.cuts.is_empty()
                && before.newest().pending.is_none()
                && before.nodes.values().all(|it| it.is_up())
                && dots(&old).iter().all(|it| it.2 == "current");
            if is_healthy && now.age > before.age {
                let _case = Case(session.document.run.get().script().to_string());
                *seen.entry("moves").or_default() += check_moves(&before, &now, &new).min(1);
            }
            let gossip = picture(&session, Mode::Gossip, SIZES[0]);
            for class in ["stale", "missing", "hint", "sibling", "told", "timeout", "tear"] {
                // On a node that is down, a replica is a cross, and only its ID has the state.
                let is_drawn = new.items.iter().chain(&gossip.items).any(|it| has(it, class))
                    || dots(&new).iter().any(|it| it.2 == class);
                *seen.entry(class).or_default() += usize::from(is_drawn);
            }
        }
    }
    assert!(seen.len() == 8 && seen.values().all(|it| *it >= 3), "too rare: {seen:?}");
}

fn at(script: &str, seconds: f64) -> Session {
    let saved = format!("dynamo 1\n{script}\n").parse().expect("a script");
    let session = Session::default().begun_by(Navigate::Open(Box::new(saved)));
    session.reduce(Jump::PauseAt(Moment::at(Time((seconds * 1e6) as u64))))
}

#[test]
fn following_a_run_record_by_record_gives_the_same_inventory_as_reading_the_disks() {
    let script = "setup nodes=4 gossip-every=50ms loss=0.05\n\
        at 0s workload clients=2 rate=80 reads=0.2 keys=6 deletes=0.1 length=1s\n\
        at 100ms crash n2\nat 300ms restart n2\nat 400ms join n5\nat 800ms wipe n1\nuntil 1s";
    let run = at(script, 0.0).document.run.clone();
    let moments: Vec<Moment> = run.get().trace().iter().map(|it| it.1.moment).step_by(7).collect();
    let (other, mut cursor) = (SharedRun::play(run.get().script().clone()), run.get().cursor());
    let start = cursor.view().clone();
    for moment in moments {
        cursor.seek(&run.get(), moment);
        // Going back in time makes it read all disks.
        drop(other.placement(&start, None));
        let [followed, read] =
            [&run, &other].map(|it| it.placement(cursor.view(), None).inventory.spokes.clone());
        assert_eq!(followed, read, "{moment}");
    }
}

#[test]
fn a_healthy_cluster_shows_no_damage_while_writes_are_in_flight() {
    let session = after(
        &Session::default().reduce(Select::Mode(Mode::Keys)),
        Action::InTurn(UserInput::AddKeys(48)),
    );
    for millis in 0..170 {
        let then = session.reduce(Jump::PauseAt(Moment::at(Time(millis * 1_000))));
        let damage = then.document.run.placement(&view(&then), None).inventory.damage;
        assert_eq!(damage, Default::default(), "at {millis} ms");
    }
}

#[test]
fn a_thousand_keys_become_ranges_in_the_colours_of_their_replicas() {
    let script = "setup nodes=64 strategy=1 tokens=1 anti-entropy=off latency=constant-1ms\n\
        at 0s workload clients=1 rate=1000 reads=0 keys=1000 skew=0 length=1s\nuntil 2s";
    let session = at(script, 2.0);
    let (view, picture) = (view(&session), picture(&session, Mode::Keys, SIZES[0]));
    assert!(view.minted.len() > 600 && picture.items.len() < 700, "{}", picture.items.len());
    check_room(&picture);
    for key in view.minted.keys() {
        let angle = angle_of(view.ring.position(key));
        let covers = |arc: &str| {
            let it = numbers(arc);
            let [from, to] =
                [[0, 1], [7, 8]].map(|[x, y]| bearing(&picture, Point::new(it[x], it[y])));
            (angle - from + 1e-4).rem_euclid(TAU) <= (to - from).rem_euclid(TAU) + 2e-4
        };
        for node in view.primaries(key) {
            let mut lanes =
                picture.items.iter().filter(|it| it.id.starts_with(&format!("beads.{node}.")));
            assert!(
                lanes.any(|it| it.shape.path().split('M').skip(1).any(covers)),
                "{key} on {node}"
            );
        }
    }
}

#[test]
fn modulo_hashing_is_compared_on_the_stored_keys() {
    let puts: String = "abcdef".chars().map(|it| format!("at 0s c1 put {it} x\n")).collect();
    let script = format!(
        "setup nodes=3 n=1 r=1 w=1 positions=\"n1: 9, n2: 40, n3: 70, n4: 11\" \
         key-positions=\"a: 10, b: 11, c: 12, d: 13, e: 14, f: 15\"\n{puts}at 1s join n4"
    );
    // Modulo 3 the keys are on 1, 2, 0, 1, 2, 0, and modulo 4 on 2, 3, 0, 1, 2, 3.
    let before = at(&script, 0.5);
    let placement = before.document.run.placement(&view(&before), None).clone();
    let forecast = dynamo_analysis::overview::Forecast::of(&view(&before), &placement.inventory);
    assert_eq!(forecast.map(|it| (it.ring, it.modulo)), Some((2, 3)));
    let after = picture(&at(&script, 9.0), Mode::Keys, SIZES[0]);
    let lines =
        ["moved", "moved.count", "moved.modulo"].map(|it| text(&after, &format!("legend.{it}")));
    assert_eq!(lines, ["33% moved", "2 of 6 keys", "hash mod nodes: 50%"].map(Some));
}

#[test]
#[ignore = "slow"]
fn only_a_message_that_adds_data_looks_like_a_move() {
    let script = "setup nodes=5 positions=even latency=constant-4ms gossip-every=100ms\n\
        at 0s c1 put basket milk\nat 100ms join n6\nuntil 2s";
    let session = at(script, 0.0);
    let run = session.document.run.clone();
    let sent = run
        .get()
        .trace()
        .iter()
        .filter(|it| matches!(it.1.event, TraceEvent::MessageSent { .. }))
        .map(|it| it.1.moment)
        .collect::<Vec<_>>();
    let (mut moves, mut receivers) = (BTreeSet::new(), BTreeSet::new());
    for moment in sent.into_iter().filter(|it| it.time > Time(100_000)) {
        let items = [Mode::Key, Mode::Keys]
            .map(|it| picture(&session.reduce(Jump::PauseAt(moment)), it, SIZES[0]).items);
        let receiver = |line: &Item| {
            let sent = dynamo_sim::trace::EventId(line.id.split('.').nth(1)?.parse().ok()?);
            Some(run.get().trace().message(sent)?.0.to.to_string())
        };
        let carries_data = |it: &&Item| has(it, "way") && !has(it, "plain");
        receivers.extend(items[0].iter().filter(carries_data).filter_map(receiver));
        let is_move = |it: &Item| {
            has(it, "transfer")
                || has(it, "bead") && has(it, "flying")
                || has(it, "move") && !has(it, "head")
        };
        moves.extend(items.into_iter().flatten().filter(is_move).map(|it| it.id));
    }
    assert_eq!(Vec::from_iter(moves), ["move.n3.n6", "transfer.n3.n6", "writes.n6.current.1"]);
    assert_eq!(Vec::from_iter(receivers), ["n6"]);
}

#[test]
fn one_key_names_the_other_keys_and_counts_them_on_their_nodes() {
    let keys = ["basket", "alice", "bob", "carol", "dave", "erin"];
    let put = |session: Session, key| after(&session, command(&format!("c1 put {key} milk")));
    let session = keys
        .into_iter()
        .fold(Session::default(), put)
        .reduce(Select::Type(Key::new("basket").expect("a key")));
    let (view, picture) = (view(&session), picture(&session, Mode::Key, SIZES[0]));
    for key in &keys[1..] {
        assert_eq!(text(&picture, &format!("key.label.{key}")), Some(*key));
        let pick = picture.find(&format!("stop.key.{key}")).and_then(Item::pick);
        assert_eq!(pick, Some(&Pick::Key(Key::new(*key).expect("a key"))));
    }
    for node in view.nodes.keys() {
        let others = replicas(&view, *node).iter().filter(|it| it.as_str() != "basket").count();
        assert_eq!(
            text(&picture, &format!("node.{node}.keys")).map(|it| numbers(it)[0] as usize),
            Some(others)
        );
    }
    assert_eq!(text(&picture, "key.hash"), Some("MD5(basket)"));
}

#[test]
fn a_new_weight_or_new_tokens_are_compared_with_the_state_before_the_click() {
    let start = after(
        &Session::default().reduce(Select::Mode(Mode::Keys)),
        Action::InTurn(UserInput::AddKeys(48)),
    );
    for action in
        [Action::in_turn(Preset::Weight(NodeId(5), 3)), Action::InTurn(UserInput::Tokens(32))]
    {
        let session = after(&start, action);
        let (before, now) = (view(&start), view(&session));
        check_moves(&before, &now, &picture(&session, Mode::Keys, SIZES[0]));
        let change =
            session.document.run.placement(&now, None).rebalance.clone().expect("a change");
        for &node in now.nodes.keys() {
            let [old, new] = [&before, &now].map(|it| replicas(it, node).len() as i64);
            assert_eq!(change.gain(node), new - old, "{node}");
        }
    }
}

#[test]
fn changes_that_waited_for_each_other_are_counted_from_before_the_first() {
    let start = after(
        &Session::default().reduce(Select::Mode(Mode::Keys)),
        Action::InTurn(UserInput::AddKeys(48)),
    );
    let before = view(&start);
    for lines in [
        &["crash n3", "join n6", "remove n3"][..],
        &["crash n1", "join n6", "join n7", "remove n1"],
        &["crash n3", "join n6", "leave n2", "restart n3"],
        &["crash n3", "replicas 4", "remove n3"],
        &["crash n3", "leave n3", "remove n3"],
    ] {
        let _case = Case(lines.join(", "));
        let session = after_all(&start, lines);
        let session = session.reduce(Jump::PauseAt(Moment::end_of(session.document.run.horizon())));
        let now = view(&session);
        let change =
            session.document.run.placement(&now, None).rebalance.clone().expect("a change");
        assert!(change.is_done && change.is_latest);
        assert_eq!(change.rings[0], before.ring);
        let mut moved = 0;
        for &node in now.nodes.keys() {
            let is_new = !before.nodes.contains_key(&node);
            let old = if is_new { Default::default() } else { replicas(&before, node) };
            let new = replicas(&now, node);
            assert_eq!(change.gain(node), new.len() as i64 - old.len() as i64, "{node}");
            moved += new.iter().filter(|key| !old.contains(*key)).count();
        }
        assert_eq!(change.moved() as usize, moved);
    }
}

#[test]
fn what_the_donors_of_a_join_lose_under_traffic_is_what_the_newcomer_gains() {
    for seed in 1..=5 {
        let session = opened(&format!(
            "setup nodes=5 positions=even seed={seed}\n\
             at 0s workload clients=2 rate=200 reads=0 keys=60 skew=0 length=6s\n\
             at 200ms join n6\nuntil 20s"
        ));
        let end = Moment::at(Time(20_000_000));
        let session = session.reduce(Jump::PauseAt(end));
        let now = view(&session);
        let change = session.document.run.placement(&now, None).rebalance.clone().expect("a join");
        let gains = Vec::from_iter(now.nodes.keys().map(|node| change.gain(*node)));
        assert!(change.is_done && change.gain(NodeId(6)) > 0, "{gains:?}");
        assert_eq!(gains.iter().sum::<i64>(), 0, "seed {seed}: {gains:?}");
    }
}

/// Two nodes are down under traffic, so that a join has to wait for them.
const BLOCKED_JOIN: &str = "setup nodes=8 seed=2424 positions=even latency=lognormal-4ms-7ms \
    client-timeout=500ms deadline=120ms exchange-every=never\n\
    at 1ms workload clients=6 rate=200 reads=0.6 keys=60 skew=1 length=unlimited\n\
    at 6.667302s crash n3\nat 6.667302s crash n2\nat 12.583617s join n9\n\
    at 23.499828s restart n3\nat 23.499828s restart n2\nuntil 30s";

#[test]
fn a_replica_that_traffic_brought_to_its_new_owner_has_moved() {
    let session = at(BLOCKED_JOIN, 29.3).reduce(Select::Mode(Mode::Keys));
    let now = view(&session);
    let change = session.document.run.placement(&now, None).rebalance.clone().expect("a join");
    let stored = replicas(&now, NodeId(9));
    assert_eq!((stored.len(), change.moved(), change.gain(NodeId(9))), (22, 22, 22));
    assert!(stored.iter().all(|key| change.has_moved(NodeId(9), key)));
    assert_eq!(now.nodes.keys().map(|node| change.gain(*node)).sum::<i64>(), 0);
    assert_eq!(caption(&session), "n9 has joined. 22 replicas moved through writes or repairs.");
}

#[test]
fn a_finished_change_that_copied_nothing_is_not_said_to_go_on() {
    let script = "setup nodes=3 n=1 r=1 w=1 positions=\"n1: 9, n2: 40, n3: 70, n4: 11\" \
        key-positions=\"a: 10\" anti-entropy=off\n\
        at 0s c1 put a x\nat 1s wipe n2\nat 2s restart n2\nat 5s join n4\nuntil 30s";
    let caption = caption(&at(script, 29.0).reduce(Select::Mode(Mode::Keys)));
    assert!(caption.starts_with("n4 has joined. "), "{caption}");
}

#[test]
fn a_count_beside_a_node_without_a_name_says_whose_it_is() {
    let session = at(BLOCKED_JOIN, 12.5);
    let mut nameless = 0;
    for height in (110..260).step_by(10) {
        let picture = picture(&session, Mode::Keys, Size::new(300.0, f64::from(height)));
        for node in view(&session).nodes.keys().map(NodeId::to_string) {
            let has_name = text(&picture, &format!("node.{node}.name")).is_some();
            nameless += usize::from(!has_name);
            let Some(count) = text(&picture, &format!("node.{node}.hints")) else { continue };
            assert!(has_name || count.starts_with(&node), "{count} on {node} at {height}");
        }
    }
    assert!(nameless > 0);
}

#[test]
fn long_news_stays_clear_of_the_arrows_on_a_phone() {
    let start = with_setup("nodes=5 positions=even").reduce(Select::Mode(Mode::Keys));
    let session = after(&start, Action::in_turn(Preset::Tokens(128)));
    for size in [Size::new(390.0, 280.0), Size::new(360.0, 256.0), Size::new(440.0, 300.0)] {
        let picture = picture(&session, Mode::Gossip, size);
        let lines = picture.items.iter().filter(|item| has(item, "message-name"));
        let lines: Vec<&Item> = lines.collect();
        let words: Vec<&str> = lines.iter().filter_map(|item| item.shape.text()).collect();
        let words = words.join(" ");
        assert!(words.contains("“Nodes get 128 tokens each”"), "{size:?}: {words}");
        assert!(words.contains("5 of 5 know"), "{size:?}: {words}");
        // The arrows are all inside the ring.
        let centre = Point::new(size.width / 2.0, size.height / 2.0);
        for line in lines {
            assert!(Bounds::of(line).distance(centre) > size.height / 3.0, "{size:?}: {}", line.id);
        }
    }
}
