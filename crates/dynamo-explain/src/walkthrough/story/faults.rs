//! The steps of a story that are no request: faults, their ends, and what the cluster does by itself.

use dynamo_analysis::condition::refuses_writes;
use dynamo_analysis::writes::{EndedWrite, Fate};
use dynamo_check::audit::Flag;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Endpoint, NodeId, RequestId};
use dynamo_sim::script::{Cut, FaultKind};
use dynamo_sim::trace::{Access, EventId};
use dynamo_sim::{Command, TraceEvent, View, english};

use super::plot::{Event, Kind};
use super::{Author, holders};
use crate::phrases::{FaultWords, MACHINE_TITLE};
use crate::walkthrough::{WhyLine, WhyStep};

/// The list of events has the rest.
const MOST_LINES: usize = 3;

impl Author<'_> {
    pub(super) fn fault(&self, event: &Event) -> Option<WhyStep> {
        let view = &self.run.view_at(self.moment(event.last()));
        let mut nodes = self.nodes_of(event);
        if event.kind == Kind::Restart {
            // A node may have crashed again, without being a cause.
            nodes.retain(|node| is_up(view, *node));
            nodes.first()?;
        }
        let mut step = self.step(self.title(event, &nodes), event.last());
        step.lines = match event.kind {
            Kind::Crash => self.crash(event, &nodes, view),
            Kind::Restart => Vec::from_iter(self.contents(&nodes, view, ["has", "have"])),
            Kind::Heal => Vec::new(),
            Kind::Handoff(put) => vec![WhyLine::of("It deletes its {}", &[self.clocks(&[put])])],
            Kind::Collection { value, .. } => self.collection(value, view),
            Kind::Revival(value) => vec![self.transfers(event, value)],
            _ => {
                let mut lines = shortened(self.sentences(&event.records));
                lines.extend(event.records.iter().filter_map(|id| self.refused_write(*id)));
                lines
            }
        };
        // The run's own caption may be about more nodes, or about what happened before.
        if !nodes.is_empty() {
            step.picture.caption = Some(format!("{}.", step.title));
        }
        Some(step)
    }

    /// The nodes that an event strikes, or that act in it.
    fn nodes_of(&self, event: &Event) -> Vec<NodeId> {
        let nodes = event.records.iter().filter_map(|id| match self.event(*id)? {
            TraceEvent::NodeCrashed { node }
            | TraceEvent::DiskChanged { node, .. }
            | TraceEvent::DiskCompleted { node, .. }
            | TraceEvent::Noted { node, .. } => Some(*node),
            TraceEvent::NodeStarted { boot } => Some(boot.node),
            _ => None,
        });
        let mut nodes: Vec<_> = nodes.collect();
        nodes.sort_unstable();
        nodes.dedup();
        nodes
    }

    fn title(&self, event: &Event, nodes: &[NodeId]) -> String {
        let they = |singular: &str, plural: &str| {
            format!("{} {}", self.names(nodes), english::form(nodes.len(), singular, plural))
        };
        match event.kind {
            Kind::Crash => they("crashes", "crash"),
            Kind::Restart => they("restarts", "restart"),
            Kind::Disk => they("loses data", "lose data"),
            Kind::Append => they("completes a write", "complete their writes"),
            Kind::Handoff(_) => they("hands off its hint", "hand off their hints"),
            Kind::Collection { delete, .. } => {
                format!("{} {}", they("collects", "collect"), self.name(delete))
            }
            Kind::Revival(value) => {
                format!("{} brings {} back", self.mechanism(event.records[0]), self.name(value))
            }
            Kind::Partition => {
                let cut = self.one_way_cut(event);
                FaultWords::of(FaultKind::Partition, cut).title.one.into()
            }
            Kind::Heal => "The network heals".into(),
            Kind::Membership => "The ring changes".into(),
            Kind::Setting => "A setting changes".into(),
            Kind::Fault(title) => title.for_count(event.records.len()).into(),
            Kind::Put(_) | Kind::Get(_) => MACHINE_TITLE.one.into(),
        }
    }

    fn crash(&self, event: &Event, nodes: &[NodeId], view: &View) -> Vec<WhyLine> {
        let mut lines = Vec::from_iter(self.contents(nodes, view, ["keeps", "keep"]));
        let buffers = event.records.iter().filter_map(|id| match self.event(*id)? {
            TraceEvent::DiskChanged { node, .. } => Some(*node),
            _ => None,
        });
        match &Vec::from_iter(buffers)[..] {
            [] => {}
            nodes => {
                lines.push(WhyLine::text(&format!("{} had unflushed writes", self.names(nodes))))
            }
        }
        if let (Some(flag), Some(chips)) = (self.flag, &self.chips) {
            let copies = holders(view, &flag.key, flag.write);
            // The reader must have been told of each of those crashes.
            let is_out_of_reach = |node: NodeId| !is_up(view, node) && self.names_crash_of(node);
            if !copies.is_empty() && copies.iter().all(|(node, _)| is_out_of_reach(*node)) {
                let version = chips.versions(&[flag.write]);
                lines.push(WhyLine::of("Every copy of {} is out of reach", &[version]));
            }
        }
        if event.records.iter().any(|id| self.diagnosis.possible.contains(id)) {
            lines.push(WhyLine::text(
                "This may be a cause. The run is too long for a replay to confirm it",
            ));
        }
        lines
    }

    /// The replicas that had a missed write and were down, if no step tells their crash. A replay
    /// without it has the same result, but the reader will wonder why they did not reply.
    pub(super) fn silent_holders(&self, flag: &Flag) -> Option<WhyLine> {
        let mut nodes = Vec::new();
        for (node, hint_owner) in holders(self.view, &flag.key, flag.write) {
            if hint_owner.is_none() && !is_up(self.view, node) && !self.names_crash_of(node) {
                nodes.push(node);
            }
        }
        if nodes.is_empty() {
            return None;
        }
        let was = english::form(nodes.len(), "was", "were");
        let version = self.name(flag.write);
        Some(WhyLine::text(&format!("{} also had {version}, but {was} down", self.names(&nodes))))
    }

    fn names_crash_of(&self, node: NodeId) -> bool {
        let crash = TraceEvent::NodeCrashed { node };
        self.diagnosis.faults.iter().any(|id| self.event(*id) == Some(&crash))
    }

    /// A command of a partition, if all of them block only one direction.
    fn one_way_cut(&self, event: &Event) -> Option<&Command> {
        let mut last = None;
        for id in &event.records {
            let TraceEvent::CommandApplied { command, .. } = self.event(*id)? else { return None };
            let Command::Cut(Cut::OneWay(..)) = command else { return None };
            last = Some(command);
        }
        last
    }

    /// What some nodes store of the key. `verbs` are for one node and for several.
    fn contents(&self, nodes: &[NodeId], view: &View, verbs: [&str; 2]) -> Option<WhyLine> {
        let mut holders = nodes.to_vec();
        holders.retain(|node| !self.held(view, *node).is_empty());
        let subject = match holders.len() {
            0 => return None,
            count if count < nodes.len() => self.names(&holders),
            1 => "It".into(),
            _ => "They".into(),
        };
        let verb = verbs[usize::from(holders.len() > 1)];
        let puts = Vec::from_iter(holders.iter().flat_map(|node| self.held(view, *node)));
        Some(WhyLine::of(&format!("{subject} {verb} {{}}"), &[self.clocks(&puts)]))
    }

    fn collection(&self, value: RequestId, view: &View) -> Vec<WhyLine> {
        let mut nodes = WhyLine::default();
        for (node, owner) in self.flag.iter().flat_map(|flag| holders(view, &flag.key, value)) {
            nodes.push(self.node(node, owner, if is_up(view, node) { "" } else { " down" }));
        }
        let template = match nodes.is_empty() {
            true => "Now nothing supersedes {}",
            false => "{} is still on {}",
        };
        vec![WhyLine::of(template, &[self.clocks(&[value]), nodes])]
    }

    /// If a record makes a disk refuse writes: the first that failed to bring it the missed version.
    fn refused_write(&self, id: EventId) -> Option<WhyLine> {
        let TraceEvent::CommandApplied { command, .. } = self.event(id)? else { return None };
        if !command.started_fault().is_some_and(refuses_writes) {
            return None;
        }
        let node = command.faulty_node()?;
        let flag = self.flag?;
        let is_refused = |later: &EventId| {
            EndedWrite::ended_by(self.run.trace(), *later).is_some_and(|write| {
                let has_version = write.versions.dot_of(flag.write).is_some();
                write.to == node && write.fate == Fate::DiskFull && has_version
            })
        };
        let refused = (id.0..flag.event.0).map(EventId).find(is_refused)?;
        let mechanism = WhyLine::text(self.mechanism(refused));
        let parts = [mechanism, self.clocks(&[flag.write]), self.node(node, None, "")];
        Some(WhyLine::of("{} then cannot store {} on {}", &parts))
    }

    /// What has sent the write that a record ends.
    fn mechanism(&self, record: EventId) -> &'static str {
        let is_get = |request: &RequestId| {
            let started = self.view.requests.get(request).map(|request| &request.started);
            started.is_some_and(|started| matches!(started.access, Access::Get { .. }))
        };
        match EndedWrite::ended_by(self.run.trace(), record).map(|write| write.subject) {
            Some(Subject::Request(request)) if is_get(&request) => "Read repair",
            Some(Subject::Task(task)) => match task.kind {
                TaskKind::Repair { .. } => "Anti-entropy",
                TaskKind::Handoff { .. } => "Hinted handoff",
                _ => "A transfer",
            },
            _ => "A write",
        }
    }

    /// A version, and its way from node to node.
    fn transfers(&self, event: &Event, value: RequestId) -> WhyLine {
        let mut line = self.clocks(&[value]);
        let writes =
            event.records.iter().filter_map(|id| EndedWrite::ended_by(self.run.trace(), *id));
        for (index, write) in writes.enumerate() {
            let sender = match write.from {
                Endpoint::Node(node) => self.node(node, None, ""),
                client => WhyLine::text(&client.to_string()),
            };
            let template = if index == 0 { " {} → {}" } else { ", {} → {}" };
            line.add(template, &[sender, self.node(write.to, None, "")]);
        }
        line
    }
}

fn shortened(mut faults: Vec<WhyLine>) -> Vec<WhyLine> {
    if faults.len() > MOST_LINES {
        let rest = faults.split_off(MOST_LINES - 1);
        faults.push(WhyLine::text(&format!("{} more faults follow", rest.len())));
    }
    faults
}

fn is_up(view: &View, node: NodeId) -> bool {
    view.nodes.get(&node).is_some_and(|node| node.is_up())
}
