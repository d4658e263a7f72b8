//! Routes each record, and each state of All keys and Gossip, to its one wording. The matches are
//! exhaustive, so a new event does not compile without a sentence. Sentences that depend on the run
//! are in the file of their mechanism.

use dynamo_analysis::messages::hint_owner;
use dynamo_analysis::overview::{Overview, Rumour};
use dynamo_core::config::CoordinatorChoice;
use dynamo_core::fact::ExchangeEnd;
use dynamo_core::id::Subject;
use dynamo_core::{Endpoint, Fact, Message, NodeId, Store};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Time, TraceEvent, View, english};

use super::narrator::{Narrator, nodes};
use super::requests::captions as requests;
use super::{endings, faults, forwarding, handoff, membership, messages, quorum, repair};
use crate::phrases::members::{self, bad_change};
use crate::phrases::{blocked_links, key_words, length, recovery_found, refusal};

/// The caption of All keys or Gossip, which describes the state. Without one, that of the latest
/// record applies. `routing` says that traffic uses only one side of a partition.
pub fn state(view: &View, overview: Overview<'_>, routing: Option<&str>) -> Option<String> {
    Some(match overview {
        Overview::Keys(placement) => match (placement.shown_rebalance(), &placement.requested) {
            (Some(rebalance), _) => membership::moves(view, rebalance),
            (None, Some(key)) => super::placement::stored(view, placement, key)?,
            (None, None) if let Some(routing) = routing => {
                format!("{} {routing}", blocked_links(view))
            }
            (None, None) => placement
                .outage
                .as_ref()
                .and_then(super::outage::consequence)
                .or_else(|| faults::damage(view, placement))?,
        },
        Overview::Gossip(Rumour::Nothing) => {
            "Add a node to see the update spread, or crash one to see who notices.".into()
        }
        Overview::Gossip(Rumour::Change(it, tellings, hops)) => {
            membership::spread(view, it, tellings, hops)
        }
        Overview::Gossip(Rumour::Health(node, beliefs)) => faults::suspicions(view, *node, beliefs),
    })
}

impl Narrator<'_> {
    /// The record's sentence, unless it has none or the view contradicts it.
    pub(crate) fn sentence(&self) -> Option<String> {
        let (record, names) = (self.trace.get(self.id)?, self.names);
        Some(match &record.event {
            TraceEvent::Noted { node, fact } => decision(self, (*node).into(), fact)?,
            TraceEvent::ClientNoted { client, fact } => decision(self, (*client).into(), fact)?,
            TraceEvent::CommandApplied { command, .. } => {
                match messages::TamperedMessage::of(self.trace, self.id) {
                    Some(fault) => fault.sentence(self)?,
                    None if messages::is_restored_at_once(self.trace, self.id) => {
                        "The message to drop or delay is no longer sent at this time.".into()
                    }
                    None => faults::applied(self, command)?,
                }
            }
            TraceEvent::CommandRefused { command, why, .. } => faults::rejected(self, command, why),
            TraceEvent::NodeStarted { .. }
                if record.moment.time == Time::ZERO && self.step.is_none() =>
            {
                return None;
            }
            TraceEvent::NodeStarted { boot } => faults::up_or_down(self, boot.node, true),
            TraceEvent::NodeCrashed { node } => faults::up_or_down(self, *node, false),
            TraceEvent::OperationStarted(started) => requests::request(self, started),
            TraceEvent::OperationRetried { request, .. } => {
                format!("{} times out and retries its request.", request.client)
            }
            TraceEvent::OperationEnded { request, ended } => {
                requests::response(self, *request, ended)
            }
            // A caption announces a message. Elsewhere, only its arrival is worded.
            TraceEvent::MessageSent { .. } => self.view.and_then(|_| message(self, self.id))?,
            TraceEvent::MessageArrived { sent } => message(self, *sent)?,
            TraceEvent::MessageLost { sent, why } => {
                requests::lost_hint(self).or_else(|| faults::lost(self, *sent, *why))?
            }
            TraceEvent::DiskCompleted { node, asked, outcome } => {
                requests::write(self, *node, *asked, outcome)?
            }
            TraceEvent::DiskChanged { .. }
                if let Some(step) = self.step.filter(|step| step.record == self.id)
                    && let Some(wiped) = faults::wiped_together(step) =>
            {
                faults::with_time(self, faults::all_wiped(&nodes(names, &wiped)))
            }
            TraceEvent::DiskChanged { node, fault, slots } => {
                faults::with_time(self, faults::disk_change(names, *node, *fault, slots))
            }
            TraceEvent::DiskRecovered { node, found } => {
                format!("{} replays its log and {}.", names.node(*node), recovery_found(found)?)
            }
            TraceEvent::MessageCopied { .. }
            | TraceEvent::MessageDelayed { .. }
            | TraceEvent::MessageAltered { .. }
            | TraceEvent::DiskAsked { .. }
            | TraceEvent::DiskAnswered { .. }
            | TraceEvent::TimerArmed { .. }
            | TraceEvent::TimerDisarmed { .. }
            | TraceEvent::ClientTimerFired { .. }
            | TraceEvent::TimerFired { .. } => return None,
        })
    }
}

