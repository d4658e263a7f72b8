//! A cluster in several data centres, as the dialog New cluster describes it.

use dynamo_analysis::timeouts::Timeouts;
use dynamo_core::quorum::Quorum;
use dynamo_core::{Duration, Strictness};
use dynamo_sim::Setup;
use dynamo_sim::script::{ZoneDelays, half_width};

use super::{Geography, MAX_DELAY, check_name};
use crate::quorums::majority;
use crate::tune::{quantiles, time_between};

/// The most data centres that the dialog offers.
pub const MOST_DATA_CENTRES: usize = 3;

/// The data centres that each delay of the form lies between, by their indexes.
pub const PAIRS: [[usize; 2]; 3] = [[0, 1], [0, 2], [1, 2]];

/// What is entered in the dialog.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterForm {
    /// The nodes in each data centre.
    pub nodes: u8,
    /// The replicas of a key in each data centre, from 1 to `nodes`.
    pub replicas: u8,
    /// The names of the data centres.
    pub names: [String; MOST_DATA_CENTRES],
    /// The one-way delay of each of the [`PAIRS`], in milliseconds.
    pub delays: [String; 3],
}

/// A text field of the form, with its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterField {
    /// The name of a data centre.
    Name(usize),
    /// The delay of one of the [`PAIRS`].
    Delay(usize),
}

impl Default for ClusterForm {
    /// The delays are half of typical round trips between Virginia, Oregon and Ireland.
    fn default() -> Self {
        ClusterForm {
            nodes: 3,
            replicas: 3,
            names: ["us-east", "us-west", "eu-west"].map(String::from),
            delays: ["30", "40", "65"].map(String::from),
        }
    }
}

impl ClusterForm {
    /// The text of a field.
    pub fn text_mut(&mut self, field: ClusterField) -> &mut String {
        match field {
            ClusterField::Name(index) => &mut self.names[index],
            ClusterField::Delay(index) => &mut self.delays[index],
        }
    }

    /// N for `count` data centres, with R and W at a majority of one data centre's replicas.
    pub fn quorum(&self, count: u8) -> Quorum {
        let needed = majority(self.replicas);
        Quorum::new(count * self.replicas, needed, needed).unwrap_or(Quorum::USUAL)
    }

    /// `base` with the first `count` data centres, a client in each and a local quorum. Its timeouts
    /// also fit a quorum that waits for the farthest data centre.
    pub fn setup(&self, count: u8, mut base: Setup) -> Result<Setup, (ClusterField, String)> {
        let geography = self.geography(count.into())?;
        base.nodes = u16::from(count) * u16::from(self.nodes);
        base.quorum = self.quorum(count);
        base.config.replicas = base.quorum.n();
        base.strictness = Strictness::Local;
        geography.place(&mut base, count.into());
        let [disk, _] = quantiles(base.disk_write);
        let timeouts =
            Timeouts::for_network(quantiles(base.latency), geography.longest_delay(), disk);
        base.config.answer_within = timeouts.replica;
        base.config.deadline = timeouts.deadline;
        base.client_timeout = timeouts.client;
        Ok(base)
    }

    fn geography(&self, count: usize) -> Result<Geography, (ClusterField, String)> {
        let mut names = Vec::new();
        for (index, text) in self.names[..count].iter().enumerate() {
            let name = half_width(text).trim().to_string();
            check_name(&name, &names).map_err(|error| (ClusterField::Name(index), error))?;
            names.push(name);
        }
        let mut delays = ZoneDelays::default();
        for (index, [one, other]) in PAIRS.into_iter().enumerate() {
            if other < count {
                let text = half_width(&self.delays[index]);
                let delay = time_between(text.trim(), Duration::ZERO, MAX_DELAY);
                let delay = delay.map_err(|error| (ClusterField::Delay(index), error))?;
                delays.set(&names[one], &names[other], delay);
            }
        }
        Ok(Geography { names, usual_delay: Duration::ZERO, delays })
    }
}
