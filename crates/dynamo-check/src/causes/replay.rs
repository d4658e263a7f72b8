//! Confirms a cause by replaying the script without it.
//!
//! Runs are deterministic, and removing a line leaves all other random draws unchanged. The trace
//! only decides which faults are tried first, and which are named if the budget runs out.
//!
//! Candidates are the faults, membership changes and `set` commands up to the result, and the
//! setup's `loss`, `duplicates` and deliberately wrong detectors. A result counts as gone if a
//! replay has it only for a reason that the original lacks, such as a fallback that only the replay
//! uses.

use dynamo_core::config::Detector;
use dynamo_core::{Duration, Endpoint, NodeId};
use dynamo_sim::machine::MachineFault::{Clock, Free, Resume, Slow, Snapshot};
use dynamo_sim::rate::Rate;
use dynamo_sim::script::settings::Settings;
use dynamo_sim::script::{Cut, LinkCommand, MessageFault, Setting};
use dynamo_sim::sliced::Slicer;
use dynamo_sim::trace::{EVENT_WORK, EventId, Record, Recorder};
use dynamo_sim::world::{Progress, World};
use dynamo_sim::{Command, Moment, Script, Setup};

use super::faults::Fault;
use super::search::search;
use super::{Known, Source};
use crate::conditions::is_wrong_on_purpose;

/// The most events that are replayed for the causes of one result, and for its remedy.
pub(crate) const BUDGET: usize = 250_000;
/// A replay whose events take more work than this on average counts as a longer one.
const WORK_PER_EVENT: u64 = 4 * EVENT_WORK;
/// Starting a replay takes about as long as this many events.
pub(crate) const START: usize = 200;
/// The events between two pauses.
pub(crate) const STEP: usize = 1_500;
/// The name of this work while it goes on in slices.
pub(crate) const PHASE: &str = "Finding the cause";
/// A result that comes this much later in a replay has not gone away.
pub(crate) const PATIENCE: Duration = Duration::seconds(10);

/// Looks for one result in each replay.
pub(crate) trait Observer {
    /// A replay begins.
    fn begin(&mut self, _script: &Script) {}

    /// Whether the result occurs, once an event decides that.
    fn see(&mut self, id: EventId, record: &Record, known: &Known) -> Option<bool>;

    /// Whether it holds at the end, if no event has decided.
    fn end(&mut self, known: &Known) -> bool;
}

/// The causes of a result, as ascending indices of faults.
#[derive(Clone, Default)]
pub(crate) struct Causes {
    pub(crate) confirmed: Vec<usize>,
    /// Proposed by the trace, and neither confirmed nor ruled out.
    pub(crate) possible: Vec<usize>,
}

impl Causes {
    /// What the trace proposes.
    pub(crate) fn untested(source: Source, known: &Known) -> Self {
        Causes { possible: known.faults.origin(source).into_iter().collect(), ..Causes::default() }
    }

    pub(crate) fn contains(&self, fault: usize) -> bool {
        self.confirmed.contains(&fault) || self.possible.contains(&fault)
    }

    /// Tests all faults in the `length` records up to a result, in replays that end by `until`.
    /// `script` has the same lines as the run's own.
    pub(crate) async fn find(
        script: &Script,
        known: &Known,
        proposed: &[Source],
        (length, until): (usize, Moment),
        observer: &mut dyn Observer,
        slicer: &Slicer,
    ) -> Self {
        let faults = &known.faults;
        let is_suspect = |index: &usize| {
            let it = &faults.all[*index];
            it.origin == *index && (it.event.0 as usize) < length && is_active(it, &script.setup)
        };
        let has_delay = proposed.iter().any(|it| matches!(it, Source::Delay(_)));
        let is_proposed = |index: &usize| {
            proposed.iter().any(|it| faults.origin(*it) == Some(*index))
                || has_delay && slows(&faults.all[*index].command)
        };
        let all: Vec<usize> = (0..faults.all.len()).rev().filter(is_suspect).collect();
        let (mut suspects, others): (Vec<_>, Vec<_>) = all.iter().copied().partition(is_proposed);
        suspects.extend(others);

        let (mut budget, mut confirmed) = (BUDGET, Vec::new());
        let is_gone = async |removed: &[usize]| {
            budget = budget.checked_sub(START + script.lines.len()).filter(|it| *it >= length)?;
            let mut kept = all.iter().filter(|it| !removed.contains(it)).map(|it| &faults.all[*it]);
            let changed = with_only(&mut kept, script);
            Some(!occurs(&changed, until, observer, &mut budget, slicer).await?)
        };
        let finished = search(&mut suspects, &mut confirmed, is_gone).await;

        suspects.retain(|it| finished.is_none() && is_proposed(it));
        confirmed.sort_unstable();
        suspects.sort_unstable();
        Causes { confirmed, possible: suspects }
    }
}

