//! Messages in words: what each kind is for, what one carries, why it did not arrive.

use std::fmt::Display;

use dynamo_analysis::letters::Letters;
use dynamo_analysis::messages::is_of_get;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::message::{Hop, MessageKind, MessageName};
use dynamo_core::{Message, Store};
use dynamo_sim::View;
use dynamo_sim::script::Quoted;
use dynamo_sim::trace::Loss;

use super::Names;

/// What a kind of message is called and what it is for.
pub struct KindWords {
    /// Its name, as in scripts.
    pub name: &'static str,
    /// What it is for.
    pub sentence: &'static str,
    /// The section of the paper; empty if it is ours.
    pub section: &'static str,
}

/// The words for a kind of message.
pub fn kind(kind: MessageKind) -> KindWords {
    let (sentence, section) = match kind {
        MessageKind::Put => ("A client's write request to a coordinator.", "5"),
        MessageKind::PutReply => ("The result of a put, returned to the client.", "4.5"),
        MessageKind::Get => ("A client's read request to a coordinator.", "5"),
        MessageKind::GetReply => {
            ("The result of a get: all concurrent versions and their context.", "4.4")
        }
        MessageKind::Taken => {
            ("Tells the node that forwarded a request that the coordinator has accepted it.", "")
        }
        MessageKind::Write => ("Asks a replica to store versions of a key.", "4.5"),
        MessageKind::WriteAck => ("A replica acknowledges that a write is on its disk.", "4.5"),
        MessageKind::Read => ("Asks a replica for its versions of a key.", "4.5"),
        MessageKind::ReadReply => ("The versions of a key that a replica stores.", "4.5"),
        MessageKind::Ping => (
            "Probes a suspected node. With the phi accrual detector, it is sent to every node.",
            "4.8.3",
        ),
        MessageKind::NotMine => {
            ("Rejects a request because this node is not a replica of the key.", "4.9")
        }
        MessageKind::Gossip => ("Compares membership histories with a random peer.", "4.8.1"),
        MessageKind::History => ("All membership changes that a node knows of.", "4.8.1"),
        MessageKind::RangeOffer => ("Offers to transfer key ranges to a new replica.", "4.9"),
        MessageKind::RangeConfirm => ("Accepts a transfer of key ranges.", "4.9"),
        MessageKind::Pong => ("The response to a ping.", "4.8.3"),
        MessageKind::ReapQuery => {
            ("Asks every node whether a tombstone is safe to garbage-collect.", "")
        }
        MessageKind::ReapVote => ("A node's vote on garbage-collecting a tombstone.", ""),
        MessageKind::Reap => {
            ("Tells a node to garbage-collect a tombstone after two unanimous votes.", "")
        }
        MessageKind::DurableWrite => {
            ("A write that the replica acknowledges only once it is on disk.", "6.1")
        }
        MessageKind::PutAgain => {
            ("A put retried after a timeout, with the same request ID.", "4.5")
        }
        MessageKind::GetAgain => {
            ("A get retried after a timeout, with the same request ID.", "4.5")
        }
        MessageKind::RingPoll => ("A client library polls a node for the ring membership.", "6.4"),
        MessageKind::RingReply => {
            ("A node's view of the ring, returned to a client library.", "6.4")
        }
        MessageKind::BufferedAck => {
            ("A replica acknowledges a write that is buffered but not yet durable.", "6.1")
        }
        MessageKind::Compare => {
            ("Asks a peer to compare Merkle trees for the ranges that both replicate.", "4.7")
        }
        MessageKind::Hashes => ("The child hashes of the Merkle tree nodes that differ.", "4.7"),
        MessageKind::Mend => (
            "Sends the versions of a differing key; the peer returns any that the sender lacks.",
            "4.7",
        ),
    };
    KindWords { name: kind.name(), sentence, section }
}

