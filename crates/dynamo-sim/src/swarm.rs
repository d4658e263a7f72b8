//! Random runs: a seed draws the setup, then the commands and faults, then a quiet end.
//!
//! Every seed also draws which kinds of faults its run has at all and how often, so that rare mixtures
//! come up.

mod bulk;
mod calm;
mod commands;
mod draw;
mod entrances;
mod faults;
mod members;
mod outline;
mod procedures;
mod search;
mod setup;
mod timing;

use dynamo_core::config::Detector;
use dynamo_core::node_setting::NodeSetting;
use dynamo_core::storage::EngineKind;
use dynamo_core::{Duration, Key, NodeId};

use crate::randomness::Seed;
use crate::rate::Rate;
use crate::script::{Command, Script, Setting, Setup, Workload};
use crate::time::{Moment, Time};
#[doc(hidden)]
pub use calm::calm_script;
use commands::{MOST_DELAY, Mixture, command, for_whole_zone, push, with_options};
use draw::Draw;
use faults::{
    aimed_crash, disk_faults, forge_contexts, link_faults, machine_faults, one_bad_node,
    restore_backups,
};
use members::{change_members, change_ring, repairs};
use procedures::Topic;
pub use search::{FaultGroup, PutMix, script_with};
use setup::{choose_execution, choose_layout, choose_operations, choose_placement, choose_storage};
use timing::{change_timing, choose_intervals, choose_timeouts};

/// The quiet time at the end of every drawn run.
const QUIET: Duration = Duration::seconds(15);
/// The rounds of gossip that are added to it if the membership changes.
const ROUNDS: u64 = 40;

/// How much goes wrong in a run. Availability can only be checked where little does, and a
/// procedure only gets far where few other faults get in its way.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Weather {
    Calm,
    OneBadNode,
    Storm,
}

/// The run of a seed.
pub fn script(seed: u64) -> Script {
    let draw = |purpose| Draw::new(seed, purpose);
    match draw("topic").below(100) {
        0..5 => return focused(seed, Topic::LocalQuorums),
        5..8 => return focused(seed, Topic::LastWriteWins),
        96..99 => return entrances::script(seed),
        99 => return bulk::script(seed),
        _ => {}
    }
    let weather = match draw("weather").below(100) {
        0..15 => Weather::Calm,
        15..25 => Weather::OneBadNode,
        _ => Weather::Storm,
    };
    let keys = (1..=draw("keys").between(1, 3)).filter_map(|it| Key::new(format!("k{it}")).ok());
    let keys: Vec<Key> = keys.collect();
    let mut script = Script::new(setup(seed, weather, &keys));
    script.about.push(format!("# Drawn from seed {seed}."));
    let (mut time, mixture) = commands(seed, &mut script, weather, &keys);
    workload(&mut draw("workloads"), &mut script, time);
    change_timing(&mut draw("timing-changes"), &mut script, time);
    repairs(&mut draw("repairs"), &mut script, time);
    let mut nodes: Vec<NodeId> = (1..=script.setup.nodes).map(NodeId).collect();
    match weather {
        Weather::Calm => {}
        Weather::OneBadNode => one_bad_node(&mut draw("bad-node"), &mut script, time),
        Weather::Storm => nodes.extend(storm(seed, &mut script, time, &mixture, &keys)),
    }
    let mut steps = draw("procedures");
    if weather != Weather::OneBadNode
        && steps.percent(if weather == Weather::Calm { 60 } else { 15 })
    {
        let joiner = NodeId(script.setup.nodes + 4);
        let after = procedures::procedure(&mut steps, &mut script, &keys, time, joiner);
        time = after.end;
        nodes.push(after.joiner);
        nodes.retain(|node| Some(*node) != after.gone);
    }
    end_quietly(&mut script, time + Duration::millis(100), nodes);
    script
}

fn focused(seed: u64, topic: Topic) -> Script {
    let draw = |purpose| Draw::new(seed, purpose);
    let mut setup = Setup { seed: Seed(seed), ..Setup::default() };
    setup.config.engine = draw("storage").pick(&[EngineKind::Memory, EngineKind::Log]);
    choose_execution(&mut draw("execution"), &mut setup);
    let mut script = Script::new(setup);
    script.about.push(format!("# Drawn from seed {seed}."));
    let (time, nodes) = procedures::focus(&mut draw("focus"), &mut script, topic);
    end_quietly(&mut script, time + Duration::millis(100), nodes);
    script
}

fn setup(seed: u64, weather: Weather, keys: &[Key]) -> Setup {
    let draw = |purpose| Draw::new(seed, purpose);
    let mut setup = setup::setup(&mut draw("swarm"), seed);
    if weather != Weather::Storm {
        setup.loss = Rate::NEVER;
    }
    choose_storage(&mut draw("storage"), &mut setup);
    choose_placement(&mut draw("placement"), &mut setup);
    choose_layout(&mut draw("layout"), &mut setup, keys);
    choose_execution(&mut draw("execution"), &mut setup);
    choose_timeouts(&mut draw("timeouts"), &mut setup);
    choose_intervals(&mut draw("intervals"), &mut setup);
    choose_operations(&mut draw("operations"), &mut setup);
    // Longer than the longest delay of a message by a command.
    let life = setup.shortest_tombstone_life().as_micros() + MOST_DELAY * 1_000;
    let more = draw("tombstones").pick(&[0, 1_000_000, 5_000_000]);
    setup.config.tombstone_life = Duration::micros(life + more);
    let periods =
        [None, Some(Duration::seconds(1)), Some(Duration::seconds(2)), setup.config.exchange_every];
    setup.config.exchange_every = draw("exchanges").pick(&periods);
    setup
}