/// Whether a command can be cited. Requests and the commands that end a fault stay in every replay.
pub(crate) fn is_fault(command: &Command, setup: &Setup) -> bool {
    match *command {
        Command::Operation(_)
        | Command::Workload(_)
        | Command::Restart(_)
        | Command::RestartZone(_)
        | Command::Heal
        | Command::HealLinks(_)
        | Command::Gossip(..)
        | Command::Repair(_)
        | Command::Machine(_, Resume | Free | Snapshot | Slow(1))
        | Command::Set(Setting::Loss(Rate::NEVER) | Setting::Copies(Rate::NEVER)) => false,
        Command::Machine(_, Clock(drift)) => drift != Default::default(),
        Command::Link(link) => link != LinkCommand::usual(link.from, link.to),
        Command::Set(setting) => {
            let mut settings = Settings::of(setup);
            settings.change(setting);
            settings != Settings::of(setup)
        }
        _ => true,
    }
}

/// A setting of the setup is a fault unless it has its default value.
fn is_active(fault: &Fault, setup: &Setup) -> bool {
    match fault.line {
        Some(_) => is_fault(&fault.command, setup),
        None => is_fault(&fault.command, &without_faults(setup)),
    }
}

fn without_faults(setup: &Setup) -> Setup {
    let mut setup = setup.clone();
    (setup.loss, setup.copies) = (Rate::NEVER, Rate::NEVER);
    if is_wrong_on_purpose(setup.config.detector) {
        setup.config.detector = Detector::default();
    }
    setup
}

fn slows(command: &Command) -> bool {
    matches!(
        command,
        Command::Machine(_, Slow(_))
            | Command::Link(LinkCommand { latency: Some(_), .. })
            | Command::Set(Setting::Latency(_) | Setting::ZoneLatency(_))
            | Command::Message(_, MessageFault::Delay(_) | MessageFault::Copy(_))
    )
}

/// The script without any other fault. A later or rejected one could take a removed one's place.
fn with_only(faults: &mut dyn Iterator<Item = &Fault>, original: &Script) -> Script {
    let (setup, mut script) = (&original.setup, original.clone());
    let mut stays: Vec<bool> =
        script.lines.iter().map(|it| !is_fault(&it.command, setup)).collect();
    script.setup = without_faults(setup);
    for fault in faults {
        match (fault.line, &fault.command) {
            (Some(line), _) => stays[line as usize] = true,
            (_, Command::Set(Setting::Loss(_))) => script.setup.loss = setup.loss,
            (_, Command::Set(Setting::Copies(_))) => script.setup.copies = setup.copies,
            _ => script.setup.config.detector = setup.config.detector,
        }
    }
    let mut stays = stays.iter();
    script.lines.retain(|_| stays.next() == Some(&true));
    omit_absent_nodes(&mut script, original);
    script
}

