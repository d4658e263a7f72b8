//! The bytes and the hash of a value. Both are the same on every machine.

mod context;
mod digest;

use alloc::vec::Vec;
use core::convert::Infallible;
use core::fmt;

use postcard::BufferFull;
use serde::{Deserialize, Serialize, Serializer};
use twox_hash::XxHash64;

pub use context::{BadContext, ContextToken};
use digest::Digest;

/// A hash of a value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Hash(pub u64);

impl fmt::Display for Hash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// The bytes of a value, in postcard's format.
pub fn bytes<T: Serialize + ?Sized>(value: &T) -> Vec<u8> {
    // Postcard fails only on unknown lengths and custom errors. Our types have neither.
    bytes_within(value, usize::MAX).unwrap_or_default()
}

/// The bytes of a value, if there are at most `most`.
pub fn bytes_within<T: Serialize + ?Sized>(value: &T, most: usize) -> Option<Vec<u8>> {
    postcard::serialize_with_flavor(value, Bounded(Vec::with_capacity(64), most)).ok()
}

/// Bytes, and how many there may be. Each further kind of output would compile every serializer again.
struct Bounded(Vec<u8>, usize);

impl postcard::ser_flavors::Flavor for Bounded {
    type Output = Vec<u8>;
    type PushError = BufferFull;
    type FinalizeError = Infallible;

    fn try_push(&mut self, byte: u8) -> Result<(), BufferFull> {
        if self.0.len() >= self.1 {
            return Err(BufferFull);
        }
        self.0.push(byte);
        Ok(())
    }

    fn try_extend(&mut self, bytes: &[u8]) -> Result<(), BufferFull> {
        if bytes.len() > self.1 - self.0.len() {
            return Err(BufferFull);
        }
        self.0.extend_from_slice(bytes);
        Ok(())
    }

    fn finalize(self) -> Result<Vec<u8>, Infallible> {
        Ok(self.0)
    }
}

/// Reads a value from its bytes. None if they are malformed.
pub fn read<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Option<T> {
    postcard::from_bytes(bytes).ok()
}

/// The hash of a value. Collisions can be forced, so untrusted input must not rely on it.
#[inline]
pub fn hash<T: Serialize + ?Sized>(value: &T) -> Hash {
    let mut digest = Digest::new();
    // Neither our types nor a digest return errors.
    let _ = value.serialize(&mut digest);
    Hash(digest.finish())
}

/// The hash of a list, without building the list.
pub(crate) fn hash_of_all<I: ExactSizeIterator<Item: Serialize>>(items: I) -> Hash {
    let mut digest = Digest::new();
    let _ = (&mut digest).collect_seq(items);
    Hash(digest.finish())
}

/// The checksum of stored bytes.
pub fn checksum(bytes: &[u8]) -> Hash {
    Hash(XxHash64::oneshot(2, bytes))
}
