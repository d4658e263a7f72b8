//! The commands of a script. The parser has checked their form; here stands, for each, whether it
//! is possible now and what it does.

use dynamo_core::config::CoordinatorChoice;
use dynamo_core::node::client_routing::Call;
use dynamo_core::node_setting::NodeSetting;
use dynamo_core::{ClientId, Duration, Endpoint, Input, NodeId, Strictness, Zone};

use super::disk::Tear;
use super::triggers::Conditional;
use super::{Actor, QueuedEvent, World, schedule};
use crate::script::{Command, Cut, Setting};
use crate::time::Moment;
use crate::trace::{EventId, QuorumKind, Recorder, Refused, TraceEvent};

impl<A: Actor> World<A> {
    pub(super) fn give_commands(
        &mut self,
        lines: Vec<Conditional>,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        for (index, line) in lines {
            let (after, command) = (line.0.after, line.1.clone());
            if after > Duration::ZERO {
                let at = Moment::at(self.moment.time + after);
                schedule(&mut self.scheduled, (index, at, command));
            } else {
                self.command(index, command, Some(cause), recorder);
            }
        }
    }

    /// Carries out a command, or records why that is not possible.
    pub(super) fn command(
        &mut self,
        line: u32,
        command: Command,
        cause: Option<EventId>,
        recorder: &mut dyn Recorder,
    ) {
        if let Err(why) = self.try_command(line, &command, cause, recorder) {
            self.record(cause, TraceEvent::CommandRefused { line, command, why }, recorder);
        }
    }

    /// Whether a completed command is possible now. An operation is checked when its client takes it.
    fn check(&self, command: &Command) -> Result<(), Refused> {
        match command {
            Command::Operation(_) | Command::Workload(_) | Command::Heal => Ok(()),
            Command::Set(setting) => self.check_setting(*setting),
            Command::Membership { change, via } => self.check_change(change, *via),
            Command::Gossip(node, peer) => {
                self.check_known(*node).and(self.check_known(*peer)).and(self.check_up(*node))
            }
            Command::Repair(node) => self.check_member(*node),
            Command::Crash(node) => self.check_up(*node),
            Command::Restart(node) => self.check_down(*node),
            Command::CrashZone(zone) => self.nodes_of(zone, Self::check_up).map(drop),
            Command::RestartZone(zone) => self.nodes_of(zone, Self::check_down).map(drop),
            Command::Machine(node, fault) => self.check_machine_fault(*node, *fault),
            Command::Wipe(node) => self.check_known(*node),
            Command::Rot(node, key) => self.check_stored(*node, key),
            Command::Misplace(node, key, over) => {
                std::iter::once(key).chain(over).try_for_each(|it| self.check_stored(*node, it))
            }
            Command::Tear(node, _) => self.check_appending(*node),
            Command::Cut(links) | Command::Clog(links) | Command::HealLinks(links) => {
                self.check_links(links)
            }
            Command::Link(link) => self.check_ends(&[link.from, link.to]),
            Command::Message(message, _) => self.check_ends(&[message.from, message.to]),
        }
    }

    /// Checks commands, each with the settings of those before it, and leaves the world as it was.
    pub(crate) fn check_all(&mut self, commands: &[Command]) -> Result<(), Refused> {
        let settings = self.settings.clone();
        let verdict = commands.iter().try_for_each(|command| {
            self.check(&self.completed(command)?)?;
            if let Command::Set(setting) = command {
                self.settings.accept(*setting);
            }
            Ok(())
        });
        self.settings = settings;
        verdict
    }

    /// The check, the record, then the effect, caused by that record.
    fn try_command(
        &mut self,
        line: u32,
        command: &Command,
        cause: Option<EventId>,
        recorder: &mut dyn Recorder,
    ) -> Result<(), Refused> {
        let command = self.completed(command)?;
        let admitted = match &command {
            Command::Operation(operation) => Some(self.check_operation(operation)?),
            other => self.check(other).map(|()| None)?,
        };
        let applied = TraceEvent::CommandApplied { line, command: command.clone() };
        let cause = self.record(cause, applied, recorder);
        match command {
            Command::Operation(operation) => {
                if let Some((held, via)) = admitted {
                    self.start_operation(operation, held, via, cause, recorder);
                }
            }
            Command::Workload(workload) => self.start_workload(line, workload, cause),
            Command::Set(setting) => self.set(setting, cause),
            Command::Membership { change, via } => {
                self.change_members(change, via.ok_or(Refused::NoMemberUp)?, cause, recorder);
            }
            Command::Gossip(node, peer) => self.input(node, cause, Input::GossipWith(peer)),
            Command::Repair(node) => {
                let boots = self.nodes.get(node).map_or(0, |host| host.boots);
                self.handle(QueuedEvent::Repair { node, boots, cause }, recorder);
            }
            Command::Crash(node) => self.crash_with_random_tear(node, cause, recorder),
            Command::Restart(node) => self.start(node, Some(cause), recorder),
            Command::CrashZone(zone) => {
                for node in self.nodes_of(&zone, Self::check_up)? {
                    self.crash_with_random_tear(node, cause, recorder);
                }
            }
            Command::RestartZone(zone) => {
                for node in self.nodes_of(&zone, Self::check_down)? {
                    self.start(node, Some(cause), recorder);
                }
            }
            Command::Machine(node, fault) => self.apply_machine_fault(node, fault, cause, recorder),
            Command::Wipe(node) => self.wipe(node, cause, recorder),
            Command::Rot(node, key) => self.rot(node, &key, cause, recorder),
            Command::Misplace(node, key, over) => {
                self.misplace(node, &key, over.as_ref(), cause, recorder);
            }
            Command::Tear(node, bytes) => self.crash(node, Tear::Bytes(bytes), cause, recorder),
            Command::Cut(_)
            | Command::Clog(_)
            | Command::HealLinks(_)
            | Command::Link(_)
            | Command::Heal => self.change_links(&command),
            Command::Message(message, fault) => {
                self.apply_message_fault(message, fault, cause, recorder);
            }
        }
        Ok(())
    }

