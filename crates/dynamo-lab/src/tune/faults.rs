//! The rows of the table. Each is one fault of named nodes, the same for every configuration.
//!
//! Node i and client i are in the same data centre, and neighbours are in different ones.

use dynamo_core::{ClientId, NodeId, Strictness};
use dynamo_sim::english;
use strum::VariantArray;

use super::{Configuration, Heading, Inputs, Scenario};

/// How many times as long a slow node takes.
pub(super) const SLOWDOWN: u8 = 5;

/// A row of the table, from top to bottom.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum NamedFault {
    /// Nothing fails.
    Healthy,
    /// The last node is down.
    NodeDown,
    /// The last node has just restarted, and has missed writes.
    NodeBack,
    /// The last node is slow.
    SlowNode,
    /// The last two nodes of one data centre are down.
    TwoOfOneCentre,
    /// The last two nodes are down.
    TwoNeighbours,
    /// The last node restarts without its disk, which it lost just after acknowledging a write.
    LostDisk,
    /// The last data centre, or else a minority of the nodes, is cut off with its clients.
    Partition,
    /// The nodes of the last data centre are destroyed, and its clients fail over.
    CentreLost,
}

/// Clients whose requests are also counted on their own.
#[derive(Clone, Debug)]
pub(super) struct ClientGroup {
    /// A data centre, or a side of a partition.
    pub name: String,
    /// The word before the name that says where something happens.
    pub preposition: &'static str,
    pub clients: Vec<ClientId>,
}

impl NamedFault {
    /// The kind of failure that this fault is a case of.
    pub(super) fn kind(self) -> Scenario {
        match self {
            NamedFault::Healthy => Scenario::None,
            NamedFault::NodeDown => Scenario::OneDown,
            NamedFault::NodeBack => Scenario::Returning,
            NamedFault::SlowNode => Scenario::Slow,
            NamedFault::TwoOfOneCentre | NamedFault::TwoNeighbours => Scenario::TwoDown,
            NamedFault::LostDisk => Scenario::LostDisk,
            NamedFault::Partition => Scenario::Partition,
            NamedFault::CentreLost => Scenario::DataCentreLost,
        }
    }

    /// The failure whose guarantees apply to this fault. Two nodes that cannot both count toward a
    /// quorum do no more harm than one.
    pub(super) fn effect_on(self, configuration: Configuration, inputs: &Inputs) -> Scenario {
        match self {
            NamedFault::TwoOfOneCentre if configuration.n <= inputs.data_centres() => {
                Scenario::OneDown
            }
            NamedFault::TwoNeighbours if configuration.mode == Strictness::Local => {
                Scenario::OneDown
            }
            _ => self.kind(),
        }
    }

    /// The nodes that the fault strikes.
    pub(super) fn nodes(self, inputs: &Inputs) -> Vec<NodeId> {
        let Inputs { nodes, data_centres, .. } = *inputs;
        let is_struck = |node: &u16| match self {
            NamedFault::Healthy => false,
            NamedFault::TwoOfOneCentre => *node == nodes || node + data_centres == nodes,
            NamedFault::TwoNeighbours => node + 1 >= nodes,
            NamedFault::Partition if data_centres == 1 => *node > nodes.div_ceil(2),
            NamedFault::Partition | NamedFault::CentreLost => node.is_multiple_of(data_centres),
            _ => *node == nodes,
        };
        (1..=nodes).filter(is_struck).map(NodeId).collect()
    }

    /// The clients by their data centres, or else by their sides of a partition. Those that are cut
    /// off or have lost their data centre come last. Empty if all clients are in one place.
    pub(super) fn groups(self, inputs: &Inputs) -> Vec<ClientGroup> {
        let clients = || (1..=inputs.nodes).map(ClientId);
        if inputs.data_centres > 1 {
            let geography = inputs.geography();
            let group = |name: &String| ClientGroup {
                name: name.clone(),
                preposition: "in",
                clients: clients().filter(|client| geography.name_of(client.0) == name).collect(),
            };
            return geography.names.iter().map(group).collect();
        }
        if self != NamedFault::Partition {
            return Vec::new();
        }
        let struck = self.nodes(inputs);
        let (cut_off, others) = clients().partition(|client| struck.contains(&NodeId(client.0)));
        let side =
            |name: &str, clients| ClientGroup { name: name.into(), preposition: "on", clients };
        vec![side("the other side", others), side("the cut-off side", cut_off)]
    }

