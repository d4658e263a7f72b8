//! Routes each record, and each state of All keys and Gossip, to its one wording. The matches are
//! exhaustive, so a new event does not compile without a sentence. Fixed sentences come from
//! `dynamo-words`; those that depend on the run are in the file of their mechanism.

use dynamo_core::node::sync::ExchangeEnd;
use dynamo_core::{CoordinatorChoice, Endpoint, Fact, Message, NodeId, Store, Subject};
use dynamo_sim::{EventId, Time, TraceEvent, View};
use dynamo_words::{caption, fact as say, number, recovery};

use super::narrator::Narrator;
use super::requests::captions as requests;
use super::{faults, forwarding, handoff, membership, messages, quorum, repair};
use crate::mark::hint_owner;
use crate::overview::{Overview, Rumour};
use crate::phrases::members::{self, bad_change};
use crate::phrases::{command_words, key_words, length, recovery_found, refusal};

/// The caption of All keys or Gossip, which describes the state. Without one, that of the latest
/// record applies. `routing` says that traffic uses only one side of a partition.
pub fn state(view: &View, overview: Overview<'_>, routing: Option<&str>) -> Option<String> {
    Some(match overview {
        Overview::Keys(placement) => match (placement.shown_rebalance(), &placement.requested) {
            (Some(rebalance), _) => membership::moves(view, rebalance),
            (None, Some(key)) => super::placement::stored(view, placement, key)?,
            (None, None) if let Some(routing) = routing => {
                format!("{} {routing}", faults::blocked_links(view))
            }
            (None, None) => placement
                .outage
                .as_ref()
                .and_then(super::outage::consequence)
                .or_else(|| faults::damage(view, placement))?,
        },
        Overview::Gossip(Rumour::Nothing) => {
            "Add a node to see the news spread, or crash one to see who notices.".into()
        }
        Overview::Gossip(Rumour::Change(it, tellings, hops)) => {
            membership::spread(view, it, tellings, hops)
        }
        Overview::Gossip(Rumour::Health(node, beliefs)) => faults::suspicions(view, *node, beliefs),
    })
}

