//! **quorum**: a coordinator counts only what is there.
//!
//! Always: when a put is answered with success, at least W distinct nodes have it, on disk or in a
//! write buffer, and as many of them are primaries as were asked for. When a get is answered, at
//! least R distinct nodes, and as many primaries, had told the coordinator what they hold. Judged
//! when the answer leaves the coordinator.
//!
//! An answer may be repeated late, so a node also counts if it had the put until a fault, until
//! its tombstone was erased, or until it passed its replica on. While a range moves, old and new
//! primaries count. With a local quorum, only primaries in the zone of the coordinator do.
//!
//! `quorum/slots.rs` checks the rules for slots, fallbacks and empty responses.

mod slots;

use dynamo_core::collections::Set;
use dynamo_core::message::{GetOutcome, PutOutcome};
use dynamo_core::{Endpoint, Fact, Message, NodeId, Operation, RequestId, Shared, Strictness};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Finding, TraceEvent};

use crate::by_request::ByRequest;
use crate::causes::{Evidence, Known};
use crate::check::property::{Property, Step};
use crate::model::{Reply, noted};

const ALTERED: &str = "a replica responded with other versions than its disk had, hints included";

/// The name in run texts and links.
pub(crate) const NAME: &str = "quorum";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Quorum {
    /// The nodes whose replicas count for a request, by the membership of its coordinator.
    owners: ByRequest<Shared<Set<NodeId>>>,
}

impl Quorum {
    fn judge(&mut self, request: RequestId, nodes: &Set<NodeId>, step: &mut Step) {
        let Some(started) = step.known.oracle.operation(request) else { return };
        let owners = self.owners.get(&request);
        let is_primary = |node: &&NodeId| owners.is_some_and(|owners| owners.contains(node));
        let primaries = nodes.iter().filter(is_primary).count();
        let needed_primaries = started.strictness.primaries(started.needed);
        if nodes.len() < started.needed as usize || primaries < needed_primaries as usize {
            let key = Some(started.key.clone());
            let breach = Finding { request: Some(request), key, ..step.breach() };
            // No versioning scheme makes a read count too few responses.
            match step.known.oracle.key_of_get(request) {
                Some(_) => step.violate(breach),
                None => step.report(Evidence::discarded(request, step.known), breach),
            }
        }
    }

    fn judge_get(&mut self, request: RequestId, coordinator: Endpoint, step: &mut Step) {
        let round = step.known.requests.round(request, coordinator);
        let responses = round.into_iter().flat_map(|it| &it.responses);
        let told = responses.filter(|(_, reply, _)| matches!(reply, Reply::Read(_))).map(|it| it.0);
        self.judge(request, &told.collect(), step);
    }

    fn sent(&mut self, from: Endpoint, to: Endpoint, message: &Message, step: &mut Step) {
        let (known, puts) = (step.known, &step.known.oracle.puts);
        match message {
            Message::ReadReply(reply) => {
                // The node may have become a primary while the library's request was in flight.
                if let (Endpoint::Node(node), Endpoint::Client(_)) = (from, to)
                    && owners(reply.request, to, known).contains(&node)
                {
                    self.add_owners(reply.request, Set::from([node]));
                }
                let task = step.record.cause.and_then(|it| known.io.disks.get(&it));
                let is_altered = match task.map(|it| (&it.operation, &it.reply)) {
                    // The storage check verifies that this operation returns the hints too.
                    Some((Operation::Read { .. }, Some(Reply::Read(it)))) => *it != reply.versions,
                    _ => known.oracle.places(&reply.key).any(|((node, _), held)| {
                        from == (*node).into() && !reply.versions.includes(held)
                    }),
                };
                if is_altered {
                    step.violate(Finding { request: Some(reply.request), ..step.broken(ALTERED) });
                }
            }
            Message::PutReply(reply) if matches!(reply.outcome, PutOutcome::Stored(_)) => {
                let mut nodes = known.oracle.nodes_with(reply.request, &reply.key);
                let removed = known.losses.removed(&reply.key, puts.began(reply.request));
                let had = removed.filter(|it| puts.is_covered(reply.request, &it.0.offered));
                nodes.extend(had.map(|it| it.0.place.0));
                self.judge(reply.request, &nodes, step);
            }
            Message::GetReply(reply) if matches!(reply.outcome, GetOutcome::Found { .. }) => {
                self.judge_get(reply.request, from, step);
            }
            _ => {}
        }
    }

    fn add_owners(&mut self, request: RequestId, owners: Set<NodeId>) {
        Shared::make_mut(self.owners.or_insert_with(request, Shared::default)).extend(owners);
    }
}

/// The primaries that count for a coordinator now. A client library goes by what some node told
/// it, and whoever answers it by its own membership.
fn owners(request: RequestId, by: Endpoint, known: &Known) -> Set<NodeId> {
    let Some(started) = known.oracle.operation(request) else { return Set::new() };
    let (memberships, zones) = (&known.cluster.memberships, &known.cluster.setup().client_zones);
    let (mut owners, zone, node) = match by {
        Endpoint::Node(it) => {
            (memberships.owners(it, &started.key), known.cluster.zone_of(by), Some(it))
        }
        Endpoint::Client(it) => {
            (memberships.owners_by_themselves(&started.key), zones.get(&it), None)
        }
    };
    let zone = zone.filter(|_| started.strictness == Strictness::Local);
    owners.retain(|it| zone.is_none() || memberships.of(node.unwrap_or(*it)).zone_of(*it) == zone);
    owners
}

impl Property for Quorum {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        let known = step.known;
        slots::see(step);
        match &step.record.event {
            event if let Some((by, Fact::Coordinates { request, .. })) = noted(event) => {
                self.add_owners(*request, owners(*request, by, known));
            }
            // What a client coordinates itself ends without a message.
            TraceEvent::OperationEnded { request, ended: Ended::Found { .. } }
                if known.oracle.operation(*request).is_some_and(|it| it.via.is_none()) =>
            {
                self.judge_get(*request, request.client.into(), step);
            }
            TraceEvent::MessageSent { name, message, .. } => {
                self.sent(name.from, name.to, message, step)
            }
            _ => {}
        }
    }
}
