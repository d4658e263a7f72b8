//! What each kind of fact says in a row.

use std::fmt::Display;

use dynamo_core::node::sync::ExchangeEnd;
use dynamo_core::{
    CoordinatorChoice, Endpoint, Fact, Replica, RequestId, Slot, Store, Subject, TaskKind,
};
use dynamo_words as say;

use super::dot_names::DotNames;
use super::reasons::{bad_change, refusal};

/// A slot: its key, and for whom if it is a hint.
pub(super) fn place(names: &DotNames, slot: &Slot) -> String {
    match slot.store {
        Store::Main => slot.key.to_string(),
        Store::Hints(owner) => say::row::hint(&slot.key, names.nodes(&owner)),
    }
}

/// The section of the paper that a fact belongs to.
pub(super) fn section(fact: &Fact) -> String {
    match fact.section() {
        "" => say::row::OURS.to_string(),
        section => say::badge::paper(section),
    }
}

/// A fact in words. `by` is the node or client that notes it.
pub(super) fn fact_words(names: &DotNames, by: Endpoint, fact: &Fact) -> String {
    let name = |it: &dyn Display| names.nodes(it);
    let list = |replicas: &[Replica]| {
        let all: Vec<String> = replicas.iter().map(ToString::to_string).collect();
        name(&all.join(" "))
    };
    let request = |request: &RequestId| request.to_string();
    match fact {
        Fact::Coordinates { request, replicas, needed, strictness, .. } => {
            say::decision::coordinates(request, list(replicas), needed, strictness)
        }
        Fact::HandsOn { request, to } => say::decision::hands_on(request, name(to)),
        Fact::KnowsAlready { request } => say::decision::knows_already(request),
        Fact::Refuses { request, why } => say::decision::refuses(request, refusal(why)),
        Fact::QuorumMet { request, answers } => say::decision::quorum_met(request, answers),
        Fact::QuorumMissed { request, answers, needed } => {
            say::decision::quorum_missed(request, answers, needed)
        }
        Fact::LateAnswer { request, from } if by == (*from).into() => {
            say::decision::late_own_answer(request)
        }
        Fact::LateAnswer { request, from } => say::decision::late_answer(name(from), request),
        Fact::LeavesBehind { request, primary, .. } => {
            say::decision::leaves_behind(name(primary), request)
        }
        Fact::SeemsDown { node, because } => {
            let because = match because {
                Subject::Request(it) => request(it),
                Subject::Poll(_) => say::decision::SILENT_POLL.to_string(),
                Subject::Task(task) => match task.kind {
                    TaskKind::Heartbeat(_) => say::decision::SILENT_HEARTBEATS.to_string(),
                    TaskKind::Exchange(_) | TaskKind::Repair { .. } => {
                        say::decision::SILENT_EXCHANGE.to_string()
                    }
                    TaskKind::Reap(_) => say::decision::SILENT_REAP.to_string(),
                    TaskKind::Return { .. } => say::decision::SILENT_REPLICA.to_string(),
                    _ => say::decision::SILENT_HINT.to_string(),
                },
            };
            say::decision::seems_down(name(node), because)
        }
        Fact::SeemsUp { node } => say::decision::seems_up(name(node)),
        Fact::StandsIn { request, fallback, missing } if by == (*fallback).into() => {
            say::decision::stands_in_itself(name(missing), request)
        }
        Fact::StandsIn { request, fallback, missing } => {
            say::decision::stands_in(name(fallback), name(missing), request)
        }
        Fact::HintKept { owner, key } => say::decision::hint_kept(key, name(owner)),
        Fact::HintOffered { owner, key } => say::decision::hint_offered(name(owner), key),
        Fact::HintDelivered { owner, key } => say::decision::hint_delivered(name(owner), key),
        Fact::HintForgotten { owner, key } => say::decision::hint_forgotten(key, name(owner)),
        Fact::HintGrew { owner, key } => say::decision::hint_grew(key, name(owner)),
        Fact::Conflict { request, siblings } => say::decision::conflict(request, siblings),
        Fact::ReadRepair { request, key, node } if by == (*node).into() => {
            say::decision::read_repair_own(request, key)
        }
        Fact::ReadRepair { request, key, node } => {
            say::decision::read_repair(name(node), request, key)
        }
        Fact::AsksDurably { request, node } => say::decision::asks_durably(name(node), request),
        Fact::BufferFlushed { entries } => say::decision::buffer_flushed(entries),
        Fact::ClockTruncated { request, node, counter } => {
            say::decision::clock_truncated(name(node), counter, request)
        }
        Fact::Overruled { request } => say::decision::overruled(request),
        Fact::TombstoneStays { key, node } if by == (*node).into() => {
            say::decision::tombstone_stays_itself(key)
        }
        Fact::TombstoneStays { key, node } => say::decision::tombstone_stays(key, name(node)),
        Fact::TombstoneReaped { key } => say::decision::tombstone_reaped(key),
        Fact::BackgroundSlows { slices } => say::decision::background_slows(slices),
        Fact::BackgroundRecovers { slices } => say::decision::background_recovers(slices),
        Fact::ChangeHeard { change } => say::decision::change_heard(name(change)),
        Fact::ChangeAgreed { change } => say::decision::change_agreed(name(change)),
        Fact::ChangeInEffect { change, epoch } => {
            say::decision::change_in_effect(name(change), epoch)
        }
        Fact::ChangeRefused { change, why } => {
            say::decision::change_refused(name(change), name(&bad_change(*why)))
        }
        Fact::RangesOffered { to, ranges: count } => {
            say::decision::ranges_offered(say::number::ranges(*count), name(to))
        }
        Fact::RangesConfirmed { from, ranges: count } => {
            say::decision::ranges_confirmed(say::number::ranges(*count), name(from))
        }
        Fact::RangesGiven { keys } => say::decision::ranges_given(say::number::keys(*keys)),
        Fact::NotMine { key, .. } => say::decision::not_mine(key),
        Fact::ReplicaDropped { key } => say::decision::replica_dropped(key),
        Fact::HintRerouted { owner, key } => say::decision::hint_rerouted(key, name(owner)),
        Fact::Emptied => say::decision::EMPTIED.to_string(),
        Fact::FetchesRing => say::decision::FETCHES_RING.to_string(),
        Fact::RingFetched { epoch } => say::decision::ring_fetched(epoch),
        Fact::Fences { node } => say::decision::fences(name(node)),
        Fact::Discards { key } => say::decision::discards(key),
        Fact::FenceLifted => say::decision::FENCE_LIFTED.to_string(),
        Fact::RepairBegun { peers } => say::decision::repair_begun(say::number::nodes(*peers)),
        Fact::RepairEnded { keys, failed: None } => say::decision::repair_ended(keys),
        Fact::RepairEnded { failed: Some(node), .. } => say::decision::repair_failed(name(node)),
        Fact::NoRoom => say::decision::NO_ROOM.to_string(),
        Fact::SectorBroken { slot } => say::decision::sector_broken(place(names, slot)),
        Fact::Chooses { request, to, choice: CoordinatorChoice::Fastest } => {
            say::decision::chooses_fastest(request, name(to))
        }
        Fact::Chooses { request, to, .. } => say::decision::chooses(request, name(to)),
        Fact::PhiCrossed { node, phi, mean } => {
            let tenths = phi / 100;
            say::decision::phi_crossed(name(node), tenths / 10, tenths % 10, mean)
        }
        Fact::AnswersAgain { request } => say::decision::answers_again(request),
        Fact::Drives { request, to } => say::decision::drives(request, name(to)),
        Fact::LearnsRing { from, epoch } => say::decision::learns_ring(name(from), epoch),
        Fact::NothingThere { request, places } => say::decision::nothing_there(request, places),
        Fact::OutOfReach { request, answers, needed } => {
            say::decision::out_of_reach(request, answers, needed)
        }
        Fact::TreesBuilt { keys } => say::decision::trees_built(say::number::keys(*keys)),
        Fact::ExchangeBegun { with, .. } => say::decision::exchange_begun(name(with)),
        Fact::KeyRepaired { key, with } => say::decision::key_repaired(key, name(with)),
        Fact::ExchangeEnded { with, end, keys, hashes, bytes } => {
            let cost = say::decision::cost(say::number::hashes(*hashes), bytes);
            match (end, keys) {
                (ExchangeEnd::Agreed, 0) => say::decision::trees_equal(name(with), cost),
                (ExchangeEnd::Agreed, _) => {
                    say::decision::trees_mended(say::number::keys(*keys), name(with), cost)
                }
                (ExchangeEnd::Silent, _) => say::decision::exchange_silent(name(with), cost),
                (ExchangeEnd::OtherScope, _) => say::decision::exchange_other_scope(name(with)),
            }
        }
    }
}
