//! The commands in a data centre's inspector: three faults, and what undoes each.

use dynamo_analysis::preference::is_down;
use dynamo_core::{Endpoint, NodeId, Zone};
use dynamo_lessons::Act;
use dynamo_sim::data_centres::{DataCentre, DataCentres};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{Cut, SideMember, ZoneCut};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, TraceEvent, View};

use crate::commands::offers::{SLOWDOWN, is_offered};
use crate::course::study::Study;
use crate::session::UserInput;
use crate::trace::shared::SharedRun;

/// A fault of a whole data centre.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CentreFault {
    /// It is cut off from the others.
    Partition,
    /// All its nodes are down.
    Crash,
    /// All its nodes are slow.
    Slow,
}

/// A button that begins or ends a fault.
pub struct CentreAction {
    /// The fault.
    pub fault: CentreFault,
    /// Its visible words.
    pub label: &'static str,
    /// Its accessible name, which begins with those.
    pub name: String,
    /// What it gives.
    pub input: UserInput,
}

impl CentreFault {
    /// Whether the open step of a lesson is an exercise whose solution has such a command.
    pub fn is_in_exercise(self, study: &Study) -> bool {
        let step = study.lesson.steps.get(study.step);
        let Some(Act::Goal(goal)) = step.map(|step| &step.act) else { return false };
        goal.solution.iter().any(|line| CentreFault::of(&line.command) == Some(self))
    }

    /// The fault that a command begins or ends, for a data centre or a part of one.
    fn of(command: &Command) -> Option<CentreFault> {
        match command {
            Command::Cut(_) | Command::Heal | Command::HealLinks(_) => Some(CentreFault::Partition),
            Command::Crash(_)
            | Command::Restart(_)
            | Command::CrashZone(_)
            | Command::RestartZone(_) => Some(CentreFault::Crash),
            Command::Machine(_, MachineFault::Slow(_)) => Some(CentreFault::Slow),
            _ => None,
        }
    }
}

/// The actions that would have an effect on a data centre now.
pub fn actions(run: &SharedRun, view: &View, zone: &Zone) -> Vec<CentreAction> {
    use CentreFault::{Crash, Partition, Slow};
    let centres = DataCentres::with_changes(view);
    let Some(centre) = centres.get(zone) else { return Vec::new() };
    let speed = |factor| {
        let command = |node: &NodeId| Command::Machine(*node, MachineFault::Slow(factor));
        centre.nodes.iter().map(command).collect()
    };
    // The commands for a zone would also find the nodes that have left it.
    let has_member = |is_up: bool| centre.nodes.iter().any(|node| is_down(view, *node) != is_up);
    let crash = has_member(true).then(|| Command::CrashZone(zone.clone()));
    let restart = has_member(false).then(|| Command::RestartZone(zone.clone()));

    let mut actions = Vec::new();
    let mut offer = |fault, label, object: &str, mut commands: Vec<Command>| {
        commands.retain(|command| is_offered(run, view, command));
        let input = match commands.len() {
            0 => return,
            1 => UserInput::Command(commands.remove(0)),
            _ => UserInput::Stages(vec![commands]),
        };
        actions.push(CentreAction { fault, label, name: format!("{label} {object}"), input });
    };
    offer(Partition, "Cut off", zone.as_str(), Vec::from_iter(cut_off(view, &centres, centre)));
    offer(Partition, "Heal", zone.as_str(), Vec::from_iter(heal(run, view, &centres, centre)));
    offer(Crash, "Crash all", &format!("nodes of {zone}"), Vec::from_iter(crash));
    offer(Crash, "Restart all", &format!("nodes of {zone}"), Vec::from_iter(restart));
    offer(Slow, "Slow", &format!("all nodes of {zone}"), speed(SLOWDOWN));
    offer(Slow, "Normal speed", &format!("for {zone}"), speed(1));
    actions
}

/// The links between one data centre and some others.
fn links(centre: &DataCentre, others: &[&DataCentre]) -> Cut {
    let member = |centre: &DataCentre| SideMember::Zone(centre.zone.clone());
    let sides = vec![vec![member(centre)], others.iter().copied().map(member).collect()];
    Cut::Zones(ZoneCut { sides, is_one_way: false })
}

fn cut_off(view: &View, centres: &DataCentres, centre: &DataCentre) -> Option<Command> {
    let others: Vec<&DataCentre> = centres.all().iter().filter(|other| *other != centre).collect();
    let is_cut_off = centres.is_cut_off(&centre.zone, &view.links.cuts);
    (!is_cut_off).then(|| Command::Cut(links(centre, &others)))
}

/// Restores the links of one data centre, except those to another that is cut off itself.
fn heal(
    run: &SharedRun,
    view: &View,
    centres: &DataCentres,
    centre: &DataCentre,
) -> Option<Command> {
    let cuts = &view.links.cuts;
    let has_cut_to = |other: &&DataCentre| {
        let is_between = |near, far| centre.has(near) && other.has(far);
        *other != centre
            && cuts.iter().any(|(from, to)| is_between(from, to) || is_between(to, from))
    };
    let separated = || centres.all().iter().filter(has_cut_to);
    let mut partners: Vec<&DataCentre> =
        separated().filter(|other| !centres.is_cut_off(&other.zone, cuts)).collect();
    // Once two of three are cut off, so is the third. That is the one which no command has cut off,
    // or else the earliest.
    if partners.is_empty() && centres.is_cut_off(&centre.zone, cuts) {
        partners.extend(separated().min_by_key(|other| last_isolation(run, view, centres, other)));
    }
    if partners.is_empty() {
        return None;
    }
    let is_restored = |end: Endpoint| partners.iter().any(|partner| partner.has(end));
    // A partition may also have given a side to clients that have no data centre.
    let is_homeless =
        |end: Endpoint| matches!(end, Endpoint::Client(_)) && centres.of_endpoint(end).is_none();
    let is_undone = |(from, to): (Endpoint, Endpoint)| {
        [(from, to), (to, from)]
            .into_iter()
            .any(|(near, far)| is_homeless(near) || centre.has(near) && is_restored(far))
    };
    let heals_everything = view.links.clogs.is_empty() && cuts.iter().all(is_undone);
    Some(if heals_everything {
        Command::Heal
    } else {
        Command::HealLinks(links(centre, &partners))
    })
}

/// The latest partition so far of which one side was this data centre, and no other.
fn last_isolation(
    run: &SharedRun,
    view: &View,
    centres: &DataCentres,
    centre: &DataCentre,
) -> Option<EventId> {
    let is_alone = |side: &Vec<Endpoint>| {
        let homes: Vec<&DataCentre> =
            side.iter().filter_map(|end| centres.of_endpoint(*end)).collect();
        !homes.is_empty() && homes.iter().all(|home| *home == centre)
    };
    let events = run.events_at(view.moment);
    let acts = run.index().acts.clone();
    let run = run.get();
    acts.into_iter().filter(|id| (id.0 as usize) < events).rfind(|id| {
        matches!(run.trace().get(*id).map(|record| &record.event),
            Some(TraceEvent::CommandApplied { command: Command::Cut(Cut::Groups(sides)), .. })
                if sides.iter().any(is_alone))
    })
}
