//! What a configuration guarantees, by quorum arithmetic alone. Each answer holds for every key and
//! for any choice of the failed nodes.

use dynamo_core::Strictness::{Local, Sloppy};

use super::{Configuration, Inputs, Scenario};
use crate::quorums::Quorums;

/// Something that must hold. Of two that conflict, the safe choice keeps the later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requirement {
    /// Requests meet the latency target.
    Target,
    /// Requests succeed under the chosen failure.
    Failure,
    /// Requests succeed with one node down.
    Available,
    /// Reads see acknowledged writes from every data centre.
    FreshEverywhere,
    /// Reads see acknowledged writes from their own data centre.
    Fresh,
    /// An acknowledged write survives one lost disk.
    Durable,
}

impl Requirement {
    /// Each with its name in links, options and CSV. The user can choose from the first four.
    pub const ALL: [(Requirement, &str); 6] = [
        (Requirement::Fresh, "fresh"),
        (Requirement::FreshEverywhere, "fresh-everywhere"),
        (Requirement::Durable, "durable"),
        (Requirement::Available, "available"),
        (Requirement::Failure, "failure"),
        (Requirement::Target, "target"),
    ];
}

/// A set of requirements.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Requirements(pub(super) u8);

impl Requirements {
    /// Whether it contains this one.
    pub fn has(self, requirement: Requirement) -> bool {
        self.0 >> requirement as u8 & 1 == 1
    }

    /// The set with or without this one.
    #[must_use]
    pub fn with(self, requirement: Requirement, is_in: bool) -> Self {
        Requirements(self.0 & !(1 << requirement as u8) | u8::from(is_in) << requirement as u8)
    }

    /// Whether it contains none.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Their names, with this separator.
    pub fn names(self, separator: &str) -> String {
        let members = Requirement::ALL.iter().filter(|it| self.has(it.0));
        members.map(|it| it.1).collect::<Vec<_>>().join(separator)
    }
}

/// What can go wrong under a failure.
#[derive(Clone, Copy, Debug)]
pub(super) struct Harms {
    pub loses: bool,
    pub fails: bool,
    pub is_stale: bool,
}

impl Configuration {
    /// The replicas whose responses count toward a quorum.
    pub(super) fn counted(self, inputs: &Inputs) -> u8 {
        if self.mode == Local { self.n / inputs.data_centres as u8 } else { self.n }
    }

    /// A sloppy quorum can be made up of any nodes.
    fn quorums(self, inputs: &Inputs) -> Quorums {
        let spare = (inputs.nodes as u8).saturating_sub(self.n);
        let fallbacks = if self.mode == Sloppy { spare } else { 0 };
        Quorums { n: self.counted(inputs), r: self.r, w: self.w, fallbacks }
    }

    /// Whether each read quorum overlaps each write quorum; for a local one, in its data centre.
    pub(super) fn overlaps(self, inputs: &Inputs) -> bool {
        self.quorums(inputs).overlap() > 0
    }

    /// `dynamo check` warns about local quorums that need not overlap.
    pub(super) fn is_advisable(self, inputs: &Inputs) -> bool {
        self.mode != Local || self.overlaps(inputs)
    }

    /// Whether a quorum of this size can have to wait for another data centre.
    pub(super) fn crosses_wan(self, quorum: u8, inputs: &Inputs) -> bool {
        self.mode != Local && quorum > self.n / inputs.data_centres as u8
    }

    /// Whether some client can reach no replica of some key. A sloppy quorum of empty fallbacks
    /// then responds "not found".
    pub(super) fn hides_keys(self, scenario: Scenario, inputs: &Inputs) -> bool {
        let unreachable = match scenario {
            Scenario::OneDown | Scenario::Returning | Scenario::LostDisk => 1,
            // A second replica is in another data centre.
            Scenario::DataCentreLost => 1,
            Scenario::TwoDown => 2,
            Scenario::Partition if inputs.data_centres > 1 => inputs.data_centres - 1,
            Scenario::Partition => inputs.nodes.div_ceil(2),
            _ => 0,
        };
        self.mode == Sloppy && u16::from(self.n) <= unreachable
    }

    pub(super) fn harms(self, scenario: Scenario, inputs: &Inputs) -> Harms {
        let (nodes, centres) = (inputs.nodes as u8, inputs.data_centres as u8);
        let (quorums, is_local) = (self.quorums(inputs), self.mode == Local);
        let candidates = quorums.candidates();
        let in_one_centre = if is_local { quorums.n } else { candidates.div_ceil(centres) };
        let reachable = match scenario {
            Scenario::None => candidates,
            Scenario::Partition | Scenario::DataCentreLost if is_local => candidates,
            Scenario::Partition if centres > 1 => candidates / centres,
            Scenario::Partition => candidates.saturating_sub(nodes.div_ceil(2)),
            Scenario::DataCentreLost => candidates - in_one_centre,
            Scenario::TwoDown => candidates.saturating_sub(2),
            _ => candidates - 1,
        };
        let spans_centres = matches!(scenario, Scenario::Partition | Scenario::DataCentreLost)
            || inputs.requires(Requirement::FreshEverywhere);
        Harms {
            loses: scenario == Scenario::LostDisk && quorums.disks_to_lose() == 1
                || scenario == Scenario::DataCentreLost && quorums.disks_to_lose() <= in_one_centre,
            // No usual N reaches both sides of a large partition, so the advice only warns of that.
            fails: candidates - reachable >= quorums.nodes_to_block(self.r.max(self.w))
                || scenario != Scenario::Partition && self.hides_keys(scenario, inputs),
            is_stale: !self.overlaps(inputs)
                || is_local && spans_centres
                // The emptied node can be the only one that two quorums share.
                || scenario == Scenario::LostDisk && quorums.overlap() == 1,
        }
    }

    /// How many combinations of a failure and a harm are possible.
    pub(super) fn risk(self, inputs: &Inputs) -> u8 {
        let count = |it: Harms| u8::from(it.loses) + u8::from(it.fails) + u8::from(it.is_stale);
        inputs.failures().map(|it| count(self.harms(it, inputs))).sum()
    }

    /// The stated requirements that it does not guarantee. The target needs a simulation.
    pub(super) fn unmet(self, inputs: &Inputs) -> Requirements {
        let mut unmet = Requirements::default();
        for (requirement, is_broken) in [
            (Requirement::Fresh, !self.overlaps(inputs)),
            (Requirement::FreshEverywhere, !self.overlaps(inputs) || self.mode == Local),
            (Requirement::Durable, self.quorums(inputs).disks_to_lose() == 1),
            (Requirement::Available, self.harms(Scenario::OneDown, inputs).fails),
            (Requirement::Failure, self.harms(inputs.scenario, inputs).fails),
        ] {
            unmet = unmet.with(requirement, is_broken && inputs.requires(requirement));
        }
        unmet
    }
}
