//! The model of a run together with the trails that lead to its causes.

use std::mem::take;

use dynamo_core::membership::Membership;
use dynamo_core::{Change as MembershipChange, NodeId};
use dynamo_sim::trace::{DiskFault, EventId, Record};
use dynamo_sim::{Command, Setup, TraceEvent};

use super::{Faults, Revivals, Trails};
use crate::activity::Activity;
use crate::cluster::Cluster;
use crate::conditions::Conditions;
use crate::model::{Io, Losses, Requests, Schemes, State, Transitions};
use crate::oracle::{Oracle, StoreCause, StoreChange};

/// What is known after the events so far, and what the last of them changed.
#[derive(Clone, Debug)]
pub struct Known {
    /// What clients did, and what disks hold.
    pub oracle: Oracle,
    /// Who is up, and what disturbs the cluster.
    pub cluster: Cluster,
    /// What decides how severe a breach is.
    pub conditions: Conditions,
    /// The largest N so far: some node may still go by it.
    pub most_replicas: u8,
    /// What the last event changed on disks.
    pub changes: Vec<StoreChange>,
    /// The node whose membership the last event changed.
    pub new_membership: Option<NodeId>,
    pub(crate) io: Io,
    pub(crate) faults: Faults,
    pub(crate) requests: Requests,
    pub(crate) revivals: Revivals,
    pub(crate) transitions: Transitions,
    pub(crate) losses: Losses,
    pub(crate) schemes: Schemes,
    pub(crate) trails: Trails,
    pub(crate) activity: Activity,
}

impl Known {
    /// Before the first event of a run with this setup.
    pub fn new(setup: &Setup) -> Self {
        let cluster = Cluster::new(setup);
        Known {
            oracle: Oracle::default(),
            transitions: Transitions::new(&cluster.memberships),
            io: Io::default(),
            faults: Faults::new(setup),
            requests: Requests::default(),
            revivals: Revivals::default(),
            cluster,
            conditions: Conditions::new(setup),
            most_replicas: setup.quorum.n(),
            changes: Vec::new(),
            new_membership: None,
            losses: Losses::default(),
            schemes: Schemes::default(),
            trails: Trails::default(),
            activity: Activity::default(),
        }
    }

    /// Takes the next event.
    pub fn see(&mut self, id: EventId, record: &Record) {
        self.conditions.see(record);
        self.changes = self.oracle.see(id, record);
        self.activity.see(record, &self.oracle, &self.changes);
        self.new_membership = self.cluster.see(id, record, &self.changes);
        self.schemes.see(&self.oracle, self.cluster.setup().config.clock_pairs.into());
        self.io.see(id, record);
        self.faults.see(id, record);
        if let Some(node) = self.new_membership {
            if self.transitions.see(id, node, &self.cluster.memberships) {
                self.losses.removal_began(&self.oracle);
            }
            self.losses.ring_changed(id, &self.oracle, &self.transitions);
        }
        for change in &mut self.changes {
            // The cluster has given up the disk of a fenced node.
            if change.cause == StoreCause::Removal
                && self.cluster.memberships.knows_its_fence(change.place.0)
            {
                change.cause = StoreCause::Fault(DiskFault::Wiped);
            }
            self.losses.disk_changed(id, change, &self.oracle, &self.transitions);
        }
        if let TraceEvent::CommandApplied { command: Command::Membership { change, .. }, .. } =
            &record.event
        {
            self.transitions.ordered(change);
            if let MembershipChange::Replicas(n) = change {
                self.most_replicas = self.most_replicas.max(*n);
            }
        }
        let Known { io, oracle, cluster, transitions, requests, .. } = self;
        requests.see(id, record, &State { io, oracle, cluster, transitions });
        // Each of these needs all the state before it.
        let mut trails = take(&mut self.trails);
        trails.see(id, record, self);
        self.trails = trails;
        let mut revivals = take(&mut self.revivals);
        revivals.see(id, record, self);
        self.revivals = revivals;
    }

    /// The membership that a node uses, unless it is just switching to another.
    pub(crate) fn ring_in_use(&self, node: NodeId) -> Option<&Membership> {
        (!self.io.is_switching(node)).then(|| self.cluster.memberships.of(node))
    }
}