fn message(it: &Narrator<'_>, sent: EventId) -> Option<String> {
    let ((name, message), is_sent) = (it.trace.message(sent)?, sent == it.id);
    let ends = &[name.from, name.to].map(|end| it.names.endpoint(end));
    if let Message::Hashes(_) | Message::Mend(_) = message {
        return is_sent.then(|| repair::difference(ends, message.key()));
    }
    if let Subject::Request(request) = name.subject
        && is_sent
        && quorum::begins_wait(message)
    {
        let coordinator = if message.is_request() { &ends[0] } else { &ends[1] };
        return quorum::need(it, request, coordinator);
    }
    let write = message.as_write()?;
    match name.subject {
        _ if is_sent && membership::is_transfer(message) => {
            membership::transfer(it, name, &write.slot.key)
        }
        _ if handoff::is_handoff(message) => Some(handoff::delivery(it, name, write)),
        Subject::Request(put) if is_sent => requests::replication(it, put, &ends[0]),
        _ => (!is_sent && write.slot.store == Store::Main && hint_owner(message).is_some()).then(
            || {
                format!(
                    "Rebalancing: {to} receives a replica of {key} from {from}.",
                    to = ends[1],
                    key = key_words(&write.slot.key),
                    from = ends[0]
                )
            },
        ),
    }
}