/// Adds requests, and in a storm also crashes, partitions and faults of messages. Returns the time
/// of the last one.
fn commands(seed: u64, script: &mut Script, weather: Weather, keys: &[Key]) -> (Time, Mixture) {
    let mut draw = Draw::new(seed, "commands");
    let storm = u64::from(weather == Weather::Storm);
    let mixture = Mixture {
        crashes: storm * draw.pick(&[0, 10, 25]),
        cuts: storm * draw.pick(&[0, 5, 15]),
        message_faults: storm * draw.pick(&[0, 10]),
        puts_without_context: draw.pick(&[0, 5, 30]),
        settings: draw.pick(&[0, 3]),
        deletes: draw.pick(&[0, 20, 50]),
    };
    let clients = draw.between(1, 4) as u16;
    let mut time = Time::ZERO;
    for _ in 0..draw.between(5, 60) {
        let after = if draw.percent(30) { draw.below(5) as u32 } else { 0 };
        let longest = draw.pick_pause();
        time = time + Duration::micros(draw.between(0, longest));
        if let Some(command) = command(&mut draw, script, &mixture, clients, keys) {
            let command = for_whole_zone(&mut draw, &script.setup, command);
            let command = with_options(&mut draw, &script.setup, command);
            push(script, Moment { time, after }, command);
        }
    }
    (time, mixture)
}

fn workload(draw: &mut Draw, script: &mut Script, end: Time) {
    if draw.percent(5) {
        let at = Moment::at(Time(draw.below(end.as_micros() + 1)));
        let (rate, skew) = (draw.pick(&[20, 100]), draw.pick(&[0, 1]));
        let (clients, keys) = (draw.between(1, 5) as u16, draw.pick(&[1, 3, 20]));
        let length = Duration::millis(draw.pick(&[100, 1_000]));
        let deletes = Rate::parse(draw.pick(&["0", "0.3"])).unwrap_or_default();
        let load = Workload { clients, rate, keys, skew, length, deletes, ..Workload::default() };
        script.insert(at, Command::Workload(load));
    }
}

/// Adds faults and membership changes at random times. Returns the nodes that may have joined.
fn storm(
    seed: u64,
    script: &mut Script,
    end: Time,
    mixture: &Mixture,
    keys: &[Key],
) -> Vec<NodeId> {
    let draw = |purpose| Draw::new(seed, purpose);
    // A lower W could leave a write on fewer disks than may be hit.
    let victims = match mixture.settings {
        0 => disk_faults(&mut draw("swarm-disks"), script, end, keys),
        _ => Vec::new(),
    };
    restore_backups(&mut draw("backups"), script, end, &victims);
    link_faults(&mut draw("links"), script, end);
    machine_faults(&mut draw("machines"), script, end);
    aimed_crash(&mut draw("aimed-crashes"), script, end);
    forge_contexts(&mut draw("lies"), script);
    let joined = change_members(&mut draw("membership"), script, end);
    change_ring(&mut draw("turns"), script, end);
    joined
}

/// In the end all faults are repaired and these nodes are up, and then nothing is done for a while.
fn end_quietly(script: &mut Script, time: Time, nodes: Vec<NodeId>) {
    let at = Moment::at(time);
    push(script, at, Command::Heal);
    push(script, at, Command::Set(Setting::Loss(Rate::NEVER)));
    push(script, at, Command::Set(Setting::Copies(Rate::NEVER)));
    // Heartbeats and slow anti-entropy would make the quiet time most of the work.
    push(script, at, Command::Set(Setting::NodeSetting(NodeSetting::Detector(Detector::Timeouts))));
    let period = script.setup.config.exchange_every.map(|_| Duration::seconds(1));
    push(script, at, Command::Set(Setting::NodeSetting(NodeSetting::ExchangeEvery(period))));
    // Long enough for any two nodes to compare their trees twice (4.7). A bad sector is found only
    // after the first time.
    let exchanges = 3 * u64::from(script.setup.nodes) * period.map_or(0, |it| it.as_micros());
    for node in nodes {
        push(script, at, Command::Restart(node));
    }
    let has_changes =
        script.lines.iter().any(|it| matches!(it.command, Command::Membership { .. }));
    let news = u64::from(has_changes) * ROUNDS * script.setup.config.gossip_every.as_micros();
    script.until = Some(time + QUIET + Duration::micros(exchanges + news));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_drawn_run_is_a_script_that_can_be_written_and_read_back() {
        for seed in 0..200 {
            let drawn = script(seed);
            assert_eq!(drawn.to_string().parse::<Script>().as_ref(), Ok(&drawn));
            assert_eq!(script(seed), drawn);
        }
    }
}
