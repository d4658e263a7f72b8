//! Keys, values and names of zones: texts of bounded length.

use alloc::string::String;
use core::cmp::Ordering;
use core::fmt;

use serde::{Deserialize, Serialize, Serializer};

use crate::shared::Shared;

/// The longest key, in bytes of UTF-8.
pub const MAX_KEY_BYTES: usize = 256;
/// The longest value, in bytes of UTF-8.
pub const MAX_VALUE_BYTES: usize = 4096;
/// The longest name of a zone, in bytes of UTF-8.
pub const MAX_ZONE_BYTES: usize = 16;

/// A key: at most [`MAX_KEY_BYTES`] of text. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "Shared<str>")]
pub struct Key(PrefixedText);

/// Text with its first bytes as a number, which decides most comparisons. A store compares a key
/// with many others.
#[derive(Clone, Default, PartialEq, Eq)]
struct PrefixedText {
    /// The first eight bytes, big-endian, padded with zeros: ordered as the texts are.
    prefix: u64,
    text: Shared<str>,
}

impl From<Shared<str>> for PrefixedText {
    fn from(text: Shared<str>) -> Self {
        let mut prefix = [0; 8];
        prefix.iter_mut().zip(text.bytes()).for_each(|(to, byte)| *to = byte);
        PrefixedText { prefix: u64::from_be_bytes(prefix), text }
    }
}

impl AsRef<str> for PrefixedText {
    fn as_ref(&self) -> &str {
        &self.text
    }
}

impl PartialOrd for PrefixedText {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for PrefixedText {
    fn cmp(&self, other: &Self) -> Ordering {
        self.prefix.cmp(&other.prefix).then_with(|| match Shared::ptr_eq(&self.text, &other.text) {
            true => Ordering::Equal,
            false => self.text.cmp(&other.text),
        })
    }
}

impl fmt::Debug for PrefixedText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text.fmt(f)
    }
}

/// A value: at most [`MAX_VALUE_BYTES`] of text. The store never interprets it (paper 2.3). Cheap
/// to clone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "Shared<str>")]
pub struct Value(Shared<str>);

/// A data centre, or another group of nodes that can fail together (4.6): at most
/// [`MAX_ZONE_BYTES`] of text. Cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "Shared<str>")]
pub struct Zone(Shared<str>);

impl Default for Zone {
    /// The zone of a node for which none is named.
    fn default() -> Self {
        Zone("home".into())
    }
}

/// A key, value or zone that is too long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the {what} has {bytes} bytes, at most {most} are accepted")]
pub struct TooLong {
    /// `key`, `value` or `zone`.
    pub what: &'static str,
    /// Its length in bytes.
    pub bytes: usize,
    /// The most bytes that are accepted.
    pub most: usize,
}

macro_rules! bounded_text {
    ($name:ident, $what:literal, $most:ident) => {
        impl $name {
            /// Accepts a text that is not too long.
            pub fn new(text: impl Into<Shared<str>>) -> Result<Self, TooLong> {
                let text = text.into();
                if text.len() > $most {
                    return Err(TooLong { what: $what, bytes: text.len(), most: $most });
                }
                Ok($name(text.into()))
            }

            /// The text.
            pub fn as_str(&self) -> &str {
                self.0.as_ref()
            }
        }

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(self.as_str())
            }
        }

        impl TryFrom<Shared<str>> for $name {
            type Error = TooLong;
            fn try_from(text: Shared<str>) -> Result<Self, TooLong> {
                Self::new(text)
            }
        }

        impl TryFrom<String> for $name {
            type Error = TooLong;
            fn try_from(text: String) -> Result<Self, TooLong> {
                Self::new(text)
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.as_str())
            }
        }
    };
}

bounded_text!(Key, "key", MAX_KEY_BYTES);
bounded_text!(Value, "value", MAX_VALUE_BYTES);
bounded_text!(Zone, "zone", MAX_ZONE_BYTES);

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_key_of_256_bytes_is_accepted_and_one_of_257_is_refused() {
        assert!(Key::new("é".repeat(128)).is_ok());
        let refused = Key::new("é".repeat(128) + "x").unwrap_err();
        assert_eq!(alloc::format!("{refused}"), "the key has 257 bytes, at most 256 are accepted");
    }

    proptest! {
        #[test]
        fn keys_stand_in_the_order_of_their_texts(one in "[\0a]{0,10}", other in "[\0aé]{0,10}") {
            let key = |text: &str| Key::new(text).unwrap();
            prop_assert_eq!(key(&one).cmp(&key(&other)), one.cmp(&other));
            prop_assert_eq!(key(&one) == key(&other), one == other);
        }
    }
}