impl Narrator<'_> {
    /// The record's sentence, unless it has none or the view contradicts it.
    pub fn sentence(&self) -> Option<String> {
        let (record, names) = (self.trace.get(self.id)?, self.names);
        Some(match &record.event {
            TraceEvent::Noted { node, fact } => decision(self, (*node).into(), fact)?,
            TraceEvent::ClientNoted { client, fact } => decision(self, (*client).into(), fact)?,
            TraceEvent::CommandApplied { command, .. } => {
                match messages::Fault::of(self.trace, self.id) {
                    Some(fault) => fault.sentence(self)?,
                    None if messages::is_restored_at_once(self.trace, self.id) => {
                        "The message to drop or delay is no longer sent at this time.".into()
                    }
                    None => faults::with_time(self, command_words(command, names)?),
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
            TraceEvent::OperationRetried { request, .. } => caption::asks_again(request.client),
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
            TraceEvent::DiskChanged { node, fault, slots } => {
                faults::with_time(self, faults::disk_change(names, *node, *fault, slots))
            }
            TraceEvent::DiskRecovered { node, found } => {
                recovery::found(names.node(*node), recovery_found(found)?)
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
        _ => (!is_sent && write.slot.store == Store::Main && hint_owner(message).is_some())
            .then(|| caption::key_transferred(&ends[0], key_words(&write.slot.key), &ends[1])),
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
            say::coordinates(by, request.client, key_words(key), needed, all, fallbacks)
        }
        Fact::HandsOn { .. } | Fact::Chooses { .. } if let Some(text) = forwarding::forward(it) => {
            text
        }
        Fact::HandsOn { request, to } => say::hands_on(by, request.client, name(to)),
        Fact::KnowsAlready { request } => say::knows_already(by, request.client),
        Fact::Refuses { request, why } => say::refuses(by, request.client, refusal(why)),
        Fact::QuorumMet { request, answers } => {
            say::quorum_met(by, number::answers(*answers), request.client)
        }
        Fact::QuorumMissed { request, answers, needed } => {
            say::quorum_missed(by, request.client, answers, needed)
        }
        Fact::LateAnswer { request, from } if actor == (*from).into() => {
            say::late_own_answer(by, request.client)
        }
        Fact::LateAnswer { request, from } => say::late_answer(name(from), request.client),
        Fact::LeavesBehind { key, primary, .. } => {
            say::leaves_behind(by, name(primary), key_words(key))
        }
        Fact::SeemsDown { node, because } => {
            say::seems_down(by, name(node), faults::unanswered(because))
        }
        Fact::SeemsUp { node } => say::seems_up(by, name(node)),
        Fact::StandsIn { fallback, missing, .. } => {
            handoff::fallback(it, actor, *fallback, *missing)
        }
        Fact::HintKept { owner, key } => {
            let what = &handoff::hinted(it, actor, *owner, key);
            forwarding::own_hint(it, actor, what, *owner)
                .unwrap_or_else(|| handoff::kept(it, actor, what, *owner))
        }
        Fact::HintOffered { owner, key } => say::hint_offered(by, name(owner), key_words(key)),
        Fact::HintDelivered { owner, key } => say::hint_delivered(
            name(owner),
            it.replica((*owner).into(), key).map(|_| key_words(key))?,
            by,
        ),
        Fact::HintForgotten { owner, key } => handoff::complete(it, by, *owner, key)?,
        Fact::HintGrew { owner, key } => say::hint_grew(key_words(key), name(owner), by),
        Fact::Conflict { request, siblings } => say::conflict(by, siblings, request.client),
        Fact::ReadRepair { request, node, .. } => repair::read_repair(it, actor, *request, *node),
        Fact::AsksDurably { request, node } => say::asks_durably(name(node), request.client),
        Fact::BufferFlushed { entries } => say::buffer_flushed(by, number::keys(*entries)),
        Fact::ClockTruncated { node, counter, .. } => say::clock_truncated(by, name(node), counter),
        Fact::Overruled { request } => say::overruled(by, request.client),
        Fact::Chooses { request, to, choice: CoordinatorChoice::Fastest } => {
            say::chooses_fastest(by, request.client, name(to))
        }
        Fact::Chooses { request, to, .. } => say::chooses(by, request.client, name(to)),
        Fact::PhiCrossed { node, phi, mean } => {
            say::phi_crossed(by, name(node), length(*mean), phi / 1000, phi / 100 % 10)
        }
        Fact::AnswersAgain { request } => say::answers_again(by, request.client),
        Fact::Drives { to, .. } => say::drives(by, name(to)),
        Fact::LearnsRing { from, epoch } => say::learns_ring(by, name(from), epoch),
        Fact::NothingThere { request, places } => say::nothing_there(by, request.client, places),
        Fact::OutOfReach { request, answers, needed } => {
            say::out_of_reach(by, request.client, answers, needed)
        }
        Fact::TombstoneStays { key, node } if actor == (*node).into() => {
            say::tombstone_stays_itself(by, key_words(key))
        }
        Fact::TombstoneStays { key, node } => say::tombstone_stays(by, key_words(key), name(node)),
        Fact::TombstoneReaped { key } => repair::collected(it, actor, key),
        Fact::BackgroundSlows { slices } => say::background_slows(by, number::slices(*slices)),
        Fact::BackgroundRecovers { slices } => {
            say::background_recovers(by, number::slices(*slices))
        }
        Fact::ChangeHeard { change } => membership::heard(it, by, change),
        Fact::ChangeAgreed { change } => say::change_agreed(by, members::change(change, names)),
        Fact::ChangeInEffect { change, .. } => membership::in_effect(it, actor, change),
        Fact::ChangeRefused { change, why } => {
            say::change_refused(by, members::change(change, names), bad_change(*why, names))
        }
        Fact::RangesOffered { to, ranges } => {
            say::ranges_offered(by, number::ranges(*ranges), name(to))
        }
        Fact::RangesConfirmed { from, ranges } => {
            say::ranges_confirmed(by, number::ranges(*ranges), name(from))
        }
        Fact::RangesGiven { keys } => say::ranges_given(by, number::replicas(*keys)),
        Fact::NotMine { key, .. } => say::not_mine(by, key_words(key)),
        Fact::ReplicaDropped { key } => say::replica_dropped(by, key_words(key)),
        Fact::HintRerouted { owner, key } => say::hint_rerouted(by, key_words(key), name(owner)),
        Fact::Emptied => say::emptied(by),
        Fact::FetchesRing => say::fetches_ring(by),
        Fact::RingFetched { .. } => format!("{by} is back, without its data."),
        Fact::Fences { node } => say::fences(by, name(node)),
        Fact::Discards { key } => say::discards(by, key_words(key)),
        Fact::FenceLifted => say::fence_lifted(by),
        Fact::RepairBegun { peers } => say::repair_begun(by, number::nodes(*peers)),
        Fact::RepairEnded { failed: None, .. } => say::repair_ended(by),
        Fact::RepairEnded { failed: Some(node), .. } => say::repair_failed(by, name(node)),
        Fact::NoRoom => repair::no_room(it, by),
        Fact::SectorBroken { slot } => say::sector_broken(by, key_words(&slot.key)),
        Fact::TreesBuilt { keys } => say::trees_built(by, number::keys(*keys)),
        Fact::ExchangeBegun { with, ranges } => {
            say::exchange_begun(by, name(with), number::ranges(*ranges))
        }
        Fact::KeyRepaired { key, with } => repair::synchronized(it, actor, *with, key)?,
        Fact::ExchangeEnded { with, end, keys, hashes, bytes } => match end {
            ExchangeEnd::Agreed => repair::cost(it, actor, *with, [*keys, *hashes, *bytes]),
            ExchangeEnd::Silent => say::exchange_silent(by, name(with)),
            ExchangeEnd::OtherScope => say::exchange_other_scope(name(with), by),
        },
    })
}
