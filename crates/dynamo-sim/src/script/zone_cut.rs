//! A partition whose sides name zones: `zone west from zone north n1`.

use std::fmt;

use dynamo_core::{Endpoint, Zone};
use serde::{Deserialize, Serialize};

use super::command::Cut;

/// A member of one side of a partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SideMember {
    /// A node or a client.
    Endpoint(Endpoint),
    /// The nodes and clients that a zone has when the command runs.
    Zone(Zone),
}

/// A partition that names at least one zone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZoneCut {
    /// Two or more sides.
    pub sides: Vec<Vec<SideMember>>,
    /// Whether only the messages from the first of two sides to the second stop.
    pub is_one_way: bool,
}

impl ZoneCut {
    /// Separates each of these zones from the others.
    pub fn between(zones: Vec<Zone>) -> ZoneCut {
        let sides = zones.into_iter().map(|zone| vec![SideMember::Zone(zone)]).collect();
        ZoneCut { sides, is_one_way: false }
    }

    /// The zones that it names.
    pub fn zones(&self) -> impl Iterator<Item = &Zone> {
        self.sides.iter().flatten().filter_map(|member| match member {
            SideMember::Zone(zone) => Some(zone),
            SideMember::Endpoint(_) => None,
        })
    }

    /// The nodes and clients that it names one by one.
    pub fn endpoints(&self) -> impl Iterator<Item = Endpoint> {
        self.sides.iter().flatten().filter_map(|member| match member {
            SideMember::Endpoint(endpoint) => Some(*endpoint),
            SideMember::Zone(_) => None,
        })
    }

    /// This partition with each zone replaced by its nodes and clients.
    pub(crate) fn resolve<E>(
        &self,
        endpoints_of: impl Fn(&Zone) -> Result<Vec<Endpoint>, E>,
    ) -> Result<Cut, E> {
        let mut groups = Vec::new();
        for side in &self.sides {
            let mut group = Vec::new();
            for member in side {
                match member {
                    SideMember::Endpoint(endpoint) => group.push(*endpoint),
                    SideMember::Zone(zone) => group.extend(endpoints_of(zone)?),
                }
            }
            groups.push(group);
        }
        Ok(match &groups[..] {
            [from, to] if self.is_one_way => Cut::OneWay(from.clone(), to.clone()),
            _ => Cut::Groups(groups),
        })
    }
}

impl fmt::Display for SideMember {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SideMember::Endpoint(endpoint) => endpoint.fmt(f),
            SideMember::Zone(zone) => write!(f, "zone {zone}"),
        }
    }
}

impl fmt::Display for ZoneCut {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let show = |side: &Vec<SideMember>| {
            side.iter().map(SideMember::to_string).collect::<Vec<_>>().join(" ")
        };
        let separator = if self.is_one_way { " to " } else { " from " };
        f.write_str(&self.sides.iter().map(show).collect::<Vec<_>>().join(separator))
    }
}
