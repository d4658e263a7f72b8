//! Notices a former member that is asked for its vote on a tombstone for ever, although it is down
//! and nothing else keeps the tombstone from being collected.

use dynamo_core::collections::Map;
use dynamo_core::{Duration, Endpoint, Key, Message, NodeId};
use dynamo_sim::{Finding, Time, TraceEvent};

use crate::check::property::Step;

/// Two rounds until the fence, and some to spare while it spreads.
const ROUNDS: u64 = 6;

#[derive(Clone, Debug, Default)]
pub(super) struct Blockers {
    /// Since when each former member has been asked about a key, without an objection by others.
    asked: Map<(Key, NodeId), (Time, u64)>,
}

impl Blockers {
    pub(super) fn see(&mut self, step: &mut Step) {
        let TraceEvent::MessageSent { name, message, .. } = &step.record.event else { return };
        let (now, known, cluster) = (step.record.moment.time, step.known, &step.known.cluster);
        let (query, node) = match (&**message, name.to) {
            (Message::ReapVote(vote), _) if !vote.agrees => {
                // A node that no member knows has no reason to object unless it holds the key.
                if let (Endpoint::Node(voter), Some(key)) = (name.from, vote.task.kind.key())
                    && (cluster.memberships.newest().everybody().contains(&voter)
                        || cluster.memberships.of(voter).agreed().is_some()
                        || known.oracle.places(key).any(|((it, _), _)| *it == voter))
                {
                    self.asked.retain(|(it, _), _| it != key);
                }
                return;
            }
            (Message::ReapQuery(query), Endpoint::Node(node)) if cluster.is_down(node) => {
                (query, node)
            }
            _ => return,
        };
        let Some(key) = query.task.kind.key() else { return };
        // The collector votes without a message.
        let has_one_tombstone = || {
            let mut places = known.oracle.places(key).filter(|((it, _), _)| !cluster.is_down(*it));
            let first = places.next().map(|(_, versions)| versions);
            let owners = known.transitions.membership().owners(key).len();
            places.filter(|(_, versions)| Some(*versions) == first).count() + 1 == owners
                && known.oracle.places(key).filter(|((it, _), _)| !cluster.is_down(*it)).count()
                    == owners
        };
        if !cluster.is_healthy() || cluster.unsettled().is_some() || !has_one_tombstone() {
            self.asked.remove(&(key.clone(), node));
            return;
        }
        let (since, rounds) = self.asked.entry((key.clone(), node)).or_insert((now, 0));
        if *since < cluster.quiet_since() {
            (*since, *rounds) = (now, 0);
        }
        *rounds += 1;
        let setup = cluster.setup();
        let life = setup.config.tombstone_life;
        let bound =
            Duration::micros(ROUNDS * life.as_micros() + cluster.membership_bound(0).as_micros());
        // Votes that take longer than a round never count.
        if *rounds > ROUNDS && now.since(*since) > bound && life >= setup.shortest_tombstone_life()
        {
            let statement =
                Some(format!("the former member {} blocks tombstone collection", setup.name(node)));
            step.violate(Finding { key: Some(key.clone()), statement, ..step.breach() });
        }
    }
}
