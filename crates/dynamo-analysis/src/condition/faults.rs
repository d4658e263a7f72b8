//! The faults that are in effect, and the commands that end them.

use dynamo_core::NodeId;
use dynamo_sim::machine::{Drift, MachineFault};
use dynamo_sim::script::LinkCommand;
use dynamo_sim::view::NodeView;
use dynamo_sim::{Command, Script, View, reach};

use super::members::has_departed;

/// A fault that a node can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeFault {
    /// It has no process.
    Down,
    /// Its process stands still.
    Paused,
    /// Its disk refuses writes.
    Full,
    /// It takes longer for everything.
    Slow,
    /// Its clock is wrong.
    Skewed,
}

impl NodeFault {
    /// All of them, the most serious first.
    pub const ALL: [Self; 5] = [Self::Down, Self::Paused, Self::Full, Self::Slow, Self::Skewed];

    /// Whether a machine has it, in the cluster or not.
    pub fn is_on(self, state: &NodeView) -> bool {
        match self {
            NodeFault::Down => !state.is_up(),
            NodeFault::Paused => state.machine.paused,
            NodeFault::Full => state.machine.full,
            NodeFault::Slow => state.machine.slow > 1,
            NodeFault::Skewed => !state.machine.clock.is_right(),
        }
    }

    /// Whether a node has it. One that has departed and is down has no fault.
    pub fn affects(self, view: &View, node: NodeId) -> bool {
        let Some(state) = view.nodes.get(&node) else { return false };
        self.is_on(state) && (state.is_up() || !has_departed(view, node))
    }

    /// The nodes that it affects.
    pub fn nodes(self, view: &View) -> Vec<NodeId> {
        view.nodes.keys().copied().filter(|node| self.affects(view, *node)).collect()
    }

    /// The command that ends it.
    pub fn end(self, node: NodeId) -> Command {
        let fault = match self {
            NodeFault::Down => return Command::Restart(node),
            NodeFault::Paused => MachineFault::Resume,
            NodeFault::Full => MachineFault::Free,
            NodeFault::Slow => MachineFault::Slow(1),
            NodeFault::Skewed => MachineFault::Clock(Drift::default()),
        };
        Command::Machine(node, fault)
    }
}

/// Why one node cannot have another store something.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StorageObstacle {
    /// The receiver is down.
    Down,
    /// It is paused.
    Paused,
    /// A link between them is cut or held.
    Unreachable,
    /// Its disk is full.
    Full,
}

impl StorageObstacle {
    /// The first that a write would meet. The sender may be the receiver.
    pub fn between(view: &View, from: NodeId, to: NodeId) -> Option<StorageObstacle> {
        let state = view.nodes.get(&to)?;
        if NodeFault::Down.is_on(state) {
            Some(StorageObstacle::Down)
        } else if NodeFault::Paused.is_on(state) {
            Some(StorageObstacle::Paused)
        } else if from != to && !reach::are_linked(&view.links, from.into(), to.into()) {
            Some(StorageObstacle::Unreachable)
        } else {
            NodeFault::Full.is_on(state).then_some(StorageObstacle::Full)
        }
    }

    /// What is said of the receiver: `is down`.
    pub fn predicate(self) -> &'static str {
        match self {
            StorageObstacle::Down => "is down",
            StorageObstacle::Paused => "is paused",
            StorageObstacle::Unreachable => "is unreachable",
            StorageObstacle::Full => "has a full disk",
        }
    }
}

/// Whether a node of the ring or a link is out of service.
pub(crate) fn has_outage(view: &View) -> bool {
    let mut members = view.ring.members().iter().map(|member| member.node);
    !reach::are_all_open(&view.links)
        || members.any(|node| StorageObstacle::between(view, node, node).is_some())
}

/// For each link that a script has degraded, the command that restores it.
pub fn link_resets(script: &Script, view: &View) -> Vec<LinkCommand> {
    let mut resets = Vec::new();
    for line in &script.lines {
        let Command::Link(LinkCommand { from, to, .. }) = line.command else { continue };
        let reset = LinkCommand::usual(from, to);
        if view.links.rule(from, to).is_some() && !resets.contains(&reset) {
            resets.push(reset);
        }
    }
    resets
}