    /// The names of the isolated clients and of the others, if this fault has two such sides.
    pub(super) fn sides(self, inputs: &Inputs) -> Option<[&'static str; 2]> {
        let isolated = match self {
            NamedFault::CentreLost => "Failed-over clients",
            NamedFault::Partition if inputs.data_centres > 1 => "Cut-off data centre",
            NamedFault::Partition => "Cut-off clients",
            _ => return None,
        };
        Some([isolated, "Other clients"])
    }

    /// What happens, and to which nodes.
    pub(super) fn heading(self, inputs: &Inputs) -> Heading {
        let geography = inputs.geography();
        let has_centres = inputs.data_centres > 1;
        let last_centre = geography.name_of(inputs.data_centres);
        let struck = self.nodes(inputs);
        let located = |node: &NodeId| match has_centres {
            true => format!("{node} in {}", geography.name_of(node.0)),
            false => node.to_string(),
        };
        let nodes = match &struck[..] {
            [first, last] if self == NamedFault::TwoOfOneCentre => {
                format!("{first} and {}", located(last))
            }
            [first, _, .., last] => format!("{first} to {last}"),
            few => english::listed(&few.iter().map(located).collect::<Vec<_>>()),
        };
        let (name, note) = match self {
            NamedFault::Healthy => ("Healthy", String::new()),
            NamedFault::NodeDown => ("A node is down", nodes),
            NamedFault::NodeBack => ("A node is back", format!("{nodes}, after missing writes")),
            NamedFault::SlowNode => {
                ("A node is slow", format!("{nodes}, {SLOWDOWN} times as slow"))
            }
            NamedFault::TwoOfOneCentre | NamedFault::TwoNeighbours => ("Two nodes are down", nodes),
            NamedFault::LostDisk => ("A disk is lost", format!("{nodes}, just after a write")),
            NamedFault::Partition if has_centres => {
                ("A data centre is cut off", last_centre.into())
            }
            NamedFault::Partition => ("The network is split", format!("{nodes} cut off")),
            NamedFault::CentreLost => {
                ("A data centre is lost", format!("{last_centre}; its clients fail over"))
            }
        };
        Heading { name: name.into(), note }
    }
}

impl Inputs {
    /// The faults that this cluster can have.
    pub(super) fn faults(&self) -> impl Iterator<Item = NamedFault> {
        let has_pair_in_centre = self.data_centres > 1 && self.nodes > self.data_centres;
        NamedFault::VARIANTS.iter().copied().filter(move |fault| {
            self.allows(fault.kind())
                && (*fault != NamedFault::TwoOfOneCentre || has_pair_in_centre)
        })
    }

    /// The case of the chosen failure that is worst for a configuration. Its trial decides whether
    /// the configuration meets the target.
    pub(super) fn deciding_fault(&self, configuration: Configuration) -> NamedFault {
        // Clients fail over if a data centre has no third node, so its quorum is not missed.
        let suffers_in_one_centre =
            configuration.mode == Strictness::Local && self.nodes > 2 * self.data_centres;
        match self.scenario {
            Scenario::None => NamedFault::Healthy,
            Scenario::OneDown => NamedFault::NodeDown,
            Scenario::Returning => NamedFault::NodeBack,
            Scenario::Slow => NamedFault::SlowNode,
            Scenario::TwoDown if suffers_in_one_centre => NamedFault::TwoOfOneCentre,
            Scenario::TwoDown => NamedFault::TwoNeighbours,
            Scenario::LostDisk => NamedFault::LostDisk,
            Scenario::Partition => NamedFault::Partition,
            Scenario::DataCentreLost => NamedFault::CentreLost,
        }
    }
}
