//! Refuses requests with R = 0 or W = 0, which would succeed without any replica's answer.
//!
//! The simulator's nodes skip this: scripts cannot ask for 0, and a corrupted message that does
//! shows what a missing checksum costs.

use crate::effect::{Effects, Input};
use crate::fact::Fact;
use crate::message::{GetOutcome, GetReply, Message, PutOutcome, PutReply, Refusal};

/// Answers the client if the input is such a request, and says whether it was.
pub(super) fn refuse_empty_quorum(input: &Input, effects: &mut Effects) -> bool {
    let Input::Received { message, .. } = input else { return false };
    let why = Refusal::TooFewReachable { reachable: 0, needed: 0 };
    let (request, reply) = match message {
        Message::Put(put) | Message::PutAgain(put) if put.needed == 0 => {
            let (request, key, outcome) = (put.request, put.key.clone(), PutOutcome::Failed(why));
            (request, Message::PutReply(PutReply { request, key, outcome }))
        }
        Message::Get(get) | Message::GetAgain(get) if get.needed == 0 => {
            let (request, key, outcome) = (get.request, get.key.clone(), GetOutcome::Failed(why));
            (request, Message::GetReply(GetReply { request, key, outcome }))
        }
        _ => return false,
    };
    effects.note(Fact::RequestRejected { request, why });
    effects.send(request.client, reply);
    true
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::*;
    use crate::message::{Get, Hop, Put};
    use crate::{
        Boot, ClientId, Config, ContextToken, Effect, Key, LocalTime, Node, NodeId, NotFound,
        RequestId, Ring, Shared, Strategy, Strictness, Value,
    };

    const REQUEST: RequestId = RequestId { client: ClientId(1), operation: 1 };

    fn requests(needed: u8) -> [Message; 4] {
        let (request, key, strictness) = (REQUEST, Key::new("cart").unwrap(), Strictness::Sloppy);
        let get =
            Get { request, key: key.clone(), needed, strictness, not_found: NotFound::Counts };
        let (value, context) = (Value::new("milk").ok(), ContextToken::none());
        let put = Put { request, key, value, context, needed, strictness, hop: Hop::Direct };
        [
            Message::Put(put.clone()),
            Message::PutAgain(put),
            Message::Get(get.clone()),
            Message::GetAgain(get),
        ]
    }

    fn effects_of(message: Message) -> Vec<Effect> {
        let config = Shared::new(Config { replicas: 1, ..Config::default() });
        let ring = Ring::new(&[NodeId(1).into()], Strategy::EqualShares { partitions: 8 }).unwrap();
        let boot = Boot { node: NodeId(1), nonce: 7 };
        let mut node = Node::try_new(boot, config, Shared::new(ring)).unwrap();
        node.step(LocalTime(0), Input::Started { kept: None }, &mut Effects::default());
        let (from, mut effects) = (REQUEST.client.into(), Effects::default());
        node.step(LocalTime(0), Input::Received { from, message }, &mut effects);
        effects.drain().collect()
    }

    #[test]
    fn a_request_that_needs_no_answer_fails_and_touches_no_replica() {
        for message in requests(0) {
            match &effects_of(message)[..] {
                [Effect::Note(Fact::RequestRejected { .. }), Effect::Send { to, message }] => {
                    assert_eq!(*to, REQUEST.client.into());
                    assert!(matches!(
                        message,
                        Message::PutReply(PutReply { outcome: PutOutcome::Failed(_), .. })
                            | Message::GetReply(GetReply { outcome: GetOutcome::Failed(_), .. })
                    ));
                }
                effects => panic!("{effects:?}"),
            }
        }
    }

    #[test]
    fn a_request_that_needs_one_answer_is_coordinated() {
        let coordinates =
            |effect: &Effect| matches!(effect, Effect::Note(Fact::Coordinates { .. }));
        for message in requests(1) {
            assert!(effects_of(message).iter().any(coordinates));
        }
    }
}
