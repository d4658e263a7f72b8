//! What a version of a key is called: A for the first put that a disk stored, then
//! B, C, ...

use dynamo_core::collections::{Map, Set};

use dynamo_core::message::GetOutcome;
use dynamo_core::{Key, Message, RequestId, Versions};
use dynamo_sim::View;

/// The letter of the version with this number: A to Z, then AA, AB, ...
pub fn letter(index: usize) -> String {
    let mut text = Vec::new();
    let mut rest = index + 1;
    while rest > 0 {
        rest -= 1;
        text.push((b'A' + (rest % 26) as u8) as char);
        rest /= 26;
    }
    text.iter().rev().collect()
}

/// The letter and the number of a label such as `D3` or `v12`, which is short enough to name a
/// version.
pub fn parse_label(text: &str) -> Option<(char, u32)> {
    let first = text.chars().next().filter(char::is_ascii_alphabetic)?;
    let digits = &text[1..];
    if digits.len() > 2 || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    Some((first, digits.parse().ok()?))
}

/// Whether a version is named by its value, which then is not shown a second time.
pub fn is_own_label(name: &str, value: &str) -> bool {
    name == value && parse_label(name).is_some()
}

/// The versions of one key, in the order in which disks stored them.
#[derive(Clone, Debug, Default)]
pub struct Letters {
    key: Option<Key>,
    puts: Vec<RequestId>,
    index: Map<RequestId, usize>,
}

impl Letters {
    /// The key whose versions these are.
    pub fn key(&self) -> Option<&Key> {
        self.key.as_ref()
    }

    /// The letters of a key, as far as its versions exist by now.
    pub fn of(view: &View, key: Option<&Key>) -> Self {
        let minted = key.and_then(|key| view.minted.get(key)).map(|puts| puts.as_slice());
        Letters::among(key, minted.unwrap_or_default())
    }

    /// The letters of a key with these puts, in the order in which they were stored.
    pub fn among(key: Option<&Key>, minted: &[RequestId]) -> Self {
        let index = minted.iter().enumerate().map(|(i, put)| (*put, i)).collect();
        Letters { key: key.cloned(), puts: minted.to_vec(), index }
    }

    /// The number of the version that a put wrote.
    pub fn index(&self, put: RequestId) -> Option<usize> {
        self.index.get(&put).copied()
    }

    /// The put that wrote the version with this number.
    pub fn put(&self, number: usize) -> Option<RequestId> {
        self.puts.get(number).copied()
    }

    /// The letter of the version that a put wrote.
    pub fn letter(&self, put: RequestId) -> Option<String> {
        self.index(put).map(letter)
    }

    /// Whether this is the key that has the letters.
    pub fn is_about(&self, key: &Key) -> bool {
        self.key.as_ref() == Some(key)
    }

    /// The numbers of the versions in a set, in order.
    pub fn versions(&self, versions: &Versions) -> Vec<usize> {
        self.numbers(versions.siblings().map(|(_, sibling)| sibling.request))
    }

    /// The numbers of the versions that these puts wrote, in order.
    pub fn numbers(&self, puts: impl Iterator<Item = RequestId>) -> Vec<usize> {
        let numbers: Set<usize> = puts.filter_map(|put| self.index(put)).collect();
        numbers.into_iter().collect()
    }

    /// The numbers of the versions that a message carries, in order.
    pub fn carried(&self, message: &Message) -> Vec<usize> {
        if !message.key().is_some_and(|key| self.is_about(key)) {
            return Vec::new();
        }
        match message {
            Message::Put(put) | Message::PutAgain(put) => {
                self.index(put.request).into_iter().collect()
            }
            Message::Write(write) | Message::DurableWrite(write) | Message::Mend(write) => {
                self.versions(&write.versions)
            }
            Message::ReadReply(reply) => self.versions(&reply.versions),
            Message::GetReply(reply) => match &reply.outcome {
                GetOutcome::Found { siblings, .. } => {
                    self.numbers(siblings.iter().map(|sibling| sibling.request))
                }
                GetOutcome::Failed(_) => Vec::new(),
            },
            Message::PutReply(_)
            | Message::Get(_)
            | Message::GetAgain(_)
            | Message::Taken(_)
            | Message::WriteAck(_)
            | Message::BufferedAck(_)
            | Message::Read(_)
            | Message::Ping(_)
            | Message::Pong(_)
            | Message::RingPoll(_)
            | Message::RingReply(_)
            | Message::ReapQuery(_)
            | Message::ReapVote(_)
            | Message::Reap(_)
            | Message::Compare(_)
            | Message::Hashes(_)
            | Message::NotMine(_)
            | Message::Gossip(_)
            | Message::History(_)
            | Message::RangeOffer(_)
            | Message::RangeConfirm(_) => Vec::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn after_z_comes_aa() {
        let letters: Vec<String> =
            [0, 1, 25, 26, 27, 51, 52, 701, 702].iter().map(|it| letter(*it)).collect();
        assert_eq!(letters, ["A", "B", "Z", "AA", "AB", "AZ", "BA", "ZZ", "AAA"]);
    }
}
