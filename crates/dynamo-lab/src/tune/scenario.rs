//! The kinds of failure. A guarantee for one of them holds whichever nodes fail.

use strum::IntoStaticStr;

use super::Inputs;

/// A kind of failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Scenario {
    /// Nothing fails.
    None,
    /// A node is down.
    OneDown,
    /// Two nodes are down.
    TwoDown,
    /// A data centre, or else a minority of the nodes, is cut off with its clients.
    Partition,
    /// The nodes of a data centre are destroyed, and its clients fail over.
    DataCentreLost,
    /// A node restarts after it has missed writes.
    Returning,
    /// A node loses its disk, and restarts.
    LostDisk,
    /// A node is slow.
    Slow,
}

impl Scenario {
    /// The failures that a user can require a configuration to survive.
    pub const CHOICES: [Scenario; 5] = [
        Scenario::None,
        Scenario::OneDown,
        Scenario::TwoDown,
        Scenario::Partition,
        Scenario::DataCentreLost,
    ];

    /// The failure's name in links and options.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The failure's label in the list of choices.
    pub fn choice_label(self) -> &'static str {
        match self {
            Scenario::None => "None",
            Scenario::OneDown => "One node down",
            Scenario::TwoDown => "Two nodes down",
            Scenario::Partition => "Network partition",
            Scenario::DataCentreLost => "Data centre lost",
            Scenario::Returning => "Node down and back",
            Scenario::LostDisk => "Lost disk",
            Scenario::Slow => "Slow node",
        }
    }

    /// The failure as the end of a sentence.
    pub(super) fn circumstance(self) -> &'static str {
        match self {
            Scenario::TwoDown => "with two nodes down",
            Scenario::Partition => "in a partition",
            Scenario::DataCentreLost => "with a data centre lost",
            Scenario::None => "while healthy",
            Scenario::Slow => "with a slow node",
            Scenario::LostDisk => "after a lost disk",
            Scenario::OneDown | Scenario::Returning => "with one node down",
        }
    }

    /// The nodes that a cluster needs, so that one is left.
    pub(super) fn least_nodes(self) -> u16 {
        match self {
            Scenario::None => 1,
            Scenario::TwoDown => 3,
            _ => 2,
        }
    }
}

impl Inputs {
    /// Whether anything is left of the cluster after this failure.
    pub(super) fn allows(&self, scenario: Scenario) -> bool {
        self.nodes >= scenario.least_nodes()
            && (scenario != Scenario::DataCentreLost || self.data_centres > 1)
    }

    /// The failures by which configurations are compared.
    pub(super) fn failures(&self) -> impl Iterator<Item = Scenario> {
        use Scenario::{DataCentreLost, LostDisk, Partition, Returning, Slow, TwoDown};
        let all = [Scenario::None, Returning, LostDisk, Slow, TwoDown, Partition, DataCentreLost];
        all.into_iter().filter(|it| self.allows(*it))
    }
}
