//! At the end of a step in One key, no label covers an arrow, a tile or another label, and no arrow
//! passes under a third tile. The runs, keys, values and sizes of the stage are random.
//!
//! That always holds for up to six evenly spaced nodes. `--nocapture` prints the share for the rest,
//! and `STATES=FOLDER` saves each picture with its faults and its script.

use dynamo_core::Key;
use dynamo_core::id::Subject;
use dynamo_scene::layout::Size;
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Select, Session, UserInput};
use dynamo_session::shown::ring_data::{Frame, RingData};
use dynamo_sim::trace::EventId;
use dynamo_sim::{TraceEvent, View};

use super::shapes::Picture;
use crate::integration::driver::checks::geometry::{faults, save};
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
        session = session.reduce(Select::Focus(focus.clone()));
        for _ in 0..ACTIONS {
            session = after(
                &session,
                action(&view(&session), &key, !is_promised && nodes < 12, &mut dice),
            );
        }
        if let Some(write) = last_write(&session).filter(|_| dice.below(4) == 0) {
            session = after(&session, Action::Now(UserInput::Hold(write)));
        }
        for (index, step) in session.document.run.index().steps.all().iter().enumerate() {
            let sight = RingData {
                focus: Some(focus.clone()),
                pick: None,
                ..RingData::of(&session, step.end)
            };
            let size = size(&mut dice);
            let picture = Picture { items: sight.items(Frame { size, has_power: true }), size };
            let case = format!(
                "seed {seed}, step {index}, {nodes} nodes, {ring}, {} by {}",
                size.width, size.height
            );
            let _case = Case(case.clone());
            let faults = faults(&sight, &picture);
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
