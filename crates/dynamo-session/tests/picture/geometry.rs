//! At the end of a step in One key, no label covers an arrow, a tile or another label, and no arrow
//! passes under a third tile. The runs, keys, values and sizes of the stage are random.
//!
//! That always holds for up to six nodes, evenly spaced or in boxes. `--nocapture` prints the share for the rest,
//! and `STATES=FOLDER` saves each picture with its faults and its script.

use dynamo_core::Key;
use dynamo_core::id::Subject;
use dynamo_scene::layout::Size;
use dynamo_scene::shape::Item;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Select, Session, UserInput};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::data_centres::DataCentres;
use dynamo_sim::trace::EventId;
use dynamo_sim::{TraceEvent, View};

use super::shapes::Picture;
use crate::integration::driver::checks::geometry::{faults, save};
use crate::integration::driver::shapes::{Bounds, has};
use crate::integration::driver::{Case, Dice, after, command, view, with_setup};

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
        12 | 13 => Action::in_turn(Preset::Partition),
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
        16 if may_join => Action::in_turn(Preset::AddNode),
        _ => match view.nodes.iter().find(|it| !it.1.is_up()).filter(|_| dice.below(2) == 0) {
            Some((down, _)) => command(&format!("restart {down}")),
            None => Action::in_turn(Preset::CrashReplica),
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

/// The faults of the pictures so far.
#[derive(Default)]
struct Verdicts {
    /// The faulty pictures of clusters that must have none.
    failures: Vec<String>,
    /// The pictures of other clusters.
    faulty: usize,
    clean: usize,
}

impl Verdicts {
    /// Draws the end of each step of a run in a random size.
    fn add(
        &mut self,
        session: &Session,
        focus: &Key,
        name: &str,
        is_promised: bool,
        dice: &mut Dice,
    ) {
        for (index, step) in session.document.run.index().steps.all().iter().enumerate() {
            let sight = RingData {
                focus: Some(focus.clone()),
                pick: None,
                ..RingData::of(session, step.end)
            };
            let size = size(dice);
            let picture = Picture { items: sight.items(Frame { size, has_power: true }), size };
            let case = format!("{name}, step {index}, {} by {}", size.width, size.height);
            let _case = Case(case.clone());
            let faults = faults(&sight, &picture);
            let verdict = format!("{case}: {faults:?}");
            let file =
                format!("{}-{index}", name.split(',').next().unwrap_or(name).replace(' ', "-"));
            save(session, &sight, &picture, &file, &verdict);
            match (is_promised, faults.is_empty()) {
                (true, false) => self.failures.push(verdict),
                (true, true) => {}
                (false, false) => self.faulty += 1,
                (false, true) => self.clean += 1,
            }
        }
    }

    fn check(&self) {
        let Verdicts { failures, faulty, clean } = self;
        println!("Of the pictures of other clusters, {clean} of {} have no fault.", clean + faulty);
        assert!(failures.is_empty(), "{}", failures.join("\n"));
        assert!(*clean >= 9 * faulty, "{faulty} faulty and {clean} clean pictures");
    }
}

/// A session after random actions on a random key, perhaps with a held write.
fn played(
    setup: &str,
    dice: &mut Dice,
    next: impl Fn(&View, &str, &mut Dice) -> Action,
) -> (Session, Key) {
    let key = key(dice);
    let focus = Key::new(&*key).expect("a key");
    let mut session = with_setup(setup).reduce(Select::Focus(focus.clone()));
    for _ in 0..ACTIONS {
        session = after(&session, next(&view(&session), &key, dice));
    }
    if let Some(write) = last_write(&session).filter(|_| dice.below(4) == 0) {
        session = after(&session, Action::Now(UserInput::Hold(write)));
    }
    (session, focus)
}

#[test]
#[ignore = "slow"]
fn nothing_covers_anything_at_the_end_of_a_step() {
    let mut verdicts = Verdicts::default();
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
        let setup = format!("nodes={nodes} seed={seed} {ring}");
        let (session, focus) = played(&setup, &mut dice, |view, key, dice| {
            action(view, key, !is_promised && nodes < 12, dice)
        });
        let name = format!("seed {seed}, {nodes} nodes, {ring}");
        verdicts.add(&session, &focus, &name, is_promised, &mut dice);
    }
    verdicts.check();
}

