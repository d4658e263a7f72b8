//! The context that a client keeps between a get and a put (paper 4.4).

use alloc::vec::Vec;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use twox_hash::XxHash64;

use super::{Hash, bytes, hash, read};
use crate::clock::{Actor, CausalContext};
use crate::id::{Key, NodeId};
use crate::shared::Shared;
use crate::time::LocalTime;

/// The causal context that a get returns and the next put sends along: opaque to the client and
/// bound to one key (4.4). Cheap to clone. The empty context, with which most clients begin,
/// allocates nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ContextToken(Option<Shared<[u8]>>);

impl Serialize for ContextToken {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.as_bytes().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for ContextToken {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::deserialize(deserializer).map(ContextToken::from_bytes)
    }
}

/// Why a context is refused.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, thiserror::Error,
)]
pub enum BadContext {
    /// Its checksum is wrong.
    #[error("the context is corrupted")]
    Damaged,
    /// It belongs to another key.
    #[error("the context belongs to another key")]
    OtherKey,
    /// It covers writes that its coordinator never made, or more writes than any node can have
    /// made.
    #[error("the context refers to writes that were never made")]
    Ahead,
}

#[derive(Serialize, Deserialize)]
struct Sealed {
    key: Hash,
    context: CausalContext,
}

const CHECKSUM_BYTES: usize = 8;
/// Encodes "unknown" in the place of the fastest replier. No node has this name.
const NOBODY: NodeId = NodeId(0);

impl ContextToken {
    /// Longer tokens are refused unread, in bytes.
    pub const MAX_BYTES: usize = 65_536;

    /// The context of a client that has read nothing.
    pub fn none() -> Self {
        ContextToken::default()
    }

    /// Whether the client has read nothing.
    pub fn is_none(&self) -> bool {
        self.0.is_none()
    }

    /// Encodes a context for a client. `fastest` is the node that answered the read first, if the
    /// next put is to go there (5).
    pub fn seal(key: &Key, context: &CausalContext, fastest: Option<NodeId>) -> Self {
        if context.is_empty() && fastest.is_none() {
            return Self::none();
        }
        let sealed = (hash(key), context);
        let mut token = bytes(&([0u8; CHECKSUM_BYTES], sealed));
        token.extend(match context.times() {
            times if times.is_empty() => fastest.map(|node| bytes(&node)).unwrap_or_default(),
            times => bytes(&(fastest.unwrap_or(NOBODY), times)),
        });
        let (sum, body) = token.split_at_mut(CHECKSUM_BYTES);
        sum.copy_from_slice(&XxHash64::oneshot(1, body).to_be_bytes());
        ContextToken::from_bytes(token)
    }

    /// Decodes a context that a client sent with this key.
    pub fn open(&self, key: &Key) -> Result<CausalContext, BadContext> {
        if self.is_none() {
            return Ok(CausalContext::default());
        }
        let (sealed, _) = self.unseal().ok_or(BadContext::Damaged)?;
        if sealed.key != hash(key) {
            return Err(BadContext::OtherKey);
        }
        Ok(sealed.context)
    }

    /// The node that answered the read first, if the context names it.
    pub fn fastest(&self) -> Option<NodeId> {
        self.unseal()?.1
    }

    fn unseal(&self) -> Option<(Sealed, Option<NodeId>)> {
        let token = self.as_bytes();
        if token.len() > Self::MAX_BYTES {
            return None;
        }
        let (sum, body) = token.split_at_checked(CHECKSUM_BYTES)?;
        if sum != XxHash64::oneshot(1, body).to_be_bytes() {
            return None;
        }
        let (Sealed { key, context }, rest) = postcard::take_from_bytes(body).ok()?;
        let (fastest, times) = match postcard::take_from_bytes(rest) {
            Ok((node, times)) => (Some(node).filter(|node| *node != NOBODY), times),
            Err(_) => (None, rest),
        };
        let times: Vec<(Actor, LocalTime)> = read(times).unwrap_or_default();
        Some((Sealed { key, context: context.with_times(times.into_iter().collect()) }, fastest))
    }

    /// The encoded bytes.
    pub fn as_bytes(&self) -> &[u8] {
        self.0.as_deref().unwrap_or_default()
    }

    /// A context as a client sent it. [`ContextToken::open`] checks it.
    pub fn from_bytes(bytes: Vec<u8>) -> Self {
        ContextToken((!bytes.is_empty()).then(|| bytes.into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::VectorClock;
    use crate::clock::tests::dot;
    use proptest::prelude::*;

    fn key(text: &str) -> Key {
        Key::new(text).unwrap()
    }

    fn token() -> ContextToken {
        let mut context = CausalContext::default();
        context.insert(dot(1, 1));
        context.insert(dot(2, 3));
        ContextToken::seal(&key("cart"), &context, None)
    }

    #[test]
    fn a_context_comes_back_for_its_key_and_for_no_other() {
        let context = token().open(&key("cart")).unwrap();
        assert!(context.covers(&dot(2, 3)) && !context.covers(&dot(2, 1)));
        assert_eq!(token().open(&key("list")), Err(BadContext::OtherKey));
    }

    #[test]
    fn a_context_says_who_was_the_fastest_also_of_a_key_that_is_not_there() {
        let (context, node) = (CausalContext::default(), Some(NodeId(3)));
        let token = ContextToken::seal(&key("cart"), &context, node);
        assert_eq!((token.fastest(), token.open(&key("cart"))), (node, Ok(context)));
        assert_eq!(self::token().fastest(), None);
        assert_eq!(ContextToken::none().fastest(), None);
    }

    #[test]
    fn a_context_brings_the_times_of_a_vector_along() {
        let mut vector = VectorClock::default();
        vector.raise(dot(1, 1).actor, 4);
        let times = [(dot(1, 1).actor, LocalTime(7)), (dot(2, 1).actor, LocalTime(8))];
        let context = CausalContext::from(vector).with_times(times.into_iter().collect());
        assert_eq!(context.times().len(), 1, "of what is in the vector");
        for fastest in [None, Some(NodeId(3))] {
            let token = ContextToken::seal(&key("cart"), &context, fastest);
            assert_eq!((token.open(&key("cart")), token.fastest()), (Ok(context.clone()), fastest));
        }
    }

    proptest! {
        #[test]
        fn a_context_with_a_flipped_bit_is_rejected(at in any::<prop::sample::Index>(), bit in 0u32..8) {
            let mut bytes = token().as_bytes().to_vec();
            let at = at.index(bytes.len());
            bytes[at] ^= 1u8 << bit;
            prop_assert_eq!(
                ContextToken::from_bytes(bytes).open(&key("cart")),
                Err(BadContext::Damaged)
            );
        }

        #[test]
        fn hostile_bytes_never_panic(body in proptest::collection::vec(any::<u8>(), 0..200)) {
            let mut bytes = XxHash64::oneshot(1, &body).to_be_bytes().to_vec();
            bytes.extend(body);
            let _ = ContextToken::from_bytes(bytes).open(&key("cart"));
        }
    }
}