    /// Fills in what a command leaves open: the nodes of zones, and which node is told of a change.
    fn completed(&self, command: &Command) -> Result<Command, Refused> {
        let groups = |links: &Cut| match links {
            Cut::Zones(cut) => cut.resolve(|zone| self.endpoints_of(zone)),
            links => Ok(links.clone()),
        };
        Ok(match command {
            Command::Cut(links) => Command::Cut(groups(links)?),
            Command::Clog(links) => Command::Clog(groups(links)?),
            Command::HealLinks(links) => Command::HealLinks(groups(links)?),
            Command::Membership { change, via: None } => {
                Command::Membership { change: change.clone(), via: self.default_via() }
            }
            command => command.clone(),
        })
    }

    /// The nodes and clients of a zone.
    fn endpoints_of(&self, zone: &Zone) -> Result<Vec<Endpoint>, Refused> {
        let nodes = self.nodes_of(zone, |_, _| Ok(()))?.into_iter().map(Endpoint::Node);
        let clients = self.setup.client_zones.iter().filter(|(_, it)| *it == zone);
        Ok(nodes.chain(clients.map(|(client, _)| Endpoint::Client(*client))).collect())
    }

    /// The nodes of a zone that pass a check. If none does, the first node says why.
    fn nodes_of(
        &self,
        zone: &Zone,
        check: fn(&Self, NodeId) -> Result<(), Refused>,
    ) -> Result<Vec<NodeId>, Refused> {
        let zone_of = |node: &NodeId| self.setup.zone(*node).cloned().unwrap_or_default();
        let here: Vec<NodeId> = self.nodes.names().filter(|node| zone_of(node) == *zone).collect();
        let first = *here.first().ok_or_else(|| Refused::NoSuchZone(zone.clone()))?;
        let fit: Vec<NodeId> = here.into_iter().filter(|node| check(self, *node).is_ok()).collect();
        if fit.is_empty() { check(self, first).map(|()| fit) } else { Ok(fit) }
    }

    pub(super) fn check_known(&self, node: NodeId) -> Result<(), Refused> {
        if self.nodes.has(node) { Ok(()) } else { Err(Refused::NoSuchNode(node)) }
    }

    pub(super) fn check_up(&self, node: NodeId) -> Result<(), Refused> {
        self.check_known(node)?;
        if self.is_up(node) { Ok(()) } else { Err(Refused::AlreadyDown(node)) }
    }

    fn check_down(&self, node: NodeId) -> Result<(), Refused> {
        self.check_known(node)?;
        if self.is_up(node) { Err(Refused::AlreadyUp(node)) } else { Ok(()) }
    }

    fn check_ends(&self, ends: &[Endpoint]) -> Result<(), Refused> {
        ends.iter().try_for_each(|end| match end {
            Endpoint::Node(node) => self.check_known(*node),
            Endpoint::Client(_) => Ok(()),
        })
    }

    fn check_links(&self, links: &Cut) -> Result<(), Refused> {
        let groups: Vec<&Vec<Endpoint>> = match links {
            Cut::Groups(groups) => groups.iter().collect(),
            Cut::OneWay(from, to) => Vec::from([from, to]),
            Cut::Zones(_) => Vec::new(),
        };
        for (index, group) in groups.iter().enumerate() {
            self.check_ends(group)?;
            for endpoint in group.iter() {
                if groups[..index].iter().any(|other| other.contains(endpoint)) {
                    return Err(Refused::InTwoGroups(*endpoint));
                }
            }
        }
        Ok(())
    }

    fn change_links(&mut self, command: &Command) {
        self.network.links.apply(command);
        self.release_clogged();
    }

    pub(super) fn check_mode(&self, mode: Strictness, n: u8) -> Result<(), Refused> {
        match mode {
            Strictness::Local if self.setup.zones.is_empty() => Err(Refused::NoZones),
            _ => QuorumKind::Primaries.check(mode.primaries(1), n),
        }
    }

    fn check_setting(&self, setting: Setting) -> Result<(), Refused> {
        let n = self.largest_quorum();
        match setting {
            Setting::R(r) => QuorumKind::Read.check(r, n),
            Setting::W(w) => QuorumKind::Write.check(w, n),
            Setting::Mode(mode) => self.check_mode(mode, n),
            Setting::NodeSetting(NodeSetting::Coordinator(CoordinatorChoice::Asked))
                if !self.config.hinted_handoff =>
            {
                Err(Refused::NeedsHints)
            }
            _ => Ok(()),
        }
    }

    /// Processes that run are told of a configuration value; later ones start with it.
    fn set(&mut self, setting: Setting, cause: EventId) {
        self.settings.accept(setting);
        self.setup = self.settings.over(&self.setup);
        let Setting::NodeSetting(node_setting) = setting else { return };
        self.config = self.settings.config.clone();
        let nodes: Vec<NodeId> = self.nodes.names().collect();
        for node in nodes {
            self.input(node, cause, Input::Turned(node_setting));
        }
        let clients: Vec<ClientId> = self.libraries.keys().copied().collect();
        for client in clients {
            self.call_library(client, Call::Turned(node_setting), cause);
        }
    }
}
