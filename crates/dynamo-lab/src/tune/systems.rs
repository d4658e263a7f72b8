//! The advice for Riak and Cassandra: their settings, the conditions that their guarantees need, and
//! where the model differs from them. `docs/choosing.md` lists the sources.

use dynamo_core::{Duration, Strictness};
use dynamo_sim::english;

use super::{Advice, Configuration, Inputs, System};

/// ScyllaDB warns about a lower replication factor in any data centre.
const MIN_RF: u8 = 3;
/// Sites this close are availability zones, which Cassandra treats as racks.
const MAX_RACK_DELAY: Duration = Duration::millis(2);

impl Inputs {
    /// Whether the sites are so close that waiting for another costs less than more replicas do.
    pub(super) fn has_racks(&self) -> bool {
        self.data_centres >= MIN_RF.into() && self.geography().longest_delay() <= MAX_RACK_DELAY
    }
}

impl Configuration {
    /// Whether it is one Cassandra data centre with a replica in each site, as a rack.
    pub(super) fn uses_racks(self, inputs: &Inputs) -> bool {
        inputs.system == System::Cassandra
            && inputs.has_racks()
            && self.mode == Strictness::Strict
            && u16::from(self.n) == inputs.data_centres
    }

    /// Cassandra's replication factor, which is set for each data centre.
    fn rf(self, inputs: &Inputs) -> u8 {
        if self.uses_racks(inputs) { self.n } else { self.n / inputs.data_centres as u8 }
    }

    /// By how much its replication factor is below the vendor's minimum.
    pub(super) fn missing_replicas(self, inputs: &Inputs) -> u8 {
        match inputs.system {
            System::Dynamo => 0,
            System::Cassandra => MIN_RF.saturating_sub(self.rf(inputs)),
        }
    }

    /// Whether it is one Riak cluster across sites, which needs locations to survive losing one.
    pub(super) fn needs_locations(self, inputs: &Inputs) -> bool {
        inputs.system == System::Dynamo && inputs.data_centres > 1 && self.mode != Strictness::Local
    }

    /// Whether a Riak cluster has too few nodes to keep the primaries of every key apart.
    fn is_crowded(self, inputs: &Inputs) -> bool {
        let clusters = if self.mode == Strictness::Local { inputs.data_centres } else { 1 };
        let n_val = u16::from(self.counted(inputs));
        n_val > 1 && inputs.nodes / clusters < n_val + 2
    }

    /// The configuration as Riak's bucket properties, or as Cassandra's replication factor and
    /// consistency levels.
    pub(super) fn terms(self, inputs: &Inputs) -> String {
        let Configuration { r, w, mode, .. } = self;
        let (counted, is_local) = (self.counted(inputs), mode == Strictness::Local);
        if inputs.system == System::Dynamo {
            let is_sloppy = mode == Strictness::Sloppy;
            let (pr, pw) = if is_sloppy { (0, 0) } else { (r, w) };
            let mut text = format!("Riak: n_val={counted} r={r} w={w} dw={w} pr={pr} pw={pw}");
            if is_sloppy && r == 1 {
                text += " notfound_ok=false";
            }
            if is_sloppy && w > 1 {
                // As a bucket property, it would make reads wait for as many nodes.
                text += &match r < w {
                    true => format!(", and node_confirms={w} on puts only"),
                    false => format!(" node_confirms={w}"),
                };
            }
            // Riak has no local quorum; it replicates between separate clusters.
            return text + if is_local { ", one cluster per data centre" } else { "" };
        }
        match self.levels(inputs) {
            Ok([read, write]) => {
                format!(
                    "RF={}{}, read {read}, write {write}",
                    self.rf(inputs),
                    self.rf_scope(inputs)
                )
            }
            Err(why_not) => why_not,
        }
    }

    /// Cassandra's consistency levels of reads and of writes, or why it has none for this.
    fn levels(self, inputs: &Inputs) -> Result<[&'static str; 2], String> {
        let Configuration { n, r, w, mode } = self;
        if mode == Strictness::Sloppy {
            return Err("Cassandra has no sloppy quorum.".into());
        }
        if u16::from(n) % inputs.data_centres != 0 {
            let replicas = english::counted(n, "replica");
            return Err(format!("No equal RF per data centre gives {replicas} in all."));
        }
        let counted = self.counted(inputs);
        let is_local = mode == Strictness::Local;
        let level = |count: u8| match count {
            1 if is_local => Ok("LOCAL_ONE"),
            _ if is_local && count == counted / 2 + 1 => Ok("LOCAL_QUORUM"),
            1 => Ok("ONE"),
            _ if !is_local && count == n => Ok("ALL"),
            _ if !is_local && count == n / 2 + 1 => Ok("QUORUM"),
            2 if !is_local => Ok("TWO"),
            3 if !is_local => Ok("THREE"),
            _ => Err(format!("Cassandra has no level for {count} of {counted} replicas.")),
        };
        Ok([level(r)?, level(w)?])
    }

    /// What the replication factor applies to, after a space. Empty in a single data centre.
    fn rf_scope(self, inputs: &Inputs) -> String {
        match inputs.data_centres {
            1 => String::new(),
            racks if self.uses_racks(inputs) => format!(" in one data centre with {racks} racks"),
            _ => " per data centre".into(),
        }
    }

