//! In random states, the simulator accepts whatever `run/commands/offers.rs` lets the page offer.
//! `tests/browser/free-play/clicks.test.mjs` presses the real controls.

use dynamo_core::{Duration, Key, NodeId};
use dynamo_session::commands::offers::{
    is_offered, obstacle, quorum_limits, removable, slow_replica,
};
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::Jump;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::randomness::Seed;
use dynamo_sim::script::COMMANDS;
use dynamo_sim::trace::Refused;
use dynamo_sim::{Command, Moment, Run, Time, TraceEvent, View};

use crate::integration::driver::opened;
use crate::integration::status::walks::assert_recovers;

const RUNS: u64 = 4;
const LENGTH: u32 = 30;

/// The commands of the menus, of the Faults tool and of the cluster's buttons that are offered now,
/// in groups of which each is equally likely.
pub fn offered(run: &SharedRun, view: &View) -> Vec<Vec<Command>> {
    let key = Key::new("basket").expect("a key");
    let next = view.nodes.len() + 1;
    let (mut menus, mut members, mut processes) = (vec![], vec![format!("join n{next}")], vec![]);
    for (id, node) in &view.nodes {
        for spec in &COMMANDS {
            menus.extend(spec.menu.iter().map(|dose| format!("{} {id} {dose}", spec.name)));
        }
        members.extend(["join", "leave", "remove"].map(|verb| format!("{verb} {id}")));
        members.push(format!("replace {id} with n{next}"));
        processes.push(format!("{} {id}", if node.is_up() { "crash" } else { "restart" }));
    }
    let parsed = |lines: Vec<String>| {
        let commands = lines.into_iter().map(|line| line.parse().expect(&line));
        commands.filter(|command| is_offered(run, view, command)).collect()
    };
    let [most_n, most] = quorum_limits(view);
    let sizes = (1..=most).flat_map(|size| [format!("set r={size}"), format!("set w={size}")]);
    let presets = [Preset::CrashReplica, Preset::AddNode, Preset::Partition].into_iter();
    let presets = presets.chain(removable(view, None).map(Preset::RemoveNode));
    let presets = presets.chain((1..=most_n).map(Preset::Replicas));
    let presets = presets.filter(|preset| obstacle(run, view, &key, *preset).is_none());
    let first =
        |preset: Preset| preset.stages(view, &key).expect("stages").concat().into_iter().next();
    let buttons = presets.filter_map(first).chain(slow_replica(view, &key)).chain([Command::Heal]);
    vec![
        parsed(menus),
        parsed(members),
        parsed(processes),
        parsed(sizes.collect()),
        buttons.collect(),
    ]
}

#[test]
fn an_obstacle_keeps_the_spelling_of_a_node() {
    let run =
        SharedRun::play("dynamo 1\nsetup nodes=5\nat 0s leave n3\n".parse().expect("a script"));
    let view = run.get().view_at(Moment::at(Time(1_000_000)));
    let key = Key::new("basket").expect("a key");
    let reason = obstacle(&run, &view, &key, Preset::RemoveNode(NodeId(3))).expect("a reason");
    assert!(reason.starts_with("n3 "), "{reason}");
}

#[test]
fn a_removed_node_is_no_contact_until_it_has_heard_that_it_joins_again() {
    // Only n2, which is down, knows that n3 joins again. So a change would go to n1, which has no ring.
    let text = "dynamo 1\nsetup nodes=4 seed=1 exchange-every=never\nat 50ms pause n3\n\
        at 55ms crash n4\nat 105ms remove n3\nat 805ms crash n1\nat 806ms crash n2\n\
        at 1506ms wipe n1\nat 1507ms restart n1\nat 2207ms restart n2\n\
        at 2909ms cut n1 n3 n4 c1 from n2 c2\nat 2910ms join n3\nat 2911ms crash n3\n\
        at 2913ms crash n2\nat 2963ms restart n3\nuntil 2968ms\n";
    let mut run = Run::new(text.parse().expect("a script"));
    let leave: Command = "leave n1".parse().expect("a command");
    assert!(!is_offered(
        &SharedRun::new(run.clone()),
        &run.view_at(Moment::end_of(run.known_until())),
        &leave
    ));
    assert!(run.act(leave).is_err());
}

/// Why a command is refused when it is really given. It is the last one of its run.
fn refusal(given: &Run) -> Option<Refused> {
    let mut outcomes = given.trace().iter().filter_map(|(_, record)| match &record.event {
        TraceEvent::CommandRefused { why, .. } => Some(Some(why.clone())),
        TraceEvent::CommandApplied { .. } => Some(None),
        _ => None,
    });
    outcomes.next_back().expect("the command's record")
}

#[test]
#[ignore = "slow"]
fn the_simulator_accepts_every_command_that_is_offered() {
    for seed in dynamo_seeds::seeds(RUNS) {
        let text =
            format!("dynamo 1\nsetup nodes={} exchange-every=never\nuntil 0s\n", 3 + seed % 3);
        let (mut run, mut now) = (SharedRun::play(text.parse().expect("a script")), Time::ZERO);
        let mut earlier = Vec::new();
        for press in 0..LENGTH {
            let chance = Seed(seed).draw("click", &press);
            now = now + Duration::millis([1, 5, 50, 700][chance.below(4) as usize]);
            run = run.known_to(now);
            let (at, view) = (Moment::at(now), run.get().view_at(Moment::at(now)));
            // What was possible before is a good source of commands that no longer are.
            if let Some(old) = earlier.get(chance.next().next().below(20) as usize) {
                let real = refusal(&run.get().with_act(at, Command::clone(old)));
                let told = run.refusal(at, std::slice::from_ref(old));
                assert_eq!(told, real, "{old} at {at:?}\n{}", run.get().script());
            }
            let mut groups = offered(&run, &view);
            groups.retain(|group| !group.is_empty());
            let group = &groups[chance.next().below(groups.len() as u64) as usize];
            let command = group[chance.aside().below(group.len() as u64) as usize].clone();
            run = run.with_command(at, command.clone());
            assert_eq!(refusal(&run.get()), None, "{command}\n{}", run.get().script());
            earlier.push(command);
        }
        // Each command resumes the reading of the trace, with the same result as reading it anew.
        let anew = SharedRun::new(run.get().clone());
        assert_eq!(run.index().steps.all(), anew.index().steps.all(), "seed {seed}");
        assert_eq!(run.index().steps.cues(), anew.index().steps.cues(), "seed {seed}");
        assert_eq!(run.audit().flags(), anew.audit().flags(), "seed {seed}");
        let session = opened(&run.get().script().to_string());
        assert_recovers(&session.reduce(Jump::PauseAt(Moment::at(now + Duration::millis(1)))));
    }
}