/// Like [`action`], but partitions and crashes often strike a whole data centre.
fn action_among_boxes(view: &View, key: &str, dice: &mut Dice) -> Action {
    let centres = DataCentres::of(view);
    let centre = &centres.all()[dice.below(centres.all().len())];
    let is_up = centre.nodes.iter().any(|node| view.nodes[node].is_up());
    match dice.below(10) {
        0 => command(&format!("{} zone {}", if is_up { "crash" } else { "restart" }, centre.zone)),
        1 => {
            let others = centres.all().iter().filter(|other| *other != centre);
            let others: String = others.map(|other| format!(" zone {}", other.zone)).collect();
            command(&format!("cut zone {} from{others}", centre.zone))
        }
        _ => action(view, key, false, dice),
    }
}

/// The setup of so many data centres with so many nodes each.
fn data_centres(count: usize, each: usize, dice: &mut Dice) -> String {
    let names = dice.pick(&[
        ["us-east", "us-west", "eu-west"],
        ["a", "b", "c"],
        ["Frankfurt", "ap-southeast-2", "Oregon"],
    ]);
    let list = |members: &dyn Fn(usize) -> String| {
        let zones = (0..count).map(|zone| format!("{}: {}", names[zone], members(zone)));
        zones.collect::<Vec<_>>().join(", ")
    };
    let zones =
        list(&|zone| (0..each).map(|rank| format!(" n{}", 1 + zone + rank * count)).collect());
    let clients = match dice.below(5) {
        0 => String::new(),
        _ => format!("client-zones=\"{}\"", list(&|zone| format!("c{}", zone + 1))),
    };
    let replicas = 1 + dice.below(each.min(3));
    let quorum = match dice.below(2) {
        0 => format!("mode=local-quorum r={0} w={0}", replicas / 2 + 1),
        _ => "r=2 w=2".into(),
    };
    format!(
        "nodes={} n={} {quorum} positions=even zones=\"{zones}\" {clients} zone-delay=35ms \
         answer-within=110ms deadline=280ms client-timeout=560ms",
        count * each,
        count * replicas
    )
}

/// The places of the boxes and the nodes.
fn places(picture: &Picture) -> Vec<(String, [i64; 2])> {
    let fixed = picture.items.iter().filter(|item| has(item, "node") || has(item, "site"));
    let place = |item: &Item| {
        let centre = Bounds::of(item).centre();
        (item.id.clone(), [centre.x, centre.y].map(|length| (length * 10.0 + 0.123).round() as i64))
    };
    fixed.map(place).collect()
}

#[test]
#[ignore = "slow"]
fn nothing_covers_anything_or_moves_among_the_boxes_of_data_centres() {
    let mut verdicts = Verdicts::default();
    for seed in dynamo_seeds::seeds(SEEDS) {
        let mut dice = Dice(seed);
        let (count, each) =
            [(2, 3), (3, 1), (3, 2), (3, 3), (2, 2), (3, 4), (2, 6)][(seed % 7) as usize];
        let setup = format!("seed={seed} {}", data_centres(count, each, &mut dice));
        let (session, focus) = played(&setup, &mut dice, action_among_boxes);
        let name = format!("boxes {seed}, {count} times {each} nodes");
        verdicts.add(&session, &focus, &name, count * each <= 6, &mut dice);

        let size = size(&mut dice);
        let steps = session.document.run.index().steps.all().to_vec();
        let all = steps.iter().map(|step| {
            let sight = RingData { focus: Some(focus.clone()), ..RingData::of(&session, step.end) };
            places(&Picture { items: sight.items(Frame { size, has_power: true }), size })
        });
        let all: Vec<_> = all.collect();
        assert_eq!(all[0].len(), count + count * each, "{name} has no boxes in {size:?}");
        assert!(all.iter().all(|places| *places == all[0]), "{name}: something has moved");
    }
    verdicts.check();
}