    /// The levels, if the chosen system has them and they can express this configuration.
    fn levels_of_system(self, inputs: &Inputs) -> Option<[&'static str; 2]> {
        self.levels(inputs).ok().filter(|_| inputs.system == System::Cassandra)
    }

    /// Its short name in the words of the chosen system: `QUORUM`, or `N=3 R=2 W=2 strict`.
    pub fn name(self, inputs: &Inputs) -> String {
        match self.levels_of_system(inputs) {
            Some([read, write]) if read == write => read.into(),
            Some([read, write]) => format!("Read {read}, write {write}"),
            None => self.to_string(),
        }
    }

    /// How many copies of a key it stores: `3 copies`.
    pub(super) fn copies(self) -> String {
        english::counted_as(self.n, "copy", "copies")
    }

    /// A name that tells it from every other configuration: `QUORUM with 3 copies`.
    pub fn name_with_copies(self, inputs: &Inputs) -> String {
        match self.levels_of_system(inputs) {
            Some(_) => format!("{} with {}", self.name(inputs), self.copies()),
            None => self.to_string(),
        }
    }

    /// What follows "Choose" in the headline.
    pub(super) fn as_choice(self, inputs: &Inputs) -> String {
        let levels = match self.levels_of_system(inputs) {
            Some([read, write]) if read == write => format!("{read} for reads and writes"),
            Some([read, write]) => format!("{read} for reads and {write} for writes"),
            None => return self.to_string(),
        };
        let replicas = english::counted(self.rf(inputs), "replica");
        format!("{levels}, with {replicas}{}", self.rf_scope(inputs))
    }
}

fn applicable(notes: &[(bool, &'static str)]) -> Vec<&'static str> {
    notes.iter().filter(|it| it.0).map(|it| it.1).collect()
}

/// What the real system needs to give the guarantees of the configurations in the table.
pub(super) fn conditions(inputs: &Inputs, advice: &Advice) -> Vec<&'static str> {
    let any =
        |test: &dyn Fn(Configuration) -> bool| advice.columns().any(|it| test(it.configuration));
    let is_cassandra = inputs.system == System::Cassandra;
    applicable(&[
        (
            is_cassandra,
            "Fresh reads need synchronized clocks: the highest timestamp wins, so a clock that is \
             ahead can hide a later write. The model uses version vectors.",
        ),
        (
            is_cassandra,
            "The model flushes a write before it acknowledges it. By default, Cassandra does not \
             wait for that: it syncs its commit log every 10 s, so a power failure of a key’s \
             replicas can lose the writes of those seconds. For that default, enter the time of a \
             write to memory, such as 0.05 ms, as the disk’s time.",
        ),
        (
            is_cassandra && inputs.data_centres > 1,
            "Only NetworkTopologyStrategy places replicas by data centre and rack.",
        ),
        (
            !is_cassandra,
            "Riak keeps concurrent writes as siblings only with allow_mult=true. It is false for \
             buckets without a type, where the latest timestamp wins.",
        ),
        (
            !is_cassandra,
            "The model flushes a write before it acknowledges it. Riak’s dw does so only with \
             sync_on_write=all or a backend that syncs every write; otherwise a power failure can \
             lose acknowledged writes.",
        ),
        (
            !is_cassandra && any(&|it| it.is_crowded(inputs)),
            "If a Riak cluster has only n_val nodes, or one more, some keys can have two primaries \
             on one machine, so one failure takes both. Verify the ring with \
             riak_core_ring_util:check_ring.",
        ),
        (
            any(&|it| it.needs_locations(inputs)),
            "One Riak cluster spreads replicas over sites only once each node has a location, and \
             not always then: 8 nodes in 3 locations need n_val=4 to reach every site. Verify the \
             ring with riak_core_location:check_ring.",
        ),
        (
            any(&|it| it.mode == Strictness::Sloppy),
            "A sloppy quorum in Riak counts vnodes, so only node_confirms assures distinct nodes. \
             Unless notfound_ok=false, its empty fallbacks can make a read “not found”; the model \
             waits for a primary.",
        ),
    ])
}

/// What the model does differently, as far as it affects latency and failures.
pub(super) fn differences(inputs: &Inputs) -> Vec<&'static str> {
    let has_centres = inputs.data_centres > 1;
    match inputs.system {
        System::Dynamo => applicable(&[
            (
                true,
                "The coordinator writes to its own disk first, so one slow disk can fail writes that \
                 two healthy replicas could acknowledge. Cassandra writes in parallel.",
            ),
            (
                has_centres,
                "Without a local quorum, a write can be forwarded across the WAN past a local replica.",
            ),
        ]),
        System::Cassandra => applicable(&[
            (
                true,
                "The model’s coordinator writes to its own disk first, so one slow disk can fail \
                 writes that Cassandra would acknowledge. Disk time is halved to offset the second write.",
            ),
            (
                has_centres,
                "Forwarding a write across the WAN past a local replica is turned off, as in Cassandra.",
            ),
            (
                true,
                "The model reads all N replicas and takes the fastest R. Cassandra normally reads only \
                 R, so a slow replica delays its reads until a speculative retry. In both, a read \
                 at ONE repairs nothing.",
            ),
        ]),
    }
}
