//! The names of a cluster's data centres and the delays between them. New cluster and "Choose N, R
//! and W" both build their clusters from this description, so that their figures can be compared.

pub mod new_cluster;

use dynamo_core::id::MAX_ZONE_BYTES;
use dynamo_core::{ClientId, Duration, NodeId, Zone};
use dynamo_sim::Setup;
use dynamo_sim::script::{ZoneDelays, zone};

/// With this delay, the timeouts that fit it stay below the simulator's limit of a minute.
pub(crate) const MAX_DELAY: Duration = Duration::seconds(1);

/// Data centres and their distances.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Geography {
    /// Their names, which are different, and valid for a zone.
    pub(crate) names: Vec<String>,
    /// The one-way delay of the pairs that `delays` does not list.
    pub(crate) usual_delay: Duration,
    pub(crate) delays: ZoneDelays,
}

impl Geography {
    /// The name of the data centre of the node or the client with this number. They are dealt out in
    /// turn, so that on an evenly spaced ring all nodes store equal shares of the keys.
    pub(crate) fn name_of(&self, number: u16) -> &str {
        &self.names[usize::from(number - 1) % self.names.len()]
    }

    /// The delay between the nodes with these numbers.
    pub(crate) fn delay_between(&self, one: u16, other: u16) -> Duration {
        self.delays.between(self.name_of(one), self.name_of(other), self.usual_delay)
    }

    /// Each pair of data centres with its delay.
    pub(crate) fn pairs(&self) -> Vec<([&str; 2], Duration)> {
        let mut pairs = Vec::new();
        for (index, one) in self.names.iter().enumerate() {
            for other in &self.names[index + 1..] {
                let delay = self.delays.between(one, other, self.usual_delay);
                pairs.push(([one.as_str(), other.as_str()], delay));
            }
        }
        pairs
    }

    /// The shortest delay between two data centres, or zero if there is only one.
    pub(crate) fn shortest_delay(&self) -> Duration {
        self.pairs().into_iter().map(|(_, delay)| delay).min().unwrap_or(Duration::ZERO)
    }

    /// The longest delay between two data centres, or zero if there is only one.
    pub(crate) fn longest_delay(&self) -> Duration {
        self.pairs().into_iter().map(|(_, delay)| delay).max().unwrap_or(Duration::ZERO)
    }

    /// Puts the nodes of a setup, and so many clients, into the data centres.
    pub(crate) fn place(&self, setup: &mut Setup, clients: u16) {
        let zone_of = |number| Zone::new(self.name_of(number)).unwrap_or_default();
        setup.zones = (1..=setup.nodes).map(|node| (NodeId(node), zone_of(node))).collect();
        setup.client_zones =
            (1..=clients).map(|client| (ClientId(client), zone_of(client))).collect();
        setup.zone_delay = self.usual_delay;
        setup.zone_delays = self.delays.clone();
    }
}

/// Checks the name of a data centre against the rule for zones, and against the names before it.
pub(crate) fn check_name(name: &str, earlier: &[String]) -> Result<(), String> {
    if zone(name).is_none() {
        return Err(format!(
            "Enter a name such as eu-west: a letter from A to Z, then letters, digits, “-” or “_”, \
             with at most {MAX_ZONE_BYTES} characters."
        ));
    }
    if earlier.iter().any(|other| other.eq_ignore_ascii_case(name)) {
        return Err(format!("Two data centres are called {name}. Enter another name."));
    }
    Ok(())
}