pub(crate) fn decision(it: &Narrator<'_>, actor: Endpoint, fact: &Fact) -> Option<String> {
    let (names, by) = (it.names, &it.names.endpoint(actor));
    let name = |node: &NodeId| names.node(*node);
    Some(match fact {
        Fact::Coordinates { .. } if let Some(text) = forwarding::takeover(it, by) => text,
        Fact::Coordinates { request, .. }
            if let Some(text) = quorum::outsider(it, *request, by) =>
        {
            text
        }
        Fact::Coordinates { request, key, replicas, needed, .. } => {
            let (all, fallbacks) = requests::replicas(names, replicas);
            format!(
                "{by} coordinates {}'s request for {}: {needed} of {all} must respond{fallbacks}.",
                request.client,
                key_words(key)
            )
        }
        Fact::Forwarded { .. } | Fact::CoordinatorChosen { .. }
            if let Some(text) = forwarding::forward(it) =>
        {
            text
        }
        Fact::Forwarded { request, to } => format!(
            "{by} is not a replica of the key and forwards {}'s request to {}.",
            request.client,
            name(to)
        ),
        Fact::DuplicateIgnored { request } => {
            format!("{by} ignores a duplicate of {}'s request.", request.client)
        }
        Fact::RequestRejected { request, why } => {
            format!("{by} rejects {}'s request: {}.", request.client, refusal(why))
        }
        Fact::QuorumMet { request, answers } => {
            format!(
                "Quorum reached: {by} has {} for {}'s request.",
                english::counted(*answers, "response"),
                request.client
            )
        }
        Fact::QuorumMissed { request, answers, needed } => {
            format!(
                "Quorum not reached in time: {by} has {answers} of {needed} responses for {}'s \
                 request.",
                request.client
            )
        }
        Fact::LateResponse { request, from } if actor == (*from).into() => {
            format!("{by}'s disk responds after the result was sent to {}.", request.client)
        }
        Fact::LateResponse { request, from } => {
            format!("{} responds after the result was sent to {}.", name(from), request.client)
        }
        Fact::WriteMissed { key, primary, .. } => {
            format!(
                "{by} got no acknowledgement from {}, whose replica of {} may be stale.",
                name(primary),
                key_words(key)
            )
        }
        Fact::Suspected { node, because } => {
            format!(
                "{by} suspects that {} is down: no response to {}.",
                name(node),
                faults::unanswered(because)
            )
        }
        Fact::SuspicionCleared { node } => {
            format!("{by} receives a message from {} and no longer suspects it.", name(node))
        }
        Fact::FallbackChosen { fallback, missing, .. } => {
            handoff::fallback(it, actor, *fallback, *missing)
        }
        Fact::HintKept { owner, key } => {
            let what = &handoff::hinted(it, actor, *owner, key);
            forwarding::own_hint(it, actor, what, *owner)
                .unwrap_or_else(|| handoff::kept(it, actor, what, *owner))
        }
        Fact::HintSent { owner, key } => format!(
            "{by} sends its hinted replica of {} to {} (hinted handoff).",
            key_words(key),
            name(owner)
        ),
        Fact::HintDelivered { owner, key } => format!(
            "Hint delivered: {} acknowledges {} to {by}.",
            name(owner),
            it.replica((*owner).into(), key).map(|_| key_words(key))?
        ),
        Fact::HintDeleted { owner, key } => handoff::complete(it, by, *owner, key)?,
        Fact::HintUpdated { owner, key } => format!(
            "{by} keeps its hint for {}: {} was updated during the handoff.",
            name(owner),
            key_words(key)
        ),
        Fact::Conflict { request, siblings } => format!(
            "{by} finds {siblings} concurrent versions (siblings) and returns them to {}.",
            request.client
        ),
        Fact::ReadRepair { request, node, .. } => repair::read_repair(it, actor, *request, *node),
        Fact::DurableWriteRequested { request, node } => format!(
            "{} is chosen to store {}'s write durably; the other replicas may buffer it.",
            name(node),
            request.client
        ),
        Fact::BufferFlushed { entries } => format!(
            "{by} flushes {} from its write buffer to disk.",
            english::counted(*entries, "key")
        ),
        Fact::ClockTruncated { node, counter, .. } => format!(
            "{by} truncates the vector clock, dropping its oldest entry, {}:{counter}.",
            name(node)
        ),
        Fact::WriteDiscarded { request } => format!(
            "Last write wins: {by} silently discards {}'s write for one with a later timestamp.",
            request.client
        ),
        Fact::CoordinatorChosen { request, to, choice: CoordinatorChoice::Fastest } => {
            format!(
                "{by} forwards {}'s put to {}, which responded fastest to the previous get.",
                request.client,
                name(to)
            )
        }
        Fact::CoordinatorChosen { request, to, .. } => format!(
            "{by} forwards {}'s put to {}, the first reachable node in the preference list.",
            request.client,
            name(to)
        ),
        Fact::PhiCrossed { node, phi, mean } => {
            format!(
                "{node}'s heartbeat is overdue at {by}: phi = {phi}.{tenths} (mean interval \
                 {mean}).",
                node = name(node),
                phi = phi / 1000,
                tenths = phi / 100 % 10,
                mean = length(*mean)
            )
        }
        Fact::ResponseResent { request } => format!(
            "{by} has already processed {}'s request and resends the response.",
            request.client
        ),
        Fact::ClientRouted { to, .. } => format!(
            "{by} sends its request directly to {}, a node in the preference list.",
            name(to)
        ),
        Fact::RingReceived { from, epoch } => format!(
            "{by} fetches the ring (epoch {epoch}) from {} to route its own requests.",
            name(from)
        ),
        Fact::NotFound { request, places } => format!(
            "{by} returns “not found” to {}: the key is absent from {places} of the replicas.",
            request.client
        ),
        Fact::QuorumUnreachable { request, answers, needed } => {
            format!(
                "{by} fails {}'s get: too few replicas have the key ({answers} so far, R = \
                 {needed}).",
                request.client
            )
        }
        Fact::TombstoneRetained { key, node } if actor == (*node).into() => {
            format!(
                "{by} keeps the tombstone of {}: its local garbage collection check failed.",
                key_words(key)
            )
        }
        Fact::TombstoneRetained { key, node } => format!(
            "{by} keeps the tombstone of {}: {} has not agreed to garbage-collect it.",
            key_words(key),
            name(node)
        ),
        Fact::TombstoneCollected { key } => repair::collected(it, actor, key),
        Fact::BackgroundThrottled { slices } => format!(
            "Disk latency is high: {by} throttles background tasks to {} per second.",
            english::counted(*slices, "slice")
        ),
        Fact::BackgroundRecovers { slices } => {
            format!(
                "Disk latency is on target: {by} gives background tasks {} per second.",
                english::counted(*slices, "slice")
            )
        }
        Fact::ChangeHeard { change } => membership::heard(it, by, change),
        Fact::ChangeAgreed { change } => format!(
            "{by} learns that all members know of {}: data transfer can start.",
            members::change(change, names)
        ),
        Fact::ChangeInEffect { change, .. } => membership::in_effect(it, actor, change),
        Fact::ChangeRefused { change, why } => {
            format!("{by} rejects {}. {}", members::change(change, names), bad_change(*why, names))
        }
        Fact::RangesOffered { to, ranges } => {
            format!(
                "{by} offers to transfer {} to {}.",
                english::counted(*ranges, "range"),
                name(to)
            )
        }
        Fact::RangesConfirmed { from, ranges } => {
            format!("{by} accepts {} from {}.", english::counted(*ranges, "range"), name(from))
        }
        Fact::RangesTransferred { keys } => format!(
            "{by} has finished transferring its ranges ({}).",
            english::counted(*keys, "replica")
        ),
        Fact::NotAReplica { key, .. } => format!(
            "{by} rejects a request for {}: it is not a replica of that key.",
            key_words(key)
        ),
        Fact::ReplicaDropped { key } => format!(
            "{by} deletes {} locally: the key's current replicas all store it.",
            key_words(key)
        ),
        Fact::HintRerouted { owner, key } => format!(
            "{by} redirects its hint for {} to the current replicas of {}.",
            name(owner),
            key_words(key)
        ),
        Fact::Decommissioned => format!("{by} has left the ring and no longer stores any data."),
        Fact::FetchesRing => {
            format!("{by} lost the ring with its disk, and fetches it before serving requests.")
        }
        Fact::RingFetched { .. } => format!("{by} is back, without its data."),
        Fact::Fences { node } => endings::fenced(by, &name(node)),
        Fact::Discards { key } => format!(
            "{by} discards {}: it is fenced, and the key may have been deleted.",
            key_words(key)
        ),
        Fact::FenceLifted => endings::fence_lifted(by),
        Fact::RepairStarted { peers } => {
            format!("{by} starts a repair of its ranges with {}.", english::counted(*peers, "node"))
        }
        Fact::RepairEnded { failed: None, .. } => {
            format!("{by} has finished its repair: the replicas of its ranges are synchronized.")
        }
        Fact::RepairEnded { failed: Some(node), .. } => {
            format!("{by} could not complete its repair: it failed at {}.", name(node))
        }
        Fact::DiskFull => repair::disk_full(it, by),
        Fact::SectorCorrupted { slot } => format!(
            "{by} finds its replica of {} corrupted and treats it as missing.",
            key_words(&slot.key)
        ),
        Fact::TreesBuilt { keys } => {
            format!("{by} builds its Merkle trees ({}).", english::counted(*keys, "key"))
        }
        Fact::AntiEntropyStarted { with, ranges } => {
            format!(
                "Anti-entropy: {by} and {} compare Merkle trees for {}.",
                name(with),
                english::counted(*ranges, "range")
            )
        }
        Fact::KeyRepaired { key, with } => repair::synchronized(it, actor, *with, key)?,
        Fact::AntiEntropyEnded { with, end, keys, hashes, bytes } => match end {
            ExchangeEnd::Agreed => repair::cost(it, actor, *with, [*keys, *hashes, *bytes]),
            ExchangeEnd::Silent => {
                format!("{by} aborts anti-entropy: {} did not respond.", name(with))
            }
            ExchangeEnd::OtherScope => {
                format!("{by} skips anti-entropy: {} uses a different ring or N.", name(with))
            }
        },
    })
}
