//! The periods in which a fault or a membership change lasted.

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Change, NodeId, Shared, Strategy};
use dynamo_sim::data_centres::{DataCentres, Isolation};
use dynamo_sim::links::Links;
use dynamo_sim::machine::{MachineFault, MachineState};
use dynamo_sim::script::Setting;
use dynamo_sim::trace::Record;
use dynamo_sim::{Command, Setup, Time, TraceEvent, english};

use crate::memberships::Memberships;

/// What a band stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BandKind {
    /// A fault of a node.
    Node,
    /// A fault of the network.
    Network,
    /// A change of the membership.
    Membership,
    /// A command without a duration, such as a new setting.
    Instant,
}

/// A fault or a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Band {
    /// What it is.
    pub kind: BandKind,
    /// A few words, such as "n2 down".
    pub label: String,
    /// When it began.
    pub from: Time,
    /// When it ended, if it has.
    pub until: Option<Time>,
    /// What a sentence calls it, if it is a fault.
    pub fault: Option<FaultName>,
}

/// The parts of a fault's name, as in "the crash of n2".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultName {
    /// Such as "crash" or "partition".
    pub noun: &'static str,
    /// The name of its node, or of the data centres that a partition cuts off.
    pub node: Option<String>,
    /// The data centre of that node.
    pub centre: Option<CentreName>,
}

/// A data centre as a band remembers it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CentreName {
    /// Its name.
    pub name: String,
    /// The names of its members when the band began.
    pub nodes: Vec<String>,
}

