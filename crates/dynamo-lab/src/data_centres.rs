//! A cluster in several data centres, as New cluster makes it. Its delay, zone names and timeouts are
//! those of "Choose N, R and W", so that the figures of both can be compared.

use dynamo_analysis::timeouts::Timeouts;
use dynamo_core::quorum::Quorum;
use dynamo_core::{ClientId, Duration, NodeId, Strictness, Zone};
use dynamo_sim::Setup;

use crate::quorums::majority;
use crate::tune::quantiles;

/// What a message between data centres takes in addition, unless the user enters another delay.
pub const DEFAULT_DELAY: Duration = Duration::millis(40);

/// The zone of a data centre, counted from 1.
pub(crate) fn zone(number: u16) -> Zone {
    Zone::new(format!("dc{number}")).unwrap_or_default()
}

/// Data centres of equal size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DataCentres {
    /// How many there are.
    pub count: u8,
    /// The nodes in each.
    pub nodes: u8,
    /// The replicas of a key in each, from 1 to `nodes`.
    pub replicas: u8,
}

impl DataCentres {
    /// N for the whole cluster, with R and W at a majority of one data centre.
    pub fn quorum(self) -> Quorum {
        let needed = majority(self.replicas);
        Quorum::new(self.count * self.replicas, needed, needed).unwrap_or(Quorum::USUAL)
    }

    /// A setup with these data centres, a client in each and a local quorum. Its timeouts also fit
    /// a quorum that waits for the other data centres.
    pub fn applied_to(self, mut setup: Setup) -> Setup {
        let count = u16::from(self.count);
        let size = u16::from(self.nodes);
        setup.nodes = count * size;
        setup.quorum = self.quorum();
        setup.config.replicas = setup.quorum.n();
        setup.strictness = Strictness::Local;
        // Neighbours on the ring share a data centre, so that the picture shows each as one area.
        setup.zones =
            (1..=setup.nodes).map(|node| (NodeId(node), zone(node.div_ceil(size)))).collect();
        setup.client_zones = (1..=count).map(|number| (ClientId(number), zone(number))).collect();
        setup.zone_delay = DEFAULT_DELAY;
        let [disk, _] = quantiles(setup.disk_write);
        let timeouts = Timeouts::for_network(quantiles(setup.latency), DEFAULT_DELAY, disk);
        setup.config.answer_within = timeouts.replica;
        setup.config.deadline = timeouts.deadline;
        setup.client_timeout = timeouts.client;
        setup
    }
}
