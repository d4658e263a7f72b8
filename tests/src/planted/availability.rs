//! Bugs that fail requests without corrupting any data.

use dynamo_core::effect::Refusal;
use dynamo_core::message::{PutOutcome, PutReply};
use dynamo_core::{Effect, Effects, Endpoint, Fact, Input, Message};

use super::Tamper;

/// Reports a failed put to the client, so that the forwarder tries no other coordinator.
#[derive(Clone, Default)]
pub struct GivesUpAtOnce;

impl Tamper for GivesUpAtOnce {
    fn effect(&mut self, mut effect: Effect, _: &mut Vec<Input>) -> Vec<Effect> {
        if let Effect::Send { to, message: Message::PutReply(reply) } = &mut effect {
            *to = Endpoint::Client(reply.request.client);
        }
        vec![effect]
    }
}

/// Never answers a library's poll, so that every client-driven request fails.
#[derive(Clone, Default)]
pub struct WithholdsTheRing;

impl Tamper for WithholdsTheRing {
    fn effect(&mut self, effect: Effect, _: &mut Vec<Input>) -> Vec<Effect> {
        match effect {
            Effect::Send { message: Message::RingReply(_), .. } => vec![],
            other => vec![other],
        }
    }
}

/// Rejects every forwarded put, as if it suspected the other replicas.
#[derive(Clone, Default)]
pub struct RejectsForwardedPuts;

impl Tamper for RejectsForwardedPuts {
    fn input(&mut self, input: Input, effects: &mut Effects) -> Vec<Input> {
        let Input::Received { from: from @ Endpoint::Node(_), message: Message::Put(put) } = input
        else {
            return vec![input];
        };
        let why = Refusal::TooFewReachable { reachable: 1, needed: put.needed };
        let (request, key, outcome) = (put.request, put.key, PutOutcome::Failed(why));
        effects.send(from, Message::Taken(request));
        effects.note(Fact::RequestRejected { request, why });
        effects.send(from, Message::PutReply(PutReply { request, key, outcome }));
        vec![]
    }
}