/// What a message is, in one or two words. `of_get` says whether it belongs to a client's get,
/// because only that distinguishes a read repair from the write of a put.
pub fn label(message: &Message, of_get: bool) -> &'static str {
    match message {
        Message::Put(put) | Message::PutAgain(put) if put.hop != Hop::Direct => "forward",
        Message::Put(put) if put.value.is_none() => "delete",
        Message::Put(_) => "put",
        Message::Get(_) => "get",
        Message::PutAgain(_) | Message::GetAgain(_) => "retry",
        Message::PutReply(_) | Message::GetReply(_) => "response",
        Message::Taken(_) => "will coordinate",
        Message::RangeConfirm(_) => "accepted",
        Message::Write(write) | Message::DurableWrite(write) => match &write.subject {
            Subject::Task(task) => match task.kind {
                TaskKind::Handoff { .. } => "handoff",
                TaskKind::Repair { .. } => "repair",
                _ => "transfer",
            },
            _ if of_get => "read repair",
            _ if write.slot.store != Store::Main => "hint",
            _ if message.kind() == MessageKind::DurableWrite => "durable write",
            _ => "write",
        },
        Message::WriteAck(_) => "ack",
        Message::BufferedAck(_) => "buffered ack",
        Message::Read(_) => "read",
        Message::ReadReply(_) => "reply",
        Message::Mend(_) => "repair",
        Message::NotMine(_) => "rejected",
        Message::Ping(_) => "ping",
        Message::Pong(_) => "pong",
        Message::Gossip(_) => "gossip",
        Message::History(_) => "membership",
        Message::RangeOffer(_) => "range offer",
        Message::RingPoll(_) => "ring poll",
        Message::RingReply(_) => "ring",
        Message::Compare(_) => "compare",
        Message::Hashes(_) => "hashes",
        Message::ReapQuery(_) => "GC query",
        Message::ReapVote(_) => "GC vote",
        Message::Reap(_) => "GC",
    }
}

/// A message in a few words.
pub fn message_title(
    name: &MessageName,
    message: &Message,
    is_copy: bool,
    letters: &Letters,
    names: Names<'_>,
) -> String {
    let what = kind(name.kind).name;
    let about = match (message, message.key()) {
        (Message::Put(put), _) => match &put.value {
            Some(value) => format!(" {} = {}", put.key, Quoted(value.as_str())),
            None => format!(" {} (delete)", put.key),
        },
        (_, Some(key)) => format!(" {key}"),
        (_, None) => String::new(),
    };
    let with = match &names.versions(letters, &letters.carried(message))[..] {
        [] => String::new(),
        carried => format!(" with {}", carried.join(" ")),
    };
    let message = format!(
        "{what}{about}{with}, {} to {}",
        names.endpoint(name.from),
        names.endpoint(name.to)
    );
    if is_copy { format!("{message} (duplicate)") } else { message }
}

/// Why a message did not arrive.
pub fn loss(why: Loss) -> &'static str {
    match why {
        Loss::Dropped => "The network silently dropped it.",
        Loss::Taken => "A command dropped it.",
        Loss::Cut => "A network partition blocked it.",
        Loss::ReceiverDown => "The receiver is down.",
        Loss::Corrupt => "It was corrupted in transit and discarded.",
        Loss::Overflow => "The link was at capacity.",
    }
}

/// The tooltip of a message that did not arrive.
pub fn lost_message(words: impl Display, why: impl Display) -> String {
    format!("Lost: {words}. {why}")
}

/// The mechanism that sends a write, unless that is a client's put.
pub fn mechanism(view: &View, name: &MessageName, message: &Message) -> Option<&'static str> {
    Some(match &message.as_write()?.subject {
        Subject::Task(task) => match task.kind {
            TaskKind::Handoff { .. } => "hinted handoff",
            TaskKind::Repair { .. } | TaskKind::Exchange(_) => "anti-entropy",
            _ => "transfer",
        },
        _ => is_of_get(view, name).then_some("read repair")?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_of_message_has_a_sentence() {
        for each in MessageKind::ALL {
            assert!(kind(each).sentence.ends_with(['.', '?', '”']), "{each}");
            assert_eq!(kind(each).name, each.name());
        }
    }
}