impl FaultName {
    fn without_node(noun: &'static str) -> FaultName {
        FaultName { noun, node: None, centre: None }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Bands {
    setup: Shared<Setup>,
    all: Vec<Band>,
    links: Links,
    centres: DataCentres,
    /// The index of the band of the partition that lasts.
    partition: Option<usize>,
    down: Set<NodeId>,
    machines: Map<NodeId, MachineState>,
}

impl Bands {
    pub(crate) fn new(setup: &Setup) -> Self {
        let (setup, links) = (Shared::new(setup.clone()), Links::of(setup));
        Bands {
            setup,
            all: Vec::new(),
            links,
            centres: DataCentres::default(),
            partition: None,
            down: Set::new(),
            machines: Map::new(),
        }
    }

    pub(crate) fn setup(&self) -> &Setup {
        &self.setup
    }

    pub(crate) fn all(&self) -> &[Band] {
        &self.all
    }

    pub(crate) fn see(&mut self, record: &Record, memberships: &Memberships, has_new_ring: bool) {
        let now = record.moment.time;
        if let TraceEvent::CommandApplied { command, .. } = &record.event
            && command.fault_change().is_some()
        {
            let has_zone_latency = self.setup.zone_latency.is_some();
            self.centres =
                DataCentres::new(&memberships.newest().ring, &self.links, has_zone_latency);
        }
        match &record.event {
            TraceEvent::NodeCrashed { node } => {
                self.down.insert(*node);
                self.set_down(*node, true, now);
                self.change_machine(*node, now, &MachineState::crash);
            }
            TraceEvent::NodeStarted { boot } if self.down.remove(&boot.node) => {
                self.set_down(boot.node, false, now);
            }
            TraceEvent::CommandApplied { command, .. } => self.command(command, now),
            _ if has_new_ring && memberships.unsettled(&self.down).is_none() => {
                for band in self.all.iter_mut().filter(|it| it.kind == BandKind::Membership) {
                    band.until.get_or_insert(now);
                }
            }
            _ => {}
        }
    }

    fn command(&mut self, command: &Command, now: Time) {
        use MachineFault::{Fill, Free, Pause, Resume, Slow};
        let kind = match command {
            Command::Operation(_)
            | Command::Workload(_)
            | Command::Crash(_)
            | Command::Restart(_)
            | Command::CrashZone(_)
            | Command::RestartZone(_) => return,
            Command::Cut(_)
            | Command::Clog(_)
            | Command::Link(_)
            | Command::Heal
            | Command::HealLinks(_) => {
                self.links.apply(command);
                self.follow_partition(now);
                let fault = FaultName::without_node("link fault");
                let has_more = !self.links.are_only_cut();
                return self.set(BandKind::Network, fault.noun.into(), fault, has_more, now);
            }
            Command::Machine(node, fault @ (Pause | Resume | Slow(_) | Fill | Free)) => {
                return self.change_machine(*node, now, &|it| it.apply(now, *fault));
            }
            Command::Membership { .. } => BandKind::Membership,
            _ => BandKind::Instant,
        };
        let until = (kind == BandKind::Instant).then_some(now);
        let fault = match command {
            Command::Wipe(node) => Some(self.fault_of(*node, "wipe")),
            _ => command.started_fault().map(|_| FaultName::without_node("fault")),
        };
        self.all.push(Band { kind, label: self.label(command), from: now, until, fault });
    }

    /// A command in plain words, or as in a script if it is rare.
    fn label(&self, command: &Command) -> String {
        let name = |node: &NodeId| self.setup.name(*node);
        match command {
            Command::Membership { change, .. } => match change {
                Change::Join(member) => format!("{} joins", name(&member.node)),
                Change::Leave(node) => format!("{} leaves", name(node)),
                Change::Remove(node) => format!("{} removed", name(node)),
                Change::Replace { dead, new } => format!("{} replaces {}", name(new), name(dead)),
                Change::Replicas(n) => format!("N = {n}"),
                Change::Strategy(Strategy::RandomRanges { tokens: 1 }) => "1 token per node".into(),
                Change::Strategy(Strategy::RandomRanges { tokens }) => {
                    format!("{tokens} tokens per node")
                }
                Change::Strategy(Strategy::RandomOwners { partitions, .. }) => {
                    format!("{partitions} partitions, placed by tokens")
                }
                Change::Strategy(Strategy::EqualShares { partitions }) => {
                    format!("{partitions} partitions in equal shares")
                }
            },
            Command::Wipe(node) => format!("{} wiped", name(node)),
            Command::Set(Setting::R(r)) => format!("R = {r}"),
            Command::Set(Setting::W(w)) => format!("W = {w}"),
            Command::Set(setting) => {
                let (spec, value) = setting.describe();
                format!("{}: {value}", spec.label())
            }
            _ => self.setup.print_command(command),
        }
    }

    fn change_machine(&mut self, node: NodeId, now: Time, change: &dyn Fn(&mut MachineState)) {
        let machine = self.machines.entry(node).or_default();
        change(machine);
        let MachineState { paused, slow, full, .. } = *machine;
        self.set_node(node, "paused", "pause", paused, now);
        self.set_node(node, "slow", "slowdown", slow > 1, now);
        self.set_node(node, "disk full", "full disk", full, now);
    }

    fn fault_of(&self, node: NodeId, noun: &'static str) -> FaultName {
        let centre = self.centres.of_endpoint(node.into());
        let centre = centre.map(|centre| CentreName {
            name: centre.zone.to_string(),
            nodes: centre.nodes.iter().map(|member| self.setup.name(*member)).collect(),
        });
        FaultName { noun, node: Some(self.setup.name(node)), centre }
    }

    fn set_down(&mut self, node: NodeId, is_down: bool, now: Time) {
        // A wipe also stops its node, which is not a second fault to name.
        let wipe = Some(self.fault_of(node, "wipe"));
        let is_wiped = self.all.last().is_some_and(|it| it.from == now && it.fault == wipe);
        self.set_node(node, "down", if is_wiped { "wipe" } else { "crash" }, is_down, now);
    }

    fn set_node(&mut self, node: NodeId, state: &str, noun: &'static str, is_on: bool, now: Time) {
        let label = format!("{} {state}", self.setup.name(node));
        self.set(BandKind::Node, label, self.fault_of(node, noun), is_on, now);
    }

    /// Begins, renames or ends the band of a partition. It names data centres only if the partition
    /// has cut off the same ones from its start.
    fn follow_partition(&mut self, now: Time) {
        if self.links.cuts.is_empty() {
            if let Some(index) = self.partition.take() {
                self.all[index].until = Some(now);
            }
            return;
        }
        let plain = Band {
            kind: BandKind::Network,
            label: "partition".into(),
            from: now,
            until: None,
            fault: Some(FaultName::without_node("partition")),
        };
        let named = match self.centres.isolation(&self.links.cuts) {
            Some(Isolation { isolated, from }) => {
                let isolated = english::listed(&isolated);
                let node = Some(format!("{isolated}{from}"));
                let fault = Some(FaultName { noun: "isolation", node, centre: None });
                Band { label: format!("{isolated} cut off{from}"), fault, ..plain.clone() }
            }
            None => plain.clone(),
        };
        match self.partition.map(|index| &mut self.all[index]) {
            Some(band) if band.from == now => *band = named,
            Some(band) if band.label != named.label => *band = Band { from: band.from, ..plain },
            Some(_) => {}
            None => {
                self.partition = Some(self.all.len());
                self.all.push(named);
            }
        }
    }

    /// Begins or ends the band with this label.
    fn set(&mut self, kind: BandKind, label: String, fault: FaultName, is_on: bool, now: Time) {
        match self.all.iter_mut().rfind(|it| it.until.is_none() && it.label == label) {
            None if is_on => {
                self.all.push(Band { kind, label, from: now, until: None, fault: Some(fault) });
            }
            Some(band) if !is_on => band.until = Some(now),
            _ => {}
        }
    }
}
