//! Random runs with a given setup, to search for a counterexample. Their faults may destroy the last copy
//! of a write, and are not repaired in the end.

use dynamo_core::{Duration, Key};
use strum::VariantArray;

use super::commands::{Mixture, command, push};
use super::draw::Draw;
use super::faults::{break_disks, link_faults, machine_faults, neighbours, restore_backups};
use crate::randomness::Seed;
use crate::script::{Script, Setup};
use crate::time::{Moment, Time};

/// How long a run goes on after its last command, so that hints are delivered and trees compared.
const AFTERWARDS: Duration = Duration::seconds(5);

/// Related faults, which a search allows or forbids together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum FaultGroup {
    /// Nodes crash and start again.
    Crashes,
    /// Links are cut, clogged, or bad for a while.
    Links,
    /// Single messages are lost, delayed or copied.
    Messages,
    /// Machines are paused, slow or full, or have a wrong clock.
    Machines,
    /// Disks are wiped, go bad, or are set back to a backup.
    Disks,
}

/// How clients write.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PutMix {
    /// In a hundred puts: how many go without their client's context.
    pub without_context: u64,
    /// In a hundred puts: how many delete.
    pub deletes: u64,
}

/// The run of a seed with this setup. Every seed draws which of these kinds of faults its run has.
pub fn script_with(setup: &Setup, faults: &[FaultGroup], puts: PutMix, seed: u64) -> Script {
    let mut script = Script::new(Setup { seed: Seed(seed), ..setup.clone() });
    let mut draw = Draw::new(seed, "dare");
    let mut has = |kind| draw.percent(70) && faults.contains(&kind);
    let [crashes, links, messages, machines, disks] =
        std::array::from_fn(|index| has(FaultGroup::VARIANTS[index]));
    let mut weight =
        |is_drawn: bool, weights: &[u64]| if is_drawn { draw.pick(weights) } else { 0 };
    let mixture = Mixture {
        crashes: weight(crashes, &[10, 25]),
        cuts: weight(links, &[5, 15]),
        message_faults: weight(messages, &[10, 25]),
        puts_without_context: puts.without_context,
        settings: 0,
        deletes: puts.deletes,
    };
    let clients = draw.between(2, 4) as u16;
    let keys: Vec<Key> = Key::new("cart").ok().into_iter().collect();
    let mut time = Time::ZERO;
    for _ in 0..draw.between(4, 20) {
        let longest = draw.pick_pause();
        time = time + Duration::millis(draw.between(0, longest / 1_000));
        if let Some(command) = command(&mut draw, &script, &mixture, clients, &keys) {
            push(&mut script, Moment::at(time), command);
        }
    }
    if disks {
        let count = draw.between(1, setup.nodes.into());
        let victims = neighbours(&mut draw, setup.nodes, count);
        break_disks(&mut draw, &mut script, time, &keys, &victims);
        restore_backups(&mut draw, &mut script, time, &victims);
    }
    if links {
        link_faults(&mut draw, &mut script, time);
    }
    if machines {
        machine_faults(&mut draw, &mut script, time);
    }
    script.until = Some(time + AFTERWARDS);
    script
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::Command;

    const PUTS: PutMix = PutMix { without_context: 30, deletes: 20 };

    #[test]
    fn a_drawn_run_keeps_the_setup_and_can_be_written_and_read_back() {
        let setup = Setup { nodes: 7, ..Setup::default() };
        for seed in 0..200 {
            let drawn = script_with(&setup, FaultGroup::VARIANTS, PUTS, seed);
            assert_eq!(drawn.setup, Setup { seed: Seed(seed), ..setup.clone() });
            assert_eq!(drawn.to_string().parse::<Script>().as_ref(), Ok(&drawn));
        }
    }

    #[test]
    fn without_faults_there_are_clients_and_nothing_else() {
        for seed in 0..200 {
            let drawn = script_with(&Setup::default(), &[], PUTS, seed);
            let is_operation = |command: &Command| matches!(command, Command::Operation(_));
            assert!(drawn.lines.iter().all(|line| is_operation(&line.command)));
        }
    }
}