/// Takes the nodes whose joins were removed out of partitions and requests. Those would be rejected
/// otherwise, and so the joins would seem to cause whatever they cause.
fn omit_absent_nodes(script: &mut Script, original: &Script) {
    let absent: Vec<NodeId> =
        joiners(original).filter(|node| joiners(script).all(|kept| kept != *node)).collect();
    let omit = |group: &mut Vec<Endpoint>| {
        group.retain(|end| !matches!(end, Endpoint::Node(node) if absent.contains(node)));
    };
    for line in &mut script.lines {
        match &mut line.command {
            Command::Cut(cut) | Command::Clog(cut) | Command::HealLinks(cut) => match cut {
                Cut::Groups(groups) => groups.iter_mut().for_each(omit),
                Cut::OneWay(from, to) => {
                    omit(from);
                    omit(to);
                }
                Cut::Zones(_) => {}
            },
            Command::Operation(request) => {
                request.via = request.via.filter(|node| !absent.contains(node));
            }
            _ => {}
        }
    }
}

/// The nodes that a script adds to those of its setup.
fn joiners(script: &Script) -> impl Iterator<Item = NodeId> {
    script.lines.iter().filter_map(|line| match &line.command {
        Command::Membership { change, .. } => {
            change.joiner().filter(|node| node.0 > script.setup.nodes)
        }
        _ => None,
    })
}

/// Whether the result occurs in a run of this script. `None` if the budget runs out.
pub(crate) async fn occurs(
    script: &Script,
    until: Moment,
    observer: &mut dyn Observer,
    budget: &mut usize,
    slicer: &Slicer,
) -> Option<bool> {
    observer.begin(script);
    let before = *budget;
    let mut replay =
        Replay { known: Known::new(&script.setup), observer, until, budget, occurs: None };
    let mut world = World::new(script, &mut replay);
    // Counting by the budget lets short replays add up to a step.
    let mut steps_left = before / STEP;
    while replay.occurs.is_none() && *replay.budget > 0 {
        if *replay.budget / STEP < steps_left {
            steps_left = *replay.budget / STEP;
            slicer.pause(PHASE, BUDGET - *replay.budget, BUDGET).await;
        }
        let unpaid =
            (world.work() / WORK_PER_EVENT).saturating_sub((before - *replay.budget) as u64);
        *replay.budget = replay.budget.saturating_sub(unpaid as usize);
        if world.step(until.time, &mut replay) != Progress::Stepped {
            return Some(replay.observer.end(&replay.known));
        }
    }
    replay.occurs
}

/// Keeps no trace.
struct Replay<'a> {
    known: Known,
    observer: &'a mut dyn Observer,
    until: Moment,
    budget: &'a mut usize,
    occurs: Option<bool>,
}

impl Recorder for Replay<'_> {
    fn record(&mut self, id: EventId, record: Record) {
        *self.budget = self.budget.saturating_sub(1);
        if self.occurs.is_none() && record.moment <= self.until {
            self.known.see(id, &record);
            self.occurs = self.observer.see(id, &record, &self.known);
        }
    }
}

#[cfg(test)]
mod tests {
    use dynamo_sim::script::COMMANDS;

    use super::*;

    #[test]
    fn the_checks_cite_the_same_faults_as_the_commands_describe() {
        // These examples are lists of several commands.
        let is_list = |name| ["crash", "restart", "set"].contains(&name);
        let examples =
            COMMANDS.iter().filter(|spec| !is_list(spec.name)).map(|spec| spec.example());
        let others = [
            "crash n1",
            "crash zone east",
            "restart n1",
            "restart zone east",
            "slow n1 1",
            "clock n1 +0s",
            "link n1 to n2",
            "heal n1 from n2",
        ];
        for line in examples.chain(others) {
            let command: Command = line.parse().expect(line);
            // These break nothing, but can be the cause of a result.
            let is_change = matches!(
                command,
                Command::Set(_)
                    | Command::Membership { .. }
                    | Command::Message(_, MessageFault::Deliver)
            );
            if !is_change {
                let starts_fault = command.started_fault().is_some();
                assert_eq!(is_fault(&command, &Setup::default()), starts_fault, "{line}");
            }
        }
    }
}
