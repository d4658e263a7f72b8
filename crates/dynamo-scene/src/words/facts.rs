//! What nodes and clients decide, and why, in a sentence each.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::node::sync::ExchangeEnd;
use dynamo_core::{CoordinatorChoice, Endpoint, Fact, NodeId, Replica, Subject, TaskKind};
use dynamo_words as say;

use super::Names;
use super::ends::refusal;
use super::members;
use super::text::{key_words, length, listed};

fn replica_list(replicas: &[Replica], names: Names<'_>) -> String {
    let names: Vec<String> = replicas.iter().map(|replica| names.node(replica.node)).collect();
    listed(&names)
}

/// Who is asked for another, behind the others.
fn fallbacks(replicas: &[Replica], names: Names<'_>) -> String {
    let told: Vec<String> = replicas
        .iter()
        .filter_map(|replica| {
            let missing = names.node(replica.hint()?);
            Some(say::fact::fallback_for(names.node(replica.node), missing))
        })
        .collect();
    if told.is_empty() { String::new() } else { format!("; {}", told.join(", ")) }
}

/// What a node decided and why.
pub fn fact(by: Endpoint, fact: &Fact) -> String {
    fact_named(by, fact, Names::default())
}

/// Like [`fact()`], with display names.
pub fn fact_named(by: Endpoint, fact: &Fact, names: Names<'_>) -> String {
    let name = |node: &NodeId| names.node(*node);
    let (actor, by) = (by, names.endpoint(by));
    match fact {
        Fact::Coordinates { request, key, replicas, needed, .. } => say::fact::coordinates(
            by,
            request.client,
            key_words(key),
            needed,
            replica_list(replicas, names),
            fallbacks(replicas, names),
        ),
        Fact::HandsOn { request, to } => say::fact::hands_on(by, request.client, name(to)),
        Fact::KnowsAlready { request } => say::fact::knows_already(by, request.client),
        Fact::Refuses { request, why } => say::fact::refuses(by, request.client, refusal(why)),
        Fact::QuorumMet { request, answers } => {
            say::fact::quorum_met(by, say::number::answers(*answers), request.client)
        }
        Fact::QuorumMissed { request, answers, needed } => {
            say::fact::quorum_missed(by, request.client, answers, needed)
        }
        Fact::LateAnswer { request, from } if actor == (*from).into() => {
            say::fact::late_own_answer(by, request.client)
        }
        Fact::LateAnswer { request, from } => say::fact::late_answer(name(from), request.client),
        Fact::LeavesBehind { key, primary, .. } => {
            say::fact::leaves_behind(by, name(primary), key_words(key))
        }
        Fact::SeemsDown { node, because } => {
            say::fact::seems_down(by, name(node), because_words(because))
        }
        Fact::SeemsUp { node } => say::fact::seems_up(by, name(node)),
        Fact::StandsIn { fallback, missing, .. } if actor == (*fallback).into() => {
            say::fact::is_fallback(by, name(missing))
        }
        Fact::StandsIn { fallback, missing, .. } => {
            say::fact::hands_to_fallback(by, name(fallback), name(missing))
        }
        Fact::HintKept { owner, key } => say::fact::hint_kept(by, key_words(key), name(owner)),
        Fact::HintOffered { owner, key } => {
            say::fact::hint_offered(by, name(owner), key_words(key))
        }
        Fact::HintDelivered { owner, key } => {
            say::fact::hint_delivered(name(owner), key_words(key), by)
        }
        Fact::HintForgotten { owner, key } => {
            say::fact::hint_forgotten(by, key_words(key), name(owner))
        }
        Fact::HintGrew { owner, key } => say::fact::hint_grew(key_words(key), name(owner), by),
        Fact::Conflict { request, siblings } => say::fact::conflict(by, siblings, request.client),
        Fact::ReadRepair { key, node, .. } if actor == (*node).into() => {
            say::fact::read_repair_own(by, key_words(key))
        }
        Fact::ReadRepair { key, node, .. } => {
            say::fact::read_repair(by, name(node), key_words(key))
        }
        Fact::AsksDurably { request, node } => say::fact::asks_durably(name(node), request.client),
        Fact::BufferFlushed { entries } => {
            say::fact::buffer_flushed(by, say::number::keys(*entries))
        }
        Fact::ClockTruncated { node, counter, .. } => {
            say::fact::clock_truncated(by, name(node), counter)
        }
        Fact::Overruled { request } => say::fact::overruled(by, request.client),
        Fact::Chooses { request, to, choice: CoordinatorChoice::Fastest } => {
            say::fact::chooses_fastest(by, request.client, name(to))
        }
        Fact::Chooses { request, to, .. } => say::fact::chooses(by, request.client, name(to)),
        Fact::PhiCrossed { node, phi, mean } => {
            say::fact::phi_crossed(by, name(node), length(*mean), phi / 1000, phi / 100 % 10)
        }
        Fact::AnswersAgain { request } => say::fact::answers_again(by, request.client),
        Fact::Drives { to, .. } => say::fact::drives(by, name(to)),
        Fact::LearnsRing { from, epoch } => say::fact::learns_ring(by, name(from), epoch),
        Fact::NothingThere { request, places } => {
            say::fact::nothing_there(by, request.client, places)
        }
        Fact::OutOfReach { request, answers, needed } => {
            say::fact::out_of_reach(by, request.client, answers, needed)
        }
        Fact::TombstoneStays { key, node } if actor == (*node).into() => {
            say::fact::tombstone_stays_itself(by, key_words(key))
        }
        Fact::TombstoneStays { key, node } => {
            say::fact::tombstone_stays(by, key_words(key), name(node))
        }
        Fact::TombstoneReaped { key } => say::fact::tombstone_reaped(by, key_words(key)),
        Fact::BackgroundSlows { slices } => {
            say::fact::background_slows(by, say::number::slices(*slices))
        }
        Fact::BackgroundRecovers { slices } => {
            say::fact::background_recovers(by, say::number::slices(*slices))
        }
        Fact::ChangeHeard { .. }
        | Fact::ChangeAgreed { .. }
        | Fact::ChangeInEffect { .. }
        | Fact::ChangeRefused { .. }
        | Fact::RangesOffered { .. }
        | Fact::RangesConfirmed { .. }
        | Fact::RangesGiven { .. }
        | Fact::NotMine { .. }
        | Fact::ReplicaDropped { .. }
        | Fact::HintRerouted { .. }
        | Fact::FetchesRing
        | Fact::RingFetched { .. }
        | Fact::Fences { .. }
        | Fact::Discards { .. }
        | Fact::FenceLifted
        | Fact::Emptied => members::fact(&by, fact, names),
        Fact::RepairBegun { peers } => say::fact::repair_begun(by, say::number::nodes(*peers)),
        Fact::RepairEnded { failed: None, .. } => say::fact::repair_ended(by),
        Fact::RepairEnded { failed: Some(node), .. } => say::fact::repair_failed(by, name(node)),
        Fact::NoRoom => say::fact::no_room(by),
        Fact::SectorBroken { slot } => say::fact::sector_broken(by, key_words(&slot.key)),
        Fact::TreesBuilt { keys } => say::fact::trees_built(by, say::number::keys(*keys)),
        Fact::ExchangeBegun { with, ranges } => {
            say::fact::exchange_begun(by, name(with), say::number::ranges(*ranges))
        }
        Fact::KeyRepaired { key, with } => say::fact::key_repaired(by, name(with), key_words(key)),
        Fact::ExchangeEnded { with, end, keys, hashes, bytes } => match end {
            ExchangeEnd::Agreed if *keys == 0 => say::fact::trees_equal(by, name(with), bytes),
            ExchangeEnd::Agreed => say::fact::trees_mended(
                by,
                name(with),
                say::number::keys(*keys),
                say::number::hashes(*hashes),
                bytes,
            ),
            ExchangeEnd::Silent => say::fact::exchange_silent(by, name(with)),
            ExchangeEnd::OtherScope => say::fact::exchange_other_scope(name(with), by),
        },
    }
}

fn because_words(because: &Subject) -> String {
    match because {
        Subject::Request(request) => say::silence::request(request.client),
        Subject::Poll(_) => say::silence::POLL.into(),
        Subject::Task(task) => match &task.kind {
            TaskKind::Probe(_) => say::silence::PROBE.into(),
            TaskKind::Heartbeat(_) => say::silence::HEARTBEAT.into(),
            TaskKind::Reap(key) => say::silence::reap(key_words(key)),
            TaskKind::Gossip(_) | TaskKind::Ranges(_) => say::silence::GOSSIP.into(),
            TaskKind::Transfer { key, .. } => say::silence::transfer(key_words(key)),
            TaskKind::Return { slot, .. } => say::silence::returned(key_words(&slot.key)),
            TaskKind::Handoff { key, .. } => say::silence::handoff(key_words(key)),
            TaskKind::Exchange(_) => say::silence::EXCHANGE.into(),
            TaskKind::Repair { key, .. } => say::silence::repair(key_words(key)),
        },
    }
}
