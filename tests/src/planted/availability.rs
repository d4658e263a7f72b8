//! Bugs that fail requests without corrupting any data.

use dynamo_core::{Effect, Endpoint, Input, Message};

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
